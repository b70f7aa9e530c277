"""The linters look at added files, and leave old ones alone wherever they move."""
import pathlib
import tempfile
import unittest

from new_files import git, new_files
from run import language_of


class NewFiles(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.top = pathlib.Path(folder.name)
        git(self.top, "init", "-q")
        self.write("old.cpp", "int old();\n")
        self.base = self.commit()

    def write(self, name, text):
        (self.top / name).write_text(text)

    def commit(self):
        git(self.top, "add", "-A")
        git(self.top, "-c", "user.name=test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false",
            "commit", "-qm", "step")
        return git(self.top, "rev-parse", "HEAD").strip()

    def test_added_files_are_new_before_and_after_their_commit(self):
        self.write("a b.cpp", "int added();\n")
        self.assertEqual(new_files(self.top, self.base), ["a b.cpp"])
        self.commit()
        self.assertEqual(new_files(self.top, self.base), ["a b.cpp"])

    def test_a_file_that_is_moved_and_then_rewritten_stays_old(self):
        git(self.top, "mv", "old.cpp", "moved.cpp")
        self.assertEqual(new_files(self.top, self.base), [])
        self.commit()
        self.write("moved.cpp", "struct Other {};\n")
        self.commit()
        self.assertEqual(new_files(self.top, self.base), [])

    def test_text_that_moves_into_another_language_is_new(self):
        git(self.top, "mv", "old.cpp", "old.sh")
        self.commit()
        self.assertEqual(new_files(self.top, self.base), ["old.sh"])

    def test_a_new_file_at_the_path_of_a_deleted_one_is_new(self):
        git(self.top, "rm", "-q", "old.cpp")
        self.commit()
        self.write("old.cpp", "struct Other {};\n")
        self.commit()
        self.assertEqual(new_files(self.top, self.base), ["old.cpp"])

    def test_scripts_without_a_suffix_are_known_by_their_first_line(self):
        for text, language in (("#!/usr/bin/env bash\n", "shell"), ("#!/bin/sh\n", "shell"),
                               ("#!/usr/bin/python3\n", "python"), ("bash\n", None)):
            self.write("script", text)
            self.assertEqual(language_of(self.top / "script"), language)


if __name__ == "__main__":
    unittest.main()
