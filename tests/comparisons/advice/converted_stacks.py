"""converted_stacks.py SWARMPLAN: checks what the report, lint and NEXT.md say of a stack that may not serve anybody."""
import json
import sys
import unittest

import yaml

from fix_cases import InOwnFolder, read, write
from fix_runs import application_of, one_line, swarmplan

NODES = "[fra]\n" + "".join(f"{zone} = {{ managers = 1, workers = 1 }}\n" for zone in "abc")
CONVERTED = ('[stack]\ncompose = "compose.yml"\n', '[stacks.shop]\ncompose = "compose.yml"\n')
AS_WRITTEN = '[stacks.shop]\nfiles = "compose.yml"\n'
WEB = {"image": "example/shop:1", "ports": ["80:80"]}


def project(table=CONVERTED[0], top=None, nodes=NODES, **services):
    write("compose.yml", yaml.safe_dump({"services": services, **(top or {})}))
    write("cluster.toml", table + nodes)


def conditions():
    return {each["kind"] for each in application_of("cluster.toml")["only_if"]}


def findings(rule, *inputs):
    linted = swarmplan("lint", *(inputs or ["cluster.toml"]), "--format", "json", codes=(0, 1))
    return [each for each in json.loads(linted.stdout)["findings"] if each["rule"] == rule]


def hints(*inputs):
    """Returns the rule of each finding. All must be hints, which fail only `--fail-on info`."""
    swarmplan("lint", *inputs, "--fail-on", "info", codes=(1,))
    found = json.loads(swarmplan("lint", *inputs, "--fail-on", "warning", "--format", "json").stdout)["findings"]
    assert {each["severity"] for each in found} == {"info"}, found
    return sorted(each["rule"] for each in found)


def planned_stack():
    return yaml.safe_load(swarmplan("stack", "cluster.toml").stdout)


class WaysIn(InOwnFolder):
    def test_a_stack_without_one_gets_a_condition_and_fails_nothing(self):
        for table in CONVERTED:
            for ports in [], ["127.0.0.1:8080:80"]:
                with self.subTest(table=table, ports=ports):
                    project("[goals]\napplication = { zone = 1 }\n" + table, web={**WEB, "ports": ports})
                    self.assertIn("no-way-in", conditions())
                    self.assertIn("which has no published port", one_line(swarmplan("report").stdout))
                    swarmplan("lint", "cluster.toml")

    def test_each_way_in_counts(self):
        worker = {"image": "example/shop:1"}
        for table in CONVERTED:
            for top, other in (({}, WEB), ({}, {"image": "cloudflare/cloudflared:2025.1.0"}),
                               ({}, {**worker, "labels": ["traefik.http.routers.a.rule=Host(`a.example`)"]}),
                               ({"networks": {"edge": {"external": True}}}, {**worker, "networks": ["edge"]}),
                               ({"networks": {"default": {"name": "edge"}}}, worker)):
                with self.subTest(table=table, other=other):
                    project(table, top, worker=worker, other=other)
                    self.assertNotIn("no-way-in", conditions())

    def test_the_port_of_another_stack_does_not_count(self):
        project(CONVERTED[1] + '[stacks.blog]\ncompose = "blog.yml"\n', web={"image": "example/shop:1"})
        write("blog.yml", yaml.safe_dump({"services": {"web": WEB}}))
        self.assertEqual([each["subject"] for each in application_of("cluster.toml")["only_if"]], [["shop"]])

    def test_only_compose_files_are_asked(self):
        for table in AS_WRITTEN, '[services.web]\nimage = "example/shop:1"\n':
            project(table, web={"image": "example/shop:1"})
            self.assertEqual(conditions(), set())


class Conversion(InOwnFolder):
    def test_a_built_image_gets_a_step_and_one_condition(self):
        for table in CONVERTED:
            for image, is_new in ("shop/front", True), ("registry.example/front:1", True), ("front:1", False):
                with self.subTest(table=table, image=image):
                    project(table, web={**WEB, "image": image, "build": "."}, api={"image": "example/api:1"})
                    self.assertEqual("built-image" in conditions(), is_new)
                    self.assertTrue(conditions())
                    swarmplan("plan", "--force")
                    self.assertIn(f"Build the image `{image}`", read("plan/NEXT.md"))
                    self.assertEqual(read("plan/NEXT.md").count("Build the image"), 1)

    def test_a_tmpfs_with_exec_keeps_its_options_and_holds_no_data(self):
        for table in CONVERTED:
            project(table, web={**WEB, "tmpfs": ["/work:size=16M,exec,mode=1750", "/tmp"]})
            stack = planned_stack()
            (volume,) = stack["volumes"].values()
            self.assertEqual(volume["driver_opts"]["o"], "nosuid,nodev,size=16M,exec,mode=1750")
            self.assertEqual([each["type"] for each in stack["services"]["web"]["volumes"]], ["volume", "tmpfs"])
            self.assertEqual((application_of("cluster.toml")["verdict"]["node"], conditions()), ("recovers", set()))
            swarmplan("lint", "cluster.toml", "--fail-on", "warning")

    def test_tasks_that_overlap_share_no_tmpfs(self):
        for order, template in ("stop-first", "{{.Task.Slot}}"), ("start-first", "{{.Task.ID}}"):
            project(web={**WEB, "tmpfs": "/work:exec", "deploy": {"update_config": {"order": order}}})
            (volume,) = planned_stack()["volumes"].values()
            self.assertIn(template, volume["name"])

    def test_only_a_hash_that_begins_a_word_is_escaped(self):
        for written, planned in (("run #a b #c", r"run \#a b \#c"), ("#a", r"\#a"), ("a\n#b", "a\n\\#b"),
                                 ("a ${B:-#b}", 'a ""${B:-#b}'), ("a ${B}#b", 'a ""${B?}#b'),
                                 ("a 'b c' #", r"a 'b c' \#"),
                                 *((same, same) for same in ("a#b", "a '#b #c'", 'a "b \\" #c"', r"a\ #b", "a ${B?}",
                                                             "a # don't", ["a", "#b"]))):
            for key in "command", "entrypoint":
                with self.subTest(written=written, key=key):
                    project(web={**WEB, key: written})
                    self.assertEqual(planned_stack()["services"]["web"][key], planned)


