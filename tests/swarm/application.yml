# The application of application_on_engines. A request passes proxy and web, which asks prices and store.
# Names resolve to tasks and the port is the host's, because virtual addresses need IPVS in the kernel.
version: "3.8"

services:
  proxy:
    image: haproxy:local
    command: [haproxy, -f, /haproxy.cfg]
    ports:
      - {target: 80, published: 80, mode: host}
    environment:
      BACKEND: web:80
    deploy:
      mode: global
      endpoint_mode: dnsrr

  web:
    image: web:local
    command: [httpd, -f, -h, /www]
    environment:
      REDIS_HOST: store
      PRICES_URL: http://prices/
    deploy:
      replicas: 3
      endpoint_mode: dnsrr
      placement:
        max_replicas_per_node: 1

  prices:
    image: prices:local
    command: [httpd, -f, -h, /www]
    deploy:
      endpoint_mode: dnsrr

  store:
    image: redis:local
    command: [redis-server, --dir, /data, --appendonly, "yes", --appendfsync, always, --protected-mode, "no"]
    volumes:
      - store:/data
    deploy:
      endpoint_mode: dnsrr
      placement:
        constraints: [node.labels.zone == c]

  metrics:
    image: pushgateway:local
    command: [prometheus-pushgateway, --persistence.file=/data/metrics]
    volumes:
      - metrics:/data
    deploy:
      endpoint_mode: dnsrr
      placement:
        constraints: [node.labels.zone == a]

volumes:
  store:
  metrics:
