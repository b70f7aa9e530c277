"""foreseen_cases.py SWARMPLAN [UNITTEST-OPTION...]: shows the deploys that are refused because they would stop a
service or give it something else than its file says. Run it with in_lab."""
import pathlib

import lab
from stack_case import IMAGE, REFUSED, REGISTRY, StackCase, main, on, service

HOST_PORT = [{"target": 80, "published": 8080, "mode": "host"}]
ONCE = {"restart_policy": {"condition": "none"}, "labels": {"swarmplan.once": "true"}}


class Room(StackCase):
    def assert_refused_as_swarm_would(self, web, ours, swarms):
        """The old release keeps serving. Sent anyway, the new one has a task that the scheduler cannot place."""
        before = self.tasks()
        self.write(web=web)
        self.deploy(1, "--check", says=ours)
        self.deploy(1, says=f"(?s){REFUSED}.*{ours}.*--allow down:")
        self.assertEqual(self.tasks(), before)
        self.assertTrue(before)
        self.deploy_with_docker()
        errors = "service", "ps", "--no-trunc", "--format", "{{.Error}}", f"{self.stack}_web"
        lab.wait_for(swarms, lambda: swarms in lab.docker(*errors), 60)

    def start(self, web):
        self.write(web=web)
        self.deploy(0)

    def test_other_platform(self):
        self.start(service())
        self.assert_refused_as_swarm_would(service(REGISTRY.push_for("s390x", "web:s390x")),
                                           "built for linux/s390x, and not for linux/", "unsupported platform")

    def test_missing_plugin(self):
        self.start(service())
        self.assert_refused_as_swarm_would(service(logging={"driver": "loki"}), "log plugin loki", "missing plugin")

    def test_large_reservation(self):
        self.start(service())
        self.assert_refused_as_swarm_would(service(deploy={"resources": {"reservations": {"memory": "5000G"}}}),
                                           "reserves 5000.0 GiB", "insufficient resources")

    def test_host_port(self):
        self.start(service(deploy={"replicas": 3}, ports=HOST_PORT))
        self.start(service(deploy={"replicas": 3}, ports=HOST_PORT, environment={"RELEASE": "2"}))
        first = {"replicas": 3, "update_config": {"order": "start-first"}}
        self.assert_refused_as_swarm_would(service(deploy=first, ports=HOST_PORT), "no room beside the old ones",
                                           "host-mode port already in use")

    def test_unchanged_service_without_its_node(self):
        self.write(web=service(), pinned=service(deploy=on("c")))
        self.deploy(0)
        lab.docker("node", "update", "--availability", "drain", "c")
        self.addCleanup(lab.docker, "node", "update", "--availability", "active", "c")
        lab.wait_for("the drain", lambda: not self.tasks("pinned") and self.tasks())
        second = REGISTRY.push("web:second")
        self.write(web=service(second), pinned=service(deploy=on("c")))
        self.deploy(1, says="(?s)all changes are deployed.*pinned needs the node c")
        self.assert_runs(second)
        self.deploy(0, "--allow", "down:pinned")
        self.deploy(2, "--allow", "down:pined", says="Did you mean|Correct the name")


class Files(StackCase):
    def test_one_name_in_two_stacks(self):
        for stack in "one", "two":
            pathlib.Path(f"{stack}.txt").write_text(stack)
            self.write({"secrets": {"key": {"name": "shared", "file": f"{stack}.txt"}}}, web=service(secrets=["key"]))
            pathlib.Path("stack.yml").rename(f"{stack}.yml")
        spec = 'stacks.one.files = "one.yml"\nstacks.two.files = "two.yml"\n'
        pathlib.Path("cluster.toml").write_text(spec + lab.layout())
        self.deploy(1, says=f"(?s){REFUSED}.*define the secret shared differently")

    def test_name_in_an_env_file(self):
        pathlib.Path("app.env").write_text("ADMIN_PASSWORD\nMODE=prod\n")
        self.write(web=service(env_file="app.env"))
        self.deploy(0, shell={"ADMIN_PASSWORD": "first"})
        self.deploy(1, says=f"(?s){REFUSED}.*ADMIN_PASSWORD is not set")

    def test_replicas_without_a_scheduler(self):
        for replicas in 1, 0:
            self.write(web=service(deploy={"replicas": replicas, "restart_policy": {"condition": "none"}}))
            self.deploy(0)
        self.assertEqual(self.tasks(), [])

    def test_never_remembers_no_build(self):
        image = REGISTRY.push("reused:1")
        self.write(web=service(image))
        self.deploy(0)
        REGISTRY.push("reused:1")
        self.write(web=service(image), second=service(image))
        self.deploy(0, "--resolve-image", "never")
        self.assertEqual(self.spec_of("second")["TaskTemplate"]["ContainerSpec"]["Image"], image)

    def test_prune_keeps_a_dated_secret(self):
        pathlib.Path("key").write_text("key")
        for date in "202701010900", "202702010900", "202703010900":
            self.write({"secrets": {"key": {"name": f"key-{date}", "file": "key"}}}, web=service(secrets=["key"]))
            self.deploy(0, "--prune")
        self.assertIn("key-202701010900", lab.docker("secret", "ls"))


class Jobs(StackCase):
    source = "compose"

    def release(self, name, image, code):
        waits = {"depends_on": {"job": {"condition": "service_completed_successfully"}}}
        self.write(job=service(image, ONCE, command=["sh", "-c", f"exit {code}"]), **{name: service(image, **waits)})

    def test_failed_job(self):
        second = REGISTRY.push("shop:next")
        self.release("web", IMAGE, 0)
        self.label_nodes()
        self.deploy(0)
        before = self.tasks()
        self.release("renamed", second, 1)
        self.deploy(1, "--prune", says="were not deployed")
        self.deploy(1, f"{self.stack}_renamed", says=f"(?s){REFUSED}.*--allow job:")
        self.assertEqual(self.tasks(), before)
        self.release("web", second, 0)
        self.deploy(0)
        self.release("web", IMAGE, 1)  # The old migration fails on the newer schema.
        self.deploy(1, says="were not deployed")
        self.deploy(0, f"{self.stack}_web")
        self.assert_runs(IMAGE)


if __name__ == "__main__":
    main()
