"""guide.py SWARMPLAN: follows docs/guide.md in one folder, as far as that needs no machines."""
import os
import shlex
import sys
import unittest

from fix_cases import InOwnFolder, read, write
from fix_runs import swarmplan
from manual_pages import DOCS, apply_block, blocks_of, commands_of, shows

GUIDE = (DOCS / "guide.md").read_text(encoding="utf-8")


class Guide(InOwnFolder):
    def test_each_command_prints_what_the_guide_shows(self):
        (_, spec), *blocks = blocks_of(GUIDE)
        write("cluster.toml", spec)
        swarmplan("simulate", "cluster.toml", "--fail", "fra.a")
        for language, text in blocks:
            if language != "text":
                apply_block(language, text)
            for command, excerpt in commands_of(text):
                output = swarmplan(*shlex.split(command)[1:]).stdout.decode()
                self.assertTrue(shows(output, excerpt), f"{command} printed:\n{output}")
                swarmplan("plan")
        swarmplan("lint")
        self.assertNotIn("change-me", read("plan/stack.yml"))
        for name in os.listdir("plan"):
            self.assertTrue(name.startswith(".") or f"`{name}`" in GUIDE, name)


unittest.main(argv=sys.argv[:1] + sys.argv[2:])
