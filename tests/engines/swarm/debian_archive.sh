# Sourced by the tests that need packages of another suite of Debian. They get them where this machine's apt does.
# shellcheck shell=bash

# The first archive that apt knows with a suite whose name is a plain word (no security, no updates).
archive() {
  # shellcheck disable=SC2016  # apt's own placeholders
  apt-get indextargets --format '$(REPO_URI) $(RELEASE)' 'Created-By: Packages' 2>/dev/null |
    awk '$2 ~ /^[a-z]+$/ && !found++ { print $1 }'
}

# The keyring that is named for it, in either format of apt's sources.
keyring() {
  { grep -rhiE '^Signed-By:|signed-by=' /etc/apt/sources.list /etc/apt/sources.list.d 2>/dev/null || true; } |
    sed -nE 's/.*[Ss]igned-[Bb]y[:=] *([^] ]*debian[^] ]*).*/\1/p' | awk 'NR == 1'
}

# apt_source SUITE: a line for sources.list.
apt_source() {
  local keys
  keys=$(keyring)
  printf 'deb %s%s %s main\n' "${keys:+[signed-by=$keys] }" "$(archive)" "$1"
}

# debian_in FOLDER SUITE PACKAGE...: installs a small Debian into a new folder. Needs root.
debian_in() {
  local IFS=,
  mmdebstrap --quiet --variant=apt --include="${*:3}" "$2" "$1" "$(apt_source "$2")" >&2
}
