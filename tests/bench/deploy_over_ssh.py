"""deploy_over_ssh.py SWARMPLAN: times an unchanged deploy of 3 stacks with 12 services against the three plain
commands. Run it with tests/engines/operation/in_lab."""
import os
import pathlib
import statistics
import sys
import time

import yaml

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "engines/operation"))
import lab  # noqa: E402

STACKS = "shop", "blog", "wiki"
RUNS = 7


def timed(*commands):
    """Returns the seconds and the logins."""
    logins, began = lab.logins(), time.perf_counter()
    for words in commands:
        code, output = lab.run(*words)
        assert code == 0, output
    return time.perf_counter() - began, lab.logins() - logins


def main():
    program, registry = os.path.abspath(sys.argv[1]), lab.Registry()
    os.chdir(lab.HOME)
    images = [registry.push(f"app{number}:1") for number in range(6)]
    spec = [f'stacks.{stack}.files = "{stack}.yml"' for stack in STACKS]
    pathlib.Path("cluster.toml").write_text("\n".join([*spec, "fra.a = { managers = 1, workers = 3 }\n"]))
    for number, stack in enumerate(STACKS):
        services = {f"s{key}": {"image": images[2 * number + key % 2]} for key in range(4)}
        pathlib.Path(f"{stack}.yml").write_text(yaml.safe_dump({"version": "3.8", "services": services}))
    timed([program, "plan"], ["plan/deploy.sh"])
    plain = [["docker", "stack", "deploy", "-c", f"{stack}.yml", stack] for stack in STACKS]
    pairs = [(timed(["plan/deploy.sh"]), timed(*plain)) for _ in range(RUNS)]
    for what, runs in zip(("deploy.sh", "docker stack deploy"), zip(*pairs)):
        seconds = statistics.median(each for each, _ in runs)
        print(f"{what}, 3 unchanged stacks over ssh: {seconds:.2f} s; logins: {runs[-1][1]}")
    ratio = statistics.median(ours[0] / theirs[0] for ours, theirs in pairs)
    print(f"  {ratio:.1f} times as long (goal: at most 1)")


if __name__ == "__main__":
    main()
