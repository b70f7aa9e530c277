# The labels of this Traefik 2 have routers that name no service, and rules that Traefik 3 refuses.
version: "3.8"

services:
  traefik:
    image: traefik:v2.11
    command: [--providers.docker.swarmMode, --providers.docker.exposedByDefault=false, "--entrypoints.web.address=:80"]
    ports: ["80:80"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy:
      placement: {constraints: [node.role == manager]}
      labels:
        traefik.enable: "True"
        traefik.http.middlewares.to-https.redirectscheme.scheme: https
        traefik.http.routers.names.rule: Host(`one.example`, `two.example`)
        traefik.http.routers.names.middlewares: to-https@docker
        traefik.http.routers.pattern.rule: HostRegexp(`{name:[a-z]+}.old.example`)
        traefik.http.routers.pattern.middlewares: to-https@docker
        traefik.http.services.unused.loadbalancer.server.port: "9999"
