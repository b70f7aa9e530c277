"""Runs ZooKeeper, whose silent servers are observers."""
import socket
import struct

from .cluster import Cluster


class ZooKeeper(Cluster):
    NEEDS = ("java", "/usr/share/java/zookeeper.jar")

    def service(self, i):
        servers = [f"server.{k + 1}={name}:2888:3888{':observer' if k in self.silent else ''};{name}:2181"
                   for k, name in enumerate(self.names)]
        return {"image": "zookeeper:3.8", "environment": {"ZOO_MY_ID": str(i + 1), "ZOO_SERVERS": " ".join(servers)}}

    def start_one(self, i, service):
        data, variables = self.folder / str(i), service["environment"]
        data.mkdir()
        (data / "myid").write_text(variables["ZOO_MY_ID"])
        (data / "zoo.cfg").write_text("\n".join([f"dataDir={data}", "tickTime=2000", "initLimit=30", "syncLimit=10",
                                                 "admin.enableServer=false", *variables["ZOO_SERVERS"].split()]))
        self.run(i, ["java", "-Xmx128m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp",
                     "/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar",
                     "org.apache.zookeeper.server.quorum.QuorumPeerMain", data / "zoo.cfg"])

    def works(self, i):
        """Opens a session, and creates a sequential node that everybody may use."""
        def sized(data):
            return struct.pack(">i", len(data)) + data

        session = struct.pack(">iqiq", 0, 0, 30000, 0) + sized(bytes(16))
        create = (struct.pack(">ii", 1, 1) + sized(b"/a") + sized(b"") + struct.pack(">ii", 1, 31) + sized(b"world")
                  + sized(b"anyone") + struct.pack(">i", 2))
        try:
            with socket.create_connection((self.hosts[i], 2181), timeout=5) as server, server.makefile("rb") as answers:
                for request in (session, create):
                    server.sendall(sized(request))
                    answer = answers.read(struct.unpack(">i", answers.read(4))[0])
                return struct.unpack(">iqi", answer[:16])[2] == 0
        except (OSError, struct.error):
            return False

    def gave_up(self, i):
        """Returns whether the timeout of the current election has doubled from 0.2 s to 6.4 s."""
        return "Notification time out: 6400" in self.log(i).rpartition("New election")[2]
