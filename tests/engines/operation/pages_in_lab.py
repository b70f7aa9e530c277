"""pages_in_lab.py SWARMPLAN PAGE [IMAGES]: follows a page of the manual on real engines, over real ssh. It compares the
output with the page, and checks what each step has done. Run it with in_lab; tests.cmake has the lab of each page.

The page data needs IMAGES, the archive of save_images with a real PostgreSQL. Every other image is BusyBox.
"""
import contextlib
import itertools
import os
import pathlib
import re
import sys
import threading

import lab

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "comparisons/advice"))
from manual_pages import DOCS, apply_block, blocks_of, commands_of, shows  # noqa: E402

IN_LAB = {"registry.example": lab.REGISTRY, "postgres:17": f"{lab.REGISTRY}/postgres:17", "10.0.1.": "192.168.77."}
SPEC = pathlib.Path("cluster.toml")


def sections_of(page, names):
    """Returns the sections by their headings, with the lab's names. The introduction has an empty heading."""
    text = (DOCS / page).read_text(encoding="utf-8")
    for old, new in (names | IN_LAB).items():
        text = text.replace(old, new)
    return dict(section.split("\n", 1) for section in f"\n{text}".split("\n## "))


def run(command):
    """Adds a printed `swarm_id` to the spec, as the manual says."""
    ended, output = lab.run("sh", "-c", command)
    print(f"$ {command}\n{output}", flush=True)
    assert ended == 0, ended
    if line := re.search('swarm_id = "[a-z0-9]+"', output):
        before, table, after = SPEC.read_text().partition("[cluster]\n")
        SPEC.write_text(f"{before}{table}{line[0]}\n{after}" if table else f"cluster.{line[0]}\n{before}")
    return output


def follow(section):
    for language, text in blocks_of(section):
        if text.startswith("# "):
            apply_block(language, text)
        for command, excerpt in commands_of(text):
            if variable := re.fullmatch(r"(\w+)=\$\((.*)\)", command):
                os.environ[variable[1]] = run(variable[2]).strip()
                continue
            # The name of the lab's registry makes a line wrap.
            output = re.sub(r"->\s+", "-> ", run(command))
            assert shows(output, excerpt), f"The page shows what was not printed:\n{excerpt}"


def task_of(service):
    (task,) = lab.containers([node for node in lab.WORKERS if lab.node_is(node, "ready")])[service]
    return task


def readme(registry):
    """The lab has four nodes, and not the nine of the page."""
    for name in "api:1.0", "shop:1.0", "shop:1.1", "postgres:17":
        registry.push(name)
    sections = sections_of("../README.md", {"fra-a-worker-1": "a"})
    for heading in "See what a layout survives", "Check a Compose file", "Lint in CI":
        for language, text in blocks_of(sections[heading]):
            if text.startswith("# "):
                apply_block(language, text)
    before, _, zones_and_services = SPEC.read_text().partition("[fra.a]")
    SPEC.write_text(before + lab.layout() + zones_and_services[zones_and_services.index("[services."):])
    plain, _, with_swarmplan = sections["Deploy"].partition("`swarmplan deploy`")
    run("set -e\n" + next(text for language, text in blocks_of(plain) if language == "sh"))
    run("swarmplan deploy")
    database = task_of("shop_db")
    follow(with_swarmplan)
    assert task_of("shop_db") == database and database[0] == "a"
    newest = registry.versions[f"{lab.REGISTRY}/shop:1.1"]
    assert {lab.inside(task, "cat /version") for task in lab.containers()["shop_web"]} == {newest}


def ask(statement):
    return lab.inside(task_of("shop_db"), f'psql -U postgres -qAt -h 127.0.0.1 -c "{statement}" "password=change-me"')


