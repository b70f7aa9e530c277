"""like_docker.py FOLDER...: compares `swarmplan deploy -c` with `docker stack deploy`, for each stack file beneath the
folders that Docker accepts. After Docker's deploy, ours must find no difference. On an empty Swarm, ours must store
what Docker stores. Run it with deploy_like_docker."""
import collections
import difflib
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import time

from engine_api import engine

STACK = "same"
KINDS = "services", "secrets", "configs", "networks"
POOL = "198.18.", "198.19."  # Swarm takes the subnets that a file leaves open from here.


class Refused(Exception):
    """swarmplan refuses the stack, and names no option that allows it."""


def objects(kind):
    found = engine("GET", f"/{kind}")
    return [each for each in found if each["Scope"] == "swarm" and not each["Ingress"]] if kind == "networks" else found


def empty_the_swarm():
    """A network stays in use until Swarm has deleted its tasks."""
    for kind in KINDS:
        deadline = time.monotonic() + 120
        while left := objects(kind):
            try:
                for each in left:
                    engine("DELETE", f"/{kind}/{each.get('ID') or each['Id']}")
            except RuntimeError:
                if time.monotonic() > deadline:
                    raise
                time.sleep(0.1)


def network_settings(network):
    """Leaves out what Swarm has chosen."""
    ipam = network["IPAM"]
    subnets = [each for each in ipam["Config"] or [] if not each["Subnet"].startswith(POOL)]
    options = {key: value for key, value in (network["Options"] or {}).items() if not key.endswith("vxlanid_list")}
    return {**network, "Created": "", "IPAM": {**ipam, "Config": subnets}, "Options": options}


def stored():
    """Returns the lines of all that the Swarm stores, with names in place of IDs."""
    deadline = time.monotonic() + 10
    while not all(each["Driver"] for each in objects("networks")) and time.monotonic() < deadline:
        time.sleep(0.1)  # Swarm shows no driver before it has allocated the network.
    specs, names = {}, {}
    for kind in KINDS:
        for each in objects(kind):
            spec = network_settings(each) if kind == "networks" else each["Spec"]
            names[each.get("ID") or each["Id"]] = spec["Name"]
            specs[f"{kind} {spec['Name']}"] = spec
    text = json.dumps(specs, indent=1, sort_keys=True)
    return re.sub(r"\b[a-z0-9]{25}\b", lambda found: names.get(found[0], found[0]), text).splitlines()


def variables_of(path):
    """They come from the env files beside it. Any other that has no default gets a value that suits most keys."""
    values = dict.fromkeys(re.findall(r"\$\{?([A-Za-z_]\w*)\b(?!:?-)", path.read_text(errors="replace")), "1")
    for env_file in sorted(filter(pathlib.Path.is_file, path.parent.glob("*.env"))):
        values.update(re.findall(r"^(\w+)=(.*)$", env_file.read_text(errors="replace"), re.MULTILINE))
    return {**values, **os.environ}


def run(path, *words):
    return subprocess.run([*words, "--resolve-image", "never", "-c", path.name, STACK], cwd=path.parent,
                          env=variables_of(path), capture_output=True, text=True, check=False)


def create(kind, name):
    body = {"Driver": "overlay"} if kind == "network" else {"Data": "eA=="}
    engine("POST", f"/{kind}s/create", {"Name": name, **body})


def deploy_with_docker(path, copy):
    """Supplies the external objects, and the files within the copy, that Docker misses. Returns those objects, or None
    if Docker refuses the stack."""
    external = []
    while (done := run(path, "docker", "stack", "deploy")).returncode != 0:
        missing = re.search(r'(network) "([\w-]+)" is declared as external, but could not', done.stderr) or \
            re.search(r"(secret|config) not found: ([\w.-]+)$", done.stderr)
        file = re.search(r"open (\S+): no such file", done.stderr)
        file = file and (path.parent / file[1]).resolve()
        if missing and missing.groups() not in external:
            external.append(missing.groups())
            create(*missing.groups())
        elif file and file.is_relative_to(copy) and not file.exists():
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text("A=1\n")
        else:
            return None
    return external


def deploy_with_swarmplan(path):
    """Allows all that an option allows, such as a service without a node. Returns the entries of the services from the
    first run that was not refused, because a later run would find no difference."""
    allowed, entries = set(), None
    while True:
        done = run(path, "swarmplan", "deploy", "-d", "--format", "json", *(f"--allow={each}" for each in allowed))
        assert done.stdout, f"exit code {done.returncode}: {done.stderr}"
        answer = json.loads(done.stdout)
        if answer["result"] != "refused" and entries is None:
            entries = answer["services"]
        if done.returncode == 0:
            return entries
        offered = {problem["allow"] for problem in answer["problems"] if problem.get("allow")}
        if offered <= allowed:
            assert answer["result"] == "refused", done.stdout + done.stderr
            raise Refused(" ".join(problem["message"] for problem in answer["problems"]))
        allowed |= offered


def assert_stored(expected, what):
    difference = list(difflib.unified_diff(expected, stored(), "docker", "swarmplan", lineterm=""))
    assert not difference, "\n".join([what, *difference[:60]])


def compare(path, copy, counts):
    external = deploy_with_docker(path, copy)
    if external is None:
        counts["refused by Docker"] += 1
        return
    expected = stored()
    entries = deploy_with_swarmplan(path)
    changed = [entry for entry in entries if entry["action"] != "none"]
    assert not changed, f"it finds a difference after Docker's deploy: {changed}"
    assert len(entries) == len(objects("services")), "it does not list every service"
    assert_stored(expected, "it changes what Docker has deployed")
    counts["unchanged after Docker's deploy"] += 1

    empty_the_swarm()
    for kind, name in external:
        create(kind, name)
    deploy_with_swarmplan(path)
    assert_stored(expected, "it stores something else")
    if objects("secrets"):
        again = run(path, "docker", "stack", "deploy")  # Swarm rejects a secret with other content.
        assert again.returncode == 0 or "secret" not in again.stderr, again.stderr
    counts["stored alike"] += 1
    counts["services in those"] += len(entries)


def stack_files(folder):
    return sorted(path for path in folder.rglob("*.y*ml")
                  if re.search("^services:", path.read_text(errors="replace"), re.MULTILINE))


def main():
    counts = collections.Counter()
    for folder in sys.argv[1:]:
        with tempfile.TemporaryDirectory() as temporary:
            copy = pathlib.Path(shutil.copytree(folder, f"{temporary}/copy")).resolve()
            for path in stack_files(copy):
                try:
                    compare(path, copy, counts)
                except (Refused, AssertionError) as error:
                    outcome = "refused by swarmplan" if isinstance(error, Refused) else "different"
                    counts[outcome] += 1
                    print(f"{path.relative_to(copy)}: {outcome}: {error}", flush=True)
                empty_the_swarm()
    print(*(f"{count:5} {what}" for what, count in counts.items()), sep="\n")
    sys.exit(1 if counts["different"] or counts["stored alike"] <= counts["refused by swarmplan"] else 0)


if __name__ == "__main__":
    main()
