"""Runs a cluster of Consul servers."""
import json

from .cluster import CONDA, ask_json
from .machines import Machines


class Consul(Machines):
    NAME = "consul"
    NEEDS = (f"{CONDA}/bin/consul", "curl")
    CONFIGURATION = {"disable_update_check": True, "performance": {"raft_multiplier": 2}}

    def service(self, i):
        return {"image": "consul:1.7.3", "volumes": [f"{self.names[i]}:/mnt"], "command": [
            "agent", "-server", f"-bootstrap-expect={len(self.names)}", "-client=0.0.0.0", "-data-dir=/mnt",
            "-retry-interval=1s", *(f"-retry-join={name}" for name in self.names)]}

    def start_one(self, i, service):
        (self.folder / "consul.json").write_text(json.dumps(self.CONFIGURATION))
        self.boot(i)
        self.run_on(i, [f"{CONDA}/bin/consul", *service["command"], f"-config-file={self.folder}/consul.json"])

    def ready(self, i):
        servers = ask_json(f"http://{self.hosts[i]}:8500/v1/operator/raft/configuration").get("Servers", [])
        return sum(server["Voter"] for server in servers) == len(self.names) and self.works(i)

    def works(self, i):
        return ask_json(f"http://{self.hosts[i]}:8500/v1/kv/a", "-X", "PUT", "-d", "b") is True

    def gave_up(self, _):
        """Returns whether some server has held five elections in a row without a leader."""
        since_leader = (self.log(i).rpartition("New leader elected")[2] for i in self.survivors())
        return any(log.count("entering candidate state") >= 5 for log in since_leader)
