"""mock_behaviour.py: checks, through the real client, the rules of Swarm that the other tests expect of the mock."""
import json
import pathlib
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from mock_engine import MockSwarm, Node  # noqa: E402

PRIVATE = "registry.example/web:1"


class OnMock(unittest.TestCase):
    def setUp(self):
        self.swarm = self.enterContext(MockSwarm([Node("n1"), Node("n2", {"db": "true"}), Node("n3", role="worker")]))
        self.docker = self.swarm.docker

    def deploy(self, image="web:1", *options, code=0, keys=None, **deploy):
        web = {"image": image, "deploy": deploy, **(keys or {})}
        return self.swarm.deploy("shop", {"web": web}, *options, code=code)

    def running(self):
        return self.swarm.running()["shop_web"]

    def images(self):
        return sorted(task.image.partition("@")[0] for task in self.running())

    def inspect(self):
        return json.loads(self.docker("service", "inspect", "shop_web"))[0]


class Objects(OnMock):
    def test_configs_and_secrets(self):
        file = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / "file"
        for kind in "config", "secret":
            self.docker(kind, "create", "--label", "a=b", "n" * 64, "-", input="one")
            self.assertIn("already exists", self.docker(kind, "create", "n" * 64, "-", input="one", code=1))
            self.assertIn("only 64", self.docker(kind, "create", "n" * 65, "-", input="one", code=1))
            self.assertEqual("Data" in self.docker(kind, "inspect", "n" * 64), kind == "config")
            for condition, count in ("label=a=b", 1), ("label=a", 1), ("label=a=c", 0), ("name=nn", 1), ("name=x", 0):
                self.assertEqual(len(self.docker(kind, "ls", "--quiet", "--filter", condition).split()), count)
            stack = {"services": {"web": {"image": "web:1", kind + "s": ["a"]}}, kind + "s": {"a": {"file": str(file)}}}
            file.write_text("one")
            self.swarm.deploy("shop", **stack)
            self.swarm.deploy("shop", **stack)
            file.write_text("two")
            self.assertIn("only updates to Labels are allowed", self.swarm.deploy("shop", **stack, code=1))
            self.assertIn("in use", self.docker(kind, "rm", "shop_a", code=1))
            self.assertEqual(self.swarm.data(kind, "shop_a"), b"one")
            self.docker("stack", "rm", "shop")
            self.assertEqual((self.swarm.services(), list(self.swarm.objects(kind))), ({}, ["n" * 64]))

    def test_networks(self):
        create = ("network", "create", "--driver=overlay", "--internal", "--opt=encrypted", "--subnet=10.9.0.0/24", "a")
        self.docker(*create)
        self.assertIn("already exists", self.docker(*create, code=1))
        network = json.loads(self.docker("network", "inspect", "a"))[0]
        self.assertEqual((network["Internal"], network["Attachable"], network["IPAM"]["Config"][0]["Subnet"]),
                         (True, False, "10.9.0.0/24"))
        self.assertIn("encrypted", network["Options"])

    def test_writes_are_logged_and_can_be_refused(self):
        self.deploy()
        self.assertEqual(self.swarm.writes, [("create", "network", "shop_default"), ("create", "service", "shop_web")])
        self.swarm.writes.clear()
        self.assertIn("1/1", self.docker("service", "ls"))
        task = self.docker("service", "ps", "--quiet", "shop_web").strip()
        self.assertEqual(self.docker("inspect", "--type", "task", "--format", "{{.Status.State}}", task), "running\n")
        self.assertEqual(self.swarm.writes, [])
        self.swarm.refuse("create", "config", "no room")
        self.assertIn("no room", self.docker("config", "create", "a", "-", input="a", code=1))

    def test_an_unknown_request_fails_the_test(self):
        with self.assertRaisesRegex(NotImplementedError, "/volumes"), MockSwarm([Node("n1")]) as swarm:
            swarm.docker("volume", "ls", code=1)


class Services(OnMock):
    def test_defaults_are_shown_only_in_the_current_spec(self):
        self.deploy()
        self.deploy()
        service = self.inspect()
        self.assertEqual(service["Spec"]["UpdateConfig"]["Monitor"], 5 * 10 ** 9)
        self.assertNotIn("UpdateConfig", service["PreviousSpec"])
        self.assertNotIn("UpdateStatus", service)

    def test_modes_and_ports(self):
        self.deploy(keys={"ports": ["80:80", "90"]})
        self.assertEqual({port["PublishedPort"] for port in self.inspect()["Endpoint"]["Ports"]}, {80, 30000})
        self.assertIn("mode change is not allowed", self.deploy(mode="global", code=1))
        self.assertIn("already in use", self.swarm.deploy("blog", {"web": {"image": "a", "ports": ["80:81"]}}, code=1))

    def test_hooks(self):
        self.deploy()
        self.swarm.before_update("shop_web", lambda: self.deploy("web:3"))
        self.assertIn("update out of sequence", self.deploy("web:2", code=1))
        self.swarm.after_update("shop_web", lambda: self.deploy("web:4"))
        self.deploy("web:2")
        self.assertEqual(self.images(), ["web:4"])
        self.swarm.after_task_lists(2, lambda: self.deploy("web:5"))
        self.assertEqual(["web:5" in self.docker("service", "ps", "shop_web") for _ in range(3)], [False, False, True])

    def test_what_replaces_a_task(self):
        self.deploy()
        first = self.running()
        self.deploy(labels={"a": "b"}, update_config={"delay": "1s"}, placement={"constraints": ["node.role==manager"]})
        self.docker("service", "scale", "--detach", "shop_web=2")
        self.docker("service", "scale", "--detach", "shop_web=1")
        self.assertEqual(self.running(), first)
        self.docker("service", "update", "--detach", "--force", "shop_web")
        self.assertEqual([(task.node, task.state) for task in self.swarm.tasks("shop_web")],
                         [("n1", "shutdown"), ("n2", "running")])
        self.assertEqual(self.swarm.update_state("shop_web"), "completed")

    def test_a_new_login_replaces_a_task_only_with_a_new_placement(self):
        def deploy(password, *constraints):
            self.swarm.log_in("registry.example", "me", password)
            self.deploy(PRIVATE, "--with-registry-auth", placement={"constraints": constraints})
            return self.running()

        first = deploy("one")
        self.assertEqual(deploy("two"), first)
        self.deploy(PRIVATE)
        self.assertEqual(self.swarm.stored_login("shop_web"), ("me", "two"))
        self.assertNotEqual(deploy("two", "node.role == manager"), first)  # The task still has the first login.

    def test_the_registry(self):
        registry = self.swarm.registry
        digest = registry.push(PRIVATE)
        self.deploy(PRIVATE)
        self.assertEqual(self.running()[0].image, f"{PRIVATE}@{digest}")
        registry.require_login("registry.example", "me", "one")
        self.deploy(PRIVATE)
        self.assertEqual(self.running()[0].image, PRIVATE)
        registry.push(PRIVATE, ["linux/arm64"])
        self.swarm.log_in("registry.example", "me", "one")
        self.deploy(PRIVATE, "--with-registry-auth")
        self.assertIn("unsupported platform on 3 nodes", self.swarm.tasks("shop_web")[-1].error)
        registry.remove("web")
        self.deploy("web")
        self.assertEqual(self.running()[0].image, "web:latest")


class Updates(OnMock):
    def test_a_held_update(self):
        self.deploy(replicas=3)
        self.swarm.hold_update("shop_web")
        self.deploy("web:2", replicas=3)
        self.assertEqual((self.swarm.update_state("shop_web"), self.images()),
                         ("updating", ["web:1", "web:1", "web:2"]))
        self.docker("service", "rollback", "--detach", "shop_web")
        self.assertEqual((self.swarm.update_state("shop_web"), self.images()), ("rollback_completed", ["web:1"] * 3))
        self.swarm.hold_update("shop_web", after_tasks=0)
        self.deploy("web:2", replicas=3)
        self.assertEqual(self.images(), ["web:1"] * 3)
        self.swarm.release_update("shop_web")
        self.assertEqual((self.swarm.update_state("shop_web"), self.images()), ("completed", ["web:2"] * 3))

    def test_failure_actions(self):
        self.swarm.new_tasks_become("failed", image="web:2")
        for config, state, left in [({}, "paused", 1), ({"order": "start-first"}, "paused", 2),
                                    ({"failure_action": "rollback"}, "rollback_completed", 2),
                                    ({"failure_action": "continue"}, "completed", 0)]:
            with self.subTest(config):
                self.deploy(replicas=2)
                self.deploy("web:2", replicas=2, update_config=config)
                self.assertEqual((self.swarm.update_state("shop_web"), self.images()), (state, ["web:1"] * left))
                self.docker("service", "rm", "shop_web")

    def test_restart_policies(self):
        self.swarm.new_tasks_become("failed", variable="BAD=1")
        self.deploy(keys={"environment": ["BAD=1"]}, restart_policy={"max_attempts": 2})
        for _ in range(3):
            self.docker("service", "ps", "shop_web")
        self.assertEqual([task.state for task in self.swarm.tasks("shop_web")], ["failed"] * 3)
        self.docker("service", "rm", "shop_web")
        self.deploy(restart_policy={"condition": "on-failure"})
        self.swarm.end_tasks("shop_web")
        self.deploy(restart_policy={"condition": "on-failure"})
        self.assertEqual([task.state for task in self.swarm.tasks("shop_web")], ["complete"])

    def test_each_update_of_a_job_starts_it_again(self):
        self.swarm.new_tasks_become("running", image="job:slow")
        self.docker("service", "create", "--detach", "--name", "job", "--mode", "replicated-job", "job:quick")
        self.docker("service", "update", "--detach", "--image", "job:slow", "job")
        first = self.swarm.running()["job"]
        self.docker("service", "update", "--detach", "job")
        self.assertNotEqual(self.swarm.running()["job"], first)
        self.swarm.end_tasks("job")
        self.assertEqual([task.state for task in self.swarm.tasks("job")], ["complete"] * 2)
        self.assertEqual(self.swarm.services()["job"]["JobStatus"]["JobIteration"]["Index"], 2)


class Placement(OnMock):
    def test_a_global_service_follows_the_nodes(self):
        self.deploy(mode="global", placement={"constraints": ["node.role == manager"]})
        self.assertEqual([task.node for task in self.running()], ["n1", "n2"])
        self.docker("node", "update", "--availability", "drain", "n2")
        self.docker("node", "promote", "n3")
        self.assertEqual([task.node for task in self.running()], ["n1", "n3"])

    def test_the_limit_for_each_node(self):
        self.deploy(replicas=4, placement={"max_replicas_per_node": 1})
        self.assertEqual([task.node for task in self.swarm.tasks("shop_web")], ["n1", "n2", "n3", ""])
        self.assertIn("no suitable node (max replicas", self.docker("service", "ps", "--no-trunc", "shop_web"))

    def test_a_pending_task_is_forgotten_after_an_update(self):
        pin = {"constraints": ["node.labels.db == true"]}
        self.deploy(placement=pin)
        for is_updated in False, True:
            self.swarm.change_node("n2", state="down")
            if is_updated:
                self.deploy(placement=pin)
            self.swarm.change_node("n2", state="ready")
            self.assertEqual(len(self.running()), 0 if is_updated else 1)


if __name__ == "__main__":
    unittest.main()
