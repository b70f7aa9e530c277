#!/usr/bin/env bash
# The firewall of network.
#
# Runs on the operator's machine. Needs bash 4.4 or later; `firewall.sh --help` explains the options.
# Printed by swarmplan: to change it, change the spec and print it again.
#
# Every remote command goes through `on HOST COMMAND ARGUMENT...`, which is `ssh -- HOST`, or the program named in
# SWARMPLAN_ON. The user over there must be root, or allowed to use sudo without a password.
#
# Names are in single quotes, whatever they hold:
# shellcheck disable=SC1003,SC2016
set -euo pipefail
export LC_ALL=C

usage() {
  cat <<'END'
usage: firewall.sh [--dry-run] [--wait SECONDS] [NAME...]
       firewall.sh --print NAME

Loads the firewall of the plan on every machine, or on those named: what the plan does not need is refused.

  --dry-run        check the rules on every machine, change nothing
  --wait SECONDS   how long a machine waits for a new connection before it takes its old rules back (60)
  --print NAME     print the rules of a machine, or of all machines of a kind, such as worker

Nobody is locked out: after the rules are loaded, a new connection must get through and confirm them. Without it the
machine takes its old rules back by itself. Confirmed rules are kept in /etc/swarmplan/firewall.nft and loaded at every
start.

The rules are one nftables table, inet swarmplan. Docker's own rules stay as they are. To accept more on a machine, write
rules such as `tcp dport 9100 accept` to /etc/swarmplan/firewall.d/NAME.nft over there and run this again. To remove the
firewall: rm /etc/swarmplan/firewall.nft; nft delete table inet swarmplan.

ssh is accepted on the port through which this script comes, without ssh on port 22.

Exit code: 0 done, 1 a machine has not got its rules, 2 arguments.
END
}

self=firewall.sh
say() { printf '%s\n' "$*"; }
complain() { printf '%s: %s\n' "$self" "$*" >&2; }
die() {
  complain "$@"
  exit 1
}

if ((BASH_VERSINFO[0] * 100 + BASH_VERSINFO[1] < 404)); then
  complain "this is bash $BASH_VERSION, 4.4 or later is needed"
  exit 2
fi

on() {
  local host=$1 word line='' quote="'\\''"
  shift
  if [[ ${SWARMPLAN_ON-} ]]; then
    "$SWARMPLAN_ON" "$host" "$@"
    return
  fi
  for word; do line+=" '${word//\'/"$quote"}'"; done
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=10 -- "$host" "${line# }"
}

# A connection that was open before the rules changed proves nothing: no connection is shared.
ssh() { command ssh -o ControlPath=none "$@"; }

# Filled by `machines_of_plan`.
names=()
declare -A kind_of=() address_of=()

