"""Runs Vault with Raft storage."""
import json
import pathlib

from .cluster import CONDA, ask_json, wait_for
from .machines import Machines


class Vault(Machines):
    NAME = "vault"
    NEEDS = (f"{CONDA}/bin/vault", "curl")

    def __init__(self, folder, zones):
        super().__init__(folder, zones)
        self.token = ""

    def service(self, i):
        name = self.names[i]
        raft = {"path": "/mnt", "node_id": name, "performance_multiplier": 2,
                "retry_join": [{"leader_api_addr": f"http://{other}:8200"} for other in self.names]}
        configuration = {"storage": {"raft": raft}, "disable_mlock": True,
                         "listener": {"tcp": {"address": "0.0.0.0:8200", "tls_disable": True}},
                         "api_addr": f"http://{name}:8200", "cluster_addr": f"http://{name}:8201"}
        return {"image": "hashicorp/vault:2.0", "command": ["server"], "volumes": [f"{name}:/mnt"],
                "environment": {"VAULT_LOCAL_CONFIG": json.dumps(configuration)}}

    def start_one(self, i, service):
        self.boot(i)
        pathlib.Path(self.disk(i), "local.json").write_text(service["environment"]["VAULT_LOCAL_CONFIG"])
        self.run_on(i, [f"{CONDA}/bin/vault", *service["command"], "-config=/mnt/local.json"])

    def api(self, i, path, body=None):
        return ask_json(f"http://{self.hosts[i]}:8200/v1/{path}", "-L", "-H", f"X-Vault-Token: {self.token}",
                        *(["--max-time", "18", "--json", json.dumps(body)] if body else []))

    def start(self):
        for i in range(len(self.hosts)):
            self.start_one(i, self.service(i))
        wait_for("the first server", lambda: self.api(0, "sys/seal-status"))
        secrets = self.api(0, "sys/init", {"secret_shares": 1, "secret_threshold": 1})
        self.token = secrets["root_token"]
        for i in range(len(self.hosts)):
            wait_for(f"server {i} to be unsealed",
                     lambda: self.api(i, "sys/unseal", {"key": secrets["keys"][0]}).get("sealed") is False)
        for i in range(len(self.hosts)):
            wait_for(f"server {i}", lambda: self.ready(i))

    def ready(self, i):
        """A new server gets its vote only after a while."""
        servers = self.api(i, "sys/storage/raft/configuration").get("data", {}).get("config", {}).get("servers", [])
        return sum(server["voter"] for server in servers) == len(self.names) and self.works(i)

    def works(self, i):
        return "auth" in self.api(i, "auth/token/create", {"ttl": "1h"})

    def gave_up(self, _):
        """Returns whether some server has held five elections in a row without a leader."""
        as_candidate = (self.log(i).rpartition("entering follower state")[2] for i in self.survivors())
        return any(log.count("Election timeout reached") >= 5 for log in as_candidate)
