"""Reads the code blocks of a page of the manual, applies those that are files or edits, and runs the commands."""
import os
import pathlib
import re
import subprocess

DOCS = pathlib.Path(__file__).resolve().parents[3] / "docs"


def blocks_of(page):
    """Returns the language and the text of each fenced block."""
    return re.findall(r"^```(\w+)\n(.*?)^```", page, re.M | re.S)


def apply_block(language, text):
    """Writes or edits the file that the first line of the block names."""
    name, _, body = text.partition("\n")
    path = pathlib.Path(name.removeprefix("# "))
    if language != "diff":
        path.write_text(body)
        return
    old, new = ("".join(line[1:] for line in body.splitlines(True) if line[0] in signs) for signs in (" -", " +"))
    assert path.read_text().count(old) == 1, f"{path} does not have this once:\n{old}"
    path.write_text(path.read_text().replace(old, new))


def commands_of(text):
    """Returns each command of a block, with the output that follows it."""
    return re.findall(r"^\$ (.*)\n((?:(?!\$ ).*\n)*)", text, re.M)


def follow(blocks, program):
    """Takes the steps of a page in the working folder, and yields each command with its excerpt and its result.

    No command reaches an engine."""
    shell = {"PATH": f"{program.parent}:{os.environ['PATH']}", "DOCKER_HOST": "unix:///nonexistent"}
    for language, text in blocks:
        if re.match(r"# [\w./-]*\.\w+\n", text):
            os.makedirs(os.path.dirname(text.split()[1]) or ".", exist_ok=True)
            apply_block(language, text)
        for command, excerpt in commands_of(text) if language == "text" else []:
            if command.startswith("cd "):
                os.chdir(command.removeprefix("cd "))
            elif not command.startswith("sudo "):
                yield command, excerpt, subprocess.run(command, shell=True, env=shell, stdout=subprocess.PIPE,
                                                       stderr=subprocess.STDOUT, text=True, check=False)


def shows(output, excerpt):
    """Returns whether the output has the lines of the excerpt in their order. … stands for any text."""
    return re.search(".*".join(re.escape(piece) for piece in re.split("…\n?", excerpt)), output, re.S) is not None
