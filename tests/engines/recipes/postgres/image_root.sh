# Scripts source this file after build_images.sh. It installs the files that Spilo's stand-in shares with the client of
# the tests.
# shellcheck shell=bash
# shellcheck disable=SC2154,SC2034  # build_images.sh sets postgres; the scripts use the settings

python=$(realpath /usr/bin/python3) packages=/usr/lib/python3/dist-packages
postgres_settings=('ENV LC_ALL=en_US.utf-8' "ENV PATH=/usr/local/bin:/usr/bin:/bin:$postgres" 'WORKDIR /home/postgres')

# add ROOT PATH...: copies files and folders to the same paths, with the libraries that they need.
add() {
  (cd / && cp -a --parents -t "$OLDPWD/$1" "${@:2}")
  find "${@:2}" -type f \( -name '*.so' -o -perm -u+x \) -print0 | { xargs -0 ldd 2>/dev/null || true; } |
    grep -o '[[:space:]]/[^ ]*' | sort -u | xargs -r cp -L --parents -t "$1"
}

# with_postgres ROOT: installs this machine's PostgreSQL, and Python with psycopg2. Spilo is an Ubuntu that runs as
# root, with the locales en_US and C. It has no createdb, createuser, dropdb or dropuser.
with_postgres() {
  local version
  mkdir -p "$1"/{bin,etc,run,root,home/postgres,usr/local/bin,usr/lib/locale,var/lib/postgresql}
  mkdir -m 1777 "$1/tmp"
  ln -s ../run "$1/var/run"
  printf '%s\n' 'root:x:0:0::/root:/bin/bash' 'postgres:x:101:103::/home/postgres:/bin/bash' >"$1/etc/passwd"
  printf '%s\n' 'root:x:0:postgres' 'postgres:x:103:' >"$1/etc/group"
  with_libraries "$1" bash sh cat chown cut env grep gzip ln locale mkdir mv printenv rm setpriv sha256sum sleep sort sync
  localedef --prefix "$1" -i en_US -f UTF-8 en_US.UTF-8

  version=$(basename "$(dirname "$postgres")")
  add "$1" "$postgres"/{postgres,initdb,psql,pg_{ctl,controldata,basebackup,rewind,waldump,isready,dump,dumpall,restore}} \
    "/usr/lib/postgresql/$version/lib"/{plpgsql,dict_snowball,libpqwalreceiver,pg_trgm,pg_stat_statements}.so \
    "/usr/share/postgresql/$version" /usr/share/zoneinfo /usr/lib/locale/C.utf8

  add "$1" /usr/bin/python3 "$python" "/usr/lib/${python##*/}" "$packages/psycopg2"
  rm -rf "$1/usr/lib/${python##*/}"/{test,config-*}
}
