# This stack is the single PostgreSQL that a user had before the recipe.
version: "3.8"

services:
  db:
    image: client:local
    user: postgres
    environment: {PGDATA: /tmp/data, PGHOST: /tmp, PASSWORD: "${POSTGRES_PASSWORD}"}
    command:
      - bash
      - -ec
      - |
        initdb -U shop --auth-local trust --pwfile <(printenv PASSWORD)
        echo 'CREATE DATABASE store' | postgres --single postgres
        echo 'host all all all scram-sha-256' >>/tmp/data/pg_hba.conf
        exec postgres -h '*' -k /tmp
    stop_signal: SIGINT
    deploy: {endpoint_mode: dnsrr, placement: {constraints: [node.hostname == b1]}}
