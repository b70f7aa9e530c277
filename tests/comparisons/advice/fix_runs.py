"""Runs `report --fix` and `--diff` in the working folder, and checks what must hold for every input."""
import json
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import tempfile

SWARMPLAN = str(pathlib.Path(sys.argv[1]).resolve())
STATES = ["works", "recovers", "unknown", "may_stop", "stops"]


def swarmplan(*words, codes=(0,), **options):
    done = subprocess.run([SWARMPLAN, *words], capture_output=True, check=False, **options)
    assert done.returncode in codes, f"{shlex.join(words)}: {done.returncode}\n{(done.stdout + done.stderr).decode()}"
    return done


def one_line(output):
    return " ".join(output.decode().split())


def files_in(folder="."):
    top = pathlib.Path(folder)
    return {str(path.relative_to(top)): path.read_bytes() for path in top.rglob("*") if path.is_file()}


def application_of(*inputs):
    return json.loads(swarmplan("report", *inputs, "--format", "json").stdout)["application"]


def is_green(application):
    return set(application["verdict"].values()) <= {"works", "recovers"}


def with_steps(output):
    """Returns the output, followed by the steps that it has saved."""
    saved = re.search(r"Follow the steps in (\S+)\.(?: |$)", one_line(output))
    return output + (pathlib.Path(saved[1]).read_bytes() if saved else b"")


def deployed_files(output):
    """Returns the files of the first deploy of a whole stack, or an empty list if a plan deploys them."""
    command = re.search(r"^ *docker stack deploy (?!-c - )(.*)$", with_steps(output).decode(), re.M)
    return shlex.split(command[1])[1:-1:2] if command else []


def files_after_patch(patch):
    with tempfile.TemporaryDirectory() as temporary:
        copy = shutil.copytree(".", pathlib.Path(temporary, "copy"), symlinks=True)
        if patch:
            subprocess.run(["git", "apply", "--whitespace=nowarn"], input=patch, cwd=copy, check=True)
        return files_in(copy)


def fix(*inputs):
    """Returns what --fix printed. The patch must make the same files, and a second run must change nothing."""
    before = files_in()
    diff = swarmplan("report", *inputs, "--diff", codes=(0, 1))
    assert files_in() == before, "--diff has written"
    assert diff.returncode == (1 if diff.stdout else 0)
    patched = files_after_patch(diff.stdout)

    output = swarmplan("report", *inputs, "--fix").stdout
    assert files_in() == patched, f"the patch differs from --fix:\n{diff.stdout.decode()}"
    assert before.keys() <= patched.keys(), "a file is gone"

    again = swarmplan("report", *inputs, "--fix").stdout
    assert files_in() == patched, f"a second run has changed files:\n{again.decode()}"
    assert swarmplan("report", *inputs, "--diff").stdout == b""
    return output
