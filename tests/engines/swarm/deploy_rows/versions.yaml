# The file's version and top level.
- {name: version-missing, stack: "services: {s: {image: 'box:1'}}\n", verdict: {20: {refused: "unsupported"}, 26: {honoured: true}}}
- {name: version-empty, stack: "version: ''\nservices: {s: {image: 'box:1'}}\n", verdict: {20: {refused: "unsupported"}, 26: {honoured: true}}}
- {name: version-missing-with-3.13-key, stack: "services: {s: {image: 'box:1', oom_score_adj: 5}}\n", verdict: {20: {refused: "unsupported"}, 26: {refused: "Additional property oom_score_adj is not allowed"}, 28: {honoured: true}}}
- {name: version-3, version: "3", service: "init: true", verdict: {20: {refused: "Additional property init is not allowed"}, 26: {honoured: {container.Init: true}}}}
- {name: version-3.0, version: "3.0", service: "init: true", verdict: {refused: "Additional property init is not allowed"}}
- {name: version-unquoted, stack: "version: 3.8\nservices: {s: {image: 'box:1'}}\n", verdict: {refused: "version must be a string"}}
- {name: version-unquoted-3, stack: "version: 3\nservices: {s: {image: 'box:1'}}\n", verdict: {refused: "version must be a string"}}
- {name: version-2.4, version: "2.4", service: "", verdict: {refused: "unsupported Compose file version: 2.4"}}
- {name: version-2, version: "2", service: "", verdict: {refused: "unsupported Compose file version: 2"}}
- {name: version-3.14, version: "3.14", service: "", verdict: {refused: "unsupported Compose file version: 3.14"}}
- {name: version-3.10, version: "3.10", service: "", verdict: {20: {refused: "unsupported Compose file version: 3.10"}, 26: {honoured: true}}}
- {name: version-3.11, version: "3.11", service: "", verdict: {20: {refused: "unsupported Compose file version: 3.11"}, 26: {honoured: true}}}
- {name: version-3.12, version: "3.12", service: "", verdict: {20: {refused: "unsupported Compose file version: 3.12"}, 26: {honoured: true}}}
- {name: version-3.13, version: "3.13", service: "", verdict: {20: {refused: "unsupported Compose file version: 3.13"}, 28: {honoured: true}}}
- {name: version-word, version: "latest", service: "", verdict: {refused: "unsupported Compose file version: latest"}}
- {name: version-3.8.1, version: "3.8.1", service: "", verdict: {refused: "unsupported Compose file version: 3.8.1"}}

- {name: top-name, stack: "version: '3.8'\nname: shop\nservices: {s: {image: 'box:1'}}\n", verdict: {refused: "(root) Additional property name is not allowed"}}
- {name: top-name-3.13, stack: "version: '3.13'\nname: shop\nservices: {s: {image: 'box:1'}}\n", verdict: {20: {refused: "unsupported"}, 28: {refused: "(root) Additional property name is not allowed"}}}
- {name: top-include, stack: "version: '3.8'\ninclude: [b.yml]\nservices: {s: {image: 'box:1'}}\n", verdict: {refused: "(root) Additional property include is not allowed"}}
- {name: top-models, stack: "version: '3.8'\nmodels: {m: {model: x}}\nservices: {s: {image: 'box:1'}}\n", verdict: {refused: "(root) Additional property models is not allowed"}}
- {name: top-unknown, stack: "version: '3.8'\nnetwork: {}\nservices: {s: {image: 'box:1'}}\n", verdict: {refused: "(root) Additional property network is not allowed"}}
- {name: top-x, service: "init: true", top: "x-any: {a: [1]}\n", verdict: {honoured: {container.Init: true}}}
- {name: top-x-3.3, version: "3.3", service: "", top: "x-any: {a: [1]}\n", verdict: {refused: "(root) Additional property x-any is not allowed"}}
- {name: service-x, service: "x-any: {a: 1}", verdict: {ignored: true}}
- {name: service-x-3.6, version: "3.6", service: "x-any: {a: 1}", verdict: {refused: "Additional property x-any is not allowed"}}
- {name: deploy-x, service: "deploy: {x-any: 1}", verdict: {refused: "Additional property x-any is not allowed"}}
- {name: deploy-placement-x, service: "deploy: {placement: {x-any: 1}}", verdict: {refused: "Additional property x-any is not allowed"}}
- {name: healthcheck-x, service: "healthcheck: {x-any: 1, test: ls}", verdict: {refused: "Additional property x-any is not allowed"}}
- {name: build-x, service: "build: {context: ., x-any: 1}", verdict: {refused: "Additional property x-any is not allowed"}}
- {name: network-x, service: "", top: "networks: {default: {x-any: 1}}\n", verdict: {ignored: true}}
- {name: service-network-x, service: "networks: {default: {x-any: 1}}\n", verdict: {refused: "Additional property x-any is not allowed"}}
- {name: volume-x, service: "", top: "volumes: {vol: {x-any: 1}}\n", verdict: {ignored: true}}
- {name: secret-x, service: "", top: "secrets: {k: {x-any: 1, external: true, name: k}}\n", verdict: {ignored: true}, config: accepts}

