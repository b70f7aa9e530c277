#!/usr/bin/env python3
"""One reading of Docker's files: what the client takes and lint calls clean, conversion takes; what it prints lints.

usage: same_reading.py SWARMPLAN [ROUNDS] [SEED]. Mutates a compose file ROUNDS times (200). For each that `docker stack
config` takes and `swarmplan lint` finds no error in: `swarmplan stack` of a spec with it ends with 0, its stack lints
without an error, and the client takes that stack. What the client reads as it reads the unchanged file, in another spelling,
becomes a stack that it reads alike too. Without a client the file counts as taken where lint finds no error;
with CI=true a missing client gives the exit code 77, else it is said loudly.
"""
import concurrent.futures
import copy
import json
import os
import pathlib
import random
import subprocess
import sys
import tempfile

import lint_against_client as mutants

SPEC = """[cluster]
name = "shop"
[fra]
a = { managers = 1, workers = 2 }
b = { managers = 1, workers = 2 }
c = { managers = 1, workers = 2 }
[stack]
compose = ["c.yml"]
"""
# A changed file may write to its volume, which would stop the plan. The comment covers its only line.
ALLOWANCE = "# swarmplan: allow volume-left-behind because no task runs\n"
FORMS = ['"0"', "+10s", "1.s", "2000µs", "2.0", "80.0", '"${UNSET_HERE:-5}"', "1e2", "0b11", "1_000", "0o17", "010", ".5",
         "+3", '"1.5g"', "1h1.5m", "-1", '"${UNSET_HERE-a}"', "64 MiB"]
# Refused on purpose though the client takes them; docs/compose.md has the reason for each.
ON_PURPOSE = ("cannot be read: there is no such file",  # conversion reads what deploy will read later
              "contains a variable",  # a list of K=V becomes a mapping, in whose keys deploy replaces nothing
              "the mode is known only at deploy time", "it has no services",  # nothing to plan
              )


def variant(value, rng):
    """The same value, or nearly, in another of the forms that YAML and Docker have for it."""
    if isinstance(value, bool):
        return mutants.Raw(rng.choice([str(value), str(value).upper(), f'"${{UNSET_HERE:-{str(value).lower()}}}"']))
    if isinstance(value, int):
        return mutants.Raw(rng.choice([f"{value}.0", f"+{value}", f"{value}_0", f"0x{value:x}", f"0o{value:o}", f"{value}e0",
                                       f"'{value}'", f'"${{UNSET_HERE:-{value}}}"', f'"${{UNSET_HERE-{value}}}"', "0"]))
    if isinstance(value, float):
        return mutants.Raw(rng.choice(["1", "0", ".5", "5e-1", f'"${{UNSET_HERE:-{value}}}"']))
    if isinstance(value, str) and value[:1].isdigit():
        return mutants.Raw(rng.choice(FORMS + [f'"+{value}"', f'"{value.upper()}"', f'"{value}b"', f'"${{UNSET_HERE:-{value}}}"']))
    if isinstance(value, str):
        return mutants.Raw(rng.choice([json.dumps(value + " "), f'"${{UNSET_HERE:-{value}}}"', '""', "$UNSET_HERE", "'a$$b'"]))
    return value


def mutated(base, rng):
    """Half of them by one value in another form, half by anything."""
    if rng.random() < 0.5:
        return mutants.mutated(base, rng)
    tree = copy.deepcopy(base)
    for _ in range(rng.choice((1, 1, 2))):
        where = rng.choice([p for p in mutants.paths(tree) if p])
        parent = tree
        for step in where[:-1]:
            parent = parent[step]
        parent[where[-1]] = variant(parent[where[-1]], rng)
    return mutants.dump(tree) + "\n"


def run(*words, cwd=None):
    return subprocess.run(words, capture_output=True, text=True, check=False, cwd=cwd)


