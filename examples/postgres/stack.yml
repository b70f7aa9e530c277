# A request goes from proxy to web, and a query from web to db. The recipe in ../recipes/postgres supplies db.
version: "3.8"

services:
  proxy:
    image: haproxy:3.2.25-alpine
    environment: {WEB_SERVERS: tasks.web}
    ports:
      - {target: 8080, published: 80, mode: host}
    networks: [front]
    configs:
      - {source: proxy, target: /usr/local/etc/haproxy/haproxy.cfg}
    deploy:
      mode: global
      placement: {constraints: [node.labels.role == loadbalancer]}

  web:
    image: postgrest/postgrest:v14.18
    environment:
      PGRST_DB_URI: postgres://db:5432
      PGUSER: ${POSTGRES_USER:-postgres}
      PGPASSWORD: ${POSTGRES_PASSWORD:?set the password of the database}
      PGRST_DB_SCHEMAS: api
      PGRST_DB_ANON_ROLE: visitor
    networks: [front, default]
    deploy:
      mode: global
      placement: {constraints: [node.labels.runs == web]}

networks:
  front:

configs:
  proxy: {file: ./proxy.cfg}
