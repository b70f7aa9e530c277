"""clashes_on_host.py SWARMPLAN: without a Swarm, swarmplan must refuse exactly those of these files that Docker Compose
cannot start on a real engine. Run it with in_lab --no-swarm."""
import os
import pathlib
import sys

import lab

PORT_80 = "ports: ['80:80']"
# The keys of two services, and whether both can start.
CASES = [
    (PORT_80, "ports: ['80:81']", False),
    (PORT_80, "ports: ['80:80/udp']", True),
    (PORT_80, "ports: ['${PORT:-80}:80']", False),
    (PORT_80, "ports: [{target: 80, published: '${PORT:-80}'}]", False),
    (PORT_80, "ports: [{target: 80, published: 80, protocol: TCP}]", False),
    (PORT_80, "ports: ['${PORT:-81}:80']", True),
    (PORT_80, "ports: ['79-80:79-80']", False),
    (PORT_80, "ports: ['127.0.0.1:80:80']", False),
    (PORT_80, PORT_80 + ", scale: 0", True),
    (PORT_80, PORT_80 + ", profiles: [debug]", True),
    ("ports: ['0.0.0.0:80:80']", "ports: ['127.0.0.1:80:80']", False),
    ("ports: ['127.0.0.2:80:80']", "ports: ['127.0.0.1:80:80']", True),
    ("ports: ['0.0.0.0:80:80', '[::]:80:80']", "", True),
    ("ports: ['80:80', '80:80']", "", True),
    ("ports: ['80:80', '0.0.0.0:80:80']", "", True),
    ("ports: ['80:80', '80:81']", "", False),
    ("ports: ['${PORT:-80}:80'], scale: 2", "", False),
    ("ports: ['81-82:80'], scale: 2", "", True),
    ("ports: ['81-82:80'], scale: 3", "", False),
    ("ports: ['80-81:80'], scale: 2", PORT_80, False),
    ("ports: ['80:80', '81:81']", "ports: ['80-81:80']", False),
    ("ports: ['80-82:80'], scale: 2", "ports: ['80-82:80'], scale: 2", False),
    ("ports: ['80-83:80'], scale: 2", "ports: ['80-83:80'], scale: 2", True),
    ("ports: ['80-81:80', '81-82:81'], scale: 2", "", False),
    ("ports: ['80'], scale: 2", "", True),
    ("scale: -1", "", False),
    ("deploy: {replicas: many}", "", False),
    ("scale: 2, deploy: {replicas: 3}", "", False),
    ("scale: 2, deploy: {replicas: 2}", "", True),
    ("container_name: web, scale: 2", "", False),
    ("container_name: web", "container_name: web", False),
    ("container_name: web", "container_name: web, profiles: [debug]", True),
]


def main():
    lab.install(sys.argv[1])
    lab.install_compose()
    os.chdir(lab.HOME)
    common = f"image: '{lab.Registry().push('web:1')}', restart: always"
    pathlib.Path("cluster.toml").write_text("name = 'shop'\nfra.a.services = 1\nstack.compose = 'compose.yml'\n")
    compose = "docker", "-H", "unix:///run/engines/a.sock", "compose", "-p", "shop"
    for web, api, starts in CASES:
        pathlib.Path("compose.yml").write_text(f"services:\n  web: {{{common}, {web}}}\n  api: {{{common}, {api}}}\n")
        code, output = lab.run("swarmplan", "plan")
        assert code == 0 if starts else code == 2 and "[invalid-compose]" in output, (web, api, output)
        code, output = lab.run(*compose, "up", "-d")
        assert (code == 0) == starts, (web, api, output)
        for container in lab.docker("ps", "-aq", on="a").split():
            lab.docker("rm", "-f", container, on="a")
        print("starts:" if starts else "refused:", web, "|", api, "|", output.splitlines()[-1], flush=True)


main()
