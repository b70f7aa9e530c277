"""against_compose.py SWARMPLAN COMPOSE COUNT [FIRST_SEED]: compares what a Swarm gets with what Compose makes of the
same files in the same shell, also after edits.

A converted stack goes through `stack --values`. Its written file must give Docker alone the same, or be refused. A
stack with `files` goes through `deploy`, and is compared with `docker stack config`. The Swarm is a mock, and both
clients are real."""
import collections
import contextlib
import json
import multiprocessing
import random
import shutil
import sys
import tempfile

import yaml
from deploy_runs import SWARMPLAN, deploy, read, run, write
from random_projects import Project
from typed_env_files import VALUES
from with_values import plain_deploy

COMPOSE, DOCKER = sys.argv[2], shutil.which("docker")
BOUND_PORT = "    - ${BIND:"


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


def env_file_options(project):
    return [word for name in project.env_files for word in ("--env-file", name)]


def values_of(project):
    """Returns the variables as Compose finds them in the env files and the shell."""
    write("all.yml", yaml.safe_dump({"services": {"all": {"image": "all", "environment": project.names}}}))
    stack = compose_config(*env_file_options(project), "--file", "all.yml", shell=project.shell)
    return essentials(stack)["all"]["environment"]


def assert_same(services, wanted):
    assert isinstance(services, dict), services
    deployed = essentials_in_swarm(services)
    assert deployed == wanted, [(name, key, deployed[name][key], value) for name in wanted
                                for key, value in wanted[name].items() if deployed[name][key] != value]


def deploy_with_bound_port(project):
    """Swarm would open a port on 127.0.0.1 to everybody, so only a comment lets it through."""
    refused = deploy(*project.options(), shell=project.shell)
    assert (refused.code, refused.writes) == (1, []) and "allow port-misread" in refused.output, refused.output
    text = read(project.files[0])
    comment = "    # swarmplan: allow port-misread because a firewall protects it\n"
    write(project.files[0], text.replace(BOUND_PORT, comment + BOUND_PORT))
    deployed = deploy(*project.options(), shell=project.shell)
    write(project.files[0], text)
    return deployed


def check_as_written(project):
    values = values_of(project)
    done = run([DOCKER, "stack", "config", *(word for name in project.files for word in ("-c", name))], values)
    assert done.returncode == 0, done.stderr
    is_bound = values.get("BIND") == "127.0.0.1" and BOUND_PORT in read(project.files[0])
    deployed = deploy_with_bound_port(project) if is_bound else deploy(*project.options(), shell=project.shell)
    assert deployed.code == 0, deployed.output
    assert_same(deployed.services, essentials(yaml.safe_load(done.stdout)))
    return ["as written, with an allowed port: equal" if is_bound else "as written: equal"]


def check_converted(project):
    files = [word for name in project.files for word in ("--file", name)]
    wanted = essentials(compose_config(*env_file_options(project), *files, shell=project.shell))
    filled = run([SWARMPLAN, "stack", "--values", *project.options()], project.shell)
    assert filled.returncode == 0, filled.stderr
    assert_same(plain_deploy(filled.stdout), wanted)
    written = run([SWARMPLAN, "stack", "--interpolate", *project.options()], project.shell)
    assert written.returncode == 0, written.stderr
    results = ["with values: equal"]
    for name, shell in ("all exported", values_of(project)), ("none exported", project.shell):
        services = plain_deploy(written.stdout, shell)
        if isinstance(services, dict):
            assert_same(services, wanted)
        else:
            assert "required variable" in services, services
        results.append(f"written, {name}: {'equal' if isinstance(services, dict) else 'refused'}")
    return results


def check_project(project):
    results = []
    for _ in range(3):
        results += check_as_written(project) if project.as_written else check_converted(project)
        project.edit()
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
