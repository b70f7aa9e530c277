# Printed by swarmplan from cluster.toml: change the spec and print it again.
# Run labels.sh, then, in the folder of the spec, to which paths in this file are relative:
#   docker stack deploy -c - schema < stacks/schema.yml, with the path of this file
# docker stack deploy takes variables only from your shell, and reads no env file.
# If not exported, these would be empty: _APP_DB_PASS, _APP_OPENSSL_KEY_V1, _APP_STORAGE_S3_ACCESS_KEY, _APP_STORAGE_S3_SECRET.
# If not exported, these names under environment would get no value: PGSSLMODE.
# Export those that need a value, also if you use deploy.sh of swarmplan plan.
# Taken from schema.yml: 1 rewritten, 0 left out, 2 added; swarmplan stack cluster.toml --stack schema --explain lists each.
# By default an update replaces one task at a time, 10s apart, and stops the old task first. Swarm
# watches each new task for 30s and rolls back if one fails.
version: "3.8"
services:
  create-schema:
    image: appwrite/appwrite:1.9.6
    command:
      - sh
      - /etc/create-schema.sh
    environment:
      - "_APP_ENV=production"
      - "_APP_OPENSSL_KEY_V1=${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}"
      - "_APP_REDIS_HOST=redis"
      - "_APP_REDIS_PORT=6379"
      - "_APP_STORAGE_LIMIT=30000000"
      - "_APP_CPU_NUM=1"
      - PGSSLMODE
      - "_APP_STORAGE_DEVICE=s3"
      - "_APP_STORAGE_S3_ACCESS_KEY=${_APP_STORAGE_S3_ACCESS_KEY:?set it before you deploy}"
      - "_APP_STORAGE_S3_SECRET=${_APP_STORAGE_S3_SECRET:?set it before you deploy}"
      - "_APP_STORAGE_S3_REGION=auto"
      - "_APP_STORAGE_S3_ENDPOINT=https://appwrite-prod.0123456789abcdef0123456789abcdef.eu.r2.cloudflarestorage.com"
      - "_APP_DB_ADAPTER=postgresql"
      - "_APP_DB_HOST=db.provider.example"
      - "_APP_DB_PORT=${_APP_DB_PORT:-5432}"
      - "_APP_DB_SCHEMA=${_APP_DB_SCHEMA:-appwrite}"
      - "_APP_DB_USER=appwrite"
      - "_APP_DB_PASS=${_APP_DB_PASS:?set it before you deploy}"
    networks:
      - appwrite
    configs:
      - source: create-schema
        target: /etc/create-schema.sh
    deploy:
      mode: replicated-job
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      restart_policy:
        condition: "none"
networks:
  appwrite:
    name: appwrite
    external: true
configs:
  create-schema:
    file: "./create-schema.sh"
    name: schema_create-schema-5c66afb50c44
