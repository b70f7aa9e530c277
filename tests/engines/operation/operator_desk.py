"""Deploys as an operator would, follows the advice, and checks the three promises of a deploy from outside."""
import collections
import re
import shlex

import lab
from project import Project

SUCCESS = "Deployed. All services are running.", "Deployed. All services with enough available nodes are running."
DEPLOY = "swarmplan", "deploy"
REFUSAL = "nothing was changed. Fix this first"
LEFT_DOWN = "all changes are deployed, but not every service runs"  # An unchanged one waits for its node.


def listed_services(output):
    listed, stack = set(), ""
    for line in output.splitlines():
        if re.fullmatch(r"\w+", line):
            stack = line
        elif found := re.match(r"  [-+~] (\S+)", line) or re.match(r" +(\S+) .*its update is in progress", line):
            listed.add(f"{stack}_{found[1]}")
    return listed


class Operator:
    def __init__(self):
        self.project, self.registry = Project(), lab.Registry()
        self.nodes_up = list(lab.WORKERS)
        self.seen = {}  # for each service, its tasks and their answers at the last look
        self.kept_builds = {}  # of the databases whose tags have newer ones
        self.repeats = collections.Counter()  # how often the operator has asked for each migration again
        self.allowed_down = set()  # by the last deploy
        self.refusals, self.deployer = 0, DEPLOY

    def command(self, *words, codes=(0,)):
        """Each command may log in once, and must leave no connection behind."""
        before = lab.logins()
        code, output = lab.run(*words)
        is_shown = words[0] != "swarmplan" or words[:2] == DEPLOY
        print(f"$ {shlex.join(words)}  # {code}\n{output if is_shown else ''}", end="", flush=True)
        assert code in codes, output
        if words[0] != "docker":
            assert lab.logins() - before <= 1, f"{lab.logins() - before} logins"
            self.check_nothing_is_left()
        return code, output

    @staticmethod
    def check_nothing_is_left():
        lab.wait_for("the connections to be closed", lambda: lab.open_connections() == 0, 20)

    def plan(self):
        self.project.write()
        self.command("swarmplan", "plan", "cluster.toml")

    def look(self):
        """Asks each task for its version, its variable and the mark in its data."""
        running = lab.containers(self.nodes_up)
        answers = {}
        for service in self.project.services:
            script = 'echo "$(cat /version)|$MODE|' + (f'$(cat {service.folder}/mark)"' if service.volume else '"')
            answers[service.name] = {task: lab.inside(task, script).split("|")
                                     for task in running.get(service.name, [])}
        return answers

    def wanted(self, service):
        newest = self.registry.versions.get(self.project.image_of(service))
        return [self.kept_builds.get(service.name, newest), service.mode]

    def check_list(self, before, output):
        """The list names every service whose tasks were replaced. `before` has the containers of each service."""
        now, listed = lab.containers(self.nodes_up), listed_services(output)
        for name in before.keys() & now.keys():
            assert name in listed or set(before[name]) <= set(now[name]), f"{name} was restarted, but is not listed"

    def check_migrations(self):
        for version, runs in collections.Counter(self.project.migrations()).items():
            assert runs == 1 + self.repeats[version], f"the migration {version} has run {runs} times"

    def check_promises(self, code, output):
        """With exit code 0, only a service that was allowed to be down may lack its tasks."""
        now = self.look()
        last_line = output.rstrip().rpartition("\n")[2]
        self.check_migrations()
        assert code != 0 or self.project.schema in self.project.migrations(), "the migration has not run"
        for service in self.project.services:
            tasks, before = now[service.name], self.seen.get(service.name, {})
            if code == 0 and service.name not in self.allowed_down:
                assert last_line.startswith(SUCCESS), last_line
                assert [answer[:2] for answer in tasks.values()] == [self.wanted(service)] * service.replicas, \
                    f"exit code 0, but {service.name} has {tasks} in place of {self.wanted(service)}"
            for task, answer in tasks.items():
                assert not service.mark or len(answer) < 3 or answer[2] == service.mark, \
                    f"{service.name} runs on {task[0]} without its data"
            is_unchanged = all(answer[:2] == self.wanted(service) for answer in before.values())
            if is_unchanged:
                assert before.keys() <= tasks.keys(), f"{service.name} has not changed, but {before} became {tasks}"
        self.seen = now

    def mark_new_data(self):
        for service in self.project.services:
            if service.volume and not service.mark:
                service.mark = f"{service.volume}-kept"
                lab.inside(next(iter(self.seen[service.name])), f"echo {service.mark} >{service.folder}/mark")

    def try_deploy(self, *options, timeout="90"):
        self.project.write()
        self.allowed_down = {word.removeprefix("down:") for word in options if word.startswith("down:")}
        before = lab.containers(self.nodes_up)
        code, output = self.command(*self.deployer, "--timeout", timeout, *options, codes=(0, 1))
        self.check_list(before, output)
        self.check_promises(code, output)
        return code, output

    def deploy(self, *options):
        """After a refusal, the printed advice must be enough. Returns the output of all runs."""
        code, output = self.try_deploy(*options)
        if code == 0:
            return output
        assert REFUSAL in output or LEFT_DOWN in output, "the deploy has failed"
        self.refusals += 1
        code, again = self.try_deploy(*options, *self.follow(output))
        assert code == 0, "the deploy does not pass after its advice was followed"
        return output + again

    def follow(self, output):
        """Makes the first fix of each problem. Returns the options that these name."""
        options, commands = [], []
        for problem in output.partition(REFUSAL if REFUSAL in output else LEFT_DOWN)[2].split("\n- ")[1:]:
            if found := re.search(r"--allow down:\S+|Add (--prune)", problem):
                options += (found[1] or found[0]).split()
            elif found := re.search(r"^    (docker service rm \S+)$", problem, re.MULTILINE):
                commands.append(found[1].split())
            else:
                self.edit_as_advised(problem)
        for words in commands:
            self.command(*words)
        if commands:
            removed = {words[-1] for words in commands}
            lab.wait_for("the removal", lambda: not removed & lab.containers(self.nodes_up).keys())
        return options

    def edit_as_advised(self, problem):
        service = self.project.named(re.findall(r"--allow \w+:(\S+)", problem)[-1])
        if found := re.search(r"under \[stacks\.(\w+)\.services\.(\w+)\].*\n +where = \"(.*)\"", problem):
            self.project.named(f"{found[1]}_{found[2]}").where = found[3]
        elif found := re.search(r"placement\.constraints in .*blog\.yml.*\n +- (.*)", problem):
            service.constraint = found[1]
        elif found := re.search(r"Replace the constraint .* with this one: (.*)", problem):
            service.constraint, service.where = found[1], ""
        elif found := re.search(r"under that volume.*: name: (\S+)", problem):
            service.volume_name = found[1]
        else:
            raise AssertionError(f"this advice is not known: {problem}")
