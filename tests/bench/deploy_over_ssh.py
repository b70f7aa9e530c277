"""deploy_over_ssh.py SWARMPLAN: times an unchanged deploy against plain `docker stack deploy -d`, in turns. Run it with
tests/engines/operation/in_lab."""
import os
import pathlib
import statistics
import sys
import time

import yaml

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "engines/operation"))
import lab  # noqa: E402

RUNS = 9
SIZES = (3, 3, 1.25), (50, 10, 0.5)  # services, images, and the highest ratio that meets the goal


def timed(*words):
    began = time.perf_counter()
    code, output = lab.run(*words)
    assert code == 0, output
    return time.perf_counter() - began


def measure(count, images, goal):
    stack = f"of{count}"
    services = {f"s{number}": {"image": images[number % len(images)]} for number in range(count)}
    pathlib.Path("stack.yml").write_text(yaml.safe_dump({"version": "3.8", "services": services}))
    pathlib.Path("cluster.toml").write_text(f'stacks.{stack}.files = "stack.yml"\n{lab.layout()}')
    timed("swarmplan", "deploy")
    detach = [] if lab.has_old_client() else ["-d"]  # Client 20.10 never waits.
    commands = [["docker", "stack", "deploy", *detach, "-c", "stack.yml", stack],
                ["swarmplan", "deploy", "-c", "stack.yml", stack], ["swarmplan", "deploy"]]
    plain, *ours = zip(*([timed(*words) for words in commands] for _ in range(RUNS)))
    print(f"unchanged deploy over ssh of {count} services with {len(images)} images; "
          f"docker stack deploy: {statistics.median(plain):.2f} s")
    for what, seconds in zip(("-c", "with a spec"), ours):
        ratio = statistics.median(own / other for own, other in zip(seconds, plain))
        print(f"  swarmplan deploy {what}: {statistics.median(seconds):.2f} s, {ratio:.2f} times as long "
              f"(goal: at most {goal})", flush=True)


def main():
    lab.install(sys.argv[1])
    registry = lab.Registry()
    os.chdir(lab.HOME)
    for count, images, goal in SIZES:
        measure(count, [registry.push(f"app{count}-{number}:1") for number in range(images)], goal)


if __name__ == "__main__":
    main()
