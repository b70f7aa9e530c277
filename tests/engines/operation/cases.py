"""cases.py SWARMPLAN [UNITTEST-OPTION...]: shows each refusal and each wait of a deploy that months.py does not draw,
and that its advice works. Run it with in_lab."""
import pathlib
import re

import lab
from stack_case import IMAGE, REFUSED, REGISTRY, StackCase, main, on, service

ROWS = "/var/lib/postgresql/data"


class Refusals(StackCase):
    def test_mounts_that_an_update_has_sorted(self):
        self.write(web=service(deploy=on("a"), volumes=["data:/data", "/etc/passwd:/users:ro"]))
        self.deploy(0)
        self.deploy(0, says="unchanged")
        lab.docker("service", "update", "--quiet", "--label-add", "by=hand", f"{self.stack}_web")
        before = self.tasks()
        self.deploy(1, "--wait")
        self.deploy(0, says=r"~ web .*\(no restart\)")
        self.assertEqual(self.tasks(), before)
        self.deploy(0, "--wait")

    def test_data_that_no_mount_covers(self):
        """Like the official image, this one declares a volume at its data folder, which hides a mount further up."""
        def write(mounts, **keys):
            self.write(db=service(image, on("a"), volumes=mounts, **keys))
            stack = pathlib.Path("stack.yml")
            comment = "  # swarmplan: allow data-folder-not-mounted because the mount comes later\n"
            stack.write_text(stack.read_text().replace("  db:\n", comment + "  db:\n"))

        image = REGISTRY.push("postgres:17", volume=ROWS)
        self.write(db=service(image, on("a")))
        self.deploy(1, says="data-folder-not-mounted")
        self.assertEqual(self.services(), [])
        for mounts in [], ["data:/var/lib/postgresql"]:
            write(mounts)
            self.deploy(0, "--allow", "data:db")
            lab.inside(self.tasks("db")[0], f"echo kept >{ROWS}/row")
            write(mounts, environment=["A=1"])
            self.deploy(1, says="only in its container on a")
            self.assertEqual(lab.inside(self.tasks("db")[0], f"cat {ROWS}/row"), "kept")
            self.deploy(0, "--allow", "data:db")
            self.assertEqual(lab.inside(self.tasks("db")[0], f"cat {ROWS}/row"), "")

    def test_database_that_is_created_again(self):
        """Its volume stays after `docker stack rm`, but Swarm no longer knows where."""
        image = REGISTRY.push("postgres:17")
        self.write(db=service(image, volumes=[f"data:{ROWS}"]))
        self.deploy(1, says=f"--allow unpinned:{self.stack}_db")
        self.assertEqual(self.services(), [])
        self.deploy(0, "--allow", "unpinned:db")
        (task,) = self.tasks("db")
        lab.inside(task, f"echo kept >{ROWS}/row")
        lab.docker("service", "rm", f"{self.stack}_db")
        lab.wait_for("the removal", lambda: not self.tasks("db"))
        self.deploy(1, says=f"--allow unpinned:{self.stack}_db")
        self.write(db=service(image, on(task[0]), volumes=[f"data:{ROWS}"]))
        self.deploy(0)
        self.assertEqual(lab.inside(self.tasks("db")[0], f"cat {ROWS}/row"), "kept")

    def test_pin_by_address(self):
        def write(node, mode, image):
            address = lab.docker("node", "inspect", "--format", "{{.Status.Addr}}", node)
            deploy = {"mode": mode, "placement": {"constraints": [f"node.ip == {address}"]}}
            self.write(**{mode: service(image, deploy, volumes=[f"data:{ROWS}"])})

        old, new = REGISTRY.push("postgres:17.1"), REGISTRY.push("postgres:17.2")
        for mode in "global", "replicated":
            write("a", mode, old)
            self.deploy(0, "--prune")
            before = self.tasks(mode)
            write("b", mode, old)
            self.deploy(1, says=f"--allow data:{self.stack}_{mode}")
            self.assertEqual(self.tasks(mode), before)
            write("a", mode, new)
            self.deploy(0)
            self.assert_runs(new, mode)

    def test_other_options_of_a_volume(self):
        def write(folder, **name):
            options = {"type": "none", "o": "bind", "device": str(lab.HOME / folder)}
            self.write({"volumes": {"data": {"driver_opts": options, **name}}},
                       web=service(deploy=on("a"), volumes=["data:/data"]))

        for folder in "old", "new":
            (lab.HOME / folder).mkdir()
            (lab.HOME / folder / "name").write_text(folder)
        write("old")
        self.deploy(0)
        before = self.tasks()
        write("new")
        self.deploy(1, says=f"(?s){REFUSED}.*name")
        self.deploy(1, "--allow", "data:web", says=REFUSED)
        self.assertEqual(self.tasks(), before)
        write("new", name="renamed")
        self.deploy(0, "--allow", "data:web")
        self.assertEqual(lab.inside(self.tasks()[0], "cat /data/name"), "new")

    def test_subpath(self):
        """An older client would mount the whole volume."""
        whole = service(deploy=on("a"), volumes=["data:/data"])
        self.write(whole=whole)
        self.deploy(0)
        lab.inside(self.tasks("whole")[0], "busybox mkdir /data/part && echo own >/data/part/file")
        mount = {"type": "volume", "source": "data", "target": "/data", "volume": {"subpath": "part"}}
        self.write(whole=whole, web=service(deploy=on("a"), volumes=[mount]))
        if lab.has_old_client():
            self.deploy(1, says=f"(?s){REFUSED}.*subpath")
            self.assertEqual(len(self.services()), 1)
        else:
            self.deploy(0)
            self.assertEqual(lab.inside(self.tasks()[0], "cat /data/file"), "own")

    def test_mode(self):
        self.write(web=service())
        self.deploy(0)
        self.write(web=service(deploy={"mode": "global"}))
        self.follow(self.deploy(1, "--check", says="cannot change its mode"), "docker service rm")
        self.deploy(0)

    def test_port(self):
        self.write(web=service(ports=["8080:80"]))
        self.deploy(0)
        self.write(other=service(ports=["8080:80"]))
        self.deploy(1, says="port 8080/tcp, which .*_web already uses.\n +Add --prune")
        self.deploy(0, "--prune")

    def test_network(self):
        def write(**settings):
            self.write({"networks": {"back": settings}}, web=service(networks=["back"]))

        write()
        self.deploy(0)
        write(attachable=True)
        self.deploy(1, says="(?s)attachable.*--allow network:")
        write(driver_opts={"encrypted": ""})
        self.deploy(1, says="is not encrypted")
        self.deploy(0, "--allow", "network:back")
        write(internal=True)
        name = re.search("name: (.*)", self.deploy(1, says="is not internal"))[1]
        write(internal=True, name=name)
        self.deploy(0, says=r"All services .*are running\.\n$")
        node, container = self.tasks()[0]
        self.assertIn(name, lab.docker("inspect", "--format", "{{.NetworkSettings.Networks}}", container, on=node))
        self.assertEqual(lab.docker("network", "inspect", "--format", "{{.Internal}}", name), "true")

    def test_swarm_id(self):
        self.swarm_id = ""
        self.write(web=service())
        printed = re.search('swarm_id = "([a-z0-9]+)"', self.deploy(0, says="the manager m"))[1]
        self.deploy(0)
        self.write(web=service(environment=["A=1"]))
        self.deploy(1, says=f"(?s){REFUSED}.*swarm_id")
        self.deploy(0, "--check", "--allow", "swarm")
        self.swarm_id = printed
        self.write(web=service(environment=["A=1"]))
        self.assertNotIn("swarm_id =", self.deploy(0, "--check"))
        self.swarm_id = "x" * 25
        self.write(web=service())
        self.deploy(1, says="is a manager of the Swarm")
        self.expect(0, "swarmplan", "plan")
        self.expect(1, "plan/labels.sh", says="is a manager of the Swarm")
        self.deploy(0, "--check", "--allow", "swarm")

    def test_passed_files(self):
        def write(writer, reader):
            self.write(app=service(deploy=writer and on(writer), volumes=["data:/out"]),
                       web=service(deploy=reader and on(reader), volumes=["data:/in:ro"]))

        def files_of_reader(name):
            lab.inside(self.tasks("app")[0], f"echo >/out/{name}")
            return lab.inside(self.tasks()[0], "echo /in/*")

        write("", "")
        node = re.search(r"node.hostname == (\w+)", self.deploy(1, says="share files through the local volume data"))[1]
        write(node, next(each for each in lab.WORKERS if each != node))
        self.deploy(1, says="Pin both services to the same node")
        self.deploy(0, "--allow", "unpinned:web")
        self.assertNotIn("first", files_of_reader("first"))
        write(node, node)
        self.deploy(0, "--allow", "data:web")
        self.assertIn("second", files_of_reader("second"))

    def test_idle_global_service(self):
        idle = {"mode": "global", "placement": {"constraints": ["node.labels.spare == true"]}}
        self.write(spare=service(deploy=idle))
        self.deploy(0, says="has no task")


