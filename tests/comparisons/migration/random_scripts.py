"""random_scripts.py SWARMPLAN RUNS [FIRST-SEED]: runs the scripts of migrate and maintain on random models of a Swarm.

An operator accepts some of the risks that a script names, and runs it again. In two runs of three, nodes die, roles and
services change, and the script is killed. That happens at any moment except between a look at the Swarm and the command
that follows it, where no script could notice. No command may do harm that was not accepted, every undisturbed run must
end, and one with pinned members and replicated services must end without any --allow.
"""
import collections
import contextlib
import copy
import multiprocessing
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile

from model_machines import Machines, dump_of, node_list_of, spec_of, stack_of
from swarm_model import Node, Service, Swarm

SWARMPLAN = os.path.abspath(sys.argv[1])
ETCD = {"image": "etcd:v3.5.9", "mounts": [("volume", "/data")],
        "arguments": ["etcd", "--initial-cluster=a=http://etcd1:2380,b=http://etcd2:2380,c=http://etcd3:2380"]}
WORKERS = ["node.role == worker"]


def random_nodes(choose):
    availability = choose.choice(["active", "drain"])
    managers = ["a1", "b1", "c1"] + ["a4", "b4"] * choose.randrange(2)
    workers = ["a2", "b2", "c2"] + choose.sample(["a3", "b3", "c3"], choose.randrange(4))
    return [Node(name, "manager", availability) for name in managers] + [
        Node(name, labels={"etcd": "yes", "seat": name} if name[1] == "2" else {}) for name in workers]


def random_members(choose, plain):
    kinds = ["host", "label", "full", "global"] + ["loose", "managers"] * (not plain)
    kind = choose.choice(kinds)
    if kind in ("full", "global", "managers"):
        where = ["node.role == manager" if kind == "managers" else "node.labels.etcd == yes"]
        return [Service("shop_etcd", replicas=3 if kind == "full" else None, per_node=int(kind == "full"),
                        constraints=where, **copy.deepcopy(ETCD))]
    where = {"host": "node.hostname == {}", "label": "node.labels.seat == {}", "loose": WORKERS[0]}[kind]
    return [Service(f"shop_etcd{number}", constraints=[where.format(name)], start_on=[name], **copy.deepcopy(ETCD))
            for number, name in enumerate(["a2", "b2", "c2"], 1)]


def random_swarm(choose, plain):
    nodes, members = random_nodes(choose), random_members(choose, plain)
    if members[0].constraints == ["node.role == manager"]:
        for node in nodes:
            node.availability = "active" if node.name[1] != "4" else "drain"
    services = [Service("shop_web", replicas=choose.randint(2, 4), constraints=list(WORKERS),
                        spread=choose.random() < .5,
                        policy=(choose.randrange(3), choose.choice(["stop-first", "start-first"]), "rollback"),
                        restarts=None if plain else choose.choice([None, None, 0, 1]))]
    others = [Service("shop_agent", "shop/agent:1", None), Service("shop_cron", "shop/cron:1", restarts=1),
              Service("shop_db", "postgres:16", constraints=["node.hostname == b2"], mounts=[("volume", "/data")]),
              Service("shop_files", "shop/files:1", 2, list(WORKERS), mounts=[("bind", "/data")]),
              Service("shop_admin", "shop/admin:1", constraints=["node.role == manager", "node.hostname == a1"])]
    services += others[:1] if plain else choose.sample(others, choose.randrange(3))
    services = [each for each in services if each.name != "shop_admin" or nodes[0].availability == "active"]
    swarm = Swarm(nodes, members + services, {"etcd": (2, [each.name for each in members])})
    if not plain and choose.random() < .15:
        swarm.node("b2").availability = "pause"
    return swarm


def random_target(choose, swarm, plain):
    """Replaces managers and workers. A plain change leaves the nodes of the members alone."""
    target = copy.deepcopy(swarm.nodes)
    for old in choose.sample([node for node in target if not plain or node.name[1] != "2"], choose.randint(1, 3)):
        how = choose.choice(["replace", "replace", "swap", "label"])
        spare = [node for node in target if node.role == "worker" and (not plain or node.name[1] == "3")]
        if how == "label":
            old.labels = {"zone": old.labels["zone"], "disk": "ssd"}
        elif how == "swap" and old.role == "manager" and spare:
            old.role, choose.choice(spare).role = "worker", "manager"
        elif old in target:
            name = old.name[0] + str(int(old.name[1]) + 4)
            target[target.index(old)] = Node(name, old.role, old.availability, dict(old.labels))
            swarm.nodes.append(Node(name, listed=False, member=False))
    return target


def print_script(choose, swarm, plain):
    """Writes script.sh. Returns the swarmplan command, the script's options, and whether its plan knows the
    services."""
    form = choose.choice(["dump", "dump", "spec"] + ["list", "list and stack"] * (not plain) + ["list and stack"])
    migrating = form != "list and stack" and choose.random() < .5
    nodes = list(swarm.nodes)
    files = {"dump.json": dump_of(swarm), "nodes.txt": node_list_of(swarm), "stack.yml": stack_of(swarm)}
    compose = '[stack]\ncompose = "stack.yml"\n' * (form == "spec" and migrating)
    files["old.toml"] = spec_of(nodes, compose)
    if migrating:
        files["new.toml"] = spec_of(random_target(choose, swarm, plain), compose)
    for name, text in files.items():
        pathlib.Path(name).write_text(text, encoding="utf-8")
    inputs = {"dump": ["dump.json"], "list": ["nodes.txt"], "list and stack": ["nodes.txt", "stack.yml"],
              "spec": ["old.toml"] + ["stack.yml"] * (not migrating)}[form]
    command = ["migrate", *inputs, "new.toml"] if migrating else ["maintain", *inputs]
    done = subprocess.run([SWARMPLAN, *command, "--format", "sh"], capture_output=True, text=True, check=False)
    assert done.stdout and done.returncode <= (migrating and not plain), f"{command}: {done.stderr}{done.stdout[:3000]}"
    pathlib.Path("script.sh").write_text(done.stdout, encoding="utf-8")
    work = choose.choice([["--reboot"], ["--run", "install 29.2.1"], ["--run", "install 29.2.1", "--reboot"]])
    return command, [] if migrating else work, form != "list"


