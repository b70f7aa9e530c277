#!/usr/bin/env python3
"""Tests a running Appwrite through its public API, and exits with 1 at the first step that fails.

It creates a project, a row and a file in several chunks, receives a realtime event, and deletes them again.
It downloads the file and waits for the event on many connections at once, so that the proxy uses every replica.
It cannot see which replica answered, or whether deleted files have left the object store. It signs in to the console
with EMAIL and the password in APPWRITE_PASSWORD. To trust your own certificate authority, set SSL_CERT_FILE."""
import argparse
import base64
import contextlib
import http.client
import http.cookiejar
import io
import json
import os
import secrets
import socket
import ssl
import struct
import sys
import tarfile
import threading
import time
import urllib.error
import urllib.parse
import urllib.request
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

CHUNK_BYTES = 5 * 1024 * 1024
REQUEST_SECONDS = 30
WORKER_SECONDS = 60
BUILD_SECONDS = 300
DELETE_SECONDS = 5
SCOPES = [f"{thing}.{access}" for access in ("read", "write")
          for thing in ("databases", "tables", "columns", "rows", "buckets", "files", "functions", "executions")]


class Failure(Exception):
    def __init__(self, message: str, status: int = 0) -> None:
        super().__init__(message)
        self.status = status


class Client:
    """Sends requests with fixed headers, and keeps the cookies of its session."""

    def __init__(self, url: str, headers: dict[str, str]) -> None:
        self.url, self.headers = url, headers
        self.opener = urllib.request.build_opener(urllib.request.HTTPCookieProcessor(http.cookiejar.CookieJar()))

    def send(self, method: str, path: str, body: bytes | None, headers: dict[str, str]) -> Any:
        request = urllib.request.Request(self.url + path, body, self.headers | headers, method=method)
        try:
            with self.opener.open(request, timeout=REQUEST_SECONDS) as response:
                content = response.read()
                return json.loads(content) if content and "json" in response.headers.get_content_type() else content
        except urllib.error.HTTPError as error:
            raise Failure(f"{method} {path} gave {error.code}: {error.read(300).decode(errors='replace')}",
                          error.code) from None
        except (OSError, http.client.HTTPException) as error:
            raise Failure(f"{method} {path} got no answer: {error}") from None

    def call(self, method: str, path: str, headers: dict[str, str] | None = None, **fields: Any) -> Any:
        body = json.dumps(fields).encode() if fields else None
        return self.send(method, path, body, {"Content-Type": "application/json"} | (headers or {}))

    def upload(self, path: str, fields: dict[str, str], file: tuple[str, bytes], headers: dict[str, str]) -> Any:
        boundary = secrets.token_hex(16)
        start = f"--{boundary}\r\nContent-Disposition: form-data; name="
        head = "".join(f'{start}"{name}"\r\n\r\n{value}\r\n' for name, value in fields.items())
        head += f'{start}"{file[0]}"; filename="{file[0]}.tar.gz"\r\n\r\n'
        body = head.encode() + file[1] + f"\r\n--{boundary}--\r\n".encode()
        return self.send("POST", path, body, headers | {"Content-Type": f"multipart/form-data; boundary={boundary}"})

    def delete(self, path: str) -> None:
        self.call("DELETE", path)
        try:
            self.call("GET", path)
        except Failure as failure:
            if failure.status == 404:
                return
            raise
        raise Failure(f"{path} still exists after it was deleted")


def wait_until(condition: Callable[[], object], what: str, seconds: int = WORKER_SECONDS) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            raise Failure(f"waited {seconds} s until {what}")
        time.sleep(0.3)


def connect(url: str, address: str) -> socket.socket:
    """Connects to one load balancer, under the host name of the URL."""
    parts = urllib.parse.urlsplit(url)
    secure = parts.scheme == "https"
    connection = socket.create_connection((address, parts.port or (443 if secure else 80)), REQUEST_SECONDS)
    if secure:
        connection = ssl.create_default_context().wrap_socket(connection, server_hostname=parts.hostname)
    return connection


