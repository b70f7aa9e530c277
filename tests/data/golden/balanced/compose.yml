# Printed by swarmplan from balanced.toml: change the spec and print it again.
# For one service host: docker compose up -d. Every service host runs the whole stack by itself, so
# replicas, per_zone and global all come to one container of each service on each host.
name: web
services:
  web:
    image: registry.example/web:7
    restart: unless-stopped
    ports:
      - "80:8080/tcp"
      - "443:8443/tcp"
