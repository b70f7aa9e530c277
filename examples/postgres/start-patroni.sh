#!/bin/sh
# Spilo takes its passwords only from variables, so this script fills them from the secrets.
set -e
PGPASSWORD_SUPERUSER=$(cat /run/secrets/superuser-password)
PGPASSWORD_STANDBY=$(cat /run/secrets/replication-password)
export PGPASSWORD_SUPERUSER PGPASSWORD_STANDBY
exec /bin/sh /launch.sh init
