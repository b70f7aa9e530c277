"""project_commands.py SWARMPLAN: checks that `init` and `lint` follow the commands with which a project is run."""
import json
import os
import subprocess
import sys
import tomllib
import unittest

from fix_cases import InOwnFolder, read, write
from fix_runs import SWARMPLAN, swarmplan
from stack_cases import SPREAD, database, findings, rows, stack_file

PLAIN = {"image": "acme/web:1"}
WEB = {**PLAIN, "deploy": SPREAD}
BOTH = ["compose.yml", "ops/data.yml"]
UP = "docker compose -f compose.yml -f ops/data.yml up -d"
DEPLOY = "docker stack deploy -c"


def spec_with(scripts):
    for path, text in scripts.items():
        write(path, text + "\n")
    spec = tomllib.loads(swarmplan("init", "-").stdout.decode())
    for path in scripts:
        os.remove(path)
    return spec


def stacks_with(scripts):
    return {name: table["files"] for name, table in spec_with(scripts).get("stacks", {}).items()}


class ComposeUp(InOwnFolder):
    def setUp(self):
        super().setUp()
        stack_file("compose.yml", web=PLAIN)
        stack_file("ops/data.yml", db=database())
        stack_file("compose.other.yml", queue=PLAIN)

    def test_the_command_decides_the_files(self):
        for scripts in [
                {"README.md": f"1. Start it: `{UP}`"},
                {"README.md": "```sh\n$ docker-compose \\\n  --file=compose.yml \\\n  -f ./ops/data.yml \\\n  up\n```"},
                {"Makefile": "DC := docker compose -f compose.yml -f ops/data.yml\nup:\n\t@$(DC) up -d --pull always\n"
                             "dev:\n\tdocker compose -f compose.yml -f compose.other.yml up"},
                {"start.sh": 'if a; then\n  DC="docker compose"\nelse\n  DC=docker-compose\nfi\n'
                             '$DC -f compose.yml -f ops/data.yml up -d "$@"'},
                {"start.sh": 'FILES=(-f compose.yml -f ops/data.yml)\ndocker compose "${FILES[@]}" up'},
                {"start.sh": f'TAG="$TAG" \\\n  {UP}'},
                {"start.sh": "export COMPOSE_FILE=compose.yml:ops/data.yml\ndocker compose pull && docker compose up"},
                {"start.sh": "COMPOSE_FILE=compose.yml:ops/data.yml docker --context a compose up"},
                {"ops/deploy.sh": 'cd "$(dirname "$0")"\ndocker compose -f ../compose.yml -f data.yml up -d'},
                {".github/workflows/deploy.yml": f"steps:\n  - run: ssh host 'cd /srv/app && {UP}'",
                 "README.md": "    docker compose up"},
                {".env": "COMPOSE_FILE=compose.yml:ops/data.yml",
                 "README.md": "    docker compose -f compose.other.yml up"}]:
            spec = spec_with(scripts)
            self.assertEqual(spec["stack"]["compose"], BOTH, scripts)
            self.assertIn("where", spec["services"]["db"])

    def test_other_commands_decide_nothing(self):
        for scripts in [{"README.md": f"    {UP} db"}, {"README.md": f"    {UP} --exit-code-from web"},
                        {"README.md": f"## Development\n\n    {UP}"}, {"CONTRIBUTING.md": f"    {UP}"},
                        {"README.md": f"    docker compose up\n\nWith a database:\n\n    {UP}"},
                        {"README.md": "    " + UP.replace("docker", "podman")}, {"ops/README.md": f"    {UP}"},
                        {"deploy.sh": "docker compose -f compose.other.yml up"},
                        {"start.sh": f"echo {UP}"}, {"start.sh": UP.replace(" up", " down")},
                        {"start.sh": UP.replace(" up", " $MORE up")}, {".github/workflows/main.yml": f"run: {UP}"}]:
            self.assertEqual(spec_with(scripts)["stack"]["compose"], ["compose.yml"], scripts)

    def test_a_line_that_deploys_a_stack_wins(self):
        self.assertEqual(stacks_with({"README.md": f"    {UP}\n    {DEPLOY} compose.yml shop"}),
                         {"shop": "compose.yml"})

    def test_a_key_for_swarm_does_not_split_the_application(self):
        stack_file("compose.yml", web=WEB)
        self.assertEqual(spec_with({"README.md": f"    {UP}"})["stack"]["compose"], BOTH)
        self.assertEqual(list(stacks_with({"README.md": "    docker compose up"}).values()), ["compose.yml"])

    def test_commands_that_disagree_are_a_question(self):
        write("README.md", f"    {UP}\n    docker compose -p shop -f compose.yml -f compose.other.yml up\n")
        said = swarmplan("init", codes=(2,)).stderr.decode()
        self.assertFalse(os.path.exists("cluster.toml"))
        first, second = [line for line in said.splitlines() if "swarmplan init -f" in line]
        self.assertIn("README.md:1", first)
        subprocess.run(["sh", "-c", f'swarmplan() {{ "$0" "$@"; }}; {second}', SWARMPLAN], check=True,
                       capture_output=True)
        spec = tomllib.loads(read("cluster.toml"))
        self.assertEqual((spec["cluster"]["name"], spec["stack"]["compose"]),
                         ("shop", ["compose.yml", "compose.other.yml"]))

    def test_the_command_decides_the_name_and_the_env_file(self):
        write(".env", "COMPOSE_PROJECT_NAME=usual\n")
        write("live.env", "COMPOSE_PROJECT_NAME=live\n")
        stack_file("wiki/compose.yml", web=PLAIN)
        for command, name, env_file in [("docker compose up", "usual", ".env"),
                                        ("docker compose -p shop up", "shop", ".env"),
                                        ("COMPOSE_PROJECT_NAME=shop docker compose up", "shop", ".env"),
                                        ("docker compose --env-file live.env up", "live", "live.env"),
                                        ("cd wiki && docker compose --env-file a.env up", "wiki", "wiki/a.env")]:
            spec = spec_with({"start.sh": command})
            self.assertEqual((spec["cluster"]["name"], spec["stack"]["env_file"]), (name, env_file), command)

    def test_a_profile_runs_if_all_commands_choose_it(self):
        stack_file("compose.yml", web=PLAIN, **{name: {**PLAIN, "profiles": [name]} for name in ("mail", "cpu", "gpu")})
        write("README.md", "".join(f"    docker compose --profile mail --profile {name} up\n"
                                   for name in ("cpu", "gpu")))
        swarmplan("init")
        swarmplan("plan")
        self.assertEqual([name for name in ("mail", "cpu", "gpu") if f"  {name}:" in read("plan/stack.yml")], ["mail"])