# machines_are KIND NAME=ADDRESS...
machines_are() {
  local machine
  for machine in "${@:2}"; do
    names+=("${machine%=*}")
    kind_of[${machine%=*}]=$1
    address_of[${machine%=*}]=${machine##*=}
  done
}

machines_of_plan() {
  machines_are manager fra-1=198.51.100.1 nyc-1=198.51.100.6 sfo-1=198.51.100.11 sgp-1=198.51.100.20 syd-1=198.51.100.25
  machines_are loadbalancer fra-2=198.51.100.2 fra-4=198.51.100.4 nyc-2=198.51.100.7 nyc-4=198.51.100.9 sfo-2=198.51.100.12 \
    sfo-4=198.51.100.14 tor-1=198.51.100.16 tor-3=198.51.100.18 sgp-2=198.51.100.21 sgp-4=198.51.100.23 syd-2=198.51.100.26 \
    syd-4=198.51.100.28
  machines_are worker fra-3=198.51.100.3 fra-5=198.51.100.5 nyc-3=198.51.100.8 nyc-5=198.51.100.10 sfo-3=198.51.100.13 \
    sfo-5=198.51.100.15 tor-2=198.51.100.17 tor-4=198.51.100.19 sgp-3=198.51.100.22 sgp-5=198.51.100.24 syd-3=198.51.100.27 \
    syd-5=198.51.100.29
  machines_are edge-loadbalancer lon-1=198.51.100.30 ams-1=198.51.100.32 gru-1=198.51.100.34 blr-1=198.51.100.36 \
    nrt-1=198.51.100.38
  machines_are edge-service lon-2=198.51.100.31 ams-2=198.51.100.33 gru-2=198.51.100.35 blr-2=198.51.100.37 nrt-2=198.51.100.39
}

# rules_of KIND: who may connect to such a machine.
rules_of() {
  case $1 in
    manager)
      cat <<'END'
    tcp dport $ssh_port accept comment "ssh"
    # https://docs.docker.com/engine/swarm/swarm-tutorial/#open-protocols-and-ports-between-the-hosts
    ip saddr @swarm4 tcp dport { 2377 } accept comment "joins, orders to nodes, and the Raft log"
    # https://docs.docker.com/engine/swarm/swarm-tutorial/#open-protocols-and-ports-between-the-hosts
    ip saddr @swarm4 tcp dport { 7946 } accept comment "gossip about networks"
    # https://docs.docker.com/engine/swarm/swarm-tutorial/#open-protocols-and-ports-between-the-hosts
    ip saddr @swarm4 udp dport { 7946 } accept comment "gossip about networks"
    # https://docs.docker.com/engine/swarm/swarm-tutorial/#open-protocols-and-ports-between-the-hosts
    ip saddr @swarm4 udp dport { 4789 } accept comment "overlay networks"
    # https://docs.docker.com/engine/network/drivers/overlay/#encrypt-traffic-on-an-overlay-network
    ip saddr @swarm4 meta l4proto 50 accept comment "encrypted overlay networks"
    # https://www.wireguard.com/protocol/
    ip saddr @tunnel_ends4 udp dport { 51820 } accept comment "WireGuard"
    ip saddr @loadbalancers4 tcp dport { 80, 8080 } accept comment "published ports: forwarded requests and health checks"
    iifname { "docker0", "docker_gwbridge" } tcp dport != { $ssh_port, 2375-2377, 7946 } accept comment "containers, to their own machine"
    iifname { "docker0", "docker_gwbridge" } udp dport != { 7946, 4789 } accept comment "containers, to their own machine"
END
      ;;
    loadbalancer)
      cat <<'END'
    tcp dport $ssh_port accept comment "ssh"
    # https://docs.docker.com/engine/swarm/swarm-tutorial/#open-protocols-and-ports-between-the-hosts
    ip saddr @swarm4 tcp dport { 2377 } accept comment "joins, orders to nodes, and the Raft log"
    # https://docs.docker.com/engine/swarm/swarm-tutorial/#open-protocols-and-ports-between-the-hosts
    ip saddr @swarm4 tcp dport { 7946 } accept comment "gossip about networks"
    # https://docs.docker.com/engine/swarm/swarm-tutorial/#open-protocols-and-ports-between-the-hosts
    ip saddr @swarm4 udp dport { 7946 } accept comment "gossip about networks"
    # https://docs.docker.com/engine/swarm/swarm-tutorial/#open-protocols-and-ports-between-the-hosts
    ip saddr @swarm4 udp dport { 4789 } accept comment "overlay networks"
    # https://docs.docker.com/engine/network/drivers/overlay/#encrypt-traffic-on-an-overlay-network
    ip saddr @swarm4 meta l4proto 50 accept comment "encrypted overlay networks"
    # https://www.wireguard.com/protocol/
    ip saddr @tunnel_ends4 udp dport { 51820 } accept comment "WireGuard"
    tcp dport { 80, 8080 } accept comment "published ports, for clients"
    iifname { "docker0", "docker_gwbridge" } tcp dport != { $ssh_port, 2375-2377, 7946 } accept comment "containers, to their own machine"
    iifname { "docker0", "docker_gwbridge" } udp dport != { 7946, 4789 } accept comment "containers, to their own machine"
