"""first_day.py SWARMPLAN: checks the right answers on data without a mount, and on stacks that fail before any loss."""
import json
import sys
import unittest

import yaml

from fix_cases import InOwnFolder, read, write
from fix_runs import one_line, swarmplan

NODES = "[fra]\n" + "".join(f"{zone} = {{ managers = 1, workers = 1 }}\n" for zone in "abc")
SPEC = '[goals]\napplication = { zone = 1 }\n[stack]\ncompose = "compose.yml"\n' + NODES
SOCKET = "/var/run/docker.sock:/var/run/docker.sock"
SHOP = "example/shop:1"


def on(host):
    return {"placement": {"constraints": [f"node.hostname == fra-{host}-worker-1"]}}


class WithStack(InOwnFolder):
    def judge(self, top=None, **services):
        """Returns the state after the loss of a zone. The commands must agree on the goal."""
        names = {each.split(":")[0] for service in services.values() for each in service.get("volumes", [])}
        volumes = {name: {} for name in names if "/" not in name}
        write("compose.yml", yaml.safe_dump({"services": services, "volumes": volumes, **(top or {})}))
        write("cluster.toml", SPEC)
        self.application = json.loads(swarmplan("report", "--format", "json").stdout)["application"]
        # Most of these stacks have no port. converted_stacks.py checks the condition for that.
        self.conditions = {each["kind"] for each in self.application["only_if"]} - {"no-way-in"}
        self.text = one_line(swarmplan("report").stdout)
        linted = swarmplan("lint", "cluster.toml", "--format", "json", codes=(0, 1))
        self.rules = {each["rule"]: each["severity"] for each in json.loads(linted.stdout)["findings"]}
        state = self.application["verdict"]["zone"]
        self.assertEqual(linted.returncode, 0 if state in ("works", "recovers") else 1, self.rules)
        return state


