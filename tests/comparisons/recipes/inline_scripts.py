"""inline_scripts.py: ShellCheck reads the scripts inside the recipes, as the shell in the container gets them."""
import pathlib
import re
import subprocess

import yaml

RECIPES = pathlib.Path(__file__).resolve().parents[3] / "examples/recipes"
MOST_LINES_OF_README = 45


def scripts_of(stack):
    for service in stack["services"].values():
        words = service.get("entrypoint", [])
        if words[1:2] == ["-c"]:
            yield words[0], words[2]
        for name, value in service.get("environment", {}).items():
            if name.startswith("AFTER_"):
                yield "bash", value


checked = 0
for file in sorted(RECIPES.glob("*/stack.yml")):
    readme = (file.parent / "README.md").read_text(encoding="utf-8")
    assert len(readme.splitlines()) <= MOST_LINES_OF_README, file.parent
    for shell, script in set(scripts_of(yaml.safe_load(file.read_text(encoding="utf-8")))):
        assert not re.search(r"\$", script.replace("$$", "")), f"{file}: Docker would replace a single dollar sign"
        subprocess.run(["shellcheck", "--shell", shell, "-"], input=script.replace("$$", "$"), text=True, check=True)
        checked += 1
for file in RECIPES.glob("*/*.sh"):
    subprocess.run(["shellcheck", file], check=True)
assert checked >= 3, checked
