"""init_for_compose.py SWARMPLAN: checks the choices of `init` for a Compose file, and what later commands
make of them."""
import os
import sys
import tomllib
import unittest

import yaml

from fix_cases import SHARED, SHOP, SPEC, InOwnFolder, read, stack, write
from fix_runs import files_in, fix, one_line, swarmplan
from stack_cases import findings

STRICT_CHECK = {"test": "pg_isready", "interval": "2s", "retries": 5}
LEFT_BEHIND = "# swarmplan: allow volume-left-behind because the pin comes later"
POSTGRES = {"image": "postgres:16", "environment": {"POSTGRES_PASSWORD": "${PASSWORD:-x}"}}


def compose(volumes=(), path="compose.yml", top=None, **services):
    write(path, yaml.safe_dump({"services": services, "volumes": dict.fromkeys(volumes), **(top or {})}))


def init():
    """Returns the spec. It must be canonical and meet its goals, and no other file may change."""
    before = files_in()
    swarmplan("init")
    assert before.items() <= files_in().items()
    swarmplan("fmt", "--check")
    swarmplan("plan")
    assert not [rule for rule in rules() if "goal" in rule]
    return tomllib.loads(read("cluster.toml"))


def rules():
    return {rule for _, rule, _ in findings("cluster.toml")}


def pins(spec):
    return {name: table["where"] for name, table in spec.get("services", {}).items() if "where" in table}


