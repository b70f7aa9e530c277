"""projects.py SWARMPLAN: checks projects that use the whole Compose Specification. The expected values are those of
`docker compose config` 5.5; against_compose.py asks Compose itself about random projects."""
import json
import os
import yaml
from deploy_runs import (LAYOUT, SWARMPLAN, deploy, empty_swarm, main, plan_files, read, run, swarmplan, without_client,
                         write)
from with_values import WithValues, filled, filled_web, plain_deploy

DATABASE = """services:
  db:
    image: postgres:${VERSION}
    environment: {POSTGRES_PASSWORD: "${PASSWORD}"}
    volumes: ["rows:/var/lib/postgresql/data"]
volumes: {rows: {}}
"""


def spec(files="compose.yml", env=""):
    write(".env", env)
    write("cluster.toml", f"{LAYOUT}[stack]\ncompose = {json.dumps(files)}\nenv_file = '.env'\n")


def findings(*inputs):
    return json.loads(run([SWARMPLAN, "lint", *inputs, "--format", "json"]).stdout)["findings"]


def conditions(*inputs):
    return json.loads(run([SWARMPLAN, "report", *inputs, "--format", "json"]).stdout)["application"]["only_if"]


class References(WithValues):
    @without_client
    def test_an_included_project_has_its_own_folder_and_variables(self):
        write("compose.yml", "include: [api/compose.yml]\nservices: {web: {image: 'web:${TAG}'}}")
        write("api/compose.yml", "services: {api: {image: 'api:${TAG}-${OWN}', env_file: api.env,"
                                 " volumes: ['./static:/static:ro', 'cache:/cache:ro']}}\nvolumes: {cache: {}}")
        write("api/.env", "TAG=inner\nOWN=slim\n")
        write("api/api.env", "MODE=fast\n")
        spec(env="TAG=outer\n")
        stack = filled()
        api = stack["services"]["api"]
        self.assertEqual((api["image"], api["environment"]), ("api:outer-slim", ["MODE=fast"]))
        self.assertEqual([mount["source"] for mount in api["volumes"]], ["./api/static", "cache"])
        self.assertNotIn("name", stack["volumes"]["cache"] or {})

    @without_client
    def test_docker_alone_gets_no_name_that_has_two_values(self):
        write("compose.yml", "include: [a/compose.yml, b/compose.yml]")
        for name in "ab":
            write(f"{name}/compose.yml", f"services: {{{name}: {{image: 'app:${{TAG}}'}}}}")
            write(f"{name}/.env", f"TAG={name}-secret\n")
        spec()
        self.assertEqual([each["image"] for each in filled()["services"].values()], ["app:a-secret", "app:b-secret"])
        written = swarmplan("stack")
        self.assertIn("Docker alone refuses this stack", written)
        self.assertNotIn("-secret", written)

    @without_client
    def test_a_service_extends_a_chain_across_folders(self):
        write("compose.yml", "services: {web: {extends: {file: common/base.yml, service: app}, environment: {B: web},"
                             " labels: {c: web}, label_file: web.labels}}")
        write("common/base.yml", "services: {app: {extends: root, environment: {A: app, B: app}},"
                                 " root: {image: 'app:1', volumes: ['./conf:/conf:ro']}}")
        write("web.labels", "c=file\nd=file\n")
        spec()
        self.assertEqual(list(filled()["services"]), ["web"])
        web = filled_web()
        self.assertEqual((web["image"], web["environment"]), ("app:1", ["A=app", "B=web"]))
        self.assertEqual((web["labels"], web["volumes"][0]["source"]), ({"c": "web", "d": "file"}, "./common/conf"))

    @without_client
    def test_a_project_may_be_included_by_its_absolute_path_or_by_a_variable(self):
        write("api/compose.yml", "services: {web: {image: web, volumes: ['/a:/conf/:ro', './conf:/conf:ro']}}")
        write("compose.yml", "include: ['${FOLDER}/compose.yml']")
        spec(env=f"FOLDER={os.getcwd()}/api\n")
        self.assertEqual([mount["source"] for mount in filled_web()["volumes"]], [os.getcwd() + "/api/conf"])
        write(".env", "FOLDER=api\n")
        self.assertNotIn("not used", swarmplan("init", "-"))
        self.assertIn("DOCKER REFUSES", swarmplan("report", "-", input=read("compose.yml")))

    @without_client
    def test_a_wrong_reference_is_named_at_its_line(self):
        spec()
        for text, words in (("include: [gone.yml]", "compose.yml:1:.* gone.yml"),
                            ("include: [compose.yml]", "compose.yml:1:.* compose.yml"),
                            ("services: {a: {extends: b}, b: {extends: a}}", "compose.yml:1:.*extends"),
                            ("services: {a: {extends: gone}}", "compose.yml:1:.* gone")):
            write("compose.yml", text)
            self.assert_lacks(words)


