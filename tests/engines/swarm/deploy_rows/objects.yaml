# Networks, volumes, secrets, configs, and names.
- {name: network-undefined, service: "networks: [net]", verdict: {refused: 'undefined network "net"'}, config: accepts}
- {name: volume-undefined, service: "volumes: ['vol:/data']", verdict: {refused: 'undefined volume "vol"'}, config: accepts}
- {name: secret-undefined, service: "secrets: [k]", verdict: {refused: 'undefined secret "k"'}, config: accepts}
- {name: config-undefined, service: "configs: [c]", verdict: {refused: 'undefined config "c"'}, config: accepts}
- {name: volume-unused, service: "", top: "volumes: {vol: {}}\n", verdict: {ignored: true}}
- {name: network-external-absent, service: "networks: [net]", top: "networks: {net: {external: true, name: nowhere}}\n", verdict: {refused: 'network "nowhere" is declared as external, but could not be found'}, config: accepts}
- {name: network-external, service: "networks: [net]", top: "networks: {net: {external: true, name: outside}}\n", before: [network create -d overlay outside], verdict: {honoured: {task.Networks.0.Target: outside, task.Networks.0.Aliases: [s]}}}
- {name: network-external-local, service: "networks: [net]", top: "networks: {net: {external: true, name: hereonly}}\n", before: [network create -d bridge hereonly], verdict: {refused: 'is declared as external, but it is not in the right scope: "local" instead of "swarm"'}, config: accepts}
- {name: network-external-host, service: "networks: [net]", top: "networks: {net: {external: true, name: host}}\n", verdict: {honoured: {task.Networks.0.Aliases: null}}}
- {name: network-external-host-ports, service: "networks: [net]\ncommand: [/busybox, sleep, '600']\nports: ['18479:80']", top: "networks: {net: {external: true, name: host}}\n", verdict: {20: {fails: "container cannot be disconnected from host network or connected to host network"}, 28: {fails: "host"}}}
- {name: network-external-none, service: "networks: [net]", top: "networks: {net: {external: true, name: none}}\n", verdict: {refused: "network none not found"}, config: accepts}
- {name: network-external-and-driver, service: "networks: [net]", top: "networks: {net: {external: true, driver: overlay, name: nowhere}}\n", verdict: {refused: 'network "nowhere" is declared as external, but could not be found'}, config: accepts}
- {name: network-attachable, service: "networks: [net]", top: "networks: {net: {attachable: true}}\n", verdict: {honoured: {"network net: Attachable": true, "network net: Driver": overlay}}}
- {name: network-internal, service: "networks: [net]", top: "networks: {net: {internal: true}}\n", verdict: {honoured: {"network net: Internal": true}}}
- {name: network-bridge, service: "networks: [net]", top: "networks: {net: {driver: bridge}}\n", verdict: {refused: "cannot be used with services. Only networks scoped to the swarm can be used"}, config: accepts}
- {name: network-driver-host, service: "networks: [net]", top: "networks: {net: {driver: host}}\n", verdict: {refused: 'only one instance of "host" network is allowed'}, config: accepts}
- {name: network-driver-null, service: "networks: [net]", top: "networks: {net: {driver: 'null'}}\n", verdict: {refused: 'only one instance of "null" network is allowed'}, config: accepts}
- {name: network-bridge-unused, service: "", top: "networks: {net: {driver: bridge}}\n", verdict: {honoured: true}}
- {name: network-external-bridge, service: "networks: [net]", top: "networks: {net: {external: true, name: bridge}}\n", verdict: {honoured: true}}
- {name: network-external-ingress, service: "networks: [net]", top: "networks: {net: {external: true, name: ingress}}\n", verdict: {refused: "Service cannot be explicitly attached to the ingress network"}, config: accepts}
- {name: network-external-gwbridge, service: "networks: [net]", top: "networks: {net: {external: true, name: docker_gwbridge}}\n", verdict: {refused: 'is declared as external, but it is not in the right scope: "local" instead of "swarm"'}, config: accepts}
- {name: network-default-bridge, service: "", top: "networks: {default: {driver: bridge}}\n", verdict: {refused: "cannot be used with services. Only networks scoped to the swarm can be used"}, config: accepts}
- {name: network-driver-unknown, service: "networks: [net]", top: "networks: {net: {driver: nosuch}}\n", verdict: {refused: 'plugin "nosuch" not found'}, config: accepts}
- {name: network-encrypted-false, service: "networks: [net]", top: "networks: {net: {driver_opts: {encrypted: 'false'}}}\n", verdict: {honoured: {"network net: Options.encrypted": "false"}}}
- {name: network-encrypted-true-bool, service: "networks: [net]", top: "networks: {net: {driver_opts: {encrypted: true}}}\n", verdict: {refused: "networks.net.driver_opts.encrypted must be a"}}
- {name: network-mtu, service: "networks: [net]", top: "networks: {net: {driver_opts: {com.docker.network.driver.mtu: 1420}}}\n", verdict: {honoured: {"network net: Options.com.docker.network.driver.mtu": "1420"}}}
- {name: network-name, service: "networks: [net]", top: "networks: {net: {name: free-name}}\n", verdict: {honoured: {"network free-name: Name": free-name}}}
- {name: network-ipam, service: "networks: [net]", top: "networks: {net: {ipam: {config: [{subnet: 198.51.100.0/24}]}}}\n", verdict: {honoured: {"network net: IPAM.Config.0.Subnet": 198.51.100.0/24}}}
- {name: network-subnet-without-mask, service: "networks: [net]", top: "networks: {net: {ipam: {config: [{subnet: 10.201.1.0}]}}}\n", verdict: {refused: "failed to create network"}, config: accepts}
# A /29 has five addresses for endpoints: the service's virtual IP, the node and three tasks. With a fourth none starts.
- {name: network-subnet-host-bits, service: "networks: [net]", top: "networks: {net: {ipam: {config: [{subnet: 10.201.6.5/24}]}}}\n", verdict: {20: {honoured: true}, 28: {refused: "invalid subnet"}}, config: accepts}
- {name: network-just-large-enough, service: "networks: [net]\ncommand: [/busybox, sleep, '600']\ndeploy: {replicas: 3}", top: "networks: {net: {ipam: {config: [{subnet: 10.201.2.0/29}]}}}\n", verdict: {runs: true}}
- {name: network-too-small, service: "networks: [net]\ncommand: [/busybox, sleep, '600']\ndeploy: {replicas: 4}", top: "networks: {net: {ipam: {config: [{subnet: 10.201.3.0/29}]}}}\n", verdict: {fails: "ip addresses may be exhausted"}}
- {name: network-without-virtual-ip, service: "networks: [net]\ncommand: [/busybox, sleep, '600']\ndeploy: {replicas: 4, endpoint_mode: dnsrr}", top: "networks: {net: {ipam: {config: [{subnet: 10.201.4.0/29}]}}}\n", verdict: {runs: true}}
- name: network-subnets-overlap
  stack: |
    version: "3.8"
    services:
      s: {image: "box:1", command: [/busybox, sleep, "600"], networks: [a, b]}
      t: {image: "box:1", command: [/busybox, sleep, "600"]}
    networks:
      a: {ipam: {config: [{subnet: 10.201.5.0/24}]}}
      b: {ipam: {config: [{subnet: 10.201.5.0/25}]}}
  verdict: {waits: new}
