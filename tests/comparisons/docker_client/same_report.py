#!/usr/bin/python3
"""Compares the report on random stack and override files with the report on their merge by `docker stack config`.

usage: same_report.py SWARMPLAN order|client [ROUNDS] [SEED]
order: checks that the order of the services, and of the keys of a mapping, changes nothing. This needs no docker.
client: compares with docker. It prints a warning and exits with 77 if no client has `docker stack config`.
"""
import concurrent.futures
import json
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile

import yaml

NAMES = ["web", "api", "db", "cache", "files", "etcd1", "etcd2", "etcd3"]
IMAGES = {"web": "registry.example/web:1", "api": "${REGISTRY}api:${TAG:-1}", "db": "postgres:17", "cache": "redis:7",
          "files": "registry.example/files:1"}
PEERS = "a=http://etcd1:2380,b=http://etcd2:2380,c=http://etcd3:2380"
VARIABLES = {"REGISTRY": "registry.example/", "COUNT": "3", "NODE": "w2", "EMPTY": "", "DB_HOST": "db"}
ENV_FILES = {"one.env": "DB_HOST=db\nCACHE_HOST=\n", "two.env": "DB_HOST=files\nCACHE_HOST=cache\nUSED=${DB_HOST}\n"}
NFS = {"type": "nfs", "o": "addr=192.0.2.9", "device": ":/export"}
SPEC = "".join(
    f'[fra.{zone}]\nmanagers = 1\nnodes = [{{ hostname = "w{number}", role = "worker", memory = "4GiB", cpus = 2, '
    f'labels = {{ disk = "{disk}" }} }}]\n'
    for zone, number, disk in [("a", 1, "ssd"), ("b", 2, "ssd"), ("c", 3, "hdd")])


class Tagged:
    """Represents a list with a Compose tag, such as !override."""

    def __init__(self, tag, items):
        self.tag, self.items = tag, items


yaml.SafeDumper.add_representer(Tagged, lambda dumper, value: dumper.represent_sequence(value.tag, value.items))


def some_of(rng, choices, share):
    """Returns a mapping with about this share of the keys, each with one of its values."""
    return {key: rng.choice(values) for key, values in choices.items() if rng.random() < share}


def list_of(rng, items):
    chosen = rng.sample(items, rng.randint(0, 2))
    return Tagged(rng.choice(["!override", "!reset"]), chosen) if rng.random() < 0.2 else chosen


def pairs_of(rng, choices):
    pairs = some_of(rng, choices, 0.5)
    if rng.random() < 0.5:
        return pairs
    return [name if value is None else f"{name}={value}" for name, value in pairs.items()]


def mounts_of(rng):
    targets = rng.sample(["/data", "/var/lib/postgresql/data", "/uploads"], rng.randint(0, 2))
    return [rng.choice([f"data:{target}", f"more:{target}", f"data:{target}:ro", f"/srv/own:{target}",
                        f"/mnt/nfs/${{NODE}}:{target}", {"type": "volume", "source": "more", "target": target},
                        {"type": "tmpfs", "target": target}]) for target in targets]


def deploy_of(rng):
    constraints = ["node.hostname == w1", "node.hostname == ${NODE}", "node.role == worker", "node.labels.disk == ssd"]
    return some_of(rng, {
        "replicas": [0, 1, 2, 3, "${COUNT}"],
        "labels": [pairs_of(rng, {"swarmplan.optional": ["true", "false"], "swarmplan.data": ["all", "disposable", ""],
                                  "traefik.enable": ["true"]})],
        "placement": [some_of(rng, {"constraints": [list_of(rng, constraints)], "max_replicas_per_node": [0, 1, 2],
                                    "preferences": [[{"spread": "node.labels.zone"}]]}, 0.5)],
        "restart_policy": [some_of(rng, {"condition": ["any", "none", "on-failure", "${EMPTY}"],
                                         "delay": ["0s", "1m30s"], "max_attempts": [0, 3]}, 0.5)],
        "resources": [{"reservations": some_of(rng, {"memory": ["0", "1G", "3G"], "cpus": ["0", "0.5"]}, 0.6)}],
    }, 0.4)


