"""The base of the tests that deploy one stack each in the lab. The first argument of such a test is the program."""
import contextlib
import json
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

import yaml

import lab

lab.install(sys.argv[1])
REGISTRY = lab.Registry()
IMAGE = REGISTRY.push("web:latest")
REFUSED = "nothing was changed"
VERSION = "3.8" if lab.has_old_client() else "3.13"


def service(image=IMAGE, deploy=None, **keys):
    quick = {"update_config": {"monitor": "1s", "delay": "0s"}}
    return {"image": image, "stop_grace_period": "1s", "deploy": {**quick, **(deploy or {})}, **keys}


def on(node):
    return {"placement": {"constraints": [f"node.hostname == {node}"]}}


class StackCase(unittest.TestCase):
    source = "files"  # With "compose", the stack is converted.

    def setUp(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))
        self.stack, self.swarm_id = self._testMethodName[5:25].strip("_"), lab.swarm_id()
        self.addCleanup(lab.remove_stack, self.stack)

    def write(self, top=None, **services):
        """Writes the stack and its spec. `top` has the keys beside `services`."""
        content = {"version": VERSION, "services": services, "volumes": {"data": {}}, **(top or {})}
        pathlib.Path("stack.yml").write_text(yaml.safe_dump(content))
        lines = [f'stacks.{self.stack}.{self.source} = "stack.yml"', lab.layout()]
        if self.swarm_id:
            lines.insert(0, f'cluster.swarm_id = "{self.swarm_id}"')
        pathlib.Path("cluster.toml").write_text("\n".join(lines))

    def label_nodes(self):
        self.expect(0, "swarmplan", "plan")
        self.expect(0, "plan/labels.sh")

    def expect(self, code, *words, says="", shell=None):
        got, output = lab.run(*words, shell=shell)
        self.assertEqual(got, code, output)
        self.assertRegex(output, says or ".")
        return output

    def deploy(self, code, *options, **keys):
        return self.expect(code, "swarmplan", "deploy", *options, **keys)

    def deploy_as_json(self, *options):
        """Returns the entries of the services by their keys in the stack."""
        done = subprocess.run(["swarmplan", "deploy", "--format", "json", *options], capture_output=True, text=True,
                              check=False)
        self.assertEqual(done.returncode, 0, done.stderr + done.stdout)
        return {each["name"].removeprefix(f"{self.stack}_"): each for each in json.loads(done.stdout)["services"]}

    def deploy_with_docker(self):
        self.expect(0, "docker", "stack", "deploy", "-c", "stack.yml", self.stack)

    def tasks(self, key="web"):
        return sorted(lab.containers().get(f"{self.stack}_{key}", []))

    def spec_of(self, key="web"):
        return json.loads(lab.docker("service", "inspect", "--format", "{{json .Spec}}", f"{self.stack}_{key}"))

    def services(self):
        return lab.docker("service", "ls", "-q", "-f", f"label=com.docker.stack.namespace={self.stack}").split()

    def assert_runs(self, image, key="web"):
        self.assertEqual({lab.inside(task, "cat /version") for task in self.tasks(key)}, {REGISTRY.versions[image]})

    def follow(self, output, command):
        self.expect(0, "sh", "-c", re.search(f"^    ({command}.*)", output, re.MULTILINE)[1])


def main():
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]])
