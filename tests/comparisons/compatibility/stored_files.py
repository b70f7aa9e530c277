"""stored_files.py SWARMPLAN: checks that what users of earlier releases have stored opens, and loses nothing."""
import contextlib
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
import unittest

import yaml

SWARMPLAN = pathlib.Path(sys.argv[1]).resolve()
DATA = pathlib.Path(__file__).resolve().parents[2] / "data"
RELEASES = DATA / "releases"
ARCHIVES = sorted([*RELEASES.glob("*/plan.tar.gz"), *DATA.glob("upgrades/*.tar.gz")])

# Each spec has this number of nodes, and these services.
SPECS = {
    "bc8eb404/files/examples/compose/shop.toml": (12, "api cache db proxy"),
    "bc8eb404/files/examples/documents/centralized.toml": (100, ""),
    "bc8eb404/files/examples/documents/decentralized.toml": (88, ""),
    "bc8eb404/files/examples/edge/cluster.toml": (100, ""),
    "bc8eb404/files/examples/odds.toml": (28, ""),
    "bc8eb404/files/examples/witness.toml": (17, ""),
    "bc8eb404/files/simulate/nine-in-three-regions.toml": (9, ""),
    "bc8eb404/files/simulate/no-room.toml": (9, "api"),
    "bc8eb404/files/simulate/star.toml": (10, ""),
    "bc8eb404/files/simulate/wrong-questions.toml": (4, ""),
    "6f390538/files/allowed.toml": (2, ""),
    "6f390538/files/balanced.toml": (13, "web"),
    "6f390538/files/capacity.toml": (15, "agent api jobs proxy"),
    "6f390538/files/cluster.toml": (12, "web"),
    "6f390538/files/formatted.toml": (22, "api cache proxy"),
    "6f390538/files/imported.toml": (9, "api db"),
    "6f390538/files/network.toml": (39, "accounts api cache"),
    "6f390538/files/odds.toml": (28, ""),
    "c8e4f5af/files/better.toml": (11, ""),
    "c8e4f5af/files/cluster.toml": (11, "etcd web"),
    "c8e4f5af/files/entry.toml": (10, ""),
    "c8e4f5af/files/lopsided.toml": (11, ""),
    "c8e4f5af/files/two-sites.toml": (7, ""),
    "63cef025/files/cluster.toml": (11, "cache docs web"),
    "82fd1103/files/cluster.toml": (11, "cache docs web"),
    "82fd1103/files/managed.toml": (6, ""),
    "526428cc/files/cluster.toml": (4, "db_postgres edge_agent shop_web shop_worker"),
    "526428cc/files/nodes.toml": (4, ""),
    "14a2ae35/files/cluster.toml": (4, "db_postgres edge_agent shop_web shop_worker wiki_app wiki_db"),
    "14a2ae35/files/next.toml": (4, "db_postgres edge_agent shop_web shop_worker wiki_app wiki_db"),
    "14a2ae35/files/proxy.toml": (4, "api nginx"),
    "9768b946/files/cluster.toml": (6, "cache db web"),
    "c841edb9/files/cluster.toml": (6, "db web"),  # Its job is no component.
}
SNAPSHOTS = {
    "6f390538/files/snapshot.json": (9, "shop_api shop_db"),
    "6f390538/files/inspect.json": (9, "shop_api shop_db"),
    "c8e4f5af/files/node-ls.txt c8e4f5af/files/services.txt": (4, "agent gpu web"),
    "63cef025/files/nodes.txt": (5, ""),
    "9768b946/files/snapshot.json": (6, "shop_cache shop_db shop_web"),
}
# These files have a database without a volume and uploads without a pin, which stop a plan. docs/upgrading.md tells
# their users to fix or to allow that.
UNMOUNTED = ["wiki/stack.yml", "wiki/next.yml", "wiki.yml"]
ALLOWED_DB = "  # swarmplan: allow data-folder-not-mounted because it is filled at each start\n  db:\n"
UPLOADS = '    volumes: ["uploads:'
ALLOWED_UPLOADS = f"    # swarmplan: allow volume-left-behind because a backup restores it\n{UPLOADS}"


def swarmplan(*words, code=0):
    done = subprocess.run([SWARMPLAN, *words], capture_output=True, text=True, check=False)
    assert done.returncode == code, f"{words} in {os.getcwd()}: {done.returncode}\n{done.stdout}{done.stderr}"
    return done


def said(*words, code=0):
    done = swarmplan(*words, code=code)
    return " ".join((done.stdout + done.stderr).split())


def nodes_and_services(*files):
    report = json.loads(swarmplan("report", *(RELEASES / file for file in files), "--format", "json").stdout)
    parts = report["application"]["parts"] + report["application"]["not_checked"]
    services = {part["id"] for part in parts if part["kind"] == "service"} - {"service hosts"}
    return report["cluster"]["nodes"]["total"], " ".join(sorted(services))