- {name: no-services, stack: "version: '3.8'\n", verdict: {honoured: true}}
- {name: services-empty, stack: "version: '3.8'\nservices: {}\n", verdict: {honoured: true}}
- {name: services-null, stack: "version: '3.8'\nservices:\n", verdict: {refused: "services must be a mapping"}}
- {name: service-null, stack: "version: '3.8'\nservices: {s: }\n", verdict: {refused: "services.s must be a mapping"}}
- {name: service-list, stack: "version: '3.8'\nservices: [{image: 'box:1'}]\n", verdict: {refused: "services must be a mapping"}}
- {name: empty-file, stack: "", verdict: {refused: "op-level object must be a mapping"}}
- {name: top-list, stack: "- a\n", verdict: {refused: "op-level object must be a mapping"}}
- {name: several-documents, stack: "version: '3.8'\nservices: {s: {image: 'box:1'}}\n---\nversion: '3.8'\nservices: {t: {image: 'box:1'}}\n", verdict: {honoured: {"service s: Name": s}}}

# YAML itself.
- {name: duplicate-key, stack: "version: '3.8'\nservices:\n  s:\n    image: box:1\n    image: box:2\n", verdict: {20: {honoured: {container.Image: "box:2"}}, 28: {refused: 'mapping key "image" already defined at line 4'}}}
- {name: duplicate-service, stack: "version: '3.8'\nservices:\n  s:\n    image: box:1\n  s:\n    image: box:2\n", verdict: {20: {honoured: {container.Image: "box:2"}}, 28: {refused: 'mapping key "s" already defined at line 3'}}}
- name: merge-key
  stack: |
    version: "3.8"
    x-base: &base {image: box:1, init: true}
    services:
      s:
        <<: *base
        hostname: h
  verdict: {honoured: {container.Init: true, container.Hostname: h}}
- name: merge-key-overridden
  stack: |
    version: "3.8"
    x-base: &base {image: box:1, deploy: {replicas: 2, labels: {a: b}}}
    services:
      s:
        <<: *base
        deploy: {replicas: 3}
  verdict: {honoured: {Mode.Replicated.Replicas: 3, Labels.a: null}}
- name: merge-key-list
  stack: |
    version: "3.8"
    x-one: &one {image: box:1, init: true}
    x-two: &two {image: box:2, hostname: h}
    services:
      s:
        <<: [*one, *two]
  verdict: {honoured: {container.Image: "box:1", container.Init: true, container.Hostname: h}}
- name: merge-key-twice
  stack: |
    version: "3.8"
    x-one: &one {image: box:1, init: true}
    x-two: &two {hostname: h}
    services:
      s:
        <<: *one
        <<: *two
  verdict:
    20: {honoured: {container.Image: "box:1", container.Init: true, container.Hostname: h}}
    28: {refused: 'mapping key "<<" already defined at line 6'}
