"""follow_advice.py SWARMPLAN [FOLDER]: turns a compose file into a stack that survives the loss of a zone, by following
only the printed advice.

One run uses `report --fix`. FOLDER gets its files, for a rehearsal. The other runs read
`--details` as a user does, and know nothing of the application. They run with and without the step that pins services
to their data, and with the recipe or a managed database. The manual edits must produce the same files as `--fix`.
"""
import json
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import tomllib

import yaml
from spec_files import toml_of

TOP = pathlib.Path(__file__).resolve().parents[3]
SWARMPLAN = str(pathlib.Path(sys.argv[1]).resolve())
MOST_ROUNDS = 3
RECIPES = ("postgres", "redis", "traefik")
SURVIVES = re.compile(r"THE APPLICATION SURVIVES? THE LOSS OF ANY ONE\sZONE")


def merge(into, changes):
    for key, value in changes.items():
        if isinstance(value, dict):
            into[key] = merge(into.get(key) or {}, value)
        else:
            into[key] = value
    return into


def steps_of(report):
    """Returns each numbered step of "What to change", as a list of its paragraphs with the listing below each."""
    section = re.search(r"^#+ What to change\n(.*?)(?=^#+ |^Goals met|^Not checked)", report, re.M | re.S)
    steps = []
    for step in re.split(r"^\d+\. ", section.group(1), flags=re.M):
        parts = re.findall(r"^ *([^\n`][^\n]*)\n(?:\n *```\w*\n(.*?)^ *```)?", step, re.M | re.S)
        steps.append([(words.replace("\\", ""), listing) for words, listing in parts])
    return [step for step in steps if step]


class User:
    def __init__(self, folder, holds, managed):
        self.folder, self.holds, self.managed = folder, holds, managed
        shutil.copytree(TOP / "examples/django", folder, dirs_exist_ok=True)
        self.run("report", "docker-compose.yml")
        # There is no spec yet, so lint reports what `docker stack deploy` rejects in the compose file.
        self.run("lint", code=1)
        self.ask = shlex.split(re.search(r"then: swarmplan (.*)", self.run("init").stderr).group(1))
        spec = folder / "cluster.toml"
        with_goal = spec.read_text(encoding="utf-8").replace("# application =", "application =")
        spec.write_text(with_goal, encoding="utf-8")

    def run(self, *words, code=0):
        done = subprocess.run([SWARMPLAN, *words], cwd=self.folder, capture_output=True, text=True, check=False)
        assert done.returncode == code, f"swarmplan {shlex.join(words)}:\n{done.stdout}{done.stderr}"
        return done

    def edit(self, name, change):
        path = self.folder / name
        is_spec = name.endswith(".toml")
        content = (tomllib.loads if is_spec else yaml.safe_load)(path.read_text(encoding="utf-8"))
        change(content)
        path.write_text((toml_of if is_spec else yaml.safe_dump)(content), encoding="utf-8")

    def follow_paragraph(self, words, listing):
        for service, files in re.findall(r"take the service (\S+) out of ([^\s,]+(?: and \S+\.toml)?)", words):
            for name in files.split(" and "):
                self.edit(name.rstrip("."), lambda content, key=service: content["services"].pop(key))
        for label in re.findall(r"take the label (\S+) out of", words):
            self.edit("cluster.toml", lambda spec, key=label: spec["cluster"]["labels"].pop(key))
        for service in re.findall(r"take the key where of (\S+) out of", words):
            self.edit("cluster.toml", lambda spec, key=service: spec["services"][key].pop("where"))
        if found := re.search(r'add "(.+)" to the list (\w+) in \[stack\] of (\S+)\.$', words):
            self.edit(found[3], lambda spec: spec["stack"].setdefault(found[2], []).append(found[1]))
        if not listing or "copy their data" in words:
            return
        if words.endswith("run:"):
            self.run(*shlex.split(listing)[1:])
            return
        name = re.search(r"In (\S+), add ", words)[1]
        if table := re.search(r"add these keys under (\S+):$", words):
            listing = f"{table[1]}\n{listing}"
        changes = (tomllib.loads if name.endswith(".toml") else yaml.safe_load)(listing)
        self.edit(name, lambda content: merge(content, changes))

    def follow(self, step):
        if "Skip this step" in step[0][0] and not self.holds:
            return
        offers = [paragraph for paragraph in step if paragraph[0].startswith("For a managed database")]
        others = [paragraph for paragraph in step if paragraph not in offers]
        for words, listing in offers if offers and self.managed else others:
            self.follow_paragraph(words, listing)

    def reach_survival(self):
        """Returns the number of rounds of changes."""
        reports = []
        for rounds in range(MOST_ROUNDS + 1):
            self.run(*self.ask)
            self.run(*self.ask, "--details")
            reports.append(self.run(*self.ask, "--details", "--format", "markdown").stdout)
            if SURVIVES.search(reports[-1]) and "--fix" not in self.run(*self.ask).stdout:
                return rounds
            for step in steps_of(reports[-1]):
                self.follow(step)
        raise AssertionError("the advice does not lead to survival:\n" + "\n".join(reports))

    def check_result(self):
        application = json.loads(self.run(*self.ask, "--format", "json").stdout)["application"]
        assert application["verdict"] == {"node": "recovers", "zone": "recovers"}, application["verdict"]
        conditions = {each["text"] for each in application["only_if"]}
        assert "the storage behind /mnt/shared outlives the loss" in conditions, conditions
        required = {part["id"] for part in application["parts"] if not part["optional"]}
        assert required >= {"traefik", "web", "worker", "beat", "redis", "database" if self.managed else "db"}, required
        self.run("lint", *self.ask[1:])
        self.run("plan", *self.ask[1:])


def go_by_one_command(folder):
    user = User(folder, holds=False, managed=False)
    user.run("lint", *user.ask[1:], code=1)
    user.run(*user.ask)
    assert SURVIVES.search(user.run(*user.ask, "--fix", "--shared", "/mnt/shared").stdout)
    user.check_result()
    return user


def content_of(user):
    read = {".toml": tomllib.loads, ".yml": yaml.safe_load}
    names = ["cluster.toml", "docker-compose.yml", *(f"recipes/{name}/stack.yml" for name in RECIPES)]
    content = {name: read[pathlib.Path(name).suffix]((user.folder / name).read_text(encoding="utf-8"))
               for name in names}
    content["cluster.toml"]["stack"]["compose"].sort()
    return content


def go(folder, holds=False, managed=False):
    user = User(folder, holds, managed)
    user.run("lint", *user.ask[1:], code=1)
    rounds = user.reach_survival()
    assert rounds > 0, "the application survived from the start"
    user.check_result()
    print(f"{rounds} rounds; holds the data first: {holds}; managed database: {managed}")
    return user


if len(sys.argv) > 2:
    go_by_one_command(pathlib.Path(sys.argv[2]))
else:
    with tempfile.TemporaryDirectory() as temporary:
        fixed = go_by_one_command(pathlib.Path(temporary, "shop"))
        by_hand = go(pathlib.Path(temporary, "by-hand", "shop"))
        assert content_of(by_hand) == content_of(fixed), f"{content_of(by_hand)}\n{content_of(fixed)}"
        go(pathlib.Path(temporary, "held"), holds=True)
        go(pathlib.Path(temporary, "managed"), managed=True)
