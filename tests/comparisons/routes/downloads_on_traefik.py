#!/usr/bin/env python3
"""downloads_on_traefik.py DIR RELEASE: checks that the acceptance test of examples/appwrite reaches every replica.

A real Traefik forwards to a mock that gives each new connection to the next replica, as a virtual address does.
Traefik comes from conda-forge, is kept in DIR, and listens only on loopback.
"""
import importlib.util
import itertools
import subprocess
import sys
import tempfile
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

from routes_on_traefik import free_ports, install, status_of

REPLICAS, CONNECTIONS = 6, 24
CONTENT = b"file" * 1000


class VirtualAddress(ThreadingHTTPServer):
    request_queue_size = CONNECTIONS
    turns = itertools.cycle(range(REPLICAS))
    without_file: int | None = None  # This replica answers 404.
    # A download lasts until all have begun, as that of a large file does.
    overlap = threading.Barrier(CONNECTIONS, timeout=25)


class Replica(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def setup(self) -> None:
        super().setup()
        self.number = next(VirtualAddress.turns)

    def do_GET(self) -> None:
        if self.path == "/v1/file":
            VirtualAddress.overlap.wait()
        self.send_response(404 if self.number == VirtualAddress.without_file else 200)
        self.send_header("Content-Length", str(len(CONTENT)))
        self.end_headers()
        self.wfile.write(CONTENT)

    def log_message(self, *_: Any) -> None:
        pass


def check_replicas(port: int) -> None:
    path = Path(__file__).parents[3] / "examples/appwrite/acceptance_test.py"
    spec = importlib.util.spec_from_file_location("acceptance_test", path)
    assert spec and spec.loader
    test = importlib.util.module_from_spec(spec)
    sys.dont_write_bytecode = True
    spec.loader.exec_module(test)
    for without_file in (None, *range(REPLICAS)):
        VirtualAddress.without_file, said = without_file, ""
        try:
            test.check_downloads(test.Client(f"http://api.example:{port}/v1", {}), "/file", CONTENT,
                                 ["127.0.0.1"] * CONNECTIONS)
        except test.Failure as failure:
            said = str(failure)
        assert said == "" if without_file is None else "gave 404" in said, (without_file, said)
    print(f"The downloads notice each of {REPLICAS} replicas that lacks the file.")


def main(downloads: str, release: str) -> None:
    traefik, port = install(Path(downloads).resolve(), release), free_ports()["web"]
    with VirtualAddress(("127.0.0.1", 0), Replica) as server, tempfile.TemporaryDirectory() as folder:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        (Path(folder) / "routes.yml").write_text(
            "http:\n  routers: {api: {rule: 'PathPrefix(`/`)', service: api}}\n"
            f"  services: {{api: {{loadBalancer: {{servers: [{{url: 'http://127.0.0.1:{server.server_port}'}}]}}}}}}\n")
        words = [str(traefik), "--global.checkNewVersion=false", f"--entryPoints.web.address=127.0.0.1:{port}",
                 "--providers.file.filename=routes.yml"]
        with subprocess.Popen(words, cwd=folder, env={}) as process:
            try:
                deadline = time.monotonic() + 120
                while status_of(port, "api.example/ready") != 200:
                    assert process.poll() is None and time.monotonic() < deadline, "Traefik does not start"
                    time.sleep(0.05)
                check_replicas(port)
            finally:
                process.kill()


if __name__ == "__main__":
    main(*sys.argv[1:])
