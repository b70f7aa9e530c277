"""compose_host.py SWARMPLAN: checks the way from a project on one Compose host to a Swarm, and on to its first worker.
tests/engines/operation/from_compose.py goes the same way on engines."""
import json
import os
import re
import sys
import tomllib
import unittest

import yaml

from fix_cases import InOwnFolder, read, stack, write
from fix_runs import application_of, one_line, swarmplan

FROM = "--from", "old-1:/srv/My_Shop/"
DB = {"image": "postgres:17", "environment": {"POSTGRES_PASSWORD": "${PASSWORD:-x}"},
      "volumes": ["rows:/var/lib/postgresql/data"]}
WEB = {"image": "web:1", "ports": ["80:80"], "volumes": ["./media:/media"]}
WORKER = '[fra.d]\nnodes = [{ hostname = "w1", role = "worker" }]\n'


def compose(path="compose.yml", **services):
    write(path, yaml.safe_dump({"services": services, "volumes": {"rows": None}}))


def said(*words, code=0):
    done = swarmplan(*words, codes=(code,))
    return one_line(done.stdout + done.stderr)


def edit(old, new):
    write("cluster.toml", read("cluster.toml").replace(old, new))


def nodes_of(service):
    return next(each["nodes"] for each in application_of()["stored_data"]["services"] if each["service"] == service)


def sources(service):
    swarmplan("plan")
    return {each["target"]: each["source"] for each in stack("plan/stack.yml")["services"][service]["volumes"]}


