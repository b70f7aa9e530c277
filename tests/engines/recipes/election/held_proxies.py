"""held_proxies.py RECIPES GATE: prints a stack with the proxy of each recipe, and a service with a plain health check.

No task becomes healthy until the folder GATE has the file `open`.
"""
import pathlib
import sys

import yaml

PROXIES = {"postgres": "db", "mariadb": "db", "redis": "redis", "traefik": "traefik"}
WAIT_FOR_GATE = ["sh", "-c", 'until [ -e /gate/open ]; do sleep 1; done; exec "$$@"', "sh"]


def held_proxy(recipe, gate):
    lines = (recipe / "stack.yml").read_text().splitlines()
    without_certificates = "\n".join(line for line in lines if not line.endswith("# acme"))
    service = yaml.safe_load(without_certificates)["services"][PROXIES[recipe.name]]
    service["entrypoint"] = WAIT_FOR_GATE + service.get("entrypoint", ["traefik"])
    service["healthcheck"]["start_period"] = "20m"
    service["networks"] = ["default", "traefik-peers"]
    service["volumes"] = [f"{gate}:/gate", "/run/engines/{{.Node.Hostname}}.sock:/var/run/docker.sock"]
    return service


def main(recipes, gate):
    services = {name: held_proxy(pathlib.Path(recipes, name), gate) for name in PROXIES}
    services["plain"] = held_proxy(pathlib.Path(recipes, "postgres"), gate)
    services["plain"]["healthcheck"]["test"] = ["CMD", "pidof", "haproxy"]
    # The recipe takes over the mounts of a user's Traefik, which may hide Docker's resolver or outlive a task.
    services["traefik"]["volumes"] += ["/dev/null:/etc/resolv.conf:ro", f"{gate}:/dev/shm"]
    networks = {"traefik-peers": {"name": "traefik-peers", "internal": True}}
    yaml.safe_dump({"version": "3.8", "services": services, "networks": networks}, sys.stdout)


if __name__ == "__main__":
    main(*sys.argv[1:])
