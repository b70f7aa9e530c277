"""The fixture of changes.py, rollouts.py and guards.py: a project and a mock Swarm with the same three managers."""
import yaml

from deploy_runs import InProject, MockSwarm, Node, deploy, write

ZONES = {"n1": "a", "n2": "b", "n3": "a"}
SWARM_ID = "s" * 25
WEB = {"image": "web:${TAG:-1}", "environment": ["MODE=${MODE:-a}"], "deploy": {"replicas": 2}}
ROWS = "/var/lib/postgresql/data"
# The mock acts before it answers, so only a wait that cannot end times out. New tasks are watched for as long.
TIMEOUT = "--timeout", "1"
PLAIN = "-d", "-c", "shop.yml", "shop"  # This deploy does not wait.


def database(*constraints, image="postgres:17", **keys):
    return {"image": image, "environment": ["POSTGRES_PASSWORD=x"], "volumes": [f"data:{ROWS}"],
            "deploy": {"placement": {"constraints": list(constraints)}}, **keys}


def write_stack(file, sections=None, **services):
    write(file, yaml.safe_dump({"version": "3.9", "services": services, "volumes": {"data": {}}, **(sections or {})}))


def write_spec(text, swarm_id=SWARM_ID):
    lines = [f'cluster.swarm_id = "{swarm_id}"' if swarm_id else ""]
    for zone in "ab":
        hosts = [f'{{ hostname = "{host}", role = "manager" }}' for host in ZONES if ZONES[host] == zone]
        lines.append(f"fra.{zone}.nodes = [{', '.join(hosts)}]")
    write("cluster.toml", "\n".join([*lines, text, ""]))


class OnSwarm(InProject):
    kind = "compose"  # The spec names the stack shop with this key.
    network = "10.0.0"

    def setUp(self):
        super().setUp()
        nodes = [Node(host, {"region": "fra", "zone": f"fra.{ZONES[host]}", "role": "manager"}, network=self.network)
                 for host in ZONES]
        self.swarm = self.enterContext(MockSwarm(nodes, SWARM_ID))

    def shop(self, spec="", sections=None, **services):
        write_stack("shop.yml", sections, **services)
        write_spec(f'stacks.shop.{self.kind} = "shop.yml"\n{spec}')

    def deploy(self, code, /, *options, says=".", script=None, input="", **shell):
        """Sets `sent` and `replaced` to names of services. Checks that the output has no password, which ends with
        -secret in these tests."""
        before = self.swarm.running()
        done = deploy(*TIMEOUT, *options, shell=shell, swarm=self.swarm, script=script, input=input)
        self.assertEqual(done.code, code, done.output)
        self.assertRegex(done.output, says)
        self.assertNotIn("-secret", done.output)
        after = self.swarm.running()
        self.replaced = {name for name in before if name in after and set(before[name]) - set(after[name])}
        self.sent = {each.name for each in done.writes if each.kind == "service"}
        if code in (2, 3) or {"--check", "--dry-run", "--wait"} & set(options):
            self.assertEqual(done.writes, [])
        return done

    def refuses(self, words, *options, **keys):
        done = self.deploy(1, *options, says=f"(?s)nothing was changed.*{words}", **keys)
        self.assertEqual(done.writes, [])
        return done

    def is_unchanged(self, *options, **keys):
        done = self.deploy(0, *options, says=r"shop\n    \d+ services? (is|are) unchanged.\n", **keys)
        self.assertEqual(done.writes, [])
        return done

    def images(self, service="shop_web"):
        return sorted(task.image.partition("@")[0] for task in self.swarm.running()[service])