def service_of(rng):
    ports = ["80:80", "53:53/udp", "53:53", "127.0.0.1:5432:5432", "9000", "9001", "8000-8001:8000-8001",
             {"target": 443, "published": 443, "mode": "host"}]
    service = some_of(rng, {
        "ports": [list_of(rng, ports)],
        "volumes": [mounts_of(rng)],
        "environment": [pairs_of(rng, {"DB_HOST": ["db", "store", "", None], "CACHE_HOST": ["cache", "${EMPTY}"],
                                       "API_URL": ["http://api:80", "${NODE:?is-it-set}"]})],
        "env_file": ["one.env", ["two.env"], ["one.env", "two.env"]],
        "networks": [["back"], {"back": {"aliases": ["store"]}}, {"back": None, "default": None}, {"back": {}}],
        "command": [[], "sleep 1", ["serve", "--db-host=db"]],
        "healthcheck": [some_of(rng, {"test": ["true", ["CMD", "true"]], "interval": ["0s", "5s"], "retries": [0, 9],
                                      "start_period": ["0s", "2m0s"]}, 0.6)],
    }, 0.3)
    service.update(some_of(rng, {
        "restart": ["no", "always", "on-failure", "on-failure:2"],
        "tmpfs": ["/var/lib/postgresql/data", ["/data"]],
        "container_name": ["store"],
        "network_mode": ["host", "service:web"],
        "links": [["db:store"]],
        "depends_on": [["db"], ["cache"]],
        "labels": [{"traefik.enable": "true"}],
    }, 0.1))
    if rng.random() < 0.7:
        service["deploy"] = deploy_of(rng)
    return service


def volume_of(rng):
    return rng.choice([None, {}, {"driver_opts": NFS}, {"driver_opts": NFS}, {"name": "kept"}, {"driver": "local"},
                       {"external": True}, {"labels": {"a": "b"}}])


def files_of(rng):
    names = rng.sample(NAMES[:5], rng.randint(1, 4)) + (NAMES[5:] if rng.random() < 0.2 else [])
    services = {name: {"image": IMAGES.get(name, "quay.io/coreos/etcd:v3.5.17"), **service_of(rng)} for name in names}
    for name in set(names) & set(NAMES[5:]):
        services[name]["environment"] = {"ETCD_INITIAL_CLUSTER": PEERS}
    files = [{"version": "3.8", "services": services, "networks": {"back": None},
              "volumes": {"data": volume_of(rng), "more": volume_of(rng)}}]
    for _ in range(rng.randint(0, 2)):
        files.append({"version": "3.8", **some_of(rng, {
            "services": [{name: service_of(rng) for name in names if rng.random() < 0.7}],
            "volumes": [{rng.choice(["data", "more"]): volume_of(rng)}]}, 0.8)})
    return files


def shuffled(value, rng):
    if not isinstance(value, dict):
        return value
    return {key: shuffled(value[key], rng) for key in rng.sample(list(value), len(value))}


def run(folder, *words):
    return subprocess.run(words, cwd=folder, env={"PATH": os.environ["PATH"], **VARIABLES}, capture_output=True,
                          text=True, check=False)


def write(folder, files):
    folder.mkdir(parents=True)
    for name, text in {**ENV_FILES, "cluster.toml": SPEC}.items():
        (folder / name).write_text(text)
    names = [f"stack.{number}.yml" for number in range(len(files))]
    for name, content in zip(names, files):
        (folder / name).write_text(yaml.safe_dump(content, sort_keys=False))
    return names


def report_of(binary, folder, arguments):
    """Returns the report without the findings and the advice's files and lines, which depend on the individual
    files."""
    done = run(folder, binary, "report", *arguments, "--interpolate", "--format", "json")
    if done.returncode != 0:
        raise AssertionError(f"swarmplan report ends with {done.returncode} in {folder}: {done.stderr}")
    report = json.loads(done.stdout.replace(" from every file", ""))
    del report["findings"]
    for fix in report["application"]["fixes"]:
        fix.pop("changes", None)
        fix["advice"] = re.sub(r" --in [\w.]+", "", fix["advice"])
    return report


