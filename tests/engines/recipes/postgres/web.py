"""Serves HTTP as a PostgreSQL client that knows nothing of failover.

/put/N stores a number, /list prints all, and / asks whether it could write.
"""
import http.server
from typing import Any

import psycopg2  # type: ignore

idle: list[Any] = []


def take_connection() -> Any:
    """Reuses a connection, or connects as the PG variables say. A silent peer is given up after 3 s."""
    try:
        return idle.pop()
    except IndexError:
        connection = psycopg2.connect(
            connect_timeout=3, tcp_user_timeout=3000, keepalives_idle=1, keepalives_interval=1)
        connection.autocommit = True
        return connection


def ask(path: str) -> str:
    """A connection that raises an error does not return to the pool."""
    connection = take_connection()
    cursor = connection.cursor()
    if path.startswith("/put/"):
        cursor.execute(
            "CREATE TABLE IF NOT EXISTS numbers (n bigint); INSERT INTO numbers VALUES (%s) RETURNING n", [path[5:]])
    else:
        cursor.execute("SELECT n FROM numbers" if path == "/list" else "SELECT pg_current_wal_lsn()")
    answer = "".join(f"{row[0]}\n" for row in cursor)
    if len(idle) < 2:
        idle.append(connection)
    return answer


class Handler(http.server.BaseHTTPRequestHandler):
    def log_message(self, *_: object) -> None:
        """Suppresses the request log, so that only errors are printed."""

    def do_GET(self) -> None:
        try:
            status, text = 200, ask(self.path)
        except psycopg2.Error as error:
            status, text = 503, str(error)
            print(text.strip(), flush=True)
        self.send_response(status)
        self.end_headers()
        self.wfile.write(text.encode())


http.server.ThreadingHTTPServer(("", 80), Handler).serve_forever()
