"""known_questions.py SWARMPLAN: checks what `report --fix` asks, keeps and leaves alone."""
import json
import os
import pathlib
import subprocess
import sys
import unittest

import yaml
from fix_cases import SHARED, SHOP, InOwnFolder, read, stack, store, write
from fix_runs import application_of, files_in, fix, is_green, one_line, swarmplan, with_steps

RECIPE = "recipes/postgres/stack.yml"
DATA = "/var/lib/postgresql/data"
PASSWORD = {"POSTGRES_PASSWORD": "x"}


def services(name="stack.yml", **given):
    sources = {mount.split(":")[0] for each in given.values() for mount in each.get("volumes", [])}
    volumes = {source: None for source in sources if source.isalnum()}
    write(name, yaml.safe_dump({"services": given, "volumes": volumes}))


def placed(*constraints, **keys):
    return {"placement": {"constraints": list(constraints)}, **keys}


def constraints_of(service, name="stack.yml"):
    return stack(name)["services"][service].get("deploy", {}).get("placement", {}).get("constraints", [])


def rules_of(*files):
    done = swarmplan("lint", *files, "--format", "json", "--verbose", codes=(0, 1))
    return [finding["rule"] for finding in json.loads(done.stdout)["findings"]]


class Questions(InOwnFolder):
    def asks(self, answer, *options):
        """Checks that the question is printed, and that its answer changes the files."""
        self.assertIn(f"--allow {answer}", one_line(fix("stack.yml", *options)))
        before = files_in()
        self.assertNotIn(f"--allow {answer}", one_line(fix("stack.yml", *options, "--allow", answer)))
        self.assertRegex(one_line(fix("stack.yml", *options, "--allow", answer)), f"no edit for --allow [^.]*{answer}")
        self.assertNotEqual(files_in(), before)

    def test_only_a_known_program_gets_a_second_replica_unasked(self):
        services(game={"image": "example/game:1", "ports": ["80:8080"]}, web={"image": "nginx:1", "ports": ["81:80"]},
                 ci={"image": "jenkins/jenkins:lts", "ports": ["8080:8080"],
                     "volumes": ["/mnt/nfs/ci:/var/jenkins_home"]})
        fix("stack.yml")
        self.assertEqual([name for name, each in stack()["services"].items() if "deploy" in each], ["web"])
        self.asks("replicas:game", "--allow", "replicas:ci")
        self.assertNotIn("deploy", stack()["services"]["ci"])

    def test_a_restart_policy_changes_beside_other_edits_or_on_request(self):
        policy = {"replicas": 2, "restart_policy": {"condition": "on-failure", "max_attempts": 3}}
        web = {"image": "shop/web:1", "ports": ["80:80"], "deploy": policy}
        services(web=web)
        self.asks("restart:web")
        services(web=web, bot={"image": "shop/bot:1", "deploy": dict(policy)},
                 migrate={"image": "shop/web:1", "deploy": {"restart_policy": {"condition": "on-failure"}}},
                 queue={"image": "rabbitmq:4", "hostname": "queue", "volumes": ["queue:/var/lib/rabbitmq"]})
        self.assertIn("--allow restart:bot", one_line(fix("stack.yml")))
        policies = {name: each["deploy"].get("restart_policy") for name, each in stack()["services"].items()}
        self.assertEqual(policies, {"web": {"condition": "any", "max_attempts": 0}, "bot": policy["restart_policy"],
                                    "migrate": {"condition": "on-failure"}, "queue": None})

    def test_nothing_is_pinned_or_replaced_while_a_folder_may_be_shared(self):
        services(queue={"image": "redis:7", "volumes": ["/mnt/filer/queue:/data"]},
                 search={"image": "example/search:1", "volumes": ["/mnt/filer/index:/index"]})
        before = files_in()
        self.assertIn("If so, add --shared /mnt/filer.", one_line(fix("stack.yml")))
        self.assertEqual(files_in(), before)
        self.asks("pin:search")

    def test_a_recipe_that_gains_nothing_names_the_blocker(self):
        services(db={"image": "example/postgres-plus:16", "environment": PASSWORD, "volumes": [f"db:{DATA}"]},
                 cache={"image": "redis:7", "volumes": ["cache:/data"]})
        self.assertIn("would still stop with db", one_line(fix("stack.yml")))
        self.assertFalse(os.path.exists("recipes"))
        self.asks("recipe:cache")

    def test_unknown_content_moves_on_request_and_a_database_only_with_unsafe(self):
        for image, target, option in [("shop/index:1", "/index_data", ["--allow", "move:db"]),
                                      ("shop/metrics:1", "/storage", ["--allow", "move:db"]),
                                      ("shop/own:1", DATA, ["--unsafe"]), ("mongo:8", "/data/db", ["--unsafe"]),
                                      ("forgejo/forgejo:9", "/data", ["--unsafe"])]:
            with self.subTest(image):
                store(image, target)
                self.assertIn(" ".join(option), one_line(fix("stack.yml", *SHARED)))
                self.assertIsNone(stack()["volumes"]["db"])
                fix("stack.yml", *SHARED, *option)
                self.assertEqual((stack()["volumes"]["db"]["name"], constraints_of("db")), ("mnt-shared-db", []))

    def test_a_store_whose_makers_say_nothing_of_network_storage_never_moves(self):
        for image, target in [("getmeili/meilisearch:v1", "/meili_data"),
                              ("gvenzl/oracle-free", "/opt/oracle/oradata")]:
            with self.subTest(image):
                store(image, target)
                fix("stack.yml", *SHARED, "--allow", "move:db", "--unsafe")
                self.assertIsNone(stack()["volumes"]["db"])

    def test_sqlite_code_and_the_volumes_of_tasks_never_move(self):
        for keys, volumes in [({"environment": ["STORE=file:/media/notes.db"], "volumes": ["up:/media"]}, {"up": None}),
                              ({"build": "./files", "volumes": ["./files:/srv/files"]}, {}),
                              ({"volumes": ["./site:/var/www/html"]}, {}), ({"volumes": ["./ui:/app/static"]}, {}),
                              ({"volumes": ["/srv/a.sqlite3:/media/a.sqlite3"]}, {}),
                              ({"volumes": ["/var/lib/sss/pipes:/var/lib/sss/pipes"]}, {}),
                              ({"volumes": ["up:/media"]}, {"up": {"name": "up-{{.Task.Slot}}"}})]:
            with self.subTest(keys):
                write("stack.yml", yaml.safe_dump({"services": {"app": {"image": "a:1", **keys}}, "volumes": volumes}))
                fix("stack.yml", *SHARED, "--unsafe", "--allow", "move:app")
                self.assertNotIn("/mnt/shared", read("stack.yml"))

    def test_a_service_with_files_of_its_node_stays_there_unasked(self):
        services(web={"image": "shop/web:1", "ports": ["80:80"], "volumes": ["/etc/shop/keys:/keys:ro"],
                      "deploy": placed("node.hostname == w1")})
        self.asks("move:web")
        services(web={"image": "shop/web:1", "volumes": ["/etc/shop/keys:/keys:ro", "up:/uploads"],
                      "deploy": placed("node.hostname == w1")})
        self.asks("move:web", *SHARED)

    def test_one_mount_of_uploads_does_not_take_an_index_along(self):
        services(web={"image": "shop/web:1", "volumes": ["/srv/shop/uploads:/uploads"]},
                 search={"image": "shop/search:1", "volumes": ["/srv/shop/index:/index"]},
                 saver={"image": "shop/saver:1", "volumes": ["/srv/shop:/from:ro"]})
        self.asks("move:search", *SHARED)

    def test_a_pin_is_a_question_if_the_data_may_be_elsewhere(self):
        for keys in ({"volumes": ["up:/uploads"], "environment": ["S3_ENABLED=true"]},
                     {"volumes": ["/mnt/pool/up:/uploads", "own:/own"]}):
            services(web={"image": "shop/web:1", **keys})
            self.asks("pin:web")

    def test_a_folder_that_may_be_shared_is_not_pinned_unasked(self):
        write("vars.env", "FILES=/srv/files\n")
        for source, names in [("/mnt/files", ["app"]), ("${FILES}", ["app"]), ("/srv/files", ["app", "worker"])]:
            services(**{name: {"image": "shop/web:1", "volumes": [f"{source}:/app/files"]} for name in names})
            self.asks("pin:app", "--env-file", "vars.env")

    def test_the_answer_pin_wins_over_a_recipe(self):
        store("postgres:16", DATA, environment=PASSWORD)
        self.assertIn("pinned db", one_line(fix("stack.yml", "--allow", "pin:db")))
        self.assertFalse(os.path.exists("recipes"))

    def test_no_restart_policy_replaces_a_store_without_a_volume_or_repeats_a_command(self):
        services(db={"image": "mysql:8.4", "deploy": {"restart_policy": {"condition": "on-failure"}}},
                 certbot={"image": "certbot/certbot", "ports": ["80:80"],
                          "deploy": {"restart_policy": {"condition": "none"}}},
                 files={"image": "shop/files:1", "volumes": ["own:/own"]})
        self.assertIn("No volume keeps the data of db", one_line(fix("stack.yml", "--allow", "restart:db")))
        self.assertNotIn("any", read("stack.yml"))

    def test_wrong_answers_and_unread_services_exit_with_2(self):
        write("stack.yml", SHOP)
        write("cluster.toml", "[fra.a]\nmanagers = 1\n[stack]\ncompose = 'absent.yml'\n")
        for words in (["stack.yml", "--fix", "--allow", "web"], ["stack.yml", "--fix", "--allow", "pin:wbe"],
                      ["stack.yml", "--allow", "pin:web"], ["--fix"], ["--diff"], ["--fix", "--format", "json"]):
            swarmplan("report", *words, codes=(2,))


