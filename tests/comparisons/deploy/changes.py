"""changes.py SWARMPLAN: checks that deploy.sh lists what it changes, changes only that, and notices if something else
runs afterwards. The Swarm is a mock; engines/operation shows the same on engines."""
import functools
import os
import re
import shutil

import yaml

from deploy_runs import SUCCESS, InProject, MockSwarm, Node, deploy, edit, main, run, swarmplan, write

HOSTS = "n1", "n2", "n3"
WEB = {"image": "web:${TAG:-1}", "environment": ["MODE=${MODE:-a}"], "deploy": {"replicas": 2}}
CACHE = {"image": "redis:7", "volumes": ["data:/data"]}
JOB = {"image": "web:${TAG:-1}", "deploy": {"mode": "replicated-job", "restart_policy": {"condition": "none"}}}
ROWS = "/var/lib/postgresql/data"
GIVE_UP = "--timeout", "1"  # for a wait that cannot end in another way


@functools.cache
def has_old_client():
    """It lacks `docker stack config`, and deploys no job."""
    return "--skip-interpolation" not in run(["docker", "stack", "config", "--help"]).stdout


def pinned(service, host="n1"):
    return {**service, "deploy": {**service.get("deploy", {}),
                                  "placement": {"constraints": [f"node.hostname == {host}"]}}}


def postgres(*volumes, tag="17.5", **keys):
    return pinned({"image": f"postgres:{tag}", "environment": ["POSTGRES_PASSWORD=x"], "volumes": [*volumes], **keys})


class OnSwarm(InProject):
    kind = "compose"

    def setUp(self):
        super().setUp()
        labels = {"region": "fra", "zone": "fra.a", "role": "manager"}
        self.swarm = self.enterContext(MockSwarm([Node(host, labels) for host in HOSTS]))

    @property
    def shares_one_digest(self):
        return self.kind == "files" and has_old_client()

    def plan(self, spec="", sections=None, **services):
        content = {"version": "3.9", "services": services, "volumes": {"data": {}}, **(sections or {})}
        write("shop.yml", yaml.safe_dump(content))
        self.plan_spec(f'stack.variables = "deploy"\nstacks.shop.{self.kind} = "shop.yml"\n{spec}')

    @staticmethod
    def plan_spec(text):
        nodes = ", ".join(f'{{ hostname = "{host}", role = "manager" }}' for host in HOSTS)
        write("cluster.toml", f"fra.a.nodes = [{nodes}]\n{text}\n")
        swarmplan("plan")

    def deploy(self, code, /, *options, says="", script="plan/deploy.sh", **shell):
        """Also checks that the list names every service whose tasks were replaced."""
        before = self.swarm.running()
        done = deploy(*options, shell=shell, swarm=self.swarm, script=script)
        self.assertEqual(done.code, code, done.output)
        self.assertRegex(done.output, says or ".")
        self.assertNotRegex(done.output, r"deploy\.sh: line|-secret")
        after = self.swarm.running()
        self.replaced = {name for name in before if name in after and set(before[name]) - set(after[name])}
        self.sent = {each.name for each in done.writes if each.kind == "service" and "-lookup-" not in each.name}
        for name in self.replaced & self.sent:
            self.assertRegex(done.output, rf"\n  [~?] {name.partition('_')[2]} ")
        if "--check" in options or "--wait" in options:
            self.assertEqual(done.writes, [])
        return done

    def refuses(self, words, *options, **shell):
        done = self.deploy(1, *options, says=f"(?s)nothing was changed.*{words}", **shell)
        self.assertEqual([each for each in done.writes if "-lookup-" not in each.name], [])
        return done

    def is_unchanged(self, *options, **keys):
        done = self.deploy(0, *options, says=r"shop\n    \d+ services? (is|are) unchanged.\n", **keys)
        self.assertEqual([each for each in done.writes if "-lookup-" not in each.name], [])
        return done

    def records(self):
        return [name for name in self.swarm.objects("config") if name.startswith("swarmplan-record-")]

    def images(self, service="shop_web"):
        return sorted(task.image.partition("@")[0] for task in self.swarm.running()[service])

    def other_deploy(self, **shell):
        return lambda: self.other_results.append(deploy(shell=shell, swarm=self.swarm).code)


class Generated(OnSwarm):
    def test_an_unchanged_stack_is_not_sent_and_needs_no_pin(self):
        self.plan(web=WEB, cache=CACHE)
        self.deploy(0, "--check", says=r"\+ web +new")
        self.deploy(0, says=r"\+ cache +new")
        self.assertEqual(self.is_unchanged("--strict").last_line, SUCCESS)
        self.deploy(0, says="~ web +image: web:1 -> web:2\n", TAG="2")
        self.assertEqual(self.replaced, {"shop_web"})
        self.assertEqual(self.sent, {"shop_web"} if self.kind == "compose" else {"shop_web", "shop_cache"})
        self.assertEqual(len(self.records()), 1)
        self.swarm.docker("stack", "rm", "shop")
        self.assertEqual(self.records(), [])

    def test_a_new_secret_does_not_hide_an_older_image(self):
        for name, tag in ("one", "3"), ("two", "1"):
            write("key", name + "-secret")
            self.plan(sections={"secrets": {"key": {"file": "key", "name": name}}},
                      web={**WEB, "secrets": ["key"]}, cache=pinned(CACHE))
            if name == "two":
                self.deploy(0, "--check", says="web +image: web:3 -> web:1, settings changed\n")
            self.deploy(0, TAG=tag)
        self.assertEqual(self.replaced, {"shop_web"})
        self.assertNotRegex(str(self.swarm.objects("config")), "-secret")

    def test_another_content_of_a_secret_is_not_skipped(self):
        write("key", "one-secret")
        self.plan(sections={"secrets": {"key": {"file": "key"}}}, web={**WEB, "secrets": ["key"]})
        self.deploy(0)
        self.deploy(0, says="1 service is unchanged")
        self.assertEqual(self.sent, {"shop_web"} if self.shares_one_digest else set())
        write("key", "two-secret")
        self.deploy(1, "--allow", "stale", says="Swarm cannot change a config or a secret")

    def test_each_source_of_a_value_counts(self):
        write("web.env", "A=1\n")
        web = {**WEB, "env_file": ["web.env"], "environment": ["BARE", "EMPTY=", "MODE=${MODE:-a}"]}
        self.plan(web=web)
        self.deploy(0)
        shell = {}
        for name in "BARE", "MODE":
            shell[name] = "new-secret"
            done = self.deploy(0, says="web +settings changed\n", **shell)
            self.assertEqual(done.services["shop_web"].environment[name], "new-secret")
            self.is_unchanged(UNUSED="1", **shell)
        write("web.env", "A=2\n")
        self.assertEqual(self.deploy(0, **shell).services["shop_web"].environment["A"], "2")

    def test_the_same_value_in_another_form_is_no_change(self):
        self.plan(web={**CACHE, "image": "web:1", "environment": ["A=${A:-}", "B=${B}"]})
        self.deploy(0, B="one\n  C: two")
        if not self.shares_one_digest:
            self.is_unchanged(A="", B="one\n  C: two")
        self.swarm.docker("config", "rm", *self.records())
        self.deploy(0, says="web +no record", B="one\n  C: two")

    def test_a_constraint_that_the_script_cannot_judge_may_move_the_task(self):
        def plan(address):
            self.plan(cache={**CACHE, "deploy": {"placement": {"constraints": [f"node.ip == {address}"]}}})

        plan("192.0.2.1")
        self.deploy(0)
        plan("192.0.2.2")
        self.refuses("--allow unpinned:shop_cache")

    def test_new_labels_of_a_config_are_sent(self):
        write("site.conf", "a\n")
        for value in "a", "b":
            self.plan(sections={"configs": {"site": {"file": "site.conf", "labels": {"key": value}}}},
                      web={**WEB, "configs": ["site"]})
            self.deploy(0)
        self.assertIn("b", [each["Spec"]["Labels"].get("key") for each in self.swarm.objects("config").values()])

    def test_a_stack_without_a_record_gets_no_refusal_for_its_login(self):
        self.plan(web={**CACHE, "image": "registry.example/web:1"})
        self.swarm.log_in("registry.example", "first", "x")
        self.deploy(0, "--with-registry-auth")
        self.swarm.docker("config", "rm", *self.records())
        self.swarm.registry.is_down = True
        self.deploy(0, "--with-registry-auth", says="may restart")
        self.assertEqual(self.replaced, set())

    def test_each_definition_counts_for_its_users_only(self):
        def plan(network, volume):
            self.plan(sections={"networks": {"back": network}, "volumes": {"data": {}, "tmp": volume}},
                      web={**WEB, "networks": ["back"]}, files={**WEB, "volumes": ["tmp:/tmp"]}, cache=pinned(CACHE))

        plan({}, {})
        self.deploy(0)
        plan({"name": "other"}, {})
        self.deploy(0, says="" if self.shares_one_digest else "2 services are unchanged")
        self.assertEqual(self.replaced, {"shop_web"})
        plan({"name": "other"}, {"labels": {"a": "b"}})
        self.deploy(0, says="" if self.shares_one_digest else "2 services are unchanged")
        self.assertEqual(self.replaced, {"shop_files"})

    def test_a_change_by_hand_is_named_and_undone(self):
        self.plan(web=WEB, cache=CACHE)
        self.deploy(0)
        self.swarm.docker("service", "scale", "--detach", "shop_web=4", "shop_cache=0")
        self.deploy(0, says=r"web +replicas: 4 -> 2 \(changed by hand since the last deploy\)")
        self.assertEqual(self.images(), ["web:1"] * 2)
        self.swarm.docker("service", "update", "--detach", "--image", "web:7", "shop_web")
        self.deploy(1, "--resolve-image", "changed", says="it has the image web:7, and not web:1")
        self.deploy(0, says="image: web:7 -> web:1.*by hand")
        self.swarm.docker("service", "update", "--detach", "--force", "shop_web")
        self.is_unchanged()
        self.deploy(0, TAG="2")
        self.swarm.docker("service", "rollback", "--detach", "shop_web")
        self.deploy(0, says=r"web:1 -> web:2 \(rolled back since", TAG="2")

    def test_only_a_change_that_replaces_the_task_needs_a_pin(self):
        uploads = {**WEB, "volumes": ["data:/uploads"], "deploy": {}}
        self.plan(web=uploads)
        self.deploy(0)
        self.refuses("--allow unpinned:shop_web.*swarmplan.data=disposable", MODE="b")
        if not self.shares_one_digest:
            self.plan(web={**uploads, "deploy": {"labels": {"a": "b"}, "update_config": {"delay": "1s"},
                                                 "placement": {"constraints": ["node.role == manager"]}}})
            self.deploy(0, says="web +settings changed")
            self.assertEqual(self.replaced, set())
        self.swarm.docker("service", "update", "--detach", "--env-add", "A=1", "shop_web")
        self.refuses("--allow unpinned:shop_web")

    def test_a_pin_does_not_count_against_another_service(self):
        self.plan(cache=CACHE, other={**CACHE, "image": "app:1"}, db=postgres())
        self.deploy(0, "--allow", "unpinned:other")
        node = self.swarm.running()["shop_cache"][0].node
        self.plan(cache=pinned(CACHE, node), other={**CACHE, "image": "app:1"}, db=postgres())
        self.deploy(0)
        self.assertEqual(self.replaced, set())
        self.assertIn("shop_cache", self.sent)

    def test_without_a_record_a_new_variable_is_seen(self):
        uploads = {**WEB, "volumes": ["data:/uploads"], "deploy": {}}
        self.plan(web=uploads)
        self.deploy(0)
        self.swarm.docker("config", "rm", *self.records())
        if not self.shares_one_digest:
            self.refuses("--allow unpinned:shop_web", MODE="b")
        self.deploy(0, says=r"\? web +no record of an earlier deploy\n")
        self.assertEqual((self.sent, self.replaced), ({"shop_web"}, set()))
        self.is_unchanged()

    def test_a_record_that_cannot_be_written_or_read_fails_nothing(self):
        self.plan(web=WEB)
        self.swarm.refuse("create", "config")
        self.deploy(0, "--strict", says="the record of shop could not be written")
        self.swarm.accept("create", "config")
        self.deploy(0, says="no record")
        self.swarm.refuse("create", "config")
        self.deploy(0, TAG="2")
        self.swarm.accept("create", "config")
        self.deploy(0, says="no record")
        self.swarm.refuse("list", "config")
        self.deploy(0, says="no record")
        self.assertEqual(self.replaced, set())

    def test_a_second_clone_sees_the_record(self):
        write("site.conf", "a\n")
        self.plan(sections={"configs": {"site": {"file": "./site.conf"}}},
                  web={**WEB, "configs": ["site"]}, cache=CACHE)
        self.deploy(0)
        shutil.copytree(".", "../" + os.path.basename(os.getcwd()) + "-clone")
        self.addCleanup(shutil.rmtree, os.getcwd() + "-clone")
        self.is_unchanged(script=os.getcwd() + "-clone/plan/deploy.sh")

    def test_prune_keeps_the_unchanged_services(self):
        self.plan(web=WEB, old=WEB, cache=pinned(CACHE))
        self.deploy(0)
        self.plan(web=WEB, cache=pinned(CACHE))
        self.deploy(0, says="the plan does not have shop_old")
        self.deploy(0, "--prune", "--check", says="- old +removed\n")
        self.deploy(0, "--prune", TAG="2")
        self.assertEqual((sorted(self.swarm.services()), self.replaced), (["shop_cache", "shop_web"], {"shop_web"}))

    def test_of_two_deploys_at_once_only_the_later_one_succeeds(self):
        self.plan(web={**WEB, "user": "${AS:-1}"})
        self.deploy(0)
        for ours, theirs in ({"TAG": "6"}, {"TAG": "7"}), ({"MODE": "b"}, {"MODE": "c"}), ({"AS": "2"}, {"AS": "3"}):
            for moment in "right after the update", "during the wait":
                with self.subTest(ours=ours, moment=moment):
                    self.other_results, other = [], self.other_deploy(**theirs)
                    self.swarm.after_update("shop_web", other if moment != "during the wait" else
                                            lambda other=other: self.swarm.after_task_lists(2, other))
                    self.deploy(1, says="another deploy|something else has changed it", **ours)
                    self.assertEqual(self.other_results, [0])
                    self.is_unchanged(**theirs)
                    self.deploy(0, says="~ web", **ours)
                    self.deploy(0)

    def test_wait_names_another_image(self):
        self.plan(web=WEB)
        self.deploy(0, TAG="6")
        self.assertEqual(self.deploy(0, "--wait", "--strict", TAG="6").last_line, SUCCESS)
        self.deploy(0, "--wait", says="But shop_web has the image web:6, and not web:9.\n$", TAG="9")
        self.deploy(1, "--wait", "--strict", TAG="9")

    def test_a_rollback_does_not_wait_for_the_faulty_update(self):
        self.plan(web={**WEB, "deploy": {"replicas": 6}})
        self.deploy(0)
        self.swarm.hold_update("shop_web")
        self.swarm.set_task_age(1000)
        for _ in range(2):
            self.deploy(1, *GIVE_UP, says="no progress", TAG="2")
        self.assertEqual(self.sent, set(), "the update that it wants was sent again")
        self.deploy(0, says="interrupts an update of shop_web")
        self.assertEqual([task.image[:5] for task in self.swarm.tasks("shop_web")].count("web:2"), 1)
        self.assertEqual(self.images(), ["web:1"] * 6)

    def test_the_old_version_is_unchanged_after_swarm_has_rolled_back(self):
        self.plan(web={**WEB, "deploy": {"update_config": {"failure_action": "rollback"}}})
        self.deploy(0)
        self.swarm.new_tasks_become("failed", image="web:2")
        for _ in range(2):
            self.deploy(1, says="it was rolled back", TAG="2")
        self.deploy(0, says="1 service is unchanged")
        self.assertEqual(self.replaced, set())
        self.deploy(0, "--wait")
        self.is_unchanged()

    def test_a_paused_update_can_be_corrected(self):
        self.plan(web={**WEB, "deploy": {"update_config": {"order": "start-first", "failure_action": "pause"}}})
        self.deploy(0)
        self.swarm.new_tasks_become("failed", variable="MODE=typo")
        self.deploy(1, says="its update is paused", MODE="typo")
        self.refuses("the same deploy", MODE="typo")
        self.deploy(0, MODE="c")

    def test_a_running_job_is_neither_stopped_nor_repeated(self):
        if has_old_client():
            self.skipTest("This client deploys no job.")
        self.plan(job=JOB, web={**WEB, "image": "web:1"})
        self.swarm.new_tasks_become("running", service="shop_job")
        self.deploy(1, *GIVE_UP, says="it has not finished")
        self.refuses("is still running.*docker service rm shop_job", TAG="2")
        if self.kind == "files":
            self.refuses("is still running", MODE="b")
        self.swarm.after_task_lists(3, lambda: self.swarm.end_tasks("shop_job"))
        self.deploy(0, says="(?s)job +the job is still running.*it has finished")
        self.assertEqual((self.sent, len(self.swarm.tasks("shop_job"))), (set(), 1))
        self.swarm.new_tasks_become("complete", service="shop_job")
        self.deploy(0, says="job +the job runs again")
        self.assertIn("shop_job", self.sent)

    def test_an_image_that_is_not_confirmed_holds_back_no_other(self):
        self.plan(web=WEB, cache=pinned({**CACHE, "environment": ["SIZE=${SIZE:-1}"]}))
        self.deploy(0)
        image = self.swarm.running()["shop_cache"][0].image
        self.swarm.registry.remove("redis:7")
        self.assertIn("not confirmed by a registry: redis:7", self.is_unchanged().last_line)
        self.deploy(1, "--strict")
        self.deploy(0, "--strict", "--resolve-image", "changed")
        self.deploy(0, says="shop_cache can only restart on a node that has it", TAG="2", SIZE="2")
        self.assertEqual((self.images(), self.swarm.running()["shop_cache"][0].image), (["web:2"] * 2, image))
        self.swarm.registry.push("web:2")
        if self.kind == "compose":
            self.deploy(0, says="a new build of web:2", TAG="2", SIZE="2")
            self.assertEqual(self.replaced, {"shop_web"})
        else:
            self.deploy(1, says="the new build of web:2 is not deployed", TAG="2", SIZE="2")
            self.assertEqual(self.replaced, set())

    def test_a_login_is_renewed_only_if_that_restarts_nothing(self):
        def log_in(user):
            self.swarm.log_in("registry.example", user, "x")
            return "--with-registry-auth"

        web = {**WEB, "image": "registry.example/web:1"}
        self.plan(web=web, other=WEB)
        self.deploy(0, log_in("first"))
        self.deploy(0, log_in("second"), says="2 services are unchanged")
        self.assertEqual((self.swarm.stored_login("shop_web")[0], self.replaced), ("second", set()))
        self.swarm.registry.is_down = True
        self.deploy(0, log_in("third"), says="login of .*shop_web is not renewed")
        self.assertEqual((self.swarm.stored_login("shop_web")[0], self.replaced), ("second", set()))
        self.plan(web={**web, "deploy": {"replicas": 3}}, other=WEB)
        if not self.shares_one_digest:
            self.refuses("may restart shop_web, which may then not get registry.example/web:1")

    def test_an_image_that_is_pushed_during_the_deploy_is_not_sent_unchecked(self):
        write("first.yml", "version: '3.9'\nservices: {app: {image: 'app:${TAG:-1}'}}\n")
        self.plan('stacks.shop.after = ["first"]\nstacks.first.files = "first.yml"', web=WEB, cache=CACHE)
        self.deploy(0)
        self.swarm.after_update("first_app", lambda: self.swarm.registry.push("redis:7"))
        self.deploy(1 if self.kind == "files" else 0, TAG="2")
        self.assertNotIn("shop_cache", self.sent)

    def test_tasks_that_keep_the_old_version_fail_the_deploy(self):
        self.plan(web={**WEB, "deploy": {"replicas": 3, "placement": {"max_replicas_per_node": 1}}})
        self.deploy(0)
        self.swarm.change_node("n3", state="down")
        self.refuses("reduce the replicas to 2", TAG="2")
        self.deploy(0, "--strict", "--allow", "down:web")
        self.swarm.hold_update("shop_web", after_tasks=0)
        self.deploy(1, *GIVE_UP, "--allow", "down:web", says="2 of its tasks (keep|have) the old version", TAG="2")

    def test_a_failure_from_before_is_called_that(self):
        self.plan(web=WEB, broken={"image": "broken:1", "deploy": {"restart_policy": {"condition": "none"}}})
        self.swarm.new_tasks_become("failed", service="shop_broken")
        self.assertNotIn("failed earlier", self.deploy(1).output)
        self.deploy(1, says="(?s)shop_broken: it failed earlier.*run their new version: shop_web", TAG="2")


