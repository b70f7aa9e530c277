"""init_with_files.py SWARMPLAN: checks `init -f`, the alternatives that `init` prints, and deploys through `config`."""
import os
import pathlib
import subprocess
import sys
import tomllib
import unittest

from fix_cases import InOwnFolder, read, write
from fix_runs import SWARMPLAN, swarmplan
from stack_cases import SPREAD, database, findings, stack_file

WEB = {"image": "acme/web:1", "deploy": SPREAD}
PLAIN = {"image": "acme/web:1"}
PORT = {"ports": ["80:8080"]}


def spec_of(*words):
    return tomllib.loads(swarmplan("init", *words, "-").stdout.decode())


def stacks_of(*words):
    return {name: table["files"] for name, table in spec_of(*words).get("stacks", {}).items()}


def files_of(path="cluster.toml"):
    spec = tomllib.loads(read(path))
    files = spec["stack"].get("compose") or next(iter(spec["stacks"].values()))["files"]
    return [files] if isinstance(files, str) else files


def alternatives(*words):
    """Runs init, and returns the lines with which its output ends."""
    said = swarmplan("init", *words).stderr.decode()
    return [line.strip() for line in said.partition("These alternatives")[2].splitlines()[1:]]


def run(command):
    subprocess.run(["sh", "-c", f'swarmplan() {{ "$0" "$@"; }}; {command}', SWARMPLAN], check=True, capture_output=True)


class NamedFiles(InOwnFolder):
    def test_a_compose_application_is_converted_and_nothing_is_added(self):
        stack_file("compose.yaml", web=PLAIN)
        stack_file("data.yaml", db=database())
        stack_file("compose.override.yaml", web=PORT)
        stack_file("other/stack.yml", other=WEB)
        write(".env", "COMPOSE_FILE=compose.yaml:compose.override.yaml\n")
        spec = spec_of("-f", "data.yaml", "--file", "./compose.yaml")
        self.assertEqual((spec["stack"]["compose"], spec.get("stacks")), (["data.yaml", "compose.yaml"], None))
        self.assertIn("where", spec["services"]["db"])
        self.assertEqual(alternatives("-f", "compose.yaml"), [])

    def test_a_stack_stays_as_written_if_docker_accepts_it(self):
        stack_file("shop.yml", web=PLAIN)
        stack_file(".hidden/shop.dev", web={"deploy": SPREAD})
        self.assertEqual(stacks_of("-f", "shop.yml", "-f", ".hidden/shop.dev"),
                         {"shop": ["shop.yml", ".hidden/shop.dev"]})
        stack_file("shop.yml", web={**WEB, "mem_limit": "1g"})
        self.assertEqual(spec_of("-f", "shop.yml")["stack"]["compose"], ["shop.yml"])

    def test_only_a_line_for_exactly_these_files_gives_the_name(self):
        stack_file("a.yml", web=PLAIN)
        stack_file("b.yml", web=WEB)
        write("up.sh", "docker stack deploy -c a.yml -c b.yml shop\ndocker stack deploy -c a.yml trial\n")
        self.assertEqual(stacks_of("-f", "a.yml", "-f", "b.yml"), {"shop": ["a.yml", "b.yml"]})
        self.assertEqual(stacks_of("-f", "a.yml"), {"trial": "a.yml"})
        self.assertEqual(stacks_of("-f", "b.yml"), {"b": "b.yml"})

    def test_paths_begin_in_the_working_folder(self):
        stack_file("wiki/compose.yml", web={"image": "acme/web:${TAG:?}", "volumes": ["./a.conf:/a.conf:ro"]})
        write("wiki/.env", "TAG=1\n")
        write("wiki/a.conf", "a")
        os.mkdir("ops")
        for file in "wiki/compose.yml", os.path.abspath("wiki/compose.yml"):
            swarmplan("init", "-f", file, "ops/cluster.toml")
            spec = tomllib.loads(read("ops/cluster.toml"))
            self.assertEqual((spec["cluster"]["name"], spec["stack"]["compose"], spec["stack"]["env_file"]),
                             ("wiki", ["../wiki/compose.yml"], "../wiki/.env"))
            swarmplan("plan", "ops/cluster.toml")
            os.remove("ops/cluster.toml")
        self.assertEqual(spec_of("-f", "wiki/compose.yml")["stack"]["as_configs"], ["./wiki/a.conf"])

    def test_a_line_and_its_env_file_count_for_a_spec_in_another_folder(self):
        stack_file("a.yml", web=PLAIN)
        write("prod.env", "TAG=1\n")
        write("up.sh", ". ./prod.env\ndocker stack deploy -c a.yml shop\n")
        os.mkdir("ops")
        swarmplan("init", "-f", "a.yml", "ops/one.toml")
        swarmplan("init", "-f", "../a.yml", "two.toml", cwd="ops")
        for path in "ops/one.toml", "ops/two.toml":
            self.assertEqual(tomllib.loads(read(path))["stacks"],
                             {"shop": {"files": "../a.yml", "env_file": "../prod.env"}})

    def test_a_wrong_file_is_refused(self):
        stack_file("compose.yml", web=PLAIN)
        write("folder/pod.yml", "kind: Pod\n")
        write("notes.txt", "hello\n")
        write("broken.yml", "services:\n  web: [\n")
        write("networks.yml", "networks: {edge: {}}\n")
        for words, message in [(["absent.yml"], "absent.yml"), (["folder"], "directory"), (["-"], "needs a path"),
                               (["folder/pod.yml"], "not a Compose file"), (["networks.yml"], "has no services"),
                               (["compose.yml", "-f", "notes.txt"], "notes.txt: is not a Compose file"),
                               (["broken.yml"], "is not valid YAML"),
                               (["compose.yml", "--recipe", "postgres"], "--recipe")]:
            self.assertIn(message, swarmplan("init", "-f", *words, codes=(2,)).stderr.decode())
        self.assertFalse(pathlib.Path("cluster.toml").exists())
        swarmplan("init", "-f", "compose.yml", "-f", "networks.yml")


