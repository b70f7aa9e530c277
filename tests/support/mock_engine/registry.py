"""Stands for all registries. It has every tag, for linux/amd64, until a test says otherwise."""
import base64
import collections
import hashlib
import json
from collections.abc import Sequence

from .store import ApiError, Json


def full_name(image: str) -> str:
    """Returns one spelling for the names of the same tag, such as web and docker.io/library/web:latest."""
    name = image.partition("@")[0].removeprefix("docker.io/").removeprefix("library/")
    return name if ":" in name.rpartition("/")[2] else name + ":latest"


def credentials(login: str) -> tuple[str, str] | None:
    """Returns the user and the password in a header X-Registry-Auth."""
    fields = json.loads(base64.urlsafe_b64decode(login + "==")) if login else {}
    return (fields["username"], fields.get("password", "")) if fields.get("username") else None


class Registry:
    def __init__(self) -> None:
        self.is_down = False
        self.expired: set[tuple[str, str]] = set()  # These logins are refused even for a public image.

        self.questions: list[str] = []  # the images that the manager was asked for
        self._pushes: collections.Counter[str] = collections.Counter()
        self._platforms: dict[str, Sequence[str]] = {}
        self._absent: set[str] = set()
        self._logins: dict[str, tuple[str, str]] = {}

    def digest(self, image: str) -> str:
        name = full_name(image)
        return "sha256:" + hashlib.sha256(f"{name} {self._pushes[name]}".encode()).hexdigest()

    def push(self, image: str, platforms: Sequence[str] = ("linux/amd64",)) -> str:
        """Gives the tag a new digest, and returns it."""
        name = full_name(image)
        self._pushes[name] += 1
        self._platforms[name] = platforms
        self._absent.discard(name)
        return self.digest(name)

    def remove(self, image: str) -> None:
        """The tag is not found until it is pushed."""
        self._absent.add(full_name(image))

    def require_login(self, host: str, user: str, password: str) -> None:
        self._logins[host] = user, password

    def inspect(self, image: str, login: str) -> Json:
        name = full_name(image)
        self.questions.append(image)
        required = self._logins.get(name.partition("/")[0])
        if self.is_down:
            raise ApiError(500, "connect: connection refused")
        if (required and credentials(login) != required) or credentials(login) in self.expired:
            raise ApiError(401, "unauthorized: authentication required")
        if name in self._absent:
            raise ApiError(404, "manifest unknown: manifest unknown")
        platforms = [each.split("/") for each in self._platforms.get(name, ["linux/amd64"])]
        return {"Descriptor": {"mediaType": "application/vnd.oci.image.index.v1+json", "size": 1000,
                               "digest": image.partition("@")[2] or self.digest(name)},
                "Platforms": [{"os": each[0], "architecture": each[1]} for each in platforms]}
