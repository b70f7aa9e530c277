"""Implements the smallest CSI plugin that Swarm accepts, for cluster_volume_on_engines. It runs inside a Docker plugin.

A volume is a folder in STORAGE, which all engines of the test reach. An attachment is an empty file beside it, so
the test can see whether Swarm has asked to detach a volume. The plugin refuses nothing: whatever holds a task back
is Swarm's own decision.
The field numbers are those of https://github.com/container-storage-interface/spec/blob/master/csi.proto.
"""
import os
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import grpc

STORAGE = Path("/run/engines/storage")
SOCKET = "unix:///run/docker/plugins/csi.sock"
VARINT, BYTES = 0, 2
CONTROLLER_SERVICE = 1
CREATE_DELETE_VOLUME, PUBLISH_UNPUBLISH_VOLUME = 1, 2


def varint(number):
    return bytes([number]) if number < 128 else bytes([number % 128 + 128]) + varint(number // 128)


def field(number, value):
    if isinstance(value, int):
        return varint(number * 8 + VARINT) + varint(value)
    return varint(number * 8 + BYTES) + varint(len(value)) + value


def read_varint(data):
    """Returns the number at the start of data, and the rest."""
    if data[0] < 128:
        return data[0], data[1:]
    high, rest = read_varint(data[1:])
    return high * 128 + data[0] - 128, rest


def texts_of(message):
    """Returns the fields of a message that are texts or messages, by their numbers."""
    texts = {}
    while message:
        key, message = read_varint(message)
        value, message = read_varint(message)
        if key % 8 == BYTES:
            texts[key // 8], message = message[:value], message[value:]
    return texts


def capability(kind):
    return field(1, field(1, field(1, kind)))


def create_volume(request):
    (STORAGE / request[1].decode()).mkdir(exist_ok=True)
    return field(1, field(2, request[1]))


def attachment(request):
    return STORAGE / f"{request[1].decode()}@{request[2].decode()}"


def attach(request):
    attachment(request).touch()


def detach(request):
    attachment(request).unlink(missing_ok=True)


def publish(request):
    target = Path(request[4].decode())
    target.unlink(missing_ok=True)
    target.symlink_to(STORAGE / request[1].decode())


def unpublish(request):
    Path(request[2].decode()).unlink(missing_ok=True)


CALLS = {
    "Probe": lambda _: None,
    "GetPluginCapabilities": lambda _: capability(CONTROLLER_SERVICE),
    "ControllerGetCapabilities": lambda _: capability(CREATE_DELETE_VOLUME) + capability(PUBLISH_UNPUBLISH_VOLUME),
    "CreateVolume": create_volume,
    "ControllerPublishVolume": attach,
    "ControllerUnpublishVolume": detach,
    "NodeGetCapabilities": lambda _: None,
    "NodeGetInfo": lambda _: field(1, os.environ["NODE"].encode()),
    "NodePublishVolume": publish,
    "NodeUnpublishVolume": unpublish,
}


class Plugin(grpc.GenericRpcHandler):
    def service(self, details):
        call = CALLS.get(details.method.rpartition("/")[2])
        if call is None:
            return None
        return grpc.unary_unary_rpc_method_handler(lambda request, _: call(texts_of(request)) or b"")


server = grpc.server(ThreadPoolExecutor(2), handlers=[Plugin()])
server.add_insecure_port(SOCKET)
server.start()
server.wait_for_termination()
