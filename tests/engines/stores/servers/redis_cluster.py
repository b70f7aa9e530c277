"""Runs Redis Cluster with three primaries. They are the first three members; their replicas follow in the same
order."""
import subprocess

from .cluster import DEADLINE, Cluster, ask, wait_for

KEYS = "bca"  # One key falls into each third of the hash slots.


class RedisCluster(Cluster):
    NAME = "redis"
    NEEDS = ("redis-server", "redis-cli")

    def __init__(self, folder, zones, replicas, failover=True):
        super().__init__(folder, zones)
        self.options = [] if failover else ["--cluster-replica-no-failover", "yes"]
        self.create = ["redis-cli", "--cluster", "create", *(f"{name}:6379" for name in self.names),
                       "--cluster-replicas", str(replicas), "--cluster-yes"]

    def services(self):
        return {**super().services(), "create-cluster": {
            "image": "redis:7.0", "command": self.create, "deploy": {"restart_policy": {"condition": "on-failure"}}}}

    def service(self, i):
        return {"image": "redis:7.0", "volumes": [f"{self.names[i]}:/data"], "command": [
            "redis-server", "--cluster-enabled", "yes", "--cluster-node-timeout", "5000", "--appendonly", "yes",
            *self.options]}

    def start(self):
        for i in range(len(self.hosts)):
            self.start_one(i, self.service(i))
        subprocess.run(self.create, check=True, stdout=subprocess.DEVNULL, timeout=DEADLINE)
        for i in range(len(self.hosts)):
            wait_for(f"server {i}", lambda: self.ready(i))
        # redis-cli chooses which server replicates which.
        primary_of = {host: self.info(i, "info")["master_host"] for i, host in enumerate(self.hosts) if i >= 3}
        self.hosts[3:] = sorted(primary_of, key=primary_of.get)

    def start_one(self, i, service):
        host, data = self.hosts[i], self.folder / str(i)
        data.mkdir()
        self.run(host, [*service["command"], "--dir", data, "--bind", host, "--bind-source-addr", host,
                        "--protected-mode", "no", "--repl-diskless-sync-delay", "0"])
        wait_for(f"server {i} to listen", lambda: self.info(i, "info"))

    def log(self, name):
        """The processes are known by their addresses, because the replicas get their numbers later."""
        return super().log(self.hosts[name] if isinstance(name, int) else name)

    def info(self, i, *words):
        return dict(line.split(":", 1) for line in ask("redis-cli", "-h", self.hosts[i], *words).split() if ":" in line)

    def nodes(self, i):
        """Returns what server i knows of each server, by its address."""
        rows = [line.split() for line in ask("redis-cli", "-h", self.hosts[i], "cluster", "nodes").splitlines()]
        return {row[1].partition(":")[0]: {"id": row[0], "failed": bool({"fail", "fail?"} & set(row[2].split(","))),
                                           "promotable": "nofailover" not in row[2], "primary": row[3],
                                           "slots": row[8:]} for row in rows if row}

    def ready(self, i):
        """A replica is only promoted if it has received something from its primary."""
        replicas = sum(node["primary"] != "-" for node in self.nodes(i).values())
        return (self.works(i) and replicas == len(self.hosts) - 3
                and (i < 3 or int(self.info(i, "info").get("slave_repl_offset", 0)) > 1))

    def lose(self, zone):
        """Kills the zone's servers, and waits until the others notice. Until then, the cluster reports good health."""
        dead = [self.hosts[i] for i in self.members_in(zone)]
        self.kill(dead)
        for i in set(range(len(self.hosts))) - set(self.members_in(zone)):
            wait_for(f"server {i} to notice", lambda: all(self.nodes(i).get(host, {}).get("failed") for host in dead))

    def works(self, i):
        return all(ask("redis-cli", "-c", "-h", self.hosts[i], "set", key, "1").strip() == "OK" for key in KEYS)

    def gave_up(self, i):
        """Returns whether server i calls the cluster down, and sees no replica to promote, or too few primaries to
        elect one."""
        nodes = self.nodes(i).values()
        failed = {node["id"] for node in nodes if node["failed"] and node["slots"]}
        replicated = {node["primary"] for node in nodes if node["promotable"] and not node["failed"]}
        down = self.info(i, "cluster", "info").get("cluster_state") == "fail"
        return down and (len(failed) > 1 or not failed <= replicated)
