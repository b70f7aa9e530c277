"""against_compose.py SWARMPLAN COMPOSE COUNT [FIRST_SEED]: compares what deploy.sh gives the Swarm with what Compose
makes of the same files in the same shell. A stack with `files` is compared with `docker stack config`.

The Swarm is a mock, and both clients are real. A fresh plan must deploy the same. After an edit or in another
shell, the script may also refuse, or name the difference in its last line. A new plan must then deploy the same."""
import collections
import contextlib
import json
import multiprocessing
import random
import shutil
import sys
import tempfile

import yaml
from deploy_runs import SUCCESS, deploy, run, swarmplan, write
from random_projects import FIXED_AT_DEPLOY, Project
from typed_env_files import VALUES

COMPOSE, DOCKER = sys.argv[2], shutil.which("docker")


def compose_config(*options, shell=None):
    done = run([COMPOSE, "--project-name", "shop", *options, "config", "--format", "json"], shell)
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout.replace("$$", "$"))


def essentials(stack):
    """Leaves out the ports on 127.0.0.1, which `stack --explain` lists. Swarm prints {{"{{"}} as two braces."""
    return {name: {
        "image": service["image"],
        "command": service.get("command"),
        "replicas": service.get("deploy", {}).get("replicas", 1),
        "environment": {key: value.replace('{{"{{"}}', "{{")
                        for key, value in service.get("environment", {}).items() if value is not None},
        "ports": sorted((int(port["published"]), port["target"])
                        for port in service.get("ports", []) if port.get("host_ip") != "127.0.0.1"),
        "mounts": sorted((mount["type"], mount["source"], mount["target"], mount.get("read_only", False))
                         for mount in service.get("volumes", [])),
    } for name, service in stack["services"].items()}


def essentials_in_swarm(services):
    """Writes the services as a stack file would."""
    def as_in_file(service):
        mounts = service.spec["TaskTemplate"]["ContainerSpec"].get("Mounts", [])
        return {"image": service.image, "command": service.command, "environment": service.environment,
                "deploy": {"replicas": service.spec["Mode"]["Replicated"]["Replicas"]},
                "ports": [{"published": published, "target": target} for published, target in service.ports],
                "volumes": [{"type": each["Type"], "source": each["Source"].removeprefix("shop_"),
                             "target": each["Target"], "read_only": each.get("ReadOnly", False)} for each in mounts]}

    return essentials({"services": {name.removeprefix("shop_"): as_in_file(each) for name, each in services.items()}})


def expected(project):
    env_files = [word for name in project.env_files for word in ("--env-file", name)]
    if not project.as_written:
        files = [word for name in project.files for word in ("--file", name)]
        return essentials(compose_config(*env_files, *files, shell=project.shell))
    write("all.yml", yaml.safe_dump({"services": {"all": {"image": "all", "environment": project.names}}}))
    values = essentials(compose_config(*env_files, "--file", "all.yml", shell=project.shell))["all"]["environment"]
    done = run([DOCKER, "stack", "config", *(word for name in project.files for word in ("-c", name))], values)
    assert done.returncode == 0, done.stderr
    return essentials(yaml.safe_load(done.stdout))


def outcome(project):
    done = deploy(shell=project.shell)
    if done.code != 0:
        assert "--allow stale" in done.output and not done.writes, done.output
        return "refused", done
    deployed, wanted = essentials_in_swarm(done.services), expected(project)
    if deployed == wanted:
        return "equal", done
    differences = [(name, key, deployed[name][key], value) for name in wanted
                   for key, value in wanted[name].items() if deployed[name][key] != value]
    assert done.last_line != SUCCESS and any(name in done.last_line for name in project.names), differences
    assert all(key != "image" for _, key, _, _ in differences), differences
    return "named", done


def check_fresh_plan(project):
    swarmplan("plan", "cluster.toml", *project.options(), shell=project.shell)
    result, done = outcome(project)
    assert result == "equal" or "is empty in a service" in done.last_line, done.output
    return "fresh plan: " + result


def check_project(project):
    results = [check_fresh_plan(project)]
    for _ in range(3):
        kind, name = project.edit()
        result, done = outcome(project)
        is_open = project.at_deploy and kind in ("env file", "shell", "service's value") and name not in FIXED_AT_DEPLOY
        if kind == "comment" or project.as_written or is_open:
            assert result == "equal" or "is empty in a service" in done.last_line, (kind, name, done.output)
        results.append(f"{kind}: {result}")
        if result != "equal":
            results.append(check_fresh_plan(project))
    return results


def check_seed(seed):
    folder = tempfile.mkdtemp()
    with contextlib.chdir(folder):
        project = Project(random.Random(seed))
        try:
            results = check_project(project)
        except AssertionError as error:
            print(f"seed {seed}, in {folder}, with {project.options()} and {project.shell}: {error}", flush=True)
            return ["FAILED"]
    shutil.rmtree(folder)
    return results


def check_table():
    with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
        write("compose.yml", "services: {web: {image: web, environment: [V]}}")
        for text, value in VALUES:
            write(".env", text)
            seen = compose_config()["services"]["web"]["environment"]["V"]
            assert seen == value, (text, seen)


if __name__ == "__main__":
    check_table()
    first = int(sys.argv[4]) if len(sys.argv) > 4 else 0
    with multiprocessing.Pool() as pool:
        counts = collections.Counter(sum(pool.map(check_seed, range(first, first + int(sys.argv[3]))), []))
    print("\n".join(f"{count:5} {result}" for result, count in sorted(counts.items())))
    sys.exit("FAILED" in counts)
