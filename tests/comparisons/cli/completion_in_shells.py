#!/usr/bin/python3
"""completion_in_shells.py PROGRAM: types commands in real shells, presses Tab, and looks at what the shell makes of it.

bash and zsh run on a terminal of their own: a stand-in called swarmplan prints the arguments with which the completed line
ran, and asks PROGRAM for what the completion wants to know. fish says itself what it would complete.
"""
import os
import pty
import select
import shutil
import subprocess
import sys
import tempfile

PATIENCE = 600  # seconds without a word from the shell
SPEC = '[eu.fra]\n[a] managers = 1, workers = 1\n[b] managers = 1\n[us.iad]\n[a] managers = 1\n'
# What is typed before Tab, and the arguments that the finished line must have.
TYPED = [("simul\t x", "simulate x"),
         ("report --form\tj\t", "report --format json"),
         ("report --format=j\t", "report --format=json"),
         ("explain manager-count-e\t", "explain manager-count-even"),
         ("lint clus\t", "lint cluster.toml"),
         ("simulate cluster.toml --fail us.iad.\t", "simulate cluster.toml --fail us.iad.a"),
         ("simulate cluster.toml --fail eu.fra.a,us.iad.\t", "simulate cluster.toml --fail eu.fra.a,us.iad.a"),
         ("simulate cluster.toml --cut eu.fra.a:us.iad.\t", "simulate cluster.toml --cut eu.fra.a:us.iad.a"),
         ("simulate cluster.toml --drain us.iad.a:w\t", "simulate cluster.toml --drain us.iad.a:worker"),
         ("rehearse cluster.toml --scale w\t1", "rehearse cluster.toml --scale worker=1")]


def in_terminal(command, lines, folder, environment):
    """Types the lines, then `exit`; returns all that the shell printed."""
    child, terminal = pty.fork()
    if child == 0:
        os.chdir(folder)
        os.execvpe(command[0], command, environment)
    printed = b""
    for line in [*lines, "echo fin''ished"]:
        os.write(terminal, line.encode() + b"\n")
    while b"finished" not in printed:
        ready, _, _ = select.select([terminal], [], [], PATIENCE)
        if not ready:
            break
        try:
            printed += os.read(terminal, 65536)
        except OSError:
            break
    os.close(terminal)
    os.waitpid(child, 0)
    return printed.decode(errors="replace")


def check(shell, printed, failures):
    for typed, arguments in TYPED:
        if f"<{arguments}>" not in printed:
            failures.append(f"{shell}: {typed!r} did not become {arguments!r}")


def main():
    program = os.path.abspath(sys.argv[1])
    absent = [shell for shell in ("bash", "zsh", "fish") if shutil.which(shell) is None]
    if absent:
        print("absent:", *absent)
        sys.exit(77)
    failures = []
    with tempfile.TemporaryDirectory() as folder:
        home = os.path.join(folder, "home")
        here = os.path.join(folder, "here")
        os.makedirs(home)
        os.makedirs(here)
        with open(os.path.join(here, "cluster.toml"), "w", encoding="utf-8") as file:
            file.write(SPEC)
        stand_in = os.path.join(home, "swarmplan")
        with open(stand_in, "w", encoding="utf-8") as file:
            file.write(f'#!/bin/sh\n[ "$1" = __complete ] && exec "{program}" "$@"\necho "<$*>"\n')
        os.chmod(stand_in, 0o755)
        for shell in ("bash", "zsh", "fish"):
            with open(os.path.join(home, shell), "wb") as file:
                subprocess.run([program, "completion", shell], stdout=file, check=True)
        environment = {"PATH": f"{home}:{os.environ['PATH']}", "HOME": home, "TERM": "xterm", "LC_ALL": "C.UTF-8", "PS1": "$ "}
        lines = [f"swarmplan {typed}" for typed, _ in TYPED]
        check("bash", in_terminal(["bash", "--norc", "--noprofile", "-i"], [f". {home}/bash", *lines], here, environment),
              failures)
        check("zsh", in_terminal(["zsh", "-f", "-i"], [f"autoload -U compinit; compinit -u -D; . {home}/zsh", *lines], here,
                                 environment), failures)
        for typed, arguments in TYPED:
            line, _, rest = f"swarmplan {typed}".partition("\t")
            offered = subprocess.run(["fish", "--no-config", "-c", f"source {home}/fish; complete -C '{line}'"], cwd=here,
                                     env=environment, capture_output=True, text=True, check=True).stdout
            first = line.split(" ")[-1]
            words = [word.split("\t")[0] for word in offered.splitlines()]
            wanted = next(word for word in arguments.split(" ") if word.startswith(first))
            if not any(len(word) > len(first) and wanted.startswith(word) for word in words):
                failures.append(f"fish: {line!r} offers {words}, not {wanted}")
    print("\n".join(failures) or f"{len(TYPED)} lines in 3 shells: passed")
    sys.exit(1 if failures else 0)


main()