END
      ;;
    worker)
      cat <<'END'
    tcp dport $ssh_port accept comment "ssh"
    # https://docs.docker.com/engine/swarm/swarm-tutorial/#open-protocols-and-ports-between-the-hosts
    ip saddr @swarm4 tcp dport { 2377 } accept comment "joins, orders to nodes, and the Raft log"
    # https://docs.docker.com/engine/swarm/swarm-tutorial/#open-protocols-and-ports-between-the-hosts
    ip saddr @swarm4 tcp dport { 7946 } accept comment "gossip about networks"
    # https://docs.docker.com/engine/swarm/swarm-tutorial/#open-protocols-and-ports-between-the-hosts
    ip saddr @swarm4 udp dport { 7946 } accept comment "gossip about networks"
    # https://docs.docker.com/engine/swarm/swarm-tutorial/#open-protocols-and-ports-between-the-hosts
    ip saddr @swarm4 udp dport { 4789 } accept comment "overlay networks"
    # https://docs.docker.com/engine/network/drivers/overlay/#encrypt-traffic-on-an-overlay-network
    ip saddr @swarm4 meta l4proto 50 accept comment "encrypted overlay networks"
    # https://www.wireguard.com/protocol/
    ip saddr @tunnel_ends4 udp dport { 51820 } accept comment "WireGuard"
    ip saddr @loadbalancers4 tcp dport { 80, 8080 } accept comment "published ports: forwarded requests and health checks"
    iifname { "docker0", "docker_gwbridge" } tcp dport != { $ssh_port, 2375-2377, 7946 } accept comment "containers, to their own machine"
    iifname { "docker0", "docker_gwbridge" } udp dport != { 7946, 4789 } accept comment "containers, to their own machine"
END
      ;;
    edge-loadbalancer)
      cat <<'END'
    tcp dport $ssh_port accept comment "ssh"
    # https://www.wireguard.com/protocol/
    ip saddr @tunnel_ends4 udp dport { 51820 } accept comment "WireGuard"
    tcp dport { 80, 8080 } accept comment "published ports, for clients"
    iifname { "docker0", "docker_gwbridge" } tcp dport != { $ssh_port, 2375-2377, 7946 } accept comment "containers, to their own machine"
    iifname { "docker0", "docker_gwbridge" } udp dport != { 7946, 4789 } accept comment "containers, to their own machine"
END
      ;;
    edge-service)
      cat <<'END'
    tcp dport $ssh_port accept comment "ssh"
    # https://www.wireguard.com/protocol/
    ip saddr @tunnel_ends4 udp dport { 51820 } accept comment "WireGuard"
    ip saddr @loadbalancers4 tcp dport { 80, 8080 } accept comment "published ports: forwarded requests and health checks"
    iifname { "docker0", "docker_gwbridge" } tcp dport != { $ssh_port, 2375-2377, 7946 } accept comment "containers, to their own machine"
    iifname { "docker0", "docker_gwbridge" } udp dport != { 7946, 4789 } accept comment "containers, to their own machine"
END
      ;;
    *) return 1 ;;
  esac
}

