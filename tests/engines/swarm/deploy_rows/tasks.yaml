# What Swarm accepts and each node then rejects, and templates, which Swarm expands for each task.

# Values of containers: planner/input/stackfile/rejected_values.cpp
- name: task-capability
  service: |
    command: [/busybox, sleep, "600"]
    cap_add: [NET_ADMINN]
  verdict: {fails: 'unknown capability: "CAP_NET_ADMINN"'}
- name: task-capability-drop
  service: |
    command: [/busybox, sleep, "600"]
    cap_drop: [FOO]
  verdict: {fails: 'unknown capability: "CAP_FOO"'}
- name: task-working-dir
  service: |
    command: [/busybox, sleep, "600"]
    working_dir: app
  verdict: {fails: "it needs to be an absolute path"}
- name: task-signal
  service: |
    command: [/busybox, sleep, "600"]
    stop_signal: SIGFOO
  verdict: {fails: "nvalid signal: SIGFOO"}
- name: task-isolation
  service: |
    command: [/busybox, sleep, "600"]
    isolation: process
  verdict: {fails: "invalid isolation 'process' on linux"}
- name: task-nameless-variable
  service: |
    command: [/busybox, sleep, "600"]
    environment: ["=a"]
  verdict: {fails: "invalid environment variable: =a"}
- name: task-memory
  service: |
    command: [/busybox, sleep, "600"]
    deploy: {resources: {limits: {memory: 5M}}}
  verdict: {fails: "inimum memory limit allowed is 6MB"}
- name: task-sysctl
  service: |
    command: [/busybox, sleep, "600"]
    sysctls: {vm.max_map_count: 262144}
  verdict: {fails: "is not in a separate kernel namespace"}
- name: task-sysctl-hostname
  service: |
    command: [/busybox, sleep, "600"]
    sysctls: {kernel.hostname: a}
  verdict: {fails: "kernel.hostname"}
- name: task-sysctl-own
  service: |
    command: [/busybox, sleep, "9999"]
    sysctls: {net.core.somaxconn: 1024, kernel.msgmax: 65536, kernel.shmmax: 100000000, fs.mqueue.msg_max: 20, kernel.domainname: a}
  verdict: {runs: true}
- name: task-ulimit
  service: |
    command: [/busybox, sleep, "600"]
    ulimits: {nofile: {soft: 20, hard: 10}}
  verdict: {fails: ""}
- name: task-host
  service: |
    command: [/busybox, sleep, "600"]
    extra_hosts: ['db:database']
  verdict: {fails: 'invalid IP address in add-host: "database"'}
- name: task-dns
  service: |
    command: [/busybox, sleep, "600"]
    dns: [resolver]
  verdict: {20: {runs: true}, 28: {fails: "resolver"}}
- name: task-log-option
  service: |
    command: [/busybox, sleep, "600"]
    logging: {driver: json-file, options: {max-sizes: 10m}}
  verdict: {fails: "unknown log opt 'max-sizes'"}
- name: task-log-option-default
  service: |
    command: [/busybox, sleep, "600"]
    logging: {options: {max-sizes: 10m}}
  verdict: {fails: "unknown log opt 'max-sizes'"}
- name: task-log-option-local
  service: |
    command: [/busybox, sleep, "600"]
    logging: {driver: local, options: {labels: a}}
  verdict: {fails: "unknown log opt 'labels'"}
- name: task-log-option-journald
  service: |
    command: [/busybox, sleep, "600"]
    logging: {driver: journald, options: {max-size: 10m}}
  verdict: {fails: "unknown log opt 'max-size'"}
- name: task-log-option-syslog
  service: |
    command: [/busybox, sleep, "600"]
    logging: {driver: syslog, options: {syslog-adress: 'udp://192.0.2.1:514'}}
  verdict: {fails: "unknown log opt 'syslog-adress'"}
- name: task-log-mode
  service: |
    command: [/busybox, sleep, "600"]
    logging: {driver: json-file, options: {mode: fast}}
  verdict: {fails: "logging mode not supported: fast"}
- name: task-log-size
  service: |
    command: [/busybox, sleep, "600"]
    logging: {driver: json-file, options: {max-size: 10x}}
  verdict: {fails: "failed to initialize logging driver"}
- name: task-log-files
  service: |
    command: [/busybox, sleep, "600"]
    logging: {driver: json-file, options: {max-file: '0'}}
  verdict: {fails: "max-file cannot be less than 1"}
- name: task-log-options-known
  service: |
    command: [/busybox, sleep, "9999"]
    logging:
      driver: json-file
      options: {max-size: 10m, max-file: "3", compress: "true", labels: a, labels-regex: a, env: a, env-regex: a, tag: a, mode: non-blocking, max-buffer-size: 4m}
  verdict: {runs: true}