def client_reads(path):
    """Its lines, sorted, since some have no order; none if it refuses the file. None where the client panics."""
    done = run("docker", "stack", "config", "-c", path)
    lines = tuple(sorted(done.stdout.replace(str(path.parent), "").splitlines()))
    return None if done.stderr.startswith(("panic", "runtime", "fatal")) else lines


def errors_of(binary, path):
    return [f for f in json.loads(run(binary, "lint", "--format", "json", path).stdout)["findings"]
            if f["severity"] == "error"]


def judge(binary, folder, number, text, client, stack_of):
    """stack_of: the client's reading of each stack so far, by its reading of the compose file."""
    home = pathlib.Path(folder, str(number))
    home.mkdir()
    (home / "c.yml").write_text(ALLOWANCE + text, encoding="utf-8")
    (home / "conf.txt").write_text("content\n", encoding="utf-8")
    (home / "spec.toml").write_text(SPEC, encoding="utf-8")
    if errors_of(binary, str(home / "c.yml")) or (client and not (given := client_reads(home / "c.yml"))):
        return None, False
    done = run(binary, "stack", "spec.toml", cwd=home)
    if done.returncode != 0:
        on_purpose = any(reason in done.stderr for reason in ON_PURPOSE)
        return (None if on_purpose else f"refused: {done.stderr.strip()[:600]}\n  {text}"), True
    (home / "stack.yml").write_text(done.stdout, encoding="utf-8")
    printed = errors_of(binary, str(home / "stack.yml"))
    if printed:
        return f"printed: {printed[0]['rule']}: {printed[0]['message'][:400]}\n  {text}", True
    made = client_reads(home / "stack.yml") if client else None
    if made and "$" not in text and (other := stack_of.setdefault(given, made)) != made:
        return f"another spelling, another stack: {sorted(set(other) ^ set(made))}\n  {text}", True
    if made == ():
        why = run("docker", "stack", "config", "-c", str(home / "stack.yml")).stderr
        is_required = "$UNSET_HERE" in text and "required variable UNSET_HERE" in why  # It has no default.
        return (None if is_required else f"the client refuses the stack: {why[:400]}\n  {text}"), True
    return None, True


def main():
    import yaml
    binary = os.path.abspath(sys.argv[1])
    rounds = int(sys.argv[2]) if len(sys.argv) > 2 else 200
    seed = int(sys.argv[3]) if len(sys.argv) > 3 else 11
    base_text = mutants.BASE.replace("/dev/null", "./conf.txt").replace(
        '"data:/data"', "{type: volume, source: data, target: /data, read_only: true, volume: {nocopy: true}}").replace(
        "{driver: overlay,", "{external: false, internal: true, driver: overlay,")
    base_text = base_text.replace("postgres:16", "box:1")  # A database without a volume is an error in every file.
    try:
        client = subprocess.run(["docker", "stack", "config", "-c", "-"], input="services: {a: {image: a}}", text=True,
                                capture_output=True, check=False).returncode == 0
    except FileNotFoundError:
        client = False
    if not client:
        print("\n########## no docker client with `docker stack config`: lint alone says what is taken\n", file=sys.stderr)
        if os.environ.get("CI") == "true":
            return 77
    mutants.WORDS = mutants.WORDS + FORMS * 2
    rng, base, stack_of = random.Random(seed), yaml.safe_load(base_text), {}
    texts = [base_text] + [mutated(base, rng) for _ in range(rounds)]
    with tempfile.TemporaryDirectory() as folder, concurrent.futures.ThreadPoolExecutor(2) as pool:
        results = list(pool.map(lambda pair: judge(binary, folder, *pair, client, stack_of), enumerate(texts)))
    wrong = [why for why, _ in results if why]
    asked = sum(1 for _, was in results if was)
    print(f"seed {seed}: {len(texts)} files, {asked} taken by client and lint, {len(wrong)} differences")
    print("\n".join(wrong[:40]))
    return 1 if wrong or asked * 10 < len(texts) else 0  # with nothing taken nothing would be tested


if __name__ == "__main__":
    sys.exit(main())
