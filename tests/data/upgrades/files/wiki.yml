version: "3.8"
services:
  app:
    image: ${REGISTRY}/web:1.0
    environment:
      REGION: ${REGION}
      TITLE: "It's a wiki: $$5"
    volumes: ["uploads:/srv/uploads", "/etc/passwd:/etc/people:ro"]
  migrate:
    image: ${REGISTRY}/web:1.0
    command: [sleep, "1"]
    deploy:
      restart_policy: {condition: none}
volumes:
  uploads:
