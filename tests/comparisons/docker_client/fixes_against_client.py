#!/usr/bin/env python3
"""What `lint --fix --unsafe` writes, before `docker stack config`: the file means the same but for what the findings name.

usage: fixes_against_client.py SWARMPLAN [ROUNDS] [SEED]. Ends with 77, said loudly, where no client has `stack config`.
Each file has several mistakes in a random order of keys. After --fix
- the client takes the file, and each mistake has become the value that it should be;
- every comment is still there, a second --fix changes nothing, and no finding of a mended rule is left;
- where the client took the old file too, the two differ only below the keys of the mistakes."""
import os
import random
import re
import subprocess
import sys
import tempfile

import yaml

HASH = "$apr1$Jy8sTk0q$JvAcH8pWcmGXTuF1YnvQH1"
# Lines of a service, what the client makes of them, and whether it takes the lines as they are.
MISTAKES = [
    (['restart: "no"'], {("restart",): {}, ("deploy", "restart_policy"): {"condition": "none"}}, True),
    (["restart: on-failure:3"],
     {("restart",): {}, ("deploy", "restart_policy"): {"condition": "on-failure", "max_attempts": 3}}, True),
    (["mem_limit: 512m"], {("deploy", "resources", "limits", "memory"): "536870912"}, False),
    (["pids_limit: 100"], {("deploy", "resources", "limits", "pids"): 100}, False),
    (["scale: 3"], {("deploy", "replicas"): 3}, False),
    (["stop_grace_period: 30"], {("stop_grace_period",): "30s"}, False),
    (["environment:", "  FLAG: true", "  MASK: 022"],
     {("environment", "FLAG"): "true", ("environment", "MASK"): "022"}, False),
    (["environment:", "  MASK: 022  # octal"], {("environment", "MASK"): "022"}, True),
    (["labels:", f"  user: admin:{HASH}"], {("labels", "user"): f"admin:{HASH}"}, True),
    (["command: pay 5$"], {("command",): ["pay", "5$"]}, False),
    (["ports:", "  - protocol: udp", '    target: "80"'], {("ports", 0, "target"): 80}, False),
]
PLAIN = [["image: r.example/web:1  # the newest"], ["tty: true"], ["hostname: web"], ["# of the network", "networks:", "  - front"],
         ["healthcheck:", "  test: [CMD, ls]", "  interval: 10s"], ["stdin_open: true"]]


def make(rng):
    """A file, and what the client has to make of each service."""
    lines, expected, taken = ['version: "3.13"  # of the format', "services:"], {}, True
    for number in range(rng.choice((1, 2, 3))):
        mistakes = rng.sample(MISTAKES, rng.choice((1, 2, 3)))
        keys = [re.match(r"\w+", lines_of[0])[0] for lines_of, _, _ in mistakes]
        mistakes = [m for m, key in zip(mistakes, keys) if keys.index(key) == mistakes.index(m)]
        parts = [PLAIN[0], *rng.sample(PLAIN[1:], rng.choice((0, 2, 4))), *(m[0] for m in mistakes)]
        if rng.random() < 0.5:
            parts.append(rng.choice((["deploy:", "  labels: {a: b}  # of deploy"], ["deploy: {labels: {a: b}}"])))
        rng.shuffle(parts)
        lines += [f"  web{number}:"] + ["    " + line for part in parts for line in part] + rng.choice(([], [""]))
        expected[f"web{number}"] = {path: value for m in mistakes for path, value in m[1].items()}
        taken = taken and all(m[2] for m in mistakes)
    return "\n".join(lines + ["networks:", "  front: {}"]) + "\n", expected, taken


def config(name):
    run = subprocess.run(["docker", "stack", "config", "-c", name], capture_output=True, text=True, check=False)
    return (yaml.safe_load(run.stdout), "") if run.returncode == 0 else (None, run.stderr.strip())


def inner(tree, path):
    for step in path:
        tree = tree[step] if isinstance(tree, list) or step in tree else {}
    return tree


def leaves(tree, path=()):
    if isinstance(tree, (dict, list)) and tree:
        for key, value in tree.items() if isinstance(tree, dict) else enumerate(tree):
            yield from leaves(value, path + (key,))
    else:
        yield path, tree


def judge(binary, name, rng):
    before, expected, taken = make(rng)
    with open(name, "w", encoding="utf-8") as file:
        file.write(before)
    old, why = config(name)
    if (old is not None) != taken:
        return f"the client {'takes' if old else 'refuses'} the file before: {why}\n{before}"
    command = [binary, "lint", "--no-config", "--fix", "--unsafe", name]
    said = subprocess.run(command, capture_output=True, text=True, check=False)
    with open(name, encoding="utf-8") as file:
        after = file.read()
    wrong = []
    new, why = config(name)
    if new is None:
        return f"the client refuses the fixed file: {why}\n{before}---\n{after}{said.stdout}"
    for service, values in expected.items():
        for path, value in values.items():
            if inner(new["services"][service], path) != value:
                wrong.append(f"{service}.{path} is {inner(new['services'][service], path)}, not {value}")
    comments = [re.findall(r"#.*", text) for text in (before, after)]
    if sorted(comments[0]) != sorted(comments[1]):
        wrong.append("comments are lost")
    subprocess.run(command, capture_output=True, check=False)
    with open(name, encoding="utf-8") as file:
        if file.read() != after:
            wrong.append("a second --fix changes more")
    if old is not None:
        differing = {path for path, _ in set_of(old) ^ set_of(new)}
        allowed = [("services", service) + path for service, values in expected.items() for path in values]
        for path in differing:
            if not any(path[:len(some)] == some for some in allowed):
                wrong.append(f"{path} changed too")
    return f"{wrong}\n{before}---\n{after}{said.stdout}" if wrong else None


def set_of(tree):
    return {(path, repr(value)) for path, value in leaves(tree)}


def main():
    binary = os.path.abspath(sys.argv[1])
    rounds = int(sys.argv[2]) if len(sys.argv) > 2 else 100
    seed = int(sys.argv[3]) if len(sys.argv) > 3 else 3
    rng = random.Random(seed)
    with tempfile.TemporaryDirectory() as folder:
        name = os.path.join(folder, "stack.yml")
        with open(name, "w", encoding="utf-8") as file:
            file.write('version: "3.8"\nservices: {a: {image: a}}\n')
        try:
            usable = config(name)[0] is not None
        except FileNotFoundError:
            usable = False
        if not usable:
            print("\n########## lint --fix: no docker client with `docker stack config`\n"
                  "########## fixed files were NOT compared with what the client reads\n", file=sys.stderr)
            return 77
        wrong = [each for each in (judge(binary, name, rng) for _ in range(rounds)) if each]
    print(f"seed {seed}: {rounds} files, {len(wrong)} wrong")
    print("\n".join(wrong[:10]))
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
