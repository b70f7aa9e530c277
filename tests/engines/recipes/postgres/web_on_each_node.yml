# This client is for engines without `rehearse`. The kernel may lack IPVS, so it has neither a virtual IP nor the
# routing mesh.
version: "3.8"

services:
  web:
    image: client:local
    command: [python3, /client/web.py]
    environment: {PGHOST: db, PGUSER: "${POSTGRES_USER}", PGPASSWORD: "${POSTGRES_PASSWORD}", PGDATABASE: "${POSTGRES_DB}"}
    ports: [{target: 80, published: 80, mode: host}]
    stop_signal: SIGINT
    deploy: {replicas: 3, endpoint_mode: dnsrr}
