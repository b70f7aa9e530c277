#!/usr/bin/env python3
"""record.py SWARMPLAN FOLDER <LINES: writes FOLDER/promises.txt from what a release does with these command lines.

What another release has stored is not stored again."""

import os
import sys
import textwrap
from pathlib import Path

sys.dont_write_bytecode = True
from observe import copy_of, observe, read_promises  # noqa: E402


def text_of(line, facts):
    """Returns one entry of promises.txt."""
    rows = [f"$ {line}"]
    for subject in sorted(facts, key=lambda subject: (subject != "exit", subject)):
        rows += [f"{subject}: {words}" for words in textwrap.wrap(" ".join(sorted(facts[subject])), 160,
                                                                  break_long_words=False, break_on_hyphens=False)]
    return "\n".join(rows) + "\n"


def reads_no_file(line):
    words = line.split()
    return (words[-1] == "--help" and not words[0].endswith(".sh")) or words[0] == "schema" or words == ["explain"]


def without_shared_facts(runs, others):
    """A command that reads no file does the same in every folder, so one release is enough to promise a fact of it."""
    known = [run for other in others for run in read_promises(other / "promises.txt") if reads_no_file(run[0])]
    for line, facts in runs:
        earlier = [promised for same, promised in known if same == line]
        for promised in earlier:
            for subject in promised.keys() - {"exit"}:
                facts[subject] -= promised[subject]
        if not earlier or any(words for subject, words in facts.items() if subject != "exit"):
            yield line, facts


def own_files(release):
    return sorted(path for path in release.rglob("*") if path.is_file() and not path.is_symlink())


def link_shared_files(release, others):
    stored = {(path.name, path.read_bytes()): path for other in others for path in own_files(other)}
    for path in own_files(release):
        if original := stored.get((path.name, path.read_bytes())):
            path.unlink()
            path.symlink_to(os.path.relpath(original, path.parent))


def main():
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    binary, release = os.path.abspath(sys.argv[1]), Path(sys.argv[2]).resolve()
    promises = release / "promises.txt"
    if promises.exists():
        sys.exit(f"{promises} exists, and the promises of a release never change")
    with copy_of(release) as folder:
        runs = [(line, observe(binary, line, folder)[0]) for line in sys.stdin.read().splitlines() if line]
    others = [path.parent for path in sorted(release.parent.glob("*/promises.txt"))]
    link_shared_files(release, others)
    promises.write_text("".join(text_of(*run) for run in without_shared_facts(runs, others)), encoding="utf-8")


if __name__ == "__main__":
    main()
