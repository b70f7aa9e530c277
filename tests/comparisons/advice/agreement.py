"""agreement.py SWARMPLAN COUNT [FIRST]: writes random Swarms in several forms, and compares what the commands say."""
import json
import pathlib
import random

import yaml

from random_swarms import draw_nodes, draw_stacks, dumped_nodes, dumped_stacks, layout_of, table_of
from spec_files import run, run_json, run_seeds, toml_of

STATES = ["works", "recovers", "unknown", "may_stop", "stops"]
DO_NOT_FIT = {"replicas-do-not-fit", "network-too-small"}
# These rules judge the whole Swarm, and need no key of a file.
ON_SWARM = DO_NOT_FIT | {"replicas-do-not-fit-after-loss", "start-first-deadlock"}
LEFT_BEHIND = "# swarmplan: allow volume-left-behind because a backup restores it"


def write(name, text):
    pathlib.Path(name).parent.mkdir(exist_ok=True)
    pathlib.Path(name).write_text(text)
    return name


def same(what, one, other):
    if isinstance(one, dict):
        keys = [key for key in sorted({*one, *other}) if one.get(key) != other.get(key)]
        one, other = ({key: each.get(key) for key in keys} for each in (one, other))
    assert one == other, f"{what}: {one} against {other}"


def verdict(report, prefix=""):
    """Returns the states of the application, of its parts and of its goals."""
    application = report["application"]
    parts = {part["id"].removeprefix(prefix): (part.get("states"), part["required"]) for part in application["parts"]}
    return {**parts, "verdict": application["verdict"], "goals": [goal["state"] for goal in report["goals"]]}


def rows(report):
    return {stack["name"]: stack["verdict"] for stack in report.get("stacks", [])}


def rules(result, among=None):
    found = {(each["rule"], each["severity"]) for each in result["findings"] if each["severity"] != "info"}
    return dict.fromkeys((each for each in found if among is None or each[0] in among), True)


def positions(result):
    return {(each["rule"], each["severity"], place["line"], place["column"]): True
            for each in result["findings"] for place in [each, *each.get("also", [])]}


def judged(*inputs):
    """Returns the report, after checking that `lint` agrees with it."""
    report, linted = run_json("report", *inputs), run_json("lint", *inputs, codes=(0, 1))
    same(f"report and lint of {inputs}", positions(report), positions(linted))
    if report["capacity"] and report["capacity"]["now"]["fits"] is False:
        assert rules(linted, DO_NOT_FIT), f"the tasks of {inputs} do not fit, and lint does not say so"
    return report


def unpinned_services(stack):
    """Grafana is a tool, which is required only in a stack without an application."""
    services = stack["services"]
    return [key for key in stack["volumes"] if "deploy" not in services[key] and (key == "db" or "web" not in services)]


class Swarm:
    def __init__(self, seed):
        self.chance = chance = random.Random(seed)
        self.nodes, self.stacks = draw_nodes(chance), draw_stacks(chance)
        self.layout = layout_of(self.nodes)
        self.goals = {"application": {"zone": 1}} if chance.random() < 0.5 else {}
        self.options, self.listed = [], {}
        for name, content in self.stacks.items():
            file = write(f"{name}.yml", yaml.safe_dump(content, sort_keys=False))
            self.options += ["--stack", f"{name}={file}"]
            self.listed[name] = {chance.choice(["files", "compose", "compose"]): file}
            if "compose" in self.listed[name] and "web" in content["services"] and chance.random() < 0.4:
                self.listed[name]["services"] = {key: {"per_zone": 1} for key in content["services"]
                                                 if key in ("web", "cache")}
        self.spec("listed.toml", stacks=self.listed)
        self.unpinned = [name for name, content in self.stacks.items() if unpinned_services(content)]
        if self.unpinned:
            self.allow_unpinned()
        self.report = run_json("report", "listed.toml")
        run("plan", "listed.toml")
        # In a running Swarm, a stack of tools beside an application has its row and is optional.
        self.has_tools_apart = len({"web" in content["services"] for content in self.stacks.values()}) > 1

    def allow_unpinned(self):
        """A volume without a pin stops the plan. A comment lets it through, so that its verdict is compared too."""
        stops = {each["file"] for each in judged("listed.toml")["findings"]
                 if (each["rule"], each["severity"]) == ("volume-left-behind", "error")}
        same("stopped stacks", {f"{name}.yml" for name in self.unpinned}, stops)
        run("plan", "listed.toml", codes=(1,))
        assert not pathlib.Path("plan").exists(), "a plan that stops has written files"
        for name in self.unpinned:
            for key in unpinned_services(self.stacks[name]):
                mount, file = f"    - type: volume\n      source: {key}\n", f"{name}.yml"
                write(file, pathlib.Path(file).read_text().replace(mount, f"    {LEFT_BEHIND}\n{mount}"))

    def spec(self, name, **tables):
        return write(name, toml_of({**self.layout, "goals": self.goals, **tables}))


