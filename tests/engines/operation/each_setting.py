"""each_setting.py SWARMPLAN: changes each setting alone, in a service of its own, and changes it back. The deploy must
name that setting, say correctly whether Swarm replaces the task, and leave no difference. Run it with in_lab."""
import pathlib

import yaml

import lab
from stack_case import REGISTRY, StackCase, main, service

ROWS = pathlib.Path(__file__).with_suffix(".yaml")
OBJECTS = {"networks": {"front": {}, "back": {}}, "volumes": {"data": {}},
           "secrets": {name: {"file": "text"} for name in ("one", "two")},
           "configs": {name: {"file": "text"} for name in ("one", "two")}}


class EachSetting(StackCase):
    def write_rows(self, rows, side):
        def written(row):
            keys = row.get(side, {})
            labels = {"labels": {"swarmplan.data": "disposable"}} if "volumes" in row["names"] else {}
            return service(**{**keys, "deploy": {**labels, **keys.get("deploy", {})}})

        self.write(OBJECTS, **{key: written(row) for key, row in rows.items()})

    def change(self, rows, side):
        self.write_rows(rows, side)
        before = lab.containers()
        listed = self.deploy_as_json()
        after, again = lab.containers(), self.deploy_as_json("--check")
        for key, row in rows.items():
            with self.subTest(key, to=side):
                name, entry = f"{self.stack}_{key}", listed[key]
                self.assertEqual(entry["action"], "update")
                self.assertTrue(entry["settings"])
                for setting in entry["settings"]:
                    self.assertTrue(f"{setting}.".startswith(row["names"] + "."), f"{setting} for {row['names']}")
                self.assertEqual(entry["restarts"], not set(before[name]) & set(after[name]), entry)
                self.assertEqual((again[key]["action"], again[key]["settings"]), ("none", []))

    def test_settings(self):
        pathlib.Path("text").write_text("text")
        REGISTRY.push("web:2")
        lab.docker("node", "update", "--label-add", "zone=a", "a")
        rows = yaml.safe_load(ROWS.read_text().replace("REGISTRY", lab.REGISTRY))
        self.write_rows(rows, "old")
        self.deploy_with_docker()
        self.assertEqual({key for key, entry in self.deploy_as_json().items() if entry["action"] != "none"}, set())
        self.change(rows, "new")
        self.change(rows, "old")


if __name__ == "__main__":
    main()
