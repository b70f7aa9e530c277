# Printed by swarmplan from three-zones.toml: change the spec and print it again.
# On a manager, once labels.sh has run: docker stack deploy -c stack.yml shop
# By default an update replaces one task at a time, 10s apart, and stops the old task first. Swarm
# watches each new task for 30s and rolls back if one fails.
version: "3.8"
services:
  api:
    image: registry.example/shop/api:3.1
    environment:
      - "LOG_LEVEL=info"
      - "GREETING=costs $$5"
    healthcheck:
      test:
        - CMD-SHELL
        - "wget -qO- http://127.0.0.1/health"
      interval: "10s"
      retries: 3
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
          memory: "512M"
  proxy:
    image: traefik:3.6
    ports:
      - target: 80
        published: 80
        protocol: tcp
        mode: host
      - target: 443
        published: 443
        protocol: tcp
        mode: host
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
  cache-us-west-az-1:
    image: redis:7.4
    networks:
      back:
        aliases:
          - cache
    volumes:
      - type: volume
        source: cache
        target: /data
    deploy:
      mode: replicated
      replicas: 1
      labels:
        swarmplan.data: disposable
      placement:
        constraints:
          - "node.labels.role == worker"
          - "node.labels.zone == us.west.az-1"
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
  cache-us-west-az-2:
    image: redis:7.4
    networks:
      back:
        aliases:
          - cache
    volumes:
      - type: volume
        source: cache
        target: /data
    deploy:
      mode: replicated
      replicas: 1
      labels:
        swarmplan.data: disposable
      placement:
        constraints:
          - "node.labels.role == worker"
          - "node.labels.zone == us.west.az-2"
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
  cache-us-west-az-3:
    image: redis:7.4
    networks:
      back:
        aliases:
          - cache
    volumes:
      - type: volume
        source: cache
        target: /data
    deploy:
      mode: replicated
      replicas: 1
      labels:
        swarmplan.data: disposable
      placement:
        constraints:
          - "node.labels.role == worker"
          - "node.labels.zone == us.west.az-3"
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
  back:
    driver: overlay
volumes:
  cache: {}