def commands_agree(swarm):
    report, planned = judged("listed.toml"), json.loads(pathlib.Path("plan/report.json").read_text())
    same("verdict of plan", verdict(report), verdict(planned))
    same("findings of plan", positions(report), positions(planned))
    simulated = [run_json("simulate", "listed.toml", "--seeds", "5", "--fail", f"fra.{zone}", codes=(0, 1))
                 for zone in "abc"]
    worst = max((each["application"]["state"] for each in simulated), key=STATES.index)
    same("simulate", report["application"]["verdict"]["zone"], worst)


def forms_of_nodes_agree(swarm):
    spec = swarm.spec("nodes.toml", goals={})
    dump = write("nodes.json", json.dumps(dumped_nodes(run_json("labels", spec))))
    table = write("nodes.txt", table_of(swarm.nodes))
    of_spec, of_dump, of_table = (judged(nodes, *swarm.options) for nodes in (spec, dump, table))
    same("verdict on a dump", verdict(of_spec), verdict(of_dump))
    same("findings on a dump", rules(of_spec), rules(of_dump))
    if "reservations" not in str(swarm.stacks):  # A table has no sizes.
        same("verdict on a table", *(each["application"]["verdict"]["node"] for each in (of_spec, of_table)))
        errors = [{rule for rule, severity in rules(each) if severity == "error"} for each in (of_spec, of_table)]
        same("errors on a table", *errors)


def forms_of_stacks_agree(swarm):
    services = swarm.listed["shop"].get("services", {})
    own = judged(swarm.spec("own.toml", stack={"compose": "shop.yml"}, services=services))
    listed = judged(swarm.spec("one.toml", stacks={"shop": {"compose": "shop.yml", "services": services}}))
    same("verdict under [stack] and [stacks]", verdict(own), verdict(listed, "shop_"))
    same("findings under [stack] and [stacks]", rules(own), rules(listed))
    given = run_json("report", swarm.spec("layout.toml"), *swarm.options)
    written = run_json("report", swarm.spec("all.toml", stacks={key: {"files": f"{key}.yml"} for key in swarm.stacks}))
    if len(swarm.stacks) > 1:
        same("rows under files and --stack", rows(written), rows(given))
    same("verdict under files and --stack", verdict(written), verdict(given))
    same("findings under files and --stack", rules(written), rules(given))


