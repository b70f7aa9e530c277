"""upgrade.py SWARMPLAN RELEASE: deploys the plan that a release wrote with its own scripts, and then the same files
with this build. No task may restart, and no finished job may run again. Run it with in_lab, for 0.9.0 with three
managers. Every image is BusyBox."""
import os
import pathlib
import shutil
import sys

import lab

DATA = pathlib.Path(__file__).resolve().parents[2] / "data"
RELEASES = {  # the archive, which has `files` beside it, and the services that use TAG
    "0.7.0": ("releases/526428cc/plan.tar.gz", {"shop_web", "shop_worker", "edge_agent"}),
    "0.8.0": ("releases/14a2ae35/plan.tar.gz", {"shop_web", "shop_worker", "edge_agent"}),
    "0.9.0-plan": ("upgrades/0.9.0-plan.tar.gz", {"shop_web", "shop_worker"}),
    "0.9.0-deploy": ("upgrades/0.9.0-deploy.tar.gz", {"shop_web", "shop_worker"})}


def run(*words):
    code, output = lab.run(*words)
    print("$", *words, "\n" + output, flush=True)
    assert code == 0, code
    return output


def tasks():
    """Returns, by service, every task that the Swarm has had, and the containers that run."""
    running = lab.containers()
    return {name: {*lab.task_ids(name), *running.get(name, [])}
            for name in lab.docker("service", "ls", "--format", "{{.Name}}").split()}


def restarted_by(*command):
    before = tasks()
    run(*command)
    after = tasks()
    assert before.keys() == after.keys(), after.keys()
    return {name for name in after if after[name] != before[name]}


def unpack(archive):
    os.chdir(shutil.copytree(archive.parent / "files", lab.HOME / "repository"))
    run("tar", "-xf", archive)


def main():
    lab.install(sys.argv[1])
    archive, users_of_tag = RELEASES[sys.argv[2]]
    registry = lab.Registry()
    for name in ("web:1.0", "web:1.1", "postgres:17"):
        registry.push(name)
    unpack(DATA / archive)
    has_jobs = sys.argv[2].startswith("0.9.0")
    stacks = ["db", "shop", "wiki"] if has_jobs and lab.has_old_client() else []  # That client deploys no job.
    run("plan/labels.sh")
    run("plan/deploy.sh", *stacks)
    if stacks:
        spec = pathlib.Path("cluster.toml")
        spec.write_text(spec.read_text().replace('[stacks.schema]\ncompose = "schema.yml"\n', ""))
    assert users_of_tag < lab.containers().keys()

    with open("cluster.toml", "a", encoding="utf-8") as spec:
        spec.write(f'[cluster]\nswarm_id = "{lab.swarm_id()}"\n')
    assert not (restarted := restarted_by("swarmplan", "deploy")), restarted
    assert "~" not in run("swarmplan", "deploy", "--check")
    run("swarmplan", "drift", "cluster.toml", "--live")

    # A real change must show in the same comparison.
    values = pathlib.Path("production.env")
    values.write_text(values.read_text().replace("TAG=1.0", "TAG=1.1"))
    assert (restarted := restarted_by("swarmplan", "deploy")) == users_of_tag, restarted


main()
