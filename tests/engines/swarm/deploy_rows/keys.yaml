# Keys of a service, one a row, on what runs otherwise.

# Refused by name.
- {name: extends, service: "extends: {service: t}", verdict: {refused: "unsupported options"}}
- {name: volume-driver, service: "volume_driver: nfs", verdict: {refused: "unsupported options"}}
- {name: volumes-from, service: "volumes_from: [t]", verdict: {refused: "unsupported options"}}
- {name: cpu-quota, service: "cpu_quota: 50000", verdict: {refused: "unsupported options"}}
- {name: cpu-shares, service: "cpu_shares: 512", verdict: {refused: "unsupported options"}}
- {name: cpuset, service: "cpuset: '0'", verdict: {refused: "unsupported options"}}
- {name: mem-limit, service: "mem_limit: 64m", verdict: {refused: "unsupported options"}}
- {name: memswap-limit, service: "memswap_limit: 64m", verdict: {refused: "unsupported options"}}

# Unknown to every schema: refused.
- {name: cpus, service: "cpus: 0.5", verdict: {refused: "Additional property cpus is not allowed"}}
- {name: mem-reservation, service: "mem_reservation: 64m", verdict: {refused: "Additional property mem_reservation is not allowed"}}
- {name: mem-swappiness, service: "mem_swappiness: 10", verdict: {refused: "Additional property mem_swappiness is not allowed"}}
- {name: pids-limit, service: "pids_limit: 10", verdict: {refused: "Additional property pids_limit is not allowed"}}
- {name: scale, service: "scale: 2", verdict: {refused: "Additional property scale is not allowed"}}
- {name: profiles, service: "profiles: [debug]", verdict: {refused: "Additional property profiles is not allowed"}}
- {name: platform, service: "platform: linux/amd64", verdict: {refused: "Additional property platform is not allowed"}}
- {name: pull-policy, service: "pull_policy: always", verdict: {refused: "Additional property pull_policy is not allowed"}}
- {name: develop, service: "develop: {watch: []}", verdict: {refused: "Additional property develop is not allowed"}}
- {name: gpus, service: "gpus: all", verdict: {refused: "Additional property gpus is not allowed"}}
- {name: runtime, service: "runtime: nvidia", verdict: {refused: "Additional property runtime is not allowed"}}
- {name: group-add, service: "group_add: [docker]", verdict: {refused: "Additional property group_add is not allowed"}}
- {name: oom-kill-disable, service: "oom_kill_disable: true", verdict: {refused: "Additional property oom_kill_disable is not allowed"}}
- {name: storage-opt, service: "storage_opt: {size: 1G}", verdict: {refused: "Additional property storage_opt is not allowed"}}
- {name: device-cgroup-rules, service: "device_cgroup_rules: ['c 1:3 mr']", verdict: {refused: "Additional property device_cgroup_rules is not allowed"}}
- {name: blkio-config, service: "blkio_config: {weight: 300}", verdict: {refused: "Additional property blkio_config is not allowed"}}
- {name: cpu-count, service: "cpu_count: 2", verdict: {refused: "Additional property cpu_count is not allowed"}}
- {name: annotations, service: "annotations: {a: b}", verdict: {refused: "Additional property annotations is not allowed"}}
- {name: attach, service: "attach: false", verdict: {refused: "Additional property attach is not allowed"}}
- {name: provider, service: "provider: {type: x}", verdict: {refused: "Additional property provider is not allowed"}}
- {name: post-start, service: "post_start: [{command: ls}]", verdict: {refused: "Additional property post_start is not allowed"}}
- {name: pre-stop, service: "pre_stop: [{command: ls}]", verdict: {refused: "Additional property pre_stop is not allowed"}}
- {name: uts, service: "uts: host", verdict: {refused: "Additional property uts is not allowed"}}
- {name: label-file, service: "label_file: a.env", verdict: {refused: "Additional property label_file is not allowed"}}
- {name: use-api-socket, service: "use_api_socket: true", verdict: {refused: "Additional property use_api_socket is not allowed"}}
- {name: dns-opt, service: "dns_opt: ['timeout:1']", verdict: {refused: "Additional property dns_opt is not allowed"}}
- {name: misspelt-key, service: "enviroment: [A=1]", verdict: {refused: "Additional property enviroment is not allowed"}}

# Ignored, with a warning.
- {name: build, service: "build: .", verdict: {warned: "Ignoring unsupported options: build"}}
- {name: build-map, service: "build: {context: ., args: {A: '1'}}", verdict: {warned: "Ignoring unsupported options: build"}}
- {name: cgroup-parent, service: "cgroup_parent: m", verdict: {warned: "Ignoring unsupported options: cgroup_parent"}}
- {name: cgroupns-mode, version: "3.9", service: "cgroupns_mode: host", verdict: {warned: "Ignoring unsupported options: cgroupns_mode"}}
- {name: devices, service: "devices: ['/dev/null:/dev/x']", verdict: {warned: "Ignoring unsupported options: devices"}}
- {name: domainname, service: "domainname: example.org", verdict: {warned: "Ignoring unsupported options: domainname"}}
- {name: external-links, service: "external_links: [redis]", verdict: {warned: "Ignoring unsupported options: external_links"}}
- {name: ipc, service: "ipc: host", verdict: {warned: "Ignoring unsupported options: ipc"}}
- {name: links, service: "links: [db]", verdict: {warned: "Ignoring unsupported options: links"}}
- {name: mac-address, service: "mac_address: 02:42:ac:11:65:43", verdict: {warned: "Ignoring unsupported options: mac_address"}}
- {name: network-mode, service: "network_mode: host", verdict: {warned: "Ignoring unsupported options: network_mode"}}
- {name: pid, service: "pid: host", verdict: {warned: "Ignoring unsupported options: pid"}}
- {name: privileged, service: "privileged: true", verdict: {warned: "Ignoring unsupported options: privileged"}}
- {name: security-opt, service: "security_opt: ['no-new-privileges:true']", verdict: {warned: "Ignoring unsupported options: security_opt"}}
- {name: shm-size, service: "shm_size: 64m", verdict: {warned: "Ignoring unsupported options: shm_size"}}
- {name: userns-mode, service: "userns_mode: host", verdict: {warned: "Ignoring unsupported options: userns_mode"}}
- {name: container-name, service: "container_name: x", verdict: {warned: "Ignoring deprecated options"}}
- {name: expose, service: "expose: ['80']", verdict: {warned: "Ignoring deprecated options"}}

# Warned of, and honoured all the same.
- name: restart-always
  service: "restart: always"
  verdict: {warned: "Ignoring unsupported options: restart", honoured: {task.RestartPolicy.Condition: any}}
- name: restart-unless-stopped
  service: "restart: unless-stopped"
  verdict: {warned: "Ignoring unsupported options: restart", honoured: {task.RestartPolicy.Condition: any}}
- name: restart-on-failure
  service: "restart: on-failure:3"
  verdict:
    warned: "Ignoring unsupported options: restart"
    honoured: {task.RestartPolicy.Condition: on-failure, task.RestartPolicy.MaxAttempts: 3}
- name: restart-no
  service: "restart: 'no'"
  verdict: {warned: "Ignoring unsupported options: restart"}
- name: restart-beside-restart-policy
  service: |
    restart: always
    deploy: {restart_policy: {condition: none}}
  verdict: {warned: "Ignoring unsupported options: restart", honoured: {task.RestartPolicy.Condition: none}}
- name: restart-no-beside-delay
  service: |
    restart: 'no'
    deploy: {restart_policy: {delay: 3s}}
  verdict: {warned: "Ignoring unsupported options: restart", honoured: {task.RestartPolicy.Condition: any}}
- name: restart-on-failure-beside-delay
  service: |
    restart: on-failure:3
    deploy: {restart_policy: {delay: 3s}}
  verdict: {warned: "Ignoring unsupported options: restart", honoured: {task.RestartPolicy.Condition: any}}
- name: restart-unknown
  service: "restart: sometimes"
  verdict: {refused: "unknown restart policy"}
  config: accepts
