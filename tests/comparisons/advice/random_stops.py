"""random_stops.py SWARMPLAN RUNS [FIRST-SEED]: checks that the stop for data follows the evaluator.

Each run gives one product of the catalogue, or an unknown image, a random mount and placement in a random layout. The
generator knows whether that mount is certainly local. The test requires:

- No stack is written if the report says that the service restarts without such data, or if its tasks divide it.
- A stack that is made worse never passes where the better one stopped.
- Shared, disposable and pinned data stops nothing, and the line that a stop prints is enough.
"""
import json
import pathlib
import random
import re

import tomllib
from fix_runs import swarmplan
from spec_files import run_seeds

CATALOGUE = pathlib.Path(__file__).resolve().parents[3] / "planner/base/catalogue/products"
DATA_RULES = {"volume-left-behind", "database-run-twice", "data-on-each-host", "replicas-not-supported"}
NFS = {"driver_opts": {"type": "nfs", "o": "addr=nas.example", "device": ":/data"}}
BOUND = {"driver_opts": {"type": "none", "o": "bind", "device": "/srv/data"}}
# Each form has its source, the definition of its volume, and where it is certainly local.
MOUNTS = {"volume": ("data", {}, "anywhere"), "named volume": ("data", {"name": "shop_data"}, "anywhere"),
          "local driver": ("data", {"driver": "local"}, "anywhere"),
          "external volume": ("data", {"external": True}, "at the folder"),
          "bound volume": ("data", BOUND, "at the folder"),
          "path": ("/srv/data", None, "at the folder"), "relative path": ("./data", None, "at the folder"),
          "home": ("~/data", None, "at the folder"), "home variable": ("${HOME}/data", None, "at the folder"),
          "nfs": ("data", NFS, "nowhere"), "shared path": ("/mnt/pool/data", None, "nowhere")}


def programs():
    """Returns an image of each product, with its data folder if every release has the same."""
    found = [("registry.example/own:1", None), ("wordpress:6", "/var/www/html")]
    for path in sorted(CATALOGUE.glob("*.toml")):
        for product in tomllib.loads(path.read_text()).values():
            usual = [row for row in product.get("layouts", []) if not {"owners", "images", "variant"} & set(row)]
            is_plain = len(usual) == 1 and not {"since", "until"} & set(usual[0])
            found.append((product["images"][0].replace("*", ""), usual[0].get("folder") if is_plain else None))
    return found


PROGRAMS = programs()


def random_layout(choose, has_swarm):
    zones = "abc"[:choose.randint(2, 3)]
    nodes = "managers = 1, workers = {}" if has_swarm else "loadbalancer = 1, services = {}"
    return "[fra]\n" + "".join(f"{zone} = {{ {nodes.format(choose.randint(1, 2))} }}\n" for zone in zones)


def write(case, lines=""):
    source, definition, _ = MOUNTS[case["mount"]]
    deploy = {"mode": "global"} if case["tasks"] == "global" else {"replicas": case["tasks"]}
    deploy["placement"] = {"constraints": case["constraints"]}
    deploy["update_config"] = {"order": case["order"]}
    deploy["labels"] = {"swarmplan.data": "disposable"} if case["is_disposable"] else {}
    is_long = case["is_long"] and "$" not in source
    mount = ({"type": "bind" if definition is None else "volume", "source": source, "target": case["target"]}
             if is_long else f"{source}:{case['target']}")
    service = {"image": case["image"], "hostname": "app", "volumes": [mount], "ports": ["8443:8443"], "deploy": deploy}
    volumes = {} if definition is None else {"data": definition}
    pathlib.Path("compose.yml").write_text(json.dumps({"services": {"app": service}, "volumes": volumes}, indent=1))
    pathlib.Path("cluster.toml").write_text(
        f"[stack]\ncompose = 'compose.yml'\nshared = ['/mnt/pool']\n{case['layout']}[services.app]\n{lines}\n")


def stops_of(case, lines=""):
    """Returns the errors on data, and checks that `plan` and `lint` agree on them."""
    write(case, lines)
    findings = json.loads(swarmplan("lint", "--format", "json", codes=(0, 1)).stdout)["findings"]
    errors = [each for each in findings if each["severity"] == "error" and each["rule"] in DATA_RULES]
    planned = swarmplan("plan", "-q", codes=(0, 1))
    assert all(f"[{each['rule']}]" in planned.stderr.decode() for each in errors), planned.stderr
    assert planned.returncode == 1 or not errors
    return errors


def worse_forms(case):
    if case["constraints"]:
        yield {**case, "constraints": []}
    if case["tasks"] == 1:
        yield {**case, "tasks": 2}
    if case["order"] == "stop-first":
        yield {**case, "order": "start-first"}
    if case["is_disposable"]:
        yield {**case, "is_disposable": False}


def one_run(seed):
    choose = random.Random(seed)
    image, folder = PROGRAMS[seed % len(PROGRAMS)]
    has_swarm = choose.random() < .8
    pins = [[], [], ["node.role == worker"], ["node.hostname == fra-a-worker-1"]] if has_swarm else [[]]
    case = {"image": image, "target": folder or "/srv/files", "mount": choose.choice(list(MOUNTS)),
            "is_long": choose.random() < .3, "tasks": choose.choice([1, 1, 2, "global"]) if has_swarm else 1,
            "constraints": choose.choice(pins), "order": choose.choice(["stop-first"] * 3 + ["start-first"]),
            "is_disposable": choose.random() < .1, "layout": random_layout(choose, has_swarm)}
    stops = stops_of(case)
    parts = json.loads(swarmplan("report", "--format", "json").stdout)["application"]["parts"]
    # A proxy has no part of its own, because it belongs to the ingress.
    part = next((each for each in parts if each["id"] == "app"), {})
    where = MOUNTS[case["mount"]][2]
    is_pinned = any("hostname" in each for each in case["constraints"])
    is_local = where == "anywhere" or (where == "at the folder" and folder is not None)
    is_at_risk = is_local and not case["is_disposable"] and not is_pinned
    keeps_data = part.get("restarts_empty") or (not has_swarm and folder is not None)
    assert stops or not (is_at_risk and keeps_data), f"nothing stops {case}"
    has_one_writer = has_swarm and case["tasks"] == 1 and case["order"] == "stop-first"
    assert not (stops and has_one_writer and not is_at_risk and (is_pinned or where == "nowhere")), (case, stops)
    assert not (stops and case["is_disposable"]), (case, stops)
    for worse in worse_forms(case) if stops and has_swarm else []:
        assert stops_of(worse), f"{worse} passes, although {case} stops"
    line = re.search(r"in the spec:\n((?:.|\n)*)", stops[0]["help"]) if len(stops) == 1 else None
    is_fixed = bool(line) and stops[0]["rule"] != "database-run-twice"
    assert not (is_fixed and stops_of(case, line[1])), f"{line[1]} does not fix {case}"
    return {"stopped": bool(stops), "passed": not stops, "fixed by its line": is_fixed}


if __name__ == "__main__":
    run_seeds(one_run, {"stopped": .25, "passed": .25, "fixed by its line": .1})
