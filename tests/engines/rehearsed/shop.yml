# tests/engines/swarm/application_on_engines rehearses this application. A request passes proxy and web, which asks
# prices and store. Names resolve to tasks, and the port is the host's.
version: "3.8"

services:
  proxy:
    image: haproxy:local
    ports:
      - {target: 80, published: 80, mode: host}
    environment:
      BACKEND: web:80
    volumes:
      - ./haproxy.cfg:/haproxy.cfg:ro
    deploy:
      mode: global
      endpoint_mode: dnsrr

  web:
    image: shell:local
    command: [httpd, -f, -h, /www]
    environment:
      REDIS_HOST: store
      PRICES_URL: http://prices/
    configs:
      - {source: web, target: /www/cgi-bin/index.cgi, mode: 0555}
    deploy:
      replicas: 3
      endpoint_mode: dnsrr
      placement:
        max_replicas_per_node: 1

  prices:
    image: shell:local
    command: [sh, -c, "echo 12 >/www/index.html && exec httpd -f -h /www"]
    deploy:
      endpoint_mode: dnsrr
      placement:
        constraints: [node.labels.zone != eu.c]

  store:
    image: redis:local
    command: [redis-server, --dir, /data, --appendonly, "yes", --protected-mode, "no"]
    volumes:
      - store:/data
    deploy:
      endpoint_mode: dnsrr
      placement:
        constraints: [node.labels.zone == eu.c]

  metrics:
    image: shell:local
    command: [httpd, -f, -h, /data]
    volumes:
      - metrics:/data
    deploy:
      labels:
        swarmplan.optional: "true"
      endpoint_mode: dnsrr
      placement:
        constraints: [node.labels.zone == eu.a]

configs:
  web:
    file: ./web.sh

volumes:
  store:
  metrics:
