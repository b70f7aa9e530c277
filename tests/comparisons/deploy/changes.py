"""changes.py SWARMPLAN: checks that `swarmplan deploy` sends what differs and no more, and notices if something else
runs afterwards. The Swarm is a mock. tests/unit/commands/deploy tests the single decisions."""
import json
import os
import pathlib
import shutil
import signal
import subprocess

import jsonschema

from deploy_runs import SWARMPLAN, deploy, empty_swarm, main, read, run, swarmplan, write
from on_swarm import TIMEOUT, WEB, OnSwarm, database, write_stack

SCHEMA = json.loads(read(pathlib.Path(__file__).resolve().parents[3] / "schemas/deploy.schema.json"))
CACHE = {"image": "redis:7", "volumes": ["data:/data"], "deploy": {"placement": {"constraints": ["node.hostname==n1"]}}}
MIGRATION = 'stacks.migrate.compose = "migrate.yml"\nstacks.shop.after = ["migrate"]'
PLAIN = "-d", "-c", "shop.yml", "shop"  # This deploy does not wait.


def job(condition="none"):
    return {"image": "web:${TAG:-1}",
            "deploy": {"labels": {"swarmplan.once": "true"}, "restart_policy": {"condition": condition}}}


class Converted(OnSwarm):
    def test_only_what_differs_is_sent(self):
        self.shop(web=WEB, cache=CACHE)
        self.deploy(0, "--check", says=r"\+ web +new")
        self.deploy(0, says=r"(?s)\+ cache +new.*All services are running")
        self.is_unchanged(UNUSED="1")
        self.deploy(0, says="~ web +image: web:1 -> web:2; variable MODE\n", TAG="2", MODE="new-secret")
        self.assertEqual((self.sent, self.replaced, self.images()), ({"shop_web"}, {"shop_web"}, ["web:2"] * 2))

    def test_a_change_by_hand_is_undone_but_a_forced_update_is_none(self):
        self.shop(web=WEB, cache={**CACHE, "volumes": ["data:/data", "/etc/localtime:/time:ro"]})
        self.deploy(0)
        self.swarm.docker("service", "update", "--detach", "--force", "shop_cache")  # This also sorts its mounts.
        self.is_unchanged()
        self.swarm.docker("service", "scale", "--detach", "shop_web=1")
        self.deploy(0, says=r"replicas: 1 -> 2 \(no restart\)")
        self.assertEqual((self.images(), self.replaced), (["web:1"] * 2, set()))

    def test_a_second_clone_finds_no_difference(self):
        write("site.conf", "a\n")
        self.shop(sections={"configs": {"site": {"file": "./site.conf"}}}, web={**WEB, "configs": ["site"]})
        self.deploy(0)
        os.mkdir("clone")
        for name in "cluster.toml", "shop.yml", "site.conf":
            shutil.move(name, "clone")
        self.is_unchanged("clone/cluster.toml")


class AsWritten(Converted):
    kind = "files"


