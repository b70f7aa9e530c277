"""Checks that report, simulate, lint, dns resolve, the availability and the page say the same about the ingress.

Usage: ingress_agrees.py SWARMPLAN [SEED]
An oracle follows the clients through DNS and the edges of random layouts. Fixed cases cover the rest of the verdict."""
import collections
import html
import itertools
import json
import random
import re
import shutil
import subprocess
import sys

from page_under_node import STATES, targets_of, under_node
from random_layouts import toml_text

CASES = 16
# Each site has a location and a country to which it is the nearest.
REGIONS = {"fra": (50.1, 8.7, "DE"), "iad": (39.0, -77.5, "US"), "sin": (1.35, 103.8, "SG")}
EDGES = {"lis": (38.7, -9.1, "PT"), "bom": (19.1, 72.9, "IN")}
SITES = {**REGIONS, **EDGES}
WEB = {"image": "registry.example/web:1", "global": True}
HOST_PORT = [{"target": 80, "published": 80, "mode": "host"}]
CHECKS = {"connects": {}, "path": {"path": "/health"}, "unanswered": {"path": "/health", "port": 8080}}
# `balancers` maps a host to its zone, and `silent` is a region in which nothing listens. `check` is None without [dns].
Layout = collections.namedtuple("Layout", "balancers homes links silent check servers")


def random_layout(rng):
    zones = [f"{site}.{zone}" for site in SITES for zone in "ab"[:rng.randint(1, 2 if site in REGIONS else 1)]]
    balancers = {"lb-" + zone.replace(".", "-"): zone for zone in zones}
    homes = {edge: rng.sample(list(REGIONS), k=rng.choice([1, 2, 2, 3])) for edge in EDGES}
    links = {edge: homes[edge] if rng.random() < 0.7 else [rng.choice(list(REGIONS))] for edge in EDGES}
    check = rng.choice([None, "connects", "connects", "path", "path", "path", "unanswered"])
    silent = rng.choice([None, None, *REGIONS]) if check != "unanswered" else None
    servers = rng.sample(list(balancers), k=2) if check and rng.random() < 0.3 else []
    return Layout(balancers, homes, links, silent, check, servers)


def spec_of(layout):
    address = {host: f"198.51.100.{number}" for number, host in enumerate(layout.balancers, 1)}
    links = [{"between": list(REGIONS), "rtt_ms": 100}]
    links += [{"between": [edge, region], "rtt_ms": 20} for edge in EDGES for region in layout.links[edge]]
    tables = {"": {"links": links}, "goals": {"application": {"region": 1}},
              "availability": {"region": {"p": 0.01}}}
    for site, (lat, lon, _) in SITES.items():
        tables[site] = {"location": {"lat": lat, "lon": lon}}
        tables[site].update({"kind": "edge", "home": layout.homes[site]} if site in EDGES else {})
    for host, zone in layout.balancers.items():
        tables[zone] = {"nodes": [{"hostname": host, "role": "loadbalancer", "public": address[host]}]}
        tables[zone].update({"managers": 1, "workers": 1} if zone[:3] in REGIONS and zone.endswith(".a") else {})
    tables["services.web"] = {**WEB, "on": "loadbalancer", "ports": HOST_PORT}
    if layout.silent:
        tables["services.web"]["where"] = f"node.labels.region != {layout.silent}"
    if layout.check:
        tables["dns"] = {"zone": "shop.example", "providers": ["gdnsd"], "check": CHECKS[layout.check]}
        tables["dns"].update({"servers": [address[host] for host in layout.servers]} if layout.servers else {})
    return toml_text(tables)


def hosts_left(layout, lost):
    return {host for host, zone in layout.balancers.items() if not {host, zone, zone[:3]} & set(lost)}


