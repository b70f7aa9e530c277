"""like_compose.py SWARMPLAN: checks that the program handles or names what Swarm runs differently from Compose.
tests/engines/operation/compose_cases.py shows on engines that it is different."""
import json
import os
import re
import subprocess
import sys
import tomllib
import unittest

import yaml

from fix_cases import ZONES, InOwnFolder, read, stack, write
from fix_runs import one_line, swarmplan

ONE_STACK = '[stack]\ncompose = "compose.yml"\nenv_file = []\n'
LISTED = ('[stack]\nenv_file = []\n[stacks.shop]\ncompose = "compose.yml"\n'
          '[stacks.other]\nservices.site = { image = "site", ports = ["81:80"] }\n')


def compose(top=None, spec=ONE_STACK, **services):
    write("compose.yml", yaml.safe_dump({"services": {key: {"image": key, **each} for key, each in services.items()},
                                         **(top or {})}))
    if spec:
        write("cluster.toml", ZONES + spec)


def checked(test, **keys):
    return {"healthcheck": {"test": test}, **keys}


def deployed():
    return yaml.safe_load(swarmplan("stack", "--values").stdout)["services"]


def found(rule, *inputs):
    findings = json.loads(swarmplan("lint", *inputs, "--format", "json", codes=(0, 1)).stdout)["findings"]
    return [each for each in findings if each["rule"] == rule]


def tables_of_init():
    return tomllib.loads(swarmplan("init", "-").stdout.decode()).get("services", {})


class OwnNames(InOwnFolder):
    def test_a_check_that_calls_its_service_gets_that_host_name(self):
        for test in ("curl -f http://api:8080/health", ["CMD", "wget", "-qO-", "api/health"], "nc -z api 80",
                     "redis-cli -h api ping", "mysqladmin ping -hapi", "check --host=api", "bash -c '</dev/tcp/api/80'",
                     "mongosh --eval \"rs.initiate({members:[{host:'api:27017'}]})\"", "ask $$OWN", "ask ${URL}",
                     "curl localhost && curl api || exit 1",
                     "mongosh localhost --eval 'rs.initiate({members:[{host:\"api:27017\"}]})' || exit 1"):
            compose(api=checked(test, environment={"OWN": "api:80"}), spec=ONE_STACK.replace("[]", '".env"'))
            write(".env", "URL=http://user:word@api/\n")
            self.assertEqual(deployed()["api"].get("hostname"), "api", test)
            self.assertEqual(found("health-check-needs-peers"), [])

    def test_other_uses_of_the_name_change_nothing(self):
        for test in ("pg_isready -U api -d api", "psql api://api:word@localhost/api", "curl localhost/api",
                     "curl http://api.example.com:80", "curl -s localhost | grep api", "pgrep api", "curl my-api:80",
                     "psql -h localhost api -c 'select 1'", "wget -q http://other && pidof api", "check $$OWN_USER",
                     "curl -H 'Host: api:80' http://127.0.0.1/", "curl --resolve api:443:[::1] https://api/",
                     'curl -H "Host: $$OWN" localhost', "curl localhost || curl http://api"):
            compose(api=checked(test, environment={"OWN": "api:80"}))
            self.assertNotIn("hostname", deployed()["api"], test)

    def test_replicas_keep_different_names_also_with_an_alias(self):
        compose(api=checked("curl http://shop-api", container_name="shop-api"),
                spec=ONE_STACK + "[services.api]\nreplicas = 2\n")
        self.assertEqual(deployed()["api"]["hostname"], "shop-api.task-{{.Task.Slot}}")

    def test_a_service_of_the_spec(self):
        write("cluster.toml", ZONES + '[services.api]\nimage = "api"\nhealthcheck = { test = "curl http://api" }\n')
        self.assertEqual(deployed()["api"]["hostname"], "api")

    def test_what_the_conversion_cannot_change_is_a_warning(self):
        compose(api=checked("curl http://api", hostname="other"))
        self.assertIn("calls its own name, api", found("health-check-needs-peers")[0]["message"])
        compose(api=checked("curl http://web"), web=checked("curl http://api"), cron=checked("curl http://api"))
        [finding] = found("health-check-needs-peers")
        self.assertEqual([each["place"] for each in (finding, *finding["also"])], ["api", "web"])

    def test_a_stack_file_gets_the_line(self):
        write("stack.yml", "services:\n  api:\n    image: api\n    healthcheck: {test: 'curl http://api'}\n")
        line = found("health-check-needs-peers", "stack.yml")[0]["help"].splitlines()[-1]
        write("stack.yml", f"{read('stack.yml')}    {line}\n")
        self.assertEqual(found("health-check-needs-peers", "stack.yml"), [])

    def test_init_names_a_host_whose_own_settings_use_its_name(self):
        shared = {"environment": {"API": "http://api:80"}}
        compose(spec="", log={"command": "serve --listen log:9092"}, api=shared, web=shared)
        self.assertEqual(tables_of_init(), {"log": {"hostname": "log"}})