- name: network-subnet-of-ingress
  stack: |
    version: "3.8"
    services:
      s: {image: "box:1", command: [/busybox, sleep, "600"], networks: [a]}
      t: {image: "box:1", command: [/busybox, sleep, "600"]}
    networks:
      a: {ipam: {config: [{subnet: 10.0.0.0/24}]}}
  verdict: {waits: new}
- {name: network-ipam-gateway, service: "networks: [net]", top: "networks: {net: {ipam: {config: [{subnet: 198.51.100.0/24, gateway: 198.51.100.1}]}}}\n", verdict: {refused: "Additional property gateway is not allowed"}}
- {name: network-enable-ipv6, service: "networks: [net]", top: "networks: {net: {enable_ipv6: true}}\n", verdict: {refused: "Additional property enable_ipv6 is not allowed"}}
- {name: network-labels, service: "networks: [net]", top: "networks: {net: {labels: {a: b}}}\n", verdict: {honoured: {"network net: Labels.a": b}}}
- {name: network-unused, service: "", top: "networks: {net: {}}\n", verdict: {honoured: {"network net: Name": null}}}
- {name: network-aliases, service: "networks: {default: {aliases: [web]}}", verdict: {honoured: {task.Networks.0.Aliases: [web, s]}}}
- name: network-ipv4-address
  service: "networks: {default: {ipv4_address: 10.0.0.9, ipv6_address: '2001:db8::9'}}"
  without: "networks: {default: }"
  verdict: {ignored: true}
- {name: network-priority, service: "networks: {default: {priority: 10}}", verdict: {refused: "Additional property priority is not allowed"}}
- {name: network-driver-opts-of-service, version: "3.13", service: "networks: {default: {driver_opts: {a: b}}}", verdict: {20: {refused: "unsupported Compose file version"}, 28: {honoured: {task.Networks.0.DriverOpts: {a: b}}}}}
- name: network-changed-on-redeploy
  stack: "version: '3.8'\nservices: {s: {image: 'box:1', networks: [net]}}\nnetworks: {net: {}}\n"
  again: {stack: "version: '3.8'\nservices: {s: {image: 'box:1', networks: [net]}}\nnetworks: {net: {attachable: true}}\n"}
  verdict: {honoured: {"network net: Attachable": false}}

