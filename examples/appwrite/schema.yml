# A job that creates Appwrite's tables. It runs before the services whenever it has changed, because a new release may add some.
services:
  create-schema:
    image: appwrite/appwrite:1.9.6  # the same as in docker-compose.yml
    command: [sh, /etc/create-schema.sh]
    configs:
      - {source: create-schema, target: /etc/create-schema.sh}
    environment:
      _APP_ENV: production
      _APP_OPENSSL_KEY_V1: ${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}
      _APP_REDIS_HOST: redis
      _APP_REDIS_PORT: "6379"
      _APP_STORAGE_LIMIT: "30000000"  # stored in the console's own bucket
      _APP_CPU_NUM: "1"
      PGSSLMODE:
    networks: [appwrite]
    deploy:
      labels: [swarmplan.once=true]
      restart_policy: {condition: none}

networks:
  appwrite: {name: appwrite, external: true}

configs:
  create-schema: {file: ./create-schema.sh}
