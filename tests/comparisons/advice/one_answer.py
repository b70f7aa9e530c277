"""one_answer.py SWARMPLAN: checks the right answers for inputs that several commands or forms must agree on."""
import json
import os
import sys
import unittest

import yaml

from fix_cases import InOwnFolder, read, write
from fix_runs import one_line, swarmplan
from random_swarms import dumped_nodes, dumped_stacks, table_of
from stack_cases import NODES, database, findings, listed, on, report, routed, rows, stack_file, traefik

GOAL = "[goals]\napplication = { zone = 1 }\n"
THREE = {host: ("manager", host[1]) for host in ("ma", "mb", "mc")}


def words(*arguments, codes=(0,)):
    done = swarmplan(*arguments, codes=codes)
    return one_line(done.stderr + done.stdout)


def rules(*inputs, code=0):
    return {(rule, severity) for _, rule, severity in findings(*inputs, code=code)}


def three_managers():
    return dumped_nodes({"nodes": [{"hostname": host, "labels": {"role": "manager"}} for host in THREE]})


def task(service, slot, state):
    return {"ID": f"{service}{slot}", "ServiceID": service, "Slot": slot, "DesiredState": "running",
            "Status": {"State": state}, **({"NodeID": "ma".ljust(25, "x")} if state == "running" else {})}


class Fitting(InOwnFolder):
    def test_a_strict_baseline_keeps_a_line_that_another_finding_supersedes(self):
        web = {"image": "a:1", "ports": [{"target": 80, "published": 80, "mode": "host"}]}
        stack_file("a/stack.yml", web={**web, "deploy": {"mode": "global", "update_config": {"order": "start-first"}}})
        write("cluster.toml", NODES + listed("a"))
        swarmplan("lint", "--write-baseline", "known.txt")
        line = "start-first-blocked\ta/stack.yml\tservices.web.deploy.update_config.order\n"
        write("known.txt", read("known.txt") + line)
        findings("--baseline", "known.txt", "--strict-baseline")
        stack_file("a/stack.yml", web=web)
        self.assertIn("fixed: start-first-blocked",
                      words("lint", "--baseline", "known.txt", "--strict-baseline", codes=(1,)))

    def test_a_network_that_stacks_share_is_full(self):
        for name, network in {"a": {"name": "edge"}, "b": {"external": True}}.items():
            web = {"image": "acme/web:1", "networks": ["edge"], "deploy": {"replicas": 130}}
            write(f"{name}/stack.yml", yaml.safe_dump({"services": {"web": web}, "networks": {"edge": network}}))
        write("nodes.txt", table_of(THREE))
        self.assertIn(("network-too-small", "info"), rules("."))
        write("cluster.toml", NODES + listed("a", "b"))
        given = ["--stack=a=a/stack.yml", "--stack=b=b/stack.yml"]
        for inputs in (["cluster.toml"], given, ["nodes.txt", *given]):
            self.assertIn(("network-too-small", "error"), rules(*inputs, code=1))
        self.assertIn("a network has too few addresses", words("report"))

    def test_a_table_has_too_few_nodes_and_the_fix_is_one_step(self):
        stack_file("s.yml", web={"image": "a:1", "deploy": {"replicas": 6, "placement": {"max_replicas_per_node": 1}}})
        write("nodes.txt", table_of(THREE))
        self.assertEqual(rules("nodes.txt", "s.yml", code=1), {("replicas-do-not-fit", "error")})
        self.assertEqual(words("report", "nodes.txt", "s.yml").count("add 3 nodes"), 1)
        write("known.txt", "replicas-do-not-fit\ts.yml\tservices.web.deploy.replicas\n")
        self.assertEqual(rules("nodes.txt", "s.yml", "--baseline", "known.txt"), set())

    def test_global_services_on_one_host_port(self):
        def write_proxies(constraints):
            for name in "ab":
                deploy = {"mode": "global", "placement": {"constraints": [each + name for each in constraints]}}
                port = {"target": 443, "published": 443, "mode": "host"}
                stack_file(f"{name}/stack.yml", web={"image": "acme/web:1", "ports": [port], "deploy": deploy})
        write_proxies([])
        self.assertEqual(rules("."), {("replicas-do-not-fit", "info")})
        write("nodes.txt", table_of(THREE))
        inputs = ["nodes.txt", "--stack=a=a/stack.yml", "--stack=b=b/stack.yml"]
        self.assertIn(("replicas-do-not-fit", "error"), rules(*inputs, code=1))
        self.assertIn("port 443", words("report", *inputs))
        write("known.txt", "replicas-do-not-fit\tb/stack.yml\tservices.web\n")
        findings(*inputs, "--baseline", "known.txt")
        write_proxies(["node.labels.edge == "])
        findings(*inputs, "--fail-on", "warning")
        self.assertNotIn("do not fit", words("report", *inputs))

    def test_a_stack_that_cannot_be_judged_is_named_and_must_still_fit(self):
        open_mode = {"image": "a:1", "deploy": {"mode": "${MODE}"}}
        write("cluster.toml", NODES + GOAL)
        stack_file("s.yml", agent=open_mode)
        self.assertIn("What the stack of s.yml survives was not checked",
                      words("lint", "cluster.toml", "s.yml", codes=(1,)))
        swarmplan("report", "cluster.toml", "s.yml", codes=(2,))
        write("cluster.toml", NODES)
        swarmplan("lint", "cluster.toml", "s.yml")
        many = {"replicas": 30, "placement": {"max_replicas_per_node": 1}}
        stack_file("s.yml", agent=open_mode, web={"image": "a:1", "deploy": many})
        self.assertIn(("replicas-do-not-fit", "error"), rules("cluster.toml", "s.yml", code=1))

    def test_two_stacks_on_one_port_miss_the_goal_unless_they_are_guessed(self):
        for name in "ab":
            stack_file(f"{name}/stack.yml", web={"image": f"acme/{name}:1", "ports": ["443:443"]})
        self.assertEqual(rules("."), {("port-clash", "warning")})
        for key in ("files", "compose"):
            write("cluster.toml", NODES + GOAL + listed("a", "b", key=key))
            self.assertLessEqual({("port-clash", "error"), ("application-goal-missed", "error")}, rules(".", code=1))
            self.assertIn("port 443/tcp", words("plan", "-o", key, "--fail-on", "error", codes=(1,)))


