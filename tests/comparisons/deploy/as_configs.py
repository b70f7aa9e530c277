"""as_configs.py SWARMPLAN: checks the files that travel with a stack, and the paths that must be on the nodes."""
import glob
import os
import sys

import yaml

from deploy_runs import (LAYOUT, InProject, MockSwarm, Node, deploy, edit, main, planned_web, read, run, swarmplan,
                         without_client, write)
from with_values import WithValues, filled

# Each node is a folder. Like the real ssh, this one lets a shell read the command again.
NODES_AS_FOLDERS = r"""
ssh() (root=$PWD/nodes/$1; shift; mkdir -p "$root"; eval "$*")
sudo() { "${@/#\//$root/}"; }
"""


def on_node(zone, path):
    return f"nodes/fra-{zone}-worker-1{os.getcwd()}/{path}"


def configs():
    """Returns the definition and the mode of each config of web, by its target."""
    defined = yaml.safe_load(read("plan/stack.yml")).get("configs", {})
    return {each["target"]: {**defined[each["source"]], "mode": each.get("mode")}
            for each in planned_web().get("configs", [])}


class AsConfigs(WithValues):
    def test_a_file_becomes_a_config_that_is_named_after_its_content(self):
        self.project('as_configs = ["site.conf"]\n', volumes=["./site.conf:/etc/site.conf:z"])
        write("site.conf", "one\n")
        swarmplan("plan")
        first = configs()["/etc/site.conf"]
        self.assertEqual((first["file"], first["mode"], planned_web().get("volumes")), ("./site.conf", None, None))
        self.assertNotIn("site.conf", swarmplan("lint") + deploy("--check").output)
        write("site.conf", "two\n")
        self.assertNotEqual(filled()["configs"].popitem()[1]["name"], first["name"])
        swarmplan("plan")
        self.assertNotEqual(configs()["/etc/site.conf"]["name"], first["name"])
        self.deployed_web()

    def test_a_folder_hides_the_files_of_the_image_and_keeps_the_run_bit(self):
        self.project('as_configs = ["./init/"]\n', volumes=["./init:/init", "/srv/b:/init/own"])
        for name in ("a b.sh", "sub/a b.sh", "$x.sql", "own/hidden", ".gitkeep"):
            write(f"init/{name}", name)
        write("init/empty", "")
        os.chmod("init/a b.sh", 0o755)
        swarmplan("plan")
        self.assertEqual({target: each["mode"] for target, each in configs().items()},
                         {"/init/a b.sh": 0o555, "/init/sub/a b.sh": None, "/init/$$x.sql": None})
        mounts = yaml.safe_dump(planned_web()["volumes"])
        for words in ("tmpfs", "/dev/null", "/srv/b"):
            self.assertIn(words, mounts)
        self.deployed_web()
        write("init/later.sql", "select 1;")
        self.assertIn("/init/later.sql", [each["target"] for each in filled()["services"]["web"]["configs"]])
        swarmplan("plan", "--check", code=1)

    def test_what_editors_and_file_managers_drop_is_left_out(self):
        self.project('as_configs = ["./conf"]\n', volumes=["./conf:/conf"])
        dropped = [f"conf/{name}" for name in (
            ".DS_Store", "._a.conf", "sub/Thumbs.db", "desktop.ini", "a.conf:Zone.Identifier", ".directory", "a.conf~",
            ".localized", ".AppleDouble/a.conf", "Icon\r",
            ".a.conf.swp", ".a.conf.swo", ".a.conf.kate-swp", "#a.conf#", ".#a.conf", ".idea/a.xml", ".vscode/b.json")]
        for name in "conf/a.conf", "conf/.htaccess", "conf/#", *dropped:
            write(name, "text")
        swarmplan("plan")
        self.assertEqual(set(configs()), {"/conf/a.conf", "/conf/.htaccess", "/conf/#"})
        self.deployed_web()
        for name in dropped:
            os.remove(name)
        swarmplan("plan", "--check")
        self.deployed_web()

    def test_all_of_a_file_counts_for_its_name(self):
        self.project('as_configs = ["page.md"]\n', volumes=["./page.md:/page.md"])
        names = set()
        for content in (b"a\n```yaml\nservices: {}\n```\n", b"b\n```yaml\nservices: {}\n```\n",
                        b"\0\xff\1", b"\0\xfe\1"):
            write("page.md", content)
            swarmplan("plan")
            self.deployed_web()
            names.add(configs()["/page.md"]["name"])
        self.assertEqual(len(names), 4)

    def test_a_file_with_a_password_becomes_a_secret_at_the_same_path(self):
        self.project('as_configs = ["./conf"]\n', volumes=["./conf:/conf"])
        write("conf/site.conf", "proxy_pass http://api;\n")
        write("conf/start.sh", "exec serve --password first-secret\n")
        os.chmod("conf/start.sh", 0o700)
        swarmplan("plan")
        self.assertEqual((list(configs()), [(each["target"], each["mode"]) for each in planned_web()["secrets"]]),
                         (["/conf/site.conf"], [("/conf/start.sh", 0o555)]))
        first = filled()["secrets"]
        self.deployed_web()
        edit("conf/start.sh", "first", "second")
        swarmplan("plan", "--check")
        self.assertNotEqual(filled()["secrets"], first)

    @without_client
    def test_the_list_of_the_stack_table_reaches_every_stack(self):
        for name in "abc":
            write(f"{name}.yml", f"services: {{web: {{image: web, volumes: ['./{name}.conf:/site.conf:ro']}}}}\n")
            write(f"{name}.conf", "text")
        write("cluster.toml", LAYOUT + '[stack]\nas_configs = ["a.conf", "b.conf"]\n'
              + "".join(f'[stacks.{name}]\ncompose = "{name}.yml"\n' for name in "abc"))
        swarmplan("plan")
        self.assertEqual(["configs" in yaml.safe_load(read(f"plan/stacks/{name}.yml")) for name in "abc"],
                         [True, True, False])
        self.assertIn("in as_configs under [stack]", swarmplan("lint"))
        edit("cluster.toml", '"b.conf"', '"b.conf", "d.conf"')
        self.assertEqual(swarmplan("plan", code=2).count("no service has a bind mount of d.conf"), 1)

    @without_client
    def test_paths_begin_at_the_spec(self):
        self.project()
        write("app/compose.yml", "services: {web: {image: web, volumes: ['./a.conf:/a.conf', '../b.conf:/b.conf']}}\n")
        write("app/a.conf", "a")
        write("b.conf", "b")
        edit("cluster.toml", '"compose.yml"', '"app/compose.yml"\nas_configs = ["app/a.conf", "b.conf"]')
        swarmplan("plan")
        self.assertEqual([each["file"] for each in configs().values()], ["./app/a.conf", "./b.conf"])

    @without_client
    def test_each_mistake_is_an_error_with_a_way_out(self):
        write("large", "x" * 1024 * 1000)
        write("unused", "x")
        for path, words in [("absent", "create it"), ("large", "1024000 bytes"), ("unused", "no service has a bind")]:
            with self.subTest(path):
                mounts = [] if path == "unused" else [f"./{path}:/file"]
                self.project(f'as_configs = "{path}"\n', volumes=mounts)
                said = swarmplan("plan", code=2)
                self.assertRegex(said, f"cluster.toml:.* as_configs: .*{words}")
                self.assertIn("remove it from as_configs", said)
        write("cluster.toml", read("cluster.toml") + '[stacks.b]\nfiles = "compose.yml"\nas_configs = "unused"\n')
        self.assertIn("this table has no compose", swarmplan("plan", code=2))


