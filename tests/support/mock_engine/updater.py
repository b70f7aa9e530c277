"""Rolling updates and rollbacks, as in swarmkit's manager/orchestrator/update."""
import time

from .scheduler import Scheduler, meets_constraints
from .specs import UPDATE_CONFIG
from .store import ENDED, Json, Revision, Rollout, Service, Task, timestamp


def is_dirty(service: Service, task: Task, node: Json | None) -> bool:
    """Follows IsTaskDirty. As there, a change of the placement hides a change of the ports."""
    new, old = service.current, task.revision
    if new.version == old.version:
        return False
    only_placement = (new.template != old.template and new.login == old.login
                      and {**new.template, "Placement": None} == {**old.template, "Placement": None})
    if only_placement and node and meets_constraints(node, new):
        return False
    has_pulled = task.desired in ("ready", "running") and task.state in ("ready", "starting", "running")
    return (new.template != old.template or (new.login != old.login and not has_pulled)
            or new.spec.get("EndpointSpec") != old.spec.get("EndpointSpec"))


def is_same(first: Revision, second: Revision) -> bool:
    return (first.spec, first.login) == (second.spec, second.login)


def tasks_to_update(slot: list[Task]) -> list[Task]:
    """A task that its restart policy has given up still holds its slot."""
    return [task for task in slot if task.is_wanted] or slot[-1:]


class Updater:
    def __init__(self, scheduler: Scheduler) -> None:
        self.scheduler, self.store = scheduler, scheduler.store
        self.holds: dict[str, int] = {}  # by a service's name, the number of slots that its next rollout replaces

    def run(self, service: Service, slots: dict[int | str, list[Task]]) -> None:
        """Continues the update of these slots until it ends or has to wait."""
        if service.update_state in ("paused", "rollback_paused"):
            return
        # The same spec leaves a rollout running, although the update has removed its UpdateStatus.
        if not service.rollout or not is_same(service.rollout.revision, service.current):
            dirty = [key for key, slot in slots.items() if self._is_slot_dirty(service, tasks_to_update(slot))]
            if not dirty:
                self._complete(service)
                return
            service.rollout = Rollout(service.current, dirty, len(dirty), self.holds.pop(service.name, None))
            if not service.update_status:
                service.update_status = {"StartedAt": timestamp(time.time())}
                self._report(service, "updating", "update in progress")
        self._continue(service, service.rollout, slots)

    def _is_slot_dirty(self, service: Service, tasks: list[Task]) -> bool:
        return len(tasks) > 1 or is_dirty(service, tasks[0], self.store.nodes.get(tasks[0].node_id))

    def _continue(self, service: Service, rollout: Rollout, slots: dict[int | str, list[Task]]) -> None:
        is_rollback = service.update_state == "rollback_started"
        config = service.current.spec.get("RollbackConfig" if is_rollback else "UpdateConfig", UPDATE_CONFIG)
        while True:
            for task, old_tasks in rollout.started:
                while task.state == "running" and old_tasks:
                    self.scheduler.stop(service, old_tasks.pop())
            failed = [task for task, _ in rollout.started if task.state in ENDED]
            if config["FailureAction"] != "continue" and len(failed) / rollout.total > config["MaxFailureRatio"]:
                self._fail(service, config["FailureAction"], failed[-1])
                return
            waiting = sum(task.is_wanted and task.state not in ("running", *ENDED) for task, _ in rollout.started)
            if rollout.held_after is not None and rollout.total - len(rollout.slots) >= rollout.held_after:
                return
            if not rollout.slots and not waiting:
                self._complete(service)
            if not rollout.slots or waiting >= (config["Parallelism"] or rollout.total):
                return
            key = rollout.slots.pop(0)
            if key in slots:
                self._replace(service, rollout, key, tasks_to_update(slots[key]), config["Order"])

    def _replace(self, service: Service, rollout: Rollout, key: int | str, old: list[Task], order: str) -> None:
        clean = [task for task in old if task.is_wanted and not self._is_slot_dirty(service, [task])]
        if clean or order == "stop-first":
            for task in old:
                if task not in clean[:1]:
                    self.scheduler.stop(service, task)
        if not clean:
            new = self.scheduler.create(service, key, old[-1])
            self.scheduler.advance(service, new)
            rollout.started.append((new, old))

    def _fail(self, service: Service, action: str, task: Task) -> None:
        service.rollout = None
        cause = f"due to failure or early termination of task {task.id}"
        if service.update_state == "rollback_started":
            self._report(service, "rollback_paused", f"rollback paused {cause}")
        elif action == "pause":
            self._report(service, "paused", f"update paused {cause}")
        elif service.update_status and service.previous:
            service.current, service.previous = service.previous, None
            self._report(service, "rollback_started", f"update rolled back {cause}")

    def _complete(self, service: Service) -> None:
        service.rollout = None
        now = timestamp(time.time())
        if service.update_state == "updating":
            self._report(service, "completed", "update completed", CompletedAt=now)
        elif service.update_state == "rollback_started":
            self._report(service, "rollback_completed", "rollback completed", CompletedAt=now)

    def _report(self, service: Service, state: str, message: str, **more: str) -> None:
        if service.update_status:
            service.update_status.update(State=state, Message=message, **more)
            self.store.touch(service.meta)
