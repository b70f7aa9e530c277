"""The engines of with_engines, each at its own port of steered_switch. An engine is its number."""
import http.client
import io
import itertools
import json
import pathlib
import shutil
import socket
import subprocess
import tarfile
import time

now = time.monotonic
names = itertools.count()


class Refused(Exception):
    """An engine answered with an error, or not in time."""


def socket_of(engine):
    return f"/run/engines/{engine}/sock"


def address_of(engine):
    return f"192.0.2.{engine + 1}"


def ask(engine, path, body=None, limit=60):
    connection = http.client.HTTPConnection("docker")
    connection.sock = socket.socket(socket.AF_UNIX)
    connection.sock.settimeout(limit)
    try:
        connection.sock.connect(socket_of(engine))
        connection.request("GET" if body is None else "POST", path, json.dumps(body) if isinstance(body, dict) else body,
                           {"Content-Type": "application/json"})
        answer = connection.getresponse()
        said = answer.read()
    except (OSError, http.client.HTTPException) as error:
        raise Refused(str(error)) from error
    finally:
        connection.close()
    if answer.status >= 400:
        raise Refused(json.loads(said)["message"])
    return json.loads(said) if said.strip() else None


def wait_for(limit, condition, pause=0.5):
    """Seconds until the condition held; None: it did not."""
    start = now()
    while now() - start < limit:
        try:
            if condition():
                return round(now() - start, 1)
        except Refused:
            pass
        time.sleep(pause)
    return None


def change(engine, limit=60):
    """Milliseconds for one entry in the Raft log; None: refused."""
    start = now()
    try:
        ask(engine, "/configs/create", {"Name": f"c{next(names)}", "Data": "Yw=="}, limit)
    except Refused:
        return None
    return (now() - start) * 1000


def ip(lines):
    subprocess.run(["ip", "-batch", "-"], input=lines, text=True, check=True)


def log_of(engine):
    return pathlib.Path(f"/run/engines/{engine}/log").read_text()


class Swarm:
    def __init__(self, program, rtt, managers):
        self.rtt, self.managers, self.engines = rtt, range(managers), range(len(rtt))
        wait_for(300, lambda: all(ask(engine, "/info") for engine in self.engines))
        self.switch = subprocess.Popen([program, str(len(rtt))], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.switch.stdout.readline()
        ip("".join(f"link add b{i} type bridge\nlink set b{i} up\nlink set p{i} master b{i}\nlink set far{i} master b{i} up\n"
                   for i in self.engines))

    def steer(self, source, target, rtt, loss=0, jitter=0, mbit=0):
        """One direction. Returns the figures of the switch."""
        print(source, target, rtt / 2, loss, jitter / 2, mbit, file=self.switch.stdin, flush=True)
        return json.loads(self.switch.stdout.readline())

    def spread(self, loss=0, share=1, **line):
        """Gives all pairs this share of their round trip."""
        for a, b in itertools.permutations(self.engines, 2):
            self.steer(a, b, self.rtt[a][b] * share, loss, **line)

    def form(self, heartbeat=5):
        """Joins one engine after another. Returns seconds."""
        start, self.joined_s = now(), []
        ask(0, "/swarm/init", {"ListenAddr": address_of(0), "Spec": {"Dispatcher": {"HeartbeatPeriod": heartbeat * 10**9}}})
        tokens = ask(0, "/swarm")["JoinTokens"]
        for engine in self.engines[1:]:
            said = ""
            try:
                ask(engine, "/swarm/join", {"ListenAddr": address_of(engine), "RemoteAddrs": [address_of(0)],
                                            "JoinToken": tokens["Manager" if engine in self.managers else "Worker"]})
            except Refused as error:
                said = str(error)
            going_on = not said or "background" in said
            if not going_on or wait_for(120, lambda: self.states(0).get(engine) == "ready", 0.2) is None:
                raise Refused(f"n{engine} did not join: {said}")
            self.joined_s.append(round(now() - start, 1))
        return round(now() - start, 1)

    def states(self, asked):
        return {int(node["Description"]["Hostname"][1:]): node["Status"]["State"]
                for node in ask(asked, "/nodes", limit=3) if node["Description"].get("Hostname")}

    def terms(self):
        """(term, leader) so far. From the logs, since a question might have to cross a broken link."""
        return sorted((int(rest.split('"')[0]), manager)
                      for manager in self.managers for rest in log_of(manager).split("became leader at term ")[1:])

    def leaders(self):
        return [manager for _, manager in self.terms()]

    def is_whole(self):
        return set(self.states(self.leaders()[-1]).values()) == {"ready"} and all(change(i, 2) for i in self.managers)

    def create_service(self, name, mode):
        ask(0, "/services/create", {"Name": name, "Mode": mode, "TaskTemplate": {
            "ContainerSpec": {"Image": "sleep:1", "Command": ["/sleep", "9999"], "StopSignal": "SIGKILL"},
            "LogDriver": {"Name": "none"},
            "Networks": [{"Target": "host"}] if mode != {"Replicated": {"Replicas": 0}} else []}})

    def run_service(self, mode, tasks):
        archive = io.BytesIO()
        with tarfile.open(fileobj=archive, mode="w", dereference=True) as tar:
            tar.add(shutil.which("busybox"), "sleep")
        for engine in self.engines:
            ask(engine, "/images/create?fromSrc=-&repo=sleep&tag=1", archive.getvalue())
        self.create_service("app", mode)
        if wait_for(1200, lambda: sum(task["Status"]["State"] == "running" for task in ask(0, "/tasks")) == tasks, 3) is None:
            raise Refused("the service does not run")

    def keep_rolling(self):
        """Begins a rolling update of the service, with Swarm's defaults, unless one is under way."""
        service = ask(0, "/services/app")
        if service.get("UpdateStatus", {}).get("State") != "updating":
            service["Spec"]["TaskTemplate"]["ForceUpdate"] += 1
            ask(0, f"/services/app/update?version={service['Version']['Index']}", service["Spec"])