def check_downloads(api: Client, path: str, content: bytes, addresses: list[str]) -> None:
    """A proxy sends requests that follow each other over one connection, and so to one replica. These overlap."""
    parts = urllib.parse.urlsplit(api.url)
    together = threading.Barrier(len(addresses))

    def fault_at(address: str) -> str:
        together.wait()
        try:
            with contextlib.closing(http.client.HTTPConnection(parts.netloc)) as connection:
                connection.sock = connect(api.url, address)
                connection.request("GET", parts.path + path, headers=api.headers)
                response = connection.getresponse()
                if response.status != 200:
                    return f"{address} gave {response.status}"
                return "" if response.read() == content else f"{address} gave other bytes than were uploaded"
        except (OSError, http.client.HTTPException) as error:
            return f"{address} gave no answer: {error}"

    with ThreadPoolExecutor(len(addresses)) as pool:
        faults = [fault for fault in pool.map(fault_at, addresses) if fault]
    if faults:
        raise Failure(f"{len(faults)} of {len(addresses)} downloads of one file failed: {faults[0]}. After a 404 or "
                      "other bytes, check that every replica of the API has the same bucket.")


def frames_of(stream: io.BufferedReader) -> Iterator[Any]:
    """Yields the JSON in each text frame of a WebSocket."""
    while head := stream.read(2):
        size = head[1] & 0x7F
        if size >= 126:
            form = ">H" if size == 126 else ">Q"
            size = struct.unpack(form, stream.read(struct.calcsize(form)))[0]
        payload = stream.read(size)
        if head[0] & 0x0F == 1:
            yield json.loads(payload)
    raise Failure("realtime closed the connection")


@contextlib.contextmanager
def realtime(url: str, project: str, address: str) -> Iterator[Iterator[Any]]:
    """Subscribes to the rows of the project, and gives the messages that follow."""
    parts = urllib.parse.urlsplit(url)
    try:
        with connect(url, address) as connection, connection.makefile("rb") as stream:
            connection.sendall(f"GET {parts.path}/realtime?project={project}&channels[]=rows HTTP/1.1\r\n"
                               f"Host: {parts.netloc}\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                               f"Sec-WebSocket-Key: {base64.b64encode(os.urandom(16)).decode()}\r\n"
                               "Sec-WebSocket-Version: 13\r\n\r\n".encode())
            status = stream.readline().decode().strip()
            if " 101 " not in status:
                raise Failure(f"realtime answered {status!r}")
            while stream.readline().strip():
                pass
            messages = frames_of(stream)
            if (first := next(messages))["type"] != "connected":
                raise Failure(f"realtime refused the subscription: {first}")
            yield messages
    except OSError as error:
        raise Failure(f"realtime sent nothing: {error}") from None


def create_project(console: Client, project: str) -> Client:
    """Returns a client with a key of the new project."""
    teams = console.call("GET", "/teams")["teams"] or [console.call("POST", "/teams", teamId="unique()", name="Main")]
    console.call("POST", "/projects", projectId=project, name=project, teamId=teams[0]["$id"])
    key = console.call("POST", "/project/keys", {"X-Appwrite-Project": project, "X-Appwrite-Mode": "admin"},
                       keyId="unique()", name="test", scopes=[*SCOPES, "health.read"])
    return Client(console.url, {"X-Appwrite-Project": project, "X-Appwrite-Key": key["secret"]})


def test_row(api: Client, addresses: list[str]) -> None:
    table = "/tablesdb/test/tables/notes"
    api.call("POST", "/tablesdb", databaseId="test", name="test")
    api.call("POST", "/tablesdb/test/tables", tableId="notes", name="notes", permissions=['read("any")'])
    api.call("POST", f"{table}/columns/string", key="text", size=100, required=True)
    wait_until(lambda: api.call("GET", f"{table}/columns/text")["status"] == "available",
               "the database worker has added a column")
    text = secrets.token_hex(8)
    with contextlib.ExitStack() as connections:
        project = api.headers["X-Appwrite-Project"]
        subscriptions = [connections.enter_context(realtime(api.url, project, address)) for address in addresses]
        api.call("POST", f"{table}/rows", rowId="first", data={"text": text})
        for messages in subscriptions:
            next(each for each in messages if each["type"] == "event" and each["data"]["payload"].get("text") == text)
    if api.call("GET", f"{table}/rows/first")["text"] != text:
        raise Failure("the row has another text than was written")
    api.delete(f"{table}/rows/first")