class AsWritten(Generated):
    kind = "files"

    def test_an_edit_without_a_plan(self):
        self.plan(web=WEB, cache=CACHE)
        self.deploy(0)
        edit("shop.yml", "replicas: 2", "replicas: 3")
        if self.shares_one_digest:
            self.assertEqual(self.refuses("Run swarmplan plan again.\n$").output.count("\n- "), 1)
            return
        self.deploy(0, says="replicas: 2 -> 3")
        edit("shop.yml", "services:\n", "services:\n  mailer: {image: 'mail:1'}\n")
        self.deploy(0, "--prune", says=r"\+ mailer +new")
        self.is_unchanged("--prune")
        edit("shop.yml", "data:/data", "data:/other")
        self.assertNotIn("--allow", self.refuses("Run swarmplan plan again.\n$").output)

    def test_an_image_line_needs_no_plan(self):
        self.plan(one={"image": "web:1"}, two={"image": "web:1"}, three={"image": "app:${TAG:-1}"}, cache=CACHE)
        self.deploy(0)
        for old, new, key, image in [("two:\n    image: web:1", "two:\n    image: web:2", "two", "web:2"),
                                     (":-1}", ":-2}", "three", "app:2")]:
            edit("shop.yml", old, new)
            self.deploy(0, "--strict")
            self.assertEqual((self.replaced, self.images(f"shop_{key}")), ({f"shop_{key}"}, [image]))
            self.is_unchanged()
        self.swarm.registry.push("web:2")
        self.deploy(0, says="a new build of web:2")

    def test_a_variable_with_the_name_image(self):
        for value in "a", "b":
            self.plan(web={**WEB, "environment": {"image": value}})
            self.assertEqual(self.deploy(0).services["shop_web"].environment, {"image": value})

    def test_an_edit_hides_no_new_content_of_a_config(self):
        write("a.conf", "a\n")
        write("b.conf", "b\n")
        self.plan(sections={"configs": {"site": {"file": "a.conf"}}}, web={**WEB, "configs": ["site"]})
        self.deploy(0)
        edit("shop.yml", "a.conf", "b.conf")
        self.deploy(1, says="Swarm cannot change a config")
        edit("shop.yml", "services:\n", "services:\n  new: {build: .}\n")
        self.deploy(1)

    def test_an_edit_during_the_deploy_is_not_sent_unchecked(self):
        write("first.yml", "version: '3.9'\nservices: {app: {image: 'app:1'}}\n")
        self.plan('stacks.shop.after = ["first"]\nstacks.first.files = "first.yml"', web=WEB)
        self.swarm.after_update("first_app", lambda: edit("shop.yml", "replicas: 2", "replicas: 3"))
        self.deploy(1, says="have changed since they were checked")
        self.assertEqual(self.sent, {"first_app"})


