"""as_configs.py SWARMPLAN: checks the files that travel with a stack, and the paths that must be on the nodes."""
import os

import yaml

from deploy_runs import InProject, deploy, edit, main, planned_web, read, swarmplan, without_client, write


def configs():
    """Returns the definition and the mode of each config of web, by its target."""
    defined = yaml.safe_load(read("plan/stack.yml")).get("configs", {})
    return {each["target"]: {**defined[each["source"]], "mode": each.get("mode")}
            for each in planned_web().get("configs", [])}


class AsConfigs(InProject):
    def test_a_file_becomes_a_config_that_is_named_after_its_content(self):
        self.project('as_configs = ["site.conf"]\n', volumes=["./site.conf:/etc/site.conf:z"])
        write("site.conf", "one\n")
        swarmplan("plan")
        first = configs()["/etc/site.conf"]
        self.assertEqual((first["file"], first["mode"], planned_web().get("volumes")), ("./site.conf", None, None))
        self.assertNotIn("site.conf", swarmplan("lint") + deploy("--check").output)
        write("site.conf", "two\n")
        self.assert_refuses("site.conf has changed since the plan")
        swarmplan("plan")
        self.assertNotEqual(configs()["/etc/site.conf"]["name"], first["name"])
        self.assert_deploys()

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
        self.assert_deploys()
        write("init/later.sql", "select 1;")
        self.assert_refuses("init has had files added or removed since the plan")

    def test_all_of_a_file_counts_for_its_name(self):
        self.project('as_configs = ["page.md"]\n', volumes=["./page.md:/page.md"])
        names = set()
        for content in (b"a\n```yaml\nservices: {}\n```\n", b"b\n```yaml\nservices: {}\n```\n",
                        b"\0\xff\1", b"\0\xfe\1"):
            write("page.md", content)
            swarmplan("plan")
            self.assert_deploys()
            names.add(configs()["/page.md"]["name"])
        self.assertEqual(len(names), 4)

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
        swarmplan("plan")
        checked = deploy("--check")
        self.assertEqual(checked.code, 0, checked.output)
        self.assertEqual([line.split() for line in checked.output.splitlines() if line.startswith("  /")],
                         sorted([[f"{os.getcwd()}/site.conf", "on", "fra-a-worker-1"],
                                 ["/srv/media", "on", "fra-a-worker-1"]]))


main()