- name: restart-no-unquoted
  service: "restart: no"
  verdict: {20: {refused: "services.s.restart must be a string"}, 28: {warned: "Ignoring unsupported options: restart"}}

# Ignored in silence.
- {name: depends-on-list, service: "depends_on: [t]", verdict: {ignored: true}}
- {name: tmpfs-list, service: "tmpfs: [/run]", verdict: {ignored: true}}
- {name: tmpfs-string, service: "tmpfs: /run", verdict: {ignored: true}}
- {name: stdin-open, service: "stdin_open: true", verdict: {honoured: {container.OpenStdin: true}}}
- {name: dns-not-an-address, service: "dns: [not-an-ip]", verdict: {honoured: {container.DNSConfig.Nameservers: [not-an-ip]}}}

# Of a form that compose takes and deploy does not.
- name: depends-on-map
  service: "depends_on: {t: {condition: service_healthy}}"
  verdict: {refused: "services.s.depends_on must be a list"}
- {name: env-file-list, service: "env_file: [a.env]", with: {a.env: "A=1\n"}, verdict: {honoured: {container.Env: ["A=1"]}}}
- {name: env-file-string, service: "env_file: a.env", with: {a.env: "A=1\n"}, verdict: {honoured: {container.Env: ["A=1"]}}}
- name: env-file-map
  service: "env_file: [{path: a.env, required: false}]"
  with: {a.env: "A=1\n"}
  verdict: {refused: "services.s.env_file.0 must be a string"}
- {name: env-file-absent, service: "env_file: a.env", verdict: {refused: "no such file"}}
- name: env-file-quotes
  service: "env_file: a.env"
  with: {a.env: "A=\"1 2\"\n# comment\nB=$HOME # c\n"}
  verdict: {honoured: {container.Env: ['A="1 2"', "B=$HOME # c"]}}
- name: env-file-export
  service: "env_file: a.env"
  with: {a.env: "export A=1\n"}
  verdict: {refused: "contains whitespaces"}
- {name: env-file-blank-before-equals, service: "env_file: a.env", with: {a.env: "A =1\n"}, verdict: {refused: "contains whitespaces"}}
- {name: env-file-no-name, service: "env_file: a.env", with: {a.env: "=1\n"}, verdict: {refused: "no variable name"}}
- name: environment-beats-env-file
  service: "env_file: a.env\nenvironment: {A: '2'}"
  with: {a.env: "A=1\nB=1\n"}
  verdict: {honoured: {container.Env: ["A=2", "B=1"]}}
- {name: environment-map, service: "environment: {A: 1, B: 'x', C: 1.5}", verdict: {honoured: {container.Env: ["A=1", "B=x", "C=1.5"]}}}
- {name: environment-bool, service: "environment: {A: true}", verdict: {refused: "services.s.environment.A must be a"}}
- {name: environment-null, service: "environment: {A: }", env: {A: "5"}, verdict: {honoured: {container.Env: ["A=5"]}}}
- {name: environment-unset, service: "environment: [NOT_SET_ANYWHERE]", verdict: {honoured: {container.Env: [NOT_SET_ANYWHERE]}}}
- {name: command-string, service: "command: a 'b c' d", verdict: {honoured: {container.Args: [a, "b c", d]}}}
- {name: command-number, service: "command: [sleep, 5]", verdict: {refused: "services.s.command.1 must be a string"}}
- {name: entrypoint-string, service: "entrypoint: a 'b c'", verdict: {honoured: {container.Command: [a, "b c"]}}}
- {name: entrypoint-empty, service: "entrypoint: []", verdict: {ignored: true}}
- name: entrypoint-empty-text
  stack: "version: '3.8'\nservices: {s: {image: 'box:false', entrypoint: [''], command: [/busybox, sleep, '600']}}\n"
  before: [create --name entry box:1 /busybox, "commit -c 'ENTRYPOINT [\"/busybox\", \"false\"]' entry box:false", rm entry]
  verdict: {runs: true, honoured: {container.Command: [""]}}
