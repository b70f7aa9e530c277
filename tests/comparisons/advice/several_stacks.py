"""several_stacks.py SWARMPLAN: checks [stacks.NAME] in the commands that take a spec."""
import json
import os
import pathlib
import random
import re
import shutil
import sys
import unittest

import jsonschema
from fix_cases import InOwnFolder, read, stack, write
from fix_runs import files_in, fix, one_line, swarmplan
from stack_cases import (BROKEN, NODES, SPREAD, database, findings, listed, on, report, routed, rows, stack_file,
                         traefik)

GOAL = "[goals]\napplication = { zone = 1 }\n"


def swarm(more=""):
    """login stops with fra.a, and files is behind it. shop needs only the proxy."""
    stack_file("proxy/stack.yml", traefik=traefik())
    stack_file("login/stack.yml", db=database("fra-a-worker-1"),
               web=routed("login", "traefik.http.middlewares.sso.forwardauth.address=http://login_web:80/check",
                          environment={"DB_HOST": "db"}))
    stack_file("files/stack.yml", web=routed("files", "traefik.http.routers.files.middlewares=sso@swarm"))
    stack_file("shop/stack.yml", web=routed("shop"))
    write("cluster.toml", NODES + listed("proxy", "shop", "files", "login") + more)


class Verdicts(InOwnFolder):
    def test_a_stack_stops_with_its_login(self):
        swarm()
        jsonschema.validate(report(), json.loads(swarmplan("schema", "report").stdout))
        self.assertEqual(rows(), {"files": "stops", "login": "stops", "proxy": "works", "shop": "works"})
        self.assertEqual([(each["uses"], each["weakest"]) for each in report()["stacks"]][:2],
                         [(["login", "proxy"], "login_db"), (["proxy"], "login_db")])
        self.assertIn("files STOPS if fra.a fails it uses login", one_line(swarmplan("report").stdout))
        write("nodes.toml", NODES)
        given = [f"--stack={name}={name}/stack.yml" for name in rows()]
        self.assertEqual(report("nodes.toml", *given)["stacks"], report()["stacks"])

    def test_a_login_plugin_and_an_enable_label_are_ties(self):
        swarm()
        stack_file("login/stack.yml", id={"image": "keycloak/keycloak:26", "deploy": on("fra-a-worker-1")},
                   net={"image": "acme/tsdproxy:2", "deploy": on("fra-a-worker-1")})
        stack_file("files/stack.yml", web=routed("files", "traefik.http.routers.files.middlewares=in",
                                                 "traefik.http.middlewares.in.plugin.keycloakopenid.realm=a"))
        stack_file("shop/stack.yml", web=routed("shop", "tsdproxy.enable=true"))
        self.assertEqual((rows()["files"], rows()["shop"]), ("stops", "stops"))

    def test_an_unreadable_nginx_may_be_the_way_in(self):
        stack_file("proxy/stack.yml", front={"image": "nginx:1.27", "ports": ["80:80"], "networks": ["edge"]})
        write("proxy/stack.yml", read("proxy/stack.yml") + "x: [\n")
        stack_file("app/stack.yml", web={"image": "acme/app:1", "networks": ["edge"], "deploy": SPREAD})
        stack_file("far/stack.yml", web={"image": "acme/far:1", "deploy": SPREAD, "command": "echo $? $A",
                                         "environment": {"PEER_URL": "http://{{.Node.Hostname}}:80"}})
        write("cluster.toml", NODES + listed("proxy", "app", "far"))
        self.assertEqual(rows(codes=(2,)), {"app": "unknown", "far": "works", "proxy": "unknown"})

    def test_unknown_variables_may_hide_a_tie(self):
        swarm()
        stack_file("login/stack.yml", db=database("fra-a-worker-1", networks=["edge"]))
        for web in (routed("shop", env_file="private.env"),
                    routed("shop", "traefik.http.routers.shop.middlewares=${CHAIN}")):
            stack_file("shop/stack.yml", web=web)
            said = one_line(swarmplan("report", "--stack", "shop").stdout)
            self.assertIn("the unknown variables of shop_web name nothing in another stack", said)
            self.assertNotIn("login_db", said)

    @unittest.skipUnless(shutil.which("docker"), "drift compares services with Docker's client")
    def test_drift_prints_no_value_of_an_env_file(self):
        stack_file("shop/stack.yml", web={"image": "acme/web:${TAG}", "environment": ["A=${KEY}", "KEY"],
                                          "command": "serve ${KEY}"})
        write("private.env", "TAG=2\nKEY=hidden\n")
        write("cluster.toml", NODES + listed("shop") + 'env_file = "private.env"\n')
        node = {"ID": "n", "Spec": {"Role": "manager", "Availability": "active"}, "Status": {"State": "ready"},
                "Description": {"Hostname": "fra-a-manager-1"}, "ManagerStatus": {"Leader": True}}
        service = {"Name": "shop_web", "Labels": {"com.docker.stack.namespace": "shop"},
                   "Mode": {"Replicated": {"Replicas": 1}}, "TaskTemplate": {"ContainerSpec": {"Image": "acme/web:1"}}}
        write("swarm.json", json.dumps([node, {"ID": "s", "Spec": service}]))
        said = swarmplan("drift", "cluster.toml", "swarm.json", "--format", "json", codes=(1,)).stdout
        self.assertEqual((b"acme/web:2" in said, b"hidden" in said), (True, False))

    def test_maintain_needs_the_env_file_of_a_stack(self):
        swarm('env_file = "private.env"\n')
        self.assertIn(b"an env_file of the stack login is not there", swarmplan("maintain", codes=(2,)).stderr)

    def test_random_stacks_against_a_search_of_their_dependencies(self):
        for seed in range(25):
            choose = random.Random(seed)
            names = [f"s{number}" for number in range(choose.randint(2, 7))]
            uses = {name: choose.sample(names, choose.randint(0, 2)) for name in names}
            pinned = {name for name in names if choose.random() < 0.25}
            for name in names:
                hosts = {f"API{i}_URL": f"http://{other}_api:80" for i, other in enumerate(uses[name])}
                stack_file(f"{name}/stack.yml", api={"image": f"acme/{name}:1", "networks": ["mesh"],
                                                     "environment": hosts,
                                                     "deploy": on("fra-b-worker-1") if name in pinned else SPREAD})
            write("cluster.toml", NODES + "".join(listed(n, key=choose.choice(["files", "compose"])) for n in names))
            for row in report()["stacks"]:
                needed = {row["name"]}
                for _ in names:
                    needed |= {other for name in needed for other in uses[name]}
                self.assertEqual(row["uses"], sorted(needed - {row["name"]}), seed)
                self.assertEqual(row["verdict"]["zone"], "stops" if needed & pinned else "works", seed)

    def test_an_unreadable_stack_takes_only_the_verdicts_of_its_users(self):
        swarm(listed("mail", "news"))
        write("mail/stack.yml", BROKEN)
        stack_file("news/stack.yml", web=routed("news", environment={"SMTP_HOST": "mail_smtp"}))
        verdicts = rows(codes=(2,))
        self.assertEqual([verdicts[name] for name in ("mail", "news", "shop")], ["unknown", "unknown", "works"])
        swarmplan("report", "--fail-on", "error", "--stack", "shop")
        swarmplan("plan", codes=(2,))
        write("proxy/stack.yml", read("proxy/stack.yml") + "x: [\n")
        self.assertEqual(rows(codes=(2,))["shop"], "unknown")
        given = ["--stack=mail=mail/stack.yml", "--stack=shop=shop/stack.yml"]
        self.assertEqual(rows(*given, level="node", codes=(2,))["mail"], "unknown")

    def test_the_goals_cover_an_optional_stack_only_if_another_needs_it(self):
        swarm("optional = true\n" + GOAL)
        self.assertIn("application-goal-missed", [rule for _, rule, _ in findings(code=1)])
        write("cluster.toml", NODES + listed("proxy", "shop", "login") + "optional = true\n" + GOAL)
        self.assertEqual((report()["application"]["verdict"]["zone"], rows()["login"]), ("works", "stops"))
        self.assertEqual(report("--stack", "login", "--fail-on", "error")["application"]["verdict"]["zone"], "stops")
        swarmplan("simulate", "--fail", "fra.a")
        swarmplan("report", "--stack", "logn", codes=(2,))

    def test_stacks_share_the_capacity(self):
        large = {"image": "acme/a:1", "deploy": {"replicas": 2, "resources": {"reservations": {"memory": "3G"}}}}
        stack_file("a/stack.yml", web=large)
        stack_file("b/stack.yml", web=large)
        nodes = '[fra.a]\nmanagers = 3\nworkers = { count = 3, memory = "4GiB" }\n'
        write("cluster.toml", nodes + listed("a"))
        findings()
        write("cluster.toml", nodes + listed("a", "b"))
        self.assertIn("replicas-do-not-fit", [rule for _, rule, _ in findings(code=1)])

    def test_54_stacks_fit_on_a_screen(self):
        names = [f"app{number}" for number in range(54)]
        for number, name in enumerate(names):
            stack_file(f"{name}/stack.yml", main=database("fra-a-worker-1") if number % 2 else routed(name))
        write("cluster.toml", NODES + listed(*names))
        self.assertLessEqual(len(swarmplan("report").stdout.splitlines()), 27)
        self.assertEqual(len(re.findall(rb"^ *app\d+  ", swarmplan("report", "--details").stdout, re.M)), 54)

    def test_an_absent_env_file_and_an_odd_variable_are_conditions(self):
        stack_file("a/stack.yml", web={"image": "a:1", "env_file": "private.env", "deploy": SPREAD})
        stack_file("b/stack.yml", web={"image": "b:1", "environment": ["A=${A:-${B}}"], "deploy": SPREAD})
        for key in ("files", "compose"):
            write("cluster.toml", NODES + listed("a", key=key) + listed("b") + 'env_file = "b.env"\n')
            self.assertEqual(rows("--fail-on", "error"), {"a": "works", "b": "works"})
            conditions = " ".join(each["text"] for each in report()["application"]["only_if"])
            for thing in ("private.env", "b.env", "b_web"):
                self.assertIn(thing, conditions)
            swarmplan("plan", codes=(0 if key == "files" else 2,))


