# This application runs behind the recipe, with the labels that it had behind a single Traefik. Its numbers are on
# shared storage.
version: "3.8"
services:
  site:
    image: site:local
    init: true
    volumes: ["/srv/numbers:/numbers"]
    healthcheck:
      test: [CMD, touch, /numbers/list]
      interval: 3s
    deploy:
      replicas: 2
      update_config:
        order: start-first
      labels:
        traefik.enable: "true"
        traefik.http.routers.site.rule: Host(`www.shop.example`)
        traefik.http.services.site.loadbalancer.server.port: "80"