class Merging(WithValues):
    @without_client
    def test_null_resets_a_command_and_later_subnets_replace_earlier_ones(self):
        network = "networks: {{default: {{ipam: {{config: [{{subnet: {}}}]}}}}}}\n"
        write("compose.yml", "services: {web: {image: web, command: dev, user: app}}\n" + network.format("10.5.0.0/24"))
        write("prod.yml", "services: {web: {command: null, user: null}}\n" + network.format("10.6.0.0/24"))
        write("notes.yml", "# Nothing differs here.\n")
        spec(["compose.yml", "prod.yml", "notes.yml"])
        self.assertEqual((filled_web().get("command"), filled_web()["user"]), (None, "app"))
        self.assertEqual(filled()["networks"]["default"]["ipam"]["config"], [{"subnet": "10.6.0.0/24"}])

    @without_client
    def test_a_port_on_both_families_is_one_port(self):
        write("compose.yml", "services: {web: {image: web, ports: ['0.0.0.0:80:80', '[::]:80:80']}}")
        spec()
        self.assertEqual([port["published"] for port in filled_web()["ports"]], [80])
        swarmplan("stack")

    @without_client
    def test_values_has_the_checks_of_stack(self):
        write("compose.yml", "services: {web: {image: web, ports: ['80:80']}, api: {image: api, ports: ['80:81']}}")
        spec()
        self.assertIn("port-clash", swarmplan("stack", code=2))
        self.assert_lacks("port-clash")

    @without_client
    def test_only_the_comments_of_an_env_file_may_have_another_encoding(self):
        write("compose.yml", "services: {web: {image: 'web:${TAG}'}}")
        spec(env=b"# f\xfcr alle\nTAG=1\n")
        self.assertEqual(filled_web()["image"], "web:1")
        self.assertEqual(filled_web("--env-file", ".env")["image"], "web:1")
        spec(env=b"TAG=1\nNAME=f\xfcr\n")
        self.assert_lacks("UTF-8")
        spec(env="TAG=1\n\ufeffTAG=2\n")
        self.assert_lacks("line 2 has a byte order mark")

    @without_client
    def test_a_warning_names_what_the_service_runs_without(self):
        write("compose.yml", "services: {web: {image: web, ports: ['80:80'], expose: ['80'], tmpfs: ['/run:uid=5'],"
                             " pre_start: [{command: migrate}]}}")
        spec()
        self.assertEqual([each["rule"] for each in findings()].count("need-not-kept"), 2)
        self.assertIn("uid=5 on the tmpfs /run", json.dumps(conditions()))


class InlineObjects(WithValues):
    def setUp(self):
        super().setUp()
        write("compose.yml", yaml.safe_dump({
            "services": {"web": {"image": "web", "secrets": ["key"], "configs": ["site"],
                                 "deploy": {"update_config": {"monitor": "1ms"}}}},
            "secrets": {"key": {"environment": "KEY"}},
            "configs": {"site": {"content": "token ${TOKEN} costs $$1\n"}}}))
        spec(env="KEY=first-secret\nTOKEN=other-secret\n")

    @without_client
    def test_no_written_file_has_a_value_or_its_digest(self):
        swarmplan("plan")
        first = plan_files()
        self.assertNotIn("-secret", "".join(first.values()).replace("docker-secret", ""))
        self.assertNotIn("docker secret create", first["NEXT.md"])
        write(".env", "KEY=second-secret\nTOKEN=third-secret\n")
        swarmplan("plan")
        self.assertEqual(plan_files(), first)

    def test_the_deploy_creates_them_and_follows_a_new_value(self):
        with empty_swarm() as swarm:
            done = deploy(swarm=swarm)
            self.assertEqual(done.code, 0, done.output)
            self.assertNotIn("-secret", done.output)
            contents = {swarm.data(kind, name) for _, kind, name in done.writes if kind in ("secret", "config")}
            self.assertEqual(contents, {b"first-secret", b"token other-secret costs $1\n"})
            self.assertEqual(deploy(swarm=swarm).writes, [])
            self.assertIn("secret", deploy("--check", swarm=swarm, shell={"KEY": "second-secret"}).output)

    def test_a_variable_without_a_value_stops_the_deploy(self):
        write(".env", "TOKEN=x\n")
        self.assert_refuses("Give the variable KEY a value")
        write(".env", "KEY=x\n")
        self.assert_refuses("needs the variable TOKEN")

    def test_an_external_secret_is_left_alone(self):
        write("cluster.toml", read("cluster.toml") + "[secrets.key]\nexternal = true\n")
        self.assert_refuses("docker secret create key FILE")

    @without_client
    def test_a_label_of_an_object_keeps_its_variable(self):
        labels = {f"example.{word}": "${KEY}" for word in ("environment", "file", "driver")}
        write("compose.yml", yaml.safe_dump({"services": {"web": {"image": "web"}},
                                             "networks": {"default": {"labels": labels}}}))
        self.assertNotIn("-secret", swarmplan("stack"))

    @without_client
    def test_docker_alone_is_told_what_to_create(self):
        self.assertEqual(filled()["secrets"], {"key": {"external": True}})
        self.assertIn('printf %s "$KEY" | docker secret create key -', swarmplan("stack", "--values"))