class Choices(InOwnFolder):
    def test_the_name_is_that_of_the_project(self):
        os.mkdir("My_Shop.2")
        os.chdir("My_Shop.2")
        for top, env, name in [({}, "", "my_shop2"), ({"name": "${N:-wiki}"}, "", "wiki"),
                               ({"name": "wiki"}, "A=blog\nCOMPOSE_PROJECT_NAME=${A}-2\n", "blog-2")]:
            compose(top=top, web={"image": "web"})
            write(".env", env)
            spec = tomllib.loads(swarmplan("init", "-").stdout.decode())
            self.assertEqual((spec["cluster"]["name"], spec["stack"]["env_file"]), (name, ".env"))

    def test_all_users_of_local_data_share_one_pin(self):
        compose(["db", "media", "static"], db={**POSTGRES, "volumes": ["db:/var/lib/postgresql/data"]},
                app={"image": "app", "volumes": ["media:/media"]}, build={"image": "b", "volumes": ["static:/out"]},
                web={"image": "nginx", "ports": ["80:80"], "volumes": ["media:/m:ro", "static:/s:ro"]},
                archive={"image": "c", "volumes": ["/mnt/pool/files:/files"]}, api={"image": "api"})
        self.assertIn(b"that node is a guess", swarmplan("init", "-").stderr)
        spec = init()
        found = pins(spec)
        self.assertEqual(set(found), {"db", "app", "build", "web", "archive"})
        self.assertEqual((len({found["app"], found["build"], found["web"]}), len(spec["cluster"]["labels"])), (1, 3))
        self.assertNotIn("volume-users-apart", rules())
        self.assertIn("To keep data that exists", read("cluster.toml"))
        self.assertIn("To keep data that exists", read("plan/NEXT.md"))
        self.assertEqual(list(spec["goals"]), ["survive"])
        self.assertIn("# application = { zone = 1 }", read("cluster.toml"))

    def test_services_follow_their_data_to_a_manager(self):
        on_manager = {"deploy": {"placement": {"constraints": ["node.role == manager"]}}, "mem_limit": "1g"}
        compose(["keys"], maker={"image": "a", "volumes": ["keys:/keys"]},
                user={"image": "b", "volumes": ["keys:/keys:ro"], **on_manager})
        spec = init()
        self.assertEqual(set(pins(spec)), {"maker", "user"})
        self.assertFalse(rules() & {"volume-users-apart", "service-unplaceable", "stack-unplaceable"})

    def test_a_stack_without_data_has_both_goals(self):
        compose(web={"image": "web", "ports": ["80:80"]})
        self.assertEqual(list(init()["goals"]), ["survive", "application"])
        self.assertIn("update-restarts-all-replicas", rules())
        write("cluster.toml", read("cluster.toml") + '[services.web]\nupdate = { order = "start-first" }\n')
        self.assertNotIn("update-restarts-all-replicas", rules())

    def test_only_files_that_are_read_become_configs(self):
        for name in ("site.conf", "initdb/1.sql", "uploads/a.txt", "acme.json", "tls/cert.pem", "own.yml", "key.txt",
                     "later/.gitkeep"):
            write(name, "text")
        write("tls/key.pem", "-----BEGIN PRIVATE KEY-----")
        mounts = ["./site.conf:/etc/nginx/site.conf", "./initdb:/docker-entrypoint-initdb.d", "./uploads:/uploads",
                  "./acme.json:/acme.json", "./tls:/tls:ro", "./absent.conf:/absent.conf:ro",
                  "./own.yml:/own.yml:rw", "./key.txt:/run/secrets/key:ro", "./later:/later:ro"]
        compose(web={"image": "web", "volumes": mounts}, reader={"image": "r", "volumes": ["./uploads:/u:ro"]})
        self.assertEqual(init()["stack"]["as_configs"], ["./initdb", "./site.conf"])

    def test_secrets_and_files_that_are_rewritten_stay_mounts(self):
        for name in ("secrets/db", "conf/.env", ".env.production", "sentinel.conf", "conf.d/a.conf", "templates/b"):
            write(name, "text")
        write("wg0.conf", "PrivateKey = AAAA")
        compose(web={"image": "web", "volumes": [
            "./secrets/db:/db:ro", "./conf:/conf:ro", "./.env.production:/settings:ro", "./wg0.conf:/wg0.conf:ro",
            "./sentinel.conf:/etc/sentinel.conf", "./conf.d:/etc/nginx/conf.d",
            {"type": "bind", "source": "templates", "target": "/etc/nginx/templates"}]})
        self.assertEqual(init()["stack"]["as_configs"], ["./templates"])

    def test_all_writable_data_is_pinned_unless_it_is_on_the_network(self):
        write(".env", "FOLDER=/srv/shop/db")
        nfs = {"driver_opts": {"type": "nfs", "o": "addr=nas.example", "device": ":/files"}}
        local = {"variable": "${FOLDER}", "unset": "${OTHER}", "default": "${OTHER:-/srv/x}", "disk": "/mnt/pool/files",
                 "home": "~/files", "web": "./", "worker": "./", "first": "/srv/both", "second": "/srv/both"}
        services = {name: {"image": "app", "volumes": [f"{source}:/files"]} for name, source in local.items()}
        compose(top={"volumes": {"nfs": nfs}}, **services, remote={"image": "app", "volumes": ["nfs:/files"]},
                declared={"image": "app", "volumes": ["/srv/all:/files"], "deploy": {"labels": ["swarmplan.data=all"]}},
                reader={"image": "app", "volumes": ["/srv/fonts:/fonts:ro"], "mem_limit": "1g"})
        found = pins(init())
        self.assertEqual(set(found), set(local))
        self.assertEqual((found["web"], found["first"]), (found["worker"], found["second"]))
        self.assertNotIn("Add the pins below", read("plan/NEXT.md"))

    def test_no_new_volume_hides_data_or_joins_two_servers(self):
        compose(web={"image": "web", "ports": ["80:80"]}, db=POSTGRES, twice={**POSTGRES, "deploy": {"replicas": 2}})
        for other, env, count in [("compose.override.yml", "", 1), ("compose.data.yml", "", 1),
                                  ("compose.data.yml", "COMPOSE_FILE=compose.yml:compose.data.yml", 2)]:
            compose(["rows"], other, db={"volumes": ["rows:/var/lib/postgresql/data"]})
            write(".env", env)
            said = one_line(swarmplan("init").stderr).partition("Decide this first")[2]
            self.assertIn("services.twice runs PostgreSQL 2 times", said)
            self.assertEqual("services.db runs PostgreSQL without a named volume" in said, count == 1)
            swarmplan("fmt", "--check")
            swarmplan("plan", codes=(1,))
            spec = tomllib.loads(read("cluster.toml"))
            self.assertEqual(len(spec["stack"]["compose"]), count)
            self.assertEqual(f"# {other} mounts the data folder of db" in read("cluster.toml"), count == 1)
            self.assertFalse([table for table in spec["services"].values() if "volumes" in table])
            write("cluster.toml", read("cluster.toml") + ('data = "disposable"\n' if count == 1 else "") +
                  '[services.twice]\nreplicas = 1\ndata = "disposable"\n')
            swarmplan("plan")
            os.remove(other)
            os.remove("cluster.toml")

    def test_a_store_gets_a_volume_and_time_to_recover(self):
        compose(path="compose.test.yml", db={"volumes": ["./seed.sql:/docker-entrypoint-initdb.d/seed.sql"]})
        for mounts in ([], ["/var/lib/postgresql/data"]):
            compose(db={**POSTGRES, "healthcheck": STRICT_CHECK, "volumes": mounts})
            self.assertIn("db", pins(init()))
            planned = stack("plan/stack.yml")["services"]["db"]
            self.assertEqual(planned["healthcheck"], {**STRICT_CHECK, "test": ["CMD-SHELL", "pg_isready"],
                                                      "start_period": "5m"})
            self.assertIn("db-data", str(planned["volumes"]))
            self.assertFalse(rules() & {"health-check-kills-recovery", "data-folder-not-mounted"})
            write("cluster.toml", read("cluster.toml").replace("healthcheck =", "# "))
            self.assertIn("health-check-kills-recovery", rules())
            os.remove("cluster.toml")

    def test_a_broker_keeps_its_name_and_a_built_image_stays_a_condition(self):
        compose(["mq", "files"], mq={"image": "rabbitmq:4.2", "volumes": ["mq:/var/lib/rabbitmq"]},
                web={"image": "web-local", "build": ".", "volumes": ["files:/files"], "command": "echo $(date) $$ $1"})
        self.assertEqual(init()["services"]["mq"]["hostname"], "mq")
        self.assertNotIn("rabbitmq-name-changes", rules())
        self.assertIn("build or load the image web-local", read("plan/NEXT.md"))
        self.assertIn("echo $$(date) $$ $$1", read("plan/stack.yml"))

    def test_it_says_that_an_error_kept_it_from_choosing(self):
        compose(web={"command": "run"})
        self.assertIn(b"run swarmplan init again", swarmplan("init").stderr)

    def test_an_override_is_taken_only_if_the_stack_needs_it(self):
        compose(path="compose.override.yml", web={"ports": ["8000:80"]})
        for ports, count in [([], 2), (["80:80"], 1)]:
            compose(web={"image": "web", "ports": ports})
            self.assertEqual(len(tomllib.loads(swarmplan("init", "-").stdout.decode())["stack"]["compose"]), count)

    def test_it_names_the_services_that_a_profile_leaves_out(self):
        compose(web={"image": "web"}, db={**POSTGRES, "profiles": ["own-db"]})
        self.assertIn(b"have a profile, and are left out: db", swarmplan("init", "-").stderr)
        write(".env", "COMPOSE_PROFILES=own-db")
        self.assertIn("db", pins(init()))

    def test_it_names_an_env_file_that_the_plan_will_need(self):
        compose(web={"image": "web", "env_file": "absent.env"})
        self.assertRegex(swarmplan("init").stderr, b"absent.env cannot be read.* plan needs that file")

    def test_the_env_file_of_a_rendered_deploy_is_kept(self):
        compose(web={"image": "web:${TAG}", "mem_limit": "1g"})
        write(".env", "TAG=dev")
        write("prod.env", "TAG=1")
        write("up.sh", "docker compose --env-file prod.env config | docker stack deploy -c - shop\n")
        self.assertEqual(init()["stack"]["env_file"], "prod.env")

    def test_a_report_on_the_folder_does_not_judge_rendered_files_by_the_rules_of_docker(self):
        compose(web={"image": "web:1", "mem_limit": "1g"})
        compose(path="stack.yml", web={"image": "web:1", "deploy": {"replicas": 2}})
        write("up.sh", "docker compose config | yq 'del(.name)' >stack.yml\ndocker stack deploy -c stack.yml shop\n")
        swarmplan("report", ".", "--fail-on", "error")

    def test_the_variable_of_a_secret_must_be_set(self):
        compose(top={"secrets": {"key": {"environment": "KEY"}}}, web={"image": "web", "secrets": ["key"]})
        init()
        self.assertIn("First export `KEY`", read("plan/NEXT.md"))


