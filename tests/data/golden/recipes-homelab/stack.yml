# Printed by swarmplan from homelab.toml: change the spec and print it again.
# On a manager, once labels.sh has run: docker stack deploy -c stack.yml homelab
# By default an update replaces one task at a time, 10s apart, and stops the old task first. Swarm
# watches each new task for 30s and rolls back if one fails.
version: "3.8"
services:
  web:
    image: nginx:1.27
    ports:
      - target: 80
        published: 80
        protocol: tcp
        mode: ingress
    deploy:
      mode: replicated
      replicas: 3
      placement:
        constraints:
          - "node.labels.role == manager"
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
          cpus: "0.5"
          memory: "256M"
networks:
  default:
    driver: overlay
