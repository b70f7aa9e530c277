services:
  web:
    image: ${REGISTRY}/web:${TAG}
    env_file: web.env
    environment:
      - DATABASE_URL=postgres://postgres:${DB_PASSWORD}@postgres/shop
      - LOG_LEVEL=${LOG_LEVEL:-info}
      - PRICE=$$5
    configs: [site]
    secrets: [api_key]
  worker:
    image: ${REGISTRY}/web:${TAG}
    depends_on: [web]
    mem_limit: 64m
    volumes: ["/etc/passwd:/host/passwd:ro"]
networks:
  default: {name: backend, external: true}
configs:
  site: {file: site.conf}
secrets:
  api_key: {file: api_key.txt}