- {name: yaml-1.1, stack: "%YAML 1.1\n---\nversion: '3.8'\nservices: {s: {image: 'box:1'}}\n", verdict: {honoured: true}}
- {name: yaml-1.2, stack: "%YAML 1.2\n---\nversion: '3.8'\nservices: {s: {image: 'box:1'}}\n", verdict: {refused: "found incompatible YAML document"}}
- {name: yaml-1.1-without-marker, stack: "%YAML 1.1\nversion: '3.8'\nservices: {s: {image: 'box:1'}}\n", verdict: {20: {refused: "did not find expected <document start>"}, 28: {refused: "mapping values are not allowed in this context"}}}
- {name: yaml-1.1-twice, stack: "%YAML 1.1\n%YAML 1.1\n---\nversion: '3.8'\nservices: {s: {image: 'box:1'}}\n", verdict: {refused: "found duplicate %YAML directive"}}
- {name: yaml-tag, stack: "%TAG !e! tag:example.org,2000:\n---\nversion: '3.8'\nservices: {s: {image: 'box:1'}}\n", verdict: {honoured: true}}
- {name: yaml-unknown-directive, stack: "%FOO bar\n---\nversion: '3.8'\nservices: {s: {image: 'box:1'}}\n", verdict: {refused: "found unknown directive name"}}
- {name: merge-key-null, stack: "version: '3.8'\nservices: {s: {<<: , image: 'box:1'}}\n", verdict: {refused: "map merge requires map or sequence of maps as the value"}}
- {name: alias-unknown, stack: "version: '3.8'\nservices: {s: *nowhere}\n", verdict: {refused: "unknown anchor 'nowhere' referenced"}}
- {name: tab, stack: "version: '3.8'\nservices:\n\ts: {image: 'box:1'}\n", verdict: {refused: "found character that cannot start any token"}}
- name: bomb
  stack: |
    version: "3.8"
    x-a: &a [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]
    x-b: &b [*a, *a, *a, *a, *a, *a, *a, *a, *a, *a]
    x-c: &c [*b, *b, *b, *b, *b, *b, *b, *b, *b, *b]
    x-d: &d [*c, *c, *c, *c, *c, *c, *c, *c, *c, *c]
    x-e: &e [*d, *d, *d, *d, *d, *d, *d, *d, *d, *d]
    x-f: &f [*e, *e, *e, *e, *e, *e, *e, *e, *e, *e]
    x-g: &g [*f, *f, *f, *f, *f, *f, *f, *f, *f, *f]
    services: {s: {image: box:1}}
  verdict: {refused: "excessive aliasing"}
- {name: bool-word, service: "init: yes", verdict: {20: {honoured: {container.Init: true}}, 28: {refused: "services.s.init must be a boolean"}}}
- {name: bool-string, service: "init: 'true'", verdict: {refused: "services.s.init must be a boolean"}}
- {name: octal, service: "environment: {A: 012}", verdict: {honoured: {container.Env: ["A=10"]}}}
- {name: sexagesimal, service: "environment: {A: 22:22}", verdict: {honoured: {container.Env: ["A=22:22"]}}}
- {name: float-number, service: "environment: {A: 1.10}", verdict: {honoured: {container.Env: ["A=1.1"]}}}
- {name: custom-tag, service: "hostname: !mine h", verdict: {honoured: {container.Hostname: h}}}
- {name: reset-tag, service: "init: !reset null", verdict: {refused: "services.s.init must be a boolean"}}
- {name: number-as-key, stack: "version: '3.8'\nservices: {1: {image: 'box:1'}}\n", verdict: {20: {refused: "on-string key in services: 1"}, 28: {refused: "panic: interface conversion"}}}

