# The uploads have no pin, and the database has no volume. 0.8.0 deploys both without a refusal.
version: "3.8"
services:
  app:
    image: ${REGISTRY}/web:1.0
    environment:
      REGION: ${REGION}
      TITLE: "It's a wiki: $$5"
      PORT: 8080
    volumes: ["uploads:/srv/uploads", "/etc/passwd:/etc/people:ro"]
  db:
    image: ${REGISTRY}/postgres:17
    environment: ["POSTGRES_PASSWORD=${DB_PASSWORD}"]
volumes:
  uploads:
