"""Provides a stand-in for the parts of Docker's API that Traefik reads, and a web server that stands for every task."""
import http.server
import json
import re
import socketserver
import threading
import urllib.parse
from pathlib import Path
from typing import Any

NETWORK = {"Id": "net", "Name": "front", "Scope": "swarm", "Driver": "overlay"}
ADDRESS = "127.0.0.1/8"


class Handler(http.server.BaseHTTPRequestHandler):
    def answer(self, body: Any) -> None:
        data = json.dumps(body).encode()
        self.send_response(200)
        self.send_header("Api-Version", "1.44")
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(data)

    def do_GET(self) -> None:
        self.answer("a task")

    def do_HEAD(self) -> None:
        self.do_GET()

    def log_message(self, *_: Any) -> None:
        pass


def service_of(name: str, labels: dict[str, str]) -> dict[str, Any]:
    return {"ID": name,
            "Spec": {"Name": name, "Labels": labels, "Mode": {"Replicated": {}}, "EndpointSpec": {"Mode": "vip"}},
            "Endpoint": {"VirtualIPs": [{"NetworkID": NETWORK["Id"], "Addr": ADDRESS}]}}


def task_of(service: str) -> dict[str, Any]:
    return {"ID": service + "-1", "ServiceID": service, "Slot": 1, "Status": {"State": "running"},
            "NetworksAttachments": [{"Network": {"ID": NETWORK["Id"]}, "Addresses": [ADDRESS]}]}


def serve(server: socketserver.BaseServer) -> None:
    threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()


def start_task() -> int:
    """Starts the web server that stands for every task, and returns its port."""
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    serve(server)
    return server.server_port


def start_engine(socket: Path, services: dict[str, dict[str, str]]) -> socketserver.BaseServer:
    """Starts the stand-in for Docker's API. `services` has the labels of each service, which has one running task."""
    class Engine(Handler):
        def do_GET(self) -> None:
            url = urllib.parse.urlsplit(self.path)
            path = re.sub(r"^/v[0-9.]+", "", url.path)
            if path == "/services":
                self.answer([service_of(name, labels) for name, labels in services.items()])
            elif path == "/tasks":
                filters = json.loads(urllib.parse.parse_qs(url.query)["filters"][0])
                self.answer([task_of(name) for name in filters["service"]])
            else:
                self.answer([NETWORK] if path == "/networks" else {"Version": "26.1.0", "ApiVersion": "1.44"})

    server = socketserver.ThreadingUnixStreamServer(str(socket), Engine)
    serve(server)
    return server
