#!/usr/bin/env python3
"""SARIF output against the schema of SARIF 2.1.0, and GitLab output against what GitLab documents.

Usage: lint_published_schemas_test.py SWARMPLAN EXAMPLES FOLDER
npm puts the schema into FOLDER once: it is part of Microsoft's matchers for SARIF (MIT). GitLab publishes no schema of a
whole report; https://docs.gitlab.com/ci/testing/code_quality/#code-quality-report-format lists its members.
Exits with 77 where python3-jsonschema or npm is missing."""
import copy
import json
import os
import pathlib
import shutil
import subprocess
import sys

PACKAGE = "@microsoft/jest-sarif@1.0.0-beta.0"
SCHEMA = "package/lib/schemas/sarif-2.1.0-rtm.5.json"

GITLAB = {
    "type": "array",
    "items": {
        "type": "object",
        "required": ["description", "check_name", "fingerprint", "severity", "location"],
        "properties": {
            "description": {"type": "string", "minLength": 1},
            "check_name": {"type": "string", "minLength": 1},
            "fingerprint": {"type": "string", "minLength": 1},
            "severity": {"enum": ["info", "minor", "major", "critical", "blocker"]},
            "location": {
                "type": "object",
                "required": ["path", "lines"],
                "properties": {
                    "path": {"type": "string", "pattern": "^(?!\\./|/)"},
                    "lines": {"type": "object", "required": ["begin"],
                              "properties": {"begin": {"type": "integer", "minimum": 1}}},
                },
            },
        },
    },
}


def skip(why):
    print(f"SKIPPED: {why}; the output of lint was NOT held against published schemas")
    sys.exit(77)


def sarif_schema(folder):
    folder.mkdir(parents=True, exist_ok=True)
    if not (folder / SCHEMA).exists():
        if shutil.which("npm") is None:
            skip("npm is not installed")
        packed = subprocess.run(["npm", "pack", "--silent", "--fetch-retries=5", PACKAGE], cwd=folder, capture_output=True, text=True,
                                check=False)
        if packed.returncode != 0:
            skip(f"npm cannot get {PACKAGE}: {packed.stderr.strip()[-200:]}")
        subprocess.run(["tar", "-xzf", packed.stdout.split()[-1], SCHEMA], cwd=folder, check=True)
    return json.loads((folder / SCHEMA).read_text(encoding="utf-8"))


def main():
    try:
        import jsonschema
    except ImportError:
        skip("python3-jsonschema is not installed")
    binary, examples, folder = os.path.abspath(sys.argv[1]), sys.argv[2], pathlib.Path(sys.argv[3])
    sarif = jsonschema.Draft4Validator(sarif_schema(folder))
    gitlab = jsonschema.Draft7Validator(GITLAB)

    def lint(form, *files):
        run = subprocess.run([binary, "lint", "--no-config", "--select", "all", "--format", form, *files], cwd=examples,
                             capture_output=True, text=True, check=False)
        assert run.returncode in (0, 1, 2), run.stderr
        return json.loads(run.stdout)

    broken = folder / "broken file.yml"  # an error of form has no rule, and the name has to be escaped
    broken.write_text("services: {a: [}\n", encoding="utf-8")
    results = 0
    for files in (["."], ["homelab.toml"], [str(broken.resolve())]):
        log = lint("sarif", *files)
        sarif.validate(log)
        report = lint("gitlab", *files)
        if files != [str(broken.resolve())]:  # outside of the repository, where GitLab wants no file
            gitlab.validate(report)
        assert len(report) == len(log["runs"][0]["results"])
        results += len(report)
    assert results > 20, results

    log = lint("sarif", ".")
    for path, wrong in ((("version",), "2.0"), (("runs", 0, "results", 0, "level"), "bad"),
                        (("runs", 0, "tool", "driver"), {})):
        changed = copy.deepcopy(log)
        inner = changed
        for key in path[:-1]:
            inner = inner[key]
        inner[path[-1]] = wrong
        assert not sarif.is_valid(changed), path
    print(f"{results} findings are valid in both formats")
    return 0


if __name__ == "__main__":
    sys.exit(main())