# Variables. Only the shell's environment is read.
- {name: variable, service: "hostname: ${H}", env: {H: h}, verdict: {honoured: {container.Hostname: h}}}
- {name: variable-bare, service: "hostname: $H", env: {H: h}, verdict: {honoured: {container.Hostname: h}}}
- {name: variable-unset, service: "hostname: a${UNSET_HERE}b", verdict: {honoured: {container.Hostname: ab}}}
- {name: variable-default, service: "hostname: ${UNSET_HERE:-d}", verdict: {honoured: {container.Hostname: d}}}
- {name: variable-default-empty, service: "hostname: a${H-d}", env: {H: ""}, verdict: {honoured: {container.Hostname: a}}}
- {name: variable-required, service: "hostname: '${UNSET_HERE:?say it}'", verdict: {refused: "required variable UNSET_HERE is missing a value: say it"}}
- {name: variable-nested, service: "hostname: ${UNSET_HERE:-${ALSO_UNSET:-d}}", verdict: {honoured: {container.Hostname: "${ALSO_UNSET:-d}"}}}
- {name: variable-alternative, service: "hostname: ${H:+d}", env: {H: h}, verdict: {refused: "invalid interpolation format for services.s.hostname"}}
- {name: variable-dot-env, service: "hostname: a${H}", with: {.env: "H=h\n"}, verdict: {honoured: {container.Hostname: a}}}
- {name: dollar-escaped, service: "hostname: a$$b", verdict: {honoured: {container.Hostname: a$b}}}
- {name: dollar-unescaped, service: "hostname: pa$$$sword", verdict: {honoured: {container.Hostname: "pa$"}}}
- {name: dollar-before-digit, service: "environment: {A: 'cost 5$'}", verdict: {refused: "invalid interpolation format for services.s.environment.A"}}
- {name: dollar-before-letter, service: "environment: {A: 'pa$word'}", verdict: {honoured: {container.Env: ["A=pa"]}}}
- {name: variable-in-key, service: "labels: {'${H}': x}", env: {H: h}, verdict: {honoured: {container.Labels: {"${H}": x}}}}
- {name: variable-number, service: "deploy: {replicas: '${R}'}", env: {R: "3"}, verdict: {honoured: {Mode.Replicated.Replicas: 3}}}
- {name: variable-not-a-number, service: "deploy: {replicas: '${R}'}", env: {R: "many"}, verdict: {refused: "invalid syntax"}}
- {name: number-as-string, service: "deploy: {replicas: '3'}", verdict: {refused: "services.s.deploy.replicas must be a integer"}}
- {name: variable-in-version, stack: "version: '${V}'\nservices: {s: {image: 'box:1'}}\n", env: {V: "3.8"}, verdict: {refused: "unsupported Compose file version"}}
- {name: variable-in-x, service: "hostname: h", top: "x-a: 'a $ b'\n", verdict: {refused: "invalid interpolation format for x-a"}}
- {name: dollar-in-label, service: "labels: {a: 'Path(`/$x`)'}", verdict: {honoured: {container.Labels.a: "Path(`/`)"}}}
- {name: dollar-in-command, service: "command: sh -c 'echo $HOME'", env: {HOME: /client}, verdict: {honoured: {container.Args: [sh, -c, echo /client]}}}

# Several files.
- name: two-files
  stacks:
    - "version: '3.8'\nservices: {s: {image: 'box:1', environment: {A: '1', B: '1'}, ports: [{target: 1, published: 20101}]}}\n"
    - "version: '3.8'\nservices: {s: {image: 'box:2', environment: {B: '2'}, ports: [{target: 2, published: 20102}]}}\n"
  verdict: {honoured: {container.Image: "box:2", container.Env: ["A=1", "B=2"], ports.0.PublishedPort: 20101, ports.1.PublishedPort: 20102}}
- name: two-files-constraints
  stacks:
    - "version: '3.8'\nservices: {s: {image: 'box:1', deploy: {placement: {constraints: [node.role==worker]}}}}\n"
    - "version: '3.8'\nservices: {s: {image: 'box:1', deploy: {placement: {constraints: [node.labels.a==b]}}}}\n"
  verdict: {honoured: {task.Placement.Constraints: [node.role==worker, node.labels.a==b]}}
- name: two-files-command
  stacks:
    - "version: '3.8'\nservices: {s: {image: 'box:1', command: [a, b]}}\n"
    - "version: '3.8'\nservices: {s: {image: 'box:1', command: [c]}}\n"
  verdict: {20: {honoured: {container.Args: [a, b, c]}}, 26: {honoured: {container.Args: [c]}}}
- name: two-files-versions
  stacks:
    - "version: '3.8'\nservices: {s: {image: 'box:1'}}\n"
    - "version: '3.7'\nservices: {s: {init: true}}\n"
  verdict: {refused: "version mismatched between two composefiles : 3.8 and 3.7"}
