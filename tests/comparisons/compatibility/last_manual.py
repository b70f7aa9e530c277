"""last_manual.py SWARMPLAN: follows the manual of the last release, from the git history, with this build.

Each command that needs no Swarm must end with the exit code that it had. Its words may change. Each other command
must be accepted, or name what replaces it.
"""
import contextlib
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "advice"))
from manual_pages import DOCS, blocks_of, follow  # noqa: E402

SWARMPLAN = pathlib.Path(sys.argv[1]).resolve()
RELEASE = "c841edb9"  # 0.10.0
PAGES = ["../README", "quick-start", "cluster", "services", "ci", "deploying", "changes", "outage", "recipes", "stacks",
         "running-swarm", "machines", "network", "dns", "rehearsal", "report", "model", "lint", "data-quorums",
         "from-compose", "add-region", "without-swarm"]
# The manual shows these commands failing. All others exit with 0.
EXIT_CODES = {
    ("../README", "swarmplan lint"): 1,
    ("ci", "swarmplan report cluster.toml --against before.json"): 1,
    ("cluster", "swarmplan simulate --fail provider.hetzner"): 1,
    ("dns", "swarmplan simulate examples/edge/network.toml --fail eu.fra"): 1,
    ("lint", "swarmplan lint stack.yml"): 1,
    ("lint", "swarmplan lint stack.yml --diff"): 1,
    ("model", "swarmplan simulate --fail fra.a --fail fra.b"): 1,
    ("recipes", "swarmplan simulate --fail fra.a,fra.b"): 1,
    ("rehearsal", "swarmplan simulate m3.toml --fail fra.a,fra.b"): 1,
    ("report", "swarmplan simulate nodes.txt stack.yml --fail wrk-1"): 1,
    ("report", "swarmplan report stack.yml --diff"): 1,
}
# docs/upgrading.md names these rules, which stop an example.
STOPPED_BY = {}
# For each removed argument, the refusal has the first text, and docs/upgrading.md has the second.
REMOVED = {"maintain .*--check ": ("--ready", "`--check COMMAND` is now `--ready COMMAND`")}
UPGRADING = (DOCS / "upgrading.md").read_text(encoding="utf-8")


def commands_without_output(page):
    """Returns the calls of the program in the blocks that manual_tasks.py does not run.

    A pipe into sh is left out, because its exit code would be that of Docker's client, which may not be installed."""
    texts = [text for language, text in blocks_of(page) if language in ("sh", "console", "yaml")]
    call = r"^(?:\$ | *- )?((?:\w+=\S+ )?(?:swarmplan |plan/deploy.sh|plan/labels.sh).*)"
    return [command.removesuffix(" | sh") for command in re.findall(call, "".join(texts), re.M)]


class LastManual(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.release = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        subprocess.run(["tar", "-x", "-C", cls.release], input=ARCHIVE.stdout, check=True)

    def test_each_command_keeps_its_exit_code(self):
        codes = {}
        for page in PAGES:
            with self.subTest(page), tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
                shutil.copytree(self.release / "examples", "examples")
                blocks = blocks_of((self.release / f"docs/{page}.md").read_text(encoding="utf-8"))
                runs = [(command, done) for command, _, done in follow(blocks, SWARMPLAN)]
                self.assertTrue(runs)
                codes |= {(page, command): done.returncode for command, done in runs if done.returncode != 0}
        self.assertEqual(codes, EXIT_CODES)

    def test_each_other_command_is_accepted_or_leads_to_an_upgrade_step(self):
        pages = [(self.release / f"docs/{page}.md").read_text(encoding="utf-8") for page in PAGES]
        commands = sorted({command for page in pages for command in commands_without_output(page)})
        blocks = [("text", f"$ {command}\n") for command in ["swarmplan init", "swarmplan plan", *commands]]
        refused = set()
        with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
            for command, _, done in follow(blocks, SWARMPLAN):
                with self.subTest(command):
                    self.assertLessEqual(done.returncode, 3, done.stdout)
                    removed = next((pattern for pattern in REMOVED if re.search(pattern, command)), None)
                    self.assertEqual("Try swarmplan" in done.stdout, removed is not None, done.stdout)
                    if removed:
                        refused.add(removed)
                        self.assertIn(REMOVED[removed][0], done.stdout)
                        self.assertIn(REMOVED[removed][1], UPGRADING)
        self.assertEqual(refused, set(REMOVED))

    def test_each_example_is_planned(self):
        specs = sorted(path for path in self.release.glob("examples/**/*.toml") if path.name != "base.toml")
        self.assertTrue(specs)
        for spec in specs:
            with self.subTest(spec), tempfile.TemporaryDirectory() as folder:
                done = subprocess.run([SWARMPLAN, "plan", spec, "-o", f"{folder}/plan"], cwd=self.release,
                                      capture_output=True, text=True, check=False)
                rule = STOPPED_BY.get(str(spec.relative_to(self.release)))
                self.assertEqual(done.returncode, 1 if rule else 0, done.stderr)
                if rule:
                    self.assertIn(f"[{rule}]", done.stderr)
                    self.assertIn(f"`{rule}` stops", UPGRADING)


ARCHIVE = subprocess.run(["git", "-C", DOCS.parent, "archive", RELEASE, "README.md", "docs", "examples"],
                         capture_output=True, check=False)
if ARCHIVE.returncode != 0:
    print(f"This test needs the git history, with the commit {RELEASE}.")
    sys.exit(77)
unittest.main(argv=sys.argv[:1] + sys.argv[2:])
