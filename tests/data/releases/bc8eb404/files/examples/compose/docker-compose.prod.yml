# On top of docker-compose.yml: lists add up, everything else here wins.
services:
  api:
    environment:
      LOG_LEVEL: warning
    deploy:
      update_config: { parallelism: 2, delay: 30s }
  db:
    image: postgres:17.2
