"""The routes of the Engine API, the JSON of its answers, and its filters."""
import dataclasses
import json
import re
import time
from collections.abc import Callable
from typing import Any

from .control import Control
from .orchestrator import HISTORY_LIMIT
from .registry import Registry, full_name
from .specs import with_defaults
from .store import ApiError, Json, Service, Task, name_of, resolve, timestamp
from .updater import is_dirty

API_VERSION, ENGINE_VERSION = "1.47", "27.5.1"
KINDS = "(?P<kind>node|network|config|secret|service|task)s"
ROUTES = [
    ("inspect", "GET|HEAD", "/(?P<kind>_ping|version|info)"),
    ("inspect", "GET", "/(?P<kind>distribution|image)s?/(?P<key>.+)/json"),
    ("list", "GET", f"/{KINDS}"),
    ("inspect", "GET", f"/{KINDS}/(?P<key>[^/]+)"),
    ("create", "POST", "/(?P<kind>network|config|secret|service)s/create"),
    ("update", "POST", "/(?P<kind>node|config|secret|service)s/(?P<key>[^/]+)/update"),
    ("remove", "DELETE", "/(?P<kind>network|config|secret|service)s/(?P<key>[^/]+)"),
]
Filters = dict[str, Callable[[str], bool]]


@dataclasses.dataclass
class Request:
    action: str  # list, inspect, create, update or remove
    kind: str
    key: str = ""  # a name or an ID
    query: dict[str, str] = dataclasses.field(default_factory=dict)
    body: Json = dataclasses.field(default_factory=dict)
    login: str = ""

    def has_flag(self, name: str) -> bool:
        return self.query.get(name) in ("1", "true")

    def passes(self, labels: dict[str, str], filters: Filters) -> bool:
        """An object must have every label, and match one value of each other filter."""
        for name, values in json.loads(self.query.get("filters") or "{}").items():
            if name == "label":
                pairs = [value.partition("=") for value in values]
                if not all(key in labels and value in ("", labels[key]) for key, _, value in pairs):
                    return False
            elif name not in filters:
                raise ApiError(400, f"invalid filter '{name}'")
            elif not any(map(filters[name], values)):
                return False
        return True


def route(method: str, path: str) -> Request:
    for action, methods, pattern in ROUTES:
        match = re.fullmatch(r"(?:/v[\d.]+)?" + pattern, path)
        if match and method in methods.split("|"):
            return Request(action, match["kind"], match.groupdict().get("key", ""))
    raise NotImplementedError(f"The mock does not know {method} {path}.")


def service_json(service: Service, has_defaults: bool = False) -> Json:
    spec = service.current.spec
    shown = {"ID": service.id, **service.meta, "Spec": with_defaults(spec) if has_defaults else spec,
             "PreviousSpec": service.previous and service.previous.spec, "UpdateStatus": service.update_status,
             "JobStatus": service.job_status,
             "Endpoint": {"Spec": spec.get("EndpointSpec", {}), **({"Ports": service.ports} if service.ports else {})}}
    return {key: value for key, value in shown.items() if value is not None}


def status_json(service: Service) -> Json:
    mode = service.current.spec["Mode"][service.mode]
    tasks = [task for task in service.tasks if task.job_iteration == service.job_iteration]
    wanted = sum(task.is_wanted and task.state != "complete" for task in tasks)
    return {"RunningTasks": sum(task.state == "running" for task in tasks),
            "DesiredTasks": mode.get("Replicas", mode.get("MaxConcurrent", wanted)),
            "CompletedTasks": sum(task.state == "complete" for task in tasks) if service.job_status else 0}


def task_json(service: Service, task: Task) -> Json:
    status: Json = {"Timestamp": timestamp(task.updated_at), "State": task.state, "Err": task.error, "PortStatus": {}}
    if task.state in ("running", "complete", "failed", "shutdown"):
        status["ContainerStatus"] = {"ContainerID": task.id, "PID": 0, "ExitCode": task.exit_code}
    shown = {"ID": task.id, "Version": {"Index": 1}, "CreatedAt": timestamp(task.created_at), "Labels": {},
             "UpdatedAt": timestamp(task.updated_at), "Spec": task.revision.template, "ServiceID": service.id,
             "Slot": task.slot, "NodeID": task.node_id, "Status": status, "DesiredState": task.desired}
    return shown if task.job_iteration is None else {**shown, "JobIteration": {"Index": task.job_iteration}}


def object_json(kind: str, item: Json) -> Json:
    if kind != "secret":
        return item
    return {**item, "Spec": {key: value for key, value in item["Spec"].items() if key != "Data"}}


