"""quiet_init.py SWARMPLAN [PROJECT ...]: checks that `lint` does not object to what `init` writes.

`init` must cause no error that the files alone did not have, each mount that it writes must be a path, and a service
to which it gives a volume must lack no other. Without a PROJECT, the inputs are all products of the catalogue and
small stacks with constraints. A PROJECT is a folder with stack files. It is copied without its spec, and the figures
for all projects are printed.
"""
import collections
import contextlib
import json
import pathlib
import re
import shutil
import sys
import tempfile
import tomllib
import unittest

import yaml
from fix_cases import InOwnFolder, read, write
from fix_runs import swarmplan

CATALOGUE = pathlib.Path(__file__).resolve().parents[3] / "planner/base/catalogue/products"
MOUNT = re.compile(r"[\w.-]+:(/[\w.-]+)+")
# These products have no data folder, and do not start, until their command names one.
COMMANDS = {"minio/minio": "server /data", "typesense/typesense": "--data-dir /data"}
LOST = "application-lost-with-domain"


def lint(*options):
    return json.loads(swarmplan("lint", ".", "--format", "json", *options, codes=(0, 1, 2)).stdout)["findings"]


def spec():
    return tomllib.loads(read("cluster.toml"))


def written_mounts():
    return {name: table["volumes"] for name, table in spec().get("services", {}).items() if "volumes" in table}


def objections_to_init():
    """Runs `init` in the working folder. Returns what is wrong with its spec, and all findings."""
    had = {each["rule"] for each in lint() if each["severity"] == "error"}
    swarmplan("init")
    found, mounts = lint(), written_mounts()
    wrong = [each for each in found if (each["severity"] == "error" and each["rule"] not in had) or
             (each["rule"] == "data-folder-not-mounted" and each["place"] in mounts)]
    return ([f"{each['rule']}: {each['message']}" for each in wrong] +
            [f"not a path: {each}" for each in sum(mounts.values(), []) if not MOUNT.fullmatch(each)]), found


@contextlib.contextmanager
def project(services, converted=True):
    """Only Compose accepts the key `name`, so `init` converts a file that has it."""
    volumes = {mount.split(":")[0] for each in services.values() for mount in each.get("volumes", [])}
    content = {"services": services, "volumes": {name: None for name in volumes if name.isalnum()}}
    content |= {"name": "shop"} if converted else {}
    with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
        write("compose.yaml" if converted else "stack.yml", yaml.safe_dump(content))
        yield


def services_of_catalogue():
    """Yields a service for each row of data folders, without volumes and with anonymous ones."""
    for path in sorted(CATALOGUE.glob("*.toml")):
        for product in tomllib.loads(path.read_text(encoding="utf-8")).values():
            for row in product.get("layouts", []):
                name = row.get("images", product["images"])[0].rstrip("*")
                owners = [] if "/" in name else row.get("owners", product.get("makers", []))[:1]
                tag = row.get("since") or (row["until"] - 1 if "until" in row else "latest")
                variant = row.get("variant", "")
                image = "/".join([*owners, name]) + f":{tag}" + (f"-{variant}" if variant[:1].isalpha() else "")
                service = {"image": image, "command": [variant]} if variant.startswith("-") else {"image": image}
                if command := COMMANDS.get(image.partition(":")[0]):
                    service["command"] = command
                yield service
                if "also" in row:
                    yield service | {"volumes": [row["folder"], row["also"]]}


def web(*constraints, replicas=2, spread=None, most=None, **deploy):
    placement = {"constraints": list(constraints), "preferences": [{"spread": spread}] if spread else []}
    placement |= {"max_replicas_per_node": most} if most else {}
    return {"image": "acme/web:1", "deploy": {"replicas": replicas, "placement": placement, **deploy}}


def database(*constraints, volume="db:/var/lib/postgresql/data"):
    return web(*constraints, replicas=1) | {"image": "postgres:17", "environment": {"POSTGRES_PASSWORD": "${P}"},
                                            "volumes": [volume]}


