"""random_fixes.py SWARMPLAN RUNS [FIRST-SEED] [--client]: checks `report --fix` on random applications in random
styles.

In addition to the checks of fix_runs.py, the test requires that no verdict gets worse, no swarmplan label or job mode
is added, comments, line endings and modes stay, a service changes only in how it runs and where its data is, and the
patch has no value of an env file. With --client, `docker stack config` must accept the result if it accepted the input,
and kept_by_fixes.py compares what it prints.
"""
import os
import pathlib
import random
import re
import shutil
import subprocess
import sys

import yaml
from fix_runs import STATES, application_of, deployed_files, files_in, fix, is_green, one_line, swarmplan
from kept_by_fixes import check_differences
from spec_files import run_seeds

ASKS_CLIENT = "--client" in sys.argv
SECRET = "value-of-the-env-file"
ETCD = {"ETCD_INITIAL_CLUSTER": "etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380"}
ZONES = "".join(f"[fra.{zone}]  # zone {zone}\nmanagers = 1\nnodes = [{{ hostname = 'w{zone}', role = 'worker' }}]\n\n"
                for zone in "abc")
FORMS = {"stack": ["stack.yml"], "two files": ["stack.yml", "more.yml"], "named": ["--stack", "shop=stack.yml"],
         "spec and stack": ["cluster.toml", "stack.yml"], "compose": ["cluster.toml"]}


def random_deploy(choose):
    other = choose.choice(["node.labels.gpu != no", "node.labels.region == fra"])
    where = choose.choice([[], [], ["node.hostname == wa"], ["node.hostname == ${HOST:-wb}", "node.role == worker"],
                           ["node.hostname == wa", other]])
    keys = [("placement", {"constraints": where}, bool(where)),
            ("update_config", {"order": "start-first"}, choose.random() < .2),
            ("restart_policy", {"condition": choose.choice(["any", "on-failure"]), "max_attempts": 1},
             choose.random() < .15)]
    return {key: value for key, value, is_set in keys if is_set}


def random_mount(choose, name, target):
    source = choose.choice([name, name, f"./{name}", f"/srv/shop/{name}", "${DATA:-/opt/shop}/" + name])
    long_form = {"type": "volume" if source == name else "bind", "source": source, "target": target}
    return long_form if choose.random() < .3 else f"{source}:{target}"


def random_services(choose):
    common = random_deploy(choose)  # PyYAML writes an object that is used twice with an anchor.

    def service(image, *mounts, **keys):
        deploy = common if choose.random() < .5 else random_deploy(choose)
        return {"image": image, **keys} | ({"deploy": deploy} if deploy else {}) | (
            {"volumes": list(mounts)} if mounts else {})

    uploads = random_mount(choose, "uploads", "/app/media")
    data = random_mount(choose, "data", "/var/lib/postgresql/data")
    host_port = {"target": 6379, "published": 6379, "mode": "host"}
    kinds = [{"db": service(choose.choice(["postgres:16"] * 3 + ["postgres:${PG:-14}"]), data,
                            environment={"POSTGRES_PASSWORD": "${PASSWORD}"})},
             {"sql": service("mariadb:11", random_mount(choose, "sql", "/var/lib/mysql"), env_file="app.env")},
             {"queue": service(choose.choice(["redis:7.2", "rabbitmq:4"]), random_mount(choose, "queue", "/data"),
                               **choose.choice([{}, {}, {"ports": [host_port]}]))},
             {"worker": service("shop/web:1", uploads, command="work")},
             {"backup": service("shop/backup:1", "uploads:/from:ro")},
             {f"etcd{number}": service("etcd:v3.5.9", f"etcd{number}:/data", environment=ETCD) for number in (1, 2, 3)}]
    services = {"web": service("shop/web:1", *[uploads] * (choose.random() < .7), ports=["80:80"], env_file="app.env")}
    for kind in choose.sample(kinds, choose.randint(1, 4)):
        services |= kind
    return services


def stack_text(choose, version, services, per_task=False, encrypted=False):
    mounts = [mount for service in services.values() for mount in service.get("volumes", [])]
    sources = [mount["source"] if isinstance(mount, dict) else mount.split(":")[0] for mount in mounts]
    volumes = {name: choose.choice([None, {}, {"driver": "local"}]) for name in sources if name.isalnum()}
    if "uploads" in volumes and version != "3.2" and per_task:
        volumes["uploads"] = {"name": "uploads-{{.Task.Slot}}"}
    networks = {"default": {"driver_opts": {"encrypted": ""}}} if encrypted else {}
    sections = {"version": version, "services": services, "volumes": volumes, "networks": networks}
    text = yaml.safe_dump({key: value for key, value in sections.items() if value},
                          sort_keys=False, indent=choose.choice([2, 4]), width=1000,
                          default_flow_style=choose.choice([False, False, None]))
    lines = [f"{line}  # note {number}" if choose.random() < .2 else line
             for number, line in enumerate(text.splitlines())]
    ending = choose.choice(["\n", "\n", "\r\n"])
    return ending.join(["# The shop.", *lines]) + choose.choice([ending, ending, ""])


