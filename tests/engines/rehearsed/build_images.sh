# Scripts source this file to build images from the programs of this machine, and write them with a real `docker save`.
# shellcheck shell=bash
# shellcheck disable=SC2154  # engines.sh sets engines_home

# shellcheck source=tests/engines/swarm/engines.sh
. "$(dirname "${BASH_SOURCE[0]}")/../swarm/engines.sh"
# shellcheck source=tests/engines/swarm/stand_in_images.sh
. "$(dirname "${BASH_SOURCE[0]}")/../swarm/stand_in_images.sh"
# shellcheck source=tests/engines/swarm/debian_archive.sh
. "$(dirname "${BASH_SOURCE[0]}")/../swarm/debian_archive.sh"
postgres=$(find /usr/lib/postgresql -maxdepth 2 -name bin 2>/dev/null | sort -V | tail -n 1)
export PATH=${postgres:-/nowhere}:/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C
unset DOCKER_HOST DOCKER_CONTEXT DOCKER_TLS_VERIFY
saved=()

# start_builder: starts the engine that builds the images. Call it after engines_enter. It changes the working
# directory.
start_builder() {
  cd "$engines_home" || exit
  export DOCKER_CONFIG=$PWD/config
  engine_start builder 192.0.2.11
  disown
  DOCKER_HOST=$(engine_socket builder)
  export DOCKER_HOST
  engines_wait
}

# begin NAME PROGRAM...: creates the folder images/NAME, with busybox, the programs and their libraries.
begin() {
  local applet
  mkdir -p "images/$1"/{bin,etc,data,www/cgi-bin}
  mkdir -m 1777 "images/$1/tmp"
  cp "$(command -v busybox)" "images/$1/bin/"
  for applet in $(busybox --list); do [[ -e images/$1/bin/$applet ]] || ln -s busybox "images/$1/bin/$applet"; done
  printf '%s\n' 'root:x:0:0::/:/bin/sh' 'postgres:x:70:70::/tmp:/bin/sh' >"images/$1/etc/passwd"
  printf '%s\n' 'root:x:0:' 'postgres:x:70:' >"images/$1/etc/group"
  with_libraries "images/$1" "${@:2}"
}

# with_debian SUITE PACKAGES "$0" "$@": installs a small Debian, and starts the script again, where this returns. Call
# it before engines_enter, because those namespaces reach no name server. PACKAGES is a comma-separated list.
with_debian() {
  [[ ! -v DEBIAN_ROOT ]] || return 0
  stand_ins_or_skip mmdebstrap
  DEBIAN_ROOT=$(mktemp -d)
  export DEBIAN_ROOT
  trap 'rm -rf --one-file-system "$DEBIAN_ROOT"' EXIT
  debian_in "$DEBIAN_ROOT" "$1" "$2"
  chmod 755 "$DEBIAN_ROOT"
  "${@:3}"
  exit
}

# begin_with_debian NAME: makes that Debian the folder images/NAME.
begin_with_debian() {
  mkdir -p images
  ln -s "$DEBIAN_ROOT" "images/$1"
}

# finish NAME TAG INSTRUCTION...: makes the folder an image, with these lines of a Dockerfile.
finish() {
  local instructions=("${@:3}")
  tar -C "images/$1" -c . | docker import "${instructions[@]/#/--change=}" - "$2" >/dev/null
  saved+=("$2")
}

# save FILE: writes all finished images to FILE.
save() { docker save -o "$1" "${saved[@]}"; }