class Ports(InOwnFolder):
    def paste_step(self):
        """Adds the line of NEXT.md to the spec, and returns what `plan` said before."""
        said = swarmplan("plan").stderr.decode()
        step = re.search(r"\d\. Publish a port:.*?under \\\[(.*?)\\\].*?```toml\n +(.*?)\n", read("plan/NEXT.md"), re.S)
        self.assertIn(f"under [{step[1]}] in the spec:\n{step[2]}\n", said)
        write("cluster.toml", f"{read('cluster.toml')}\n[{step[1]}]\n{step[2]}\n")
        self.assertNotIn("loopback", one_line(swarmplan("plan").stdout) + read("plan/NEXT.md"))
        self.assertEqual(found("only-port-dropped") + found("need-not-kept") + found("port-misread"), [])
        return said

    def published(self, path="plan/stack.yml"):
        return [(each["published"], each["target"], each.get("protocol", "tcp"))
                for service in stack(path)["services"].values() for each in service.get("ports", [])]

    def test_the_last_port_is_a_step(self):
        ports = ["127.0.0.1:8000:80", {"host_ip": "127.0.0.1", "target": 53, "protocol": "udp"}]
        compose(spec="", web={"ports": ports}, cache={"image": "redis:7", "ports": ["127.0.0.1:6379:6379"]})
        self.assertIn('ports = ["8000:80", "53:53/udp"]', swarmplan("init").stderr.decode())
        compose(spec="", web={"ports": ports})
        self.assertIn("no published port is left", self.paste_step())
        self.assertCountEqual(self.published(), [(8000, 80, "tcp"), (53, 53, "udp")])

    def test_in_a_list_of_stacks(self):
        compose(spec=LISTED, web={"ports": ["127.0.0.1:8000:80"]})
        self.assertIn("[stacks.shop.services.web]", self.paste_step())
        self.assertEqual(self.published("plan/stacks/shop.yml"), [(8000, 80, "tcp")])

    def test_only_the_entry_gets_the_step(self):
        web, index = {"ports": ["127.0.0.1:8000:80"]}, {"ports": ["127.0.0.1:8001:80"]}
        to_web, to_index = {"environment": ["URL=http://web"]}, {"environment": ["URL=http://index"]}
        for services, entries in [({"web": web | to_index, "index": index}, ["web"]),
                                  ({"web": web | {"depends_on": ["api"]}, "api": to_index, "index": index}, ["web"]),
                                  ({"web": web, "caller": to_web}, ["web"]),
                                  ({"web": web | to_index, "index": index | to_web}, ["index", "web"]),
                                  ({"web": web | to_index, "index": index,
                                    "gate": {"network_mode": "host", "command": "forward localhost:8001"}},
                                   ["index", "web"])]:
            compose(**services)
            self.assertEqual([each["place"] for first in found("only-port-dropped")
                              for each in (first, *first.get("also", []))], entries, services)

    def test_a_port_of_the_spec_is_replaced(self):
        write("cluster.toml", ZONES + '[services.web]\nimage = "web"\nports = ["127.0.0.1:8000:80"]\n')
        [finding] = found("only-port-dropped")
        self.assertIn("replace the loopback port", finding["help"])
        write("cluster.toml", re.sub("ports = .*", finding["help"].splitlines()[-1], read("cluster.toml")))
        swarmplan("plan")
        self.assertEqual(self.published(), [(8000, 80, "tcp")])

    def test_a_port_with_a_variable(self):
        compose(web={"ports": ["127.0.0.1:${PORT}:80"]})
        step = re.search(r'set (variables = "deploy") in \[stack\], .*(\[services.web\]).*(\n.*)',
                         swarmplan("plan").stderr.decode())
        write("cluster.toml", f"{read('cluster.toml')}{step[1]}\n{step[2]}{step[3]}\n")
        printed = swarmplan("stack", "--values", env={**os.environ, "PORT": "9000"}).stdout
        self.assertEqual([int(each["published"]) for each in yaml.safe_load(printed)["services"]["web"]["ports"]],
                         [9000])

    def test_a_proxy_on_the_host_network(self):
        for gate in {"command": "forward :80 localhost:8000"}, {"image": "caddy:2"}:
            compose(gate={"network_mode": "host", **gate}, web={"ports": ["127.0.0.1:8000:80"]},
                    mail={"ports": ["25:25"]})
            self.assertIn("gate is on the host network", self.paste_step())

    def test_no_step_if_there_is_a_way_in_or_only_a_store(self):
        private = {"ports": ["127.0.0.1:8000:80"]}
        for top, services in [(None, {"web": private, "gate": {"image": "nginx:1", "ports": ["80:80"]}}),
                              ({"networks": {"default": {"name": "edge", "external": True}}}, {"web": private}),
                              (None, {"cache": {"image": "redis:7", **private}})]:
            for spec in ONE_STACK, LISTED:
                compose(top, spec, **services)
                self.assertEqual((found("only-port-dropped"), len(found("need-not-kept"))), ([], 1))

    def test_a_service_that_is_left_out_has_no_findings(self):
        compose(web={"ports": ["80:80"]}, debug={"profiles": ["debug"], "ports": ["127.0.0.1:9229:9229"]})
        self.assertEqual(found("need-not-kept"), [])

    def test_a_server_on_the_address_of_its_host_name(self):
        for keys, severities in [({"command": "sh -c 'httpd -p $$(hostname -i):3000'"}, ["warning"]),
                                 ({"command": "sh -c 'serve --bind=$${HOSTNAME}'"}, ["warning"]),
                                 (checked("curl $$HOSTNAME:3000"), ["info"]),
                                 (checked("curl $$HOSTNAME:3000", environment=["HOSTNAME=0.0.0.0"]), []),
                                 ({"command": "sh -c 'serve --advertise $$(hostname -i):3000 -n $$HOSTNAME'"}, [])]:
            compose(web={"ports": ["80:3000"], **keys})
            self.assertEqual([each["severity"] for each in found("listens-on-host-name")], severities, keys)


