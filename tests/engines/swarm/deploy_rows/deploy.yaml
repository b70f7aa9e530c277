# The keys of `deploy`.
- {name: mode-unknown, service: "deploy: {mode: everywhere}", verdict: {refused: "Unknown mode: everywhere"}, config: accepts}
- {name: mode-global, service: "deploy: {mode: global}", verdict: {honoured: {Mode.Replicated: null}}}
- {name: replicas-with-global, service: "deploy: {mode: global, replicas: 2}", verdict: {refused: "replicas can only be used with replicated"}, config: accepts}
- {name: replicas-zero, service: "deploy: {replicas: 0}", verdict: {honoured: {Mode.Replicated.Replicas: 0}}}
- {name: replicas-negative, service: "deploy: {replicas: -1}", verdict: {refused: "-1 overflows uint"}}
- {name: replicated-job, service: "deploy: {mode: replicated-job, replicas: 3}", verdict: {20: {refused: "Unknown mode: replicated-job"}, 26: {honoured: {Mode.ReplicatedJob: {MaxConcurrent: 3, TotalCompletions: 3}}}}}
- {name: global-job, service: "deploy: {mode: global-job}", verdict: {20: {refused: "Unknown mode: global-job"}, 26: {honoured: {Mode.Replicated: null}}}}
- {name: replicas-with-global-job, service: "deploy: {mode: global-job, replicas: 2}", verdict: {20: {refused: "Unknown mode: global-job"}, 26: {refused: "replicas can only be used with replicated or replicated-job mode"}}, config: accepts}
- {name: job-with-update-config, service: "deploy: {mode: replicated-job, update_config: {parallelism: 1}}", verdict: {20: {refused: "Unknown mode: replicated-job"}, 26: {refused: "Jobs may not have an update config"}}, config: accepts}
- {name: job-with-rollback-config, service: "deploy: {mode: replicated-job, rollback_config: {parallelism: 1}}", verdict: {20: {refused: "Unknown mode: replicated-job"}, 26: {honoured: {RollbackConfig.Parallelism: 1}}}, config: accepts}
- {name: job-restart-any, service: "deploy: {mode: replicated-job, restart_policy: {condition: any}}", verdict: {20: {refused: "Unknown mode: replicated-job"}, 26: {honoured: {task.RestartPolicy.Condition: any}}}, config: accepts}
- {name: job-restart, service: "restart: always\ndeploy: {mode: replicated-job}", verdict: {20: {refused: "Unknown mode: replicated-job"}, 26: {warned: "Ignoring unsupported options: restart", honoured: {task.RestartPolicy.Condition: any}}}, config: accepts}
- {name: deploy-labels, service: "deploy: {labels: {a: b}}", verdict: {honoured: {Labels: {a: b}, container.Labels: null}}}
- {name: deploy-labels-list, service: "deploy: {labels: [a=b]}", verdict: {honoured: {Labels: {a: b}}}}
- {name: deploy-unknown-key, service: "deploy: {replica: 2}", verdict: {refused: "Additional property replica is not allowed"}}
- {name: update-config, service: "deploy: {update_config: {parallelism: 2, delay: 5s, failure_action: rollback, monitor: 20s, max_failure_ratio: 0.2, order: start-first}}", verdict: {honoured: {UpdateConfig: {Parallelism: 2, Delay: 5000000000, FailureAction: rollback, Monitor: 20000000000, MaxFailureRatio: 0.2, Order: start-first}}}}
- {name: update-config-empty, service: "deploy: {update_config: {order: start-first}}", verdict: {honoured: {UpdateConfig.Parallelism: 1}}}
- {name: update-parallelism-zero, service: "deploy: {update_config: {parallelism: 0}}", verdict: {honoured: {UpdateConfig.Parallelism: 0}}}
- {name: update-order-unknown, service: "deploy: {update_config: {order: first}}", verdict: {refused: "order must be one of the following"}}
- {name: update-failure-action-unknown, service: "deploy: {update_config: {failure_action: stop}}", verdict: {refused: "unrecognized update failure action stop"}, config: accepts}
- {name: update-failure-ratio-above-one, service: "deploy: {update_config: {max_failure_ratio: 1.5}}", verdict: {refused: "update-maxfailureratio cannot be less than 0 or bigger than 1"}, config: accepts}
- {name: rollback-failure-action-rollback, service: "deploy: {rollback_config: {failure_action: rollback}}", verdict: {honoured: {RollbackConfig.FailureAction: rollback}}, config: accepts}
- {name: restart-policy, service: "deploy: {restart_policy: {condition: on-failure, delay: 3s, max_attempts: 2, window: 60s}}", verdict: {honoured: {task.RestartPolicy: {Condition: on-failure, Delay: 3000000000, MaxAttempts: 2, Window: 60000000000}}}}
- {name: restart-policy-unknown, service: "deploy: {restart_policy: {condition: always}}", verdict: {refused: 'invalid RestartCondition: "always"'}, config: accepts}
- {name: restart-policy-unless-stopped, service: "deploy: {restart_policy: {condition: unless-stopped}}", verdict: {refused: 'invalid RestartCondition: "unless-stopped"'}, config: accepts}
- {name: update-delay-negative, service: "deploy: {update_config: {delay: '-5s'}}", verdict: {refused: "update-delay cannot be negative"}, config: accepts}
- {name: update-monitor-negative, service: "deploy: {update_config: {monitor: '-5s'}}", verdict: {refused: "update-monitor cannot be negative"}, config: accepts}
- {name: rollback-delay-negative, service: "deploy: {rollback_config: {delay: '-5s'}}", verdict: {honoured: {RollbackConfig.Delay: -5000000000}}}
- {name: rollback-monitor-negative, service: "deploy: {rollback_config: {monitor: '-5s'}}", verdict: {honoured: {RollbackConfig.Monitor: -5000000000}}}
- {name: restart-delay-negative, service: "deploy: {restart_policy: {delay: '-5s'}}", verdict: {refused: "restart-delay cannot be negative"}, config: accepts}
- {name: restart-window-negative, service: "deploy: {restart_policy: {window: '-5s'}}", verdict: {refused: "restart-window cannot be negative"}, config: accepts}
- {name: replicas-beyond-63-bits, service: "deploy: {replicas: 99999999999999999999}", verdict: {refused: "Number of replicas must be non-negative"}, config: {prints: "replicas: 9223372036854775808"}}
- {name: max-replicas-beyond-64-bits, service: "deploy: {placement: {max_replicas_per_node: 99999999999999999999}}", verdict: {honoured: {task.Placement.MaxReplicas: 9223372036854775808}}}