class Data(WithStack):
    def test_the_only_copy_in_a_container_does_not_recover(self):
        for image in ("gitea/gitea:1.22", "neo4j:5", "neosmemo/memos:0.25", "registry:2", "vaultwarden/server:1.32.0",
                      "gitlab/gitlab-ce:17.5.0-ce.0", "nextcloud:30", "n8nio/n8n:1.70.0", "solr:9"):
            with self.subTest(image):
                self.assertEqual(self.judge(app={"image": image}), "may_stop")
                self.assertEqual(self.rules["data-folder-not-mounted"], "error")
                disposable = {"labels": {"swarmplan.data": "disposable"}}
                self.assertEqual(self.judge(app={"image": image, "deploy": disposable}), "recovers")

    def test_a_wrong_folder_and_the_right_one(self):
        for image, wrong, right in (
                ("n8nio/n8n:1.110.1", "/root/.n8n", "/home/node/.n8n"),
                ("ghost:6", "/var/lib/ghost", "/var/lib/ghost/content"),
                ("kartoza/postgis:17-3.5", "/var/lib/postgresql/data", "/var/lib/postgresql"),
                ("ghcr.io/zalando/spilo-17:4.0-p2", "/var/lib/postgresql/data", "/home/postgres/pgdata"),
                ("percona/percona-distribution-postgresql:17", "/var/lib/postgresql/data", "/data/db"),
                ("zookeeper:3.9", "/data", "/data /datalog"),
                ("rqlite/rqlite:9", "/data", "/rqlite/file")):
            for folders, state in (wrong, "may_stop"), (right, "recovers"):
                with self.subTest(image=image, folders=folders):
                    mounts = [f"/mnt/nfs{each}:{each}" for each in folders.split()]
                    self.assertEqual(self.judge(app={"image": image, "volumes": mounts}), state)

    def test_a_setting_moves_only_its_own_folder(self):
        paperless = {"image": "ghcr.io/paperless-ngx/paperless-ngx:2.13", "environment": ["PAPERLESS_DATA_DIR=/data"]}
        self.assertEqual(self.judge(app={**paperless, "volumes": ["/mnt/nfs/data:/data"]}), "may_stop")
        self.assertIn("/data and another at /usr/src/paperless/media", self.text)

    def test_a_built_in_database_needs_a_mount_too(self):
        gitea = {"image": "gitea/gitea:1.22", "volumes": ["/mnt/nfs/git:/data/git"]}
        self.assertEqual(self.judge(app={**gitea, "environment": ["GITEA__database__DB_TYPE=sqlite3"]}), "may_stop")
        self.assertEqual(self.judge(app=gitea), "recovers")
        self.assertIn("folder-without-data", self.conditions)
        n8n = {"image": "n8nio/n8n:1.110.1", "volumes": ["/mnt/nfs/n8n:/home/node/.n8n"]}
        self.assertEqual(self.judge(app={**n8n, "environment": ["DB_SQLITE_DATABASE=/db/a.sqlite"]}), "may_stop")
        self.assertEqual(self.judge(app={**n8n, "environment": ["N8N_USER_FOLDER=/home/node"]}), "recovers")

    def test_data_that_may_be_elsewhere_does_not_fail(self):
        settings = "/mnt/nfs/config:/var/www/html/config"
        for image, variables, mounts in (
                ("nextcloud:30", ["OBJECTSTORE_S3_BUCKET=files"], [settings]),
                ("nextcloud:30", [], [settings + ":ro", "/mnt/nfs/html:/var/www/html"]),
                ("nextcloud:30", [], [settings, "/mnt/nfs/files:/files"]),
                ("paperlessngx/paperless-ngx:2", ["PAPERLESS_DBHOST=db"], ["/mnt/nfs/media:/usr/src/paperless/media"]),
                ("n8nio/n8n:1.110.1", ["DB_TYPE=postgresdb", "DB_SQLITE_POOL_SIZE=2"], [])):
            with self.subTest(image=image, mounts=mounts):
                service = {"image": image, "environment": variables, "volumes": mounts}
                self.assertEqual(self.judge(app=service), "recovers")

    def test_an_unrelated_detail_hides_no_loss(self):
        for service in ({"image": "n8nio/n8n:1.110.1", "volumes": ["/etc/resolv.conf:/etc/resolv.conf:ro"]},
                        {"image": "solr:9", "command": ["bash", "-c", "sleep 10; solr-precreate shop"]},
                        {"image": "rqlite/rqlite:9", "command": "-http-verify-client"}):
            with self.subTest(service):
                self.assertEqual(self.judge(app=service), "may_stop")

    def test_each_drive_of_minio_needs_a_mount(self):
        minio = {"image": "quay.io/minio/minio", "command": "server /data{1...2}"}
        self.assertEqual(self.judge(s3={**minio, "volumes": ["/mnt/nfs/1:/data1"]}), "may_stop")
        self.assertEqual(self.judge(s3={**minio, "volumes": ["/mnt/nfs/1:/data1", "/mnt/nfs/2:/data2"]}), "recovers")

    def test_a_folder_that_may_hold_data_is_a_condition_and_a_hint(self):
        for service in ({"image": "wordpress:6"}, {"image": SHOP, "environment": ["DB=sqlite:////app/shop.db"]},
                        {"image": "quay.io/coreos/etcd:v3.5.17"}, {"image": "consul:1.15", "command": "agent -server"},
                        {"image": "n8nio/n8n:1.70.0", "environment": ["DB_TYPE=postgresdb"]},
                        {"image": "n8nio/n8n:1.70.0", "environment": ["DB_TYPE=${DB_TYPE}"]}):
            with self.subTest(service):
                self.assertEqual(self.judge(app=service), "recovers")
                self.assertEqual(self.conditions, {"folder-without-data"})
                self.assertEqual(self.rules["data-folder-not-mounted"], "info")

    def test_what_keeps_nothing_in_its_folder(self):
        for service in ({"image": "redis:7"}, {"image": "rabbitmq:4", "hostname": "mq"}, {"image": "hazelcast:5"},
                        {"image": "registry:2", "environment": ["REGISTRY_STORAGE_S3_BUCKET=images"]},
                        {"image": "consul:1.15", "command": "agent"},
                        {"image": "elasticsearch:8.15.0", "command": "elasticsearch -Enode.roles=ingest"},
                        {"image": "elasticsearch:8.15.0", "environment": ["node.roles=ingest"]}):
            with self.subTest(service):
                self.assertEqual(self.judge(app=service), "recovers")
                self.assertNotIn("data-folder-not-mounted", self.rules)


