"""publish_with_gh.py SWARMPLAN: runs release/publish with GitHub's CLI against a mock of GitHub's API on a Unix socket,
and then runs the action on what it has published."""
import http.server
import json
import os
import pathlib
import shutil
import socketserver
import subprocess
import sys
import tempfile
import threading
import unittest
import urllib.parse

from github import Job, Server
from small_project import VERSION, packages_of, write_script, write_sources

PROGRAM = os.path.abspath(sys.argv.pop(1))
TAG = f"v{VERSION}"
MAJOR = TAG.partition(".")[0]
API = "https://api.example"


class Api(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        url = urllib.parse.urlparse(self.path)
        if url.path.endswith("/graphql"):  # gh asks whether the tag exists.
            self.answer(200, {"data": {"repository": {"ref": {"id": "1"}}}})
            return
        if url.path == "/assets":
            assert self.server.release["draft"]
            self.server.assets[urllib.parse.parse_qs(url.query)["name"][0]] = body
        else:
            assert url.path.endswith("/repos/team/swarmplan/releases") or url.path == "/release", self.path
            self.server.release.update(json.loads(body))
        self.answer(200, {"url": f"{API}/release", "upload_url": API + "/assets{?name,label}"})

    do_PATCH = do_POST

    def do_HEAD(self):
        self.answer(404, {})

    def answer(self, status, value):
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(value).encode())

    def log_message(self, *_):
        pass


class Publish(unittest.TestCase):
    def setUp(self):
        self.work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.api = self.enterContext(socketserver.ThreadingUnixStreamServer(str(self.work / "api"), Api))
        self.api.release, self.api.assets = {}, {}
        threading.Thread(target=self.api.serve_forever, daemon=True).start()
        self.addCleanup(self.api.shutdown)
        (self.work / "config.yml").write_text(f'version: "1"\nhttp_unix_socket: {self.work}/api\n')
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(self.work), "GH_CONFIG_DIR": str(self.work),
                            "GH_REPO": "git.example/team/swarmplan", "GH_ENTERPRISE_TOKEN": "token",
                            "GH_NO_UPDATE_NOTIFIER": "1", "GITHUB_REPOSITORY": "team/swarmplan",
                            "GITHUB_SERVER_URL": "https://git.example"}
        self.sources = self.work / "sources"
        write_sources(self.sources, PROGRAM)
        self.shell("git init -q && git init -q --bare ../origin && git remote add origin ../origin")
        self.shell(f"git add -A && git -c user.name=x -c user.email=x@example.org commit -qm x && git tag {TAG}")
        self.shell(f"git push -q origin {TAG}")
        self.packages = packages_of(self.sources, PROGRAM)
        (self.work / "packages").mkdir()
        for name, content in self.packages.items():
            (self.work / "packages" / name).write_bytes(content)

    def shell(self, script, code=0):
        done = subprocess.run(["sh", "-c", script], cwd=self.sources, env=self.environment, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, check=False)
        self.assertEqual(done.returncode, code, done.stdout)
        return done.stdout

    def test_the_action_of_the_major_tag_downloads_what_was_published(self):
        self.shell(f"release/publish {TAG} ../packages")
        self.assertEqual((self.api.release["tag_name"], self.api.release["draft"]), (TAG, False))
        self.assertIn(f"](https://git.example/team/swarmplan/blob/{TAG}/docs/", self.api.release["body"])
        self.assertNotIn("\n## ", self.api.release["body"])
        self.assertEqual(self.api.assets, self.packages)

        action = self.work / "_actions/team/swarmplan" / MAJOR
        self.shell(f"mkdir -p {action} && git -C ../origin archive {MAJOR} | tar -x -C {action}")
        downloads = self.enterContext(Server())
        self.addCleanup(downloads.shutdown)
        downloads.add_release("team/swarmplan", TAG, self.api.assets)
        job = Job(action, self.sources, {**self.environment, "GITHUB_SERVER_URL": downloads.url}, self.work / "cache")
        self.assertIn("the released program", job.printed)

    def test_an_older_version_does_not_move_the_major_tag(self):
        self.shell(f"git push -q origin HEAD:refs/tags/{MAJOR}.1000.0 && release/publish {TAG} ../packages")
        self.assertEqual(self.shell(f"git ls-remote origin {MAJOR}"), "")

    def test_a_refused_major_tag_gets_a_command_that_works(self):
        hook = self.work / "origin/hooks/update"
        write_script(hook, "exit 1")
        said = self.shell(f"release/publish {TAG} ../packages", code=1)
        self.assertFalse(self.api.release["draft"])
        hook.unlink()
        self.shell(said.partition("in your clone: ")[2])
        self.assertEqual(self.shell(f"git -C ../origin rev-parse {MAJOR}"), self.shell("git rev-parse HEAD"))

    def test_a_mistake_publishes_nothing(self):
        for before, tag, words in [("true", "v99.0.0", "CMakeLists.txt has the version"),
                                   (f"git push -q origin :{TAG}", TAG, "does not have the tag"),
                                   ("echo >>planner/source", TAG, "built from other sources"),
                                   ("echo >>../packages/SOURCE_DIGEST", TAG, "SOURCE_DIGEST: FAILED"),
                                   ("echo >CHANGELOG.md", TAG, "has no section")]:
            self.assertIn(words, self.shell(f"{before} && release/publish {tag} ../packages", code=1))
        self.assertEqual(self.api.release, {})


if not shutil.which("gh"):
    print("This test needs gh, GitHub's CLI.")
    sys.exit(77)
unittest.main()
