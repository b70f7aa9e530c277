#!/usr/bin/env python3
"""record.py SWARMPLAN FOLDER <LINES: writes FOLDER/promises.txt from what a release does with these command lines."""

import os
import sys
import textwrap
from pathlib import Path

sys.dont_write_bytecode = True
from observe import copy_of, observe  # noqa: E402


def text_of(line, facts):
    """Returns one entry of promises.txt."""
    rows = [f"$ {line}"]
    for subject in sorted(facts, key=lambda subject: (subject != "exit", subject)):
        rows += [f"{subject}: {words}" for words in textwrap.wrap(" ".join(sorted(facts[subject])), 160,
                                                                  break_long_words=False, break_on_hyphens=False)]
    return "\n".join(rows) + "\n"


def main():
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    binary, release = os.path.abspath(sys.argv[1]), Path(sys.argv[2])
    promises = release / "promises.txt"
    if promises.exists():
        sys.exit(f"{promises} exists, and the promises of a release never change")
    with copy_of(release) as folder:
        entries = [text_of(line, observe(binary, line, folder)[0]) for line in sys.stdin.read().splitlines() if line]
    promises.write_text("".join(entries), encoding="utf-8")


if __name__ == "__main__":
    main()
