## This template becomes haproxy.sh, which configures the load balancers. haproxy_script.cpp adds the data.
# shellcheck shell=bash
# shellcheck disable=SC2154  # find_ways.sh sets some variables
## [head]
#
# Runs on the operator's machine. Needs bash 4.4 or later; `haproxy.sh --help` explains the options.
# Printed by swarmplan: to change it, change the spec and print it again.
#
# Names are split at blanks on purpose, `set -f` keeps them from becoming file names, and not every plan uses every function:
# shellcheck disable=SC2016,SC2086,SC2317
set -feuo pipefail
export LC_ALL=C
## [usage] follows the plan.

usage() {
  cat <<'END'
usage: haproxy.sh [--dry-run] [--print HOST]

Gives every load balancer of the plan its configuration, /etc/haproxy/haproxy.cfg. HAProxy checks it on the host before
it replaces the old one, which stays there as haproxy.cfg.before. Then HAProxy reloads, without closing a connection.
If the reload fails, the host gets its old configuration back.

  --dry-run      let every load balancer check its configuration, say what would change, change nothing
  --print HOST   print the configuration of this load balancer

Set SWARMPLAN_ON=PROGRAM to run remote commands as `PROGRAM HOST COMMAND...` instead of through ssh. The remote user
must be root, or be allowed to use sudo without a password. HAProxy 2.2 or later must be installed there, and
started by systemd.

It may be run again at any time: a load balancer that has its configuration is left alone.

Exit code: 0 done, 1 a load balancer was not reached or rejected its configuration, 2 invalid arguments.
END
}
## [main] follows remote.sh.

# Filled by `plan`. Lists are separated by blanks, a machine is NAME=ADDRESS, and every word is quoted for HAProxy.
ports=() load_balancers=() edge_addresses=()
declare -A mode=() at_edge=() edge=() next=() zones=() region_of=() zone_of=() address_of=()
declare -A hosts=() hosts_in=() entries=() sends_proxy=()