class Command(OnSwarm):
    def result(self, code, *options, **shell):
        result = json.loads(self.deploy(code, "--format", "json", *options, **shell).stdout)
        jsonschema.validate(result, SCHEMA)
        return result

    def test_each_result_in_json(self):
        self.shop(web=WEB, db=database("node.hostname == ${NODE:-n1}"))
        self.assertEqual(self.result(0, "--check")["result"], "checked")
        self.assertEqual([each["action"] for each in self.result(0)["services"]], ["create"] * 2)
        refused = self.result(1, NODE="n2", MODE="new-secret")
        self.assertEqual((refused["result"], self.sent), ("refused", set()))
        self.assertEqual([(each["service"], each["allow"]) for each in refused["problems"]],
                         [("shop_db", "data:shop_db")])
        self.assertIn({"stack": "shop", "name": "shop_web", "action": "update", "restarts": True,
                       "settings": ["environment.MODE"]}, refused["services"])
        self.swarm.new_tasks_become("failed", image="web:2")
        failed = self.result(1, TAG="2")
        self.assertEqual((failed["result"], failed["problems"][0]["service"]), ("failed", "shop_web"))
        self.assertEqual(self.result(0)["result"], "deployed")

    def test_only_what_is_named_is_deployed(self):
        write_stack("blog.yml", web=WEB)
        self.shop('stacks.blog.compose = "blog.yml"', web=WEB, worker=WEB)
        self.deploy(0, "blog")
        self.assertEqual(self.sent, {"blog_web"})
        self.deploy(0, "cluster.toml", "shop_worker", TAG="2")
        self.assertEqual(self.sent, {"shop_worker"})

    def test_one_of_two_services_with_the_same_image_is_changed_in_the_spec(self):
        for tag in "1", "2":
            self.shop(f'services.web.image = "app:{tag}"\nservices.worker.image = "app:1"\ncluster.name = "app"', a=WEB)
            self.deploy(0, "app")
        self.assertEqual((self.sent, self.images("app_web")[0]), ({"app_web"}, "app:2"))

    def test_prune_removes_services_and_older_secrets(self):
        for content in "one-secret", "two-secret", "three-secret":
            write("key", content)
            self.shop(sections={"secrets": {"key": {"file": "key"}}}, web={**WEB, "secrets": ["key"]}, old=WEB)
            self.deploy(0)
        self.shop(sections={"secrets": {"key": {"file": "key"}}}, web={**WEB, "secrets": ["key"]})
        self.assertIn("shop_old", self.is_unchanged().output)
        self.deploy(0, "--prune", "--check", says="- old +removed\n")
        self.deploy(0, "--prune")
        self.assertEqual((list(self.swarm.services()), self.replaced), (["shop_web"], set()))
        self.assertEqual({self.swarm.data("secret", name) for name in self.swarm.objects("secret")},
                         {b"two-secret", b"three-secret"})

    def test_wait_fails_if_something_else_runs(self):
        self.shop(web=WEB)
        self.deploy(1, "--wait", says="shop_web: it does not exist")
        self.deploy(0, TAG="6")
        self.deploy(0, "--wait", TAG="6")
        self.deploy(1, "--wait", says="web:6", TAG="9")
        self.deploy(1, "--wait", says="environment.MODE", TAG="6", MODE="new-secret")

    def test_the_script_of_a_plan_deploys_the_present_files_from_any_folder(self):
        write("prod.env", "TAG=5\n")
        self.shop(web=WEB)
        swarmplan("plan", "--env-file", "prod.env")
        write("prod.env", "TAG=6\n")
        os.chdir("plan")
        self.deploy(0, script="./deploy.sh")
        os.chdir("..")
        self.assertEqual(self.images(), ["web:6"] * 2)
        self.is_unchanged("--env-file", "prod.env")


class WithoutSpec(OnSwarm):
    def test_several_files_and_standard_input(self):
        write_stack("shop.yml", web=WEB)
        write_stack("prod.yml", web={"environment": ["MODE=prod"]})
        self.deploy(0, "--dry-run", "-c", "shop.yml", "shop", says=r"\+ web")
        web = self.deploy(0, "-q", "-c", "prod.yml", "-d", "-c", "shop.yml", "shop", TAG="2").services["shop_web"]
        self.assertEqual((web.image, web.environment), ("web:2", {"MODE": "a"}))
        web = self.deploy(0, "-c", "shop.yml", "-c", "-", "shop", input=read("prod.yml")).services["shop_web"]
        self.assertEqual((web.image, web.environment), ("web:1", {"MODE": "prod"}))
        self.is_unchanged("-c", "-", "shop", input=read("shop.yml"), MODE="prod")

    def test_a_file_that_can_be_read_only_once(self):
        write_stack("shop.yml", web=WEB)
        done = run(["bash", "-c", '"$0" deploy -d -c <(cat shop.yml) shop', SWARMPLAN], self.swarm.environment)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.is_unchanged(*PLAIN)

    def test_it_stores_what_plain_docker_stores(self):
        write("site.conf", "a\n")
        sections = {"networks": {"back": {"internal": True}}, "configs": {"site": {"file": "site.conf"}}}
        write_stack("shop.yml", sections, cache=CACHE, web={
            **WEB, "networks": ["back"], "configs": ["site"], "ports": ["80:80", "53:53/udp"],
            "deploy": {"mode": "global", "update_config": {"delay": "1s"}, "restart_policy": {"delay": "1s"}}})
        self.deploy(0, *PLAIN)
        ours = {name: each["Spec"] for name, each in self.swarm.services().items()}
        self.swarm.docker("stack", "deploy", "-c", "shop.yml", "shop")
        self.assertEqual(ours, {name: each["Spec"] for name, each in self.swarm.services().items()})
        self.is_unchanged(*PLAIN)

    def test_a_secret_with_other_content_is_refused_before_any_other_change(self):
        write("key", "one-secret")
        write_stack("shop.yml", {"secrets": {"key": {"file": "key"}}}, web={**WEB, "secrets": ["key"]})
        self.deploy(0, *PLAIN)
        self.deploy(0, *PLAIN, says="1 service is unchanged")
        write("key", "two-secret")
        write_stack("shop.yml", {"secrets": {"key": {"file": "key"}}, "networks": {"new": {}}},
                    web={**WEB, "secrets": ["key"], "networks": ["new"]})
        self.deploy(0, "--check", *PLAIN, says="shop_key was not compared")
        done = self.deploy(1, *PLAIN, says="(?s)nothing was changed.*Swarm cannot change a secret")
        self.assertEqual(done.writes, [("update", "secret", "shop_key")])

    def test_a_config_gets_new_labels(self):
        write("site.conf", "a\n")
        for value in "a", "b":
            write_stack("shop.yml", {"configs": {"site": {"file": "site.conf", "labels": {"key": value}}}},
                        web={**WEB, "configs": ["site"]})
            self.deploy(0, *PLAIN)
        self.assertEqual((self.swarm.objects("config")["shop_site"]["Spec"]["Labels"]["key"], self.sent), ("b", set()))