class Waits(StackCase):
    def test_slow_update_of_a_limit(self):
        def with_memory(limit):
            return service(healthcheck={"test": ["CMD", "sleep", "0"], "interval": "3s"},
                           deploy={"replicas": 6, "resources": {"limits": {"memory": limit}}})
        self.write(web=with_memory("64M"))
        self.deploy(0)
        before = self.tasks()
        self.write(web=with_memory("96M"))
        self.deploy(0, "--timeout", "15")
        self.assertFalse(set(before) & set(self.tasks()))

    def test_old_failure(self):
        self.write(migrate=service(command=["sh", "-c", "exit 5"], deploy={"restart_policy": {"condition": "none"}}))
        self.assertNotIn("failed earlier", self.deploy(1, says=r"non-zero exit \(5\)"))
        self.follow(self.deploy(1, says="it failed earlier"), "docker service update --force")
        self.assertNotIn("failed earlier", self.deploy(1, "--wait", says=r"non-zero exit \(5\)"))

    def test_unhealthy_task_that_ends_with_exit_code_0(self):
        self.write(worker=service(healthcheck={"test": ["CMD", "cat", "/absent"], "interval": "1s", "retries": 1},
                                  deploy={"restart_policy": {"condition": "on-failure"}}))
        self.deploy(1, says="health check failed")

    def test_tasks_that_keep_the_old_version(self):
        """Swarm updates the tasks in any order, so it may reach the pending one last."""
        def write(replicas, mode):
            self.write(web=service(environment=[f"MODE={mode}"],
                                   deploy={"replicas": replicas, "placement": {"max_replicas_per_node": 1}}))

        def modes():
            return [lab.inside(task, "echo $MODE") for task in self.tasks()]

        write(3, "old")
        self.deploy(0)
        lab.docker("node", "update", "--availability", "drain", "c")
        self.addCleanup(lab.docker, "node", "update", "--availability", "active", "c")
        lab.wait_for("the drain", lambda: len(self.tasks()) == 2)
        write(3, "new")
        self.deploy(1, says="reduce the replicas to 2")
        code, output = lab.run("swarmplan", "deploy", "--allow", "down:web")
        self.assertEqual(code, 1 if "old" in modes() else 0, output)
        write(2, "new")
        self.deploy(0)
        self.assertEqual(modes(), ["new"] * 2)

    def test_job_retries_elsewhere(self):
        """It fails on the first node that it gets, which is paused before the second attempt."""
        if lab.has_old_client():
            self.skipTest("This client deploys no job.")
        for node in "b", "c":
            lab.docker("node", "update", "--availability", "pause", node)
            self.addCleanup(lab.docker, "node", "update", "--availability", "active", node)
        self.addCleanup(lab.docker, "node", "update", "--availability", "active", "a")
        attempts = {"condition": "on-failure", "max_attempts": 3, "delay": "15s"}
        self.write(migrate={"image": IMAGE, "environment": {"NODE": "{{.Node.Hostname}}"},
                            "command": ["sh", "-c", "sleep 8; [ $$NODE != a ]"],
                            "deploy": {"mode": "replicated-job", "restart_policy": attempts}})
        watch = f"until docker service ps {self.stack}_migrate | grep -q Running; do sleep 0.2; done"
        move = "docker node update --availability active b; docker node update --availability pause a"
        self.expect(0, "sh", "-c", f"({watch}; {move}) >/dev/null 2>&1 & exec swarmplan deploy",
                    says="it has finished")
        nodes = lab.docker("service", "ps", "--format", "{{.Node}}", f"{self.stack}_migrate")
        self.assertEqual(sorted(nodes.split()), ["a", "b"])


