"""Runs `swarmplan deploy` with the real Docker client against the mock in support/mock_engine."""
import contextlib
import dataclasses
import os
import pathlib
import shlex
import subprocess
import sys
import tempfile
import unittest

import yaml

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from mock_engine import MockSwarm, Node  # noqa: E402

SWARMPLAN = os.path.abspath(sys.argv[1])
LAYOUT = '[cluster]\nname = "shop"\n[fra]\n' + "".join(f"{zone} = {{ managers = 1, workers = 1 }}\n" for zone in "abc")
AT_DEPLOY = 'variables = "deploy"\n'


def write(name, content):
    path = pathlib.Path(name)
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(content if isinstance(content, bytes) else content.encode())


def read(name):
    return pathlib.Path(name).read_bytes().decode()


def run(words, shell=None, **options):
    """The command gets no variable of the test but PATH, and reaches no engine unless `shell` names one."""
    own = {"PATH": os.environ["PATH"], "HOME": "/nonexistent", "DOCKER_HOST": "unix:///nonexistent"}
    return subprocess.run(words, env={**own, **(shell or {})}, capture_output=True, encoding="utf-8", errors="replace",
                          check=False, **options)


def swarmplan(*words, code=0, **options):
    done = run([SWARMPLAN, *words], **options)
    assert done.returncode == code, f"{words}: {done.returncode}\n{done.stdout}{done.stderr}"
    return " ".join((done.stdout + done.stderr).split())


def empty_swarm():
    return MockSwarm([Node("fra-a-worker-1", {"region": "fra", "zone": "fra.a", "role": "worker"})])


@dataclasses.dataclass
class Service:
    """The parts of a service in the Swarm that variables can set."""
    image: str  # without its digest
    command: list
    environment: dict
    ports: list  # pairs of the published port and the target
    spec: dict

    @classmethod
    def of(cls, spec):
        container = spec["TaskTemplate"]["ContainerSpec"]
        ports = spec["EndpointSpec"].get("Ports", [])
        return cls(container["Image"].partition("@")[0], container.get("Args"),
                   dict(each.split("=", 1) for each in container.get("Env", []) if "=" in each),
                   sorted((port["PublishedPort"], port["TargetPort"]) for port in ports), spec)


@dataclasses.dataclass
class Deploy:
    code: int
    stdout: str
    output: str  # stdout, and then stderr
    writes: list  # of this run
    services: dict  # that the Swarm has afterwards, by their names


def deploy(*options, shell=None, script=None, swarm=None, **keys):
    """Runs `swarmplan deploy`, or a script of a plan. Without `swarm`, it gets an empty one of its own. `keys` are
    those of subprocess.run, such as `input`."""
    with contextlib.nullcontext(swarm) if swarm else empty_swarm() as swarm:
        earlier = len(swarm.writes)
        if script:
            swarm.add_program("swarmplan", f'exec {shlex.quote(SWARMPLAN)} "$@"')
        command = [script] if script else [SWARMPLAN, "deploy"]
        done = run([*command, *options], {**swarm.environment, **(shell or {})}, **keys)
        services = {name: Service.of(each["Spec"]) for name, each in swarm.services().items()}
        return Deploy(done.returncode, done.stdout, done.stdout + done.stderr, swarm.writes[earlier:], services)


def without_client(test):
    """Marks a test that does not run Docker's client, and so belongs to the quick tier."""
    test.is_without_client = True
    return test


def main():
    """After SWARMPLAN come the arguments of unittest, or --with-client or --without-client to run only such tests."""
    class Loader(unittest.TestLoader):
        def getTestCaseNames(self, case):
            return [name for name in super().getTestCaseNames(case)
                    if hasattr(getattr(case, name), "is_without_client") == (sys.argv[2] == "--without-client")]

    if sys.argv[2:3] in (["--with-client"], ["--without-client"]):
        unittest.main(argv=sys.argv[:1] + sys.argv[3:], testLoader=Loader())
    else:
        unittest.main(argv=sys.argv[:1] + sys.argv[2:])


class InProject(unittest.TestCase):
    def setUp(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))

    def project(self, more="", env="TAG=1.0\nDB_PASSWORD=first-secret\n", **keys):
        service = {"image": "web:${TAG:-latest}", "environment": ["DB_PASSWORD"], **keys}
        write("compose.yml", yaml.safe_dump({"services": {"web": service}}))
        write("prod.env", env)
        write("cluster.toml", LAYOUT + '[stack]\ncompose = "compose.yml"\nenv_file = "prod.env"\n' + more)

    def assert_deploys(self, *options, **keys):
        """Returns the service web of the stack shop."""
        done = deploy(*options, **keys)
        self.assertEqual(done.code, 0, done.output)
        return done.services["shop_web"]

    def assert_refuses(self, words, *options, **keys):
        done = deploy(*options, **keys)
        self.assertEqual((done.code, done.writes), (1, []), done.output)
        self.assertRegex(done.output, words)
        self.assertNotIn("-secret", done.output)


def edit(name, old, new):
    assert old in read(name), old
    write(name, read(name).replace(old, new))


def plan_files():
    return {str(path.relative_to("plan")): read(path) for path in pathlib.Path("plan").rglob("*") if path.is_file()}


def planned_web():
    return yaml.safe_load(read("plan/stack.yml"))["services"]["web"]