- {name: labels-list, service: "labels: [a=b, c]", verdict: {honoured: {container.Labels.a: b, container.Labels.c: ""}}}
- {name: labels-map, service: "labels: {a: b, one: 1, e: }", verdict: {honoured: {container.Labels.a: b, container.Labels.one: "1", container.Labels.e: "", Labels.a: null}}}
- {name: labels-bool, service: "labels: {a: true}", verdict: {refused: "services.s.labels.a must be a"}}
- {name: no-image, stack: "version: '3.8'\nservices: {s: {build: .}}\n", verdict: {20: {refused: "image reference must be provided"}, 28: {refused: "invalid image reference for service s: no image specified"}}, config: accepts}
- {name: image-malformed, stack: "version: '3.8'\nservices: {s: {image: 'UPPER case'}}\n", verdict: {20: {refused: '"UPPER case" is not a valid repository/tag'}, 28: {refused: 'invalid image reference for service s: invalid reference format'}}, config: accepts}
- {name: image-upper-case, stack: "version: '3.8'\nservices: {s: {image: Nginx}}\n", verdict: {20: {refused: '"Nginx" is not a valid repository/tag'}, 28: {refused: 'repository name (library/Nginx) must be lowercase'}}, config: accepts}

# Supported, often assumed not to be.
- {name: cap-add, service: "cap_add: [NET_ADMIN]", verdict: {honoured: {container.CapabilityAdd: [CAP_NET_ADMIN]}}}
- {name: cap-drop, service: "cap_drop: [ALL]", verdict: {honoured: {container.CapabilityDrop: [ALL]}}}
- {name: sysctls-map, service: "sysctls: {net.core.somaxconn: 1024}", verdict: {honoured: {container.Sysctls: {net.core.somaxconn: "1024"}}}}
- {name: sysctls-list, service: "sysctls: [net.core.somaxconn=1024]", verdict: {honoured: {container.Sysctls: {net.core.somaxconn: "1024"}}}}
- name: ulimits
  service: "ulimits: {nproc: 100, nofile: {soft: 10, hard: 20}}"
  verdict: {honoured: {container.Ulimits: [{Name: nofile, Hard: 20, Soft: 10}, {Name: nproc, Hard: 100, Soft: 100}]}}
- {name: init, service: "init: true", verdict: {honoured: {container.Init: true}}}
- {name: init-before-3.7, version: "3.6", service: "init: true", verdict: {refused: "Additional property init is not allowed"}}
- {name: stop-signal, service: "stop_signal: SIGQUIT", verdict: {honoured: {container.StopSignal: SIGQUIT}}}
- {name: stop-grace-period, service: "stop_grace_period: 1m30s", verdict: {honoured: {container.StopGracePeriod: 90000000000}}}
- {name: stop-grace-period-number, service: "stop_grace_period: 90", verdict: {refused: "services.s.stop_grace_period must be a"}}
- {name: extra-hosts, service: "extra_hosts: ['a:192.0.2.1']", verdict: {honoured: {container.Hosts: ["192.0.2.1 a"]}}}
- {name: extra-hosts-equals, service: "extra_hosts: ['a=192.0.2.1']", verdict: {20: {ignored: true}, 26: {honoured: {container.Hosts: ["192.0.2.1 a"]}}}}
- {name: dns, service: "dns: [192.0.2.1]", verdict: {honoured: {container.DNSConfig.Nameservers: [192.0.2.1]}}}
- {name: dns-search, service: "dns_search: [example.org]", verdict: {honoured: {container.DNSConfig.Search: [example.org]}}}
- {name: read-only, service: "read_only: true", verdict: {honoured: {container.ReadOnly: true}}}
- {name: isolation, service: "isolation: default", verdict: {honoured: {container.Isolation: default}}}
- {name: credential-spec, service: "credential_spec: {file: my.json}", verdict: {honoured: {container.Privileges.CredentialSpec.File: my.json}}}
- {name: oom-score-adj, version: "3.13", service: "oom_score_adj: 100", verdict: {20: {refused: "unsupported Compose file version: 3.13"}, 28: {ignored: true}}}
- {name: oom-score-adj-3.8, service: "oom_score_adj: 100", verdict: {refused: "Additional property oom_score_adj is not allowed"}}
- {name: hostname, service: "hostname: h", verdict: {honoured: {container.Hostname: h}}}
- {name: hostname-template, service: "hostname: '{{.Node.Hostname}}-{{.Task.Slot}}'", verdict: {honoured: {container.Hostname: "{{.Node.Hostname}}-{{.Task.Slot}}"}}}
- {name: tty, service: "tty: true", verdict: {honoured: {container.TTY: true}}}
- {name: user, service: "user: '1000:1000'", verdict: {honoured: {container.User: "1000:1000"}}}
- {name: user-number, service: "user: 1000", verdict: {refused: "services.s.user must be a string"}}
- {name: working-dir, service: "working_dir: /srv", verdict: {honoured: {container.Dir: /srv}}}
- name: logging
  service: "logging: {driver: json-file, options: {max-size: 10m, max-file: '3'}}"
  verdict: {honoured: {task.LogDriver: {Name: json-file, Options: {max-file: "3", max-size: 10m}}}}