class Stacks(InOwnFolder):
    def test_a_second_environment_is_listed_if_it_can_run_beside_the_first(self):
        stack_file("stack.yml", web=WEB)
        stack_file("stack.prod.yml", web={"ports": ["81:80"]})
        script = (f"{DEPLOY} stack.yml -c stack.dev.yml shop-dev\n{DEPLOY} stack.yml -c stack.prod.yml shop")
        first = {"shop": ["stack.yml", "stack.prod.yml"]}
        for port, expected in [("82", {**first, "shop-dev": ["stack.yml", "stack.dev.yml"]}), ("81", first)]:
            stack_file("stack.dev.yml", web={"ports": [port + ":80"]})
            self.assertEqual(stacks_with({"up.sh": script}), expected)
            write("up.sh", script)
            findings(".")
            swarmplan("init")
            findings(".")
            os.remove("cluster.toml")

    def test_a_line_for_staging_does_not_displace_production(self):
        for name in "production", "staging":
            stack_file(f"stack.{name}.yml", web={**WEB, "ports": ["80:80"]})
        self.assertEqual(list(stacks_with({"README.md": f"    {DEPLOY} stack.staging.yml shop"}).values()),
                         ["stack.production.yml"])

    def test_a_second_environment_without_a_name_is_not_listed(self):
        for name in "prod", "qa":
            stack_file(f"stack.{name}.yml", web=WEB)
        self.assertEqual(list(stacks_with({"up.sh": f"{DEPLOY} stack.qa.yml $A\n{DEPLOY} stack.prod.yml $A"}).values()),
                         ["stack.prod.yml"])

    def test_the_stacks_of_a_manual_that_publish_one_port_are_alternatives(self):
        for name in "ab":
            stack_file(f"{name}.yml", **{name: {**WEB, "ports": ["80:80"]}})
        lines = f"    {DEPLOY} a.yml a\n    {DEPLOY} b.yml b"
        self.assertEqual(stacks_with({"README.md": lines}), {"a": "a.yml"})
        self.assertEqual(stacks_with({"up.sh": lines}), {"a": "a.yml", "b": "b.yml"})

    def test_the_parts_of_a_command_with_unknown_files_are_a_question(self):
        write("parts/a.yml", "services: {a: {image: a, networks: [inner], deploy: {mode: global}}}\n")
        write("parts/b.yml", "services: {b: {image: b, deploy: {mode: global}}}\nnetworks: {inner: {}}\n")
        stack_file("jobs/seed.yml", seed=WEB)
        write("seed.sh", f"{DEPLOY} jobs/seed.yml $1\n")
        write("Makefile", "FILES = $(patsubst %,-c %,$(wildcard parts/*))\nup:\n\tdocker stack deploy $(FILES) shop\n")
        said = swarmplan("init", codes=(2,)).stderr.decode()
        self.assertIn("swarmplan init -f parts/a.yml -f parts/b.yml  # Makefile:3", said)
        self.assertFalse(os.path.exists("cluster.toml"))
        self.assertNotIn(b"skipped", swarmplan("init", "-f", "parts/a.yml", "-f", "parts/b.yml").stderr)

    def test_an_assignment_holds_until_its_block_ends(self):
        stack_file("a.yml", web=WEB)
        stack_file("b.yml", queue=WEB)
        for text in [f"N=one\n{DEPLOY} a.yml $N\nN=two\n{DEPLOY} b.yml ${{N:?}}",
                     f"a() {{\n  N=one\n  {DEPLOY} a.yml $N\n}}\nb() {{\n  export N=two; {DEPLOY} b.yml $N\n}}"]:
            self.assertEqual(stacks_with({"up.sh": text}), {"one": "a.yml", "two": "b.yml"}, text)

    def test_the_name_may_come_from_an_env_file(self):
        stack_file("a.yml", web=WEB)
        for script, text in [("up.sh", f". ./.env\n{DEPLOY} a.yml ${{N:-other}}"),
                             ("Makefile", f"include .env\nN ?= other\nup:\n\t{DEPLOY} a.yml $(N)")]:
            self.assertEqual(stacks_with({script: text, ".env": "N=shop"}), {"shop": "a.yml"})