# Resources.
- {name: limits, service: "deploy: {resources: {limits: {cpus: '0.5', memory: 64M}}}", verdict: {honoured: {task.Resources.Limits: {NanoCPUs: 500000000, MemoryBytes: 67108864}}}}
- {name: cpus-number, service: "deploy: {resources: {limits: {cpus: 0.5}}}", verdict: {refused: "services.s.deploy.resources.limits.cpus must be a string"}}
- {name: cpus-number-by-variable, service: "deploy: {resources: {limits: {cpus: '${C}'}}}", env: {C: "0.5"}, verdict: {honoured: {task.Resources.Limits.NanoCPUs: 500000000}}}
- {name: cpus-not-a-number, service: "deploy: {resources: {limits: {cpus: half}}}", verdict: {refused: "failed to parse half as a rational number"}, config: accepts}
- {name: cpus-zero, service: "deploy: {resources: {limits: {cpus: '0'}}}", verdict: {ignored: true}}
- {name: cpus-too-small, service: "deploy: {resources: {limits: {cpus: '0.0001'}}}", verdict: {refused: "invalid cpu value"}, config: accepts}
- {name: memory-too-small, service: "deploy: {resources: {limits: {memory: 2M}}}", verdict: {refused: "invalid memory value"}, config: accepts}
- {name: memory-number, service: "deploy: {resources: {limits: {memory: 67108864}}}", verdict: {refused: "services.s.deploy.resources.limits.memory must be a string"}}
- {name: memory-unit-gib, service: "deploy: {resources: {limits: {memory: 1GiB}}}", verdict: {honoured: {task.Resources.Limits.MemoryBytes: 1073741824}}}
- {name: reservation-above-limit, service: "deploy: {resources: {limits: {memory: 64M}, reservations: {memory: 128M}}}", verdict: {honoured: {task.Resources.Reservations.MemoryBytes: 134217728}}}
- {name: pids-3.9, version: "3.9", service: "deploy: {resources: {limits: {pids: 10}}}", verdict: {honoured: {task.Resources.Limits.Pids: 10}}}
- {name: pids-3.8, service: "deploy: {resources: {limits: {pids: 10}}}", verdict: {refused: "Additional property pids is not allowed"}}
- {name: reservation-pids, version: "3.9", service: "deploy: {resources: {reservations: {pids: 10}}}", verdict: {refused: "Additional property pids is not allowed"}}
- {name: reservation-devices, service: "deploy: {resources: {reservations: {devices: [{capabilities: [gpu]}]}}}", verdict: {refused: "Additional property devices is not allowed"}}
- name: generic-resources
  service: "deploy: {resources: {reservations: {generic_resources: [{discrete_resource_spec: {kind: gpu, value: 2}}]}}}"
  verdict: {honoured: {task.Resources.Reservations.GenericResources: [{DiscreteResourceSpec: {Kind: gpu, Value: 2}}]}}
