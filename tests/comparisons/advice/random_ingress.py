"""random_ingress.py SWARMPLAN RUNS [FIRST-SEED]: checks that a goal which is met holds for the files that are written.

Each run makes regions with random kinds of load balancers, a service with a random form of port, and perhaps a
database. If the goal is met, no finding may say that such a loss stops the application. After each such loss, a client
with only IPv4 must get from gdnsd.conf an address that is up, whose firewall admits the port, and behind which a task
can run. `dns resolve` must give that address too. The test reads the files itself, and no result of the evaluator.
"""
import json
import pathlib
import random
import re

import yaml
from fix_runs import swarmplan
from spec_files import run_seeds

REGIONS = {"fra": (50.1, 8.7), "iad": (38.9, -77.5), "sgp": (1.35, 103.8)}
BALANCERS = ["ipv4"] * 6 + ["both", "ipv6", "private", "name", "none"]
PORTS = {"mesh": ["443:8443"], "every address": ["0.0.0.0:443:8443"],
         "both families": ["0.0.0.0:443:8443", "[::]:443:8443"], "range": ["443-444:8443-8444"],
         "long": [{"target": 8443, "published": 443}], "loopback": ["127.0.0.1:443:8443"],
         "host": [{"target": 8443, "published": 443, "mode": "host"}]}
SERVICES = ["replicas = 6", "replicas = 6", "global = true", "per_zone = 1", "global = true\non = 'loadbalancer'"]
DATABASES = ["", "", "", "hosting = 'self'", "hosting = 'self'\nhost = '10.0.0.2'", "hosting = 'managed'",
             "regions = ['eu-central-1']\nfailover = 'manual'", "regions = ['fra', 'iad']\nfailover = 'automatic'"]
STOPS_APPLICATION = {"application-lost-with-domain", "all-loadbalancers-in-one-domain", "only-port-dropped",
                     "database-on-one-host", "database-not-region-free"}


def random_zone(choose, region, zone, has_swarm):
    """Returns the line of the zone, and the public IPv4 address of its load balancer, or None."""
    net = f"10.{list(REGIONS).index(region)}.{'ab'.index(zone)}"
    host = 10 * list(REGIONS).index(region) + "ab".index(zone) + 1
    ipv4, ipv6, kind = f"198.51.100.{host}", f"2001:db8::{host}", choose.choice(BALANCERS)
    role = "worker" if has_swarm else "service"
    nodes = [f"{{ role = '{role}', hostname = 'w-{region}-{zone}', address = '{net}.2' }}"]
    if has_swarm and zone == "a":
        nodes.append(f"{{ role = 'manager', hostname = 'm-{region}', address = '{net}.1' }}")
    public = {"ipv4": [ipv4], "both": [ipv4, ipv6], "ipv6": [ipv6], "private": []}.get(kind)
    if public is not None:
        nodes.append(f"{{ role = 'loadbalancer', hostname = 'lb-{region}-{zone}', address = '{net}.3'" +
                     (f", public = {json.dumps(public if len(public) > 1 else public[0])} }}" if public else " }"))
    endpoint = f"endpoint = 'lb-{host}.provider.example', " if kind == "name" else ""
    return f"{zone} = {{ {endpoint}nodes = [{', '.join(nodes)}] }}\n", ipv4 if kind in ("ipv4", "both") else None


def write_project(choose, level, has_swarm):
    """Returns the zone of each public IPv4 address."""
    text = f"[cluster]\nengine = '{choose.choice(['28.5.2', '29.8.0'])}'\n[goals]\napplication = {{ {level} = 1 }}\n"
    text += "[stack]\ncompose = 'compose.yml'\n[dns]\nzone = 'shop.example'\n"
    if database := choose.choice(DATABASES):
        text += f"[database]\nengine = 'postgresql'\n{database}\n"
    zones = {}
    for region, (lat, lon) in REGIONS.items():
        text += f"[{region}]\n" + (f"location = {{ lat = {lat}, lon = {lon} }}\n" if choose.random() < .9 else "")
        for zone in "ab"[:choose.randint(1, 2)]:
            line, address = random_zone(choose, region, zone, has_swarm)
            text += line
            zones[address] = f"{region}.{zone}"
    zones.pop(None, None)
    text += f"[services.web]\n{choose.choice(SERVICES)}\n" if has_swarm else ""
    pathlib.Path("cluster.toml").write_text(text)
    web = {"image": "registry.example/web:1", "ports": choose.choice(list(PORTS.values()))}
    pathlib.Path("compose.yml").write_text(json.dumps({"services": {"web": web}}, indent=1))
    return zones


def balancers_have_port(has_swarm):
    """Returns whether a request to a load balancer reaches a task, while any zone with its nodes is left."""
    rules = pathlib.Path("plan/firewall.sh").read_text().split("    loadbalancer)")[1].split(";;")[0]
    if not re.search(r"^    tcp dport \{ 443\b", rules, re.MULTILINE):
        return False
    if not has_swarm:
        return "publish 443 tcp" in pathlib.Path("plan/haproxy.sh").read_text()
    for service in yaml.safe_load(pathlib.Path("plan/stack.yml").read_text())["services"].values():
        deploy = service["deploy"]
        is_on_balancers = "node.labels.role == loadbalancer" in deploy.get("placement", {}).get("constraints", [])
        is_on_each_balancer = is_on_balancers and deploy["mode"] == "global"
        for port in service.get("ports", []):
            if port["published"] == 443 and (port["mode"] == "ingress" or is_on_each_balancer):
                return True
    return False


def one_run(seed):
    choose = random.Random(seed)
    level, has_swarm = choose.choice(["zone", "region"]), choose.random() < .7
    zones = write_project(choose, level, has_swarm)
    planned = swarmplan("plan", "-q", codes=(0, 1))
    report = json.loads(swarmplan("report", "--format", "json").stdout)
    is_met = report["goals"][0]["state"] == "met"
    assert planned.returncode == 0 or not is_met, "the goal of a stack that stops is met"
    servers = pathlib.Path("plan/gdnsd.conf")
    listed = re.findall(r"198\.51\.100\.\d+", servers.read_text()) if servers.exists() else []
    # Without an IPv4 address in DNS, the report names a condition, or leaves DNS to the user.
    if not is_met or not listed:
        return {"met": False, "missed": not is_met}
    for finding in report["findings"]:
        is_of_level = finding["rule"] != "database-not-region-free" or level == "region"
        is_wider = level == "zone" and re.search(r"\b(fra|iad|sgp)\b(?!\.)", finding["message"])
        assert finding["rule"] not in STOPS_APPLICATION or not is_of_level or is_wider, finding["message"]
    assert balancers_have_port(has_swarm), "the goal is met, but no load balancer leads to a task"
    for lost in sorted({zone if level == "zone" else zone.split(".")[0] for zone in zones.values()}):
        left = {address for address in listed if not f"{zones[address]}.".startswith(f"{lost}.")}
        assert left, f"the goal is met, but DNS has no address without {lost}"
        answers = json.loads(swarmplan("dns", "resolve", "--from", "FR", "--down", lost, "--format", "json").stdout)
        assert {each for answer in answers["answers"] for each in answer["addresses"] if ":" not in each} == left
    return {"met": True, "missed": False}


if __name__ == "__main__":
    run_seeds(one_run, {"met": .08, "missed": .3})
