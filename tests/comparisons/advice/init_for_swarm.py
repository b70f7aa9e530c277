"""init_for_swarm.py SWARMPLAN: checks that `init` lists the stacks of a repository as their owner deploys them."""
import os
import sys
import tomllib
import unittest

from fix_cases import InOwnFolder, read, write
from fix_runs import swarmplan
from stack_cases import SPREAD, findings, stack_file

WEB = {"image": "acme/web:1", "deploy": SPREAD}
BOTH = ["ops/base.yml", "ops/more.yml"]
LINES = {
    "Makefile": "STACK := shop\nFILES = -c ops/base.yml -c ops/more.yml\n"
                "up:\n\t@docker stack deploy $(FILES) $(STACK)\n",
    "ops/up.sh": 'cd "$(dirname "$0")"\n'
                 'docker stack up --resolve-image never \\\r\n  -c base.yml,more.yml "shop" 2>&1\n',
    "bin/deploy": "cd ops && docker -H x stack deploy shop --compose-file=base.yml --compose-file more.yml; echo ok\n",
    ".github/workflows/cd.yml": "env:\n  NAME: shop\njobs:\n  a:\n    steps:\n"
                                "      - run: ssh host 'docker stack deploy "
                                "-c /srv/ops/base.yml -c ${{ secrets.DIR }}/more.yml ${{ env.NAME }}'\n",
    ".gitlab-ci.yml": "deploy:\n  script:\n    - docker stack deploy -c ops/base.yml -c ops/more.yml ${STACK:-shop}\n",
    "package.json": '{"scripts": {\n"up": "docker stack  deploy -c ops/base.yml -c ops/more.yml shop",\n"a": "b"}}',
    "docs/run.md": "```yaml\nservices: {}\n```\nRun `docker stack deploy -c ops/base.yml -c ops/more.yml shop` now.\n",
}


def init():
    done = swarmplan("init", "-")
    spec = tomllib.loads(done.stdout.decode())
    return {name: table["files"] for name, table in spec.get("stacks", {}).items()}, spec, done