- name: task-mount-twice
  service: |
    command: [/busybox, sleep, "600"]
    volumes: ['dat:/data', 'dat:/data/']
  top: "volumes: {dat: }\n"
  verdict: {fails: "uplicate mount point"}
- name: task-path-missing
  service: |
    command: [/busybox, sleep, "600"]
    volumes: ['/nosuch:/data']
  verdict: {fails: "bind source path does not exist"}
- name: task-volume-name
  service: |
    command: [/busybox, sleep, "600"]
    volumes: ['dat:/data']
  top: "volumes: {dat: {name: 'a b'}}\n"
  verdict: {fails: "invalid characters for a local volume name"}

# Limits of the kernel and of runc: planner/base/docker/container_values.hpp
- {name: task-ulimit-unknown, service: "command: [/busybox, sleep, '600']\nulimits: {nofiles: 10}\n", verdict: {fails: "wrong rlimit value: RLIMIT_NOFILES"}}
- {name: task-cpus-under-a-hundredth, service: "command: [/busybox, sleep, '600']\ndeploy: {resources: {limits: {cpus: '0.005'}}}\n", verdict: {fails: "invalid argument"}}
- {name: task-cpus-a-hundredth, service: "command: [/busybox, sleep, '9999']\ndeploy: {resources: {limits: {cpus: '0.01'}}}\n", verdict: {runs: true}}
- {name: task-hostname-64, service: "command: [/busybox, sleep, '9999']\nhostname: a234567890123456789012345678901234567890123456789012345678901234\n", verdict: {runs: true}}
- {name: task-hostname-65, service: "command: [/busybox, sleep, '600']\nhostname: a2345678901234567890123456789012345678901234567890123456789012345\n", verdict: {fails: "sethostname"}}
- {name: task-user-too-large, service: "command: [/busybox, sleep, '600']\nuser: '4294967294'\n", verdict: {fails: "uids and gids must be in range 0-2147483647"}}
- {name: task-user-negative, service: "command: [/busybox, sleep, '600']\nuser: '-1'\n", verdict: {fails: "uids and gids must be in range 0-2147483647"}}
- {name: task-user-of-three-parts, service: "command: [/busybox, sleep, '600']\nuser: '1:2:3'\n", verdict: {20: {runs: true}, 28: {fails: "unable to find group 2:3"}}}
- {name: task-sysctl-of-node, service: "command: [/busybox, sleep, '600']\nsysctls: {net.core.rmem_max: 1048576}\n", verdict: {fails: "/proc/sys/net/core/rmem_max"}}
- {name: task-sysctl-backlog, service: "command: [/busybox, sleep, '600']\nsysctls: {net.core.netdev_max_backlog: 1000}\n", verdict: {fails: "/proc/sys/net/core/netdev_max_backlog"}}
- {name: task-sysctl-conntrack, service: "command: [/busybox, sleep, '600']\nsysctls: {net.netfilter.nf_conntrack_max: 100000}\n", verdict: {fails: "nf_conntrack_max"}}
- {name: task-sysctl-gone, service: "command: [/busybox, sleep, '600']\nsysctls: {net.ipv4.tcp_tw_recycle: 1}\n", verdict: {fails: "/proc/sys/net/ipv4/tcp_tw_recycle"}}
- {name: task-path-of-windows, service: "command: [/busybox, sleep, '600']\nvolumes: ['F:/data:/data']\n", verdict: {fails: "must be an absolute path: F:/data"}}
- {name: task-mount-in-proc, service: "command: [/busybox, sleep, '600']\nvolumes: ['/tmp:/proc/x']\n", verdict: {fails: "inside /proc"}}
- {name: task-log-driver-unknown, service: "command: [/busybox, sleep, '600']\nlogging: {driver: jsonfile}\n", verdict: {pending: "missing plugin"}}
- {name: task-log-compress, service: "command: [/busybox, sleep, '600']\nlogging: {driver: local, options: {compress: maybe}}\n", verdict: {fails: "error reading compress log option"}}
- {name: task-ulimit-unlimited, service: "command: [/busybox, sleep, '600']\nulimits: {nofile: -1}\n", verdict: {fails: "rlimit"}}
- {name: task-network-mtu, service: "command: [/busybox, sleep, '600']\nnetworks: [net]\n", top: "networks: {net: {driver_opts: {com.docker.network.driver.mtu: abc}}}\n", verdict: {fails: "failed to parse abc"}}
- {name: task-volume-driver-unknown, service: "command: [/busybox, sleep, '600']\nvolumes: ['vol:/data']\n", top: "volumes: {vol: {driver: nosuch}}\n", verdict: {pending: "missing plugin"}}

# A template that prints braces: compose files may hold those of another program.
- name: template-braces
  service: |
    environment: {A: '{{"{{"}} title }}'}
    command: [/busybox, sh, -c, '[ "$$A" = "{{ title }}" ] && exit 42']
  verdict: {fails: "non-zero exit (42)"}

# A device that is mounted can be seen and not opened.
- name: task-device
  service: |
    volumes: ["/dev/fuse:/dev/fuse"]
    command: [/busybox, sh, -c, "/busybox dd if=/dev/fuse count=1 2>&1 | /busybox grep -q 'not permitted' && exit 42"]
  verdict: {fails: "non-zero exit (42)"}

# Cluster volumes: the client makes none.
- name: cluster-volume
  service: "volumes: [{type: cluster, source: dat, target: /data}]"
  top: "volumes: {dat: {driver: csi, x-cluster-spec: {group: a}}}\n"
  verdict: {20: {refused: "volume type must be volume, bind, tmpfs or npipe"}, 26: {pending: "cannot fulfill requested CSI volume mounts"}}
  config: accepts

# Templates: planner/base/docker/task_template.cpp
- {name: template-hostname, service: "hostname: '{{.Node.Hostnam}}'", verdict: {refused: "expanding hostname failed"}, config: accepts}
- {name: template-environment, service: "environment: {A: '{{.Task.Slott}}'}", verdict: {refused: "expanding env failed"}, config: accepts}
- {name: template-node-labels, service: "environment: {A: '{{index .Node.Labels \"zone\"}}'}", verdict: {refused: "can't evaluate field Labels"}, config: accepts}
- {name: template-function, service: "environment: {A: '{{upper .Node.Hostname}}'}", verdict: {refused: 'function "upper" not defined'}, config: accepts}
- {name: template-unclosed, service: "environment: {A: '{{.Node.Hostname'}", verdict: {refused: "unclosed action"}, config: accepts}
- {name: template-empty, service: "environment: {A: '{{}}'}", verdict: {refused: "missing value for command"}, config: accepts}
- {name: template-mount-source, service: "volumes: ['/tmp/{{.Task.Slott}}:/data']", verdict: {refused: "expanding mounts failed"}, config: accepts}
- {name: template-mount-target, service: "volumes: [{type: bind, source: /tmp, target: '/x{{.Task.Slott}}'}]", verdict: {refused: "expanding mounts failed"}, config: accepts}
- {name: template-label-by-name, service: "deploy: {labels: {a: b}}\nenvironment: {A: '{{.Service.Labels.a}}'}\n", verdict: {refused: 'map has no entry for key "a"'}, config: accepts}
- name: template-known
  service: |
    deploy: {labels: {a: "1"}}
    hostname: "{{.Service.Name}}-{{.Task.Slot}}"
    environment:
      A: '{{.Service.ID}} {{.Service.Name}} {{index .Service.Labels "a"}} {{.Node.ID}} {{.Node.Hostname}}'
      B: '{{.Node.Platform.OS}} {{.Node.Platform.Architecture}} {{.Node.Platform}} {{.Task.ID}} {{.Task.Name}} {{.Task.Slot}}'
      C: '{{if eq .Task.Slot "1"}}first{{else}}{{printf "%s" .Task.Slot}}{{end}} {{join .Node.Hostname "a"}} .Node.Hostname}}'
  verdict: {honoured: true}
- {name: template-elsewhere, service: "labels: {a: '{{.Task.Slott}}'}\nworking_dir: '/{{.Task.Slott}}'\n", verdict: {honoured: true}}

# Names of networks: rule name-refused
- {name: network-name-dot, service: "networks: [meet.example]", top: "networks: {meet.example: }\n", verdict: {refused: "name must be valid as a DNS name component"}, config: accepts}
- {name: network-name-blank, service: "networks: [net]", top: "networks: {net: {name: 'a b'}}\n", verdict: {refused: "name must be valid as a DNS name component"}, config: accepts}

# Words that the client writes in lower case.
- {name: endpoint-mode-upper-case, service: "deploy: {endpoint_mode: DNSRR}", verdict: {honoured: {EndpointSpec.Mode: dnsrr}}}

# A $ that begins no variable: a variable behind it hides the error, one before it does not.
- {name: dollar-overlooked, service: "environment: {A: 'x $? y $HOST_OF_DEPLOY'}", verdict: {honoured: {container.Env.0: "A=x ? y "}}}
- {name: dollar-refused, service: "environment: {A: 'x $HOST_OF_DEPLOY y $?'}", verdict: {refused: "invalid interpolation format"}}
- {name: dollar-in-default, service: "environment: {A: '${HASH_OF_DEPLOY:-$2y$05$abc}'}", verdict: {honoured: {container.Env.0: "A=$2y$05$abc"}}}

