"""Generates seeded random inputs that cover all that the evaluator knows: specs with a compose file, and dumps."""
import json
import random

# The keys are the names of the volumes in the compose file. The server of `on_node` is a node of every layout.
VOLUMES = {
    "local": {},
    "on_node": {"driver_opts": {"type": "nfs", "o": "addr=files,rw", "device": ":/export"}},
    "outside": {"driver_opts": {"type": "nfs", "o": "addr=nas.example,rw", "device": ":/export"}},
    "block": {"driver": "rexray/ebs"},
    "strange": {"driver": "example/strange"},
}
MOUNTS = [*(f"{name}:/data" for name in VOLUMES), "/srv/app:/data", "/mnt/pool/app:/data", "/srv/app:/data:ro"]


def toml_value(value):
    if isinstance(value, dict):
        return "{ " + ", ".join(f"{key} = {toml_value(each)}" for key, each in value.items()) + " }"
    return f"[{', '.join(map(toml_value, value))}]" if isinstance(value, list) else json.dumps(value)


def toml_text(tables):
    """The table with the empty name is the top level, and must come first."""
    return "".join(f"[{name}]\n" * bool(name) + "".join(f"{key} = {toml_value(each)}\n" for key, each in keys.items())
                   for name, keys in tables.items())


def pool(chance, most):
    least = chance.randint(0, 2)
    return {"min": least, "max": least + 2} if chance.random() < 0.2 else chance.randint(1, most)


def add_zones(chance, tables, regions, host):
    """Returns the zones. `host` is the role of the nodes that run the services."""
    zones = [f"{region}.z{number}" for region in regions for number in range(chance.randint(1, 2))]
    for zone in zones:
        tables[zone] = {f"{host}s": pool(chance, 3), "labels": {"disk": chance.choice(["ssd", "hdd"])}}
        if chance.random() < 0.5:
            tables[zone]["loadbalancer"] = pool(chance, 2)
    for zone in chance.choices(zones, k=chance.choice([1, 3, 3, 4, 5, 7]) if host == "worker" else 0):
        tables[zone]["managers"] = tables[zone].get("managers", 0) + 1
    tables[chance.choice(zones)]["nodes"] = [{"hostname": "files", "role": host}]
    if chance.random() < 0.2:
        tables[chance.choice(regions)] = {"endpoint": "balancer.example"}
    return zones


def add_links(chance, tables, regions, zones):
    """Links the regions as a tree, sometimes with one more link. Some links end at a zone."""
    def end(region):
        inside = [zone for zone in zones if zone.startswith(f"{region}.")]
        return chance.choice(inside) if chance.random() < 0.25 else region
    pairs = {(chance.choice(regions[max(0, i - 2):i]), regions[i]) for i in range(1, len(regions))}
    if chance.random() < 0.3:
        pairs.add((regions[0], regions[-1]))
    tables[""]["links"] = [{"between": [end(a), end(b)], "rtt_ms": 10} for a, b in sorted(pairs)]


def add_tunnels(chance, tables, regions, zones):
    """The first node of a region that has a public address is its relay."""
    tables["network"] = {"wireguard_port": 51820}
    for number, region in enumerate(regions):
        zone = chance.choice([zone for zone in zones if zone.startswith(f"{region}.")])
        tables[zone].setdefault("nodes", []).append({"hostname": f"relay-{region}", "role": "worker",
                                                     "address": f"10.99.0.{number + 1}",
                                                     "public": f"198.51.100.{number + 1}"})


def random_service(chance, name, zones):
    """Returns what the compose file says of a service, and what the spec says."""
    written, deploy, placed = {"image": f"registry.example/{name}:1"}, {}, {}
    if chance.random() < 0.55:
        written["volumes"] = [chance.choice(MOUNTS)]
    if chance.random() < 0.4:
        deploy["resources"] = {"reservations": {"memory": chance.choice(["1G", "2G", "3G"])}}
    if chance.random() < 0.35:
        deploy["restart_policy"] = chance.choice([{"max_attempts": 1}, {"max_attempts": 2, "delay": "30s"},
                                                  {"condition": "none"}])
    placed.update(chance.choice([{"global": True}, {"per_zone": 1}, *({"replicas": n} for n in (1, 1, 1, 2, 3, 5))]))
    if "replicas" in placed and chance.random() < 0.3:
        placed["max_per_node"] = chance.randint(1, 2)
    if "replicas" in placed and chance.random() < 0.4:
        placed["spread"] = chance.choice([[], ["region"], ["region", "zone"], ["disk"]])
    if "per_zone" not in placed and chance.random() < 0.3:
        placed["where"] = chance.choice(["node.labels.disk == ssd", "node.hostname == files",
                                         f"node.labels.zone == {chance.choice(zones)}"])
    if chance.random() < 0.1:
        placed["data"] = chance.choice(["node", "zone", "region", "all", "disposable"])
    return {**written, "deploy": deploy}, placed


def add_dependencies(chance, services):
    """The dependencies may form cycles. Some services publish a port, some are optional, and there may be a tool."""
    for name, service in services.items():
        others = [other for other in services if other != name]
        labels = service["deploy"]["labels"] = {}
        if used := chance.sample(others, k=min(len(others), chance.choice([0, 1, 1, 2]))):
            labels["swarmplan.uses"] = ",".join(used)
        if chance.random() < 0.15:
            labels["swarmplan.optional"] = "true"
        if chance.random() < 0.25:
            service["ports"] = [f"{8000 + int(name[1:])}:80"]
    if chance.random() < 0.3:
        services["grafana"] = {"image": "grafana/grafana:11.5.0", "volumes": ["local:/var/lib/grafana"]}