def planned_mounts(service):
    mounts = stack("plan/stack.yml")["services"][service]["volumes"]
    return {each["target"]: (each["type"], each.get("source"), each.get("read_only", False)) for each in mounts}


class ProjectFolders(InOwnFolder):
    def test_a_folder_that_compose_would_create_becomes_a_volume(self):
        write(".env", "LIBRARY=./library")
        write("empty/.gitkeep", "")
        mounts = ["./uploads:/app/uploads", "${LIBRARY}:/library:z", "./empty/:/empty/", "./logs:/var/log/app",
                  {"type": "bind", "source": "./a b/ü", "target": "/$$odd"}, "./x:/x", "./pg-17.2:/rows.d"]
        compose(["uploads"], web={"image": "web", "volumes": mounts}, other={"image": "o", "volumes": ["uploads:/u"]},
                proxy={"image": "nginx", "ports": ["80:80"], "volumes": ["./uploads:/srv:ro"]},
                db={**POSTGRES, "volumes": ["./data/db:/var/lib/postgresql/data"]},
                second={**POSTGRES, "volumes": ["./backups:/backups"]})
        said = one_line(swarmplan("init", "-").stderr)
        self.assertRegex(said, "named volumes in their place: .*/data/db, .*/uploads .* That keeps the bind mount")
        self.assertNotIn("must exist", said)
        found = pins(init())
        self.assertEqual({kind for kind, _, _ in planned_mounts("web").values()}, {"volume"})
        self.assertEqual(len(set(planned_mounts("web").values())), len(mounts))
        self.assertEqual(planned_mounts("web")["/app/uploads"], ("volume", "uploads-new", False))
        self.assertEqual(planned_mounts("proxy"), {"/srv": ("volume", "uploads-new", True)})
        self.assertEqual(planned_mounts("db"), {"/var/lib/postgresql/data": ("volume", "data-db", False)})
        self.assertEqual(set(planned_mounts("second")), {"/backups", "/var/lib/postgresql/data"})
        self.assertEqual((set(found), found["web"]), ({"web", "proxy", "other", "db", "second"}, found["proxy"]))
        self.assertNotIn("path-on-each-node", rules())

    def test_without_its_line_the_bind_mount_is_back(self):
        compose(web={"image": "web", "volumes": ["./uploads:/uploads"]})
        init()
        write("cluster.toml", "".join(each for each in read("cluster.toml").splitlines(True) if "/uploads" not in each))
        swarmplan("plan")
        self.assertEqual(planned_mounts("web"), {"/uploads": ("bind", "./uploads", False)})

    def test_the_compose_file_may_lie_outside_the_folder_of_the_spec(self):
        write("wiki/site.conf", "text")
        compose(path="wiki/compose.yml", web={"image": "web", "volumes": ["./site.conf:/a.conf:ro", "./pages:/pages"]})
        os.mkdir("ops")
        swarmplan("init", "-f", "wiki/compose.yml", "ops/cluster.toml")
        os.chdir("ops")
        swarmplan("plan")
        self.assertEqual(planned_mounts("web"), {"/pages": ("volume", "wiki-pages", False)})

    def test_other_paths_stay_and_are_named(self):
        write("photos/a.jpg", "data")
        mounts = ["./photos:/photos", "./app.db:/data/app.db", "./fonts:/fonts:ro", "./all:/all",
                  "./mounts:/mounts:rshared", "/srv/media:/media", "/var/run/docker.sock:/var/run/docker.sock"]
        compose(web={"image": "web", "volumes": mounts}, inner={"image": "i", "volumes": ["./all/part:/part"]})
        self.assertIn("must exist on the nodes: ./all, ./app.db, ./fonts, ./mounts, ./photos and /srv/media.",
                      one_line(swarmplan("init", "-").stderr))
        self.assertFalse([table for table in init()["services"].values() if "volumes" in table])

    def test_a_path_that_may_lead_to_data_stays(self):
        os.mkdir("app")
        os.chdir("app")
        for name in "link", "disk":
            os.symlink("/mnt/absent/disk", name)
        on_host = {"deploy": {"placement": {"constraints": ["node.hostname == db1"]}}, "mem_limit": "1g"}
        compose(web={"image": "web", "volumes": ["./link:/a", "./disk/inner:/b", "../outside:/c",
                                                 "./initdb:/docker-entrypoint-initdb.d", "./config.yml:/config"]},
                shared={"image": "s", "volumes": ["./pool:/pool"], "deploy": {"labels": ["swarmplan.data=all"]}},
                pinned={"image": "p", "volumes": ["./rows:/rows"], **on_host})
        self.assertNotIn(b"in place of", swarmplan("init", "-").stdout)
        compose(web={"image": "web", "volumes": ["./rows:/rows"], "mem_limit": "1g"})
        self.assertIn(b"in place of", swarmplan("init", "-").stdout)
        write("up.sh", "docker compose config | docker stack deploy -c - shop\n")
        self.assertNotIn(b"in place of", swarmplan("init", "-").stdout)

    def test_it_lists_the_configs_and_says_that_they_are_not_secret(self):
        for name in "conf/a.conf", "conf/sub/b.conf", "conf/.DS_Store", "conf/a.conf~", "htpasswd":
            write(name, "text")
        compose(web={"image": "web", "volumes": ["./conf:/conf:ro", "./htpasswd:/etc/users:ro"]})
        said = one_line(swarmplan("init").stderr)
        self.assertIn("configs: ./conf/a.conf and ./conf/sub/b.conf. Configs are not secret", said)
        self.assertIn("suggest a password: ./htpasswd.", said)