def test_file(api: Client, addresses: list[str]) -> None:
    files = "/storage/buckets/test/files"
    api.call("POST", "/storage/buckets", bucketId="test", name="test")
    content = os.urandom(2 * CHUNK_BYTES + 1000)
    for start in range(0, len(content), CHUNK_BYTES):
        chunk = content[start:start + CHUNK_BYTES]
        headers = {"Content-Range": f"bytes {start}-{start + len(chunk) - 1}/{len(content)}"}
        api.upload(files, {"fileId": "large"}, ("file", chunk), headers | ({"X-Appwrite-ID": "large"} if start else {}))
    check_downloads(api, f"{files}/large/download", content, addresses)
    api.delete(f"{files}/large")
    api.upload(files, {"fileId": "small"}, ("file", b"The deletes worker removes this file with its bucket."), {})
    failed = api.call("GET", "/health/queue/failed/v1-deletes")["size"]
    api.delete("/storage/buckets/test")
    wait_until(lambda: api.call("GET", "/health/queue/deletes")["size"] == 0, "the deletes worker has taken its jobs")
    time.sleep(DELETE_SECONDS)  # The API does not show when a job has ended, but only if it has failed.
    if api.call("GET", "/health/queue/failed/v1-deletes")["size"] > failed:
        raise Failure("a job of the deletes worker has failed; see its log")


def test_function(api: Client, runtime: str) -> None:
    source = b"module.exports = ({ req, res }) => res.text(req.bodyText.toUpperCase());\n"
    archive = io.BytesIO()
    with tarfile.open(fileobj=archive, mode="w:gz") as tar:
        member = tarfile.TarInfo("main.js")
        member.size = len(source)
        tar.addfile(member, io.BytesIO(source))
    api.call("POST", "/functions", functionId="test", name="test", runtime=runtime, entrypoint="main.js")
    deployment = api.upload("/functions/test/deployments", {"activate": "true"}, ("code", archive.getvalue()), {})

    def is_active() -> bool:
        build = api.call("GET", f"/functions/test/deployments/{deployment['$id']}")
        if build["status"] == "failed":
            raise Failure(f"the build failed: {build['buildLogs']}")
        return bool(api.call("GET", "/functions/test")["deploymentId"] == deployment["$id"])

    wait_until(is_active, "the function is built", BUILD_SECONDS)
    execution = api.call("POST", "/functions/test/executions", body="hello")
    if execution["responseBody"] != "HELLO":
        raise Failure(f"the function answered {execution['responseBody']!r}: {execution['errors']}")
    api.delete("/functions/test")


def run(console: Client, runtime: str | None, addresses: list[str]) -> None:
    """`addresses` has one entry for each of the simultaneous connections."""
    project = f"acceptance-{secrets.token_hex(4)}"
    print(f"Signed in. Appwrite sees this client as {console.call('GET', '/locale')['ip']}.", flush=True)
    try:
        api = create_project(console, project)
        print(f"Created the project {project}.", flush=True)
        test_row(api, addresses)
        print(f"Created a row, received its event on {len(addresses)} connections, and deleted it.", flush=True)
        test_file(api, addresses)
        print(f"Uploaded a file in three chunks, read it on {len(addresses)} connections, and deleted it.", flush=True)
        if runtime:
            test_function(api, runtime)
            print("Built a function, ran it, and deleted it.", flush=True)
    except BaseException:
        with contextlib.suppress(Failure):
            console.call("DELETE", f"/projects/{project}")
        raise
    console.delete(f"/projects/{project}")
    console.call("DELETE", "/account/sessions/current")
    print("Deleted the project. All steps passed.")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("url", metavar="URL", help="such as https://api.appwrite.example")
    parser.add_argument("email", metavar="EMAIL", help="the account of the console")
    parser.add_argument("--function", metavar="RUNTIME", help="also build and run a function, with node-22 or the like")
    parser.add_argument("--sign-up", action="store_true", help="create the account; the first one owns the console")
    parser.add_argument("--address", action="append", help="connect to this load balancer; repeat it for each")
    parser.add_argument("--connections", type=int, default=24, metavar="N",
                        help="open so many at once; use four for each replica of the API (default: 24)")
    arguments = parser.parse_args()
    if not arguments.url.startswith(("http://", "https://")):
        parser.error("URL must begin with http:// or https://")
    balancers = arguments.address or [urllib.parse.urlsplit(arguments.url).hostname]
    if arguments.connections < len(balancers):
        parser.error("--connections must be at least the number of addresses")
    if not (password := os.environ.get("APPWRITE_PASSWORD")):
        parser.error("set APPWRITE_PASSWORD to the password of the account")
    console = Client(arguments.url.rstrip("/").removesuffix("/v1") + "/v1", {"X-Appwrite-Project": "console"})
    try:
        if arguments.sign_up:
            console.call("POST", "/account", userId="unique()", email=arguments.email, password=password)
        console.call("POST", "/account/sessions/email", email=arguments.email, password=password)
        run(console, arguments.function, [balancers[i % len(balancers)] for i in range(arguments.connections)])
    except Failure as failure:
        sys.exit(f"Failed: {failure}")


if __name__ == "__main__":
    main()
