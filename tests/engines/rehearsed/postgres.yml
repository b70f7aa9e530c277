services:
  db:
    image: postgres:17
    environment: [POSTGRES_PASSWORD=example]
    ports: ["5432:5432"]
    volumes: ["db:/var/lib/postgresql/data"]
    configs: [{source: table, target: /docker-entrypoint-initdb.d/table.sql}]
    healthcheck:
      test: [CMD, pg_isready, -h, 127.0.0.1, -U, postgres]
      interval: 2s
      start_period: 60s

volumes:
  db:

configs:
  table:
    file: ../../../examples/rehearsal/table.sql
