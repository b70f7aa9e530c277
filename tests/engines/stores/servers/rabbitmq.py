"""Runs RabbitMQ with quorum queues of the default size. There are so many that any two nodes share one."""
import itertools
import json
import os

from .cluster import CONTAINED, Cluster, ask, wait_for


class RabbitMQ(Cluster):
    NAME = "rabbit"
    SERVER = "/usr/lib/rabbitmq/bin/rabbitmq-server"  # The wrapper in PATH changes the user and the log.
    NEEDS = (SERVER, "epmd", "curl")

    def __init__(self, folder, zones):
        super().__init__(folder, zones)
        # The names differ before the @, because all nodes share one epmd.
        self.nodes = [f"rabbit{i}@{name}" for i, name in enumerate(self.names)]
        self.queues = []

    def service(self, i):
        name, nodes = self.names[i], ",".join(f"'{node}'" for node in self.nodes)
        return {"image": "rabbitmq:3.10-management", "volumes": [f"{name}:/var/lib/rabbitmq"],
                "environment": {"RABBITMQ_NODENAME": self.nodes[i], "RABBITMQ_ERLANG_COOKIE": "shared",
                                "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": f"-rabbit cluster_nodes {{[{nodes}],disc}}"}}

    def check_variables(self):
        return {**self.service(0)["environment"], "PATH": f"{os.path.dirname(self.SERVER)}:{os.defpath}",
                "LANG": "C.UTF-8", "HOME": str(self.folder / "0"), "RABBITMQ_CONF_ENV_FILE": os.devnull}

    def start_epmd(self):
        self.run("epmd", ["epmd"])
        wait_for("epmd", lambda: ask("epmd", "-names"))

    def start_alone(self):
        self.start_epmd()
        super().start_alone()

    def start(self):
        self.start_epmd()
        super().start()
        wait_for("a queue on any two nodes", self.add_queue)
        wait_for("the queues", lambda: self.works(0))

    def start_one(self, i, service):
        home, host = self.folder / str(i), self.hosts[i]
        home.mkdir()
        (home / "plugins").write_text("[rabbitmq_management].")
        (home / "rabbitmq.conf").write_text(f"listeners.tcp.1 = {host}:5672\nmanagement.tcp.ip = {host}\n")
        self.run(i, [*CONTAINED, self.SERVER], {
            **service["environment"], "PATH": os.defpath, "LANG": "C.UTF-8", "HOME": str(home), "RABBITMQ_LOGS": "-",
            "RABBITMQ_CONF_ENV_FILE": os.devnull, "RABBITMQ_CONFIG_FILE": str(home / "rabbitmq.conf"),
            "RABBITMQ_ENABLED_PLUGINS_FILE": str(home / "plugins"), "RABBITMQ_MNESIA_BASE": str(home / "data"),
            "RABBITMQ_LOG_BASE": str(home), "RABBITMQ_DIST_PORT": str(25672 + i), "RABBITMQ_SCHEDULER_BIND_TYPE": "u"})
        wait_for(f"node {i} to join", lambda: "Server startup complete" in self.log(i))

    def api(self, i, path, method="GET", body=None):
        answer = ask("curl", "-sf", "--noproxy", "*", "-u", "guest:guest", "-X", method,
                     *(["--json", json.dumps(body)] if body else []), f"http://{self.hosts[i]}:15672/api/{path}")
        return json.loads(answer or "{}")

    def ready(self, i):
        return sum(node["running"] for node in self.api(i, "nodes")) == len(self.nodes)

    def states(self, i):
        return self.api(i, "queues?disable_stats=true")

    def add_queue(self):
        """Adds a queue, and returns whether any two nodes now share one. RabbitMQ chooses the members of each."""
        name = f"q{len(self.queues)}"
        self.api(len(self.queues) % len(self.nodes), f"queues/%2f/{name}", "PUT",
                 {"durable": True, "arguments": {"x-queue-type": "quorum"}})
        self.queues.append(name)
        members = [set(queue["members"]) for queue in self.states(0)]
        return all(any(set(pair) <= nodes for nodes in members) for pair in itertools.combinations(self.nodes, 2))

    def works(self, i):
        """The API answers when the queue has confirmed the message."""
        message = {"properties": {}, "payload": "a", "payload_encoding": "string"}
        return all(self.api(i, "exchanges/%2f/amq.default/publish", "POST", {**message, "routing_key": name})
                   .get("routed") for name in self.queues)

    def gave_up(self, i):
        """Returns whether server i lists a queue with one member online. A leader in that state does not step down, and
        logs nothing."""
        return any(len(queue["online"]) == 1 for queue in self.states(i))