class Jobs(InOwnFolder):
    def awaited(self, **keys):
        """Returns the restart condition of a service for whose completion another one waits."""
        compose(["own"], db={"image": "redis:7"},
                writer={"image": "shop", "command": "write-settings", "volumes": ["own:/own"], **keys},
                web={"image": "shop", "ports": ["80:80"],
                     "depends_on": {"writer": {"condition": "service_completed_successfully"}}})
        init()
        self.assertNotIn("replica-not-replaced", rules() | {rule for _, rule, _ in findings("compose.yml", code=1)})
        os.remove("cluster.toml")
        deploy = stack("plan/stack.yml")["services"]["writer"]["deploy"]
        self.assertEqual(deploy["labels"]["swarmplan.once"], "true")
        return deploy["restart_policy"]["condition"]

    def test_an_awaited_service_runs_once_whatever_its_name(self):
        self.assertEqual(self.awaited(), "none")
        for restart in "always", "no":
            self.assertEqual(self.awaited(restart=restart), "none")
        self.assertEqual(self.awaited(restart="on-failure:3"), "on-failure")
        self.assertEqual(self.awaited(deploy={"mode": "replicated-job"}), "none")

    def test_it_tries_again_only_if_compose_does(self):
        self.assertEqual(self.awaited(depends_on=["db"]), "none")
        self.awaited(deploy={"restart_policy": {"condition": "on-failure", "delay": "9s"}})
        self.assertEqual(stack("plan/stack.yml")["services"]["writer"]["deploy"]["restart_policy"],
                         {"condition": "on-failure", "delay": "9s", "max_attempts": 10})

    def test_a_service_that_nobody_awaits_keeps_running(self):
        compose(writer={"image": "shop"}, web={"image": "shop", "depends_on": ["writer"], "restart": "on-failure"})
        init()
        self.assertNotIn("restart_policy", stack("plan/stack.yml")["services"]["writer"]["deploy"])
        self.assertIn("replica-not-replaced", rules())


