"""Checks and stores what a client writes, as the engine and swarmkit's manager/controlapi do."""
import base64
import re
import time

from .orchestrator import Orchestrator
from .scheduler import CONSTRAINT
from .specs import as_stored, ports_of
from .store import ApiError, Json, Revision, Service, Store, name_of, rpc_error, timestamp

SIZE_LIMITS = {"config": 1000 * 1024, "secret": 500 * 1024}


def invalid(message: str) -> ApiError:
    return rpc_error("InvalidArgument", message)


def check_version(meta: Json, version: int) -> None:
    if version != meta["Version"]["Index"]:
        raise rpc_error("Unknown", "update out of sequence")


def references(spec: Json, kind: str) -> dict[str, str]:
    """Returns the names of the configs or the secrets of a service, by their IDs."""
    word, container = kind.capitalize(), spec["TaskTemplate"]["ContainerSpec"]
    return {each[word + "ID"]: each[word + "Name"] for each in container.get(word + "s", [])}


class Control:
    def __init__(self, store: Store) -> None:
        self.store = store
        self.orchestrator = Orchestrator(store)

    def create_service(self, request: Json, login: str) -> Service:
        spec = self._checked_spec(request, None)
        if any(each.name == spec["Name"] for each in self.store.services.values()):
            raise rpc_error("AlreadyExists",
                            f"name conflicts with an existing object: service {spec['Name']} already exists")
        service = Service(self.store.new_id(), self.store.new_meta(), Revision(spec, login, 0))
        if service.mode.endswith("Job"):
            service.job_status = {"JobIteration": {"Index": 0}, "LastExecution": timestamp(time.time())}
        self.store.services[service.id] = service
        self.orchestrator.reconcile(service)
        return service

    def update_service(self, service: Service, version: int, request: Json, login: str, is_rollback: bool) -> None:
        spec = self._checked_spec(request, service)
        if service.mode not in spec["Mode"]:
            raise rpc_error("Unimplemented", "service mode change is not allowed")
        if spec["Name"] != service.name:
            raise rpc_error("Unimplemented", "renaming services is not supported")
        new = service.previous if is_rollback else Revision(spec, login or service.current.login, version)
        if not new:
            raise rpc_error("FailedPrecondition", f"service {service.id} does not have a previous spec")
        check_version(service.meta, version)
        now = timestamp(time.time())
        service.current, service.previous, service.update_status = new, service.current, None
        if is_rollback:
            service.update_status = {"State": "rollback_started", "Message": "manually requested rollback",
                                     "StartedAt": now}
        if service.job_iteration is not None:
            service.job_status = {"JobIteration": {"Index": service.job_iteration + 1}, "LastExecution": now}
        self.store.touch(service.meta)
        self.orchestrator.reconcile(service)

    def remove_service(self, service: Service) -> None:
        del self.store.services[service.id]

    def _checked_spec(self, request: Json, service: Service | None) -> Json:
        spec = as_stored(request)
        template = spec["TaskTemplate"]
        for network in template.get("Networks", []):
            network["Target"] = self.store.find("network", network["Target"])["Id"]
        if not re.fullmatch(r"[a-zA-Z0-9]([\w-]*[a-zA-Z0-9])?", spec["Name"], re.ASCII):
            raise invalid("name must be valid as a DNS name component")
        if len(spec["Name"]) > 63:
            raise invalid("name must be 63 characters or fewer")
        if not template["ContainerSpec"].get("Image"):
            raise invalid("ContainerSpec: image reference must be provided")
        if not all(map(CONSTRAINT.fullmatch, template.get("Placement", {}).get("Constraints", []))):
            raise rpc_error("Unknown", "constraint expected one operator from ==, !=")
        if not service or spec.get("EndpointSpec") != service.current.spec.get("EndpointSpec"):
            for other in self.store.services.values():
                if other is not service:
                    self._check_ports(spec, other)
        for kind in SIZE_LIMITS:
            absent = [name for key, name in references(spec, kind).items() if key not in self.store.objects[kind]]
            if absent:
                raise invalid(f"{kind}{'s' * (len(absent) > 1)} not found: {', '.join(absent)}")
        return spec

    def _check_ports(self, spec: Json, other: Service) -> None:
        for port in ports_of(spec):
            number = port.get("PublishedPort")
            for taken in other.ports:
                if (number and (number, port["Protocol"]) == (taken.get("PublishedPort"), taken["Protocol"])
                        and "ingress" in (port["PublishMode"], taken["PublishMode"])):
                    way = "an ingress" if taken["PublishMode"] == "ingress" else "a host-published"
                    raise invalid(f"port '{number}' is already in use by service '{other.name}' ({other.id}) "
                                  f"as {way} port")

    def create_data(self, kind: str, spec: Json) -> str:
        """`kind` is config or secret. Returns the new ID."""
        name = spec.get("Name", "")
        if len(name) > 64 or not re.fullmatch(r"[a-zA-Z0-9]([\w.-]*[a-zA-Z0-9])?", name, re.ASCII):
            raise invalid("invalid name, only 64 [a-zA-Z0-9-_.] characters allowed, "
                          "and the start and end character must be [a-zA-Z0-9]")
        if not spec.get("Driver") and not 0 < len(base64.b64decode(spec.get("Data") or "")) < SIZE_LIMITS[kind]:
            raise invalid(f"{kind} data must be larger than 0 and less than {SIZE_LIMITS[kind]} bytes")
        if name in map(name_of, self.store.objects[kind].values()):
            raise rpc_error("AlreadyExists", f"{kind} {name} already exists")
        key = self.store.new_id()
        self.store.objects[kind][key] = {"ID": key, **self.store.new_meta(),
                                         "Spec": {**spec, "Labels": spec.get("Labels") or {}}}
        return key

    def update_data(self, item: Json, version: int, spec: Json) -> None:
        if spec.get("Name") != name_of(item) or (spec.get("Data") and spec["Data"] != item["Spec"].get("Data")):
            raise invalid("only updates to Labels are allowed")
        check_version(item, version)
        item["Spec"]["Labels"] = spec.get("Labels") or {}
        self.store.touch(item)

    def remove_data(self, kind: str, item: Json) -> None:
        users = [each.name for each in self.store.services.values()
                 if item["ID"] in references(each.current.spec, kind)]
        if users:
            raise invalid(f"{kind} '{name_of(item)}' is in use by the following service{'s' * (len(users) > 1)}: "
                          + ", ".join(users))
        del self.store.objects[kind][item["ID"]]

    def create_network(self, request: Json) -> str:
        networks = self.store.objects["network"]
        if request["Name"] in map(name_of, networks.values()):
            raise ApiError(409, f"network with name {request['Name']} already exists")
        key, number = self.store.new_id(), len(networks)
        driver, ipam = request.get("Driver") or "bridge", request.get("IPAM") or {}
        options = dict(request.get("Options") or {})
        if driver == "overlay":
            options.setdefault("com.docker.network.driver.overlay.vxlanid_list", str(4096 + number))
        pools = ipam.get("Config") or [{"Subnet": f"10.0.{number % 256}.0/24", "Gateway": f"10.0.{number % 256}.1"}]
        networks[key] = {
            "Name": request["Name"], "Id": key, "Created": timestamp(time.time()), "Driver": driver,
            "Scope": request.get("Scope") or ("swarm" if driver == "overlay" else "local"), "Options": options,
            "IPAM": {"Driver": ipam.get("Driver") or "default", "Options": ipam.get("Options"), "Config": pools},
            "Labels": request.get("Labels") or {},
            **{flag: bool(request.get(flag)) for flag in ("Internal", "Attachable", "Ingress", "EnableIPv6")}}
        return key

    def remove_network(self, network: Json) -> None:
        for service in self.store.services.values():
            if any(each["Target"] == network["Id"] for each in service.current.template.get("Networks", [])):
                raise rpc_error("FailedPrecondition", f"network {network['Id']} is in use by service {service.id}")
        del self.store.objects["network"][network["Id"]]

    def update_node(self, node: Json, version: int, spec: Json) -> None:
        check_version(node, version)
        node["Spec"] = {**spec, "Labels": spec.get("Labels") or {}}
        self.node_has_changed(node)

    def node_has_changed(self, node: Json) -> None:
        node.pop("ManagerStatus", None)
        if node["Spec"]["Role"] == "manager":
            node["ManagerStatus"] = {
                "Leader": node["ID"] == next(iter(self.store.nodes)), "Addr": node["Status"]["Addr"] + ":2377",
                "Reachability": "unreachable" if node["Status"]["State"] == "down" else "reachable"}
        self.store.touch(node)
        self.orchestrator.enforce_constraints(node)
        self.orchestrator.reconcile_all()
