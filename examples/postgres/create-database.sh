#!/bin/sh
# Patroni runs this script once, on the member that creates the cluster. $1 is the connection string of the superuser.
set -e
/scripts/post_init.sh zalandos "$1" # what Spilo runs here by default

psql -X -v ON_ERROR_STOP=1 -d "$1" <<'END'
SET log_statement = none; -- keeps the password out of the log
\set password `cut -d: -f5 /run/secrets/web-pgpass`
CREATE ROLE shop LOGIN PASSWORD :'password';
CREATE DATABASE shop OWNER shop;

-- The rest is for PostgREST: everybody may read one table.
CREATE ROLE visitor ROLE shop;
\connect shop
SET ROLE shop;
CREATE SCHEMA api;
CREATE TABLE api.products (name text PRIMARY KEY);
INSERT INTO api.products VALUES ('tea');
GRANT USAGE ON SCHEMA api TO visitor;
GRANT SELECT ON api.products TO visitor;
END
