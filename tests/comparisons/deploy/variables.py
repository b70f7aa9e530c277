"""variables.py SWARMPLAN: checks that deploy.sh deploys the values that the user's files and shell have now, or says
that it does not. The Swarm is a mock."""
import json
import os
import shutil

import typed_env_files
from deploy_runs import (AT_DEPLOY, LAYOUT, InProject, edit, empty_swarm, main, plan_files, planned_web, read,
                         record_variables_of_client, swarmplan, without_client, write)

AS_WRITTEN = LAYOUT + '[stacks.shop]\nfiles = "compose.yml"\n'


def severities(rule):
    findings = json.loads(swarmplan("lint", "cluster.toml", "--format", "json", "--fail-on", "never"))["findings"]
    return [each["severity"] for each in findings if each["rule"] == rule]


class AtDeploy(InProject):
    @without_client
    def test_no_report_takes_a_password_for_a_host(self):
        write("web.env", "SERVER_SECRET_KEY_BASE=planted1\nADMIN_PASSWORD=planted2:2024\n")
        for password in "P@planted3?", "P@planted4,x y", "k;planted5:12;b":
            self.project(AT_DEPLOY, f"DB_PASSWORD='{password}'\n", env_file="web.env",
                         environment={"DATABASE_URL": "postgresql://app:${DB_PASSWORD}@db:5432/app"})
            said = swarmplan("plan", "--force") + " ".join(read("plan/report.txt").split())
            self.assertIn("db, which these files name", said)
            self.assertEqual([name for name, text in plan_files().items() if "planted" in text], [])

    def test_a_line_that_is_added_later_needs_no_plan(self):
        self.project(AT_DEPLOY, "DB_PASSWORD=first-secret\n")
        swarmplan("plan")
        write("prod.env", "DB_PASSWORD=first-secret\nTAG=2.0\nPROMPT=\"\\033[0m\"\n")
        self.assertEqual(self.assert_deploys().image, "web:2.0")
        os.remove("prod.env")
        self.assert_refuses("in the shell: DB_PASSWORD\n")
        self.assertEqual(self.assert_deploys(shell={"DB_PASSWORD": "x"}).image, "web:latest")

    def test_a_relative_path_from_the_shell_does_not_begin_in_another_folder(self):
        self.project(AT_DEPLOY, volumes=["${DATA}:/data"])
        os.renames("compose.yml", "app/compose.yml")
        edit("cluster.toml", "compose.yml", "app/compose.yml")
        swarmplan("plan")
        self.assert_refuses("would not begin in app/", shell={"DATA": "./rows"})
        self.assert_deploys(shell={"DATA": "/srv/rows"})

    def test_a_release_needs_no_plan_and_no_file_has_a_value(self):
        write("web.env", "API_TOKEN=third-secret\n")
        self.project(AT_DEPLOY, env_file="web.env", command="run ${NONE:-${DB_PASSWORD}}")
        self.assertNotIn("commit", swarmplan("plan"))
        files = plan_files()
        self.assertNotRegex("".join(files.values()), "(first|third)-secret")
        self.assertNotIn("web:1.0", files["stack.yml"] + files["deploy.sh"] + files["deploy.json"])
        write("prod.env", "TAG=2.0\nDB_PASSWORD=second-secret\n")
        write("web.env", "API_TOKEN='fourth$secret'\n")
        web = self.assert_deploys()
        self.assertEqual((web.image, web.command, web.environment),
                         ("web:2.0", ["run", "second-secret"],
                          {"DB_PASSWORD": "second-secret", "API_TOKEN": "fourth$secret"}))
        self.assertEqual(self.assert_deploys(shell={"TAG": "1.4.3"}).image, "web:1.4.3")
        edit("prod.env", "2.0", "1.0")
        swarmplan("plan")
        self.assertEqual(plan_files(), files)

    def test_the_shell_can_take_the_place_of_an_env_file(self):
        self.project(AT_DEPLOY)
        swarmplan("plan")
        os.remove("prod.env")
        self.assert_refuses("in the shell: TAG\n", shell={"DB_PASSWORD": "x"})
        self.assert_deploys(shell={"DB_PASSWORD": "x", "TAG": "2"})

    def test_no_file_has_a_password_under_any_name(self):
        write("web.env", "ODD=planted3\nAPI_TOKEN=pa$planted4\n")
        self.project(AT_DEPLOY, "A=planted1\nB=planted2\n", command="run --odd ${A}", environment=["X=$B"],
                     env_file="web.env")
        swarmplan("plan")
        self.assertEqual([name for name, text in plan_files().items() if "planted" in text], [])
        edit("cluster.toml", AT_DEPLOY, "")
        swarmplan("plan")
        self.assertEqual([name for name, text in plan_files().items() if "planted" in text], ["stack.yml"])
        self.assert_refuses("Line 2 of .*web.env")

    def test_no_default_replaces_the_value_of_an_absent_file(self):
        self.project(AT_DEPLOY, "DB_PASSWORD=${PRIVATE:-dev}\n")
        write("private.env", "PRIVATE=first-secret\n")
        edit("cluster.toml", '"prod.env"', '["private.env", "prod.env"]')
        swarmplan("plan")
        os.remove("private.env")
        self.assert_refuses("in the shell: PRIVATE\n")

    def test_the_project_name_and_a_forgotten_option(self):
        self.project(AT_DEPLOY, command="run ${COMPOSE_PROJECT_NAME}")
        write("more.env", "TAG=2\n")
        swarmplan("plan", "--env-file", "more.env")
        self.assertEqual(self.assert_deploys().command, ["run", "shop"])
        self.assertIn("- env file more.env", swarmplan("plan"))

    def test_a_dot_env_that_the_spec_does_not_name(self):
        self.project(AT_DEPLOY)
        edit("cluster.toml", "env_file", "# env_file")
        swarmplan("plan")
        os.rename("prod.env", ".env")
        self.assert_names("the values in .*env are not deployed")
        for text in "export TAG=2\n", "\ufeffTAG=2\n":
            write(".env", text)
            self.assert_names("the values in .*env are not deployed")

    def test_what_decides_the_conversion_is_fixed(self):
        self.project(AT_DEPLOY, "DATA=/srv/a\n", volumes=["${DATA}:/data"], ports=["${BIND:-0.0.0.0}:${PORT:-80}:80"],
                     deploy={"mode": "${MODE:-replicated}"})
        swarmplan("plan")
        for name, value in [("DATA", "/srv/b"), ("BIND", "127.0.0.1"), ("MODE", "global")]:
            self.assert_refuses(f"a different value for {name}", shell={name: value})
        self.assert_deploys(shell={"PORT": "81", "MODE": "replicated"})

    @without_client
    def test_a_later_file_replaces_a_port_by_its_value(self):
        self.project(AT_DEPLOY, "PORT=8080\n", ports=["${PORT}:80"])
        write("prod.yml", "services: {web: {ports: ['8080:80']}}")
        edit("cluster.toml", '"compose.yml"', '["compose.yml", "prod.yml"]')
        swarmplan("plan")
        self.assertEqual([port["published"] for port in planned_web()["ports"]], [8080])

    def test_the_services_of_the_spec(self):
        write("prod.env", "TAG=1\nDATA=/srv/a\nPORT=81\nNODE=fra-a-worker-1\n")
        write("cluster.toml", LAYOUT + f'[stack]\nenv_file = "prod.env"\n{AT_DEPLOY}' + """[services.web]
            image = "web:${TAG}"
            env = { DB_PASSWORD = "${DB_PASSWORD}", PRICE = "5$$" }
            ports = ["${PORT:-80}:80"]
            volumes = ["${DATA:-/srv}:/data"]
            where = "node.hostname == ${NODE}"
            """)
        swarmplan("plan", "--fail-on", "error")
        web = planned_web()
        self.assertEqual((web["image"], web["environment"], web["ports"][0]["published"], web["volumes"]),
                         ("web:${TAG}", ["DB_PASSWORD=${DB_PASSWORD}", "PRICE=5$$"], "${PORT:-80}",
                          [{"type": "bind", "source": "/srv/a", "target": "/data"}]))
        self.assertIn("node.hostname == fra-a-worker-1", web["deploy"]["placement"]["constraints"])
        self.assert_refuses("DB_PASSWORD is not set")
        self.assertEqual(self.assert_deploys(shell={"DB_PASSWORD": "x"}).ports, [(81, 80)])
        edit("cluster.toml", AT_DEPLOY, "")
        self.assertIn(AT_DEPLOY.strip(), swarmplan("plan", code=2))

    @without_client
    def test_init_writes_both_keys(self):
        self.project()
        os.remove("cluster.toml")
        os.rename("prod.env", ".env")
        self.assertNotIn("--env-file", swarmplan("init"))
        swarmplan("plan")
        self.assertEqual(planned_web()["image"], "web:${TAG:-latest}")
        self.assertIn("env_file .env DB_PASSWORD TAG", read("plan/deploy.sh"))