# Mounts.
- {name: mounts-at-one-place, service: "command: [/busybox, sleep, '600']\nvolumes: [{type: tmpfs, target: /shm}, {type: tmpfs, target: /shm/}]", verdict: {fails: "Duplicate mount point"}}
- {name: volume-named, service: "volumes: ['vol:/data']", top: "volumes: {vol: }\n", verdict: {honoured: {container.Mounts.0.Type: volume, container.Mounts.0.Source: vol}}}
- {name: volume-driver-opts, service: "volumes: ['vol:/data']", top: "volumes: {vol: {driver: local, driver_opts: {type: nfs, o: 'addr=192.0.2.9', device: ':/x'}}}\n", verdict: {honoured: {container.Mounts.0.VolumeOptions.DriverConfig: {Name: local, Options: {device: ":/x", o: addr=192.0.2.9, type: nfs}}}}}
- {name: volume-external, service: "volumes: ['vol:/data']", top: "volumes: {vol: {external: true}}\n", verdict: {honoured: {container.Mounts.0.Source: vol, container.Mounts.0.VolumeOptions: null}}}
- {name: volume-external-name, service: "volumes: ['vol:/data']", top: "volumes: {vol: {external: true, name: mine}}\n", verdict: {honoured: {container.Mounts.0.Source: mine}}}
- {name: volume-external-and-driver, service: "volumes: ['vol:/data']", top: "volumes: {vol: {external: true, driver: local}}\n", verdict: {refused: "conflicting parameters"}}
- {name: volume-nocopy, service: "volumes: ['vol:/data:nocopy']", top: "volumes: {vol: }\n", verdict: {honoured: {container.Mounts.0.VolumeOptions.NoCopy: true}}}
- {name: volume-anonymous, service: "volumes: [/data]", verdict: {honoured: {container.Mounts.0: {Type: volume, Target: /data}}}}
- {name: volume-subpath, service: "volumes: [{type: volume, source: vol, target: /d, volume: {subpath: x}}]", without: "volumes: [{type: volume, source: vol, target: /d}]", top: "volumes: {vol: }\n", verdict: {20: {ignored: true}, 28: {honoured: {container.Mounts.0.VolumeOptions.Subpath: x}}}}
- {name: bind-short, service: "volumes: ['/srv:/data:ro']", verdict: {honoured: {container.Mounts.0: {Type: bind, Source: /srv, Target: /data, ReadOnly: true}}}}
- {name: volume-option-unknown, service: "volumes: ['/srv:/d:foo']", without: "volumes: ['/srv:/d']", verdict: {ignored: true}}
- {name: volume-option-selinux, service: "volumes: ['/srv:/d:z,Z']", without: "volumes: ['/srv:/d']", verdict: {ignored: true}}
- {name: volume-option-consistency, service: "volumes: ['/srv:/d:cached']", without: "volumes: ['/srv:/d']", verdict: {ignored: true}}
- {name: volume-option-upper-case, service: "volumes: ['/srv:/d:RO']", without: "volumes: ['/srv:/d']", verdict: {ignored: true}}
- {name: volume-option-nocopy-of-bind, service: "volumes: ['/srv:/d:nocopy']", verdict: {refused: "options are incompatible with type"}, config: accepts}
- {name: volume-option-propagation-of-volume, service: "volumes: ['data:/d:rshared']", top: "volumes: {data: {}}", verdict: {refused: "options are incompatible with type"}, config: accepts}
- {name: volume-option-all, service: "volumes: ['/srv:/d:ro,rshared']", verdict: {honoured: {container.Mounts.0.ReadOnly: true, container.Mounts.0.BindOptions.Propagation: rshared}}}
- {name: volume-short-of-four, service: "volumes: ['/srv:/d:ro:rshared']", verdict: {refused: "too many colons"}}
- {name: volume-option-empty, service: "volumes: ['/srv:/d:ro,,']", verdict: {honoured: {container.Mounts.0.ReadOnly: true}}}
- {name: bind-relative, service: "volumes: ['./x:/data']", verdict: {honoured: {container.Mounts.0.Type: bind}}}
- {name: bind-missing-path, service: "command: [/busybox, sleep, '600']\nvolumes: ['/nowhere/at/all:/data']", verdict: {fails: "bind source path does not exist: /nowhere/at/all"}}
- {name: bind-create-host-path, service: "volumes: [{type: bind, source: /srv, target: /data, bind: {create_host_path: true}}]", without: "volumes: [{type: bind, source: /srv, target: /data}]", verdict: {ignored: true}}
- {name: bind-propagation, service: "volumes: [{type: bind, source: /srv, target: /data, bind: {propagation: rslave}}]", verdict: {honoured: {container.Mounts.0.BindOptions.Propagation: rslave}}}
- {name: bind-selinux, service: "volumes: ['/srv:/data:z']", verdict: {honoured: {container.Mounts.0: {Type: bind, Source: /srv, Target: /data}}}}
- {name: mount-tmpfs, service: "volumes: [{type: tmpfs, target: /run, tmpfs: {size: 1048576}}]", verdict: {honoured: {container.Mounts.0: {Type: tmpfs, Target: /run, TmpfsOptions: {SizeBytes: 1048576}}}}}
- {name: mount-tmpfs-3.5, version: "3.5", service: "volumes: [{type: tmpfs, target: /run, tmpfs: {size: 1048576}}]", verdict: {refused: "Additional property tmpfs is not allowed"}}
- {name: mount-tmpfs-size-string, service: "volumes: [{type: tmpfs, target: /run, tmpfs: {size: 1m}}]", verdict: {refused: "size must be a integer"}}
- {name: mount-tmpfs-mode, service: "volumes: [{type: tmpfs, target: /run, tmpfs: {mode: 1777}}]", without: "volumes: [{type: tmpfs, target: /run}]", verdict: {ignored: true}}
- {name: mount-npipe, service: "volumes: [{type: npipe, source: '\\\\.\\pipe\\a', target: '\\\\.\\pipe\\a'}]", verdict: {honoured: {container.Mounts.0.Type: npipe}}}
- {name: mount-cluster, version: "3.8", service: "volumes: [{type: cluster, source: vol, target: /d}]", top: "volumes: {vol: }\n", verdict: {20: {refused: "volume type must be volume, bind, tmpfs or npipe"}, 26: {honoured: {container.Mounts.0.Type: cluster}}}}
- {name: mount-image, service: "volumes: [{type: image, source: 'box:1', target: /d}]", verdict: {20: {refused: "volume type must be volume, bind, tmpfs or npipe"}, 26: {refused: "volume type must be volume, bind, tmpfs, npipe, or cluster"}, 28: {refused: 'invalid MountType: "image"'}}, config: accepts}
- {name: mount-target-twice, service: "volumes: ['vol:/data', 'wol:/data']", top: "volumes: {vol: , wol: }\n", verdict: {refused: "duplicate mount point: /data"}, config: accepts}
- {name: mount-same-twice, service: "volumes: ['vol:/data', 'vol:/data']", top: "volumes: {vol: }\n", verdict: {refused: "duplicate mount point: /data"}, config: accepts}
- {name: mount-target-twice-slash, service: "volumes: ['vol:/data', 'wol:/data/']", top: "volumes: {vol: , wol: }\n", verdict: {honoured: {container.Mounts.1.Target: /data/}}}
- {name: mount-target-twice-kinds, service: "volumes: ['/srv:/data', {type: tmpfs, target: /data}]", verdict: {refused: "duplicate mount point: /data"}, config: accepts}
- {name: mount-source-template, service: "volumes: ['vol{{.Task.Slot}}:/data']", verdict: {refused: 'undefined volume "vol{{.Task.Slot}}"'}, config: accepts}
- {name: bind-source-missing, service: "volumes: [{type: bind, target: /d}]", verdict: {refused: "field Source must not be empty"}}
- {name: bind-source-empty, service: "volumes: [{type: bind, source: '', target: /d}]", verdict: {refused: "field Source must not be empty"}}
- {name: npipe-source-missing, service: "volumes: [{type: npipe, target: /d}]", verdict: {refused: "invalid npipe source, source cannot be empty"}, config: accepts}
- {name: cluster-source-missing, service: "volumes: [{type: cluster, target: /d}]", verdict: {20: {refused: "volume type must be"}, 28: {refused: "invalid cluster source, source cannot be empty"}}, config: accepts}
- {name: tmpfs-source, service: "volumes: [{type: tmpfs, source: x, target: /d}]", verdict: {refused: "invalid tmpfs source, source must be empty"}, config: accepts}
- {name: volume-with-bind-options, service: "volumes: [{type: volume, source: vol, target: /d, bind: {}}]", top: "volumes: {vol: }\n", verdict: {refused: "bind options are incompatible with type volume"}, config: accepts}
- {name: volume-with-tmpfs-options, service: "volumes: [{type: volume, source: vol, target: /d, tmpfs: {size: 1000}}]", top: "volumes: {vol: }\n", verdict: {refused: "tmpfs options are incompatible with type volume"}, config: accepts}
- {name: bind-with-volume-options, service: "volumes: [{type: bind, source: /srv, target: /d, volume: {nocopy: true}}]", verdict: {refused: "volume options are incompatible with type bind"}, config: accepts}
- {name: bind-with-tmpfs-options, service: "volumes: [{type: bind, source: /srv, target: /d, tmpfs: {size: 1000}}]", verdict: {refused: "tmpfs options are incompatible with type bind"}, config: accepts}
- {name: tmpfs-with-volume-options, service: "volumes: [{type: tmpfs, target: /d, volume: {nocopy: true}}]", verdict: {refused: "volume options are incompatible with type tmpfs"}, config: accepts}
- {name: tmpfs-with-bind-options, service: "volumes: [{type: tmpfs, target: /d, bind: {propagation: rslave}}]", verdict: {refused: "bind options are incompatible with type tmpfs"}, config: accepts}
- {name: npipe-with-bind-options, service: "volumes: [{type: npipe, source: a, target: /d, bind: {propagation: rslave}}]", verdict: {honoured: {container.Mounts.0.BindOptions.Propagation: rslave}}}
- {name: npipe-with-volume-options, service: "volumes: [{type: npipe, source: a, target: /d, volume: {nocopy: true}}]", verdict: {refused: "volume options are incompatible with type npipe"}, config: accepts}
- {name: npipe-with-tmpfs-options, service: "volumes: [{type: npipe, source: a, target: /d, tmpfs: {size: 1000}}]", verdict: {refused: "tmpfs options are incompatible with type npipe"}, config: accepts}
- {name: cluster-with-bind-options, service: "volumes: [{type: cluster, source: vol, target: /d, bind: {propagation: rslave}}]", top: "volumes: {vol: }\n", verdict: {20: {refused: "volume type must be"}, 28: {refused: "bind options are incompatible with type cluster"}}, config: accepts}
- {name: cluster-with-tmpfs-options, service: "volumes: [{type: cluster, source: vol, target: /d, tmpfs: {size: 1000}}]", top: "volumes: {vol: }\n", verdict: {20: {refused: "volume type must be"}, 28: {refused: "tmpfs options are incompatible with type cluster"}}, config: accepts}
- {name: cluster-with-volume-options, service: "volumes: [{type: cluster, source: vol, target: /d, volume: {nocopy: true}}]", top: "volumes: {vol: }\n", verdict: {20: {refused: "volume type must be"}, 28: {refused: "volume options are incompatible with type cluster"}}, config: accepts}
- {name: bind-propagation-unknown, service: "volumes: [{type: bind, source: /srv, target: /d, bind: {propagation: foo}}]", verdict: {refused: 'invalid MountPropagation: "foo"'}, config: accepts}
- {name: bind-propagation-upper-case, service: "volumes: [{type: bind, source: /srv, target: /d, bind: {propagation: RSLAVE}}]", verdict: {honoured: {container.Mounts.0.BindOptions.Propagation: rslave}}}
- {name: bind-propagation-empty, service: "volumes: [{type: bind, source: /srv, target: /d, bind: {propagation: ''}}]", verdict: {honoured: {container.Mounts.0: {Type: bind, Source: /srv, Target: /d}}}}
- {name: bind-option-unknown, service: "volumes: ['/srv:/d:foo']", without: "volumes: ['/srv:/d']", verdict: {ignored: true}}
- {name: mount-target-missing, service: "volumes: [{type: tmpfs}]", verdict: {fails: "invalid mount target, must be an absolute path"}}
- {name: mount-target-relative, service: "volumes: [{type: bind, source: /srv, target: d}]", verdict: {fails: "invalid mount target, must be an absolute path: d"}}
- {name: mount-target-root, service: "volumes: ['vol:/']", top: "volumes: {vol: }\n", verdict: {fails: "destination can't be '/'"}}
- {name: mount-target-root-by-dots, service: "volumes: ['vol:/../.']", top: "volumes: {vol: }\n", verdict: {fails: "destination can't be '/'"}}
- {name: mount-of-one-letter, service: "volumes: ['v:/d']", top: "volumes: {v: }\n", verdict: {fails: "invalid mount target, must be an absolute path: v:/d"}}
- {name: mount-target-of-windows, service: "volumes: ['vol:C:\\d']", top: "volumes: {vol: }\n", verdict: {fails: "invalid mount target, must be an absolute path: C:\\d"}}

