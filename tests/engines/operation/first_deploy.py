"""first_deploy.py SWARMPLAN [UNITTEST-OPTION...]: shows that what `init` writes works. Run it with in_lab.
Every image is BusyBox."""
import contextlib
import os
import pathlib
import re
import sys
import tempfile
import unittest

import yaml

import lab

lab.install(sys.argv[1])
REGISTRY = lab.Registry()
IMAGE = REGISTRY.push("web:1")
DATA = "/var/lib/postgresql/data"
NODES = '[fra.m]\nnodes = [{ hostname = "m", role = "manager" }]\n' + "".join(
    f'[fra.{node}]\nnodes = [{{ hostname = "{node}", role = "worker" }}]\n' for node in lab.WORKERS)
QUICK = {"stop_grace_period": "1s", "deploy": {"restart_policy": {"delay": "1s"}}}


def write(name, text):
    path = pathlib.Path(name)
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)


class FirstDeploy(unittest.TestCase):
    def setUp(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))

    def run_ok(self, *words):
        code, output = lab.run(*words)
        self.assertEqual(code, 0, output)
        return output

    def init_for_compose(self, name, **content):
        """Runs init, and types in the nodes."""
        self.addCleanup(lab.remove_stack, name)
        write("compose.yml", yaml.safe_dump({"name": name, **content}))
        self.run_ok("swarmplan", "init")
        spec = re.sub(r"\[fra\..\]\nnodes = \[\n.*\n\]\n|\non = .*", "", pathlib.Path("cluster.toml").read_text())
        write("cluster.toml", spec.replace("placeholder-1", "b").replace("survive =", "# ") + NODES)

    def deploy(self):
        self.run_ok("swarmplan", "plan")
        self.run_ok("plan/labels.sh")
        output = self.run_ok("plan/deploy.sh")
        spec = pathlib.Path("cluster.toml")
        if line := re.search('swarm_id = "[a-z0-9]+"', output):
            spec.write_text(spec.read_text().replace("[cluster]\n", f"[cluster]\n{line[0]}\n"))
        return {name: tasks[0] for name, tasks in lab.containers().items()}

    def test_configs_and_data_after_an_update(self):
        write("conf/site.conf", "first")
        write("conf/empty.conf", "")
        write("start.sh", "#!/bin/sh\necho ran")
        os.chmod("start.sh", 0o755)
        self.init_for_compose("shop", volumes={"media": None}, services={
            "app": {"image": IMAGE, "volumes": ["media:/media", "./start.sh:/start.sh"], **QUICK},
            "web": {"image": IMAGE, "volumes": ["media:/media:ro", "./conf:/etc/site:ro"], **QUICK}})
        before = self.deploy()
        self.assertEqual(lab.inside(before["shop_app"], "echo kept >/media/file && /start.sh"), "ran")
        self.assertEqual(lab.inside(before["shop_web"], "cat /etc/site/empty.conf /etc/site/site.conf"), "first")
        self.assertEqual(lab.inside(before["shop_web"], "(echo >/etc/site/new) || echo refused"), "refused")

        write("conf/site.conf", "second")
        REGISTRY.push("web:1")
        after = self.deploy()
        self.assertFalse(set(after.values()) & set(before.values()))
        self.assertEqual(lab.inside(after["shop_web"], "cat /media/file /etc/site/site.conf"), "kept\nsecond")

    def test_files_with_passwords_become_secrets(self):
        write("app.ini", "[db]\npassword = Zq7alone41\n")
        write("conf/db.ini", "[db]\npassword = Zq7folder52\n")
        write("conf/site.conf", "plain")
        self.init_for_compose("locked", services={"app": {
            "image": IMAGE, "user": "1000", "volumes": ["./app.ini:/etc/app.ini:ro", "./conf:/etc/site:ro"], **QUICK}})
        task = self.deploy()["locked_app"]
        self.assertEqual(lab.inside(task, "busybox id -u"), "1000")
        for path, source in ("/etc/app.ini", "app.ini"), ("/etc/site/db.ini", "conf/db.ini"):
            self.assertEqual(lab.inside(task, f"cat {path}"), pathlib.Path(source).read_text().strip())
        self.assertEqual(lab.inside(task, "cat /etc/site/site.conf"), "plain")
        for kind, paths in ("Secrets", ["/etc/app.ini", "/etc/site/db.ini"]), ("Configs", ["/etc/site/site.conf"]):
            template = "{{range .Spec.TaskTemplate.ContainerSpec." + kind + "}}{{.File.Name}} {{end}}"
            self.assertCountEqual(lab.docker("service", "inspect", "--format", template, "locked_app").split(), paths)

    def test_a_store_gets_time_to_recover(self):
        image = REGISTRY.push("postgres:17", "sleep 8; echo >/ready; " + lab.SERVER)
        store = {"image": image, "volumes": [f"db:{DATA}"], "environment": {"POSTGRES_PASSWORD": "x"},
                 "healthcheck": {"test": "cat /ready", "interval": "1s", "retries": 3}, **QUICK}
        write("plain.yml", yaml.safe_dump({"version": "3.8", "services": {"db": store}, "volumes": {"db": None}}))
        lab.docker("stack", "deploy", "-c", "plain.yml", "plain")
        lab.wait_for("two killed tasks", lambda: lab.docker(
            "service", "ps", "--no-trunc", "--format", "{{.Error}}", "plain_db").count("unhealthy") >= 2)
        lab.remove_stack("plain")
        os.remove("plain.yml")

        self.init_for_compose("slow", services={"db": store}, volumes={"db": None})
        self.assertIn("slow_db", self.deploy())
        self.assertEqual(len(lab.task_ids("slow_db")), 1)

    def test_init_live_reproduces_the_deploy(self):
        lab.docker("node", "update", "--label-add", "disk=ssd", "c")
        pinned = {"placement": {"constraints": ["node.labels.disk == ssd"]}}
        for path, name, services in [
                ("apps/one/stack.yml", "blog", {"web": {"image": IMAGE, "deploy": {"replicas": 2}}}),
                ("apps/two/compose.yml", "files",
                 {"disk": {"image": IMAGE, "volumes": ["data:/data"], "deploy": pinned},
                  "index": {"image": IMAGE, "environment": ["A=1"]}})]:
            write(path, yaml.safe_dump({"version": "3.8", "services": services, "volumes": {"data": None}}))
            self.run_ok("docker", "stack", "deploy", "-c", path, name)
            self.addCleanup(lab.remove_stack, name)
        names = ("blog_web", "files_disk", "files_index")
        lab.wait_for("the tasks", lambda: [len(lab.containers().get(name, [])) for name in names] == [2, 1, 1])
        before = {name: lab.containers()[name] for name in names}

        self.assertIn("2 stacks: blog and files", self.run_ok("swarmplan", "init", "--live"))
        spec = pathlib.Path("cluster.toml").read_text()
        self.assertIn(lab.swarm_id(), spec)
        self.assertNotIn("where", spec.replace("says where", ""))
        self.run_ok("swarmplan", "drift", "--live")
        self.run_ok("swarmplan", "deploy", "--check")
        self.run_ok("swarmplan", "deploy")
        self.assertEqual({name: lab.containers()[name] for name in names}, before)
        self.run_ok("swarmplan", "drift", "--live")


unittest.main(argv=sys.argv[:1] + sys.argv[2:])
