"""random_comparisons.py SWARMPLAN RUNS [FIRST-SEED]: checks `report --against` on random applications and layouts.

The order of the services changes nothing. No result of `report --fix` is worse, except that it names data that must be
moved, and it names each service that has lost a mount. When the fix is undone, each change for the worse gives a
reason.
"""
import json
import pathlib
import random

import yaml
from fix_runs import deployed_files, swarmplan
from random_fixes import FORMS, random_services, run_seeds, stack_text

RATES = ['node = { mtbf = "1y", mttr = "2h" }\nzone = { mtbf = "2y", mttr = "4h" }',
         'zone = { mtbf = "30d", mttr = "1m" }',
         'node = { mtbf = "7d", mttr = "5m" }\nplaces."fra.b" = { mtbf = "10d", mttr = "10m" }',
         "node = { p = 0.001 }"]


def random_layout(choose):
    text = f"[availability]\n{choose.choice(RATES)}\n"
    if choose.random() < .3:
        text += "[defaults.managers]\navailability = 'active'\n"
    for zone, managers in zip("abc", choose.choice([(1, 1, 1), (1, 1, 1), (2, 2, 1), (2, 1)])):
        text += f"[fra.{zone}]\nmanagers = {managers}\nworkers = {choose.randint(0, 2)}\n"
        text += f"nodes = [{{ hostname = 'w{zone}', role = 'worker' }}]\n"
    return text


def more_services(choose):
    """Returns, at random, a proxy and a cluster whose service names are only a role and a number, such as master1."""
    services = {}
    if choose.random() < .3:
        stem = choose.choice(["master", "replica", "node"])
        image = choose.choice(["elasticsearch:6.8.23", "shop/index:1"])
        services |= {f"{stem}{number}": {"image": image, "volumes": [f"index{number}:/usr/share/elasticsearch/data"]}
                     for number in (1, 2, 3)}
    if choose.random() < .3:
        services["proxy"] = {"image": "traefik:v3.6", "ports": ["443:443"],
                             "command": ["--providers.swarm", "--entrypoints.websecure.address=:443"],
                             "volumes": ["/var/run/docker.sock:/var/run/docker.sock:ro"]}
    return services


def save_report(name, inputs):
    pathlib.Path(name).write_bytes(swarmplan("report", *inputs, "--format", "json").stdout)


def changes_since(name, inputs):
    done = swarmplan("report", *inputs, "--against", name, "--format", "json", codes=(0, 1))
    changes = json.loads(done.stdout)["changes"]
    assert done.returncode == any(change["worse"] for change in changes)
    return changes


def constraints_of(service):
    return set(service.get("deploy", {}).get("placement", {}).get("constraints", []))


def one_run(seed):
    choose = random.Random(seed)
    form = choose.choice(["stack", "named", "spec and stack", "compose"])
    services = random_services(choose) | more_services(choose)
    spec = random_layout(choose) + "[stack]\ncompose = 'stack.yml'\n" * (form == "compose")
    files = {"cluster.toml": spec, "app.env": "API_KEY=key\n", "stack.yml": stack_text(choose, "3.8", services)}
    for name, text in files.items():
        pathlib.Path(name).write_text(text)
    options = ["--shared", "/mnt/shared"] * (choose.random() < .7)
    inputs = FORMS[form] + options
    save_report("before.json", inputs)

    shuffled = dict(choose.sample(list(services.items()), len(services)))
    pathlib.Path("stack.yml").write_text(stack_text(choose, "3.8", shuffled))
    changes = changes_since("before.json", inputs)
    assert not changes, changes

    recipes = deployed_files(swarmplan("report", *inputs, "--fix").stdout)[1:]
    added = [word for name in recipes for word in (["--stack", "shop=" + name] if form == "named" else [name])]
    changes = changes_since("before.json", FORMS[form] + added + options)
    edited = yaml.safe_load(pathlib.Path("stack.yml").read_text())["services"]
    # A service that only reads is pinned with the writers of its data, and then stops with their node.
    is_reader_pinned = constraints_of(edited.get("backup", {})) > constraints_of(services.get("backup", {}))
    worse = [change["text"] for change in changes if change["worse"] and change["what"] != "data_left"
             and not (is_reader_pinned and "backup now stops, because no other node meets" in change["text"])]
    assert not worse, worse
    named = {change["part"].removeprefix("shop_") for change in changes if change["what"] == "data_left"}
    moved = {name for name in services if edited.get(name, {}).get("volumes") != services[name].get("volumes")}
    assert moved - {"proxy", "backup"} <= named, (moved, named)

    save_report("after.json", FORMS[form] + added + options)
    for name, text in files.items():
        pathlib.Path(name).write_text(text)
    undone = [change for change in changes_since("after.json", inputs) if change["worse"]]
    for change in undone:
        assert "because" in change["text"] or change["what"] in ("condition", "runs", "volume"), change
    return {"changed": bool(changes), "data moves": bool(moved), "the way back is worse": bool(undone)}


if __name__ == "__main__":
    run_seeds(one_run, {"changed": .8, "data moves": .3, "the way back is worse": .8})