- name: second-file-without-version
  stacks:
    - "version: '3.8'\nservices: {s: {image: 'box:1'}}\n"
    - "services: {s: {init: true}}\n"
  verdict: {refused: "version mismatched between two composefiles : 3.8 and"}

# Since which version of the file a key is known: the version before refuses it.
- {name: since-3.1-secrets, version: "3.0", service: "", top: "secrets: {k: {file: k.txt}}\n", verdict: {refused: "(root) Additional property secrets is not allowed"}}
- {name: since-3.2-endpoint-mode, version: "3.1", service: "deploy: {endpoint_mode: vip}", verdict: {refused: "Additional property endpoint_mode is not allowed"}}
- {name: since-3.2-long-volumes, version: "3.1", service: "volumes: [{type: bind, source: /srv, target: /d}]", verdict: {refused: "services.s.volumes.0 must be a string"}}
- {name: since-3.2-attachable, version: "3.1", service: "", top: "networks: {net: {attachable: true}}\n", verdict: {refused: "Additional property attachable is not allowed"}}
- {name: since-3.3-credential-spec, version: "3.2", service: "credential_spec: {file: a.json}", verdict: {refused: "Additional property credential_spec is not allowed"}}
- {name: since-3.4-update-order, version: "3.3", service: "deploy: {update_config: {order: start-first}}", verdict: {refused: "Additional property order is not allowed"}}
- {name: since-3.4-start-period, version: "3.3", service: "healthcheck: {test: ls, start_period: 5s}", verdict: {refused: "Additional property start_period is not allowed"}}
- {name: since-3.4-volume-name, version: "3.3", service: "", top: "volumes: {vol: {name: a}}\n", verdict: {refused: "Additional property name is not allowed"}}
- {name: since-3.5-network-name, version: "3.4", service: "", top: "networks: {net: {name: a}}\n", verdict: {refused: "Additional property name is not allowed"}}
- {name: since-3.5-secret-name, version: "3.4", service: "", top: "secrets: {k: {file: k.txt, name: a}}\n", verdict: {refused: "Additional property name is not allowed"}}
- {name: since-3.5-config-name, version: "3.4", service: "", top: "configs: {c: {file: c.txt, name: a}}\n", verdict: {refused: "Additional property name is not allowed"}}
- {name: since-3.5-generic-resources, version: "3.4", service: "deploy: {resources: {reservations: {generic_resources: []}}}", verdict: {refused: "Additional property generic_resources is not allowed"}}
- {name: since-3.5-isolation, version: "3.4", service: "isolation: default", verdict: {refused: "Additional property isolation is not allowed"}}
- {name: since-3.7-rollback-config, version: "3.6", service: "deploy: {rollback_config: {parallelism: 1}}", verdict: {refused: "Additional property rollback_config is not allowed"}}
- {name: since-3.8-template-driver, version: "3.7", service: "", top: "configs: {c: {file: c.txt, template_driver: golang}}\n", verdict: {refused: "Additional property template_driver is not allowed"}}
- {name: since-3.9-cgroupns-mode, version: "3.8", service: "cgroupns_mode: host", verdict: {refused: "Additional property cgroupns_mode is not allowed"}}
- {name: since-3.10-cluster-spec, version: "3.9", service: "", top: "volumes: {vol: {x-cluster-spec: {group: a}}}\n", verdict: {ignored: true}}
- {name: since-3.11-build-keys, version: "3.10", service: "build: {context: ., ssh: [default]}", verdict: {20: {refused: "unsupported"}, 26: {refused: "Additional property ssh is not allowed"}}}
- {name: since-3.13-network-driver-opts, version: "3.12", service: "networks: {default: {driver_opts: {a: b}}}", verdict: {20: {refused: "unsupported"}, 26: {refused: "Additional property driver_opts is not allowed"}}}

