# The manager has no task, so the routing mesh passes its requests to another node.
services:
  web:
    image: server:local
    init: true
    command: [sh, -c, "grep -q 'docker-default (enforce)' /proc/self/attr/current && exec httpd -f -h /www"]
    ports: ["80:80"]
    volumes: ["/srv/numbers:/numbers"]
    deploy:
      replicas: 2
      placement:
        constraints: [node.role == worker]
        max_replicas_per_node: 1
