"""image_cases.py SWARMPLAN [UNITTEST-OPTION...]: shows what a deploy does if a registry is down, lacks an image, or
asks for a login. Run it with in_lab."""
import os

import lab
from stack_case import IMAGE, REFUSED, REGISTRY, StackCase, main, on, service


class Images(StackCase):
    def setUp(self):
        super().setUp()
        self.addCleanup(REGISTRY.restart)

    def test_local_image_does_not_hold_back_another(self):
        for node in lab.WORKERS:
            lab.docker("pull", IMAGE, on=node)
            lab.docker("tag", IMAGE, f"{lab.REGISTRY}/local:1", on=node)
        self.write(web=service(), own=service(f"{lab.REGISTRY}/local:1"))
        self.deploy(1, says=f"(?s){REFUSED}.*local:1")
        self.assertEqual(self.services(), [])
        self.deploy(0, "--resolve-image", "never")
        before = self.tasks("own")
        REGISTRY.push("web:latest")
        self.deploy(1, says="confirm.*local:1|local:1.*confirm")
        self.assert_runs(IMAGE)
        self.deploy(0, "--resolve-image", "changed")
        self.assertEqual(self.tasks("own"), before)

    def test_image_that_was_set_by_hand(self):
        self.write(web=service())
        self.deploy(0)
        second = REGISTRY.push("web:2")
        lab.docker("service", "update", "--image", second, f"{self.stack}_web")
        before = self.tasks()
        self.write(web=service(second))
        REGISTRY.stop()
        self.deploy(1, says="confirm")
        self.assertEqual(self.tasks(), before)
        self.assert_runs(second)
        self.assertIn("@sha256:", self.spec_of()["TaskTemplate"]["ContainerSpec"]["Image"])

    def test_absent_digest(self):
        self.write(web=service(f"{IMAGE}@sha256:{'0' * 64}"))
        self.deploy(1, says=REFUSED)
        self.write(web=service())
        self.deploy(0)
        before = self.tasks()
        self.write(web=service(f"{IMAGE}@sha256:{'0' * 64}"))
        self.deploy(1, says=REFUSED)
        self.assertEqual(self.tasks(), before)

    def test_rollback_without_the_registry(self):
        """The node has both images, but only by their digests."""
        first, second = REGISTRY.push("shop:1"), REGISTRY.push("shop:2")
        for image in first, second:
            self.write(web=service(image, on("a")))
            self.deploy(0)
        REGISTRY.stop()
        self.write(web=service(first, on("a")))
        self.deploy(1, says="confirm")
        self.assert_runs(first)
        before = self.tasks()
        self.deploy(0, "--resolve-image", "changed")
        REGISTRY.start()
        self.deploy(0)
        self.assertEqual(self.tasks(), before)


class Logins(StackCase):
    def setUp(self):
        """Only a node with a login can get this image."""
        super().setUp()
        self.image = REGISTRY.push(f"{self.stack}:1")
        self.write(web=service(self.image, on("a")))
        self.addCleanup(REGISTRY.restart)
        self.addCleanup(lab.run, "docker", "logout", lab.REGISTRY)

    def log_in(self, user):
        self.expect(0, "docker", "login", "-u", user, "-p", "lab", lab.REGISTRY)

    def assert_another_node_can_pull(self):
        lab.docker("service", "update", "--detach", "--constraint-rm", "node.hostname == a",
                   "--constraint-add", "node.hostname == b", f"{self.stack}_web")
        lab.wait_for("a task on b", lambda: [node for node, _ in self.tasks()] == ["b"], 60)

    def test_missing_login(self):
        self.deploy(0)
        before = self.tasks()
        REGISTRY.push(f"{self.stack}:1")
        REGISTRY.restart(["lab"])
        self.deploy(1, says="(?s)confirm.*login")
        self.assertEqual(self.tasks(), before)
        self.log_in("lab")
        self.deploy(0, "--with-registry-auth")
        self.assert_runs(self.image)

    def test_new_service_needs_the_option(self):
        REGISTRY.restart(["lab"])
        self.log_in("lab")
        self.deploy(1, says=f"(?s){REFUSED}.*--with-registry-auth")
        self.assertEqual(self.services(), [])

    def test_renewed_without_a_restart(self):
        REGISTRY.restart(["lab", "second"])
        self.log_in("lab")
        self.deploy(0, "--with-registry-auth")
        before = self.tasks()
        self.log_in("second")
        self.deploy(0, "--with-registry-auth")
        REGISTRY.stop()
        self.deploy(1, "--with-registry-auth", says="confirm")
        self.assertEqual(self.tasks(), before)
        REGISTRY.start(["second"])
        self.assert_another_node_can_pull()

    def test_kept_by_a_client_without_one(self):
        REGISTRY.restart(["lab"])
        self.log_in("lab")
        self.deploy(0, "--with-registry-auth")
        pinned = self.spec_of()["TaskTemplate"]["ContainerSpec"]["Image"]
        os.mkdir("empty")
        for image in self.image, pinned:
            self.write(web=service(image, on("a"), environment={"IMAGE": image}))
            self.deploy(0, "--with-registry-auth", "--resolve-image", "never", shell={"DOCKER_CONFIG": "empty"})
            self.write(web=service(image, on("a")))
            lab.run("swarmplan", "deploy", "--with-registry-auth", shell={"DOCKER_CONFIG": "empty"})
        self.assert_another_node_can_pull()

    def test_job_keeps_its_login_or_is_refused(self):
        """A job is removed and created, and its stored login goes with it."""
        def write(word):
            once = {"restart_policy": {"condition": "none"}, "labels": {"swarmplan.once": "true"}}
            self.write(job=service(self.image, once, command=["sh", "-c", f"echo {word}"]))

        REGISTRY.restart(["lab"])
        self.log_in("lab")
        write("first")
        self.deploy(0, "--with-registry-auth")
        before = self.services()
        write("second")
        self.deploy(1, says=f"(?s){REFUSED}.*--with-registry-auth")
        self.assertEqual(self.services(), before)
        self.deploy(0, "--with-registry-auth", says="it has finished")


if __name__ == "__main__":
    main()