@contextlib.contextmanager
def in_copy_of(files):
    with tempfile.TemporaryDirectory() as folder, contextlib.chdir(shutil.copytree(files, f"{folder}/project")):
        yield


@contextlib.contextmanager
def beside_plan(archive):
    """Yields the plan folder and its spec, in a copy of the files that the release has planned."""
    with in_copy_of(archive.parent / "files"), tarfile.open(archive) as opened:
        opened.extractall()
        for path in filter(pathlib.Path.exists, map(pathlib.Path, UNMOUNTED)):
            path.write_text(path.read_text().replace("  db:\n", ALLOWED_DB).replace(UPLOADS, ALLOWED_UPLOADS))
        (manifest,) = pathlib.Path().rglob(".swarmplan-manifest")
        yield manifest.parent, "examples/witness.toml" if os.path.exists("examples") else "cluster.toml"


def names_in_stacks(plan):
    """Returns what Docker names its objects after. The deploy, and not the plan, adds the digest to a secret's name."""
    names = set()
    for path in plan.rglob("*.yml"):
        stack = yaml.safe_load(path.read_text())
        for section in "services", "networks", "volumes", "configs":
            names |= {(path.name, section, key, (value or {}).get("name"))
                      for key, value in stack.get(section, {}).items()}
    return names


class Reports(unittest.TestCase):
    NOT_COMPARED = {"63cef025": ["individual services", "assumptions", "downtime", "the location of data"],
                    "82fd1103": ["assumptions", "downtime", "the location of data"],
                    "e739d366": ["the location of data"], "526428cc": ["the location of data"],
                    "14a2ae35": ["the location of data"], "9768b946": [], "c841edb9": []}
    AGAINST = ("report", "cluster.toml", "--against", "plan/report.json")

    def test_unchanged_files_have_no_changes(self):
        for release, missing in self.NOT_COMPARED.items():
            with self.subTest(release), beside_plan(RELEASES / release / "plan.tar.gz"):
                found = json.loads(swarmplan(*self.AGAINST, "--format", "json").stdout)
                self.assertEqual((found["changes"], found["not_compared"]), ([], missing))
                self.assertEqual((found["complete"], found["data_compared"]), (not missing, not missing))
                self.assertIn("Not compared, because" if missing else "Nothing changed", said(*self.AGAINST))

    def test_one_manager_in_place_of_several_is_worse(self):
        for release, missing in self.NOT_COMPARED.items():
            with self.subTest(release), beside_plan(RELEASES / release / "plan.tar.gz"):
                had_several = json.loads(pathlib.Path("plan/report.json").read_text())["quorum"]["managers"] > 1
                pathlib.Path("cluster.toml").write_text(
                    "[fra.a]\nmanagers = 1\nworkers = 2\n[fra.b]\nworkers = 2\n"
                    '[services.web]\nimage = "shop/web:1"\nreplicas = 4\n')
                words = said(*self.AGAINST, code=1 if had_several else 0)
                self.assertEqual("because there is only one manager" in words, had_several)
                self.assertIn("may come from the upgrade", words)
                self.assertEqual("the application now stops" in words, "individual services" in missing)


class Layouts(unittest.TestCase):
    def test_specs(self):
        stored = {path for path in RELEASES.rglob("*.toml") if not path.is_symlink() and path.stem != "swarmplan"}
        self.assertEqual(stored, {RELEASES / spec for spec in SPECS})
        for spec, content in SPECS.items():
            with self.subTest(spec):
                self.assertEqual(nodes_and_services(spec), content)

    def test_snapshots(self):
        for files, content in SNAPSHOTS.items():
            with self.subTest(files):
                self.assertEqual(nodes_and_services(*files.split()), content)

    @unittest.skipUnless(shutil.which("docker"), "drift compares services with Docker's client")
    def test_an_imported_spec_has_the_nodes_and_numbers_of_its_snapshot(self):
        def differences(spec):
            drift = swarmplan("drift", spec, "snapshot.json", "--format", "json", code=1)
            return {each.get("what", each["kind"]) if each["kind"] == "service" else "node"
                    for each in json.loads(drift.stdout)["differences"]}

        with in_copy_of(RELEASES / "6f390538/files"):
            self.assertEqual(differences("imported.toml") & {"node", "service", "image", "replicas", "ports"}, set())
            self.assertIn("node", differences("formatted.toml"))

    @unittest.skipUnless(shutil.which("docker"), "drift compares services with Docker's client")
    def test_the_services_that_0_9_0_deployed_equal_their_spec(self):
        """The managers of that Swarm are not drained."""
        with in_copy_of(RELEASES / "9768b946/files"):
            drift = swarmplan("drift", "cluster.toml", "snapshot.json", "--format", "json", code=1)
            self.assertEqual({each["kind"] for each in json.loads(drift.stdout)["differences"]}, {"availability"})

    def test_a_table_of_locations(self):
        with in_copy_of(RELEASES / "6f390538/files"):
            spec = swarmplan("import", "inspect.json", "--places", "places.csv").stdout
            self.assertEqual(re.findall(r"^\[(fra\.\w)\]", spec, re.M), ["fra.a", "fra.b", "fra.c"])