class Neighbours(InOwnFolder):
    def test_a_port_that_the_running_swarm_has_is_taken(self):
        def web(image):
            return {"image": image, "ports": [{"target": 80, "published": 443}], "deploy": {"replicas": 3}}
        running = dumped_stacks({"shop": {"services": {"web": web("acme/shop:1")}}})
        write("swarm.json", json.dumps(three_managers() + running))
        stack_file("new.yml", web=web("acme/blog:1"))
        self.assertIn(("port-clash", "error"), rules("swarm.json", "--stack=blog=new.yml", code=1))
        self.assertEqual(report("swarm.json", "--stack=blog=new.yml")["application"]["verdict"]["node"], "stops")
        self.assertNotIn("port-clash", dict(rules("swarm.json", "--stack=shop=new.yml")))

    def test_loose_files_are_compared_with_named_stacks(self):
        for name, port in ("a", 443), ("b", 8080), ("c", 443):
            stack_file(f"{name}.yml", web={"image": f"acme/{name}:1", "ports": [f"{port}:80"]})
        self.assertIn(("port-clash", "warning"), rules("a.yml", "b.yml", "--stack=c=c.yml"))

    def test_only_the_copy_of_a_file_manager_is_skipped_and_an_unlisted_stack_is_named(self):
        for name in "db.yml", "db-copy.yml", "db - Copy.yml":
            stack_file(name, **{name[:-4].replace(" ", ""): {"image": "a:1", "deploy": {"replicas": 2}}})
        self.assertIn("skipped db - Copy.yml (", words("report", "."))
        write("cluster.toml", NODES + '[stacks.db]\nfiles = "db.yml"\n')
        self.assertIn("does not list db-copy.yml", words("report", "."))

    def test_a_table_shows_whether_an_update_has_room(self):
        write("nodes.txt", table_of(THREE))
        for replicas, found in (1, set()), (3, {"start-first-deadlock"}):
            stack_file("s.yml", web={"image": "a:1", "ports": [{"target": 80, "published": 80, "mode": "host"}],
                                     "deploy": {"replicas": replicas, "update_config": {"order": "start-first"}}})
            self.assertEqual({rule for rule, _ in rules("nodes.txt", "s.yml", code=0) if "start" in rule}, found)