class DeployLines(InOwnFolder):
    def setUp(self):
        super().setUp()
        stack_file(BOTH[0], web={"image": "acme/web:1"})
        stack_file(BOTH[1], queue={"image": "acme/queue:1"})

    def test_a_line_decides_the_files_and_the_name(self):
        stack_file("docker-compose.yml", web=WEB)
        for script, text in LINES.items():
            with self.subTest(script):
                write(script, text)
                stacks, _, done = init()
                os.remove(script)
                self.assertEqual(stacks, {"shop": BOTH})
                self.assertIn(f"# as in {script}:".encode(), done.stdout)

    def test_a_name_that_the_text_does_not_show_is_a_guess(self):
        for text in ('docker stack deploy -c ops/base.yml "$1"',
                     "N=a\nif x; then\n  N=b\nfi\ndocker stack deploy -c ops/base.yml $N",
                     ". ./.env\ndocker stack deploy -c ops/base.yml ${N:-a}",
                     "N=a\nN+=b\ndocker stack deploy -c ops/base.yml $N"):
            write("up.sh", text)
            stacks, _, done = init()
            self.assertEqual(list(stacks.values()), [BOTH[0]])
            self.assertIn(b"the name is a guess", done.stdout)

    def test_a_comment_or_a_file_that_is_absent_decides_nothing(self):
        write("up.sh", "# docker stack deploy -c ops/base.yml a\ndocker stack deploy -c ops/base.yml -c made.yml b\n")
        self.assertIn(b"up.sh:2 deploys files that its text does not show", init()[2].stderr)
        self.assertEqual(init()[0], {})

    def test_text_that_is_not_a_command_decides_nothing(self):
        for script, before in [("up.sh", "echo usage: "), ("up.sh", "true # "), ("README.md", "Use "),
                               ("test/e2e.sh", "")]:
            write(script, before + "docker stack deploy -c ops/base.yml wrong\n")
            self.assertEqual(init()[0], {}, script)
            os.remove(script)

    def test_a_change_of_folder_lasts_as_long_as_it_does(self):
        stack_file("base.yml", top={"image": "acme/top:1"})
        for script, before, file in [("Makefile", "a:\n\tcd ops && make\nb:\n\t", "base.yml"),
                                     ("up.sh", "(cd ops && make)\n", "base.yml"), ("up.sh", "pushd ops\n", BOTH[0]),
                                     (".drone.yml", "- name: a\n  working-directory: ops\n  run: ", BOTH[0])]:
            write(script, before + "docker stack deploy -c base.yml shop\n")
            self.assertEqual(init()[0], {"shop": file}, before)
            os.remove(script)

    def test_the_env_file_is_taken_only_if_the_script_reads_it(self):
        for name in "ops/.env", ".env", ".env.production", ".env.example", ".env.test":
            write(name, "TAG=1\n")
        for before, env_file in [("", []), (". ops/.env\n", "ops/.env"), ("cp .env.example .env\n", ".env"),
                                 ('. "$DIR/.env.production"\n', ".env.production"), ("cat .env ops/.env\n", []),
                                 (". .env.test\n", []), ("cd ops; . ./.env\n", "ops/.env"),
                                 ('. "${FILE:-./.env}"\n', ".env")]:
            write("up.sh", before + "docker stack deploy -c ops/base.yml shop\n")
            self.assertEqual(init()[1]["stacks"]["shop"].get("env_file"), env_file)

    def test_another_file_for_the_same_name_is_not_a_second_stack(self):
        stack_file("tls.yml", web=WEB)
        write("up.sh", "docker stack deploy -c ops/base.yml shop\ndocker stack deploy -c tls.yml shop\n")
        self.assertEqual(init()[0], {"shop": BOTH[0]})

    def test_several_commands(self):
        stack_file("ops/inner/base.yml", inner={"image": "acme/inner:1", "env_file": "./inner.env"})
        inner, deploy = "ops/inner/base.yml", "docker stack deploy -c"
        for text, expected in [
                (f"cd ops\ncd inner\n{deploy} base.yml a", {"a": inner}),
                (f"cd ops && {deploy} base.yml a && {deploy} more.yml b", {"a": BOTH[0], "b": BOTH[1]}),
                (f"{deploy} {BOTH[0]} a\n{deploy} {BOTH[1]} a", {"a": BOTH}),
                (f"{deploy} {BOTH[0]} a\n{deploy} {inner} a", {"a": BOTH[0]}),
                (f"{deploy} {BOTH[0]},{BOTH[1]} a\n{deploy} {BOTH[0]},{inner} b", {"a": BOTH, "b": [BOTH[0], inner]})]:
            write("up.sh", text)
            stacks = init()[0]
            self.assertEqual({name: stacks.get(name) for name in expected}, expected, text)

    def test_the_only_line_wins_over_the_name_of_its_file(self):
        stack_file("docker-compose.staging.yml", web=WEB)
        write("up.sh", "docker stack deploy -c docker-compose.staging.yml shop\n")
        self.assertEqual(init()[0], {"shop": "docker-compose.staging.yml"})

    def test_lines_that_disagree_are_named(self):
        write("deploy-staging.sh", "docker stack deploy -c ops/base.yml trial\n")
        write("Makefile", LINES["Makefile"])
        stacks, _, done = init()
        self.assertEqual(stacks, {"shop": BOTH})
        for output in (done.stdout, done.stderr):
            self.assertRegex(output.decode(), "Makefile:4 deploys .* as shop, but deploy-staging.sh:1 .* as trial")