class Host(InOwnFolder):
    def test_built_services_without_an_image_get_their_pins(self):
        built = {"build": ".", "volumes": ["./media:/media"]}
        compose(web=built, Worker=built, db=DB, tool={"build": ".", "profiles": ["tools"]})
        self.assertIn("give Worker and web an image in the Compose file", said("init"))
        tables = tomllib.loads(read("cluster.toml"))["services"]
        self.assertEqual({name: "where" in table and "image" not in table for name, table in tables.items()},
                         {"db": True, "web": True, "Worker": True})
        self.assertIn("it is built, and has no image", said("plan", code=2))
        built["image"] = "registry.example/web:1"
        compose(web=built, Worker=built, db=DB)
        swarmplan("plan")

    def test_the_stack_has_the_name_and_the_paths_of_the_host(self):
        write(".env", "FILES=./a$$b")
        mounts = ["./media:/media", "./:/app:ro", "../keys:/keys:ro", "${FILES}:/files", "/opt/x:/x", "~/y:/y"]
        compose(web={**WEB, "volumes": mounts}, db=DB, proxy={"image": "nginx", "volumes": ["./fonts:/fonts:ro"]})
        self.assertIn("write the absolute paths that these have on old-1: ~/y.", said("init", *FROM))
        self.assertEqual(tomllib.loads(read("cluster.toml"))["cluster"]["name"], "my_shop")
        self.assertEqual(sources("web"), {"/media": "/srv/My_Shop/media", "/app": "/srv/My_Shop", "/keys": "/srv/keys",
                                          "/files": "/srv/My_Shop/a$$b", "/x": "/opt/x", "/y": "~/y"})
        self.assertEqual((nodes_of("web"), nodes_of("db")), (["old-1"], ["old-1"]))
        self.assertIn("node.hostname == old-1",
                      stack("plan/stack.yml")["services"]["proxy"]["deploy"]["placement"]["constraints"])

    def test_the_folder_is_the_copy_of_the_working_folder(self):
        compose("ops/compose.yml", web={**WEB, "volumes": ["./media:/media", "../files:/files"]})
        write("start.sh", "docker compose -f ops/compose.yml up -d\n")
        for options in (), ("-f", "ops/compose.yml"), ("-f", "ops/compose.yml", "ops/cluster.toml"):
            swarmplan("init", *options, "--from", "old-1:/srv/shop")
            spec = options[2] if options[2:] else "cluster.toml"
            self.assertEqual(tomllib.loads(read(spec))["cluster"]["name"], "ops")
            self.assertEqual(tomllib.loads(read(spec))["services"]["web"]["volumes"],
                             ["/srv/shop/ops/media:/media", "/srv/shop/files:/files"])
            os.remove(spec)

    def test_another_project_directory_is_a_question(self):
        compose("ops/compose.yml", web=WEB)
        for folder in ".", '"$PWD"':
            write("start.sh", f"docker compose --project-directory {folder} -f ops/compose.yml up -d\n")
            for options in (), FROM:
                self.assertIn("start.sh:1: has --project-directory", said("init", *options, code=2))
        for options in "ops", "./ops/ -f ops/compose.yml":
            write("start.sh", f"docker compose --project-directory {options} up -d\n")
            self.assertIn('name = "ops"', said("init", *FROM, "-"))

    def test_the_options_of_the_command_count_despite_keys_for_swarm(self):
        compose("compose.prod.yml", web={**WEB, "deploy": {"placement": {"constraints": ["node.role == manager"]}}},
                db=DB)
        write("live.env", "A=1\n")
        for other in "", "docker stack deploy -c compose.prod.yml later\n":
            write("deploy.sh", "docker compose -p live --env-file live.env -f compose.prod.yml up -d\n" + other)
            for options in (), ("-f", "compose.prod.yml"):
                spec = tomllib.loads(swarmplan("init", *options, *FROM, "-").stdout.decode())
                self.assertEqual((spec["cluster"]["name"], spec["stack"]["env_file"]), ("live", "live.env"))
        swarmplan("init", *FROM)
        swarmplan("plan")
        self.assertIn("docker compose -p live down", read("plan/NEXT.md"))

    def test_a_constraint_is_no_pin(self):
        def proxy(role):
            return {"image": "nginx", "volumes": ["./site:/site:ro"],
                    "deploy": {"placement": {"constraints": [f"node.role == {role}"]}}}

        compose(db=DB | {"deploy": proxy("manager")["deploy"]}, near=proxy("manager"), far=proxy("worker"))
        self.assertIn("their placement constraints keep them off it: far.", said("init", *FROM))
        swarmplan("plan")
        self.assertLessEqual({"node.role == manager", "node.hostname == old-1"},
                             set(stack("plan/stack.yml")["services"]["near"]["deploy"]["placement"]["constraints"]))

    def test_a_broker_needs_the_host_name_of_its_container(self):
        broker = {"image": "rabbitmq:4", "volumes": ["rows:/var/lib/rabbitmq"]}
        compose(mq=broker)
        self.assertIn("docker compose -p my_shop exec mq hostname", said("init", *FROM, "-"))
        compose(mq=broker | {"hostname": "fixed"})
        self.assertNotIn("exec mq hostname", said("init", *FROM, "-"))

    def test_the_host_meets_the_constraints_that_compose_has_ignored(self):
        def on(constraint):
            return {"deploy": {"placement": {"constraints": [constraint]}}}

        for constraint in "node.labels.db == true", "node.role == worker", "node.hostname == old-1":
            with self.subTest(constraint):
                compose(web=WEB, db=DB | on(constraint))
                swarmplan("init", *FROM)
                self.assertEqual((nodes_of("web"), nodes_of("db")), (["old-1"], ["old-1"]))
                os.remove("cluster.toml")
        compose(web=WEB | on("node.role == manager"), db=DB | on("node.role == worker"))
        self.assertIn("do not let one node run all services with data", said("init", *FROM))

    def test_it_names_the_data_that_the_stack_does_not_get(self):
        compose(web=WEB, db=DB, audit={**DB, "volumes": []}, queue={"image": "redis:7"},
                app={"image": "app:1", "volumes": ["/files"]})
        notes = said("init", *FROM)
        self.assertIn("outside named volumes and bind mounts: app and queue.", notes)
        self.assertEqual(re.findall(r"docker compose -p my_shop cp (\S+) .*? -v (\S+)", notes),
                         [("audit:/var/lib/postgresql/data/.", "my_shop_audit-data:/new")])

    def test_wrong_uses_write_nothing(self):
        self.assertIn("needs the project's Compose file", said("init", *FROM, code=2))
        compose(web=WEB)
        for text in "old-1", "old-1:shop", ":/srv", "me@old-1:/srv", "old-1:/a:b":
            self.assertIn("is not a host name with an absolute path", said("init", "--from", text, code=2))
        self.assertIn("cannot be used with --live", said("init", *FROM, "--live", code=2))
        self.assertFalse(os.path.exists("cluster.toml"))

    def test_only_real_machines_have_data_to_leave_behind(self):
        compose(web=WEB, db=DB, cache={"image": "redis:7"})
        for options, first in ((), "host-1"), (FROM, "old-1"):
            with self.subTest(options):
                swarmplan("init", *options)
                swarmplan("plan", "-o", first)
                self.assertIn("placeholder-3 in the spec with your own host names", read(f"{first}/NEXT.md"))
                edit("placeholder-", "host-")
                self.assertNotRegex(said("plan", "-o", first), "DATA|destroy|managers change")
                edit(first, "other")
                self.assertIn("PUTS THE DATA OF", said("plan", "-o", first))
                os.remove("cluster.toml")


