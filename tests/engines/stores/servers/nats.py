"""Runs NATS with JetStream, and a stream that has three replicas."""
import json
import re
import socket

from .cluster import Cluster, wait_for


class Nats(Cluster):
    NAME = "nats"
    NEEDS = ("nats-server",)

    def service(self, i):
        name, routes = self.names[i], ",".join(f"nats://{other}:6222" for other in self.names)
        return {"image": "nats:2.9", "volumes": [f"{name}:/data"], "command": [
            "--name", name, "--jetstream", "--cluster_name", "shop", "--cluster", f"nats://{name}:6222",
            "--routes", routes, "--http_port", "8222"]}

    def start_one(self, i, service):
        self.run(i, ["nats-server", *service["command"], "--addr", self.hosts[i], "--store_dir", str(i), "--debug"])

    def start(self):
        super().start()
        wait_for("the stream", lambda: self.works(0))

    def request(self, i, subject, body):
        """Returns the answer of JetStream, or {} if there is none."""
        text = json.dumps(body)
        lines = ['CONNECT {"verbose":false}', "SUB answer 1", f"PUB {subject} answer {len(text)}", text, ""]
        try:
            with socket.create_connection((self.hosts[i], 4222), timeout=5) as server, server.makefile() as answers:
                server.sendall("\r\n".join(lines).encode())
                return next((json.loads(answers.readline()) for line in answers if line.startswith("MSG")), {})
        except OSError:
            return {}

    def ready(self, i):
        answer = self.request(i, "$JS.API.STREAM.CREATE.orders", {"name": "orders", "num_replicas": 3})
        replicas = answer.get("cluster", {}).get("replicas", [])
        return sum(replica["current"] for replica in replicas) == 2

    def works(self, i):
        """Returns whether the stream stores a message, and the cluster's own group agrees on a change of the stream."""
        stream = {"name": "orders", "num_replicas": 3, "description": "changed"}
        return (self.request(i, "orders", "a").get("seq", 0) > 0
                and "config" in self.request(i, "$JS.API.STREAM.UPDATE.orders", stream))

    def gave_up(self, i):
        """Returns whether server i has held five elections in a row without a leader."""
        since_leader = re.split("cluster (?:new )?metadata leader", self.log(i))[-1]
        return since_leader.count("_meta_] Sending out voteRequest") >= 5
