"""planted_passwords.py SWARMPLAN: plants a marked password in each place that can hold one, runs the commands in all
formats, and searches what they print and write. Only the written stack, and an edit of the user's own file, may repeat
a password that this file has."""
import itertools
import json
import os
import pathlib
import re
import shutil
import string
import sys
import textwrap
import unittest

import yaml

from deploy_runs import (AT_DEPLOY, LAYOUT, SWARMPLAN, InProject, edit, empty_swarm, main, plan_files, read, run,
                         swarmplan, write)
from password_places import CONTAINERS, FILES, SECTIONS, SETTINGS, SPEC_LINES

MARK = "planted"
MASK = "***masked***"
# The passwords differ and have no digit, so that each is found by its place alone.
ENDINGS = itertools.product(string.ascii_lowercase, repeat=3)
LINT = ["lint", "--select", "all", "--verbose"] + [
    f"--format={each}=out/lint.{each}" for each in "json sarif junit checkstyle github gitlab markdown".split()]
# With these texts, findings are about the value itself. None of them changes what is a password.
FAULTS = ["@@$", "@@$$1${", "@@{{.Nothing}}", "@@{{", "@@$@@", "@@$@@-$@@", "@@`"]
# The client of a snapshot only passes bytes to the engine.
RELAY = """import os, select, socket
engine = socket.socket(socket.AF_UNIX)
engine.connect(os.environ["DOCKER_HOST"].removeprefix("unix://"))
while data := os.read(source := select.select([0, engine.fileno()], [], [])[0][0], 65536):
    (engine.sendall if source == 0 else open(1, "wb", closefd=False).write)(data)
"""


def planted(text):
    return re.sub("@@", lambda _: MARK + "".join(next(ENDINGS)), text)


def stack_of(settings, sections=""):
    services = [f"  web{i}:\n    image: web:1\n{textwrap.indent(each, '    ')}\n" for i, each in enumerate(settings)]
    return planted(sections + "services:\n" + "".join(services))


def in_formats(formats, *words):
    return [[*words, "--format", each] for each in formats.split()]


def reading_commands(*inputs):
    """Returns the commands that take a spec, stack files or a snapshot."""
    return [[*LINT, "--format=text", *inputs], ["lint", "--select", "all", "--write-baseline", "out/known", *inputs],
            ["report", "--details", *inputs], *in_formats("text json markdown html", "report", *inputs),
            *in_formats("text json markdown", "simulate", "--max", "node", *inputs),
            *in_formats("svg mermaid dot", "diagram", *inputs), *in_formats("text json", "maintain", *inputs),
            *in_formats("text json", "suggest", *inputs)]


class Planted(InProject):
    def assert_clean(self, commands, shell=None):
        """Searches the output of each command, and the files that it writes into the folder out."""
        os.makedirs("out", exist_ok=True)
        leaks = []
        for words in commands:
            done = run([SWARMPLAN, *words], shell)
            self.assertIn(done.returncode, (0, 1, 2), done.stderr)
            self.assertNotIn("--help", done.stderr)
            texts = {"output": done.stdout + done.stderr}
            for path in pathlib.Path("out").iterdir():
                texts[path.name] = path.read_text()
                path.unlink()
            leaks += [f"{words[0]} {words[-1]}, {name}: {found[0]}" for name, text in texts.items()
                      for found in re.finditer(f".{{0,100}}{MARK}.{{0,40}}", text, re.IGNORECASE)]
        self.assertEqual(len(leaks), 0, "\n".join(["", *leaks]))

    def files_with_passwords(self):
        return {name for name, text in plan_files().items() if MARK in text}