class NameVariable(InOwnFolder):
    def setUp(self):
        super().setUp()
        pin = {"placement": {"constraints": ["node.labels.${APP}.data == true"]}}
        stack_file("stack.yml", db=database(deploy=pin))

    def test_the_variable_must_reach_docker(self):
        line = f"{DEPLOY} stack.yml"
        for script, text, variable in [
                ("up.sh", f'export APP=shop\n{line} "$APP"', "APP"), ("up.sh", f"APP=shop\n{line} $APP", None),
                ("up.sh", f"set -a\nAPP=shop\n{line} $APP", "APP"), ("up.sh", f"{line} ${{APP?is not set}}", "APP"),
                ("up.sh", f"APP=$1\nAPP=$APP {line} $APP", "APP"), ("up.sh", f"export APP=a\n{line} $APP-b", None),
                ("up.sh", f"export OTHER=shop\n{line} $OTHER", None),
                ("Makefile", f"APP ?= shop\nexport APP\nup:\n\t{line} $(APP)", "APP"),
                (".gitlab-ci.yml", f"variables:\n  APP: shop\nup:\n  script:\n    - {line} $APP", "APP")]:
            [table] = spec_with({script: text})["stacks"].values()
            self.assertEqual(table.get("name_variable"), variable, text)

    def test_the_verdict_has_its_value(self):
        write("up.sh", f"export APP=shop\n{DEPLOY} stack.yml $APP\n")
        swarmplan("init")
        self.assertIn("shop.data", read("cluster.toml"))
        self.assertNotEqual(rows(level="node")["shop"], "unknown")
        swarmplan("plan")
        self.assertNotIn("Add the pins below", read("plan/NEXT.md"))

    def test_the_name_wins_over_the_shell(self):
        write("cluster.toml", '[fra.a]\nmanagers = 1\n[stack]\nname_variable = "APP"\n'
                              '[stacks.shop]\ncompose = "stack.yml"\n')
        printed = swarmplan("stack", "--values", env={**os.environ, "APP": "other", "PASSWORD": "a"}).stdout
        self.assertIn(b"node.labels.shop.data", printed)