class Data(OnSwarm):
    def test_a_database_without_a_mount(self):
        self.plan(db=postgres(), web=WEB)
        self.deploy(0)
        self.deploy(0, TAG="2")
        for changed in postgres(tag="17.6"), postgres(f"data:{ROWS}"), {**postgres(), "user": "70"}:
            self.plan(db=changed)
            self.refuses(f"No mount of the running shop_db covers {ROWS}.*--allow data:shop_db")
        self.deploy(0, "--allow", "data:db")
        self.plan(db={**postgres(), "deploy": {"labels": {"swarmplan.data": "disposable"}}})
        self.deploy(0)

    def test_a_mount_that_the_image_hides(self):
        self.swarm.deploy("shop", {"db": postgres("data:/var/lib/postgresql")}, volumes={"data": {}})
        for changed in postgres("data:/var/lib/postgresql", tag="17.6"), postgres(f"data:{ROWS}"):
            self.plan(db=changed)
            self.assertNotIn("Mount the volume", self.refuses("only in its container on n1").output)

    def test_a_lost_container_is_not_a_success(self):
        self.swarm.deploy("shop", {"db": postgres()})
        self.plan(db=postgres(user="70"))
        self.deploy(1, says="the data that was only in its old container is lost")

    def test_mounts_that_cover_the_data(self):
        for image, target in [("postgres:17", ROWS), ("postgres:18", "/var/lib/postgresql"), ("mongo:8", "/data/db/"),
                              ("bitnami/postgresql:16", "/bitnami/postgresql"), ("registry.example/postgres:17", ROWS),
                              ("redis:7", "/other")]:
            with self.subTest(image):
                self.plan(db={**postgres(f"data:{target}"), "image": image, "environment": ["MODE=${MODE:-a}"]})
                self.deploy(0)
                self.deploy(0, MODE="b")
                self.swarm.docker("stack", "rm", "shop")

    def test_a_database_on_shared_storage_keeps_its_folder(self):
        self.kind = "files"
        self.plan(db=postgres(f"/mnt/nfs/${{STAGE:-test}}/db:{ROWS}"))
        self.deploy(0, STAGE="prod")
        self.refuses("has its data in the folder /mnt/nfs/prod/db")
        self.plan(db=postgres())
        self.refuses("would no longer mount it")

    def test_a_short_name_frees_only_one_service(self):
        def plan(host):
            self.plan('stacks.test.compose = "shop.yml"', db=pinned(postgres(f"data:{ROWS}"), host))

        plan("n2")
        self.deploy(0)
        plan("n3")
        self.assertIn("data:db fits both shop_db and test_db", self.refuses("", "--allow", "data:db").output)
        self.deploy(0, "--allow", "data:db", "shop")
        self.deploy(0, "--allow", "data:db")

    def test_the_first_worker_does_not_take_the_database(self):
        spec = '[services.db]\nimage = "postgres:17"\nvolumes = ["data:%s"]\nwhere = "node.hostname == n2"\n' % ROWS
        self.plan_spec(spec)
        self.deploy(0)
        self.swarm.add_node(Node("w1", {"region": "fra", "zone": "fra.b", "role": "worker"}, "worker"))
        worker = 'fra.b.nodes = [{ hostname = "w1", role = "worker" }]\n'
        self.plan_spec(worker + spec)
        line = re.search(r"under \[services.db\] in the spec, and plan again: (.*)", self.refuses("").output)[1]
        self.plan_spec(worker + spec + line)
        self.deploy(0)
        self.assertEqual(self.replaced, set())


