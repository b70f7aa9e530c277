"""written_files.py SWARMPLAN: checks that a plan has no values, and that its stack means the same to Docker alone or
is refused by it. It also checks the scripts that take the values from swarmplan."""
import os
import tarfile

import yaml
from deploy_runs import (AT_DEPLOY, LAYOUT, SWARMPLAN, edit, main, plan_files, planned_web, read, run, swarmplan,
                         without_client, write)
from with_values import WithValues, filled, plain_deploy

HOSTS = '[cluster]\nname = "shop"\n[fra.a]\nnodes = [{ hostname = "one", role = "service", address = "192.0.2.1" }]\n'


def program(path, text):
    write(path, f"#!/bin/sh\n{text}\n")
    os.chmod(path, 0o755)


class NoValues(WithValues):
    def private_project(self, layout, key, word):
        write("web.env", f"ODD={word}3\nAPI_TOKEN=pa${word}4\n")
        write("key.txt", word + "5")
        self.project(key, f"A={word}1\nB={word}2\nDB_PASSWORD={word}6\n", command="run --odd ${A} ${NONE:-${B}}",
                     environment=["X=$B", "DB_PASSWORD", "Y=${SHELL_ONLY}"], env_file="web.env", secrets=["key"])
        write("compose.yml", read("compose.yml") + "secrets: {key: {file: key.txt}}\n")
        edit("cluster.toml", LAYOUT, layout)
        swarmplan("plan", "--force", "--interpolate", shell={"SHELL_ONLY": word + "7"})
        printed = "" if layout == HOSTS else swarmplan("stack") + swarmplan("stack", "--explain")
        return {**plan_files(), "stack": printed}

    @without_client
    def test_a_plan_has_the_same_bytes_for_any_password_and_any_secret(self):
        for layout in LAYOUT, HOSTS:
            for key in "", 'variables = "plan"\n', AT_DEPLOY:
                with self.subTest(layout=layout, key=key):
                    files = self.private_project(layout, key, "planted")
                    self.assertEqual([name for name, text in files.items() if "planted" in text], [])
                    self.assertEqual(self.private_project(layout, key, "another"), files)

    @without_client
    def test_no_checksum_follows_a_password_in_a_stack_file(self):
        write("cluster.toml", LAYOUT + '[stacks.shop]\nfiles = "stack.yml"\n')
        write("stack.yml", "services:\n  web:\n    image: web:1\n    command: run --requirepass planted\n"
              "    environment:\n      DB_PASSWORD: planted\n      URL: db://app:planted@db/app\n      MODE: a\n")
        swarmplan("plan")
        record = read("plan/deploy.json")
        edit("stack.yml", "planted", "another")
        swarmplan("plan")
        self.assertEqual(read("plan/deploy.json"), record)
        edit("stack.yml", "MODE: a", "MODE: b")
        swarmplan("plan", "--check", code=1)

    @without_client
    def test_no_report_takes_a_password_for_a_host(self):
        write("web.env", "SERVER_SECRET_KEY_BASE=planted1\nADMIN_PASSWORD=planted2:2024\n")
        for password in "P@planted3?", "P@planted4,x y", "k;planted5:12;b":
            self.project(env=f"DB_PASSWORD='{password}'\n", env_file="web.env",
                         environment={"DATABASE_URL": "postgresql://app:${DB_PASSWORD}@db:5432/app"})
            said = swarmplan("plan", "--force") + " ".join(read("plan/report.txt").split())
            self.assertIn("db, which these files name", said)
            self.assertEqual([name for name, text in plan_files().items() if "planted" in text], [])

    @without_client
    def test_the_deploy_names_a_secret_as_earlier_releases_did(self):
        self.project(secrets=["db_password"])
        write("compose.yml", read("compose.yml") + "secrets: {db_password: {file: password.txt}}\n")
        write("password.txt", "summer2026")
        swarmplan("plan")
        self.assertEqual(yaml.safe_load(read("plan/stack.yml"))["secrets"], {"db_password": {"file": "./password.txt"}})
        self.assertEqual(filled()["secrets"]["db_password"]["name"], "shop_db_password-7d0d70d66321")
        write("password.txt", "winter2027")
        swarmplan("plan", "--check")

    @without_client
    def test_only_what_decides_the_conversion_is_fixed_and_named(self):
        self.project(env="DATA=/srv/a\nTAG=1\n", volumes=["${DATA}:/data", "${LOGS:-/var/log/web}:/logs"],
                     ports=["${BIND:-0.0.0.0}:${PORT:-80}:80"])
        self.assertIn("The conversion depends on BIND, DATA,", swarmplan("stack"))
        swarmplan("plan")
        web = planned_web()
        self.assertEqual((web["volumes"][0]["source"], web["volumes"][1], web["ports"][0]["published"]),
                         ("/srv/a", "${LOGS:-/var/log/web}:/logs", "${PORT:-80}"))


