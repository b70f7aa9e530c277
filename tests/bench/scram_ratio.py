#!/usr/bin/env python3
"""Milliseconds of `swarmplan report` and of SCRAM on the same layout, as whole processes in one run, and their ratio.

scram_ratio.py SWARMPLAN [--long]. SCRAM is a general tool: its time includes its
start (also shown) and the list of all cut sets, which it always makes. --long: 21 managers too, up to 60 s.
"""

import os
import shutil
import subprocess
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../comparisons/chance"))
from scram_models import Model, nested, run_scram  # noqa: E402

LAYOUTS = {"9": (3, 3, 1), "12": (3, 2, 2), "15": (5, 3, 1), "21": (7, 3, 1)}


def report_seconds(program, regions, zones, managers):
    """The whole process on the same layout; the quickest of five runs."""
    spec = "[availability]\nregion = { p = 0.0005 }\nzone = { p = 0.001 }\nnode = { p = 0.01 }\n" + "".join(
        f"[r{region}.z{zone}]\nmanagers = {managers}\n" for region in range(regions) for zone in range(zones))
    times = []
    for _ in range(5):
        start = time.perf_counter()
        subprocess.run([program, "report", "-", "--format", "json"], input=spec.encode(), stdout=subprocess.DEVNULL, check=True)
        times.append(time.perf_counter() - start)
    return min(times)


def main():
    long = "--long" in sys.argv[1:]
    paths = [argument for argument in sys.argv[1:] if argument != "--long"]
    if len(paths) != 1:
        sys.exit("usage: scram_ratio.py SWARMPLAN [--long]")
    if not shutil.which("scram"):
        print("NOT RUN: scram is not installed (apt-get install scram)")
        sys.exit(77)
    _, start = min((run_scram(Model("one", [0.5], []), 10) for _ in range(3)), key=lambda result: result[1])
    print(f"scram starts in {start * 1000:.0f} ms")
    print(f"{'managers':>8} {'scram ms':>10} {'report ms':>10} {'ratio':>10}")
    for managers, layout in LAYOUTS.items():
        if managers == "21" and not long:
            continue
        probability, seconds = run_scram(nested(*layout), 60)
        whole = report_seconds(paths[0], *layout)
        more = "" if probability else ">"
        print(f"{managers:>8} {more + f'{seconds * 1000:.0f}':>10} "
              f"{whole * 1000:10.1f} "
              f"{more + f'{seconds / whole:.0f}':>10}")


if __name__ == "__main__":
    main()