class PathsOnNodes(InProject):
    def test_the_check_prints_each_absolute_path_and_its_nodes(self):
        self.project(env="TAG=1\nDB_PASSWORD=x\nMEDIA=/srv/media\n",
                     volumes=["./site.conf:/etc/site.conf:ro", "${MEDIA}:/media", "/etc/localtime:/etc/localtime:ro"])
        write("site.conf", "text")
        swarmplan("plan")
        checked = deploy("--check")
        self.assertEqual(checked.code, 0, checked.output)
        self.assertEqual([line.split() for line in checked.output.splitlines() if line.startswith("  /")],
                         sorted([[f"{os.getcwd()}/site.conf", "on", "fra-a-worker-1"],
                                 ["/srv/media", "on", "fra-a-worker-1"]]))

    def follow_commands(self, **mounts):
        """Returns what the check prints. Services with a name that begins with "pinned" run on fra-a-worker-1."""
        pin = {"deploy": {"placement": {"constraints": ["node.hostname == fra-a-worker-1"]}}}
        write("compose.yml", yaml.safe_dump({"services": {
            name: {"image": "web", "volumes": volumes, **(pin if name.startswith("pinned") else {})}
            for name, volumes in mounts.items()}}))
        write("cluster.toml", LAYOUT + '[stack]\ncompose = "compose.yml"\n')
        swarmplan("plan")
        nodes = [Node(f"fra-{zone}-worker-1", {"region": "fra", "zone": f"fra.{zone}", "role": "worker"})
                 for zone in "ab"]
        with MockSwarm(nodes) as swarm:
            said = deploy("--check", swarm=swarm).output
        run(["bash", "-c", NODES_AS_FOLDERS + "\n".join(line for line in said.splitlines() if "sudo" in line)])
        return said

    def test_the_printed_commands_copy_files_and_create_folders(self):
        write("real/index.html", "new")
        write("real/style.css", "new")
        os.symlink("real", "my site")
        write(on_node("b", "my site/index.html"), "old")
        said = self.follow_commands(web=["./my site:/site:ro", "./Caddyfile:/etc/caddy/Caddyfile:ro"],
                                    pinned=["/srv/it's $$new:/data"])
        self.assertRegex(said, "Caddyfile on .*: it looks like a file")
        copies = [on_node(zone, f"my site/{name}") for zone in "ab" for name in ("index.html", "style.css")]
        self.assertEqual([read(each) for each in copies], ["new", "new", "old", "new"])
        self.assertEqual(glob.glob("nodes/*/srv/*") + glob.glob(on_node("*", "Caddyfile")),
                         ["nodes/fra-a-worker-1/srv/it's $new"])

    def test_only_the_tar_of_macos_is_told_to_leave_out_its_attributes(self):
        self.project(volumes=["./site:/site:ro", "./data:/data"],
                     deploy={"placement": {"constraints": ["node.hostname == fra-a-worker-1"]}})
        write("site/index.html", "text")
        write("data/1", "text")
        swarmplan("plan")
        said = deploy("--check").output
        self.assertEqual((said.count("--numeric-owner"), said.count("--no-mac-metadata")),
                         (2, 2 if sys.platform == "darwin" else 0), said)

    def test_data_is_copied_whole_or_not_at_all(self):
        for name in "new/1", "known/1", "known/2":
            write(name, "here")
        write(on_node("a", "known/1"), "there")
        self.follow_commands(pinned=["./new:/new", "./known:/known"])
        self.assertEqual({name: read(name) for name in glob.glob(on_node("*", "*/*"))},
                         {on_node("a", "new/1"): "here", on_node("a", "known/1"): "there"})

    def test_no_command_helps_a_service_to_start_without_its_data(self):
        write("data/rows/1", "here")
        said = self.follow_commands(free=["./data/rows:/rows", "/srv/free:/free", "/mnt/nfs/a:/a"],
                                    reader=["./data:/d:ro"])
        for words in "/srv/free on .*: pin shop_free", "nfs/a on .*: mount", "/data on .*: copy it by hand":
            self.assertRegex(said, words)
        self.assertNotIn("sudo", said)


main()