class PinsInTheSpec(InOwnFolder):
    def test_the_report_the_steps_and_the_fix_agree(self):
        write("stack.yml", SHOP)
        write("cluster.toml", SPEC)
        self.assertIn(b"[volume-left-behind]", swarmplan("plan", codes=(1,)).stderr)
        write("stack.yml", read("stack.yml").replace("    volumes: [", f"    {LEFT_BEHIND}\n    volumes: ["))
        swarmplan("plan")
        write("stack.yml", SHOP)
        compose_file = read("stack.yml")
        fix("cluster.toml", "--allow", "pin:db", "--allow", "pin:web")
        self.assertEqual(read("stack.yml"), compose_file)
        found = pins(tomllib.loads(read("cluster.toml")))
        self.assertEqual(set(found), {"db", "web"})
        for name in ("report.txt", "NEXT.md"):
            for (constraint,) in found.values():
                self.assertIn(f'where = ["{constraint}"]', read(f"plan/{name}"))

    def test_a_recipe_and_a_move_remove_the_pins_of_init(self):
        write("compose.yml", SHOP)
        self.assertEqual(set(pins(init())), {"db", "web"})
        said = one_line(fix("cluster.toml", "--unsafe", *SHARED))
        self.assertNotIn("-data", read("cluster.toml").replace("its data", ""), said)

    def test_the_start_period_of_init_does_not_block_a_recipe(self):
        compose(["db"], db={**POSTGRES, "healthcheck": STRICT_CHECK, "volumes": ["db:/var/lib/postgresql/data"]})
        self.assertIn("healthcheck", init()["services"]["db"])
        spec = read("cluster.toml")
        write("cluster.toml", spec.replace('"5m"', '"5m", retries = 9'))
        self.assertIn("keys of cluster.toml: healthcheck", one_line(fix("cluster.toml", "--allow", "recipe:db")))
        write("cluster.toml", spec)
        fix("cluster.toml", "--allow", "recipe:db")
        self.assertIn("recipes/postgres", read("cluster.toml"))
        self.assertNotIn("start_period", read("cluster.toml"))


