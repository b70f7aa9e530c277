"""stops.py SWARMPLAN: checks that `swarmplan deploy` judges the findings that stop a stack on the running nodes, with
and without a spec, and refuses only a harm that the running service does not have. The Swarm is a mock."""
from deploy_runs import main, read, write
from on_swarm import PLAIN, ROWS, WEB, OnSwarm, database

PIN = "node.hostname == n1"
CACHE = {"image": "redis:7"}


def allow(rule, above):
    write("shop.yml", "".join(f"# swarmplan: allow {rule} because we accept it\n" * (above in line) + line
                              for line in read("shop.yml").splitlines(keepends=True)))


def with_deploy(service, **keys):
    return {**service, "deploy": {**service.get("deploy", {}), **keys}}


class Converted(OnSwarm):
    options = ()

    def passes(self, **shell):
        return self.deploy(0, *self.options, **shell)

    def stops(self, words, **shell):
        return self.refuses(words, *self.options, **shell)

    def runs_already(self, **services):
        self.swarm.deploy("shop", services, volumes={"data": {}})

    def test_a_database_without_a_mount(self):
        unmounted = database(PIN, volumes=[])
        self.shop(db=unmounted)
        self.stops(f"{ROWS}.*allow data-folder-not-mounted")
        allow("data-folder-not-mounted", "  db:")
        self.passes()
        self.shop(db=unmounted, web=WEB)
        self.passes()
        self.assertEqual(self.sent, {"shop_web"})

    def test_the_nodes_of_the_swarm_decide_whether_a_database_is_pinned(self):
        self.shop(db=database("node.labels.zone == fra.a"))
        self.stops("may run on n1 or n3")
        allow("volume-left-behind", ROWS)
        self.deploy(0, "--check", *self.options)
        self.shop(db=database("node.labels.zone == fra.b"))
        self.passes()

    def test_a_pin_is_not_removed_although_no_task_restarts(self):
        self.shop(db=database(PIN))
        self.passes()
        self.shop(db=database())
        self.stops("several nodes")

    def test_an_unpinned_database_does_not_stop_other_changes(self):
        self.runs_already(db=database())
        self.shop(db=database(), web=WEB)
        self.passes()

    def test_a_database_on_each_node(self):
        self.shop(db=with_deploy(database(), mode="global"))
        self.stops("separate database")
        self.shop(db=with_deploy(database(PIN), mode="global"))
        self.passes()

    def test_two_writers(self):
        self.shop(db=with_deploy(database(PIN), replicas=2))
        self.stops("2 times")
        twice = with_deploy(database(PIN), update_config={"order": "start-first"})
        self.shop(db=twice)
        self.stops("stop-first")
        allow("database-run-twice", "start-first")
        self.passes()
        self.shop(db=twice, web=WEB)
        self.passes()
        self.shop(db={**twice, "user": "70"}, web=WEB)
        self.stops("stop-first")

    def test_local_data_of_any_image_needs_a_pin(self):
        for image, folder in ("wordpress:6", "/var/www/html"), ("redis:7", "/data"), ("own:1", "/uploads"):
            with self.subTest(image):
                app = {"image": image, "volumes": [f"data:{folder}"]}
                self.shop(app=app)
                self.stops("may run on")
                self.shop(app=with_deploy(app, labels=["swarmplan.data=disposable"]))
                self.deploy(0, "--check", *self.options)

    def test_a_writer_in_another_stack(self):
        named = {"data": {"name": "shared_data"}}
        self.swarm.deploy("production", {"db": database(PIN)}, volumes=named)
        self.shop(sections={"volumes": named}, db=database(PIN))
        self.stops("both write to the volume shared_data")
        self.swarm.deploy("shop", {"db": with_deploy(database(PIN), replicas=0)}, volumes=named)
        self.stops("shop_db and production_db would both write to the volume shared_data")

    def test_a_port_with_an_address(self):
        self.shop(cache={**CACHE, "ports": ["${BIND}:6379:6379"]})
        self.stops(r"10\.0\.0\.1.*0\.0\.0\.0:6379:6379", BIND="10.0.0.1")
        self.passes(BIND="0.0.0.0")
        self.shop(cache={**CACHE, "ports": ["10.0.0.1:6379:6379", "8080:80"]})
        self.passes()
        self.shop(cache={**CACHE, "ports": ["10.0.0.1:6379:6379", "10.0.0.1:9121:9121"]})
        self.assertNotIn("0.0.0.0:6379", self.stops("9121").output)


class AsWritten(Converted):
    kind = "files"


class WithoutSpec(Converted):
    options = PLAIN


class PublicNodes(OnSwarm):
    network = "198.51.100"

    def test_services_do_not_begin_to_talk_in_plain_text(self):
        for options in (), PLAIN:
            with self.subTest(options):
                self.shop(web=WEB, cache=CACHE)
                self.refuses("shop_default is not encrypted", *options)
                allow("overlay-unencrypted", "services:")
                self.deploy(0, "--check", *options)
                encrypted = {"networks": {"default": {"driver_opts": {"encrypted": ""}}}}
                self.shop(sections=encrypted, web=WEB, cache=CACHE)
                self.deploy(0, "--check", *options)
                on_one_node = {"placement": {"constraints": [PIN]}}
                self.shop(web=with_deploy(WEB, **on_one_node), cache=with_deploy(CACHE, **on_one_node))
                self.deploy(0, "--check", *options)
                self.shop(web=WEB)
                self.deploy(0, "--check", *options)

    def test_a_data_port(self):
        for options in (), PLAIN:
            with self.subTest(options):
                self.shop(cache={**CACHE, "ports": ["6379:6379"]})
                self.refuses("Redis serves its data", *options)
                self.shop(cache={**CACHE, "ports": ["0.0.0.0:6379:6379"]})
                self.deploy(0, "--check", *options)

    def test_services_that_talk_already_can_be_changed(self):
        self.shop(web=WEB, cache=CACHE)
        allow("overlay-unencrypted", "services:")
        self.deploy(0)
        self.shop(web=WEB, cache=CACHE)
        self.deploy(0, TAG="2")
        self.assertEqual(self.sent, {"shop_web"})
        self.shop(web=WEB, cache=CACHE, mailer={"image": "mailer:1"})
        self.refuses("move the services to a new network", TAG="2")


if __name__ == "__main__":
    main()