class OnlyForCompose(WithValues):
    def setUp(self):
        super().setUp()
        write("compose.yml", "include: [store/compose.yml]\nservices:\n  web:\n    build: .\n    ports: ['80:80']\n"
                             "    depends_on: {db: {condition: service_healthy}}\n    container_name: shop\n")
        write("store/compose.yml", DATABASE)
        write("store/.env", "VERSION=16\nPASSWORD=first-secret\n")

    @without_client
    def test_the_report_judges_the_converted_stack_and_says_so(self):
        report = swarmplan("report", "compose.yml")
        self.assertRegex(report, r"^\S+ compose.yml DOCKER REFUSES THE FILE AS WRITTEN.* restarts db without its data")
        self.assertIn("1. Run `swarmplan init -f compose.yml`", report)
        self.assertLessEqual({"conversion", "image-missing"}, {each["kind"] for each in conditions("compose.yml")})

    @without_client
    def test_simulate_and_diagram_say_so_too(self):
        write("layout.toml", LAYOUT)
        simulated = run([SWARMPLAN, "simulate", "layout.toml", "compose.yml", "--fail", "fra.a"]).stdout
        self.assertTrue(simulated.splitlines()[2].startswith("DOCKER REFUSES THE FILE AS WRITTEN"), simulated)
        self.assertIn("As converted by swarmplan init", swarmplan("diagram", "compose.yml", "--format", "mermaid"))

    @without_client
    def test_lint_has_errors_whose_fix_is_the_conversion(self):
        found = [each for each in findings("compose.yml") if each["rule"].startswith("stack-")]
        self.assertEqual([each["severity"] for each in found].count("error"), 2)
        for each in found:
            self.assertIn("swarmplan init", each["help"])

    @without_client
    def test_no_finding_says_that_a_service_lacks_what_another_file_gives_it(self):
        write("compose.yml", "include: [store/compose.yml]\nservices:\n"
                             "  web:\n    extends: {file: base.yml, service: app}\n    volumes: ['rows:/rows:ro']\n"
                             "  job:\n    extends: {file: base.yml, service: built}\n")
        write("base.yml", "services: {app: {image: 'app:1'}, built: {build: .}}")
        self.assertEqual({each["rule"] for each in findings("compose.yml") if each["severity"] == "error"},
                         {"stack-key-refused"})
        report = swarmplan("report", "compose.yml", "--details")
        self.assertIn("services.job: it is built", report)
        self.assertNotRegex(report, "object-undefined|services.web has no image")

    def test_init_and_its_printed_step_give_a_stack_that_docker_accepts(self):
        said = swarmplan("init")
        self.assertNotIn("not used", said)
        self.assertIn("give web an image", said)
        self.assertIn("db-data", read("cluster.toml"))
        self.assert_lacks("it is built, and has no image")
        write("compose.yml", read("compose.yml") + "    image: registry.example/web:1\n")
        services = plain_deploy(run([SWARMPLAN, "stack", "--values"]).stdout)
        self.assertEqual(services["shop_db"].image, "postgres:16")

    def test_deploy_takes_files_with_commas_between_them(self):
        write("a.yml", "services: {web: {image: 'web:1'}}")
        write("b.yml", "services: {web: {image: 'web:2'}}")
        self.assertEqual(self.assert_deploys("-c", "a.yml,b.yml", "shop").image, "web:2")


if __name__ == "__main__":
    main()
