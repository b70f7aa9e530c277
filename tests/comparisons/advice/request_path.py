"""Follows a request from DNS to a task for random roles, port modes and placements, and compares with swarmplan.

Usage: request_path.py SWARMPLAN [SEED]
The oracle tries every placement of the tasks. A promise must hold for all of them, and an error for none."""
import collections
import itertools
import json
import random
import subprocess
import sys

CASES = 150
RULE = "loadbalancer-unanswered"
ONLY_THIS_RULE = ["--ignore", "all", "--select", RULE, "--fail-on", "info"]
ZONES = "abc"
Node = collections.namedtuple("Node", "name zone role")
Case = collections.namedtuple("Case", "nodes on zone replicas mode dns own_balancer")


def random_case(rng):
    nodes = [Node(f"{role}-{zone}{number}", zone, role) for zone in ZONES
             for role, count in (("manager", 1), ("loadbalancer", rng.choice([0, 1, 1])), ("worker", rng.randint(1, 2)))
             for number in range(count)]
    return Case(nodes, on=rng.choice([["worker"], ["loadbalancer"], ["worker", "loadbalancer"]]),
                zone=rng.choice([None, None, *ZONES[:1]]), replicas=rng.choice([None, None, 1, 2]),
                mode=rng.choice(["host", "host", "host", "ingress"]), dns=rng.random() < 0.6,
                own_balancer=rng.random() < 0.1)


def spec_of(case):
    lines = ["[network]", f"own_balancer = {json.dumps(case.own_balancer)}"]
    lines += ["[dns]", 'zone = "shop.example"'] if case.dns else []
    lines += ["[fra]", "location = { lat = 50.1, lon = 8.7 }"]
    for zone in ZONES:
        nodes = [f'{{ hostname = "{node.name}", role = "{node.role}", public = "198.51.100.{number}" }}'
                 for number, node in enumerate(case.nodes, 1) if node.zone == zone]
        lines.append(f"{zone} = {{ nodes = [{', '.join(nodes)}] }}")
    lines += ["[services.web]", 'image = "registry.example/web:1"', f"on = {json.dumps(case.on)}",
              f"replicas = {case.replicas}" if case.replicas else "global = true",
              f'ports = [{{ target = 80, published = 80, mode = "{case.mode}" }}]']
    lines += [f'where = ["node.labels.zone == fra.{case.zone}"]'] if case.zone else []
    return "\n".join(lines) + "\n"


def eligible(case, lost):
    return [node for node in case.nodes
            if node.role in case.on and node.zone != lost and case.zone in (None, node.zone)]


def is_spread(tasks, nodes):
    """Swarm gives a zone a second task only if no zone without one has a free node."""
    counts = collections.Counter(node.zone for node in tasks)
    return all(counts[node.zone] + 1 >= max(counts.values()) for node in nodes if node not in tasks)


def placements(case, lost=None):
    nodes = eligible(case, lost)
    chosen = itertools.combinations(nodes, min(case.replicas or len(nodes), len(nodes)))
    return [tasks for tasks in chosen if is_spread(tasks, nodes)]


def arrives(case, tasks, lost=None):
    alive = [node for node in tasks if node.zone != lost]
    balancers = [node for node in case.nodes if node.role == "loadbalancer" and node.zone != lost]
    forwards = case.mode == "ingress" or case.own_balancer
    return bool(alive) and any(forwards or node in alive for node in balancers)


def swarmplan(case, command, *options, more=""):
    done = subprocess.run([sys.argv[1], command, "-", "--format", "json", *options], input=spec_of(case) + more,
                          text=True, capture_output=True, check=False)
    assert done.returncode in (0, 1), done.stderr
    return json.loads(done.stdout)


def check(case, seen):
    arrivals = [arrives(case, tasks) for tasks in placements(case)]
    findings = swarmplan(case, "lint")["findings"]
    severities = [each["severity"] for each in findings if each["rule"] == RULE and each.get("place") == "web"]
    application = swarmplan(case, "report")["application"]
    expected = [] if all(arrivals) else ["warning"] if any(arrivals) else ["error"]
    # With more replicas than workers, one is on a load balancer now, but a loss may leave only the others.
    has_both_roles = len({node.role for node in eligible(case, None)}) == 2
    assert severities == expected or (all(arrivals) and has_both_roles and case.replicas), (severities, expected)
    assert all(each["kind"] != RULE for each in application["only_if"])
    assert (application["before_loss"] == "stops") == (severities == ["error"])
    seen.update(severities or ["answers"])
    for lost in ZONES:
        state = swarmplan(case, "simulate", "--fail", f"fra.{lost}")["application"]["state"]
        at_once = [arrives(case, tasks, lost) for tasks in placements(case)]
        after_restarts = [arrives(case, tasks, lost) for tasks in placements(case, lost)]
        assert state != "works" or all(at_once), lost
        assert state != "recovers" or all(after_restarts), lost
        assert state != "stops" or not any(after_restarts), lost
        assert severities or state in ("works", "recovers") or not all(after_restarts), lost
        seen[state] += 1


def check_other_ways_in():
    """A second service makes the error a hint only if clients may be meant to use it."""
    nodes = [Node(f"{role}-{zone}", zone, role) for zone in ZONES for role in ("manager", "loadbalancer", "worker")]
    case = Case(nodes, ["worker"], None, None, "host", True, False)
    for lines, severity in (('image = "registry.example/other:1"', "error"),
                            ('image = "portainer/portainer-ce:2.33.1"\nports = ["9000:9000"]', "error"),
                            ('image = "registry.example/other:1"\nports = ["3000:3000"]', "info"),
                            ('image = "registry.example/other:1"\nports = ["443:443"]', "info"),
                            ('image = "registry.example/other:1"\nports = ["80:80/udp"]', "info"),
                            ('image = "nginx:1.27"\non = "loadbalancer"\nnetworks = ["host"]', "info")):
        findings = swarmplan(case, "lint", more=f"[services.other]\n{lines}\n")["findings"]
        assert [each["severity"] for each in findings if each["rule"] == RULE] == [severity], lines
        failed = subprocess.run([sys.argv[1], "lint", "-", *ONLY_THIS_RULE], text=True, check=False,
                                input=f"{spec_of(case)}[services.other]\n{lines}\n", capture_output=True).returncode
        assert failed == 1, lines


def main():
    check_other_ways_in()
    rng = random.Random(int(sys.argv[2]) if len(sys.argv) > 2 else 1)
    seen = collections.Counter()
    for case in (random_case(rng) for _ in range(CASES)):
        if not eligible(case, None) or all(node.role != "loadbalancer" for node in case.nodes):
            continue
        try:
            check(case, seen)
        except AssertionError:
            print(spec_of(case))
            raise
    print(dict(seen))
    assert seen.keys() >= {"answers", "warning", "error", "works", "recovers", "stops"}


if __name__ == "__main__":
    main()
