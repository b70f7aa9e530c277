"""variables.py SWARMPLAN: checks that a stack gets the values that the user's files and shell have now."""
import os

import typed_env_files
from deploy_runs import (AT_DEPLOY, LAYOUT, SWARMPLAN, edit, empty_swarm, main, planned_web, read, run, swarmplan,
                         without_client, write)
from with_values import WithValues, filled, filled_web

SHORT_WAIT = {"update_config": {"monitor": "1ms"}}


class Sources(WithValues):
    @without_client
    def test_the_shell_wins_over_the_option_which_wins_over_the_spec(self):
        self.project()
        write("more.env", "TAG=2.0\n")
        self.assertEqual(filled_web()["image"], "web:1.0")
        self.assertEqual(filled_web("--env-file", "more.env")["image"], "web:2.0")
        self.assertEqual(filled_web("--env-file", "more.env", shell={"TAG": "3.0"})["image"], "web:3.0")

    @without_client
    def test_a_variable_without_a_value_does_not_become_empty(self):
        self.project(env="TAG=1\n", command=["serve", "--requirepass", "${REDIS_PASSWORD}", "${A:?ask Anne}"],
                     build={"args": ["B=${UNUSED}"]})
        self.assert_lacks(r"needs the variables A \(ask Anne\) and REDIS_PASSWORD,", "--env-file", "prod.env")
        self.assert_lacks("A must be set: ask Anne", shell={"REDIS_PASSWORD": "", "A": ""})
        self.assertEqual(filled_web(shell={"REDIS_PASSWORD": "", "A": "a"})["command"][2:], ["", "a"])

    @without_client
    def test_no_default_replaces_the_value_of_an_absent_file(self):
        self.project(ports=["${BIND:-0.0.0.0}:80:80"])
        os.remove("prod.env")
        self.assert_lacks("prod.env does not exist, and it may set BIND, DB_PASSWORD and TAG")
        self.assertEqual(filled_web(shell={"BIND": "", "DB_PASSWORD": "x", "TAG": "2"})["image"], "web:2")

    @without_client
    def test_no_default_in_an_env_file_replaces_the_value_of_an_absent_one(self):
        self.project(env="TAG=1\nDB_PASSWORD=${PRIVATE:-dev}\n")
        edit("cluster.toml", '"prod.env"', '["private.env", "prod.env"]')
        self.assert_lacks("line 2 of prod.env gives DB_PASSWORD a value with a variable that is not set")
        self.assertEqual(filled_web(shell={"PRIVATE": "x"})["environment"], ["DB_PASSWORD=x"])

    @without_client
    def test_one_stack_does_not_need_the_variables_of_another(self):
        self.project('[stacks.other]\ncompose = "other.yml"\n')
        write("other.yml", "services: {job: {image: 'job:${JOB_TAG}', env_file: absent.env}}")
        self.assertEqual(filled_web("--stack", "shop")["image"], "web:1.0")
        self.assert_lacks("absent.env cannot be read", "--stack", "other")
        write("absent.env", "")
        self.assert_lacks("the stack other needs the variable JOB_TAG", "--stack", "other")

    @without_client
    def test_the_env_file_of_a_service(self):
        write("web.env", "API_TOKEN='third$secret'\nA=${NONE:-1}\nB=${A:-2}/${OWN:-3}/$TAG\n")
        self.project(env_file="web.env", environment={"OWN": "${TAG:-0}"})
        self.assertEqual(filled_web()["environment"], ["API_TOKEN=third$$secret", "A=1", "B=1/1.0/1.0", "OWN=1.0"])
        write("web.env", "A=1\nAPI_TOKEN=third$planted-secret\n")
        self.assert_lacks("line 2 of web.env gives API_TOKEN a value with a variable that is not set")

    @without_client
    def test_paths_begin_at_the_compose_file_from_any_folder(self):
        self.project(volumes=["${DATA}:/data"], secrets=["key"])
        write("app/compose.yml", read("compose.yml") + "secrets: {key: {file: key.txt}}\n")
        write("app/key.txt", "a")
        edit("cluster.toml", "compose.yml", "app/compose.yml")
        os.mkdir("elsewhere")
        os.chdir("elsewhere")
        stack = filled("../cluster.toml", shell={"DATA": "./rows"})
        self.assertEqual((stack["services"]["web"]["volumes"][0]["source"], stack["secrets"]["key"]["file"]),
                         ("../app/rows", "../app/key.txt"))

    @without_client
    def test_the_shell_decides_the_conversion_too(self):
        self.project(env="DATA=/srv/a\n", volumes=["${DATA}:/data"], ports=["${BIND:-0.0.0.0}:${PORT:-80}:80"],
                     deploy={"mode": "${MODE:-replicated}"}, command="run ${COMPOSE_PROJECT_NAME}")
        web = filled_web(shell={"DATA": "/srv/b", "MODE": "global", "PORT": "81"})
        self.assertEqual((web["volumes"][0]["source"], web["deploy"]["mode"], web["ports"][0]["published"]),
                         ("/srv/b", "global", 81))
        self.assertEqual(web["command"], "run shop")
        self.assertNotIn("published", str(filled_web(shell={"BIND": "127.0.0.1"}).get("ports")))

    @without_client
    def test_a_later_file_replaces_a_port_by_its_value(self):
        self.project(env="PORT=8080\n", ports=["${PORT}:80"])
        write("prod.yml", "services: {web: {ports: ['8080:80']}}")
        edit("cluster.toml", '"compose.yml"', '["compose.yml", "prod.yml"]')
        swarmplan("plan")
        self.assertEqual([port["published"] for port in planned_web()["ports"]], [8080])

    @without_client
    def test_placeholders_take_their_image_from_an_env_file(self):
        write("cluster.toml", LAYOUT + '[stack]\nenv_file = "prod.env"\n')
        write("prod.env", "APP_IMAGE=app:1\n")
        self.assertIn("app:1", [each["image"] for each in filled()["services"].values()])

    @without_client
    def test_an_unset_variable_shows_nothing(self):
        for names in ("VIRTUAL_HOST, S3_URL", "VIRTUAL_HOST=, 'S3_URL=${S3_URL:-}'"):
            self.project(env="FILES=./files\n")
            write("compose.yml", f"x-a: &a {{image: 'a:1', environment: [{names}], volumes: ['$FILES:/app/storage']}}\n"
                  "services:\n  web: {<<: *a, ports: ['80:80']}\n"
                  "  migrate: {<<: *a, command: migrate, restart: on-failure}\n")
            self.assertIn("node.labels.", swarmplan("report", "--diff", code=1))