class Siblings(InOwnFolder):
    def zone_verdict(self, replicas=1, **of_b):
        def web(zone, count):
            placement = {"constraints": [f"node.labels.zone == fra.{zone}"]}
            return {"image": "acme/web:1", "networks": {"default": {"aliases": ["web"]}},
                    "deploy": {"replicas": count, "placement": placement}}
        write("cluster.toml", NODES)
        stack_file("s.yml", **{"web-a": web("a", 1), "web-b": {**web("b", replicas), **of_b},
                               "api": {"image": "acme/api:1", "deploy": {"mode": "global"}}})
        return report("cluster.toml", "s.yml")["application"]["verdict"]["zone"]

    def test_they_are_one_service_only_if_they_run_the_same(self):
        self.assertIn(self.zone_verdict(), ("works", "recovers"))
        self.assertEqual(self.zone_verdict(replicas=0), "stops")
        for keys in {"working_dir": "/b"}, {"extra_hosts": ["db:192.0.2.1"]}, {"image": "acme/web@sha256:" + "a" * 64}:
            self.assertEqual(self.zone_verdict(**keys), "stops", keys)


class Parts(InOwnFolder):
    def test_a_file_whose_objects_another_file_defines_is_judged(self):
        queue = {"image": "a:1", "volumes": ["data:/data"], "networks": ["back"], "secrets": ["key"]}
        write("queue.yml", yaml.safe_dump({"services": {"queue": queue}}))
        write("base.yml", yaml.safe_dump({"services": {"web": {"image": "a:1"}}, "volumes": {"data": {}},
                                          "networks": {"back": {}}, "secrets": {"key": {"external": True}}}))
        write("cluster.toml", NODES)
        self.assertIn(("queue.yml", "application-lost-with-domain", "warning"),
                      findings("cluster.toml", "base.yml", "queue.yml"))

    def test_a_label_for_the_network_of_another_stack_name(self):
        web = {"image": "a:1", "networks": ["edge"], "deploy": {"labels": {"traefik.swarm.network": "shop_edge"}}}
        write("s.yml", yaml.safe_dump({"services": {"web": web}, "networks": {"edge": {}}}))
        self.assertIn("set the label to store_edge", words("lint", "--stack=store=s.yml"))
        for given in ("s.yml", "--stack=shop=s.yml"):
            self.assertNotIn("proxy-network-unknown", words("lint", given))

    def test_a_tool_behind_its_own_proxy_is_required(self):
        graphs = {"image": "grafana/grafana:11.1.0", "volumes": ["data:/var/lib/grafana"], "networks": ["edge"],
                  "deploy": on("fra-a-worker-1")}
        stack_file("tools/stack.yml", proxy=traefik(), graphs=graphs)
        write("cluster.toml", NODES + listed("tools"))
        self.assertEqual(rows(), {"tools": "stops"})
        stack_file("shop/stack.yml", web=routed("shop"))
        write("cluster.toml", NODES + listed("tools", "shop"))
        self.assertEqual(rows(), {"tools": "works", "shop": "works"})

    def test_services_in_zones_are_one_only_if_any_of_them_will_do(self):
        def verdict(last=None, every=None, **others):
            services = {f"web-{zone}": {"image": "acme/web:1", "networks": {"default": {"aliases": ["web"]}},
                                        "deploy": {"placement": {"constraints": [f"node.labels.zone == fra.{zone}"]}}}
                        for zone in "abc"}
            services["web-c"].update(last or {})
            for service in services.values():
                service.update(every or {})
            stack_file("s.yml", **services, **others)
            return report("cluster.toml", "s.yml")["application"]["verdict"]["zone"]
        write("cluster.toml", NODES)
        self.assertEqual(verdict(), "works")
        self.assertIn("zone=fra.c", str(report("s.yml")["application"]["only_if"]))
        self.assertEqual(verdict(every={"volumes": ["data:/data"]}), "unknown")
        self.assertEqual(verdict(every={"image": "postgres:16", "volumes": ["data:/var/lib/postgresql/data"]}), "stops")
        self.assertEqual(verdict(every={"image": "redis:7"}), "unknown")  # So it is in a spec with per_zone.
        for other in ({"image": "acme/api:1"}, {"ports": ["80:80"]}, {"hostname": "c"},
                      {"environment": {"SHARD": "3"}}):
            self.assertEqual(verdict(other), "stops")
        self.assertEqual(verdict(client={"image": "acme/client:1", "environment": {"URL": "http://web-a"}}), "stops")

    def test_a_listed_stack_has_the_note_on_empty_restarts(self):
        stack_file("a/stack.yml", db=database())
        write("cluster.toml", NODES + listed("a", key="compose"))
        self.assertIn("[volume-left-behind]", words("plan", codes=(1,)))
        allowed = "    # swarmplan: allow volume-left-behind because a backup restores it\n    - data:"
        write("a/stack.yml", read("a/stack.yml").replace("    - data:", allowed))
        swarmplan("plan")
        self.assertIn("Swarm may start db without the data", read("plan/stacks/a.yml"))

    def test_tasks_keep_running_without_the_only_manager(self):
        write("cluster.toml", '[fra.a]\nmanagers = 1\nworkers = 2\n[services.web]\nimage = "a:1"\nglobal = true\n')
        self.assertIn("any one node runs, no quorum NO QUORUM", words("report"))


