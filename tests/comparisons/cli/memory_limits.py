#!/usr/bin/python3
"""memory_limits.py BINARY [--all | KIND…]: no input takes more than 512 MB.

For each kind of large input, runs the command that needs most for it, on one size that is admitted and on sizes that
are refused. The sizes lie on either side of a limit of planner/base/text/size_limits.hpp, or within a few per cent of where
the estimate of planner/commands/pipeline/memory_needed.cpp reaches its limit. What these limits do not foresee is stopped
by cli/process/memory_limit.cpp. Only the release build means anything here.
--all adds the kinds that take long.
"""
import json
import os
import resource
import shutil
import subprocess
import sys
import tempfile

sys.path.append(os.path.join(os.path.dirname(__file__), "../../bench"))
from shapes import separate_stacks  # noqa: E402

MOST_BYTES = 512_000_000
SMALL = "".join(f"[r.{zone}]\nmanagers = 1\nworkers = 2\n" for zone in "abc")
MANAGER = '{"ID":"m","Spec":{"Role":"manager","Availability":"active"},"Status":{"State":"ready"}'


def each(count, make, between=""):
    return between.join(make(i) for i in range(count))


def services(count, scale="replicas = 1"):
    return each(count, lambda i: f'[services.s{i}]\nimage = "a:1"\n{scale}\n')


ONE = services(1)


def zones(count, workers):
    """Three of them have a manager too."""
    return each(count, lambda i: f"[r{i // 100}.z{i}]\nworkers = {workers}\n" + "managers = 1\n" * (i < 3))


def regions(count):
    """With the addresses that DNS and tunnels need."""
    def node(i, number, role):
        host = f"{number}.{i >> 8}.{i & 255}"
        return f'{{ hostname = "{role}{i}", role = "{role}", address = "10.{host}", public = "8.{host}" }}'
    return each(count, lambda i: f"[r{i}]\nlocation = {{ lat = {i % 80}, lon = {i % 170} }}\n"
                f"a.nodes = [{node(i, 0, 'loadbalancer')}, {node(i, 1, 'manager' if i < 3 else 'worker')}]\n")


def spec(text):
    return {"in.toml": text}


def stack(count, service, before=""):
    return f'version: "3.8"\n{before}services:\n' + each(count, lambda i: f"  s{i}: {{{service}}}\n")


def composed(text, **others):
    return {"in.toml": '[stack]\ncompose = "in.yml"\n' + SMALL, "in.yml": text, **others}


def dump(count, make):
    return {"in.json": f"[{MANAGER}}}," + each(count, make, ",") + "]"}


def dumped_service(i, container=""):
    return f'{{"ID":"s{i}","Spec":{{"Name":"s{i}","TaskTemplate":{{"ContainerSpec":{{{container}}}}}}}}}'


def inspected_task():
    """With the members that docker inspect prints for a task with one network."""
    times = {"Version": {"Index": 123456}, "CreatedAt": "2026-01-01T10:00:00.123456789Z",
             "UpdatedAt": "2026-01-01T10:00:01.123456789Z"}
    ipam = {"Driver": {"Name": "default"}, "Configs": [{"Subnet": "10.0.0.0/14", "Gateway": "10.0.0.1"}]}
    labels = {"com.docker.stack.namespace": "shop"}
    container = {"Image": f"registry.example/web:1@sha256:{0:064}", "Labels": labels, "Isolation": "default",
                 "Env": [f"SETTING_{k}=value-of-setting-{k}" for k in range(12)],
                 "Privileges": {"CredentialSpec": None, "SELinuxContext": None, "NoNewPrivileges": False}}
    network = {"ID": f"{0:025}", **times, "Spec": {"Name": "shop_default", "Labels": labels, "Scope": "swarm",
                                                   "DriverConfiguration": {"Name": "overlay"}},
               "DriverState": {"Name": "overlay", "Options": {"com.docker.network.driver.overlay.vxlanid_list": "4097"}},
               "IPAMOptions": ipam}
    return {"ID": f"t{0:024}", **times, "Labels": {},
            "Spec": {"ContainerSpec": container, "Resources": {}, "ForceUpdate": 0,
                     "Placement": {"Platforms": [{"Architecture": "amd64", "OS": "linux"}]},
                     "Networks": [{"Target": f"{0:025}", "Aliases": ["web"]}]},
            "ServiceID": f"s{0:024}", "Slot": 1, "NodeID": f"n{0:024}",
            "Status": {"Timestamp": times["UpdatedAt"], "State": "running", "Message": "started", "PortStatus": {},
                       "ContainerStatus": {"ContainerID": f"{0:064}", "PID": 12345, "ExitCode": 0}},
            "DesiredState": "running", "NetworksAttachments": [{"Network": network, "Addresses": ["10.0.1.5/14"]}],
            "Volumes": None}


