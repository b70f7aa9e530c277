"""The objects of the Swarm. Nodes, networks, configs and secrets are kept as the JSON that the API returns."""
import base64
import dataclasses
import datetime
import hashlib
import itertools
import time
from collections.abc import Iterable
from typing import Any

Json = dict[str, Any]
ENDED = ("complete", "failed", "rejected", "shutdown")
STATUS_OF_CODE = {"InvalidArgument": 400, "FailedPrecondition": 400, "AlreadyExists": 409, "Unknown": 500,
                  "Unimplemented": 501}


class ApiError(Exception):
    def __init__(self, status: int, message: str) -> None:
        super().__init__(message)
        self.status = status


def rpc_error(code: str, message: str) -> ApiError:
    """Returns an error of swarmkit as the engine passes it on."""
    return ApiError(STATUS_OF_CODE[code], f"rpc error: code = {code} desc = {message}")


def timestamp(seconds: float) -> str:
    return datetime.datetime.fromtimestamp(seconds, datetime.UTC).strftime("%Y-%m-%dT%H:%M:%S.%fZ")


@dataclasses.dataclass
class Revision:
    """A spec of a service, with the parts that Swarm stores beside it and that the API does not show."""
    spec: Json
    login: str  # the header X-Registry-Auth
    version: int

    @property
    def template(self) -> Json:
        template: Json = self.spec["TaskTemplate"]
        return template

    @property
    def placement(self) -> Json:
        placement: Json = self.template.get("Placement", {})
        return placement


@dataclasses.dataclass(eq=False)
class Task:
    id: str
    revision: Revision
    slot: int  # 0 in a global service
    node_id: str
    desired: str
    job_iteration: int | None
    created_at: float
    updated_at: float
    state: str = "pending"
    error: str = ""
    exit_code: int = 0
    restarts: int = 0
    avoided_node: str = ""  # the node of the task that this one replaces
    is_forgotten: bool = False  # The scheduler no longer tries to place it.

    @property
    def is_wanted(self) -> bool:
        return self.desired != "shutdown"


@dataclasses.dataclass
class Rollout:
    """An update or a rollback that is in progress."""
    revision: Revision
    slots: list[int | str]  # those that it has yet to replace
    total: int
    held_after: int | None  # the number of slots after which it waits for the test
    started: list[tuple[Task, list[Task]]] = dataclasses.field(default_factory=list)  # new tasks, and their old ones


@dataclasses.dataclass(eq=False)
class Service:
    id: str
    meta: Json
    current: Revision
    previous: Revision | None = None
    update_status: Json | None = None
    job_status: Json | None = None
    rollout: Rollout | None = None
    ports: list[Json] = dataclasses.field(default_factory=list)
    tasks: list[Task] = dataclasses.field(default_factory=list)  # the oldest first

    @property
    def name(self) -> str:
        return str(self.current.spec["Name"])

    @property
    def mode(self) -> str:
        return str(next(iter(self.current.spec["Mode"])))

    @property
    def is_global(self) -> bool:
        return self.mode.startswith("Global")

    @property
    def update_state(self) -> str:
        return str(self.update_status["State"]) if self.update_status else ""

    @property
    def job_iteration(self) -> int | None:
        return int(self.job_status["JobIteration"]["Index"]) if self.job_status else None

    def slots(self) -> dict[int | str, list[Task]]:
        """Returns the tasks by their slot, or by their node in a global service."""
        slots: dict[int | str, list[Task]] = {}
        for task in self.tasks:
            slots.setdefault(task.node_id if self.is_global else task.slot, []).append(task)
        return slots


def name_of(item: Json) -> str:
    if "Description" in item:
        return str(item["Description"]["Hostname"])
    return str(item.get("Spec", item)["Name"])


def resolve(kind: str, key: str, names: Iterable[tuple[str, str]]) -> str:
    """Returns the ID that `key` stands for, among pairs of an ID and a name. The start of an ID will do."""
    names = list(names)
    found = ([each for each, _ in names if each == key] or [each for each, name in names if name == key]
             or [each for each, _ in names if each.startswith(key)])
    if not found:
        raise ApiError(404, f"{kind} {key} not found")
    if len(found) > 1:
        raise ApiError(400, f"{kind} {key} is ambiguous ({len(found)} matches found)")
    return found[0]


class Store:
    def __init__(self, swarm_id: str) -> None:
        self.swarm_id = swarm_id
        self.objects: dict[str, dict[str, Json]] = {kind: {} for kind in ("node", "network", "config", "secret")}
        self.services: dict[str, Service] = {}
        self.local_images: set[str] = set()
        self._ids, self._versions = itertools.count(), itertools.count(1)

    @property
    def nodes(self) -> dict[str, Json]:
        return self.objects["node"]

    def new_id(self) -> str:
        digest = hashlib.sha256(f"{self.swarm_id}{next(self._ids)}".encode()).digest()
        return base64.b32encode(digest).decode().lower()[:25]

    def new_meta(self) -> Json:
        now = timestamp(time.time())
        return {"Version": {"Index": next(self._versions)}, "CreatedAt": now, "UpdatedAt": now}

    def touch(self, meta: Json) -> None:
        meta.update(Version={"Index": next(self._versions)}, UpdatedAt=timestamp(time.time()))

    def find(self, kind: str, key: str) -> Json:
        items = self.objects[kind]
        return items[resolve(kind, key, ((each, name_of(item)) for each, item in items.items()))]

    def service(self, key: str) -> Service:
        return self.services[resolve("service", key, ((each.id, each.name) for each in self.services.values()))]

    def tasks(self) -> list[tuple[Service, Task]]:
        return [(service, task) for service in self.services.values() for task in service.tasks]