# Plain scalars: which reader the client has decides what they are.
- {name: plain-yes, service: "environment: {A: yes}", verdict: {20: {refused: "services.s.environment.A must be a"}, 28: {honoured: {container.Env: ["A=yes"]}}}}
- {name: plain-off, service: "environment: {A: off}", verdict: {20: {refused: "services.s.environment.A must be a"}, 28: {honoured: {container.Env: ["A=off"]}}}}
- {name: plain-y, service: "environment: {A: y}", verdict: {20: {refused: "services.s.environment.A must be a"}, 28: {honoured: {container.Env: ["A=y"]}}}}
- {name: plain-n-as-key, service: "networks: [n]", top: "networks: {n: }\n", verdict: {20: {refused: "on-string key in networks: false"}, 28: {honoured: {task.Networks.0.Target: n}}}}
- {name: plain-null, service: "environment: {A: null, B: ~}", env: {A: "1", B: "2"}, verdict: {honoured: {container.Env: ["A=1", "B=2"]}}}
- {name: plain-date, service: "environment: {A: 2024-01-01}", verdict: {20: {honoured: {container.Env: ["A=2024-01-01"]}}, 28: {honoured: {container.Env: ["A=2024-01-01 00:00:00 +0000 UTC"]}}}}
- {name: plain-hexadecimal, service: "environment: {A: 0x10}", verdict: {honoured: {container.Env: ["A=16"]}}}
- {name: plain-octal-0o, service: "environment: {A: 0o12}", verdict: {honoured: {container.Env: ["A=10"]}}}
- {name: plain-not-octal, service: "environment: {A: 089}", verdict: {honoured: {container.Env: ["A=89"]}}}
- {name: plain-underscores, service: "environment: {A: 1_000}", verdict: {honoured: {container.Env: ["A=1000"]}}}
- {name: plain-exponent, service: "environment: {A: 1e3}", verdict: {honoured: {container.Env: ["A=1000"]}}}
- {name: plain-large, service: "environment: {A: 12345678901234567890123}", verdict: {honoured: {container.Env: ["A=1.2345678901234568e+22"]}}}
- {name: plain-large-integer, service: "environment: {A: 12345678901}", verdict: {honoured: {container.Env: ["A=12345678901"]}}}
- {name: plain-large-float, service: "environment: {A: 12345678.5}", verdict: {honoured: {container.Env: ["A=1.23456785e+07"]}}}
- {name: plain-infinity, service: "environment: {A: .inf}", verdict: {refused: "json: unsupported value: +Inf"}}
- {name: quoted-yes, service: "environment: {A: 'yes'}", verdict: {honoured: {container.Env: ["A=yes"]}}}

# Paths are looked up where the first file stands, not where deploy runs.
- name: path-env-file
  stack: "version: '3.8'\nservices: {s: {image: 'box:1', env_file: a.env}}\n"
  in: [sub]
  with: {a.env: "A=top\n", sub/a.env: "A=sub\n"}
  verdict: {honoured: {container.Env: ["A=sub"]}}
- name: path-env-file-of-second-file
  stacks:
    - "version: '3.8'\nservices: {s: {image: 'box:1'}}\n"
    - "version: '3.8'\nservices: {s: {image: 'box:1', env_file: a.env}}\n"
  in: [sub, other]
  with: {a.env: "A=top\n", sub/a.env: "A=sub\n", other/a.env: "A=other\n"}
  verdict: {honoured: {container.Env: ["A=sub"]}}
- name: path-secret-file
  stack: "version: '3.8'\nservices: {s: {image: 'box:1', secrets: [k]}}\nsecrets: {k: {file: k.txt}}\n"
  in: [sub]
  with: {sub/k.txt: hush}
  verdict: {honoured: {container.Secrets.0.File.Name: k}}
- name: path-dot-env-beside-file
  stack: "version: '3.8'\nservices: {s: {image: 'box:1', hostname: 'a${H}'}}\n"
  in: [sub]
  with: {sub/.env: "H=h\n"}
  verdict: {honoured: {container.Hostname: a}}
- {name: second-document, stack: "version: '3.8'\nservices: {s: {image: 'box:1'}}\n---\nservices: {t: {image: 'box:1', mem_limit: 64m}}\n", verdict: {honoured: {container.Image: "box:1"}}}
