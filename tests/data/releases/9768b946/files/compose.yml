services:
  web:
    image: registry.example/shop:${TAG}
    ports: ["80:8080"]
    environment:
      DATABASE_URL: postgres://postgres:${DB_PASSWORD}@db/shop
    volumes: ["./site.conf:/etc/site.conf:ro"]
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD: ${DB_PASSWORD}
    volumes: ["data:/var/lib/postgresql/data"]
volumes:
  data:
