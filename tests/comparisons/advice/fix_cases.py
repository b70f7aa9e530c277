"""Provides small inputs for the tests of `report --fix`."""
import contextlib
import pathlib
import tempfile
import textwrap
import unittest

import yaml

SHARED = ["--shared", "/mnt/shared"]
ZONES = "[fra]\n" + "".join(f"{zone} = {{ managers = 1, workers = 1 }}\n" for zone in "abc")
SPEC = ZONES + "[stack]\ncompose = ['stack.yml']\n"
SHOP = """\
    services:
      web:
        image: shop/web:1
        ports: ["80:80"]
        environment: [DB_HOST=db]
        volumes: ["files:/app/uploads"]
      db:
        image: postgres:16
        environment: {POSTGRES_PASSWORD: "${PASSWORD:-x}"}
        volumes: ["db:/var/lib/postgresql/data"]
    volumes:
      db:
      files:
    """


def write(name, text):
    pathlib.Path(name).parent.mkdir(parents=True, exist_ok=True)
    pathlib.Path(name).write_text(textwrap.dedent(text), encoding="utf-8")


def read(name):
    return pathlib.Path(name).read_text(encoding="utf-8")


def stack(name="stack.yml"):
    return yaml.safe_load(read(name))


def store(image, target, **keys):
    services = {"web": {"image": "shop/web:1", "ports": ["80:80"], "deploy": {"replicas": 2}},
                "db": {"image": image, "volumes": [f"db:{target}"], **keys}}
    write("stack.yml", yaml.safe_dump({"services": services, "volumes": {"db": None}}))


class InOwnFolder(unittest.TestCase):
    def setUp(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))
