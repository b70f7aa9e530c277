"""desk_cases.py SWARMPLAN [UNITTEST-OPTION...]: shows what an operator sees of a deploy, on a terminal and elsewhere,
and that other commands agree with it. Run it with in_lab."""
import json
import os
import pathlib
import shutil
import unittest

import lab
from stack_case import IMAGE, REGISTRY, StackCase, main, on, service

QUESTION = "Continue? [y/N]"


class Terminal(StackCase):
    def at_terminal(self, code, *options, **keys):
        got, output = lab.run_on_terminal("swarmplan", "deploy", *options, **keys)
        self.assertEqual(got, code, output)
        return output

    def test_question(self):
        self.write(web=service(environment={"OLD": "1"}), extra=service())
        self.assertNotIn(QUESTION, self.at_terminal(0))
        before = self.tasks()
        self.write(web=service(environment={"NEW": "1"}))
        listed = json.loads(lab.run("sh", "-c", "swarmplan deploy --check --format json 2>/dev/null")[1])
        web = listed["services"][0]
        self.assertEqual((listed["kept"], web["added"], web["removed"], web["old_image"]),
                         ([f"{self.stack}_extra"], ["environment.NEW"], ["environment.OLD"], web["new_image"]))
        self.assertNotIn(QUESTION, self.at_terminal(0, "--check"))
        for typed in "n\n", "\n", "\x04":
            self.assertRegex(self.at_terminal(1, "--prune", typed=typed),
                             f"(?s)new variable NEW; removed variable OLD.*restarts {self.stack}_web, and removes")
        self.assertEqual((self.tasks(), len(self.services())), (before, 2))
        self.assertIn(QUESTION, self.at_terminal(0, "--prune", typed="y\n"))
        self.assertNotEqual(self.tasks(), before)
        for number, (options, shell) in enumerate(((["--yes"], {}), ([], {"CI": "true"}))):
            self.write(web=service(environment={"NEW": f"release {number}"}))
            self.assertNotIn(QUESTION, self.at_terminal(0, *options, shell=shell))

    def test_log_of_a_failed_release(self):
        policy = {"update_config": {"monitor": "5s", "failure_action": "rollback"}}

        def release(number):
            script = f"echo release {number} cannot reach $$DATABASE; exit 1"
            settings = {"environment": {"DATABASE": "very-private"}, "command": ["sh", "-c", script]}
            self.write(web=service(deploy=policy, **settings))

        self.write(web=service(deploy=policy))
        self.deploy(0)
        release(2)
        output = self.deploy(1, says="rolled back")
        self.assertNotIn("cannot reach", output)
        self.assertIn("release 2 cannot reach", lab.run("sh", "-c", output[output.index("docker service logs"):])[1])
        release(3)
        output = self.at_terminal(1, "--yes")
        self.assertIn("release 3 cannot reach ***masked***", output)
        self.assertNotRegex(output, "very-private|release 2")
        self.write(web=service(deploy=policy, environment={"FIXED": "1"}))
        self.assertNotIn("non-zero exit", self.deploy(0))


class Connection(StackCase):
    def test_client_with_its_own_tmp(self):
        folder = lab.HOME / "confined"
        folder.mkdir()
        inside = f"mount -t tmpfs own /tmp; exec {shutil.which('docker')} \"$@\""
        (folder / "docker").write_text(f"#!/bin/sh\nexec unshare -m sh -c '{inside}' - \"$@\"\n")
        (folder / "docker").chmod(0o755)
        os.chdir(folder)
        self.write(web=service())
        self.deploy(0, shell={"PATH": f"{folder}:{os.environ['PATH']}", "TMPDIR": ""})
        self.assertEqual(list(lab.HOME.glob("swarmplan.*")), [])

    def test_other_managers(self):
        self.write(web=service())
        for command in ["deploy"], ["drift", "--live"], ["report", "--live"]:
            self.expect(3, "swarmplan", *command, says="export DOCKER_HOST=ssh://deploy@m:23",
                        shell={"DOCKER_HOST": "ssh://deploy@192.168.77.2:23"})


class OtherCommands(StackCase):
    def service_drift(self):
        found = json.loads(lab.run("sh", "-c", "swarmplan drift --live --format json 2>/dev/null")[1])["differences"]
        return [each["what"] for each in found if each["kind"] == "service"]

    def test_drift_of_a_variable(self):
        self.write(web=service(environment={"DB_HOST": "db"}))
        self.deploy(0)
        self.assertEqual(self.service_drift(), [])
        lab.docker("service", "update", "--env-add", "DB_HOST=staging", f"{self.stack}_web")
        self.assertEqual(self.service_drift(), ["environment DB_HOST"])
        self.deploy(0)
        self.assertEqual(self.service_drift(), [])

    @unittest.skipIf(lab.has_old_client(), "this client has neither key")
    def test_recovered_stack(self):
        lab.docker("run", "--rm", "--network", "none", "-v", f"{self.stack}_data:/d", IMAGE, "busybox", "mkdir",
                   "/d/public", on="a")
        mount = {"type": "volume", "source": "data", "target": "/d", "volume": {"subpath": "public"}}
        check = {"test": "true", "interval": "1s", "start_period": "5s", "start_interval": "1s"}
        self.write(web=service(REGISTRY.push("share:1"), on("a"), volumes=[mount], healthcheck=check))
        self.deploy(0)
        written = self.expect(0, "swarmplan", "stack", "--from-live", self.stack, says="subpath: public")
        pathlib.Path("stack.yml").write_text(written)
        self.deploy(0, "--check", says="1 service is unchanged")


if __name__ == "__main__":
    main()
