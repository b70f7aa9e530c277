"""Runs MinIO, with so many objects that each erasure set has some."""
from .cluster import CONDA, ask, wait_for
from .machines import Machines

OBJECTS = 32


class MinIO(Machines):
    NAME = "minio"
    NEEDS = (f"{CONDA}/bin/minio", "curl")

    def __init__(self, folder, zones, drives=1, pools=1, parity=None, set_size=None):
        """Each server has `drives` drives. All pools have the same size."""
        super().__init__(folder, zones)
        size, path = len(zones) // pools, "/mnt/data" + (f"{{1...{drives}}}" if drives > 1 else "")
        self.pools = [f"http://minio{{{first}...{first + size - 1}}}{path}" for first in range(0, len(zones), size)]
        self.variables = {"MINIO_ROOT_USER": "tester", "MINIO_ROOT_PASSWORD": "for-tests", "MINIO_UPDATE": "off",
                          "MINIO_BROWSER": "off"}
        if parity is not None:
            self.variables["MINIO_STORAGE_CLASS_STANDARD"] = f"EC:{parity}"
        if set_size is not None:
            self.variables["MINIO_ERASURE_SET_DRIVE_COUNT"] = str(set_size)

    def service(self, i):
        return {"image": "minio/minio:RELEASE.2025-01-20T14-49-07Z", "command": ["server", *self.pools],
                "volumes": [f"{self.names[i]}:/mnt"], "environment": self.variables}

    def start_one(self, i, service):
        self.boot(i)
        self.run_on(i, [f"{CONDA}/bin/minio", *service["command"]], service["environment"])

    def start(self):
        super().start()
        wait_for("the bucket", lambda: self.statuses(0, "shop", "-X", "PUT") <= {"200", "409"})
        wait_for("the objects", lambda: self.statuses(0, f"shop/old[1-{OBJECTS}]", "-X", "PUT", "-d", "a") == {"200"})

    def statuses(self, i, paths, *options):
        """Returns the HTTP status codes of the requests for `paths`, in which curl expands a range."""
        answers = ask("curl", "-s", "--parallel", "-o", "/dev/null", "-w", "%{http_code} ", "-u", "tester:for-tests",
                      "--aws-sigv4", "aws:amz:us-east-1:s3", "-H", "x-amz-content-sha256: UNSIGNED-PAYLOAD",
                      *options, f"http://{self.hosts[i]}:9000/{paths}")
        return set(answers.split()) or {"none"}

    def ready(self, i):
        """Returns whether server i has reached all drives. Objects that it writes before that get more parity."""
        info = ask("curl", "-sf", "-u", "tester:for-tests", "--aws-sigv4", "aws:amz:us-east-1:s3",
                   "-H", "x-amz-content-sha256: UNSIGNED-PAYLOAD", f"http://{self.hosts[i]}:9000/minio/admin/v3/info")
        return '"offlineDisks":0' in info and self.statuses(i, "minio/health/cluster") == {"200"}

    def works(self, i):
        """Returns whether server i reads the objects from before the loss, and takes new ones."""
        return (self.statuses(i, f"shop/old[1-{OBJECTS}]") == {"200"}
                and self.statuses(i, f"shop/new[1-{OBJECTS}]", "-X", "PUT", "-d", "a") == {"200"})

    def gave_up(self, i):
        """Returns whether server i says that an erasure set has no quorum for writes."""
        return self.statuses(i, "minio/health/cluster") == {"503"}
