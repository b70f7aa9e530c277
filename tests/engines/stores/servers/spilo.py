"""Runs Patroni with further settings, given as Spilo takes them. The first standbys become the synchronous ones."""
import json

from .cluster import wait_for
from .patroni import CONFIGURATION, Patroni

REFUSALS = ("i am not the healthiest node", "I am not allowed to promote")


class Spilo(Patroni):
    def __init__(self, folder, zones, synchronous=0, strict=False, nofailover=(), nosync=()):
        """`synchronous` is the number of synchronous standbys. Its etcd loses no member."""
        super().__init__(folder, zones, etcd="bbc")
        self.tags = [{tag: True for tag, members in (("nofailover", nofailover), ("nosync", nosync)) if i in members}
                     for i in range(len(zones))]
        self.synchronous = [i for i in range(1, len(zones)) if i not in nosync][:synchronous]
        self.dcs = {"synchronous_mode": True} if synchronous else {}
        if synchronous > 1:
            self.dcs["synchronous_node_count"] = synchronous
        if strict:
            self.dcs["synchronous_mode_strict"] = True

    def service(self, i):
        service, settings = super().service(i), {"bootstrap": {"dcs": self.dcs}, "tags": self.tags[i]}
        return {**service, "image": "zalando/spilo-15:3.0-p1",
                "environment": {**service["environment"], "SPILO_CONFIGURATION": json.dumps(settings)}}

    def configuration(self, service):
        own, bootstrap = json.loads(service["environment"]["SPILO_CONFIGURATION"]), CONFIGURATION["bootstrap"]
        i = self.names.index(service["environment"]["PATRONI_NAME"])
        return {**CONFIGURATION, "tags": {**own["tags"], **self.tags_for_worst_choice(i)},
                "bootstrap": {**bootstrap, "dcs": {**bootstrap["dcs"], **own["bootstrap"]["dcs"]}}}

    def tags_for_worst_choice(self, i):
        """Patroni chooses a standby with nofailover only while no other one is available, as during a restart.
        The tag nosync on the others makes that moment last. The stack file does not have it."""
        would_be_replaced = any("nofailover" in self.tags[standby] for standby in self.synchronous)
        return {"nosync": True} if would_be_replaced and i not in self.synchronous else {}

    def chosen(self):
        """Returns the standbys that Patroni has noted in etcd as synchronous."""
        noted = json.loads(self.etcd.value(0, "/service/shop/sync") or "{}").get("sync_standby") or ""
        return {self.names.index(name) for name in noted.split(",") if name}

    def start_one(self, i, service):
        super().start_one(i, service)
        if i in self.synchronous:
            wait_for(f"standby {i} to be synchronous", lambda: i in self.chosen())

    def start(self):
        super().start()
        wait_for("a write", lambda: self.takes_writes(0))
        wait_for("the first standbys to be synchronous", lambda: self.chosen() == set(self.synchronous))

    def refuses(self, i):
        since_leader = self.log(i).rpartition("following a leader")[2]
        return sum(since_leader.count(refusal) for refusal in REFUSALS) >= 5

    def waits_in_vain(self, i):
        """Returns whether a write waits for a standby, although all that are left are connected."""
        waiting = self.sql(i, "select distinct wait_event from pg_stat_activity where wait_event = 'SyncRep'")
        standbys = self.sql(i, "select count(*) from pg_stat_replication where state = 'streaming'")
        return waiting and standbys == str(len(self.survivors()) - 1)

    def gave_up(self, _):
        return all(map(self.refuses, self.survivors())) or any(map(self.waits_in_vain, self.survivors()))