def listed_tasks(count):
    """Yields the pieces of the engine's list of that many tasks."""
    task = json.dumps(inspected_task())
    for i in range(count):
        yield ("," if i else "[") + task.replace(f"t{0:024}", f"t{i:024}")
    yield "]"


def listed_ids(count):
    """Yields the pieces of a list of that many objects that have only an ID."""
    for i in range(count):
        yield f'{"," if i else "["}{{"ID":"{i}"}}'
    yield "]"


def inspected(count):
    """Yields the pieces of a dump of 999 nodes, 100 services and that many tasks, indented as by docker inspect."""
    def indented(value):
        return json.dumps([value], indent=4)[2:-2]
    task = indented(inspected_task())
    yield "[\n"
    for i in range(count):
        yield (task.replace(f"t{0:024}", f"t{i:024}").replace(f"s{0:024}", f"s{i % 100:024}")
               .replace(f"n{0:024}", f"n{i % 999:024}").replace('"Slot": 1,', f'"Slot": {i // 100 + 1},') + ",\n")
    for i in range(100):
        yield indented({"ID": f"s{i:024}", "Spec": {
            "Name": f"s{i}", "Labels": {"com.docker.stack.namespace": "shop"},
            "Mode": {"Replicated": {"Replicas": count // 100}},
            "TaskTemplate": {"ContainerSpec": {"Image": "a:1"}}}}) + ",\n"
    yield ",\n".join(indented({"ID": f"n{i:024}", "Status": {"State": "ready"}, "Description": {"Hostname": f"h{i}"},
                               "Spec": {"Role": "manager" if i < 3 else "worker", "Availability": "active",
                                        "Labels": {"zone": f"z{i % 3}"}}}) for i in range(999)) + "\n]\n"


PLAN, FORMAT, REPORT = "plan in.toml -o out", "fmt in.toml", "report in.json"
SIMULATE = "simulate in.toml --seeds 1 --format json --fail r0.z0"
LINT, SARIF = "lint in.yml", "lint in.yml --format sarif"
LABELS = "[defaults.workers]\nlabels = {" + each(30, lambda i: f'k{i} = "value{i}"', ", ") + "}\n"
# The nodes, the services and the tasks are the files of these names. It fails if it has inherited the limit.
FAKE_DOCKER = r"""#!/bin/sh
[ "$(ulimit -d)" = unlimited ] && [ "$*" = "system dial-stdio" ] || exit 1
echo '[]' >list && echo '{}' >info
while read -r _ path _; do
  while read -r header && [ "${#header}" -gt 1 ]; do :; done
  file=${path##*/} && file=${file%%\?*}
  [ -e "$file" ] || file=list
  printf 'HTTP/1.1 200 OK\r\nApi-Version: 1.44\r\nTransfer-Encoding: chunked\r\n\r\n%x\r\n' "$(wc -c <"$file")"
  cat "$file" && printf '\r\n0\r\n\r\n'
done
"""
VOLUMES = "x-a: &a [" + each(200, lambda i: f"./v{i}:/d{i}", ", ") + "]\n"

# name: command, the files for a size, the size that is admitted, those that are refused
KINDS = {
    "dotted-keys": (FORMAT, lambda n: spec(each(n, lambda i: f"k{i}{'.a' * 9} = 1\n")), 80_000, [80_001, 400_000]),
    "tables": (FORMAT, lambda n: spec("x = [" + "{}," * n + "]\n"), 799_999, [800_000, 4_000_000]),
    "comments": (FORMAT, lambda n: spec("#\n" * n), 800_000, [800_001, 6_000_000]),
    "errors": ("report in.toml", lambda n: spec(SMALL + "nodes = [" + "{}," * n + "]\n"), None, [790_000]),
    "named-nodes": (PLAN, lambda n: spec(SMALL + "nodes = [" + each(n, lambda i: f'{{hostname="h{i}",role="worker"}},\n')
                                         + "]\n" + ONE), 149_980, [150_000]),
    "nodes-and-tasks": (PLAN, lambda n: spec(zones(3, 99_999) + services(n, "global = true")), 1, [2, 4]),
    "labels": (PLAN, lambda n: spec(LABELS + zones(3, n) + ONE), 28_500, [30_000]),
    "zones": (PLAN, lambda n: spec(zones(n, 2) + ONE), 70_000, [78_000, 100_001]),
    "managers": (PLAN, lambda n: spec(each(10, lambda i: f"[r.z{i}]\nmanagers = {n}\n") + ONE), 1_000, [1_001]),
    "members": (PLAN, lambda n: spec(zones(3, 999) + ONE + "[domains]\n" + each(n, lambda i: f'd{i} = ["r0"]\n')),
                999, [1_000]),
    "tasks": (PLAN, lambda n: spec(SMALL + services(2, f"replicas = {n}")), 600_000, [600_001]),
    "services": (PLAN, lambda n: spec(SMALL + services(n)), 10_000, [10_001]),
    "services-in-zones": (PLAN, lambda n: spec(zones(2_000, 1) + services(n, "replicas = 3")), 310, [330]),
    "zones-in-json": (SIMULATE, lambda n: spec(zones(200, 1) + services(n, "replicas = 3")), 590, [1_000]),
    "split-services": ("stack in.toml", lambda n: spec(zones(20, 2) + services(n, "per_zone = 1")), 500, [501, 2_000]),
    "words": (PLAN, lambda n: spec(SMALL + services(n, "command = [" + '"a",' * 2_000 + "]")), 145, [150, 1_500]),
    "shared-env-file": (PLAN, lambda n: composed(stack(n, "image: a, env_file: env"),
                                                 env=each(100, lambda i: f"K{i}={'v' * 10_000}\n")), 29, [30, 1_000]),
    "aliases": (PLAN, lambda n: composed(stack(n, "image: a, command: *a", "x-a: &a [" + "a," * 1000 + "]\n")),
                290, [300]),
    "short-volumes": (PLAN, lambda n: composed(stack(n, "image: a, volumes: *a", VOLUMES)), 310, [360, 1_900]),
    "env-lines": (LINT, lambda n: {"in.yml": stack(1, "image: a, env_file: env"), "env": "a\n" * n},
                  1 << 19, [(1 << 19) + 1, 15 << 20]),
    "yaml-values": (LINT, lambda n: {"in.yml": stack(1, "image: a", "x-a: [" + "a," * n + "]\n")},
                    399_980, [400_000, 2_000_000]),
    "json-values": (REPORT, lambda n: {"in.json": f'[{MANAGER},"x":[' + "{}," * n + "{}]}]"},
                    299_980, [300_000, 10_000_000]),
    "json-lines": (REPORT, lambda n: {"in.json": f"[{MANAGER}}}" + "\n" * n + "]"}, (32 << 20) - 100, []),
    "dumped-nodes": (REPORT, lambda n: dump(n, lambda i: f'{{"ID":"n{i}"}}'), 99_999, [100_000]),
    "dumped-services": (REPORT, lambda n: dump(n, dumped_service), 10_000, [10_001]),
    "dumped-tasks": (REPORT, lambda n: dump(n, lambda i: f'{{"ServiceID":"{i}"}}'), 299_999, [300_000]),
    "inspected-tasks": (REPORT, lambda n: {"in.json": inspected(n)}, 100_000, [200_000]),
    "inspected-in-lint": ("lint in.json", lambda n: {"in.json": inspected(n)}, 100_000, []),
    "inspected-stack": ("stack in.json --from-live shop", lambda n: {"in.json": inspected(n)}, 100_000, []),
    "dumped-mounts": (REPORT, lambda n: dump(n, lambda i: dumped_service(i, '"Mounts":[' + "{}," * 999 + "{}]")),
                      105, [115, 400, 401]),
    "many-stacks": ("lint .", lambda n: {f"s{i}.yml": stack(1, "image: a, deploy: {}", "x-a: [" + "a," * 100_000 + "]\n")
                                         for i in range(n)}, 5, [60]),
    "many-specs": ("lint .", lambda n: {f"s{i}.toml": zones(3, 99_000) for i in range(n)}, 20, []),
    "stack-on-layout": ("lint in.toml in.yml", lambda n: {"in.toml": zones(10_000, 1), "in.yml": stack(n, "image: a")},
                        100, [10_000]),
    "places": (REPORT + " --places in.csv", lambda n: {"in.json": f"[{MANAGER}}}]", "in.csv": "host,zone\nm,a\n"
                                                       + each(n, lambda i: f"{i:x},a\n")}, 3_500_000, []),
    "snapshot-tasks": ("snapshot", lambda n: {"docker": FAKE_DOCKER, "nodes": f"[{MANAGER}}}]",
                                              "services": '[{"ID":"s"}]', "tasks": listed_tasks(n)}, 100_000, []),
    "snapshot": ("snapshot", lambda n: {"docker": FAKE_DOCKER, "nodes": listed_ids(n)}, 100_000, [12_000_000]),
}
SLOW_KINDS = {
    "fixed-stacks": ("report cluster.toml --fix --shared /mnt/shared" + each(600, lambda i: f" --stack stack-{i}=stack-{i}.yml"),
                     separate_stacks, 600, []),
    "long-names": (PLAN, lambda n: spec(f'[cluster]\nhostname = "{"h" * 44}-{{zone}}-{{role}}{{index}}"\n'
                                        + zones(3, n) + ONE), 93_000, [97_000, 100_000]),
    "copied-labels": (PLAN, lambda n: spec(LABELS + "[r.a]\nmanagers = 1\nworkers = [" + "1," * n + "]\n" + ONE),
                      21_000, [23_000]),
    "dns-records": (PLAN, lambda n: spec(regions(3) + ONE + '[dns]\nzone = "a.example"\nrecords = '
                                         + json.dumps([f"w{i}" for i in range(n)])), 4_000, [4_100]),
    "stack-services": (SARIF, lambda n: {"in.yml": stack(n, "")}, 29_990, [30_001]),
    "domains": (PLAN, lambda n: spec(SMALL + ONE + each(4, lambda k: f"[domains.k{k}]\n"
                                                        + each(n, lambda i: f'd{i} = ["r.a"]\n'))), 5_000, [5_001]),
    "zones-with-managers": (PLAN, lambda n: spec(each(n, lambda i: f"[r{i}]\nlocation = {{ lat = {i % 80}, lon = {i % 170} }}\n"
                                                      "a.managers = 1\n") + ONE), 4_750, [4_900]),
    "tunnels": (PLAN, lambda n: spec("[network]\nwireguard_port = 51820\n" + regions(n) + ONE), 1_220, [1_260]),
    "findings": (SARIF, lambda n: {"in.yml": stack(n, "image: a" + "".join(f", key{i}: 1" for i in range(20)))}, 1_450, [1_550]),
}


def measure(binary, command, files, **variables):
    """Returns the exit code, whether too-large was reported, the peak in bytes, and the seconds of processor time."""
    folder = tempfile.mkdtemp()
    try:
        while files:  # none stays in memory: the peak of a child begins at the size of its parent
            name, text = files.popitem()
            with open(os.path.join(folder, name), "w", encoding="utf-8") as file:
                file.writelines([text] if isinstance(text, str) else text)
            del text
            if name == "docker":
                os.chmod(os.path.join(folder, name), 0o755)
        with open(os.path.join(folder, "said"), "w+b") as said:
            process = subprocess.Popen([binary, *command.split()], cwd=folder, stdout=said, stderr=said,
                                       env={"PATH": f"{folder}:{os.environ['PATH']}", **variables},
                                       preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_AS, (8 * MOST_BYTES,) * 2))
            _, status, usage = os.wait4(process.pid, 0)
            process.returncode = os.waitstatus_to_exitcode(status)
            said.seek(0)
            refused = any(b"[too-large]" in line or b'"ruleId": "too-large"' in line for line in said)
        return process.returncode, refused, usage.ru_maxrss * 1024, usage.ru_utime + usage.ru_stime
    finally:
        shutil.rmtree(folder)


def check_variable(binary):
    """Returns for how many values of SWARMPLAN_MEMORY_MB the program does not do as they say."""
    command, make, *_ = KINDS["many-stacks"]
    failures = 0
    for value, size, expected in (("64", 5, (2, True)), ("", 5, (0, False)), ("4000", 60, (0, False)),
                                  ("1G", 1, (2, False)), ("63", 1, (2, False))):
        code, refused, peak, _ = measure(binary, command, make(size), SWARMPLAN_MEMORY_MB=value)
        wrong = (code, refused) != expected
        failures += wrong
        print(f"SWARMPLAN_MEMORY_MB={value:5} {size:9,} exit {code} {peak / 1e6:5.0f} MB" + "  FAILED" * wrong, flush=True)
    return failures


def main():
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    binary, kinds = os.path.abspath(sys.argv[1]), KINDS | SLOW_KINDS
    failures = 0
    for name in kinds if "--all" in sys.argv else sys.argv[2:] or KINDS:
        command, make, admitted, too_large = kinds[name]
        for size in ([admitted] if admitted else []) + too_large:
            code, refused, peak, seconds = measure(binary, command, make(size))
            wrong = ("takes too much memory" if peak > MOST_BYTES
                     else "is refused" if refused and size == admitted
                     else "is not refused" if not refused and size != admitted
                     else f"ends with {code}" if code not in ((1, 2) if refused else (0, 1)) else "")
            failures += bool(wrong)
            print(f"{name:20} {size:11,} {'refused' if refused else 'admitted':8} {peak / 1e6:5.0f} MB {seconds:5.1f} s"
                  + (f"  FAILED: it {wrong}" if wrong else ""), flush=True)
    if len(sys.argv) == 2 or "--all" in sys.argv:
        failures += check_variable(binary)
    sys.exit(1 if failures else 0)


if __name__ == "__main__":
    main()
