"""after_change.py COMMAND CLIENT...: relays the connection of `docker system dial-stdio`. Once the engine has accepted
a change, and before the caller hears of that, bash runs COMMAND with the request as its input."""
import os
import select
import subprocess
import sys


def relay(command, client):
    request = b""
    while True:
        source = select.select([sys.stdin, client.stdout], [], [])[0][0]
        data = os.read(source.fileno(), 1 << 16)
        if not data:
            return
        if source is sys.stdin:
            request += data
            client.stdin.write(data)
            client.stdin.flush()
            continue
        if request.startswith((b"POST ", b"DELETE ")) and data.startswith(b"HTTP/1.1 200"):
            subprocess.run(["bash", "-c", command], input=request, stdout=sys.stderr, check=False)
        request = b""
        sys.stdout.buffer.write(data)
        sys.stdout.buffer.flush()


with subprocess.Popen(sys.argv[2:], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as dial:
    relay(sys.argv[1], dial)
sys.exit(dial.returncode)
