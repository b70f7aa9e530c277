"""Runs MariaDB with Galera, whose silent servers have the weight 0."""
import subprocess
import time

from .cluster import Cluster, ask, wait_for


class Galera(Cluster):
    NEEDS = ("mariadb", "mariadb-install-db", "rsync", "garbd", "/usr/lib/galera/libgalera_smm.so")

    def __init__(self, folder, zones, silent=(), arbiters=(), option=None):
        super().__init__(folder, zones, silent)
        self.arbiters, self.option = arbiters, option

    def service(self, i):
        host, members = self.hosts[i], f"gcomm://{','.join(self.hosts)}"
        options = f"gmcast.listen_addr=tcp://{host}:4567;pc.weight={int(i not in self.silent)}"
        if i in self.arbiters:
            return {"image": "galera-arbitrator:4",
                    "command": ["garbd", "--address", members, "--group", "shop", "--options", options]}
        if self.option:
            options += f";{self.option}"
        return {"image": "mariadb:10.11", "environment": {"MARIADB_ROOT_PASSWORD": "example"}, "command": [
            "--wsrep-on=ON", "--wsrep-provider=/usr/lib/galera/libgalera_smm.so", "--binlog-format=ROW",
            "--wsrep-cluster-name=shop", f"--wsrep-cluster-address={members}", f"--wsrep-node-address={host}",
            f"--bind-address={host}", f"--wsrep-sst-receive-address={host}:4444",
            f"--wsrep-provider-options={options};gcache.size=8M"]}

    def start_one(self, i, service):
        if i in self.arbiters:
            self.run(i, service["command"])
            wait_for(f"arbitrator {i} to join", lambda: "Shifting JOINED -> SYNCED" in self.log(i))
        else:
            self.start_database(i, service)

    def start_database(self, i, service):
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

    def ready(self, i):
        return i in self.arbiters or self.works(i)

    def works(self, i):
        return "done" in self.sql(i, f"create database d{time.monotonic_ns()}; select 'done'")

    def gave_up(self, i):
        return "non-Primary" in self.sql(i, "show status like 'wsrep_cluster_status'")
