"""repositories.py SWARMPLAN: checks `init`, `report` and `lint` at the top of a repository of stacks."""
import sys
import tomllib
import unittest

from fix_cases import InOwnFolder, read, write
from fix_runs import files_in, swarmplan
from stack_cases import BROKEN, NODES, SPREAD, database, findings, listed, routed, rows, stack_file, traefik

WEB = {"image": "acme/web:1", "deploy": SPREAD}
OVERRIDE = {"deploy": SPREAD}


def hint(file):
    return (file, "stack-file-incomplete", "info")


def stacks_of_init():
    spec = tomllib.loads(swarmplan("init", "-").stdout.decode())
    return {name: table["files"] for name, table in spec["stacks"].items()}


class Init(InOwnFolder):
    def test_it_takes_the_file_for_swarm_beside_the_one_for_compose(self):
        stack_file("docker-compose.yaml", web={"image": "acme/web:1"})
        stack_file("docker-compose.swarm.yaml", web=WEB)
        self.assertEqual(list(stacks_of_init().values()), ["docker-compose.swarm.yaml"])
        self.assertIn(b"skipped docker-compose.yaml", swarmplan("init").stderr)

    def test_it_says_how_to_use_a_skipped_file(self):
        stack_file("example/wiki/stack.yml", web=WEB)
        self.assertIn(b'files = "PATH" under [stacks.NAME]', swarmplan("init").stderr)
        write("cluster.toml", read("cluster.toml") + '[stacks.wiki]\nfiles = "example/wiki/stack.yml"\n')
        self.assertIn("wiki", rows("cluster.toml", level="node"))

    def test_it_finds_the_stacks_and_their_overrides(self):
        for path in ("apps/shop/docker-compose.yml", "wiki.yml", "stack-blog.yml", "mail/compose.yml",
                     "tests/stack.yml", "other/shop/stack.yml"):
            stack_file(path, web=WEB)
        for path in ("apps/shop/docker-compose.prod.yml", "apps/shop/docker-compose.dev.yml", "mail/compose.aws.yml",
                     "mail/compose.gcp.yml", "logs/stack.aws.yml"):
            stack_file(path, web=OVERRIDE)
        stack_file("tool/compose.yml", web={"build": ".", "image": "tool"})
        write("logs/stack.yml.j2", "services: {{ services }}\n")
        write("playbook.yml", "- hosts: all\n")
        found = stacks_of_init()
        self.assertEqual(found, {"shop": ["apps/shop/docker-compose.yml", "apps/shop/docker-compose.prod.yml"],
                                 "wiki": "wiki.yml", "blog": "stack-blog.yml", "mail": "mail/compose.yml",
                                 "other-shop": "other/shop/stack.yml"})
        before = files_in()
        self.assertEqual(set(rows(".", level="node")), set(found))
        self.assertEqual(files_in(), before)
        said = swarmplan("init").stderr.decode()
        for words in ("docker stack ls", "are examples", "logs/stack.yml.j2", "mail/compose.aws.yml", "tool/"):
            self.assertIn(words, said)

    def test_its_example_nodes_meet_the_constraints(self):
        stack_file("a/stack.yml", db=database("storage-1"), proxy=traefik())
        labels = ["node.labels.role == app", "node.labels.gpu == true"]
        stack_file("b/stack.yml", web={"image": "b:1", "deploy": {"placement": {"constraints": labels}}})
        swarmplan("init")
        swarmplan("fmt", "--check")
        swarmplan("lint", ".")
        swarmplan("plan")
        self.assertEqual(set(rows(level="node")), {"a", "b"})

    def test_a_broken_stack_is_listed(self):
        stack_file("a/stack.yml", web=WEB)
        write("b/stack.yml", BROKEN)
        self.assertEqual(rows(".", level="node", codes=(2,))["b"], "unknown")


