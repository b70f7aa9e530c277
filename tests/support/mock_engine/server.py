"""Serves the API on a unix socket. It logs the writes, and applies the refusals and hooks of the test."""
import contextlib
import http.server
import json
import socketserver
import threading
import urllib.parse
from collections.abc import Callable
from typing import Any, NamedTuple

from .api import API_VERSION, Api, Request, route
from .store import ApiError

HEADERS = {"Api-Version": API_VERSION, "Ostype": "linux", "Swarm": "active/manager", "Content-Type": "application/json"}


class Write(NamedTuple):
    action: str  # create, update or remove
    kind: str  # service, config, secret, network or node
    name: str


class HangUp(Exception):
    """A hook raises this to close the connection without an answer."""


class Server(socketserver.ThreadingUnixStreamServer):
    daemon_threads = True
    request_queue_size = 128

    def __init__(self, path: str, api: Api) -> None:
        super().__init__(path, Handler)
        self.api = api
        self.lock = threading.RLock()
        self.writes: list[Write] = []
        self.refusals: dict[tuple[str, str], str] = {}  # a message by an action and a kind
        self.hooks: dict[tuple[str, str], Callable[[], object]] = {}  # by a moment and a service's name
        self.lists_until_hook = 0
        self.errors: list[Exception] = []  # the mistakes of the mock and of hooks

    def answer(self, request: Request) -> tuple[int, bytes]:
        is_write = request.action not in ("list", "inspect")
        is_deploy = request.kind == "service" and request.action in ("create", "update")
        with self.lock:
            name = self.api.name_in(request) if is_write else ""
        if is_deploy:
            self._run_hook("before", name)
        with self.lock:
            if is_write:
                self.writes.append(Write(request.action, request.kind, name))
            if (request.action, request.kind) in self.refusals:
                raise ApiError(403, self.refusals[request.action, request.kind])
            status, value = self.api.answer(request)
            body = b"" if value is None else json.dumps(value).encode()
            self.lists_until_hook -= (request.action, request.kind) == ("list", "task")
        if is_deploy:
            self._run_hook("after", name)
        if self.lists_until_hook <= 0:
            self._run_hook("lists")
        return status, body

    def _run_hook(self, moment: str, service: str = "") -> None:
        """The lock is free meanwhile, so that the hook can run a client of its own."""
        hook = self.hooks.pop((moment, service), None)
        if hook:
            hook()


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    wbufsize = -1
    server: Server

    def handle(self) -> None:
        with contextlib.suppress(ConnectionError):  # A test may interrupt its client.
            super().handle()

    def finish(self) -> None:
        with contextlib.suppress(ConnectionError):
            super().finish()

    def respond(self) -> None:
        content = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        url = urllib.parse.urlsplit(self.path)
        try:
            request = route(self.command, urllib.parse.unquote(url.path))
            request.query, request.body = dict(urllib.parse.parse_qsl(url.query)), json.loads(content or "{}")
            request.login = self.headers.get("X-Registry-Auth", "")
            status, body = self.server.answer(request)
        except HangUp:
            self.close_connection = True
            return
        except ApiError as error:
            status, body = error.status, json.dumps({"message": str(error)}).encode()
        except Exception as error:  # A client may ignore the answer, so the test gets the error when it ends.
            self.server.errors.append(error)
            status, body = 500, json.dumps({"message": repr(error)}).encode()
        self.send_response(status)
        for name, value in {**HEADERS, "Content-Length": str(len(body))}.items():
            self.send_header(name, value)
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    do_GET = do_HEAD = do_POST = do_PUT = do_DELETE = respond

    def log_message(self, *_: Any) -> None:
        pass