GPU = {"reservations": {"generic_resources": [{"discrete_resource_spec": {"kind": "gpu", "value": 2}}]}}
PROXY = {"image": "traefik:v3.6.1", "command": ["--providers.swarm"], "ports": ["80:80"],
         "volumes": ["/var/run/docker.sock:/var/run/docker.sock:ro"]}
PLACED = {
    "role": {"web": web("node.role == manager")},
    "label": {"web": web("node.labels.tier == front"), "db": database("node.labels.db == true")},
    "label of swarmplan": {"web": web("node.labels.role == apps"), "api": web("node.labels.zone == west")},
    "host name": {"db": database("node.hostname == db-1")},
    "platform": {"web": web("node.platform.arch == aarch64"), "iis": web("node.platform.os == windows")},
    "spread": {"web": web(replicas=3, spread="node.labels.cabinet")},
    "spread among labelled nodes": {"web": web("node.labels.tier == front", spread="node.labels.site")},
    "spread over racks": {"web": web(spread="node.labels.rack")},
    "one on each node": {"web": web(replicas=8, most=1)},
    "start first": {"web": web("node.role == manager", replicas=3, most=1, update_config={"order": "start-first"})},
    "reservation": {"web": web(resources={"reservations": {"cpus": "16", "memory": "64G"}})},
    "generic resource": {"web": web(resources=GPU)},
    "proxy on a labelled node": {"proxy": web("node.labels.edge == true", replicas=1) | PROXY},
}
ONE_LABELLED_NODE = """\
    [cluster]
    place_labels = false
    [main.a]
    nodes = [{ hostname = "m", role = "manager" }, { hostname = "w", role = "worker" },
             { hostname = "d", role = "worker", labels = { db = "true", disk = "ssd", zone = "west" } }]
    [stacks.shop]
    files = "stack.yml"
    """


class Catalogue(unittest.TestCase):
    def test_each_product_gets_paths_and_all_its_volumes(self):
        counts = collections.Counter()
        for service in services_of_catalogue():
            with self.subTest(service), project({"app": service}):
                self.assertEqual(objections_to_init()[0], [])
                counts[len(written_mounts().get("app", []))] += 1
        print(f"services by their number of new volumes: {dict(counts)}")
        self.assertGreaterEqual(counts[1], 40)
        self.assertGreaterEqual(counts[2], 4)

    def test_an_unknown_folder_is_left_to_the_user(self):
        for image in COMMANDS:
            with self.subTest(image), project({"app": {"image": image}}):
                self.assertRegex(swarmplan("init").stderr, rb"Decide this first.*\n.*app runs .* without a named vol")
                self.assertEqual(written_mounts(), {})
                self.assertIn(b"[data-folder-not-mounted]", swarmplan("plan", codes=(1,)).stderr)

    def test_two_folders_get_two_volumes(self):
        with project({"proxy": {"image": "jc21/nginx-proxy-manager:2"}}):
            swarmplan("init")
            self.assertEqual(written_mounts(), {"proxy": ["proxy-data:/data", "proxy-data-2:/etc/letsencrypt"]})


class ExampleNodes(InOwnFolder):
    def test_they_suit_the_services(self):
        for converted in False, True:
            for name, services in PLACED.items():
                with self.subTest(name, converted=converted), project(services, converted):
                    wrong, found = objections_to_init()
                    self.assertEqual("compose" in spec()["stack"], converted)
                    self.assertEqual(wrong, [])
                    self.assertNotIn("spread-single-value", [each["rule"] for each in found])

    def test_they_have_the_value_of_a_variable(self):
        write(".env", "TIER=front\n")
        write("stack.yml", yaml.safe_dump({"services": {"web": web("node.labels.tier == ${TIER}")}}))
        write("deploy.sh", ". .env\ndocker stack deploy -c stack.yml shop\n")
        self.assertEqual(objections_to_init()[0], [])
        self.assertIn({"tier": "front"}, [node.get("labels") for node in spec()["main"]["a"]["nodes"]])

    def test_the_three_zones_stay_if_they_suit(self):
        with project({"web": web(spread="node.labels.zone"), "db": database()}):
            self.assertIn(b"The three zones are examples", swarmplan("init").stderr)
            self.assertEqual(list(spec()["fra"]), ["a", "b", "c"])