class InPlan(InProject):
    def test_a_new_value_is_refused_or_named(self):
        self.project(env="TAG=1.0\nDB_PASSWORD=first-secret\nMODE=a\nUNUSED=a\n", command="run $MODE",
                     build={"args": ["A=$UNUSED"]})
        self.assertIn("do not commit plan/stack.yml", swarmplan("plan"))
        self.assertEqual(planned_web()["environment"], ["DB_PASSWORD=first-secret"])
        edit("prod.env", "UNUSED=a", "UNUSED=b")
        with empty_swarm() as swarm:
            record_variables_of_client(swarm, "client.txt")
            self.assert_deploys(shell={"TAG": "1.0"}, swarm=swarm)
        self.assertNotIn("UNUSED=", read("client.txt"))
        self.assert_refuses("a different value for TAG", shell={"TAG": "2"})
        self.assert_refuses("a different value for DB_PASSWORD", shell={"DB_PASSWORD": "second-secret"})
        self.assert_names("MODE", shell={"MODE": "b"})
        edit("prod.env", "first", "second")
        self.assert_refuses("DB_PASSWORD .* has changed", "--dry-run")
        self.assert_names("DB_PASSWORD .* not deployed", "--allow", "stale")

    def test_an_absent_file_hides_no_change_in_another(self):
        self.project(env_file=["a.env", "b.env"], command="run $B")
        edit("cluster.toml", '"prod.env"', '["prod.env", "b.env"]')
        write("a.env", "A=1.0\n")
        write("b.env", "B=1\n")
        swarmplan("plan")
        os.remove("b.env")
        self.assert_deploys()
        for file, name in [("a.env", "A"), ("prod.env", "TAG")]:
            edit(file, "1.0", "2.0")
            self.assert_refuses(f"value of {name} .* has changed")

    def test_a_default_is_fixed_by_the_option(self):
        self.project(env="")
        swarmplan("plan", "--env-file", "prod.env")
        self.assert_refuses("a different value for TAG", shell={"TAG": "2"})

    @without_client
    def test_only_the_stack_has_a_new_digest_of_a_password(self):
        self.project('[stacks.own]\nfiles = "compose.yml"\n', environment={"A": "$DB_PASSWORD"}, command="$DB_PASSWORD")
        swarmplan("plan")
        before = plan_files()
        edit("prod.env", "first", "second")
        swarmplan("plan")
        lines = {(name, line.split()[0]) for name, text in plan_files().items()
                 for line in set(text.splitlines()) - set(before[name].splitlines())
                 if name not in ("stack.yml", ".swarmplan-manifest")}
        self.assertEqual(lines, {("deploy.sh", "planned_file")})

    def test_sources_that_change_or_go(self):
        self.project()
        write("site.conf", b"a\n\0\xff\n")
        write("compose.yml", 'services:\n  web:\n    image: web:$TAG\n    user: "a # one"\n    command: |\n'
              '      # two\n      run\n    configs: [site]\nconfigs: {site: {file: site.conf}}\n')
        swarmplan("plan")
        for old, new in [("# one", "# 1"), ("# two", "# 2"), ("web:$", "other:$"), ("two\n", "two\n\n")]:
            edit("compose.yml", old, new)
            self.assert_refuses("compose.yml has changed")
            edit("compose.yml", new, old)
        edit("compose.yml", '# one"\n', '# one" # it\'s a note\r\n\n# another\n')
        edit("cluster.toml", "[fra]", "# zones\n[fra]  # all")
        self.assert_deploys()
        edit("cluster.toml", "workers = 1", "workers = 2")
        self.assert_names("the spec cluster.toml has changed")
        for name in ("compose.yml", "cluster.toml", "prod.env"):
            os.remove(name)
        self.assert_deploys()
        write("site.conf", "b\n")
        self.assert_refuses("site.conf has changed")

    @without_client
    def test_a_variable_in_the_spec_gets_a_finding(self):
        write("prod.env", "MODE=a\n")
        for line, expected in [('env.DB_PASSWORD = "${A}"', ["warning"]), ('env.A = "${A:?}"', ["warning"]),
                               ('env.A = "${MODE}"', ["warning"]), ('env.A = "${A}"', ["info"]),
                               ('env.PASSWORD = "pa$word"', []), ('command = "run ${MODE}"', []),
                               ('env.A = "$DB_PASSWORD"', ["warning"]), ('env.PASSWORD = "$uper_secret"', []),
                               ('env.PASSWORD = "1$MY_PASSWORD"', []), ('env.PASSWORD = "$X7Q"', [])]:
            write("cluster.toml", f'{LAYOUT}[stack]\nenv_file = "prod.env"\n[services.web]\nimage = "web:1"\n{line}\n')
            self.assertEqual(severities("variable-in-spec"), expected, line)
        edit("cluster.toml", "web:1", "web:${TAG}")
        self.assertEqual(severities("variable-in-spec"), ["error"])
        self.project(environment=["PASSWORD=$${A}"])
        self.assertEqual(severities("variable-in-spec"), [])

    def test_the_fix_for_a_password_in_the_spec_warns_of_the_database_and_works(self):
        write("prod.env", "DB_PASSWORD=secret\n")
        for value in ("$DB_PASSWORD", "${DB_PASSWORD}"):
            write("cluster.toml", f'{LAYOUT}[stack]\nenv_file = "prod.env"\n[services.web]\nimage = "web:1"\n'
                  f'env.A = "{value}"\n')
            finding = " ".join(swarmplan("lint", "--fail-on", "never").split())
            self.assertIn(f"env.A has {value},", finding)
            self.assertIn("keeps it as its password", finding)
            edit("cluster.toml", "[stack]\n", '[stack]\nvariables = "deploy"\n')
            swarmplan("plan")
            self.assertEqual(self.assert_deploys().environment["A"], "secret")

    @without_client
    def test_an_unset_variable_shows_nothing(self):
        for names in ("VIRTUAL_HOST, S3_URL", "VIRTUAL_HOST=, 'S3_URL=${S3_URL:-}'"):
            self.project(env="FILES=./files\n")
            write("compose.yml", f"x-a: &a {{image: 'a:1', environment: [{names}], volumes: ['$FILES:/app/storage']}}\n"
                  "services:\n  web: {<<: *a, ports: ['80:80']}\n"
                  "  migrate: {<<: *a, command: migrate, restart: on-failure}\n")
            swarmplan("plan")
            self.assertIn("has_service migrate a:1 once", read("plan/deploy.sh"))
            self.assertIn("node.labels.", swarmplan("report", "--diff", code=1))


