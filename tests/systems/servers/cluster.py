"""Clusters of real servers on loopback addresses. Each server starts from the settings that its stack file has.

A cluster's `works` tries a write, or looks for a failover. Its `gave_up` is the servers' own sign that they have tried
and have no quorum, so that no result depends on a fixed time."""
import signal
import subprocess
import time

DEADLINE = 300  # seconds for any condition: only a failure lasts that long
# Before a server of several processes, so that all of them die with the first, as in a container.
CONTAINED = ["unshare", "--pid", "--ipc", "--mount-proc", "--fork", "--kill-child"]


def wait_for(what, condition):
    end = time.monotonic() + DEADLINE
    while not (result := condition()):
        if time.monotonic() > end:
            raise TimeoutError(f"waited {DEADLINE} s for {what}")
        time.sleep(0.3)
    return result


def ask(*command):
    """The output of a client, or "" if it fails or hangs."""
    try:
        done = subprocess.run(command, capture_output=True, text=True, timeout=20, check=False)
    except subprocess.TimeoutExpired:
        return ""
    return done.stdout if done.returncode == 0 else ""


class Cluster:
    """A server in each of `zones`; those in `silent` have no vote."""
    NAME = "m"  # of the services, before their number

    def __init__(self, folder, zones, silent=()):
        self.folder, self.zones, self.silent = folder, zones, silent
        self.names = [f"{self.NAME}{i}" for i in range(len(zones))]
        self.hosts = [f"127.0.0.{11 + i}" for i in range(len(zones))]
        self.processes = {}
        folder.mkdir()

    def services(self):
        """The services of the stack file."""
        return {name: {**self.service(i), "deploy": {"placement": {"constraints": [f"node.labels.zone == dc.{zone}"]}}}
                for i, (name, zone) in enumerate(zip(self.names, self.zones))}

    def addresses(self):
        return dict(zip(self.names, self.hosts))

    def members_in(self, zone):
        return [i for i, own in enumerate(self.zones) if own == zone]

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

    def ready(self, i):
        return self.works(i)

    def kill(self, names):
        """Stops all of them first, so that none sees another one fail."""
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
