# Each row is a service of each_setting.py, which has the keys of `old` or those of `new`. The deploy must name the setting
# in `names`, or settings beneath it.
image: {names: image, new: {image: "REGISTRY/web:2"}}
command: {names: command, new: {command: [sleep, "9999"]}}
entrypoint: {names: entrypoint, new: {entrypoint: [sleep, "9999"]}}
new-variable: {names: environment.A, new: {environment: [A=1]}}
other-value: {names: environment.B, old: {environment: [A=1, B=1, C=1]}, new: {environment: [A=1, B=2, C=1]}}
empty-value: {names: environment.A, old: {environment: [A=1]}, new: {environment: [A=]}}
labels: {names: labels, new: {labels: {a: b}}}
hostname: {names: hostname, new: {hostname: other}}
user: {names: user, new: {user: "0:1000"}}
working-dir: {names: working_dir, new: {working_dir: /bin}}
init: {names: init, new: {init: false}}
tty: {names: tty, new: {tty: true}}
stdin-open: {names: stdin_open, new: {stdin_open: true}}
read-only: {names: read_only, new: {read_only: true}}
stop-signal: {names: stop_signal, new: {stop_signal: SIGINT}}
stop-grace-period: {names: stop_grace_period, new: {stop_grace_period: 2s}}
healthcheck: {names: healthcheck, new: {healthcheck: {test: [CMD, cat, /version], interval: 5s}}}
no-healthcheck: {names: healthcheck, new: {healthcheck: {disable: true}}}
extra-hosts: {names: extra_hosts, new: {extra_hosts: ["db:192.0.2.1"]}}
dns: {names: dns, new: {dns: [127.0.0.1]}}
dns-order: {names: dns, old: {dns: [127.0.0.1, 127.0.0.2]}, new: {dns: [127.0.0.2, 127.0.0.1]}}
dns-search: {names: dns_search, new: {dns_search: [shop.example]}}
cap-add: {names: cap_add, new: {cap_add: [NET_ADMIN]}}
cap-drop: {names: cap_drop, new: {cap_drop: [CHOWN]}}
sysctls: {names: sysctls, new: {sysctls: {net.core.somaxconn: "512"}}}
ulimits: {names: ulimits, new: {ulimits: {nofile: 512}}}
logging: {names: logging, new: {logging: {driver: json-file, options: {max-size: 1m}}}}
new-secret: {names: secrets.one, new: {secrets: [one]}}
other-secret: {names: secrets.key, old: {secrets: [{source: one, target: key}]}, new: {secrets: [{source: two, target: key}]}}
mode-of-secret: {names: secrets.one, old: {secrets: [one]}, new: {secrets: [{source: one, mode: 0400}]}}
new-config: {names: configs./page, new: {configs: [{source: one, target: /page}]}}
other-config:
  names: configs./page
  old: {configs: [{source: one, target: /page}]}
  new: {configs: [{source: two, target: /page}]}
volume: {names: volumes, new: {volumes: ["data:/data"]}}
bind-mount: {names: volumes, new: {volumes: ["/etc/passwd:/users:ro"]}}
tmpfs: {names: volumes, new: {volumes: [{type: tmpfs, target: /scratch}]}}
network: {names: networks, old: {networks: [front]}, new: {networks: [front, back]}}
alias: {names: networks, old: {networks: [front]}, new: {networks: {front: {aliases: [other]}}}}
host-port: {names: ports, new: {ports: [{target: 80, published: 8081, mode: host}]}}
ingress-port: {names: ports, old: {ports: ["8082:80"]}, new: {ports: ["8083:80"]}}
endpoint-mode: {names: deploy.endpoint_mode, new: {deploy: {endpoint_mode: dnsrr}}}
replicas: {names: deploy.replicas, new: {deploy: {replicas: 2}}}
service-labels: {names: deploy.labels, new: {deploy: {labels: {a: b}}}}
met-constraint: {names: deploy.placement.constraints, new: {deploy: {placement: {constraints: [node.role == worker]}}}}
other-node:
  names: deploy.placement.constraints
  old: {deploy: {placement: {constraints: [node.hostname == a]}}}
  new: {deploy: {placement: {constraints: [node.hostname == b]}}}
preferences: {names: deploy.placement.preferences, new: {deploy: {placement: {preferences: [{spread: node.labels.zone}]}}}}
max-replicas: {names: deploy.placement.max_replicas_per_node, new: {deploy: {placement: {max_replicas_per_node: 1}}}}
memory-limit: {names: deploy.resources, new: {deploy: {resources: {limits: {memory: 64M}}}}}
cpu-limit: {names: deploy.resources, new: {deploy: {resources: {limits: {cpus: "0.5"}}}}}
reservation: {names: deploy.resources, new: {deploy: {resources: {reservations: {memory: 8M}}}}}
restart-policy: {names: deploy.restart_policy, new: {deploy: {restart_policy: {delay: 2s}}}}
restart-attempts:
  names: deploy.restart_policy
  old: {deploy: {restart_policy: {condition: any}}}
  new: {deploy: {restart_policy: {condition: any, max_attempts: 3}}}
update-config: {names: deploy.update_config, new: {deploy: {update_config: {monitor: 1s, order: start-first}}}}
rollback-config: {names: deploy.rollback_config, new: {deploy: {rollback_config: {parallelism: 2}}}}