class InSpec(WithValues):
    SERVICE = """[services.web]
        image = "web:${TAG}"
        env = { DB_PASSWORD = "${DB_PASSWORD}", PRICE = "5$$" }
        ports = ["${PORT:-80}:80"]
        volumes = ["${DATA:-/srv}:/data"]
        where = "node.hostname == ${NODE}"
        """

    @without_client
    def test_the_services_of_the_spec(self):
        write("prod.env", "TAG=1\nDATA=/srv/a\nPORT=81\nNODE=fra-a-worker-1\n")
        write("cluster.toml", f'{LAYOUT}[stack]\nenv_file = "prod.env"\n{AT_DEPLOY}{self.SERVICE}')
        swarmplan("plan", "--fail-on", "error")
        web = planned_web()
        self.assertEqual((web["image"], web["environment"], web["ports"][0]["published"], web["volumes"]),
                         ("web:${TAG?}", ["DB_PASSWORD=${DB_PASSWORD?}", "PRICE=5$$"], "${PORT:?}",
                          [{"type": "bind", "source": "/srv/a", "target": "/data"}]))
        self.assertIn("node.hostname == fra-a-worker-1", web["deploy"]["placement"]["constraints"])
        self.assert_lacks("needs the variable DB_PASSWORD")
        self.assertEqual(filled_web(shell={"DB_PASSWORD": "x"})["ports"][0]["published"], 81)
        edit("cluster.toml", AT_DEPLOY, "")
        self.assertIn(AT_DEPLOY.strip(), swarmplan("plan", code=2))

    @without_client
    def test_the_key_decides_only_what_a_dollar_in_the_spec_means(self):
        for key, own in ("plan", "OWN=$${TAG}"), ("deploy", "OWN=1.0"):
            self.project(f'variables = "{key}"\n[services.web]\nenv.OWN = "${{TAG}}"\n')
            web = filled_web()
            self.assertEqual((web["image"], set(web["environment"])), ("web:1.0", {own, "DB_PASSWORD=first-secret"}))

    @without_client
    def test_init_writes_both_keys(self):
        self.project()
        os.remove("cluster.toml")
        os.rename("prod.env", ".env")
        self.assertNotIn("--env-file", swarmplan("init"))
        self.assertEqual(filled_web()["image"], "web:1.0")

    @without_client
    def test_an_undecided_dollar_gives_no_stack(self):
        write("prod.env", "DB_PASSWORD=secret\n")
        for value in ("$DB_PASSWORD", "${DB_PASSWORD}"):
            write("cluster.toml", f'{LAYOUT}[stack]\nenv_file = "prod.env"\n[services.web]\nimage = "web:1"\n'
                  f'env.A = "{value}"\n')
            said = swarmplan("stack", "--values", code=1)
            self.assertIn("[variable-in-spec]", said)
            self.assertNotIn("services:", said)
            edit("cluster.toml", "[stack]\n", "[stack]\n" + AT_DEPLOY)
            self.assertEqual(filled_web()["environment"], ["A=secret"])


