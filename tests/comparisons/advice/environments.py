"""environments.py SWARMPLAN: checks specs that extend another."""
import json
import sys
import unittest

from fix_cases import InOwnFolder, read, write
from fix_runs import fix, one_line, swarmplan
from stack_cases import NODES, database, findings, listed, report, routed, rows, stack_file

EXTENDS = 'extends = "base.toml"\n'


class Environments(InOwnFolder):
    def test_tables_are_merged_and_other_values_replaced(self):
        web = '[services.web]\nimage = "a:1"\nreplicas = {}\nports = ["{}:80"]\nenv = {{ {} }}\n'
        write("common/root.toml", NODES + web.format(1, 80, 'A = "1"'))
        write("base.toml", 'extends = "common/root.toml"\n[services.web]\nreplicas = 2\nenv.B = "2"\n')
        write("prod.toml", EXTENDS + '[services.web]\nports = ["81:80"]\n[fra.c]\nworkers = 5\n')
        write("flat/prod.toml", NODES[:-2] + "5\n" + web.format(2, 81, 'A = "1", B = "2"'))
        for command in ("stack", "labels", "bootstrap"):
            self.assertEqual(swarmplan(command, "prod.toml").stdout, swarmplan(command, "prod.toml", cwd="flat").stdout)
        self.assertEqual(findings("."), [("common/root.toml", "update-restarts-all-replicas", "info")])

    def test_a_path_begins_at_its_file_and_a_finding_stands_there(self):
        stack_file("shop/stack.yml", web=routed("shop"))
        base = listed("shop") + "[goals]\nsurvive = { zone = 2 }"
        write("base.toml", base + "\n")
        for name in ("prod", "staging"):
            write(f"envs/{name}.toml", 'extends = "../base.toml"\n' + NODES)
        self.assertEqual(rows("envs/prod.toml"), {"shop": "works"})
        found = json.loads(swarmplan("lint", ".", "--format", "json", codes=(1,)).stdout)["findings"]
        errors = [(each["file"], each["line"], each["rule"]) for each in found if each["severity"] == "error"]
        self.assertEqual({error[:2] for error in errors}, {("base.toml", 4)})
        self.assertEqual(len(errors), len(set(errors)))
        write("base.toml", base + f"\n[lint]\nignore = {[error[2] for error in errors]}\n")
        findings(".")
        write("base.toml", base + "\nmax_managers = true\n")
        self.assertEqual([file for file, _, _ in findings(".", code=2)], ["base.toml"])

    def test_a_comment_counts_only_in_its_own_file(self):
        comment = "  # swarmplan: allow manager-count-low because it is a lab\n"
        write("base.toml", "[cluster]\n[fra.a]\nmanagers = 1\nworkers = 2\n")
        write("lab.toml", EXTENDS[:-1] + comment)
        self.assertIn(("base.toml", "manager-count-low", "warning"), findings("lab.toml"))
        write("lab.toml", EXTENDS)
        write("base.toml", read("base.toml").replace("managers = 1\n", "managers = 1" + comment))
        self.assertNotIn("manager-count-low", [rule for _, rule, _ in findings("lab.toml", code=0)])

    def test_a_base_that_cannot_be_used(self):
        write("secret.toml", NODES)
        write("in/b.toml", 'extends = "a.toml"\n' + NODES)
        for base, words in (("b.toml", "cycle"), ("none.toml", "no such file"), ("../secret.toml", "outside of --root"),
                            ("notes.txt", "is not a spec")):
            write("in/a.toml", f'extends = "{base}"\n')
            self.assertIn(words, swarmplan("plan", "in/a.toml", "--root", "in", codes=(2,)).stderr.decode())
            swarmplan("lint", "in", "--root", "in", codes=(2,))

    def test_edits_leave_the_base_alone_and_name_the_other_environment(self):
        stack_file("shop/stack.yml", db=database(), web=routed("shop", environment={"DB_HOST": "db"}))
        write("base.toml", NODES + listed("shop"))
        write("prod.toml", EXTENDS)
        write("staging.toml", EXTENDS)
        self.assertIn("staging.toml also deploys shop/stack.yml", one_line(fix("prod.toml")))
        self.assertEqual((read("base.toml"), read("staging.toml")), (NODES + listed("shop"), EXTENDS))
        self.assertIn(report("prod.toml")["application"]["verdict"]["zone"], ("works", "recovers"))
        findings("staging.toml", code=1)

    def test_fix_keeps_the_shared_folders_of_the_base(self):
        stack_file("a/stack.yml", web=routed("a", volumes=["files:/files"]), old=routed("b", volumes=["/srv/old/b:/b"]))
        write("base.toml", NODES + '[stack]\nshared = "/srv/old"\n' + listed("a"))
        write("prod.toml", EXTENDS)
        fix("prod.toml", "--shared", "/srv/new")
        self.assertIn('["/srv/old", "/srv/new"]', read("prod.toml"))

    def test_suggest_does_not_write_a_base(self):
        base = NODES.replace("managers = 1", "managers = 3", 1)
        write("base.toml", base)
        write("prod.toml", EXTENDS)
        self.assertIn(b"base.toml", swarmplan("suggest", "prod.toml", "--write", codes=(2,)).stderr)
        self.assertEqual((read("base.toml"), read("prod.toml")), (base, EXTENDS))


unittest.main(argv=sys.argv[:1] + sys.argv[2:])