# Secrets and configs.
- {name: secret-file, service: "secrets: [k]", top: "secrets: {k: {file: k.txt}}\n", with: {k.txt: hush}, verdict: {honoured: {container.Secrets.0.SecretName: k, container.Secrets.0.File.Mode: 292}}}
- {name: secret-file-absent, service: "secrets: [k]", top: "secrets: {k: {file: k.txt}}\n", verdict: {refused: "no such file"}, config: accepts}
- {name: secret-file-empty, service: "secrets: [k]", top: "secrets: {k: {file: k.txt}}\n", with: {k.txt: ""}, verdict: {refused: "secret data must be larger than 0"}, config: accepts}
- {name: secret-file-large, service: "secrets: [k]", top: "secrets: {k: {file: k.txt}}\n", with: {k.txt: 512000}, verdict: {refused: "secret data must be larger than 0 and less than 512000 bytes"}, config: accepts}
- {name: secret-file-largest, service: "secrets: [k]", top: "secrets: {k: {file: k.txt}}\n", with: {k.txt: 511999}, verdict: {honoured: {container.Secrets.0.SecretName: k}}}
- {name: config-file-large, service: "configs: [c]", top: "configs: {c: {file: c.txt}}\n", with: {c.txt: 1024000}, verdict: {refused: "config data must be larger than 0 and less than 1024000 bytes"}, config: accepts}
- {name: config-file-largest, service: "configs: [c]", top: "configs: {c: {file: c.txt}}\n", with: {c.txt: 1023999}, verdict: {honoured: {container.Configs.0.ConfigName: c}}}
- {name: secret-environment, service: "secrets: [k]", top: "secrets: {k: {environment: K}}\n", verdict: {refused: "Additional property environment is not allowed"}}
- {name: config-content, service: "configs: [c]", top: "configs: {c: {content: text}}\n", verdict: {refused: "Additional property content is not allowed"}}
- {name: config-environment, service: "configs: [c]", top: "configs: {c: {environment: K}}\n", verdict: {refused: "Additional property environment is not allowed"}}
- {name: config-before-3.3, version: "3.2", service: "", top: "configs: {c: {file: c.txt}}\n", verdict: {refused: "(root) Additional property configs is not allowed"}}
- {name: secret-external-absent, service: "secrets: [k]", top: "secrets: {k: {external: true}}\n", verdict: {refused: "secret not found: k"}, config: accepts}
- {name: config-external-absent, service: "configs: [c]", top: "configs: {c: {external: true}}\n", verdict: {refused: "config not found: c"}, config: accepts}
- {name: secret-name-bad, service: "secrets: [k]", top: "secrets: {k: {file: k.txt, name: 'a/b'}}\n", with: {k.txt: hush}, verdict: {refused: "invalid name"}, config: accepts}
- {name: secret-name-ends-with-dot, service: "secrets: [k]", top: "secrets: {k: {file: k.txt, name: 'ab.'}}\n", with: {k.txt: hush}, verdict: {refused: "invalid name"}, config: accepts}
- {name: secret-name-64, service: "secrets: [k]", top: "secrets: {k: {file: k.txt, name: a234567890123456789012345678901234567890123456789012345678901234}}\n", with: {k.txt: hush}, verdict: {honoured: true}}
- {name: secret-name-65, service: "secrets: [k]", top: "secrets: {k: {file: k.txt, name: a2345678901234567890123456789012345678901234567890123456789012345}}\n", with: {k.txt: hush}, verdict: {refused: "invalid name"}, config: accepts}
- {name: config-name-bad, service: "configs: [c]", top: "configs: {c: {file: c.txt, name: 'a/b'}}\n", with: {c.txt: x}, verdict: {refused: "invalid name"}, config: accepts}
- name: secret-long
  service: "secrets: [{source: k, target: /etc/k, uid: '70', gid: '71', mode: 0400}]"
  top: "secrets: {k: {file: k.txt}}\n"
  with: {k.txt: hush}
  verdict: {honoured: {container.Secrets.0.File: {Name: /etc/k, UID: "70", GID: "71", Mode: 256}}}
