"""guards.py SWARMPLAN: checks what deploy.sh and labels.sh refuse, and that they agree with the report on which data is
local. Docker is a stand-in; engines/operation shows the same on engines."""
import json
import os
import pathlib
import re
import sys
import unittest

import yaml

from deploy_runs import SWARMPLAN, InProject, read, run, swarmplan, write

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "advice"))
from random_swarms import dumped_nodes, dumped_stacks  # noqa: E402

STAND_IN = pathlib.Path(__file__).resolve().parent / "running_swarm"
ZONES = {"n1": "a", "n2": "b", "n3": "a"}
FOLDER = "/var/lib/postgresql/data"
RUNS = "Running Running 2 days ago"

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


def options_of(volume):
    config = {"Name": volume.get("driver"), "Options": volume.get("driver_opts")}
    return json.dumps({"DriverConfig": {key: value for key, value in config.items() if value}}, separators=(",", ":"))


def service(*constraints, image="postgres:17", volume="data", **keys):
    return {"image": image, "volumes": [f"{volume}:{FOLDER}"] if volume else [],
            "deploy": {"placement": {"constraints": list(constraints)}}, **keys}


def running(*constraints, image="postgres:17", volume=None, **keys):
    return {"image": image, "constraint": [[each] for each in constraints], "tasks": [["n1", RUNS]],
            "volume": [[FOLDER, "shop_data", options_of(volume or {})]], **keys}


class WithSwarm(InProject):
    def setUp(self):
        super().setUp()
        self.nodes = {host: {"labels": ["region=fra", f"zone=fra.{zone}", "role=manager"]}
                      for host, zone in ZONES.items()}
        self.services, self.swarm_id = {}, ""

    def plan(self, volume=None, spec="", **stacks):
        lines = [spec, 'stack.shared = ["/mnt/pool"]']
        for name, services in stacks.items():
            write(f"{name}.yml", yaml.safe_dump({"services": services, "volumes": {"data": volume or {}}}))
            lines.append(f'stacks.{name}.files = "{name}.yml"')
        for zone in "ab":
            hosts = [f'{{ hostname = "{host}", role = "manager" }}' for host in ZONES if ZONES[host] == zone]
            lines.append(f"fra.{zone}.nodes = [{', '.join(hosts)}]")
        write("cluster.toml", "\n".join(lines) + "\n")
        swarmplan("plan")

    def script(self, *words):
        swarm = {"nodes": self.nodes, "services": self.services, "id": self.swarm_id}
        path = f"{STAND_IN}:{os.path.dirname(sys.executable)}:{os.environ['PATH']}"
        done = run(words, {"PATH": path, "SWARM": json.dumps(swarm)})
        return done.returncode, done.stdout + done.stderr

    def passes(self, *options):
        code, output = self.script("plan/deploy.sh", "--check", *options)
        self.assertEqual(code, 0, output)
        return output

    def refuses(self, words, *options):
        code, output = self.script("plan/deploy.sh", "--check", *options)
        self.assertEqual(code, 1, output)
        self.assertRegex(output, words)