- name: generic-resources-twice
  service: "deploy: {resources: {reservations: {generic_resources: [{discrete_resource_spec: {kind: gpu, value: 2}}, {discrete_resource_spec: {kind: gpu, value: 1}}]}}}"
  verdict: {honoured: true}
- {name: generic-resources-pending, service: "deploy: {resources: {reservations: {generic_resources: [{discrete_resource_spec: {kind: gpu, value: 2}}]}}}", verdict: {pending: "insufficient resources on 1 node"}}
- {name: memory-reservation-pending, service: "deploy: {resources: {reservations: {memory: 900G}}}", verdict: {pending: "insufficient resources on 1 node"}}

# Placement.
- {name: constraint, service: "deploy: {placement: {constraints: ['node.labels.a==b']}}", verdict: {honoured: {task.Placement.Constraints: ['node.labels.a==b']}}}
- {name: constraint-single-equals, service: "deploy: {placement: {constraints: ['node.role=worker']}}", verdict: {refused: "constraint expected one operator from ==, !="}, config: accepts}
- {name: constraint-without-operator, service: "deploy: {placement: {constraints: ['node.role worker']}}", verdict: {refused: "constraint expected one operator from ==, !="}, config: accepts}
- {name: constraint-slash-in-key, service: "deploy: {placement: {constraints: ['node.labels.a/b==c']}}", verdict: {refused: "key 'node.labels.a/b' is invalid"}, config: accepts}
- {name: constraint-comma-in-value, service: "deploy: {placement: {constraints: ['node.labels.a==b,c']}}", verdict: {refused: "is invalid"}, config: accepts}
- {name: constraint-empty-value, service: "deploy: {placement: {constraints: ['node.labels.a==']}}", verdict: {refused: "is invalid"}, config: accepts}
- {name: constraint-one-letter-key, service: "deploy: {placement: {constraints: ['a==b']}}", verdict: {refused: "key 'a' is invalid"}, config: accepts}
- {name: constraint-string, service: "deploy: {placement: {constraints: node.role==worker}}", verdict: {refused: "constraints must be a list"}}
- {name: constraint-twice, service: "deploy: {placement: {constraints: [node.role==worker, node.role==worker]}}", verdict: {honoured: {task.Placement.Constraints: [node.role==worker, node.role==worker]}}}
- {name: constraint-key-unknown, service: "deploy: {placement: {constraints: ['node.region==eu']}}", verdict: {pending: "scheduling constraints not satisfied on 1 node"}}
- {name: constraint-key-unknown-not, service: "deploy: {placement: {constraints: ['node.region!=eu']}}", verdict: {pending: "scheduling constraints not satisfied on 1 node"}}
- {name: constraints-contradict, service: "deploy: {placement: {constraints: ['node.role==worker', 'node.role==manager']}}", verdict: {pending: "scheduling constraints not satisfied on 1 node"}}
- {name: constraint-label-absent, service: "deploy: {placement: {constraints: ['node.labels.nowhere==1']}}", verdict: {pending: "scheduling constraints not satisfied on 1 node"}}
- {name: constraint-arch-of-docker, service: "deploy: {placement: {constraints: ['node.platform.arch==amd64']}}", verdict: {pending: "scheduling constraints not satisfied on 1 node"}}
- {name: constraint-role-manager-upper, service: "deploy: {placement: {constraints: ['NODE.ROLE==MANAGER']}}\ncommand: [/busybox, sleep, '600']", verdict: {runs: true}}
- {name: preference, service: "deploy: {placement: {preferences: [{spread: node.labels.zone}]}}", verdict: {honoured: {task.Placement.Preferences: [{Spread: {SpreadDescriptor: node.labels.zone}}]}}}
- {name: preference-3.2, version: "3.2", service: "deploy: {placement: {preferences: [{spread: node.labels.zone}]}}", verdict: {refused: "Additional property preferences is not allowed"}}
- {name: preference-hostname, service: "deploy: {placement: {preferences: [{spread: node.hostname}]}}", verdict: {honoured: {task.Placement.Preferences: [{Spread: {SpreadDescriptor: node.hostname}}]}}}
- {name: preference-global, service: "deploy: {mode: global, placement: {preferences: [{spread: node.labels.zone}]}}", verdict: {honoured: {task.Placement.Preferences: [{Spread: {SpreadDescriptor: node.labels.zone}}]}}}
- {name: preference-binpack, service: "deploy: {placement: {preferences: [{binpack: node.labels.zone}]}}", verdict: {refused: "Additional property binpack is not allowed"}}
- {name: max-replicas-per-node, service: "deploy: {placement: {max_replicas_per_node: 1}}", verdict: {honoured: {task.Placement.MaxReplicas: 1}}}
- {name: max-replicas-per-node-3.7, version: "3.7", service: "deploy: {placement: {max_replicas_per_node: 1}}", verdict: {refused: "Additional property max_replicas_per_node is not allowed"}}
- {name: max-replicas-per-node-global, service: "deploy: {mode: global, placement: {max_replicas_per_node: 1}}", verdict: {honoured: {task.Placement.MaxReplicas: 1}}}
- {name: max-replicas-pending, service: "command: [/busybox, sleep, '600']\ndeploy: {replicas: 2, placement: {max_replicas_per_node: 1}}", verdict: {pending: "max replicas per node limit exceed"}}
- {name: constraint-address-none, service: "deploy: {placement: {constraints: ['node.ip==foo']}}", verdict: {pending: "scheduling constraints not satisfied on 1 node"}}
- {name: constraint-address-none-not, service: "deploy: {placement: {constraints: ['node.ip!=foo']}}", verdict: {pending: "scheduling constraints not satisfied on 1 node"}}
- {name: constraint-address-beyond-255, service: "deploy: {placement: {constraints: ['node.ip!=192.0.2.256']}}", verdict: {pending: "scheduling constraints not satisfied on 1 node"}}
- {name: constraint-address-leading-zero, service: "deploy: {placement: {constraints: ['node.ip!=192.0.02.10']}}", verdict: {pending: "scheduling constraints not satisfied on 1 node"}}
- {name: constraint-address-glob, service: "deploy: {placement: {constraints: ['node.ip!=192.0.2.*']}}", verdict: {pending: "scheduling constraints not satisfied on 1 node"}}
- {name: constraint-address-33-bits, service: "deploy: {placement: {constraints: ['node.ip!=192.0.2.0/33']}}", verdict: {pending: "scheduling constraints not satisfied on 1 node"}}
- {name: constraint-address-inside-its-subnet, service: "deploy: {placement: {constraints: ['node.ip==192.0.2.77/24']}}\ncommand: [/busybox, sleep, '600']", verdict: {runs: true}}
- {name: constraint-address-v6-not, service: "deploy: {placement: {constraints: ['node.ip!=fd00::1', 'node.ip!=fd00::/8']}}\ncommand: [/busybox, sleep, '600']", verdict: {runs: true}}
- {name: constraint-address-v4-as-v6, service: "deploy: {placement: {constraints: ['node.ip==::ffff:192.0.2.21']}}\ncommand: [/busybox, sleep, '600']", verdict: {runs: true}}

