"""upgrade.py SWARMPLAN RELEASE TASKS: deploys the plan that a release wrote with its own scripts, plans again with this
build, and deploys. No task may restart. Run it with in_lab. Every image is BusyBox."""
import os
import pathlib
import sys

import lab

TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(TESTS / "comparisons/compatibility"))
from observe import copy_of  # noqa: E402

PROGRAM = os.path.abspath(sys.argv[1])


def run(*words):
    code, output = lab.run(*words)
    print("$", *words, "\n" + output, flush=True)
    assert code == 0, code
    return output


def deploy():
    """Returns every task that the Swarm has had, and the containers that run."""
    run("plan/labels.sh")
    run("plan/deploy.sh")
    return set(lab.docker("service", "ps", "-q", *lab.docker("service", "ls", "-q").split()).split()), lab.containers()


def main():
    registry = lab.Registry()
    for name in ("web:1.0", "web:1.1", "postgres:17"):
        registry.push(name)
    with copy_of(TESTS / "data/releases" / sys.argv[2]) as folder:
        os.chdir(folder)
        before = deploy()
        assert len(before[0]) == int(sys.argv[3]), before
        run(PROGRAM, "plan")
        assert deploy() == before
        assert "no record" not in run("plan/deploy.sh", "--check")
        assert deploy() == before
        run(PROGRAM, "drift", "cluster.toml", "--live")

        # A real change must show in the same comparison.
        values = pathlib.Path("production.env")
        values.write_text(values.read_text().replace("TAG=1.0", "TAG=1.1"))
        run(PROGRAM, "plan")
        after = deploy()[1]
        kept = {name for name in after if after[name] == before[1][name]}
        assert kept == {"db_postgres"} | {name for name in after if name.startswith("wiki_")}, after


main()
