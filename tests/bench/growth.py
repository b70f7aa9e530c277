#!/usr/bin/python3
"""growth.py SWARMPLAN [--smoke] [WORD...]: measures what ten times the input costs, for each shape and each command.

The shapes are those of shapes.py. A cell has the ratio of processor times from the usual size to ten times that, and
from there to a hundred times. The aim is at most 15; * marks a miss. The second table has the seconds at the largest
size. With WORDs it measures the shapes and the commands that have one of them in their name.
"""
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

from shapes import SHAPES, Files

AIM = 15
SHORTEST = 0.01  # Below this number of seconds, the start of the process dominates the time.
COMMANDS = {
    "report": ["report"], "page": ["report", "--format", "html"], "lint": ["lint"], "suggest": ["suggest"],
    "maintain": ["maintain"], "max": ["simulate", "--max", "node"], "fail": ["simulate", "--fail", "w1"],
    "diagram": ["diagram"], "rebalance": ["rebalance"], "import": ["import"], "plan": ["plan"],
    "machines": ["machines"], "migrate": ["migrate"],
}


def arguments_of(command: str, files: Files) -> list[str]:
    inputs = [name for name in files if name not in ("places.csv", "compose.yml")]
    inputs = [f"--stack={name.removesuffix('.yml')}={name}" if name.startswith("stack-") else name for name in inputs]
    if command == "migrate":
        inputs.append(inputs[0])
    return [*COMMANDS[command], *inputs, *(["--places", "places.csv"] if "places.csv" in files else [])]


def run_once(command: list[str], folder: pathlib.Path) -> float | None:
    """Returns the processor time in seconds, or None if the command rejects the input."""
    shutil.rmtree(folder / "plan", ignore_errors=True)
    with subprocess.Popen(command, cwd=folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode not in (0, 1, 2):
        sys.exit(f"{' '.join(command)} ended with {process.returncode}")
    return None if process.returncode == 2 else usage.ru_utime + usage.ru_stime


def least_seconds(command: list[str], folder: pathlib.Path, runs: int) -> float | None:
    """Returns the shortest time. Only short runs are repeated, because other programs disturb them most."""
    least = run_once(command, folder)
    for _ in range(runs - 1):
        if least is not None and least < 0.3:
            least = min(least, run_once(command, folder) or least)
    return least


def measure(binary: str, shape: str, commands: list[str], smoke: bool) -> dict[str, list[float]]:
    """Returns, for each command, the seconds at each input size that the command accepts."""
    seconds: dict[str, list[float]] = {command: [] for command in commands}
    for step, factor in enumerate((1, 2) if smoke else (1, 10, 100)):
        with tempfile.TemporaryDirectory() as name:
            folder, files = pathlib.Path(name), SHAPES[shape](factor)
            for file, text in files.items():
                (folder / file).write_text(text, encoding="utf-8")
            for command in (each for each in commands if len(seconds[each]) == step):
                took = least_seconds([binary, *arguments_of(command, files)], folder, 1 if smoke else 3)
                if took is not None:
                    seconds[command].append(took)
    if "report" in seconds and not seconds["report"]:
        sys.exit(f"report refuses the shape {shape}")
    return seconds


def ratios_of(seconds: list[float]) -> str:
    ratios = [large / max(small, SHORTEST) for small, large in zip(seconds, seconds[1:])]
    return "/".join(f"{ratio:.0f}{'*' if round(ratio) > AIM else ''}" for ratio in ratios)


def print_row(title: str, cells: list[str]) -> None:
    print(f"{title:26}" + "".join(f"{cell:>10}" for cell in cells), flush=True)


def chosen(names: list[str], words: list[str]) -> list[str]:
    return [name for name in names if any(word in name for word in words)] or names


def main() -> None:
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    binary, smoke = os.path.abspath(sys.argv[1]), "--smoke" in sys.argv
    words = [word for word in sys.argv[2:] if word != "--smoke"]
    commands = chosen(list(COMMANDS), words)
    measured = {}
    print_row("growth", commands)
    for shape in chosen(list(SHAPES), words):
        measured[shape] = measure(binary, shape, commands, smoke)
        print_row(shape, [ratios_of(each) for each in measured[shape].values()])
    print_row("\nseconds at the largest size", commands)
    for shape, seconds in measured.items():
        print_row(shape, [f"{each[-1]:.2f}" if each else "" for each in seconds.values()])


if __name__ == "__main__":
    main()
