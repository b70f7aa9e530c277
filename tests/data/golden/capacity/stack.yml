# Printed by swarmplan from capacity.toml: change the spec and print it again.
# On a manager, once labels.sh has run: docker stack deploy -c stack.yml room
# By default an update replaces one task at a time, 10s apart, and stops the old task first. Swarm
# watches each new task for 30s and rolls back if one fails.
version: "3.8"
services:
  agent:
    image: prom/node-exporter:v1.9.1
    deploy:
      mode: global
      placement:
        constraints:
          - "node.labels.role == worker"
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      resources:
        reservations:
          cpus: "0.2"
          memory: "128M"
  api:
    image: registry.example/room/api:3
    deploy:
      mode: replicated
      replicas: 6
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      resources:
        reservations:
          cpus: "2"
          memory: "4096M"
  jobs:
    image: registry.example/room/jobs:3
    deploy:
      mode: replicated
      replicas: 6
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
        max_replicas_per_node: 2
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      resources:
        reservations:
          cpus: "1.5"
          memory: "2048M"
  proxy:
    image: traefik:3.6
    ports:
      - target: 443
        published: 443
        protocol: tcp
        mode: host
    deploy:
      mode: replicated
      replicas: 6
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 2
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: start-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: start-first
networks:
  default:
    driver: overlay