class LocalData(WithSwarm):
    def test_mounts_in_another_order_replace_the_task(self):
        self.plan(shop={"files": service(image="app:1", volumes=[f"data:{FOLDER}", "/etc/localtime:/time:ro"])})
        self.services = {"shop_files": running(image="app:1", target=[[FOLDER], ["/time"]])}
        self.assertNotIn("order of its mounts", self.passes())
        self.services["shop_files"]["target"].reverse()
        self.refuses("(?s)order of its mounts.*--allow unpinned:shop_files")

    def test_a_tag_without_a_version_is_named(self):
        self.plan(shop={"db": service("node.hostname == n1", image="postgres")})
        self.services = {"shop_db": running("node.hostname == n1")}
        self.assertIn("does not show its version", self.passes())

    def test_the_scripts_and_the_report_agree_on_each_volume(self):
        self.nodes["n1"]["labels"].append("db=true")
        for volume, reach in VOLUMES:
            self.services = {"shop_db": running("node.labels.db == true", volume=volume)}
            for node, is_safe in ("n2", reach == "all"), ("n3", reach != "node"):
                with self.subTest(volume=volume, node=node):
                    self.plan(volume, f'cluster.labels."db=true" = ["{node}"]',
                              shop={"db": service(f"node.hostname == {node}")})
                    mount = json.loads(read("plan/deploy.json"))["stacks"][0]["services"][0]["mounts"][0]
                    self.assertEqual(mount["reach"], {"node": "local", "zone": "zone", "all": "shared"}[reach])
                    self.assertEqual(self.script("plan/deploy.sh", "--check")[0], 0 if is_safe else 1)
                    self.assertEqual(self.script("plan/labels.sh", "--dry-run")[0], 0 if is_safe else 1)

    def test_a_new_driver_does_not_make_the_old_volume_shared(self):
        self.services = {"shop_db": running("node.hostname == n1")}
        for driver in "glusterfs", "rexray/ebs":
            self.plan({"driver": driver}, shop={"db": service("node.hostname == n3")})
            self.refuses("has its data on n1")

    def test_a_store_needs_a_pin(self):
        self.services = {"shop_db": running()}
        self.plan(shop={"db": service()})
        self.refuses(r"shop.yml, and plan again:\n +- node.hostname == n1\n")
        self.passes("--allow", "unpinned:db")
        self.passes("--allow", "data:shop_db")
        self.plan(shop={"db": service("node.hostname == n1")})
        self.passes()
        self.plan(shop={"db": service("node.hostname == n2")})
        self.refuses("could no longer run on n1", "--allow", "unpinned:db")

    def test_another_service_needs_a_pin_only_for_a_change(self):
        self.services = {"shop_web": running(image="web:1")}
        self.plan(shop={"web": service(image="web:1")})
        self.assertIn("It is not pinned", self.passes())
        self.plan(shop={"web": service(image="web:2")})
        self.refuses("--allow unpinned:shop_web")

    def test_two_nodes_are_both_named(self):
        self.services = {"shop_db": running(tasks=[["n1", RUNS], ["n2", "Shutdown Shutdown 1 hour ago"]])}
        self.plan(shop={"db": service()})
        self.refuses(r"(?s)has run on n2 and then on n1, so each of them may have data.*== n1.*== n2")
        self.plan(shop={"db": service("node.hostname == n2")})
        self.refuses("To use the data on n2, add --allow data:shop_db\n +To use the data on n1")

    def test_a_stack_that_is_merged_into_another(self):
        pin, web = "node.hostname == n1", {"image": "web:1", "tasks": [["n1", RUNS]]}
        self.services = {"blog_web": web, "shop_db": running(pin)}
        self.plan(blog={"web": service(image="web:1", volume=""), "db": service(pin)})
        self.refuses("name: shop_data")
        self.services.update(shop_web=web, shop_worker=web)  # Now shop is another project.
        self.passes()
        self.plan({"name": "shop_data"}, blog={"web": service(image="web:1", volume=""), "db": service(pin)})
        self.refuses("would both write")

    def test_drift_leaves_the_data_to_the_operator(self):
        stack = {"services": {"db": service("node.labels.db == true")}}
        stack["services"]["db"]["volumes"] = [{"type": "volume", "source": "data", "target": FOLDER}]
        nodes = [{"hostname": host, "labels": {"role": "manager", "region": "fra", "zone": f"fra.{zone}"}}
                 for host, zone in ZONES.items()]
        nodes[0]["labels"]["db"] = "true"
        write("swarm.json", json.dumps(dumped_nodes({"nodes": nodes}) + dumped_stacks({"shop": stack})))
        self.plan(spec='cluster.labels."db=true" = ["n2"]\ndefaults.managers.availability = "drain"',
                  shop={"db": service("node.labels.db == true", image="postgres:18")})
        steps = run([SWARMPLAN, "drift", "cluster.toml", "swarm.json", "--format", "sh"]).stdout
        steps = steps.partition("\nplan() {")[2]
        self.assertEqual(re.findall("^  ((?:node|service) .*)", steps, re.MULTILINE),
                         ["node n2 --availability drain", "node n3 --availability drain"])
        self.assertIn("shop_db has local data", steps)

    def test_a_service_that_moves_to_another_stack(self):
        self.services = {"shop_db": running("node.hostname == n1")}
        stacks = {"shop": {"web": service(image="web:1", volume="")}, "db": {"db": service("node.hostname == n1")}}
        self.plan(**stacks)
        self.refuses("name: shop_data", "--prune")
        self.refuses("name: shop_data", "db")
        self.passes("--allow", "new:db")
        self.plan({"name": "shop_data"}, **stacks)
        self.refuses("would both write.*\n +Add --prune")
        self.passes("--prune")
        self.refuses("docker service rm shop_db", "--prune", "db")

    def test_postgres_keeps_its_major_version_and_folder(self):
        pin = "node.hostname == n1"
        self.services = {"shop_db": running(pin, image="postgres:16.4")}
        for image in "postgres:16-alpine", "postgres:latest", "pgautoupgrade/pgautoupgrade:17":
            self.plan(shop={"db": service(pin, image=image, environment={"PGDATA": FOLDER})})
            self.passes()
        for image in "postgres:17", "timescale/timescaledb:2.17-pg17", "postgres:${MAJOR:-15}":
            self.plan(shop={"db": service(pin, image=image)})
            self.refuses("the data of PostgreSQL 16")
        self.plan(shop={"db": service(pin, image="postgres:16", environment={"PGDATA": FOLDER + "/new"})})
        self.refuses("Remove PGDATA")
        self.services["shop_db"]["pgdata"] = [[f"PGDATA={FOLDER}/new"]]
        self.passes()
        self.services = {"shop_db": running(pin, image="postgres:18", pgdata=[[f"PGDATA={FOLDER}"]])}
        self.plan(shop={"db": service(pin, image="postgres:18")})
        self.refuses(f"plan again: PGDATA={FOLDER}")


class OtherRefusals(WithSwarm):
    def test_a_service_without_a_node(self):
        self.plan(shop={"db": service("node.hostname == gone")})
        self.refuses("No node meets the constraints of shop_db")
        self.plan(shop={"db": service("node.hostname == n1")})
        self.services = {"shop_db": running("node.hostname == n1")}
        self.nodes["n1"]["availability"] = "Pause"
        self.passes()
        self.nodes["n1"] = {"state": "Down", "labels": []}
        self.services["shop_db"]["tasks"] = [["", "Running Pending 1 minute ago"], ["n1", "Shutdown Running 1 day ago"]]
        self.refuses("shop_db needs the node n1")
        self.assertIn("docker service update --force --detach shop_db", self.passes("--allow", "down:db"))

    def test_a_global_service_waits_for_its_label(self):
        proxy = {"image": "web:1", "ports": ["80:80"],
                 "deploy": {"mode": "global", "placement": {"constraints": ["node.labels.edge == true"]}}}
        self.plan(shop={"web": proxy})
        self.assertIn("shop_web has no task", self.passes())
        self.services = {"shop_web": {"image": "web:1", "tasks": [["n1", RUNS]]}}
        self.refuses("No node has the label edge=true")

    def test_a_new_stack_whose_services_pass_files(self):
        def plan(writer, reader):
            self.plan(shop={"app": service(*writer, image="app:1"),
                            "web": service(*reader, image="nginx:1.27", volumes=["data:/srv:ro"])})

        plan([], [])
        self.refuses("(?s)shop_app and shop_web share files through the local volume data.*node.hostname == n")
        self.passes("--allow", "unpinned:web")
        self.services = {"shop_web": {"image": "nginx:1.27", "tasks": [["n1", RUNS]]}}
        self.passes()
        self.services = {}
        plan(["node.hostname == n1"], ["node.hostname == n2"])
        self.refuses("Pin both services to the same node")
        plan(["node.hostname == n2"], ["node.labels.zone == fra.b"])
        self.passes()

    def test_ports(self):
        self.services = {"blog_web": {"image": "web:1", "tasks": [], "port": [["80/tcp", "host"]]}}
        for port, is_free in ({"mode": "host"}, True), ({"protocol": "udp"}, True), ({}, False):
            self.plan(shop={"web": service(image="web:1", volume="", ports=[{"published": 80, "target": 80, **port}])})
            self.assertEqual(self.script("plan/deploy.sh", "--check")[0], 0 if is_free else 1)
        self.plan(blog={"web": service(image="web:1", volume="")},
                  shop={"web": service(image="web:1", volume="", ports=["${PORT:-80}:80"])})
        self.passes()
        self.refuses("Free the port first: plan/deploy.sh blog", "shop")

    def test_the_swarm_of_another_plan(self):
        self.plan(shop={"web": service(image="web:1", volume="")})
        self.nodes = {"x1": {"labels": ["region=lab", "zone=lab.a", "role=manager"]}}
        self.refuses("None of its nodes has a host name or a zone from this plan")
        self.passes("--allow", "swarm")
        for labels in ["region=fra", "zone=fra.a", "role=manager"], ["zone=eu-1a", "role=web"], []:
            self.nodes["x1"]["labels"] = labels
            self.passes()

    def test_an_environment_does_not_inherit_the_id(self):
        self.swarm_id = "b" * 25
        self.plan(spec=f'cluster.swarm_id = "{"a" * 25}"', shop={"web": service(image="web:1", volume="")})
        self.refuses("correct swarm_id")
        os.rename("cluster.toml", "base.toml")
        write("cluster.toml", 'extends = "base.toml"\n')
        swarmplan("plan")
        self.assertIn(f'swarm_id = "{self.swarm_id}"', self.passes())


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]])