class Sources(OnSwarm):
    def test_an_image_or_a_value_of_the_spec_is_stale(self):
        self.plan_spec('[services.web]\nimage = "web:1"\nreplicas = 2\n'
                       'env = { A = "it\'s a, b", N = 4, P = "x-secret" }')
        self.deploy(0)
        for old, new, name in [("web:1", "web:12", "image"), ("a, b", "a, c", "value of A"), ("4", "40", "value of N"),
                               ("x-secret", "y", "value of P")]:
            edit("cluster.toml", old, new)
            self.refuses(f"The spec no longer has the {name} that")
            self.deploy(0, "--strict", "--allow", "stale")
            edit("cluster.toml", new, old)
        edit("cluster.toml", 'image = "web:1"\nreplicas = 2', "image='web:1' # a note\nreplicas = 3")
        self.deploy(0, says="But the spec cluster.toml has changed")
        self.deploy(1, "--strict", says="--strict accepts no remark")

    def test_the_state_of_the_script_reaches_no_stack(self):
        names = "LC_ALL", "PWD", "OLDPWD", "self", "stack", "line"
        for self.kind in "compose", "files":
            self.plan(web={**WEB, "environment": [f"X_{name}=${{{name}:-none}}" for name in names]})
            os.chdir("plan")
            for shell in {}, {"LC_ALL": "C.UTF-8", "self": "a", "stack": "b", "line": "c"}:
                seen = self.deploy(0, script="./deploy.sh", **shell).services["shop_web"].environment
                wanted = {**dict.fromkeys(names, "none"), "PWD": os.getcwd(), **shell}
                self.assertEqual(seen, {f"X_{name}": value for name, value in wanted.items()})
            os.chdir("..")

    def test_a_bash_without_compgen(self):
        self.plan(web=WEB)
        write("start", "enable -n compgen\n")
        self.assertEqual(self.deploy(0, TAG="2", BASH_ENV="./start").services["shop_web"].image, "web:2")

    def test_other_line_ends_in_a_config_are_stale(self):
        write("start.sh", "#!/bin/sh\n")
        self.plan(sections={"configs": {"start": {"file": "start.sh"}}}, web={**WEB, "configs": ["start"]})
        write("start.sh", "#!/bin/sh\r\n")
        self.refuses("start.sh has changed since the plan")

    def test_an_env_file_that_changes_during_the_deploy(self):
        write("first.yml", "services: {app: {image: 'app:1'}}\n")
        write(".env", "TAG=2\n")
        self.plan('stack.env_file = ".env"\nstacks.shop.after = ["first"]\nstacks.first.compose = "first.yml"', web=WEB)
        self.swarm.after_update("first_app", lambda: write(".env", "TAG=3\n"))
        self.assertEqual(self.deploy(0).services["shop_web"].image, "web:2")