def deploy_agrees(swarm):
    files = {name: table.get("files", f"plan/stacks/{name}.yml") for name, table in swarm.listed.items()}
    labelled, labels = run_json("labels", "listed.toml"), {}
    for node in labelled["nodes"]:
        for key in node["labels"].keys() - {"zone", "region", "role"}:
            labels.setdefault(f"{key}={node['labels'][key]}", []).append(node["hostname"])
    generated = judged(swarm.spec("generated.toml", cluster={**swarm.layout["cluster"], "labels": labels},
                                  stacks={name: {"files": file} for name, file in files.items()}))
    planned = verdict(swarm.report)
    if rules(swarm.report, {"port-not-published"}):  # The plan says that it leaves out a port of the entry.
        planned["entry"] = verdict(generated).get("entry")
    same("verdict on the generated stacks", planned, verdict(generated))
    of_goals = ON_SWARM | {"application-goal-missed", "port-clash"}
    same("findings on the generated stacks", rules(swarm.report, of_goals), rules(generated, of_goals))
    if rules(generated, {"port-clash"}):  # The engine refuses this deploy.
        return
    stacks = {name: yaml.safe_load(pathlib.Path(file).read_text()) for name, file in files.items()}
    running = judged(write("running.json", json.dumps(dumped_nodes(labelled) + dumped_stacks(stacks))))
    same("findings on the deploy", rules(swarm.report, ON_SWARM), rules(running, ON_SWARM))
    if len(stacks) > 1:
        same("rows of the deploy", rows(swarm.report), rows(running))
    if not swarm.has_tools_apart:
        same("verdict on the deploy", {**planned, "goals": []}, verdict(running))


def extends_agrees(swarm):
    zones = {zone: {**table, "managers": swarm.chance.choice([0, 0, 1, 3])}
             for zone, table in swarm.layout["fra"].items()}
    flat = swarm.spec("flat.toml", fra=zones, stacks=swarm.listed)
    own = {key: zones.pop(key) for key in swarm.chance.sample("abc", swarm.chance.randint(0, 2))}
    swarm.spec("base.toml", fra=zones, stacks=swarm.listed, goals={})
    child = write("child.toml", 'extends = "base.toml"\n' + toml_of({"goals": swarm.goals, "fra": own}))
    one, other = run_json("report", flat), run_json("report", child)
    same("verdict with extends", verdict(one), verdict(other))
    same("findings with extends", rules(one), rules(other))
    suggestions = [run_json("suggest", spec) for spec in (flat, child)]
    for suggestion in suggestions:  # Machines are listed in the order of their files.
        suggestion.update({key: sorted(suggestion.get(key, [])) for key in ("promote", "demote", "add", "remove")})
    same("suggest with extends", *suggestions)


def folder_agrees(swarm):
    for name in swarm.stacks:
        write(f"folder/{name}.yml", pathlib.Path(f"{name}.yml").read_text())
    write("folder/more.yml", "services: {idle: {image: 'example/idle:1', deploy: {mode: global}}}\n")
    inputs = write("nodes.txt", table_of(swarm.nodes)), "folder"
    reported, linted = run_json("report", *inputs), run_json("lint", *inputs, codes=(0, 1))
    lacking = {each["rule"] for each in reported["findings"]} - {each["rule"] for each in linted["findings"]}
    assert not lacking, f"lint of a folder lacks {lacking}"


def taken_port_is_an_error(swarm):
    ports = [port["published"] for name, content in swarm.stacks.items() if "services" not in swarm.listed[name]
             for service in content["services"].values() for port in service.get("ports", [])]
    is_taken = len(set(ports)) < len(ports)
    same("port-clash", is_taken, ("port-clash", "error") in rules(swarm.report))
    assert not is_taken or swarm.report["application"]["verdict"]["zone"] == "stops", "it survives a taken port"


def one_run(seed):
    swarm = Swarm(seed)
    failures = []
    for check in (commands_agree, forms_of_nodes_agree, forms_of_stacks_agree, deploy_agrees, extends_agrees,
                  folder_agrees, taken_port_is_an_error):
        try:
            check(swarm)
        except AssertionError as failure:
            failures.append(f"\nFAILED {check.__name__} of seed {seed}: {failure}")
    assert not failures, "".join(failures)
    return {"per_zone": "per_zone" in str(swarm.listed), "unpinned": bool(swarm.unpinned),
            "survives": swarm.report["application"]["verdict"]["zone"] in STATES[:2],
            **{rule: 1 for rule, _ in rules(swarm.report, DO_NOT_FIT | {"port-clash"})}}


if __name__ == "__main__":
    run_seeds(one_run, {"per_zone": 0.15, "survives": 0.15, "port-clash": 0.02, "network-too-small": 0.05,
                        "replicas-do-not-fit": 0.02, "unpinned": 0.05})
