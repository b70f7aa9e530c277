"""Finds the files that were added after a commit. A file that was only moved or changed is not new."""
import pathlib
import subprocess


def git(top: pathlib.Path, *words: str) -> str:
    return subprocess.run(["git", *words], cwd=top, stdout=subprocess.PIPE, text=True, check=True).stdout


def follow_moves(old: set[str], changes: str) -> None:
    """Applies the output of `git log -z --name-status` to the paths of the old files."""
    words = iter(word for word in changes.split("\0") if word)
    for status in words:
        path = next(words)
        if status.startswith("R"):
            target = next(words)
            if path in old:
                old.remove(path)
                if pathlib.PurePath(path).suffix == pathlib.PurePath(target).suffix:
                    old.add(target)
        elif status == "D":
            old.discard(path)


def new_files(top: pathlib.Path, base: str) -> list[str]:
    """Follows moves commit by commit, so that a file stays old if it is moved and later rewritten."""
    old = set(git(top, "ls-tree", "-r", "-z", "--name-only", base).split("\0"))
    options = ("-z", "--name-status", "--find-renames", "-l0")
    follow_moves(old, git(top, "log", "--reverse", "--topo-order", "--format=", *options, f"{base}..HEAD"))
    follow_moves(old, git(top, "diff", *options, "HEAD"))
    present = git(top, "ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")
    return sorted(path for path in set(present) - old if (top / path).is_file())