class InFiles(Planted):
    def test_a_stack_file(self):
        write("stack.yml", stack_of(SETTINGS, SECTIONS))
        write("cluster.toml", LAYOUT + '[stacks.shop]\nfiles = "stack.yml"\n')
        self.assert_clean([*reading_commands("stack.yml"), ["init", "-"]])
        swarmplan("plan")
        self.assertEqual(self.files_with_passwords(), set())
        first = plan_files()
        edit("stack.yml", MARK, "another")
        swarmplan("plan")
        self.assertEqual(plan_files(), first)

    def test_a_spec_with_its_compose_file_and_its_other_files(self):
        mounts = ", ".join(f"'./{name}:/etc/app/{name}:ro'" for name in FILES)
        others = ["env_file: web.env", "command: serve ${FROM_FILE}", "secrets: [login]", f"volumes: [{mounts}]"]
        write("compose.yml", stack_of(SETTINGS + others, SECTIONS + "secrets: {login: {file: login.txt}}\n"))
        for name, text in {**FILES, "web.env": "ANY=@@\n", "prod.env": "FROM_FILE=@@\n", "login.txt": "@@"}.items():
            write(name, planted(text))
        write("cluster.toml", LAYOUT + f'[stack]\ncompose = "compose.yml"\nenv_file = "prod.env"\n{AT_DEPLOY}'
              f'as_configs = {list(FILES)}\n[services.own]\nimage = "own:1"\nreplicas = 1\n'
              + planted("\n".join(SPEC_LINES)))
        self.assert_clean([*reading_commands("cluster.toml"), ["stack", "--explain"], ["plan", "--diff"]])
        self.assertEqual(self.files_with_passwords(), {"stack.yml"})
        stack = yaml.safe_load(read("plan/stack.yml"))
        self.assertEqual(({each["file"] for each in stack["secrets"].values()}, stack.get("configs")),
                         ({f"./{name}" for name in [*FILES, "login.txt"]}, None))
        write("before.json", run([SWARMPLAN, "report", "--format", "json"]).stdout)
        edit("compose.yml", MARK, MARK + "new")
        self.assert_clean([["plan", "--check", "--diff"], ["report", "--against", "before.json"], ["plan"]])

    def test_each_password_makes_the_written_stack_private(self):
        write("cluster.toml", LAYOUT + '[stack]\ncompose = "compose.yml"\n')
        for setting in SETTINGS:
            with self.subTest(setting):
                write("compose.yml", stack_of([setting]))
                said = swarmplan("plan", "--quiet", "--force")
                is_private = os.stat("plan/stack.yml").st_mode & 0o77 == 0
                has_password = self.files_with_passwords() == {"stack.yml"}
                self.assertEqual(has_password, not setting.startswith(("build", "x-")))
                self.assertGreaterEqual(is_private, has_password)
                self.assertEqual("do not commit plan/stack.yml" in said, has_password)
                self.assertNotIn(MARK, said)

    def test_the_note_names_every_file_with_a_password(self):
        for name in "abcd":
            write(f"{name}.yml", stack_of(["user: app" if name == "c" else "environment: [_APP_OPENSSL_KEY_V1=@@]"]))
        write("cluster.toml", LAYOUT + "".join(f'[stacks.{name}]\ncompose = "{name}.yml"\n' for name in "abcd"))
        self.assertIn("do not commit plan/stacks/a.yml, plan/stacks/b.yml and plan/stacks/d.yml: they have the "
                      "password in _APP_OPENSSL_KEY_V1.", swarmplan("plan"))

    def test_a_message_about_the_value_itself(self):
        write("cluster.toml", LAYOUT + '[stack]\ncompose = "stack.yml"\n')
        for fault in FAULTS:
            with self.subTest(fault):
                write("stack.yml", stack_of([each.replace("@@", fault) for each in SETTINGS
                                             if not re.search(r"[\[{].*@@", each)]))
                self.assert_clean([[*LINT, "--format=text", "stack.yml"], [*LINT, "--format=text", "cluster.toml"],
                                   ["lint", "--write-baseline", "out/known", "stack.yml"],
                                   ["report", "--details", "stack.yml"], ["report", "--format=json"],
                                   ["stack", "--explain"]])

    def test_the_excerpt_of_each_line_with_a_syntax_error(self):
        texts = [("stack.yml", stack_of([each])) for each in SETTINGS] + [("stack.yml", planted(SECTIONS))]
        texts += [("cluster.toml", planted(f"{LAYOUT}[services.own]\n{each}\n")) for each in SPEC_LINES]
        for name, text in texts:
            for line in (each for each in text.splitlines() if MARK in each):
                with self.subTest(line):
                    write(name, text.replace(line, line + " \x01"))
                    said = run([SWARMPLAN, "lint", name])
                    self.assertIn(MASK, said.stdout + said.stderr)
                    self.assertNotIn(MARK, said.stdout + said.stderr)


