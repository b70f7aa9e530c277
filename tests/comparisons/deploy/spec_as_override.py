"""spec_as_override.py SWARMPLAN COMPOSE: checks for every key of a service that the spec means the same as an override
file, and that both mean what `docker compose config` makes of the files.

With a Swarm, all three go through `swarmplan stack`, and `docker stack config` gives the results one form. Without a
Swarm, Compose reads the file that the plan writes for the hosts."""
import json
import multiprocessing
import pathlib
import subprocess
import sys
import tempfile

import yaml
from override_values import CASES, REFUSED_KEYS

SWARMPLAN, COMPOSE = sys.argv[1:3]
SWARM = "[cluster]\nname = 'shop'\n[fra]\na = { managers = 1 }\n"
HOSTS = "[cluster]\nname = 'shop'\n[fra]\na = { services = 1 }\n"
OBJECTS = {"networks": {"front": {}, "back": {}}, "volumes": {"one": {}, "two": {}},
           "secrets": {"key": {"file": "key.txt"}, "pass": {"file": "key.txt"}},
           "configs": {"site": {"file": "key.txt"}, "menu": {"file": "key.txt"}}}


def run(folder, *command):
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    assert done.returncode == 0, (command, done.stderr)
    return done.stdout


def toml(value):
    """Leaves out the quotes around keys, as people do."""
    if isinstance(value, dict):
        return "{ " + ", ".join(f"{key} = {toml(each)}" for key, each in value.items()) + " }"
    return "[" + ", ".join(map(toml, value)) + "]" if isinstance(value, list) else json.dumps(value)


def nested(path, value):
    for key in reversed(path.split(".")):
        value = {key: value}
    return value


def comparable(value, key=""):
    """Compose sorts some lists, and spells out some defaults."""
    if isinstance(value, dict):
        return {name: comparable(each or {} if key == "networks" else each, name) for name, each in value.items()
                if (name, each) not in (("labels", {}), ("volume", {}))}
    if not isinstance(value, list) or key in ("command", "entrypoint", "test", "preferences"):
        return value
    if key in ("secrets", "configs"):
        value = [{**each, "target": each.get("target", each["source"]).removeprefix("/run/secrets/")} for each in value]
    if key == "extra_hosts":
        value = [each.replace("=", ":") for each in value]
    return sorted((comparable(each) for each in value), key=lambda each: json.dumps(each, sort_keys=True))


def planned_service(folder, layout, files, line=""):
    (folder / "shop.toml").write_text(f"{layout}[stack]\ncompose = {toml(files)}\n[services.web]\n{line}\n")
    options = ["--file", "compose.yml"] if layout == HOSTS else []
    (folder / "written.yml").write_text(run(folder, SWARMPLAN, "stack", "shop.toml", "--values", *options))
    if layout == HOSTS:
        return composed_service(folder, "written.yml")
    service = yaml.safe_load(run(folder, "docker", "stack", "config", "-c", "written.yml"))["services"]["web"]
    return comparable({"networks": {"default": None}, **service})


def compose_config(folder, *files):
    return run(folder, COMPOSE, "--project-name", "shop", *(f"--file={name}" for name in files), "config")


def composed_service(folder, *files):
    """The plan moves the files of a service, and adds a label for their content."""
    service = yaml.safe_load(compose_config(folder, *files).replace("/files/", "/"))["services"]["web"]
    service.get("labels", {}).pop("swarmplan.files", None)
    return comparable(service)


def check(case):
    key, path, earlier, later = case
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        web = {"image": "web:1", **({} if earlier is None else nested(path, earlier))}
        (folder / "base.yml").write_text(json.dumps({"services": {"web": web, "db": {"image": "db:1"}}, **OBJECTS}))
        (folder / "over.yml").write_text(json.dumps({"services": {"web": nested(path, later)}}))
        for each in ("key.txt", "one.env", "two.env"):
            (folder / each).write_text(f"FROM={each}\n{each[:3].upper()}=1\n")
        (folder / "merged.yml").write_text(compose_config(folder, "base.yml", "over.yml"))
        line = f"{key} = {toml(later)}"
        try:
            of_spec = planned_service(folder, SWARM, ["base.yml"], line)
            results = {"an override file": (of_spec, planned_service(folder, SWARM, ["base.yml", "over.yml"])),
                       "Compose": (of_spec, planned_service(folder, SWARM, ["merged.yml"]))}
            if key not in ("build", "labels", "replicas", "restart"):  # See "Without a Swarm" in docs/compose.md.
                composed = composed_service(folder, "base.yml", "over.yml")
                if "restart_policy" not in (composed.get("deploy") or {}):
                    composed.setdefault("restart", "unless-stopped")
                results["Compose on the hosts"] = (planned_service(folder, HOSTS, ["base.yml"], line), composed)
        except AssertionError as error:
            return [f"{line} over {earlier}: {error}"]
    return [f"{line} over {earlier}: {name} is {one.get(name)}, but with {what} {other.get(name)}"
            for what, (one, other) in results.items() for name in one | other if one.get(name) != other.get(name)]


def check_mixed_forms():
    """Compose refuses limits in two forms, and a number where it takes a text."""
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        (folder / "base.yml").write_text("services: {web: {image: 'web:1', cpus: 0.5, mem_reservation: 64m}}")
        lines = "limit = { memory = '1G' }\nreserve = { cpus = 1 }\nuser = 1000\ncommand = ['sleep', 5]"
        service = planned_service(folder, HOSTS, ["base.yml"], lines)
    assert (service["user"], service["command"]) == ("1000", ["sleep", "5"]), service
    assert service["deploy"]["resources"] == {"limits": {"cpus": 0.5, "memory": str(2**30)},
                                              "reservations": {"cpus": 1, "memory": str(2**26)}}, service


def all_cases():
    """The schema lists the keys, each with its path in Compose."""
    keys = json.loads(run(".", SWARMPLAN, "schema"))["definitions"]["service"]["properties"]
    for key, form in keys.items():
        words = form["description"].split()
        if words[0] != "As" or key in REFUSED_KEYS:
            continue
        paths = [words[1].removeprefix("services.*."), *(["restart"] if key == "restart" else [])]
        for path in paths:
            for earlier, later in CASES[path]:
                yield key, path, earlier, later


def main():
    check_mixed_forms()
    cases = list(all_cases())
    with multiprocessing.Pool(2) as pool:
        faults = [fault for each in pool.map(check, cases) for fault in each]
    print(*faults, f"{len(cases)} cases, {len(faults)} differences", sep="\n")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
