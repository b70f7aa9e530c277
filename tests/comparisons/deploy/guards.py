"""guards.py SWARMPLAN: checks what `swarmplan deploy` and labels.sh refuse, that the printed fixes work, and that no
password leaves the process. The Swarm is a mock. tests/unit/operations/deploy has each single refusal."""
import json
import os
import pathlib
import re
import shlex
import shutil
import sys
import tempfile

import yaml

from deploy_runs import SWARMPLAN, Node, deploy, main, read, run, swarmplan, write
from on_swarm import ROWS, SWARM_ID, WEB, ZONES, OnSwarm, database, write_spec, write_stack

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "advice"))
from random_swarms import dumped_nodes, dumped_stacks  # noqa: E402

# The definition of a volume, and the narrowest place whose nodes all reach its data.
VOLUMES = [
    ({}, "node"),
    ({"driver_opts": {"type": "ext4", "device": "/dev/sdb1"}}, "node"),
    ({"driver_opts": {"type": "none", "o": "bind", "device": "/srv/db"}}, "node"),
    ({"driver": "local-persist", "driver_opts": {"mountpoint": "/srv/db"}}, "node"),
    ({"driver": "example/unheard-of"}, "node"),
    ({"driver": "rexray/ebs"}, "zone"),
    ({"driver": "glusterfs"}, "all"),
    ({"driver_opts": {"type": "nfs4", "o": "addr=192.0.2.9", "device": ":/db"}}, "all"),
    ({"driver_opts": {"type": "none", "o": "bind", "device": "/mnt/pool/db"}}, "all"),
]


class ExitCodes(OnSwarm):
    def test_invalid_input(self):
        self.deploy(2, says="cluster.toml")
        self.shop(web=WEB)
        for words, named in [(["blog"], '"blog"'), (["shop_db"], '"shop_db"'), (["--allow", "stale"], "stale"),
                             (["--allow", ""], "--allow"), (["--check", "--wait"], "--wait"),
                             (["a.toml", "b.toml"], "b.toml"), (["-c", "shop.yml"], "name of one stack"),
                             (["-c", "absent.yml", "shop"], "absent.yml")]:
            with self.subTest(words):
                self.deploy(2, *words, says=named)

    def test_a_stack_that_docker_rejects_stops_all_stacks(self):
        write_stack("blog.yml", web={**WEB, "networks": ["undefined"]})
        self.shop('stacks.blog.files = "blog.yml"\nstacks.blog.after = ["shop"]', web=WEB)
        self.deploy(2, says="undefined")

    def test_a_network_of_compose_stops_the_stack(self):
        self.shop(web=WEB)
        self.swarm.docker("network", "create", "shop_default")
        self.refuses("local network named shop_default.*docker compose -p shop down")
        self.swarm.docker("network", "rm", "shop_default")
        self.deploy(0)

    def test_no_docker_and_no_manager(self):
        self.shop(web=WEB)
        self.deploy(3, says="docker", PATH=os.getcwd())
        absent = f"unix://{os.getcwd()}/absent"
        self.deploy(3, says="(?s)DOCKER_HOST=ssh://n1.*DOCKER_HOST=ssh://n2", DOCKER_HOST=absent)
        self.swarm.refuse("list", "node", "This node is not a swarm manager.")
        self.deploy(3, says="manager")


class RightSwarm(OnSwarm):
    def test_an_environment_needs_its_own_id_to_change_a_service(self):
        write_stack("shop.yml", web=WEB)
        write_spec('stacks.shop.compose = "shop.yml"', swarm_id="a" * 25)
        self.refuses("correct swarm_id")
        self.assertEqual(self.swarm.registry.questions, [])
        os.rename("cluster.toml", "base.toml")
        write("cluster.toml", 'extends = "base.toml"\n')
        self.deploy(0, says=f'swarm_id = "{SWARM_ID}"')
        line = re.search('swarm_id = ".*"', self.refuses("--allow swarm", MODE="staging").output)[0]
        self.deploy(0, "--check", "--allow", "swarm", MODE="staging")
        write("cluster.toml", f'extends = "base.toml"\n[cluster]\n{line}\n')
        self.deploy(0, "--check", MODE="staging")