class Alternatives(InOwnFolder):
    def test_a_printed_command_works_right_after_init(self):
        stack_file("my app/compose.yaml", web=PLAIN, db=database())
        stack_file("my app/extra/tls.yaml", web=PORT)
        write("my app/README.md", "    docker compose up\n    docker compose -f compose.yaml -f extra/tls.yaml up\n")
        path = "my app/spec.toml"
        [command] = alternatives(path)
        self.assertEqual(files_of(path), ["compose.yaml"])
        run(command)
        swarmplan("report", path)
        self.assertEqual(files_of(path), ["compose.yaml", "extra/tls.yaml"])

    def test_no_word_in_a_name_wins(self):
        stack_file("stack.yml", web=WEB)
        for name in "prod", "cluster", "swarm":
            stack_file(f"stack.{name}.yml", web=PORT)
            if name != "prod":
                self.assertEqual(list(stacks_of().values()), ["stack.yml"])
        said = swarmplan("init").stderr.decode()
        self.assertRegex(said, "skipped stack.prod.yml, stack.swarm.yml, stack.cluster.yml")
        self.assertIn("run swarmplan init with -f before each file", said)

    def test_parts_are_offered_together(self):
        write("shop.yml", "services: {web: {image: a, networks: [inner], deploy: {mode: global}}}\n")
        write("db.yml", "services: {db: {image: b, deploy: {mode: global}}}\nnetworks: {inner: {}}\n")
        run(alternatives()[0])
        self.assertEqual(files_of(), ["db.yml", "shop.yml"])

    def test_parts_are_offered_beside_other_stacks(self):
        write("parts/db.yml", "services: {db: {image: b, deploy: {mode: global}}}\nnetworks: {inner: {}}\n")
        for name in "ab":
            write(f"parts/{name}.yml",
                  f"services: {{{name}: {{image: a, networks: [inner], deploy: {{mode: global}}}}}}")
        for name in "wxyz":
            stack_file(f"{name}/stack.yml", **{name: WEB})
        run(alternatives()[0])
        self.assertEqual(files_of(), ["parts/a.yml", "parts/b.yml", "parts/db.yml"])

    def test_a_guess_gives_way_to_a_deployed_stack_with_its_port(self):
        for name, ports in ("shop", ["80:80"]), ("old", ["80:80"]), ("wiki", ["81:80"]):
            stack_file(f"{name}/stack.yml", **{name: {**WEB, "ports": ports}})
        write("up.sh", "docker stack deploy -c shop/stack.yml shop\n")
        self.assertEqual(set(stacks_of()), {"shop", "wiki"})

    def test_a_forgotten_option_writes_no_spec_under_the_name_of_a_compose_file(self):
        stack_file("compose.yaml", web=PLAIN)
        swarmplan("init", "-f", "compose.yaml", "prod.yaml", codes=(2,))
        self.assertFalse(os.path.exists("prod.yaml"))

    def test_one_of_several_stacks_gets_a_line_for_the_spec(self):
        for path in "mail/stack.yml", "wiki/stack.yml":
            stack_file(path, web=WEB)
        for name in "aws", "gcp":
            stack_file(f"mail/stack.{name}.yml", web=PORT)
        write("up.sh", "".join(f"docker stack deploy -c mail/stack.yml -c mail/stack.{name}.yml mail\n"
                               for name in ("aws", "gcp")))
        self.assertEqual(alternatives(), ['under [stacks.mail]: files = ["mail/stack.yml", "mail/stack.gcp.yml"]'])

    def test_a_deploy_line_leaves_only_the_lines_that_disagree(self):
        stack_file("stack.yml", web=WEB)
        for name in "aws", "gcp":
            stack_file(f"stack.{name}.yml", web=PORT)
        write("up.sh", "docker stack deploy -c stack.yml shop\n")
        self.assertEqual(alternatives("-"), [])
        write("README.md", "    docker stack deploy -c stack.yml -c stack.gcp.yml shop\n")
        [command] = alternatives()
        run(command)
        self.assertEqual(tomllib.loads(read("cluster.toml"))["stacks"]["shop"]["files"], ["stack.yml", "stack.gcp.yml"])

    def test_compose_projects_in_a_tree_of_their_own_are_not_stacks(self):
        for path in "stacks/a.yml", "apps/b/compose.yml":
            stack_file(path, web=WEB)
        for path in "stacks/db.yml", "apps/c/compose.yml", "local/db/compose.yml":
            stack_file(path, web={**PLAIN, "restart": "always"})
        stack_file("local/wiki/compose.yml", web=PLAIN)
        stacks = stacks_of()
        self.assertEqual((set(stacks), stacks["db"]), ({"a", "b", "c", "db"}, "stacks/db.yml"))


