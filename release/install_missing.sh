# ./dev sources this file to install Debian packages. It never removes or replaces one that the user has.
# shellcheck shell=bash

# Other distributions offer apt and dpkg too, but do not manage their own packages with them.
has_apt() { command -v apt-get >/dev/null && is_installed dpkg; }

is_installed() { [[ $(dpkg-query -W -f '${Status}' "$1" 2>/dev/null) == *'ok installed'* ]]; }

# obstacle_to PACKAGE…: prints why apt cannot add these packages to those that are installed, or nothing if it can.
obstacle_to() {
  local plan removed
  if plan=$(LC_ALL=C apt-get install --simulate --no-install-recommends -o APT::Cmd::Pattern-Only=true "$@" 2>&1); then
    removed=$(awk '$1 == "Remv" { printf " %s", $2 }' <<<"$plan")
    [[ -z $removed ]] || echo "apt would remove$removed"
  elif [[ $plan == *'no installation candidate'* || $plan == *'Unable to locate package'* ]]; then
    echo 'the package lists of the last apt-get update do not have it'
  else
    echo "apt reports: $(grep -m 1 '^E:' <<<"$plan")"
  fi
}

# installable PACKAGE…: prints those that apt can add, and names each of the others on standard error.
installable() {
  local package obstacle chosen=()
  if [[ $# -gt 1 && -z $(obstacle_to "$@") ]]; then
    echo "$*"
    return
  fi
  for package; do
    obstacle=$(obstacle_to "$package")
    if [[ $obstacle ]]; then echo "The package $package is left out, because $obstacle." >&2; else chosen+=("$package"); fi
  done
  echo "${chosen[*]}"
}

# as_root COMMAND…
as_root() { if [[ $(id -u) == 0 ]]; then "$@"; else sudo "$@"; fi; }

can_be_root() { [[ $(id -u) == 0 ]] || command -v sudo >/dev/null; }

# Old package lists can lack a package, but so can the distribution. Only the first call in a checkout therefore asks for a
# password and for the network. The others fail.
update_lists_once() {
  if [[ -e build/apt_updated ]] || ! can_be_root; then return 1; fi
  mkdir -p build && touch build/apt_updated
  echo "Updating the package lists, because apt cannot install these packages: $*" >&2
  as_root apt-get update -qq >&2
}

# install_missing PACKAGE…: installs what it can. A build or a test that needs one of the others says so.
install_missing() {
  local package missing=() possible
  has_apt || return 0
  for package; do is_installed "$package" || missing+=("$package"); done
  ((${#missing[@]} > 0)) || return 0

  possible=${missing[*]}
  [[ -z $(apt-cache madison dpkg) ]] || possible=$(installable "${missing[@]}" 2>/dev/null)
  if [[ -z $possible ]] && update_lists_once "${missing[@]}"; then possible=$(installable "${missing[@]}" 2>/dev/null); fi
  if [[ -z $possible ]]; then
    installable "${missing[@]}" >/dev/null
    return 0
  fi
  if ! can_be_root; then
    echo 'Packages are missing, and there is no sudo. Run this as root, and then try again:' >&2
    echo "  apt-get update && apt-get install --no-remove --no-install-recommends $possible" >&2
    exit 3
  fi
  echo "Installing these packages: $possible" >&2
  as_root apt-get update -qq >&2
  read -ra missing <<<"$(installable "${missing[@]}")"
  as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-remove --no-install-recommends "${missing[@]}" >&2
}