class InSwarm(Planted):
    def setUp(self):
        super().setUp()
        self.swarm = self.enterContext(empty_swarm())
        write("relay.py", RELAY)
        converts = f'case " $* " in *" stack deploy "*) exec {shutil.which("docker")} "$@" ;; esac'
        self.swarm.add_program("docker", f"{converts}\nexec {sys.executable} {os.getcwd()}/relay.py")

    def start(self, name, container, labels=None):
        of_stack = {"com.docker.stack.namespace": "shop"}
        self.swarm.create_service({
            "Name": f"shop_{name}", "Labels": {**of_stack, **(labels or {})},
            "TaskTemplate": {"ContainerSpec": {"Image": "web:1", "Labels": of_stack, **container}},
            "Mode": {"Replicated": {"Replicas": 1}}})

    def save_snapshot(self, *options):
        write("swarm.json", run([SWARMPLAN, "snapshot", *options], self.swarm.environment).stdout)

    def test_a_snapshot_and_the_commands_that_read_it(self):
        self.swarm.new_tasks_become("rejected", service="shop_web0", error=planted("mount: addr=nas,password=@@"))
        for i, container in enumerate(json.loads(planted(json.dumps(CONTAINERS)))):
            self.start(f"web{i}", container, {"traefik.http.middlewares.a.basicauth.users": planted("admin:@@")})
        write("stack.yml", stack_of(SETTINGS[-23:-2]))
        write("cluster.toml", LAYOUT + '[stack]\ncompose = "stack.yml"\n')
        self.assert_clean([["snapshot"], ["report", "--live", "--details"], ["init", "--live", "-"]],
                          self.swarm.environment)
        self.save_snapshot("--env")
        self.assertNotIn(MASK, read("swarm.json"))
        self.assert_clean([*reading_commands("swarm.json"), ["import", "swarm.json"], ["rebalance", "swarm.json"],
                           *in_formats("text json", "migrate", "swarm.json", "cluster.toml")])
        with_values = swarmplan("report", "--details", "swarm.json")
        self.save_snapshot()
        self.assertIn(f'["redis-server","--requirepass","{MASK}","--appendonly","yes"]', read("swarm.json"))
        self.assertEqual(swarmplan("report", "--details", "swarm.json"), with_values)
        self.assertNotIn(MASK, swarmplan("import", "swarm.json"))
        self.assert_clean([*in_formats("text json", "drift", "cluster.toml", "swarm.json"),
                           ["stack", "--from-live", "shop", "swarm.json"]])

    @unittest.skipUnless(shutil.which("docker"), "drift compares services with Docker's client")
    def test_a_mask_is_no_difference_and_no_value(self):
        words, script = ["serve", "--password", MARK, "--port", "80"], f"redis-cli -a {MARK} ping $HOST"
        self.start("web", {"Args": words, "Healthcheck": {"Test": ["CMD-SHELL", script]}}, {"backup.token": MARK})
        self.save_snapshot()
        written = run([SWARMPLAN, "stack", "--from-live", "shop", "swarm.json"]).stdout
        web = yaml.safe_load(written)["services"]["web"]
        self.assertEqual((web["command"], web["deploy"]["labels"], web["healthcheck"]["test"][1]),
                         (["serve", "--password", "${WEB_COMMAND_1:?}", "--port", "80"],
                          ["backup.token=${WEB_DEPLOY_LABELS_1:?}"], "redis-cli -a ${WEB_HEALTHCHECK_TEST_1:?}"))
        write("stack.yml", yaml.safe_dump({"services": {"web": {
            "image": "web:1", "command": words, "healthcheck": {"test": script.replace("$", "$$")},
            "deploy": {"labels": {"backup.token": MARK}}}}}))
        write("cluster.toml", LAYOUT + '[stacks.shop]\nfiles = "stack.yml"\n')
        self.assertEqual(self.differences(), set())
        edit("stack.yml", "'80'", "'81'")
        self.assertEqual(self.differences(), {"command"})

    @unittest.skipUnless(shutil.which("docker"), "drift compares services with Docker's client")
    def test_a_snapshot_lets_nobody_test_a_guess_of_a_secret(self):
        write("compose.yml", "services: {web: {image: 'web:1', secrets: [key]}}\nsecrets: {key: {file: key.txt}}\n")
        write("key.txt", "summer2026")
        write("cluster.toml", LAYOUT + '[stack]\ncompose = "compose.yml"\n')
        name = yaml.safe_load(run([SWARMPLAN, "stack", "--values"]).stdout)["secrets"]["key"]["name"]
        grant = {"SecretName": name, "SecretID": self.swarm.create_secret(name),
                 "File": {"Name": "key", "UID": "0", "GID": "0", "Mode": 0o444}}
        self.start("web", {"Secrets": [grant]})
        self.save_snapshot()
        self.assertNotIn(name.rpartition("-")[2], read("swarm.json"))
        self.assertEqual([each for each in self.differences() if "secret" in each], [])
        written = yaml.safe_load(run([SWARMPLAN, "stack", "--from-live", "shop", "swarm.json"]).stdout)
        self.assertEqual(written["secrets"], {"shop_key": {"external": True, "name": "shop_key-${SHOP_KEY_NAME_1:?}"}})
        write("key.txt", "winter2027")
        drift = run([SWARMPLAN, "drift", "--live"], self.swarm.environment).stdout
        self.assertIn("secret key differs", drift)
        self.assertNotRegex(drift, "key-[0-9a-f]{12}")

    @staticmethod
    def differences():
        found = json.loads(run([SWARMPLAN, "drift", "cluster.toml", "swarm.json", "--format", "json"]).stdout)
        return {each["what"] for each in found["differences"] if each["kind"] == "service"} - {"network shop_default"}


main()
