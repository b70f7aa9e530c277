version: "3.8"

services:
  web:
    image: client:local
    command: [python3, /client/web.py]
    environment: {PGHOST: db, PGUSER: "${POSTGRES_USER}", PGPASSWORD: "${POSTGRES_PASSWORD}", PGDATABASE: "${POSTGRES_DB}"}
    ports: ["80:80"]
    stop_signal: SIGINT
    deploy: {mode: global}
