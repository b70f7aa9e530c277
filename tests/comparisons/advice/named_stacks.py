"""named_stacks.py SWARMPLAN: checks that the name of a stack changes neither its verdict nor its fixes."""
import json
import os
import sys
import unittest

import yaml
from fix_cases import SHARED, ZONES, InOwnFolder, read, stack, write
from fix_runs import application_of, fix, one_line, swarmplan, with_steps

WEB = {"image": "shop/web:1", "ports": ["80:80"]}
DATABASE = {"image": "postgres:17", "environment": {"POSTGRES_PASSWORD": "a"},
            "volumes": ["rows:/var/lib/postgresql/data"]}
LISTED = ZONES + '[stacks.shop]\ncompose = "stack.yml"\n'


def write_stack(services, **sections):
    write("stack.yml", yaml.safe_dump({"services": services, "volumes": {"data": None}, **sections}))


def parts_of(*arguments):
    return sorted((part["kind"], part["members"], part["required"], part["states"]["node"])
                  for part in application_of(*arguments)["parts"])


class NamedStacks(InOwnFolder):
    def test_the_name_of_a_stack_is_not_a_sign_of_what_a_service_is(self):
        for name, service in [
                ("admin", {"image": "shop/my-postgres:1", "environment": {"POSTGRES_PASSWORD": "a"}}),
                ("acme", {"image": "traefik:v3.6", "ports": ["80:80"], "volumes": ["data:/rules"]}),
                ("media", {"image": "shop/app:1", "volumes": ["data:/data"], "deploy": {"replicas": 3}})]:
            with self.subTest(name):
                write_stack({"main": service})
                self.assertEqual(parts_of(f"--stack={name}=stack.yml"), parts_of("stack.yml"))
                self.assertNotIn(application_of("stack.yml")["verdict"]["node"], ("works", "recovers"))

    def test_the_same_holds_for_a_running_swarm(self):
        nodes = [{"ID": name, "Spec": {"Role": "manager", "Availability": "active"}, "Description": {"Hostname": name},
                  "Status": {"State": "ready"}, "ManagerStatus": {"Reachability": "reachable"}} for name in "abc"]
        volume = {"Type": "volume", "Source": "NAME_data", "Target": "/rules"}
        for name, replicas, container, verdict in [
                ("acme", 1, {"Image": "traefik:v3.6", "Mounts": [volume]}, "may_stop"),
                ("admin", 1, {"Image": "shop/my-postgres:1", "Env": ["POSTGRES_PASSWORD=a"]}, "may_stop"),
                ("media", 3, {"Image": "shop/app:1", "Mounts": [{**volume, "Target": "/data"}]}, "unknown")]:
            service = {"Name": "NAME_main", "Labels": {"com.docker.stack.namespace": "NAME"},
                       "Mode": {"Replicated": {"Replicas": replicas}}, "TaskTemplate": {"ContainerSpec": container}}
            write("dump.json", json.dumps([*nodes, {"ID": "s", "Spec": service}]).replace("NAME", name))
            with self.subTest(name):
                self.assertEqual(application_of("dump.json")["verdict"]["node"], verdict)

    def test_the_server_that_creates_a_redis_cluster_is_one_of_its_members(self):
        names = [f"redis-{number}" for number in range(6)]
        services = {name: {"image": "bitnami/redis-cluster:7.2", "environment": {"REDIS_NODES": " ".join(names)}}
                    for name in names}
        services["redis-5"]["environment"].update(REDIS_CLUSTER_CREATOR="yes", REDIS_CLUSTER_REPLICAS="1")
        write_stack(services)
        self.assertIn(("quorum", 6, True, "may_stop"), parts_of("--stack=shop=stack.yml"))

    def test_the_key_of_a_volume_says_what_it_holds_and_which_pin_it_has(self):
        pinned = {"placement": {"constraints": ["node.labels.uploads == true"]}}
        for given in ("stack.yml", "--stack=shop=stack.yml"):
            write_stack({"web": {**WEB, "volumes": ["uploads:/app/var"], "deploy": pinned}},
                        volumes={"uploads": {"name": "shop_v2"}})
            fix(given, *SHARED)
            self.assertIn("driver_opts", stack()["volumes"]["uploads"])
            self.assertNotIn("node.labels", read("stack.yml"))

    def test_a_service_that_a_profile_leaves_out_is_named(self):
        write_stack({"web": {**WEB, "volumes": ["/srv/up:/app/media"]},
                     "saver": {"image": "shop/saver:1", "profiles": ["ops"], "volumes": ["/srv/up:/from:ro"]}})
        write("cluster.toml", LISTED)
        self.assertIn("The bound folders of saver did not move", one_line(with_steps(fix("cluster.toml", *SHARED))))

    def test_no_step_edits_a_file_that_two_stacks_have(self):
        write_stack({"web": {"image": "shop/web:1", "volumes": ["data:/app/uploads"]}, "db": DATABASE},
                    volumes={"data": None, "rows": None})
        write("cluster.toml", LISTED + '[stacks.blog]\ncompose = "stack.yml"\n')
        written, fixed = read("stack.yml"), one_line(fix("cluster.toml", *SHARED))
        self.assertEqual(read("stack.yml"), written)
        self.assertIn("several stacks have the file stack.yml", fixed)
        for said in (fixed, one_line(swarmplan("report", "--details").stdout)):
            self.assertNotRegex(said, r"(In|out of) stack\.yml")
            self.assertIn("In a copy of stack.yml that only the stack blog uses", said)
            self.assertRegex(said, r"name the copy after --in\. [^.]* swarmplan init")

    def test_the_fix_of_one_stack_leaves_a_file_that_another_has_under_another_path(self):
        write_stack({"web": {"image": "shop/web:1", "volumes": ["data:/app/uploads"]},
                     "front": {"image": "shop/front:1", "depends_on": ["web"]}})
        written = read("stack.yml")
        os.symlink("stack.yml", "symbolic.yml")
        os.link("stack.yml", "hard.yml")
        for path in ("./symbolic.yml", "hard.yml", os.path.abspath("stack.yml")):
            for only in ("--stack=blog", "--stack=shop", "--only=blog_web"):
                with self.subTest(path=path, only=only):
                    write("cluster.toml", LISTED + f'[stacks.blog]\ncompose = "{path}"\n')
                    self.assertIn("give each stack its own copy", one_line(fix("cluster.toml", only, *SHARED)))
                    self.assertEqual(read("stack.yml"), written)

        write("copy.yml", written)
        write("cluster.toml", LISTED + '[stacks.blog]\ncompose = "copy.yml"\n')
        fix("cluster.toml", "--stack=blog", *SHARED)
        self.assertIn("driver_opts", read("copy.yml"))
        self.assertEqual(read("stack.yml"), written)

    def test_a_linked_file_gets_an_edit_that_both_stacks_need(self):
        deploy = {"replicas": 2, "restart_policy": {"condition": "on-failure"}}
        write_stack({"web": {**WEB, "ports": ["80"], "deploy": deploy}})
        os.symlink("stack.yml", "link.yml")
        fix("--stack=a=stack.yml", "--stack=b=link.yml", "--allow=restart:a_web", "--allow=restart:b_web")
        self.assertEqual(stack()["services"]["web"]["deploy"]["restart_policy"]["condition"], "any")

    def test_the_steps_stop_a_per_zone_service_in_each_zone(self):
        write_stack({"web": {"image": "shop/web:1", "volumes": ["data:/app/uploads"]}})
        write("cluster.toml", LISTED + "services.web.per_zone = 1\n")
        said = one_line(with_steps(fix("cluster.toml", "--unsafe", *SHARED)))
        self.assertIn("desired-state=running shop_web-fra-a shop_web-fra-b shop_web-fra-c", said)
        self.assertIn("--detach shop_web-fra-a=0 shop_web-fra-b=0 shop_web-fra-c=0", said)

    def test_the_steps_stop_it_only_in_the_zones_that_it_had_before(self):
        pinned = {"placement": {"constraints": ["node.labels.data == true"]}}
        write_stack({"web": {"image": "shop/web:1", "volumes": ["data:/app/uploads"], "deploy": pinned}})
        write("cluster.toml",
              LISTED + 'services.web.per_zone = 1\n[cluster.labels]\n"data=true" = ["fra-a-worker-1"]\n')
        said = one_line(with_steps(fix("cluster.toml", "--unsafe", *SHARED)))
        self.assertNotIn("node.labels", read("stack.yml"))
        self.assertIn("--detach shop_web-fra-a=0 while", said)

    def test_the_steps_say_that_other_nodes_may_have_files_too(self):
        write_stack({"web": {"image": "shop/web:1", "ports": ["80:80"], "volumes": ["data:/app/uploads"]}})
        written = read("stack.yml")
        for setting, has_several in [("per_zone = 1", True), ("global = true", True), ("replicas = 1", False)]:
            with self.subTest(setting):
                write("stack.yml", written)
                write("cluster.toml", LISTED + f"services.web.{setting}\n")
                said = one_line(with_steps(fix("cluster.toml", "--unsafe", *SHARED)))
                os.remove("BEFORE-DEPLOY.md")
                self.assertEqual("If replicas ran on other nodes too" in said, has_several)

    def test_a_list_of_mounts_in_the_spec_keeps_the_key_of_a_volume(self):
        write_stack({"web": WEB}, volumes={"data": {"name": "x"}})
        write("cluster.toml", LISTED + 'services.web.volumes = ["/srv/up:/app/uploads", "data:/seed:ro"]\n')
        fix("cluster.toml", *SHARED)
        self.assertNotIn('"/srv/up:', read("cluster.toml"))
        self.assertIn('"data:/seed:ro"', read("cluster.toml"))

    def test_the_key_of_a_config_says_what_it_holds(self):
        member = {"image": "mariadb:11", "configs": [{"source": "galera", "target": "/etc/mysql/conf.d/a.cnf"}]}
        write_stack({f"db{number}": member for number in range(3)},
                    configs={"galera": {"name": "x", "external": True}})
        self.assertEqual(parts_of("--stack=shop=stack.yml"), parts_of("stack.yml"))
        quorums = [part for part in application_of("--stack=shop=stack.yml")["parts"] if part["kind"] == "quorum"]
        self.assertEqual([(part["needs"], part["members"]) for part in quorums], [(2, 3)])

    def test_the_steps_add_a_recipe_to_the_files_of_the_stack(self):
        write_stack({"db": DATABASE}, volumes={"rows": None})
        for key in ("compose", "files"):
            write("cluster.toml", LISTED.replace("compose", key))
            said = one_line(swarmplan("report", "--details").stdout)
            self.assertIn(f'add "recipes/postgres/stack.yml" to the list {key} in [stacks.shop]', said)
            self.assertNotIn(f"{key} = [", said)

    def test_the_steps_name_the_table_of_a_service(self):
        write_stack({"web": WEB})
        write("cluster.toml", LISTED + "[stacks.shop.services.web]\nreplicas = 1\n")
        self.assertIn("[stacks.shop.services.web] replicas = 2", one_line(swarmplan("report", "--details").stdout))


unittest.main(argv=sys.argv[:1] + sys.argv[2:])