- {name: secret-uid-number, service: "secrets: [{source: k, uid: 70}]", top: "secrets: {k: {file: k.txt}}\n", with: {k.txt: hush}, verdict: {refused: "services.s.secrets.0.uid must be a string"}}
- {name: secret-mode-decimal, service: "secrets: [{source: k, mode: 440}]", top: "secrets: {k: {file: k.txt}}\n", with: {k.txt: hush}, verdict: {honoured: {container.Secrets.0.File.Mode: 440}}}
# 600 = 01130; the exit code is what stat prints.
- name: secret-mode-decimal-in-task
  service: "secrets: [{source: k, mode: 600}]\ncommand: [/busybox, sh, -c, 'exit $$(/busybox stat -c %a /run/secrets/k)']"
  top: "secrets: {k: {file: k.txt}}\n"
  with: {k.txt: hush}
  verdict: {fails: "non-zero exit (130)"}
- name: config-mode-decimal-in-task
  service: "configs: [{source: k, target: /k, mode: 644}]\ncommand: [/busybox, sh, -c, 'exit $$(/busybox stat -c %a /k)']"
  top: "configs: {k: {file: k.txt}}\n"
  with: {k.txt: hush}
  verdict: {fails: "non-zero exit (204)"}
- {name: secret-mode-string, service: "secrets: [{source: k, mode: '0400'}]", top: "secrets: {k: {file: k.txt}}\n", with: {k.txt: hush}, verdict: {refused: "mode must be a"}}
- name: secret-changed-on-redeploy
  service: "secrets: [k]"
  top: "secrets: {k: {file: k.txt}}\n"
  with: {k.txt: hush}
  again: {with: {k.txt: other}}
  verdict: {refused: "only updates to Labels are allowed"}
  config: accepts
