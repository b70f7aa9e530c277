"""rollouts.py SWARMPLAN: checks that `swarmplan deploy` runs jobs in their order, and ends with the right result after
another deploy, a lost connection, an interruption or a rollback. The Swarm is a mock."""
import signal
import subprocess

from deploy_runs import SWARMPLAN, deploy, main, write
from on_swarm import PLAIN, TIMEOUT, WEB, OnSwarm, write_stack

MIGRATION = 'stacks.migrate.compose = "migrate.yml"\nstacks.shop.after = ["migrate"]'
AFTER_JOB = {"depends_on": {"job": {"condition": "service_completed_successfully"}}}


def job(condition="none"):
    return {"image": "web:${TAG:-1}",
            "deploy": {"labels": {"swarmplan.once": "true"}, "restart_policy": {"condition": condition}}}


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

    def test_a_failed_old_job_does_not_block_a_rollback(self):
        self.deploy(0)
        self.deploy(0, TAG="2")
        self.swarm.new_tasks_become("failed", service="migrate_job")
        self.deploy(1, says="were not deployed: shop")
        self.deploy(0, "shop", says="migrate_job, which has failed")
        self.assertEqual(self.sent, {"shop_web"})

    def test_a_named_service_does_not_skip_the_job_that_it_awaits(self):
        self.shop(web={**WEB, **AFTER_JOB}, job={"image": "web:${TAG:-1}"})
        self.swarm.new_tasks_become("complete", service="shop_job")
        self.deploy(0)
        self.deploy(0, "--check", "shop_web", says="shop_job, which is not deployed now and differs", TAG="2")
        self.swarm.new_tasks_become("failed", service="shop_job")
        self.deploy(1, "shop", TAG="2")
        self.refuses("shop_job has failed.*rollback.*--allow job:shop_job", "shop_web", TAG="2")
        self.deploy(0, "shop_web", "--allow", "job:shop_job", TAG="2")
        self.assertEqual(self.sent, {"shop_web"})

    def test_prune_removes_a_service_only_after_the_job(self):
        served = {**WEB, "ports": ["80:80"]}
        self.shop(web=served)
        self.deploy(0)
        self.shop(app={**served, **AFTER_JOB}, job={"image": "web:1"})
        self.swarm.new_tasks_become("failed", service="shop_job")
        self.deploy(1, "--prune", says="were not deployed: shop_app\n")
        self.assertIn("shop_web", self.swarm.services())
        self.swarm.new_tasks_become("complete", service="shop_job")
        self.assertEqual([(each.action, each.name) for each in self.deploy(0, "--prune").writes][-3:],
                         [("create", "shop_job"), ("remove", "shop_web"), ("create", "shop_app")])

    def test_prune_removes_a_service_first_if_the_job_needs_its_volume(self):
        with_data = {"volumes": ["data:/files"], "deploy": {"placement": {"constraints": ["node.hostname == n1"]}}}
        self.shop(old={"image": "old:1", **with_data})
        self.deploy(0)
        self.shop(web={**WEB, **AFTER_JOB}, job={"image": "web:1", **with_data})
        self.swarm.new_tasks_become("complete", service="shop_job")
        self.assertEqual([each.name for each in self.deploy(0, "--prune").writes], ["shop_old", "shop_job", "shop_web"])

    def test_a_service_is_sent_only_after_the_job_of_its_stack_that_it_awaits(self):
        self.shop(a_web={**WEB, "depends_on": {"job": {"condition": "service_completed_successfully"}}},
                  a_proxy={"image": "nginx:1", "depends_on": ["a_web"]}, job={"image": "web:1"})
        self.swarm.new_tasks_become("failed", service="shop_job")
        self.deploy(1, says="were not deployed: shop_a_proxy shop_a_web")
        self.assertEqual(self.sent, {"shop_job"})
        states = []
        self.swarm.new_tasks_become("complete", service="shop_job")
        self.swarm.before_update("shop_a_web", lambda: states.append(self.swarm.tasks("shop_job")[-1].state))
        self.deploy(0)
        self.assertEqual((states, self.sent), (["complete"], {"shop_job", "shop_a_web", "shop_a_proxy"}))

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