def write_files(choose, form):
    services, version = random_services(choose), choose.choice(["3.2", "3.7", "3.8"])
    text = stack_text(choose, version, services, per_task=choose.random() < .2, encrypted=choose.random() < .3)
    files = {"stack.yml": text, "app.env": f"API_KEY={SECRET}\n",
             "vars.env": f"PASSWORD={SECRET}\nDATA=/opt/{SECRET}\nPG=17\n"}
    if form == "two files":
        files["more.yml"] = stack_text(choose, version, {"web": {"deploy": random_deploy(choose) | {"replicas": 1}}})
    if "cluster.toml" in FORMS[form]:
        compose = "[stack]\ncompose = 'stack.yml'  # ours\n" if form == "compose" else ""
        files["cluster.toml"] = "# The nodes.\n" + ZONES + compose
    for name, text in files.items():
        pathlib.Path(name).write_bytes(text.encode())
        os.chmod(name, choose.choice([0o600, 0o640, 0o644]))


def comments_outside(text, removed):
    """Returns the comments outside the removed services, whose own comments may disappear with them."""
    if removed:
        indent = re.search(r"^ +", text, re.M)[0]
        text = re.sub(rf"^{indent}({'|'.join(removed)}):.*\n?({indent} .*\n?)*", "", text, flags=re.M)
    return re.findall(r"#[^\r\n]*", text)


def check_text(before, after):
    old, new = yaml.safe_load(before), yaml.safe_load(after)
    removed = old["services"].keys() - new["services"].keys()
    assert set(comments_outside(before, removed)) <= set(comments_outside(after, ())), "a comment is gone"
    assert after.count("\n") == after.count("\r\n") or "\r\n" not in before and "\r" not in after, "line endings differ"
    assert "swarmplan." not in after and "-job" not in after, "something was declared"
    assert new.get("volumes", {}).keys() == old.get("volumes", {}).keys()
    for name, service in new["services"].items():
        was = old["services"][name]
        changed = {key for key in service.keys() | was.keys() if service.get(key) != was.get(key)}
        assert changed <= {"deploy", "volumes"}, (name, changed)


def as_client_reads(files):
    """Returns the merged stack, or None if the client refuses it."""
    command = ["docker", "stack", "config", *(word for file in files for word in ("-c", file))]
    done = subprocess.run(command, capture_output=True, check=False, env=os.environ | {"PASSWORD": SECRET, "PG": "17"})
    return yaml.safe_load(done.stdout) if done.returncode == 0 else None


def check_plan(said):
    """Only a pin that --fix still asks for may stop the plan."""
    done = swarmplan("plan", "cluster.toml", "--env-file", "vars.env", codes=(0, 1))
    errors = re.findall(r"error: (.*)", done.stderr.decode()) if done.returncode else []
    assert errors or not done.returncode, done.stderr
    for error in errors:
        unpinned = re.fullmatch(r"services\.(\w+) .*\[volume-left-behind\]", error)
        assert unpinned and f"pin:{unpinned[1]}" in said, (error, said)


def one_run(seed):
    choose = random.Random(seed)
    form, shared = choose.choice(list(FORMS)), choose.random() < .7
    write_files(choose, form)
    options = ["--env-file", "vars.env"] + ["--shared", "/mnt/shared"] * shared
    inputs, files = FORMS[form] + options, files_in()
    modes = {name: os.stat(name).st_mode for name in files}
    stacks = sorted((name for name in files if name.endswith(".yml")), reverse=True)
    accepted = ASKS_CLIENT and form != "compose" and as_client_reads(stacks)
    before = application_of(*inputs)
    names = [("shop_" if form == "named" else "") + name for name in yaml.safe_load(files["stack.yml"])["services"]]
    share_of_answers = choose.choice([0, .5, 1, 1])
    inputs += [word for name in names for edit in ("restart", "replicas", "pin", "recipe", "move")
               if choose.random() < share_of_answers for word in ("--allow", f"{edit}:{name}")]
    inputs += ["--unsafe"] * (choose.random() < .6)
    assert SECRET.encode() not in swarmplan("report", *inputs, "--diff", codes=(0, 1)).stdout

    output = fix(*inputs)
    deployed = deployed_files(output) or stacks
    recipes = [word for name in deployed[len(stacks):]
               for word in (["--stack", "shop=" + name] if form == "named" else [name])]
    after = application_of(*FORMS[form], *recipes, *options)
    for level, state in before["verdict"].items():
        # After pinning, the node of the service is known, and its loss stops the service for certain.
        is_pinned = state == "may_stop" and b"pinned" in output
        assert STATES.index(after["verdict"][level]) <= STATES.index(state) + is_pinned, (state, after["verdict"])
    assert {part["id"] for part in after["parts"] if part.get("restarts_empty")} <= {
        part["id"] for part in before["parts"] if part.get("restarts_empty")}
    assert swarmplan("report", *FORMS[form], *recipes, *options, "-q").stdout == output.splitlines(True)[-1]
    assert modes == {name: os.stat(name).st_mode for name in files}
    for name in stacks:
        check_text(files[name].decode(), pathlib.Path(name).read_bytes().decode())
    if accepted:
        assert (result := as_client_reads(deployed)), "Docker refuses the result"
        check_differences(accepted, result, one_line(output))
    if form == "compose":
        check_plan(one_line(output))
    return {"changed": files_in() != files, "green by --fix": is_green(after) and not is_green(before),
            "with a recipe": pathlib.Path("recipes").exists(), "asked Docker": bool(accepted)}


if __name__ == "__main__":
    if ASKS_CLIENT:
        sys.argv.remove("--client")
        if not shutil.which("docker") or b"--compose-file" not in subprocess.run(
                ["docker", "stack", "config", "--help"], capture_output=True, check=False).stdout:
            print("There is no docker client with `docker stack config`.")
            sys.exit(77)
    run_seeds(one_run, {"changed": .8, "green by --fix": .3, "with a recipe": .2, "asked Docker": .5 * ASKS_CLIENT})