- name: secret-unchanged-on-redeploy
  service: "secrets: [k]"
  top: "secrets: {k: {file: k.txt}}\n"
  with: {k.txt: hush}
  again: {}
  verdict: {honoured: true}
- name: config-changed-on-redeploy
  service: "configs: [c]"
  top: "configs: {c: {file: c.txt}}\n"
  with: {c.txt: a}
  again: {with: {c.txt: b}}
  verdict: {refused: "only updates to Labels are allowed"}
  config: accepts
- {name: secret-external-old-form, service: "", top: "secrets: {k: {external: {name: nowhere}}}\n", verdict: {warned: "secret.external.name is deprecated in favor of secret.name"}, config: accepts}
- {name: secret-twice, service: "secrets: [k, k]", top: "secrets: {k: {file: k.txt}}\n", with: {k.txt: hush}, verdict: {refused: "duplicate secret target for secret-twice_k not allowed"}, config: accepts}
- {name: secret-target-twice, service: "secrets: [{source: k, target: x}, {source: l, target: x}]", top: "secrets: {k: {file: k.txt}, l: {file: k.txt}}\n", with: {k.txt: hush}, verdict: {refused: "duplicate secret target"}, config: accepts}
- {name: secret-target-is-other, service: "secrets: [k, {source: l, target: k}]", top: "secrets: {k: {file: k.txt}, l: {file: k.txt}}\n", with: {k.txt: hush}, verdict: {refused: "duplicate secret target"}, config: accepts}
- {name: config-twice, service: "configs: [c, c]", top: "configs: {c: {file: c.txt}}\n", with: {c.txt: x}, verdict: {refused: "duplicate config target"}, config: accepts}
- {name: config-target-twice, service: "configs: [{source: c, target: /x}, {source: d, target: /x}]", top: "configs: {c: {file: c.txt}, d: {file: c.txt}}\n", with: {c.txt: x}, verdict: {refused: "duplicate config target"}, config: accepts}
- {name: config-target-is-mount, service: "configs: [{source: c, target: /data}]\nvolumes: ['vol:/data']", top: "configs: {c: {file: c.txt}}\nvolumes: {vol: }\n", with: {c.txt: x}, verdict: {honoured: true}}
- {name: secret-template-driver, service: "configs: [c]", top: "configs: {c: {file: c.txt, template_driver: golang}}\n", with: {c.txt: x}, verdict: {honoured: {"config c: Spec.Templating.Name": golang}}}
- {name: secret-of-nothing, service: "", top: "secrets: {k: {}}\n", verdict: {refused: "is a directory"}, config: accepts}
- {name: secret-of-a-name, service: "secrets: [k]", top: "secrets: {k: {name: x}}\n", verdict: {refused: "is a directory"}, config: accepts}
- {name: secret-external-false, service: "secrets: [k]", top: "secrets: {k: {external: false}}\n", verdict: {refused: "is a directory"}, config: accepts}
- {name: secret-file-of-no-name, service: "secrets: [k]", top: "secrets: {k: {file: ''}}\n", verdict: {refused: "is a directory"}, config: accepts}
- {name: secret-of-absent-driver, service: "secrets: [k]", top: "secrets: {k: {driver: x}}\n", verdict: {refused: 'plugin "x" not found'}, config: accepts}
- {name: config-of-nothing, service: "configs: [c]", top: "configs: {c: {}}\n", verdict: {refused: "is a directory"}, config: accepts}
- {name: secret-without-source, service: "secrets: [{target: x}]", top: "secrets: {k: {file: k.txt}}\n", with: {k.txt: hush}, verdict: {refused: 'undefined secret ""'}, config: accepts}
- {name: config-without-source, service: "configs: [{target: x}]", top: "configs: {c: {file: c.txt}}\n", with: {c.txt: x}, verdict: {refused: 'undefined config ""'}, config: accepts}
- {name: config-external-old-form, service: "", top: "configs: {c: {external: {name: nowhere}}}\n", verdict: {warned: "config.external.name is deprecated in favor of config.name"}, config: accepts}
- {name: config-external-old-form-3.4, version: "3.4", service: "", top: "configs: {c: {external: {name: nowhere}}}\n", verdict: {ignored: true}}
- {name: network-external-old-form, service: "", top: "networks: {net: {external: {name: nowhere}}}\n", verdict: {warned: "network.external.name is deprecated in favor of network.name"}, config: accepts}
- {name: network-external-old-form-3.4, version: "3.4", service: "", top: "networks: {net: {external: {name: nowhere}}}\n", verdict: {ignored: true}}
- {name: volume-external-old-form, service: "volumes: ['vol:/d']", top: "volumes: {vol: {external: {name: mine}}}\n", verdict: {warned: "volume.external.name is deprecated in favor of volume.name", honoured: {container.Mounts.0.Source: mine}}, config: accepts}
- {name: volume-external-old-form-3.3, version: "3.3", service: "volumes: ['vol:/d']", top: "volumes: {vol: {external: {name: mine}}}\n", verdict: {honoured: {container.Mounts.0.Source: mine}}}

