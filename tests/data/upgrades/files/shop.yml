services:
  web:
    image: ${REGISTRY}/web:${TAG}
    env_file: web.env
    environment:
      - DATABASE_URL=postgres://postgres:${DB_PASSWORD}@postgres/shop
      - LOG_LEVEL=${LOG_LEVEL:-info}
      - NESTED=${ZONE:-${REGION}}
      - PRICE=$$5
      - REGION
    configs: [site]
    secrets: [api_key]
    volumes: ["/etc/passwd:/z/passwd:ro", "/etc/group:/a/group:ro"]
    depends_on:
      prepare: {condition: service_completed_successfully}
    deploy: {replicas: 2}
  prepare:
    image: ${REGISTRY}/web:1.0
    command: [sleep, "1"]
  migrate:
    image: ${REGISTRY}/web:1.0
    command: [sleep, "1"]
    restart: "no"
  worker:
    image: ${REGISTRY}/web:${TAG}
    restart: on-failure
    mem_limit: 64m
networks:
  default: {name: backend, external: true}
configs:
  site: {file: site.conf}
secrets:
  api_key: {file: api_key.txt}
