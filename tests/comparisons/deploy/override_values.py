"""For each key of a service, pairs of values: that of a Compose file, or None, and the one that is merged over it."""

# swarmplan refuses the first six in the spec and in a file alike. Compose refuses the next three. A service that the
# spec names runs in spite of its profile.
REFUSED_KEYS = {"extends", "label_file", "models", "provider", "volume_driver", "volumes_from",
                "cgroupns_mode", "pre_start", "pull_refresh_after", "profiles"}

LIMITS = {"cpus": "0.5", "memory": "512M"}
CHECK = {"test": ["CMD", "true"], "interval": "5s", "retries": 2}
UPDATE = {"monitor": "60s", "parallelism": 2}
WORDS = [(["run", "a"], ["run", "b"]), (["run"], []), (["run"], ""), (None, []), ("run a", "run 'b c' #d")]
PAIRS = [({"a.b": "1", "c": "2"}, {"a.b": "3", "d.e.f": 4}), (["a.b=1", "c=2"], {"c": "3"}), ({"c": "2"}, ["d=a=b"])]
NAMES = [(["one", "two"], ["two", "three"])]
SIZES = [("512m", "1g")]
FLAGS = [(True, False), (None, True)]
NUMBERS = [(50, 60)]
TEXTS = [("one", "two")]
HOOKS = [([{"command": ["one"]}], [{"command": ["two"]}])]
ADDRESSES = [(["10.0.0.1"], ["10.0.0.2"]), ("10.0.0.1", "10.0.0.2"), (["10.0.0.1"], ["10.0.0.1"])]


def grants(one, two):
    return [([one], [two]), ([one], [one]), ([one], [{"source": one, "target": "/other"}]),
            ([{"source": one, "target": "/file"}], [{"source": two, "target": "/file"}])]


