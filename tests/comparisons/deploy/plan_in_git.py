"""plan_in_git.py SWARMPLAN: checks a plan that is committed, cloned, copied or damaged."""
import os
import pathlib
import subprocess

from deploy_runs import InProject, edit, main, plan_files, read, run, swarmplan, write


def clone(*options, ignored=""):
    write(".gitignore", ignored)
    identity = ["-c", "user.name=test", "-c", "user.email=test@example.com"]
    for words in (["init"], ["add", "."], [*identity, "commit", "-m", "Plan"], ["clone", *options, ".", "clone"]):
        subprocess.run(["git", *words], capture_output=True, check=True)
    os.chdir("clone")


class Clones(InProject):
    def test_check_passes_also_after_a_comment(self):
        self.project(volumes=["./files:/files"], environment=["DB_PASSWORD=first-secret"])
        swarmplan("plan")
        self.assertIn("compose.yml, line", read("plan/report.html"))
        clone()
        for name in ("compose.yml", "cluster.toml", "prod.env"):
            write(name, "# a note\n" + read(name))
        swarmplan("plan", "--check")
        swarmplan("plan")
        self.assertEqual(os.stat("plan/stack.yml").st_mode & 0o77, 0)

    def test_check_without_the_env_files(self):
        self.project(env_file="prod.env")
        swarmplan("plan")
        clone(ignored="*.env")
        self.assertIn("prod.env is not there", swarmplan("plan", "--check"))
        for name, old in [("compose.yml", "latest"), ("cluster.toml", "shop"), ("plan/stack.yml", "web:")]:
            edit(name, old, "changed")
            self.assertIn(name + ": ", swarmplan("plan", "--check", code=1))
            edit(name, "changed", old)

    def test_check_without_the_file_of_a_secret(self):
        self.project(secrets=["key"], configs=["site"])
        write("compose.yml", read("compose.yml") + "secrets: {key: {file: key.txt}}\nconfigs: {site: {file: a.conf}}\n")
        write("key.txt", "one")
        write("a.conf", "one")
        swarmplan("plan")
        clone(ignored="key.txt")
        self.assertIn("key.txt is not there", swarmplan("plan", "--check"))
        write("a.conf", "two")
        self.assertIn("a.conf: has changed", swarmplan("plan", "--check", code=1))

    def test_formatting_the_spec_leaves_the_plan_current(self):
        self.project()
        swarmplan("plan")
        edit("cluster.toml", "managers = 1", "managers=1")
        swarmplan("plan", "--check")
        edit("cluster.toml", "workers = 1", "workers = 2")
        swarmplan("plan", "--check", code=1)

    def test_diff_prints_no_password_that_the_last_plan_had(self):
        self.project(environment=["DB_PASSWORD=first-secret"])
        self.assertIn("do not commit plan/stack.yml", swarmplan("plan"))
        clone()
        edit("compose.yml", "DB_PASSWORD=first-secret", "DB_PASSWORD")
        for step in (lambda: None, lambda: os.remove("plan/deploy.json")):
            step()
            said = swarmplan("plan", "--check", "--diff", code=1)
            self.assertIn("stack.yml differs; its lines are not shown", said)
            self.assertNotIn("first-secret", said)

    def test_a_checkout_with_crlf(self):
        self.project()
        swarmplan("plan")
        files = plan_files()
        clone("-c", "core.autocrlf=true")
        self.assertIn("\r\n", read("plan/.swarmplan-manifest"))
        swarmplan("plan", "--check")
        self.assertNotIn("\r", read("plan/deploy.sh"))
        edit("plan/deploy.sh", "\n", "\r\n")
        self.assertIn("deploy.sh: has CRLF line ends", swarmplan("plan", "--check", code=1))
        swarmplan("plan")
        self.assertEqual(plan_files(), files)


class Help(InProject):
    def test_a_script_that_cannot_print_its_help_or_a_complaint_still_stops(self):
        for program in "ssh", "docker":
            write(f"bin/{program}", f"#!/bin/sh\ntouch {os.getcwd()}/called\nexit 1\n")
            os.chmod(f"bin/{program}", 0o755)
        shell = {"PATH": f"{os.getcwd()}/bin:{os.environ['PATH']}"}
        golden = pathlib.Path(__file__).resolve().parents[2] / "data/golden/edge-network"
        scripts = sorted(set(golden.glob("*.sh")) - {golden / "deploy.sh"})  # It only calls the program.
        self.assertEqual(len(scripts), 6)
        if not os.path.exists("/dev/full"):
            self.skipTest("This system has no /dev/full.")
        for script in scripts:
            for words in "--help >/dev/full", "--unheard-of 2>/dev/full":
                with self.subTest(script=script.name, words=words):
                    self.assertNotEqual(run(["sh", "-c", f'bash "$0" {words}', script], shell).returncode, 0)
                    self.assertFalse(os.path.exists("called"))


class Damage(InProject):
    def setUp(self):
        super().setUp()
        self.project('[stacks.own]\nfiles = "compose.yml"\n[stacks.site]\ncompose = "compose.yml"\n')
        swarmplan("plan")

    def test_a_lost_manifest(self):
        os.remove("plan/.swarmplan-manifest")
        swarmplan("plan", "--check")
        edit("cluster.toml", "workers = 1", "workers = 2")
        self.assertIn(".swarmplan-manifest is missing", swarmplan("plan", code=3))
        said = swarmplan("plan", "--force")
        self.assertIn("+ fra-a-worker-2", said)
        self.assertIn("fra-a-worker-2", read("plan/machines.auto.tfvars.json"))

    def test_what_cannot_be_compared_is_named(self):
        everything = "node labels, the stack own, the stack shop and the stack site."
        for name, named in [("stacks/site.yml", ": the stack site."), ("deploy.json", everything)]:
            os.remove("plan/" + name)
            said = swarmplan("plan")
            self.assertIn(named, said)
            self.assertNotIn("+ s", said)
        for old, new in [('record": 1', 'record": 2'), ('"stacks": [', '"stacks": [7, '), ('"pools"', "<<<<<<<")]:
            edit("plan/deploy.json", old, new)
            self.assertIn(everything, swarmplan("plan", "--force"))

    def test_the_users_own_files_stop_the_plan(self):
        for name in ("deploy.json", ".gitattributes"):
            write("plan/" + name, "mine\n")
            self.assertIn(f"plan/{name}: was edited", swarmplan("plan", code=3))
            self.assertEqual(read("plan/" + name), "mine\n")
            swarmplan("plan", "--force")


main()
