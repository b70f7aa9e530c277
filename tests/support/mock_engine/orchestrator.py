"""Gives each service the tasks and ports that its spec asks for."""
import itertools

from .scheduler import Scheduler, keeps_tasks, meets_constraints, takes_tasks
from .specs import ports_of
from .store import ENDED, Json, Service, Store, Task
from .updater import Updater, tasks_to_update

HISTORY_LIMIT = 5
FIRST_FREE_PORT = 30000


def should_restart(service: Service, task: Task) -> bool:
    policy = task.revision.template.get("RestartPolicy", {"Condition": "any", "MaxAttempts": 0})
    if policy["Condition"] == "none" or 0 < policy["MaxAttempts"] <= task.restarts:
        return False
    return task.state != "complete" or (policy["Condition"] == "any" and not service.job_status)


class Orchestrator:
    def __init__(self, store: Store) -> None:
        self.store = store
        self.scheduler = Scheduler(store)
        self.updater = Updater(self.scheduler)

    def reconcile_all(self) -> None:
        for service in self.store.services.values():
            self.reconcile(service)

    def reconcile(self, service: Service) -> None:
        revision = service.current
        for task in service.tasks:
            if task.desired == "ready":
                task.desired = "running"  # Its restart delay is over.
        if service.job_status:
            self._run_job(service)
        else:
            self.updater.run(service, self._cover_nodes(service) if service.is_global else self._scale(service))
        self._restart_tasks(service)
        self._assign_ports(service)
        for slot in service.slots().values():
            for task in slot[:-HISTORY_LIMIT]:
                if not task.is_wanted and task.state in ENDED:
                    service.tasks.remove(task)
        if service.current is not revision:  # The updater has started a rollback.
            self.reconcile(service)

    def enforce_constraints(self, node: Json) -> None:
        """Swarm does this only when a node changes."""
        for service, task in self.store.tasks():
            if (task.node_id == node["ID"] and task.is_wanted and task.state not in ENDED
                    and node["Spec"]["Availability"] == "active" and not meets_constraints(node, service.current)):
                self.scheduler.set_state(task, "rejected", "assigned node no longer meets constraints")

    def _advance_all(self, service: Service) -> None:
        for task in list(service.tasks):
            self.scheduler.advance(service, task)

    def _scale(self, service: Service) -> dict[int | str, list[Task]]:
        """Adds and removes slots, and returns those that an update may have to replace."""
        replicas = service.current.spec["Mode"]["Replicated"]["Replicas"]
        slots = service.slots()
        by_worth = sorted(slots, key=lambda key: (tasks_to_update(slots[key])[0].state != "running", key))
        for key in by_worth[replicas:]:
            for task in slots.pop(key):
                service.tasks.remove(task)
        free = (number for number in itertools.count(1) if number not in slots)
        for number in itertools.islice(free, replicas - len(slots)):
            self.scheduler.create(service, number)
        self._advance_all(service)
        return slots

    def _cover_nodes(self, service: Service) -> dict[int | str, list[Task]]:
        """Does the same for a global service."""
        slots = service.slots()
        kept: dict[int | str, list[Task]] = {}
        for key, node in self.store.nodes.items():
            tasks = slots.get(key, [])
            if not keeps_tasks(node) or not meets_constraints(node, service.current):
                for task in tasks:
                    self.scheduler.stop(service, task)
            elif not takes_tasks(node):
                continue
            elif any(task.is_wanted for task in tasks) or (tasks and not should_restart(service, tasks[-1])):
                kept[key] = tasks
            else:
                self.scheduler.create(service, key)
        self._advance_all(service)
        return kept

    def _run_job(self, service: Service) -> None:
        service.tasks[:] = [task for task in service.tasks
                            if task.job_iteration == service.job_iteration or task.state in ENDED]
        self._advance_all(service)
        if service.is_global:
            keys: list[int | str] = [key for key, node in self.store.nodes.items()
                                     if takes_tasks(node) and meets_constraints(node, service.current)]
            at_once = len(keys)
        else:
            job = service.current.spec["Mode"]["ReplicatedJob"]
            keys, at_once = list(range(job["TotalCompletions"])), job["MaxConcurrent"]
        for key in keys:
            newest = {each: tasks[-1] for each, tasks in service.slots().items()
                      if tasks[-1].job_iteration == service.job_iteration}
            if key not in newest and sum(task.state != "complete" for task in newest.values()) < at_once:
                self.scheduler.advance(service, self.scheduler.create(service, key))

    def _restart_tasks(self, service: Service) -> None:
        for task in list(service.tasks):
            node = self.store.nodes.get(task.node_id)
            has_lost_node = bool(task.node_id) and not keeps_tasks(node)
            if task.is_wanted and (task.state in ENDED or has_lost_node):
                self._restart(service, task, has_lost_node)
            elif not task.is_wanted and task.state not in ENDED:
                self.scheduler.stop(service, task)  # Its node may be back.

    def _restart(self, service: Service, task: Task, has_lost_node: bool) -> None:
        if service.job_status and (task.state == "complete" or task.job_iteration != service.job_iteration):
            return
        self.scheduler.stop(service, task)
        if not should_restart(service, task) or (service.is_global and has_lost_node):
            return
        new = self.scheduler.create(service, task.node_id if service.is_global else task.slot, task,
                                    "running" if has_lost_node else "ready")
        new.restarts = task.restarts + 1 if task.revision.version == new.revision.version else 0
        self.scheduler.advance(service, new)

    def _assign_ports(self, service: Service) -> None:
        """A port of the routing mesh that the spec does not number keeps the number that it was given."""
        given = {(port.get("TargetPort"), port["Protocol"]): port.get("PublishedPort") for port in service.ports}
        service.ports = [dict(port) for port in ports_of(service.current.spec)]
        for port in service.ports:
            if port["PublishMode"] == "ingress" and not port.get("PublishedPort"):
                taken = {each.get("PublishedPort") for other in self.store.services.values() for each in other.ports}
                free = next(number for number in itertools.count(FIRST_FREE_PORT) if number not in taken)
                port["PublishedPort"] = given.get((port.get("TargetPort"), port["Protocol"])) or free
