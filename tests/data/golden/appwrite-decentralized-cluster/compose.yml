# Printed by swarmplan from cluster.toml: change the spec and print it again.
# Taken from ../docker-compose.yml. Every service host runs all of it by itself: docker compose up -d.
# services.sh copies what the services read from the folder of the spec into ./files.
name: appwrite
services:
  traefik:
    image: traefik:3.6
    environment:
      - "TRAEFIK_PROVIDERS_FILE_FILENAME=/etc/traefik/routes.yml"
      - "TRAEFIK_ENTRYPOINTS_WEB_ADDRESS=:80"
      - "TRAEFIK_ENTRYPOINTS_WEB_HTTP_REDIRECTIONS_ENTRYPOINT_TO=websecure"
      - "TRAEFIK_ENTRYPOINTS_WEBSECURE_ADDRESS=:443"
      - "TRAEFIK_ENTRYPOINTS_WEBSECURE_PROXYPROTOCOL_TRUSTEDIPS=10.99.1.1,10.99.1.4,10.99.2.1,10.99.2.4,10.99.3.1,10.99.3.4"
    ports:
      - target: 80
        published: 80
        mode: host
      - target: 443
        published: 443
        mode: host
    configs:
      - source: routes
        target: /etc/traefik/routes.yml
    secrets:
      - source: tls-chain
      - source: tls-key
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    labels:
      swarmplan.files: "3c8f1d15a722"
  appwrite:
    healthcheck:
      test: "sh /etc/watch-connections.sh reload; curl -fsS -m 5 http://localhost/v1/health/version"
      retries: 6
      start_period: "2m"
      interval: "5s"
      timeout: "30s"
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
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e-mail address}"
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
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    depends_on:
      create-schema:
        condition: service_completed_successfully
    labels:
      swarmplan.files: b59fd4709147
  appwrite-realtime:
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
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e-mail address}"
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
    image: appwrite/appwrite:1.9.6
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    labels:
      swarmplan.files: b59fd4709147
  appwrite-console:
    image: appwrite/console:8.7.30
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-browser:
    image: appwrite/browser:0.3.3
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-assistant:
    image: appwrite/assistant:0.8.4
    environment:
      - "_APP_ASSISTANT_OPENAI_API_KEY"
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-embedding:
    image: appwrite/embedding:0.1.0
    environment:
      - "EMBEDDING_MODELS=nomic-embed-text"
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  appwrite-worker-builds:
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
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e-mail address}"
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
    image: appwrite/appwrite:1.9.6
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    labels:
      swarmplan.files: b59fd4709147
  appwrite-worker-certificates:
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
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e-mail address}"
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
    image: appwrite/appwrite:1.9.6
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    labels:
      swarmplan.files: b59fd4709147
  appwrite-worker-deletes:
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
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e-mail address}"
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
    image: appwrite/appwrite:1.9.6
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    labels:
      swarmplan.files: b59fd4709147
  appwrite-worker-executions:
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
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e-mail address}"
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
    image: appwrite/appwrite:1.9.6
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    labels:
      swarmplan.files: b59fd4709147
  appwrite-worker-functions:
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
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e-mail address}"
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
    image: appwrite/appwrite:1.9.6
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    labels:
      swarmplan.files: b59fd4709147
  appwrite-worker-screenshots:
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
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e-mail address}"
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
    image: appwrite/appwrite:1.9.6
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    labels:
      swarmplan.files: b59fd4709147
  appwrite-worker-webhooks:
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
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e-mail address}"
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
    image: appwrite/appwrite:1.9.6
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    labels:
      swarmplan.files: b59fd4709147
  appwrite-worker-audits:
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
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e-mail address}"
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
    image: appwrite/appwrite:1.9.6
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    labels:
      swarmplan.files: b59fd4709147
  appwrite-worker-databases:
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
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e-mail address}"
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
    image: appwrite/appwrite:1.9.6
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    labels:
      swarmplan.files: b59fd4709147
  appwrite-worker-mails:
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
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e-mail address}"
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
    image: appwrite/appwrite:1.9.6
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    labels:
      swarmplan.files: b59fd4709147
  appwrite-worker-messaging:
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
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e-mail address}"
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
    image: appwrite/appwrite:1.9.6
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    labels:
      swarmplan.files: b59fd4709147
  appwrite-worker-migrations:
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
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e-mail address}"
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
    image: appwrite/appwrite:1.9.6
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    labels:
      swarmplan.files: b59fd4709147
  appwrite-worker-stats-resources:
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
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e-mail address}"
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
    image: appwrite/appwrite:1.9.6
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    labels:
      swarmplan.files: b59fd4709147
  appwrite-worker-stats-usage:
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
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e-mail address}"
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
    image: appwrite/appwrite:1.9.6
    healthcheck:
      test:
        - CMD
        - sh
        - /etc/watch-connections.sh
        - restart
      interval: "5s"
      timeout: "30s"
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    labels:
      swarmplan.files: b59fd4709147
  openruntimes-executor:
    image: openruntimes/executor:0.25.4
    hostname: openruntimes-executor
    stop_signal: SIGINT
    networks:
      appwrite: null
      runtimes: null
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock
      - /tmp:/tmp
    environment:
      - "OPR_EXECUTOR_ENV=production"
      - "OPR_EXECUTOR_SECRET=${_APP_EXECUTOR_SECRET:?the secret between Appwrite and its executor}"
      - "OPR_EXECUTOR_NETWORK=appwrite-runtimes"
      - "OPR_EXECUTOR_RUNTIME_VERSIONS=v5"
      - "OPR_EXECUTOR_IMAGES=openruntimes/node:v5-22,openruntimes/static:v5-1"
      - "_APP_STORAGE_S3_ACCESS_KEY=${_APP_STORAGE_S3_ACCESS_KEY:?set it before you deploy}"
      - "_APP_STORAGE_S3_SECRET=${_APP_STORAGE_S3_SECRET:?set it before you deploy}"
      - "OPR_EXECUTOR_CONNECTION_STORAGE=s3://${_APP_STORAGE_S3_ACCESS_KEY}:${_APP_STORAGE_S3_SECRET}@localhost/?region=auto&url=https%3A%2F%2Fappwrite-prod.0123456789abcdef0123456789abcdef.eu.r2.cloudflarestorage.com"
    restart: unless-stopped
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  create-schema:
    image: appwrite/appwrite:1.9.6
    command:
      - sh
      - /etc/create-schema.sh
    configs:
      - source: create-schema
        target: /etc/create-schema.sh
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
      appwrite: null
    depends_on:
      redis:
        condition: service_started
    labels:
      swarmplan.files: b398dba545b0
  redis:
    image: haproxy:3.2.25-alpine
    entrypoint:
      - sh
      - "-c"
      - "set -eu\nREDIS_PASSWORD=$${REDIS_PASSWORD:-}\n[ -z \"$${REDIS_PASSWORD_FILE:-}\" ] || REDIS_PASSWORD=$$(cat \"$$REDIS_PASSWORD_FILE\")\npassword=$$(printf %s \"$$REDIS_PASSWORD\" | od -An -v -tx1 | tr -d '\\n' | sed 's/ /\\\\x/g')\ncat >/tmp/haproxy.cfg <<END\nglobal\n  maxconn 4000\nresolvers docker\n  nameserver embedded 127.0.0.11:53\n  hold valid 2s\nlisten primary\n  bind :6379\n  mode tcp\n  timeout connect 2s\n  option redispatch 1\n  # Subscriptions and blocking reads are silent for long, and a virtual IP forgets a connection after 15 silent minutes.\n  timeout client 24d\n  timeout server 24d\n  option tcpka\n  clitcpka-idle 60s\n  timeout check 2s\n  option tcp-check\n  tcp-check send 'AUTH default \"$$password\"'\\r\\nINFO\\ replication\\r\\nQUIT\\r\\n\n  tcp-check expect string role:master\n  tcp-check expect rstring min_slaves_good_slaves:[1-9]\n  default-server check inter 1s fall 3 rise 1 on-marked-down shutdown-sessions\n  default-server resolvers docker resolve-prefer ipv4 init-addr none\nEND\nfor server in $$REDIS_SERVERS; do echo \"  server $$server $$server\"; done >>/tmp/haproxy.cfg\nexec haproxy -W -db -f /tmp/haproxy.cfg\n"
    environment:
      - "REDIS_PASSWORD="
      - "REDIS_SERVERS=${REDIS_SERVERS:?HOST:PORT of each Redis server, with spaces between them}"
    networks:
      appwrite: null
    stop_signal: SIGUSR1
    healthcheck:
      test: "pidof haproxy || exit 1\nstarted=/dev/shm/started-$$(hostname)\nif [ -e \"$$started\" ]; then nslookup -type=a \"$$(hostname).\" 127.0.0.11; else mkdir \"$$started\"; fi\n"
      interval: "5s"
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    restart: unless-stopped
  appwrite-task-interval:
    entrypoint: interval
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
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e-mail address}"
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
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    profiles:
      - schedulers
    labels:
      swarmplan.files: b59fd4709147
  appwrite-task-maintenance:
    entrypoint: maintenance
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
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e-mail address}"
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
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    profiles:
      - schedulers
    labels:
      swarmplan.files: b59fd4709147
  appwrite-task-stats-resources:
    entrypoint: stats-resources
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
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e-mail address}"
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
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    profiles:
      - schedulers
    labels:
      swarmplan.files: b59fd4709147
  appwrite-task-scheduler-executions:
    entrypoint: schedule-executions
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
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e-mail address}"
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
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    profiles:
      - schedulers
    labels:
      swarmplan.files: b59fd4709147
  appwrite-task-scheduler-functions:
    entrypoint: schedule-functions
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
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e-mail address}"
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
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    profiles:
      - schedulers
    labels:
      swarmplan.files: b59fd4709147
  appwrite-task-scheduler-messages:
    entrypoint: schedule-messages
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
      - "_APP_EMAIL_CERTIFICATES=${_APP_EMAIL_CERTIFICATES:?your e-mail address}"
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
    configs:
      - source: watch-connections
        target: /etc/watch-connections.sh
    init: true
    sysctls:
      net.ipv4.tcp_keepalive_time: 20
      net.ipv4.tcp_keepalive_intvl: 5
      net.ipv4.tcp_retries2: 7
    restart: unless-stopped
    networks:
      appwrite: null
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
    profiles:
      - schedulers
    labels:
      swarmplan.files: b59fd4709147
networks:
  appwrite: {}
  runtimes:
    name: appwrite-runtimes
    attachable: true
secrets:
  tls-chain:
    file: "./files/__/tls/fullchain.pem"
  tls-key:
    file: "./files/__/tls/privkey.pem"
configs:
  create-schema:
    file: "./files/__/create-schema.sh"
  routes:
    file: "./files/__/routes.yml"
  watch-connections:
    file: "./files/__/watch-connections.sh"
