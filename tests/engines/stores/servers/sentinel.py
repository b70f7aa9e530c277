"""Runs Redis Sentinel, which watches one primary with one replica."""
import json

from .cluster import Cluster, ask, wait_for


class Sentinel(Cluster):
    """The primary is in the zone that is lost, and its replica is not."""
    PRIMARY, REPLICA = "127.0.0.2", "127.0.0.3"
    NEEDS = ("redis-sentinel", "redis-server", "redis-cli")

    def __init__(self, folder, zones, quorum=2):
        super().__init__(folder, zones)
        self.quorum = quorum

    def service(self, i):
        return {"image": "bitnami/redis-sentinel:7.0",
                "environment": {"REDIS_MASTER_HOST": self.PRIMARY, "REDIS_SENTINEL_QUORUM": str(self.quorum),
                                "REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS": "3000"}}

    def start(self):
        server = ["redis-server", "--save", "", "--protected-mode", "no", "--repl-diskless-sync-delay", "0", "--bind"]
        self.run("primary", [*server, self.PRIMARY])
        self.run("replica", [*server, self.REPLICA, "--replicaof", self.PRIMARY, "6379",
                             "--replica-announce-ip", self.REPLICA])
        wait_for("replication", lambda: "link_status:up" in ask("redis-cli", "-h", self.REPLICA, "info", "replication"))
        super().start()

    def start_one(self, i, service):
        variables, file = service["environment"], self.folder / f"{i}.conf"
        by_name = variables.get("REDIS_SENTINEL_ANNOUNCE_HOSTNAMES", "no")
        file.write_text(f"""bind {self.hosts[i]}
protected-mode no
sentinel resolve-hostnames yes
sentinel announce-hostnames {by_name}
sentinel announce-ip {self.names[i] if by_name == "yes" else self.hosts[i]}
sentinel monitor m {variables["REDIS_MASTER_HOST"]} 6379 {variables["REDIS_SENTINEL_QUORUM"]}
sentinel down-after-milliseconds m {variables["REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS"]}
sentinel failover-timeout m 5000
""")
        self.run(i, ["redis-sentinel", file])

    def sentinel(self, i, *words):
        return ask("redis-cli", "-h", self.hosts[i], "-p", "26379", *words)

    def state(self, i):
        return json.loads(self.sentinel(i, "--json", "sentinel", "master", "m") or "{}")

    def ready(self, i):
        return self.knows_all(i, replicas=1)

    def knows_all(self, i, replicas):
        state = self.state(i)
        return (state.get("num-other-sentinels"), state.get("num-slaves")) == (str(len(self.hosts) - 1), str(replicas))

    def lose(self, zone):
        self.kill([*self.members_in(zone), "primary"])

    def works(self, i):
        return self.state(i).get("ip") == self.REPLICA and "OK" in ask("redis-cli", "-h", self.REPLICA, "set", "a", "b")

    def gave_up(self, i):
        """Returns whether Sentinel i says that a failover cannot be authorized, and lost the election if it began
        one."""
        state = self.state(i)
        flags = state.get("flags", "")
        waited = int(state.get("s-down-time", 0)) > 2 * int(state.get("failover-timeout", 0))
        tried = "o_down" not in flags or any("failover-abort-not-elected" in self.log(name) for name in self.processes)
        return waited and tried and "NOQUORUM" in self.sentinel(i, "sentinel", "ckquorum", "m")
