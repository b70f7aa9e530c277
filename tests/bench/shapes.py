"""Generates benchmark inputs of many shapes. Each function of SHAPES takes a factor, which is 1 for a usual size, and
returns the files."""
import json
import random
from collections.abc import Callable, Sequence
from typing import Any

# The keys are file names, and the layout comes first. places.csv is for --places, and stack-N.yml is for --stack.
Files = dict[str, str]
Service = dict[str, Any]
DATA = "/var/lib/postgresql/data"


def service(image: str, replicas: int = 1, where: Sequence[str] = (), **keys: Any) -> Service:
    deploy = {"replicas": replicas, "placement": {"constraints": list(where)}, **keys.pop("deploy", {})}
    return {"image": image, "deploy": deploy, **keys}


def stack_file(services: dict[str, Service]) -> str:
    """Returns a stack file in which each key of a service is a line of JSON, which is valid YAML."""
    lines = ['version: "3.8"', "services:"]
    for name, keys in services.items():
        lines += [f"  {name}:", *(f"    {key}: {json.dumps(value)}" for key, value in keys.items())]
    volumes = [f"  {name}:" for name, keys in services.items() if "volumes" in keys]
    return "\n".join(lines + ["volumes:"] * bool(volumes) + volumes) + "\n"


def applications(count: int, pin: str = "node.labels.db{} == true", reserve: bool = False) -> str:
    """Returns a stack file in which a tenth of the services are databases. The others use one of them, and up to three
    other services."""
    chance = random.Random(1)

    def resources() -> Service:
        size = {"cpus": str(chance.choice([0.1, 0.25, 0.5])), "memory": f"{chance.choice([128, 256, 512, 1024])}M"}
        return {"resources": {"reservations": size}} if reserve else {}
    databases = max(1, count // 10)
    services = {"traefik": service("traefik:v3.6", 2, ports=["80:80"])}
    for i in range(databases):
        services[f"db{i}"] = service("postgres:17", 1, [pin.format(i)], volumes=[f"db{i}:{DATA}"], deploy=resources())
    for i in range(count - databases - 1):
        uses = {f"PEER{peer}_URL": f"http://app{chance.randrange(i)}:80" for peer in range(min(i, 3))}
        uses["DATABASE_URL"] = f"postgres://u@db{i % databases}:5432/x"
        services[f"app{i}"] = service(f"registry.example/app{i}:1", 1 + i % 3, environment=uses, deploy=resources())
    return stack_file(services)


def different_sizes(count: int) -> str:
    """Returns a stack file in which no two services reserve the same amount of memory."""
    return stack_file({f"app{i}": service(f"registry.example/app{i}:1", 2, deploy={
        "resources": {"reservations": {"cpus": "0.25", "memory": f"{500_000 + 100 * i}k"}}}) for i in range(count)})


def held_by_labels(count: int) -> str:
    return stack_file({f"app{i}": service(f"registry.example/app{i}:1", 1, [f"node.labels.app{i} == true"])
                       for i in range(count)})


def pinned_databases(workers: int) -> str:
    """Returns the service tables of a spec that pins a database with a local volume to each worker."""
    return "".join(f'[services.db{i}]\nimage = "postgres:16"\nreplicas = 1\nwhere = "node.hostname == w{i}"\n'
                   f'volumes = ["data{i}:{DATA}"]\n' for i in range(workers))


def quorums(count: int, pinned: bool = False) -> str:
    """Returns a stack file with etcd clusters that each have three members and a client."""
    services = {}
    for i in range(count):
        names = [f"q{i}-etcd{member}" for member in (1, 2, 3)]
        peers = {"ETCD_INITIAL_CLUSTER": ",".join(f"{name}=http://{name}:2380" for name in names)}
        for member, name in enumerate(names):
            where = [f"node.hostname == w{3 * (i + member) % (3 * count)}"] if pinned else []
            services[name] = service("quay.io/coreos/etcd:v3.5.17", 1, where, environment=peers,
                                     volumes=[f"{name}:/etcd-data"])
        endpoints = {"ETCD": ",".join(f"{name}:2379" for name in names)}
        services[f"app{i}"] = service(f"registry.example/app{i}:1", 2, environment=endpoints)
    return stack_file(services)


def spec(workers: int, goal: bool = False, labelled: bool = False, more: str = "") -> str:
    """Returns a spec of three zones with a manager each, and the workers w0, w1 and so on."""
    lines = [more, '[defaults.workers]\ncpus = 8\nmemory = "16GiB"']
    if goal:
        lines.append("[goals]\napplication = { zone = 1 }")
    for zone in range(3):
        lines.append(f"[fra.z{zone}]\nmanagers = 1\nnodes = [")
        for i in range(zone, workers, 3):
            labels = f', labels = {{ app{i} = "true" }}' if labelled else ""
            lines.append(f'  {{ hostname = "w{i}", role = "worker"{labels} }},')
        lines.append("]")
    return "\n".join(lines) + "\n"


def table(rows: list[Sequence[str]]) -> str:
    widths = [max(map(len, column)) + 3 for column in zip(*rows)]
    return "".join("".join(map(str.ljust, row, widths)).rstrip() + "\n" for row in rows)


def node_list(workers: int) -> str:
    votes = {"m0": "Leader", "m1": "Reachable", "m2": "Reachable", **{f"w{i}": "" for i in range(workers)}}
    return table([("ID", "HOSTNAME", "STATUS", "AVAILABILITY", "MANAGER STATUS", "ENGINE VERSION"),
                  *((f"n{i:024}", name, "Ready", "Active", vote, "28.5.1")
                    for i, (name, vote) in enumerate(votes.items()))])


def task_list(workers: int) -> str:
    """Returns a `docker service ps` table with ten tasks on each worker and five tasks for each service."""
    return table([("ID", "NAME", "IMAGE", "NODE", "DESIRED STATE", "CURRENT STATE", "ERROR", "PORTS"),
                  *((f"t{i:011}", f"shop_s{i // 5}.{i % 5 + 1}", "nginx:1.27", f"w{i % workers}", "Running",
                     "Running 2 hours ago", "", "") for i in range(10 * workers))])


def places(workers: int) -> str:
    rows = [f"m{i},z{i}" for i in range(3)] + [f"w{i},z{i % 3}" for i in range(workers)]
    return "\n".join(["host,zone", *rows]) + "\n"


def dumped_node(number: int, workers: int) -> Service:
    manager, address = number >= workers, f"172.20.{number // 250}.{number % 250 + 1}"
    node = {"ID": f"n{number:024}", "Status": {"State": "ready", "Addr": address},
            "Spec": {"Labels": {"zone": f"z{number % 3}"}, "Role": "manager" if manager else "worker",
                     "Availability": "drain" if manager else "active"},
            "Description": {"Hostname": f"m{number - workers}" if manager else f"w{number}",
                            "Platform": {"Architecture": "x86_64", "OS": "linux"},
                            "Resources": {"NanoCPUs": 8 * 10**9, "MemoryBytes": 8 << 30},
                            "Engine": {"EngineVersion": "28.5.2"}}}
    vote = {"Leader": number == workers, "Reachability": "reachable", "Addr": f"{address}:2377"}
    return {**node, "ManagerStatus": vote} if manager else node


def dump(workers: int) -> str:
    """Returns a dump with two services for each worker, with reservations. A tenth of them are databases that are
    pinned to a node."""
    chance, used = random.Random(2), [0] * workers
    objects = [dumped_node(number, workers) for number in range(workers + 3)]
    for i in range(2 * workers):
        database, memory = i % 10 == 0, chance.choice([256, 512, 1024, 2048]) << 20
        container: Service = {"Image": f"registry.example/app{i}:1", "Env": [f"DB=postgres://s{i // 10 * 10}:5432/x"]}
        if database:
            container = {"Image": "postgres:17", "Mounts": [{"Type": "volume", "Source": f"d{i}", "Target": DATA}]}
        template = {"ContainerSpec": container,
                    "Resources": {"Reservations": {"NanoCPUs": 250000000, "MemoryBytes": memory}},
                    "Placement": {"Constraints": [f"node.hostname==w{i // 2}"] if database else []}}
        replicas = 1 if database else 1 + i % 4
        objects.append({"ID": f"s{i:024}", "Spec": {
            "Name": f"shop_s{i}", "Labels": {"com.docker.stack.namespace": "shop"}, "TaskTemplate": template,
            "Mode": {"Replicated": {"Replicas": replicas}}}})
        for slot in range(replicas):
            node = i // 2 if database else used.index(min(used))
            used[node] += memory
            objects.append({"ID": f"t{len(objects):024}", "ServiceID": f"s{i:024}", "Slot": slot + 1, "Spec": template,
                            "NodeID": f"n{node:024}", "DesiredState": "running", "Status": {"State": "running"}})
    return "[\n" + ",\n".join(map(json.dumps, objects)) + "\n]\n"


def scattered_dump(workers: int) -> str:
    """Returns a dump with three services of 33 tasks for every ten workers. The tasks are placed at random and reserve
    nothing."""
    chance = random.Random(workers)
    objects = [dumped_node(number, workers) for number in range(workers + 3)]
    template = {"ContainerSpec": {"Image": "box:1"},
                "Placement": {"Preferences": [{"Spread": {"SpreadDescriptor": "node.labels.zone"}}]}}
    for i in range(3 * workers // 10):
        objects.append({"ID": f"s{i}", "Spec": {"Name": f"s{i}", "TaskTemplate": template,
                                                "Mode": {"Replicated": {"Replicas": 33}}}})
        objects += [{"ID": f"t{i}-{slot}", "ServiceID": f"s{i}", "Slot": slot + 1, "DesiredState": "running",
                     "NodeID": f"n{chance.randrange(workers):024}", "Status": {"State": "running"}}
                    for slot in range(33)]
    return json.dumps(objects)


def with_compose(workers: int, stack: str, **options: bool) -> Files:
    """Returns a spec that names its compose file, which is therefore not an argument."""
    return {"cluster.toml": spec(workers, more='[stack]\ncompose = "compose.yml"', **options), "compose.yml": stack}


def many_managers(count: int) -> Files:
    """Returns inputs in which each manager has its own zone."""
    zones = "".join(f"z{i} = {{ managers = 1, nodes = [{{ hostname = 'w{i}', role = 'worker' }}] }}\n"
                    for i in range(count))
    return {"cluster.toml": RATES + "[fra]\n" + zones, "stack.yml": applications(10, BY_HOST)}


def separate_stacks(count: int) -> Files:
    """Returns a spec and `count` stacks, each with a database on its own worker."""
    database = {f"stack-{i}.yml": service("postgres:17", 1, [f"node.hostname == fra-z{i % 3}-worker-{i // 3 + 1}"],
                                          volumes=[f"db:{DATA}"], environment=["POSTGRES_PASSWORD=x"])
                for i in range(count)}
    clients = {f"app{i}": service(f"registry.example/app{i}:1", 2, environment=["DB_HOST=db"]) for i in range(3)}
    zones = "".join(f"z{i} = {{ managers = 1, workers = {count // 3} }}\n" for i in range(3))
    return {"cluster.toml": RATES + "[fra]\n" + zones} | {
        name: stack_file(clients | {"db": keys}) for name, keys in database.items()}


def databases_with_clients(count: int, stacks: bool, memory: str, of_client: str = "0") -> Files:
    """Returns a spec with six workers of this memory, and `count` pinned databases. Each has a network with four
    clients that reserve `of_client`, and with `stacks` a stack of its own."""
    def reserve(size: str) -> Service:
        return {"resources": {"reservations": {"memory": size}}} if size != "0" else {}

    def group(i: int) -> dict[str, Service]:
        database = service("postgres:17", 1, [BY_HOST.format(i % 6)], environment=["POSTGRES_PASSWORD=x"],
                           volumes=[f"db{i}:{DATA}"], deploy=reserve("512M"))
        clients = {f"app{i}-{k}": service(f"registry.example/app{k}:1", 2, environment=[f"DB_HOST=db{i}"],
                                          deploy=reserve(of_client)) for k in range(4)}
        return {name: keys | {"networks": [f"net{i}"]} for name, keys in (clients | {f"db{i}": database}).items()}

    def file_of(groups: Sequence[int]) -> str:
        services = {name: keys for i in groups for name, keys in group(i).items()}
        return stack_file(services) + "networks:\n" + "".join(f"  net{i}:\n" for i in groups)
    files = {f"s{i}.yml": file_of([i]) for i in range(count)} if stacks else {"compose.yml": file_of(range(count))}
    tables = "".join(f'[stacks.s{i}]\ncompose = "s{i}.yml"\n' for i in range(count))
    layout = spec(6, more=tables if stacks else '[stack]\ncompose = "compose.yml"')
    return {"cluster.toml": layout.replace("16GiB", memory)} | files


def usual_stack(services: int) -> str:
    """Returns a stack file with all that services usually have."""
    lines = ['version: "3.8"', "services:"]
    for i in range(services):
        lines += [f"  service-{i}:", f"    image: registry.example/shop/service-{i}:1.{i}", "    environment:",
                  *(f'      SETTING_{j}: "value {i} {j}"' for j in range(10)), "    networks: [front, back]",
                  f"    ports: [{{ target: 80, published: {20000 + i}, mode: host }}]",
                  f'    volumes: ["data-{i}:/data"]',
                  "    healthcheck: { test: [CMD, ls], interval: 10s, retries: 3 }", "    deploy:", "      replicas: 3",
                  "      update_config: { parallelism: 1, order: start-first }",
                  '      resources: { limits: { cpus: "0.5", memory: 256M }, reservations: { memory: 128M } }',
                  "      placement:", f"        constraints: [node.role == worker, node.labels.data-{i} == here]",
                  "        preferences: [{ spread: node.labels.zone }]",
                  f"      labels: [traefik.enable=true, 'traefik.http.routers.s{i}.rule=Host(`s{i}.example.org`)']"]
    lines += ["networks:", "  front: { driver: overlay, ipam: { config: [{ subnet: 10.50.0.0/16 }] } }",
              "  back: { driver: overlay, ipam: { config: [{ subnet: 10.51.0.0/16 }] } }", "volumes:",
              *(f"  data-{i}:" for i in range(services))]
    return "\n".join(lines) + "\n"


def sized_spec(workers: int, more: str) -> str:
    """Returns a spec for compose.yml, with `workers` large workers and a load balancer in each of three zones."""
    zones = "".join(f"{zone} = {{ managers = 1, loadbalancer = 1, workers = {workers} }}\n" for zone in "abc")
    return ('[goals]\nsurvive = { zone = 1 }\napplication = { zone = 1 }\n[network]\nmask = 20\n'
            f'[defaults.workers]\ncpus = 16\nmemory = "64GiB"\n[fra]\n{zones}'
            f'[stack]\ncompose = "compose.yml"\nvariables = "deploy"\n{more}')


def pinned_stores(count: int) -> Files:
    """Returns a project with `count` stores, PostgreSQL and MariaDB in turn. Each is pinned and has two users."""
    stores = [("postgres:17", DATA, "postgres://app@{}:5432/x", "POSTGRES_PASSWORD"),
              ("mariadb:11", "/var/lib/mysql", "mysql://app@{}:3306/x", "MARIADB_ROOT_PASSWORD")]
    workers, labels, pins = 2 + count // 10, "", ""
    services = {"front": service("nginx:1.27", 3, ports=["80:80"])}
    for i in range(count):
        image, folder, url, password = stores[i % 2]
        services[f"db{i}"] = {"image": image, "environment": {password: "${PW}"}, "volumes": [f"db{i}:{folder}"]}
        for user in range(2):
            services[f"app{i}-{user}"] = service(f"registry.example/app{user}:1", 2,
                                                 environment={"URL": url.format(f"db{i}")})
        labels += f'"db{i}=true" = ["fra-{"abc"[i % 3]}-worker-{i // 3 % workers + 1}"]\n'
        pins += f'[services.db{i}]\nwhere = "node.labels.db{i} == true"\n'
    return {"cluster.toml": sized_spec(workers, f'env_file = ".env"\n[cluster.labels]\n{labels}{pins}'),
            "compose.yml": stack_file(services), ".env": "PW=made-up\n"}


def team_services(count: int) -> Files:
    """Returns a project in which a proxy routes to `count` services. Each calls up to two earlier ones."""
    services = {"proxy": service("traefik:v3.6", 3, ports=["80:80"])}
    for i in range(count):
        variables = {f"COMMON_{k}": f"value-{k}" for k in range(10)}
        variables |= {f"UP{k}_URL": f"http://svc{i - k}:8080/api" for k in (1, 7) if i >= k}
        labels = {f"traefik.http.routers.svc{i}.rule": f"Host(`svc{i}.shop.example`)",
                  f"traefik.http.services.svc{i}.loadbalancer.server.port": "8080"}
        services[f"svc{i}"] = service(
            f"registry.example/svc{i}:1", 1 + i % 3, environment=variables,
            healthcheck={"test": ["CMD", "wget", "-q", "http://localhost:8080/up"], "interval": "10s"},
            deploy={"resources": {"reservations": {"memory": "128M"}}, "labels": labels})
    return {"cluster.toml": sized_spec(2 + count // 40, ""), "compose.yml": stack_file(services)}


RATES = '\n[availability]\nnode = { mtbf = "1y", mttr = "2h" }\nzone = { mtbf = "2y", mttr = "4h" }\n'
BY_HOST = "node.hostname == w{}"
SHAPES: dict[str, Callable[[int], Files]] = {
    "dump with reservations": lambda n: {"swarm.json": dump(20 * n)},
    "dump, tasks at random": lambda n: {"swarm.json": scattered_dump(30 * n)},
    "pasted tables": lambda n: {"swarm.txt": node_list(30 * n) + task_list(30 * n), "places.csv": places(30 * n)},
    "quorums": lambda n: {"cluster.toml": spec(9 * n, goal=True), "stack.yml": quorums(3 * n)},
    "quorums, pinned": lambda n: {"cluster.toml": spec(9 * n, goal=True), "stack.yml": quorums(3 * n, True)},
    "quorums, no layout": lambda n: {"stack.yml": quorums(3 * n)},
    "quorums, in a spec": lambda n: with_compose(9 * n, quorums(3 * n), goal=True),
    "applications, no layout": lambda n: {"stack.yml": applications(15 * n)},
    "applications on a list": lambda n: {"swarm.txt": node_list(10 * n), "stack.yml": applications(30 * n)},
    "applications on a dump": lambda n: {"swarm.json": dump(20 * n), "stack.yml": applications(30 * n)},
    "applications, reserving": lambda n: {"cluster.toml": spec(10 * n),
                                          "stack.yml": applications(30 * n, BY_HOST, True)},
    "pinned databases": lambda n: {"cluster.toml": spec(30 * n, more=pinned_databases(30 * n))},
    "pinned by labels": lambda n: with_compose(60 * n, held_by_labels(60 * n), labelled=True),
    "pinned by labels, no layout": lambda n: {"stack.yml": held_by_labels(18 * n)},
    "different reservations": lambda n: {"cluster.toml": spec(10 * n), "stack.yml": different_sizes(30 * n)},
    "many managers": lambda n: many_managers(5 * n | 1),
    "separate stacks": lambda n: separate_stacks(6 * n),
}
