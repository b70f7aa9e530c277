"""Controls and observes the machines of in_lab. It reaches the engines by their sockets, and not as swarmplan does."""
import contextlib
import io

import json
import os
import pathlib
import pty

import shutil
import socket
import subprocess
import tarfile
import time
import urllib.request


HOME = pathlib.Path(os.environ["HOME"])
REGISTRY = os.environ["LAB_REGISTRY"]
MANAGERS = os.environ["LAB_MANAGERS"].split()
WORKERS = "abc"
ENGINES = pathlib.Path(__file__).resolve().parents[1] / "swarm/engines.sh"
SERVER = "trap 'exit 0' TERM; sleep 99999 & wait"


def install(program):
    """Puts the program on the PATH as swarmplan, where plan/deploy.sh looks for it."""
    (HOME / "bin").mkdir()
    (HOME / "bin/swarmplan").symlink_to(os.path.abspath(program))
    os.environ["PATH"] = f"{HOME}/bin:{os.environ['PATH']}"


def install_compose():
    """Gives the client the plugins that came with it."""
    plugins = HOME / ".docker/cli-plugins"
    plugins.parent.mkdir(exist_ok=True)
    plugins.symlink_to(pathlib.Path(shutil.which("docker")).parents[1] / "libexec/docker/cli-plugins")


def docker(*words, on="m", check=True, data=None):
    done = subprocess.run(["docker", "-H", f"unix:///run/engines/{on}.sock", *words], input=data, capture_output=True,
                          check=False)
    assert done.returncode == 0 or not check, f"docker {words}: {done.stderr.decode()}"
    return done.stdout.decode().strip()


def wait_for(what, holds, seconds=180):
    deadline = time.monotonic() + seconds
    while not holds():
        assert time.monotonic() < deadline, f"waited {seconds} s for {what}"
        time.sleep(0.5)


def logins():
    return (HOME / "sshd.log").read_text().count("Accepted publickey")


def open_connections():
    return subprocess.run(["pgrep", "-x", "ssh"], capture_output=True, check=False).stdout.count(b"\n")


def swarm_id():
    return docker("info", "--format", "{{.Swarm.Cluster.ID}}")


def layout():
    """Returns the lab's nodes as the tables of a spec."""
    roles = {node: '"manager", availability = "drain"' for node in MANAGERS} | {node: '"worker"' for node in WORKERS}
    return "".join(f'[fra.{node}]\nnodes = [{{ hostname = "{node}", role = {role} }}]\n'
                   for node, role in roles.items())


