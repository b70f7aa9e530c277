# Printed by swarmplan from production.toml: change the spec and print it again.
# Run labels.sh, and then deploy.sh.
# docker stack deploy takes variables only from your shell, and reads no env file.
# If not exported, these would be empty: DOMAIN.
# If not exported, these would take their defaults: SITE_IMAGE.
# Deploy with deploy.sh, which gives them their values. swarmplan plan writes it.
# Taken from site/compose.yml: 1 rewritten, 0 left out, 4 added; swarmplan stack production.toml --stack site --explain lists each.
# By default an update replaces one task at a time, 10s apart, and stops the old task first. Swarm
# watches each new task for 30s and rolls back if one fails.
version: "3.8"
services:
  web:
    image: "${SITE_IMAGE:-busybox:1.37}"
    command:
      - httpd
      - "-f"
      - "-h"
      - /www
    networks:
      - edge
    configs:
      - source: page
        target: /www/index.html
    deploy:
      mode: replicated
      replicas: 3
      labels:
        traefik.enable: "true"
        traefik.http.routers.site.rule: "Host(`www.${DOMAIN}`)"
        traefik.http.services.site.loadbalancer.server.port: "80"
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
    init: true
networks:
  edge:
    external: true
configs:
  page:
    file: "./site/index.html"
    name: site_page-ec65fcc40aad
