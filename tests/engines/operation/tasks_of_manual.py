"""tasks_of_manual.py SWARMPLAN: runs the examples of docs/deploying.md, and compares their output. It then follows
RUNBOOK.md after the loss of the database's node, and runs the job of docs/ci.md that deploys. Run it with in_lab.
Every image is BusyBox."""
import os
import pathlib
import re
import shutil
import sys

import yaml

import lab

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "comparisons/advice"))
from manual_pages import DOCS, apply_block, blocks_of, commands_of, shows  # noqa: E402

FAILING = ("TAG=1.2 swarmplan deploy shop", "swarmplan plan --check")
MARK = "/var/lib/postgresql/data/mark"


def in_terms_of_lab(page):
    page = re.sub(r"ssh://node-(\w)", r"unix:///run/engines/\1.sock", page)
    for old, new in [("registry.example", lab.REGISTRY), ("postgres:17", f"{lab.REGISTRY}/postgres:17"),
                     ("busybox tar", f"{lab.REGISTRY}/web:1.0 busybox tar"), ("[migrate]", '[sleep, "3"]')]:
        page = page.replace(old, new)
    return re.sub(r"node-([mabc])\b", r"\1", page)


def run(command):
    code, output = lab.run("sh", "-c", command)
    print(f"$ {command}\n{output}", flush=True)
    assert code == (1 if command in FAILING else 0), code
    return output


def task_of(service):
    (task,) = lab.containers()[service]
    return task


def follow_page():
    missing = []
    for language, text in blocks_of(in_terms_of_lab((DOCS / "deploying.md").read_text(encoding="utf-8"))):
        if text.startswith("# "):
            apply_block(language, text)
        for command, excerpt in commands_of(text):
            if "scale" in command:
                lab.inside(task_of("db_postgres"), f"echo rows >{MARK}")
            if "tar" in command:
                lab.wait_for("the database to stop", lambda: "db_postgres" not in lab.containers())
            output = run(command)
            if line := re.search('swarm_id = "[a-z0-9]+"', output):
                spec = pathlib.Path("cluster.toml")
                spec.write_text(f"[cluster]\n{line[0]}\n{spec.read_text()}")
            # The name of the lab's registry makes a line wrap.
            if not shows(re.sub(r"->\s+", "-> ", output), excerpt):
                missing.append(excerpt)
    assert task_of("db_postgres")[0] == "b" and lab.inside(task_of("db_postgres"), f"cat {MARK}") == "rows"
    assert lab.inside(task_of("shop_web"), "cat /run/secrets/api_key") == "new-key"
    return missing


def follow_runbook():
    apply_block("diff", "# db.yml\n-postgres:17.6\n+postgres:17\n")
    steps = pathlib.Path("plan/RUNBOOK.md").read_text(encoding="utf-8")
    assert "docker node rm --force NODE\n./labels.sh\n./deploy.sh --allow data:SERVICE" in steps
    lab.set_power("b", on=False)
    assert "db_postgres" in run("docker node ps b")
    run("docker node rm --force b")
    spec = pathlib.Path("cluster.toml")
    spec.write_text(re.sub("\nb = .*", "", spec.read_text().replace('["b"]', '["c"]')))
    for command in ("swarmplan plan", "plan/labels.sh", "plan/deploy.sh --allow data:db_postgres db"):
        run(command)
    assert lab.containers("ac")["db_postgres"][0][0] == "c"


def follow_ci_job(registry):
    """Like the job's image, the PATH has only BusyBox, swarmplan, ssh and the Docker client. The registry needs a
    login."""
    tools = lab.HOME / "tools"
    tools.mkdir()
    run(f"busybox --install -s {tools}")
    for program in ("swarmplan", "ssh", "docker"):
        (tools / program).symlink_to(shutil.which(program))
    variables = {"PATH": str(tools), "CI_COMMIT_TAG": "1.1", "DOCKER_HOST": "",
                 "CI_REGISTRY": lab.REGISTRY, "CI_DEPLOY_USER": "lab", "CI_DEPLOY_PASSWORD": "lab",
                 "SSH_KEY": shutil.move(lab.HOME / ".ssh/id_ed25519", lab.HOME),
                 "KNOWN_HOSTS": shutil.move(lab.HOME / ".ssh/known_hosts", lab.HOME)}
    section = (DOCS / "ci.md").read_text(encoding="utf-8").partition("## Deploy from CI")[2]
    script = "\n".join(yaml.safe_load(section.split("```")[1].removeprefix("yaml"))["deploy"]["script"])
    image = registry.push("web:1.1")
    registry.restart(["lab"])
    code, output = lab.run("sh", "-ec", script.replace("ssh://USER@MANAGER", os.environ["DOCKER_HOST"]),
                           shell=variables)
    assert code == 0, output
    assert lab.inside(lab.containers("ac")["shop_web"][0], "cat /version") == registry.versions[image]


def main():
    lab.install(sys.argv[1])
    registry = lab.Registry()
    for name in ("web:1.0", "web:1.1", "postgres:17"):
        registry.push(name)
    registry.push("web:1.2", "exit 1")
    (lab.HOME / "shop").mkdir()
    os.chdir(lab.HOME / "shop")
    missing = follow_page()
    follow_runbook()
    follow_ci_job(registry)
    assert not missing, "The page shows what was not printed:\n" + "\n".join(missing)


main()
