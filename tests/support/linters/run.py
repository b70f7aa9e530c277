"""Runs the linters on every file that was added after version 0.1.0. Older files are exempt, also when moved."""
import collections
import concurrent.futures
import os
import pathlib
import re
import subprocess
import sys
import tempfile

import retired_terms
from new_files import new_files

TOP = pathlib.Path(__file__).resolve().parents[3]
BASE = "6f390538"
# Files that the program generated are data, not source.
WRITTEN = ("tests/data/golden/", "tests/data/releases/")
SUFFIXES = {".cpp": "c++", ".hpp": "c++", ".sh": "shell", ".bash": "shell", ".py": "python", ".js": "javascript"}
COMPILER_OPTIONS = ["-std=c++20", f"-I{TOP}", f"-I{TOP}/build/release/generated", "-DTOML_HEADER_ONLY=0",
                    '-DSWARMPLAN_VERSION=""', '-DSWARMPLAN_DATE=""', '-DSOURCE_DIR=""']


def language_of(path: pathlib.Path) -> str | None:
    if path.suffix:
        return SUFFIXES.get(path.suffix)
    first_line = path.read_bytes().partition(b"\n")[0]
    if re.match(rb"#!.*\b(ba)?sh\b", first_line):
        return "shell"
    return "python" if re.match(rb"#!.*python", first_line) else None


def unit_of(path: str) -> str:
    """Each unit parses the libraries' headers again, which takes most of the time, so a unit is a whole stage of the
    planner or of the unit tests. Elsewhere it is a folder, or one file if that has its own main."""
    if re.search(r"^int main\(|DOCTEST_CONFIG_IMPLEMENT", (TOP / path).read_text(), re.MULTILINE):
        return path
    stage = re.match(r"(planner|tests/unit)/\w+/", path)
    return stage[0] if stage else os.path.dirname(path)


def tidy_commands(paths: list[str], scratch: pathlib.Path) -> list[list[str]]:
    """The largest units come first, so that no processor waits at the end."""
    units = collections.defaultdict(list)
    for path in paths:
        units[unit_of(path)].append(path)
    commands = []
    for number, members in enumerate(sorted(units.values(), key=len, reverse=True)):
        unit = scratch / f"{number}.cpp"
        unit.write_text("".join(f'#include "{path}"  // NOLINT(bugprone-suspicious-include)\n' for path in members))
        only_these = "|".join(f"/{path}$" for path in members)
        commands.append(["clang-tidy", "--quiet", "--config-file=.clang-tidy", f"--header-filter={only_these}",
                         str(unit), "--", *COMPILER_OPTIONS])
    return commands


def run(command: list[str]) -> bool:
    done = subprocess.run(command, cwd=TOP, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    if done.returncode != 0:
        print(done.stdout, flush=True)
    return done.returncode == 0


def main() -> int:
    if subprocess.run(["git", "cat-file", "-e", BASE], cwd=TOP, check=False).returncode != 0:
        sys.exit(f"The linters need the history since commit {BASE} to know which files are new: git fetch --unshallow")
    os.environ.setdefault("NODE_PATH", "/usr/share/nodejs")  # This lets any Node.js find Debian's ESLint.
    files = collections.defaultdict(list)
    for path in new_files(TOP, BASE):
        if not path.startswith(WRITTEN):
            files[language_of(TOP / path)].append(path)
    typed = [path for path in files["python"] if not path.startswith("tests/")]
    with tempfile.TemporaryDirectory() as scratch, concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        linters = [(["clang-format", "--dry-run", "--Werror"], files["c++"]),
                   (["shellcheck", "--external-sources"], files["shell"]),
                   ([sys.executable, "-m", "flake8", "--max-line-length=120"], files["python"]),
                   ([sys.executable, "-m", "mypy", "--strict", "--scripts-are-modules", "--follow-imports=silent",
                     f"--cache-dir={scratch}"], typed),
                   (["eslint", "--no-eslintrc", "--format=unix", "--config=tests/support/linters/eslint.json"],
                    files["javascript"]),
                   (["tsc", "--noEmit", "--allowJs", "--checkJs", "--strict", "--target", "es2020"],
                    files["javascript"])]
        commands = [command + paths for command, paths in linters if paths]
        clean = list(pool.map(run, commands + tidy_commands(files["c++"], pathlib.Path(scratch))))
    print(f"Linted {len(files['c++'])} C++ files, {len(files['shell'])} shell scripts, {len(files['python'])} "
          f"Python files and {len(files['javascript'])} JavaScript files: "
          f"{'no findings' if all(clean) else 'see the findings above'}.")
    return 0 if retired_terms.check([]) and all(clean) else 1


if __name__ == "__main__":
    sys.exit(main())
