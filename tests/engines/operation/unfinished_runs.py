"""The steps of months.py in which a deploy is stopped, or meets an update or a job that has not finished."""
import concurrent.futures
import os
import random
import signal
import subprocess
import time

import lab
from operator_desk import DEPLOY, Operator, listed_services
from project import job


class UnfinishedRuns(Operator):
    def __init__(self, seed):
        super().__init__()
        self.chance, self.number = random.Random(seed), 0

    def new_name(self, prefix):
        self.number += 1
        return f"{prefix}{self.number}"

    def release(self, script=lab.SERVER):
        self.project.tag = self.new_name("v")
        if script:
            self.registry.push(f"web:{self.project.tag}", script)
        self.project.write()

    def start_deploy(self, *names):
        return subprocess.Popen([*DEPLOY, *names], start_new_session=True, stdout=subprocess.PIPE,
                                stderr=subprocess.STDOUT, text=True)

    def stop_at_random(self, stop):
        """The moment follows one of the lines up to the update of shop_web, at once or after a while."""
        lines, pause = self.chance.randint(1, 20), self.chance.choice([0.01, 0.1, 2]) * self.chance.random()
        with self.start_deploy() as program:
            for _, line in zip(range(lines), program.stdout):
                print(line, end="")
                if "Updating service shop_web" in line:
                    break
            time.sleep(pause)
            stop(program)
            print(program.communicate()[0], f"# stopped after {pause:.3f} s: {program.returncode}", flush=True)
        self.check_nothing_is_left()
        return program.returncode

    def release_with_stops(self, stops):
        """The next run finishes the release, and sends nothing twice. Returns the exit codes of the stopped runs."""
        self.project.schema = self.new_name("schema")
        self.release()
        codes = [self.stop_at_random(stop) for stop in stops]
        self.deploy()
        images = lab.docker("service", "ps", "--format", "{{.Image}}", "shop_web").split()
        assert images.count(self.project.image_of(self.project.web)) == self.project.web.replicas, images
        return codes

    def step_interrupted_run(self):
        """The signal reaches the whole group of processes, as from a terminal."""
        number = self.chance.choice([signal.SIGINT, signal.SIGTERM])
        assert self.release_with_stops([lambda program: os.killpg(program.pid, number)]) == [1]

    def step_killed_run(self):
        """Only the program is killed, so the processes that it has started must end by themselves."""
        codes = self.release_with_stops([subprocess.Popen.kill] * self.chance.randint(1, 3))
        assert codes[0] == -signal.SIGKILL

    def step_two_deploys(self):
        tags = [self.new_name("v") for _ in range(2)]
        images = [self.registry.push(f"web:{tag}") for tag in tags]
        with concurrent.futures.ThreadPoolExecutor() as pool:
            results = list(pool.map(lambda tag: lab.run(*DEPLOY, "shop", shell={"TAG": tag}), tags))
        print(*(f"# {code}\n{output}" for code, output in results), sep="", flush=True)
        versions = {answer[0] for answer in self.look()["shop_web"].values()}
        for (code, _), image in zip(results, images):
            assert code == 1 or (code, versions) == (0, {self.registry.versions[image]}), versions
        self.seen.pop("shop_web")
        assert "shop_web" in listed_services(self.deploy())

    def step_rollback_during_rollout(self):
        """The faulty version must not reach the second task."""
        good, self.project.web.delay = self.project.tag, "600s"
        self.release()
        faulty = self.wanted(self.project.web)[0]
        with self.start_deploy("shop") as program:
            lab.wait_for("the first task", lambda: faulty in [each[0] for each in self.look()["shop_web"].values()])
            os.killpg(program.pid, signal.SIGINT)
            program.communicate()
        untouched = {task: answer for task, answer in self.look()["shop_web"].items() if answer[0] != faulty}
        self.project.tag, self.project.web.delay = good, "0s"
        self.seen["shop_web"] = untouched
        assert len(untouched) == 1 and "interrupts an update" in self.deploy()

    def step_slow_job(self):
        """It outlasts the first deploy."""
        def write(mode):
            self.project.jobs = {"import": job(["sh", "-c", "until cat /done; do sleep 0.2; done 2>/dev/null", mode])}
            self.project.write()

        write("first")
        assert "it has not finished" in self.try_deploy("data", timeout="8")[1]
        (task,) = lab.containers()["data_import"]
        runs = lab.task_ids("data_import")
        write("second")
        assert "docker service rm data_import" in self.try_deploy("data")[1]
        write("first")
        with self.start_deploy("data") as program:
            next(line for line in program.stdout if "it has not finished" in line)
            lab.inside(task, "echo >/done")
            assert "it has finished" in program.stdout.read()
        assert program.returncode == 0
        assert len(runs) == 1 and lab.task_ids("data_import") == runs, "the job was restarted"
        self.project.jobs = {}
        self.deploy("--prune")
