"""Runs PostgreSQL under repmgrd, with the variables of Bitnami's image. The first member is the primary."""
import pathlib
import shutil

from .cluster import wait_for
from .machines import Machines
from .postgres import AS_POSTGRES, PATH, Postgres

CREATE = """initdb --no-sync -U postgres -A trust
echo "listen_addresses = '*'
shared_preload_libraries = 'repmgr'
wal_keep_size = '256MB'  # the clone of one standby must not remove what another still needs
unix_socket_directories = '/mnt'
dynamic_shared_memory_type = mmap" >>$PGDATA/postgresql.conf
printf 'host %s all 10.0.0.0/24 trust\\n' all replication >>$PGDATA/pg_hba.conf
pg_ctl start"""
PRIMARY = "-h $REPMGR_PRIMARY_HOST -U postgres -d postgres"
JOIN = {"primary": f"{CREATE}\nrepmgr primary register",
        "witness": f"{CREATE}\nrepmgr {PRIMARY} witness register",
        "standby": f"repmgr {PRIMARY} standby clone --fast-checkpoint\npg_ctl start\nrepmgr standby register"}
REFUSALS = ("unable to reach a qualified majority", "priority is 0", "not configured for automatic failover")


class Repmgr(Postgres, Machines):
    NAME = "pg"
    NEEDS = ("repmgr", "repmgrd", "psql")

    def __init__(self, folder, zones, witness=None, passive=(), failover="automatic"):
        """The servers in `passive` have the priority 0."""
        super().__init__(folder, zones)
        self.witness, self.passive, self.failover = witness, passive, failover

    def service(self, i):
        name = self.names[i]
        partners = [other for k, other in enumerate(self.names) if k != self.witness]
        return {"image": "bitnami/postgresql-repmgr:15", "volumes": [f"{name}:/bitnami/postgresql"], "environment": {
            "REPMGR_NODE_NAME": name, "REPMGR_NODE_NETWORK_NAME": name, "REPMGR_NODE_ID": str(i + 1),
            "REPMGR_PRIMARY_HOST": self.names[0], "REPMGR_PARTNER_NODES": ",".join(partners),
            "REPMGR_NODE_TYPE": "witness" if i == self.witness else "data", "REPMGR_FAILOVER": self.failover,
            "REPMGR_NODE_PRIORITY": "0" if i in self.passive else "100"}}

    def start_one(self, i, service):
        variables = service["environment"]
        role = "witness" if variables["REPMGR_NODE_TYPE"] == "witness" else "standby" if i > 0 else "primary"
        self.boot(i)
        shutil.chown(self.disk(i), "postgres")
        pathlib.Path(self.disk(i), "repmgr.conf").write_text(f"""node_id={variables["REPMGR_NODE_ID"]}
node_name='{variables["REPMGR_NODE_NAME"]}'
conninfo='host={variables["REPMGR_NODE_NETWORK_NAME"]} user=postgres dbname=postgres connect_timeout=5'
priority={variables["REPMGR_NODE_PRIORITY"]}
failover='{variables["REPMGR_FAILOVER"]}'
data_directory='/mnt/data'
promote_command='repmgr standby promote'
follow_command='repmgr standby follow --upstream-node-id=%n'
reconnect_attempts=3
reconnect_interval=2
""")
        script = f"cd /mnt\n{JOIN[role]}\nrepmgrd --daemonize=false --no-pid-file"
        self.run_on(i, [*AS_POSTGRES, "sh", "-ec", script], {**variables, "PATH": PATH, "PGDATA": "/mnt/data"})
        wait_for(f"repmgrd {i}", lambda: "INFO] monitoring" in self.log(i) or "INFO] witness monitoring" in self.log(i)
                 or "monitoring cluster primary" in self.log(i))

    def ready(self, i):
        """Returns whether member i knows all members. Each member counts only those in its own list."""
        return self.sql(i, "select count(*) from repmgr.nodes") == str(len(self.names))

    def standbys(self):
        return [i for i in self.survivors() if i != self.witness]

    def works(self, _):
        """Tries a write on each standby. The witness has a database of its own, which takes writes all the time."""
        return any(self.takes_writes(i) for i in self.standbys())

    def gave_up(self, _):
        """Returns whether each standby has said why it does not promote itself."""
        return all(any(refusal in self.log(i) for refusal in REFUSALS) for i in self.standbys())
