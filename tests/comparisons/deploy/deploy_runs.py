"""Runs `plan`, and then deploy.sh against the stand-in in empty_swarm/."""
import dataclasses
import os
import pathlib
import subprocess
import sys
import tempfile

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