def sites_after(layout, lost):
    """Returns the sites that answer a request, and the edges that accept it and fail."""
    up = {layout.balancers[host][:3] for host in hosts_left(layout, lost)} - {layout.silent}
    passing = {zone[:3] for zone in layout.balancers.values() if not {zone, zone[:3]} & set(lost)}
    # The regions have links to each other, so one link to any of them leads to all.
    failing = {edge for edge in EDGES.keys() & up
               if not (passing & set(layout.links[edge]) and up & set(layout.homes[edge]))}
    return up - failing, failing


def ingress_after(layout, lost):
    answering, failing = sites_after(layout, lost)
    if not answering or (failing and layout.check != "path"):
        return "stops"
    if layout.check == "unanswered" and answering != SITES.keys():
        return "stops"
    if layout.servers and not hosts_left(layout, lost) & set(layout.servers):
        return "stops"
    return "recovers" if failing - sites_after(layout, [])[1] else "works"


def run(spec, *words):
    done = subprocess.run([sys.argv[1], *words], input=spec, capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1), done.stderr
    return done


def as_json(spec, *words):
    return json.loads(run(spec, *words, "-", "--format", "json").stdout)


def screen(spec, *options):
    return " ".join(run(spec, "report", "-", *options).stdout.split())


def errors(spec):
    return {each["rule"] for each in as_json(spec, "lint")["findings"] if each["severity"] == "error"}


def clicked(spec, failures):
    page = run(spec, "report", "-", "--format", "html").stdout
    targets = targets_of(page)
    facts = json.loads(html.unescape(re.search(r'<script data-facts="([^"]*)"', page)[1]))
    return under_node([(facts, [[targets[ref] for ref in refs] for refs in failures], [])])[0]


def check_report(layout, spec):
    report = as_json(spec, "report")["application"]
    [entry] = [part for part in report["parts"] if part["id"] == "entry"]
    stopping = [region for region in REGIONS if ingress_after(layout, [region]) == "stops"]
    if ingress_after(layout, []) == "stops":
        assert report["before_loss"] == "stops"
    else:
        singles = [*SITES, *layout.balancers.values(), *layout.balancers]
        assert {*entry["fatal"], *entry["fatal_nodes"]} == {
            each for each in singles if ingress_after(layout, [each]) == "stops"}, entry
    # Each region is down for 1 % of the time.
    assert (report["availability"]["percent"] < 99.01) == bool(stopping), report["availability"]
    missed = any(ingress_after(layout, [site]) == "stops" for site in SITES)
    assert ("GOAL MISSED" in screen(spec)) == missed == ("application-goal-missed" in errors(spec))


def check_failure(layout, spec, lost, shown):
    expected = ingress_after(layout, lost)
    done = run(spec, "simulate", "-", "--format", "json", "--seeds", "1", *(f"--fail={ref}" for ref in lost))
    told = json.loads(done.stdout)
    states = {part["id"]: part["state"] for part in told["parts"]}
    [row] = [row for row in shown["rows"] if row["id"] == "entry:entry"]
    assert states["entry"] == row["fate"] == expected, (lost, states, row)
    assert shown["headline"]["fate"].replace("-", "_") == told["application"]["state"], (lost, shown["headline"])
    assert done.returncode == (STATES.index(told["application"]["state"]) > 1), lost
    if layout.check:
        check_answers(layout, spec, lost)
    return expected


def resolve(spec, country, lost, *options):
    return run(spec, "dns", "resolve", "-", "--from", country, *(f"--down={ref}" for ref in lost), *options)


def check_answers(layout, spec, lost):
    """`dns resolve` lists the sites that DNS keeps, and fails unless the first of them answers."""
    answering, failing = sites_after(layout, lost)
    done = resolve(spec, "IN", lost, "--format", "json")
    places = [each["place"] for each in json.loads(done.stdout)["answers"]]
    kept = {"path": answering, "connects": answering | failing, "unanswered": set(SITES)}
    assert set(places) == kept[layout.check], (lost, places)
    assert done.returncode == (not places or places[0] not in answering), (lost, places)


