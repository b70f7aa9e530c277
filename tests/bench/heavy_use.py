#!/usr/bin/python3
"""heavy_use.py SWARMPLAN [--smoke]: measures ratios of wall time, and prints each beside its aim; * marks a miss.

The two commands of a row run in turn, so that a busy moment hits both. A figure is the median after a warm-up.
"""
import os
import pathlib
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from typing import NamedTuple

from shapes import Files, databases_with_clients, pinned_stores, team_services, usual_stack


class Run(NamedTuple):
    command: list[str]
    files: Files


def write(files: Files, folder: pathlib.Path) -> None:
    for name, text in files.items():
        (folder / name).write_text(text, encoding="utf-8")


def seconds_of(run: Run) -> float:
    with tempfile.TemporaryDirectory() as folder:
        write(run.files, pathlib.Path(folder))
        start = time.perf_counter()
        done = subprocess.run(run.command, cwd=folder, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True,
                              env={**os.environ, "PW": "made-up"})
        seconds = time.perf_counter() - start
    verdicts = (0,) if run.command[0] == "docker" else (0, 1)
    if done.returncode not in verdicts:
        sys.exit(f"{' '.join(run.command)} ended with {done.returncode}: {done.stderr}")
    return seconds


def print_ratio(title: str, runs: tuple[Run, Run], times: int, least: float = 0, most: float = float("inf")) -> None:
    """Prints how many times as long the first run takes as the second."""
    pairs = [(seconds_of(runs[0]), seconds_of(runs[1])) for _ in range(times + 1)][1:]
    first, second = (statistics.median(column) for column in zip(*pairs))
    ratio = statistics.median(a / b for a, b in pairs)
    aim = f"at least {least}" if least else f"at most {most}"
    print(f"{title:66} {first:7.4f} s / {second:.4f} s = {ratio:4.1f}{' ' if least <= ratio <= most else '*'} ({aim})",
          flush=True)


def stack_with_recipes(binary: str, count: int) -> str:
    """Returns the stack file after `report --fix` has replaced `count` stores with their recipes."""
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        write(pinned_stores(count), folder)
        subprocess.run([binary, "report", "--fix"], cwd=folder, capture_output=True)
        if len(list(folder.glob("recipes/*"))) != count:
            sys.exit(f"report --fix did not write {count} recipes")
        return subprocess.run([binary, "stack"], cwd=folder, capture_output=True, text=True, check=True).stdout


def has_stack_config() -> bool:
    if not shutil.which("docker"):
        return False
    probe = subprocess.run(["docker", "stack", "config", "-c", "-"], input=usual_stack(1), text=True,
                           capture_output=True)
    return probe.returncode == 0


def print_lint(binary: str, times: int) -> None:
    stacks = (("200 services", usual_stack(200), 10), ("61 services with 8 recipes", stack_with_recipes(binary, 8), 5))
    for what, stack, aim in stacks:
        files = {"stack.yml": stack}
        ours = Run([binary, "lint", "stack.yml"], files)
        if has_stack_config():
            theirs = Run(["docker", "stack", "config", "-c", "stack.yml"], files)
            print_ratio(f"docker stack config / lint, {what}", (theirs, ours), times, least=aim)
        else:
            print(f"lint, {what}: {seconds_of(ours):.4f} s; no docker client here has stack config")


def print_fix(binary: str, smoke: bool) -> None:
    """If the nodes have no room for some recipes, the command bisects its edits, and judges the project more often."""
    for room, memory in (("all", "64GiB"), ("some", "16GiB"), ("few", "8GiB")):
        many, few = (Run([binary, "report", "cluster.toml", "--fix"], databases_with_clients(count, False, memory))
                     for count in ((2, 1) if smoke else (40, 4)))
        print_ratio(f"report --fix, 40 / 4 PostgreSQL with four users, room for {room}", (many, few), 1 if smoke else 5,
                    most=12)


def main() -> None:
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    binary, smoke = os.path.abspath(sys.argv[1]), "--smoke" in sys.argv
    print_lint(binary, 1 if smoke else 20)
    print_fix(binary, smoke)
    simulate, report = (Run([binary, command], team_services(40)) for command in ("simulate", "report"))
    print_ratio("simulate / report, 40 services", (simulate, report), 1 if smoke else 20, most=4)


if __name__ == "__main__":
    main()
