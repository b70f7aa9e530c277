# What the Swarm changes in the recipe for Redis.

# Appwrite's queues send no password. Its cache must not fill the memory.
x-redis: &redis
  environment:
    REDIS_PASSWORD: ""
    REDIS_OPTIONS: --maxmemory 1gb --maxmemory-policy allkeys-lru

services:
  redis:
    <<: *redis
    networks: !override [appwrite, redis-cluster]
    deploy:
      endpoint_mode: dnsrr  # watch-connections.sh must see to which proxy a connection goes
  redis-member1: *redis
  redis-member2: *redis
  redis-member3: *redis

networks:
  appwrite: {name: appwrite}