def check_random(rng, layout, seen):
    spec = spec_of(layout)
    check_report(layout, spec)
    singles = [*REGIONS, "bom", *rng.sample(list(layout.balancers), k=2)]
    failures = [[], *([each] for each in singles), *map(list, rng.sample(list(itertools.combinations(singles, 2)), 2))]
    if ingress_after(layout, []) == "stops":
        failures = [[]]
    for lost, shown in zip(failures, clicked(spec, failures), strict=True):
        seen[layout.check, check_failure(layout, spec, lost, shown)] += 1


def check_advice_for_edges():
    """The line that the report prints, and a second home, each make the goal hold."""
    layout = one_home_for_bom("connects")
    words = screen(spec_of(layout))
    assert "DNS keeps sending clients to the edge bom, which reaches no home" in words, words
    fixed = spec_of(layout).replace("check = {  }", re.search(r"check = \{.*?\}", words)[0])
    assert "THE GOAL IS MET" in screen(fixed) and "DNS has to drop an edge" in screen(fixed), screen(fixed)
    two = {**layout.homes, "bom": ["sin", "fra"]}
    assert "THE GOAL IS MET" in screen(spec_of(layout._replace(homes=two, links=two)))
    both = spec_of(layout._replace(homes=two, links=two)).replace("{ region = 1 }", "{ region = 2 }")
    findings = as_json(both, "lint")["findings"]
    assert any("stops the ingress" in each["message"] for each in findings if each["severity"] == "error"), findings


def one_home_for_bom(check):
    homes = {"lis": ["fra", "iad"], "bom": ["sin"]}
    return Layout({f"lb-{site}-a": f"{site}.a" for site in SITES}, homes, homes, None, check, [])


def check_resolved(spec, country, lost, dead):
    """`dead` is the site that DNS keeps although it does not answer, or None."""
    done = resolve(spec, country, lost)
    words = " ".join(done.stdout.split())
    assert (done.returncode, "NO ANSWER" in words) == ((1, True) if dead else (0, False)), words
    assert not dead or f"DNS keeps sending these clients to {dead}," in words, words
    assert resolve(spec, country, lost, "--format", "json").returncode == done.returncode, words


def check_dead_answers():
    """Only the clients of a site that DNS keeps, and that cannot serve them, get no answer."""
    for check, country, lost, dead in (("connects", "IN", ["sin"], "bom"), ("connects", "IN", [], None),
                                       ("connects", "DE", ["sin"], None), ("path", "IN", ["sin"], None),
                                       ("unanswered", "US", ["iad"], "iad"), ("unanswered", "US", [], None),
                                       ("unanswered", "DE", ["iad"], None), ("connects", "US", ["iad"], None)):
        check_resolved(spec_of(one_home_for_bom(check)), country, lost, dead)


def check_allowed_check():
    """Only a comment with a reason says that another program answers the health check."""
    spec = spec_of(one_home_for_bom("unanswered"))
    bare = spec.replace("[dns]", "# swarmplan: allow dns-check-unanswered\n[dns]")
    assert bare != spec
    assert as_json(bare, "report")["application"]["verdict"] == as_json(spec, "report")["application"]["verdict"]
    for each in (spec, bare):
        check_missed(each, "iad", "stops")
        check_resolved(each, "US", ["iad"], "iad")
    allowed = bare.replace("dns-check-unanswered", "dns-check-unanswered because an agent of the host answers")
    assert "THE GOAL IS MET" in screen(allowed), screen(allowed)
    check_resolved(allowed, "US", ["iad"], None)


def three_zones(more, **nodes):
    zones = {f"fra.{zone}": {"managers": 1, "workers": 1, **nodes} for zone in "abc"}
    web = {**WEB, "ports": ["80:80"]}
    return toml_text({"goals": {"application": {"zone": 1}}, **zones, "services.web": web, **more})


