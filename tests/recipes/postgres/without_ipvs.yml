# For engines on a kernel without IPVS: no virtual IP, and no routing mesh.
version: "3.8"

services:
  db:
    deploy: {endpoint_mode: dnsrr}
  web:
    image: client:local
    command: [python3, /client/web.py]
    environment: {PGHOST: db, PGUSER: "${POSTGRES_USER}", PGPASSWORD: "${POSTGRES_PASSWORD}", PGDATABASE: "${POSTGRES_DB}"}
    ports: [{target: 80, published: 80, mode: host}]
    stop_signal: SIGINT
    deploy: {mode: global, endpoint_mode: dnsrr}