# Ports of the host itself, published in host mode: rule port-taken-from-host
- {name: host-port-gossip-tcp, service: "command: [/busybox, sleep, '999']\nports: [{target: 80, published: 7946, mode: host}]\n", verdict: {fails: "address already in use"}}
- {name: host-port-gossip-udp, service: "command: [/busybox, sleep, '999']\nports: [{target: 80, published: 7946, protocol: udp, mode: host}]\n", verdict: {fails: "address already in use"}}
- {name: host-port-vxlan, service: "command: [/busybox, sleep, '999']\nports: [{target: 80, published: 4789, protocol: udp, mode: host}]\n", verdict: {fails: "address already in use"}}

# Values of log options, other spellings, templates in volumes, and names of networks that exist.
- {name: task-log-size-zero, service: "command: [/busybox, sleep, '600']\nlogging: {driver: json-file, options: {max-size: '0'}}\n", verdict: {fails: "max-size must be a positive"}}
- {name: task-log-size-negative, service: "command: [/busybox, sleep, '600']\nlogging: {driver: json-file, options: {max-size: '-1'}}\n", verdict: {fails: "invalid size"}}
- {name: task-log-size-no-driver, service: "command: [/busybox, sleep, '600']\nlogging: {options: {max-size: tenmb}}\n", verdict: {fails: "invalid size"}}
- {name: task-log-buffer-size, service: "command: [/busybox, sleep, '600']\nlogging: {driver: json-file, options: {mode: non-blocking, max-buffer-size: lots}}\n", verdict: {fails: "max-buffer-size"}}
- {name: task-log-facility, service: "command: [/busybox, sleep, '600']\nlogging: {driver: syslog, options: {syslog-facility: foo}}\n", verdict: {fails: "invalid syslog facility"}}
- {name: task-log-format, service: "command: [/busybox, sleep, '600']\nlogging: {driver: syslog, options: {syslog-format: bar}}\n", verdict: {fails: "nvalid syslog format"}}
- {name: task-log-gelf-port, service: "command: [/busybox, sleep, '600']\nlogging: {driver: gelf, options: {gelf-address: 'udp://host'}}\n", verdict: {fails: "host:port"}}
- {name: task-log-tag, service: "command: [/busybox, sleep, '600']\nlogging: {driver: json-file, options: {tag: '{{.Nmae}}'}}\n", verdict: {fails: "evaluate field Nmae"}}
- {name: task-log-tag-of-swarm, service: "command: [/busybox, sleep, '600']\nlogging: {driver: json-file, options: {tag: '{{.Service.Name}}'}}\n", verdict: {fails: "evaluate field Service"}}
- {name: task-log-tag-known, service: "command: [/busybox, sleep, '600']\nlogging: {driver: json-file, options: {tag: '{{.ID}}{{.FullID}}{{.Name}}{{.ImageID}}{{.ImageFullID}}{{.ImageName}}{{.DaemonName}}{{.Hostname}}{{.Command}}{{.ContainerName}}{{.LogPath}}{{.Config}}'}}\n", verdict: {runs: true}}
- {name: task-nofile-hard-unlimited, service: "command: [/busybox, sleep, '600']\nulimits: {nofile: {soft: -1, hard: -1}}\n", verdict: {fails: "rlimit"}}
- {name: task-entrypoint-one-word, service: "entrypoint: ['/busybox sleep 600']\n", verdict: {fails: "no such file"}}
- {name: template-volume-name, service: "volumes: ['vol:/d']\n", top: "volumes: {vol: {name: 'd{{.Task.Slo}}'}}\n", verdict: {refused: "expanding mounts failed"}, config: accepts}
- {name: template-volume-option, service: "volumes: ['vol:/d']\n", top: "volumes: {vol: {driver_opts: {type: nfs, device: ':/{{.Task.Slo}}'}}}\n", verdict: {refused: "expanding mounts failed"}, config: accepts}
- {name: template-without-end, service: "environment: {A: '{{if .Task.Slot}}x'}\n", verdict: {refused: "unexpected EOF"}, config: accepts}
- {name: network-name-unused, service: "init: true\n", top: "networks: {un.used: }\n", verdict: {honoured: true}}
- {name: network-name-ingress, service: "networks: [net]\n", top: "networks: {net: {name: ingress}}\n", verdict: {refused: "already exists"}, config: accepts}
- {name: network-name-host, service: "networks: [net]\n", top: "networks: {net: {name: host}}\n", verdict: {refused: "failed to create network host"}, config: accepts}
