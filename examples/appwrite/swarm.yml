# What the Swarm changes in docker-compose.yml and in the recipe for Redis.

# Appwrite's queues send no password. Its cache must not fill the memory.
x-redis: &redis
  environment:
    REDIS_PASSWORD: ""
    REDIS_OPTIONS: --maxmemory 1gb --maxmemory-policy allkeys-lru

services:
  redis:
    <<: *redis
    networks: !override [appwrite, redis-cluster]
  redis-member1: *redis
  redis-member2: *redis
  redis-member3: *redis

secrets:
  tls-chain: !override {external: true, name: appwrite-tls-chain-1}
  tls-key: !override {external: true, name: appwrite-tls-key-1}
