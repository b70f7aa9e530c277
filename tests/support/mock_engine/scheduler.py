"""Creates tasks, chooses their nodes, and does with them what the test has asked for."""
import collections
import dataclasses
import ipaddress
import re
import time

from .specs import ports_of
from .store import ENDED, Json, Revision, Service, Store, Task, name_of

CONSTRAINT = re.compile(r"\s*([\w.-]+)\s*(==|!=)\s*(\S.*?)\s*")
ARCHITECTURES = {"x86_64": "amd64", "aarch64": "arm64"}
TASK_AGE = 100  # A task that starts seems to have run for so many seconds.
OUTCOMES = ("running", "starting", "complete", "failed", "rejected")


def meets(node: Json, constraint: str) -> bool:
    match = CONSTRAINT.fullmatch(constraint)
    assert match, constraint
    key, sign, value = match.groups()
    description = node["Description"]
    if key.lower() == "node.ip":
        return (ipaddress.ip_address(node["Status"]["Addr"]) in ipaddress.ip_network(value, False)) == (sign == "==")
    own = {"node.id": node["ID"], "node.hostname": name_of(node), "node.role": node["Spec"]["Role"],
           "node.platform.os": description["Platform"]["OS"],
           "node.platform.arch": description["Platform"]["Architecture"]}.get(key.lower())
    for prefix, owner in ("node.labels.", node["Spec"]), ("engine.labels.", description["Engine"]):
        if key.lower().startswith(prefix):
            own = owner["Labels"].get(key[len(prefix):], "")
    return own is not None and (own.lower() == value.lower()) == (sign == "==")


def meets_constraints(node: Json, revision: Revision) -> bool:
    return all(meets(node, each) for each in revision.placement.get("Constraints", []))


def has_platform(node: Json, revision: Revision) -> bool:
    def plain(architecture: str) -> str:
        return ARCHITECTURES.get(architecture, architecture)

    own = node["Description"]["Platform"]
    return any(plain(each.get("Architecture", "")) in ("", plain(own["Architecture"]))
               and each.get("OS", "") in ("", own["OS"]) for each in revision.placement.get("Platforms", [{}]))


def takes_tasks(node: Json) -> bool:
    return bool(node["Status"]["State"] == "ready" and node["Spec"]["Availability"] == "active")


def keeps_tasks(node: Json | None) -> bool:
    return node is not None and node["Status"]["State"] != "down" and node["Spec"]["Availability"] != "drain"


def host_ports(task: Task) -> set[tuple[int, str]]:
    return {(port["PublishedPort"], port["Protocol"]) for port in ports_of(task.revision.spec)
            if port["PublishMode"] == "host" and port.get("PublishedPort")}


@dataclasses.dataclass
class Behaviour:
    """The state that new tasks reach. An empty condition applies to every task."""
    outcome: str
    service: str
    image: str
    variable: str
    error: str

    def applies_to(self, revision: Revision) -> bool:
        container = revision.template["ContainerSpec"]
        image = container["Image"]
        return (self.service in ("", revision.spec["Name"]) and self.variable in ("", *container.get("Env", []))
                and self.image in ("", image, *image.split("@")))


class Scheduler:
    def __init__(self, store: Store) -> None:
        self.store = store
        self.behaviours: list[Behaviour] = []
        self.next_node: dict[str, str] = {}  # a node's ID by a service's name
        self._last_creation = 0.0

    def create(self, service: Service, slot: int | str, replaced: Task | None = None, desired: str = "running") -> Task:
        """`slot` is the ID of a node in a global service."""
        now = time.time()
        self._last_creation = max(now - TASK_AGE, self._last_creation + 0.001)  # Readers sort by this time.
        task = Task(self.store.new_id(), service.current, slot if isinstance(slot, int) else 0,
                    slot if isinstance(slot, str) else "", "complete" if service.job_status else desired,
                    service.job_iteration, self._last_creation, now, avoided_node=replaced.node_id if replaced else "")
        service.tasks.append(task)
        return task

    def advance(self, service: Service, task: Task) -> None:
        """Takes the task as far as it can get now."""
        if not task.is_wanted or task.is_forgotten or (task.state == "pending" and not self._place(service, task)):
            return
        if task.state in ("pending", "ready", "starting"):
            self._start(service, task)

    def stop(self, service: Service, task: Task) -> None:
        task.desired = "shutdown"
        node = self.store.nodes.get(task.node_id)
        if task.state == "pending":
            service.tasks[:] = [each for each in service.tasks if each is not task]
        elif task.state not in ENDED and node and node["Status"]["State"] != "down":  # A lost node reports nothing.
            self.set_state(task, "shutdown")

    def set_state(self, task: Task, state: str, error: str = "", exit_code: int = 0) -> None:
        if state == "failed":
            exit_code = exit_code or 1
            error = error or f"task: non-zero exit ({exit_code})"
        task.state, task.error, task.exit_code = state, error, exit_code
        task.updated_at = max(task.created_at, time.time() - (TASK_AGE if state == "running" else 0))

    def _start(self, service: Service, task: Task) -> None:
        outcome, error = "complete" if service.job_status else "running", ""
        for behaviour in self.behaviours:
            if behaviour.applies_to(task.revision):
                outcome, error = behaviour.outcome, behaviour.error
        if task.desired == "ready":
            outcome, error = "ready", ""
        if outcome == "rejected":
            error = error or f"No such image: {task.revision.template['ContainerSpec']['Image']}"
        if outcome != task.state:
            self.set_state(task, outcome, error)

    def _obstacle(self, service: Service, task: Task, node: Json, others: list[Task]) -> str:
        """Returns the words of the first filter that rules out the node, with {} for the number of such nodes."""
        limit = task.revision.placement.get("MaxReplicas", 0)
        ports = host_ports(task)
        if not takes_tasks(node):
            return "{} not available for new tasks"
        if not meets_constraints(node, task.revision):
            return "scheduling constraints not satisfied on {}"
        if not has_platform(node, task.revision):
            return "unsupported platform on {}"
        if ports and any(ports & host_ports(other) for other in others):
            return "host-mode port already in use on {}"
        if limit and sum(other in service.tasks for other in others) >= limit:
            return "max replicas per node limit exceed"
        return ""

    def _place(self, service: Service, task: Task) -> bool:
        nodes = {key: node for key, node in self.store.nodes.items() if task.node_id in ("", key)}
        tasks_on = collections.defaultdict(list)
        for _, other in self.store.tasks():
            if other.is_wanted and other.state not in ("pending", *ENDED):
                tasks_on[other.node_id].append(other)
        obstacles = {key: self._obstacle(service, task, node, tasks_on[key]) for key, node in nodes.items()}
        suitable = [key for key, obstacle in obstacles.items() if not obstacle]
        if not suitable:
            reasons = "; ".join(words.format("1 node" if count == 1 else f"{count} nodes")
                                for words, count in collections.Counter(obstacles.values()).most_common())
            task.error = f"no suitable node ({reasons})"
            # swarmkit does not queue a task again if its service has been updated since, even without a change.
            task.is_forgotten = not service.is_global and task.revision.version < service.current.version
            return False
        wish = self.next_node.pop(service.name, "")
        # Swarm may well choose the same node again. Avoiding it makes a missing pin show in every run.
        task.node_id = min(suitable, key=lambda key: (
            key != wish, key == task.avoided_node, sum(each in service.tasks for each in tasks_on[key]),
            len(tasks_on[key])))
        return True
