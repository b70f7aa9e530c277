# What the service hosts change in ../docker-compose.yml, in ../schema.yml and in the recipe for Redis.
services:
  # The servers of Redis are outside the plan, so only the proxy of the recipe runs here.
  redis:
    restart: unless-stopped
    networks: !override [appwrite]
    environment: !override
      REDIS_PASSWORD: ""  # Appwrite's queues send none
      REDIS_SERVERS: ${REDIS_SERVERS:?HOST:PORT of each Redis server, with spaces between them}
    deploy: !reset null
  redis-member1: !reset null
  redis-member2: !reset null
  redis-member3: !reset null

  # services.sh starts one host after another, so only one job runs at a time.
  create-schema:
    depends_on: [redis]
    deploy: !reset null
  appwrite:
    depends_on:
      create-schema: {condition: service_completed_successfully}

  # Every host runs every service, but these must run once: services.sh --profile schedulers HOST starts them.
  appwrite-task-interval: {profiles: [schedulers]}
  appwrite-task-maintenance: {profiles: [schedulers]}
  appwrite-task-stats-resources: {profiles: [schedulers]}
  appwrite-task-scheduler-executions: {profiles: [schedulers]}
  appwrite-task-scheduler-functions: {profiles: [schedulers]}
  appwrite-task-scheduler-messages: {profiles: [schedulers]}

networks:
  appwrite: !override {}
  redis-cluster: !reset null

volumes: !reset null
