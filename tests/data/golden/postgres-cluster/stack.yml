# Printed by swarmplan from cluster.toml: change the spec and print it again.
# Run labels.sh, then, in the folder of the spec, to which paths in this file are relative:
#   docker stack deploy -c - shop < stack.yml, with the path of this file
# docker stack deploy takes variables only from your shell, and reads no env file.
# If not exported, these would be empty: POSTGRES_PASSWORD.
# Export those that need a value, also if you use deploy.sh of swarmplan plan.
# Taken from stack.yml, ../recipes/postgres/stack.yml: 2 rewritten, 8 left out, 3 added; swarmplan stack cluster.toml --explain lists each.
# By default an update replaces one task at a time, 10s apart, and stops the old task first. Swarm
# watches each new task for 30s and rolls back if one fails.
version: "3.8"
services:
  proxy:
    image: haproxy:3.2.25-alpine
    environment:
      - "WEB_SERVERS=tasks.web"
    ports:
      - target: 8080
        published: 80
        protocol: tcp
        mode: host
    networks:
      - front
    configs:
      - source: proxy
        target: /usr/local/etc/haproxy/haproxy.cfg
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
  web:
    image: postgrest/postgrest:v14.18
    environment:
      - "PGRST_DB_URI=postgres://db:5432"
      - "PGUSER=${POSTGRES_USER:-postgres}"
      - "PGPASSWORD=${POSTGRES_PASSWORD:?set the password of the database}"
      - "PGRST_DB_SCHEMAS=api"
      - "PGRST_DB_ANON_ROLE=visitor"
    networks:
      - front
      - default
    deploy:
      mode: global
      placement:
        constraints:
          - "node.labels.runs == web"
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
  db:
    image: haproxy:3.2.25-alpine
    entrypoint:
      - sh
      - "-c"
      - "printf %s \"$$PROXY_CONFIGURATION\" >/tmp/haproxy.cfg && exec haproxy -W -db -f /tmp/haproxy.cfg"
    environment:
      - "PROXY_CONFIGURATION=global\n  maxconn 2000\n  hard-stop-after 5s\n\nresolvers docker\n  nameserver embedded 127.0.0.11:53\n  # A member keeps its address while its name is unknown. Otherwise it would count as up when the name returns.\n  hold nx 24d\n  hold timeout 24d\n  hold refused 24d\n  hold other 24d\n\nlisten postgres\n  bind :5432\n  mode tcp\n  timeout connect 3s\n  timeout check 3s\n  option redispatch 1\n  # Pooled connections are silent for long, and a virtual IP forgets a silent connection after 15 minutes.\n  timeout client 24d\n  timeout server 24d\n  option tcpka\n  clitcpka-idle 10s\n  clitcpka-intvl 5s\n  clitcpka-cnt 3\n  # Only the primary passes this check. A member that fails it loses its connections, so that clients connect again.\n  option httpchk OPTIONS /primary\n  default-server check port 8008 inter 1s fall 3 rise 1 on-marked-down shutdown-sessions resolvers docker init-addr none\n  server member1 \"$${MEMBER_1}:5432\"\n  server member2 \"$${MEMBER_2}:5432\"\n  server member3 \"$${MEMBER_3}:5432\"\n"
      - "MEMBER_1=db-member1"
      - "MEMBER_2=db-member2"
      - "MEMBER_3=db-member3"
    healthcheck:
      test:
        - CMD-SHELL
        - "pidof haproxy || exit 1\nstarted=/dev/shm/started-$$(hostname)\nif [ -e \"$$started\" ]; then nslookup -type=a \"$$(hostname).\" 127.0.0.11; else mkdir \"$$started\"; fi\n"
      interval: "5s"
    networks:
      - default
      - db-cluster
    deploy:
      mode: global
      labels:
        swarmplan.recipe: postgres/2
        swarmplan.uses: "db-member1,db-member2,db-member3"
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
    stop_signal: SIGUSR1
  db-member1:
    # swarmplan: allow update-restarts-all-members because you follow "Upgrade one member at a time" in the recipe's OPERATIONS.md
    image: ghcr.io/zalando/spilo-18:4.1-p2
    entrypoint:
      - bash
      - "-c"
      - "set -eu\nrefuse() { echo \"This member cannot start: $$*\" >&2; exit 1; }\nunset PGHOST PGHOSTADDR PGPORT PGSERVICE  # an env file may have them for the clients\n\nfor name in POSTGRES_USER POSTGRES_PASSWORD POSTGRES_DB; do\n  file=$${name}_FILE\n  [ \"$${!file-}\" ] || continue\n  value=$$(cat \"$${!file}\") || refuse \"it cannot read $$file.\"\n  export \"$$name=$$value\"\ndone\n[ \"$${POSTGRES_PASSWORD-}\" ] || refuse \"set POSTGRES_PASSWORD or POSTGRES_PASSWORD_FILE, and deploy again.\"\nexport POSTGRES_USER=$${POSTGRES_USER:-postgres}\nexport POSTGRES_DB=$${POSTGRES_DB:-$$POSTGRES_USER}\n\nversions=$$(printf '%s\\n' /usr/lib/postgresql/*/bin/postgres | cut -d / -f 5 | sort -n)\nmajor=$${POSTGRES_MAJOR:-$${versions##*$$'\\n'}}\nprograms=/usr/lib/postgresql/$$major/bin\ndata=/var/lib/postgresql/pgdata\n[ -x \"$$programs/postgres\" ] || refuse \"POSTGRES_MAJOR is $$major, but the image has only $${versions//$$'\\n'/, }.\"\nif [ -s $$data/PG_VERSION ] && [ \"$$(cat $$data/PG_VERSION)\" != \"$$major\" ]; then\n  refuse \"its data needs POSTGRES_MAJOR=$$(cat $$data/PG_VERSION), not $$major.\"\nfi\ncase $$(patroni --version) in\n  'patroni '[123].*) refuse \"it needs Patroni 4 or later. Older releases can lose writes after a network cut.\" ;;\nesac\nif [ -e $$data/being-created ]; then\n  echo \"This member was stopped while it created the cluster. It begins again.\" >&2\n  # Patroni's lock for creating a cluster is an empty key, which never expires.\n  python3 - <<'END' || refuse \"etcd does not answer.\"\nimport base64, http.client, json, os, random\nkey = base64.b64encode(f\"/service/{os.environ['PATRONI_SCOPE']}/initialize\".encode()).decode()\nis_empty, delete = dict(key=key, target=\"VALUE\", value=\"\"), dict(request_delete_range=dict(key=key))\netcd = http.client.HTTPConnection(random.choice(os.environ[\"PATRONI_ETCD3_HOSTS\"].split(\",\")), timeout=10)\netcd.request(\"POST\", \"/v3/kv/txn\", json.dumps(dict(compare=[is_empty], success=[delete])))\nassert etcd.getresponse().status == 200\nEND\n  rm -rf $$data.failed\n  mv $$data $$data.failed\nfi\nln -sf \"$$programs\"/* /usr/local/bin/  # so that `docker exec` finds the same version\n\nmkdir -p /var/run/postgresql /etc/patroni\nchown postgres /var/run/postgresql /var/lib/postgresql\nprintf '%s' \"$$PATRONI_CONFIGURATION\" >/etc/patroni/patroni.yml\nprintf '%s' \"$$AFTER_CREATION\" >/etc/patroni/after-creation\nprintf '%s' \"$$AFTER_PROMOTION\" >/etc/patroni/after-promotion\n\n# The members log in to each other as the role patroni. A hash of the password saves them a secret of their own.\nMEMBER_PASSWORD=$$(printf 'patroni %s' \"$$POSTGRES_PASSWORD\" | sha256sum | cut -d ' ' -f 1)\nexport MEMBER_PASSWORD PATRONI_REPLICATION_PASSWORD=$$MEMBER_PASSWORD PATRONI_REWIND_PASSWORD=$$MEMBER_PASSWORD\nexport PATRONI_SUPERUSER_USERNAME=$$POSTGRES_USER PATRONI_POSTGRESQL_BIN_DIR=$$programs PATRONI_POSTGRESQL_DATA_DIR=$$data\nexport PATRONI_POSTGRESQL_CONNECT_ADDRESS=$$PATRONI_NAME:5432 PATRONI_RESTAPI_CONNECT_ADDRESS=$$PATRONI_NAME:8008\nexport HOME=/var/lib/postgresql PGDATA=$$data LC_ALL=C.UTF-8\nif locale -a | grep -qx en_US.utf8; then LC_ALL=en_US.utf8; fi\ncd /\nexec setpriv --reuid postgres --regid postgres --clear-groups patroni /etc/patroni/patroni.yml\n"
    environment:
      - "PATRONI_NAME=db-member1"
      - "RES_OPTIONS=timeout:1 attempts:1"
      - "PATRONI_SCOPE=db-cluster"
      - "PATRONI_ETCD3_HOSTS=db-etcd1:2379,db-etcd2:2379,db-etcd3:2379"
      - "PATRONICTL_CONFIG_FILE=/etc/patroni/patroni.yml"
      - "PATRONI_CONFIGURATION=bootstrap:\n  # Patroni reads this part once, when it creates the cluster. Later, change it with `patronictl edit-config`.\n  dcs:\n    # A commit waits for one standby, and only that standby may take over.\n    synchronous_mode: true\n    synchronous_mode_strict: true\n    # A silent primary is replaced after ttl seconds. Keep loop_wait + 2 * retry_timeout within ttl.\n    ttl: 20\n    loop_wait: 2\n    retry_timeout: 9\n    # Without etcd, the primary stays as long as it reaches both standbys.\n    failsafe_mode: true\n    postgresql:\n      # A former primary drops what nobody has confirmed. If that fails, it copies the new primary.\n      use_pg_rewind: true\n      remove_data_directory_on_rewind_failure: true\n      parameters:\n        # The log that is kept for a member that is away: at least the first size, and at most the second.\n        wal_keep_size: 1GB\n        max_slot_wal_keep_size: 8GB\n        # Commits wait this long for a silent standby, and then for the other one.\n        wal_sender_timeout: 10s\n        wal_receiver_timeout: 10s\n        # The sessions of a proxy that is lost end, and release their locks.\n        tcp_keepalives_idle: 10\n        tcp_keepalives_interval: 5\n        tcp_keepalives_count: 3\n  initdb: [{encoding: UTF8}, data-checksums]\n  post_bootstrap: bash /etc/patroni/after-creation\nwatchdog: {mode: \"off\"}\nrestapi:\n  listen: 0.0.0.0:8008\npostgresql:\n  listen: 0.0.0.0:5432\n  use_unix_socket: true\n  use_unix_socket_repl: true\n  basebackup: {checkpoint: fast}\n  pgpass: /var/run/postgresql/pgpass\n  parameters: {unix_socket_directories: /var/run/postgresql, password_encryption: scram-sha-256}\n  authentication:\n    replication: {username: patroni}\n    rewind: {username: patroni}\n  callbacks:\n    on_start: bash /etc/patroni/after-promotion\n    on_role_change: bash /etc/patroni/after-promotion\n  # The method md5 uses SCRAM, except for roles that were moved in with an older kind of password.\n  pg_hba:\n    - local all all trust\n    - local replication all trust\n    - host replication patroni all scram-sha-256\n    - host all all all md5\n"
      - "AFTER_CREATION=set -e -o pipefail\n: >\"$$PGDATA/being-created\"\nsync \"$$PGDATA\"\npsql -X -q -v ON_ERROR_STOP=1 -U \"$$POSTGRES_USER\" -d postgres -v name=\"$$POSTGRES_DB\" <<'END'\n\\set password `printenv POSTGRES_PASSWORD`\nALTER ROLE CURRENT_USER PASSWORD :'password';\nSELECT format('CREATE DATABASE %I', :'name') WHERE :'name' NOT IN (SELECT datname FROM pg_database) \\gexec\nEND\n\n# Scripts for the official image expect these.\nexport PGPASSWORD=$${PGPASSWORD:-$$POSTGRES_PASSWORD}\ndocker_process_sql() { psql -X -w -v ON_ERROR_STOP=1 -U \"$$POSTGRES_USER\" -d \"$$POSTGRES_DB\" \"$$@\"; }\npsql=(docker_process_sql)\n\nscripts=/docker-entrypoint-initdb.d\nif [ -e $$scripts ] && ! { [ -r $$scripts ] && [ -x $$scripts ]; }; then\n  echo \"The user postgres cannot read $$scripts.\" >&2\n  exit 1\nfi\nshopt -s nullglob\nfor file in \"$$scripts\"/*; do\n  echo \"Found the init script $$file.\"\n  # shellcheck disable=SC1090\n  case $$file in\n    *.sh) if [ -x \"$$file\" ]; then \"$$file\"; else (shopt -u nullglob; . \"$$file\"); fi ;;\n    *.sql) \"$${psql[@]}\" -f \"$$file\" ;;\n    *.sql.gz) gzip -dc \"$$file\" | \"$${psql[@]}\" ;;\n    *.sql.xz) xz -dc \"$$file\" | \"$${psql[@]}\" ;;\n    *.sql.zst) zstd -dc \"$$file\" | \"$${psql[@]}\" ;;\n    *) echo \"It is ignored, because of the end of its name.\" ;;\n  esac\ndone\npsql -X -q -U \"$$POSTGRES_USER\" -d postgres -c CHECKPOINT\nrm \"$$PGDATA/being-created\"\nsync \"$$PGDATA\"\n"
      - "AFTER_PROMOTION=[ \"$$2\" = primary ] || exit 0\nsql() { PGOPTIONS='-c synchronous_commit=local' psql -X -q -At -U \"$$POSTGRES_USER\" -d postgres; }\nuntil [ \"$$(echo 'SELECT pg_is_in_recovery()' | sql)\" = f ]; do sleep 1; done\necho \"ALTER ROLE patroni PASSWORD '$$MEMBER_PASSWORD'\" | sql\n"
      - "POSTGRES_USER=${POSTGRES_USER:-postgres}"
      - "POSTGRES_PASSWORD=${POSTGRES_PASSWORD:-}"
      - "POSTGRES_DB=${POSTGRES_DB:-}"
      - "POSTGRES_MAJOR=${POSTGRES_MAJOR:-}"
    stop_grace_period: "1m"
    networks:
      - db-cluster
    volumes:
      - type: volume
        source: db-member1
        target: /var/lib/postgresql
      - type: tmpfs
        target: /dev/shm
        tmpfs:
          size: 1073741824
    deploy:
      mode: replicated
      replicas: 1
      labels:
        swarmplan.uses: "db-etcd1,db-etcd2,db-etcd3"
      placement:
        constraints:
          - "node.labels.db-member == 1"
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
      endpoint_mode: dnsrr
    hostname: db-member1
  db-member2:
    # swarmplan: allow update-restarts-all-members because you follow "Upgrade one member at a time" in the recipe's OPERATIONS.md
    image: ghcr.io/zalando/spilo-18:4.1-p2
    entrypoint:
      - bash
      - "-c"
      - "set -eu\nrefuse() { echo \"This member cannot start: $$*\" >&2; exit 1; }\nunset PGHOST PGHOSTADDR PGPORT PGSERVICE  # an env file may have them for the clients\n\nfor name in POSTGRES_USER POSTGRES_PASSWORD POSTGRES_DB; do\n  file=$${name}_FILE\n  [ \"$${!file-}\" ] || continue\n  value=$$(cat \"$${!file}\") || refuse \"it cannot read $$file.\"\n  export \"$$name=$$value\"\ndone\n[ \"$${POSTGRES_PASSWORD-}\" ] || refuse \"set POSTGRES_PASSWORD or POSTGRES_PASSWORD_FILE, and deploy again.\"\nexport POSTGRES_USER=$${POSTGRES_USER:-postgres}\nexport POSTGRES_DB=$${POSTGRES_DB:-$$POSTGRES_USER}\n\nversions=$$(printf '%s\\n' /usr/lib/postgresql/*/bin/postgres | cut -d / -f 5 | sort -n)\nmajor=$${POSTGRES_MAJOR:-$${versions##*$$'\\n'}}\nprograms=/usr/lib/postgresql/$$major/bin\ndata=/var/lib/postgresql/pgdata\n[ -x \"$$programs/postgres\" ] || refuse \"POSTGRES_MAJOR is $$major, but the image has only $${versions//$$'\\n'/, }.\"\nif [ -s $$data/PG_VERSION ] && [ \"$$(cat $$data/PG_VERSION)\" != \"$$major\" ]; then\n  refuse \"its data needs POSTGRES_MAJOR=$$(cat $$data/PG_VERSION), not $$major.\"\nfi\ncase $$(patroni --version) in\n  'patroni '[123].*) refuse \"it needs Patroni 4 or later. Older releases can lose writes after a network cut.\" ;;\nesac\nif [ -e $$data/being-created ]; then\n  echo \"This member was stopped while it created the cluster. It begins again.\" >&2\n  # Patroni's lock for creating a cluster is an empty key, which never expires.\n  python3 - <<'END' || refuse \"etcd does not answer.\"\nimport base64, http.client, json, os, random\nkey = base64.b64encode(f\"/service/{os.environ['PATRONI_SCOPE']}/initialize\".encode()).decode()\nis_empty, delete = dict(key=key, target=\"VALUE\", value=\"\"), dict(request_delete_range=dict(key=key))\netcd = http.client.HTTPConnection(random.choice(os.environ[\"PATRONI_ETCD3_HOSTS\"].split(\",\")), timeout=10)\netcd.request(\"POST\", \"/v3/kv/txn\", json.dumps(dict(compare=[is_empty], success=[delete])))\nassert etcd.getresponse().status == 200\nEND\n  rm -rf $$data.failed\n  mv $$data $$data.failed\nfi\nln -sf \"$$programs\"/* /usr/local/bin/  # so that `docker exec` finds the same version\n\nmkdir -p /var/run/postgresql /etc/patroni\nchown postgres /var/run/postgresql /var/lib/postgresql\nprintf '%s' \"$$PATRONI_CONFIGURATION\" >/etc/patroni/patroni.yml\nprintf '%s' \"$$AFTER_CREATION\" >/etc/patroni/after-creation\nprintf '%s' \"$$AFTER_PROMOTION\" >/etc/patroni/after-promotion\n\n# The members log in to each other as the role patroni. A hash of the password saves them a secret of their own.\nMEMBER_PASSWORD=$$(printf 'patroni %s' \"$$POSTGRES_PASSWORD\" | sha256sum | cut -d ' ' -f 1)\nexport MEMBER_PASSWORD PATRONI_REPLICATION_PASSWORD=$$MEMBER_PASSWORD PATRONI_REWIND_PASSWORD=$$MEMBER_PASSWORD\nexport PATRONI_SUPERUSER_USERNAME=$$POSTGRES_USER PATRONI_POSTGRESQL_BIN_DIR=$$programs PATRONI_POSTGRESQL_DATA_DIR=$$data\nexport PATRONI_POSTGRESQL_CONNECT_ADDRESS=$$PATRONI_NAME:5432 PATRONI_RESTAPI_CONNECT_ADDRESS=$$PATRONI_NAME:8008\nexport HOME=/var/lib/postgresql PGDATA=$$data LC_ALL=C.UTF-8\nif locale -a | grep -qx en_US.utf8; then LC_ALL=en_US.utf8; fi\ncd /\nexec setpriv --reuid postgres --regid postgres --clear-groups patroni /etc/patroni/patroni.yml\n"
    environment:
      - "PATRONI_NAME=db-member2"
      - "RES_OPTIONS=timeout:1 attempts:1"
      - "PATRONI_SCOPE=db-cluster"
      - "PATRONI_ETCD3_HOSTS=db-etcd1:2379,db-etcd2:2379,db-etcd3:2379"
      - "PATRONICTL_CONFIG_FILE=/etc/patroni/patroni.yml"
      - "PATRONI_CONFIGURATION=bootstrap:\n  # Patroni reads this part once, when it creates the cluster. Later, change it with `patronictl edit-config`.\n  dcs:\n    # A commit waits for one standby, and only that standby may take over.\n    synchronous_mode: true\n    synchronous_mode_strict: true\n    # A silent primary is replaced after ttl seconds. Keep loop_wait + 2 * retry_timeout within ttl.\n    ttl: 20\n    loop_wait: 2\n    retry_timeout: 9\n    # Without etcd, the primary stays as long as it reaches both standbys.\n    failsafe_mode: true\n    postgresql:\n      # A former primary drops what nobody has confirmed. If that fails, it copies the new primary.\n      use_pg_rewind: true\n      remove_data_directory_on_rewind_failure: true\n      parameters:\n        # The log that is kept for a member that is away: at least the first size, and at most the second.\n        wal_keep_size: 1GB\n        max_slot_wal_keep_size: 8GB\n        # Commits wait this long for a silent standby, and then for the other one.\n        wal_sender_timeout: 10s\n        wal_receiver_timeout: 10s\n        # The sessions of a proxy that is lost end, and release their locks.\n        tcp_keepalives_idle: 10\n        tcp_keepalives_interval: 5\n        tcp_keepalives_count: 3\n  initdb: [{encoding: UTF8}, data-checksums]\n  post_bootstrap: bash /etc/patroni/after-creation\nwatchdog: {mode: \"off\"}\nrestapi:\n  listen: 0.0.0.0:8008\npostgresql:\n  listen: 0.0.0.0:5432\n  use_unix_socket: true\n  use_unix_socket_repl: true\n  basebackup: {checkpoint: fast}\n  pgpass: /var/run/postgresql/pgpass\n  parameters: {unix_socket_directories: /var/run/postgresql, password_encryption: scram-sha-256}\n  authentication:\n    replication: {username: patroni}\n    rewind: {username: patroni}\n  callbacks:\n    on_start: bash /etc/patroni/after-promotion\n    on_role_change: bash /etc/patroni/after-promotion\n  # The method md5 uses SCRAM, except for roles that were moved in with an older kind of password.\n  pg_hba:\n    - local all all trust\n    - local replication all trust\n    - host replication patroni all scram-sha-256\n    - host all all all md5\n"
      - "AFTER_CREATION=set -e -o pipefail\n: >\"$$PGDATA/being-created\"\nsync \"$$PGDATA\"\npsql -X -q -v ON_ERROR_STOP=1 -U \"$$POSTGRES_USER\" -d postgres -v name=\"$$POSTGRES_DB\" <<'END'\n\\set password `printenv POSTGRES_PASSWORD`\nALTER ROLE CURRENT_USER PASSWORD :'password';\nSELECT format('CREATE DATABASE %I', :'name') WHERE :'name' NOT IN (SELECT datname FROM pg_database) \\gexec\nEND\n\n# Scripts for the official image expect these.\nexport PGPASSWORD=$${PGPASSWORD:-$$POSTGRES_PASSWORD}\ndocker_process_sql() { psql -X -w -v ON_ERROR_STOP=1 -U \"$$POSTGRES_USER\" -d \"$$POSTGRES_DB\" \"$$@\"; }\npsql=(docker_process_sql)\n\nscripts=/docker-entrypoint-initdb.d\nif [ -e $$scripts ] && ! { [ -r $$scripts ] && [ -x $$scripts ]; }; then\n  echo \"The user postgres cannot read $$scripts.\" >&2\n  exit 1\nfi\nshopt -s nullglob\nfor file in \"$$scripts\"/*; do\n  echo \"Found the init script $$file.\"\n  # shellcheck disable=SC1090\n  case $$file in\n    *.sh) if [ -x \"$$file\" ]; then \"$$file\"; else (shopt -u nullglob; . \"$$file\"); fi ;;\n    *.sql) \"$${psql[@]}\" -f \"$$file\" ;;\n    *.sql.gz) gzip -dc \"$$file\" | \"$${psql[@]}\" ;;\n    *.sql.xz) xz -dc \"$$file\" | \"$${psql[@]}\" ;;\n    *.sql.zst) zstd -dc \"$$file\" | \"$${psql[@]}\" ;;\n    *) echo \"It is ignored, because of the end of its name.\" ;;\n  esac\ndone\npsql -X -q -U \"$$POSTGRES_USER\" -d postgres -c CHECKPOINT\nrm \"$$PGDATA/being-created\"\nsync \"$$PGDATA\"\n"
      - "AFTER_PROMOTION=[ \"$$2\" = primary ] || exit 0\nsql() { PGOPTIONS='-c synchronous_commit=local' psql -X -q -At -U \"$$POSTGRES_USER\" -d postgres; }\nuntil [ \"$$(echo 'SELECT pg_is_in_recovery()' | sql)\" = f ]; do sleep 1; done\necho \"ALTER ROLE patroni PASSWORD '$$MEMBER_PASSWORD'\" | sql\n"
      - "POSTGRES_USER=${POSTGRES_USER:-postgres}"
      - "POSTGRES_PASSWORD=${POSTGRES_PASSWORD:-}"
      - "POSTGRES_DB=${POSTGRES_DB:-}"
      - "POSTGRES_MAJOR=${POSTGRES_MAJOR:-}"
    stop_grace_period: "1m"
    networks:
      - db-cluster
    volumes:
      - type: volume
        source: db-member2
        target: /var/lib/postgresql
      - type: tmpfs
        target: /dev/shm
        tmpfs:
          size: 1073741824
    deploy:
      mode: replicated
      replicas: 1
      labels:
        swarmplan.uses: "db-etcd1,db-etcd2,db-etcd3"
      placement:
        constraints:
          - "node.labels.db-member == 2"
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
      endpoint_mode: dnsrr
    hostname: db-member2
  db-member3:
    # swarmplan: allow update-restarts-all-members because you follow "Upgrade one member at a time" in the recipe's OPERATIONS.md
    image: ghcr.io/zalando/spilo-18:4.1-p2
    entrypoint:
      - bash
      - "-c"
      - "set -eu\nrefuse() { echo \"This member cannot start: $$*\" >&2; exit 1; }\nunset PGHOST PGHOSTADDR PGPORT PGSERVICE  # an env file may have them for the clients\n\nfor name in POSTGRES_USER POSTGRES_PASSWORD POSTGRES_DB; do\n  file=$${name}_FILE\n  [ \"$${!file-}\" ] || continue\n  value=$$(cat \"$${!file}\") || refuse \"it cannot read $$file.\"\n  export \"$$name=$$value\"\ndone\n[ \"$${POSTGRES_PASSWORD-}\" ] || refuse \"set POSTGRES_PASSWORD or POSTGRES_PASSWORD_FILE, and deploy again.\"\nexport POSTGRES_USER=$${POSTGRES_USER:-postgres}\nexport POSTGRES_DB=$${POSTGRES_DB:-$$POSTGRES_USER}\n\nversions=$$(printf '%s\\n' /usr/lib/postgresql/*/bin/postgres | cut -d / -f 5 | sort -n)\nmajor=$${POSTGRES_MAJOR:-$${versions##*$$'\\n'}}\nprograms=/usr/lib/postgresql/$$major/bin\ndata=/var/lib/postgresql/pgdata\n[ -x \"$$programs/postgres\" ] || refuse \"POSTGRES_MAJOR is $$major, but the image has only $${versions//$$'\\n'/, }.\"\nif [ -s $$data/PG_VERSION ] && [ \"$$(cat $$data/PG_VERSION)\" != \"$$major\" ]; then\n  refuse \"its data needs POSTGRES_MAJOR=$$(cat $$data/PG_VERSION), not $$major.\"\nfi\ncase $$(patroni --version) in\n  'patroni '[123].*) refuse \"it needs Patroni 4 or later. Older releases can lose writes after a network cut.\" ;;\nesac\nif [ -e $$data/being-created ]; then\n  echo \"This member was stopped while it created the cluster. It begins again.\" >&2\n  # Patroni's lock for creating a cluster is an empty key, which never expires.\n  python3 - <<'END' || refuse \"etcd does not answer.\"\nimport base64, http.client, json, os, random\nkey = base64.b64encode(f\"/service/{os.environ['PATRONI_SCOPE']}/initialize\".encode()).decode()\nis_empty, delete = dict(key=key, target=\"VALUE\", value=\"\"), dict(request_delete_range=dict(key=key))\netcd = http.client.HTTPConnection(random.choice(os.environ[\"PATRONI_ETCD3_HOSTS\"].split(\",\")), timeout=10)\netcd.request(\"POST\", \"/v3/kv/txn\", json.dumps(dict(compare=[is_empty], success=[delete])))\nassert etcd.getresponse().status == 200\nEND\n  rm -rf $$data.failed\n  mv $$data $$data.failed\nfi\nln -sf \"$$programs\"/* /usr/local/bin/  # so that `docker exec` finds the same version\n\nmkdir -p /var/run/postgresql /etc/patroni\nchown postgres /var/run/postgresql /var/lib/postgresql\nprintf '%s' \"$$PATRONI_CONFIGURATION\" >/etc/patroni/patroni.yml\nprintf '%s' \"$$AFTER_CREATION\" >/etc/patroni/after-creation\nprintf '%s' \"$$AFTER_PROMOTION\" >/etc/patroni/after-promotion\n\n# The members log in to each other as the role patroni. A hash of the password saves them a secret of their own.\nMEMBER_PASSWORD=$$(printf 'patroni %s' \"$$POSTGRES_PASSWORD\" | sha256sum | cut -d ' ' -f 1)\nexport MEMBER_PASSWORD PATRONI_REPLICATION_PASSWORD=$$MEMBER_PASSWORD PATRONI_REWIND_PASSWORD=$$MEMBER_PASSWORD\nexport PATRONI_SUPERUSER_USERNAME=$$POSTGRES_USER PATRONI_POSTGRESQL_BIN_DIR=$$programs PATRONI_POSTGRESQL_DATA_DIR=$$data\nexport PATRONI_POSTGRESQL_CONNECT_ADDRESS=$$PATRONI_NAME:5432 PATRONI_RESTAPI_CONNECT_ADDRESS=$$PATRONI_NAME:8008\nexport HOME=/var/lib/postgresql PGDATA=$$data LC_ALL=C.UTF-8\nif locale -a | grep -qx en_US.utf8; then LC_ALL=en_US.utf8; fi\ncd /\nexec setpriv --reuid postgres --regid postgres --clear-groups patroni /etc/patroni/patroni.yml\n"
    environment:
      - "PATRONI_NAME=db-member3"
      - "RES_OPTIONS=timeout:1 attempts:1"
      - "PATRONI_SCOPE=db-cluster"
      - "PATRONI_ETCD3_HOSTS=db-etcd1:2379,db-etcd2:2379,db-etcd3:2379"
      - "PATRONICTL_CONFIG_FILE=/etc/patroni/patroni.yml"
      - "PATRONI_CONFIGURATION=bootstrap:\n  # Patroni reads this part once, when it creates the cluster. Later, change it with `patronictl edit-config`.\n  dcs:\n    # A commit waits for one standby, and only that standby may take over.\n    synchronous_mode: true\n    synchronous_mode_strict: true\n    # A silent primary is replaced after ttl seconds. Keep loop_wait + 2 * retry_timeout within ttl.\n    ttl: 20\n    loop_wait: 2\n    retry_timeout: 9\n    # Without etcd, the primary stays as long as it reaches both standbys.\n    failsafe_mode: true\n    postgresql:\n      # A former primary drops what nobody has confirmed. If that fails, it copies the new primary.\n      use_pg_rewind: true\n      remove_data_directory_on_rewind_failure: true\n      parameters:\n        # The log that is kept for a member that is away: at least the first size, and at most the second.\n        wal_keep_size: 1GB\n        max_slot_wal_keep_size: 8GB\n        # Commits wait this long for a silent standby, and then for the other one.\n        wal_sender_timeout: 10s\n        wal_receiver_timeout: 10s\n        # The sessions of a proxy that is lost end, and release their locks.\n        tcp_keepalives_idle: 10\n        tcp_keepalives_interval: 5\n        tcp_keepalives_count: 3\n  initdb: [{encoding: UTF8}, data-checksums]\n  post_bootstrap: bash /etc/patroni/after-creation\nwatchdog: {mode: \"off\"}\nrestapi:\n  listen: 0.0.0.0:8008\npostgresql:\n  listen: 0.0.0.0:5432\n  use_unix_socket: true\n  use_unix_socket_repl: true\n  basebackup: {checkpoint: fast}\n  pgpass: /var/run/postgresql/pgpass\n  parameters: {unix_socket_directories: /var/run/postgresql, password_encryption: scram-sha-256}\n  authentication:\n    replication: {username: patroni}\n    rewind: {username: patroni}\n  callbacks:\n    on_start: bash /etc/patroni/after-promotion\n    on_role_change: bash /etc/patroni/after-promotion\n  # The method md5 uses SCRAM, except for roles that were moved in with an older kind of password.\n  pg_hba:\n    - local all all trust\n    - local replication all trust\n    - host replication patroni all scram-sha-256\n    - host all all all md5\n"
      - "AFTER_CREATION=set -e -o pipefail\n: >\"$$PGDATA/being-created\"\nsync \"$$PGDATA\"\npsql -X -q -v ON_ERROR_STOP=1 -U \"$$POSTGRES_USER\" -d postgres -v name=\"$$POSTGRES_DB\" <<'END'\n\\set password `printenv POSTGRES_PASSWORD`\nALTER ROLE CURRENT_USER PASSWORD :'password';\nSELECT format('CREATE DATABASE %I', :'name') WHERE :'name' NOT IN (SELECT datname FROM pg_database) \\gexec\nEND\n\n# Scripts for the official image expect these.\nexport PGPASSWORD=$${PGPASSWORD:-$$POSTGRES_PASSWORD}\ndocker_process_sql() { psql -X -w -v ON_ERROR_STOP=1 -U \"$$POSTGRES_USER\" -d \"$$POSTGRES_DB\" \"$$@\"; }\npsql=(docker_process_sql)\n\nscripts=/docker-entrypoint-initdb.d\nif [ -e $$scripts ] && ! { [ -r $$scripts ] && [ -x $$scripts ]; }; then\n  echo \"The user postgres cannot read $$scripts.\" >&2\n  exit 1\nfi\nshopt -s nullglob\nfor file in \"$$scripts\"/*; do\n  echo \"Found the init script $$file.\"\n  # shellcheck disable=SC1090\n  case $$file in\n    *.sh) if [ -x \"$$file\" ]; then \"$$file\"; else (shopt -u nullglob; . \"$$file\"); fi ;;\n    *.sql) \"$${psql[@]}\" -f \"$$file\" ;;\n    *.sql.gz) gzip -dc \"$$file\" | \"$${psql[@]}\" ;;\n    *.sql.xz) xz -dc \"$$file\" | \"$${psql[@]}\" ;;\n    *.sql.zst) zstd -dc \"$$file\" | \"$${psql[@]}\" ;;\n    *) echo \"It is ignored, because of the end of its name.\" ;;\n  esac\ndone\npsql -X -q -U \"$$POSTGRES_USER\" -d postgres -c CHECKPOINT\nrm \"$$PGDATA/being-created\"\nsync \"$$PGDATA\"\n"
      - "AFTER_PROMOTION=[ \"$$2\" = primary ] || exit 0\nsql() { PGOPTIONS='-c synchronous_commit=local' psql -X -q -At -U \"$$POSTGRES_USER\" -d postgres; }\nuntil [ \"$$(echo 'SELECT pg_is_in_recovery()' | sql)\" = f ]; do sleep 1; done\necho \"ALTER ROLE patroni PASSWORD '$$MEMBER_PASSWORD'\" | sql\n"
      - "POSTGRES_USER=${POSTGRES_USER:-postgres}"
      - "POSTGRES_PASSWORD=${POSTGRES_PASSWORD:-}"
      - "POSTGRES_DB=${POSTGRES_DB:-}"
      - "POSTGRES_MAJOR=${POSTGRES_MAJOR:-}"
    stop_grace_period: "1m"
    networks:
      - db-cluster
    volumes:
      - type: volume
        source: db-member3
        target: /var/lib/postgresql
      - type: tmpfs
        target: /dev/shm
        tmpfs:
          size: 1073741824
    deploy:
      mode: replicated
      replicas: 1
      labels:
        swarmplan.uses: "db-etcd1,db-etcd2,db-etcd3"
      placement:
        constraints:
          - "node.labels.db-member == 3"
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
      endpoint_mode: dnsrr
    hostname: db-member3
  db-etcd1:
    # swarmplan: allow update-restarts-all-members because you follow "Upgrade one member at a time" in the recipe's OPERATIONS.md
    image: gcr.io/etcd-development/etcd:v3.5.33
    environment:
      - "ETCD_NAME=db-etcd1"
      - "ETCD_INITIAL_ADVERTISE_PEER_URLS=http://db-etcd1:2380"
      - "ETCD_ADVERTISE_CLIENT_URLS=http://db-etcd1:2379"
      - "ETCD_DATA_DIR=/var/lib/etcd"
      - "ETCD_INITIAL_CLUSTER=db-etcd1=http://db-etcd1:2380,db-etcd2=http://db-etcd2:2380,db-etcd3=http://db-etcd3:2380"
      - "ETCD_LISTEN_PEER_URLS=http://0.0.0.0:2380"
      - "ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379"
      - "ETCD_AUTO_COMPACTION_RETENTION=1h"
      - "ETCD_HEARTBEAT_INTERVAL=200"
      - "ETCD_ELECTION_TIMEOUT=2000"
      - "ETCD_PRE_VOTE=true"
    networks:
      - db-cluster
    volumes:
      - type: volume
        source: db-etcd1
        target: /var/lib/etcd
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.db-member == 1"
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
      endpoint_mode: dnsrr
    hostname: db-etcd1
  db-etcd2:
    # swarmplan: allow update-restarts-all-members because you follow "Upgrade one member at a time" in the recipe's OPERATIONS.md
    image: gcr.io/etcd-development/etcd:v3.5.33
    environment:
      - "ETCD_NAME=db-etcd2"
      - "ETCD_INITIAL_ADVERTISE_PEER_URLS=http://db-etcd2:2380"
      - "ETCD_ADVERTISE_CLIENT_URLS=http://db-etcd2:2379"
      - "ETCD_DATA_DIR=/var/lib/etcd"
      - "ETCD_INITIAL_CLUSTER=db-etcd1=http://db-etcd1:2380,db-etcd2=http://db-etcd2:2380,db-etcd3=http://db-etcd3:2380"
      - "ETCD_LISTEN_PEER_URLS=http://0.0.0.0:2380"
      - "ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379"
      - "ETCD_AUTO_COMPACTION_RETENTION=1h"
      - "ETCD_HEARTBEAT_INTERVAL=200"
      - "ETCD_ELECTION_TIMEOUT=2000"
      - "ETCD_PRE_VOTE=true"
    networks:
      - db-cluster
    volumes:
      - type: volume
        source: db-etcd2
        target: /var/lib/etcd
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.db-member == 2"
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
      endpoint_mode: dnsrr
    hostname: db-etcd2
  db-etcd3:
    # swarmplan: allow update-restarts-all-members because you follow "Upgrade one member at a time" in the recipe's OPERATIONS.md
    image: gcr.io/etcd-development/etcd:v3.5.33
    environment:
      - "ETCD_NAME=db-etcd3"
      - "ETCD_INITIAL_ADVERTISE_PEER_URLS=http://db-etcd3:2380"
      - "ETCD_ADVERTISE_CLIENT_URLS=http://db-etcd3:2379"
      - "ETCD_DATA_DIR=/var/lib/etcd"
      - "ETCD_INITIAL_CLUSTER=db-etcd1=http://db-etcd1:2380,db-etcd2=http://db-etcd2:2380,db-etcd3=http://db-etcd3:2380"
      - "ETCD_LISTEN_PEER_URLS=http://0.0.0.0:2380"
      - "ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379"
      - "ETCD_AUTO_COMPACTION_RETENTION=1h"
      - "ETCD_HEARTBEAT_INTERVAL=200"
      - "ETCD_ELECTION_TIMEOUT=2000"
      - "ETCD_PRE_VOTE=true"
    networks:
      - db-cluster
    volumes:
      - type: volume
        source: db-etcd3
        target: /var/lib/etcd
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.db-member == 3"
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
      endpoint_mode: dnsrr
    hostname: db-etcd3
networks:
  db-cluster:
    driver: overlay
    internal: true
  default:
    driver: overlay
  front:
    driver: overlay
volumes:
  db-etcd1: {}
  db-etcd2: {}
  db-etcd3: {}
  db-member1: {}
  db-member2: {}
  db-member3: {}
configs:
  proxy:
    file: "./proxy.cfg"
    name: shop_proxy-f1bc8ba6abbc