# print_rules KIND: all rules of such a machine, for nft -f.
print_rules() {
  cat <<'END'
table inet swarmplan
delete table inet swarmplan
table inet swarmplan {
  set swarm4 {
    type ipv4_addr; flags interval; auto-merge
    elements = { 10.99.1.1, 10.99.1.2, 10.99.1.3, 10.99.1.4, 10.99.1.5, 10.99.2.1, 10.99.2.2, 10.99.2.3, 10.99.2.4,
      10.99.2.5, 10.99.3.1, 10.99.3.2, 10.99.3.3, 10.99.3.4, 10.99.3.5, 10.99.4.1, 10.99.4.2, 10.99.4.3, 10.99.4.4,
      10.99.5.1, 10.99.5.2, 10.99.5.3, 10.99.5.4, 10.99.5.5, 10.99.6.1, 10.99.6.2, 10.99.6.3, 10.99.6.4, 10.99.6.5 }
  }
  set loadbalancers4 {
    type ipv4_addr; flags interval; auto-merge
    elements = { 10.99.1.2, 198.51.100.2, 10.99.1.4, 198.51.100.4, 10.99.2.2, 198.51.100.7, 10.99.2.4, 198.51.100.9,
      10.99.3.2, 198.51.100.12, 10.99.3.4, 198.51.100.14, 10.99.4.1, 198.51.100.16, 10.99.4.3, 198.51.100.18, 10.99.5.2,
      198.51.100.21, 10.99.5.4, 198.51.100.23, 10.99.6.2, 198.51.100.26, 10.99.6.4, 198.51.100.28, 10.99.11.1, 198.51.100.30,
      10.99.12.1, 198.51.100.32, 10.99.13.1, 198.51.100.34, 10.99.14.1, 198.51.100.36, 10.99.15.1, 198.51.100.38 }
  }
  set tunnel_ends4 {
    type ipv4_addr; flags interval; auto-merge
    elements = { 198.51.100.1, 198.51.100.2, 198.51.100.3, 198.51.100.4, 198.51.100.5, 198.51.100.6, 198.51.100.7,
      198.51.100.8, 198.51.100.9, 198.51.100.10, 198.51.100.11, 198.51.100.12, 198.51.100.13, 198.51.100.14, 198.51.100.15,
      198.51.100.16, 198.51.100.17, 198.51.100.18, 198.51.100.19, 198.51.100.20, 198.51.100.21, 198.51.100.22, 198.51.100.23,
      198.51.100.24, 198.51.100.25, 198.51.100.26, 198.51.100.27, 198.51.100.28, 198.51.100.29, 198.51.100.30, 198.51.100.31,
      198.51.100.32, 198.51.100.33, 198.51.100.34, 198.51.100.35, 198.51.100.36, 198.51.100.37, 198.51.100.38, 198.51.100.39 }
  }
  # Addresses inside the tunnels, from outside.
  chain forged {
    type filter hook prerouting priority raw; policy accept
    iif != lo ip saddr @swarm4 fib saddr . iif oif 0 drop
  }
  chain allowed {
    ct state vmap { established : accept, related : accept, invalid : drop }
    iif lo accept
    # Path MTU discovery and neighbour discovery need ICMP: https://www.rfc-editor.org/rfc/rfc4890#section-4.4
    icmp type { echo-request, destination-unreachable, time-exceeded, parameter-problem } accept
    icmpv6 type { echo-request, destination-unreachable, packet-too-big, time-exceeded, parameter-problem } accept
    icmpv6 type { nd-router-solicit, nd-router-advert, nd-neighbor-solicit, nd-neighbor-advert } accept
    icmpv6 type { mld-listener-query, mld-listener-report, mld-listener-done, mld2-listener-report } accept
    udp sport 67 udp dport 68 accept comment "DHCP"
    ip6 saddr fe80::/10 udp dport 546 accept comment "DHCPv6"
END
  rules_of "$1"
  cat <<'END'
    include "/etc/swarmplan/firewall.d/*.nft"
  }
  # For this machine itself. Docker has rewritten what `published` let through.
  chain input {
    type filter hook input priority filter; policy drop
    ct status dnat accept
    jump allowed
  }
  # Before Docker sends published ports to containers.
  chain published {
    type filter hook prerouting priority mangle; policy accept
    fib daddr type != local accept
    jump allowed
    drop
  }
}
END
}

# What runs on a machine, as root, in sh. Its arguments: ssh's port, the step, the id of this change, seconds to wait.
IFS= read -r -d '' on_machine <<'END' || true
set -eu
port=$1 action=$2 id=$3 seconds=$4
PATH=$PATH:/usr/sbin:/sbin
kept=/etc/swarmplan/firewall.nft
state=/run/swarmplan-firewall
refuse() {
  echo "$*" >&2
  exit 1
}

read_rules() {
  command -v nft >/dev/null || refuse 'nft is missing: install the package nftables'
  rules=$(echo "define ssh_port = $port" && cat)
  printf '%s\n' "$rules" | nft -c -f - || refuse 'nft refuses the rules'
}

keep_rules() {
  mkdir -p "${kept%/*}" && cp "$state/new.nft" "$kept.new" && mv "$kept.new" "$kept" || return
  if [ ! -d /run/systemd/system ]; then
    echo "there is no systemd: have nft -f $kept run at every start"
    return
  fi
  cat >/etc/systemd/system/swarmplan-firewall.service <<UNIT
[Unit]
Description=Firewall printed by swarmplan
ConditionPathExists=$kept
DefaultDependencies=no
After=local-fs.target nftables.service
Before=network-pre.target shutdown.target
Wants=network-pre.target
Conflicts=shutdown.target

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=$(command -v nft) -f $kept

[Install]
WantedBy=sysinit.target
UNIT
  systemctl --quiet enable swarmplan-firewall.service
}

