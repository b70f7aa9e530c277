# A file as people write it for docker compose: much of it means nothing to Swarm, or stops a deploy.
name: shop

x-logging: &logging
  logging:
    driver: json-file
    options: { max-size: "10m", max-file: "3" }

services:
  proxy:
    <<: *logging
    image: nginx:1.27
    container_name: shop-proxy
    restart: unless-stopped
    depends_on:
      api: { condition: service_healthy }
    ports:
      - "${HTTP_PORT:-80}:80"
      - "443:443"
      - "127.0.0.1:8081:8081"
    configs:
      - source: nginx
        target: /etc/nginx/nginx.conf
    networks: [front, back]

  api:
    <<: *logging
    image: ${API_IMAGE:-registry.example/shop/api}:${API_VERSION:?set API_VERSION}
    build: ./api
    restart: on-failure:5
    env_file: api.env
    environment:
      DATABASE_URL: postgres://shop:${DB_PASSWORD:?set DB_PASSWORD}@db/shop
      CACHE: cache:6379
    healthcheck:
      test: curl -f http://localhost:8080/health
      interval: 10s
      retries: 3
    mem_limit: 1g
    cpus: 2
    tmpfs: /tmp
    secrets: [api_key]
    networks: [back]

  cache:
    <<: *logging
    image: redis:7.4
    command: redis-server --save ""
    sysctls: { net.core.somaxconn: 1024 }
    networks: [back]

  db:
    <<: *logging
    image: postgres:17
    shm_size: 256m
    environment:
      - POSTGRES_USER=shop
      - POSTGRES_PASSWORD=${DB_PASSWORD:?set DB_PASSWORD}
    volumes:
      - db:/var/lib/postgresql/data
    stop_grace_period: 1m
    networks: [back]

  debug:
    image: nicolaka/netshoot:v0.13
    profiles: [debug]
    networks: [back]

networks:
  front:
  back:
    driver: bridge
    internal: true

volumes:
  db:

configs:
  nginx:
    file: ./nginx.conf

secrets:
  api_key:
    external: true
