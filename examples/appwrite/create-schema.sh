#!/bin/sh
# Creates Appwrite's tables, and exits with 0 if they are complete. Each API server creates missing tables at its start and
# takes no lock, so servers that start together destroy each other's. This job starts a single one before all others.
set -eu

until printf 'SET schema-job 1 EX 1\r\nQUIT\r\n' | timeout 2 nc "$_APP_REDIS_HOST" "$_APP_REDIS_PORT" | grep -c OK | grep -qx 2; do
  echo 'Waiting for Redis to accept writes.'
  sleep 2
done

# The server answers only when it has created its tables.
php app/http.php &
server=$!
until curl -fs -m 5 -o /dev/null http://localhost/v1/health/version; do
  kill -0 "$server"
  sleep 1
done
kill "$server"

# Appwrite skips each table that its metadata lists, so it neither notices nor repairs one that is gone.
php <<'END'
<?php
$database = new PDO(
    sprintf('pgsql:host=%s;port=%s;dbname=%s', getenv('_APP_DB_HOST'), getenv('_APP_DB_PORT'), getenv('_APP_DB_SCHEMA')),
    getenv('_APP_DB_USER'),
    getenv('_APP_DB_PASS'));
$missing = $database->query(<<<'SQL'
    select '_console_' || _uid from appwrite._console__metadata
    union select '_console_bucket_' || _id from appwrite._console_buckets
    union select 'logsV1_' || _uid from appwrite."logsV1__metadata"
    except select tablename::text from pg_tables where schemaname = 'appwrite'
    SQL)->fetchAll(PDO::FETCH_COLUMN);
echo $missing ? 'These tables are missing: ' . implode(', ', $missing) . ".\n" : "The schema is complete.\n";
exit($missing ? 1 : 0);
END