- {name: logging-option-number, service: "logging: {driver: json-file, options: {max-file: 3}}", verdict: {honoured: {task.LogDriver.Options: {max-file: "3"}}}}
- {name: log-driver, service: "log_driver: json-file", verdict: {refused: "Additional property log_driver is not allowed"}}

# Health.
- name: healthcheck-string
  service: "healthcheck: {test: 'ls || exit 1', interval: 10s, timeout: 2s, retries: 4, start_period: 5s}"
  verdict:
    honoured:
      container.Healthcheck:
        {Test: [CMD-SHELL, ls || exit 1], Interval: 10000000000, Timeout: 2000000000, Retries: 4, StartPeriod: 5000000000}
- {name: healthcheck-list, service: "healthcheck: {test: [CMD, ls]}", verdict: {honoured: {container.Healthcheck: {Test: [CMD, ls]}}}}
- {name: healthcheck-list-without-cmd, service: "healthcheck: {test: [ls]}", verdict: {honoured: {container.Healthcheck.Test: [ls]}}}
- {name: healthcheck-none, service: "healthcheck: {test: [NONE]}", verdict: {honoured: {container.Healthcheck: {Test: [NONE]}}}}
- {name: healthcheck-disable, service: "healthcheck: {disable: true}", verdict: {honoured: {container.Healthcheck: {Test: [NONE]}}}}
- {name: healthcheck-disable-and-test, service: "healthcheck: {disable: true, test: ls}", verdict: {refused: "test and disable can't be set at the same time"}, config: accepts}
- {name: healthcheck-interval-number, service: "healthcheck: {test: ls, interval: 10}", verdict: {refused: "services.s.healthcheck.interval must be a string"}}
- {name: healthcheck-start-interval, version: "3.12", service: "healthcheck: {test: ls, start_interval: 2s}", verdict: {20: {refused: "unsupported Compose file version: 3.12"}, 26: {honoured: {container.Healthcheck.StartInterval: 2000000000}}}}
- {name: healthcheck-start-interval-3.8, service: "healthcheck: {test: ls, start_interval: 2s}", verdict: {refused: "Additional property start_interval is not allowed"}}
- {name: healthcheck-interval-under-1ms, service: "healthcheck: {test: ls, interval: 1us}", verdict: {refused: "Interval"}, config: accepts}
- {name: healthcheck-disable-and-none, service: "healthcheck: {disable: true, test: [NONE]}", verdict: {refused: "test and disable can't be set at the same time"}, config: accepts}
- {name: healthcheck-disable-and-empty, service: "healthcheck: {disable: true, test: []}", verdict: {honoured: {container.Healthcheck: {Test: [NONE]}}}}
- {name: healthcheck-disable-and-empty-text, service: "healthcheck: {disable: true, test: ''}", verdict: {refused: "test and disable can't be set at the same time"}, config: accepts}
- {name: healthcheck-disable-false, service: "healthcheck: {disable: false, test: ls}", verdict: {honoured: {container.Healthcheck: {Test: [CMD-SHELL, ls]}}}}
- {name: healthcheck-disable-and-interval, service: "healthcheck: {disable: true, interval: 1us}", verdict: {honoured: {container.Healthcheck: {Test: [NONE]}}}}
- {name: healthcheck-start-period-negative, service: "healthcheck: {test: ls, start_period: '-5s'}", verdict: {refused: "StartPeriod in HealthConfig cannot be less than 1ms"}, config: accepts}
- {name: healthcheck-start-interval-under-1ms, version: "3.12", service: "healthcheck: {test: ls, start_interval: 1us}", verdict: {20: {refused: "unsupported"}, 28: {refused: "StartInterval in HealthConfig cannot be less than 1ms"}}, config: accepts}
- {name: healthcheck-none-and-more, service: "command: [/busybox, sleep, '600']\nhealthcheck: {test: [NONE, /busybox, 'false'], interval: 1s}", verdict: {runs: true}}
- {name: healthcheck-fails, service: "command: [/busybox, sleep, '600']\nhealthcheck: {test: [CMD, /nowhere], interval: 1s, retries: 1}", verdict: {fails: "unhealthy container"}}
- name: healthcheck-of-no-kind
  stack: |
    version: "3.8"
    services:
      s: {image: "box:1", command: [/busybox, sleep, "600"], healthcheck: {test: [/busybox, "true"], interval: 1s}}
      t: {image: "box:1", command: [/busybox, sleep, "600"], healthcheck: {test: [CMD, /busybox, "true"], interval: 5s}}
  verdict: {waits: starting}
