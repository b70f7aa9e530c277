# Printed by swarmplan from network.toml: change the spec and print it again.
# On a manager, once labels.sh has run: docker stack deploy -c stack.yml network
# By default an update replaces one task at a time, 10s apart, and stops the old task first. Swarm
# watches each new task for 30s and rolls back if one fails.
# The secrets and configs named at the end must exist before it is deployed.
version: "3.8"
services:
  api:
    image: registry.example/api:1.4
    ports:
      - target: 80
        published: 8080
        protocol: tcp
        mode: ingress
    deploy:
      mode: replicated
      replicas: 12
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.region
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
  accounts:
    image: postgres:16
    environment:
      - "POSTGRES_PASSWORD_FILE=/run/secrets/accounts_password"
    volumes:
      - type: volume
        source: accounts
        target: /var/lib/postgresql/data
    secrets:
      - source: accounts_password
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
          - "node.labels.data == accounts"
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
  cache:
    image: varnish:7.6
    ports:
      - target: 80
        published: 80
        protocol: tcp
        mode: ingress
    deploy:
      mode: global
      placement:
        constraints:
          - "node.labels.role == loadbalancer"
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
    driver_opts:
      com.docker.network.driver.mtu: "1420"
volumes:
  accounts: {}
secrets:
  accounts_password:
    external: true