class Writer:
    """Inserts numbers over the network, with the password that the web service has at that moment."""

    def __init__(self):
        self.acknowledged = []
        self.stopped = threading.Event()
        self.thread = threading.Thread(target=self.write, daemon=True)
        self.thread.start()

    def write(self):
        for number in itertools.count():
            if self.stopped.is_set():
                return
            try:
                tasks = lab.containers([node for node in lab.WORKERS if lab.node_is(node, "ready")])
            except AssertionError:  # A node is off, and Swarm has not noticed that yet.
                continue
            if tasks.get("shop_web") and tasks.get("shop_db"):
                password = lab.inside(tasks["shop_web"][0], "echo $DB_PASSWORD")
                if log_in(tasks["shop_db"][0], password, f"insert into numbers values ({number}) returning 1") == "1":
                    self.acknowledged.append(number)

    def wait_for_more(self):
        count = len(self.acknowledged) + 2
        lab.wait_for("further writes", lambda: len(self.acknowledged) >= count)
        return set(self.acknowledged)

    def stop(self):
        self.stopped.set()
        self.thread.join()


def log_in(task, password, statement):
    return lab.inside(task, f'psql -U postgres -qAt -h $HOSTNAME -c "{statement}" "password={password}"')


def stored_numbers():
    return {int(line) for line in ask("select number from numbers").split()}


def check_password(section, writer):
    """Afterwards it changes the password back, by the same steps."""
    for old, new in ("change-me", "new-password"), ("new-password", "change-me"):
        os.environ["db"] = task_of("shop_db")[1]
        follow(section.replace("new-password", new))
        assert log_in(task_of("shop_db"), new, "select 1") == "1"
        assert log_in(task_of("shop_db"), old, "select 1") != "1"
        acknowledged = writer.wait_for_more()
    assert acknowledged <= stored_numbers()


def backups():
    return {path.name: path.read_bytes() for path in (lab.HOME / "backups/shop_db/postgres").iterdir()}


def run_as_cron(section):
    """Runs the command of the page's crontab with the shell, folder and variables of cron. Returns whether it has
    succeeded. Cron mails any output, so only a failure may have some."""
    (command,) = re.findall(r"^0 3 \* \* \* ([^%\n]*)$", section, re.M)  # Cron ends a command at a percent sign.
    with contextlib.chdir(lab.HOME):
        ended, output = lab.run("env", "-i", f"HOME={lab.HOME}", "LOGNAME=deploy", "PATH=/usr/bin:/bin",
                                "SHELL=/bin/sh", "/bin/sh", "-c", command)
    print(f"cron: {command}\n{output}exit code {ended}", flush=True)
    assert bool(output) == (ended != 0)
    return ended == 0


def check_failed_backup(section):
    before = backups()
    assert not run_as_cron(section)
    assert backups() == before


def check_schedule(section):
    """Its last backup is the only one with the mark `scheduled`."""
    (lab.HOME / ".ssh/config").write_text(
        "".join(f"Host {node}\nHostName 192.168.77.{number}\n" for number, node in enumerate("mab", 1)))
    with contextlib.chdir(lab.HOME):
        follow(section)
    (first,) = backups()
    old = [f"db-200001{day:02}-030000.dump" for day in range(1, 15)]
    for name in old:
        (lab.HOME / "backups/shop_db/postgres" / name).write_text(name)
    allow = "psql -U postgres template1 -c 'alter database postgres allow_connections {}'"
    lab.inside(task_of("shop_db"), allow.format("false"))
    check_failed_backup(section)
    lab.inside(task_of("shop_db"), allow.format("true"))
    ask("update marks set mark = 'scheduled'")
    assert run_as_cron(section)
    *kept, newest = sorted(backups())
    assert kept == [*old[2:], first]
    assert (lab.HOME / "backups/shop_db/postgres" / newest).stat().st_mode & 0o077 == 0


