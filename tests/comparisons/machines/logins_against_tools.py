"""logins_against_tools.py SWARMPLAN: checks that a spec is refused for the keys that ssh-keygen refuses, and for the
accounts that Debian has without a shell."""
import base64
import json
import pathlib
import random
import shutil
import subprocess
import sys
import tempfile
from typing import Iterator

ACCOUNTS = pathlib.Path("/usr/share/base-passwd/passwd.master")
KINDS = [("ed25519", 256), ("rsa", 1024), ("rsa", 3072), ("ecdsa", 256), ("ecdsa", 384), ("ecdsa", 521)]


def is_accepted(key: str, user: str = "swarm") -> bool:
    spec = f"[eu.a]\nmanagers = 1\n[network]\nssh_user = {json.dumps(user)}\nssh_keys = {json.dumps(key)}\n"
    command = [sys.argv[1], "machines", "-", "--format", "cloud-init"]
    done = subprocess.run(command, input=spec, text=True, capture_output=True)
    assert done.returncode in (0, 2), done.stderr
    return done.returncode == 0


def is_key(line: str) -> bool:
    return subprocess.run(["ssh-keygen", "-l", "-f", "-"], input=line, text=True, capture_output=True).returncode == 0


def new_key(file: pathlib.Path, kind: str, bits: int) -> str:
    subprocess.run(["ssh-keygen", "-q", "-t", kind, "-b", str(bits), "-N", "", "-C", "you", "-f", file], check=True)
    return file.with_suffix(".pub").read_text()


def field(content: bytes) -> bytes:
    return len(content).to_bytes(4, "big") + content


def on_token(key: str) -> str:
    """Returns the same key in the format of a FIDO token."""
    kind, text, _ = key.split()
    name = f"sk-{kind}@openssh.com"
    content = field(name.encode()) + base64.b64decode(text)[4 + len(kind):] + field(b"ssh:")
    return f"{name} {base64.b64encode(content).decode()} token"


def variants(key: str, chance: random.Random) -> Iterator[str]:
    kind, text, comment = key.split()
    yield from (key, f"{kind} {text}", f"  {kind}\t{text}  two words\r\n")
    yield from (f"{kind} {text}{comment}", f"{kind} {text}...")
    yield from (f"{other} {text}" for other in ("ssh-rsa", "ssh-ed25519", "ecdsa-sha2-nistp384", "ssh-ed2551"))
    yield from (f"{kind} {changed} {comment}" for changed in (text.rstrip("="), text + "=", text + "AAAA", text + text))
    yield from (f"{kind} {text[:-cut]} {comment}" for cut in range(1, 9))
    for _ in range(15):
        at = chance.randrange(1, len(text))
        head, tail = text[:at], text[at:]
        for changed in (head, head + " " + tail, head + tail[1:], head + "x" + tail[1:]):
            yield f"{kind} {changed} {comment}"


def main() -> None:
    if not shutil.which("ssh-keygen") or not ACCOUNTS.exists():
        print("ssh-keygen or Debian's base-passwd is missing", file=sys.stderr)
        sys.exit(77)
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        keys = [new_key(folder / f"{kind}{bits}", kind, bits) for kind, bits in KINDS]
        subprocess.run(["ssh-keygen", "-q", "-s", "rsa3072", "-I", "you", "ed25519256.pub"], cwd=folder, check=True)
        assert not is_accepted((folder / "ed25519256-cert.pub").read_text()), "a certificate is no authorized key"
    keys += [on_token(keys[0]), on_token(keys[3])]
    assert all(is_accepted(key) for key in keys)
    chance = random.Random(1)
    lines = [line for key in keys for line in variants(key, chance)]
    for line in lines:
        assert is_accepted(line) == is_key(line), f"ssh-keygen {'takes' if is_key(line) else 'refuses'} {line!r}"
    for account in ACCOUNTS.read_text().splitlines():
        assert is_accepted(keys[0], account.split(":")[0]) == account.endswith("/bin/bash"), account
    assert all(is_accepted(keys[0], user) for user in ("admin", "operator", "ubuntu", "docker"))
    assert not is_accepted(keys[0], "default")
    print(f"ok: {len(lines)} keys are judged as ssh-keygen judges them")


if __name__ == "__main__":
    main()
