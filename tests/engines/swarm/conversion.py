"""Deploys compose files twice on the engine of DOCKER_HOST, and compares what `docker service inspect` says of them.

usage: conversion.py SWARMPLAN

Once as docker's own client takes them, once as the stack that swarmplan makes of them. Where the client refuses a file,
or reads it differently than Compose does, it gets a second one: the form for Swarm as a person would write it. A
service may have more than its file says, if `swarmplan stack --explain` lists it; it may never have less.
"""
import json
import os
import re
import subprocess
import sys
import time

SPEC = """[cluster]
name = "shop"
[fra]
a = { managers = 1, workers = 2 }
b = { managers = 1, workers = 2 }
c = { managers = 1, workers = 2 }
[stack]
compose = [%s]
"""

# Every service has an image and no replica. One text: docker takes it as it is. Two: as in a compose file, and for Swarm.
SERVICES = [
    ["command: sh -c 'echo \"a b\" $$HOME'\nentrypoint: [/x, run]\nworking_dir: /w\nuser: '1:2'\nhostname: h"],
    ["command: [sh, -c, \"a\\tb\\n\"]\nhostname: '{{.Service.Name}}-{{.Task.Slot}}'"],
    ["environment: [A=1, B=x=y, C=, 'D=a b', 'E=pa$$word']\nlabels: {a: 1, b: x, c: 1.10, d: 0x1F, e: 1e3}"],
    ["environment: {A: 1, B: 1.50, C: 'true', D: 1e21, E: 0.00001, F: 12345678901234567890, G: , H: 'no'}"],
    ["environment: {A: '${SET}', B: '${UNSET:-x y}', C: '${UNSET-d}', D: 'a${SET}b$$c', E: '${EMPTY:-d}', F: '${EMPTY-d}'}"],
    ["ports: ['20101:81', '20102:82/udp', '20103-20105:90-92', {target: 99, published: 20106, mode: host}, '83']"],
    ["ports: ['127.0.0.1:20107:80', '[::1]:20108:81']", "ports: []"],
    ["volumes: ['data:/d', 'data:/e:ro', 'data:/n:nocopy', /anonymous, '/srv:/h:rshared', {type: tmpfs, target: /t, tmpfs: {size: 1000}}]"],
    ["volumes: [{type: bind, source: /srv, target: /s, read_only: true, bind: {propagation: rslave}}, {type: volume, target: /a}]"],
    ["volumes: ['named:/n', 'driven:/m']"],
    ["networks: [back]\ncap_add: [NET_ADMIN]\ncap_drop: [ALL]\ndns: 1.1.1.1\ndns_search: [a.example]\nextra_hosts: ['h:1.2.3.4']"],
    ["networks: {back: {aliases: [x, other]}, default: }\ndns: [1.1.1.1, 9.9.9.9]\ndns_search: a.example"],
    ["healthcheck: {test: curl x, interval: 90s, timeout: 1m30s, retries: 3, start_period: 2s}\nstop_grace_period: 1m5s"],
    ["healthcheck: {test: [CMD, curl, 'a b'], interval: 1.5s}\nstop_signal: SIGINT"],
    ["healthcheck: {disable: true}\ninit: true\ntty: true\nstdin_open: true\nread_only: true"],
    ["logging: {driver: json-file, options: {max-size: 10m, max-file: 3}}\nulimits: {nproc: 5, nofile: {soft: 1, hard: 2}}"],
    ["sysctls: {net.core.somaxconn: 1024}\nisolation: default"],
    ["sysctls: [net.core.somaxconn=1024, net.ipv4.ip_unprivileged_port_start=0]\nlogging: {driver: none}"],
    ["secrets: [key, {source: key, target: t, uid: '1', gid: '2', mode: 0440}]\nconfigs: [conf, {source: conf, target: /c}]"],
    ["secrets: [own]\nconfigs: [{source: site, target: /etc/site, mode: 0400}]"],
    ["deploy: {mode: global, labels: [a=b, c], endpoint_mode: dnsrr, resources: {limits: {cpus: '1.5', memory: 1g}, "
     "reservations: {cpus: '0.001', memory: 64M, generic_resources: [{discrete_resource_spec: {kind: gpu, value: 2}}]}}}"],
    ["deploy: {replicas: 0, placement: {constraints: [node.role==worker], preferences: [{spread: node.labels.zone}], "
     "max_replicas_per_node: 2}, update_config: {parallelism: 2, delay: 90s, order: start-first, max_failure_ratio: 0.1}, "
     "rollback_config: {parallelism: 0, failure_action: continue}, restart_policy: {condition: on-failure, delay: 5s, "
     "max_attempts: 3, window: 2m}}"],
    ["deploy: {replicas: 0, placement: {constraints: [node.role == manager]}}"],
    ["deploy: {replicas: 0, placement: {constraints: [node.labels.role != manager, node.labels.disk == ssd]}, "
     "restart_policy: {condition: none}}"],
    ["deploy: {replicas: 0, update_config: {failure_action: continue, monitor: 1m, parallelism: 0}}"],
    ["deploy: {replicas: '${NONE}', resources: {limits: {memory: '${SET}00m'}}}"],
    ["deploy: {mode: global, placement: {constraints: [node.platform.os == linux]}}"],
    ["command: '{a: b} # no comment'\nuser: 'yes'\nhostname: '1.10'\nlabels: {a: 'on', b: '2024-01-01', c: '~', d: 'a: b', e: 'é'}",
     "command: ['{a:', 'b}', '#', 'no', 'comment']\nuser: 'yes'\nhostname: '1.10'\n"
     "labels: {a: 'on', b: '2024-01-01', c: '~', d: 'a: b', e: 'é'}"],
    ["env_file: one.env"],
    ["env_file: [one.env, two.env]\nenvironment: {ONE: changed}"],
    # What docker stack deploy refuses or ignores.
    ["mem_limit: 64m", "deploy: {replicas: 0, resources: {limits: {memory: 64m}}}"],
    ["mem_limit: 64m\nmem_reservation: 32m\ncpus: 0.5\npids_limit: 100",
     "deploy: {replicas: 0, resources: {limits: {memory: 64m, cpus: '0.5', pids: 100}, reservations: {memory: 32m}}}"],
    ["restart: 'on-failure:3'", "deploy: {replicas: 0, restart_policy: {condition: on-failure, max_attempts: 3}}"],
    ["restart: unless-stopped", "deploy: {replicas: 0, restart_policy: {condition: any}}"],
    ["restart: always\ncontainer_name: box\ndepends_on: {s0: {condition: service_started}}",
     "networks: {default: {aliases: [box]}}\ndeploy: {replicas: 0, restart_policy: {condition: any}}"],
    ["scale: 0\nexpose: [80]\nbuild: .\nlinks: [s0]", ""],
    ["tmpfs: [/run, '/tmp:size=64m']",
     "volumes: [{type: tmpfs, target: /run}, {type: tmpfs, target: /tmp, tmpfs: {size: 67108864}}]"],
    ["shm_size: 64m", "volumes: [{type: tmpfs, target: /dev/shm, tmpfs: {size: 67108864}}]"],
    ["privileged: true\ndevices: [/dev/null]\npid: host\nsecurity_opt: [no-new-privileges]", ""],
]

