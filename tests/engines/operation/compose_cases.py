"""compose_cases.py SWARMPLAN [UNITTEST-OPTION...]: deploys Compose files whose settings Swarm runs differently from
Compose. Run it with in_lab."""
import lab
from stack_case import StackCase, main, service

SERVE = "busybox httpd -f -p {} -h /"


def server(address="8080", before="", deploy=None, **keys):
    """The lab has no virtual addresses."""
    return service(command=["sh", "-c", before + SERVE.format(address)], restart="always",
                   deploy={"endpoint_mode": "dnsrr", **(deploy or {})}, **keys)


def fetch(host):
    return f"busybox wget -qO- http://{host}:8080/version"


def check(host, **keys):
    return {"test": fetch(host), "interval": "1s", "timeout": "2s", "retries": 2, **keys}


class LikeCompose(StackCase):
    source = "compose"

    def setUp(self):
        super().setUp()
        self.write(web=service())
        self.label_nodes()

    def test_check_by_own_name(self):
        self.write(one=server(healthcheck=check("one")), web=server(healthcheck=check("web"), deploy={"replicas": 2}),
                   each=server(healthcheck=check("each"), deploy={"mode": "global"}))
        self.deploy(0, "--timeout", "60")
        for key, count in ("web", 2), ("each", 3):
            self.assertEqual(len({lab.inside(task, "busybox hostname") for task in self.tasks(key)}), count)
        self.assertRegex(lab.inside(self.tasks("one")[0], fetch("web")), "^build-")

    def test_unconverted_check_by_own_name(self):
        self.source = "files"
        self.write(web=server(healthcheck=check("web")))
        self.deploy(1, "--timeout", "25", says="resolves only once its check has passed")

    def test_listener_on_host_name(self):
        def answer(address):
            self.write(web=server(address, "busybox --install -s /bin; ",
                                  ports=[{"target": 8080, "published": 8080, "mode": "host"}]))
            self.deploy(0)
            node = lab.docker("node", "inspect", "--format", "{{.Status.Addr}}", self.tasks()[0][0])
            return lab.run("sh", "-c", fetch(node))[1], lab.run("swarmplan", "lint")[1]

        page, findings = answer("$$(hostname -i):8080")
        self.assertIn("refused", page)
        self.assertIn("listens-on-host-name", findings)
        page, findings = answer("0.0.0.0:8080")
        self.assertRegex(page, "^build-")
        self.assertNotIn("listens-on-host-name", findings)

    def test_helper_after_its_dependency(self):
        """The helper has one attempt. The application fails more than ten times before its database is up."""
        needs = {"depends_on": {"db": {"condition": "service_healthy"}}}
        self.write(db=server(before="sleep 40; ", healthcheck=check("127.0.0.1", start_period="90s")),
                   web=server(before=fetch("db") + " && ", deploy={"restart_policy": {"delay": "1s"}}, **needs),
                   seed=service(command=["sh", "-c", fetch("db")], restart="no", **needs))
        self.deploy(0, says="seed: it has finished")
        self.assertEqual(len(lab.task_ids(f"{self.stack}_seed")), 1)

    def test_dependency_that_needs_its_dependent(self):
        self.write(gate=server(before=fetch("web") + " && ", deploy={"restart_policy": {"delay": "1s"}}),
                   web={**server(depends_on=["gate"]), "restart": "on-failure"})
        self.deploy(0)

    def test_secret_of_a_variable(self):
        self.write({"secrets": {"key": {"environment": "KEY"}}}, web=service(secrets=["key"]))
        self.deploy(1, says="Give the variable KEY a value")
        self.deploy(0, shell={"KEY": "two words"})
        self.assertEqual(lab.inside(self.tasks()[0], "cat /run/secrets/key; echo ."), "two words.")


if __name__ == "__main__":
    main()
