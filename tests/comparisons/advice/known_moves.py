"""known_moves.py SWARMPLAN: checks which data `report --fix` moves to shared storage, and which it pins."""
import pathlib
import sys
import tomllib
import unittest

import yaml
from fix_cases import SHARED, SHOP, SPEC, ZONES, InOwnFolder, read, stack, store, write
from fix_runs import application_of, fix, is_green, one_line, swarmplan, with_steps


def two_mounts(first, second, volumes=None, name="stack.yml", **keys):
    services = {key: {"image": f"shop/{key}:1", "volumes": [mount], **keys}
                for key, mount in (("first", first), ("second", second))}
    write(name, yaml.safe_dump({"services": services, "volumes": volumes or {}}))


class Moves(InOwnFolder):
    def test_a_moved_volume_gets_a_new_name_because_docker_keeps_the_options_of_an_old_one(self):
        write("stack.yml", SHOP)
        said = one_line(with_steps(fix("stack.yml", "--only", "web", *SHARED)))
        self.assertEqual(stack()["volumes"], {"db": None, "files": {
            "name": "mnt-shared-files", "driver_opts": {"type": "none", "o": "bind", "device": "/mnt/shared/files"}}})
        self.assertIn("""copy "$(docker volume inspect -f '{{.Mountpoint}}' STACK_files)" /mnt/shared/files""", said)
        self.assertIn("db", stack()["services"])

    def test_without_shared_storage_a_service_is_pinned(self):
        write("stack.yml", SHOP)
        self.assertIn("--label-add a.web-data=true NODE", one_line(fix("--stack", "a=stack.yml", "--only", "a_web")))
        self.assertEqual(stack()["services"]["web"]["deploy"]["placement"],
                         {"constraints": ["node.labels.a.web-data == true"]})
        fix("stack.yml", "--only", "web", *SHARED)
        self.assertEqual(stack()["services"]["web"]["deploy"]["placement"]["constraints"], [])

    def test_a_pin_does_not_make_the_entry_worse(self):
        write("stack.yml", SHOP)
        write("cluster.toml", SPEC)
        pathlib.Path("before.json").write_bytes(swarmplan("report", "--format", "json").stdout)
        fix("cluster.toml", "--only", "web")
        self.assertIn("no longer comes back empty", one_line(swarmplan("report", "--against", "before.json").stdout))

    def test_a_pin_in_a_spec_says_first_that_its_node_is_a_guess(self):
        store("rabbitmq:4", "/var/lib/rabbitmq", hostname="db")
        write("cluster.toml", SPEC)
        self.assertIn("1. swarmplan had to guess the node of db", one_line(fix("cluster.toml")))

    def test_bound_folders_keep_their_paths_and_their_variables(self):
        write("stack.yml", """\
            services:
              web: {image: "shop/web:1", ports: ["80:80"], volumes: ["/srv/shop:/app/media", "./data:/app/files"]}
              thumbs: {image: "shop/thumbs:1", volumes: ["/srv/shop/photos:/in:ro", "${CACHE}/small:/out", "data:/x"]}
              backup: {image: "shop/backup:1", volumes: ["${PWD}/data:/from:ro"]}
            volumes: {data: }
            """)
        write("vars.env", "CACHE=/opt/cache\n")
        said = one_line(with_steps(fix("stack.yml", "--env-file", "vars.env", "--allow", "move:thumbs", *SHARED)))
        mounts = {name: service["volumes"] for name, service in stack()["services"].items()}
        self.assertEqual(mounts, {
            "web": ["/mnt/shared/srv/shop:/app/media", "/mnt/shared/data:/app/files"],
            "thumbs": ["/mnt/shared/srv/shop/photos:/in:ro", "/mnt/shared/${CACHE}/small:/out", "data:/x"],
            "backup": ["/mnt/shared/data:/from:ro"]})
        self.assertEqual(stack()["volumes"]["data"]["driver_opts"]["device"], "/mnt/shared/data-2")
        self.assertIn('copy "${CACHE:?}"/small /mnt/shared/"${CACHE:?}"/small', said)

    def test_a_folder_moves_with_the_one_around_it_that_another_service_reads(self):
        two_mounts("/srv/shop/media:/app/media", "/srv/shop:/www:ro")
        self.assertIn(") copy /srv/shop /mnt/shared/srv/shop ```", one_line(with_steps(fix("stack.yml", *SHARED))))
        self.assertEqual([service["volumes"] for service in stack()["services"].values()],
                         [["/mnt/shared/srv/shop/media:/app/media"], ["/mnt/shared/srv/shop:/www:ro"]])

    def test_a_move_never_splits_data_or_joins_it(self):
        device = {"driver_opts": {"type": "none", "o": "bind", "device": "/srv/up"}}
        for first, second, volumes, why in [
                ("up:/app/media", "/srv/up:/www:ro", {"up": device}, "under another name"),
                ("up:/app/media", "twin:/www:ro", {"up": {"name": "x"}, "twin": {"name": "x"}}, "under another name"),
                ("up:/app/media", "up:/www:ro", {"up": {"name": "${STAGE}_up"}}, "has a variable"),
                ("up:/app/media", "up:/www:ro", {"up": {"driver": "zfs"}}, "has a driver or a device"),
                ("up:/app/media", "up:/www:ro", {"up": {"driver_opts": {"type": "ext4", "device": "/dev/sdb"}}},
                 "has a driver or a device"),
                ("up:/app/media", "up:/www:ro", {"up": {"name": "uploads", "driver": "zfs"}}, "has a driver"),
                ("/srv/up:/app/media", "/srv:/from:ro", {}, "second mounts all of /srv"),
                ("./up:/app/media", ".:/code:ro", {}, "second mounts the whole folder of the project"),
                ("/srv/up:/app/media", "/mnt/shared/srv/up/own:/app/media", {}, "where another mount has data"),
                ("${DATA:-../up}:/app/media", "/mnt/shared/x:/app/media", {}, "would lead to another folder")]:
            for given in ("stack.yml", "--stack=shop=stack.yml"):
                with self.subTest(why, given=given):
                    two_mounts(first, second, volumes)
                    self.assertIn(why, one_line(fix(given, *SHARED)))
                    self.assertEqual((stack()["services"]["first"]["volumes"], stack()["volumes"]), ([first], volumes))

    def test_a_named_stack_moves_a_volume_whose_name_lacks_that_of_the_stack(self):
        for name, definition in [("up", {"external": True}), ("x", {"name": "x"}), ("uploads", {"name": "uploads"}),
                                 ("shop_other", {"name": "shop_other"})]:
            for form in ("files", "compose"):
                with self.subTest(name, form=form):
                    two_mounts("up:/app/media", "up:/www:ro", {"up": definition, "other": {"name": "y"}})
                    write("cluster.toml", f'{ZONES}[stacks.shop]\n{form} = "stack.yml"\n')
                    said = one_line(with_steps(fix("cluster.toml", "--unsafe", *SHARED)))
                    self.assertIn(f"""{name})" /mnt/shared/{name}""", said)
                    self.assertEqual(stack()["volumes"]["up"]["driver_opts"]["device"], f"/mnt/shared/{name}")
                    self.assertEqual(stack()["volumes"]["other"], {"name": "y"})
                    self.assertEqual(stack()["services"]["first"]["volumes"], ["up:/app/media"])

    def test_no_two_volumes_get_the_same_name(self):
        for root, volumes in [("/mnt/shared", {"up.a": None, "up-a": None}), ("/данные", {"__": None, "up": None}),
                              ("/mnt/shared", {"up": {"name": "mnt-shared-up"}, "down": None})]:
            two_mounts(*(f"{name}:/app/media" for name in volumes), volumes)
            fix("stack.yml", "--shared", root)
            names = {volume["name"] for volume in stack()["volumes"].values()}
            self.assertEqual(len(names - {"mnt-shared-up"}), 2)
            self.assertRegex(" ".join(names), r"^[a-z][\w.-]+ [a-z][\w.-]+$")

    def test_a_folder_does_not_move_into_itself(self):
        two_mounts("/data:/app/media", "/other:/app/media")
        self.assertIn("/data/pool lies inside /data", one_line(fix("stack.yml", "--shared", "/data/pool")))

    def test_a_service_that_a_profile_leaves_out_is_named(self):
        two_mounts("/srv/up:/app/media", "/srv/up:/from:ro")
        write("stack.yml", read("stack.yml").replace("  second:\n", "  second:\n    profiles: [ops]\n"))
        write("cluster.toml", SPEC)
        self.assertIn("The bound folders of second did not move", one_line(with_steps(fix("cluster.toml", *SHARED))))

    def test_two_folders_do_not_become_one(self):
        two_mounts("/data:/app/media", "./data/own:/app/media")
        self.assertIn("where another mount has data", one_line(fix("stack.yml", *SHARED)))

    def test_a_copy_begins_where_docker_does_and_has_the_variables_of_the_shell(self):
        two_mounts("./up:/app/media", "/srv/${SITE}/up:/app/media", name="deploy/stack.yml")
        write("cluster.toml", SPEC.replace("stack.yml", "deploy/stack.yml"))
        said = one_line(with_steps(fix("cluster.toml", *SHARED)))
        for words in ["begins in the folder from which Docker read your stack file", "copy ./up /mnt/shared/up",
                      'copy /srv/"${SITE:?}"/up /mnt/shared/srv/"${SITE:?}"/up']:
            self.assertIn(words, said)

    def test_a_reader_stays_with_the_data_until_that_moves(self):
        pinned = {"placement": {"constraints": ["node.hostname == a"]}}
        two_mounts("up:/app/media", "up:/www:ro", {"up": None}, deploy=pinned)
        self.assertIn("No file was changed", one_line(fix("stack.yml")))
        fix("stack.yml", *SHARED)
        self.assertTrue(is_green(application_of("stack.yml", *SHARED)))

    def test_the_services_of_a_spec_are_edited_there(self):
        write("cluster.toml",
              ZONES + "[services.web]\nimage = 'web:1'\nreplicas = 1\nvolumes = ['files:/app/uploads']\n"
                      "where = 'node.hostname == fra-a-worker-1'\n")
        fix("cluster.toml", *SHARED)
        web = tomllib.loads(read("cluster.toml"))["services"]["web"]
        self.assertEqual((web["volumes"], web["where"]), (["/mnt/shared/files:/app/uploads"], []))

    def test_a_store_without_a_recipe_is_told_its_three_ways(self):
        store("mysql:8.4", "/var/lib/mysql")
        details = one_line(swarmplan("report", "stack.yml", "--details").stdout)
        for way in ("For a managed service", "As one pinned task", "For one task on storage that all nodes share",
                    "device: /mnt/shared/db", "Swarm starts a second task"):
            self.assertIn(way, details)

    def test_a_store_on_shared_storage_stops_before_it_starts_again(self):
        store("mysql:8.4", "/var/lib/mysql", deploy={"update_config": {"order": "start-first"}})
        self.assertIn("MySQL needs NFS 4", one_line(with_steps(fix("stack.yml", "--unsafe", *SHARED))))
        self.assertEqual(stack()["services"]["db"]["deploy"]["update_config"]["order"], "stop-first")
        self.assertTrue(is_green(application_of("stack.yml", *SHARED)))

    def test_data_that_must_stay_off_network_storage_is_pinned(self):
        for image, target, keys, why in [
                ("gitlab/gitlab-ce:17.0.0-ce.0", "/var/opt/gitlab", {}, "the makers of GitLab do not support"),
                ("shop/notes:1", "/data", {"environment": {"DATABASE_URL": "sqlite:////data/db.sqlite3"}}, "SQLite"),
                ("couchdb:3", "/opt/couchdb/data", {}, "does not know that the program of db is safe")]:
            with self.subTest(image):
                store(image, target, **keys)
                self.assertIn(why, one_line(fix("stack.yml", *SHARED)))
                self.assertIsNone(stack()["volumes"]["db"])
                self.assertIn("db-data == true", stack()["services"]["db"]["deploy"]["placement"]["constraints"][0])

    def test_a_store_without_a_lock_moves_only_on_request(self):
        store("postgres:16", "/var/lib/postgresql/data", environment={"POSTGRES_PASSWORD": "x", "OUR_SWITCH": "on"})
        self.assertIn("If you accept that risk, add --unsafe", one_line(fix("stack.yml", *SHARED)))
        self.assertIsNone(stack()["volumes"]["db"])
        self.assertIn("which can corrupt them", one_line(with_steps(fix("stack.yml", "--unsafe", *SHARED))))
        self.assertTrue(is_green(application_of("stack.yml", *SHARED)))

    def test_a_backup_job_does_not_take_the_volume_of_such_a_store_along(self):
        store("postgres:16", "/var/lib/postgresql/data", environment={"POSTGRES_PASSWORD": "x", "OUR_SWITCH": "on"})
        content = stack()
        content["services"]["saver"] = {"image": "shop/saver:1", "volumes": ["db:/from"]}
        write("stack.yml", yaml.safe_dump(content))
        self.assertIn("saver shares a mount with db", one_line(fix("stack.yml", *SHARED)))
        self.assertIsNone(stack()["volumes"]["db"])

    def test_a_mount_that_may_be_a_volume_or_a_path_stays(self):
        write("stack.yml", "services:\n  web: {image: 'web:1', volumes: ['${PLACE}files:/app/uploads']}\n")
        write("cluster.toml", SPEC)
        self.assertIn("a variable hides whether", one_line(fix("cluster.toml", *SHARED)))


unittest.main(argv=sys.argv[:1] + sys.argv[2:])