TOP = """networks:
  back: {driver: overlay, attachable: true, internal: true, labels: {a: b}}
volumes:
  data:
  named: {name: real-name}
  driven: {driver: local, driver_opts: {type: tmpfs, device: tmpfs}, labels: {x: '1'}}
secrets: {key: {external: true}, own: {file: own.txt}}
configs: {conf: {external: true}, site: {file: site.txt}}
"""

# Merged as `docker stack deploy -c first -c second` merges them.
SECOND = """version: "3.9"
services:
  s2: {environment: {B: 2, Z: 1}, labels: {b: other}}
  s10: {cap_add: [SYS_TIME], dns: 2.2.2.2}
  s12: {healthcheck: {retries: 5}}
  s21: {deploy: {labels: {more: '1'}, placement: {constraints: [node.labels.x == y]}}}
"""

FILES = {"one.env": "ONE=1\nTWO=a b\n# no\n", "two.env": "TWO=2\n", "own.txt": "a", "site.txt": "b"}
VALUES = {"SET": "1", "EMPTY": "", "NONE": "0"}


def compose(form):
    """All services in one file; `form` 0 is that of docker compose, -1 that of Swarm."""
    text = 'version: "3.9"\nservices:\n'
    for number, forms in enumerate(SERVICES):
        lines = forms[form]
        if "deploy:" not in lines and "scale:" not in lines:
            lines = (lines + "\ndeploy: {replicas: 0}").strip()
        text += f"  s{number}:\n    image: box:1\n" + "".join(f"    {line}\n" for line in lines.splitlines())
    return text + TOP


def run(*command, text=None, env=None):
    return subprocess.run(command, input=text, text=True, capture_output=True, check=False,
                          env={**os.environ, **VALUES, **(env or {})})


def deploy(*files, text=None):
    done = run("docker", "stack", "deploy", "--resolve-image", "never", *(part for file in files for part in ("-c", file)),
               "shop", text=text)
    if done.returncode != 0:
        sys.exit(f"FAILED: the engine refuses {' '.join(files)}: {done.stderr}")


def inspect(kind):
    names = run("docker", kind, "ls", "-q", "--filter", "label=com.docker.stack.namespace=shop").stdout.split()
    return json.loads(run("docker", kind, "inspect", *names).stdout) if names else []


