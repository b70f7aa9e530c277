"""A client that knows nothing of failover. /put/N stores a number, /list prints all, and / asks whether it could write."""
import http.server

import psycopg2  # type: ignore


def ask(path: str) -> str:
    """Connects as the PG variables say."""
    connection = psycopg2.connect(connect_timeout=2, tcp_user_timeout=3000, keepalives_idle=1, keepalives_interval=1)
    try:
        connection.autocommit = True
        cursor = connection.cursor()
        if path.startswith("/put/"):
            cursor.execute("CREATE TABLE IF NOT EXISTS numbers (n bigint); INSERT INTO numbers VALUES (%s)", [int(path[5:])])
            return ""
        cursor.execute("SELECT n FROM numbers" if path == "/list" else "SELECT pg_current_wal_lsn()")
        return "".join(f"{row[0]}\n" for row in cursor)
    finally:
        connection.close()


class Handler(http.server.BaseHTTPRequestHandler):
    def log_message(self, *_: object) -> None:
        """Only errors are worth a line."""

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
