"""random_moves.py SWARMPLAN RUNS [FIRST-SEED]: runs suggest, then migrate, then report, on random layouts.

This file reads both specs by itself, and counts the managers in each failure domain. The three commands must agree with
that, no placement may have fewer fatal domains, and every machine that stays must be the same machine.
"""
import collections
import itertools
import pathlib
import random
import tomllib

from spec_files import run, run_json, run_seeds, toml_of

SECTIONS = ("cluster", "defaults", "network", "domains")


def random_spec(choose):
    addresses = (f"192.168.{number // 200}.{number % 200 + 1}" for number in itertools.count())
    providers, with_addresses = choose.choice([0, 2, 3, 3]), choose.random() < .6

    def details(count):
        values = {"domains": [f"provider.p{choose.randrange(providers)}"]} if providers else {}
        if with_addresses:
            values["address"] = list(itertools.islice(addresses, count))
        return values | choose.choice([{}, {}, {"cpus": 3}, {"labels": {"disk": "hdd"}}])

    def pools(*counts):
        return [{"count": count, **details(count)} for count in counts]

    spec = {"defaults": choose.choice([{}, {"workers": {"cpus": 16, "labels": {"tier": "app"}}},
                                       {"managers": {"cpus": 2, "arch": "arm64"}, "workers": {"cpus": 8}}])}
    for number in range(choose.randint(2, 5)):
        zone = {"managers": pools(*choose.choice([[], [], [1], [2], [3], [2, 1], [1, 1, 2]] if number else [[1], [3]])),
                "workers": pools(1),
                "nodes": [{"hostname": f"h{number}{each}", "role": choose.choice(["manager", "worker"]), **details(1)}
                          for each in range(choose.choice([0, 0, 1, 3]))]}
        spec.setdefault(f"r{choose.randrange(3)}", {})[f"z{number}"] = {key: each for key, each in zone.items() if each}
    if providers:
        spec["domains"] = {"provider": {f"p{number}": [] for number in range(providers)}}
    return spec


def machines_of(path):
    """Maps each host name to its role, its failure domains, and the properties that must not change."""
    spec, machines = tomllib.loads(pathlib.Path(path).read_text(encoding="utf-8")), {}

    def add(name, role, places, own, address):
        defaults = spec["defaults"].get(own.get("defaults", role + "s"), {})
        values = defaults | own
        assert name not in machines, name
        machines[name] = (role, frozenset([*places, *values.get("domains", [])]),
                          (address, values.get("cpus"), values.get("arch"),
                           defaults.get("labels", {}) | own.get("labels", {})))

    for region, name, zone in ((region, name, zone) for region in spec if region not in SECTIONS
                               for name, zone in spec[region].items()):
        places = (region, f"{region}.{name}")
        for role in ("manager", "worker"):
            pools, numbers = zone.get(role + "s", []), itertools.count(1)
            for pool in [{"count": pools}] if isinstance(pools, int) else pools:
                for address in pool.get("address") or [None] * pool["count"]:
                    add(pool.get("hostname") or f"{region}-{name}-{role}-{next(numbers)}", role, places, pool, address)
        for node in zone.get("nodes", []):
            add(node["hostname"], node["role"], places, node, node.get("address", [None])[0])
    return machines


def fatal(domains_of_managers):
    inside = collections.Counter(domain for domains in domains_of_managers for domain in domains)
    return sorted(domain for domain, count in inside.items() if 2 * count >= len(domains_of_managers))


def fatal_in(machines):
    return fatal([domains for role, domains, _ in machines.values() if role == "manager"])


def check_steps(old, new, advice):
    plan, machines = run_json("migrate", "old.toml", "new.toml"), old | new
    managers = {name for name, (role, _, _) in old.items() if role == "manager"}
    assert plan["now"]["fatal"] == fatal_in(old), plan["now"]
    for step in plan["steps"]:
        managers ^= {step["node"]} if step["action"] in ("promote", "demote") else set()
        assert step["fatal"] == fatal([machines[name][1] for name in managers]), step
        if step["action"] == "label" and step["node"] in old:
            assert all(key == "role" or key.startswith("worker-") for key in [*step["add"], *step["remove"]]), step
    assert managers == {name for name, (role, _, _) in new.items() if role == "manager"}
    for action, key in (("join", "add"), ("leave", "remove")):
        assert sorted(step["node"] for step in plan["steps"] if step["action"] == action) == sorted(advice[key])


def one_run(seed):
    pathlib.Path("old.toml").write_text(toml_of(random_spec(random.Random(seed))), encoding="utf-8")
    pathlib.Path("new.toml").write_text(run("suggest", "old.toml", "--format", "toml"), encoding="utf-8")
    old, new, advice = machines_of("old.toml"), machines_of("new.toml"), run_json("suggest", "old.toml")
    assert sorted(advice["add"]) == sorted(new.keys() - old.keys()), advice
    assert sorted(advice["remove"]) == sorted(old.keys() - new.keys()), advice
    assert all(old[name][1:] == new[name][1:] for name in old.keys() & new.keys())
    assert not {new[name][2][0] for name in advice["add"]} - {None}
    assert (advice["now"]["fatal"], advice["best"]["fatal"]) == (fatal_in(old), fatal_in(new)), advice
    domains = run_json("report", "new.toml")["quorum"]["domains"]
    assert sorted(each["id"] for each in domains if not each["quorum"]) == fatal_in(new)
    today, seats = sum(role == "manager" for role, _, _ in old.values()), {domains for _, domains, _ in old.values()}
    least = min(len(fatal(managers)) for count in (3, 5, 7) if count // 2 >= min(3, (today - 1) // 2)
                for managers in itertools.combinations_with_replacement(seats, count)) if len(seats) < 9 else None
    assert least in (None, len(fatal_in(new))), least
    check_steps(old, new, advice)
    assert run("suggest", "new.toml", "--format", "toml") == pathlib.Path("new.toml").read_text(encoding="utf-8")
    text = pathlib.Path("new.toml").read_text(encoding="utf-8")
    return {"changed": old != new, "named": "count = 1, hostname" in text, "other defaults": ", defaults = " in text,
            "all placements tried": least is not None}


if __name__ == "__main__":
    run_seeds(one_run, {"changed": .5, "named": .05, "other defaults": .05, "all placements tried": .5})
