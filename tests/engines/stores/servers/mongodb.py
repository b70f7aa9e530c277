"""Runs a replica set of MongoDB. conda-forge has no mongosh, so Debian's driver for Python is the client."""
import json

from .cluster import CONDA, wait_for
from .machines import Machines


class MongoDB(Machines):
    NAME = "mongo"
    NEEDS = (f"{CONDA}/bin/mongod", "/usr/lib/python3/dist-packages/pymongo/__init__.py")

    def __init__(self, folder, zones, silent=(), arbiters=(), passive=()):
        """The servers in `passive` have the priority 0."""
        super().__init__(folder, zones, silent)
        members = [{"_id": i, "host": f"{name}:27017"} for i, name in enumerate(self.names)]
        for numbers, setting in ((silent, {"votes": 0, "priority": 0}), (arbiters, {"arbiterOnly": True}),
                                 (passive, {"priority": 0})):
            for i in numbers:
                members[i].update(setting)
        self.configuration = {"_id": "shop", "members": members}

    def services(self):
        script = f"rs.initiate({json.dumps(self.configuration)})"
        return {**super().services(), "initiate": {
            "image": "mongo:8.0", "command": ["mongosh", "--host", self.names[0], "--eval", script],
            "deploy": {"restart_policy": {"condition": "on-failure"}}}}

    def service(self, i):
        return {"image": "mongo:8.0", "volumes": [f"{self.names[i]}:/data/db"],
                "command": ["mongod", "--replSet", "shop", "--bind_ip_all"]}

    def start_one(self, i, service):
        self.boot(i)
        self.run_on(i, [f"{CONDA}/bin/mongod", *service["command"][1:], "--dbpath=/mnt", "--nounixsocket",
                        "--wiredTigerCacheSizeGB=0.25", "--setParameter=diagnosticDataCollectionEnabled=false"])

    def command(self, i, command, database="admin"):
        """Returns the answer, or {} for an error."""
        import pymongo  # The import must come after the test has checked NEEDS.
        try:
            with pymongo.MongoClient(self.hosts[i], directConnection=True, serverSelectionTimeoutMS=3000) as client:
                return client[database].command(command)
        except pymongo.errors.PyMongoError:
            return {}

    def start(self):
        for i in range(len(self.hosts)):
            self.start_one(i, self.service(i))
        for i in range(len(self.hosts)):
            wait_for(f"server {i} to listen", lambda: self.command(i, "ping"))
        wait_for("the replica set", lambda: self.command(0, {"replSetInitiate": self.configuration}))
        for i in range(len(self.hosts)):
            wait_for(f"server {i}", lambda: self.ready(i))

    def passes(self, check):
        """In place of mongosh, the driver sends the command of rs.status."""
        return bool(self.status(0)) if check == "mongosh --eval 'rs.status()'" else super().passes(check)

    def status(self, i):
        return self.command(i, "replSetGetStatus")

    def ready(self, i):
        states = {member["stateStr"] for member in self.status(i).get("members", [])}
        return "PRIMARY" in states and states <= {"PRIMARY", "SECONDARY", "ARBITER"} and self.works(i)

    def voters_in_sight(self, i):
        members = self.status(i)["members"]
        return [member for member in members if member["health"] and member["_id"] not in self.silent]

    def is_primary(self, i):
        return self.command(i, "hello").get("isWritablePrimary")

    def lose(self, zone):
        """Kills the zone's servers, and waits until the others notice. A primary takes writes until it has missed the
        majority for the time of an election."""
        def noticed(i):
            status = self.status(i)
            return (not any(status["members"][lost]["health"] for lost in self.members_in(zone))
                    and (not self.is_primary(i) or len(self.voters_in_sight(i)) >= status["majorityVoteCount"]))

        super().lose(zone)
        for i in self.survivors():
            wait_for(f"server {i} to notice", lambda: noticed(i))

    def works(self, _):
        """Tries a write with the default write concern."""
        write = {"insert": "orders", "documents": [{}], "maxTimeMS": 5000}
        answers = [self.command(i, write, "shop") for i in self.survivors()]
        return any(answer.get("n") == 1 and "writeConcernError" not in answer for answer in answers)

    def cannot_serve(self, i):
        hello = self.command(i, "hello")
        if hello["isWritablePrimary"]:
            concern = self.command(i, "getDefaultRWConcern").get("defaultWriteConcern", {}).get("w")
            copies = sum(member["stateStr"] != "ARBITER" for member in self.voters_in_sight(i))
            return concern == "majority" and copies < self.status(i)["writeMajorityCount"]
        if "primary" in hello:
            return hello["primary"] in [f"{self.names[k]}:27017" for k in self.survivors() if k != i]
        outvoted = len(self.voters_in_sight(i)) < self.status(i)["majorityVoteCount"]
        return hello.get("passive") or hello.get("arbiterOnly") or (outvoted and "cannot see a majority" in self.log(i))

    def gave_up(self, _):
        """Returns whether no server may stand for election, or the primary has too few others to confirm a write."""
        return all(self.cannot_serve(i) for i in self.survivors())
