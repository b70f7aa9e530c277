"""Reads what `stack --values` prints, and gives stack files to Docker's client alone."""
import shutil

import yaml
from deploy_runs import SWARMPLAN, InProject, Service, empty_swarm, run


def filled(*options, shell=None):
    """Returns the stack as `deploy` would send it."""
    done = run([SWARMPLAN, "stack", "--values", *options], shell)
    assert done.returncode == 0, done.stderr
    return yaml.safe_load(done.stdout)


def filled_web(*options, shell=None):
    return filled(*options, shell=shell)["services"]["web"]


def plain_deploy(text, shell=None):
    """Returns the services of a mock after `docker stack deploy`, or the message with which Docker refuses."""
    with empty_swarm() as swarm:
        done = run([shutil.which("docker"), "stack", "deploy", "--resolve-image", "never", "-c", "-", "shop"],
                   {**swarm.environment, **(shell or {})}, input=text)
        return done.stderr if done.returncode else {name: Service.of(each["Spec"])
                                                    for name, each in swarm.services().items()}


class WithValues(InProject):
    def assert_lacks(self, words, *options, shell=None):
        """The command prints no stack, and no value in its message."""
        done = run([SWARMPLAN, "stack", "--values", *options], shell)
        self.assertEqual((done.returncode, done.stdout), (2, ""), done.stderr)
        self.assertRegex(" ".join(done.stderr.split()), words)
        self.assertNotIn("-secret", done.stderr)

    def deployed_web(self, shell=None):
        """Returns the service that Docker makes of `stack --values`."""
        done = run([SWARMPLAN, "stack", "--values"], shell)
        self.assertEqual(done.returncode, 0, done.stderr)
        services = plain_deploy(done.stdout)
        self.assertIsInstance(services, dict, services)
        return services["shop_web"]
