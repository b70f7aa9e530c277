"""The operator's files: a spec, the converted stacks schema, shop and data, and blog, which is deployed as
written."""
import dataclasses
import pathlib
import re
import yaml

import lab
from lab import REGISTRY

FOLDERS = {"postgres": "/var/lib/postgresql/data", "mongo": "/data/db", "files": "/srv/uploads"}
# The uploads start without a pin, so that a deploy has to ask for one before it replaces their task.
UPLOADS = re.compile(r"^.*:/srv/uploads$", re.MULTILINE)
ALLOWED_UPLOADS = r"    # swarmplan: allow volume-left-behind because the pin comes later\n\g<0>"
RUNS = lab.HOME / "runs"  # All nodes see this folder.


@dataclasses.dataclass
class Service:
    stack: str
    key: str
    image: str  # without the registry; ${TAG} comes from the env file
    replicas: int = 1
    mode: str = "first"  # the value of a variable, which an edit changes
    volume: str = ""  # its key
    volume_name: str = ""
    constraint: str = ""  # in its own file
    where: str = ""  # in the spec
    mark: str = ""  # that its data must have
    delay: str = "0s"  # between the tasks of an update

    @property
    def name(self):
        return f"{self.stack}_{self.key}"

    @property
    def folder(self):
        return FOLDERS[self.image.partition(":")[0]]

    def written(self):
        deploy = {"replicas": self.replicas, "restart_policy": {"delay": "1s"},
                  "update_config": {"monitor": "3s", "delay": self.delay, "failure_action": "rollback"},
                  "rollback_config": {"monitor": "1s", "delay": "0s"}}
        if self.constraint:
            deploy["placement"] = {"constraints": [self.constraint]}
        service = {"image": f"{REGISTRY}/{self.image}", "environment": {"MODE": self.mode}, "deploy": deploy,
                   "stop_grace_period": "1s"}
        return {**service, "volumes": [f"{self.volume}:{self.folder}"]} if self.volume else service


def job(command, **keys):
    """Client 20.10 deploys no job. With several managers, the conversion makes it a service that runs once."""
    has_jobs = len(lab.MANAGERS) > 1 or not lab.has_old_client()
    once = {"mode": "replicated-job"} if has_jobs else {"labels": {"swarmplan.once": "true"}}
    return {"image": f"{REGISTRY}/web:1", "command": command,
            "deploy": {"restart_policy": {"condition": "none"}, **once}, **keys}


class Project:
    def __init__(self):
        self.tag, self.labelled = "1", "a"
        self.web = Service("shop", "web", "web:${TAG}", replicas=2)
        self.db = Service("shop", "db", "postgres:17", volume="rows", constraint="node.labels.db == true")
        self.app = Service("blog", "app", "app:latest")
        self.store = Service("blog", "store", "mongo:8", volume="posts", constraint="node.hostname == b")
        self.uploads = Service("blog", "uploads", "files:latest", volume="uploads")
        self.cache = Service("data", "cache", "app:latest")
        self.services = [self.web, self.db, self.app, self.store, self.uploads, self.cache]
        self.jobs = {}  # of the stack data, as they are written
        self.schema = "first"  # Each run of the migration adds this to the log in RUNS.
        self.swarm_id = lab.swarm_id()
        RUNS.mkdir()
        (RUNS / "log").touch()

    @staticmethod
    def migrations():
        return (RUNS / "log").read_text().split()

    def image_of(self, service):
        return f"{REGISTRY}/{service.image}".replace("${TAG}", self.tag)

    def named(self, name):
        return next(service for service in self.services if service.name == name)

    def write(self):
        for stack in "shop", "data", "blog":
            own = [service for service in self.services if service.stack == stack]
            volumes = {each.volume: {"name": each.volume_name} if each.volume_name else {}
                       for each in own if each.volume}
            services = {each.key: each.written() for each in own} | (self.jobs if stack == "data" else {})
            content = {"version": "3.8", "services": services, "volumes": volumes}
            pathlib.Path(f"{stack}.yml").write_text(UPLOADS.sub(ALLOWED_UPLOADS, yaml.safe_dump(content)))
        migration = job(["sh", "-c", f"echo {self.schema} >>/runs/log; sleep 2"], volumes=[f"{RUNS}:/runs"])
        pathlib.Path("schema.yml").write_text(yaml.safe_dump({"services": {"migrate": migration}}))
        pathlib.Path("prod.env").write_text(f"TAG={self.tag}\n")
        lines = ["[cluster]", f'swarm_id = "{self.swarm_id}"', "[cluster.labels]", f'"db=true" = ["{self.labelled}"]',
                 "[stack]", 'env_file = "prod.env"', f'shared = "{RUNS}"',
                 "[stacks]", 'schema.compose = "schema.yml"', 'data.compose = "data.yml"', 'shop.compose = "shop.yml"',
                 'blog.files = "blog.yml"']
        for service in self.services:
            if service.where:
                lines += [f"[stacks.{service.stack}.services.{service.key}]", f'where = "{service.where}"']
        pathlib.Path("cluster.toml").write_text("\n".join([*lines, lab.layout()]))
