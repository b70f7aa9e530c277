#!/bin/bash
# This script is the entrypoint of the stand-in for the official image. It fills an empty data folder from the variables
# that the tests set and from the .sql files among the init scripts, and then becomes the server.
set -euo pipefail
shopt -s nullglob
[[ $1 != -* ]] || set -- mariadbd "$@"
[[ $1 == mariadbd ]] || exec "$@"
((EUID != 0)) || exec gosu mysql "$0" "$@"

folder=/var/lib/mysql
for option; do [[ $option != --datadir=* ]] || folder=${option#*=}; done
[[ ! -d $folder/mysql ]] || exec "$@"

# setting NAME: prints MARIADB_NAME or MYSQL_NAME, or the file that one of them names, with the escapes of SQL.
setting() {
  local name file
  for name in "MARIADB_$1" "MYSQL_$1"; do
    file=${name}_FILE
    if [[ ${!file-} ]]; then cat "${!file}"; else printf %s "${!name-}"; fi
  done | sed "s/['\\\\]/\\\\&/g"
}

[[ $(setting ROOT_PASSWORD) ]] || { echo 'MARIADB_ROOT_PASSWORD is not set.' >&2 && exit 1; }
mariadb-install-db --datadir="$folder" --auth-root-authentication-method=normal --skip-test-db --skip-name-resolve >/dev/null
"$@" --skip-networking --wsrep-on=OFF &
mariadb-admin --user=root --wait=30 ping
cat - /docker-entrypoint-initdb.d/*.sql <<END | mariadb --user=root --binary-mode
DROP USER IF EXISTS root@'127.0.0.1', root@'::1';
GRANT ALL ON *.* TO root@'%' IDENTIFIED BY '$(setting ROOT_PASSWORD)' WITH GRANT OPTION;
ALTER USER root@localhost IDENTIFIED BY '$(setting ROOT_PASSWORD)';
CREATE DATABASE $(setting DATABASE);
USE $(setting DATABASE);
GRANT ALL ON * TO '$(setting USER)' IDENTIFIED BY '$(setting PASSWORD)';
END
kill "$!"
wait
exec "$@"