class FirstWorker(InOwnFolder):
    def setUp(self):
        super().setUp()
        compose(web=WEB, db=DB, api={"image": "api:1", "deploy": {"replicas": 3}})
        swarmplan("init", *FROM)

    def start_without_workers(self):
        swarmplan("plan")
        write("old.toml", read("cluster.toml"))
        write("cluster.toml", read("cluster.toml") + WORKER)

    def check_that_only_a_node_is_added(self):
        steps = json.loads(swarmplan("migrate", "old.toml", "cluster.toml", "--format", "json").stdout)["steps"]
        self.assertEqual([(step["action"], step["node"]) for step in steps], [("join", "w1"), ("label", "w1")])
        self.assertNotRegex(said("plan"), "drained by default|DATA")
        self.assertEqual((nodes_of("web"), nodes_of("db")), (["old-1"], ["old-1"]))

    def test_the_spec_of_init_only_gets_a_node(self):
        self.start_without_workers()
        earlier = read("plan/stack.yml")
        self.check_that_only_a_node_is_added()
        self.assertEqual(read("plan/stack.yml"), earlier)

    def test_plan_and_migrate_print_the_line_that_keeps_the_managers_active(self):
        write("cluster.toml", re.sub(r"\non = .*", "", read("cluster.toml")))
        self.start_without_workers()
        advice = r"drained by default.*? all tasks off old-1, placeholder-2 and .*? line to (\[\w+\]): (on = \[.*?\])"
        found = {re.search(advice, output).groups()
                 for output in (said("migrate", "old.toml", "cluster.toml", code=1), said("plan"))}
        ((table, line),) = found
        edit(f"{table}\n", f"{table}\n{line}\n")
        self.check_that_only_a_node_is_added()

    def test_a_drain_on_purpose_gets_no_such_advice(self):
        self.start_without_workers()
        edit('"placeholder-2", role', '"placeholder-2", availability = "drain", role')
        output = said("migrate", "old.toml", "cluster.toml") + said("plan")
        self.assertIn("Drain placeholder-2", output)
        self.assertNotIn("drained by default", output)

    def test_a_spec_with_the_line_does_not_get_it_again(self):
        self.start_without_workers()
        edit('role = "manager"', 'role = "manager", availability = "drain"')
        edit('["old-1"]', '["w1"]')
        output = said("migrate", "old.toml", "cluster.toml", code=1) + said("plan")
        self.assertIn("old-1", output)
        self.assertNotIn("drained by default", output)


unittest.main(argv=sys.argv[:1] + sys.argv[2:])
