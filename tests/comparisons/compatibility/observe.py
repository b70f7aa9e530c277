"""Runs swarmplan on the files of a release, and turns what it does into facts that can be compared."""

import contextlib
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tarfile
import tempfile
from collections import defaultdict
from pathlib import Path
from urllib.parse import quote

# These fakes are the only programs in swarmplan's PATH, and come first in that of a script, so that no command reaches
# an engine or a machine. docker answers with the file inspect.json.
DOCKER = f"""#!{sys.executable}
import json, sys
if "dial-stdio" not in sys.argv:
    sys.exit(1)
KEYS = {{"nodes": "Description", "tasks": "ServiceID", "networks": "IPAM"}}
for line in sys.stdin:
    if not line.startswith("GET "):
        continue
    kind, _, name = line.split()[1].partition("?")[0].partition("/v1.41")[2].strip("/").partition("/")
    objects = [each for each in json.load(open("inspect.json")) if KEYS.get(kind) in each
               or (kind == "services" and "TaskTemplate" in each.get("Spec", {{}}))]
    named = [each for each in objects if name in (each.get("ID"), each.get("Id"))]
    body = json.dumps({{}} if kind == "info" else named[0] if name else objects)
    head = ["HTTP/1.1 200 OK", "Api-Version: 1.41", f"Content-Length: {{len(body)}}", ""]
    print(*head, body, sep="\\r\\n", end="", flush=True)
"""
SSH = "#!/bin/sh\nexit 255\n"
JSON_TYPES = {dict: "object", list: "array", str: "string", int: "number", float: "number", bool: "boolean",
              type(None): "null"}
PLAN_JSON = ("report.json", "dns.json", "route53.json", "bunny.json", "deploy.json")
SWARM_ID = "x7k2m9q4w1e8r5t3y6u0i2o4p"  # The specs of all releases use this value for `swarm_id`.


def new_facts():
    """Returns an empty collection of facts. Facts are sets of words by subject, such as {"exit": {"0"}, ".summary":
    {"error=number"}}."""
    return defaultdict(set)


def read_promises(path):
    """Returns the command lines in their order, each with its facts."""
    runs = []
    for line in path.read_text(encoding="utf-8").splitlines():
        if line.startswith("$ "):
            runs.append((line[2:], new_facts()))
        elif line and not line.startswith("#"):
            subject, words = line.split(": ", 1)
            runs[-1][1][subject].update(words.split())
    return runs


def add_json(facts, value, path=""):
    """Adds the keys of every object with the types of their values."""
    if isinstance(value, list):
        for item in value:
            if not isinstance(item, dict):
                facts[path + "[]"].add(JSON_TYPES[type(item)])
            add_json(facts, item, path + "[]")
    elif isinstance(value, dict):
        for key, item in value.items():
            facts[path or "."].add(f"{quote(key)}={JSON_TYPES[type(item)]}")
            add_json(facts, item, f"{path}.{quote(key)}")


def forms_of(schema, root, inside):
    """Yields the schema, its alternatives and what it refers to, each with the references that lead to it."""
    if not isinstance(schema, dict):
        return
    yield schema, inside
    reference = schema.get("$ref")
    if reference and reference not in inside:
        target = root
        for step in reference.split("/")[1:]:
            target = target[step]
        yield from forms_of(target, root, inside | {reference})
    for other in schema.get("oneOf", []) + schema.get("anyOf", []) + schema.get("allOf", []):
        yield from forms_of(other, root, inside)


def values_of(form):
    """Returns the types and the fixed values that one form of a schema allows."""
    types = form.get("type", [])
    fixed = form.get("enum", []) + ([form["const"]] if "const" in form else [])
    return ([types] if isinstance(types, str) else types) + [f"'{quote(str(value))}'" for value in fixed]


def add_schema(facts, schema, root, path="", inside=frozenset()):
    """Adds the keys that a JSON Schema describes, with their types. * stands for any key, [] for the items."""
    for form, references in forms_of(schema, root, inside):
        parts = [(quote(key), part) for key, part in form.get("properties", {}).items()]
        for key, part in parts + [("*", form.get("additionalProperties")), ("[]", form.get("items"))]:
            for inner, _ in forms_of(part, root, references):
                facts[path or "."].update(f"{key}={value}" for value in values_of(inner))
            add_schema(facts, part, root, path + ("" if key == "[]" else ".") + key, references)


