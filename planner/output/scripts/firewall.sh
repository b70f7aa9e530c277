## This template becomes firewall.sh, which loads nftables rules on each machine. firewall_script.cpp adds the data.
##
## The script uses three connections to a machine, so that a mistake in the rules locks nobody out:
##   arm      saves the old rules, checks the new ones, and starts a timer that restores the old ones
##   load     checks that the timer has outlived the connection that started it, and loads the new rules
##   confirm  proves that a new connection gets through, cancels the timer, and keeps the rules for every boot
## The timer and the confirmation race for one file, pending/ID: the one that removes it wins.
# shellcheck shell=bash
# shellcheck disable=SC2154  # find_ways.sh sets some variables
## [head]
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
## [usage] follows the plan.

usage() {
  cat <<'END'
usage: firewall.sh [--dry-run] [--wait SECONDS] [NAME...]
       firewall.sh --print NAME

Loads the firewall rules on every machine, or on those that you name. Traffic that the plan does not need is blocked.

  --dry-run        check the rules on every machine, change nothing
  --wait SECONDS   how long a machine waits for a new connection before it restores its old rules (default: 60)
  --print NAME     print the rules of a machine, or of all machines of a kind, such as worker

To prevent a lockout, the script confirms the new rules over a new connection. If that fails, the machine restores its
old rules automatically. Confirmed rules are saved in /etc/swarmplan/firewall.nft and loaded at every boot.

The rules are one nftables table, inet swarmplan. Docker's own rules stay as they are. To accept more on a machine, write
rules such as `tcp dport 9100 accept` to /etc/swarmplan/firewall.d/NAME.nft on it and run this again. To remove the
firewall: rm /etc/swarmplan/firewall.nft; nft delete table inet swarmplan.

The rules allow ssh on the port that this script connects to, or on port 22 if the script does not use ssh.

Exit code: 0 done, 1 the rules were not loaded on some machine, 2 invalid arguments.
END
}
## [main] follows remote.sh.

# A connection that was open before the rules changed proves nothing: no connection is shared.
ssh() { command ssh -o ControlPath=none "$@"; }

# Filled by `machines_of_plan`.
names=()
declare -A kind_of=() address_of=()

# machines_are KIND NAME=ADDRESS...
# shellcheck disable=SC2034  # find_ways reads address_of
machines_are() {
  local machine
  for machine in "${@:2}"; do
    names+=("${machine%=*}")
    kind_of[${machine%=*}]=$1
    address_of[${machine%=*}]=${machine##*=}
  done
}

# print_rules KIND: all rules of such a machine, for nft -f.
print_rules() {
  cat <<'END'
table inet swarmplan
delete table inet swarmplan
table inet swarmplan {
END
  address_sets
  cat <<'END'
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
  on "${way_of[$1]}" sh -c 'script=$1 port=${SSH_CONNECTION-22}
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
  way_options "$@"
  set -- "${own_arguments[@]}"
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
      *)
        [[ $1 && ${kind_of[$1]-} ]] || { complain "the plan has no machine $1, see firewall.sh --help" && exit 2; }
        wanted+=("$1")
        ;;
    esac
    shift
  done
  ((${#wanted[@]})) || wanted=("${names[@]}")
  find_ways address_of keep "${wanted[@]}"
  refuse_wrong
  while IFS='|' read -r name result answer; do
    if [[ $result == passed ]]; then say "$name: $answer"; else failed+=("$name: $answer"); fi
  done < <(roll_out_all "${wanted[@]}")
  ((${#failed[@]})) || return 0
  complain "${#failed[@]} of ${#wanted[@]} machines failed:"
  for name in "${failed[@]}"; do complain "  $name"; done
  exit 1
}

main "$@"