def check_missed(spec, lost, state):
    assert "GOAL MISSED" in screen(spec) and errors(spec), spec
    done = run(spec, "simulate", "-", "--format", "json", "--fail", lost)
    assert (done.returncode, json.loads(done.stdout)["application"]["state"]) == (1, state), spec
    assert clicked(spec, [[lost]])[0]["headline"]["fate"].replace("-", "_") == state, spec


def check_manual_failover():
    for hosting in ("self", "managed"):
        spec = three_zones({"database": {"engine": "postgresql", "hosting": hosting, "failover": "manual"}})
        check_missed(spec, "fra.b", "may_stop")
        assert "THE GOAL IS MET" in screen(spec.replace('"manual"', '"automatic"\nregions = ["fra.a", "fra.b"]'))


def check_silent_balancers():
    """It makes no difference whether the spec has [dns], or whether another service calls the one with the port."""
    silent = {"services.web": {**WEB, "ports": HOST_PORT}, "fra": {"location": {"lat": 50.1, "lon": 8.7}}}
    dns = {"dns": {"zone": "shop.example"}}
    for more in ({}, dns, {"services.job": {**WEB, "uses": ["web"]}}):
        spec = three_zones({**silent, **more}, loadbalancer=1)
        check_missed(spec, "fra.b", "stops")
        [finding] = [each for each in as_json(spec, "lint")["findings"] if each["rule"] == "loadbalancer-unanswered"]
        assert finding["severity"] == "error" and "own_balancer" in finding["help"], finding
        assert "THE GOAL IS MET" in screen(spec + "[network]\nown_balancer = true\n")
    assert run(three_zones({**silent, **dns}, loadbalancer=1), "dns", "resolve", "-", "--from", "FR").returncode == 1


def check_assumptions():
    """An assumption follows a goal only if a loss of that goal depends on it."""
    two_more = {f"iad.{zone}": {"managers": 1, "workers": 1} for zone in "ab"}
    on_goal, later = screen(three_zones(two_more)).split(" if you lose ", 1)
    assert "heartbeat" not in on_goal and "heartbeat" in later and "assumption" not in later.split("Result:")[1], later
    crowded = {f"fra.{zone}": {"managers": 2, "workers": 1} for zone in "abc"}
    assert "This holds only if you set dispatcher_heartbeat" in screen(three_zones(crowded))

    own = three_zones({"database": {"engine": "postgresql", "hosting": "self", "failover": "automatic",
                                    "regions": ["fra.a", "fra.b"]}})
    assert "This holds only if whatever promotes" in screen(own)
    assert "Beyond the goals, this holds only if whatever promotes" in screen(own.replace("{ zone =", "{ node ="))
    for lost, affected in (("fra.a", True), ("fra.c", False)):
        assert bool(as_json(own, "simulate", "--fail", lost)["application"]["only_if"]) == affected

    assert "Assumed: your DNS or load balancer skips dead nodes" in screen(three_zones({}))
    assert "Assumed: your DNS skips dead load balancers" in screen(three_zones({}, loadbalancer=1))
    pinned = {"services.web": {"image": WEB["image"], "ports": ["80:80"], "where": "node.hostname == fra-a-worker-1"}}
    assert "skips dead" not in screen(three_zones(pinned))


def main():
    if not shutil.which("node"):
        print("SKIPPED: Node.js is not installed, the commands were NOT compared with the page")
        sys.exit(77)
    for check in (check_advice_for_edges, check_manual_failover, check_silent_balancers, check_assumptions,
                  check_dead_answers, check_allowed_check):
        check()
    rng, seen = random.Random(int(sys.argv[2]) if len(sys.argv) > 2 else 1), collections.Counter()
    for layout in (random_layout(rng) for _ in range(CASES)):
        try:
            check_random(rng, layout, seen)
        except AssertionError:
            print(spec_of(layout))
            raise
    print(dict(seen))
    assert seen.keys() >= {(None, "stops"), ("connects", "stops"), ("connects", "works"), ("path", "recovers"),
                           ("unanswered", "stops")}


if __name__ == "__main__":
    main()
