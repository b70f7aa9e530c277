"""The defaults of a service's spec: those that the engine stores, and those that `insertDefaults` only shows."""
import copy
from typing import Any

from .store import Json

SECOND = 10 ** 9
MAPS = ("Labels", "Options", "Sysctls")
UPDATE_CONFIG = {"Parallelism": 1, "FailureAction": "pause", "Monitor": 5 * SECOND, "MaxFailureRatio": 0,
                 "Order": "stop-first"}


def without_empty_values(value: Any) -> Any:
    """Protocol buffers cannot tell an empty list or map from an absent one. An empty structure stays."""
    if isinstance(value, list):
        return [without_empty_values(each) for each in value]
    if not isinstance(value, dict):
        return value
    return {key: copy.copy(each) if key in MAPS else without_empty_values(each) for key, each in value.items()
            if each not in (None, []) and (each or key not in MAPS)}


def fill(target: Json, **defaults: Any) -> None:
    for key, value in defaults.items():
        if target.get(key) in (None, ""):
            target[key] = value


def as_stored(request: Json) -> Json:
    """Returns the spec as it is after the engine has converted it for swarmkit and back."""
    spec: Json = without_empty_values(request)
    fill(spec, Name="", Labels={}, TaskTemplate={})
    template = spec["TaskTemplate"]
    fill(template, ContainerSpec={}, ForceUpdate=0, Runtime="container")
    fill(template["ContainerSpec"], Isolation="default")
    if "RestartPolicy" in template:
        fill(template["RestartPolicy"], Condition="any", MaxAttempts=0)
    mode = spec["Mode"] = spec.get("Mode") or {"Replicated": {}}
    if "Replicated" in mode:
        fill(mode["Replicated"], Replicas=1)
    if "ReplicatedJob" in mode:
        fill(mode["ReplicatedJob"], MaxConcurrent=1)
        fill(mode["ReplicatedJob"], TotalCompletions=mode["ReplicatedJob"]["MaxConcurrent"])
    for key in "UpdateConfig", "RollbackConfig":
        if key in spec:
            fill(spec[key], Parallelism=0, FailureAction="pause", MaxFailureRatio=0, Order="stop-first")
    if "EndpointSpec" in spec:
        fill(spec["EndpointSpec"], Mode="vip")
        for port in spec["EndpointSpec"].get("Ports", []):
            fill(port, Protocol="tcp", PublishMode="ingress")
    return spec


def with_defaults(stored: Json) -> Json:
    """Follows InterpolateService in swarmkit's api/defaults."""
    spec = copy.deepcopy(stored)
    template = spec["TaskTemplate"]
    fill(template["ContainerSpec"], StopGracePeriod=10 * SECOND, DNSConfig={})
    fill(template, Resources={}, Placement={}, RestartPolicy={"Condition": "any", "MaxAttempts": 0})
    fill(template["RestartPolicy"], Delay=5 * SECOND)
    for key in "UpdateConfig", "RollbackConfig":
        spec.setdefault(key, dict(UPDATE_CONFIG))
        fill(spec[key], Monitor=5 * SECOND)
    return spec


def ports_of(spec: Json) -> list[Json]:
    return list(spec.get("EndpointSpec", {}).get("Ports", []))