- name: healthcheck-of-lower-case
  stack: |
    version: "3.8"
    services:
      s: {image: "box:1", command: [/busybox, sleep, "600"], healthcheck: {test: [cmd, /busybox, "true"], interval: 1s}}
      t: {image: "box:1", command: [/busybox, sleep, "600"], healthcheck: {test: [CMD, /busybox, "true"], interval: 5s}}
  verdict: {waits: starting}
- {name: healthcheck-without-command, stack: "version: '3.8'\nservices: {s: {image: 'box:1', command: [/busybox, sleep, '600'], healthcheck: {test: [CMD], interval: 1s}}}\n", verdict: {ends: true}}

# Accounts of Windows, on Linux.
- {name: credential-spec-empty, service: "credential_spec: {}", verdict: {ignored: true}}
- {name: credential-spec-two, service: "credential_spec: {file: a, registry: b}", verdict: {refused: 'cannot specify both "File" and "Registry"'}, config: accepts}
- {name: credential-spec-config-and-file, service: "credential_spec: {config: c, file: a}", top: "configs: {c: {file: c.txt}}\n", with: {c.txt: x}, verdict: {refused: 'cannot specify both "Config" and "File"'}, config: accepts}
- {name: credential-spec-config-undefined, service: "credential_spec: {config: c}", verdict: {refused: 'undefined config "c"'}, config: accepts}
- {name: credential-spec-config, service: "credential_spec: {config: c}", top: "configs: {c: {file: c.txt}}\n", with: {c.txt: x}, verdict: {honoured: {container.Configs.0.ConfigName: c}}}
- {name: credential-spec-on-linux, service: "command: [/busybox, sleep, '600']\ncredential_spec: {file: my.json}", verdict: {fails: "invalid --security-opt 2"}}

# Twice.
- {name: cap-add-twice, service: "cap_add: [NET_ADMIN, NET_ADMIN]", verdict: {refused: "services.s.cap_add array items[0,1] must be unique"}}
- {name: environment-twice, service: "environment: [A=1, A=2]", verdict: {honoured: {container.Env: ["A=2"]}}}
- {name: environment-same-twice, service: "environment: [A=1, A=1]", verdict: {refused: "must be unique"}}
- {name: dns-twice, service: "dns: [192.0.2.1, 192.0.2.1]", verdict: {refused: "must be unique"}}
- {name: depends-on-twice, service: "depends_on: [t, t]", verdict: {refused: "must be unique"}}
- {name: networks-twice, service: "networks: [default, default]", verdict: {refused: "must be unique"}}
- {name: command-twice, service: "command: [a, a]", verdict: {honoured: {container.Args: [a, a]}}}