class Lint(InOwnFolder):
    def setUp(self):
        super().setUp()
        write("compose.yml", "services: {web: {image: a}, cache: {image: b}}\nnetworks: {inner: {}}\n")
        write("ops/stack.yml", "services:\n  web: {networks: [inner], deploy: {mode: global}}\n  mail: {image: c}\n")

    def test_files_are_checked_as_the_command_merges_them(self):
        for command in [f"{DEPLOY} compose.yml -c ops/stack.yml shop",
                        "docker compose -f compose.yml -f ops/stack.yml up",
                        f"docker compose -f compose.yml -f ops/stack.yml config | {DEPLOY} - shop"]:
            write("up.sh", command + "\n")
            self.assertEqual(findings(".", "--fail-on", "warning"), [], command)

    def test_a_mistake_in_a_shared_base_is_reported_once(self):
        write("compose.yml", read("compose.yml").replace("image: b", "image: b, mem_limit: 1g"))
        write("ops/other.yml", read("ops/stack.yml"))
        write("up.sh", "".join(f"{DEPLOY} compose.yml -c ops/{name}.yml shop\n" for name in ("stack", "other")))
        self.assertEqual(findings(".", code=1), [("compose.yml", "stack-key-refused", "error")])

    def test_a_command_settles_that_a_file_is_a_stack(self):
        os.remove("ops/stack.yml")
        write("compose.yml", "services: {web: {build: .}}\n")
        findings(".")
        write("Makefile", f"up:\n\t{DEPLOY} compose.yml shop\n")
        self.assertEqual(findings(".", code=1), [("compose.yml", "image-missing", "error")])

    def test_a_key_that_compose_resolves_is_no_error(self):
        write("ops/stack.yml", "services: {job: {image: a, deploy: {mode: global}}, copy: {extends: {service: job}}}\n")
        write("up.sh", f"{DEPLOY} ops/stack.yml shop\n")
        findings(".", code=1)
        write("up.sh", f"docker compose -f ops/stack.yml config | {DEPLOY} - shop\n")
        findings(".")

    def test_an_env_file_outside_the_folder_is_not_read(self):
        write("inner/stack.yml", json.dumps({"services": {"web": {"deploy": SPREAD}}}))
        write("inner/up.sh", f". ./.env\n{DEPLOY} $FILE shop\n")
        write("outer.env", "FILE=stack.yml\n")
        os.symlink("../outer.env", "inner/.env")
        findings("inner")
        os.replace("outer.env", "inner/.env")
        findings("inner", code=1)


unittest.main(argv=sys.argv[:1] + sys.argv[2:])
