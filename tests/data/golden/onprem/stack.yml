# Printed by swarmplan from onprem.toml: change the spec and print it again.
# On a manager, once labels.sh has run: docker stack deploy -c stack.yml render
# By default an update replaces one task at a time, 10s apart, and stops the old task first. Swarm
# watches each new task for 30s and rolls back if one fails.
version: "3.8"
services:
  render:
    image: registry.dc1.example/render:12
    deploy:
      mode: global
      placement:
        constraints:
          - "node.labels.role == worker"
          - "node.labels.gpu == a100"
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
          generic_resources:
            - discrete_resource_spec:
                kind: gpu
                value: 1
  api:
    image: registry.dc1.example/api:3
    deploy:
      mode: replicated
      replicas: 4
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
          - spread: node.labels.rack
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
networks:
  default:
    driver: overlay
