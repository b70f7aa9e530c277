# Appwrite's compose file made into a stack by hand, as it is often seen: it deploys, and does not do what it says.
# `swarmplan lint` on it tells what is wrong; README.md goes through it.
version: "3.8"

x-appwrite: &appwrite
  image: appwrite/appwrite:1.5.3
  networks: [appwrite]
  environment: &environment
    - _APP_REDIS_HOST=redis
    - _APP_DB_HOST=mariadb
    - _APP_FUNCTIONS_RUNTIMES_NETWORK=runtimes

services:
  traefik:
    image: traefik:2.11
    container_name: appwrite-traefik
    command: --providers.docker=true --providers.docker.exposedByDefault=false
    ports:
      - {target: 80, published: 80, mode: host}
      - {target: 443, published: 443, mode: host}
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock
      - appwrite-config:/storage/config:ro
      - appwrite-certificates:/storage/certificates:ro
    networks: [gateway, appwrite]
    deploy: {mode: global}

  appwrite:
    <<: *appwrite
    container_name: appwrite
    restart: unless-stopped
    labels:
      - traefik.enable=true
      - traefik.docker.network=appwrite
      - traefik.http.services.appwrite_api.loadbalancer.server.port=80
    volumes:
      - appwrite-uploads:/storage/uploads
      - appwrite-cache:/storage/cache
      - appwrite-config:/storage/config
      - appwrite-certificates:/storage/certificates
      - appwrite-functions:/storage/functions
    deploy: {mode: global}

  appwrite-realtime:
    <<: *appwrite
    container_name: appwrite-realtime
    entrypoint: realtime
    deploy: {mode: global}

  appwrite-worker-builds:
    <<: *appwrite
    container_name: appwrite-worker-builds
    entrypoint: worker-builds
    depends_on: [redis, mariadb]
    volumes:
      - appwrite-functions:/storage/functions
      - appwrite-builds:/storage/builds
    deploy: {replicas: 1}

  appwrite-worker-functions:
    <<: *appwrite
    container_name: appwrite-worker-functions
    entrypoint: worker-functions
    depends_on: [openruntimes-executor]
    deploy:
      replicas: 1
      placement:
        constraints: ["node.hostname==manager-1"]

  appwrite-scheduler:
    <<: *appwrite
    container_name: appwrite-scheduler
    entrypoint: schedule-functions
    deploy:
      replicas: 1
      placement: {max_replicas_per_node: 1}

  openruntimes-executor:
    image: openruntimes/executor:0.4.9
    container_name: openruntimes-executor
    hostname: appwrite-executor
    restart: unless-stopped
    stop_signal: SIGINT
    networks: [appwrite, runtimes]
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock
      - /tmp:/tmp:rw
      - appwrite-builds:/storage/builds
      - appwrite-functions:/storage/functions
    environment:
      - OPR_EXECUTOR_NETWORK=runtimes

  redis:
    image: redis:7.2.4-alpine
    container_name: appwrite-redis
    command: redis-server --maxmemory 512mb --maxmemory-policy allkeys-lru
    networks: [appwrite]
    volumes:
      - appwrite-redis:/data

  mariadb:
    image: mariadb:10.11
    container_name: appwrite-mariadb
    ports: ["3306:3306"]
    networks: [appwrite]
    volumes:
      - appwrite-mariadb:/var/lib/mysql

networks:
  gateway:
  appwrite:
  runtimes:

volumes:
  appwrite-uploads:
  appwrite-cache:
  appwrite-config:
  appwrite-certificates:
  appwrite-functions:
  appwrite-builds:
  appwrite-redis:
  appwrite-mariadb:
