# Printed by swarmplan from shop.toml: change the spec and print it again.
# Note: After the loss of a node, Swarm may start db without the data. swarmplan report says how to prevent that.
# Run labels.sh, then, in the folder of the spec, to which paths in this file are relative:
#   docker stack deploy -c - shop < stack.yml, with the path of this file
# docker stack deploy takes variables only from your shell, and reads no env file.
# If not exported, these would be empty: API_VERSION, DB_PASSWORD.
# Export those that need a value, also if you use deploy.sh of swarmplan plan.
# Taken from docker-compose.yml, docker-compose.prod.yml: 11 rewritten, 6 left out, 9 added; swarmplan stack shop.toml --explain lists each.
# By default an update replaces one task at a time, 10s apart, and stops the old task first. Swarm
# watches each new task for 30s and rolls back if one fails.
# The secrets and configs named at the end must exist before it is deployed.
version: "3.8"
services:
  proxy:
    image: nginx:1.27
    ports:
      - target: 443
        published: 443
        protocol: tcp
        mode: ingress
      - target: 80
        published: "${HTTP_PORT:-80}"
        protocol: tcp
        mode: ingress
    networks:
      front:
        aliases:
          - shop-proxy
      back:
        aliases:
          - shop-proxy
    configs:
      - source: nginx
        target: /etc/nginx/nginx.conf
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
      restart_policy:
        condition: any
    logging:
      driver: json-file
      options:
        max-size: "10m"
        max-file: "3"
  api:
    image: "${API_IMAGE:-registry.example/shop/api}:${API_VERSION:?set API_VERSION}"
    environment:
      - "LOG_LEVEL=warning"
      - "GREETING=hello, world"
      - "DATABASE_URL=postgres://shop:${DB_PASSWORD:?set DB_PASSWORD}@db/shop"
      - "CACHE=cache:6379"
    healthcheck:
      test:
        - CMD-SHELL
        - "curl -f http://localhost:8080/health"
      interval: "10s"
      retries: 3
    networks:
      - back
    volumes:
      - type: tmpfs
        target: /tmp
    secrets:
      - source: api_key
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
        delay: "30s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: on-failure
        max_attempts: 5
      resources:
        limits:
          cpus: "2"
          memory: "1024M"
        reservations:
          cpus: "0.5"
          memory: "512M"
    logging:
      driver: json-file
      options:
        max-size: "10m"
        max-file: "3"
  cache-fra-a:
    image: redis:7.4
    command: "redis-server --save \"\""
    networks:
      back:
        aliases:
          - cache
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
          - "node.labels.zone == fra.a"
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
    sysctls:
      net.core.somaxconn: 1024
    logging:
      driver: json-file
      options:
        max-size: "10m"
        max-file: "3"
  cache-fra-b:
    image: redis:7.4
    command: "redis-server --save \"\""
    networks:
      back:
        aliases:
          - cache
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
          - "node.labels.zone == fra.b"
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
    sysctls:
      net.core.somaxconn: 1024
    logging:
      driver: json-file
      options:
        max-size: "10m"
        max-file: "3"
  cache-fra-c:
    image: redis:7.4
    command: "redis-server --save \"\""
    networks:
      back:
        aliases:
          - cache
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
          - "node.labels.zone == fra.c"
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
    sysctls:
      net.core.somaxconn: 1024
    logging:
      driver: json-file
      options:
        max-size: "10m"
        max-file: "3"
  db:
    image: postgres:17.2
    environment:
      - "POSTGRES_USER=shop"
      - "POSTGRES_PASSWORD=${DB_PASSWORD:?set DB_PASSWORD}"
    stop_grace_period: "1m"
    networks:
      - back
    volumes:
      - type: volume
        source: db
        target: /var/lib/postgresql/data
      - type: tmpfs
        target: /dev/shm
        tmpfs:
          size: 268435456
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
          - "node.labels.zone == fra.a"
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
    logging:
      driver: json-file
      options:
        max-size: "10m"
        max-file: "3"
networks:
  back:
    driver: overlay
    driver_opts:
      com.docker.network.driver.mtu: "1420"
    internal: true
  front:
    driver: overlay
    driver_opts:
      com.docker.network.driver.mtu: "1420"
volumes:
  db: {}
secrets:
  api_key:
    external: true
configs:
  nginx:
    file: "./nginx.conf"
    name: shop_nginx-054c817c9deb
# With these digests, deploy.sh notices a new value for a variable that the plan has replaced.
# digests: 3b9dfe7f5358 941b26dcbddf
