"""Runs the script of the HTML report under Node.js. After each failure it must agree with `simulate` on every part.

Usage: page_under_node.py SWARMPLAN [SEED]
SWARMPLAN_CASES multiplies the number of random layouts. The test exits with 77 if Node.js is missing."""
import collections
import html
import json
import os
import pathlib
import random
import re
import shutil
import subprocess
import sys
import tempfile

from random_layouts import eight_nodes, random_dump, random_spec

TOP = pathlib.Path(__file__).resolve().parents[3]
SOURCES = TOP / "planner/output/page"
# The list omits show_failure.js, which needs a browser.
SCRIPTS = [*sorted(SOURCES.glob("judge_*.js")), *sorted(SOURCES.glob("word_*.js"))]
LAYOUTS = [*sorted((TOP / "tests/comparisons/page").glob("*.toml")), TOP / "tests/engines/network/tunnels.toml",
           TOP / "examples/documents/decentralized.toml", TOP / "examples/edge/network.toml"]
STACK = TOP / "tests/comparisons/page/stack.yml"
SPECS, DUMPS = 60, 8
# Each random layout gets this many single and joint failures. The fixed layouts get three times as many.
SINGLE, JOINT = 10, 8
STATES = ["works", "recovers", "unknown", "may_stop", "stops"]

# The test fails unless the cases reach all of EXPECTED. A cause counts if the page's words for it appear in a table
# row.
CAUSES = ["no other node meets its constraints", "its data stays on the node", "whose data stays in its zone",
          "its restart condition is none", "Swarm restarts no task", "server of the network storage",
          "may have no room", "may have taken the room", "max_attempts", "network is partitioned", "largest side",
          "does not know the driver", "may be a cluster", "no label says where", "whether a standby takes over",
          "may have no machine", "no service host is left", "no address left", "member is unknown",
          "how long that takes", "no standby takes over"]
EXPECTED = {*CAUSES, *(f"{kind} {state}" for kind in ("application", "service", "quorum") for state in STATES),
            *(f"{kind} {state}" for kind in ("swarm", "entry", "database", "storage") for state in ("works", "stops")),
            "database recovers", "database may_stop",
            "swarm unknown", "partition", "lost relay", "users", "served edge", "dark edge", "blocked",
            "may-be-blocked", "optional part stops alone", "entry stops with a service", "cache may be spared",
            "rows may be spared", "chain", "no layout", "no layout, no quorum", "graph", "workers works",
            "workers stops", "restart time",
            *(f"data lost {amount}" for amount in ("none", "recent", "unknown", "all"))}


def swarmplan(*words):
    done = subprocess.run([sys.argv[1], *map(str, words)], capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1), (words, done.stderr)
    return done.stdout


def targets_of(page):
    """Maps the reference of each button to the places, domains and hosts that the button fails."""
    targets = {}
    for kind, number, ref in re.findall(r'data-(place|domain)="(\d+)"><button class="place" data-ref="(.*?)"', page):
        targets[ref] = {"places": [], "domains": [], "hosts": [], f"{kind}s": [int(number)]}
    for ref, number in re.findall(r'<button data-ref="([^"]*)" data-host="(\d+)"', page):
        targets[ref] = {"places": [], "domains": [], "hosts": [int(number)]}
    return targets


def failures_of(chance, targets, times):
    """Returns the empty failure, single ones and joint ones. Most fail a place or a domain, because such losses
    partition the network."""
    nodes = [ref for ref, target in targets.items() if target["hosts"]]
    places = [ref for ref in targets if ref not in nodes]
    single = chance.sample(places, k=min(len(places), times * SINGLE * 2 // 3))
    single += chance.sample(nodes, k=min(len(nodes), times * SINGLE - len(single)))
    single += [ref for ref in nodes if ref.startswith("relay-") and ref not in single]
    joint = [chance.choices(places or nodes, k=chance.randint(0, 2)) + chance.choices(nodes, k=chance.randint(1, 3))
             for _ in range(times * JOINT)]
    return [[], *([ref] for ref in single), *(sorted(set(refs)) for refs in joint)]


def boxes_of(drawing):
    """Returns the state and the text of each box of the graph, keyed by the numbers of its parts."""
    found = re.findall(r'<g data-parts="(.*?)" data-fate="(.*?)".*?class="p fate".*?>(.*?)<', drawing, re.DOTALL)
    return {tuple(map(int, parts.split())): {"fate": fate, "words": words} for parts, fate, words in found}


def under_node(pages):
    """Evaluates all pages in one Node.js process. `pages` has the facts, the failures and the boxes of each page."""
    texts = [path.read_text(encoding="utf-8") for path in (*SCRIPTS, TOP / "tests/comparisons/page/judge_cases.js")]
    call = f"console.log(JSON.stringify({json.dumps(pages)}.map((page) => judgeCases(...page))));"
    done = subprocess.run(["node", "-"], input="\n".join(['"use strict";', *texts, call]), stdout=subprocess.PIPE,
                          encoding="utf-8", check=True)
    return json.loads(done.stdout)


def compare_managers(shown, told, seen):
    managers, quorum = shown["managers"], told["quorum"]
    # The managers that are made up for a stack file are shown only if they lose their quorum.
    assert (managers is None) == (quorum is None) or (managers and not managers["kept"])
    if quorum:
        assert ([managers[key] for key in ("kept", "left", "up", "members", "needs")]
                == [quorum[key] for key in ("kept", "left", "up", "managers", "majority")]), (managers, quorum)
        numbers = [int(number) for number in re.findall(r"\d+", shown["rows"][0]["detail"])]
        assert numbers[:3] == [quorum["left"], quorum["managers"], quorum["majority"]], shown["rows"][0]
        assert shown["split"] == ("sides" in quorum), quorum
    if shown["parted"] and told["failed"]:
        seen["lost relay" if all(ref.startswith("relay-") for ref in told["failed"]) else "partition"] += 1


def compare_workers(shown, told, seen):
    for row in shown["rows"]:
        if row["id"] == "workers":
            assert int(row["words"].split()[0].replace("none", "0")) == told["workers"]["left"], (row, told["workers"])
            seen[f"workers {row['fate']}"] += 1


def compare_dependencies(shown, parts, seen):
    """The page has no row and no box for a member of a quorum, so it does not say that its quorum blocks it."""
    outcomes = {outcome["part"]: outcome for outcome in shown["outcomes"]}
    for name, part in parts.items():
        for key in ("optional", "uses") if outcomes[name]["member"] else ("optional", "uses", "blocked_by"):
            assert outcomes[name][key] == part[key], (key, outcomes[name], part)
        if outcomes[name]["spared"]:
            seen[f"{part['id']} may be spared"] += 1
    for row in shown["rows"]:
        if part := parts.get(row["id"]):
            assert row.get("optional", False) == part["optional"], (row, part)
            runs = part["state"] not in ("may_stop", "stops")
            assert ("blocked" in row) == (runs and bool(part["blocked_by"])), (row, part)
            if "blocked" in row:
                seen[row["blocked"]] += 1
            if row["fate"] == "stops" and row["detail"].startswith("Requests come in"):
                seen["entry stops with a service"] += 1
            if part["optional"] and not runs and shown["headline"]["fate"] == "works":
                seen["optional part stops alone"] += 1


def compare_parts(shown, told, seen):
    """The page has no rows for the members of a quorum, and `simulate` leaves out the parts that are not checked."""
    parts = {"swarm" if part["kind"] == "swarm" else f"{part['kind']}:{part['id']}": part for part in told["parts"]}
    states = {row["id"]: row["fate"].replace("-", "_") for row in shown["rows"]
              if not row.get("optional") and row["id"] != "workers"}
    compare_dependencies(shown, parts, seen)
    for outcome in shown["outcomes"]:
        if outcome["part"] != "swarm" and (part := parts.get(outcome["part"])):
            assert (outcome["state"], outcome["left"]) == (part["state"], part["left"]), (outcome, part)
            if told["failed"]:
                assert outcome["data_lost"] == part.get("data_lost"), (outcome, part)
                seen[f"data lost {outcome['data_lost']}"] += 1
    for row in shown["rows"]:
        assert not re.search(r"undefined|NaN|^\.$", row["detail"]), row
        seen.update(cause for cause in CAUSES if cause.lower() in row["detail"].lower())
        if part := parts.get(row["id"]):
            assert row["fate"].replace("-", "_") == part["state"], (row, part)
            seen[f"{part['kind']} {part['state']}"] += 1
            # The row of the ingress also counts the load balancers of edges, which the part does not need.
            counts_more = row["id"] == "entry:entry" and told.get("edges") and part["state"] == "works"
            if row["id"] != "swarm" and not counts_more and (number := re.search(r"(\d+) of \d+", row["detail"])):
                assert int(number[1]) == part["left"], (row, part)
    for quorum in told["quorums"]:
        [outcome] = [each for each in shown["outcomes"] if each["part"] == f"quorum:{quorum['id']}"]
        assert outcome["best"] == quorum["left_at_best"], (outcome, quorum)
    if shown["managers"] and not told["quorum"]:
        del states["swarm"]
    worst = max(states.values(), key=STATES.index)
    because = [name.split(":")[-1] for name, state in states.items() if state == worst != "works"]
    application = told["application"]
    assert (worst, because) == (application["state"], application["because"]), (states, application)
    if "fails over" in shown["headline"]["words"]:
        assert "seconds" not in application and states["database:database"] == "recovers", (shown["headline"], states)
        assert "database" in because or shown["headline"]["words"].startswith("The managers have lost"), application
    elif seconds := re.search(r"recovers within (\d+) s", shown["headline"]["words"]):
        assert int(seconds[1]) == application["seconds"], (shown["headline"], application)
    if "the nodes that run tasks" in shown["headline"]["words"]:
        assert told["workers"]["left"] == 0, told["workers"]
    elif shown["managers"] and not told["quorum"]:
        assert shown["headline"]["fate"] == "stops", shown["headline"]
    else:
        assert shown["headline"]["fate"].replace("-", "_") == worst, shown["headline"]
    assert not re.search(r"undefined|NaN|Infinity| 0 s", shown["headline"]["words"]), shown["headline"]
    seen[f"application {worst}"] += 1


def compare_users(shown, told, names, seen):
    users = {names[place]: share for place, share in shown["users"] or []}
    shares = {region["region"]: region["users"] for region in told.get("load", {}).get("regions", [])}
    for region in users.keys() | shares.keys():
        assert abs(users.get(region, 0) - shares.get(region, 0)) < 1e-6, (region, users, shares)
        seen["users"] += 1
    edges = {names[edge["place"]]: (edge["up"], names.get(edge["home"])) for edge in shown["edges"]}
    assert edges == {edge["id"]: (edge["up"], edge["serves"]) for edge in told.get("edges", [])}, edges
    seen.update("served edge" if home else "dark edge" for up, home in edges.values() if up)


def compare_with_words(inputs, refs, boxes, shown, seen):
    """The graph is that of `diagram`, and the first sentence has the chain that `simulate` names."""
    failed = [f"--fail={ref}" for ref in refs]
    drawn = boxes_of(swarmplan("diagram", *inputs, "--format", "svg", *failed))
    assert dict(zip(boxes, shown["boxes"], strict=True)) == drawn, (shown["boxes"], drawn)
    seen["graph"] += 1
    told = " ".join(swarmplan("simulate", *inputs, "--seeds", 1, *failed).split())
    if first := re.search(r"THE APPLICATION (STOPS|MAY STOP): (.*?)(?:, and (.*?))?\. ", told):
        chain = f"; {first[3]}" if first[3] else ""
        assert shown["headline"]["words"].startswith(f"The application {first[1].lower()}: {first[2]}{chain}."), (
            shown["headline"], told)
        seen.update(["chain"] * (" it through " in chain))
    if len(inputs) == 1:
        lost = "THE QUORUM IS LOST" in told
        assert any(row["id"] == "swarm" for row in shown["rows"]) == lost == ("quorum" in shown["headline"]["words"]), (
            shown["headline"], told)
        seen["no layout, no quorum" if lost else "no layout"] += 1
    warnings = " ".join(shown["warnings"])
    for start in ("Writes pause if", "Writes pause until"):
        assert (start in warnings) == (start in told), (warnings, told)
    if restarts := re.search(r"Swarm restarts lost tasks of (?!replicated services).*? on other nodes within", told):
        assert "Swarm restarts lost tasks of" in warnings, (warnings, restarts[0])
        seen["restart time"] += 1
    assert "without their data." not in told or "without their data." in warnings, (warnings, told)


def compare(inputs, targets, boxes, refs, shown, seen):
    words = ["simulate", *inputs, "--format", "json", "--seeds", 1, *(f"--fail={ref}" for ref in refs)]
    told = json.loads(swarmplan(*words))
    try:
        compare_managers(shown, told, seen)
        compare_parts(shown, told, seen)
        compare_workers(shown, told, seen)
        compare_users(shown, told, {place: ref for ref in targets for place in targets[ref]["places"]}, seen)
        if STACK in inputs:
            compare_with_words(inputs, refs, boxes, shown, seen)
    except AssertionError:
        for path in sorted(inputs[0].parent.glob(f"{inputs[0].stem}.*")):
            print(f"{path.name}:", path.read_text(encoding="utf-8"), sep="\n")
        print("The page contradicts: swarmplan", *words)
        raise


def main():
    if not shutil.which("node"):
        print("SKIPPED: Node.js is not installed, the script of the HTML report was NOT checked")
        sys.exit(77)
    chance, seen = random.Random(int(sys.argv[2]) if len(sys.argv) > 2 else 1), collections.Counter()
    times = int(os.environ.get("SWARMPLAN_CASES", 1))
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        layouts = [*LAYOUTS, *(random_spec(chance, folder / f"spec-{i}.toml") for i in range(times * SPECS)),
                   *(random_dump(chance, folder / f"dump-{i}.json") for i in range(times * DUMPS))]
        cases, pages = [], []
        for inputs in [*([layout] for layout in layouts), [STACK], [eight_nodes(folder), STACK]]:
            page = swarmplan("report", *inputs, "--format", "html")
            targets, boxes = targets_of(page), list(boxes_of(page))
            failures = failures_of(chance, targets, 3 if inputs[-1] in (*LAYOUTS, STACK) else 1)
            if inputs == [STACK]:
                failures.append(["manager-1", "manager-2"])
            facts = json.loads(html.unescape(re.search(r'<script data-facts="([^"]*)"', page)[1]))
            cases.append((inputs, targets, failures, boxes))
            pages.append((facts, [[targets[ref] for ref in refs] for refs in failures], boxes))
        for (inputs, targets, failures, boxes), answers in zip(cases, under_node(pages), strict=True):
            for refs, shown in zip(failures, answers, strict=True):
                compare(inputs, targets, boxes, refs, shown, seen)
    print(f"{sum(len(case[2]) for case in cases)} failures of {len(cases)} inputs agree with simulate: {dict(seen)}")
    assert EXPECTED <= seen.keys(), f"No case has: {sorted(EXPECTED - seen.keys())}"
    for path in SCRIPTS:
        assert path.read_text(encoding="utf-8") in page, f"The page does not have the text of {path.name}: see page.cpp"


if __name__ == "__main__":
    main()
