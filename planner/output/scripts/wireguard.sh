## This template becomes wireguard.sh, which connects the nodes by tunnels. wireguard_script.cpp adds the data.
# shellcheck shell=bash
# shellcheck disable=SC2154  # the data sets port and mtu
## [head]
#
# Runs on the operator's machine, not on a node. Needs bash 4.4 or later here, and wireguard-tools on every node.
# Printed by swarmplan: to change it, change the spec and print it again.
#
# Every remote command goes through `on HOST COMMAND ARGUMENT...`: ssh, or the program named in SWARMPLAN_ON. HOST is the
# node's public address or, without one, its host name. The user must be root there, or allowed to use sudo without a password.
#
# Commands for the nodes are in single quotes on purpose:
# shellcheck disable=SC2016
set -euo pipefail
export LC_ALL=C
## [usage] follows the plan.

usage() {
  cat <<'END'
usage: wireguard.sh [--dry-run | --print NODE] [--accept-new-keys]

Joins the nodes of the plan by WireGuard tunnels: makes a private key on each node, collects the public keys, and gives
each node the interface `swarmplan` with the addresses of the spec. Run it again after every change of the plan.

  --dry-run           say which nodes would change; change nothing
  --print NODE        print the configuration of one node; needs wireguard.keys
  --accept-new-keys   accept changed public keys, for example after a node was reinstalled

The public keys are kept in wireguard.keys, next to this script. Private keys never leave their node.
Exit code: 0 done, 1 refused, failed or unreachable, 2 invalid arguments.
END
}
## [main] follows remote.sh.

nodes=()
# shellcheck disable=SC2034  # find_ways reads `outside`: the plan has no address outside the tunnels but the public one
declare -A region_of=() address_of=() outside=() members=() relay=() key=() changed=()

# node NAME REGION ADDRESS PUBLIC: the first node of a region with a public address passes on packets for other regions.
node() {
  nodes+=("$1")
  region_of[$1]=$2 address_of[$1]=$3 public_of[$1]=$4
  members[$2]+=" $1"
  [[ -z $4 || ${relay[$2]-} ]] || relay[$2]=$1
}

# way REGION NEIGHBOUR REGION...: REGION reaches these through NEIGHBOUR.
declare -A neighbours=() behind=()
way() {
  local to
  neighbours[$1]+=" $2"
  for to in "${@:3}"; do [[ $to == "$2" ]] || behind[$1 $2]+=" $to"; done
}

host_of() { printf '%s' "${way_of[$1]}"; }
# shellcheck disable=SC2016  # for the shell over there
as_root() { on "$(host_of "$1")" sh -c '[ "$(id -u)" = 0 ] || set -- sudo -n -- "$@"; exec "$@"' sh "${@:2}"; }
prefix() { if [[ $1 == *:* ]]; then printf '%s/128' "$1"; else printf '%s/32' "$1"; fi; }
endpoint() { if [[ $1 == *:* ]]; then printf '[%s]:%s' "$1" "$port"; else printf '%s:%s' "$1" "$port"; fi; }

# peer NODE PEER: two nodes without a public address cannot find each other.
peer() {
  local allowed region member
  [[ $1 != "$2" && ( ${public_of[$1]} || ${public_of[$2]} ) ]] || return 0
  allowed=$(prefix "${address_of[$2]}")
  if [[ ${relay[${region_of[$2]}]-} == "$2" ]]; then
    for region in ${behind[${region_of[$1]} ${region_of[$2]}]-}; do
      for member in ${members[$region]-}; do allowed+=", $(prefix "${address_of[$member]}")"; done
    done
  fi
  printf '\n[Peer] # %s\nPublicKey = %s\nAllowedIPs = %s\n' "$2" "${key[$2]}" "$allowed"
  [[ -z ${public_of[$2]} ]] || printf 'Endpoint = %s\n' "$(endpoint "${public_of[$2]}")"
  [[ ${public_of[$1]} ]] || printf 'PersistentKeepalive = 25\n'
}

# configuration NODE: for wg-quick. It names the node's own key, so that a new key is a change. Docker drops
# packets that a node passes on, unless a rule before its own takes them.
configuration() {
  local region member tables=iptables family=ipv4.ip_forward
  printf '# %s %s\n' "$1" "${key[$1]}"
  printf '[Interface]\nAddress = %s\nListenPort = %s\nMTU = %s\n' "$(prefix "${address_of[$1]}")" "$port" "$mtu"
  printf 'PostUp = wg set %%i private-key %s\n' "$private_key"
  if [[ ${relay[${region_of[$1]}]-} == "$1" && $relays ]]; then
    [[ ${address_of[$1]} != *:* ]] || tables=ip6tables family=ipv6.conf.all.forwarding
    printf 'PostUp = sysctl -q -w net.%s=1; %s -I FORWARD -i %%i -o %%i -j ACCEPT\n' "$family" "$tables"
    printf 'PostDown = %s -D FORWARD -i %%i -o %%i -j ACCEPT\n' "$tables"
  fi
  for region in "${region_of[$1]}" ${neighbours[${region_of[$1]}]-}; do
    for member in ${members[$region]-}; do peer "$1" "$member"; done
  done
}

