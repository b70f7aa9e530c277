"""Models a Swarm by the rules of swarmkit, and notices when a command loses a quorum, a last replica or data.

Time passes in ticks. A task starts in two ticks and stops in one; a reboot takes six. The sources in moby/swarmkit are
manager/orchestrator (restart, update, global, constraintenforcer) and manager/scheduler.
"""
import hashlib
import re
from dataclasses import dataclass, field


def id_of(name):
    return hashlib.sha256(name.encode()).hexdigest()[:25]


@dataclass(eq=False)
class Node:
    name: str
    role: str = "worker"
    availability: str = "active"
    labels: dict = field(default_factory=dict)
    engine: str = "28.5.1"
    up: bool = True
    listed: bool = True  # The node appears in `docker node ls`.
    member: bool = True  # The node's engine belongs to the Swarm.
    boots: int = 0
    back_at: int = 0
    id: str = ""

    def __post_init__(self):
        self.id = self.id or id_of(self.name)
        self.labels = {"zone": "eu." + self.name[0], **self.labels}

    @property
    def ready(self):
        return self.up and self.member and self.listed


@dataclass(eq=False)
class Service:
    name: str
    image: str = "shop/web:1"
    replicas: int | None = 1  # None means a global service.
    constraints: list = field(default_factory=list)
    per_node: int = 0
    mounts: list = field(default_factory=list)  # Each mount is a pair (type, target) and holds data.
    arguments: list = field(default_factory=list)
    policy: tuple = (1, "stop-first", "pause")
    restarts: int | None = None  # A task is replaced at most this often. None means no limit.
    spread: bool = False
    start_on: list = field(default_factory=list)
    labels: dict = field(default_factory=dict)
    version: int = 0
    update: str = ""
    homes: set = field(default_factory=set)  # These nodes have the data of the service.


@dataclass(eq=False)
class Task:
    service: Service
    slot: int
    node: Node | None
    version: int
    since: int
    state: str = "Pending"
    wanted: bool = True
    tries: int = 0
    blamed: bool = False  # A command of the script stopped the task that this one replaces.