case $action in
  check)
    read_rules
    if printf '%s\n' "$rules" | cmp -s - "$kept" && nft list table inet swarmplan >/dev/null 2>&1; then
      echo 'has these rules already'
    else
      echo 'would get new rules'
    fi
    ;;
  arm)
    read_rules
    umask 077
    mkdir -p "$state"
    mkdir "$state/pending" 2>/dev/null ||
      refuse "another change waits for its confirmation: try again in a minute; if it never ends, rm -r $state/pending"
    printf '%s\n' "$rules" >"$state/new.nft"
    {
      echo 'table inet swarmplan'
      echo 'delete table inet swarmplan'
      nft -s list table inet swarmplan 2>/dev/null || true
    } >"$state/old.nft"
    : >"$state/pending/$id"
    setsid sh -c 'sleep "$1" && rm "$2/pending/$3" && nft -f "$2/old.nft"; rmdir "$2/pending"' \
      sh "$seconds" "$state" "$id" </dev/null >/dev/null 2>&1 &
    echo "$!" >"$state/timer"
    ;;
  load)
    kill -0 "$(cat "$state/timer")" 2>/dev/null ||
      refuse 'the timer that would bring the old rules back has ended: nothing was changed'
    nft -f "$state/new.nft"
    [ -e "$state/pending/$id" ] || { nft -f "$state/old.nft" && refuse 'it took too long, so the old ones are back'; }
    ;;
  confirm)
    rm "$state/pending/$id" 2>/dev/null || refuse 'the confirmation came too late: the old rules are back'
    kill -s TERM -- "-$(cat "$state/timer")"
    rmdir "$state/pending"
    keep_rules || {
      echo "the new rules are loaded, but the next start will not find them in $kept" >&2
      exit 3
    }
    ;;
esac
END

# there NAME STEP: runs a step on the machine. sudo forgets SSH_CONNECTION, which ends in the port of the server.
there() {
  # shellcheck disable=SC2016
  on "${address_of[$1]}" sh -c 'script=$1 port=${SSH_CONNECTION-22}
shift
set -- sh -c "$script" sh "${port##* }" "$@"
[ "$(id -u)" = 0 ] || set -- sudo -n -- "$@"
exec "$@"' sh "$on_machine" "$2" "$id" "$seconds"
}

# roll_out NAME: prints one line, NAME|passed or failed|what was said.
roll_out() {
  local name=$1 answer='' result=failed
  if [[ $dry_run ]]; then
    ! answer=$(print_rules "${kind_of[$name]}" | there "$name" check 2>&1) || result=passed
  elif answer=$(print_rules "${kind_of[$name]}" | there "$name" arm 2>&1) &&
    answer=$(there "$name" load </dev/null 2>&1); then
    if answer=$(there "$name" confirm </dev/null 2>&1); then
      result=passed answer="has the new rules${answer:+; $answer}"
    elif (($? != 3)); then
      answer="no new connection confirmed the rules, so the old ones are back within $seconds seconds: $answer"
    fi
  fi
  [[ $answer ]] || answer='no answer'
  printf '%s|%s|%s\n' "$name" "$result" "${answer//[^[:print:]]/ }"
}

# Eight machines at a time. Each writes its line in one piece, so that lines do not mix.
roll_out_all() {
  local name running=0
  for name; do
    if ((++running > 8)); then wait -n || true; fi
    roll_out "$name" &
  done
  wait
}

print_one() {
  local kind=''
  [[ -z $1 ]] || kind=${kind_of[$1]-$1}
  rules_of "$kind" >/dev/null || { complain "the plan has no machine $1, see firewall.sh --help" && exit 2; }
  echo 'define ssh_port = 22'
  print_rules "$kind"
}

main() {
  local wanted=() failed=() name result answer
  dry_run='' seconds=60 id=$$-$RANDOM$RANDOM
  machines_of_plan
  while (($#)); do
    case $1 in
      --dry-run) dry_run=yes ;;
      --wait)
        [[ ${2-} =~ ^[1-9][0-9]{0,4}$ ]] || { complain '--wait needs a number of seconds' && exit 2; }
        seconds=$2
        shift
        ;;
      --print)
        print_one "${2-}"
        exit 0
        ;;
      -h | --help) usage && exit 0 ;;
      *)
        [[ $1 && ${kind_of[$1]-} ]] || { complain "the plan has no machine $1, see firewall.sh --help" && exit 2; }
        wanted+=("$1")
        ;;
    esac
    shift
  done
  ((${#wanted[@]})) || wanted=("${names[@]}")
  while IFS='|' read -r name result answer; do
    if [[ $result == passed ]]; then say "$name: $answer"; else failed+=("$name: $answer"); fi
  done < <(roll_out_all "${wanted[@]}")
  ((${#failed[@]})) || return 0
  complain "${#failed[@]} of ${#wanted[@]} machines failed:"
  for name in "${failed[@]}"; do complain "  $name"; done
  exit 1
}

main "$@"