class EnvFiles(WithValues):
    def setUp(self):
        super().setUp()
        self.project(environment=["X=${V}"])

    @without_client
    def test_values(self):
        for text, value in typed_env_files.VALUES:
            with self.subTest(text):
                write("prod.env", text)
                self.assertEqual(filled_web()["environment"], ["X=" + value.replace("$", "$$")])
        self.assertFalse(os.path.exists("ran"))

    @without_client
    def test_unknown_variables(self):
        for text, line in typed_env_files.UNKNOWN:
            for options in ([], ["--env-file", "prod.env"]):
                with self.subTest(text):
                    write("prod.env", text)
                    self.assertIn("of prod.env uses a variable that is not set", swarmplan("plan", *options))
                    self.assert_lacks(f"line {line} of prod.env gives V .* single quotes. A database", *options)
        self.assertEqual(filled_web(shell={"A": "7"})["environment"], ["X=7"])

    @without_client
    def test_mistakes(self):
        for text, line in typed_env_files.MALFORMED:
            write("prod.env", text)
            self.assertIn(f"line {line} ", swarmplan("plan", code=2))
            self.assert_lacks(f"prod.env cannot be read: line {line} ")

    @without_client
    def test_encodings(self):
        write("prod.env", "V=1\r\n".encode("utf-8-sig"))
        self.assertEqual(filled_web()["environment"], ["X=1"])
        for content, command in typed_env_files.ENCODED:
            write("prod.env", content)
            self.assert_lacks(command)


class AsWritten(WithValues):
    def setUp(self):
        super().setUp()
        self.project(env="TAG=1.0\nM=/srv/a:/data\nPORT=80\nMODE=live\n", volumes=["${M}"], ports=["${PORT}:80"],
                     environment={"MODE": "${MODE}", "TAG": None}, deploy=SHORT_WAIT)
        write("compose.yml", 'version: "3.9"\n' + read("compose.yml"))  # A client before 23 needs it.
        write("cluster.toml", LAYOUT + '[stacks.shop]\nfiles = "compose.yml"\n')

    def test_docker_gets_the_values_of_the_env_files_and_the_shell(self):
        self.assert_refuses("M, MODE and PORT")
        web = self.assert_deploys("--env-file", "prod.env", shell={"MODE": "test"})
        self.assertEqual((web.image, web.ports, web.environment),
                         ("web:1.0", [(80, 80)], {"MODE": "test", "TAG": "1.0"}))

    def test_no_default_replaces_the_value_of_an_absent_file(self):
        write("cluster.toml", read("cluster.toml") + 'env_file = "absent.env"\n')
        self.assert_refuses("TAG is not set, and absent.env", shell={"M": "/srv/a:/data", "PORT": "80", "MODE": ""})

    def test_an_env_file_does_not_configure_the_client(self):
        write("prod.env", read("prod.env") + "DOCKER_CERT_PATH=elsewhere\n")
        self.assert_deploys("--env-file", "prod.env")
        edit("compose.yml", "${MODE}", "${DOCKER_CERT_PATH}")
        self.assert_refuses("DOCKER_CERT_PATH is not taken from an env file", "--env-file", "prod.env")

    def test_the_env_file_of_a_service_must_exist(self):
        edit("compose.yml", "    image:", "    env_file: web.env\n    image:")
        self.assert_refuses("env file web.env of the service web does not exist", "--env-file", "prod.env")