class Plans(InOwnFolder):
    def test_each_stack_gets_the_file_that_it_would_get_alone(self):
        split = '[PREFIXservices.api]\nimage = "a:1"\nper_zone = 1\nsecrets = ["key"]\n'
        disposable = "deploy: {labels: [swarmplan.data=disposable]}"
        for name, image in (("shop", "postgres:17"), ("wiki", "mariadb:11")):
            write(f"{name}/motd", name)
            write(f"{name}/stack.yml", f"services: {{db: {{image: '{image}', configs: [motd], {disposable}}}}}\n"
                                       "configs: {motd: {file: ./motd}}\n")
            write(f"{name}.toml", NODES + f'[stack]\ncompose = "{name}/stack.yml"\n' + split.replace("PREFIX", ""))
        write("cluster.toml", NODES + "".join(listed(name, key="compose") + split.replace("PREFIX", f"stacks.{name}.")
                                              for name in ("shop", "wiki")))
        swarmplan("plan")
        for name in ("shop", "wiki"):
            write("alone.yml", swarmplan("stack", f"{name}.toml").stdout.decode())
            self.assertEqual(stack(f"plan/stacks/{name}.yml"), stack("alone.yml"))
            self.assertEqual(swarmplan("stack", "--stack", name).stdout.decode(), read(f"plan/stacks/{name}.yml"))
        swarmplan("stack", codes=(2,))
        swarmplan("plan", "--check")
        write("cluster.toml", NODES + listed("shop", key="compose") + listed("wiki"))
        swarmplan("plan")
        self.assertEqual([name for name in files_in("plan") if name.endswith(".yml")], ["stacks/shop.yml"])

    def test_a_second_stack_changes_no_file_or_label_of_the_first(self):
        web = '[{}services.web]\nimage = "a:1"\nreplicas = 4\nwhere = "node.labels.zone != fra.{}"\n'
        own = NODES + web.format("", "a") + '[quorums.q]\nservices = ["web"]\nneeds = 1\n'
        write("cluster.toml", own)
        swarmplan("plan")
        before = read("plan/stack.yml")
        write("cluster.toml", own + web.format("stacks.blog.", "b"))
        swarmplan("plan")
        self.assertEqual(read("plan/stack.yml"), before)
        self.assertEqual(set(re.findall(r"zone-of-[\w.]+", read("plan/bootstrap.sh"))),
                         {"zone-of-web", "zone-of-blog.web"})

    def test_a_link_in_place_of_the_folder_of_stacks_is_refused(self):
        write("cluster.toml", NODES + '[stacks.a.services.web]\nimage = "a:1"\n')
        os.makedirs("plan")
        os.makedirs("elsewhere")
        os.symlink("../elsewhere", "plan/stacks")
        swarmplan("plan", codes=(3,))
        self.assertEqual(os.listdir("elsewhere"), [])

    def test_variables_come_from_the_env_files_in_order(self):
        stack_file("a/stack.yml", web={"image": "a:1", "environment": {"ALL": "$A $B $C ${D}"}})
        write("all.env", "A=all\nB=all\nC=all\n")
        write("own.env", "B=own\nC=own\n")
        write("given.env", "C=given\nD=d\n")
        write("cluster.toml", NODES + '[stack]\nenv_file = "all.env"\n' + listed("a", key="compose")
              + 'env_file = "own.env"\n')
        self.assertIn(b"needs the variable D,", swarmplan("stack", "--values", codes=(2,)).stderr)
        self.assertIn(b"all own given d", swarmplan("stack", "--values", "--env-file", "given.env").stdout)

    def test_every_command_takes_the_section(self):
        swarm()
        for words in ("labels", "bootstrap", "machines", "diagram", "suggest", "report --format html",
                      "migrate cluster.toml cluster.toml", "simulate --fail fra.b"):
            self.assertTrue(swarmplan(*words.split()).stdout)
        self.assertRegex(swarmplan("maintain").stdout, rb"\slogin_db\b")

    def test_mistakes_in_the_section(self):
        stack_file("a/stack.yml", web={"image": "a:1"})
        for more, rule in (('compose = "a/stack.yml"\n', "conflicting-keys"), ('after = "b"\n', "unknown-reference"),
                           ("services.web.replicas = 2\n", "conflicting-keys"), ('after = "a"\n', "conflicting-keys"),
                           ("[stacks.b]\n", "missing-key"), (listed("A"), "duplicate-name")):
            write("cluster.toml", NODES + listed("a") + more)
            self.assertEqual(findings(code=2), [("cluster.toml", rule, "error")], more)
        write("cluster.toml", "[fra.a]\nloadbalancer = 1\nservices = 2\n" + listed("a"))
        self.assertEqual(findings(code=2), [("cluster.toml", "conflicting-keys", "error")])

    def test_a_place_may_be_called_stacks_or_extends(self):
        for name in ("stacks", "extends"):
            for nodes in ("managers = 3", "services = { count = 3 }"):
                write("cluster.toml", f"[{name}.a]\n{nodes}\n")
                self.assertEqual(report()["cluster"]["nodes"]["total"], 3)

    def test_fix_edits_only_the_chosen_stack(self):
        for name in ("shop", "blog"):
            stack_file(f"{name}/stack.yml", db=database(), web=routed(name, environment={"DB_HOST": "db"}))
        write("cluster.toml", NODES + listed("shop") + listed("blog", key="compose"))
        blog = files_in("blog")
        fix("--stack", "shop")
        self.assertEqual((files_in("blog"), rows()["blog"]), (blog, "may_stop"))
        self.assertTrue(list(pathlib.Path("shop/recipes").glob("*/stack.yml")))
        fix()
        self.assertEqual(set(re.findall(r"[\w.]*db-member", read("cluster.toml"))),
                         {"shop.db-member", "blog.db-member"})
        self.assertLessEqual(set(rows().values()), {"works", "recovers"})


unittest.main(argv=sys.argv[:1] + sys.argv[2:])
