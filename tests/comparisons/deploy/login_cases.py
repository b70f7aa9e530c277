"""login_cases.py SWARMPLAN: shows when a deploy asks for the client's registry login, and what it does with it."""
import json
import pathlib

from deploy_runs import main, read, write
from on_swarm import OnSwarm

HOST = "registry.example"


class Logins(OnSwarm):
    kind = "files"

    def setUp(self):
        super().setUp()
        self.shop(**{f"s{number}": {"image": f"{HOST}/s{number}:1"} for number in range(4)})

    def use_helper(self, script):
        """The helper adds a line to the file `asked` for each call."""
        write("asked", "")
        self.swarm.add_program("docker-credential-test", f"echo >>{pathlib.Path.cwd()}/asked\n{script}")
        write(self.swarm.environment["DOCKER_CONFIG"] + "/config.json", json.dumps({"credHelpers": {HOST: "test"}}))

    def test_an_expired_login_hides_no_public_image(self):
        self.swarm.log_in(HOST, "me", "old")
        self.swarm.registry.expired.add(("me", "old"))
        self.deploy(0, "--with-registry-auth", says="refuses your login")
        self.assertIsNone(self.swarm.stored_login("shop_s0"))
        self.is_unchanged()
        self.swarm.registry.push(f"{HOST}/s0:1")
        self.deploy(0, says="a new build")
        self.assertEqual(self.replaced, {"shop_s0"})

    def test_public_images_need_no_helper(self):
        self.use_helper("exit 1")
        self.deploy(0)
        self.assertEqual(read("asked"), "")

    def test_the_helper_is_asked_once_and_sees_no_variable_of_the_stack(self):
        self.swarm.registry.require_login(HOST, "operator", "right")
        self.use_helper("""printf '{"Username": "%s", "Secret": "right"}' "$ACCOUNT\"""")
        write("app.env", "ACCOUNT=application\n")
        self.refuses("refuses your login|run docker login", "--env-file", "app.env", "--with-registry-auth")
        write("asked", "")
        self.deploy(0, "--env-file", "app.env", "--with-registry-auth", ACCOUNT="operator")
        self.assertEqual((read("asked"), self.swarm.stored_login("shop_s3")), ("\n", ("operator", "right")))

    def test_no_advice_repeats_an_option(self):
        self.swarm.registry.require_login(HOST, "operator", "right")
        self.use_helper("echo 'the keyring is locked'; exit 1")
        output = self.refuses("run docker login", "--with-registry-auth").output
        self.assertNotRegex(output, "add --with-registry-auth|U\\+000A")
        self.swarm.log_in(HOST, "operator", "right")
        self.deploy(0, "--with-registry-auth")
        self.shop(s0={"image": f"{HOST}/s0:2"})
        self.deploy(0, "--with-registry-auth")
        self.swarm.registry.is_down = True
        self.shop(s0={"image": f"{HOST}/s0:1"})
        self.assertNotIn("add --resolve-image", self.deploy(1, "--resolve-image", "changed", says="confirm").output)

    def test_a_failed_pull_has_the_same_advice_in_the_words_of_any_engine(self):
        for number, error in enumerate(("No such image: web:1", "unauthorized: authentication required",
                                        "toomanyrequests: You have reached your pull rate limit")):
            self.swarm.new_tasks_become("rejected", image=f"web:{number}", error=error)
            self.shop(**{f"web{number}": {"image": f"web:{number}"}})
            self.assertNotIn("service logs", self.deploy(1, "--prune", says="add --with-registry-auth").output)


main()