class Registries(OnSwarm):
    def test_a_rollback_works_without_the_registry(self):
        write_stack("shop.yml", web=WEB)
        self.deploy(0, *PLAIN)
        first = self.swarm.running()["shop_web"][0].image
        self.deploy(0, *PLAIN, TAG="2")
        self.swarm.registry.is_down = True
        self.refuses("does not confirm web:3", *PLAIN, TAG="3")
        self.deploy(1, *PLAIN, says="A newer one may exist")
        self.assertEqual(self.swarm.running()["shop_web"][0].image, first)
        self.is_unchanged(*PLAIN, "--resolve-image", "changed")

    def test_an_image_on_the_only_node_needs_no_registry(self):
        self.swarm = self.enterContext(empty_swarm())
        self.swarm.registry.is_down = True
        write_stack("shop.yml", web=WEB)
        self.refuses("does not confirm web:1", *PLAIN)
        self.swarm.local_images.add("web:1")
        self.deploy(0, *PLAIN)
        self.is_unchanged(*PLAIN)

    def test_a_stored_login_is_replaced_only_by_one_that_works(self):
        def deploy_as(code, password, **shell):
            self.swarm.log_in("registry.example", "me", password)
            self.deploy(code, *PLAIN, "--with-registry-auth", **shell)
            return self.swarm.stored_login("shop_web")[1]

        write_stack("shop.yml", web={**WEB, "image": "registry.example/web:1"})
        self.swarm.registry.require_login("registry.example", "me", "one-secret")
        self.swarm.log_in("registry.example", "me", "one-secret")
        self.refuses("--with-registry-auth", *PLAIN)
        self.assertEqual(deploy_as(0, "one-secret"), "one-secret")
        self.is_unchanged(*PLAIN)
        self.assertEqual(deploy_as(1, "wrong-secret", MODE="b"), "one-secret")
        self.deploy(1, *PLAIN, "--with-registry-auth", MODE="c", DOCKER_CONFIG=os.getcwd())
        self.assertEqual((self.sent, self.swarm.stored_login("shop_web")[1]), ({"shop_web"}, "one-secret"))
        self.swarm.registry.require_login("registry.example", "me", "two-secret")
        self.assertEqual((deploy_as(0, "two-secret", MODE="c"), self.replaced), ("two-secret", set()))


class Jobs(OnSwarm):
    def setUp(self):
        super().setUp()
        write_stack("migrate.yml", job=job())
        self.shop(MIGRATION, web=WEB)
        self.swarm.new_tasks_become("complete", service="migrate_job")

    def test_a_job_is_removed_and_created_before_the_next_stack(self):
        self.deploy(0)
        self.is_unchanged()
        self.assertEqual([(each.action, each.name) for each in self.deploy(0, TAG="2").writes],
                         [("remove", "migrate_job"), ("create", "migrate_job"), ("update", "shop_web")])

    def test_a_failed_job_holds_back_the_next_stack(self):
        self.swarm.new_tasks_become("failed", service="migrate_job")
        self.deploy(1, says="These stacks were not deployed: shop")
        self.refuses("migrate_job has failed", "shop")

    def test_a_failed_job_does_not_go_on_retrying(self):
        write_stack("migrate.yml", job=job("on-failure"))
        self.swarm.new_tasks_become("failed", service="migrate_job")
        self.deploy(1, "-c", "migrate.yml", "migrate", says="non-zero exit")
        self.assertEqual(self.swarm.services(), {})

    def test_a_running_job_is_neither_stopped_nor_repeated(self):
        self.swarm.new_tasks_become("running", service="migrate_job")
        self.deploy(1, says="it has not finished")
        self.refuses("is still running", TAG="2")
        self.swarm.after_task_lists(1, lambda: self.swarm.end_tasks("migrate_job"))
        self.deploy(0, "migrate", says="it has finished")
        self.assertEqual((self.sent, len(self.swarm.tasks("migrate_job"))), (set(), 1))