# Names.
- {name: name-dot, stack: "version: '3.8'\nservices: {a.b: {image: 'box:1'}}\n", verdict: {refused: "name must be valid as a DNS name component"}, config: accepts}
- {name: name-slash, stack: "version: '3.8'\nservices: {a/b: {image: 'box:1'}}\n", verdict: {refused: "Additional property a/b is not allowed"}}
- {name: name-ends-with-dash, stack: "version: '3.8'\nservices: {a-: {image: 'box:1'}}\n", verdict: {refused: "name must be valid as a DNS name component"}, config: accepts}
- {name: name-upper-case, stack: "version: '3.8'\nservices: {Web: {image: 'box:1'}}\n", verdict: {honoured: {"service Web: Name": Web}}}
- {name: name-63, as: name63, stack: "version: '3.8'\nservices: {a234567890123456789012345678901234567890123456789012345X: {image: 'box:1'}}\n", verdict: {honoured: true}}
- {name: name-64, as: name64, stack: "version: '3.8'\nservices: {a2345678901234567890123456789012345678901234567890123456X: {image: 'box:1'}}\n", verdict: {refused: "name must be 63 characters or fewer"}, config: accepts}
- {name: stack-name-dot, as: shop.eu, service: "", verdict: {refused: "name must be valid as a DNS name component"}, config: accepts}
- {name: stack-name-upper-case, as: Shop, service: "", verdict: {honoured: true}}
- {name: stack-name-blank, as: "shop eu", service: "", verdict: {refused: "name must be valid as a DNS name component"}, config: accepts}
- {name: stack-name-slash, as: shop/eu, service: "", verdict: {refused: "name must be valid as a DNS name component"}, config: accepts}