class Appwrite(InOwnFolder):
    def setUp(self):
        super().setUp()
        builds = {"ORCHESTRATOR_NETWORK": "inner", "S3_ENDPOINT": "${_APP_STORAGE_S3_ENDPOINT:-}",
                  "S3_REGION": "${_APP_STORAGE_S3_REGION:-us-east-1}"}
        compose(["db"], "stack.yml", {"networks": {"default": {"name": "inner"}, "other": None}},
                appwrite={"image": "appwrite/appwrite:2.6.2", "ports": ["80:80"], "depends_on": ["postgresql"]},
                orchestrator={"image": "open-runtimes/orchestrator/orchestrator:2.2.4", "environment": builds},
                postgresql={**POSTGRES, "volumes": ["db:/var/lib/postgresql/data"]})

    def test_the_orchestrator_gets_the_bucket_and_an_attachable_network(self):
        write("cluster.toml", SPEC + '[storage]\ndriver = "wasabi"\nbucket = "files"\nregions = ["eu-west-2"]\n'
              '[services.postgresql]\nwhere = "node.hostname == fra-a-worker-1"\n')
        planned = yaml.safe_load(swarmplan("stack").stdout)
        settings = str(planned["services"]["orchestrator"]["environment"])
        for words in ("https://s3.eu-west-2.wasabisys.com", "_APP_STORAGE_WASABI_ACCESS_KEY", "_WASABI_SECRET"):
            self.assertIn(words, settings)
        self.assertNotIn("us-east-1", settings)
        self.assertEqual([name for name, each in planned["networks"].items() if each.get("attachable")], ["default"])

    def test_a_managed_database_makes_the_bundled_one_needless(self):
        write("cluster.toml", SPEC)
        self.assertIn("PostgreSQL cluster", one_line(swarmplan("report").stdout))
        write("cluster.toml",
              SPEC + '[database]\nengine = "postgresql"\nhosting = "managed"\nhost = "db.example.com"\n')
        said = one_line(swarmplan("report").stdout)
        self.assertIn("emove postgresql from the stack", said)
        self.assertNotIn("PostgreSQL cluster", said)


unittest.main(argv=sys.argv[:1] + sys.argv[2:])