def disturb(choose, swarm, known):
    node = choose.choice([each for each in swarm.nodes if each.listed])
    services = [each for each in swarm.services if known or "etcd" not in each.name]
    service, task = choose.choice(services or [None]), choose.choice(swarm.tasks)

    def remove():
        swarm.services.remove(service)
        swarm.tasks = [each for each in swarm.tasks if each.service is not service]

    def add():
        swarm.services.append(Service(f"other_{swarm.now}", mounts=[("volume", "/data")] * choose.randrange(2)))
        swarm.deploy(swarm.services[-1])
    changes = {
        "dies": lambda: vars(node).update(up=False, back_at=choose.choice([0, swarm.now + choose.randint(5, 80)])),
        "role": lambda: vars(node).update(role="worker" if node.role == "manager" else "manager"),
        "availability": lambda: vars(node).update(availability=choose.choice(["active", "drain"])),
        "crash": lambda: task.wanted and task.node and vars(task).update(state="Failed"), "add": add}
    if known:
        changes["label"] = lambda: node.labels.update(etcd=choose.choice(["yes", "no"]), seat="a2")
    if service:
        changes |= {"remove": remove, "unpin": service.constraints.clear,
                    "mount": lambda: (service.mounts.append(("volume", "/new")),
                                      service.homes.update(swarm.running_on(service)))}
    what = choose.choice(["dies", "dies", *changes])
    swarm.by_others(changes[what])
    return f"{what}: {node.name}, {service and service.name}, at change {len(swarm.log)}"


def is_accepted(harm, allowed, known, announced, services):
    """Returns whether the operator has accepted this harm with --allow. `announced` has the services for which the
    script has offered `--allow NAME` as consent to a loss of data. A plan without services cannot tell that the
    services which the operator lets stop are members of a quorum."""
    kind, name = harm
    if kind != "quorum":
        return name in allowed if kind == "replica" else kind == "data" and bool({"data:" + name} & allowed or
                                                                                 name in allowed & announced)
    if name == "etcd" and not known:
        return any("etcd" in each or each.startswith("missing:") for each in allowed)
    return bool(allowed & {name, "quorum:" + name, "quorum:shop_" + name} or "shop_" + name in allowed - services)


def one_run(seed):
    choose = random.Random(seed)
    plain, disturbed = choose.random() < .4, seed % 3 != 0
    swarm = random_swarm(choose, plain)
    policies = {each.name: each.policy for each in swarm.services}
    command, options, known = print_script(choose, swarm, plain)
    machines, allowed, announced, events = Machines(swarm), set(), set(), []
    machines.migrating = command[0] == "migrate"

    def maybe_disturb(chance):
        if disturbed and len(events) < 3 and choose.random() < chance:
            events.append(disturb(choose, swarm, known))

    def after_change(change):
        maybe_disturb(.3 if change.startswith("install") and choose.random() < .2 else .03)
        return disturbed and choose.random() < .06
    machines.before_call = lambda words: words[-1] == "sleep" or words[1:3] == ["node", "ls"] and maybe_disturb(.01)
    machines.after_change = after_change
    for _ in range(20):
        code, output = machines.run("script.sh", *options, *(f"--allow={each}" for each in allowed))
        story = f"seed {seed}: {command} {options}, allowed {allowed}\n{events}\n{swarm.log}\n{output}"
        assert code in (0, 1, -9) and "script.sh: line" not in output, story
        for harm in swarm.harm:
            assert is_accepted(harm, allowed, known, announced, set(policies)), f"{harm}\n{story}"
        announced.update(re.findall(r"may leave its data or its vote.*\(--allow (\S+)\)", output))
        asked = sorted(set(re.findall(r"\(--allow (\S+)\)", output)) - allowed)
        if code == -9:
            maybe_disturb(.5)
        elif code == 0 or not (asked or "run again with" in output):
            break
        elif asked:
            allowed.update([choose.choice(asked)] if disturbed else asked)
    ended = code == 0 or "the migration is incomplete" in output
    assert disturbed or (ended and not (plain and allowed)), story
    assert not ended or all(policies.get(each.name, each.policy) == each.policy for each in swarm.services), story
    return collections.Counter({"runs": 1, "ended": ended, "disturbances": len(events), "changes": len(swarm.log),
                                "with accepted harm": bool(swarm.harm)})


def in_own_folder(seed):
    with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
        try:
            return one_run(seed)
        except AssertionError as failure:
            print(failure, flush=True)
            return collections.Counter({"runs": 1, "failed": 1})


if __name__ == "__main__":
    first = int(sys.argv[3]) if len(sys.argv) > 3 else 0
    with multiprocessing.get_context("fork").Pool(2) as pool:
        counts = sum(pool.imap(in_own_folder, range(first, first + int(sys.argv[2]))), collections.Counter())
    print(", ".join(f"{name}: {count}" for name, count in counts.items()))
    sys.exit(1 if counts["failed"] or not counts["ended"] else 0)
