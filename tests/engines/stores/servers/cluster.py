"""Runs clusters of real servers. Each server starts from the settings that its stack file has.

A cluster's `works` tries a write, or looks for a failover. Its `gave_up` is the servers' own sign that they have tried
and have no quorum, so that no result depends on a fixed time."""
import contextlib
import json
import os
import pathlib
import signal
import subprocess
import time

DEADLINE = 300  # A wait for any condition ends after this many seconds. Only a failure lasts that long.
# This command prefix makes all processes of a server die with the first, as in a container.
CONTAINED = ["unshare", "--pid", "--ipc", "--mount-proc", "--fork", "--kill-child"]
CONDA = pathlib.Path(__file__).resolve().parents[4] / "build/stores"  # fetch_stores creates this folder.


def wait_for(what, condition):
    end = time.monotonic() + DEADLINE
    while not (result := condition()):
        if time.monotonic() > end:
            raise TimeoutError(f"waited {DEADLINE} s for {what}")
        time.sleep(0.3)
    return result


def ask(*command):
    """Returns the output of a client, or "" if it fails or hangs."""
    try:
        done = subprocess.run(command, capture_output=True, text=True, timeout=20, check=False)
    except subprocess.TimeoutExpired:
        return ""
    return done.stdout if done.returncode == 0 else ""


def ask_json(url, *options):
    """Returns the body of a successful answer, or {}."""
    return json.loads(ask("curl", "-sf", "--max-time", "10", *options, url) or "{}")


class Cluster:
    """Runs a server in each of `zones`, on loopback addresses. The servers whose indices are in `silent` have no
    vote."""
    NAME = "m"  # The name of a service is this prefix and a number.
    NEEDS = ()  # The servers need these programs and files.

    def __init__(self, folder, zones, silent=()):
        self.folder, self.zones, self.silent = folder, zones, silent
        self.names = [f"{self.NAME}{i}" for i in range(len(zones))]
        self.hosts = [f"127.0.0.{11 + i}" for i in range(len(zones))]
        self.processes = {}
        folder.mkdir()

    def services(self):
        """Returns the services of the stack file."""
        return {name: {**self.service(i), "hostname": name, "deploy": {
            "endpoint_mode": "dnsrr", "placement": {"constraints": [f"node.labels.zone == dc.{zone}"]}}}
            for i, (name, zone) in enumerate(zip(self.names, self.zones))}

    def write_stack(self, services):
        volumes = {mount.partition(":")[0]: {} for each in services.values() for mount in each.get("volumes", [])}
        (self.folder / "stack.yml").write_text(json.dumps({"version": "3.8", "services": services, "volumes": volumes}))

    def addresses(self):
        return dict(zip(self.names, self.hosts))

    def members_in(self, zone):
        return [i for i, own in enumerate(self.zones) if own == zone]

    def survivors(self):
        return [i for i in range(len(self.zones)) if i in self.processes]

    def inside(self, i):
        """Returns the prefix that runs a command beside server i, as its health check does."""
        return []

    def run(self, name, command, environment=None):
        with open(self.folder / f"{name}.log", "w") as log:
            self.processes[name] = subprocess.Popen(command, env=environment, stdout=log, stderr=log, cwd=self.folder)

    def log(self, name):
        return (self.folder / f"{name}.log").read_text(errors="replace")

    def start(self):
        for i in range(len(self.hosts)):
            self.start_one(i, self.service(i))
        for i in range(len(self.hosts)):
            wait_for(f"server {i}", lambda: self.ready(i))

    def start_alone(self):
        """Starts only the first server, with the settings of the whole cluster."""
        self.start_one(0, self.service(0))

    def move_to_localhost(self):
        """Lets a health check find the first server."""
        self.hosts[0] = "127.0.0.1"

    def passes(self, check):
        """Runs a health check beside the first server."""
        command = [*self.inside(0), "timeout", "60", "sh", "-c", check]
        done = subprocess.run(command, env=self.check_variables(), capture_output=True, text=True, check=False)
        if done.returncode in (126, 127):
            raise FileNotFoundError(f"{check}: {done.stderr}")
        return done.returncode == 0

    def check_variables(self):
        return {"PATH": f"{os.defpath}:{CONDA}/bin", "HOME": str(self.folder)}

    def ready(self, i):
        return self.works(i)

    def kill(self, names):
        """Kills the processes. All of them are suspended first, so that none sees another one fail."""
        dying = [self.processes.pop(name) for name in names]
        for process in dying:
            process.send_signal(signal.SIGSTOP)
        for process in dying:
            process.kill()
            process.wait()

    def lose(self, zone):
        self.kill(self.members_in(zone))

    def stop(self):
        self.kill(list(self.processes))

    @contextlib.contextmanager
    def running(self):
        """Stops all servers at the end, and shows their logs after a timeout."""
        try:
            yield
        except TimeoutError:
            for name in self.processes:
                print(f"--- the log of {name} ends:\n{self.log(name)[-2000:]}")
            raise
        finally:
            self.stop()
