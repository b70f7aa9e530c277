#!/usr/bin/python3
"""first_drill.py BINARY [MEGABYTES [WORKERS]]: measures the seconds until `rehearse` causes its first failure, with
placeholders and with the user's own images.

The layout has three zones, each with a manager and WORKERS workers (default 1). There are five BusyBox images, with
MEGABYTES (default 500) of random files between them. The script needs root. It prints the figures and enforces no
limit.
"""
import hashlib
import io
import json
import os
import shutil
import signal
import subprocess
import sys
import tarfile
import tempfile
import time

SERVICES = ["web", "api", "jobs", "mail", "search"]
FILE_BYTES = 100_000


def add(archive, name, content, mode=0o644):
    entry = tarfile.TarInfo(name)
    entry.size, entry.mode = len(content), mode
    archive.addfile(entry, io.BytesIO(content))


def layer_of(size):
    layer = io.BytesIO()
    with tarfile.open(fileobj=layer, mode="w") as files, open(shutil.which("busybox"), "rb") as busybox:
        add(files, "bin/sleep", busybox.read(), 0o755)
        for number in range(size // FILE_BYTES):
            add(files, f"lib/{number}", os.urandom(FILE_BYTES))
    return layer.getvalue()


def write_images(path, megabytes):
    """Writes an image for each service to an archive in the format of `docker save`."""
    manifest = []
    with tarfile.open(path, "w") as archive:
        for name in SERVICES:
            layer = layer_of(megabytes * 1_000_000 // len(SERVICES))
            layers = {"type": "layers", "diff_ids": ["sha256:" + hashlib.sha256(layer).hexdigest()]}
            config = {"os": "linux", "config": {"Cmd": ["/bin/sleep", "3600"]}, "rootfs": layers}
            add(archive, f"{name}.tar", layer)
            add(archive, f"{name}.json", json.dumps(config).encode())
            manifest.append({"Config": f"{name}.json", "RepoTags": [f"{name}:1"], "Layers": [f"{name}.tar"]})
        add(archive, "manifest.json", json.dumps(manifest).encode())


def write_spec(path, workers):
    with open(path, "w") as spec:
        print("[eu]", file=spec)
        for zone in "abc":
            print(f"{zone} = {{ managers = 1, workers = {workers} }}", file=spec)
        for name in SERVICES:
            print(f'[services.{name}]\nimage = "{name}:1"\nreplicas = 3', file=spec)


def seconds_to_failure(command):
    start = time.perf_counter()
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as rehearsal:
        said = []
        for line in rehearsal.stderr:
            said.append(line)
            if "waiting for its managers to answer" in line:
                seconds = time.perf_counter() - start
                rehearsal.send_signal(signal.SIGINT)
                rehearsal.communicate()
                return seconds
    sys.exit("no drill began:\n" + "".join(said))


def main(binary, megabytes="500", workers="1"):
    with tempfile.TemporaryDirectory(dir="/var/tmp") as folder:
        spec, images = os.path.join(folder, "cluster.toml"), os.path.join(folder, "images.tar")
        write_spec(spec, int(workers))
        write_images(images, int(megabytes))
        command = [binary, "rehearse", spec, "--fail", "eu.a"]
        placeholders = seconds_to_failure(command)
        own = seconds_to_failure(command + ["--images", images])
    print(f"rehearse, until the first drill on {3 + 3 * int(workers)} nodes: {placeholders:.1f} s with placeholders, "
          f"{own:.1f} s with {megabytes} MB of images, {own / placeholders:.1f} times as long")


if __name__ == "__main__":
    main(*sys.argv[1:])
