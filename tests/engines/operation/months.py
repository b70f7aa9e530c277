"""months.py SWARMPLAN SEED COUNT|STEP...: operates a Swarm through a seeded sequence of steps, or through those that
are named. After each, operator_desk.py checks what a deploy promises. Run it with in_lab. The step new_leader needs
three managers."""
import collections
import json
import os
import re
import shutil
import signal
import sys
import time

import lab
from operator_desk import DEPLOY, REFUSAL, listed_services
from project import Service
from unfinished_runs import UnfinishedRuns


class Steps(UnfinishedRuns):
    def __init__(self, seed):
        super().__init__(seed)
        self.leaders = [lab.leader()]

    def first_day(self):
        for name in "web:1", "postgres:17", "app:latest", "mongo:8", "files:latest":
            self.registry.push(name)
        self.plan()
        self.command("plan/labels.sh")
        self.deploy()
        self.mark_new_data()

    def node_of(self, service):
        return next(iter(self.seen[service.name]))[0]

    def other_node(self, service):
        return self.chance.choice([node for node in lab.WORKERS if node != self.node_of(service)])

    def step_new_tag(self):
        self.release()
        self.deploy()

    def step_tag_pushed_again(self):
        self.registry.push(self.chance.choice(["app:latest", "files:latest"]))
        self.deploy()

    def step_new_build_of_database(self):
        """It keeps its build, also through another change, until it is named."""
        service = self.chance.choice([self.project.db, self.project.store])
        self.kept_builds[service.name] = self.wanted(service)[0]
        self.registry.push(service.image)
        if self.chance.random() < 0.5:
            service.mode = self.new_name("mode")
        else:
            assert f"`swarmplan deploy {service.name}`" in self.command(*DEPLOY, "--check")[1]
        self.deploy()
        del self.kept_builds[service.name]
        self.deploy(service.name)

    def step_migration(self):
        self.project.schema = self.new_name("schema")
        self.deploy()

    def step_migration_by_name(self):
        self.repeats[self.project.schema] += 1
        self.deploy(self.chance.choice(["schema", "schema_migrate"]))

    def step_new_leader(self):
        """Swarm starts the tasks of a job twice once a manager leads for the second time."""
        self.leaders.append(lab.change_leader())
        while self.leaders[-1] not in self.leaders[:-1]:
            self.leaders.append(lab.change_leader())
        print("The leaders so far:", *self.leaders, flush=True)
        self.wait_for_tasks(self.project.services)
        self.step_migration()

    def step_bad_image(self):
        """The tag is absent, or its program crashes. Afterwards the operator goes back."""
        good, is_absent = self.project.tag, self.chance.random() < 0.5
        self.release("" if is_absent else "exit 3")
        code, output = self.try_deploy()
        assert code == 1 and (REFUSAL if is_absent else "rolled back") in output
        assert not is_absent or len(self.seen["shop_web"]) == 2, "a task was stopped for a tag that does not exist"
        self.project.tag = good
        self.deploy()

    def step_edit(self):
        self.chance.choice(self.project.services).mode = self.new_name("mode")
        self.deploy()

    def step_moved_constraint(self):
        service = self.chance.choice([self.project.db, self.project.store, self.project.uploads])
        service.constraint, service.where = f"node.hostname == {self.other_node(service)}", ""
        assert REFUSAL in self.deploy()

    def step_moved_label(self):
        db, home = self.project.db, self.node_of(self.project.db)
        db.constraint, db.where = "node.labels.db == true", ""
        self.deploy()
        self.project.labelled = self.other_node(db)
        self.plan()
        assert self.commands_of_drift() == {"swarmplan labels --apply"}
        output = self.command("plan/labels.sh", codes=(1,))[1]
        assert f"{db.name} has its data on {home}" in output, output
        self.check_promises(None, output)
        self.project.labelled = home
        self.plan()
        self.command("plan/labels.sh")
        self.deploy()

    def step_split_stack(self):
        db = self.project.db
        db.stack = "data" if db.stack == "shop" else "shop"
        self.seen.pop(db.name, None)
        assert REFUSAL in self.deploy()

    def step_new_stores(self):
        """They have no pins. Only the database needs one at once."""
        for service in self.project.store, self.project.uploads:
            lab.docker("service", "rm", service.name)
            lab.wait_for("the removal", lambda name=service.name: name not in lab.containers())
            service.volume, service.constraint, service.mark = self.new_name(service.key), "", ""
            self.seen.pop(service.name)
        assert "--allow unpinned:blog_store" in self.deploy()
        self.mark_new_data()

    def step_registry_down(self):
        """The known digests are deployed, but a newer build may exist."""
        self.registry.stop()
        if self.chance.random() < 0.5:
            self.project.app.mode = self.new_name("mode")
            self.project.app.constraint = f"node.hostname == {self.node_of(self.project.app)}"  # That has its image.
        code, output = self.try_deploy()
        assert code == 1 and "confirm" in output and REFUSAL not in output
        assert not listed_services(self.deploy("--resolve-image", "changed"))
        self.registry.start()
        self.project.app.constraint = ""
        self.deploy()

    def step_node_down(self):
        """Swarm itself would move data without a pin, so such a node stays up."""
        loose = [self.node_of(each) for each in self.project.services
                 if each.volume and not each.constraint and not each.where]
        node = self.chance.choice([node for node in lab.WORKERS if node not in loose])
        hit = [each for each in self.project.services if node in dict(self.seen[each.name].keys())]
        pinned = [each for each in hit if each.volume]
        self.nodes_up.remove(node)
        lab.set_power(node, False)
        self.wait_for_tasks([each for each in hit if each not in pinned])
        if self.chance.random() < 0.5:
            self.release()
        output = self.deploy()
        assert all(f"--allow down:{each.name}" in output for each in pinned)
        lab.docker("node", "update", "--label-add", self.new_name("tick="), "m")  # The scheduler looks at its tasks.
        lab.set_power(node, True)
        self.nodes_up.append(node)
        for service in pinned:
            if f"{service.name} needs the node {node}, which is down, drained or paused. If you deploy now" in output:
                if self.chance.random() < 0.5:
                    self.check_that_the_forced_update_is_named(service)
                self.command(*re.search(f"is back, run: (.* {service.name})$", output, re.MULTILINE)[1].split())
        self.wait_for_tasks(self.project.services)
        self.deploy()

    def check_that_the_forced_update_is_named(self, service):
        report = self.command("swarmplan", "report", "--live")[1]
        assert re.search(f"(docker service update --force|Do the same for.*) {service.name}", report), report
        code, output = self.try_deploy(service.stack)
        assert code == 1 and f"docker service update --force --detach {service.name}" in output

    def wait_for_tasks(self, services):
        def all_run():
            running = lab.containers(self.nodes_up)
            return all(len(running.get(each.name, [])) == each.replicas for each in services)
        lab.wait_for("the tasks", all_run)
        self.seen = self.look()

    def step_retry(self):
        versions = self.versions()
        output = self.deploy()
        assert "it has started" not in output, "an unchanged service is watched again"
        assert not listed_services(output) and self.versions() == versions, "an unchanged service was sent"

    @staticmethod
    def versions():
        return lab.docker("service", "inspect", "--format", "{{.Spec.Name}} {{.UpdatedAt}}",
                          *sorted(lab.docker("service", "ls", "-q").split()))

    def step_change_by_hand(self):
        service = self.chance.choice([self.project.web, self.project.app, self.project.cache])
        *change, words = self.chance.choice([
            ("--replicas", "3", "replicas: 3 ->"), ("--env-add", "MODE=by-hand", "MODE"),
            ("--label-add", "by=hand", "label"),
            ("--image", self.registry.push(f"web:{self.new_name('hand')}"), "image")])
        lab.docker("service", "update", "--detach", *change, service.name)
        count = 3 if change[0] == "--replicas" else service.replicas
        lab.wait_for("the change", lambda: len(lab.containers().get(service.name, [])) == count
                     and lab.update_state(service.name) in ("", "completed"))
        self.seen = self.look()
        if count != service.replicas:
            self.seen.pop(service.name)  # Swarm chooses the task that goes.
        assert re.search(rf"~ {service.key} .*{words}", self.deploy())

    def step_second_clone(self):
        self.plan()
        shutil.copytree(".", "../second clone", dirs_exist_ok=True)
        self.deployer = ("../second clone/plan/deploy.sh",)
        assert not listed_services(self.deploy())
        self.release()
        shutil.copy("prod.env", "../second clone")
        assert listed_services(self.deploy()) == {"shop_web"}
        self.deployer = DEPLOY
        assert not listed_services(self.deploy())

    def step_prune(self):
        extra = Service(self.chance.choice(["shop", "blog"]), "extra", "app:latest")
        self.project.services.append(extra)
        self.deploy()
        self.project.services.remove(extra)
        assert re.search("- extra +removed", self.deploy("--prune"))
        assert extra.name not in lab.docker("service", "ls")
        lab.wait_for("the removal", lambda: extra.name not in lab.containers())

    def commands_of_drift(self):
        output = self.command("swarmplan", "drift", "cluster.toml", "--live", "--format", "json", codes=(1,))[1]
        return {each["mend"] for each in json.JSONDecoder().raw_decode(output[output.index("{"):])[0]["differences"]}

    def step_drift(self):
        """The files ask for another image of a store. drift leaves it alone, and names the deploy."""
        self.command("swarmplan", "drift", "cluster.toml", "--live")
        self.project.store.image = f"mongo:8.{self.new_name('')}"
        self.registry.push(self.project.store.image)
        self.project.write()
        assert self.commands_of_drift() == {"swarmplan deploy blog_store"}
        assert self.look()["blog_store"].keys() == self.seen["blog_store"].keys()
        self.deploy("blog_store")
        self.command("swarmplan", "drift", "cluster.toml", "--live")


def main():
    signal.signal(signal.SIGINT, signal.default_int_handler)  # In the background, a deploy would ignore it.
    lab.install(sys.argv[1])
    steps = Steps(sys.argv[2])
    kinds = [name.removeprefix("step_") for name in dir(steps) if name.startswith("step_")]
    if len(lab.MANAGERS) == 1:
        kinds.remove("new_leader")
    names = steps.chance.choices(kinds, k=int(sys.argv[3])) if sys.argv[3].isdigit() else sys.argv[3:]
    os.makedirs(lab.HOME / "my project")
    os.chdir(lab.HOME / "my project")
    began = time.monotonic()
    steps.first_day()
    for number, name in enumerate(names, 1):
        print(f"==== step {number} at {time.monotonic() - began:.0f} s: {name}", flush=True)
        getattr(steps, "step_" + name)()
    print(f"{len(names)} steps and {steps.refusals} refusals kept the promises: {dict(collections.Counter(names))}")


if __name__ == "__main__":
    main()
