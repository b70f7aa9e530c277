"""release_cases.py SWARMPLAN [UNITTEST-OPTION...]: shows what a release of a converted stack does after an
interruption, from an older clone, and beside jobs and helpers. Run it with in_lab."""
import os
import pathlib
import re
import subprocess
import sys
import unittest.mock

import lab
from stack_case import IMAGE, REGISTRY, StackCase, main, on, service

sys.path.append(str(lab.ENGINES.parent))
from engine_api import engine  # noqa: E402

ONCE = {"restart_policy": {"condition": "none"}, "labels": {"swarmplan.once": "true"}}


class Releases(StackCase):
    source = "compose"

    def setUp(self):
        super().setUp()
        self.write(web=service())
        self.label_nodes()

    def test_interrupted_release_is_rolled_back(self):
        """If the second run sent the service again, Swarm would forget the update, and never roll it back."""
        def write(image):
            self.write(web=service(image, {"replicas": 2, "update_config": {"monitor": "20s", "delay": "20s"}}))

        write(IMAGE)
        self.deploy(0)
        write(REGISTRY.push("web:crash", "sleep 8; exit 1"))
        with subprocess.Popen(["swarmplan", "deploy"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as program:
            lab.wait_for("the update", lambda: lab.update_state(f"{self.stack}_web") == "updating")
            program.terminate()
        self.assertEqual(program.returncode, 1)
        self.deploy(1, says="it was rolled back")
        lab.wait_for("both tasks", lambda: len(self.tasks()) == 2)
        self.assert_runs(IMAGE)

    def test_older_clone(self):
        """The list names what goes back, without a value."""
        def write(key, password):
            pathlib.Path("key.txt").write_text(key)
            web = service(environment={"PASSWORD": "${PASSWORD}"}, secrets=["api_key"])
            self.write({"secrets": {"api_key": {"file": "key.txt"}}}, web=web)
            return {"PASSWORD": password}

        self.deploy(0, shell=write("key-one", "word-one"))
        self.deploy(0, shell=write("key-two", "word-two"))
        self.assertEqual(lab.inside(self.tasks()[0], "echo $PASSWORD; cat /run/secrets/api_key"), "word-two\nkey-two")
        output = self.deploy(0, "--check", shell=write("key-one", "word-one"))
        self.assertRegex(output, "~ web .*PASSWORD.*api_key")
        self.assertNotRegex(output, "(key|word)-(one|two)")

    def test_prune_keeps_the_secret_for_a_rollback(self):
        def secrets():
            return lab.docker("secret", "ls", "-q", "-f", f"label=com.docker.stack.namespace={self.stack}").split()

        self.write({"secrets": {"key": {"file": "key.txt"}}}, web=service(secrets=["key"]))
        for content in "one", "two", "three":
            pathlib.Path("key.txt").write_text(content)
            self.deploy(0)
        self.assertEqual(len(secrets()), 3)
        self.deploy(0, "--prune")
        self.assertEqual(len(secrets()), 2)
        lab.docker("service", "rollback", "--quiet", f"{self.stack}_web")
        self.assertEqual(lab.inside(self.tasks()[0], "cat /run/secrets/key"), "two")

    def test_scheduled_run_goes_on(self):
        name = f"{self.stack}_export"
        export = service(deploy={"replicas": 0, "restart_policy": {"condition": "none"},
                                 "labels": ["swarm.cronjob.enable=true", "swarm.cronjob.schedule=*/5 * * * *"]})
        self.write(web=service(), export=export)
        self.deploy(0)
        lab.docker("service", "update", "--detach", "--force", "--replicas", "1", name)  # as swarm-cronjob does
        lab.wait_for("the run", lambda: self.tasks("export"))
        before = self.tasks("export")
        self.expect(0, "swarmplan", "drift", "--live")
        self.write(web=service(environment=["A=1"]), export=export)
        self.assertNotIn("~ export", self.deploy(0))
        self.assertEqual(self.tasks("export"), before)

    def test_failed_job_is_not_retried(self):
        """Without a restart policy, Swarm starts a failed job again for ever."""
        if lab.has_old_client():
            self.skipTest("This client deploys no job.")
        name = f"{self.stack}_migrate"
        self.write(migrate={"image": IMAGE, "command": ["sh", "-c", "exit 4"], "deploy": {"mode": "replicated-job"}})
        for options in [], ["-c", "stack.yml", self.stack]:
            self.deploy(1, *options, says=r"non-zero exit \(4\)")
            if self.services():
                policy = self.spec_of("migrate")["TaskTemplate"]["RestartPolicy"]
                self.assertTrue(policy["Condition"] == "none" or policy["MaxAttempts"] > 0, policy)
                states = lab.docker("service", "ps", "--format", "{{.CurrentState}}", name).splitlines()
                self.assertEqual({state.split()[0] for state in states}, {"Failed"})
                lab.docker("service", "rm", name)

    def test_job_runs_if_it_is_named_changed_or_failed(self):
        def runs(code, *options):
            before = self.services()
            self.deploy(code, *options)
            self.assertEqual(len(lab.task_ids(f"{self.stack}_job")), 1)
            return self.services() != before

        self.write(job=service(deploy=ONCE, command=["sleep", "1"]))
        self.assertTrue(runs(0))
        self.assertFalse(runs(0))
        self.assertTrue(runs(0, self.stack))
        self.assertTrue(runs(0, f"{self.stack}_job"))
        self.write(job=service(deploy=ONCE, command=["sh", "-c", "exit 4"]))
        self.assertTrue(runs(1))
        self.assertTrue(runs(1))
        self.write(job=service(deploy=ONCE, command=["sleep", "1"]))
        self.assertTrue(runs(0, "-c", "stack.yml", self.stack))
        self.assertFalse(runs(0, "-c", "stack.yml", self.stack))

    def test_helpers_may_run_or_end(self):
        """Neither a name nor an image decides whether a service must finish."""
        image, mounts = REGISTRY.push("postgres:17"), ["data:/var/lib/postgresql/data"]
        self.write(**{
            "pages-init": service(restart="no"),
            "set-owner": service(image, on("a"), entrypoint=["sleep", "1"], restart="on-failure", volumes=mounts),
            "db": service(image, on("a"), restart="always", volumes=mounts)})
        for _ in range(2):
            self.deploy(0, "--timeout", "40")
        self.assertEqual([len(self.tasks(key)) for key in ("pages-init", "set-owner", "db")], [1, 0, 1])
        self.assertEqual(len(lab.task_ids(f"{self.stack}_set-owner")), 1)

    def test_version_that_crashes_every_45_seconds(self):
        """It outlasts the watch of its own deploy. The next deploy must end, and must not call it well."""
        self.write(web=service(REGISTRY.push("web:flaky", "sleep 45; exit 1")))
        self.deploy(0)
        lab.wait_for("two crashes", lambda: len(re.findall("non-zero exit", lab.docker(
            "service", "ps", "--no-trunc", f"{self.stack}_web"))) >= 2)
        self.deploy(1, says=r"non-zero exit \(1\)")

    def test_order_of_ports(self):
        """Clients sort ports differently, and Swarm replaces a task for another order."""
        ports = [{"target": 53, "published": 53, "protocol": each, "mode": "host"} for each in ("udp", "tcp")]
        self.write(web=service(ports=ports))
        self.deploy(0)
        for note, send in ("created", create_again), ("updated", update):
            before = self.tasks()
            with unittest.mock.patch.dict(os.environ, DOCKER_HOST="unix:///run/engines/m.sock"):
                stored = engine("GET", f"/services/{self.stack}_web")
                stored["Spec"]["EndpointSpec"]["Ports"].reverse()
                send(stored)
            lab.wait_for("the new task", lambda old=before: len(now := self.tasks()) == 1 and now != old)
            self.deploy(0, "--wait")
            before = self.tasks()
            self.write(web=service(ports=ports, deploy={"labels": {"note": note}}))
            self.deploy(0, says=r"\(no restart\)")
            self.assertEqual(self.tasks(), before, f"another client has {note} it")


def create_again(stored):
    engine("DELETE", f"/services/{stored['ID']}")
    lab.wait_for("the removal", lambda: stored["Spec"]["Name"] not in lab.containers())
    engine("POST", "/services/create", stored["Spec"])


def update(stored):
    """Swarm keeps the first order in the service's endpoint, and compares the tasks with that."""
    engine("POST", f"/services/{stored['ID']}/update?version={stored['Version']['Index']}", stored["Spec"])


if __name__ == "__main__":
    main()
