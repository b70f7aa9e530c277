"""Runs `plan`, and then deploy.sh against the stand-in in empty_swarm/."""
import contextlib
import dataclasses
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

import yaml

SWARMPLAN = os.path.abspath(sys.argv[1])
STAND_IN = pathlib.Path(__file__).resolve().parent / "empty_swarm"
LAYOUT = '[cluster]\nname = "shop"\n[fra]\n' + "".join(f"{zone} = {{ managers = 1, workers = 1 }}\n" for zone in "abc")
AT_DEPLOY = 'variables = "deploy"\n'
SUCCESS = "Every service runs what was deployed."


def write(name, content):
    path = pathlib.Path(name)
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(content if isinstance(content, bytes) else content.encode())


def read(name):
    return pathlib.Path(name).read_bytes().decode()


def run(words, shell=None, **options):
    """The command gets no variable of the test but PATH."""
    return subprocess.run(words, env={"PATH": os.environ["PATH"], "HOME": "/nonexistent", **(shell or {})},
                          capture_output=True, encoding="utf-8", errors="replace", check=False, **options)


def swarmplan(*words, code=0, **options):
    done = run([SWARMPLAN, *words], **options)
    assert done.returncode == code, f"{words}: {done.returncode}\n{done.stdout}{done.stderr}"
    return " ".join((done.stdout + done.stderr).split())


@dataclasses.dataclass
class Deploy:
    code: int
    output: str
    last_line: str
    environments: dict  # that Docker had, by stack
    stacks: dict  # as the real client read them


def deploy(*options, shell=None, services=("web",), client="", script="plan/deploy.sh"):
    with tempfile.TemporaryDirectory() as folder:
        done = run([script, *options], {"PATH": f"{STAND_IN}:{os.environ['PATH']}", "DEPLOYED": folder,
                                        "SERVICES": " ".join(services), "REAL_DOCKER": client, **(shell or {})})
        environments = {path.stem: dict(each.split("=", 1) for each in read(path).split("\0")[:-1])
                        for path in pathlib.Path(folder).glob("*.env")}
        stacks = {path.stem: yaml.safe_load(read(path)) for path in pathlib.Path(folder).glob("*.yml")}
    return Deploy(done.returncode, done.stdout + done.stderr, done.stdout.rstrip().rpartition("\n")[2], environments,
                  stacks)


class InProject(unittest.TestCase):
    def setUp(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))

    def project(self, more="", env="TAG=1.0\nDB_PASSWORD=first-secret\n", **keys):
        service = {"image": "web:${TAG:-latest}", "environment": ["DB_PASSWORD"], **keys}
        write("compose.yml", yaml.safe_dump({"services": {"web": service}}))
        write("prod.env", env)
        write("cluster.toml", LAYOUT + '[stack]\ncompose = "compose.yml"\nenv_file = "prod.env"\n' + more)

    def assert_deploys(self, *options, **keys):
        done = deploy(*options, **keys)
        self.assertEqual((done.code, done.last_line), (0, SUCCESS), done.output)
        return done.environments["shop"]

    def assert_refuses(self, words, *options, **keys):
        done = deploy(*options, **keys)
        self.assertEqual((done.code, done.environments), (1, {}), done.output)
        self.assertRegex(done.output, words)
        self.assertNotIn("-secret", done.output)

    def assert_names(self, words, *options, **keys):
        done = deploy(*options, **keys)
        self.assertEqual(done.code, 0, done.output)
        self.assertRegex(done.last_line, words)


def edit(name, old, new):
    assert old in read(name), old
    write(name, read(name).replace(old, new))


def plan_files():
    return {str(path.relative_to("plan")): read(path) for path in pathlib.Path("plan").rglob("*") if path.is_file()}


def planned_web():
    return yaml.safe_load(read("plan/stack.yml"))["services"]["web"]
