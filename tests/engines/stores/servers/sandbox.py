"""Provides the process, mount and network namespaces in which all servers of a test run, and with which they end."""
import contextlib
import os
import pathlib
import shutil
import socket
import subprocess
import sys
import tempfile


def require(systems, programs):
    needed = {"ip", "unshare", "setpriv", "mount", "nsenter", *programs,
              *(name for system in systems for name in system.NEEDS)}
    missing = sorted(name for name in needed if not shutil.which(name) and not os.path.isfile(name))
    if missing or os.geteuid() != 0:
        print(f"needs root and these, which are missing: {missing}")
        sys.exit(77)


def replace(path, text, work):
    """Mounts a file with this text over `path`. Only this namespace sees the new file."""
    own = work / os.path.basename(path)
    own.write_text(text)
    subprocess.run(["mount", "--bind", own, path], check=True)


@contextlib.contextmanager
def sandbox(systems, *programs):
    """Starts this program again in new namespaces, and there gives it a folder."""
    require(systems, programs)
    if os.getpid() != 1 or os.environ.get("QUORUMS_INSIDE") != "1":
        os.environ["QUORUMS_INSIDE"] = "1"
        os.execvp("unshare", ["unshare", "--net", "--pid", "--mount-proc", "--fork", "--kill-child", *sys.argv])
    for name in [name for name in os.environ if name.lower().endswith("_proxy")]:
        del os.environ[name]
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    with tempfile.TemporaryDirectory() as folder:
        work = pathlib.Path(folder)
        work.chmod(0o755)  # MariaDB and PostgreSQL run as their own users.
        replace("/etc/hosts", "", work)
        replace("/etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files\n", work)
        replace("/etc/resolv.conf", "nameserver 127.0.0.1\n", work)
        yield work


def resolve(addresses):
    """Makes these names resolve from now on, and no others."""
    assert os.getpid() == 1, "only inside the sandbox"
    addresses = {"localhost": "127.0.0.1", socket.gethostname(): "127.0.0.1", **addresses}
    pathlib.Path("/etc/hosts").write_text("".join(f"{address} {name}\n" for name, address in addresses.items()))
