"""etcd."""
import re

from .cluster import Cluster, ask


class Etcd(Cluster):
    def service(self, i):
        peer, client = f"http://{self.hosts[i]}:2380", f"http://{self.hosts[i]}:2379"
        return {"image": "quay.io/coreos/etcd:v3.4.23", "environment": {
            "ETCD_NAME": self.names[i], "ETCD_LISTEN_PEER_URLS": peer, "ETCD_INITIAL_ADVERTISE_PEER_URLS": peer,
            "ETCD_LISTEN_CLIENT_URLS": client, "ETCD_ADVERTISE_CLIENT_URLS": client, "ETCD_PRE_VOTE": "false",
            "ETCD_INITIAL_CLUSTER": ",".join(f"{name}=http://{host}:2380" for name, host in self.addresses().items())}}

    def start_one(self, i, service):
        self.run(i, ["/usr/bin/etcd"], service["environment"])

    def works(self, i):
        return "OK" in ask("etcdctl", f"--endpoints={self.hosts[i]}:2379", "--command-timeout=3s", "put", "a", "b")

    def gave_up(self, i):
        """Five elections in a row without a leader."""
        return len(re.findall("became candidate", self.log(i).rpartition("elected leader")[2])) >= 5
