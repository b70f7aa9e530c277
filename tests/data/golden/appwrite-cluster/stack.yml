# Printed by swarmplan from cluster.toml: change the spec and print it again.
# Run labels.sh, then, in the folder of the spec, to which paths in this file are relative:
#   docker stack deploy -c - appwrite < stack.yml, with the path of this file
# docker stack deploy takes variables only from your shell, and reads no env file.
# If not exported, these would be empty: ZONE, _APP_DB_PASS, _APP_EMAIL_CERTIFICATES, _APP_EXECUTOR_SECRET, _APP_OPENSSL_KEY_V1, _APP_STORAGE_S3_ACCESS_KEY, _APP_STORAGE_S3_SECRET.
# If not exported, these names under environment would get no value: PGSSLMODE, _APP_ASSISTANT_OPENAI_API_KEY, _APP_CONSOLE_WHITELIST_EMAILS, _APP_SMTP_HOST, _APP_SMTP_PASSWORD, _APP_SMTP_PORT, _APP_SMTP_SECURE, _APP_SMTP_USERNAME, _APP_SYSTEM_EMAIL_ADDRESS.
# Export those that need a value, also if you use deploy.sh of swarmplan plan.
# Taken from docker-compose.yml, swarm.yml: 52 rewritten, 6 left out, 6 added; swarmplan stack cluster.toml --explain lists each.
# By default an update replaces one task at a time, 10s apart, and stops the old task first. Swarm
# watches each new task for 30s and rolls back if one fails.
# The secrets and configs named at the end must exist before it is deployed.
version: "3.8"
services:
  traefik:
    image: traefik:3.6
    environment:
      - "TRAEFIK_PROVIDERS_FILE_FILENAME=/etc/traefik/routes.yml"
      - "TRAEFIK_ENTRYPOINTS_WEB_ADDRESS=:80"
      - "TRAEFIK_ENTRYPOINTS_WEB_HTTP_REDIRECTIONS_ENTRYPOINT_TO=websecure"
      - "TRAEFIK_ENTRYPOINTS_WEBSECURE_ADDRESS=:443"
      - "TRAEFIK_ENTRYPOINTS_WEBSECURE_PROXYPROTOCOL_TRUSTEDIPS=10.99.11.1,10.99.12.1"
    ports:
      - target: 80
        published: 80
        protocol: tcp
        mode: host
      - target: 443
        published: 443
        protocol: tcp
        mode: host
    networks:
      - appwrite
    secrets:
      - source: tls-chain
      - source: tls-key
    configs:
      - source: routes
        target: /etc/traefik/routes.yml
    deploy:
      mode: global
      placement:
        constraints:
          - "node.labels.role == loadbalancer"
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite:
    image: appwrite/appwrite:1.9.6
    environment:
      - "_APP_ENV=production"
      - "_APP_OPENSSL_KEY_V1=${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}"
      - "_APP_DOMAIN=api.${ZONE:?the zone of the spec}"
      - "_APP_DOMAIN_TARGET_CNAME=api.${ZONE}"
      - "_APP_DOMAIN_FUNCTIONS=functions.${ZONE}"
      - "_APP_DOMAIN_SITES=sites.${ZONE}"
      - "_APP_OPTIONS_FORCE_HTTPS=enabled"
      - "_APP_OPTIONS_ROUTER_PROTECTION=disabled"
      - "_APP_REDIS_HOST=redis"
      - "_APP_REDIS_PORT=6379"
      - "_APP_EXECUTOR_HOST=http://openruntimes-executor/v1"
      - "_APP_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "_APP_FUNCTIONS_RUNTIMES=node-22"
      - "_APP_SITES_RUNTIMES=static-1,node-22"
      - "_APP_MIGRATION_HOST=appwrite"
      - "_APP_WORKER_SCREENSHOTS_ROUTER=http://appwrite"
      - "_APP_CPU_NUM=1"
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e mail address}"
      - "_APP_STORAGE_LIMIT=30000000"
      - "_APP_COMPUTE_SIZE_LIMIT=30000000"
      - "_APP_COMPUTE_BUILD_TIMEOUT=2700"
      - "_APP_SITES_TIMEOUT=900"
      - "_APP_USAGE_STATS=enabled"
      - "_APP_SYSTEM_EMAIL_NAME=Appwrite"
      - PGSSLMODE
      - "_APP_CONSOLE_WHITELIST_EMAILS"
      - "_APP_SYSTEM_EMAIL_ADDRESS"
      - "_APP_SMTP_HOST"
      - "_APP_SMTP_PORT"
      - "_APP_SMTP_SECURE"
      - "_APP_SMTP_USERNAME"
      - "_APP_SMTP_PASSWORD"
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
    healthcheck:
      test:
        - CMD-SHELL
        - "sh /etc/watch-connections.sh reload; curl -fsS -m 5 http://localhost/v1/health/version"
      interval: "5s"
      timeout: "30s"
      start_period: "2m"
      retries: 6
    networks:
      - appwrite
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    deploy:
      mode: replicated
      replicas: 6
      labels:
        swarmplan.uses: "database,storage,redis_redis-member1,redis_redis-member2,redis_redis-member3,openruntimes-executor"
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-realtime:
    image: appwrite/appwrite:1.9.6
    entrypoint: realtime
    environment:
      - "_APP_POOL_ADAPTER=swoole"
      - "_APP_ENV=production"
      - "_APP_OPENSSL_KEY_V1=${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}"
      - "_APP_DOMAIN=api.${ZONE:?the zone of the spec}"
      - "_APP_DOMAIN_TARGET_CNAME=api.${ZONE}"
      - "_APP_DOMAIN_FUNCTIONS=functions.${ZONE}"
      - "_APP_DOMAIN_SITES=sites.${ZONE}"
      - "_APP_OPTIONS_FORCE_HTTPS=enabled"
      - "_APP_OPTIONS_ROUTER_PROTECTION=disabled"
      - "_APP_REDIS_HOST=redis"
      - "_APP_REDIS_PORT=6379"
      - "_APP_EXECUTOR_HOST=http://openruntimes-executor/v1"
      - "_APP_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "_APP_FUNCTIONS_RUNTIMES=node-22"
      - "_APP_SITES_RUNTIMES=static-1,node-22"
      - "_APP_MIGRATION_HOST=appwrite"
      - "_APP_WORKER_SCREENSHOTS_ROUTER=http://appwrite"
      - "_APP_CPU_NUM=1"
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e mail address}"
      - "_APP_STORAGE_LIMIT=30000000"
      - "_APP_COMPUTE_SIZE_LIMIT=30000000"
      - "_APP_COMPUTE_BUILD_TIMEOUT=2700"
      - "_APP_SITES_TIMEOUT=900"
      - "_APP_USAGE_STATS=enabled"
      - "_APP_SYSTEM_EMAIL_NAME=Appwrite"
      - PGSSLMODE
      - "_APP_CONSOLE_WHITELIST_EMAILS"
      - "_APP_SYSTEM_EMAIL_ADDRESS"
      - "_APP_SMTP_HOST"
      - "_APP_SMTP_PORT"
      - "_APP_SMTP_SECURE"
      - "_APP_SMTP_USERNAME"
      - "_APP_SMTP_PASSWORD"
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
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    networks:
      - appwrite
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    deploy:
      mode: replicated
      replicas: 3
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-console:
    image: appwrite/console:8.7.30
    networks:
      - appwrite
    deploy:
      mode: replicated
      replicas: 3
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-browser:
    image: appwrite/browser:0.3.3
    networks:
      - appwrite
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-assistant:
    image: appwrite/assistant:0.8.4
    networks:
      - appwrite
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    environment:
      - "_APP_ASSISTANT_OPENAI_API_KEY"
  appwrite-embedding:
    image: appwrite/embedding:0.1.0
    environment:
      - "EMBEDDING_MODELS=nomic-embed-text"
    networks:
      - appwrite
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-worker-builds:
    image: appwrite/appwrite:1.9.6
    entrypoint: worker-builds
    environment:
      - "_APP_WORKERS_NUM=1"
      - "_APP_WORKER_MAX_COROUTINES=8"
      - "_APP_ENV=production"
      - "_APP_OPENSSL_KEY_V1=${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}"
      - "_APP_DOMAIN=api.${ZONE:?the zone of the spec}"
      - "_APP_DOMAIN_TARGET_CNAME=api.${ZONE}"
      - "_APP_DOMAIN_FUNCTIONS=functions.${ZONE}"
      - "_APP_DOMAIN_SITES=sites.${ZONE}"
      - "_APP_OPTIONS_FORCE_HTTPS=enabled"
      - "_APP_OPTIONS_ROUTER_PROTECTION=disabled"
      - "_APP_REDIS_HOST=redis"
      - "_APP_REDIS_PORT=6379"
      - "_APP_EXECUTOR_HOST=http://openruntimes-executor/v1"
      - "_APP_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "_APP_FUNCTIONS_RUNTIMES=node-22"
      - "_APP_SITES_RUNTIMES=static-1,node-22"
      - "_APP_MIGRATION_HOST=appwrite"
      - "_APP_WORKER_SCREENSHOTS_ROUTER=http://appwrite"
      - "_APP_CPU_NUM=1"
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e mail address}"
      - "_APP_STORAGE_LIMIT=30000000"
      - "_APP_COMPUTE_SIZE_LIMIT=30000000"
      - "_APP_COMPUTE_BUILD_TIMEOUT=2700"
      - "_APP_SITES_TIMEOUT=900"
      - "_APP_USAGE_STATS=enabled"
      - "_APP_SYSTEM_EMAIL_NAME=Appwrite"
      - PGSSLMODE
      - "_APP_CONSOLE_WHITELIST_EMAILS"
      - "_APP_SYSTEM_EMAIL_ADDRESS"
      - "_APP_SMTP_HOST"
      - "_APP_SMTP_PORT"
      - "_APP_SMTP_SECURE"
      - "_APP_SMTP_USERNAME"
      - "_APP_SMTP_PASSWORD"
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
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    networks:
      - appwrite
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-worker-certificates:
    image: appwrite/appwrite:1.9.6
    entrypoint: worker-certificates
    environment:
      - "_APP_WORKERS_NUM=1"
      - "_APP_WORKER_MAX_COROUTINES=8"
      - "_APP_ENV=production"
      - "_APP_OPENSSL_KEY_V1=${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}"
      - "_APP_DOMAIN=api.${ZONE:?the zone of the spec}"
      - "_APP_DOMAIN_TARGET_CNAME=api.${ZONE}"
      - "_APP_DOMAIN_FUNCTIONS=functions.${ZONE}"
      - "_APP_DOMAIN_SITES=sites.${ZONE}"
      - "_APP_OPTIONS_FORCE_HTTPS=enabled"
      - "_APP_OPTIONS_ROUTER_PROTECTION=disabled"
      - "_APP_REDIS_HOST=redis"
      - "_APP_REDIS_PORT=6379"
      - "_APP_EXECUTOR_HOST=http://openruntimes-executor/v1"
      - "_APP_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "_APP_FUNCTIONS_RUNTIMES=node-22"
      - "_APP_SITES_RUNTIMES=static-1,node-22"
      - "_APP_MIGRATION_HOST=appwrite"
      - "_APP_WORKER_SCREENSHOTS_ROUTER=http://appwrite"
      - "_APP_CPU_NUM=1"
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e mail address}"
      - "_APP_STORAGE_LIMIT=30000000"
      - "_APP_COMPUTE_SIZE_LIMIT=30000000"
      - "_APP_COMPUTE_BUILD_TIMEOUT=2700"
      - "_APP_SITES_TIMEOUT=900"
      - "_APP_USAGE_STATS=enabled"
      - "_APP_SYSTEM_EMAIL_NAME=Appwrite"
      - PGSSLMODE
      - "_APP_CONSOLE_WHITELIST_EMAILS"
      - "_APP_SYSTEM_EMAIL_ADDRESS"
      - "_APP_SMTP_HOST"
      - "_APP_SMTP_PORT"
      - "_APP_SMTP_SECURE"
      - "_APP_SMTP_USERNAME"
      - "_APP_SMTP_PASSWORD"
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
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    networks:
      - appwrite
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-worker-deletes:
    image: appwrite/appwrite:1.9.6
    entrypoint: worker-deletes
    environment:
      - "_APP_WORKERS_NUM=1"
      - "_APP_WORKER_MAX_COROUTINES=8"
      - "_APP_ENV=production"
      - "_APP_OPENSSL_KEY_V1=${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}"
      - "_APP_DOMAIN=api.${ZONE:?the zone of the spec}"
      - "_APP_DOMAIN_TARGET_CNAME=api.${ZONE}"
      - "_APP_DOMAIN_FUNCTIONS=functions.${ZONE}"
      - "_APP_DOMAIN_SITES=sites.${ZONE}"
      - "_APP_OPTIONS_FORCE_HTTPS=enabled"
      - "_APP_OPTIONS_ROUTER_PROTECTION=disabled"
      - "_APP_REDIS_HOST=redis"
      - "_APP_REDIS_PORT=6379"
      - "_APP_EXECUTOR_HOST=http://openruntimes-executor/v1"
      - "_APP_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "_APP_FUNCTIONS_RUNTIMES=node-22"
      - "_APP_SITES_RUNTIMES=static-1,node-22"
      - "_APP_MIGRATION_HOST=appwrite"
      - "_APP_WORKER_SCREENSHOTS_ROUTER=http://appwrite"
      - "_APP_CPU_NUM=1"
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e mail address}"
      - "_APP_STORAGE_LIMIT=30000000"
      - "_APP_COMPUTE_SIZE_LIMIT=30000000"
      - "_APP_COMPUTE_BUILD_TIMEOUT=2700"
      - "_APP_SITES_TIMEOUT=900"
      - "_APP_USAGE_STATS=enabled"
      - "_APP_SYSTEM_EMAIL_NAME=Appwrite"
      - PGSSLMODE
      - "_APP_CONSOLE_WHITELIST_EMAILS"
      - "_APP_SYSTEM_EMAIL_ADDRESS"
      - "_APP_SMTP_HOST"
      - "_APP_SMTP_PORT"
      - "_APP_SMTP_SECURE"
      - "_APP_SMTP_USERNAME"
      - "_APP_SMTP_PASSWORD"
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
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    networks:
      - appwrite
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-worker-executions:
    image: appwrite/appwrite:1.9.6
    entrypoint: worker-executions
    environment:
      - "_APP_WORKERS_NUM=1"
      - "_APP_WORKER_MAX_COROUTINES=8"
      - "_APP_ENV=production"
      - "_APP_OPENSSL_KEY_V1=${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}"
      - "_APP_DOMAIN=api.${ZONE:?the zone of the spec}"
      - "_APP_DOMAIN_TARGET_CNAME=api.${ZONE}"
      - "_APP_DOMAIN_FUNCTIONS=functions.${ZONE}"
      - "_APP_DOMAIN_SITES=sites.${ZONE}"
      - "_APP_OPTIONS_FORCE_HTTPS=enabled"
      - "_APP_OPTIONS_ROUTER_PROTECTION=disabled"
      - "_APP_REDIS_HOST=redis"
      - "_APP_REDIS_PORT=6379"
      - "_APP_EXECUTOR_HOST=http://openruntimes-executor/v1"
      - "_APP_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "_APP_FUNCTIONS_RUNTIMES=node-22"
      - "_APP_SITES_RUNTIMES=static-1,node-22"
      - "_APP_MIGRATION_HOST=appwrite"
      - "_APP_WORKER_SCREENSHOTS_ROUTER=http://appwrite"
      - "_APP_CPU_NUM=1"
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e mail address}"
      - "_APP_STORAGE_LIMIT=30000000"
      - "_APP_COMPUTE_SIZE_LIMIT=30000000"
      - "_APP_COMPUTE_BUILD_TIMEOUT=2700"
      - "_APP_SITES_TIMEOUT=900"
      - "_APP_USAGE_STATS=enabled"
      - "_APP_SYSTEM_EMAIL_NAME=Appwrite"
      - PGSSLMODE
      - "_APP_CONSOLE_WHITELIST_EMAILS"
      - "_APP_SYSTEM_EMAIL_ADDRESS"
      - "_APP_SMTP_HOST"
      - "_APP_SMTP_PORT"
      - "_APP_SMTP_SECURE"
      - "_APP_SMTP_USERNAME"
      - "_APP_SMTP_PASSWORD"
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
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    networks:
      - appwrite
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-worker-functions:
    image: appwrite/appwrite:1.9.6
    entrypoint: worker-functions
    environment:
      - "_APP_WORKERS_NUM=1"
      - "_APP_WORKER_MAX_COROUTINES=8"
      - "_APP_ENV=production"
      - "_APP_OPENSSL_KEY_V1=${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}"
      - "_APP_DOMAIN=api.${ZONE:?the zone of the spec}"
      - "_APP_DOMAIN_TARGET_CNAME=api.${ZONE}"
      - "_APP_DOMAIN_FUNCTIONS=functions.${ZONE}"
      - "_APP_DOMAIN_SITES=sites.${ZONE}"
      - "_APP_OPTIONS_FORCE_HTTPS=enabled"
      - "_APP_OPTIONS_ROUTER_PROTECTION=disabled"
      - "_APP_REDIS_HOST=redis"
      - "_APP_REDIS_PORT=6379"
      - "_APP_EXECUTOR_HOST=http://openruntimes-executor/v1"
      - "_APP_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "_APP_FUNCTIONS_RUNTIMES=node-22"
      - "_APP_SITES_RUNTIMES=static-1,node-22"
      - "_APP_MIGRATION_HOST=appwrite"
      - "_APP_WORKER_SCREENSHOTS_ROUTER=http://appwrite"
      - "_APP_CPU_NUM=1"
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e mail address}"
      - "_APP_STORAGE_LIMIT=30000000"
      - "_APP_COMPUTE_SIZE_LIMIT=30000000"
      - "_APP_COMPUTE_BUILD_TIMEOUT=2700"
      - "_APP_SITES_TIMEOUT=900"
      - "_APP_USAGE_STATS=enabled"
      - "_APP_SYSTEM_EMAIL_NAME=Appwrite"
      - PGSSLMODE
      - "_APP_CONSOLE_WHITELIST_EMAILS"
      - "_APP_SYSTEM_EMAIL_ADDRESS"
      - "_APP_SMTP_HOST"
      - "_APP_SMTP_PORT"
      - "_APP_SMTP_SECURE"
      - "_APP_SMTP_USERNAME"
      - "_APP_SMTP_PASSWORD"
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
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    networks:
      - appwrite
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-worker-screenshots:
    image: appwrite/appwrite:1.9.6
    entrypoint: worker-screenshots
    environment:
      - "_APP_WORKERS_NUM=1"
      - "_APP_WORKER_MAX_COROUTINES=8"
      - "_APP_ENV=production"
      - "_APP_OPENSSL_KEY_V1=${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}"
      - "_APP_DOMAIN=api.${ZONE:?the zone of the spec}"
      - "_APP_DOMAIN_TARGET_CNAME=api.${ZONE}"
      - "_APP_DOMAIN_FUNCTIONS=functions.${ZONE}"
      - "_APP_DOMAIN_SITES=sites.${ZONE}"
      - "_APP_OPTIONS_FORCE_HTTPS=enabled"
      - "_APP_OPTIONS_ROUTER_PROTECTION=disabled"
      - "_APP_REDIS_HOST=redis"
      - "_APP_REDIS_PORT=6379"
      - "_APP_EXECUTOR_HOST=http://openruntimes-executor/v1"
      - "_APP_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "_APP_FUNCTIONS_RUNTIMES=node-22"
      - "_APP_SITES_RUNTIMES=static-1,node-22"
      - "_APP_MIGRATION_HOST=appwrite"
      - "_APP_WORKER_SCREENSHOTS_ROUTER=http://appwrite"
      - "_APP_CPU_NUM=1"
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e mail address}"
      - "_APP_STORAGE_LIMIT=30000000"
      - "_APP_COMPUTE_SIZE_LIMIT=30000000"
      - "_APP_COMPUTE_BUILD_TIMEOUT=2700"
      - "_APP_SITES_TIMEOUT=900"
      - "_APP_USAGE_STATS=enabled"
      - "_APP_SYSTEM_EMAIL_NAME=Appwrite"
      - PGSSLMODE
      - "_APP_CONSOLE_WHITELIST_EMAILS"
      - "_APP_SYSTEM_EMAIL_ADDRESS"
      - "_APP_SMTP_HOST"
      - "_APP_SMTP_PORT"
      - "_APP_SMTP_SECURE"
      - "_APP_SMTP_USERNAME"
      - "_APP_SMTP_PASSWORD"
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
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    networks:
      - appwrite
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-worker-webhooks:
    image: appwrite/appwrite:1.9.6
    entrypoint: worker-webhooks
    environment:
      - "_APP_WORKERS_NUM=1"
      - "_APP_WORKER_MAX_COROUTINES=8"
      - "_APP_ENV=production"
      - "_APP_OPENSSL_KEY_V1=${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}"
      - "_APP_DOMAIN=api.${ZONE:?the zone of the spec}"
      - "_APP_DOMAIN_TARGET_CNAME=api.${ZONE}"
      - "_APP_DOMAIN_FUNCTIONS=functions.${ZONE}"
      - "_APP_DOMAIN_SITES=sites.${ZONE}"
      - "_APP_OPTIONS_FORCE_HTTPS=enabled"
      - "_APP_OPTIONS_ROUTER_PROTECTION=disabled"
      - "_APP_REDIS_HOST=redis"
      - "_APP_REDIS_PORT=6379"
      - "_APP_EXECUTOR_HOST=http://openruntimes-executor/v1"
      - "_APP_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "_APP_FUNCTIONS_RUNTIMES=node-22"
      - "_APP_SITES_RUNTIMES=static-1,node-22"
      - "_APP_MIGRATION_HOST=appwrite"
      - "_APP_WORKER_SCREENSHOTS_ROUTER=http://appwrite"
      - "_APP_CPU_NUM=1"
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e mail address}"
      - "_APP_STORAGE_LIMIT=30000000"
      - "_APP_COMPUTE_SIZE_LIMIT=30000000"
      - "_APP_COMPUTE_BUILD_TIMEOUT=2700"
      - "_APP_SITES_TIMEOUT=900"
      - "_APP_USAGE_STATS=enabled"
      - "_APP_SYSTEM_EMAIL_NAME=Appwrite"
      - PGSSLMODE
      - "_APP_CONSOLE_WHITELIST_EMAILS"
      - "_APP_SYSTEM_EMAIL_ADDRESS"
      - "_APP_SMTP_HOST"
      - "_APP_SMTP_PORT"
      - "_APP_SMTP_SECURE"
      - "_APP_SMTP_USERNAME"
      - "_APP_SMTP_PASSWORD"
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
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    networks:
      - appwrite
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-worker-audits:
    image: appwrite/appwrite:1.9.6
    entrypoint: worker-audits
    environment:
      - "_APP_WORKERS_NUM=1"
      - "_APP_WORKER_MAX_COROUTINES=1"
      - "_APP_ENV=production"
      - "_APP_OPENSSL_KEY_V1=${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}"
      - "_APP_DOMAIN=api.${ZONE:?the zone of the spec}"
      - "_APP_DOMAIN_TARGET_CNAME=api.${ZONE}"
      - "_APP_DOMAIN_FUNCTIONS=functions.${ZONE}"
      - "_APP_DOMAIN_SITES=sites.${ZONE}"
      - "_APP_OPTIONS_FORCE_HTTPS=enabled"
      - "_APP_OPTIONS_ROUTER_PROTECTION=disabled"
      - "_APP_REDIS_HOST=redis"
      - "_APP_REDIS_PORT=6379"
      - "_APP_EXECUTOR_HOST=http://openruntimes-executor/v1"
      - "_APP_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "_APP_FUNCTIONS_RUNTIMES=node-22"
      - "_APP_SITES_RUNTIMES=static-1,node-22"
      - "_APP_MIGRATION_HOST=appwrite"
      - "_APP_WORKER_SCREENSHOTS_ROUTER=http://appwrite"
      - "_APP_CPU_NUM=1"
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e mail address}"
      - "_APP_STORAGE_LIMIT=30000000"
      - "_APP_COMPUTE_SIZE_LIMIT=30000000"
      - "_APP_COMPUTE_BUILD_TIMEOUT=2700"
      - "_APP_SITES_TIMEOUT=900"
      - "_APP_USAGE_STATS=enabled"
      - "_APP_SYSTEM_EMAIL_NAME=Appwrite"
      - PGSSLMODE
      - "_APP_CONSOLE_WHITELIST_EMAILS"
      - "_APP_SYSTEM_EMAIL_ADDRESS"
      - "_APP_SMTP_HOST"
      - "_APP_SMTP_PORT"
      - "_APP_SMTP_SECURE"
      - "_APP_SMTP_USERNAME"
      - "_APP_SMTP_PASSWORD"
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
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    networks:
      - appwrite
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-worker-databases:
    image: appwrite/appwrite:1.9.6
    entrypoint: worker-databases
    environment:
      - "_APP_WORKERS_NUM=1"
      - "_APP_WORKER_MAX_COROUTINES=1"
      - "_APP_ENV=production"
      - "_APP_OPENSSL_KEY_V1=${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}"
      - "_APP_DOMAIN=api.${ZONE:?the zone of the spec}"
      - "_APP_DOMAIN_TARGET_CNAME=api.${ZONE}"
      - "_APP_DOMAIN_FUNCTIONS=functions.${ZONE}"
      - "_APP_DOMAIN_SITES=sites.${ZONE}"
      - "_APP_OPTIONS_FORCE_HTTPS=enabled"
      - "_APP_OPTIONS_ROUTER_PROTECTION=disabled"
      - "_APP_REDIS_HOST=redis"
      - "_APP_REDIS_PORT=6379"
      - "_APP_EXECUTOR_HOST=http://openruntimes-executor/v1"
      - "_APP_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "_APP_FUNCTIONS_RUNTIMES=node-22"
      - "_APP_SITES_RUNTIMES=static-1,node-22"
      - "_APP_MIGRATION_HOST=appwrite"
      - "_APP_WORKER_SCREENSHOTS_ROUTER=http://appwrite"
      - "_APP_CPU_NUM=1"
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e mail address}"
      - "_APP_STORAGE_LIMIT=30000000"
      - "_APP_COMPUTE_SIZE_LIMIT=30000000"
      - "_APP_COMPUTE_BUILD_TIMEOUT=2700"
      - "_APP_SITES_TIMEOUT=900"
      - "_APP_USAGE_STATS=enabled"
      - "_APP_SYSTEM_EMAIL_NAME=Appwrite"
      - PGSSLMODE
      - "_APP_CONSOLE_WHITELIST_EMAILS"
      - "_APP_SYSTEM_EMAIL_ADDRESS"
      - "_APP_SMTP_HOST"
      - "_APP_SMTP_PORT"
      - "_APP_SMTP_SECURE"
      - "_APP_SMTP_USERNAME"
      - "_APP_SMTP_PASSWORD"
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
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    networks:
      - appwrite
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-worker-mails:
    image: appwrite/appwrite:1.9.6
    entrypoint: worker-mails
    environment:
      - "_APP_WORKERS_NUM=1"
      - "_APP_WORKER_MAX_COROUTINES=1"
      - "_APP_ENV=production"
      - "_APP_OPENSSL_KEY_V1=${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}"
      - "_APP_DOMAIN=api.${ZONE:?the zone of the spec}"
      - "_APP_DOMAIN_TARGET_CNAME=api.${ZONE}"
      - "_APP_DOMAIN_FUNCTIONS=functions.${ZONE}"
      - "_APP_DOMAIN_SITES=sites.${ZONE}"
      - "_APP_OPTIONS_FORCE_HTTPS=enabled"
      - "_APP_OPTIONS_ROUTER_PROTECTION=disabled"
      - "_APP_REDIS_HOST=redis"
      - "_APP_REDIS_PORT=6379"
      - "_APP_EXECUTOR_HOST=http://openruntimes-executor/v1"
      - "_APP_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "_APP_FUNCTIONS_RUNTIMES=node-22"
      - "_APP_SITES_RUNTIMES=static-1,node-22"
      - "_APP_MIGRATION_HOST=appwrite"
      - "_APP_WORKER_SCREENSHOTS_ROUTER=http://appwrite"
      - "_APP_CPU_NUM=1"
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e mail address}"
      - "_APP_STORAGE_LIMIT=30000000"
      - "_APP_COMPUTE_SIZE_LIMIT=30000000"
      - "_APP_COMPUTE_BUILD_TIMEOUT=2700"
      - "_APP_SITES_TIMEOUT=900"
      - "_APP_USAGE_STATS=enabled"
      - "_APP_SYSTEM_EMAIL_NAME=Appwrite"
      - PGSSLMODE
      - "_APP_CONSOLE_WHITELIST_EMAILS"
      - "_APP_SYSTEM_EMAIL_ADDRESS"
      - "_APP_SMTP_HOST"
      - "_APP_SMTP_PORT"
      - "_APP_SMTP_SECURE"
      - "_APP_SMTP_USERNAME"
      - "_APP_SMTP_PASSWORD"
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
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    networks:
      - appwrite
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-worker-messaging:
    image: appwrite/appwrite:1.9.6
    entrypoint: worker-messaging
    environment:
      - "_APP_WORKERS_NUM=1"
      - "_APP_WORKER_MAX_COROUTINES=1"
      - "_APP_ENV=production"
      - "_APP_OPENSSL_KEY_V1=${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}"
      - "_APP_DOMAIN=api.${ZONE:?the zone of the spec}"
      - "_APP_DOMAIN_TARGET_CNAME=api.${ZONE}"
      - "_APP_DOMAIN_FUNCTIONS=functions.${ZONE}"
      - "_APP_DOMAIN_SITES=sites.${ZONE}"
      - "_APP_OPTIONS_FORCE_HTTPS=enabled"
      - "_APP_OPTIONS_ROUTER_PROTECTION=disabled"
      - "_APP_REDIS_HOST=redis"
      - "_APP_REDIS_PORT=6379"
      - "_APP_EXECUTOR_HOST=http://openruntimes-executor/v1"
      - "_APP_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "_APP_FUNCTIONS_RUNTIMES=node-22"
      - "_APP_SITES_RUNTIMES=static-1,node-22"
      - "_APP_MIGRATION_HOST=appwrite"
      - "_APP_WORKER_SCREENSHOTS_ROUTER=http://appwrite"
      - "_APP_CPU_NUM=1"
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e mail address}"
      - "_APP_STORAGE_LIMIT=30000000"
      - "_APP_COMPUTE_SIZE_LIMIT=30000000"
      - "_APP_COMPUTE_BUILD_TIMEOUT=2700"
      - "_APP_SITES_TIMEOUT=900"
      - "_APP_USAGE_STATS=enabled"
      - "_APP_SYSTEM_EMAIL_NAME=Appwrite"
      - PGSSLMODE
      - "_APP_CONSOLE_WHITELIST_EMAILS"
      - "_APP_SYSTEM_EMAIL_ADDRESS"
      - "_APP_SMTP_HOST"
      - "_APP_SMTP_PORT"
      - "_APP_SMTP_SECURE"
      - "_APP_SMTP_USERNAME"
      - "_APP_SMTP_PASSWORD"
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
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    networks:
      - appwrite
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-worker-migrations:
    image: appwrite/appwrite:1.9.6
    entrypoint: worker-migrations
    environment:
      - "_APP_WORKERS_NUM=1"
      - "_APP_WORKER_MAX_COROUTINES=1"
      - "_APP_ENV=production"
      - "_APP_OPENSSL_KEY_V1=${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}"
      - "_APP_DOMAIN=api.${ZONE:?the zone of the spec}"
      - "_APP_DOMAIN_TARGET_CNAME=api.${ZONE}"
      - "_APP_DOMAIN_FUNCTIONS=functions.${ZONE}"
      - "_APP_DOMAIN_SITES=sites.${ZONE}"
      - "_APP_OPTIONS_FORCE_HTTPS=enabled"
      - "_APP_OPTIONS_ROUTER_PROTECTION=disabled"
      - "_APP_REDIS_HOST=redis"
      - "_APP_REDIS_PORT=6379"
      - "_APP_EXECUTOR_HOST=http://openruntimes-executor/v1"
      - "_APP_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "_APP_FUNCTIONS_RUNTIMES=node-22"
      - "_APP_SITES_RUNTIMES=static-1,node-22"
      - "_APP_MIGRATION_HOST=appwrite"
      - "_APP_WORKER_SCREENSHOTS_ROUTER=http://appwrite"
      - "_APP_CPU_NUM=1"
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e mail address}"
      - "_APP_STORAGE_LIMIT=30000000"
      - "_APP_COMPUTE_SIZE_LIMIT=30000000"
      - "_APP_COMPUTE_BUILD_TIMEOUT=2700"
      - "_APP_SITES_TIMEOUT=900"
      - "_APP_USAGE_STATS=enabled"
      - "_APP_SYSTEM_EMAIL_NAME=Appwrite"
      - PGSSLMODE
      - "_APP_CONSOLE_WHITELIST_EMAILS"
      - "_APP_SYSTEM_EMAIL_ADDRESS"
      - "_APP_SMTP_HOST"
      - "_APP_SMTP_PORT"
      - "_APP_SMTP_SECURE"
      - "_APP_SMTP_USERNAME"
      - "_APP_SMTP_PASSWORD"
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
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    networks:
      - appwrite
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-worker-stats-resources:
    image: appwrite/appwrite:1.9.6
    entrypoint: worker-stats-resources
    environment:
      - "_APP_WORKERS_NUM=1"
      - "_APP_WORKER_MAX_COROUTINES=1"
      - "_APP_ENV=production"
      - "_APP_OPENSSL_KEY_V1=${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}"
      - "_APP_DOMAIN=api.${ZONE:?the zone of the spec}"
      - "_APP_DOMAIN_TARGET_CNAME=api.${ZONE}"
      - "_APP_DOMAIN_FUNCTIONS=functions.${ZONE}"
      - "_APP_DOMAIN_SITES=sites.${ZONE}"
      - "_APP_OPTIONS_FORCE_HTTPS=enabled"
      - "_APP_OPTIONS_ROUTER_PROTECTION=disabled"
      - "_APP_REDIS_HOST=redis"
      - "_APP_REDIS_PORT=6379"
      - "_APP_EXECUTOR_HOST=http://openruntimes-executor/v1"
      - "_APP_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "_APP_FUNCTIONS_RUNTIMES=node-22"
      - "_APP_SITES_RUNTIMES=static-1,node-22"
      - "_APP_MIGRATION_HOST=appwrite"
      - "_APP_WORKER_SCREENSHOTS_ROUTER=http://appwrite"
      - "_APP_CPU_NUM=1"
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e mail address}"
      - "_APP_STORAGE_LIMIT=30000000"
      - "_APP_COMPUTE_SIZE_LIMIT=30000000"
      - "_APP_COMPUTE_BUILD_TIMEOUT=2700"
      - "_APP_SITES_TIMEOUT=900"
      - "_APP_USAGE_STATS=enabled"
      - "_APP_SYSTEM_EMAIL_NAME=Appwrite"
      - PGSSLMODE
      - "_APP_CONSOLE_WHITELIST_EMAILS"
      - "_APP_SYSTEM_EMAIL_ADDRESS"
      - "_APP_SMTP_HOST"
      - "_APP_SMTP_PORT"
      - "_APP_SMTP_SECURE"
      - "_APP_SMTP_USERNAME"
      - "_APP_SMTP_PASSWORD"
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
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    networks:
      - appwrite
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-worker-stats-usage:
    image: appwrite/appwrite:1.9.6
    entrypoint: worker-stats-usage
    environment:
      - "_APP_WORKERS_NUM=1"
      - "_APP_WORKER_MAX_COROUTINES=1"
      - "_APP_ENV=production"
      - "_APP_OPENSSL_KEY_V1=${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}"
      - "_APP_DOMAIN=api.${ZONE:?the zone of the spec}"
      - "_APP_DOMAIN_TARGET_CNAME=api.${ZONE}"
      - "_APP_DOMAIN_FUNCTIONS=functions.${ZONE}"
      - "_APP_DOMAIN_SITES=sites.${ZONE}"
      - "_APP_OPTIONS_FORCE_HTTPS=enabled"
      - "_APP_OPTIONS_ROUTER_PROTECTION=disabled"
      - "_APP_REDIS_HOST=redis"
      - "_APP_REDIS_PORT=6379"
      - "_APP_EXECUTOR_HOST=http://openruntimes-executor/v1"
      - "_APP_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "_APP_FUNCTIONS_RUNTIMES=node-22"
      - "_APP_SITES_RUNTIMES=static-1,node-22"
      - "_APP_MIGRATION_HOST=appwrite"
      - "_APP_WORKER_SCREENSHOTS_ROUTER=http://appwrite"
      - "_APP_CPU_NUM=1"
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e mail address}"
      - "_APP_STORAGE_LIMIT=30000000"
      - "_APP_COMPUTE_SIZE_LIMIT=30000000"
      - "_APP_COMPUTE_BUILD_TIMEOUT=2700"
      - "_APP_SITES_TIMEOUT=900"
      - "_APP_USAGE_STATS=enabled"
      - "_APP_SYSTEM_EMAIL_NAME=Appwrite"
      - PGSSLMODE
      - "_APP_CONSOLE_WHITELIST_EMAILS"
      - "_APP_SYSTEM_EMAIL_ADDRESS"
      - "_APP_SMTP_HOST"
      - "_APP_SMTP_PORT"
      - "_APP_SMTP_SECURE"
      - "_APP_SMTP_USERNAME"
      - "_APP_SMTP_PASSWORD"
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
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    networks:
      - appwrite
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-task-interval:
    image: appwrite/appwrite:1.9.6
    entrypoint: interval
    environment:
      - "_APP_ENV=production"
      - "_APP_OPENSSL_KEY_V1=${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}"
      - "_APP_DOMAIN=api.${ZONE:?the zone of the spec}"
      - "_APP_DOMAIN_TARGET_CNAME=api.${ZONE}"
      - "_APP_DOMAIN_FUNCTIONS=functions.${ZONE}"
      - "_APP_DOMAIN_SITES=sites.${ZONE}"
      - "_APP_OPTIONS_FORCE_HTTPS=enabled"
      - "_APP_OPTIONS_ROUTER_PROTECTION=disabled"
      - "_APP_REDIS_HOST=redis"
      - "_APP_REDIS_PORT=6379"
      - "_APP_EXECUTOR_HOST=http://openruntimes-executor/v1"
      - "_APP_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "_APP_FUNCTIONS_RUNTIMES=node-22"
      - "_APP_SITES_RUNTIMES=static-1,node-22"
      - "_APP_MIGRATION_HOST=appwrite"
      - "_APP_WORKER_SCREENSHOTS_ROUTER=http://appwrite"
      - "_APP_CPU_NUM=1"
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e mail address}"
      - "_APP_STORAGE_LIMIT=30000000"
      - "_APP_COMPUTE_SIZE_LIMIT=30000000"
      - "_APP_COMPUTE_BUILD_TIMEOUT=2700"
      - "_APP_SITES_TIMEOUT=900"
      - "_APP_USAGE_STATS=enabled"
      - "_APP_SYSTEM_EMAIL_NAME=Appwrite"
      - PGSSLMODE
      - "_APP_CONSOLE_WHITELIST_EMAILS"
      - "_APP_SYSTEM_EMAIL_ADDRESS"
      - "_APP_SMTP_HOST"
      - "_APP_SMTP_PORT"
      - "_APP_SMTP_SECURE"
      - "_APP_SMTP_USERNAME"
      - "_APP_SMTP_PASSWORD"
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
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    networks:
      - appwrite
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-task-maintenance:
    image: appwrite/appwrite:1.9.6
    entrypoint: maintenance
    environment:
      - "_APP_ENV=production"
      - "_APP_OPENSSL_KEY_V1=${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}"
      - "_APP_DOMAIN=api.${ZONE:?the zone of the spec}"
      - "_APP_DOMAIN_TARGET_CNAME=api.${ZONE}"
      - "_APP_DOMAIN_FUNCTIONS=functions.${ZONE}"
      - "_APP_DOMAIN_SITES=sites.${ZONE}"
      - "_APP_OPTIONS_FORCE_HTTPS=enabled"
      - "_APP_OPTIONS_ROUTER_PROTECTION=disabled"
      - "_APP_REDIS_HOST=redis"
      - "_APP_REDIS_PORT=6379"
      - "_APP_EXECUTOR_HOST=http://openruntimes-executor/v1"
      - "_APP_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "_APP_FUNCTIONS_RUNTIMES=node-22"
      - "_APP_SITES_RUNTIMES=static-1,node-22"
      - "_APP_MIGRATION_HOST=appwrite"
      - "_APP_WORKER_SCREENSHOTS_ROUTER=http://appwrite"
      - "_APP_CPU_NUM=1"
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e mail address}"
      - "_APP_STORAGE_LIMIT=30000000"
      - "_APP_COMPUTE_SIZE_LIMIT=30000000"
      - "_APP_COMPUTE_BUILD_TIMEOUT=2700"
      - "_APP_SITES_TIMEOUT=900"
      - "_APP_USAGE_STATS=enabled"
      - "_APP_SYSTEM_EMAIL_NAME=Appwrite"
      - PGSSLMODE
      - "_APP_CONSOLE_WHITELIST_EMAILS"
      - "_APP_SYSTEM_EMAIL_ADDRESS"
      - "_APP_SMTP_HOST"
      - "_APP_SMTP_PORT"
      - "_APP_SMTP_SECURE"
      - "_APP_SMTP_USERNAME"
      - "_APP_SMTP_PASSWORD"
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
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    networks:
      - appwrite
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-task-stats-resources:
    image: appwrite/appwrite:1.9.6
    entrypoint: stats-resources
    environment:
      - "_APP_ENV=production"
      - "_APP_OPENSSL_KEY_V1=${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}"
      - "_APP_DOMAIN=api.${ZONE:?the zone of the spec}"
      - "_APP_DOMAIN_TARGET_CNAME=api.${ZONE}"
      - "_APP_DOMAIN_FUNCTIONS=functions.${ZONE}"
      - "_APP_DOMAIN_SITES=sites.${ZONE}"
      - "_APP_OPTIONS_FORCE_HTTPS=enabled"
      - "_APP_OPTIONS_ROUTER_PROTECTION=disabled"
      - "_APP_REDIS_HOST=redis"
      - "_APP_REDIS_PORT=6379"
      - "_APP_EXECUTOR_HOST=http://openruntimes-executor/v1"
      - "_APP_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "_APP_FUNCTIONS_RUNTIMES=node-22"
      - "_APP_SITES_RUNTIMES=static-1,node-22"
      - "_APP_MIGRATION_HOST=appwrite"
      - "_APP_WORKER_SCREENSHOTS_ROUTER=http://appwrite"
      - "_APP_CPU_NUM=1"
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e mail address}"
      - "_APP_STORAGE_LIMIT=30000000"
      - "_APP_COMPUTE_SIZE_LIMIT=30000000"
      - "_APP_COMPUTE_BUILD_TIMEOUT=2700"
      - "_APP_SITES_TIMEOUT=900"
      - "_APP_USAGE_STATS=enabled"
      - "_APP_SYSTEM_EMAIL_NAME=Appwrite"
      - PGSSLMODE
      - "_APP_CONSOLE_WHITELIST_EMAILS"
      - "_APP_SYSTEM_EMAIL_ADDRESS"
      - "_APP_SMTP_HOST"
      - "_APP_SMTP_PORT"
      - "_APP_SMTP_SECURE"
      - "_APP_SMTP_USERNAME"
      - "_APP_SMTP_PASSWORD"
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
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    networks:
      - appwrite
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-task-scheduler-executions:
    image: appwrite/appwrite:1.9.6
    entrypoint: schedule-executions
    environment:
      - "_APP_ENV=production"
      - "_APP_OPENSSL_KEY_V1=${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}"
      - "_APP_DOMAIN=api.${ZONE:?the zone of the spec}"
      - "_APP_DOMAIN_TARGET_CNAME=api.${ZONE}"
      - "_APP_DOMAIN_FUNCTIONS=functions.${ZONE}"
      - "_APP_DOMAIN_SITES=sites.${ZONE}"
      - "_APP_OPTIONS_FORCE_HTTPS=enabled"
      - "_APP_OPTIONS_ROUTER_PROTECTION=disabled"
      - "_APP_REDIS_HOST=redis"
      - "_APP_REDIS_PORT=6379"
      - "_APP_EXECUTOR_HOST=http://openruntimes-executor/v1"
      - "_APP_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "_APP_FUNCTIONS_RUNTIMES=node-22"
      - "_APP_SITES_RUNTIMES=static-1,node-22"
      - "_APP_MIGRATION_HOST=appwrite"
      - "_APP_WORKER_SCREENSHOTS_ROUTER=http://appwrite"
      - "_APP_CPU_NUM=1"
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e mail address}"
      - "_APP_STORAGE_LIMIT=30000000"
      - "_APP_COMPUTE_SIZE_LIMIT=30000000"
      - "_APP_COMPUTE_BUILD_TIMEOUT=2700"
      - "_APP_SITES_TIMEOUT=900"
      - "_APP_USAGE_STATS=enabled"
      - "_APP_SYSTEM_EMAIL_NAME=Appwrite"
      - PGSSLMODE
      - "_APP_CONSOLE_WHITELIST_EMAILS"
      - "_APP_SYSTEM_EMAIL_ADDRESS"
      - "_APP_SMTP_HOST"
      - "_APP_SMTP_PORT"
      - "_APP_SMTP_SECURE"
      - "_APP_SMTP_USERNAME"
      - "_APP_SMTP_PASSWORD"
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
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    networks:
      - appwrite
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-task-scheduler-functions:
    image: appwrite/appwrite:1.9.6
    entrypoint: schedule-functions
    environment:
      - "_APP_ENV=production"
      - "_APP_OPENSSL_KEY_V1=${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}"
      - "_APP_DOMAIN=api.${ZONE:?the zone of the spec}"
      - "_APP_DOMAIN_TARGET_CNAME=api.${ZONE}"
      - "_APP_DOMAIN_FUNCTIONS=functions.${ZONE}"
      - "_APP_DOMAIN_SITES=sites.${ZONE}"
      - "_APP_OPTIONS_FORCE_HTTPS=enabled"
      - "_APP_OPTIONS_ROUTER_PROTECTION=disabled"
      - "_APP_REDIS_HOST=redis"
      - "_APP_REDIS_PORT=6379"
      - "_APP_EXECUTOR_HOST=http://openruntimes-executor/v1"
      - "_APP_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "_APP_FUNCTIONS_RUNTIMES=node-22"
      - "_APP_SITES_RUNTIMES=static-1,node-22"
      - "_APP_MIGRATION_HOST=appwrite"
      - "_APP_WORKER_SCREENSHOTS_ROUTER=http://appwrite"
      - "_APP_CPU_NUM=1"
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e mail address}"
      - "_APP_STORAGE_LIMIT=30000000"
      - "_APP_COMPUTE_SIZE_LIMIT=30000000"
      - "_APP_COMPUTE_BUILD_TIMEOUT=2700"
      - "_APP_SITES_TIMEOUT=900"
      - "_APP_USAGE_STATS=enabled"
      - "_APP_SYSTEM_EMAIL_NAME=Appwrite"
      - PGSSLMODE
      - "_APP_CONSOLE_WHITELIST_EMAILS"
      - "_APP_SYSTEM_EMAIL_ADDRESS"
      - "_APP_SMTP_HOST"
      - "_APP_SMTP_PORT"
      - "_APP_SMTP_SECURE"
      - "_APP_SMTP_USERNAME"
      - "_APP_SMTP_PASSWORD"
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
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    networks:
      - appwrite
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-task-scheduler-messages:
    image: appwrite/appwrite:1.9.6
    entrypoint: schedule-messages
    environment:
      - "_APP_ENV=production"
      - "_APP_OPENSSL_KEY_V1=${_APP_OPENSSL_KEY_V1:?the key that encrypts secrets and files}"
      - "_APP_DOMAIN=api.${ZONE:?the zone of the spec}"
      - "_APP_DOMAIN_TARGET_CNAME=api.${ZONE}"
      - "_APP_DOMAIN_FUNCTIONS=functions.${ZONE}"
      - "_APP_DOMAIN_SITES=sites.${ZONE}"
      - "_APP_OPTIONS_FORCE_HTTPS=enabled"
      - "_APP_OPTIONS_ROUTER_PROTECTION=disabled"
      - "_APP_REDIS_HOST=redis"
      - "_APP_REDIS_PORT=6379"
      - "_APP_EXECUTOR_HOST=http://openruntimes-executor/v1"
      - "_APP_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "_APP_FUNCTIONS_RUNTIMES=node-22"
      - "_APP_SITES_RUNTIMES=static-1,node-22"
      - "_APP_MIGRATION_HOST=appwrite"
      - "_APP_WORKER_SCREENSHOTS_ROUTER=http://appwrite"
      - "_APP_CPU_NUM=1"
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e mail address}"
      - "_APP_STORAGE_LIMIT=30000000"
      - "_APP_COMPUTE_SIZE_LIMIT=30000000"
      - "_APP_COMPUTE_BUILD_TIMEOUT=2700"
      - "_APP_SITES_TIMEOUT=900"
      - "_APP_USAGE_STATS=enabled"
      - "_APP_SYSTEM_EMAIL_NAME=Appwrite"
      - PGSSLMODE
      - "_APP_CONSOLE_WHITELIST_EMAILS"
      - "_APP_SYSTEM_EMAIL_ADDRESS"
      - "_APP_SMTP_HOST"
      - "_APP_SMTP_PORT"
      - "_APP_SMTP_SECURE"
      - "_APP_SMTP_USERNAME"
      - "_APP_SMTP_PASSWORD"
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
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    networks:
      - appwrite
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  openruntimes-executor:
    image: openruntimes/executor:0.25.4
    environment:
      - "OPR_EXECUTOR_ENV=production"
      - "OPR_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "OPR_EXECUTOR_NETWORK=appwrite-runtimes"
      - "OPR_EXECUTOR_RUNTIME_VERSIONS=v5"
      - "OPR_EXECUTOR_IMAGES=openruntimes/node:v5-22,openruntimes/static:v5-1"
      - "_APP_STORAGE_S3_ACCESS_KEY=${_APP_STORAGE_S3_ACCESS_KEY:?set it before you deploy}"
      - "_APP_STORAGE_S3_SECRET=${_APP_STORAGE_S3_SECRET:?set it before you deploy}"
      - "OPR_EXECUTOR_CONNECTION_STORAGE=s3://${_APP_STORAGE_S3_ACCESS_KEY}:${_APP_STORAGE_S3_SECRET}@localhost/?region=auto&url=https%3A%2F%2Fappwrite-prod.0123456789abcdef0123456789abcdef.eu.r2.cloudflarestorage.com"
    networks:
      - appwrite
      - runtimes
    volumes:
      - type: bind
        source: /var/run/docker.sock
        target: /var/run/docker.sock
      - type: bind
        source: /tmp
        target: /tmp
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.role == worker"
          - "node.labels.runs == executor"
        preferences:
          - spread: node.labels.zone-of-openruntimes-executor
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      restart_policy:
        condition: any
    hostname: openruntimes-executor
    stop_signal: SIGINT
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
networks:
  appwrite:
    name: appwrite
    external: true
  runtimes:
    driver: overlay
    driver_opts:
      com.docker.network.driver.mtu: "1420"
    name: appwrite-runtimes
    attachable: true
secrets:
  tls-chain:
    external: true
    name: appwrite-tls-chain-1
  tls-key:
    external: true
    name: appwrite-tls-key-1
configs:
  routes:
    file: "./routes.yml"
    name: appwrite_routes-0b774c0bfb03
  watch-connections:
    file: "./watch-connections.sh"
    name: appwrite_watch-connections-17e091e66b13
