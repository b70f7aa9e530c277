"""pull_requests.py SWARMPLAN: the snippets of docs/ci.md compare pull requests with their base, in a git
repository with three stacks. Each job gets a clone of depth 1, as on GitHub and GitLab."""
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile

import jsonschema
import yaml

ROOT = pathlib.Path(__file__).resolve().parents[2]
CLUSTER = "".join(f"[fra.{zone}]\nmanagers = 1\nworkers = 2\n" for zone in "abc")
PROXY = "services:\n  proxy: {image: 'nginx:1.27', ports: ['80:80'], deploy: {mode: global}}\n"
DATA = "services:\n  db: {image: 'postgres:16', volumes: ['db:/var/lib/postgresql/data']}\nvolumes: {db: {}}\n"
APP = """services:
  web:
    image: shop/web:1
    deploy: {replicas: 3, placement: {preferences: [{spread: node.labels.zone}]}}
"""
FILES = {"cluster.toml": CLUSTER, "proxy.yml": PROXY, "data.yml": DATA, "app.yml": APP,
         ".gitattributes": "*.yml export-ignore\n"}

# The files of the base that differ from FILES, those of the pull request, the exit code, and words of the result.
REQUESTS = [
    ({}, {"notes.txt": "nothing"}, 0, "Nothing changed."),
    ({}, {"app.yml": APP.replace("3", "1")}, 1, "web now is down until it recovers"),
    ({}, {"app.yml": APP.replace("3", "0")}, 1, "web does not work: it has 0 replicas."),
    ({"app.yml": APP.replace("3", "1")}, {}, 0, "nothing got worse"),
    ({"data.yml": None}, {}, 1, "db, which may stop after the loss of one node or one zone."),
    ({"data.yml": None, "old.yml": DATA}, {"old.yml": None}, 0, "Nothing changed."),
    ({"cluster.toml": None}, {}, 0, "The base could not be judged"),
    ({}, {"cluster.toml": "[fra"}, 2, ""),
]


def snippet(section):
    text = (ROOT / "docs/ci.md").read_text().split(f"\n## {section}\n")[1]
    return re.search(r"```\w+\n(.*?)```", text, re.S).group(1)


def shell(script, folder, variables=None, program="sh"):
    return subprocess.run([program, "-ec", script], cwd=folder, env={**os.environ, **(variables or {})}, text=True,
                          capture_output=True, check=False)


def commit(folder, changed):
    for name, text in {**FILES, **changed}.items():
        (folder / name).unlink(missing_ok=True)
        if text is not None:
            (folder / name).write_text(text)
    done = shell("git add -A; git -c user.name=x -c user.email=x@example.org commit -qm x; git rev-parse HEAD", folder)
    assert done.returncode == 0, done.stderr
    return done.stdout.strip()


def github(clone, base):
    workflow = yaml.safe_load(snippet("GitHub Actions"))
    given = next(step["with"] for step in workflow["jobs"]["lint"]["steps"] if "swarmplan@" in step["uses"])
    action = yaml.safe_load((ROOT / "action.yml").read_text())
    assert action["inputs"]["base"]["default"] == "${{ github.event.pull_request.base.sha }}"
    inputs = {**given, "base": base}
    step = next(step for step in action["runs"]["steps"] if "COMPARE" in step.get("env", {}))
    variables = {name: inputs[re.fullmatch(r"\$\{\{ inputs\.(\w+) \}\}", value).group(1)]
                 for name, value in step["env"].items()}
    summary = clone.parent / "summary.md"
    summary.write_text("")
    variables.update(GITHUB_ACTION_PATH=str(ROOT), GITHUB_STEP_SUMMARY=str(summary))
    done = shell(step["run"], clone, variables, "bash")
    return done, summary.read_text()


def gitlab(clone, base):
    page = yaml.safe_load(snippet("GitLab CI"))
    jobs = yaml.safe_load((ROOT / page["include"][0]["file"]).read_text())
    variables = {**jobs["variables"], **page["variables"], "CI_MERGE_REQUEST_DIFF_BASE_SHA": base}
    job = jobs["swarmplan-compare"]
    assert all(variables[name] for name in re.findall(r"\$(\w+)", job["rules"][0]["if"] + job["image"]["name"]))
    assert shell("\n".join(jobs[job["needs"][0]]["script"]), clone, variables).returncode == 0
    done = shell("\n".join(job["script"]), clone, {**variables, "PATH": os.defpath})
    return done, (clone / job["artifacts"]["paths"][0]).read_text()


def check_request(work, of_base, of_request, code, words):
    origin = work / "origin"
    origin.mkdir()
    shell("git init -q", origin)
    base = commit(origin, of_base)
    commit(origin, of_request)
    for run_job in (github, gitlab):
        assert shell(f"git clone -q --depth 1 {origin.as_uri()} {run_job.__name__}", work).returncode == 0
        done, result = run_job(work / run_job.__name__, base)
        assert done.returncode == code and words in " ".join(result.split()), (run_job.__name__, done, result)


def check_by_hand(work):
    before, after = snippet("What does a pull request change?").splitlines()
    (work / "cluster.toml").write_text(CLUSTER + "[availability]\nnode = { mtbf = '1y', mttr = '2h' }\n")
    (work / "stack.yml").write_text(APP)
    assert shell(before, work).returncode == 0
    (work / "stack.yml").write_text(APP.replace("3", "1"))
    done = shell(after, work)
    shown = re.search(r"\n\n((?:    .*\n)+)", (ROOT / "docs/ci.md").read_text()).group(1)
    assert done.returncode == 1 and " ".join(shown.split()) in " ".join(done.stdout.split()), done
    changes = json.loads(shell(after.split("#")[0] + "--format json", work).stdout)
    jsonschema.validate(changes, json.loads(shell("swarmplan schema changes", work).stdout))
    assert {change["what"] for change in changes["changes"]} == {"state", "availability"}


def main():
    os.environ["PATH"] = f"{pathlib.Path(sys.argv[1]).resolve().parent}:{os.environ['PATH']}"
    for request in REQUESTS:
        with tempfile.TemporaryDirectory() as work:
            check_request(pathlib.Path(work), *request)
    with tempfile.TemporaryDirectory() as work:
        check_by_hand(pathlib.Path(work))
    print(f"{len(REQUESTS)} pull requests on GitHub and GitLab")


main()