# publish PORT http|tcp [edge]: with `edge`, the service hosts of edges serve it too.
publish() {
  ports+=("$1")
  mode[$1]=$2
  at_edge[$1]=${3-}
}
# proxy_protocol PORT: each connection that is passed on begins with the client's address.
proxy_protocol() { sends_proxy[$1]=yes; }
edges_send_from() { edge_addresses+=("$@"); }
# region ID REGION...: who takes over when no host of the region works, in this order.
region() {
  here=$1
  next[$1]=${*:2}
}
# edge_region ID HOME...
edge_region() {
  region "$@"
  edge[$1]=yes
}
zone() {
  at=$1
  zones[$here]+=" $1"
  region_of[$1]=$here
}
service_hosts() {
  hosts[$at]+=" $*"
  hosts_in[$here]+=" $*"
}
# What edges reach in a home: load balancers, by address or by name.
entries_are() { entries[$here]+=" $*"; }
# Load balancers that get a configuration, each with the address at which `on` reaches it.
load_balancers_are() {
  local machine
  for machine; do
    load_balancers+=("${machine%%=*}")
    zone_of[${machine%%=*}]=$at
    address_of[${machine%%=*}]=${machine#*=}
  done
}

# tier NAME MACHINE...: adds a backend, which is used while a server of it works and none of the tiers before it does.
tier() {
  local name=$port:$1 machine address options
  (($# > 1)) || return 0
  first=${first:-$name}
  rules+="  use_backend $name if { nbsrv($name) gt 0 }"$'\n'
  backends+=$'\n'"backend $name"$'\n'"  mode ${mode[$port]}"$'\n'
  if [[ ${mode[$port]} == http ]]; then
    backends+=$'  option httpchk GET /\n  http-check expect status 200-499\n'
  fi
  for machine in "${@:2}"; do
    address=${machine#*=} options=check
    [[ ! ${sends_proxy[$port]-} ]] || options+=' send-proxy-v2'
    if [[ $address == *:* ]]; then
      address="[$address]"
    elif [[ $address == *[!0-9.]* ]]; then
      options+=" resolvers system init-addr last,libc,none resolve-prefer $family"
      asks_dns=yes
    fi
    backends+="  server ${machine%%=*} $address:$port $options"$'\n'
  done
}

# Tiers of the port: the zone's own hosts, those of the region's other zones, then other regions one after another. An
# edge has hosts only for services that run there; then it goes to the load balancers of its homes.
tiers() {
  local zone=$1 region=${region_of[$1]} other others=''
  if [[ -z ${edge[$region]-} || ${at_edge[$port]} ]]; then
    tier "$zone" ${hosts[$zone]-}
    for other in ${zones[$region]}; do
      [[ $other == "$zone" ]] || others+=" ${hosts[$other]-}"
    done
    tier "$region" $others
  fi
  for other in ${next[$region]}; do
    if [[ ${edge[$region]-} ]]; then
      tier "$other" ${entries[$other]-}
    else
      tier "$other" ${hosts_in[$other]-}
    fi
  done
}

# accept_edges ZONE: a load balancer in a home takes the client's address from the edges, and from nobody else.
accept_edges() {
  local address
  [[ ${sends_proxy[$port]-} && ${entries[${region_of[$1]}]-} ]] || return 0
  for address in "${edge_addresses[@]}"; do printf '  acl from_edge src %s\n' "$address"; done
  ((${#edge_addresses[@]} == 0)) || printf '  tcp-request connection expect-proxy layer4 if from_edge\n'
}

# configuration NAME: prints what HAProxy reads on this load balancer. Of a name's addresses HAProxy would prefer IPv6,
# also on a machine that has none.
configuration() {
  local port first rules backends asks_dns='' family=ipv4
  local outside=${tunnels:+${public_of[$1]-}}
  [[ ${outside:-${address_of[$1]}} != *:* ]] || family=ipv6
  set -- "${zone_of[$1]}"
  cat <<END
# The load balancers of $1. Printed by haproxy.sh, which overwrites it.
global
  log /dev/log local0
  chroot /var/lib/haproxy
  user haproxy
  group haproxy
  stats socket /run/haproxy/admin.sock mode 660 level admin expose-fd listeners

defaults
  log global
  option dontlognull
  option redispatch 1
  timeout connect 3s
  timeout client 1m
  timeout server 1m
  timeout tunnel 1h
  timeout http-request 10s
  default-server inter 2s fastinter 500ms fall 2 rise 2
END
  for port in "${ports[@]}"; do
    first='' rules='' backends=''
    tiers "$1"
    [[ $first ]] || continue
    printf '\nfrontend %s\n  mode %s\n' "$port" "${mode[$port]}"
    if [[ ${mode[$port]} == http ]]; then
      printf '  option httplog\n  option forwardfor\n'
    else
      printf '  option tcplog\n'
    fi
    accept_edges "$1"
    printf '  bind :%s\n  bind :::%s v6only\n%s  default_backend %s\n%s' "$port" "$port" "$rules" "$first" "$backends"
  done
  [[ ! $asks_dns ]] || printf '\nresolvers system\n  parse-resolv-conf\n'
}

# Runs on a load balancer, in its POSIX shell, with the configuration as standard input. $1: look or apply; $2: this text.
install=$(
  cat <<'END'
PATH=$PATH:/usr/sbin:/sbin
[ "$1" = look ] || [ "$(id -u)" = 0 ] || exec sudo -n sh -c "$2" haproxy.sh "$@"
config=/etc/haproxy/haproxy.cfg
command -v haproxy >/dev/null || { echo 'HAProxy is not installed there: apt-get install haproxy' && exit 1; }
new=$(mktemp) || exit 1
trap 'rm -f "$new"' EXIT
# A kernel without IPv6 cannot listen there.
if [ -e /proc/net/if_inet6 ]; then cat; else sed '/^  bind :::/d'; fi >"$new"
haproxy -c -q -f "$new" || { echo 'HAProxy refuses the configuration, the old one stays' && exit 1; }
has_it=''
if cmp -s "$new" "$config"; then has_it=yes; fi
if [ "$1" = look ] && [ -z "$has_it" ]; then
  echo 'would get a new configuration'
  exit 0
fi
if [ "$1" = look ] || { [ "$has_it" ] && systemctl is-active --quiet haproxy; }; then
  echo 'has its configuration'
  exit 0
fi

workers() { pgrep -P "$(systemctl show --property MainPID --value haproxy)" | tr '\n' ' '; }

# HAProxy's master process stays and starts a new worker once it has every port. If it cannot, it keeps the old worker,
# and systemctl knows nothing of that.
reload() {
  if ! systemctl is-active --quiet haproxy; then
    systemctl restart haproxy
    return
  fi
  before=" $(workers)"
  systemctl reload haproxy || return
  tries=0
  while [ "$tries" -lt 25 ]; do
    for worker in $(workers); do
      case $before in *" $worker "*) ;; *) return 0 ;; esac
    done
    tries=$((tries + 1))
    sleep 0.2
  done
  return 1
}

[ ! -e "$config" ] || cp -p "$config" "$config.before" || exit 1
cat "$new" >"$config.new" && chmod 644 "$config.new" && mv "$config.new" "$config" || exit 1
if reload; then
  echo 'has a new configuration'
  exit 0
fi
echo 'HAProxy does not run with the new configuration (journalctl -u haproxy)'
[ -e "$config.before" ] || exit 1
cp -p "$config.before" "$config"
if reload; then echo 'the old one is back'; else echo 'nor with the old one, which is back'; fi
exit 1
END
)

# roll_out NAME: one line, NAME|exit code|what the host says.
roll_out() {
  local answer code=0
  answer=$(on "${way_of[$1]}" sh -c "$install" haproxy.sh "$how" "$install" 2>&1 \
    <<<"$(configuration "$1")") || code=$?
  answer=${answer//[^[:print:]]/ }
  printf '%s|%s|%s\n' "$1" "$code" "${answer:0:1000}"
}

# Eight at a time. Each writes its line in one piece, so that lines do not mix.
roll_out_all() {
  local name running=0
  for name in "${load_balancers[@]}"; do
    if ((++running > 8)); then wait -n || true; fi
    roll_out "$name" &
  done
  wait
}

main() {
  local how=apply print='' name code answer failed=()
  way_options "$@"
  set -- "${own_arguments[@]}"
  while (($#)); do
    case $1 in
      --dry-run) how=look ;;
      --print)
        print=${2-}
        [[ $print ]] || { complain '--print needs the name of a load balancer' && exit 2; }
        shift
        ;;
      *) complain "unknown argument $1, see haproxy.sh --help" && exit 2 ;;
    esac
    shift
  done
  plan
  if [[ $print ]]; then
    [[ ${zone_of[$print]-} ]] || { complain "$print is not a load balancer that this plan configures" && exit 2; }
    configuration "$print"
    exit 0
  fi
  find_ways address_of keep "${load_balancers[@]}"
  refuse_wrong
  while IFS='|' read -r name code answer; do
    if [[ $code == 0 ]]; then
      say "$name $answer"
    else
      failed+=("$name, ${way_of[$name]}: ${answer:-exit code $code}")
    fi
  done < <(roll_out_all)
  ((${#failed[@]})) || exit 0
  complain "${#failed[@]} of ${#load_balancers[@]} load balancers did not take their configuration:"
  for answer in "${failed[@]}"; do complain "  $answer"; done
  die 'fix the cause and run this again: load balancers that are up to date are skipped'
}

main "$@"
