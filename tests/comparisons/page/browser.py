"""Drives one headless Chromium over its debugging pipe. It opens only files, and its background traffic is off."""
import fcntl
import json
import os
import subprocess
import tempfile

FLAGS = ["--headless", "--remote-debugging-pipe", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage",
         "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync",
         "--disable-default-apps", "--disable-extensions", "--disable-domain-reliability", "--disable-breakpad",
         "--no-pings", "--no-proxy-server", "--host-resolver-rules=MAP * ~NOTFOUND", "--hide-scrollbars",
         "--disable-ipc-flooding-protection"]


class Browser:
    """Controls one tab. `events` has all events that the tab has reported since the page was opened."""

    def __init__(self):
        self.profile = tempfile.TemporaryDirectory(ignore_cleanup_errors=True)
        (its_in, ours_out), (ours_in, its_out) = os.pipe(), os.pipe()

        def connect():  # Chromium reads from file descriptor 3 and writes to 4.
            for number, end in zip((3, 4), [fcntl.fcntl(end, fcntl.F_DUPFD, 5) for end in (its_in, its_out)]):
                os.dup2(end, number)

        self.process = subprocess.Popen(["chromium", *FLAGS, f"--user-data-dir={self.profile.name}", "about:blank"],
                                        preexec_fn=connect, close_fds=False, stderr=subprocess.DEVNULL)
        os.close(its_in)
        os.close(its_out)
        self.writes, self.reads = open(ours_out, "wb"), ours_in
        self.pending, self.number, self.events, self.session = b"", 0, [], {}
        target = self.call("Target.createTarget", url="about:blank")
        self.session = self.call("Target.attachToTarget", flatten=True, **target)
        for domain in ("Page", "Runtime", "Network", "Log"):
            self.call(f"{domain}.enable")

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.writes.close()  # Chromium exits when its pipe closes.
        try:
            self.process.wait(60)
        finally:
            self.process.kill()
            self.profile.cleanup()

    def receive(self):
        while b"\0" not in self.pending:
            more = os.read(self.reads, 1 << 20)
            if not more:
                raise RuntimeError("Chromium has ended")
            self.pending += more
        text, _, self.pending = self.pending.partition(b"\0")
        message = json.loads(text)
        if "method" in message:
            self.events.append(message)
        return message

    def call(self, method, **parameters):
        self.number += 1
        request = {"id": self.number, "method": method, "params": parameters, **self.session}
        self.writes.write(json.dumps(request).encode() + b"\0")
        self.writes.flush()
        while (message := self.receive()).get("id") != self.number:
            pass
        if "error" in message:
            raise RuntimeError(f"{method}: {message['error']}")
        return message["result"]

    def open(self, url):
        """Loads the page again, even if only its fragment differs."""
        for each in ("about:blank", url):
            self.events = []
            self.call("Page.navigate", url=each)
            while not any(event["method"] == "Page.loadEventFired" for event in self.events):
                self.receive()

    def evaluate(self, function, *arguments):
        answer = self.call("Runtime.evaluate", expression=f"({function})(...{json.dumps(arguments)})",
                           returnByValue=True, awaitPromise=True)
        if "exceptionDetails" in answer:
            raise RuntimeError(answer["exceptionDetails"])
        return answer["result"].get("value")

    def resize(self, width, height):
        self.call("Emulation.setDeviceMetricsOverride", width=width, height=height, deviceScaleFactor=1, mobile=False)

    def press(self, key, code, text="", shift=False):
        for kind in ("keyDown", "keyUp"):
            self.call("Input.dispatchKeyEvent", type=kind, key=key, windowsVirtualKeyCode=code, text=text,
                      modifiers=8 if shift else 0)

    def click(self, x, y):
        for kind in ("mousePressed", "mouseReleased"):
            self.call("Input.dispatchMouseEvent", type=kind, x=x, y=y, button="left", clickCount=1)

    def troubles(self):
        """Returns requests other than that for the page, messages on the console, exceptions, and dialogs."""
        loud = ("Runtime.consoleAPICalled", "Runtime.exceptionThrown", "Log.entryAdded", "Page.javascriptDialogOpening")
        requests = [event for event in self.events if event["method"] == "Network.requestWillBeSent"]
        return requests[1:] + [event for event in self.events if event["method"] in loud]