class Lint(InOwnFolder):
    def test_the_list_shows_what_lies_between_stacks(self):
        stack_file("proxy/stack.yml", traefik=traefik())
        stack_file("a/stack.yml", web=routed("a", "traefik.http.middlewares.zip.compress=true", ports=["8080:80"]))
        stack_file("b/stack.yml", web=routed("b", "traefik.http.routers.b.middlewares=zip", ports=["8080:80"]))
        write("c/stack.yml", "services: {web: {image: c, container_name: c}}\n")
        write("cluster.toml", NODES + listed("proxy", "a", "b", "c"))
        found = findings(".", code=1)
        self.assertIn(("b/stack.yml", "port-clash", "error"), found)
        write("nodes.toml", NODES)
        given = [f"--stack={name}={name}/stack.yml" for name in ("proxy", "a", "b", "c")]
        self.assertEqual(sorted(found), sorted(findings("nodes.toml", *given, code=1)))
        self.assertEqual(sorted(found), sorted(findings("cluster.toml", "b/stack.yml", code=1)))

    def test_an_override_is_excused_unless_it_is_deployed_alone_or_named(self):
        stack_file("a/stack.aws.yml", web=OVERRIDE)
        write("up.sh", "docker stack deploy -c a/stack.aws.yml a\n")
        findings(".", code=1)
        write("up.sh", "")
        self.assertEqual(findings("."), [hint("a/stack.aws.yml")])
        findings("a/stack.aws.yml", code=1)
        stack_file("a/stack.aws.yml", web={**OVERRIDE, "prots": ["80:80"]})
        self.assertIn(("a/stack.aws.yml", "stack-key-unknown", "error"), findings(".", code=1))

    def test_a_production_file_that_lacks_one_image_fails(self):
        stack_file("stack.prod.yml", web=WEB, worker=OVERRIDE)
        self.assertEqual(findings(".", code=1), [("stack.prod.yml", "image-missing", "error")])

    def test_a_placeholder_needs_a_script_that_replaces_it(self):
        stack_file("stack.yml", **{"web-$STAGE": WEB})
        findings(".", code=1)
        write("deploy.sh", "envsubst <stack.yml | docker stack deploy -c - shop\n")
        self.assertEqual(findings("."), [hint("stack.yml")])

    def test_a_repository_of_templates_passes(self):
        write("roles/web/templates/stack.yml.j2", "services: {{ services }}\n")
        self.assertEqual(findings("."), [hint("roles/web/templates/stack.yml.j2")])

    def test_only_our_own_broken_yaml_ends_the_run(self):
        stack_file("stack.yml", web=WEB)
        write("rules.yml", "networks:\n  - *elsewhere\n")
        write("config/services.yaml", "services:\n  mailer:\n    arguments: [@transport]\n")
        self.assertEqual(findings("."), [])
        write("old/mail.yml", BROKEN)
        findings(".", code=2)
        findings(".", "--exclude", "old/")
        write("swarmplan.toml", '[lint]\nexclude = ["mail.yml"]\n')
        findings(".")
        findings("old/mail.yml", code=2)

    def test_shared_anchors_show_a_template(self):
        write("a/stack.yml", "services:\n  web:\n    image: web:1\n    logging: *logs\n")
        findings(".", code=2)
        write("shared/anchors.yml", "x-logs: &logs {driver: local}\n")
        self.assertEqual(findings("."), [("a/stack.yml", "stack-file-incomplete", "info")])

    def test_weak_signs_excuse_nothing(self):
        write("one/shop.yml", "services:\nweb:\n    image: a:1\n  db:\n    image: b:1\n")
        findings("one", code=2)
        for path in ("templates/repo/stack.yml", "two/example.com.stack.yml"):
            stack_file(path, web={"image": "a:1", "deploy": {"replicaz": 2}})
            findings(path.rpartition("/")[0], code=1)

    def test_a_listed_file_that_is_broken_fails(self):
        write("cluster.toml", NODES + listed("a"))
        write("a/stack.yml", BROKEN)
        self.assertIn(("a/stack.yml", "invalid-syntax", "error"), findings(".", code=1))
        write("a/stack.yml", read("a/stack.yml").replace("image: [", "user: "))
        self.assertIn(("a/stack.yml", "image-missing", "error"), findings(".", code=1))


unittest.main(argv=sys.argv[:1] + sys.argv[2:])