class RunningSwarm(InOwnFolder):
    def test_the_short_report_names_the_full_network(self):
        web = {"image": "a:1", "networks": ["edge"], "deploy": {"replicas": 3}}
        stack = {"services": {"web": web}, "networks": {"edge": {"ipam": {"config": [{"subnet": "10.9.0.0/29"}]}}}}
        tasks = [task("shopweb", 1, "running"), task("shopweb", 2, "running"), task("shopweb", 3, "new")]
        write("swarm.json", json.dumps(three_managers() + dumped_stacks({"shop": stack}) + tasks))
        text = words("report", "swarm.json")
        self.assertIn("networks.edge has 5 addresses and needs 7", text)
        self.assertNotIn("journalctl", text)
        self.assertNotIn(("network-nearly-full", "warning"), rules("swarm.json", code=1))

    def test_the_short_report_names_the_constraint(self):
        front = {"image": "a:1", "deploy": {"mode": "global", "placement": {"constraints": ["host.kind == edge"]}}}
        stacks = dumped_stacks({"shop": {"services": {"front": front, "web": {"image": "b:1"}}}})
        write("swarm.json", json.dumps(three_managers() + stacks + [task("shopweb", 1, "running")]))
        self.assertIn("host.kind == edge", words("report", "swarm.json"))

    def test_mixed_addresses_get_a_hint_whatever_the_roles(self):
        hint = ("manager-address-private", "info")
        spec = ('[fra.a]\nnodes = [{{ hostname = "m", role = "manager", address = "{}" }},\n'
                '{{ hostname = "w", role = "worker", address = "{}" }}]\n')
        for addresses, is_mixed in {("192.0.2.1", "172.20.0.1"): True, ("172.20.0.1", "192.0.2.1"): True,
                                    ("172.20.0.1", "172.20.0.2"): False}.items():
            write("cluster.toml", spec.format(*addresses))
            self.assertEqual(hint in rules("cluster.toml"), is_mixed)
            found = rules("cluster.toml", "--ignore", "manager-count-low", "--fail-on", "info", code=int(is_mixed))
            self.assertEqual(found, {hint} if is_mixed else set())
        nodes = three_managers()
        nodes[2]["ManagerStatus"]["Addr"] = "192.0.2.1:2377"
        write("swarm.json", json.dumps(nodes))
        self.assertIn(hint, rules("swarm.json"))


