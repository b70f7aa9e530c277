"""The places in which people write passwords. Each @@ stands for one."""

# These are settings of a service in a stack file.
SETTINGS = [
    "environment: [DB_PASSWORD=@@]",
    "environment:\n  - DB_PASSWORD=@@ and @@",
    "environment:\n  - 'SMTP_PASS=@@''s @@'",
    "environment: {API_TOKEN: @@, DEBUG: no}",
    "environment:\n  _APP_OPENSSL_KEY_V1: @@",
    "environment:\n  HASH_SALT: \"@@ \\\" @@\"",
    "environment:\n  STRIPE_KEY: @@",
    "environment:\n  SECRET_KEY_BASE: |\n    @@\n    @@",
    "environment:\n  JWT_SECRET:\n    @@",
    "environment:\n  TLS: |\n    -----BEGIN PRIVATE KEY-----\n    @@\n    -----END PRIVATE KEY-----",
    "environment:\n  DB_PASSWORD: ${DB:-@@}",
    "environment:\n  LOGIN: ${ADMIN_PASSWORD:-@@}",
    "environment:\n  DATABASE_URL: postgres://app:@@@db:5432/app",
    "environment:\n  CACHE: ${CACHE_URL:-redis://:@@@cache:6379}",
    "environment:\n  JDBC: jdbc:mysql://db/app?user=app&password=@@&ssl=true",
    "environment:\n  DOTNET: Server=db;User Id=sa;Password=@@;Encrypt=false",
    "environment:\n  LIBPQ: host=db password=@@ user=app",
    "environment:\n  GO: app:@@@tcp(db:3306)/app",
    "environment:\n  JAVA_OPTS: -Xmx1g -Dspring.datasource.password=@@",
    "environment:\n  SETTINGS: '{\"db\": {\"password\": \"@@\"}}'",
    "environment:\n  OMNIBUS: |\n    gitlab_rails['smtp_password'] = \"@@\"",
    "command: redis-server --requirepass @@ --appendonly yes",
    "command: [redis-server, --requirepass, @@]",
    "command:\n  - redis-server\n  - --masterauth\n  - \"@@ @@\"",
    "command: >\n  serve --password\n  @@ --port 80",
    "command: serve --db-password=@@",
    "command: [serve, '--token=@@ @@']",
    "command: serve --password '@@ @@'",
    "command: sh -c 'PGPASSWORD=@@ psql -h db'",
    "command: [sh, -c, \"mysql -uroot -p@@ -e \\\"CREATE USER a IDENTIFIED BY '@@'\\\"\"]",
    "entrypoint: [mongosh, -u, root, -p, @@]",
    "entrypoint: sh -c 'mc alias set local http://minio:9000 admin @@; mc mb local/a'",
    "entrypoint:\n  - sh\n  - -c\n  - |\n    export API_KEY=@@\n    curl -u admin:@@ http://web/",
    "healthcheck: {test: [CMD, redis-cli, -a, @@, ping]}",
    "healthcheck:\n  test: mysqladmin ping -h localhost -p@@",
    "healthcheck:\n  test: [CMD, curl, -H, 'Authorization: Bearer @@', 'http://localhost/']",
    "healthcheck:\n  test: [CMD-SHELL, 'wget --header=\"X-Api-Key: @@\" http://localhost/?token=@@']",
    "labels: [backup.password=@@]",
    "deploy:\n  labels:\n    - traefik.http.middlewares.a.basicauth.users=admin:$$apr1$$@@$$@@",
    "deploy:\n  labels:\n    traefik.http.middlewares.b.headers.customrequestheaders.Authorization: Basic @@",
    "logging: {driver: splunk, options: {splunk-token: @@, splunk-url: 'https://log'}}",
    "logging:\n  driver: loki\n  options:\n    loki-url: https://user:@@@log/push",
    "build: {context: ., args: {NPM_TOKEN: @@}}",
    "x-login: {password: @@}",
]

# These are other parts of a stack file.
SECTIONS = """x-word: &word @@
x-database:
  DB_PASSWORD: *word
volumes:
  share:
    driver_opts: {type: cifs, device: //nas/share, o: 'username=app,password=@@,vers=3.0'}
"""

# These are lines of the table of a service in a spec.
SPEC_LINES = [
    'env = { DB_PASSWORD = "@@", URL = "amqp://app:@@@queue/" }',
    'command = ["serve", "--password", "@@"]',
    'labels = { "backup.token" = "@@" }',
    'healthcheck = { test = "redis-cli -a @@ ping" }',
]

# A service mounts these files.
FILES = {
    "htpasswd": "admin:@@\n",
    "users": "admin:$apr1$@@$@@\n",
    "redis.conf": "port 6379\nrequirepass @@\n",
    "settings.ini": "[db]\npassword = @@\n",
    "app.yml": "database:\n  url: postgres://app:@@@db/app\n",
    "users.xml": "<users><password>@@</password></users>\n",
    "config.php": "<?php define('DB_PASSWORD', '@@');\n",
    "init.sql": "CREATE ROLE app LOGIN PASSWORD '@@';\n",
}

# These are parts of the ContainerSpec of a running service.
CONTAINERS = [
    {"Env": ["DB_PASSWORD=@@", "ANY=@@"]},
    {"Env": ["DB_PASSWORD=planted1234"], "Args": ["serve", "planted1234"]},
    {"Args": ["redis-server", "--requirepass", "@@ @@", "--appendonly", "yes"]},
    {"Args": ["serve", "--password=@@ @@", "--db", "postgres://app:@@@db/app"]},
    {"Command": ["redis-cli"], "Args": ["-a", "@@"]},
    {"Command": ["sh", "-c", "PGPASSWORD=@@ psql -h db\nmysql -p'@@' -h $HOST"]},
    {"Healthcheck": {"Test": ["CMD-SHELL", "curl -u admin:@@ -H 'Authorization: Bearer @@' http://localhost/"]}},
    {"Healthcheck": {"Test": ["CMD", "mysqladmin", "ping", "-p@@"]}},
    {"Labels": {"backup.password": "@@", "job.command": "dump --token @@"}},
    {"Mounts": [{"Type": "volume", "Source": "share", "Target": "/share", "VolumeOptions": {
        "Labels": {"backup.key": "@@"}, "DriverConfig": {"Name": "local", "Options": {"o": "password=@@"}}}}]},
]