# Ports.
- {name: port-number, service: "ports: [20201]", verdict: {honoured: {ports.0: {Protocol: tcp, TargetPort: 20201, PublishMode: ingress}}}}
- {name: port-string, service: "ports: ['20202:80']", verdict: {honoured: {ports.0: {Protocol: tcp, TargetPort: 80, PublishedPort: 20202, PublishMode: ingress}}}}
- {name: port-unquoted-sexagesimal, service: "ports: [22:22]", verdict: {honoured: {ports.0.PublishedPort: 22}}}
- {name: port-range, service: "ports: ['20210-20212:80-82']", verdict: {honoured: {ports.0.PublishedPort: 20210, ports.2.PublishedPort: 20212, ports.2.TargetPort: 82}}}
- {name: port-range-to-one, service: "ports: ['20220-20222:80']", verdict: {honoured: {ports.0.PublishedPort: 20220, ports.1.PublishedPort: 20221, ports.2.PublishedPort: 20222, ports.2.TargetPort: 80}}}
- {name: port-host-address, service: "ports: ['127.0.0.1:20203:80']", verdict: {warned: "ignoring IP-address (127.0.0.1:20203:80/tcp) service will listen on '0.0.0.0'", honoured: {ports.0.PublishedPort: 20203}}}
- {name: port-protocol, service: "ports: ['20204:53/udp']", verdict: {honoured: {ports.0.Protocol: udp}}}
- {name: port-sctp, service: "ports: ['20205:53/sctp']", verdict: {honoured: {ports.0.Protocol: sctp}}}
- {name: port-long, service: "ports: [{target: 80, published: 20206, protocol: tcp, mode: host}]", verdict: {honoured: {ports.0: {Protocol: tcp, TargetPort: 80, PublishedPort: 20206, PublishMode: host}}}}
- {name: port-long-3.1, version: "3.1", service: "ports: [{target: 80, published: 20206}]", verdict: {refused: "services.s.ports.0 must be a"}}
- {name: port-long-published-string, service: "ports: [{target: 80, published: '20207'}]", verdict: {refused: "services.s.ports.0.published must be a integer"}}
- {name: port-long-published-range, service: "ports: [{target: 80, published: '20208-20209'}]", verdict: {refused: "services.s.ports.0.published must be a integer"}}
- {name: port-long-published-variable, service: "ports: [{target: 80, published: '${P}'}]", env: {P: "20213"}, verdict: {honoured: {ports.0.PublishedPort: 20213}}}
- {name: port-long-host-ip, service: "ports: [{target: 80, published: 20214, host_ip: 127.0.0.1}]", verdict: {refused: "Additional property host_ip is not allowed"}}
- {name: port-long-name, service: "ports: [{target: 80, published: 20214, name: web}]", verdict: {refused: "Additional property name is not allowed"}}
- {name: port-long-app-protocol, service: "ports: [{target: 80, published: 20214, app_protocol: http}]", verdict: {refused: "Additional property app_protocol is not allowed"}}
- {name: port-long-mode-unknown, service: "ports: [{target: 80, published: 20214, mode: bridge}]", verdict: {honoured: {ports.0.PublishMode: ingress}}, config: accepts}
- {name: port-too-large, service: "ports: ['70000:80']", verdict: {20: {refused: "Invalid hostPort: 70000"}, 28: {refused: "services.s.ports.0 Does not match format 'ports'"}}}
- {name: endpoint-mode-dnsrr, service: "deploy: {endpoint_mode: dnsrr}", verdict: {honoured: {EndpointSpec.Mode: dnsrr}}}
- {name: endpoint-mode-unknown, service: "deploy: {endpoint_mode: lb}", verdict: {refused: 'invalid resolution mode: "lb"'}, config: accepts}
- {name: dnsrr-with-ingress-port, service: "ports: ['20215:80']\ndeploy: {endpoint_mode: dnsrr}", verdict: {refused: "port published with ingress mode can't be used with dnsrr mode"}, config: accepts}
- {name: dnsrr-with-host-port, service: "ports: [{target: 80, published: 20216, mode: host}]\ndeploy: {endpoint_mode: dnsrr}", verdict: {honoured: {EndpointSpec.Mode: dnsrr, ports.0.PublishMode: host}}}
- {name: port-twice-in-one-service, service: "ports: ['20217:80', '20217:81']", verdict: {refused: "duplicate published ports provided"}, config: accepts}
- name: ingress-port-in-two-services
  stack: |
    version: "3.8"
    services:
      s: {image: box:1, ports: ["20218:80"]}
      t: {image: box:1, ports: ["20218:81"]}
  verdict: {refused: "port '20218' is already in use by service"}
  config: accepts