class Kept(InOwnFolder):
    def test_only_the_pin_goes_and_the_output_names_it(self):
        kept = ["node.labels.region == eu", "node.labels.pci == true", "node.labels.gpu == true",
                "node.labels.storage == ssd", "node.labels.blue == true", "node.role == worker"]
        services(web={"image": "shop/web:1", "volumes": ["files:/app/files"],
                      "deploy": placed("node.hostname == ${HOST:-w1}", "node.labels.files == true", *kept)})
        said = one_line(fix("stack.yml", *SHARED))
        self.assertEqual(constraints_of("web"), kept)
        self.assertIn("removed the constraint node.hostname == ${HOST:-w1} of web", said)
        self.assertIn("removed the constraint node.labels.files == true of web", said)

    def test_no_port_opens_on_a_node_that_was_excluded(self):
        for image, target in [("redis:7", "/data"), ("shop/files:1", "/uploads")]:
            store(image, target, ports=[{"target": 6379, "published": 6379, "mode": "host"}],
                  deploy=placed("node.hostname == private-1"))
            before = files_in()
            fix("stack.yml", *SHARED, "--unsafe", "--allow", "recipe:db")
            self.assertEqual(files_in(), before)

    def test_a_recipe_keeps_encryption_roles_encoding_and_locale(self):
        store("postgres:16", DATA, deploy=placed("node.role!=worker", "node.labels.db == true"),
              environment=PASSWORD | {"POSTGRES_INITDB_ARGS": "-E LATIN1 --locale=C --data-checksums"})
        write("stack.yml", read("stack.yml") + "networks: {default: {driver_opts: {encrypted: ''}}}\n")
        self.assertIn("It needs three managers", one_line(fix("stack.yml")))
        said = one_line(fix("stack.yml", "--allow", "recipe:db"))
        self.assertIn("removed the constraint node.labels.db == true of db", said)
        self.assertEqual(stack(RECIPE)["networks"]["db-cluster"]["driver_opts"], {"encrypted": ""})
        for name in stack(RECIPE)["services"]:
            self.assertIn("node.role == manager", constraints_of(name, RECIPE))
        self.assertIn("initdb: [{encoding: LATIN1}, {locale: C}, data-checksums]", read(RECIPE))

    def test_no_recipe_may_lower_a_version(self):
        write("vars.env", "PG=17\n")
        for image, target in [("postgres:${PG:-14}", DATA), ("postgres:17.99", DATA), ("postgres", DATA),
                              ("postgres:19", "/var/lib/postgresql"), ("redis:alpine", "/data")]:
            store(image, target, environment=PASSWORD if "postgres" in image else {})
            said = one_line(fix("stack.yml", "--env-file", "vars.env", "--allow", "recipe:db"))
            self.assertIn("The recipe did not replace db", said)
            self.assertFalse(os.path.exists("recipes"))

    def test_a_recipe_needs_a_file_that_can_name_it(self):
        store("postgres:16", DATA, environment=PASSWORD)
        write("stack.json", json.dumps(stack()))
        os.mkdir("links")
        os.symlink("../stack.yml", "links/stack.yml")
        for name in ("stack.json", "links/stack.yml"):
            self.assertIn("pinned db", one_line(swarmplan("report", name, "--fix").stdout))
            self.assertNotIn("unknown-file", rules_of(name))


class Pins(InOwnFolder):
    def test_each_stack_and_each_database_has_a_label_of_its_own(self):
        mysql = {name: {"image": "mysql:8.4",
                        "volumes": [f"{name}:/var/lib/mysql", "./init:/docker-entrypoint-initdb.d"]}
                 for name in ("orders", "users")}
        files = ["blog/deploy/stack.yml", "shop/deploy/stack.yml", "shop/other.yml"]
        for name in files:
            services(name, **mysql)
            self.assertIn("docker node ls -qf node.label=", one_line(fix(name)))
        pins = [constraints_of(service, name)[0] for name in files for service in mysql]
        self.assertEqual((len(set(pins)), pins[0]), (6, "node.labels.blog-stack.orders-data == true"))

    def test_all_users_of_a_volume_are_pinned_together(self):
        services(web={"image": "shop/web:1", "volumes": ["inbox:/inbox"], "deploy": {"replicas": 2}},
                 importer={"image": "shop/web:1", "volumes": ["inbox:/inbox"]},
                 viewer={"image": "nginx:1", "ports": ["80:80"], "volumes": ["inbox:/www:ro"]})
        self.assertIn("All replicas of a_web would run on one node", one_line(fix("--stack", "a=stack.yml")))
        said = one_line(fix("--stack", "a=stack.yml", "--only", "a_importer", "--allow", "pin:a_importer"))
        self.assertIn("first bring their data together", said)
        for name in ("web", "importer", "viewer"):
            self.assertEqual(constraints_of(name), ["node.labels.a.importer-data == true"])

    def test_members_of_a_cluster_do_not_follow_a_pin(self):
        peers = {"ETCD_INITIAL_CLUSTER": "a=http://etcd1:2380,b=http://etcd2:2380,c=http://etcd3:2380"}
        members = {f"etcd{number}": {"image": "etcd:v3.5.9", "environment": dict(peers), "volumes": ["data:/data"]}
                   for number in (1, 2, 3)}
        services(files={"image": "shop/files:1", "volumes": ["data:/files"]}, **members)
        fix("stack.yml")
        self.assertTrue(constraints_of("files"))
        for name in members:
            self.assertNotEqual(constraints_of(name), constraints_of("files"))

    def test_an_earlier_pin_stays_and_the_others_follow_it(self):
        write("vars.env", "HOST=private-name\n")
        for pin in ("node.labels.web == true", "node.hostname == ${HOST}"):
            services(web={"image": "shop/web:1", "volumes": ["inbox:/inbox"], "deploy": placed(pin)},
                     importer={"image": "shop/web:1", "volumes": ["inbox:/inbox"]})
            fix("stack.yml", "--env-file", "vars.env")
            self.assertEqual((constraints_of("web"), constraints_of("importer")), ([pin], [pin]))


