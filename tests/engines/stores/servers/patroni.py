"""Runs PostgreSQL under Patroni, which keeps its leader's lock in etcd. The first member is the primary."""
import json
import shutil
import time

from .cluster import CONTAINED, Cluster, wait_for
from .etcd import Etcd
from .postgres import AS_POSTGRES, PATH, Postgres

TTL, RETRY_TIMEOUT = 30, 10  # The leader's lock and its renewal have these default timeouts, in seconds.
# An image of Patroni would have these settings in its configuration file.
CONFIGURATION = {
    "bootstrap": {"dcs": {"ttl": TTL, "loop_wait": 2, "retry_timeout": RETRY_TIMEOUT}, "initdb": ["no-sync"]},
    "postgresql": {"pg_hba": ["host all all 127.0.0.0/8 trust", "host replication all 127.0.0.0/8 trust"],
                   "basebackup": [{"checkpoint": "fast"}, "no-sync"],
                   "parameters": {"unix_socket_directories": ".", "dynamic_shared_memory_type": "mmap"}}}


class Store(Etcd):
    NAME = "etcd"


class Patroni(Postgres, Cluster):
    NAME = "patroni"
    NEEDS = (*Etcd.NEEDS, "patroni", "psql")

    def __init__(self, folder, zones, etcd):
        """`etcd` has the zone of each member of etcd."""
        super().__init__(folder, zones)
        self.etcd = Store(folder / "etcd", etcd)
        self.lost_at = None

    def services(self):
        return {**self.etcd.services(), **super().services()}

    def addresses(self):
        return {**self.etcd.addresses(), **super().addresses()}

    def service(self, i):
        name = self.names[i]
        return {"image": "patroni:3.0.2", "volumes": [f"{name}:/var/lib/postgresql"], "environment": {
            "PATRONI_SCOPE": "shop", "PATRONI_NAME": name,
            "PATRONI_ETCD3_HOSTS": ",".join(f"{member}:2379" for member in self.etcd.names),
            "PATRONI_RESTAPI_LISTEN": f"{name}:8008", "PATRONI_RESTAPI_CONNECT_ADDRESS": f"{name}:8008",
            "PATRONI_POSTGRESQL_LISTEN": f"{name}:5432", "PATRONI_POSTGRESQL_CONNECT_ADDRESS": f"{name}:5432",
            "PATRONI_SUPERUSER_USERNAME": "postgres", "PATRONI_REPLICATION_USERNAME": "replicator"}}

    def start(self):
        self.etcd.start()
        super().start()

    def configuration(self, _):
        return CONFIGURATION

    def start_one(self, i, service):
        home = self.folder / str(i)
        home.mkdir()
        shutil.chown(home, "postgres")
        (home / "patroni.yml").write_text(json.dumps(self.configuration(service)))
        self.run(i, [*CONTAINED, *AS_POSTGRES, "patroni", home / "patroni.yml"], {
            **service["environment"], "HOME": str(home), "PATRONI_POSTGRESQL_DATA_DIR": str(home / "data"),
            "PATH": PATH})
        if i == 0:
            wait_for("the primary", lambda: "the leader with the lock" in self.log(0))

    def ready(self, i):
        return i == 0 or ("a secondary, and following a leader" in self.log(i) and self.is_streaming(i))

    def renewals(self):
        return sum(self.log(i).count("the leader with the lock") for i in self.processes)

    def lose(self, zone):
        """Kills the zone's servers, and waits until the others notice. A primary takes writes until it fails to renew
        its lock. One renewal may have begun before the loss."""
        super().lose(zone)
        self.etcd.lose(zone)
        self.lost_at, before = time.monotonic(), self.renewals()
        wait_for("Patroni to notice", lambda: self.renewals() >= before + 2 or self.gave_up(None))

    def gave_up(self, _):
        """Returns whether a failover is overdue, etcd elects nobody, and every member is a standby that has tried all
        of etcd."""
        overdue = time.monotonic() - self.lost_at > TTL + RETRY_TIMEOUT
        tried = all(f"{name}:2379 failed" in self.log(i) for i in self.processes for name in self.etcd.names)
        return (overdue and tried and all(self.etcd.gave_up(i) for i in self.etcd.processes)
                and all(self.sql(i, "select pg_is_in_recovery()") == "t" for i in self.processes))

    def stop(self):
        super().stop()
        self.etcd.stop()
