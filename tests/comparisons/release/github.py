"""Stands in for GitHub: a server on the loopback interface with the files of releases, and a runner for action.yml."""
import http.server
import pathlib
import re
import shutil
import subprocess
import tempfile
import threading

import yaml

ROOT = pathlib.Path(__file__).resolve().parents[3]
ACTION = yaml.safe_load((ROOT / "action.yml").read_text(encoding="utf-8"))


def evaluate(text, context):
    """Evaluates as much of GitHub's expressions as action.yml uses."""
    def in_python(token):
        words = {"&&": "and", "||": "or", "!cancelled()": "True"}
        return token[0] if token[0].startswith("'") else words.get(token[0]) or repr(context.get(token[0], ""))

    def value(expression):
        return str(eval(re.sub(r"'[^']*'|&&|\|\||!cancelled\(\)|[a-z][\w.-]*", in_python, expression[1]), {}) or "")
    return re.sub(r"\$\{\{ (.*?) \}\}", value, text)


class Downloads(http.server.BaseHTTPRequestHandler):
    """Redirects each download, as GitHub does. Each entry of `faults` spoils one answer for its file."""

    def do_GET(self):
        path = self.path.removeprefix("/storage")
        name = path.rpartition("/")[2]
        if path not in self.server.files:
            self.server.requests.append(name)
            self.send_error(404)
        elif path == self.path:
            self.send_response(302)
            self.send_header("Location", "/storage" + path)
            self.end_headers()
        else:
            self.server.requests.append(name)
            self.send_file(self.server.files[path], (self.server.faults.get(name) or [None]).pop())

    def send_file(self, content, fault):
        if fault == "busy":
            self.send_error(503)
            return
        self.send_response(200)
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content[:len(content) // 2] if fault == "cut" else content)

    def log_message(self, *_):
        pass


class Server(http.server.ThreadingHTTPServer):
    def __init__(self):
        super().__init__(("127.0.0.1", 0), Downloads)
        self.files, self.faults, self.requests = {}, {}, []
        self.url = f"http://127.0.0.1:{self.server_port}"
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def add_release(self, repository, tag, files):
        for name, content in files.items():
            self.files[f"/{repository}/releases/download/{tag}/{name}"] = content


class Job:
    """Runs the steps of the action on a new runner. The folder `cache` stands in for GitHub's cache."""

    def __init__(self, action, checkout, environment, cache, **inputs):
        self.checkout, self.cache, self.failed, self.printed = checkout, cache, [], ""
        with tempfile.TemporaryDirectory() as temp:
            self.context = {"runner.temp": temp}
            for name, about in ACTION["inputs"].items():
                self.context[f"inputs.{name}"] = inputs.pop(name, evaluate(about["default"], {}))
            assert not inputs, f"action.yml lacks the inputs {inputs}"
            self.environment = {**environment, "GITHUB_ACTION_PATH": str(action), "RUNNER_TEMP": temp,
                                **{f"GITHUB_{name}": f"{temp}/{name}" for name in ("PATH", "OUTPUT", "STEP_SUMMARY")}}
            for step in ACTION["runs"]["steps"]:
                self.take(step)

    def take(self, step):
        condition = step.get("if", "yes")
        outcome, outputs = "skipped", {}
        if (not self.failed or "cancelled()" in condition) and evaluate(condition, self.context):
            code, outputs = self.use_cache(step) if "uses" in step else self.run(step)
            outcome = "failure" if code else "success"
            self.failed += [step["name"]] * (code != 0)
        self.context[f"steps.{step.get('id')}.outcome"] = outcome
        self.context.update({f"steps.{step.get('id')}.outputs.{name}": value for name, value in outputs.items()})

    def use_cache(self, step):
        path, key = (evaluate(step["with"][name], self.context) for name in ("path", "key"))
        if step["uses"].startswith("actions/cache/save@"):
            shutil.copytree(path, self.cache / key)
        elif (self.cache / key).exists():
            shutil.copytree(self.cache / key, path, dirs_exist_ok=True)
            return 0, {"cache-hit": "true"}
        return 0, {}

    def run(self, step):
        paths, outputs = (pathlib.Path(self.environment[name]) for name in ("GITHUB_PATH", "GITHUB_OUTPUT"))
        paths.write_text("")
        outputs.write_text("")
        variables = {name: evaluate(value, self.context) for name, value in step.get("env", {}).items()}
        done = subprocess.run(["bash", "--noprofile", "--norc", "-eo", "pipefail", "-c", step["run"]],
                              cwd=self.checkout, env={**self.environment, **variables}, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, check=False)
        self.printed += done.stdout
        self.environment["PATH"] = ":".join([*paths.read_text().splitlines(), self.environment["PATH"]])
        return done.returncode, dict(line.split("=", 1) for line in outputs.read_text().splitlines())
