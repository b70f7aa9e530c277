"""MariaDB with Galera, whose silent servers have the weight 0."""
import subprocess
import time

from .cluster import Cluster, ask, wait_for


class Galera(Cluster):
    def service(self, i):
        host, weight = self.hosts[i], int(i not in self.silent)
        return {"image": "mariadb:10.11", "command": [
            "--wsrep-on=ON", "--wsrep-provider=/usr/lib/galera/libgalera_smm.so", "--binlog-format=ROW",
            f"--wsrep-cluster-address=gcomm://{','.join(self.hosts)}", f"--wsrep-node-address={host}",
            f"--bind-address={host}", f"--wsrep-sst-receive-address={host}:4444",
            f"--wsrep-provider-options=gmcast.listen_addr=tcp://{host}:4567;gcache.size=8M;pc.weight={weight}"]}

    def start_one(self, i, service):
        options = ["--no-defaults", "--user=mysql", "--innodb-log-file-size=4M", "--innodb-buffer-pool-size=16M"]
        empty, data = self.folder.parent / "empty-database", self.folder / str(i)
        if not empty.exists():
            subprocess.run(["mariadb-install-db", *options, f"--datadir={empty}"], check=True, capture_output=True)
        subprocess.run(["cp", "-a", empty, data], check=True)
        self.run(i, ["/usr/sbin/mariadbd", *options, f"--datadir={data}", f"--socket={data}/socket",
                     *service["command"], *(["--wsrep-new-cluster"] if i == 0 else [])])
        wait_for(f"server {i} to join", lambda: "Synced" in self.sql(i, "show status like 'wsrep_local_state_comment'"))

    def sql(self, i, statement):
        return ask("mariadb", "--no-defaults", f"--socket={self.folder}/{i}/socket", "-Ne", statement)

    def works(self, i):
        return "done" in self.sql(i, f"create database d{time.monotonic_ns()}; select 'done'")

    def gave_up(self, i):
        return "non-Primary" in self.sql(i, "show status like 'wsrep_cluster_status'")
