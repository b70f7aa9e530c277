#!/usr/bin/env python3
"""check.py SWARMPLAN: checks that this build keeps the guarantees of every release in tests/data/releases."""

import os
import re
import sys
from pathlib import Path

sys.dont_write_bytecode = True
from observe import copy_of, files_in, observe, read_promises  # noqa: E402
from upgrade_steps import STEPS  # noqa: E402

CORRECTED = [line for line in Path(__file__).with_name("corrected.txt").read_text(encoding="utf-8").splitlines()
             if line and not line.startswith("#")]
NEW_CODES = dict(line.rsplit(": exit ", 1) for line in CORRECTED if " $ " in line and ": exit " in line)
EMPTY_LISTS = dict(line.rsplit(": empty ", 1) for line in CORRECTED if " $ " in line and ": empty " in line)
LOST_FORMATS = dict(line.rsplit(": no format ", 1) for line in CORRECTED if " $ " in line and ": no format " in line)
NEW_LINES = dict(line.rsplit(": becomes ", 1) for line in CORRECTED if " $ " in line and ": becomes " in line)


def is_corrected(subject, word):
    """Returns whether this recorded fact was a wrong result, which corrected.txt lists."""
    return any(re.fullmatch(pattern, f"{subject} {word}") for pattern in CORRECTED if " $ " not in pattern)


def without_corrected(facts):
    return {subject: {word for word in words if not is_corrected(subject, word)} for subject, words in facts.items()}


def broken_promises(binary, line, promised, folder):
    """Returns a sentence for each subject that lacks a recorded word. New words and subjects are allowed."""
    try:
        facts, errors = observe(binary, line, folder)
    except ValueError as error:
        return [f"the output is not valid JSON or UTF-8: {error}"]
    if facts["exit"] != promised["exit"]:
        return [f"the exit code is {min(facts['exit'])}, and was {min(promised['exit'])}\n{errors}".rstrip()]
    return [f"{subject} lacks {' '.join(sorted(words - facts[subject]))}"
            for subject, words in promised.items() if words - facts[subject]]


def contents_of(folder):
    return {path: path.read_bytes() for path in files_in(folder)}


def missed_stop(binary, step, folder):
    """Returns a sentence unless the line of this upgrade step stops for its rule, and leaves all files as they are."""
    before = contents_of(folder)
    facts, errors = observe(binary, step.line, folder)
    if facts["exit"] != {"1"} or f"[{step.rule}]" not in errors or "Nothing was written" not in errors:
        return [f"it does not stop for {step.rule} before the upgrade step\n{errors}".rstrip()]
    return [] if contents_of(folder) == before else ["it stops, but has changed files"]


def main():
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    binary = os.path.abspath(sys.argv[1])
    passed = failed = 0
    for promises in sorted(Path(__file__).resolve().parents[2].glob("data/releases/*/promises.txt")):
        steps = {step.line: step for step in STEPS.get(promises.parent.name, [])}
        with copy_of(promises.parent) as folder:
            for line, recorded in read_promises(promises):
                promised = without_corrected(recorded)
                if code := NEW_CODES.get(f"{promises.parent.name} $ {line}"):
                    promised = {**({} if code == "2" else promised), "exit": {code}}
                if subject := EMPTY_LISTS.get(f"{promises.parent.name} $ {line}"):
                    del promised[subject]
                if lost := LOST_FORMATS.get(f"{promises.parent.name} $ {line}"):
                    promised["--format"].remove(lost)
                line = NEW_LINES.get(f"{promises.parent.name} $ {line}", line)
                broken = []
                if step := steps.pop(line, None):
                    broken = missed_stop(binary, step, folder)
                    step.apply(folder)
                broken += broken_promises(binary, line, promised, folder)
                for sentence in broken:
                    print(f"{promises.parent.name}: swarmplan {line}: {sentence}")
                passed += not broken
                failed += bool(broken)
        assert not steps, f"{promises} lacks the lines of these upgrade steps: {list(steps)}"
    print(f"{passed} passed, {failed} failed")
    return 1 if failed or not passed else 0


if __name__ == "__main__":
    sys.exit(main())