class BeforeAnyLoss(WithStack):
    JOB = {"image": SHOP, "command": "cp -r /dist/. /out", "restart": "no", "volumes": ["site:/out"]}
    WEB = {"image": "nginx:1.27", "ports": ["80:80"], "volumes": ["site:/usr/share/nginx/html:ro"]}

    def test_a_job_fills_a_volume(self):
        self.assertEqual(self.judge(init=self.JOB, web=self.WEB), "unknown")
        self.assertIn("web MAY NOT WORK EVEN BEFORE A LOSS: init and web pass files", self.text)
        self.assertEqual((self.application["before_loss"], self.rules["volume-users-apart"]), ("unknown", "warning"))
        self.judge(init={**self.JOB, "deploy": on("a")}, web={**self.WEB, "deploy": on("b")})
        self.assertEqual((self.application["before_loss"], self.rules["volume-users-apart"]), ("stops", "error"))
        self.judge(init={**self.JOB, "deploy": on("a")}, web={**self.WEB, "deploy": on("a")})
        self.assertEqual(self.application["before_loss"], "works")
        self.assertEqual(self.judge(init={**self.JOB, "deploy": {"mode": "global-job"}}, web=self.WEB), "recovers")

    def test_a_writer_must_be_on_each_node_of_its_reader(self):
        def before_loss(**services):
            self.judge(**services)
            return self.application["before_loss"]

        self.assertEqual(before_loss(init={**self.JOB, "deploy": {"mode": "global-job", **on("a")}}, web=self.WEB),
                         "unknown")
        writing = {**self.WEB, "volumes": ["site:/usr/share/nginx/html"]}
        self.assertEqual(before_loss(init=self.JOB, web={**writing, "deploy": {"mode": "global"}}), "unknown")
        self.assertEqual(before_loss(init={**self.JOB, "deploy": on("a")}, web={**writing, "deploy": on("b")}), "stops")
        pairs = {f"{name}-{zone}": {**service, "ports": [], "deploy": on(zone)}
                 for zone in "ab" for name, service in (("init", self.JOB), ("web", self.WEB))}
        self.assertEqual(before_loss(**pairs), "works")
        self.judge(app={"image": SHOP, "volumes": ["files:/srv"], "deploy": on("a")},
                   backup={"image": "restic/restic", "volumes": ["files:/in:ro"], "deploy": {"mode": "global"}})
        self.assertNotIn("volume-users-apart", self.rules)

    def test_what_does_not_bring_the_files_to_a_reader(self):
        backup = {"image": "offen/docker-volume-backup:v2", "volumes": ["site:/in"], "deploy": {"mode": "global"}}
        for services in ({"backup": backup}, {"init": {**self.JOB, "volumes": ["site:/tmp"]}},
                         {"web": {**self.WEB, "deploy": {"labels": ["swarmplan.data=disposable"]}}},
                         {"web": {**self.WEB, "volumes": ["sock:/run/php"], "deploy": {"mode": "global"}},
                          "php": {"image": SHOP, "volumes": ["sock:/run/php"]}}):
            with self.subTest(services):
                self.judge(**{"init": self.JOB, "web": self.WEB, **services})
                self.assertEqual(self.rules["volume-users-apart"], "warning")

    def test_the_values_of_variables_decide_whether_files_are_passed(self):
        web = {"image": SHOP, "volumes": ["files:/app/uploads"]}
        self.judge({"volumes": {"files": {"driver": "${DRIVER:-local}"}}},
                   web=web, worker={**web, "deploy": {"replicas": "${COUNT:-1}"}})
        write("cluster.toml", SPEC.replace("[fra]", 'env_file = ".env"\nvariables = "deploy"\n[fra]'))
        for line, is_passed in ("COUNT=2", True), ("COUNT=0", False), ("DRIVER=glusterfs", False):
            write(".env", line + "\n")
            self.assertEqual("BEFORE A LOSS" in one_line(swarmplan("report").stdout), is_passed)

    def test_a_folder_may_be_shared(self):
        self.judge(init={**self.JOB, "volumes": ["/srv/site:/out"]}, web={**self.WEB, "volumes": ["/srv/site:/www:ro"]})
        self.assertIn("volume-users-apart", self.conditions)
        self.assertEqual(self.rules["volume-users-apart"], "info")

    def test_two_writers_get_one_pin(self):
        web = {"image": SHOP, "ports": ["80:3000"], "volumes": ["files:/app/uploads"]}
        self.judge(web=web, worker={**web, "ports": []})
        self.assertIn("web and worker MAY NOT WORK EVEN BEFORE A LOSS", self.text)
        self.assertEqual(self.text.count("pin them to one node") + self.text.count("same node"), 1)
        swarmplan("report", "--fix")
        self.assertNotIn("BEFORE A LOSS", one_line(swarmplan("report").stdout))

    def test_logs_and_caches_are_not_passed(self):
        for mount in "files:/var/log/shop", "cache:/app/files", "files:/root/.cache/models", "files:/tmp":
            self.judge(web={"image": SHOP, "volumes": [mount]}, worker={"image": SHOP, "volumes": [mount + ":ro"]})
            self.assertNotIn("volume-users-apart", self.rules)

    def test_a_dropped_port(self):
        private = {"image": "gitea/gitea:1.22", "ports": ["127.0.0.1:3000:3000"], "volumes": ["/mnt/nfs/git:/data"]}
        self.assertEqual(self.judge(git=private), "stops")
        self.assertIn("git CANNOT BE REACHED", self.text)
        self.assertEqual(self.judge(git=private, tunnel={"image": "cloudflare/cloudflared"}), "recovers")
        self.assertEqual(self.judge(git=private, tunnel={"image": "tailscale/tailscale"}), "recovers")
        front = {"image": "nginx:1.27", "ports": private["ports"]}
        self.assertEqual(self.judge(git={**private, "ports": []}, front=front), "stops")
        edge = {"networks": {"edge": {"external": True}}}
        self.assertEqual(self.judge(edge, git={**private, "networks": ["edge"]}), "recovers")
        self.assertEqual(self.judge(web={"image": SHOP, "ports": private["ports"]}), "recovers")
        self.assertIn("external network, and - no client needs the loopback port of web", self.text)

    def test_a_proxy_must_reach_docker(self):
        proxy = {"image": "traefik:v3.6", "ports": ["80:80"], "command": ["--providers.swarm=true"]}
        self.assertEqual(self.judge(proxy=proxy), "stops")
        self.assertEqual(self.rules["proxy-without-docker"], "error")
        self.judge(proxy={**proxy, "command": ["--providers.swarm.endpoint=tcp://127.0.0.1:2375"]})
        self.assertIn("loopback-address", self.conditions)
        on_worker = {"image": "tecnativa/docker-socket-proxy", "environment": ["SERVICES=1"], "volumes": [SOCKET]}
        asking = {**proxy, "command": ["--providers.swarm.endpoint=tcp://docker:2375"]}
        self.assertEqual(self.judge(docker=on_worker, proxy=asking), "stops")
        self.assertEqual(self.judge(docker=on_worker), "recovers")
        self.assertIn("swarm-asked-on-worker", self.conditions)
        self.judge(proxy={**proxy, "volumes": ["/var/run/docker.sock:/tmp/docker.sock"]})
        self.assertEqual(self.rules["proxy-without-docker"], "error")
        for unseen in {"image": "registry.example/acme/traefik:v3.6"}, {"command": ["--providers.swarm", "${MORE}"]}:
            self.assertEqual(self.judge(proxy={**proxy, **unseen}), "recovers")
            self.assertIn("proxy-without-docker", self.conditions)
        self.judge(proxy={**proxy, "volumes": [SOCKET]})
        self.assertNotIn("proxy-without-docker", self.rules)

    def test_a_database_at_localhost(self):
        self.assertEqual(self.judge(web={"image": SHOP, "environment": ["DB_HOST=localhost"]}), "recovers")
        self.assertEqual((self.conditions, self.rules["loopback-address"]), ({"loopback-address"}, "info"))
        self.judge(web={"image": SHOP, "environment": ["API_URL=http://localhost:8000"]},
                   api={"image": "example/api:1"})
        self.assertEqual(self.conditions, {"loopback-address"})
        for variable in "KAFKA_BROKERS=localhost:9092", "ConnectionStrings__Shop=Host=localhost;Database=shop":
            self.judge(web={"image": SHOP, "environment": [variable]})
            self.assertEqual(self.conditions, {"loopback-address"})
        self.judge(web={"image": SHOP, "environment": ["PUBLIC_URL=http://localhost:3000"]})
        self.assertEqual(self.conditions, set())