class Findings(OnSwarm):
    def test_a_finding_refuses_only_a_harm_that_the_running_service_lacks(self):
        write(".env", "MODE=prod\n")  # The spec does not name this file, so MODE would get its default.
        self.shop(web=WEB)
        self.refuses(r"\.env")
        self.shop('stack.env_file = ".env"', web=WEB)
        self.deploy(0)
        self.shop(web=WEB)
        self.refuses(r"\.env")
        self.shop("stack.env_file = []", web=WEB)
        self.deploy(0)
        self.shop(web={**WEB, "user": "70"})
        self.deploy(0, "--check", says="~ web +user")


class Passwords(OnSwarm):
    def test_no_value_reaches_a_command_line_or_the_disk(self):
        """The wrapper notes the arguments of each client. The disk is searched then, and while the service is sent."""
        spy, home = (self.enterContext(tempfile.TemporaryDirectory()) for _ in range(2))
        search = f"grep -rl -e -secret {shlex.quote(os.getcwd())} {home} >>{spy}/files"
        self.swarm.add_program("docker", f'echo "$@" >>{spy}/arguments\n{search}\n'
                                         f'exec {shlex.quote(shutil.which("docker"))} "$@"')
        write("prod.env", "A=file-secret\n")
        write("key", "key-secret")
        web = {"image": "web:1", "command": ["run", "${A}"], "environment": ["B=${B}"], "secrets": ["key"]}
        for self.kind in "compose", "files":
            self.shop('stack.env_file = "prod.env"', {"secrets": {"key": {"file": "key"}}}, web=web)
            self.swarm.before_update("shop_web", lambda: run(["sh", "-c", search]))
            sent = self.deploy(0, B="shell-secret", HOME=home, TMPDIR=home).services["shop_web"]
            self.assertEqual((sent.command, sent.environment), (["run", "file-secret"], {"B": "shell-secret"}))
        self.assertIn("stack deploy", read(f"{spy}/arguments"))
        self.assertNotIn("-secret", read(f"{spy}/arguments"))
        self.assertEqual(set(read(f"{spy}/files").splitlines()), set(map(os.path.abspath, ["prod.env", "key"])))
        self.assertEqual(os.listdir(home), [])


