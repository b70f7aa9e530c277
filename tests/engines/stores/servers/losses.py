"""Lists the cases of quorums_on_servers: a system, the zone of each server, and the settings of the cluster. Zone a is
lost.

The cases lie at the boundary of each rule: the largest loss that is survived, and the smallest that is not."""
from .consul import Consul
from .etcd import Etcd
from .galera import Galera
from .group_replication import GroupReplication
from .minio import MinIO
from .mongodb import MongoDB
from .nats import Nats
from .opensearch import OpenSearch
from .patroni import Patroni
from .rabbitmq import RabbitMQ
from .redis_cluster import RedisCluster
from .repmgr import Repmgr
from .sentinel import Sentinel
from .spilo import Spilo
from .vault import Vault
from .watched_redis import Redis
from .zookeeper import ZooKeeper

ENGINES = [
    *((system, zones, {}) for system in (Etcd, Sentinel, Galera, ZooKeeper) for zones in ("aab", "abc", "aabb")),
    (Etcd, "aabbc", {}),
    (Sentinel, "abc", {"quorum": 3}),  # A majority is left, and it is not enough.
    (Sentinel, "aab", {"quorum": 1}),  # The configured quorum is left, and it is not enough.
    (Galera, "abca", {"silent": [3]}),  # Half of the servers are left, and it is enough.
    (Galera, "abc", {"arbiters": [2]}),  # One database is left, and the arbitrator's vote is enough.
    (Galera, "aabc", {"arbiters": [3]}),
    (ZooKeeper, "aabbc", {"silent": [3, 4]}),  # Most servers are left, and two of them are observers.
    (Patroni, "aab", {"etcd": "abc"}),  # One member is left, and it is enough.
    (Patroni, "abc", {"etcd": "aab"}),  # Without etcd no standby is promoted.
    (Patroni, "bbc", {"etcd": "aab"}),  # All members are left, and without etcd the primary steps down.
    (Redis, "aab", {}),
    (Redis, "abc", {"sentinels": "aab"}),
    (Redis, "ab", {"passive": [1]}),  # The replica that is left has the priority 0.
    (Redis, "abc", {"passive": [1]}),
    (Redis, "ab", {"replicas_to_write": 1}),  # The replica is promoted, and refuses writes.
    (Redis, "abc", {"replicas_to_write": 1}),
    (RedisCluster, "abcbcb", {"replicas": 1}),  # A primary is lost.
    (RedisCluster, "bcbacb", {"replicas": 1}),  # A replica is lost.
    (RedisCluster, "abcabc", {"replicas": 1}),  # A primary is lost with its replica.
    # Two primaries are lost. Their replicas are left, but too few primaries remain to elect them.
    (RedisCluster, "aabbcc", {"replicas": 1}),
    (RedisCluster, "abc", {"replicas": 0}),
    (RedisCluster, "abcbcb", {"replicas": 1, "failover": False}),
    (RabbitMQ, "abc", {}),
    (RabbitMQ, "aab", {}),
    (RabbitMQ, "abbcc", {}),
    (RabbitMQ, "aabbc", {}),  # Most nodes are left, but some queue had two of its three members on the lost nodes.
    (Nats, "abc", {}),
    (Nats, "aab", {}),
]

STORES = [
    *((system, zones, {}) for system in (Consul, Vault, GroupReplication) for zones in ("abc", "aabb", "aabbc")),
    (Galera, "aabb", {"option": "pc.ignore_sb=true"}),
    (Galera, "aab", {"option": "pc.ignore_sb=true"}),  # Less than half is not a split brain.
    (Galera, "aab", {"option": "pc.ignore_quorum=true"}),
    (Spilo, "ab", {"synchronous": 1}),
    # The primary is lost with its synchronous standby, and no other standby may be promoted.
    (Spilo, "aabc", {"synchronous": 1}),
    (Spilo, "aabc", {"synchronous": 2}),
    (Spilo, "aaabc", {"synchronous": 2}),
    (Spilo, "abc", {"synchronous": 1, "strict": True}),
    (Spilo, "ab", {"synchronous": 1, "strict": True}),  # The standby is promoted, and its writes wait for another.
    (Spilo, "abc", {"synchronous": 2, "strict": True}),  # Strict mode needs one standby, not all synchronous ones.
    (Spilo, "aba", {"synchronous": 1, "nosync": [1]}),
    (Spilo, "ab", {"nofailover": [1]}),
    (Spilo, "abc", {"nofailover": [1]}),
    (Spilo, "abc", {"synchronous": 1, "nofailover": [1]}),  # The synchronous standby may not be promoted.
    (Repmgr, "ab", {}),
    (Repmgr, "aab", {}),  # Half of the standbys are left, and it is not enough.
    (Repmgr, "aabc", {}),
    (Repmgr, "abc", {"witness": 2}),
    (Repmgr, "aba", {"witness": 2}),  # The primary is lost with the witness, which counts like a standby.
    (Repmgr, "aabc", {"witness": 3}),
    (Repmgr, "ab", {"passive": [1]}),
    (Repmgr, "aab", {"passive": [1]}),  # A standby with the priority 0 counts too.
    (Repmgr, "abc", {"passive": [1]}),
    (Repmgr, "abc", {"failover": "manual"}),
    (MongoDB, "abc", {}),
    (MongoDB, "aabb", {}),
    (MongoDB, "abc", {"arbiters": [2]}),  # One copy is left, and the default write concern asks for no more.
    (MongoDB, "aba", {"arbiters": [2]}),
    (MongoDB, "abbcc", {"arbiters": [4]}),
    (MongoDB, "aabbc", {"arbiters": [4]}),  # A primary is elected, and too few copies are left to confirm a write.
    (MongoDB, "abc", {"passive": [2]}),
    (MongoDB, "abc", {"passive": [1, 2]}),  # A majority is left, and none of it may lead.
    (MongoDB, "abca", {"silent": [3]}),
    (MongoDB, "aabbc", {"silent": [3, 4]}),  # Most servers are left, and two of them have no vote.
    (MinIO, "abc", {}),
    (MinIO, "abbc", {"drives": 2}),
    (MinIO, "aabc", {"drives": 2}),  # Half of the drives are left: enough to read, and not to write.
    (MinIO, "aabbcc", {}),
    (MinIO, "aaabbc", {}),
    (MinIO, "abbbcc", {"parity": 1}),
    (MinIO, "aabbcc", {"parity": 1}),
    (MinIO, "abbbcc", {"set_size": 3}),
    (MinIO, "aabbcc", {"set_size": 3}),  # Two of the three drives of one erasure set are lost.
    (MinIO, "aabbcc", {"pools": 2}),
    (OpenSearch, "abc", {}),
    (OpenSearch, "aab", {"empty": [0]}),  # A copy of each shard is left, but too few votes are.
    (OpenSearch, "abca", {"silent": [3]}),  # Enough votes are left, but some index had both copies on the lost nodes.
    (OpenSearch, "abca", {"silent": [3], "empty": [0]}),
]