class AsWritten(InProject):
    def setUp(self):
        super().setUp()
        self.project(env="TAG=1.0\nM=/srv/a:/data\nPORT=80\nMODE=live\n", volumes=["${M}"], ports=["${PORT}:80"],
                     environment={"MODE": "${MODE}"})
        write("compose.yml", 'version: "3.9"\n' + read("compose.yml"))  # A client before 23 needs it.
        write("cluster.toml", AS_WRITTEN)

    def test_the_script_has_the_values_of_the_options(self):
        swarmplan("plan", "--env-file", "prod.env")
        self.assertEqual(self.assert_deploys().image, "web:1.0")
        self.assertIn("has_short_mount local '${M}'", read("plan/deploy.sh"))
        swarmplan("plan", "--env-file", "/dev/stdin", input=read("prod.env"))
        self.assert_refuses("not set: M MODE PORT TAG")

    @without_client
    def test_a_second_plan_names_new_values(self):
        swarmplan("plan", "--env-file", "prod.env")
        edit("prod.env", "PORT=80\nMODE=live", "PORT=81\nMODE=test")
        self.assertIn("changes in ports and the variable MODE",
                      swarmplan("plan", "--env-file", "prod.env", "--check", code=1))

    def test_a_link_to_the_folder_of_a_spec(self):
        write("deep/er/prod.toml", 'extends = "../../cluster.toml"\n[stack]\nenv_file = "../../prod.env"\n')
        os.symlink("deep/er", "current")
        swarmplan("plan", "current/prod.toml", "-o", "deep/er/plan")
        self.assertEqual(self.assert_deploys(script="current/plan/deploy.sh").image, "web:1.0")

    def test_links_to_the_script_and_to_its_folder(self):
        swarmplan("plan", "--env-file", "prod.env")
        os.makedirs("deep/er")
        os.symlink("../../plan/deploy.sh", "deep/er/release")
        os.symlink("../plan", "deep/current")
        for script in ("deep/er/release", "deep/current/deploy.sh"):
            self.assertEqual(self.assert_deploys(script=script).image, "web:1.0")


