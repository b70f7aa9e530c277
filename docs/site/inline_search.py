"""This hook of MkDocs lets the search work without a web server.

A page that was opened as a file may load scripts, but it may neither fetch the index nor start a worker from a file.
So both are written into one script, and theme/main.html hands them to the theme.
"""
import json
import pathlib
from typing import Any


def on_post_build(config: Any) -> None:
    site = pathlib.Path(config["site_dir"])
    index = (site / "search/search_index.json").read_text(encoding="utf-8")
    worker = next(site.glob("assets/javascripts/workers/search*.js")).read_text(encoding="utf-8")
    # Version 9 of the theme looks for this file and for __index by itself.
    script = f"var __index = {index};\nvar searchWorker = {json.dumps(worker)};\n"
    (site / "search/search_index.js").write_text(script, encoding="utf-8")
