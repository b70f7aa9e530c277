#!/usr/bin/env python3
"""trusted_ips_on_traefik.py SWARMPLAN DIR RELEASE: compares the rule proxy-protocol-mismatch with a real Traefik.

A form gets an error exactly if Traefik does not take the client's address from both load balancers at every start. It
must do so with the printed fix. Traefik comes from conda-forge, is kept in DIR, and listens only on loopback.
"""
import json
import re
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from routes_on_traefik import free_ports, install

SENDERS = ("127.0.0.2", "127.0.0.3")
BOTH = ",".join(SENDERS)
ADDRESS = "--entryPoints.tls.address=127.0.0.1:PORT"
GROUP = "--entryPoints.tls.proxyProtocol"
LIST = GROUP + ".trustedIPs"
# A form that works by chance fails at more than one start in five, so 100 starts miss it less than once in 10^9 runs.
MOST_STARTS, STARTS_OF_SOUND_FORM = 100, 5
ROUTES = """http:
  routers: {ping: {rule: "PathPrefix(`/`)", service: ping@internal, middlewares: [client]}}
  middlewares: {client: {ipAllowList: {sourceRange: [192.0.2.7/32]}}}
"""


def variable(flag: str) -> str:
    name, value = flag[2:].split("=", 1)
    return f"TRAEFIK_{name.replace('.', '_').upper()}={value}"


FORMS = [[ADDRESS, *words] for words in (
    [f"{LIST}={BOTH}"], [f"{LIST.lower()}={BOTH}"], [f"{LIST}=127.0.0.2, 127.0.0.3 "], [f"{LIST}=127.0.0.3/31,::1"],
    [f"{LIST}={BOTH}"] * 2, [f"{GROUP}=true", f"{LIST}={BOTH}"], [f"{GROUP}.insecure=false", f"{LIST}={BOTH}"],
    [f"{GROUP}.insecure"], [f"{GROUP}.insecure=true", f"{LIST}=edge"],
    [f'{LIST}="{BOTH}"'], [f"{LIST}='{BOTH}'"], [f"{LIST}=[{BOTH}]"], [f"{LIST}={BOTH},edge"], [f"{LIST}={BOTH},"],
    [f"{LIST}={BOTH}:443"], [f"{LIST}=127.0.0.2 127.0.0.3"], [f"{LIST}="], [LIST], [f"{LIST}[0]={SENDERS[0]}"],
    [f"{GROUP}.trustedIP={BOTH}"], [f"{GROUP}=true"], [GROUP], [f"{GROUP}.insecure=false"], [f"{GROUP}.insecure=yes"],
    [f"{GROUP}=false", f"{LIST}={BOTH}"], [f"{LIST}={sender}" for sender in SENDERS], [LIST, BOTH], [],
    [variable(f"{LIST}={BOTH}")],
    [f"{LIST}={BOTH}", "--entryPoints.b.address=127.0.0.1:0", "--entryPoints.b.proxyProtocol.trustedIPs=edge"])]
FORMS += [[variable(ADDRESS), *words] for words in (
    [variable(f"{LIST}={BOTH}")], [variable(f'{LIST}="{BOTH}"')], [variable(f"{LIST}=")], [variable(f"{GROUP}=true")],
    [variable(f"{LIST}.0={BOTH}")], [f"{LIST}={BOTH}"], [variable(f"{LIST}={BOTH}"), "--log.level=ERROR"])]


def split(form: list[str], port: int) -> tuple[list[str], dict[str, str]]:
    """Returns the command and the environment."""
    words = [word.replace("PORT", str(port)) for word in form]
    variables = [word for word in words if word.startswith("TRAEFIK_")]
    return [word for word in words if word not in variables], dict(word.split("=", 1) for word in variables)