class EnvFiles(InProject):
    """The plan in `plan` has the value that the program reads, and the script in `open` reads the file itself."""

    def setUp(self):
        super().setUp()
        self.project(AT_DEPLOY, "V=0\n", environment=["X=${V}"])
        swarmplan("plan", "-o", "open")
        shutil.move("cluster.toml", "fixed.toml")
        edit("fixed.toml", AT_DEPLOY, "")

    def test_values(self):
        for text, value in typed_env_files.VALUES:
            with self.subTest(text):
                write("prod.env", text)
                swarmplan("plan", "fixed.toml")
                self.assertEqual(planned_web()["environment"], ["X=" + value.replace("$", "$$")])
                self.assert_deploys()
                self.assertEqual(self.assert_deploys(script="open/deploy.sh").environment["X"], value)
        self.assertFalse(os.path.exists("ran"))

    def test_unknown_variables(self):
        for text, line in typed_env_files.UNKNOWN:
            for options in ([], ["--env-file", "prod.env"]):
                with self.subTest(text):
                    write("prod.env", text)
                    self.assertIn("of prod.env uses a variable that is not set",
                                  swarmplan("plan", "fixed.toml", *options))
                    self.assert_refuses(f"Line {line} of .*prod.env.*\n.*single quotes.\n +A database")
        self.assertEqual(self.assert_deploys(shell={"A": "7"}).environment["X"], "7")

    def test_mistakes(self):
        for text, line in typed_env_files.MALFORMED:
            write("prod.env", text)
            self.assertIn(f"line {line} ", swarmplan("plan", "fixed.toml", code=2))
            self.assert_refuses(f"Line {line} of .*prod.env", script="open/deploy.sh")

    def test_only_values_must_be_utf_8(self):
        write("prod.env", b"# f\xfcr alle\nV=1 # gr\xfcn\n")
        self.assertEqual(self.assert_deploys(script="open/deploy.sh").environment["X"], "1")
        write("prod.env", b"# f\xfcr alle\nV=gr\xfcn\n")
        self.assert_refuses("Line 2 of .* is not UTF-8", script="open/deploy.sh")

    def test_encodings(self):
        for content in typed_env_files.ENCODED:
            write("prod.env", content)
            swarmplan("plan", "fixed.toml")
            self.assertEqual(planned_web()["environment"], ["X=1"])
            self.assert_names("prod.env .* not confirmed")
            self.assert_names("prod.env .* not confirmed", shell={"TAG": "1"})
            self.assert_refuses("Save it as UTF-8", script="open/deploy.sh")


