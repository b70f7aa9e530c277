"""drift_cases.py SWARMPLAN: shows that `drift` finds what `deploy --check` lists, in a Swarm and in its snapshot."""
import copy
import json

from deploy_runs import SWARMPLAN, main, run, write
from on_swarm import OnSwarm, write_spec, write_stack

WEB = {
    "image": "web:1", "entrypoint": ["sh", "-c"], "command": ["echo $$HOME"], "environment": {"PRICE": "5$$"},
    "volumes": [{"type": "tmpfs", "target": "/scratch", "tmpfs": {"size": 1000000}}, "/etc/app:/etc/app:ro"],
    "healthcheck": {"test": "true", "interval": "90s"}, "hostname": "web", "user": "1:2", "working_dir": "/w",
    "stop_signal": "SIGINT", "stop_grace_period": "1m", "init": True, "cap_add": ["NET_ADMIN"], "dns": ["1.1.1.1"],
    "extra_hosts": ["db:10.0.0.1"], "sysctls": {"net.core.somaxconn": "1024"}, "labels": {"kind": "a"},
    "ulimits": {"nofile": {"soft": 1000, "hard": 2000}}, "networks": {"default": {"aliases": ["www"]}},
    "logging": {"driver": "json-file", "options": {"max-size": "1m"}}, "ports": ["8080:80"],
    "deploy": {"replicas": 2, "labels": {"tier": "front"}, "update_config": {"parallelism": 2},
               "restart_policy": {"max_attempts": 3}, "placement": {"preferences": [{"spread": "node.labels.zone"}]},
               "resources": {"limits": {"cpus": "1.5"}, "reservations": {"memory": "8M"}}}}

# What drift names, the key that changes, and its new value.
CHANGES = [
    ("image", "image", "web:2"), ("entrypoint", "entrypoint", ["bash"]), ("command", "command", ["true"]),
    ("environment NEW", "environment.NEW", "1"), ("health check", "healthcheck.interval", "5s"),
    ("mount /scratch", "volumes", [{"type": "tmpfs", "target": "/scratch"}, "/etc/app:/etc/app:ro"]),
    ("hostname", "hostname", "other"), ("user", "user", "3"), ("working_dir", "working_dir", "/x"),
    ("stop_signal", "stop_signal", "SIGHUP"), ("stop_grace_period", "stop_grace_period", "2s"), ("init", "init", False),
    ("read_only", "read_only", True), ("cap_add", "cap_add", []), ("dns", "dns", ["9.9.9.9"]),
    ("extra_hosts", "extra_hosts", []), ("sysctls", "sysctls", {}), ("container label kind", "labels.kind", "b"),
    ("ulimits", "ulimits.nofile.hard", 3000), ("network shop_default", "networks.default.aliases", ["other"]),
    ("logging", "logging.driver", "local"), ("ports", "ports", ["8081:80"]), ("replicas", "deploy.replicas", 3),
    ("label tier", "deploy.labels.tier", "back"), ("update policy", "deploy.update_config.parallelism", 1),
    ("restart policy", "deploy.restart_policy.max_attempts", 4), ("spread", "deploy.placement.preferences", []),
    ("constraints", "deploy.placement.constraints", ["node.role == manager"]),
    ("limits", "deploy.resources.limits.cpus", "1"), ("reservations", "deploy.resources.reservations.memory", "9M")]


def changed(path, value):
    service = parent = copy.deepcopy(WEB)
    *parents, key = path.split(".")
    for name in parents:
        parent = parent[name]
    parent[key] = value
    return service


class Drift(OnSwarm):
    kind = "files"

    def output(self, *words, code=0, **shell):
        done = run([SWARMPLAN, *words], {**self.swarm.environment, **shell})
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout

    def drift(self, *source, code, **shell):
        return json.loads(self.output("drift", "cluster.toml", *source, "--format", "json", code=code, **shell))

    def test_each_setting_is_found_alone_and_as_a_deploy_finds_it(self):
        self.shop(**{f"s{number}": {**WEB, "ports": []} for number in range(len(CHANGES))})
        self.deploy(0)
        write("swarm.json", self.output("snapshot"))
        for source in "--live", "swarm.json":
            self.assertEqual(self.drift(source, code=0)["differences"], [])
        self.shop(**{f"s{number}": {**changed(path, value), **({} if path == "ports" else {"ports": []})}
                     for number, (_, path, value) in enumerate(CHANGES)})
        listed = json.loads(self.deploy(0, "--check", "--format", "json").stdout)["services"]
        for source in "--live", "swarm.json":
            found = self.drift(source, code=1)["differences"]
            self.assertEqual(sorted((each["service"], each["what"]) for each in found),
                             sorted((f"shop_s{number}", change[0]) for number, change in enumerate(CHANGES)))
            self.assertEqual({each["service"]: [each["setting"]] for each in found},
                             {each["name"]: each["settings"] for each in listed})

    def test_a_value_is_compared_in_the_swarm_and_named_as_not_compared_in_a_snapshot(self):
        self.shop(web={"image": "web:${TAG}", "environment": {"DB_HOST": "${DB_HOST}"}})
        self.deploy(0, TAG="1", DB_HOST="first-secret")
        write("swarm.json", self.output("snapshot"))
        found = self.drift("--live", code=1, TAG="1", DB_HOST="second-secret")
        self.assertEqual([each["what"] for each in found["differences"]], ["environment DB_HOST"])
        self.assertNotIn("-secret", str(found))
        self.assertIn("environment DB_HOST of shop_web",
                      str(self.drift("swarm.json", code=0, TAG="1", DB_HOST="second-secret")["not_compared"]))
        self.assertIn("not set: image of shop_web, environment DB_HOST of shop_web",
                      str(self.drift("--live", code=0)["not_compared"]))

    def test_services_that_cannot_be_compared_are_no_success(self):
        self.shop(web={"image": "web:1", "deploy": {"replicas": "${COUNT}"}})
        self.deploy(0, COUNT="1")
        write("swarm.json", self.output("snapshot"))
        self.assertIn("COUNT", str(self.drift("--live", code=2)["not_compared"]))
        self.swarm.change_node("n2", availability="drain")
        write("swarm.json", self.output("snapshot"))
        found = self.drift("swarm.json", code=3, PATH="/nonexistent", COUNT="1")
        self.assertEqual([each["kind"] for each in found["differences"]], ["availability"])
        self.assertIn("Docker client", str(found["not_compared"]))

    def test_a_stack_that_is_written_back_does_not_differ(self):
        self.shop(web=WEB)
        self.deploy(0)
        write("shop.yml", self.output("stack", "--from-live", "shop"))
        self.is_unchanged()

    def test_a_config_with_other_content_is_a_difference(self):
        write("site.conf", "one")
        write_stack("shop.yml", {"configs": {"site": {"file": "site.conf"}}},
                    web={"image": "web:1", "configs": ["site"]})
        write_spec('stacks.shop.files = "shop.yml"')
        self.deploy(0)
        write("site.conf", "two")
        self.assertEqual([each["what"] for each in self.drift("--live", code=1)["differences"]], ["config shop_site"])


main()
