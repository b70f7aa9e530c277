"""Runs a cluster of etcd servers."""
import re

from .cluster import Cluster, ask


class Etcd(Cluster):
    NEEDS = ("etcd", "etcdctl")

    def service(self, i):
        name, host = self.names[i], self.hosts[i]
        return {"image": "quay.io/coreos/etcd:v3.4.23", "environment": {
            "ETCD_NAME": name, "ETCD_PRE_VOTE": "false",
            "ETCD_LISTEN_PEER_URLS": f"http://{host}:2380", "ETCD_INITIAL_ADVERTISE_PEER_URLS": f"http://{name}:2380",
            "ETCD_LISTEN_CLIENT_URLS": f"http://{host}:2379", "ETCD_ADVERTISE_CLIENT_URLS": f"http://{name}:2379",
            "ETCD_INITIAL_CLUSTER": ",".join(f"{member}=http://{member}:2380" for member in self.names)}}

    def start_one(self, i, service):
        self.run(i, ["/usr/bin/etcd"], service["environment"])

    def works(self, i):
        return "OK" in ask("etcdctl", f"--endpoints={self.hosts[i]}:2379", "--command-timeout=3s", "put", "a", "b")

    def gave_up(self, i):
        """Returns whether server i has held five elections in a row without a leader."""
        return len(re.findall("became candidate", self.log(i).rpartition("elected leader")[2])) >= 5

    def value(self, i, key):
        return ask("etcdctl", f"--endpoints={self.hosts[i]}:2379", "get", "--print-value-only", key).strip()
