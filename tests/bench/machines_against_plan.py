#!/usr/bin/python3
"""machines_against_plan.py SWARMPLAN [--smoke]: times each format of `machines` for 100,000 machines, relative to
`plan`."""
import pathlib
import statistics
import subprocess
import sys
import tempfile
import time


def seconds(command, runs):
    times = []
    for _ in range(runs):
        start = time.perf_counter()
        subprocess.run(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=True)
        times.append(time.perf_counter() - start)
    return statistics.median(times)


def main():
    binary, smoke = sys.argv[1], "--smoke" in sys.argv
    machines, runs = (1000, 1) if smoke else (100000, 5)
    with tempfile.TemporaryDirectory() as folder:
        spec = pathlib.Path(folder, "cluster.toml")
        zones = "".join(f"{zone} = {{ managers = 1, workers = {machines // 5 - 1} }}\n" for zone in "abcde")
        spec.write_text(f'[eu]\n{zones}[domains.provider]\none = ["eu.a", "eu.b"]\n')
        plan = seconds([binary, "plan", spec, "-o", pathlib.Path(folder, "plan")], runs)
        print(f"machines for {machines} machines, as a share of the time of plan")
        for form in ("text", "csv", "tfvars", "cloud-init"):
            print(f"  {form}: {seconds([binary, 'machines', spec, '--format', form], runs) / plan:.2f}")


main()
