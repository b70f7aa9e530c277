"""Adds to swarm_model.py what decides whether a forced update interrupts a service: health checks, the delay and the
order of an update, and programs that serve only some time after their start. The source is swarmkit's
manager/orchestrator/update."""
import json
from dataclasses import dataclass

from model_machines import Machines, dump_of
from swarm_model import Service, Swarm


@dataclass(eq=False)
class SlowService(Service):
    health: bool = False
    delay: int = 0  # The unit is ticks, which the Swarm shows as seconds.
    warm_up: int = 0  # A health check passes only after this many ticks.
    next_at: int = 0


class SlowSwarm(Swarm):
    """Models a Swarm of SlowService objects. The initial tasks need no warm-up."""

    def serves(self, task):
        warm = task.since == 0 or self.now >= task.since + task.service.warm_up
        return task.state == "Running" and task.node.ready and warm

    def tick(self):
        starting = [task for task in self.tasks if task.state == "Starting" and task.service.health]
        held = {task: task.since for task in starting if self.now < task.since + task.service.warm_up}
        for task in held:
            task.since = self.now + 1
        super().tick()
        for task, since in held.items():
            task.since = since
        for service in self.services:
            if service.warm_up and not any(map(self.serves, self.tasks_of(service))):
                self.harm.append(("gap", service.name))

    def roll(self, service):
        if self.now < service.next_at:
            return
        if service.policy[1] == "start-first":
            self.roll_start_first(service)
            return
        tasks = len(self.tasks)
        super().roll(service)
        if len(self.tasks) > tasks:
            service.next_at = self.now + service.delay

    def roll_start_first(self, service):
        old = [task for task in self.tasks_of(service) if task.version < service.version]
        new = {task.slot: task for task in self.tasks_of(service) if task.version == service.version}
        if not old:
            service.update = "completed"
        elif old[0].slot not in new:
            self.add_task(service, old[0].slot)
        elif new[old[0].slot].state == "Running":
            old[0].wanted, old[0].since = False, self.now


class SlowMachines(Machines):
    def service_inspect(self, words):
        lines = super().service_inspect(words).split("\n")
        return "\n".join(f"{line}|delay={each.delay}s|health={'CMD' * each.health}"
                         for line, each in zip(lines, self.swarm.services, strict=True))


def slow_dump_of(swarm):
    objects = json.loads(dump_of(swarm))
    for spec in (each["Spec"] for each in objects if "Name" in each["Spec"]):
        service = swarm.service(spec["Name"])
        spec["UpdateConfig"]["Delay"] = service.delay * 10**9
        if service.health:
            spec["TaskTemplate"]["ContainerSpec"]["Healthcheck"] = {"Test": ["CMD", "check"]}
    return json.dumps(objects)