class Api:
    def __init__(self, control: Control, registry: Registry) -> None:
        self.control, self.store, self.registry = control, control.store, registry

    def name_in(self, request: Request) -> str:
        """Returns the name of the object that the request is about, also if it gives an ID."""
        try:
            if request.key and request.kind == "service":
                return self.store.service(request.key).name
            if request.key and request.kind in self.store.objects:
                return name_of(self.store.find(request.kind, request.key))
        except ApiError:
            pass
        return request.key or str(request.body.get("Name", ""))

    def answer(self, request: Request) -> tuple[int, Any]:
        match request.action:
            case "list":
                return 200, self._list(request)
            case "inspect":
                return 200, self._inspect(request)
            case "create":
                return 201, self._create(request)
            case "update":
                self._update(request)
                return 200, {"Warnings": None}
            case _:
                self._remove(request)
                return 204, None

    def _list(self, request: Request) -> list[Json]:
        if request.kind == "service":
            has_status = request.has_flag("status")
            return [{**service_json(each), **({"ServiceStatus": status_json(each)} if has_status else {})}
                    for each in self.store.services.values()
                    if request.passes(each.current.spec["Labels"], self._service_filters(each))]
        if request.kind == "task":
            self.control.orchestrator.reconcile_all()
            tasks = sorted(self.store.tasks(), key=lambda each: each[1].id)  # Swarm does not list them by their age.
            return [task_json(service, task) for service, task in tasks
                    if request.passes(task.revision.spec["Labels"], self._task_filters(service, task))]
        return [object_json(request.kind, item) for key, item in sorted(self.store.objects[request.kind].items())
                if request.passes(item.get("Spec", item)["Labels"], self._object_filters(request.kind, key, item))]

    def _service_filters(self, service: Service) -> Filters:
        return {"id": service.id.startswith, "name": service.name.startswith,
                "mode": lambda mode: mode.replace("-", "") == service.mode.lower()}

    def _task_filters(self, service: Service, task: Task) -> Filters:
        return {"id": task.id.startswith, "name": f"{service.name}.{task.slot or task.node_id}.{task.id}".startswith,
                "service": lambda key: (self.store.services.get(key) or self.store.service(key)) is service,
                "node": lambda key: self.store.find("node", key)["ID"] == task.node_id,
                "desired-state": lambda state: state == task.desired, "runtime": lambda _: True,
                "_up-to-date": lambda _: not is_dirty(service, task, self.store.nodes.get(task.node_id))}

    def _object_filters(self, kind: str, key: str, item: Json) -> Filters:
        name = name_of(item)
        filters: Filters = {"id": key.startswith, "name": name.startswith}
        if kind == "network":
            return {**filters, "name": lambda pattern: bool(re.search(pattern, name)),
                    "driver": lambda value: value == item["Driver"], "scope": lambda value: value == item["Scope"]}
        if kind == "node":
            labels = item["Spec"]["Labels"]
            return {**filters, "role": lambda value: value == item["Spec"]["Role"],
                    "node.label": lambda value: value in labels or value in map("=".join, labels.items())}
        return {**filters, "names": lambda value: value == name}

    def _inspect(self, request: Request) -> Any:
        match request.kind:
            case "_ping":
                return "OK"
            case "version":
                return {"Version": ENGINE_VERSION, "ApiVersion": API_VERSION, "MinAPIVersion": "1.24", "Os": "linux"}
            case "info":
                return self._info()
            case "distribution":
                return self.registry.inspect(request.key, request.login)
            case "image":
                if full_name(request.key) not in map(full_name, self.store.local_images):
                    raise ApiError(404, f"No such image: {request.key}")
                return {"Id": self.registry.digest(request.key), "RepoTags": [full_name(request.key)]}
            case "service":
                return service_json(self.store.service(request.key), request.has_flag("insertDefaults"))
            case "task":
                tasks = {task.id: (service, task) for service, task in self.store.tasks()}
                return task_json(*tasks[resolve("task", request.key, ((key, "") for key in tasks))])
            case kind:
                return object_json(kind, self.store.find(kind, request.key))

    def _info(self) -> Json:
        nodes = list(self.store.nodes.values())
        cluster = {"ID": self.store.swarm_id, "RootRotationInProgress": False,
                   "Spec": {"Name": "default", "Orchestration": {"TaskHistoryRetentionLimit": HISTORY_LIMIT}}}
        return {"Name": name_of(nodes[0]), "ServerVersion": ENGINE_VERSION, "OSType": "linux",
                "SystemTime": timestamp(time.time()), "IndexServerAddress": "https://index.docker.io/v1/",
                "Swarm": {"NodeID": nodes[0]["ID"], "NodeAddr": nodes[0]["Status"]["Addr"], "LocalNodeState": "active",
                          "ControlAvailable": True, "Nodes": len(nodes), "Cluster": cluster,
                          "Managers": sum("ManagerStatus" in node for node in nodes)}}

    def _create(self, request: Request) -> Json:
        if request.kind == "service":
            return {"ID": self.control.create_service(request.body, request.login).id}
        if request.kind == "network":
            return {"Id": self.control.create_network(request.body)}
        return {"ID": self.control.create_data(request.kind, request.body)}

    def _update(self, request: Request) -> None:
        version = int(request.query["version"])
        if request.kind == "service":
            self.control.update_service(self.store.service(request.key), version, request.body, request.login,
                                        request.query.get("rollback") == "previous")
        elif request.kind == "node":
            self.control.update_node(self.store.find("node", request.key), version, request.body)
        else:
            self.control.update_data(self.store.find(request.kind, request.key), version, request.body)

    def _remove(self, request: Request) -> None:
        if request.kind == "service":
            self.control.remove_service(self.store.service(request.key))
        elif request.kind == "network":
            self.control.remove_network(self.store.find("network", request.key))
        else:
            self.control.remove_data(request.kind, self.store.find(request.kind, request.key))