private_key=/etc/wireguard/swarmplan.key
make_key='umask 077; command -v wg wg-quick >/dev/null || { echo "wireguard-tools is not installed" >&2; exit 1; }
[ -s "$0" ] || wg genkey >"$0"; wg pubkey <"$0"'
read_key='[ -s "$0" ] && command -v wg >/dev/null && wg pubkey <"$0"'

# If the new configuration does not start, the old one comes back.
install='umask 077; cd /etc/wireguard; cat >swarmplan.new
if cmp -s swarmplan.new swarmplan.conf && wg show swarmplan >/dev/null 2>&1; then rm swarmplan.new; echo unchanged; exit; fi
start() {
  if [ -d /run/systemd/system ]; then systemctl enable -q wg-quick@swarmplan; systemctl restart wg-quick@swarmplan
  else wg-quick down swarmplan; wg-quick up swarmplan; fi
}
[ ! -e swarmplan.conf ] || cp swarmplan.conf swarmplan.old
mv swarmplan.new swarmplan.conf
if start >swarmplan.log 2>&1; then rm -f swarmplan.old swarmplan.log; echo changed; exit; fi
tail -n 3 swarmplan.log >&2
[ ! -e swarmplan.old ] || { mv swarmplan.old swarmplan.conf; start >/dev/null 2>&1; }
exit 1'

silent=()
# collect COMMAND: asks eight nodes at a time for their public keys.
collect() {
  local name answer running=0 folder
  folder=$(mktemp -d)
  for name in "${nodes[@]}"; do
    if ((++running > 8)); then wait -n || true; fi
    { as_root "$name" sh -c "$1" "$private_key" >"$folder/$name" 2>"$folder/$name.error" </dev/null || true; } &
  done
  wait
  for name in "${nodes[@]}"; do
    answer=$(<"$folder/$name")
    if [[ ! $answer =~ ^[A-Za-z0-9+/]{43}=$ ]]; then
      silent+=("$name, $(host_of "$name"): $(tail -n 1 "$folder/$name.error" | tr -cd '[:print:]')")
    elif [[ ${key[$name]-} && ${key[$name]} != "$answer" ]]; then
      changed[$name]=$answer
    else
      key[$name]=$answer
    fi
  done
  rm -r "$folder"
}

keys_file=$(dirname -- "${BASH_SOURCE[0]}")/wireguard.keys
read_keys() {
  local name value
  [[ -e $keys_file ]] || return 0
  while read -r name value; do
    [[ ! $value =~ ^[A-Za-z0-9+/]{43}=$ ]] || key[$name]=$value
  done <"$keys_file"
}
write_keys() {
  local name
  for name in "${nodes[@]}"; do [[ -z ${key[$name]-} ]] || printf '%s %s\n' "$name" "${key[$name]}"; done >"$keys_file.new"
  mv -- "$keys_file.new" "$keys_file"
}

# Without its key a node is nobody's peer, so all must answer first.
check_keys() {
  local line
  if ((${#changed[@]})) && [[ -z $accept ]]; then
    complain "${#changed[@]} nodes have another key than in $keys_file; were they reinstalled or replaced?"
    for line in "${!changed[@]}"; do complain "  $line"; done
    die 'nothing was changed; to accept the new keys, add --accept-new-keys'
  fi
  for line in "${!changed[@]}"; do key[$line]=${changed[$line]}; done
  ((${#silent[@]} == 0)) || complain "${#silent[@]} of ${#nodes[@]} nodes gave no key:"
  for line in "${silent[@]}"; do complain "  $line"; done
  ((${#silent[@]} == 0)) || die 'no tunnel was changed: every node must answer first'
}

install_all() {
  local name answer failed=()
  for name in "${nodes[@]}"; do
    if answer=$(configuration "$name" | as_root "$name" sh -c "$install"); then
      say "$name: $answer"
    else
      failed+=("$name")
    fi
  done
  ((${#failed[@]} == 0)) || die "${#failed[@]} nodes kept their old configuration: ${failed[*]}"
}

main() {
  local dry_run='' print='' accept=''
  way_options "$@"
  set -- "${own_arguments[@]}"
  while (($#)); do
    case $1 in
      --dry-run) dry_run=1 ;;
      --accept-new-keys) accept=1 ;;
      --print) print=${2-} && shift ;;
      *) usage >&2 && exit 2 ;;
    esac
    shift || { usage >&2 && exit 2; }
  done
  plan
  find_ways outside keep "${nodes[@]}"
  refuse_wrong
  read_keys
  if [[ $print ]]; then
    [[ ${region_of[$print]-} ]] || { complain "the plan has no node $print" && exit 2; }
    for name in "${nodes[@]}"; do : "${key[$name]:=(its public key)}"; done
    configuration "$print"
  elif [[ $dry_run ]]; then
    collect "$read_key"
    say "${#nodes[@]} nodes, ${#silent[@]} without a key, ${#changed[@]} with another key than in $keys_file; nothing was changed"
  else
    collect "$make_key"
    check_keys
    write_keys
    install_all
  fi
}

main "$@"