class Swarm:
    def __init__(self, nodes, services, quorums=None):
        """`quorums` maps each name to the number of members needed and the names of their services or nodes."""
        self.nodes, self.services, self.quorums = nodes, services, quorums or {}
        self.tasks, self.now, self.harm, self.log = [], 0, [], []
        self.update_is_blamed = False
        for service in services:
            self.deploy(service)

    def deploy(self, service):
        for slot in range(service.replicas or 0):
            task = self.add_task(service, slot + 1)
            task.node = self.node(service.start_on[slot]) if service.start_on else self.choose_node(service)
        self.start_global(service)
        for task in self.tasks_of(service):
            if task.node:
                task.state = "Running"
                service.homes.add(task.node)

    def node(self, name):
        found = [node for node in self.nodes if name in (node.name, node.id)]
        return max(found, key=lambda node: node.member)

    def service(self, name):
        return next(each for each in self.services if name in (each.name, id_of(each.name)[:12]))

    def voters(self):
        return [node for node in self.nodes if node.listed and node.role == "manager"]

    def has_quorum(self):
        return 2 * sum(node.ready for node in self.voters()) > len(self.voters())

    def vote(self, node):
        if node not in self.voters():
            return ""
        if node is next((each for each in self.voters() if each.ready), None):
            return "Leader"
        return "Reachable" if node.up else "Unreachable"

    def tasks_of(self, service):
        return [task for task in self.tasks if task.service is service and task.wanted]

    def running_on(self, service):
        return [task.node for task in self.tasks_of(service) if task.state == "Running" and task.node.ready]

    def members_of(self, name):
        """Counts the running members of a service or node. A task is a member only on a node that has its data."""
        for service in self.services:
            if service.name == name:
                return len(set(self.running_on(service)) & service.homes)
        return sum(node.up for node in self.nodes if node.name == name)

    def what_holds(self):
        holds = {("quorum", "swarm")} if self.has_quorum() else set()
        holds |= {("quorum", name) for name, (needs, members) in self.quorums.items()
                  if sum(map(self.members_of, members)) >= needs}
        members = {name for _, names in self.quorums.values() for name in names}
        return holds | {("replica", each.name) for each in self.services
                        if each.name not in members and self.running_on(each)}

    def by_script(self, change, for_good=False):
        """Makes a change and blames the script for what is lost. With `for_good` no stopped task comes back."""
        before, wanted = self.what_holds(), [task for task in self.tasks if task.wanted]
        change()
        self.stop_misplaced(blamed=True)
        self.harm += before - self.what_holds()
        self.harm += {("data", task.service.name) for task in wanted if for_good and not task.wanted
                      and task.service.mounts and task.node in task.service.homes and task.node.ready}

    def by_others(self, change):
        change()
        self.stop_misplaced(blamed=False)
        self.update_is_blamed = False
        for task in self.tasks:
            task.blamed = False

    @staticmethod
    def meets(node, service):
        values = {"node.role": node.role, "node.hostname": node.name,
                  **{"node.labels." + key: value for key, value in node.labels.items()}}
        return all((values.get(key) == value) == (sign == "==")
                   for key, sign, value in (re.split(r" *([=!]=) *", each) for each in service.constraints))

    def may_start(self, service, node):
        return node.ready and node.availability == "active" and self.meets(node, service)

    def add_task(self, service, slot, node=None):
        self.tasks.append(Task(service, slot, node, service.version, self.now))
        return self.tasks[-1]

    def choose_node(self, service):
        placed = [task.node for task in self.tasks_of(service) if task.node]

        def load(node):
            in_zone = sum(each.labels["zone"] == node.labels["zone"] for each in placed)
            return in_zone * service.spread, placed.count(node), sum(t.wanted and t.node is node for t in self.tasks)
        return min((node for node in self.nodes if self.may_start(service, node)
                    and (not service.per_node or placed.count(node) < service.per_node)), key=load, default=None)

    def start_global(self, service):
        for node in self.nodes if service.replicas is None else []:
            if self.may_start(service, node) and all(task.node is not node for task in self.tasks_of(service)):
                self.add_task(service, 0, node).state = "Starting"

    def stop_misplaced(self, blamed):
        """Stops and replaces the tasks that have failed or cannot stay on their node. A drain counts as a restart."""
        for task in [each for each in self.tasks if each.wanted and each.node]:
            node, service = task.node, task.service
            if node.ready and node.availability != "drain" and self.meets(node, service) and task.state != "Failed":
                continue
            task.wanted, task.since = False, self.now
            if service.replicas is not None and (service.restarts is None or task.tries < service.restarts):
                new = self.add_task(service, task.slot)
                new.tries, new.blamed, new.version = task.tries + 1, blamed, task.version

    def roll(self, service):
        """Replaces as many slots as the parallelism says, all if it is 0. Slots without a task come last."""
        tasks = self.tasks_of(service)
        if any(task.state != "Running" and task.version == service.version for task in tasks):
            return
        slots = [task.slot for task in tasks if task.version < service.version]
        slots += sorted(set(range(1, service.replicas + 1)) - {task.slot for task in tasks})

        def replace():
            for slot in slots[:service.policy[0] or None]:
                for task in tasks:
                    if task.slot == slot:
                        task.wanted, task.since = False, self.now
                self.add_task(service, slot).blamed = self.update_is_blamed
        if not slots:
            service.update = "completed"
        elif self.update_is_blamed:
            self.by_script(replace)
        else:
            replace()

    def place(self, task):
        task.node = self.choose_node(task.service)
        if task.node:
            task.state, task.since = "Starting", self.now
            if task.blamed and task.service.mounts and task.node not in task.service.homes:
                self.harm.append(("data", task.service.name))

    def tick(self):
        self.now += 1
        for node in self.nodes:
            if 0 < node.back_at <= self.now:
                node.up, node.back_at, node.boots = True, 0, node.boots + 1
        if not self.has_quorum():
            return
        for task in self.tasks:
            if not task.wanted and self.now > task.since + 1 and (not task.node or task.node.ready):
                task.state = "Shutdown"
            elif task.wanted and task.state == "Starting" and self.now >= task.since + 2:
                task.state = "Running"
            elif task.wanted and task.state == "Pending":
                self.place(task)
        self.tasks = [task for task in self.tasks if task.state != "Shutdown" or self.now < task.since + 20]
        for service in self.services:
            self.start_global(service)
            if service.update == "updating":
                self.roll(service)