def fixes_of(swarmplan: Path, form: list[str], folder: Path) -> list[str]:
    """Returns the fix of each error."""
    command, environment = split(form, 443)
    proxy = {"image": "traefik:3.7", "ports": ["443:443"], "command": command, "environment": environment}
    (folder / "compose.yml").write_text(json.dumps({"services": {"proxy": proxy}}))
    zones = "".join(f'z{i} = {{ loadbalancer = {{ count = 1, address = ["{sender}"] }}, '
                    f'services = {{ count = 1, address = ["127.0.1.{i + 1}"] }} }}\n'
                    for i, sender in enumerate(SENDERS))
    (folder / "cluster.toml").write_text(
        f'[network]\nproxy_protocol = [443]\n[stack]\ncompose = "compose.yml"\n[fra]\n{zones}')
    done = subprocess.run([swarmplan, "lint", "--format", "json", "cluster.toml"], cwd=folder, stdout=subprocess.PIPE,
                          check=False)
    return [each["help"] for each in json.loads(done.stdout)["findings"]
            if (each["rule"], each["severity"]) == ("proxy-protocol-mismatch", "error")]


def status_of(port: int, sender: str = "127.0.0.1", header: bytes = b"") -> bytes:
    """The status is empty if nothing listens."""
    try:
        with socket.create_connection(("127.0.0.1", port), 30, (sender, 0)) as connection:
            connection.sendall(header + b"GET / HTTP/1.0\r\n\r\n")
            with connection.makefile("rb") as answer:
                return answer.readline()[9:12]
    except ConnectionError:
        return b""


def works(traefik: Path, form: list[str], folder: Path) -> bool:
    """Starts Traefik once. Its entry point `side` shows when it has read its routes."""
    ports = free_ports()
    command, environment = split(form, ports["web"])
    own = ["--global.checkNewVersion=false", "--ping.manualRouting=true", f"--providers.file.filename={folder}/r.yml",
           f"--entryPoints.side.address=127.0.0.1:{ports['side']}"]
    if command:
        command = own + command
    else:
        environment |= dict(variable(flag).split("=", 1) for flag in own)
    # An entry point without an address would listen on all addresses.
    if command and not any(word.startswith("--entryPoints.tls.address") for word in command):
        command.append("--entryPoints.tls.address=127.0.0.1:0")
    quiet = subprocess.DEVNULL
    with subprocess.Popen([traefik, *command], cwd=folder, env=environment, stdout=quiet, stderr=quiet) as process:
        try:
            deadline = time.monotonic() + 120
            while status_of(ports["side"]) != b"403" or status_of(ports["web"]) == b"404":
                if process.poll() is not None:
                    return False
                if time.monotonic() > deadline:
                    raise TimeoutError("Traefik does not read its routes")
                time.sleep(0.02)
            header = b"PROXY TCP4 192.0.2.7 127.0.0.1 1000 443\r\n"
            return all(status_of(ports["web"], sender, header) == b"200" for sender in SENDERS)
        finally:
            process.kill()


def fault_in(swarmplan: Path, traefik: Path, form: list[str], folder: Path) -> str:
    """Describes how swarmplan and Traefik disagree. The result is empty if they agree."""
    fixes = fixes_of(swarmplan, form, folder)
    always = all(works(traefik, form, folder) for _ in range(MOST_STARTS if fixes else STARTS_OF_SOUND_FORM))
    if always == bool(fixes):
        return f"Traefik works, but lint says {fixes}" if always else "Traefik fails, but lint has no error"
    printed = re.search(rf"\S+={BOTH}", "".join(fixes))
    if printed is None:
        return "" if all("ADDRESS" in fix for fix in fixes) else f"the fix lacks the addresses: {fixes}"
    fixed = [form[0], printed[0]]
    if fixes_of(swarmplan, fixed, folder) or not works(traefik, fixed, folder):
        return f"the fix {fixed} does not work"
    return ""


def main(swarmplan: str, downloads: str, release: str) -> int:
    traefik = install(Path(downloads).resolve(), release)
    failed = 0
    with tempfile.TemporaryDirectory() as folder:
        (Path(folder) / "r.yml").write_text(ROUTES)
        for form in FORMS:
            if fault := fault_in(Path(swarmplan).resolve(), traefik, form, Path(folder)):
                print(f"FAILED {form}: {fault}", flush=True)
                failed += 1
    print(f"{len(FORMS) - failed} of {len(FORMS)} forms agree with Traefik {release}.")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