class Steps(InOwnFolder):
    def test_all_that_may_be_a_client_stops_and_none_starts_before_the_restore(self):
        services(billing={"image": "shop/web:1", "environment": ["DB_HOST=pool"]},
                 pool={"image": "shop/pool:1", "environment": ["DB_HOST=${UPSTREAM}"]},
                 db={"image": "postgres:16", "environment": PASSWORD, "volumes": [f"db:{DATA}"]})
        output = fix("--stack", "a=stack.yml")
        self.assertLessEqual(len(output.splitlines()), 24)
        steps = ["scale --detach a_billing=0 a_pool=0", "pg_dump ", "service rm a_db", f"deploy -c - a <{RECIPE}",
                 "pg_restore", f"-c stack.yml -c {RECIPE} a", "--prune", "override file", "docker compose up", "backup"]
        self.assertEqual(sorted(steps, key=one_line(with_steps(output)).index), steps)

    def test_a_later_run_names_the_steps_of_an_earlier_one(self):
        write("stack.yml", SHOP)
        fix("stack.yml", *SHARED)
        said = one_line(fix("stack.yml", *SHARED, "--allow", "replicas:web"))
        self.assertIn("1. If you have not yet followed recipes/postgres/BEFORE-DEPLOY.md", said)

    def test_a_copy_takes_the_right_folder_or_nothing(self):
        root = pathlib.Path("shared").resolve()
        services(app={"image": "shop/web:1", "volumes": ["./a$$b:/files", "${BASE}/home:/media"]})
        fix("stack.yml", "--shared", str(root))
        blocks = read("BEFORE-DEPLOY.md").split("```")
        commands = next(block for block in blocks if "copy()" in block).removeprefix("sh")
        for name in ("a$b/right", "a/wrong", "base/home/right", "shared/other"):
            write(name, "")

        def copy(mounted, **variables):
            start = f"mountpoint() {{ {mounted}; }}; findmnt() {{ echo ext4; }}\n"
            done = subprocess.run(["bash", "-ec", start + commands], env={"PATH": os.environ["PATH"], **variables},
                                  capture_output=True, text=True, check=False)
            return done.stderr if done.returncode else ""
        self.assertIn("is not mounted", copy("false", BASE="base"))
        self.assertIn("BASE", copy("true"))
        self.assertEqual(sorted(files_in(root)), ["other"])
        self.assertEqual(copy("true", BASE="base"), "")
        self.assertEqual(sorted(files_in(root)), ["a$b/right", "base/home/right", "other"])
        self.assertIn("is not empty", copy("true", BASE="base"))

    def test_an_external_volume_may_be_shared(self):
        write("stack.yml", 'services: {app: {image: "a:1", volumes: ["up:/up"]}}\nvolumes: {up: {external: true}}\n')
        self.assertIn("--allow pin:app", one_line(fix("stack.yml")))
        self.assertNotIn("constraints", read("stack.yml"))

    def test_lint_finds_settings_that_reach_only_the_proxy(self):
        store("postgres:16", DATA, environment=PASSWORD)
        fix("stack.yml")
        self.assertTrue(is_green(application_of("stack.yml")))
        for password, found in [("x", False), ("for-production", True)]:
            write("prod.yml", f"services: {{db: {{environment: [POSTGRES_PASSWORD={password}]}}}}")
            rules = rules_of("-c", "stack.yml", "-c", "prod.yml", "-c", RECIPE)
            self.assertEqual("settings-reach-only-proxy" in rules, found)

    def test_lint_knows_the_copies_of_earlier_releases(self):
        for name in ("postgres", "redis", "traefik", "mariadb"):
            swarmplan("init", "--recipe", name)
            path = f"recipes/{name}/stack.yml"
            self.assertFalse({"recipe-outdated", "settings-reach-only-proxy"} & set(rules_of(path)))
            lines = [line for line in read(path).splitlines(True) if "swarmplan.recipe" not in line]
            write(path, "".join(lines))
            self.assertEqual("recipe-outdated" in rules_of(path), name == "mariadb")
            write(path, "".join(line for line in lines if "nslookup" not in line))
            self.assertIn("recipe-outdated", rules_of(path))


unittest.main(argv=sys.argv[:1] + sys.argv[2:])