class Pins(unittest.TestCase):
    def severities(self, rule=LOST):
        return {each["place"].split("_")[-1]: each["severity"] for each in lint() if each["rule"] == rule}

    def test_a_pin_is_a_hint_until_a_goal_is_stated(self):
        with project({"db": database()}):
            swarmplan("init")
            self.assertEqual(self.severities(), {"db": "info"})
            self.assertEqual([each["rule"] for each in lint("--select", LOST)], [LOST])
            swarmplan("lint", ".", "--fail-on", "warning")
            swarmplan("lint", ".", "--fail-on", "info", codes=(1,))
            self.assertIn(b"LOSING placeholder-1 STOPS THE APPLICATION. db is pinned", swarmplan("report").stdout)
            write("cluster.toml", read("cluster.toml").replace("# application =", "application ="))
            self.assertEqual(list(self.severities("application-goal-missed").values()), ["error"])

    def test_a_pin_in_a_stack_file_is_a_hint_too(self):
        with project({"db": database("node.labels.db == true", volume="/srv/db:/var/lib/postgresql/data")}, False):
            swarmplan("init")
            self.assertEqual(self.severities("stack-unplaceable"), {"db": "info"})
            self.assertEqual(self.severities(), {})
            write("cluster.toml", read("cluster.toml").replace("# survive =", "application ="))
            self.assertEqual(self.severities("stack-unplaceable"), {"db": "warning"})

    def test_other_stops_are_no_hints(self):
        cases = {"deliberate": database("node.labels.db == true"),
                 "deliberate, without data": web("node.labels.db == true", replicas=1),
                 "replicated": web("node.labels.db == true"),
                 "held to a zone": web("node.labels.zone == west", replicas=1),
                 "needs hardware": web("node.labels.disk == ssd", replicas=1),
                 "not pinned": database(),
                 "restarts empty": database("node.labels.db == true", volume="dumps:/backup"),
                 "without a node": web("node.hostname == ${HOST:-absent}", replicas=1)}
        severities = {"deliberate": "info", "deliberate, without data": "info", "not pinned": "error"}
        for name, service in cases.items():
            with self.subTest(name), project({"app": service}, False):
                write("cluster.toml", ONE_LABELLED_NODE)
                stops = {LOST, "stack-unplaceable", "volume-left-behind"}
                found = {each["severity"] for each in lint() if each["rule"] in stops}
                self.assertEqual(found, {severities.get(name, "warning")})


def check_projects(folders):
    failed, warnings = 0, collections.Counter()
    for folder in folders:
        with tempfile.TemporaryDirectory() as temporary:
            copy = shutil.copytree(folder, pathlib.Path(temporary, pathlib.Path(folder).resolve().name),
                                   ignore=shutil.ignore_patterns("cluster.toml"))
            with contextlib.chdir(copy):
                wrong, found = objections_to_init()
        for line in wrong:
            print(f"{folder}: {line}")
        failed += bool(wrong)
        warnings.update(each["rule"] for each in found if each["severity"] == "warning")
    print(f"projects: {len(folders)}; with objections to init: {failed}; warnings after init: {warnings.total()}")
    print(", ".join(f"{rule}: {count}" for rule, count in warnings.most_common()))
    return 1 if failed else 0


if len(sys.argv) > 2:
    sys.exit(check_projects(sys.argv[2:]))
unittest.main(argv=sys.argv[:1])