class OneInit(InOwnFolder):
    def test_a_file_for_swarm_is_listed_wherever_it_lies(self):
        for path in ("docker-compose.yml", "deploy/stack.yml"):
            stack_file(path, web={**WEB, "env_file": "absent.env"})
            stacks, spec, _ = init()
            self.assertEqual((list(stacks.values()), spec["goals"]), ([path], {}))
            os.remove(path)

    def test_a_file_that_only_compose_accepts_is_converted(self):
        stack_file("docker-compose.yml", web={**WEB, "mem_limit": "1g"})
        self.assertEqual(init()[1]["stack"]["compose"], ["docker-compose.yml"])
        write("README.md", "    docker stack deploy -c docker-compose.yml shop\n")
        self.assertEqual(init()[1]["cluster"]["name"], "shop")

    def test_a_side_stack_does_not_displace_the_compose_file(self):
        stack_file("compose.yml", app={"image": "acme/app:1"})
        stack_file("contrib/monitoring/stack.yml", web=WEB)
        stacks, spec, _ = init()
        self.assertEqual((list(stacks), spec["stack"]["compose"]), (["monitoring"], ["compose.yml"]))

    def test_the_steps_begin_with_the_check(self):
        stack_file("stack.yml", web=WEB)
        swarmplan("init")
        swarmplan("plan")
        steps = read("plan/NEXT.md")
        self.assertLess(steps.index("./deploy.sh --check"), steps.index("Create the machines"))

    def test_parts_get_one_message_and_no_error(self):
        write("shop.yml", "services: {web: {image: a, networks: [inner], deploy: {mode: global}}}\n")
        self.assertIn(("shop.yml", "object-undefined", "error"), findings(".", code=1))
        write("db.yml", "services: {db: {image: b, networks: [inner], deploy: {mode: global}}}\n"
                        "networks: {inner: {}}\n")
        self.assertEqual(findings(".", "--fail-on", "info"), [("shop.yml", "stack-file-incomplete", "info")])
        stacks, spec, done = init()
        self.assertEqual((stacks, spec.get("services"), done.stderr.count(b"parts of one stack")), ({}, None, 1))
        write("shop.yml", read("shop.yml").replace("image: a", "image: a, mem_limit: 1g"))
        findings(".", code=1)

    def test_a_file_that_a_script_deploys_alone_is_not_a_part(self):
        stack_file("base/stack.yml", db={"image": "b", "volumes": ["data:/data"]})
        for name in "abc":
            write(f"{name}/stack.yml", f"services: {{{name}: {{image: a, volumes: ['data:/data']}}}}\n")
        findings(".")
        for script in "up.sh", ".github/workflows/cd.yml":
            write(script, "docker stack deploy -c b/stack.yml shop\n")
            self.assertIn(("b/stack.yml", "object-undefined", "error"), findings(".", code=1))
            os.remove(script)

    def test_a_template_gets_no_sample_service(self):
        write("roles/a/templates/docker-compose.yml", "services:\n  {{ name }}:\n    image: example/a:{{ tag }}\n")
        self.assertNotIn("services", init()[1])

    def test_stacks_that_forget_the_network_of_their_proxy_are_not_parts(self):
        write("proxy/stack.yml", "services: {proxy: {image: p, networks: [edge]}}\nnetworks: {edge: {}}\n")
        for name in "abc":
            write(f"{name}/stack.yml", "services: {web: {image: a, networks: [edge]}}\n")
        self.assertIn(("c/stack.yml", "object-undefined", "error"), findings(".", code=1))

    def test_a_stack_in_another_folder_excuses_nothing(self):
        write("a/stack.yml", "services: {web: {image: a, volumes: ['data:/data']}}\n")
        stack_file("b/stack.yml", db={"image": "b", "volumes": ["data:/data"]})
        self.assertIn(("a/stack.yml", "object-undefined", "error"), findings(".", code=1))
        self.assertEqual(set(init()[0]), {"a", "b"})


unittest.main(argv=sys.argv[:1] + sys.argv[2:])
