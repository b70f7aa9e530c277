#!/bin/sh
# Creates Appwrite's tables, and exits with 0 if they are complete. Each API server creates missing tables at its start and
# takes no lock, so servers that start together destroy each other's. This job starts a single one before all others.
set -eu

# query SQL: prints the first column of each row.
query() {
  php -- "$1" <<'END'
<?php
try {
    $address = sprintf('pgsql:host=%s;port=%s;dbname=%s',
        getenv('_APP_DB_HOST'), getenv('_APP_DB_PORT'), getenv('_APP_DB_SCHEMA'));
    $database = new PDO($address, getenv('_APP_DB_USER'), getenv('_APP_DB_PASS'));
    echo implode("\n", $database->query($argv[1])->fetchAll(PDO::FETCH_COLUMN));
} catch (PDOException $error) {
    error_log($error->getMessage());
    exit(1);
}
END
}

# Appwrite skips each table that its metadata or its cache lists, so it neither notices nor repairs one that is gone.
fail_with_cause() {
  cat >&2 <<END
$1
If this database is new or restored and Redis is not, Appwrite's cache still lists the old tables, so it creates none.
Then send FLUSHDB to the primary of Redis, which also deletes the waiting jobs, and deploy again.
END
  exit 1
}

redis_takes_writes() {
  printf 'SET create-schema 1 EX 1\r\nQUIT\r\n' | timeout 2 nc "$_APP_REDIS_HOST" "$_APP_REDIS_PORT" | head -n 1 | grep -q '^+OK'
}

# Appwrite tries this only once. If it is refused then, no later start succeeds.
for extension in postgis vector pg_trgm; do query "create extension if not exists $extension"; done

deadline=$(($(date +%s) + 120))
until redis_takes_writes; do
  [ "$(date +%s)" -lt "$deadline" ] || { echo 'Redis has accepted no write for 120 s.' >&2 && exit 1; }
  sleep 1
done

# The server answers only when it has created its tables.
php app/http.php &
server=$!
until curl -fs -m 5 -o /dev/null http://localhost/v1/health/version; do
  kill -0 "$server" 2>/dev/null || fail_with_cause 'The server has ended before it answered.'
  sleep 1
done
kill "$server"
wait "$server" || true

missing=$(query "
  select name || suffix from unnest(array['', '_perms']) as suffix, (
    select '_console_' || unnest(array['projects', 'users', 'keys']) as name
    union select '_console_' || _uid from appwrite._console__metadata
    union select '_console_bucket_' || _id from appwrite._console_buckets
    union select 'logsV1_' || _uid from appwrite.\"logsV1__metadata\") as expected
  except select tablename::text from pg_tables where schemaname = 'appwrite'") ||
  fail_with_cause 'The tables could not be listed.'
[ -z "$missing" ] || fail_with_cause "These tables are missing:
$missing"
echo 'The schema is complete.'