class ThroughDocker(WithValues):
    def test_the_service_gets_the_words_of_compose(self):
        self.project(env="DB_PASSWORD='#a-secret'\n",
                     command="run --channel #ops --password ${DB_PASSWORD} ${MORE:-} '${DB_PASSWORD}' --quiet")
        self.assertEqual(self.deployed_web().command,
                         ["run", "--channel", "#ops", "--password", "#a-secret", "#a-secret", "--quiet"])
        self.assertEqual(self.deployed_web({"MORE": "a#b #c 'd #e'"}).command[5:8], ["a#b", "#c", "d #e"])

    def test_a_value_does_not_cut_a_command_of_the_spec(self):
        write("cluster.toml", f'{LAYOUT}[stack]\n{AT_DEPLOY}[services.web]\nimage = "web:1"\ncommand = "run $A -q"\n')
        self.assertEqual(self.deployed_web({"A": "#a"}).command, ["run", "#a", "-q"])

    def test_a_deploy_leaves_an_empty_entry_empty(self):
        self.project(environment=["MODE=", "TAG=${NONE:-}"], deploy=SHORT_WAIT)
        self.assertEqual(self.assert_deploys(shell={"MODE": "a", "TAG": "2"}).environment, {"MODE": "", "TAG": ""})

    def test_a_bare_name_that_is_not_set_does_not_remove_a_running_value(self):
        self.project(env="", environment=["DB_PASSWORD", "PROXY"], deploy=SHORT_WAIT)
        write("stack.yml", read("compose.yml"))
        for options in ["--allow", "swarm"], ["-c", "stack.yml", "shop"]:
            with self.subTest(options), empty_swarm() as swarm:
                self.assert_deploys(*options, swarm=swarm, shell={"DB_PASSWORD": "first-secret"})
                self.assert_refuses("DB_PASSWORD is not set, so shop_web would lose", *options, swarm=swarm)
                web = self.assert_deploys(*options, swarm=swarm, shell={"DB_PASSWORD": ""})
                self.assertEqual(web.environment["DB_PASSWORD"], "")
        with empty_swarm() as swarm:
            self.assert_deploys(swarm=swarm, shell={"DB_PASSWORD": "first-secret"})
            self.project(env="", environment=["PROXY"], deploy=SHORT_WAIT)
            self.assertNotIn("DB_PASSWORD", self.assert_deploys("--allow", "swarm", swarm=swarm).environment)

    def test_numbers_booleans_and_braces(self):
        self.project(env="N=03\nYES=yes\nTEXT='{{ title }}$'\n", read_only="${YES}", deploy={"replicas": "${N}"},
                     environment=["A=${TEXT}", "B=${N}-{{.Task.Slot}}", "C=${YES}"])
        web = self.deployed_web()
        self.assertEqual(web.environment, {"A": '{{"{{"}} title }}$', "B": "03-{{.Task.Slot}}", "C": "yes"})
        self.assertEqual((web.spec["Mode"], web.spec["TaskTemplate"]["ContainerSpec"]["ReadOnly"]),
                         ({"Replicated": {"Replicas": 3}}, True))

    @without_client
    def test_an_empty_entry_that_the_shell_would_fill_is_named(self):
        self.project(environment=["MODE="])
        self.assertIn("env -u MODE", run([SWARMPLAN, "stack", "--values"], {"MODE": "a"}).stderr)
        self.assertNotIn("MODE", run([SWARMPLAN, "stack", "--values"]).stderr)


main()