class DockerAlone(WithValues):
    def assert_needs(self, values):
        """Docker refuses the written stack if one of the values is missing. With all, it gets what a deploy sends."""
        text = run([SWARMPLAN, "stack"]).stdout
        self.assertEqual(plain_deploy(text, values)["shop_web"].spec, self.deployed_web(values).spec)
        for name in values:
            self.assertIn(name, plain_deploy(text, {key: value for key, value in values.items() if key != name}))

    def test_each_variable_of_an_env_file_and_each_without_a_default(self):
        self.project(env="TAG=1\nDB_PASSWORD=x\nUSER_NAME=app\nEMPTY=\n",
                     environment=["DB_PASSWORD", "UNSET", "URL=db://${USER_NAME}:${OPEN}@${HOST:-db}", "E=${EMPTY:-e}"])
        self.assert_needs({"TAG": "1", "DB_PASSWORD": "x", "USER_NAME": "app", "OPEN": "", "EMPTY": ""})

    def test_every_variable_if_the_env_file_is_absent(self):
        self.project()
        os.remove("prod.env")
        self.assert_needs({"TAG": "1", "DB_PASSWORD": "x"})

    def test_the_forms_that_docker_would_misread(self):
        values = {"TAG": "1", "A": "a #b", "B": "{{ title }}"}
        write("web.env", "C=1\n")
        for keys in ({"command": ["${NONE:-${A}}"]}, {"command": ["${A:+yes}"]}, {"command": "run ${A}"},
                     {"environment": ["X=${B}"]}, {"environment": ["A="]}, {"env_file": "web.env"}):
            with self.subTest(keys):
                self.project(env="".join(f"{name}='{value}'\n" for name, value in values.items()),
                             **{"environment": [], **keys})
                self.assertIn("SWARMPLAN_", plain_deploy(run([SWARMPLAN, "stack"]).stdout, values))


class DeployScript(WithValues):
    def setUp(self):
        super().setUp()
        self.project()
        program("bin/swarmplan", 'printf "%s\\n" "$PWD" "$@"')
        self.shell = {"PATH": f"{os.getcwd()}/bin:{os.environ['PATH']}"}

    def call_of(self, script, *words):
        """Returns the folder in which swarmplan runs, and its arguments."""
        done = run([script, *words], self.shell)
        self.assertEqual(done.stderr, "")
        return done.stdout.splitlines()

    @without_client
    def test_it_passes_the_spec_the_env_files_and_its_arguments_from_any_folder(self):
        top = os.getcwd()
        write("it's more.env", "TAG=2\n")
        swarmplan("plan", "--env-file", "it's more.env")
        os.makedirs("deep/er")
        os.symlink("../../plan/deploy.sh", "deep/er/release")
        os.symlink("../plan", "deep/current")
        os.chdir("deep")
        for script in "../plan/deploy.sh", "er/release", "current/deploy.sh":
            self.assertEqual(self.call_of(script, "--allow", "a b"),
                             [f"{top}/deep", "deploy", f"{top}/cluster.toml", "--env-file", f"{top}/it's more.env",
                              "--allow", "a b"])

    @without_client
    def test_a_link_to_the_folder_of_a_spec(self):
        write("deep/er/prod.toml", 'extends = "../../cluster.toml"\n')
        os.symlink("deep/er", "current")
        swarmplan("plan", "current/prod.toml", "-o", "deep/er/plan")
        spec = self.call_of("current/plan/deploy.sh")[2]
        self.assertEqual(filled(spec)["services"]["web"]["image"], "web:1.0")

    @without_client
    def test_it_says_how_to_get_swarmplan(self):
        swarmplan("plan")
        done = run(["plan/deploy.sh"], {"PATH": "/nonexistent"})
        self.assertEqual(done.returncode, 3)
        self.assertRegex(done.stderr, "swarmplan is not in PATH.* Install")

    @without_client
    def test_it_stores_the_login_for_a_registry_that_is_known_to_need_one(self):
        self.project(image="shop.azurecr.io/web:1")
        swarmplan("plan")
        self.assertEqual(self.call_of("plan/deploy.sh")[-1], "--with-registry-auth")

    @without_client
    def test_a_spec_from_a_pipe_cannot_be_read_again(self):
        swarmplan("plan", "-", input=read("cluster.toml"))
        done = run(["plan/deploy.sh"], self.shell)
        self.assertEqual((done.returncode, done.stdout), (2, ""))
        self.assertIn("swarmplan deploy FILE", done.stderr)