class Others(InOwnFolder):
    def test_a_secret_gets_exactly_the_value_of_its_variable(self):
        for spec in ONE_STACK, LISTED:
            compose({"secrets": {"key": {"environment": "SHOP_KEY", "name": "shop-key"}}}, spec,
                    web={"secrets": ["key"]})
            said = swarmplan("stack", "--values", *["--stack", "shop"] * (spec == LISTED)).stderr.decode()
            command = re.search(r"printf .*docker secret create.*", said)[0]
            sent = subprocess.check_output(["sh", "-c", f'docker() {{ echo "$*"; cat; }}\n{command}'], text=True,
                                           env={**os.environ, "SHOP_KEY": "a %s  *"})
            self.assertEqual(sent, "secret create shop-key -\na %s  *")

    def test_a_provider_that_is_off_stays_so(self):
        for value, count in ("false", 0), ("true", 1):
            compose(gate={"image": "traefik:v3.4", "ports": ["80:80"],
                          "command": [f"--providers.docker={value}", "--providers.docker.watch=false"]})
            self.assertEqual([len(found(rule)) for rule in ("proxy-without-docker", "client-too-old-for-engine")],
                             [count, count])

    def test_a_helper_in_the_image_of_a_database_is_no_database(self):
        rows = {"image": "postgres:17", "volumes": ["rows:/var/lib/postgresql/data"]}
        for script, places in [("mkdir -p /x && chown postgres /x", ["db"]),
                               ("if [ $$(stat -c %u /x) != 999 ]; then chown -R 999 /x; fi", ["db"]),
                               ("chown 999 /x; su 999 -c postgres", ["db", "owner"])]:
            compose({"volumes": {"rows": None}}, "", db={**rows, "environment": ["POSTGRES_PASSWORD=x"]},
                    owner={**rows, "entrypoint": ["sh", "-c", script], "restart": "on-failure"})
            write("cluster.toml", swarmplan("init", "-").stdout.decode())
            self.assertEqual(len(found("database-run-twice")), len(places) - 1, script)
            self.assertEqual([each["place"] for each in found("application-lost-with-domain")], places)

    def test_a_backup_that_creates_a_folder_is_no_job(self):
        compose(copy={"image": "postgres:17", "command": ["sh", "-c", "while mkdir -p /b; do tar c /a; sleep 9; done"],
                      "restart": "on-failure"})
        self.assertEqual(len(found("replica-not-replaced")), 1)

    def test_init_lets_a_helper_end_if_only_the_servers_are_restarted(self):
        web = {"ports": ["80:80"], "environment": ["API=http://api"]}
        compose(spec="", web={**web, "restart": "always"}, api={"restart": "always"},
                buckets={"image": "minio/mc"}, metrics={"image": "prom/node-exporter"})
        self.assertEqual(tables_of_init(), {"buckets": {"restart": "on-failure"}})
        compose(spec="", web={**web, "restart": "always"}, api={}, buckets={})
        self.assertEqual(tables_of_init(), {})

    def test_the_fix_for_a_restart_of_the_spec_changes_that_key(self):
        compose(spec=ONE_STACK + '[services.worker]\nrestart = "on-failure"\n', worker={})
        value = re.search('change restart to ("[a-z]+")', found("replica-not-replaced")[0]["help"])[1]
        write("cluster.toml", read("cluster.toml").replace('"on-failure"', value))
        self.assertEqual(found("replica-not-replaced"), [])

    def test_a_port_shows_a_server_whatever_its_name(self):
        compose(**{"db-init": {"restart": "on-failure", "ports": ["80:80"]}, "worker": {"restart": "on-failure"}})
        self.assertEqual({each["place"]: each["severity"] for each in found("replica-not-replaced")},
                         {"db-init": "warning", "worker": "info"})


class Steps(InOwnFolder):
    def test_a_pinned_service_without_replicas_needs_no_further_pin(self):
        compose({"volumes": {"index": {}}}, spec="", web={"ports": ["80:80"]},
                indexer={"volumes": ["index:/index"], "deploy": {"replicas": 0}})
        swarmplan("init")
        swarmplan("plan")
        self.assertIn("indexer-data", read("cluster.toml"))
        self.assertNotIn("lacks the data", read("plan/NEXT.md"))

    def test_lint_finds_a_spec_that_lists_its_nodes(self):
        write("prod.toml", "[[nodes]]\nname = 'one'\nrole = 'manager'\n")
        self.assertEqual(len(found("manager-count-low", ".")), 1)


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]])