class Unchanged(InProject):
    def test_a_value_of_the_shell_that_docker_does_not_pass_on_is_named(self):
        self.project(env="TAG=1\nJAVA_OPTS=\n", environment={"JAVA_OPTS": "-Xmx1g ${JAVA_OPTS}"})
        swarmplan("plan")
        self.assert_names("a different value for JAVA_OPTS", shell={"JAVA_OPTS": "-Dx=1"})

    def test_a_plan_with_all_its_values_needs_no_env_file(self):
        self.project(healthcheck={"test": ["CMD-SHELL", "check $$DB_PASSWORD"]})
        swarmplan("plan")
        os.remove("prod.env")
        self.assert_deploys()
        self.assertIn("prod.env is not there", swarmplan("plan", "--check"))

    @without_client
    def test_formatting_the_spec_leaves_the_plan_current(self):
        self.project()
        swarmplan("plan")
        edit("cluster.toml", "managers = 1", "managers=1")
        swarmplan("plan", "--check")
        edit("cluster.toml", "workers = 1", "workers = 2")
        swarmplan("plan", "--check", code=1)


class WordsWithHash(InProject):
    COMMAND = "run --channel #ops --password ${DB_PASSWORD} ${MORE:-} '${DB_PASSWORD}' --quiet"

    def test_the_service_gets_the_words_of_compose(self):
        for mode in "", AT_DEPLOY:
            with self.subTest(mode):
                self.project(mode, "DB_PASSWORD='#a-secret'\n", command=self.COMMAND)
                swarmplan("plan", "--force")
                self.assertEqual(self.assert_deploys().command,
                                 ["run", "--channel", "#ops", "--password", "#a-secret", "#a-secret", "--quiet"])

    def test_a_later_value_does_not_cut_the_command(self):
        self.project(AT_DEPLOY, command=self.COMMAND)
        swarmplan("plan")
        self.assert_refuses("MORE has a word that begins with #", shell={"MORE": "--room #a-secret"})
        self.assertEqual(self.assert_deploys(shell={"MORE": "a#b 'c #d'"}).command[5:7], ["a#b", "c #d"])
        write("prod.env", "DB_PASSWORD='#a-secret'\n")
        self.assert_refuses("DB_PASSWORD has a word that begins with #")


main()
