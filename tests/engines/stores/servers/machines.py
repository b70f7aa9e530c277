"""Runs clusters whose servers each have a network, a host name and the folder /mnt of their own, as in a container."""
import os
import subprocess

from .cluster import CONTAINED, Cluster


def ip(*words):
    subprocess.run(["ip", *words], check=True)


class Machines(Cluster):
    """The test reaches the servers through a bridge in its own namespace."""

    def __init__(self, folder, zones, silent=()):
        super().__init__(folder, zones, silent)
        self.hosts = [f"10.0.0.{11 + i}" for i in range(len(zones))]
        self.machines = {}  # These processes keep the namespaces of the servers alive.

    def move_to_localhost(self):
        """Does nothing, because each server has a localhost of its own."""

    def inside(self, i):
        return ["nsenter", f"--target={self.machines[i].pid}", "--net", "--uts", "--mount"]

    def boot(self, i):
        if not self.machines:
            ip("link", "add", "bridge", "up", "type", "bridge")
            ip("address", "add", "10.0.0.1/24", "dev", "bridge")
        self.machines[i] = machine = subprocess.Popen(
            ["unshare", "--net", "--uts", "--mount", "cat"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0)
        machine.stdin.write(b".")
        machine.stdout.read(1)  # The process answers once it is in its new namespaces.
        ip("link", "add", f"cable{i}", "up", "master", "bridge", "type", "veth",
           "peer", "name", "eth0", "netns", str(machine.pid))
        subprocess.run([*self.inside(i), "sh", "-ec", f"""
            hostname {self.names[i]}; mount -t tmpfs data /mnt
            ip address add {self.hosts[i]}/24 dev eth0; ip link set eth0 up; ip link set lo up"""], check=True)

    def disk(self, i):
        """Returns the path at which the test finds the /mnt of server i."""
        return f"/proc/{self.machines[i].pid}/root/mnt"

    def run_on(self, i, command, environment=None):
        variables = {"PATH": os.defpath, "HOME": "/mnt", **(environment or {})}
        self.run(i, [*self.inside(i), *CONTAINED, *command], variables)

    def stop(self):
        super().stop()
        for i, machine in self.machines.items():
            ip("link", "delete", f"cable{i}")
            machine.communicate()
        if self.machines:
            ip("link", "delete", "bridge")
