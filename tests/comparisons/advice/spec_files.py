"""Runs swarmplan on files that a test writes as values, for the tests on random inputs."""
import collections
import contextlib
import json
import multiprocessing
import os
import subprocess
import sys
import tempfile

SWARMPLAN = os.path.abspath(sys.argv[1])


def toml_value(value):
    if isinstance(value, dict):
        return "{ " + ", ".join(f"{json.dumps(key)} = {toml_value(each)}" for key, each in value.items()) + " }"
    return "[" + ", ".join(map(toml_value, value)) + "]" if isinstance(value, list) else json.dumps(value)


def toml_of(spec):
    lines = [f"{key} = {toml_value(value)}" for key, value in spec.items() if isinstance(value, list)]
    for name, table in spec.items():
        if isinstance(table, dict):
            lines += [f"[{name}]", *(f"{json.dumps(key)} = {toml_value(value)}" for key, value in table.items())]
    return "\n".join(lines) + "\n"


def run(*arguments, codes=(0,)):
    done = subprocess.run([SWARMPLAN, *arguments], capture_output=True, text=True, check=False)
    assert done.returncode in codes, f"{arguments}: {done.stderr}{done.stdout[:2000]}"
    return done.stdout


def run_json(*arguments, codes=(0,)):
    return json.loads(run(*arguments, "--format", "json", codes=codes))


def in_own_folder(job):
    one_run, seed = job
    with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
        try:
            return collections.Counter({"runs": 1, **one_run(seed)})
        except AssertionError as failure:
            print(f"seed {seed}: {failure}", flush=True)
            subprocess.run("find . -maxdepth 1 -type f -exec tail -v -n +1 {} +", shell=True, check=False)
            return collections.Counter({"runs": 1, "failed": 1})


def run_seeds(one_run, wanted):
    """Calls `one_run` for each seed, and exits. `wanted` gives the share of the runs that each count must reach, so
    that the inputs do not become too simple."""
    first = int(sys.argv[3]) if len(sys.argv) > 3 else 0
    with multiprocessing.get_context("fork").Pool(2) as pool:
        jobs = [(one_run, seed) for seed in range(first, first + int(sys.argv[2]))]
        counts = sum(pool.imap(in_own_folder, jobs), collections.Counter())
    print(", ".join(f"{name}: {count}" for name, count in sorted(counts.items())))
    too_simple = any(counts[name] < share * counts["runs"] for name, share in wanted.items())
    sys.exit(1 if counts["failed"] or too_simple else 0)