class Findings(InOwnFolder):
    def test_an_anchor_hides_no_finding(self):
        shared = {"image": "example/shop:1", "deploy": {"replicas": 2, "restart_policy": {"condition": "on-failure"}}}
        for table in *CONVERTED, AS_WRITTEN:
            project(table, web={**shared, "ports": ["80:80"]}, worker={**shared, "command": "work"})
            self.assertIn("*id001", read("compose.yml"))
            said = json.dumps(findings("replica-not-replaced"))
            self.assertTrue("web" in said and "worker" in said, said)

    def test_the_parts_of_a_service_get_one_finding(self):
        for table, services in zip(CONVERTED, ("services", "stacks.shop.services")):
            project(table + f"[{services}.web]\nreplicas = 3\nstrict_zone = true\n",
                    web={"image": "example/shop:1", "deploy": {"restart_policy": {"condition": "on-failure"}}})
            self.assertEqual(len(planned_stack()["services"]), 3)
            self.assertEqual(len(findings("replica-not-replaced")), 1)

    def test_an_official_image_without_a_release_is_not_the_oldest(self):
        for image, is_found in ("influxdb", True), ("influxdb:alpine", True), ("influxdb:1.8", False):
            project(AS_WRITTEN, metrics={"image": image, "volumes": ["/mnt/nfs/metrics:/var/lib/influxdb"]})
            self.assertEqual(bool(findings("data-folder-not-mounted")), is_found, image)

    def test_a_volume_under_run_holds_no_data(self):
        for target, state in (("/run/haproxy", "recovers"), ("/var/run/php/", "recovers"), ("/running", "may_stop"),
                              ("/run/media/disk", "may_stop"), ("/run/shop/data", "may_stop")):
            project(AS_WRITTEN, {"volumes": {"state": None}}, web={**WEB, "volumes": [f"state:{target}"]})
            self.assertEqual(application_of("compose.yml")["verdict"]["node"], state, target)

    def test_a_store_and_declared_data_may_be_under_run(self):
        for web in ({"image": "redis:7", "command": "redis-server --appendonly yes --dir /run/redis"},
                    {**WEB, "deploy": {"labels": ["swarmplan.data=node"]}}):
            project(AS_WRITTEN, {"volumes": {"state": None}}, web={**web, "volumes": ["state:/run/redis"]})
            self.assertEqual(application_of("compose.yml")["verdict"]["node"], "may_stop", web)

    def test_every_stack_file_hears_of_an_unread_dot_env(self):
        write(".env", "export TAG=2\nUNUSED=1\nLEVEL=warn\n")
        project(AS_WRITTEN, web={**WEB, "image": "example/shop:${TAG:-1}", "command": "run ${LEVEL:-debug}"})
        for inputs in ["compose.yml"], ["cluster.toml"], ["."], ["--stack", "shop=compose.yml"]:
            with self.subTest(inputs):
                (finding,) = findings("dot-env-unread", *inputs)
                self.assertIn("LEVEL, TAG get no value", finding["message"])
                self.assertEqual(hints(*inputs), ["dot-env-unread"])
        self.assertEqual(findings("dot-env-unread", "compose.yml", "--env-file", ".env"), [])
        write("cluster.toml", AS_WRITTEN + 'env_file = ".env"\n' + NODES)
        self.assertEqual(findings("dot-env-unread"), [])

    def test_plain_traffic_between_public_addresses(self):
        def nodes(network):
            return "[fra]\n" + "".join(
                f'z{n} = {{ nodes = [{{ hostname = "n{n}", role = "manager", address = "{network}.{n}" }}] }}\n'
                for n in (1, 2, 3))

        for table in *CONVERTED, AS_WRITTEN:
            project(table, nodes=nodes("198.51.100"), web=WEB)
            self.assertIn("is not encrypted", one_line(swarmplan("report", "--details").stdout))
            of_update = [] if table == AS_WRITTEN else ["update-restarts-all-replicas"]
            self.assertEqual(hints("cluster.toml"), ["overlay-unencrypted", *of_update])
            project(table, nodes=nodes("10.99.0"), web=WEB)
            self.assertEqual(findings("overlay-unencrypted"), [])
            project(table, {"networks": {"default": {"driver_opts": {"encrypted": ""}}}}, nodes("198.51.100"), web=WEB)
            self.assertEqual(findings("overlay-unencrypted"), [])
        project("", nodes=nodes("198.51.100"), web=WEB)
        self.assertEqual(len(findings("overlay-unencrypted", "cluster.toml", "compose.yml")), 1)
        self.assertEqual(hints("cluster.toml", "compose.yml"), ["overlay-unencrypted"])

    def test_an_env_file_as_a_mapping_is_left_to_the_conversion(self):
        project(web={**WEB, "env_file": [{"path": "local.env", "required": False}]})
        self.assertIn("swarmplan init", findings("stack-refused", "compose.yml")[0]["help"])


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]])
