"""Runs Redis under Sentinel. The first server is the primary."""
from .cluster import Cluster, ask, wait_for
from .sentinel import Sentinel


class Watchers(Sentinel):
    NAME = "sentinel"
    PRIMARY = "redis0"


class Redis(Cluster):
    NAME = "redis"
    NEEDS = Sentinel.NEEDS

    def __init__(self, folder, zones, sentinels="abc", passive=(), replicas_to_write=0):
        """`sentinels` has the zone of each Sentinel. The servers in `passive` have the priority 0."""
        super().__init__(folder, zones)
        self.sentinels = Watchers(folder / "sentinels", sentinels)
        self.passive, self.replicas_to_write = passive, replicas_to_write

    def services(self):
        return {**self.sentinels.services(), **super().services()}

    def addresses(self):
        return {**self.sentinels.addresses(), **super().addresses()}

    def service(self, i):
        command = ["redis-server", "--appendonly", "yes"]
        if i > 0:
            command += ["--replicaof", self.names[0], "6379"]
        if i in self.passive:
            command += ["--replica-priority", "0"]
        if self.replicas_to_write:
            command += ["--min-replicas-to-write", str(self.replicas_to_write)]
        return {"image": "redis:7.0", "volumes": [f"{self.names[i]}:/data"], "command": command}

    def start_one(self, i, service):
        host, data = self.hosts[i], self.folder / str(i)
        data.mkdir()
        self.run(i, [*service["command"], "--dir", data, "--bind", host, "--bind-source-addr", host,
                     "--protected-mode", "no", "--repl-diskless-sync-delay", "0"])

    def start(self):
        super().start()
        watchers = range(len(self.sentinels.names))
        for i in watchers:
            self.sentinels.start_one(i, self.sentinels.service(i))
        for i in watchers:
            wait_for(f"Sentinel {i}", lambda: self.sentinels.knows_all(i, replicas=len(self.names) - 1))

    def cli(self, i, *words):
        return ask("redis-cli", "-h", self.hosts[i], *words)

    def ready(self, i):
        return i == 0 or "link_status:up" in self.cli(i, "info", "replication")

    def lose(self, zone):
        super().lose(zone)
        self.sentinels.kill(self.sentinels.members_in(zone))

    def works(self, _):
        return any(self.cli(i, "set", "a", "b").strip() == "OK" for i in self.survivors())

    def lacks_candidates(self):
        aborted = any("failover-abort-no-good-slave" in self.sentinels.log(i) for i in self.sentinels.survivors())
        return aborted and all("slave_priority:0" in self.cli(i, "info", "replication") for i in self.survivors())

    def lacks_replicas(self, i):
        """Returns whether server i is the primary and refuses a write, although all that are left replicate it."""
        online = self.cli(i, "info", "replication").count("state=online")
        return online == len(self.survivors()) - 1 and "NOREPLICAS" in self.cli(i, "set", "a", "b")

    def gave_up(self, _):
        """Returns whether the Sentinels have no quorum or find no replica to promote, or the new primary has too few
        replicas."""
        return (self.sentinels.gave_up(self.sentinels.survivors()[0]) or self.lacks_candidates()
                or any(map(self.lacks_replicas, self.survivors())))

    def stop(self):
        super().stop()
        self.sentinels.stop()