class Folders(InOwnFolder):
    def test_stacks_beside_a_spec_without_any_are_checked(self):
        write("cluster.toml", NODES)
        stack_file("blog/stack.yml", web=routed("blog"))
        self.assertIn("blog_web", words("report", ".", "--format", "json"))
        self.assertIn("blog_web", words("report", "cluster.toml", ".", "--format", "json"))
        write("cluster.toml", NODES + listed("blog"))
        self.assertNotIn("leaves out", words("report", "."))

    def test_a_file_that_is_guessed_to_be_a_stack_gets_hints(self):
        for name in ("blog", "docs"):
            stack_file(f"{name}.yml", web=routed(name))
        stack_file("mail.yml", smtp={"image": "acme/smtp:1", "mem_limit": "1g"})
        self.assertEqual(findings(".", "--fail-on", "warning"), [("mail.yml", "stack-key-refused", "info")])
        write("swarmplan.toml", '[lint]\nseverity = { stack-key-refused = "error" }\n')
        self.assertEqual(findings(".", code=1), [("mail.yml", "stack-key-refused", "error")])
        self.assertEqual(swarmplan("lint", ".", "--diff", "--unsafe").stdout, b"")

    def test_one_image_on_one_port_in_two_stacks_is_a_hint(self):
        for name in "ab":
            stack_file(f"{name}/stack.yml", web={"image": "acme/web:1", "ports": ["443:443"]})
        self.assertEqual(rules("."), {("port-clash", "info")})

    def test_each_command_names_what_it_left_out(self):
        for folder in ("a", "b", ".deploy"):
            stack_file(f"{folder}/stack.yml", web=routed("a"))
        os.symlink("a", "linked")
        os.mkdir("vendor")
        write(".gitmodules", '[submodule "vendor"]\n\tpath = vendor\n')
        for command in (["lint", "."], ["report", "."], ["init"]):
            text = words(*command)
            for name in ("not checked", ".deploy/", "linked/", "vendor/"):
                self.assertIn(name, text, command)

    def test_other_specs_are_named(self):
        labelled = {"placement": {"constraints": ["node.labels.ssd == true"]}}
        stack_file("a/stack.yml", web={"image": "a:1", "deploy": labelled})
        write("staging.toml", NODES + listed("a"))
        write("production.toml", NODES + 'labels = { ssd = "true" }\n' + listed("a"))
        self.assertTrue(words("report").startswith("This folder has the specs production.toml and staging.toml"))
        self.assertIn("(with staging.toml) [label-missing]", words("lint", ".", codes=(1,)))


class Specs(InOwnFolder):
    def test_a_second_plan_names_its_new_findings(self):
        write("cluster.toml", NODES)
        swarmplan("plan")
        write("cluster.toml", NODES + "[fra.d]\nmanagers = 1\n")
        self.assertIn("New warning manager-count-even: 4 managers", words("plan"))
        write("cluster.toml", NODES + "[fra.d]\nmanagers = 1\nworkers = 1\n")
        self.assertNotIn("New warning", words("plan"))

    def test_a_later_scale_replaces_that_of_the_base(self):
        write("base.toml", NODES + '[services.web]\nimage = "a:1"\nreplicas = 3\nstrict_zone = true\n')
        write("cluster.toml", 'extends = "base.toml"\nservices.web.global = true\n')
        self.assertEqual(yaml.safe_load(swarmplan("stack").stdout)["services"]["web"]["deploy"]["mode"], "global")

    def test_wrong_forms_lead_to_the_right_one(self):
        for wrong in ("extend", "include", "[cluster]\nextends"):
            write("cluster.toml", f'{wrong} = "base.toml"\n')
            self.assertIn('write extends = "base.toml" as the first line', words("lint", codes=(2,)))
        for wrong in ("[stack.shop]\nfiles", "[stacks]\nshop", "[[stacks]]\nfiles"):
            write("cluster.toml", f'{NODES}{wrong} = "stack.yml"\n')
            self.assertIn("write [stacks.", words("lint", codes=(2,)))
        write("cluster.toml", f'{NODES}[stack]\nservices.web.image = "nginx:1.27"\n')
        self.assertIn("write each service as a table [services.NAME]", words("lint", codes=(2,)))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
