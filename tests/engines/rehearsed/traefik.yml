# Traefik runs in front of a service that has all that Swarm needs for an update without downtime.
services:
  traefik:
    image: traefik:local
    command:
      - --providers.${PROVIDER:-swarm}=true
      - --providers.${PROVIDER:-swarm}.exposedByDefault=false
      - --entrypoints.web.address=:80
      - --entrypoints.secure.address=:443
      - --entrypoints.secure.http.tls=true
    ports: ["80:80", "443:443"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy:
      mode: global
      placement:
        constraints: [node.role == manager]

  site:
    image: shell:local
    init: true
    command: [httpd, -f, -h, /www]
    configs:
      - {source: page, target: /www/index.html}
    healthcheck:
      test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1/"]
      interval: 2s
    deploy:
      replicas: 4
      update_config:
        order: start-first
      labels:
        traefik.enable: "true"
        traefik.http.routers.site.rule: Host(`www.shop.example`)
        traefik.http.services.site.loadbalancer.server.port: "80"

configs:
  page:
    external: true