- name: ingress-port-and-host-port
  stack: |
    version: "3.8"
    services:
      s: {image: box:1, ports: ["20219:80"]}
      t: {image: box:1, ports: [{target: 81, published: 20219, mode: host}]}
  verdict: {refused: "port '20219' is already in use by service"}
  config: accepts
- name: host-port-in-two-services
  stack: |
    version: "3.8"
    services:
      s: {image: box:1, ports: [{target: 80, published: 20223, mode: host}]}
      t: {image: box:1, ports: [{target: 80, published: 20223, mode: host}]}
  verdict: {honoured: {"service t: ports.0.PublishedPort": 20223}}
- name: host-port-pending
  service: |
    command: [/busybox, sleep, "600"]
    ports: [{target: 80, published: 20224, mode: host}]
    deploy: {replicas: 2}
  verdict: {pending: "host-mode port already in use on 1 node"}
- name: ingress-port-of-two-protocols
  stack: |
    version: "3.8"
    services:
      s: {image: box:1, ports: ["20225:80"]}
      t: {image: box:1, ports: ["20225:80/udp"]}
  verdict: {honoured: {"service t: ports.0.PublishedPort": 20225}}
- {name: port-host-address-range, service: "ports: ['127.0.0.1:20230-20231:80-81']", verdict: {warned: "ignoring IP-address (127.0.0.1:20231:81/tcp) service will listen on '0.0.0.0'", honoured: {ports.1.PublishedPort: 20231}}}
- {name: port-host-address-alone, service: "ports: ['127.0.0.1::80']", verdict: {warned: "ignoring IP-address (127.0.0.1::80/tcp)", honoured: {ports.0: {Protocol: tcp, TargetPort: 80, PublishMode: ingress}}}}
- {name: port-every-address, service: "ports: ['0.0.0.0:20232:80']", verdict: {honoured: {ports.0.PublishedPort: 20232}}}
- {name: port-every-address-v6, service: "ports: ['[::]:20233:80']", verdict: {20: {warned: "ignoring IP-address", honoured: {ports.0.PublishedPort: 20233}}, 28: {honoured: {ports.0.PublishedPort: 20233}}}}
- {name: port-address-v6-bare, service: "ports: ['::1:20234:80']", verdict: {20: {refused: "too many colons in address"}, 28: {refused: "services.s.ports.0 Does not match format 'ports'"}}}
- {name: port-long-protocol-unknown, service: "ports: [{target: 80, published: 20235, protocol: icmp}]", verdict: {honoured: {ports.0.Protocol: tcp}}}
- {name: port-long-protocol-upper-case, service: "ports: [{target: 80, published: 20236, protocol: UDP}]", verdict: {honoured: {ports.0.Protocol: udp}}}
- {name: port-long-mode-upper-case, service: "ports: [{target: 80, published: 20237, mode: HOST}]", verdict: {honoured: {ports.0.PublishMode: host}}}
- {name: port-target-negative, service: "ports: [{target: -1, published: 20238}]", verdict: {refused: "-1 overflows uint"}}
- {name: port-published-negative, service: "ports: [{target: 80, published: -1}]", verdict: {refused: "-1 overflows uint"}}
- {name: port-target-zero, service: "ports: [{target: 0, published: 20239}]", verdict: {honoured: {ports.0.TargetPort: null}}}
- {name: port-short-target-zero, service: "ports: ['20240:0']", verdict: {honoured: {ports.0.TargetPort: null}}}
- {name: port-target-70000, service: "ports: [{target: 70000, published: 20241}]", verdict: {honoured: {ports.0.TargetPort: 70000}}}
- {name: port-target-70000-of-host, service: "ports: [{target: 70000, published: 20242, mode: host}]", verdict: {fails: "invalid port specification"}}
- {name: port-target-beyond-32-bits, service: "ports: [{target: 4294967376, published: 20243}]", verdict: {honoured: {ports.0.TargetPort: 80}}}
- {name: port-published-70000-of-host, service: "ports: [{target: 80, published: 70000, mode: host}]", verdict: {fails: "invalid port specification"}}
- name: port-published-70001
  stack: |
    version: "3.8"
    services:
      s: {image: "box:1", command: [/busybox, sleep, "600"], ports: [{target: 80, published: 70001}]}
      t: {image: "box:1", command: [/busybox, sleep, "600"]}
  verdict: {waits: new}

