"""Draws Swarms with several stacks, and writes their nodes and services as Docker would show them."""
import re

PROXY_FLAGS = ["--providers.swarm=true", "--providers.swarm.exposedByDefault=false", "--providers.swarm.network=edge",
               "--entrypoints.web.address=:80"]
ENGINE = "28.5.1"
GIB = 2 ** 30


def draw_nodes(chance):
    """Returns the role and the zone of each host."""
    nodes = {}
    for zone in "abc":
        nodes[f"m{zone}"] = ("manager", zone)
        for number in range(chance.randint(1, 2)):
            nodes[f"w{zone}{number}"] = ("worker", zone)
    return nodes


def layout_of(nodes):
    zones = {}
    for host, (role, zone) in nodes.items():
        zones.setdefault(zone, {"nodes": []})["nodes"].append({"hostname": host, "role": role})
    size = {"cpus": 4, "memory": "4GiB", "availability": "active"}
    return {"cluster": {"name": "shop", "engine": ENGINE}, "defaults": {"managers": size, "workers": size},
            "fra": zones}


def draw_proxy(chance):
    scale = chance.choice([{"mode": "global"}, {"replicas": 1}])
    return {"image": "traefik:v3.6.1", "command": PROXY_FLAGS, "ports": [{"target": 80, "published": 80}],
            "networks": {"edge": None},
            "volumes": [{"type": "bind", "source": "/var/run/docker.sock", "target": "/var/run/docker.sock"}],
            "deploy": {**scale, "placement": {"constraints": ["node.role == manager"]}}}


def with_data(chance, service, key, folder):
    service["volumes"] = [{"type": "volume", "source": key, "target": folder}]
    if chance.random() < 0.6:
        service["deploy"] = {"placement": {"constraints": [f"node.hostname == w{chance.choice('abc')}0"]}}
    return service


def draw_web(chance, name, has_proxy):
    deploy = {"replicas": chance.choice([1, 2, 3, 3, 10])}
    web = {"image": f"example/{name}:1", "environment": {}, "deploy": deploy}
    if chance.random() < 0.25:
        deploy["placement"] = {"max_replicas_per_node": 1}
    if chance.random() < 0.25:
        deploy["resources"] = {"reservations": {"memory": str(chance.choice([1, 3]) * GIB)}}
    if has_proxy:
        web["networks"] = {"edge": None, "default": None}
        deploy["labels"] = {"traefik.enable": "true", f"traefik.http.routers.{name}.rule": f"Host(`{name}.example`)",
                            f"traefik.http.services.{name}.loadbalancer.server.port": "80"}
    else:
        web["ports"] = [{"target": 80, "published": chance.choice([443, 8000, 8001, 8002])}]
    return web


def draw_services(chance, name, has_proxy):
    services = {}
    if chance.random() < 0.8:
        services["web"] = draw_web(chance, name, has_proxy)
    if services and chance.random() < 0.25:
        services["web"]["environment"]["DB_HOST"] = "db"
        database = {"image": "postgres:16", "environment": {"POSTGRES_HOST_AUTH_METHOD": "trust"}}
        services["db"] = with_data(chance, database, "db", "/var/lib/postgresql/data")
    if services and chance.random() < 0.15:
        services["cache"] = {"image": "redis:7"}
    if not services or chance.random() < 0.2:
        services["graphs"] = with_data(chance, {"image": "grafana/grafana:11.1.0"}, "graphs", "/var/lib/grafana")
    if chance.random() < 0.3:
        services["agent"] = {"image": "prom/node-exporter:v1.8.0", "deploy": {"mode": "global"}}
    if chance.random() < 0.3:
        services["migrate"] = {"image": f"example/{name}:1", "deploy": {"restart_policy": {"condition": "none"}}}
    return services


def draw_stacks(chance):
    """Returns the content of each stack file. The first stack, shop, has the proxy and its network if there is one."""
    has_proxy = chance.random() < 0.6
    stacks = {}
    for name in ["shop", "blog", "wiki"][:chance.randint(1, 3)]:
        services = draw_services(chance, name, has_proxy)
        stacks[name] = {"version": "3.8", "services": services,
                        "volumes": {key: {} for key in services if key in ("db", "graphs")}}
        if has_proxy:
            stacks[name]["networks"] = {"edge": {"external": True}}
    if has_proxy:
        subnet = {"subnet": f"10.50.0.0/{chance.choice([24, 24, 28])}"}
        stacks["shop"]["networks"] = {"edge": {"name": "edge", "ipam": {"config": [subnet]}}}
        stacks["shop"]["services"]["proxy"] = draw_proxy(chance)
    return stacks


def table_of(nodes):
    rows = [("ID", "HOSTNAME", "STATUS", "AVAILABILITY", "MANAGER STATUS", "ENGINE VERSION")]
    for host, (role, _) in nodes.items():
        status = "Leader" if host == "ma" else "Reachable" if role == "manager" else ""
        rows.append((host.ljust(25, "x"), host, "Ready", "Active", status, ENGINE))
    return "".join("".join(cell.ljust(28) for cell in row).rstrip() + "\n" for row in rows)


def dumped_nodes(labelled):
    """`labelled` is what `swarmplan labels` prints as JSON."""
    objects = []
    for number, node in enumerate(labelled["nodes"], 1):
        role, address = node["labels"]["role"], f"10.99.0.{number}"
        objects.append({
            "ID": node["hostname"].ljust(25, "x"),
            "Spec": {"Labels": node["labels"], "Role": role, "Availability": "active"},
            "Description": {"Hostname": node["hostname"], "Engine": {"EngineVersion": ENGINE},
                            "Resources": {"NanoCPUs": 4 * 10 ** 9, "MemoryBytes": 4 * GIB}},
            "Status": {"State": "ready", "Addr": address}})
        if role == "manager":
            objects[-1]["ManagerStatus"] = {"Leader": node["hostname"] == "ma", "Reachability": "reachable",
                                            "Addr": address + ":2377"}
    return objects


def as_mapping(entries):
    if isinstance(entries, dict):
        return entries
    return {name: value or None for name, _, value in (entry.partition("=") for entry in entries)}


def in_bytes(size):
    number, unit = re.fullmatch(r"(\d+)([KMG]?).*", str(size).upper()).groups()
    return int(number) * 1024 ** ["", "K", "M", "G"].index(unit)


def dumped_task_template(stack, key, service):
    deploy = service.get("deploy", {})
    placement = deploy.get("placement", {})
    mounts = [{"Type": mount["type"], "Target": mount["target"],
               "Source": f"{stack}_{mount['source']}" if mount["type"] == "volume" else mount["source"]}
              for mount in service.get("volumes", [])]
    networks = [{"Target": name if name == "edge" else f"{stack}_{name}",
                 "Aliases": [*(options or {}).get("aliases", []), key]}
                for name, options in as_mapping(service.get("networks", ["default"])).items()]
    memory = deploy.get("resources", {}).get("reservations", {}).get("memory", 0)
    return {
        "ContainerSpec": {"Image": service["image"], "Args": service.get("command", []), "Mounts": mounts,
                          "Env": ["=".join(pair) for pair in as_mapping(service.get("environment", {})).items()]},
        "Placement": {"Constraints": placement.get("constraints", []),
                      "Preferences": [{"Spread": {"SpreadDescriptor": each["spread"]}}
                                      for each in placement.get("preferences", [])],
                      "MaxReplicas": placement.get("max_replicas_per_node", 0)},
        "Resources": {"Reservations": {"MemoryBytes": in_bytes(memory)}},
        "RestartPolicy": {"Condition": deploy.get("restart_policy", {}).get("condition", "any")},
        "Networks": networks}


def dumped_service(stack, key, service):
    deploy = service.get("deploy", {})
    mode = {"Global": {}} if deploy.get("mode") == "global" else {"Replicated": {"Replicas": deploy.get("replicas", 1)}}
    ports = [{"Protocol": "tcp", "TargetPort": port["target"], "PublishedPort": port["published"],
              "PublishMode": port.get("mode", "ingress")} for port in service.get("ports", [])]
    return {"ID": f"{stack}{key}", "Spec": {
        "Name": f"{stack}_{key}", "Mode": mode, "EndpointSpec": {"Mode": "vip", "Ports": ports},
        "Labels": {"com.docker.stack.namespace": stack, **as_mapping(deploy.get("labels", {}))},
        "UpdateConfig": {"Parallelism": 1, "Order": deploy.get("update_config", {}).get("order", "stop-first")},
        "TaskTemplate": dumped_task_template(stack, key, service)}}


def dumped_stacks(stacks):
    """Stands in for `docker stack deploy` and `docker inspect`. The result has services and networks, and no tasks."""
    objects = []
    for number, (stack, file) in enumerate(stacks.items(), 1):
        objects += [dumped_service(stack, key, service) for key, service in file["services"].items()]
        subnets = {f"{stack}_default": f"10.0.{number}.0/24"}
        if ipam := file.get("networks", {}).get("edge", {}).get("ipam"):
            subnets["edge"] = ipam["config"][0]["subnet"]
        objects += [{"Id": name, "Name": name, "Driver": "overlay", "Scope": "swarm",
                     "IPAM": {"Config": [{"Subnet": subnet}]}} for name, subnet in subnets.items()]
    return objects
