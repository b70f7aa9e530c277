services:
  postgres:
    image: ${REGISTRY}/postgres:17
    restart: unless-stopped
    environment:
      POSTGRES_PASSWORD: ${DB_PASSWORD}
    volumes: ["data:/var/lib/postgresql/data"]
    healthcheck: {test: [CMD, cat, /version], interval: 2s}
networks:
  default: {name: backend}
volumes:
  data:
