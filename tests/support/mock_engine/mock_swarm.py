"""What a test sees of the mock."""
import base64
import copy
import dataclasses
import json
import os
import pathlib
import subprocess
import tempfile
import threading
from collections.abc import Callable, Sequence
from typing import NamedTuple, Self

from .api import ENGINE_VERSION, Api, service_json
from .control import Control
from .registry import Registry, credentials
from .scheduler import OUTCOMES, Behaviour
from .server import HangUp, Server
from .store import Json, Store, name_of


@dataclasses.dataclass
class Node:
    hostname: str
    labels: dict[str, str] = dataclasses.field(default_factory=dict)
    role: str = "manager"
    architecture: str = "x86_64"
    network: str = "10.0.0"  # The last part of its address is its number.


class TaskView(NamedTuple):
    id: str
    node: str  # a host name, or nothing while the task is pending
    image: str
    state: str
    desired: str
    error: str


class MockSwarm:
    """Serves a Swarm inside a `with` block. The client reaches the first node.

    `writes` lists every request to create, update or remove something, also the refused ones; a test may clear it.
    `registry` answers for images, and `local_images` is the set of those that the manager itself has."""

    def __init__(self, nodes: Sequence[Node], swarm_id: str = "m" * 25) -> None:
        self._folder = tempfile.TemporaryDirectory(prefix="mock-engine-")
        self._path = pathlib.Path(self._folder.name)
        self._store = Store(swarm_id)
        self._control = Control(self._store)
        self._orchestrator = self._control.orchestrator
        self.registry, self.local_images = Registry(), self._store.local_images
        self._server = Server(str(self._path / "socket"), Api(self._control, self.registry))
        self._lock, self.writes = self._server.lock, self._server.writes
        for network in ({"Name": "ingress", "Driver": "overlay", "Ingress": True}, {"Name": "host", "Driver": "host"},
                        {"Name": "bridge"}):
            self._control.create_network(network)
        for node in nodes:
            self.add_node(node)
        (self._path / "bin").mkdir()

    def __enter__(self) -> Self:
        threading.Thread(target=self._server.serve_forever, args=(0.01,), daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self._server.shutdown()
        self._server.server_close()
        self._folder.cleanup()
        if self._server.errors:
            raise self._server.errors[0]

    # ---- The client

    @property
    def environment(self) -> dict[str, str]:
        """With these variables, Docker reaches the mock and has only the logins from `log_in`."""
        return {"DOCKER_HOST": f"unix://{self._path}/socket", "DOCKER_CONFIG": str(self._path),
                "PATH": f"{self._path}/bin:{os.environ['PATH']}"}

    def add_program(self, name: str, script: str) -> None:
        """Puts a shell script first on the PATH of `environment`."""
        path = self._path / "bin" / name
        path.write_text(f"#!/bin/sh\n{script}\n")
        path.chmod(0o755)

    def docker(self, *words: str, input: str = "", code: int = 0) -> str:
        """Runs the client, checks its exit code, and returns its output, or its errors if it is expected to fail."""
        done = subprocess.run(["docker", *words], input=input, env=self.environment, capture_output=True, text=True,
                              check=False)
        assert done.returncode == code, f"docker {words}: {done.returncode}\n{done.stdout}{done.stderr}"
        return done.stderr if code else done.stdout

    def deploy(self, stack: str, services: Json, *options: str, code: int = 0, **sections: Json) -> str:
        """Runs a plain `docker stack deploy`. `sections` are the other keys of the file, such as volumes."""
        text = json.dumps({"version": "3.9", "services": services, **sections})
        return self.docker("stack", "deploy", "-c", "-", *options, stack, input=text, code=code)

    def log_in(self, host: str, user: str, password: str) -> None:
        """Gives the client this login, and no other."""
        login = base64.b64encode(f"{user}:{password}".encode()).decode()
        (self._path / "config.json").write_text(json.dumps({"auths": {host: {"auth": login}}}))

    # ---- What the Swarm holds

    def create_service(self, spec: Json) -> None:
        """Needs no client."""
        with self._lock:
            self._control.create_service(spec, "")

    def create_secret(self, name: str) -> str:
        """Needs no client. Returns the ID."""
        with self._lock:
            return self._control.create_data("secret", {"Name": name, "Data": "eA=="})

    def services(self) -> dict[str, Json]:
        """Returns each service by its name, as the API shows it without `insertDefaults`."""
        with self._lock:
            return {each.name: copy.deepcopy(service_json(each)) for each in self._store.services.values()}

    def spec(self, service: str) -> Json:
        with self._lock:
            return copy.deepcopy(self._store.service(service).current.spec)

    def update_state(self, service: str) -> str:
        with self._lock:
            return self._store.service(service).update_state

    def stored_login(self, service: str) -> tuple[str, str] | None:
        with self._lock:
            return credentials(self._store.service(service).current.login)

    def objects(self, kind: str) -> dict[str, Json]:
        """Returns each node, network, config or secret by its name."""
        with self._lock:
            return {name_of(each): copy.deepcopy(each) for each in self._store.objects[kind].values()}

    def data(self, kind: str, name: str) -> bytes:
        """Returns the content of a config or a secret."""
        with self._lock:
            return base64.b64decode(self._store.find(kind, name)["Spec"]["Data"])

    def tasks(self, service: str) -> list[TaskView]:
        """Returns the tasks of a service with its history, the oldest first."""
        with self._lock:
            return [TaskView(task.id, name_of(self._store.nodes[task.node_id]) if task.node_id else "",
                             task.revision.template["ContainerSpec"]["Image"], task.state, task.desired, task.error)
                    for task in self._store.service(service).tasks]

    def running(self) -> dict[str, list[TaskView]]:
        """Returns the tasks of each service that run and are meant to."""
        with self._lock:
            return {each.name: [task for task in self.tasks(each.id)
                                if task.state == "running" and task.desired != "shutdown"]
                    for each in self._store.services.values()}

    # ---- Nodes

    def add_node(self, node: Node) -> None:
        with self._lock:
            key = self._store.new_id()
            self._store.nodes[key] = {
                "ID": key, **self._store.new_meta(),
                "Spec": {"Labels": dict(node.labels), "Role": node.role, "Availability": "active"},
                "Description": {"Hostname": node.hostname, "Engine": {"EngineVersion": ENGINE_VERSION, "Labels": {}},
                                "Platform": {"Architecture": node.architecture, "OS": "linux"},
                                "Resources": {"NanoCPUs": 4 * 10 ** 9, "MemoryBytes": 2 ** 33}},
                "Status": {"State": "ready", "Addr": f"{node.network}.{len(self._store.nodes) + 1}"}}
            self._control.node_has_changed(self._store.nodes[key])

    def change_node(self, hostname: str, *, state: str = "", availability: str = "",
                    labels: dict[str, str] | None = None) -> None:
        """`state` is ready or down, and `availability` is active, pause or drain. `labels` replaces all labels."""
        with self._lock:
            node = self._store.find("node", hostname)
            node["Status"]["State"] = state or node["Status"]["State"]
            node["Spec"]["Availability"] = availability or node["Spec"]["Availability"]
            if labels is not None:
                node["Spec"]["Labels"] = dict(labels)
            self._control.node_has_changed(node)

    # ---- What tasks and updates do

    def place_next_task(self, service: str, hostname: str) -> None:
        """The next task of the service goes to this node, if the node suits it."""
        with self._lock:
            self._orchestrator.scheduler.next_node[service] = self._store.find("node", hostname)["ID"]

    def new_tasks_become(self, state: str, *, service: str = "", image: str = "", variable: str = "",
                         error: str = "") -> None:
        """Sets the state that tasks reach if they start from now on and meet all conditions. The latest call wins.

        `state` is running, starting, complete, failed or rejected. By default, the tasks of jobs are complete at once,
        and the others run. `image` is a name with its tag, a digest, or both. `variable` is NAME=VALUE."""
        assert state in OUTCOMES, state
        with self._lock:
            self._orchestrator.scheduler.behaviours.append(Behaviour(state, service, image, variable, error))

    def end_tasks(self, service: str, exit_code: int = 0) -> None:
        """The running tasks of the service exit. Its restart policy then applies."""
        with self._lock:
            found = self._store.service(service)
            for task in found.tasks:
                if task.state == "running":
                    self._orchestrator.scheduler.set_state(task, "failed" if exit_code else "complete", "", exit_code)
            self._orchestrator.reconcile(found)

    def hold_update(self, service: str, after_tasks: int = 1) -> None:
        """The next update or rollback that replaces tasks stays in progress once it has replaced so many.

        It ends with `release_update`, or when the service gets another spec, whose update is not held."""
        with self._lock:
            self._orchestrator.updater.holds[service] = after_tasks

    def release_update(self, service: str) -> None:
        with self._lock:
            found = self._store.service(service)
            self._orchestrator.updater.holds.pop(service, None)
            if found.rollout:
                found.rollout.held_after = None
            self._orchestrator.reconcile(found)

    # ---- Interfering with requests

    def refuse(self, action: str, kind: str, message: str = "refused by the test") -> None:
        """Such requests fail until `accept` is called. `action` is list, inspect, create, update or remove."""
        self._server.refusals[action, kind] = message

    def accept(self, action: str, kind: str) -> None:
        del self._server.refusals[action, kind]

    def touch(self, service: str) -> None:
        """Gives the service a new version with the same spec, as Swarm does when the status of an update changes."""
        with self._lock:
            self._store.touch(self._store.service(service).meta)

    @staticmethod
    def hang_up() -> None:
        """As a hook, or called in one, it closes the connection without an answer."""
        raise HangUp

    def before_update(self, service: str, hook: Callable[[], object]) -> None:
        """Calls the hook once, when the next request to create or update the service arrives. It may use the client."""
        self._server.hooks["before", service] = hook

    def after_update(self, service: str, hook: Callable[[], object]) -> None:
        """Calls the hook once, when Swarm has next created or updated the service, before the client is answered."""
        self._server.hooks["after", service] = hook

    def after_task_lists(self, count: int, hook: Callable[[], object]) -> None:
        """Calls the hook once, when tasks have been listed `count` more times: while a deploy waits, for example."""
        with self._lock:
            self._server.lists_until_hook = count
            self._server.hooks["lists", ""] = hook
