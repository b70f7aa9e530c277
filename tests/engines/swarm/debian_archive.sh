# The tests that need packages of another suite of Debian source this file. They get the packages where this machine's
# apt does.
# shellcheck shell=bash

# Prints the first archive that apt knows with a suite whose name is a plain word (no security, no updates).
archive() {
  # shellcheck disable=SC2016  # apt's own placeholders
  apt-get indextargets --format '$(REPO_URI) $(RELEASE)' 'Created-By: Packages' 2>/dev/null |
    awk '$2 ~ /^[a-z]+$/ && !found++ { print $1 }'
}

# Prints the Debian keyring that apt's sources name, in either of their formats.
keyring() {
  { grep -rhiE '^Signed-By:|signed-by=' /etc/apt/sources.list /etc/apt/sources.list.d 2>/dev/null || true; } |
    sed -nE 's/.*[Ss]igned-[Bb]y[:=] *([^] ]*debian[^] ]*).*/\1/p' | awk 'NR == 1'
}

# apt_source SUITE: prints a line for sources.list.
apt_source() {
  local keys
  keys=$(keyring)
  printf 'deb %s%s %s main\n' "${keys:+[signed-by=$keys] }" "$(archive)" "$1"
}

# debian_in FOLDER SUITE PACKAGE...: installs a small Debian into a new folder. It needs root. Its apt gets this machine's
# settings for a proxy, and for an archive that is a snapshot.
debian_in() {
  local IFS=, settings
  mapfile -t settings < <(apt-config dump | grep -iE '^Acquire::(https?::Proxy|Check-Valid-Until|Check-Date)')
  mmdebstrap --quiet --variant=apt "${settings[@]/#/--aptopt=}" --include="${*:3}" "$2" "$1" "$(apt_source "$2")" >&2
}