def add_quorums(chance, tables, services, places):
    for name in chance.sample(services, k=chance.randint(0, 2)):
        tables[f"quorums.q-{name}"] = {"services": [name]}
        if chance.random() < 0.3:
            tables[f"quorums.q-{name}"]["members"] = chance.choices(places, k=chance.randint(1, 2))
        if chance.random() < 0.2:
            tables[f"quorums.q-{name}"]["needs"] = 1
    if chance.random() < 0.4:
        tables["quorums.outside"] = {"members": chance.choices(places, k=chance.choice([3, 5]))}


def add_stores(chance, tables, regions, zones):
    def some():
        return chance.choice([["far-away"], *(chance.sample(regions, k=min(n, len(regions))) for n in (1, 1, 2, 3))])
    if chance.random() < 0.4:
        tables["database"] = {"engine": chance.choice(["postgresql", "cockroachdb"]), "regions": some()}
    if chance.random() < 0.3:
        tables["storage"] = {"driver": "s3", "regions": some()}
    own = random.Random(toml_text(tables))
    if own.random() < 0.4:
        places = own.sample([*regions, *zones, "far-away"], k=own.randint(1, 3))
        tables["database"] = {"engine": "postgresql", "regions": places,
                              "failover": own.choice(["automatic", "automatic", "manual"])}
        if tables["database"]["failover"] == "manual" and own.random() < 0.3:
            del tables["database"]["regions"]


def random_spec(chance, path):
    """Writes the spec, and its compose file beside it."""
    regions = list("abcde"[:chance.randint(1, 5)])
    host = "service" if chance.random() < 0.12 else "worker"
    compose = path.with_suffix(".yml")
    tables = {"": {}, "cluster": {"engine": "28.5"}, "stack": {"compose": compose.name, "shared": ["/mnt/pool"]},
              f"defaults.{host}s": {"memory": "4GiB"}}
    zones = add_zones(chance, tables, regions, host)
    if len(regions) > 1 and chance.random() < 0.7:
        add_links(chance, tables, regions, zones)
        if host == "worker" and chance.random() < 0.4:
            add_tunnels(chance, tables, regions, zones)
    tables["domains.power"] = {"feed": chance.sample(zones, k=min(2, len(zones))), "shelf": ["files"]}
    services = {}
    for name in [f"s{number}" for number in range(chance.randint(2, 6))]:
        services[name], placed = random_service(chance, name, zones)
        if host == "worker":
            tables[f"services.{name}"] = placed
    add_quorums(chance, tables, list(services), [*regions, *zones, "files"])
    add_stores(chance, tables, regions, zones)
    add_dependencies(random.Random(toml_text(tables)), services)
    compose.write_text(json.dumps({"services": services, "volumes": VOLUMES}), encoding="utf-8")
    path.write_text(toml_text(tables), encoding="utf-8")
    return path


def dumped_nodes(nodes):
    """Returns the nodes as in a dump. Each item of `nodes` is (host name, zone or None, is a manager, is up)."""
    objects = []
    for number, (host, zone, manager, up) in enumerate(nodes):
        objects.append({"ID": f"n{number}", "Status": {"State": "ready" if up else "down"},
                        "Spec": {"Role": "manager" if manager else "worker", "Availability": "active",
                                 "Labels": {"zone": zone} if zone else {}},
                        "Description": {"Hostname": host, "Engine": {"EngineVersion": "28.5.1"}}})
        if manager:
            objects[-1]["ManagerStatus"] = {"Leader": number == 0, "Addr": f"10.0.0.{number + 1}:2377",
                                            "Reachability": "reachable" if up else "unreachable"}
    return objects


def eight_nodes(folder):
    """Writes the nodes for stack.yml: three zones, each with a manager."""
    nodes = [(f"host-{i}", "abc"[i % 3], i < 3, True) for i in range(8)]
    (folder / "eight.json").write_text(json.dumps(dumped_nodes(nodes)), encoding="utf-8")
    return folder / "eight.json"


def random_dump(chance, path):
    """Writes a running Swarm in which some nodes have no zone label and some are down."""
    managers = chance.choice([3, 5, 7])
    nodes = [(f"host-{i}", "abc"[i % 3] if i < 2 or chance.random() < 0.7 else None, i < managers,
              i == 0 or chance.random() < 0.9) for i in range(managers + chance.randint(2, 6))]
    objects = dumped_nodes(nodes)
    for number in range(chance.randint(2, 5)):
        container = {"Image": f"registry.example/s{number}:1"}
        if driver := chance.choice([None, None, "local", "rexray/ebs"]):
            container["Mounts"] = [{"Type": "volume", "Source": f"data{number}", "Target": "/data",
                                    "VolumeOptions": {"DriverConfig": {"Name": driver}}}]
        hosts = chance.choices(range(len(nodes)), k=chance.randint(1, 3))
        objects.append({"ID": f"s{number}", "Spec": {"Name": f"s{number}", "TaskTemplate": {"ContainerSpec": container},
                                                     "Mode": {"Replicated": {"Replicas": len(hosts)}}}})
        objects += [{"ID": f"t{number}-{slot}", "ServiceID": f"s{number}", "Slot": slot + 1, "NodeID": f"n{host}",
                     "DesiredState": "running", "Status": {"State": "running"}} for slot, host in enumerate(hosts)]
    path.write_text(json.dumps(objects), encoding="utf-8")
    return path