CASES = {
    "annotations": PAIRS[:1],
    "attach": FLAGS,
    "blkio_config": [({"weight": 300}, {"weight": 400})],
    "build": [(None, {"context": "/src"})],
    "cap_add": [(["NET_ADMIN"], ["SYS_TIME", "NET_ADMIN"])],
    "cap_drop": [(["MKNOD"], ["ALL"])],
    "cgroup": [("host", "private")],
    "cgroup_parent": TEXTS,
    "command": WORDS,
    "configs": grants("site", "menu"),
    "container_name": TEXTS,
    "cpu_count": NUMBERS,
    "cpu_percent": NUMBERS,
    "cpu_period": [(50000, 60000)],
    "cpu_quota": [(50000, 25000)],
    "cpu_rt_period": NUMBERS,
    "cpu_rt_runtime": NUMBERS,
    "cpu_shares": NUMBERS,
    "cpus": [(1, 0.5), (None, 2.0)],
    "cpuset": [("0", "0-1")],
    "credential_spec": [({"file": "one.json"}, {"file": "two.json"})],
    "depends_on": [(None, ["db"]), (["db"], {"db": {"condition": "service_healthy"}})],
    "deploy": [({"replicas": 2, "resources": {"limits": LIMITS}}, {"resources": {"limits": {"memory": "1G"}}})],
    "deploy.endpoint_mode": [("vip", "dnsrr")],
    "deploy.labels": PAIRS,
    "deploy.mode": [("replicated", "global"), ("global", "replicated")],
    "deploy.placement": [({"max_replicas_per_node": 2}, {"constraints": ["node.platform.os == linux"]})],
    "deploy.placement.constraints": [(["node.platform.os == linux"], ["node.platform.arch == x86_64"])],
    "deploy.placement.max_replicas_per_node": [(2, 1)],
    "deploy.placement.preferences": [([{"spread": "node.labels.region"}], [{"spread": "node.labels.zone"}])],
    "deploy.replicas": [(2, 3), (2, 0)],
    "deploy.resources": [({"limits": LIMITS}, {"reservations": {"memory": "64M"}})],
    "deploy.resources.limits": [(LIMITS, {"memory": "2GiB"}), (LIMITS, {"cpus": 2, "pids": 100})],
    "deploy.resources.reservations": [(LIMITS, {"memory": "64M"})],
    "deploy.restart_policy": [({"condition": "on-failure", "max_attempts": 3}, {"delay": "9s"})],
    "deploy.rollback_config": [(UPDATE, {"order": "start-first"})],
    "deploy.update_config": [(UPDATE, {"order": "start-first", "max_failure_ratio": 0.5})],
    "develop": [(None, {"watch": [{"action": "restart", "path": "/src"}]})],
    "device_cgroup_rules": [(["c 1:3 mr"], ["a 7:* rmw"])],
    "devices": [(["/dev/one:/dev/a"], ["/dev/two:/dev/b"])],
    "dns": ADDRESSES,
    "dns_opt": NAMES,
    "dns_search": NAMES,
    "domainname": TEXTS,
    "entrypoint": WORDS,
    "env_file": [("one.env", "two.env")],
    "environment": PAIRS,
    "expose": [(["80"], ["81", "80"])],
    "external_links": [(["one"], ["two"])],
    "extra_hosts": [({"db.internal": "10.0.0.1"}, {"host.docker.internal": "10.0.0.2"}),
                    (["nas:10.0.0.1"], {"nas": "10.0.0.2"}), ({"nas": "10.0.0.1"}, ["other=10.0.0.2"])],
    "gpus": [(None, [{"driver": "one", "count": 1}])],
    "group_add": [(["one"], ["two"])],
    "healthcheck": [(CHECK, {"interval": "30s"}), (CHECK, {"test": "false"}), (CHECK, {"start_period": "9s"}),
                    (CHECK, {"disable": True}), (None, {"test": ["NONE"]})],
    "hostname": TEXTS,
    "image": [("web:1", "web:2")],
    "init": FLAGS,
    "ipc": [("private", "host")],
    "isolation": [(None, "default")],
    "links": [(["db:one"], ["db:two"])],
    "logging": [({"driver": "local", "options": {"max-size": "1m"}}, {"options": {"max-file": "3"}}),
                ({"driver": "local", "options": {"max-size": "1m"}}, {"driver": "journald"}),
                (None, {"driver": "fluentd", "options": {"a.b": "c"}})],
    "mac_address": [(None, "02:42:ac:11:00:02")],
    "mem_limit": SIZES,
    "mem_reservation": SIZES,
    "mem_swappiness": NUMBERS,
    "memswap_limit": SIZES,
    "network_mode": [("bridge", "host")],
    "networks": [(["front"], ["back"]), (None, ["back"]), ({"front": {"aliases": ["one"]}}, ["front"]),
                 ({"front": {"aliases": ["one"]}}, {"front": {"aliases": ["two"]}})],
    "oom_kill_disable": FLAGS,
    "oom_score_adj": NUMBERS,
    "pid": [(None, "host")],
    "pids_limit": NUMBERS,
    "platform": [("linux/arm64", "linux/amd64")],
    "ports": [(["80:80"], ["81:81/udp", 82]), (["80:80"], ["80:80"]), (["80:80"], [80]),
              (["80:80"], [{"target": 81, "published": 81}])],
    "post_start": HOOKS,
    "pre_stop": HOOKS,
    "privileged": FLAGS,
    "pull_policy": [("always", "missing")],
    "read_only": FLAGS,
    "restart": [("always", "on-failure:3"), ("no", "unless-stopped")],
    "runtime": TEXTS,
    "scale": [(2, 3)],
    "secrets": grants("key", "pass"),
    "security_opt": [(["label=disable"], ["no-new-privileges:true"])],
    "shm_size": SIZES,
    "stdin_open": FLAGS,
    "stop_grace_period": [("20s", "1m0s")],
    "stop_signal": [("SIGINT", "SIGQUIT")],
    "storage_opt": [({"size": "1G"}, {"dm.basesize": "2G"})],
    "sysctls": [({"net.core.somaxconn": 1024}, {"net.ipv4.tcp_syncookies": 0}),
                (["net.core.somaxconn=1024"], {"net.core.somaxconn": 2048})],
    "tmpfs": [("/tmp", "/run"), (["/tmp"], ["/tmp"])],
    "tty": FLAGS,
    "ulimits": [({"nofile": {"soft": 1024, "hard": 2048}}, {"nproc": 64}), ({"nofile": 1024}, {"nofile": 2048})],
    "use_api_socket": FLAGS,
    "user": [("1000", "1001:1001")],
    "userns_mode": [(None, "host")],
    "uts": [(None, "host")],
    "volumes": [(["one:/a"], ["two:/b:ro"]), (["one:/a"], ["two:/a"]),
                (["one:/a"], [{"type": "bind", "source": "/srv", "target": "/a"}])],
    "working_dir": [("/one", "/two")],
}