class ServicesScript(WithValues):
    def setUp(self):
        super().setUp()
        write("web.env", "API_TOKEN='third$secret'\n")
        write("site.conf", "one")
        self.project(env_file="web.env", command=["${ON_HOST}", "${HOME}"], volumes=["./site.conf:/site.conf:ro"])
        edit("cluster.toml", LAYOUT, HOSTS)
        swarmplan("plan")
        program("on", f"cat >{os.getcwd()}/sent.tar")
        self.shell = {"PATH": f"{os.path.dirname(SWARMPLAN)}:{os.environ['PATH']}",
                      "SWARMPLAN_ON": os.path.abspath("on")}

    def sent_web(self, **shell):
        done = run(["plan/services.sh"], {**self.shell, **shell})
        self.assertEqual(done.returncode, 0, done.stderr)
        with tarfile.open("sent.tar") as sent:
            self.assertEqual(sent.getmember("compose.yml").mode & 0o77, 0)
            return yaml.safe_load(sent.extractfile("compose.yml"))["services"]["web"]

    @without_client
    def test_the_hosts_get_the_values_and_fill_in_the_rest(self):
        web = self.sent_web(TAG="2")
        self.assertEqual((web["image"], web["environment"], web["command"]),
                         ("web:2", ["API_TOKEN=third$$secret", "DB_PASSWORD=first-secret"],
                          ["${ON_HOST?}", "${HOME?}"]))
        write("site.conf", "two")
        self.assertNotEqual(self.sent_web()["labels"], web["labels"])

    @without_client
    def test_a_name_without_a_value_gets_that_of_the_shell(self):
        write("prod.env", "")
        write("compose.yml", "services: {web: {image: 'web:1', environment: [DB_PASSWORD]}}")
        swarmplan("plan")
        self.assertEqual(self.sent_web(DB_PASSWORD="x")["environment"], ["DB_PASSWORD=x"])

    @without_client
    def test_no_host_gets_other_ports_than_the_load_balancers_and_firewalls(self):
        write("prod.env", "PORT=81\nBIND=127.0.0.1\n")
        write("compose.yml", "services: {web: {image: 'web:1', ports: ['${PORT}:80', '${BIND}:90-92:90-92']}}")
        swarmplan("plan")
        for shell, ports in ({"PORT": "82"}, "82/tcp"), ({"BIND": "0.0.0.0"}, "81/tcp, 90-92/tcp"):
            done = run(["plan/services.sh"], {**self.shell, **shell})
            self.assertEqual(done.returncode, 1, done.stderr)
            self.assertRegex(done.stderr, f"would publish {ports}, but .* for 81/tcp:")
            self.assertFalse(os.path.exists("sent.tar"))
        write("prod.env", "PORT=82\nBIND=127.0.0.1\n")
        self.assertEqual(run(["plan/services.sh"], self.shell).returncode, 1)
        swarmplan("plan")
        self.assertIn("82:80", self.sent_web()["ports"])

    @without_client
    def test_the_env_file_of_the_hosts_cannot_change_a_port(self):
        write("prod.env", "")
        write("compose.yml", "services: {web: {image: 'web:1', ports: ['${PORT:-80}:80', '${BIND:-127.0.0.1}:90:90']}}")
        swarmplan("plan")
        program("on", f'shift; HOME={os.getcwd()}/host PATH={os.getcwd()}/host:$PATH exec "$@"')
        program("host/docker", f'echo "$*" >>{os.getcwd()}/calls')

        def assert_stops(name):
            for options in [], ["--dry-run"]:
                done = run(["plan/services.sh", *options], self.shell)
                self.assertEqual(done.returncode, 1, done.stderr)
                self.assertIn(f"/.env sets {name}, the variable of a port", done.stderr)
                self.assertFalse(os.path.exists("calls") or os.path.exists("host/shop/compose.yml"))

        for line, name in ("export BIND = 0.0.0.0", "BIND"), ("\ufeffPORT: 82", "PORT"), ("PORT=82", "PORT"):
            write("plan/.env", line + "\n")
            assert_stops(name)
        os.renames("plan/.env", "host/shop/.env")
        assert_stops("PORT")
        other_names = "# PORT=82\nDB_PORT=1\ndb.PORT=1\nPORTS=2\nA=x PORT=3\n"
        for of_hosts, of_spec, port in (other_names, "", "${PORT:-80}:80"), ("PORT=82", "PORT=80", "80:80"):
            write("plan/.env", of_hosts)
            write("prod.env", of_spec)
            done = run(["plan/services.sh"], self.shell)
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertIn(port, yaml.safe_load(read("host/shop/compose.yml"))["services"]["web"]["ports"])
        self.assertEqual(read("calls").count("compose up -d"), 2)

    @without_client
    def test_no_host_of_an_edge_gets_other_ports_than_its_load_balancer(self):
        edge = '[ams]\nkind = "edge"\nhome = ["fra"]\n[ams.a]\nservices = 1\nloadbalancer = 1\n'
        home = HOSTS + "loadbalancer = 1\n"
        edit("cluster.toml", HOSTS, home + edge + "[services.web]\nedge = true\n")
        write("prod.env", "")
        write("compose.yml", "services: {web: {image: 'web:1', ports: ['${PORT:-80}:80']}}")
        for role in "service", "manager":
            edit("cluster.toml", 'role = "service"', f'role = "{role}"')
            swarmplan("plan")
            command = ["plan/services.sh", "ams-a-service-1"]
            done = run(command, self.shell)
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertIn("would publish 81/tcp", run(command, {**self.shell, "PORT": "81"}).stderr)

    @without_client
    def test_no_variable_of_the_script_reaches_a_container(self):
        write("prod.env", "LC_ALL=de_DE.UTF-8\n")
        write("compose.yml", "services: {web: {image: 'web:1', environment: [LC_ALL, name, folder]}}")
        swarmplan("plan")
        self.assertEqual(self.sent_web()["environment"], ["LC_ALL=de_DE.UTF-8", "name", "folder"])
        web = self.sent_web(LC_ALL="POSIX", name="it's `a`\nb", folder="c", SHELLOPTS="braceexpand")
        self.assertEqual(web["environment"], ["LC_ALL=POSIX", "name=it's `a`\nb", "folder=c"])
        traced = run(["bash", "-x", "plan/services.sh"], {**self.shell, "API_TOKEN": "fourth-secret"})
        self.assertEqual((traced.returncode, "fourth-secret" in traced.stderr), (0, False))

    @without_client
    def test_no_host_gets_a_default_for_an_absent_file_or_lacks_a_new_mount(self):
        for step, words in ((lambda: edit("compose.yml", "./site.conf", "./web.env"), "run swarmplan plan"),
                            (lambda: os.remove("prod.env"), "prod.env does not exist")):
            step()
            done = run(["plan/services.sh"], self.shell)
            self.assertNotEqual(done.returncode, 0)
            self.assertIn(words, done.stderr)
            self.assertFalse(os.path.exists("sent.tar"))


main()