# Under which name and where things arrive.
- name: secret-renamed
  service: "secrets: [k]"
  top: "secrets: {k: {file: k.txt, name: k-1}}\n"
  with: {k.txt: hush}
  verdict: {honoured: {container.Secrets.0.SecretName: k-1, container.Secrets.0.File.Name: k}}
- name: config-renamed
  service: "configs: [c]"
  top: "configs: {c: {file: c.txt, name: c-1}}\n"
  with: {c.txt: x}
  verdict: {honoured: {container.Configs.0.ConfigName: c-1, container.Configs.0.File: {Name: c, UID: "0", GID: "0", Mode: 292}}}
- name: config-renamed-on-redeploy
  stack: "version: '3.8'\nservices: {s: {image: 'box:1', configs: [c]}}\nconfigs: {c: {file: c.txt, name: c-2}}\n"
  with: {c.txt: a}
  again:
    stack: "version: '3.8'\nservices: {s: {image: 'box:1', configs: [c]}}\nconfigs: {c: {file: c.txt, name: c-3}}\n"
    with: {c.txt: b}
  verdict: {honoured: {container.Configs.0.ConfigName: c-3}}
- {name: name-by-variable, service: "configs: [c]", top: "configs: {c: {file: c.txt, name: 'c-${V}'}}\n", with: {c.txt: x}, env: {V: "4"}, verdict: {honoured: {container.Configs.0.ConfigName: c-4}}}
- {name: volume-renamed, service: "volumes: ['vol:/data']", top: "volumes: {vol: {name: mine}}\n", verdict: {honoured: {container.Mounts.0.Source: mine}}}
- {name: secret-external-and-file, service: "", top: "secrets: {k: {external: true, file: k.txt}}\n", with: {k.txt: hush}, verdict: {ignored: true}}
- {name: network-external-name-twice, service: "", top: "networks: {net: {external: {name: a}, name: b}}\n", verdict: {refused: 'network.external.name and network.name conflict'}}
- {name: service-removed-on-redeploy, stack: "version: '3.8'\nservices: {s: {image: 'box:1'}, t: {image: 'box:1'}}\n", again: {stack: "version: '3.8'\nservices: {s: {image: 'box:1'}}\n"}, verdict: {honoured: {"service t: Name": t}}}
- {name: default-network-external, service: "", top: "networks: {default: {external: true, name: nowhere}}\n", verdict: {refused: 'network "nowhere" is declared as external, but could not be found'}, config: accepts}
- {name: two-services-one-alias, stack: "version: '3.8'\nservices:\n  s: {image: 'box:1', networks: {default: {aliases: [web]}}}\n  t: {image: 'box:1', networks: {default: {aliases: [web]}}}\n", verdict: {honoured: {task.Networks.0.Aliases: [web, s], "service t: task.Networks.0.Aliases": [web, t]}}}
