#!/usr/bin/python3
"""suggest_against_cbc.py SWARMPLAN [--check]: compares `suggest` with `plan` and the CBC solver, for 24 zones with
providers across them.

CBC gets the same problem as an integer program: the fewest fatal domains, then the fewest levels that get worse, the
fewest changes, and the fewest managers. Both must find the same four numbers.
--check compares them on 30 layouts and prints no times.
"""
import json
import pathlib
import random
import shutil
import statistics
import subprocess
import sys
import tempfile
import time

ZONES = 24
SKIPPED = 77


def layout(seed):
    """Returns the managers of each zone, and the zones of each failure domain."""
    chance = random.Random(seed)
    groups, providers = chance.choice((2, 3)), chance.choice((2, 3, 4))
    zones = [f"g{i // 3 % groups}.r{i // 3}.z{i}" for i in range(ZONES)]
    managers = dict.fromkeys(zones, 0)
    for zone in chance.choices(chance.sample(zones, 3), k=chance.choice((3, 5, 7, 12))):
        managers[zone] += 1
    domains = {}
    for zone in zones:
        parts = zone.split(".")
        for name in (parts[0], ".".join(parts[:2]), zone, f"provider.p{chance.randrange(providers)}"):
            domains.setdefault(name, []).append(zone)
    return managers, domains


def spec_of(managers, domains):
    tables = [f"[{zone}]\nmanagers = {count}\nworkers = 4" for zone, count in sorted(managers.items())]
    declared = [f"{name} = {json.dumps(zones)}" for name, zones in domains.items() if name.startswith("provider.")]
    return "\n".join([*tables, "[domains]", *declared, ""])


def program_of(managers, domains):
    """Returns the integer program in the LP format. There are 2 t + 1 managers; a domain with more than t of them is
    fatal."""
    number = {zone: i for i, zone in enumerate(managers)}
    costs = [f"10000 f{i}" for i in range(len(domains))] + [f"10 c{i}" for i in number.values()] + ["t"]
    rows = [" + ".join(f"x{i}" for i in number.values()) + " - 2 t = 1"]
    rows += [" + ".join(f"x{number[zone]}" for zone in zones) + f" - t - 4 f{i} <= 0"
             for i, zones in enumerate(domains.values())]
    for zone, i in number.items():
        rows += [f"c{i} - x{i} >= {-managers[zone]}", f"c{i} + x{i} >= {managers[zone]}"]
    today, worse = sum(managers.values()), []
    # Any k domains have at most k * m managers plus the sum of what each has beyond m. The solver picks the best m.
    for depth in range(3):
        level = [zones for name, zones in domains.items() if name.count(".") == depth and name[0] == "g"]
        heaviest = sorted((sum(managers[zone] for zone in zones) for zones in level), reverse=True)
        if kept := sum(2 * sum(heaviest[:count]) < today for count in (1, 2)):
            worse.append(f"w{depth}")
            rows += [" + ".join(f"x{number[zone]}" for zone in zones) + f" - m{depth} - e{depth}_{i} <= 0"
                     for i, zones in enumerate(level)]
            beyond = " + ".join(f"e{depth}_{i}" for i in range(len(level)))
            rows.append(f"{beyond} + {kept} m{depth} - t - 7 w{depth} <= 0")
    costs += [f"1000 {name}" for name in worse]
    least = max(1, min(3, (sum(managers.values()) - 1) // 2))
    return "\n".join(["Minimize", " + ".join(costs), "Subject To", *rows, "Bounds", f"{least} <= t <= 3", "General",
                      *(f"x{i}" for i in number.values()), "t", "Binary", *(f"f{i}" for i in range(len(domains))),
                      *worse, "End", ""])


def timed(command):
    start = time.perf_counter()
    output = subprocess.run(command, capture_output=True, text=True, check=True).stdout
    return time.perf_counter() - start, output


def compare(binary, folder, seed):
    """Returns the seconds of suggest, plan and CBC."""
    managers, domains = layout(seed)
    spec, program, solution = folder / "spec.toml", folder / "problem.lp", folder / "solution"
    spec.write_text(spec_of(managers, domains))
    program.write_text(program_of(managers, domains))
    answer = json.loads(timed([binary, "suggest", spec, "--format", "json"])[1])
    best = answer["best"]
    ours = 10000 * len(best["fatal"]) + 1000 * len(best["worse"]) + 10 * best["changes"]
    ours += sum(best["managers"].values()) // 2
    cbc = timed(["cbc", program, "solve", "solution", solution])[0]
    first_line = solution.read_text().splitlines()[0]
    if not answer["optimal"] or not first_line.startswith("Optimal") or round(float(first_line.split()[-1])) != ours:
        sys.exit(f"seed {seed}: suggest finds {ours}, and CBC says: {first_line}")
    if "--check" in sys.argv:
        return None
    return timed([binary, "suggest", spec])[0], timed([binary, "plan", spec, "-o", folder / f"plan{seed}"])[0], cbc


def main():
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    if not shutil.which("cbc"):
        print("cbc is not installed (Debian: coinor-cbc)")
        sys.exit(SKIPPED)
    with tempfile.TemporaryDirectory() as name:
        samples = [compare(sys.argv[1], pathlib.Path(name), seed) for seed in range(30)]
    print(f"suggest and CBC find the same optimum for {len(samples)} layouts of {ZONES} zones")
    if "--check" not in sys.argv:
        to_plan = [ours / plan for ours, plan, _ in samples]
        to_cbc = [cbc / ours for ours, _, cbc in samples]
        print(f"  suggest takes {statistics.median(to_plan):.1f} times as long as plan, at most {max(to_plan):.1f}")
        print(f"  CBC takes {statistics.median(to_cbc):.1f} times as long as suggest, at least {min(to_cbc):.1f}")


if __name__ == "__main__":
    main()
