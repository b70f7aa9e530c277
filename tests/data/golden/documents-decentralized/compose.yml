# Printed by swarmplan from decentralized.toml: change the spec and print it again.
# For one service host: docker compose up -d. Every service host runs the whole stack by itself, so
# replicas, per_zone and global all come to one container of each service on each host.
name: decentralized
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
    restart: unless-stopped
    ports:
      - "80:80/tcp"
      - "443:443/tcp"
  # A stand-in: the spec has no [services].
  # Your application: it is expected to answer HTTP on port 80 of its container.
  app:
    image: "${APP_IMAGE:?set APP_IMAGE to the image of your application}"
    restart: unless-stopped