def without_private_value(report):
    """Docker reads ${NODE:?is-it-set} as "it-set". A variable's value that is not clearly an address may be a password,
    so the report must not print it. The merged file no longer shows that it came from a variable."""
    stored = report["application"].get("stored_data", {})
    for each in stored.pop("missing_hosts", []):
        if hosts := [host for host in each["hosts"] if host != "it-set"]:
            stored.setdefault("missing_hosts", []).append({**each, "hosts": hosts})
    return report


def first_difference(ours, theirs, path="report"):
    if isinstance(ours, dict) and isinstance(theirs, dict):
        inner = [(ours.get(key), theirs.get(key), f"{path}.{key}") for key in {**ours, **theirs}]
    elif isinstance(ours, list) and isinstance(theirs, list) and len(ours) == len(theirs):
        inner = [(*pair, f"{path}[{index}]") for index, pair in enumerate(zip(ours, theirs))]
    else:
        return None if ours == theirs else f"{path}: {ours} against {theirs}"
    return next(filter(None, (first_difference(*each) for each in inner)), None)


def compare(binary, mode, home, seed):
    """Returns the difference, if there is one, and whether the services could be read."""
    rng = random.Random(seed)
    files = files_of(rng)
    layout = ["cluster.toml"] if rng.random() < 0.5 else []
    # The label of a pin has the name of the folder.
    ours, theirs = home / f"{seed}-ours" / "shop", home / f"{seed}-theirs" / "shop"
    names = write(ours, files)
    if mode == "order":
        others = write(theirs, [shuffled(content, rng) for content in files])
    else:
        merged = run(ours, "docker", "stack", "config", *[word for name in names for word in ("-c", name)])
        if merged.returncode != 0:
            raise AssertionError(f"docker refuses the files of {seed}: {merged.stderr}")
        # The client prints values with their variables replaced, and keeps env files beside their variables.
        content = yaml.safe_load(merged.stdout.replace("$", "$$"))
        for service in content["services"].values():
            service.pop("env_file", None)
            # It also prints an item twice if two files have it, and would refuse that as input.
            for key in {"depends_on", "links", "tmpfs"} & set(service):
                service[key] = list(dict.fromkeys(service[key]))
        others = write(theirs, [content])
    report = report_of(binary, ours, layout + names)
    texts = "---\n".join((ours / name).read_text() for name in names)
    difference = first_difference(report, without_private_value(report_of(binary, theirs, layout + others)))
    was_read = any(part["id"] in NAMES for part in report["application"]["parts"])
    return difference and f"seed {seed} {layout}: {difference}\n{texts}", was_read


def has_client():
    try:
        return subprocess.run(["docker", "stack", "config", "-c", "-"], input="services: {a: {image: a}}", text=True,
                              capture_output=True, check=False).returncode == 0
    except FileNotFoundError:
        return False


def main():
    binary, mode = os.path.abspath(sys.argv[1]), sys.argv[2]
    rounds = int(sys.argv[3]) if len(sys.argv) > 3 else 200
    seed = int(sys.argv[4]) if len(sys.argv) > 4 else 1
    if mode == "client" and not has_client():
        print("\n########## no docker client with `docker stack config`: the merge was NOT compared\n", file=sys.stderr)
        return 77
    with tempfile.TemporaryDirectory() as home, concurrent.futures.ThreadPoolExecutor(2) as pool:
        seeds = range(seed, seed + rounds)
        results = list(pool.map(lambda each: compare(binary, mode, pathlib.Path(home), each), seeds))
    wrong = [difference for difference, _ in results if difference]
    read = sum(was_read for _, was_read in results)
    print(f"seeds {seed} to {seed + rounds - 1}: {read} stacks were read, {len(wrong)} differences")
    print("\n".join(wrong[:5]))
    return 1 if wrong or read < 0.9 * rounds else 0


if __name__ == "__main__":
    sys.exit(main())