class SshLogins(StackCase):
    def logins_with(self, configuration, *command):
        (lab.HOME / ".ssh/config").write_text(configuration)
        self.addCleanup((lab.HOME / ".ssh/config").write_text, "")
        before = lab.logins()
        self.expect(0, *command)
        return lab.logins() - before

    def test_deploy_needs_no_shared_connection(self):
        self.write(web=service())
        self.assertEqual(self.logins_with("ControlPath none\n", "swarmplan", "deploy"), 1)

    def test_labels_need_no_shared_connection(self):
        self.write(web=service())
        self.expect(0, "swarmplan", "plan")
        self.assertEqual(self.logins_with("ControlPath none\n", "plan/labels.sh"), 1)

    def test_own_control_path_wins(self):
        self.write(web=service())
        self.expect(0, "swarmplan", "plan")
        addresses = {node: f"192.168.77.{number}" for number, node in enumerate("mabc", 1)}
        (lab.HOME / "hosts").write_text("".join(f"{node} {address}\n" for node, address in addresses.items()))
        bootstrap = "plan/bootstrap.sh", "--dry-run", "--hosts", str(lab.HOME / "hosts")
        self.assertEqual(self.logins_with("", *bootstrap), len(addresses))
        self.assertGreater(self.logins_with("ControlPath none\n", *bootstrap), len(addresses))
        own = f"ControlMaster auto\nControlPath {lab.HOME}/own-%h\nControlPersist 60\n"
        self.assertEqual(self.logins_with(own, *bootstrap), len(addresses))
        for address in addresses.values():
            self.expect(0, "ssh", "-O", "exit", address, says="Exit request sent")


if __name__ == "__main__":
    main()