def check_database(sections):
    lab.wait_for("the database", lambda: ask("select 1") == "1")
    ask("create table marks (mark text); insert into marks values ('saved'); create table numbers (number int)")
    writer = Writer()
    check_password(sections["Change the password of a database"], writer)
    follow(sections["Run a command in a container"])
    before_backup = writer.wait_for_more()
    follow(sections["Back up a database"])
    ask("update marks set mark = 'damaged'")
    assert ask("select mark from marks") == "damaged"
    restore, _, on_other_node = sections["Restore a database"].partition("### ")
    follow(restore)
    assert ask("select mark from marks") == "saved"
    writer.wait_for_more()
    schedule, _, choose_backup = sections["Schedule a backup"].partition("### ")
    check_schedule(schedule)
    lab.set_power("a", on=False)
    check_failed_backup(schedule)
    follow(on_other_node)
    lab.wait_for("the new database", lambda: ask("select 1") == "1")
    assert task_of("shop_db")[0] == "b"
    assert ask("select count(*) from pg_tables where tablename = 'marks'") == "0"
    os.environ["db"] = task_of("shop_db")[1]
    before_restore = set(writer.acknowledged)
    follow(choose_backup)
    follow(restore.replace("192.168.77.2", "192.168.77.3"))
    assert ask("select mark from marks") == "scheduled"
    assert run_as_cron(schedule)  # It finds the new node.
    after_restore = writer.wait_for_more() - before_restore
    writer.stop()
    assert before_backup | after_restore <= stored_numbers()
    print(f"{len(before_backup)} writes before the backup and {len(after_restore)} after the restore are stored")


def check_volume(sections):
    lab.inside(task_of("shop_web"), "echo saved >/uploads/.mark; busybox chown 33:33 /uploads/.mark")
    follow(sections["Back up a volume"])
    lab.inside(task_of("shop_web"), "echo damaged >/uploads/.mark; echo later >/uploads/later")
    follow(sections["Restore a volume"])
    state = "cat /uploads/.mark; busybox ls -A /uploads; busybox stat -c %u /uploads/.mark"
    assert lab.inside(task_of("shop_web"), state).split() == ["saved", ".mark", "33"]


def check_filled_volume(section, first, second):
    """Without the release in its name, the volume keeps the files of the first image."""
    follow(section)
    assert lab.inside(task_of("assets_web"), "cat /www/version") == second
    lab.remove_stack("assets")
    pinned = "      placement: {constraints: [node.hostname == c]}\n      labels:"
    follow(section.replace("_static_${TAG}", "_static").replace("      labels:", pinned))
    assert lab.inside(task_of("assets_web"), "cat /version; echo; cat /www/version").split() == [second, first]


def data(registry):
    builds = [registry.versions[registry.push(name)] for name in ("web:1", "web:2")]
    lab.docker("load", "--input", sys.argv[3], on="b")
    lab.docker("tag", "shell:local", "busybox", on="b")
    lab.docker("tag", "postgres:17", IN_LAB["postgres:17"], on="b")
    lab.docker("push", IN_LAB["postgres:17"], on="b")
    sections = sections_of("data.md", {"ssh://node-a": "ssh://deploy@10.0.1.2", "ssh://node-b": "ssh://deploy@10.0.1.3",
                                       "node-m": "m", "node-a": "a", "node-b": "b"})
    follow(sections[""])
    check_volume(sections)
    check_filled_volume(sections["Update files that an image puts into a volume"], *builds)
    check_database(sections)


def add_region(registry):
    registry.push("web:1")
    sections = sections_of("changes.md", {"fra-1": "m", "fra-2": "a", "ams-1": "b", "par-1": "c"})
    start, plan, join = sections["Add a region"].split("\n### ")
    follow(start)
    run("swarmplan plan && plan/bootstrap.sh --user deploy && swarmplan deploy")
    follow(plan)
    follow(join)
    assert set(lab.docker("node", "ls", "-f", "role=manager", "--format", "{{.Hostname}}").split()) == set("mbc")
    run("swarmplan drift --live")
    assert "survives the loss of one region" in run("swarmplan report --live -q")


def without_swarm(registry):
    lab.install_compose()
    builds = [registry.versions[registry.push(name)] for name in ("web:1", "web:2")]
    sections = sections_of("without-swarm.md", {})
    follow(sections[""])
    for heading, build in zip(("Start the services", "Release a new version"), builds):
        follow(sections[heading])
        assert [lab.inside((host, "shop-web-1"), "cat /version") for host in "ac"] == [build, build]


def main():
    lab.install(sys.argv[1])
    (lab.HOME / "project").mkdir()
    os.chdir(lab.HOME / "project")
    {page.__name__: page for page in (readme, data, add_region, without_swarm)}[sys.argv[2]](lab.Registry())


main()