class RenderedDeploys(InOwnFolder):
    def setUp(self):
        super().setUp()
        stack_file("compose.yml", web=PLAIN, debugger=PLAIN)
        stack_file("a.yml", web=WEB)
        stack_file("b.yml", tunnel=WEB)

    def test_the_files_of_the_config_command_are_the_stack(self):
        config, deploy = "docker compose -f a.yml -f b.yml config", "docker stack deploy -c"
        for script, text in [
                ("README.md", f"Run `{config} | {deploy} - shop` now."),
                ("up.sh", f"{config} 2>/dev/null | sed -E 's/a|b/>/;s/c/&&/' | grep -v x |\n  {deploy} - shop"),
                ("up.sh", f"(echo 'version: \"3.9\"'; {config}) | ssh -o A=b host '{deploy} /dev/stdin shop'"),
                ("up.sh", f"{{ echo a; {config}; }} | tee log | {deploy} - shop"),
                ("up.sh", f"docker-compose --env-file .env \\\n --file=a.yml --file b.yml config | {deploy} - shop"),
                ("up.sh", f"docker stack config -c a.yml --compose-file=b.yml | {deploy} - shop"),
                ("up.sh", f"{deploy} <({config} | sed 's/(a)/b/') shop"),
                ("up.sh", f"{deploy} a.yml -c <(docker-compose -f b.yml config) shop"),
                ("up.sh", f"{config} >./out.yml\n{deploy} out.yml shop"),
                ("up.sh", f'OUT=$(mktemp)\n{config} -o "$OUT" && {deploy} "$OUT" shop'),
                ("up.sh", f"{config} > one.yml\nsed 1d one.yml >> two.yml\nssh host {deploy} /srv/two.yml shop"),
                ("Makefile", f"C = docker compose\nup: out.yml\n\t{deploy} out.yml shop\n"
                             "out.yml:\n\t@$(C) -f a.yml -f b.yml config > out.yml"),
                (".gitlab-ci.yml", f"up:\n  script:\n    - |\n      {config} > out.yml\n      {deploy} out.yml shop")]:
            write(script, text + "\n")
            self.assertEqual(stacks_of(), {"shop": ["a.yml", "b.yml"]}, text)
            os.remove(script)

    def test_a_config_command_that_feeds_no_deploy_decides_nothing(self):
        config, deploy = "docker compose -f a.yml config", "docker stack deploy -c"
        for text in [f"{config} -q && cat x | {deploy} - shop", f"{config} | less\ncat x | {deploy} - shop",
                     f"{config} > out.yml\ncat x > out.yml\n{deploy} out.yml shop",
                     f"docker compose -f a.yml run web config | {deploy} - shop",
                     f"docker compose $FILES config | {deploy} - shop"]:
            write("up.sh", text + "\n")
            self.assertNotIn("shop", stacks_of(), text)

    def test_without_f_compose_reads_its_default_files_and_its_env_file(self):
        stack_file("compose.override.yml", web=PORT)
        write(".env", "TAG=1\n")
        write("up.sh", "docker compose config | docker stack deploy -c - shop\n")
        self.assertEqual(spec_of()["stacks"]["shop"],
                         {"files": ["compose.yml", "compose.override.yml"], "env_file": ".env"})

    def test_each_deploy_gets_what_was_written_last_and_the_result_is_no_stack(self):
        stack_file("out.yml", tunnel=WEB)
        stack_file("b.yml", tunnel={**WEB, "mem_limit": "1g"})
        write("up.sh", "".join(f"docker compose -f {name}.yml config > out.yml\ndocker stack deploy -c out.yml {name}\n"
                               for name in "ab"))
        os.remove("compose.yml")
        self.assertEqual(spec_of()["stacks"], {"a": {"files": "a.yml"}, "b": {"compose": "b.yml"}})

    def test_lint_still_excuses_a_part_that_compose_completes(self):
        write("a.yml", "services: {web: {image: a, networks: [inner], deploy: {mode: global}}}\n")
        write("b.yml", "services: {db: {image: b, deploy: {mode: global}}}\nnetworks: {inner: {}}\n")
        write("up.sh", "docker compose -f a.yml config --no-consistency | docker stack deploy -c - shop\n")
        findings(".")


unittest.main(argv=sys.argv[:1] + sys.argv[2:])