class Registry:
    def __init__(self):
        self.process, self.versions, self.pushes = None, {}, 0
        self.start()

    def start(self, users=()):
        """With users, it asks for a login. Their password is `lab`."""
        settings = {"version": "0.1", "storage": {"filesystem": {"rootdirectory": str(HOME / "images")}},
                    "http": {"addr": REGISTRY}}
        if users:
            (HOME / "users").write_bytes(b"".join(
                subprocess.check_output(["htpasswd", "-Bbn", user, "lab"]).strip() + b"\n" for user in users))
            settings["auth"] = {"htpasswd": {"realm": "lab", "path": str(HOME / "users")}}
        (HOME / "registry.yml").write_text(json.dumps(settings))
        self.process = subprocess.Popen(["docker-registry", "serve", HOME / "registry.yml"],
                                        stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        wait_for("the registry", self.answers)

    def stop(self):
        self.process.kill()
        self.process.wait()

    def restart(self, users=()):
        self.stop()
        self.start(users)

    @staticmethod
    def answers():
        host, port = REGISTRY.split(":")
        with socket.socket() as connection:
            return connection.connect_ex((host, int(port))) == 0

    def push(self, name, script=SERVER, volume=""):
        """Pushes BusyBox with a new text in /version and /www/version, and leaves no copy on the manager."""
        self.pushes += 1
        image, archive = f"{REGISTRY}/{name}", io.BytesIO()
        self.versions[image] = f"build-{self.pushes}"
        with tarfile.open(fileobj=archive, mode="w") as files:
            files.add(shutil.which("busybox"), "bin/busybox")
            for program in "sh", "sleep", "cat":
                link = tarfile.TarInfo(f"bin/{program}")
                link.type, link.linkname = tarfile.SYMTYPE, "busybox"
                files.addfile(link)
            for path in "version", "www/version":
                version = tarfile.TarInfo(path)
                version.size = len(self.versions[image])
                files.addfile(version, io.BytesIO(self.versions[image].encode()))
        changes = ["-c", "CMD " + json.dumps(["/bin/sh", "-c", script])]
        changes += ["-c", f"VOLUME {volume}"] if volume else []
        docker("import", *changes, "-", image, data=archive.getvalue())
        docker("push", image)
        docker("rmi", image)
        return image

    def push_for(self, architecture, name):
        """Pushes an index that lists the image for this architecture alone."""
        image, (repository, tag) = self.push(name), name.split(":")
        url, prefix = f"http://{REGISTRY}/v2/{repository}/manifests/{tag}", "application/vnd.docker.distribution."
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with direct.open(urllib.request.Request(url, headers={"Accept": prefix + "manifest.v2+json"})) as answer:
            entry = {"mediaType": answer.headers["Content-Type"], "digest": answer.headers["Docker-Content-Digest"],
                     "size": len(answer.read()), "platform": {"os": "linux", "architecture": architecture}}
        index = {"schemaVersion": 2, "mediaType": prefix + "manifest.list.v2+json", "manifests": [entry]}
        direct.open(urllib.request.Request(url, json.dumps(index).encode(), {"Content-Type": index["mediaType"]},
                                           method="PUT")).close()
        return image


def has_old_client():
    return docker("version", "--format", "{{.Client.Version}}").startswith("20.")


def update_state(service):
    return docker("service", "inspect", "--format", "{{with .UpdateStatus}}{{.State}}{{end}}", service)


def node_is(node, state):
    return docker("node", "inspect", "--format", "{{.Status.State}}", node) == state


def set_power(node, on):
    function = "engine_power_on" if on else "engine_power_off"
    subprocess.run(["bash", "-c", f'. "$0"; engine_options=(--insecure-registry {REGISTRY}); {function} {node}',
                    ENGINES], check=True)
    wait_for(f"the state of {node}", lambda: node_is(node, "ready" if on else "down"))


def leader(asked="m"):
    """Returns nothing while that manager knows of none."""
    lines = docker("node", "ls", "--format", "{{.ManagerStatus}} {{.Hostname}}", on=asked, check=False).splitlines()
    return next((line.split()[1] for line in lines if line.startswith("Leader")), "")


def set_link(node, state):
    subprocess.run(["bash", "-c", f'. "$0"; ip -n switch link set "p$(engine_number {node})" {state}', ENGINES],
                   check=True)


def change_leader():
    """Cuts the leader off until another manager leads, and returns that one. No engine restarts."""
    def is_whole():
        states = docker("node", "ls", "--format", "{{.Status}}{{.ManagerStatus}}", check=False).split()
        return "ReadyLeader" in states and set(states) <= {"Ready", "ReadyLeader", "ReadyReachable"}

    old = leader()
    witness = next(node for node in MANAGERS if node != old)
    set_link(old, "down")
    wait_for("another leader", lambda: leader(witness) not in ("", old))
    set_link(old, "up")
    wait_for("all nodes", is_whole)
    return leader()


def containers(nodes=WORKERS):
    """Returns the node and the container of each running task, by service."""
    found = {}
    for node in nodes:
        lines = docker("ps", "--format", '{{.Label "com.docker.swarm.service.name"}} {{.ID}}', on=node)
        for line in lines.splitlines():
            service, container = line.split()
            found.setdefault(service, []).append((node, container))
    return found


def remove_stack(name):
    """Swarm gives a subnet to the next network at once, while a node may still have the old one."""
    docker("stack", "rm", name, check=False)
    networks = "network", "ls", "-q", "-f", f"label=com.docker.stack.namespace={name}"
    wait_for("the end of its networks", lambda: not any(docker(*networks, on=node) for node in WORKERS))


def inside(task, script):
    node, container = task
    return docker("exec", container, "sh", "-c", script, on=node, check=False)


def task_ids(service):
    """Returns all tasks that Swarm remembers, also those that have ended."""
    return docker("service", "ps", "-q", service).split()


def run(*words, shell=None):
    """Returns the exit code and the output of a command of the operator."""
    done = subprocess.run(words, env={**os.environ, **(shell or {})}, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          stdin=subprocess.DEVNULL, text=True, check=False)
    return done.returncode, done.stdout


def run_on_terminal(*words, typed="", shell=None):
    """Does the same on a terminal, at which somebody has typed this text."""
    ours, theirs = pty.openpty()
    variables = {**{name: value for name, value in os.environ.items() if name != "CI"}, **(shell or {})}
    with subprocess.Popen(words, env=variables, stdin=theirs, stdout=theirs, stderr=theirs) as process:
        os.close(theirs)
        os.write(ours, typed.encode())
        output = b""
        with contextlib.suppress(OSError):  # Linux reports the end of the output as an error.
            while piece := os.read(ours, 4096):
                output += piece
    os.close(ours)
    return process.returncode, output.decode()
