"""from_compose.py SWARMPLAN IMAGES: follows docs/from-compose.md, from a project that Docker Compose runs to a stack on
three nodes, back, and on to the first worker. Run it with in_lab --no-swarm. IMAGES is the archive of save_images,
whose postgres:17 has a real PostgreSQL.

The operator works in a copy of the project that has another name and none of its data. Besides the services of the
page, the project has a database without a named volume, and clients that need no data.
"""
import os
import pathlib
import re
import shutil
import sys

import yaml

import lab

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "comparisons/advice"))
from manual_pages import DOCS, apply_block, blocks_of, commands_of, shows  # noqa: E402

HOSTS = {"shop-1": "m", "shop-2": "a", "shop-3": "b", "shop-4": "c"}
PROJECT, COPY = pathlib.Path("/srv/shop"), lab.HOME / "clone"
POSTGRES, CLIENT = f"{lab.REGISTRY}/postgres:17", f"{lab.REGISTRY}/shell:local"
DATABASES = "db", "audit"
REFUSED = "swarmplan deploy --check", "DOCKER_HOST="


def read_sections():
    page = (DOCS / "from-compose.md").read_text(encoding="utf-8")
    for old, new in [("registry.example", lab.REGISTRY), ("postgres:17", POSTGRES), ("10.0.1.", "192.168.77."),
                     ("LOSING shop-1", 'LOSING "m"'), *HOSTS.items()]:  # A verdict quotes a name of one letter.
        page = page.replace(old, new)
    return dict(section.lstrip("# ").split("\n", 1) for section in page.split("\n## "))


def run(command):
    code, output = lab.run("sh", "-c", command)
    print(f"$ {command}\n{output}", flush=True)
    assert code == (1 if command.startswith(REFUSED) else 0), code
    return output


def on_host(command):
    return run(f"cd {PROJECT} && export DOCKER_HOST=unix:///run/engines/m.sock && {command}")


def follow(section):
    """Returns the output of all commands."""
    said = ""
    for language, text in blocks_of(section):
        if text.startswith("# "):
            apply_block(language, text)
        for command, excerpt in commands_of(text):
            if command.startswith("export "):
                os.environ.update([command.removeprefix("export ").split("=")])
                continue
            output = run(command)
            assert shows(output, excerpt), f"The page shows what was not printed:\n{excerpt}"
            said += output
    return said


def install_compose(images):
    """The lab has no Buildx, so Compose uses the classic builder."""
    lab.install_compose()
    os.environ["DOCKER_BUILDKIT"] = "0"
    lab.docker("load", "--input", images)
    for image in POSTGRES, CLIENT:
        lab.docker("tag", image.partition("/")[2], image)
        lab.docker("push", image)
    lab.docker("tag", CLIENT, "busybox")


def write_project(introduction):
    """The kernel may lack IPVS, so the databases have no virtual address."""
    PROJECT.mkdir()
    os.chdir(PROJECT)
    follow(introduction)
    project = yaml.safe_load(pathlib.Path("compose.yml").read_text())
    services = project["services"]
    services["db"]["deploy"] = {"endpoint_mode": "dnsrr"}
    services["audit"] = {key: value for key, value in services["db"].items() if key != "volumes"}
    services["client"] = {"image": CLIENT, "command": ["sh", "-c", lab.SERVER], "deploy": {"replicas": 3},
                          "environment": dict(services["web"]["environment"])}
    pathlib.Path("compose.yml").write_text(yaml.safe_dump(project, sort_keys=False))
    pathlib.Path("Dockerfile").write_text(f"FROM {CLIENT}\nCMD {lab.SERVER}\n")
    shutil.copytree(PROJECT, COPY)
    os.chdir(COPY)


def containers_of(service):
    """Returns the node and the container of each replica, whether Compose or Swarm has started it."""
    return [(node, container) for node in HOSTS.values()
            for container in lab.docker("ps", "-q", "-f", f"name=^shop[-_]{service}[-.]", on=node).split()]


def ask(client, database, statement):
    return lab.inside(client, f'psql "${{DATABASE_URL%@*}}@{database}/postgres" -qAt -c "{statement}"')


def wait_for_databases(client):
    for database in DATABASES:
        lab.wait_for(database, lambda name=database: ask(client, name, "select 1") == "1")


def add_data(mark):
    (web,) = containers_of("web")
    wait_for_databases(web)
    for database in DATABASES:
        ask(web, database, f"create table if not exists marks (mark text); insert into marks values ('{mark}')")
    lab.inside(web, f"echo {mark} >>/uploads/marks")


def check_data(marks, databases=DATABASES):
    (web,) = containers_of("web")
    assert lab.inside(web, "cat /uploads/marks").split() == marks
    assert (PROJECT / "uploads/marks").read_text().split() == marks
    for client in web, *containers_of("client"):
        wait_for_databases(client)
        for database in databases:
            assert ask(client, database, "select mark from marks").split() == marks, (client, database)


def switch_over(section):
    said = follow(section)
    spec = pathlib.Path("cluster.toml")
    if line := re.search('swarm_id = "[a-z0-9]+"', said):
        spec.write_text(spec.read_text().replace("[cluster]\n", f"[cluster]\n{line[0]}\n"))
    assert [node for service in ("web", *DATABASES) for node, _ in containers_of(service)] == ["m"] * 3
    assert [node for node, _ in containers_of("client")] == ["m", "a", "b"]


def deploy_too_early():
    """Another manager does not see the network of Compose. No second database may start on the volume."""
    of_compose = containers_of("db")
    assert "docker compose down" in run("DOCKER_HOST=ssh://deploy@192.168.77.2 swarmplan deploy --timeout 20")
    assert containers_of("db") == of_compose
    lab.remove_stack("shop")


def check_next_steps():
    """NEXT.md has the commands of the page, in the same order."""
    steps = pathlib.Path("plan/NEXT.md").read_text(encoding="utf-8")
    commands = "./bootstrap.sh", "export DOCKER_HOST=", "compose build --push", "compose -p shop down", "./deploy.sh"
    assert shows(steps, "…".join(commands))


def main():
    lab.install(sys.argv[1])
    lab.Registry()
    install_compose(sys.argv[2])
    sections = read_sections()
    write_project(sections["Move from one Compose host"])
    on_host("docker compose up -d")
    add_data("compose")
    of_compose = containers_of("db")

    said = follow(sections["Write the spec"])
    check_next_steps()
    follow(sections["Prepare the Swarm"])
    assert containers_of("db") == of_compose, "the preparation has stopped Compose"
    deploy_too_early()
    for command in re.findall(r"^    (docker compose .*)", said, re.M):
        on_host(command)
    switch_over(sections["Switch over"])
    check_data(["compose"])
    add_data("swarm")

    follow(sections["Go back"])
    check_data(["compose", "swarm"], ["db"])
    switch_over(sections["Switch over"])
    check_data(["compose", "swarm"])

    before = lab.containers(HOSTS.values())
    follow(sections["Add the first worker"])
    assert lab.docker("node", "ls", "--format", "{{.Availability}}").split() == ["Active"] * 4
    assert lab.containers(HOSTS.values()) == before, "the worker has moved or restarted a task"
    check_data(["compose", "swarm"])
    run("swarmplan drift --live")


main()