def specs():
    """The specs of the services by name, with names in place of ids, which are new each time. The names of secrets and
    configs are without the hash of their content, which swarmplan adds and `--explain` lists."""
    networks = {each["Id"]: each["Name"] for each in inspect("network")}
    services = {}
    for service in inspect("service"):
        spec = service["Spec"]
        for network in spec["TaskTemplate"].get("Networks", []):
            network["Target"] = networks[network["Target"]]
        container = spec["TaskTemplate"]["ContainerSpec"]
        for grant in (container.get("Secrets") or []) + (container.get("Configs") or []):
            for kind in ("Secret", "Config"):
                if grant.pop(f"{kind}ID", None):
                    grant[f"{kind}Name"] = re.sub("-[0-9a-f]{12}$", "", grant[f"{kind}Name"])
        services[spec["Name"]] = spec
    return services


def remove():
    """A network that a service still holds is removed a moment later."""
    until = time.monotonic() + 600
    while run("docker", "stack", "rm", "shop").returncode != 0 or any(map(inspect, ("service", "network", "secret", "config"))):
        if time.monotonic() > until:
            sys.exit("FAILED: the stack cannot be removed")
        time.sleep(0.2)


def leaves(value, path=""):
    """Path and value of each scalar; items of lists by themselves, for their order means nothing."""
    if isinstance(value, dict):
        return {leaf for key, each in value.items() for leaf in leaves(each, f"{path}.{key}")}
    if isinstance(value, list) and path.endswith((".Command", ".Args", ".Test")):
        return {(path, json.dumps(value))}
    if isinstance(value, list):
        return {(path, json.dumps(each, sort_keys=True)) for each in value}
    return set() if value in (None, "", 0, False) else {(path, json.dumps(value))}


POLICY = {"Parallelism": "parallelism", "Delay": "delay", "FailureAction": "failure_action", "Monitor": "monitor",
          "Order": "order"}


def explained(path, value, lines):
    """Whether `--explain` says of this service that the stack adds it."""
    if path.endswith(".Constraints"):
        return any(f"placement.constraints: {json.loads(value)}" in line for line in lines)
    if path.endswith(".Preferences"):
        return any(json.loads(value)["Spread"]["SpreadDescriptor"] in line for line in lines)
    for policy, key in (("UpdateConfig", "update_config"), ("RollbackConfig", "rollback_config")):
        if path.startswith(f".{policy}."):
            return any(line.lstrip().startswith(key) or f" {key}: " in line for line in lines
                       if f"{POLICY[path.split('.')[-1]]}: " in line)
    return False


def differences(name, theirs, ours, lines):
    """Lines of `--explain` that speak of every service, or of this one."""
    mine = [line for line in lines if line.startswith("  every service: ") or name in line.split(":")[0].replace(",", " ").split()]
    expected, found = leaves(theirs), leaves(ours)
    replaced = {path for path, value in found - expected if explained(path, value, mine)}
    wrong = [f"{name}: {path} lacks {value}" for path, value in sorted(expected - found)
             if path not in replaced or path.endswith((".Constraints", ".Preferences"))]
    return wrong + [f"{name}: {path} has {value}, which --explain does not list"
                    for path, value in sorted(found - expected) if not explained(path, value, mine)]


def compare(swarmplan, plain, files):
    """`plain`: for docker's client; `files`: for swarmplan."""
    deploy(*plain)
    theirs = specs()
    remove()
    with open("cluster.toml", "w", encoding="utf-8") as file:
        file.write(SPEC % ", ".join(f'"{name}"' for name in files))
    stack, explain = (run(swarmplan, "stack", "cluster.toml", option) for option in ("--values", "--explain"))
    if stack.returncode != 0:
        sys.exit(f"FAILED: {' '.join(files)} cannot be converted: {stack.stderr}")
    deploy("-", text=stack.stdout)
    ours = specs()
    remove()
    added = explain.stdout.partition("Added to deploy where the files say nothing of it:\n")[2].splitlines()
    wrong = [f"services: {sorted(theirs.keys() ^ ours.keys())}"] if theirs.keys() != ours.keys() else []
    for name in sorted(theirs.keys() & ours.keys()):
        wrong += differences(name.removeprefix("shop_"), theirs[name], ours[name], added)
    print(f"{len(theirs)} services of {' and '.join(files)}: {len(wrong)} differences", *wrong, sep="\n", flush=True)
    return not wrong


def main(swarmplan):
    for name, content in {**FILES, "compose.yml": compose(0), "swarm.yml": compose(-1), "second.yml": SECOND}.items():
        with open(name, "w", encoding="utf-8") as file:
            file.write(content)
    assert run("docker", "secret", "create", "key", "-", text="x").returncode == 0
    assert run("docker", "config", "create", "conf", "-", text="x").returncode == 0
    right = [compare(swarmplan, ["swarm.yml"], ["compose.yml"]),
             compare(swarmplan, ["swarm.yml", "second.yml"], ["compose.yml", "second.yml"])]
    print(run("docker", "version", "--format", "engine {{.Server.Version}}, client {{.Client.Version}}").stdout.strip())
    return 0 if all(right) else 1


sys.exit(main(os.path.abspath(sys.argv[1])))
