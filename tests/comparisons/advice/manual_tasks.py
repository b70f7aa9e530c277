"""manual_tasks.py SWARMPLAN [PAGE...]: follows each task page of the manual in a new folder, as far as that needs no
machines.

A block whose first line is "# NAME" writes that file, or edits it if its language is diff. In a block of the language
text, each "$ COMMAND" is run, and must print the lines after it. Blocks of the language console need a Swarm, and are
left to the tests on engines. The folder has a copy of examples/, which a page may enter with "$ cd".
"""
import contextlib
import pathlib
import shutil
import sys
import tempfile
import unittest

from manual_pages import DOCS, blocks_of, follow, shows

SWARMPLAN = pathlib.Path(sys.argv[1]).resolve()
PAGES = sys.argv[2:] or [
    "../README.md", "quick-start.md", "cluster.md", "services.md", "ci.md", "deploying.md", "changes.md", "outage.md",
    "recipes.md", "stacks.md", "running-swarm.md", "machines.md", "network.md", "dns.md", "rehearsal.md", "report.md",
    "model.md", "lint.md", "data-quorums.md", "from-compose.md", "without-swarm.md"]


class Pages(unittest.TestCase):
    def test_each_command_prints_what_the_page_shows(self):
        for page in PAGES:
            with self.subTest(page), tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
                shutil.copytree(DOCS.parent / "examples", "examples")
                runs = list(follow(blocks_of((DOCS / page).read_text(encoding="utf-8")), SWARMPLAN))
                self.assertTrue(runs)
                for command, excerpt, done in runs:
                    self.assertIn(done.returncode, (0, 1), f"{command} printed:\n{done.stdout}")
                    self.assertTrue(shows(done.stdout, excerpt), f"{command} printed:\n{done.stdout}")

    def test_lint_of_the_readme_fails_until_the_pin_is_added(self):
        blocks = blocks_of((DOCS.parent / "README.md").read_text(encoding="utf-8")) + [("text", "$ swarmplan lint\n")]
        with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
            codes = [done.returncode for command, _, done in follow(blocks, SWARMPLAN) if command == "swarmplan lint"]
        self.assertEqual(codes, [1, 0])

    def test_each_page_opens_with_something_to_paste(self):
        for page in PAGES:
            with self.subTest(page):
                before, _, _ = (DOCS / page).read_text(encoding="utf-8").partition("\n```")
                self.assertLess(len(before.split()), 100)


unittest.main(argv=sys.argv[:1])
