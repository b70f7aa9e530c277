# Printed by swarmplan from lopsided.toml: change the spec and print it again.
# On a manager, once labels.sh has run: docker stack deploy -c stack.yml lopsided
# docker stack deploy takes variables only from your shell, and reads no env file.
# If not exported, these would be empty: APP_IMAGE.
# Export those that need a value, also if you use deploy.sh of swarmplan plan.
# By default an update replaces one task at a time, 10s apart, and stops the old task first. Swarm
# watches each new task for 30s and rolls back if one fails.
version: "3.8"
services:
  # A stand-in: the spec has no [services].
  # It needs no Docker socket, of which only a manager's would know a Swarm's services: ROUTES leads everything
  # to port 80 of app. On 443 it shows a self-signed certificate until you give it a real one.
  loadbalancer:
    image: traefik:3.6
    entrypoint:
      - /bin/sh
      - "-c"
      - "printf '%s' \"$$ROUTES\" >/tmp/routes.yml && exec traefik --entrypoints.web.address=:80 --entrypoints.websecure.address=:443 --providers.file.filename=/tmp/routes.yml"
    environment:
      - "ROUTES={http: {routers: {plain: {rule: 'PathPrefix(`/`)', entryPoints: [web], service: app}, secure: {rule: 'PathPrefix(`/`)', entryPoints: [websecure], service: app, tls: {}}}, services: {app: {loadBalancer: {servers: [{url: 'http://app:80'}]}}}}}"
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
  # A stand-in: the spec has no [services].
  # Your application: it is expected to answer HTTP on port 80 of its container.
  app:
    image: "${APP_IMAGE:?set APP_IMAGE to the image of your application}"
    deploy:
      mode: replicated
      replicas: 3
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
networks:
  default:
    driver: overlay
