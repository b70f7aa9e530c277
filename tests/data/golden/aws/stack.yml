# Printed by swarmplan from aws.toml: change the spec and print it again.
# On a manager, once labels.sh has run: docker stack deploy --with-registry-auth -c stack.yml shop
# By default an update replaces one task at a time, 10s apart, and stops the old task first. Swarm
# watches each new task for 30s and rolls back if one fails.
version: "3.8"
services:
  api:
    image: "123.dkr.ecr.us-west-2.amazonaws.com/api:3.1"
    deploy:
      mode: replicated
      replicas: 9
      placement:
        constraints:
          - "node.labels.role == worker"
          - "node.labels.pool != spot"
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
networks:
  default:
    driver: overlay