class Troubles(OnSwarm):
    def setUp(self):
        super().setUp()
        write_stack("shop.yml", web={**WEB, "deploy": {"replicas": 3, "update_config": {"failure_action": "rollback"}}})
        self.swarm.docker("stack", "deploy", "-c", "shop.yml", "shop")
        self.stack = "-c", "shop.yml", "shop"

    def test_of_two_deploys_at_once_only_the_one_that_runs_succeeds(self):
        def during_the_wait(service, hook):
            self.swarm.after_update(service, lambda: self.swarm.after_task_lists(1, hook))

        def other():
            codes.append(deploy(*PLAIN, shell={"MODE": moment.__name__}, swarm=self.swarm).code)

        for moment in self.swarm.before_update, self.swarm.after_update, during_the_wait:
            with self.subTest(moment.__name__):
                codes = []
                moment("shop_web", other)
                self.deploy(1, *self.stack, says="Another deploy", MODE="ours")
                self.assertEqual(codes, [0])
                self.is_unchanged(*self.stack, MODE=moment.__name__)

    def test_an_update_is_sent_again_if_only_the_version_has_changed(self):
        self.swarm.before_update("shop_web", lambda: self.swarm.touch("shop_web"))
        self.assertEqual(len(self.deploy(0, *PLAIN, TAG="2").writes), 2)
        self.assertEqual(self.images(), ["web:2"] * 3)

    def test_an_update_is_carried_out_once_if_the_connection_is_lost(self):
        for tag, moment in ("2", self.swarm.before_update), ("3", self.swarm.after_update):
            moment("shop_web", self.swarm.hang_up)
            self.assertEqual(len(self.deploy(0, *PLAIN, TAG=tag).writes), 1)
            self.assertEqual(self.images(), [f"web:{tag}"] * 3)

    def test_the_wait_survives_a_lost_connection(self):
        self.swarm.after_update("shop_web", lambda: self.swarm.after_task_lists(1, self.swarm.hang_up))
        self.deploy(0, *self.stack, says="All services are running", TAG="2")

    def test_the_result_is_unknown_if_the_manager_stops_answering(self):
        self.swarm.after_update("shop_web", lambda: self.swarm.refuse("list", "task"))
        self.deploy(1, *self.stack, says="the result is unknown", TAG="2")
        self.swarm.accept("list", "task")
        self.is_unchanged(*self.stack, TAG="2")

    def test_a_request_that_docker_refuses_is_not_repeated(self):
        self.swarm.refuse("update", "service", "no room")
        self.assertEqual(len(self.deploy(1, *self.stack, says="no room", TAG="2").writes), 1)

    def test_after_an_interruption_the_same_command_only_waits(self):
        def interrupt():
            process.send_signal(signal.SIGINT)
            process.wait()

        self.swarm.hold_update("shop_web")
        self.swarm.after_update("shop_web", interrupt)
        process = subprocess.Popen([SWARMPLAN, "deploy", *TIMEOUT, *self.stack], text=True, stdout=subprocess.PIPE,
                                   stderr=subprocess.STDOUT, env={**self.swarm.environment, "TAG": "2"})
        self.assertIn("Run the same command again", process.communicate()[0])
        self.assertNotEqual(process.returncode, 0)
        self.deploy(1, *self.stack, says="no progress", TAG="2")
        self.assertEqual(self.sent, set())
        self.swarm.after_task_lists(1, lambda: self.swarm.release_update("shop_web"))
        self.deploy(0, *self.stack, TAG="2")
        self.assertEqual((self.sent, self.images()), (set(), ["web:2"] * 3))

    def test_a_rollback_does_not_wait_for_the_faulty_update(self):
        self.swarm.hold_update("shop_web")
        self.deploy(0, *PLAIN, TAG="2")
        self.deploy(0, *self.stack, says="interrupts an update of shop_web")
        self.assertEqual([task.image[:5] for task in self.swarm.tasks("shop_web")].count("web:2"), 1)
        self.assertEqual(self.images(), ["web:1"] * 3)

    def test_the_old_version_is_unchanged_after_swarm_has_rolled_back(self):
        self.swarm.new_tasks_become("failed", image="web:2")
        for _ in range(2):
            self.deploy(1, *self.stack, says="it was rolled back", TAG="2")
        self.is_unchanged(*self.stack)

    def test_a_later_stack_is_sent_as_it_was_compared(self):
        def change_everything():
            self.swarm.registry.push("web:2")
            write(".env", "TAG=3\n")
            write_stack("shop.yml", other=WEB)

        write(".env", "TAG=2\n")
        write_stack("migrate.yml", app={"image": "app:1"})
        self.shop(MIGRATION + '\nstack.env_file = ".env"', web=WEB)
        image = "web:2@" + self.swarm.registry.digest("web:2")
        self.swarm.after_update("migrate_app", change_everything)
        self.deploy(0)
        self.assertEqual([task.image for task in self.swarm.running()["shop_web"]], [image] * 2)


if __name__ == "__main__":
    main()