# Values.
- {name: hostname-64, service: "hostname: a234567890123456789012345678901234567890123456789012345678901234", verdict: {honoured: {container.Hostname: a234567890123456789012345678901234567890123456789012345678901234}}}
- {name: hostname-dots, service: "hostname: a.example.org", verdict: {honoured: {container.Hostname: a.example.org}}}
- {name: hostname-underscore, service: "hostname: a_b", verdict: {honoured: {container.Hostname: a_b}}}
- {name: healthcheck-without-test, service: "healthcheck: {interval: 10s}", verdict: {honoured: {container.Healthcheck: {Interval: 10000000000}}}}
- {name: healthcheck-retries-string, service: "healthcheck: {test: ls, retries: '3'}", verdict: {refused: "services.s.healthcheck.retries must be a number"}}
- {name: healthcheck-start-interval-3.12, version: "3.12", service: "healthcheck: {start_interval: 2s, start_period: 9s}", verdict: {20: {refused: "unsupported"}, 26: {honoured: {container.Healthcheck.StartInterval: 2000000000}}}}
- {name: duration-without-unit, service: "stop_grace_period: '90'", verdict: {refused: "services.s.stop_grace_period Does not match format 'duration'"}}
- {name: duration-days, service: "stop_grace_period: 1d", verdict: {refused: "services.s.stop_grace_period Does not match format 'duration'"}}
- {name: duration-zero, service: "stop_grace_period: 0s", verdict: {honoured: {container.StopGracePeriod: 0}}}
- {name: duration-negative, service: "stop_grace_period: -5s", verdict: {honoured: {container.StopGracePeriod: -5000000000}}}
- {name: ulimit-unlimited, service: "ulimits: {memlock: -1}", verdict: {honoured: {container.Ulimits: [{Name: memlock, Hard: -1, Soft: -1}]}}}
- {name: ulimit-unknown, service: "ulimits: {files: 10}", verdict: {honoured: true}}
- {name: ulimit-string, service: "ulimits: {nofile: '10'}", verdict: {refused: "services.s.ulimits.nofile must be a"}}
- {name: ulimit-soft-only, service: "ulimits: {nofile: {soft: 10}}", verdict: {refused: "hard is required"}}
- {name: extra-hosts-map, service: "extra_hosts: {a: 192.0.2.1}", verdict: {honoured: {container.Hosts: ["192.0.2.1 a"]}}}
- {name: extra-hosts-gateway, service: "extra_hosts: ['a:host-gateway']", verdict: {honoured: {container.Hosts: ["host-gateway a"]}}}
- {name: command-empty, service: "command: []", verdict: {ignored: true}}
- {name: command-null, service: "command: ", verdict: {refused: "services.s.command must be a string"}}
- {name: environment-empty-value, service: "environment: ['A=']", verdict: {honoured: {container.Env: ["A="]}}}
- {name: env-file-name-only, service: "env_file: a.env", with: {a.env: "A\nNOT_SET_ANYWHERE\n"}, env: {A: "1"}, verdict: {honoured: {container.Env: ["A=1"]}}}
- {name: env-file-later-wins, service: "env_file: [a.env, b.env]", with: {a.env: "A=1\n", b.env: "A=2\n"}, verdict: {honoured: {container.Env: ["A=2"]}}}
- {name: env-file-variable, service: "env_file: a.env", with: {a.env: "A=1\nB=${A}\n"}, verdict: {honoured: {container.Env: ["A=1", "B=${A}"]}}}
- {name: stop-signal-unknown, service: "stop_signal: SIGNOPE", verdict: {honoured: {container.StopSignal: SIGNOPE}}}
- {name: cap-add-without-cap, service: "cap_add: [CAP_SYS_ADMIN, net_raw]", verdict: {honoured: {container.CapabilityAdd: [CAP_NET_RAW, CAP_SYS_ADMIN]}}}
- {name: cap-add-unknown, service: "cap_add: [FLY]", verdict: {honoured: true}}
- {name: image-digest, stack: "version: '3.8'\nservices: {s: {image: 'box@sha256:0123456789012345678901234567890123456789012345678901234567890123'}}\n", verdict: {honoured: {container.Image: "box@sha256:0123456789012345678901234567890123456789012345678901234567890123"}}}
