"""known_recipe_files.py SWARMPLAN: checks that no command loses a service that `report --fix` moved into a recipe."""
import json
import pathlib
import re
import sys
import unittest

import yaml
from fix_cases import SHOP, InOwnFolder, read, store, write
from fix_runs import application_of, fix, is_green, one_line, swarmplan

RECIPE = "recipes/postgres/stack.yml"
WITH_DATABASE = """services:
  web:
    image: adminer:5
    deploy: {replicas: 3, labels: [swarmplan.optional=false, swarmplan.uses=db]}
  db:
    image: postgres:17
    environment: [POSTGRES_PASSWORD=example]
    volumes: ["db:/var/lib/postgresql/data"]
volumes: {db: {}}
"""
OWN_DATABASE = """services:
  db:
    image: postgres:17
    deploy: {labels: [swarmplan.data=disposable]}
  web: {deploy: {replicas: 4}}
"""


class RecipeFiles(InOwnFolder):
    def test_a_comparison_needs_the_file_of_the_recipe(self):
        write("stack.yml", SHOP)
        pathlib.Path("before.json").write_bytes(swarmplan("report", "stack.yml", "--format", "json").stdout)
        fix("stack.yml", "--only", "db")
        compared = swarmplan("report", "stack.yml", "--against", "before.json", codes=(1,))
        self.assertIn("reading recipes/postgres/stack.yml too", one_line(compared.stderr))
        pathlib.Path("recipes/postgres").rename("database")
        for command in (["report"], ["report", "--against", "before.json"], ["simulate", "--max", "node"]):
            refused = swarmplan(*command, "stack.yml", codes=(2,))
            self.assertIn("says that this file has the service db", one_line(refused.stderr))
            self.assertEqual(refused.stdout, b"")
        self.assertIn("db-member1", str(application_of("stack.yml", "database/stack.yml")))

    def test_a_private_port_of_a_compose_file_stays_out_of_the_recipe(self):
        ports = ["127.0.0.1:5432:5432", "[::1]:5433:5432", "${BIND:-127.0.0.1}:5434:5432",
                 {"host_ip": "127.0.0.1", "published": 5435, "target": 5432}, "${LOCAL}:5436:5432"]
        public = ["6543:5432", "${PUBLIC:-127.0.0.1}:6544:5432"]
        ports += public
        write("prod.env", "LOCAL=127.0.0.1\nPUBLIC=0.0.0.0\n")
        write("compose.yml", WITH_DATABASE.replace("    volumes:", f"    ports: {json.dumps(ports)}\n    volumes:"))
        swarmplan("init")
        fix("cluster.toml", "--env-file", "prod.env")
        self.assertEqual(yaml.safe_load(read(RECIPE))["services"]["db"]["ports"], public)
        self.assertRegex(read("recipes/postgres/BEFORE-DEPLOY.md"), "not publish the ports 127.0.0.1:5432:5432.* 5435")

    def test_a_stack_file_keeps_the_port_whose_address_docker_ignores(self):
        write("stack.yml", WITH_DATABASE.replace("    volumes:", "    ports: ['127.0.0.1:5432:5432']\n    volumes:"))
        warning = "opens the port 127.0.0.1:5432:5432 to other machines"
        self.assertIn(warning, one_line(swarmplan("init", "--recipe", "postgres", "-").stderr))
        fix("stack.yml")
        self.assertIn(warning, read("recipes/postgres/BEFORE-DEPLOY.md"))
        self.assertEqual(yaml.safe_load(read(RECIPE))["services"]["db"]["ports"], ["127.0.0.1:5432:5432"])

    def test_later_commands_keep_a_service_that_moved_into_a_recipe(self):
        store("postgres:17", "/var/lib/postgresql/data", environment={"POSTGRES_PASSWORD": "example"})
        fix("stack.yml")
        for command in (["report"], ["simulate", "--max", "node"]):
            alone, both = (swarmplan(*command, *files, "--format", "json").stdout
                           for files in (["stack.yml"], ["stack.yml", "recipes/postgres/stack.yml"]))
            self.assertEqual(alone, both)
        swarmplan("init")
        fix("cluster.toml")
        self.assertTrue(is_green(application_of("cluster.toml")))
        swarmplan("plan")
        self.assertIn('"db-member1"', read("plan/deploy.json"))

    def test_a_spec_that_lacks_the_recipe_gets_no_plan(self):
        write("stack.yml", WITH_DATABASE.replace(", swarmplan.uses=db", ""))
        swarmplan("init")
        fix("stack.yml")
        self.assertIn(f"it is now in {RECIPE}", one_line(swarmplan("plan", codes=(2,)).stderr))
        self.assertIn("add that file to files", one_line(swarmplan("lint", codes=(1,)).stdout))
        self.assertIn("could not be read", one_line(swarmplan("report", "--quiet", codes=(2,)).stdout))

    def test_the_recipe_does_not_replace_a_service_of_the_named_files(self):
        write("stack.yml", WITH_DATABASE)
        write("single.yml", WITH_DATABASE)
        fix("stack.yml")
        self.assertTrue(is_green(application_of("stack.yml")))
        self.assertFalse(is_green(application_of("stack.yml", "single.yml")))

    def test_a_recipe_without_the_service_gives_no_verdict(self):
        write("stack.yml", WITH_DATABASE)
        fix("stack.yml")
        write(RECIPE, "services: {}\n")
        write("other.yml", WITH_DATABASE)
        for command in (["report", "stack.yml"], ["lint", "stack.yml", "other.yml"], ["lint", "."]):
            self.assertIn("does not define db", one_line(swarmplan(*command, codes=(2,)).stderr))

    def test_lint_finds_the_service_that_a_label_names(self):
        write("stack.yml", WITH_DATABASE)
        fix("stack.yml")
        for files in (["stack.yml"], ["."], ["-c", "stack.yml"], ["--stack", "shop=stack.yml"]):
            self.assertNotIn("dependency-label-unusable", one_line(swarmplan("lint", *files).stdout))

    def test_lint_merges_the_recipe_however_the_stack_is_named(self):
        write("compose.yml", WITH_DATABASE)
        fix("compose.yml")
        write(RECIPE, "version: '3.9'\n" + read(RECIPE))
        for files in (["compose.yml"], ["."], ["./" + RECIPE, "compose.yml"], ["-c", "compose.yml"]):
            findings = json.loads(swarmplan("lint", *files, "--format", "json", codes=(1,)).stdout)["findings"]
            refused = [each["file"] for each in findings if each["rule"] == "stack-refused"]
            self.assertEqual([name.removeprefix("./") for name in refused], [RECIPE])

    def test_a_spec_names_a_database_that_no_file_defines(self):
        write("stack.yml", "services:\n  web: {image: 'shop:1', environment: [POSTGRES_HOST=db]}\n")
        swarmplan("init")
        self.assertIn("db, which these files name and do not define", one_line(swarmplan("report").stdout))

    def test_the_database_of_a_spec_stands_for_one_host(self):
        write("compose.yml", "services:\n  web: {image: 'shop:1'}\n")
        swarmplan("init")
        database = 'engine = "postgresql"\nhosting = "managed"\nfailover = "automatic"\nregions = ["fra.a", "fra.b"]\n'
        write("cluster.toml", read("cluster.toml") + "[database]\n" + database)
        for variables, hosts in (("POSTGRES_HOST=db", []), ("POSTGRES_HOST=db, REDIS_HOST=cache", ["cache"]),
                                 ("'DB_URL=mongodb://files/shop'", ["files"]), ("MYSQL_HOST=blog", ["blog"]),
                                 ("DB_HOST=db.example.com, AUDIT_DB_HOST=audit", ["audit"]),
                                 ("DB_HOST=db, 'DATABASE_URL=mysql://db/shop'", ["db"]),
                                 ("DB_HOST=10.0.0.9, REDIS_HOST=10.0.0.9, AUDIT_DB_HOST=audit", ["audit"]),
                                 ("DB_HOST=db, AUDIT_DB_HOST=audit", ["audit and db"])):
            write("compose.yml", f"services:\n  web: {{image: 'shop:1', environment: [{variables}]}}\n")
            report = one_line(swarmplan("report").stdout)
            self.assertEqual(re.findall(r"((?:\w+ and )?\w+), which these files name", report), hosts)

    def test_lint_reads_the_recipe_of_a_named_file_that_looks_like_a_template(self):
        write("stack.yml", WITH_DATABASE)
        fix("stack.yml")
        write("stack.yml", read("stack.yml").replace("  web:\n", '  web:\n    command: ["run", "{{ name }}"]\n'))
        write(RECIPE, read(RECIPE) + "bogus: 1\n")
        self.assertIn("bogus", one_line(swarmplan("lint", "stack.yml", codes=(1,)).stdout))

    def test_lint_prefers_the_service_of_a_second_file_to_the_recipe(self):
        write("stack.yml", WITH_DATABASE)
        fix("stack.yml")
        write("stack.prod.yml", OWN_DATABASE)
        for files in (["."], ["-c", "stack.yml", "-c", "stack.prod.yml"]):
            self.assertIn("database-without-password", one_line(swarmplan("lint", *files).stdout))
        write(RECIPE, read(RECIPE) + "bogus: 1\n")
        self.assert_recipe_is_checked_once(".")
        self.assert_recipe_is_checked_once(".", RECIPE)
        pathlib.Path("other").mkdir()
        write("other/stack.yml", read("stack.yml").replace("in recipes", "in ../recipes"))
        self.assert_recipe_is_checked_once(".")

    def test_a_replaced_recipe_takes_no_port(self):
        write("stack.yml", WITH_DATABASE.replace("postgres:17", "postgres:17\n    ports: ['5432:5432']"))
        fix("stack.yml")
        self.assertIn("5432:5432", read(RECIPE))
        write("stack.prod.yml", OWN_DATABASE.replace("postgres:17", "postgres:17\n    ports: ['5432:5432']"))
        self.assertNotIn("port-clash", one_line(swarmplan("lint", ".").stdout))

    def assert_recipe_is_checked_once(self, *files):
        done = swarmplan("lint", *files, "--format", "json", codes=(1,))
        rules = [finding["rule"] for finding in json.loads(done.stdout)["findings"]]
        self.assertEqual(rules.count("stack-key-unknown"), 1)
        self.assertNotIn("not checked", one_line(done.stderr))

    def test_a_recipe_does_not_prevent_fixes_in_another_stack(self):
        write("stack.yml", WITH_DATABASE)
        fix("stack.yml")
        pathlib.Path("other").mkdir()
        write("other/stack.yml", "services:\n  api:\n    image: api:1\n    restart: on-failure\n")
        patch = swarmplan("lint", ".", "--diff", "--unsafe", codes=(1,)).stdout
        self.assertIn("condition: on-failure", one_line(patch))

    def test_lint_does_not_write_its_findings_over_the_recipe(self):
        write("stack.yml", WITH_DATABASE)
        fix("stack.yml")
        recipe = read(RECIPE)
        refused = swarmplan("lint", "stack.yml", "--format", f"json={RECIPE}", codes=(2,))
        self.assertIn(RECIPE, one_line(refused.stderr.splitlines()[-1]))
        self.assertEqual(read(RECIPE), recipe)


unittest.main(argv=sys.argv[:1] + sys.argv[2:])
