"""changes.py SWARMPLAN: checks that `swarmplan deploy` sends what differs and no more, and notices if something else
runs afterwards. The Swarm is a mock. tests/unit/operations/deploy tests the single decisions."""
import json
import os
import pathlib
import shutil

import jsonschema

from deploy_runs import SWARMPLAN, empty_swarm, main, read, run, swarmplan, write
from on_swarm import PLAIN, WEB, OnSwarm, database, write_spec, write_stack

SCHEMA = json.loads(read(pathlib.Path(__file__).resolve().parents[3] / "schemas/deploy.schema.json"))
CACHE = {"image": "redis:7", "volumes": ["data:/data"], "deploy": {"placement": {"constraints": ["node.hostname==n1"]}}}


class Converted(OnSwarm):
    def test_only_what_differs_is_sent(self):
        self.shop(web=WEB, cache=CACHE)
        self.deploy(0, "--check", says=r"\+ web +new")
        self.deploy(0, says=r"(?s)\+ cache +new.*All services are running")
        self.is_unchanged(UNUSED="1")
        self.deploy(0, says="~ web +image: web:1 -> web:2; variable MODE\n", TAG="2", MODE="new-secret")
        self.assertEqual((self.sent, self.replaced, self.images()), ({"shop_web"}, {"shop_web"}, ["web:2"] * 2))

    def test_the_name_of_the_stack_wins_over_the_shell(self):
        self.shop('stacks.shop.name_variable = "MODE"', web=WEB)
        self.assertEqual(self.deploy(0, MODE="other").services["shop_web"].environment, {"MODE": "shop"})
        self.is_unchanged()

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
        web = {"stack": "shop", "name": "shop_web", "action": "update", "restarts": True,
               "settings": ["environment.MODE"]}
        self.assertIn(web, [{key: each[key] for key in web} for each in refused["services"]])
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

    def test_prune_keeps_a_secret_that_the_user_has_named_after_a_date(self):
        write("key", "one-secret")
        names = [f"signing-key-2027010{day}0900" for day in (1, 2, 3)]
        for name in names:
            secrets = {"key": {"file": "key", "name": name}}
            write_stack("shop.yml", {"secrets": secrets}, web={**WEB, "secrets": ["key"]})
            self.deploy(0, "--prune", "-c", "shop.yml", "shop")
        self.assertEqual(sorted(self.swarm.objects("secret")), names)

    def test_two_stacks_cannot_define_one_name_differently(self):
        write("one", "one-secret")
        write("two", "two-secret")
        write_spec('stacks.blog.files = "blog.yml"\nstacks.shop.files = "shop.yml"')
        for section, first, second in [("secrets", {"file": "one"}, {"file": "two"}),
                                       ("networks", {}, {"internal": True})]:
            with self.subTest(section):
                for file, definition in ("blog.yml", first), ("shop.yml", second):
                    objects = {"key": {"name": "common", **definition}}
                    write_stack(file, {section: objects}, web={**WEB, section: ["key"]})
                self.refuses(f"blog and shop define the {section[:-1]} common differently")
                write("shop.yml", read("blog.yml"))
                self.deploy(0, "--check")

    def test_the_output_lets_nobody_test_a_guess_of_a_secret(self):
        for content in "one-secret", "two-secret", "three-secret", "four-secret":
            write("key", content)
            self.shop(sections={"secrets": {"key": {"file": "key"}}}, web={**WEB, "secrets": ["key"]})
            output = self.deploy(0, "--prune").output
            self.assertNotRegex(output, "key-[0-9a-f]{12}")
        self.assertIn("Removing secret shop_key-***masked***", output)
        name = min(self.swarm.objects("secret"))
        self.swarm.refuse("update", "service", f"secret references '{name}' and 'b' conflict; secret not found: {name}")
        write("key", "five-secret")
        refused = self.deploy(1, says=r"secret references 'shop_key-\*+masked\*+' and 'b' conflict")
        self.assertNotRegex(refused.output, "key-[0-9a-f]{12}")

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


if __name__ == "__main__":
    main()