# Values.
- {name: replicas-float, service: "deploy: {replicas: 2.0}", verdict: {honoured: {Mode.Replicated.Replicas: 2}}}
- {name: replicas-fraction, service: "deploy: {replicas: 2.5}", verdict: {refused: "services.s.deploy.replicas must be a integer"}}
- {name: replicas-null, service: "deploy: {replicas: }", verdict: {refused: "services.s.deploy.replicas must be a integer"}}
- {name: deploy-null, service: "deploy: ", verdict: {ignored: true}}
- {name: deploy-empty, service: "deploy: {}", verdict: {ignored: true}}
- {name: memory-lower-case, service: "deploy: {resources: {limits: {memory: 64m}}}", verdict: {honoured: {task.Resources.Limits.MemoryBytes: 67108864}}}
- {name: memory-fraction, service: "deploy: {resources: {limits: {memory: 1.5g}}}", verdict: {honoured: {task.Resources.Limits.MemoryBytes: 1610612736}}}
- {name: memory-with-blank, service: "deploy: {resources: {limits: {memory: 64 MB}}}", verdict: {honoured: {task.Resources.Limits.MemoryBytes: 67108864}}}
- {name: memory-plain-digits, service: "deploy: {resources: {limits: {memory: '67108864'}}}", verdict: {honoured: {task.Resources.Limits.MemoryBytes: 67108864}}}
- {name: cpus-rational, service: "deploy: {resources: {limits: {cpus: '1/2'}}}", verdict: {honoured: {task.Resources.Limits.NanoCPUs: 500000000}}}
- {name: cpus-more-than-the-node-has, service: "command: [/busybox, sleep, '600']\ndeploy: {resources: {limits: {cpus: '64'}}}", verdict: {fails: "ange of CPUs is from 0.01 to"}}
- {name: max-replicas-zero, service: "deploy: {placement: {max_replicas_per_node: 0}}", verdict: {honoured: true}}
- {name: max-replicas-negative, service: "deploy: {placement: {max_replicas_per_node: -1}}", verdict: {refused: "overflows uint"}}
- {name: update-parallelism-negative, service: "deploy: {update_config: {parallelism: -1}}", verdict: {refused: "overflows uint"}}
- {name: update-delay-number, service: "deploy: {update_config: {delay: 10}}", verdict: {refused: "services.s.deploy.update_config.delay must be a string"}}
- {name: update-monitor-zero, service: "deploy: {update_config: {monitor: 0s}}", verdict: {honoured: {UpdateConfig.Monitor: null}}}
- {name: restart-max-attempts-string, service: "deploy: {restart_policy: {max_attempts: '3'}}", verdict: {refused: "services.s.deploy.restart_policy.max_attempts must be a integer"}}
- {name: port-published-zero, service: "ports: [{target: 80, published: 0}]", verdict: {honoured: {ports.0: {Protocol: tcp, TargetPort: 80, PublishMode: ingress}}}}
- {name: port-target-missing, service: "ports: [{published: 20226}]", verdict: {honoured: {ports.0.PublishedPort: 20226, ports.0.TargetPort: null}}}
- {name: port-address-v6, service: "ports: ['[::1]:20227:80']", verdict: {warned: "ignoring IP-address", honoured: {ports.0.PublishedPort: 20227}}}
- {name: port-target-only-string, service: "ports: ['80']", verdict: {honoured: {ports.0: {Protocol: tcp, TargetPort: 80, PublishMode: ingress}}}}
- {name: port-word, service: "ports: ['http']", verdict: {20: {refused: 'Invalid containerPort: http'}, 28: {refused: "services.s.ports.0 Does not match format 'ports'"}}}
- {name: port-protocol-unknown, service: "ports: ['20228:80/icmp']", verdict: {20: {refused: 'Invalid proto: icmp'}, 28: {refused: "services.s.ports.0 Does not match format 'ports'"}}}
- {name: host-port-sctp-dnsrr, service: "ports: [{target: 80, published: 20229, mode: host, protocol: sctp}]\ndeploy: {endpoint_mode: dnsrr}", verdict: {honoured: {ports.0.Protocol: sctp}}}
- {name: constraint-blanks, service: "deploy: {placement: {constraints: [' node.role  ==  manager ']}}\ncommand: [/busybox, sleep, '600']", verdict: {runs: true}}
- {name: constraint-value-of-other-case, service: "deploy: {placement: {constraints: ['node.role==Manager']}}\ncommand: [/busybox, sleep, '600']", verdict: {runs: true}}
- {name: constraint-not-on-absent-label, service: "deploy: {placement: {constraints: ['node.labels.nowhere!=1']}}\ncommand: [/busybox, sleep, '600']", verdict: {runs: true}}
- {name: constraint-address, service: "deploy: {placement: {constraints: ['node.ip==192.0.2.0/24']}}\ncommand: [/busybox, sleep, '600']", verdict: {runs: true}}
- {name: constraint-glob, service: "deploy: {placement: {constraints: ['node.hostname==o*']}}", verdict: {pending: "scheduling constraints not satisfied on 1 node"}}
- {name: constraint-value-with-equals, service: "deploy: {placement: {constraints: ['node.labels.a==b==c']}}", verdict: {refused: "is invalid"}, config: accepts}
- {name: dollar-in-constraint, service: "deploy: {placement: {constraints: ['node.labels.a==x$y']}}", verdict: {honoured: {task.Placement.Constraints: [node.labels.a==x]}}}
