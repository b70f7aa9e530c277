"""second_plan.py SWARMPLAN: checks what `plan` says over an earlier plan, and the order of its stacks."""
import json
import sys
import unittest

import yaml
from fix_cases import InOwnFolder, read, write
from fix_runs import files_in, one_line, swarmplan
from stack_cases import NODES, database, listed, on, report, stack_file

DB = """[services.db]
image = "postgres:16"
replicas = 1
env = { POSTGRES_PASSWORD = "first-secret" }
where = "node.labels.db == true"
volumes = ["pg:/var/lib/postgresql/data"]
"""


def pools(count=2, more="", managers=1):
    workers = f'{{ count = {count} }}, {{ count = 1, memory = "64GiB", labels = {{ db = "true" }} }}{more}'
    return f"[fra]\na = {{ managers = {managers}, workers = [{workers}] }}\nb.managers = 1\nc.managers = 1\n{DB}"


def plan(spec, *options, code=0):
    write("cluster.toml", spec)
    done = swarmplan("plan", "cluster.toml", *options, codes=(code,))
    return done.stdout + done.stderr


def said(spec, *options, code=0):
    return one_line(plan(spec, *options, code=code))


class Changes(InOwnFolder):
    def test_the_command_that_check_names_has_the_env_file(self):
        write("prod.env", "TAG=1\n")
        plan(pools(), "--env-file", "prod.env")
        self.assertIn("run swarmplan plan cluster.toml --env-file prod.env -o plan,",
                      said(pools(3), "--env-file", "prod.env", "--check", code=1))

    def test_a_pool_grows_and_that_is_undone(self):
        self.assertNotIn("last plan", said(pools()).lower())
        files = files_in("plan")
        checked = said(pools(3), "--check", code=1)
        self.assertEqual(files_in("plan"), files)
        for output in (checked, said(pools(3))):
            self.assertRegex(output, "^IF THE LAST PLAN IS DEPLOYED, THIS ONE LEAVES THE DATA OF db BEHIND on fra-a-w")
            self.assertIn("~ fra-a-worker-3 loses the label db=true", output)
            self.assertIn('{ name = "extra", count = 1 }', output)
        undone = said(pools())
        self.assertIn("If that undoes a plan which you never applied", undone)
        self.assertNotIn("set the count back", undone)
        self.assertEqual(files_in("plan"), files)
        advised = said(pools(more=', { name = "extra", count = 1 }'))
        self.assertIn("last one: + fra-a-extra-1 a worker The Swarm and the application survive the same", advised)

    def test_machines_that_go_change_their_role_or_their_size(self):
        plan(pools())
        self.assertNotIn("migrate", said(pools(more=", { count = 30 }")))
        self.assertIn("take it out of the Swarm: swarmplan migrate cluster.toml --apply", said(pools()))
        self.assertIn("The size of fra-a-worker-3 changes", said(pools().replace("64GiB", "32GiB")))
        other_arch = said(pools().replace('"64GiB"', '"32GiB", arch = "arm64"'))
        self.assertIn("gets the arch arm64", other_arch)
        self.assertNotIn("The size of", other_arch)
        self.assertIn("The managers change", said(pools(managers=3)))

    def test_no_secret_is_printed_and_reports_are_only_named(self):
        plan(pools())
        output = said(pools(3).replace("first-secret", "second-secret"), "--diff")
        self.assertIn("changes in the variable POSTGRES_PASSWORD", output)
        self.assertIn("plan/diagram.svg differs", output)
        self.assertNotRegex(output + read("plan/deploy.json"), "first-secret|second-secret|<rect")

    def test_many_changes_fit_on_one_screen(self):
        def services(tag):
            return "".join(f'[services.s{i}]\nimage = "s{i}:{tag}"\nreplicas = {3 - tag}\n' for i in range(60))
        plan(pools() + services(1))
        self.assertIn("image: s59:1 -> s59:2", said(pools(9) + services(2), "--check", "--diff", code=1))
        lines = plan(pools(9) + services(2)).splitlines()
        self.assertLessEqual(len(lines), 24)
        self.assertLessEqual(max(map(len, lines)), 80)

    def test_a_stack_that_is_deployed_as_written(self):
        for tag in (2, 3):
            stack_file("a/stack.yml", web={"image": f"web:{tag}", "deploy": {"replicas": tag}})
            output = said(NODES + listed("a"))
        self.assertIn("image: web:2 -> web:3; replicas: 2 -> 3", output)

    def test_a_renamed_stack(self):
        plan(pools())
        self.assertIn('write name = "cluster" under [cluster]', said('[cluster]\nname = "new"\n' + pools()))
        stack_file("a/stack.yml", web={"image": "web:1", "volumes": ["up:/up"], "deploy": on("fra-a-worker-1")})
        plan(NODES + '[cluster]\nname = "a"\n[stack]\ncompose = "a/stack.yml"\n')
        self.assertNotRegex(said(NODES + listed("a")), "DATA|prune")
        self.assertRegex(said(NODES + listed("a").replace("stacks.a", "stacks.b")),
                         "BEHIND in the volume a_up.*The stack b replaces a")

    def test_suggest_keeps_the_name_and_against_sees_another(self):
        write("old.toml", pools(managers=2))
        write("old.json", json.dumps(report("old.toml")))
        write("new.toml", swarmplan("suggest", "old.toml", "--format", "toml").stdout.decode())
        self.assertEqual(report("new.toml")["cluster"]["name"], "old")
        write("new.toml", pools())
        compared = swarmplan("report", "new.toml", "--against", "old.json", codes=(1,))
        self.assertIn('write name = "old" under [cluster]', one_line(compared.stdout))

    def test_against_sees_what_takes_a_database_away(self):
        def write_stack(subpath="a", major=16, without=None, host="api"):
            mount = {"type": "volume", "source": "pg", "target": "/var/lib/postgresql/data",
                     "volume": {"subpath": subpath}}
            services = {"db": database("w1", image=f"postgres:{major}", volumes=[mount]), "api": {"image": "api:1"},
                        "web": {"image": "web:1", "environment": {"DB_HOST": "db", "API_URL": f"http://{host}:80"}}}
            services.pop(without, None)
            write("stack.yml", yaml.safe_dump({"services": services, "volumes": {"pg": {}}}))
        write_stack()
        write("old.json", json.dumps(report("stack.yml")))
        for change, code, words in [({"subpath": "b"}, 1, "now mounts the subpath b"),
                                    ({"major": 17}, 1, "does not start on the data of PostgreSQL 16"),
                                    ({"without": "db"}, 1, "web still uses the host db"),
                                    ({"without": "api"}, 1, "web still uses the host api"),
                                    ({"without": "api", "host": "api.example"}, 0, "nothing got worse"),
                                    ({"major": 16.9, "subpath": "a/"}, 0, "Nothing changed")]:
            write_stack(**change)
            done = swarmplan("report", "stack.yml", "--against", "old.json", codes=(code,))
            self.assertIn(words, one_line(done.stdout))

    def test_a_comparison_of_a_folder_is_not_named_after_one_stack(self):
        for name in ("blog", "shop"):
            stack_file(f"{name}/stack.yml", web={"image": "web:1", "deploy": {"replicas": 3}})
        write("old.json", json.dumps(report(".")))
        stack_file("shop/stack.yml", web={"image": "web:1", "deploy": {"replicas": 1}})
        done = swarmplan("report", ".", "--against", "old.json", "--format", "markdown", codes=(1,))
        self.assertTrue(done.stdout.startswith(b"# 2 stacks: 1 thing got worse"), done.stdout)


class Order(InOwnFolder):
    def order(self):
        return " ".join(stack["name"] for stack in json.loads(read("plan/deploy.json"))["stacks"])

    def test_a_stack_follows_those_that_it_uses(self):
        stack_file("app/stack.yml", web={"image": "a:1", "networks": ["n"], "environment": {"DB_HOST": "data_db"}})
        stack_file("data/stack.yml", db=database("fra-a-worker-1", networks=["n"]))
        for after, order in [("", "data app"), ('after = ["app"]\n', "app data")]:
            plan(NODES + listed("app", "data") + after)
            self.assertEqual(self.order(), order)

    def test_a_cycle_leaves_the_order_of_the_others(self):
        for name, host in [("app", "data_db"), ("orders", "users_web"), ("users", "orders_web")]:
            stack_file(f"{name}/stack.yml", web={"image": "a:1", "networks": ["n"], "environment": {"A_HOST": host}})
        stack_file("data/stack.yml", db=database("fra-a-worker-1", networks=["n"]))
        plan(NODES + listed("app", "data", "orders", "users"))
        self.assertEqual(self.order(), "data app orders users")


unittest.main(argv=sys.argv[:1] + sys.argv[2:])