class LocalData(OnSwarm):
    kind = "files"

    def test_deploy_labels_and_report_agree_on_each_volume(self):
        self.swarm.docker("node", "update", "--label-add", "db=true", "n1")
        for volume, reach in VOLUMES:
            self.swarm.deploy("shop", {"db": database("node.labels.db == true")}, volumes={"data": volume})
            for node, is_safe in ("n2", reach == "all"), ("n3", reach != "node"):
                with self.subTest(volume=volume, node=node):
                    self.shop(f'stack.shared = ["/mnt/pool"]\ncluster.labels."db=true" = ["{node}"]',
                              {"volumes": {"data": volume}}, db=database(f"node.hostname == {node}"))
                    self.deploy(0 if is_safe else 1, "--check", says="." if is_safe else "--allow data:shop_db")
                    swarmplan("plan")
                    parts = json.loads(read("plan/report.json"))["application"]["parts"]
                    lost = next(part for part in parts if part["id"] == "shop_db")["data_lost"]
                    self.assertEqual((lost["node"] != "none", lost["zone"] != "none"),
                                     (reach == "node", reach != "all"))
                    labels = deploy("--dry-run", "--allow", "shop_db", script="plan/labels.sh", swarm=self.swarm)
                    self.assertEqual((labels.code, labels.writes), (0 if is_safe else 1, []), labels.output)
            self.swarm.docker("stack", "rm", "shop")

    def test_an_allowed_move_is_carried_out(self):
        self.swarm.deploy("shop", {"db": database("node.ip == 10.0.0.2")}, volumes={"data": {}})
        self.shop(db=database("node.ip == 10.0.0.3"))
        self.refuses("--allow data:shop_db")
        self.deploy(0, "--allow", "data:db", says="without the data that it had on n2")
        self.assertEqual([task.node for task in self.swarm.running()["shop_db"]], ["n3"])

    def test_labels_move_a_pin_only_if_allowed_and_need_no_env_file(self):
        self.swarm.docker("node", "update", "--label-add", "db=true", "n3")
        self.swarm.deploy("shop", {"db": database("node.labels.db == true")}, volumes={"data": {}})
        self.shop('stack.env_file = "absent.env"\ncluster.labels."db=true" = ["n2"]',
                  db=database("node.labels.db == true"))
        shell = self.swarm.environment
        self.assertIn("--allow data:shop_db", swarmplan("labels", "--apply", code=1, shell=shell))
        self.assertRegex(swarmplan("labels", "--apply", "--allow", "data:db", shell=shell), "labelled n3.*labelled n2")
        self.assertEqual([task.node for task in self.swarm.running()["shop_db"]], ["n2"])
        swarmplan("labels", "--apply", code=3)

    def test_the_first_worker_does_not_take_the_database(self):
        spec = f'[services.db]\nimage = "postgres:17"\nvolumes = ["data:{ROWS}"]\nwhere = "node.hostname == n2"\n'
        write_spec(spec)
        self.deploy(0)
        self.swarm.add_node(Node("w1", {"region": "fra", "zone": "fra.c", "role": "worker"}, "worker"))
        spec = 'fra.c.nodes = [{ hostname = "w1", role = "worker" }]\n' + spec
        write_spec(spec)
        write_spec(spec + re.search(r"under \[services.db\] in the spec: (.*)", self.refuses("").output)[1])
        self.deploy(0)
        self.assertEqual(self.replaced, set())

    def test_a_new_database_needs_a_pin_also_without_a_spec(self):
        write_stack("shop.yml", db=database())
        self.refuses("node.hostname == n1", "-c", "shop.yml", "shop")
        write_stack("shop.yml", db=database("node.hostname == n2"))
        self.deploy(0, "--check", "-c", "shop.yml", "shop")

    def test_drift_names_only_commands_that_guard_the_data(self):
        stack = {"services": {"db": database("node.labels.db == true")}}
        stack["services"]["db"]["volumes"] = [{"type": "volume", "source": "data", "target": ROWS}]
        nodes = [{"hostname": host, "labels": {"role": "manager", "region": "fra", "zone": f"fra.{zone}"}}
                 for host, zone in ZONES.items()]
        nodes[0]["labels"]["db"] = "true"
        write("swarm.json", json.dumps(dumped_nodes({"nodes": nodes}) + dumped_stacks({"shop": stack})))
        self.shop('cluster.labels."db=true" = ["n2"]\ndefaults.managers.availability = "drain"',
                  db=database("node.labels.db == true", image="postgres:18"))
        found = json.loads(run([SWARMPLAN, "drift", "cluster.toml", "swarm.json", "--format", "json"]).stdout)
        self.assertEqual(list(dict.fromkeys(each["mend"] for each in found["differences"])),
                         ["swarmplan migrate --apply", "swarmplan labels --apply", "swarmplan deploy shop_db"])


class FirstSpec(OnSwarm):
    def test_init_pins_a_running_service_where_it_is_and_keeps_its_folder(self):
        db = {"image": "postgres:17", "volumes": [f"./rows:{ROWS}"]}
        write("compose.yml", yaml.safe_dump({"name": "shop", "services": {"db": db}}))
        for is_running, words in (False, "that node is a guess"), (True, "the node on which each runs now"):
            if is_running:
                self.swarm.place_next_task("shop_db", "n2")
                self.swarm.deploy("shop", {"db": db})
                write("up.sh", "docker compose config | sed 1d | docker stack deploy -c - shop\n")
                os.remove("cluster.toml")
            self.assertIn(words, swarmplan("init", "--live", shell=self.swarm.environment))
            self.assertEqual("in place of ./rows" in read("cluster.toml"), not is_running)
            self.assertIn('on = ["manager", "worker"]', read("cluster.toml"))
        swarmplan("plan")
        done = deploy(script="plan/labels.sh", swarm=self.swarm)
        self.assertEqual(done.code, 0, done.output)
        self.deploy(0)
        self.assertEqual([task.node for task in self.swarm.running()["shop_db"]], ["n2"])
        self.assertIn("db-data", str(self.swarm.spec("shop_db")["TaskTemplate"]["Placement"]))


if __name__ == "__main__":
    main()
