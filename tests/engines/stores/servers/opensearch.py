"""Runs OpenSearch in place of Elasticsearch. Any two nodes with data hold both copies of some index."""
import itertools
import json
import os
import shutil

from .cluster import CONDA, Cluster, ask, ask_json, wait_for

NOT_ROOT = ["unshare", "--map-user=65534", "--map-group=65534"]  # OpenSearch refuses to run as root.


class OpenSearch(Cluster):
    NAME = "search"
    NEEDS = (f"{CONDA}/bin/opensearch", "curl")

    def __init__(self, folder, zones, silent=(), empty=()):
        """The servers in `empty` hold no data."""
        super().__init__(folder, zones, silent)
        self.voters = [name for i, name in enumerate(self.names) if i not in silent]
        self.holders = [name for i, name in enumerate(self.names) if i not in empty]
        self.indexes = {"-".join(pair): pair for pair in itertools.combinations(self.holders, 2)}

    def service(self, i):
        name = self.names[i]
        roles = ["cluster_manager"] * (name in self.voters) + ["data"] * (name in self.holders)
        return {"image": "opensearchproject/opensearch:3.5.0", "volumes": [f"{name}:/usr/share/opensearch/data"],
                "environment": {"node.name": name, "network.host": name, "node.roles": ",".join(roles or ["ingest"]),
                                "cluster.name": "shop", "discovery.seed_hosts": ",".join(self.names),
                                "cluster.initial_cluster_manager_nodes": ",".join(self.voters)}}

    def start_one(self, i, service):
        home = self.folder / str(i)
        shutil.copytree(CONDA / "libexec/opensearch/config", home / "config")
        (CONDA / "libexec/opensearch/plugins").mkdir(exist_ok=True)
        settings = {**service["environment"], "path.data": home / "data", "path.logs": home / "logs",
                    "cluster.routing.allocation.disk.threshold_enabled": "false"}
        self.run(i, [*NOT_ROOT, f"{CONDA}/bin/opensearch", *(f"-E{k}={v}" for k, v in settings.items())], {
            "PATH": os.defpath, "OPENSEARCH_JAVA_HOME": f"{CONDA}/lib/jvm", "OPENSEARCH_PATH_CONF": f"{home}/config",
            "OPENSEARCH_TMPDIR": str(home),
            "OPENSEARCH_JAVA_OPTS": "-Xms256m -Xmx256m -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Xlog:disable"})

    def api(self, i, path, method="GET", body=None):
        return ask_json(f"http://{self.hosts[i]}:9200/{path}", "-X", method,
                        *(["--json", json.dumps(body)] if body else []))

    def start(self):
        super().start()
        for index, pair in self.indexes.items():
            settings = {"settings": {"index.routing.allocation.include._name": ",".join(pair)}}
            wait_for(f"the index {index}", lambda: self.api(0, index) or self.api(0, index, "PUT", settings))
        wait_for("all copies", lambda: self.health(0).get("status") == "green" and self.works(0))

    def health(self, i):
        return self.api(i, "_cluster/health?cluster_manager_timeout=3s")

    def ready(self, i):
        return self.health(i).get("number_of_nodes") == len(self.names)

    def works(self, i):
        return all(self.api(i, f"{index}/_doc?timeout=3s", "POST", {"a": 1}).get("result") for index in self.indexes)

    def gave_up(self, i):
        """Returns whether server i has found too few nodes for an election, or no valid copy of a shard."""
        if "which is not a quorum" in self.log(i).rpartition("cluster-manager node changed {previous []")[2]:
            return True
        explanations = (ask("curl", "-s", "--json", json.dumps({"index": index, "shard": 0, "primary": True}),
                            f"http://{self.hosts[i]}:9200/_cluster/allocation/explain") for index in self.indexes)
        return self.health(i).get("status") == "red" and any("no_valid_shard_copy" in each for each in explanations)
