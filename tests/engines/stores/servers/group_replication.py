"""Runs MySQL with group replication. The first member is the primary."""
import pathlib
import subprocess
import time

from .cluster import CONDA, ask, wait_for
from .machines import Machines

SERVER = [f"{CONDA}/bin/mysqld", "--no-defaults", "--user=root", "--innodb-buffer-pool-size=16M", "--mysqlx=OFF",
          "--innodb-redo-log-capacity=8M", "--innodb-use-native-aio=OFF", f"--plugin-dir={CONDA}/lib/plugin",
          f"--lc-messages-dir={CONDA}/share/mysql"]


class GroupReplication(Machines):
    NAME = "mysql"
    NEEDS = (f"{CONDA}/bin/mysqld", f"{CONDA}/bin/mysql")

    def service(self, i):
        name = self.names[i]
        return {"image": "mysql:9.6", "volumes": [f"{name}:/var/lib/mysql"], "command": [
            f"--server-id={i + 1}", f"--report-host={name}", "--gtid-mode=ON", "--enforce-gtid-consistency=ON",
            "--plugin-load-add=group_replication.so", "--group-replication-start-on-boot=OFF",
            "--group-replication-group-name=11111111-2222-3333-4444-555555555555",
            f"--group-replication-local-address={name}:33061", "--group-replication-recovery-get-public-key=ON",
            f"--group-replication-group-seeds={','.join(f'{other}:33061' for other in self.names)}"]}

    def start_one(self, i, service):
        empty = self.folder.parent / "empty-mysql"
        if not empty.exists():
            subprocess.run([*SERVER, "--initialize-insecure", f"--datadir={empty}"], check=True, capture_output=True)
            pathlib.Path(empty, "auto.cnf").unlink()  # The file has the identity of the server.
        self.boot(i)
        subprocess.run(["cp", "-a", empty, f"{self.disk(i)}/data"], check=True)
        self.run_on(i, [*SERVER, "--datadir=/mnt/data", "--socket=/mnt/socket", *service["command"]])
        wait_for(f"server {i} to listen", lambda: self.sql(i, "select 1"))
        self.sql(i, f"""set sql_log_bin = 0; create user copier identified by 'for-tests';
                        grant replication slave, connection_admin on *.* to copier;
                        set global group_replication_bootstrap_group = {int(i == 0)};
                        start group_replication user = 'copier', password = 'for-tests'""")
        wait_for(f"server {i} to join", lambda: self.states(i) == ["ONLINE"] * (i + 1))
        self.sql(i, "set global group_replication_bootstrap_group = 0")

    def sql(self, i, statement):
        return ask(*self.inside(i), f"{CONDA}/bin/mysql", "--no-defaults", "--socket=/mnt/socket", "-Ne", statement)

    def states(self, i):
        return self.sql(i, "select member_state from performance_schema.replication_group_members").split()

    def ready(self, i):
        return self.states(i) == ["ONLINE"] * len(self.names) and self.works(i)

    def works(self, _):
        return any("done" in self.sql(i, f"create database d{time.monotonic_ns()}; select 'done'")
                   for i in self.survivors())

    def gave_up(self, i):
        return "not able to reach a majority" in self.log(i).rpartition("has resumed contact with a majority")[2]