def add_help(facts, text):
    """Adds each option with whether it takes a value, its choices, its default and its environment variable."""
    first_names = {"SNAPSHOT": "DUMP", "FILE": "PART"}  # Users do not type the name of an argument.
    text = re.sub(r"\n {10,}", "  ", text.split("\nExamples:")[0])
    for names, value, details in re.findall(r"(?m)^ +((?:-[\w-]+, )?--[\w-]+|[A-Z]+)( \S+)?  +(.*)", text):
        details = " ".join(details.split())
        words = {"flag" if names.startswith("-") and not value else "takes-value"}
        for choices in re.findall(r"Choices: (.*?)\.", details):
            words.update(choices.split(", "))
        words.update("default=" + preset for preset in re.findall(r"Default: (\S+)\.", details))
        words.update("variable=" + name for name in re.findall(r"Environment variable: (\w+)", details))
        if "Required." not in details:
            words.add("optional")
        for name in names.split(", "):
            facts[first_names.get(name, name)].update(words)


def add_changes(facts, text):
    """Adds the services that `plan` lists as different from the last plan. They are one word, so none may be added."""
    facts["changes"].add(",".join(sorted(re.findall(r"(?m)^  [~+-] service (\S+)", text))) or "none")


def add_file(facts, path, name):
    """Adds the facts from a file that a command has written."""
    facts["writes"].add(name + ("*" if path.stat().st_mode & 0o100 else ""))
    text = path.read_text(encoding="utf-8")
    if path.name in PLAN_JSON:
        add_json(facts, json.loads(text), path.name)
    elif path.suffix == ".sh" and SWARM_ID in text:
        facts["swarm_id"].add(name)
    elif path.suffix == ".yml":
        text = re.sub(r"(?m)^ *#.*", "", text).replace("?}", "}")  # A required variable is still left to the deploy.
        facts[name].update(re.findall(r"\$\$|\$\{(?!SWARMPLAN_)[^\s}]+\}", text))  # Users do not set generated ones.
        facts[name].update("name=" + each for each in re.findall(r"(?m)^    name: (\S+)$", text))


def add_output(facts, words, text):
    """Adds the facts from the standard output of this command line."""
    if "--help" in words:
        add_help(facts, text)
    elif words[0] == "plan":
        add_changes(facts, text)
    elif words == ["explain"]:
        facts["rules"].update(re.findall(r"(?m)^([a-z0-9-]+) +(?:error|warning|info) ", text))
    elif text.startswith(("{", "[\n", "[{", "[]")):
        value = json.loads(text)
        if words[0] == "schema":
            add_schema(facts, value, value)
        else:
            add_json(facts, value)


def files_in(folder):
    return {path for path in folder.rglob("*") if path.is_file()}


@contextlib.contextmanager
def copy_of(release):
    """Yields a temporary repository with the files of a release and its unpacked plan folder."""
    with tempfile.TemporaryDirectory(prefix="swarmplan-compatibility-") as name:
        folder = Path(name) / "repository"
        shutil.copytree(release / "files", folder)
        with tarfile.open(release / "plan.tar.gz") as archive:
            archive.extraction_filter = getattr(tarfile, "data_filter", None)
            archive.extractall(folder)
        (folder / ".git").mkdir()
        (folder.parent / "bin").mkdir()
        for program, script in (("docker", DOCKER), ("ssh", SSH)):
            fake = folder.parent / "bin" / program
            fake.write_text(script, encoding="utf-8")
            fake.chmod(0o755)
        yield folder


def observe(binary, line, folder):
    """Runs a command line in a folder from copy_of. Returns its facts and its standard error.

    The line may end with >FILE. If it begins with a script, it must end with --help, so that the script only reads its
    options."""
    words = shlex.split(line)
    saved = words.pop()[1:] if words[-1].startswith(">") else None
    command = [binary, *words]
    environment = {name: value for name, value in os.environ.items() if name.endswith("SAN_OPTIONS")}
    environment.update(PATH=str(folder.parent / "bin"), SOURCE_DATE_EPOCH="1797552000")
    if words[0].endswith(".sh"):
        assert words[-1] == "--help", line
        command = ["bash", *words]
        environment["PATH"] += f":{os.path.dirname(binary)}:{os.environ['PATH']}"
    before = files_in(folder)
    run = subprocess.run(command, cwd=folder, env=environment, stdin=subprocess.DEVNULL, capture_output=True,
                         encoding="utf-8", timeout=300, check=False)
    facts = new_facts()
    facts["exit"].add(str(run.returncode))
    add_output(facts, words, run.stdout)
    for path in files_in(folder) - before:
        add_file(facts, path, quote(str(path.relative_to(folder))))
    if saved:
        (folder / saved).write_text(run.stdout, encoding="utf-8")
    return facts, run.stderr