class GlobalServices(WithStack):
    AGENT = {"image": "example/shipper:1", "volumes": ["state:/state"], "deploy": {"mode": "global"}}

    def test_the_state_of_an_agent_dies_with_its_node(self):
        self.assertEqual(self.judge(shipper=self.AGENT), "works")
        self.assertIn("shipper needs the data on a node only while that node lives", self.text)
        self.assertEqual(self.judge(shipper={**self.AGENT, "ports": ["80:80"]}), "stops")
        self.assertEqual(self.judge(shipper=self.AGENT, web={"image": SHOP, "depends_on": ["shipper"]}), "stops")
        self.assertEqual(self.judge(php={**self.AGENT, "volumes": ["files:/var/www/uploads"]}), "stops")

    def test_a_global_service_without_a_node(self):
        spare = {"image": SHOP,
                 "deploy": {"mode": "global", "placement": {"constraints": ["node.labels.spare == true"]}}}
        self.assertEqual(self.judge(web={"image": SHOP}, spare=spare), "recovers")
        self.assertEqual((self.conditions, self.rules["label-missing"]), ({"global-without-node"}, "warning"))
        self.assertEqual(self.judge(spare=spare), "stops")
        self.assertEqual(self.judge(web={"image": SHOP, "depends_on": ["spare"]}, spare=spare), "stops")
        self.assertEqual(self.rules["label-missing"], "error")
        self.assertEqual(self.judge(web={"image": SHOP}, spare={**spare, "ports": ["80:80"]}), "stops")
        self.assertNotIn("pending", one_line(swarmplan("lint", codes=(1,)).stdout))