class Order(OnSwarm):
    def test_a_migration_on_the_network_of_the_application(self):
        write("shop.yml", yaml.safe_dump({"services": {"web": WEB}}))
        write("migrate.yml", yaml.safe_dump({"services": {"job": {"image": "web:1"}},
                                             "networks": {"default": {"name": "shop_default", "external": True}}}))
        spec = 'cluster.name = "shop"\nstack.compose = "shop.yml"\nstacks.migrate.compose = "migrate.yml"\n'
        self.plan_spec(spec)
        self.deploy(0, "--check", "migrate", "shop", says="in the order of the plan: shop migrate")
        self.plan_spec(spec + 'stack.after = ["migrate"]')
        self.refuses("The network shop_default does not exist.\n +plan/deploy.sh shop\n")
        self.deploy(0, "shop")
        done = self.deploy(0, "migrate", "shop", says="(?s)migrate: deploying.*shop: deploying", TAG="2")
        self.assertNotIn("order", done.output)

    def test_a_network_that_is_being_removed(self):
        self.plan(web=WEB)
        self.swarm.refuse("create", "service", "network shop_default not found")
        self.deploy(1, says="Swarm needs some seconds to remove a network")


class Endings(OnSwarm):
    def test_a_task_that_ends_with_exit_code_0(self):
        worker = {"image": "web:1", "deploy": {"restart_policy": {"condition": "on-failure"}}}
        self.swarm.new_tasks_become("complete")
        self.plan(worker={**worker, "healthcheck": {"test": "check"}})
        self.deploy(1, says="exit code 0, probably because .* its health check failed")
        self.swarm.docker("stack", "rm", "shop")
        self.plan(worker=worker)
        self.deploy(0, says="But shop_worker has ended with exit code 0")
        self.plan(migrate=worker)
        self.assertEqual(self.deploy(0, "--prune", "--strict").last_line, SUCCESS)

    def test_failures_count_anew_when_another_service_has_started(self):
        def look(number):
            if number in (20, 24):
                self.swarm.new_tasks_become("running", service="shop_web" if number == 20 else "shop_gate")
            self.swarm.change_node("n1")  # Swarm looks at all tasks again.
            self.swarm.after_task_lists(1, lambda: look(number + 1))

        self.plan(gate={"image": "nginx:1"}, web={"image": "web:1"})
        self.swarm.new_tasks_become("starting", service="shop_web")
        self.swarm.new_tasks_become("failed", service="shop_gate")
        look(0)
        self.deploy(0)


if __name__ == "__main__":
    main()
