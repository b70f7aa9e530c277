"""unchanged_deploy.py SWARMPLAN: prints the processor time of deploy.sh and its Docker client for stacks that run as
they were deployed. The Swarm is a mock, whose own time does not count."""
import contextlib
import pathlib
import resource
import sys
import tempfile

import yaml

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "comparisons/deploy"))
from deploy_runs import AT_DEPLOY, LAYOUT, deploy, empty_swarm, swarmplan, write  # noqa: E402


def seconds_of_second_deploy(content, files):
    with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder), empty_swarm() as swarm:
        for name, text in {**files, "compose.yml": yaml.safe_dump(content)}.items():
            write(name, text)
        write("cluster.toml", f'{LAYOUT}[stack]\ncompose = "compose.yml"\n{AT_DEPLOY}')
        swarmplan("plan")
        for _ in range(2):
            before = resource.getrusage(resource.RUSAGE_CHILDREN)
            done = deploy(swarm=swarm)
            after = resource.getrusage(resource.RUSAGE_CHILDREN)
            assert done.code == 0, done.output
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def with_services(count):
    services = {f"s{number}": {"image": f"app{number}:${{TAG:-1}}", "deploy": {"replicas": 2},
                               "environment": {f"V{each}": f"${{V{each}:-x}}" for each in range(5)}}
                for number in range(count)}
    return seconds_of_second_deploy({"services": services}, {})


def with_configs(size):
    files = {f"board{number}": str(number) * size for number in range(10)}
    return seconds_of_second_deploy({"services": {"web": {"image": "web:1", "configs": list(files)}},
                                     "configs": {name: {"file": name} for name in files}}, files)


def main():
    few, many = with_services(20), with_services(200)
    print(f"unchanged deploy of 20 and 200 services: {few:.2f} s and {many:.2f} s of processor time")
    print(f"  {many / few:.1f} times as long (goal: at most 10)")
    small, large = with_configs(200), with_configs(200_000)
    print(f"unchanged deploy with 2 kB and 2 MB of configs: {small:.2f} s and {large:.2f} s (goal: less than 1 s)")
    print(f"  {large / small:.1f} times as long")


if __name__ == "__main__":
    main()
