#!/usr/bin/env python3
"""plain_docker.py SWARMPLAN: checks what users get who deploy without the scripts, or who review a plan."""
import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SWARMPLAN = os.path.abspath(sys.argv[1])
TOP = Path(__file__).resolve().parents[3]
CALLERS = "deploy.sh", "labels.sh"  # They only call the program.
END_OF_PLAN = "\n# ==== The plan ends here."
THREE = "[fra.a]\nmanagers = 3\nworkers = 2\n"


def run(*words, **options):
    return subprocess.run(words, capture_output=True, text=True, check=True, **options)


def swarmplan(*words):
    return run(SWARMPLAN, *words)


class InFolder(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        os.chdir(folder.name)


class LabelCommands(InFolder):
    def calls_of(self, commands):
        """Pipes the commands into sh, and returns the arguments that docker gets."""
        Path("docker").write_text('#!/bin/sh\nprintf "%s\\0" "$@"; printf "\\1"\n')
        os.chmod("docker", 0o755)
        ran = run("/bin/sh", input=commands, env={"PATH": os.getcwd()})
        self.assertEqual((ran.stderr, sorted(os.listdir())), ("", ["cluster.toml", "docker"]))
        return [call.split("\0")[:-1] for call in ran.stdout.split("\1")[:-1]]

    def test_each_node_gets_its_labels_whatever_they_hold(self):
        for value in ["ssd", "$(docker x) $HOME", "a | docker * [x] \\", "a\ndocker x"]:
            labels = f"labels = {{ disk = {json.dumps(value)} }}"
            Path("cluster.toml").write_text(
                f"{THREE}{labels}\n[fra.b]\n{labels}\nworkers = {{ min = 1, max = 9, match = '10.1.0.0/24' }}\n")
            commands = swarmplan("labels", "--format", "commands").stdout
            nodes = json.loads(swarmplan("labels", "--format", "json").stdout)["nodes"]
            self.assertEqual([node["labels"]["disk"] for node in nodes], [value] * 5)
            self.assertCountEqual(self.calls_of(commands), [
                ["node", "update", *(word for kv in node["labels"].items() for word in ("--label-add", "=".join(kv))),
                 node["hostname"]] for node in nodes])
            self.assertRegex(commands, r"# .*fra\.b, .* host names are unknown.*\n#   docker .*zone=fra\.b NODE\n")

    def pipe(self, spec, docker, shell="sh"):
        """Pipes the commands into the shell, in which `docker` has this body."""
        Path("cluster.toml").write_text(spec)
        commands = swarmplan("labels", "--format", "commands").stdout
        return subprocess.run([shell], input=f"docker() {{ {docker}; }}\n{commands}", capture_output=True, text=True)

    def test_a_refused_node_fails_the_pipe(self):
        for node in ["manager-1", "manager-3", "worker-2"]:
            self.assertEqual(self.pipe(THREE, f"case $* in *{node}) return 1 ;; esac").returncode, 1)
        self.assertEqual(self.pipe(THREE, ":").returncode, 0)

    def test_a_pin_on_another_node_stops_all_commands(self):
        def pinned(label, nodes, service):
            return f"[cluster.labels]\n'{label}=true' = {nodes}\n{THREE}[services.db]\nimage = 'db:1'\n{service}\n"

        one, both = ["fra-a-worker-1"], ["fra-a-worker-1", "fra-a-worker-2"]
        where, data = "where = 'node.labels.db == true'\n", "volumes = ['data:/data']\n"
        for spec, holders, code in [
            (pinned("db", one, where + data), "", 0),
            (pinned("db", one, where + data), "fra-a-worker-1", 0),
            (pinned("db", one, where + data), "fra-a-worker-2", 1),
            (pinned("db", one, where + data), "fra-a-worker-1 fra-a-worker-10", 1),
            (pinned("db", both, where + data + "replicas = 2"), "fra-a-worker-2 fra-a-worker-1", 0),
            (pinned("db", both, where + data + "replicas = 2"), "fra-a-worker-2 old", 1),
            (pinned("db", one, where), "old", 0),
            (pinned("shop.db-data", one, ""), "old", 1),
        ]:
            for shell in ["sh", "bash"]:
                with self.subTest(spec=spec, holders=holders, shell=shell):
                    ran = self.pipe(spec, f"if [ $2 = ls ]; then printf '%s\\n' {holders}; else echo $2; fi", shell)
                    self.assertEqual((ran.returncode, ran.stdout), (code, "" if code else "update\n" * 5))
                    self.assertEqual("docker node update --label-rm" in ran.stderr, code == 1)
        ran = self.pipe(pinned("db", one, where + data), "[ $2 != ls ] && echo $2")
        self.assertEqual((ran.returncode, ran.stdout), (1, ""))


class Variables(InFolder):
    def note_of(self, environment, settings=""):
        """Returns what `stack` says, which the head of the file must say too."""
        Path("compose.yml").write_text(json.dumps({"services": {"web": {"image": "a:1", "environment": environment}}}))
        Path("prod.env").write_text("A=1\nB=2\nC=3\n")
        Path("cluster.toml").write_text(f"{THREE}[stack]\ncompose = 'compose.yml'\n{settings}")
        printed = swarmplan("stack", "cluster.toml")
        for line in printed.stderr.removeprefix("note: ").splitlines():
            self.assertIn(f"\n# {line}\n", printed.stdout.partition("\nservices:")[0])
        return printed.stderr

    def test_those_of_an_env_file(self):
        note = self.note_of(["X=${A}", "Y=${B:-9}", "C", "Z=${D:-9}", "E"], "env_file = 'prod.env'\n")
        self.assertIn("refuses this stack unless you export A, B, C.", note)
        self.assertIn("swarmplan stack --values", note)

    def test_one_that_only_swarmplan_computes(self):
        self.assertIn("cannot compute the variables SWARMPLAN_*", self.note_of(["X=${A:-${B}}"]))

    def test_those_without_a_value(self):
        self.assertIn("unless you export A.", self.note_of(["X=${A}", "Y=${B:-9}"]))

    def test_no_note_if_plain_docker_lacks_nothing(self):
        self.assertEqual(self.note_of(["X=$$A", "Y=${B:-9}", "C"]), "")


class Plans(InFolder):
    def test_git_knows_the_generated_files(self):
        Path("cluster.toml").write_text(THREE)
        os.mkdir("plan")
        for name in ("mine.sh", "mine.json"):
            Path("plan", name).write_text("mine\n")
        swarmplan("plan")
        run("git", "init")
        for attribute in ("linguist-generated", "gitlab-generated"):
            lines = run("git", "check-attr", attribute, *os.listdir("plan"), cwd="plan").stdout.splitlines()
            self.assertCountEqual([line.split(":")[0] for line in lines if line.endswith(": set")],
                                  ["bootstrap.sh", "deploy.sh", "labels.sh", "report.html", "report.json",
                                   "deploy.json", "machines.auto.tfvars.json"])

    def test_only_a_swarm_needs_its_ports(self):
        for spec, has_swarm in [(THREE, True), ("[fra.a]\nloadbalancers = 1\nservices = 2\n", False)]:
            Path("cluster.toml").write_text(spec)
            swarmplan("plan")
            self.assertEqual("2377" in Path("plan/NEXT.md").read_text(), has_swarm)

    def test_every_script_is_the_same_after_its_plan(self):
        scripts = {}
        for number, spec in enumerate(["examples/edge/network.toml", "tests/engines/network/whole_plan.toml",
                                       "examples/appwrite/decentralized/cluster.toml", "examples/three-zones.toml"]):
            swarmplan("plan", str(TOP / spec), "-o", str(number))
            for script in set(Path(str(number)).glob("*.sh")) - {Path(str(number), name) for name in CALLERS}:
                scripts.setdefault(script.name, []).append(script.read_text())
        self.assertEqual(len(scripts), 5)
        for name, texts in scripts.items():
            with self.subTest(name):
                self.assertEqual({text.count(END_OF_PLAN) for text in texts}, {1})
                plans, rests = zip(*(text.split(END_OF_PLAN) for text in texts))
                self.assertGreater(len(set(plans)), 1)
                self.assertEqual(len(set(rests)), 1)
                self.assertIn("\nusage() {\n", rests[0])


unittest.main(argv=sys.argv[:1])
