#!/usr/bin/python3
"""large_dumps.py SWARMPLAN [--smoke]: compares the time of each command on a dump and on the matching spec.

A dump of size 1 has 100 nodes in 12 zones and 30 services of 33 tasks, placed at random. The spec is the result of
`import` on the dump. The goal is that a dump costs at most 3 times its spec.
"""
import json
import pathlib
import random
import resource
import subprocess
import sys
import tempfile

MANAGERS, REPLICAS = 7, 33
COMMANDS = (["report"], ["lint"], ["simulate", "--fail", "z0"], ["simulate", "--max", "node"], ["suggest"],
            ["maintain"], ["diagram"])


def node_of(number):
    manager = number < MANAGERS
    name = f"m{number}" if manager else f"z{number % 12}-worker-{(number - MANAGERS) // 12 + 1}"
    node = {"ID": f"n{number}", "Status": {"State": "ready", "Addr": f"172.16.{number // 250}.{number % 250 + 1}"},
            "Spec": {"Labels": {"zone": f"z{number % 12}"}, "Role": "manager" if manager else "worker",
                     "Availability": "drain" if manager else "active"},
            "Description": {"Hostname": name, "Resources": {"NanoCPUs": 16 * 10**9, "MemoryBytes": 2**36}}}
    if manager:
        node["ManagerStatus"] = {"Leader": number == 0, "Reachability": "reachable"}
    return node


def dump_of(size):
    chance = random.Random(size)
    objects = [node_of(number) for number in range(100 * size)]
    template = {"ContainerSpec": {"Image": "box:1"},
                "Placement": {"Preferences": [{"Spread": {"SpreadDescriptor": "node.labels.zone"}}]}}
    for service in range(30 * size):
        objects.append({"ID": f"s{service}", "Spec": {"Name": f"s{service}", "TaskTemplate": template,
                                                      "Mode": {"Replicated": {"Replicas": REPLICAS}}}})
        objects += [{"ID": f"t{service}-{slot}", "ServiceID": f"s{service}", "Slot": slot + 1,
                     "NodeID": f"n{chance.randrange(MANAGERS, 100 * size)}", "DesiredState": "running",
                     "Status": {"State": "running"}} for slot in range(REPLICAS)]
    return json.dumps(objects)


def processor_seconds(command):
    def used():
        usage = resource.getrusage(resource.RUSAGE_CHILDREN)
        return usage.ru_utime + usage.ru_stime
    before = used()
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode not in (0, 1):  # Exit code 1 reports a verdict, not an error.
        sys.exit(f"{command} ended with {done.returncode}: {done.stderr}")
    return used() - before


def main():
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    binary, sizes = sys.argv[1], (1, 10) if "--smoke" in sys.argv else (1, 10, 100)
    with tempfile.TemporaryDirectory() as folder:
        dumps = [pathlib.Path(folder, f"{size}.json") for size in sizes]
        for size, dump in zip(sizes, dumps):
            dump.write_text(dump_of(size))
            spec = subprocess.run([binary, "import", dump], capture_output=True, check=True).stdout
            dump.with_suffix(".toml").write_bytes(spec)
        print(f"dumps of {', '.join(f'{100 * size:,}' for size in sizes)} nodes: seconds; against the spec")
        for name, *options in COMMANDS:
            seconds = [processor_seconds([binary, name, dump, *options]) for dump in dumps]
            specs = [dump.with_suffix(".toml") for dump in dumps]
            against = ", ".join(f"{each / processor_seconds([binary, name, spec, *options]):.1f}"
                                for each, spec in zip(seconds, specs))
            times = ", ".join(f"{each:.2f}" for each in seconds)
            print(f"  {' '.join([name, *options]):22} {times:20} {against}", flush=True)


if __name__ == "__main__":
    main()