class Fixes(WithStack):
    def test_a_task_with_local_data_is_replaced_only_with_a_pin(self):
        web = {"image": SHOP, "ports": ["80:3000"], "volumes": ["files:/app/uploads"]}
        grafana = {"image": "grafana/grafana:11.4.0", "ports": ["3000:3000"], "volumes": ["boards:/var/lib/grafana"]}
        for pin, condition in ({}, "on-failure"), (on("a"), "any"):
            self.judge(web=web, grafana={**grafana, "deploy": {"restart_policy": {"condition": "on-failure"}, **pin}})
            swarmplan("report", "--fix", "--allow", "restart:grafana")
            deploy = yaml.safe_load(read("compose.yml"))["services"]["grafana"]["deploy"]
            self.assertEqual(deploy.get("restart_policy", {}).get("condition", "any"), condition)

    def test_files_in_a_container_are_deleted_only_on_request(self):
        blog = {"image": "wordpress:6", "ports": ["80:80"], "deploy": {"restart_policy": {"condition": "on-failure"}}}
        self.judge(blog=blog, other={"image": SHOP, "volumes": ["files:/srv"]})
        self.assertIn("deletes the files in their containers", one_line(swarmplan("report", "--fix").stdout))
        self.assertIn("on-failure", read("compose.yml"))
        self.assertIn("First save any data", one_line(swarmplan("report", "--fix", "--allow", "restart:blog").stdout))
        self.assertNotIn("on-failure", read("compose.yml"))

    def test_the_pin_wins_over_only(self):
        self.judge(db={"image": "postgres:16", "environment": {"POSTGRES_PASSWORD": "${PASSWORD}"},
                       "volumes": ["pgdata:/var/lib/postgresql/data"]})
        swarmplan("report", "--fix", "--only", "db", "--allow", "pin:db")
        self.assertIn("postgres:16", read("compose.yml"))
        self.assertIn("db-data", read("cluster.toml"))


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]])