class Lint(unittest.TestCase):
    def test_every_line_of_a_baseline_excuses_its_finding(self):
        for release, checked in [("6f390538", "stacks"), ("c8e4f5af", "stack.yml"), ("82fd1103", "mail.yml"),
                                 ("9768b946", "mail.yml"), ("c841edb9", "mail.yml")]:
            with self.subTest(release), in_copy_of(RELEASES / release / "files"):
                swarmplan("lint", checked, "--fail-on", "info", code=1)
                swarmplan("lint", checked, "--baseline", "known.txt", "--strict-baseline")

    def test_a_baseline_with_a_finding_that_was_wrong(self):
        with in_copy_of(RELEASES / "ba91772f/files"):
            lint = ["lint", "stack.yml", "--baseline", "known.txt", "--fail-on", "info"]
            swarmplan(*lint)
            self.assertIn("hostname-pinned", said(*lint, "--strict-baseline", code=1))

    def test_settings_in_a_file_and_in_a_spec(self):
        with in_copy_of(RELEASES / "6f390538/files"):
            for checked, settings in ("stacks", ["--config", "stacks/swarmplan.toml"]), ("allowed.toml", []):
                swarmplan("lint", checked, "--no-config", code=1)
                swarmplan("lint", checked, *settings)


class Plans(unittest.TestCase):
    def test_a_plan_folder_is_replaced_without_force_and_its_objects_keep_their_names(self):
        self.assertGreater(len(ARCHIVES), 1)
        for archive in ARCHIVES:
            with self.subTest(archive), beside_plan(archive) as (plan, spec):
                names = names_in_stacks(plan)
                swarmplan("plan", spec, "-o", plan, "--check", code=1)
                self.assertNotIn("LAST PLAN", said("plan", spec, "-o", plan))
                swarmplan("plan", spec, "-o", plan, "--check")
                self.assertEqual(names_in_stacks(plan), names)
                listed = re.findall(r"^\w{40} +(.*)", (plan / ".swarmplan-manifest").read_text(), re.M)
                self.assertEqual({path for path in plan.rglob("*") if path.is_file()},
                                 {plan / name for name in [*listed, ".swarmplan-manifest"]})

    def test_a_plan_without_deploy_json_is_not_compared(self):
        with beside_plan(RELEASES / "526428cc/plan.tar.gz"):
            words = said("plan", "--check", code=1)
            self.assertIn("Not compared with the last plan", words)
            self.assertIn("another release, 0.7.0,", words)

    def test_deploy_json_shows_what_has_changed(self):
        with beside_plan(RELEASES / "14a2ae35/plan.tar.gz"):
            words = said("plan", "next.toml", "-o", "plan", "--check", code=1)
            self.assertEqual(re.findall(r"[-+~] services? (\w+)", words), ["wiki_app"], words)
            self.assertNotIn("Not compared with the last plan", words)
            self.assertIn("Data and losses were not compared", words)

    def test_deploy_json_of_the_last_release_is_read(self):
        with beside_plan(RELEASES / "c841edb9/plan.tar.gz"):
            compose = pathlib.Path("compose.yml")
            compose.write_text(compose.read_text().replace("postgres:17", "postgres:17.2"))
            words = said("plan", "--check", "--diff", code=1)
            self.assertEqual(re.findall(r"[-+~] services? (\w+)", words), ["db"], words)
            self.assertNotIn("not compared", words.lower())

    def test_deploy_json_of_0_9_0_is_read(self):
        for variables in "plan", "deploy":
            with self.subTest(variables), beside_plan(DATA / f"upgrades/0.9.0-{variables}.tar.gz"):
                wiki = pathlib.Path("wiki.yml")
                wiki.write_text(wiki.read_text().replace("web:1.0", "web:1.1", 1))
                words = swarmplan("plan", "--check", "--diff", code=1).stderr
                self.assertRegex(words, r"~ service wiki_app:?\s+image: \S+/web:1.0 ->\s+\S+/web:1.1")
                self.assertNotIn("not compared", words.lower())


unittest.main(argv=sys.argv[:1] + sys.argv[2:])
