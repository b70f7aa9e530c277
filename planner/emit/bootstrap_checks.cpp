// The first half of bootstrap.sh: how it reaches machines, and what it checks before it changes one.
#include "planner/emit/bootstrap_functions.hpp"
#include "planner/emit/remote_functions.hpp"

namespace planner::emit {
namespace {

constexpr char kBootstrapHead[] = R"sh(#
# Runs on the operator's machine, not on a node. Needs bash 4.4 or later; `bootstrap.sh --help` explains the options.
# Printed by swarmplan: to change it, change the spec and print it again.
#
# Every remote command goes through `on HOST COMMAND ARGUMENT...`. HOST is the machine's address or, without one, its
# host name.
# - By default it runs `ssh -- HOST LINE`. ssh passes one line to the remote login shell, which must be a POSIX shell,
#   so LINE is the command with every word in single quotes. Set user, port and key in ~/.ssh/config; the user must be
#   allowed to run docker. ssh never prompts (BatchMode): load keys with a passphrase into ssh-agent, and accept each
#   host key beforehand. It gives up on a machine that does not answer within 10 seconds.
# - If SWARMPLAN_ON names a program, it runs that program with the arguments HOST, COMMAND and ARGUMENT... The program
#   must pass the arguments and standard input on unchanged and return the command's exit code. Up to eight calls run at
#   once.
#
# Join tokens: the script reads a token from a manager into a shell variable and sends it to the joining machine through
# the standard input of `on`. It never prints the token and never puts it into a file, the environment or a local
# command line. But `docker swarm join` accepts it only as an argument, so the process list of the joining machine shows
# it while that command runs. If others can read that list, rotate the tokens afterwards: `docker swarm join-token
# --rotate worker` and `... manager`.
#
# Label values and Docker templates are in single quotes on purpose:
# shellcheck disable=SC1003,SC2016
set -euo pipefail
export LC_ALL=C

usage() {
  cat <<'END'
usage: bootstrap.sh [--dry-run] [--hosts FILE]

Makes the machines of the plan into one Swarm: init on the first manager, join the other managers one after another,
then load balancers and workers, all drained; label every node; then set the availability that the spec says.

  --dry-run      look at the machines, say what would be done, change nothing
  --hosts FILE   addresses, one machine a line: NAME ADDRESS [LISTEN-ADDRESS]; they beat those of the spec.
                 ADDRESS is an IP address that all other machines reach; # starts a comment. LISTEN-ADDRESS is needed
                 where ADDRESS is not on the machine itself (1:1 NAT) and the machine has several others.

SWARMPLAN_ON=PROGRAM makes `PROGRAM HOST COMMAND...` the way to run a command on a machine, instead of ssh.
ssh never prompts for a password, a passphrase or a host key: keys must be in ssh-agent and hosts in known_hosts.

It looks at every machine before it changes one, and stops at the first step that fails. Run it again after the cure,
at any time: what is done is skipped. It removes and demotes nothing.

Exit code: 0 done, 1 refused or failed, 2 arguments or addresses.
END
}
)sh";

constexpr char kDocker[] = R"sh(
if [[ $- == *x* ]]; then
  set +x
  complain 'tracing would print the join tokens: it is off from here'
fi

# Docker on the machine NAME; on a manager of the Swarm.
docker_on() { on "${public_of[$1]:-${address_of_machine[$1]:-$1}}" docker "${@:2}"; }
swarm() { docker_on "$control" "$@"; }
)sh";

constexpr char kMachines[] = R"sh(
# Filled by `machines_of_plan`, in the order in which the machines join.
machines=()
declare -A role=() wanted=() address_of_machine=() listen_address=()
declare -A public_of # where ssh goes, if not to the address

# machines_are ROLE AVAILABILITY NAME=ADDRESS...: ADDRESS may be empty.
machines_are() {
  local machine
  for machine in "${@:3}"; do
    machines+=("${machine%=*}")
    role[${machine%=*}]=$1
    wanted[${machine%=*}]=$2
    address_of_machine[${machine%=*}]=${machine##*=}
  done
}

read_hosts() {
  local line name address listen rest unknown=0
  while read -r line || [[ $line ]]; do
    line=${line%%#*}
    read -r name address listen rest <<<"${line%$'\r'}"
    [[ $name ]] || continue
    if [[ -z $address || $rest || $address$listen == *[!0-9a-fA-F.:]* ]]; then
      wrong+=("$hosts: $name: expected NAME ADDRESS [LISTEN-ADDRESS], with IP addresses")
    elif [[ -z ${role[$name]-} ]]; then
      unknown=$((unknown + 1))
    else
      address_of_machine[$name]=$address
      listen_address[$name]=$listen
      lies_in_pool "$name" "$address"
    fi
  done <"$hosts"
  ((unknown == 0)) || complain "note: $hosts: $unknown names that the plan does not have are ignored"
}

# The plan checked the spec's addresses against the address pool. This checks those of a hosts file.
lies_in_pool() {
  local pool
  for pool in "${address_pools[@]}"; do
    ! in_network "$2" "$pool" ||
      wrong+=("$1: its address $2 lies in the Swarm's address pool $pool: give address_pool another under [network]")
  done
}

check_addresses() {
  local name line wrong=() missing=()
  [[ -z $hosts ]] || read_hosts
  for name in "${machines[@]}"; do
    [[ ${role[$name]} != manager || ${address_of_machine[$name]} ]] || missing+=("$name")
  done
  if ((${#missing[@]})); then
    complain "${#missing[@]} managers have no address, and the others must know where to find them:"
    for name in "${missing[@]}"; do complain "  $name"; done
    complain 'give each an `address` in the spec, or all of them with --hosts FILE'
  fi
  for line in "${wrong[@]}"; do complain "$line"; done
  ((${#missing[@]} + ${#wrong[@]} == 0)) || exit 2
}
)sh";

constexpr char kCheck[] = R"sh(
step() {
  at=$((at + 1))
  say "[$at/$total] $*"
}

# probe NAME: one line, NAME|state|is manager|node id|own host name, or NAME|unreachable|reason.
probe() {
  local answer line found='' silent='' reason='nothing was said'
  local format='swarmplan|{{.Swarm.LocalNodeState}}|{{.Swarm.ControlAvailable}}|{{.Swarm.NodeID}}|{{.Name}}'
  answer=$(docker_on "$1" info --format "$format" 2>&1) || true
  while read -r line; do
    case $line in
      'swarmplan|'[!\|]*) found=${line#swarmplan|} ;;
      'swarmplan|'*) silent='the docker client is there, its engine does not answer: does it run, may this user ask it?' ;;
      ?*) reason=$line ;;
    esac
  done <<<"$answer"
  printf '%s|%s\n' "$1" "${found:-unreachable|${silent:-${reason:0:500}}}"
}

# Runs eight probes at a time. Each writes its line in one piece, so that lines do not mix.
probe_all() {
  local name running=0
  for name; do
    if ((++running > 8)); then wait -n || true; fi
    probe "$name" &
  done
  wait
}

# look NAME...: asks these machines for their state and reports progress.
look() {
  local name now manager id own seen=0 silent=0
  while IFS='|' read -r name now manager id own; do
    [[ $now != unreachable ]] || silent=$((silent + 1))
    ((++seen % 8 || seen == $#)) || say "  $seen of $# machines asked, $silent did not answer"
    state[$name]=$now
    is_manager[$name]=$manager
    node_id[$name]=$id
    own_name[$name]=$own
  done < <(probe_all "$@")
}

# judge NAME: adds to `problems` what keeps this machine from joining, if it answered.
judge() {
  local name=$1 is=worker own=${own_name[$1]-} lost
  [[ ${is_manager[$name]-} != true ]] || is=manager
  case ${state[$name]-unreachable} in
    active)
      if [[ -z $control || -z ${host_name[${node_id[$name]:-none}]-} ]]; then
        problems+=("$name: belongs to a Swarm that is not the plan's: docker swarm leave, there, if it is not needed")
      elif [[ $is != "${role[$name]}" ]]; then
        problems+=("$name: is a $is of the Swarm, the plan says ${role[$name]}: docker node promote or demote it first")
      fi
      ;;
    inactive)
      # It would join as an additional manager, while the lost one still counts as a member.
      lost=${lost_manager[$name]-}
      [[ -z $lost || ${role[$name]} != manager ]] ||
        problems+=("$name: the Swarm still counts a manager of this name that is gone: docker node demote$lost && docker node rm$lost")
      ;;
    pending) ;;
    unreachable) return ;; # check_machines lists it
    *) problems+=("$name: its engine calls its part of a Swarm ${state[$name]}: see docker info over there") ;;
  esac
  [[ $own == "$name" ]] ||
    problems+=("$name: the engine over there has the host name ${own//[^[:print:]]/?}, so labels would not find it")
}

# list_machines WHAT LINE...: prints one line per machine; nothing if there is none.
list_machines() {
  local line
  (($# > 1)) || return 0
  complain "$(($# - 1)) of ${#machines[@]} machines $1:"
  for line in "${@:2}"; do complain "  $line"; done
}

# The Swarm is the one to which the plan's first active manager belongs. Nothing is changed before all machines pass.
check_machines() {
  local name unreachable=() problems=()
  step "look at ${#machines[@]} machines"
  look "${machines[@]}"
  for name in "${machines[@]}"; do
    [[ ${state[$name]} != unreachable ]] ||
      unreachable+=("$name, ${address_of_machine[$name]:-$name}: ${is_manager[$name]}")
    if [[ -z $control && ${role[$name]} == manager && ${state[$name]} == active && ${is_manager[$name]} == true ]]; then
      control=$name
    fi
  done
  list_machines 'did not answer' "${unreachable[@]}"
  if [[ $control ]]; then
    read_swarm || die "docker node ls failed on $control: the Swarm has no leader; bring its managers back first"
    compare_network
  fi
  for name in "${machines[@]}"; do judge "$name"; done
  ((${#unreachable[@]} + ${#problems[@]})) || return 0
  list_machines 'cannot join as they are' "${problems[@]}"
  complain 'nothing was changed: every machine must answer and be fit to join first'
  exit 1
}

# These settings cannot change after init. Without a pool Docker uses its default and ignores the mask.
compare_network() {
  local found
  found=$(swarm info --format '{{with .Swarm.Cluster}}{{.DefaultAddrPool}} /{{.SubnetSize}} {{.DataPathPort}}{{end}}')
  if [[ $found == '[] '* ]]; then found="[10.0.0.0/8] /24 ${found##* }"; fi
  [[ $found == "$network" ]] ||
    complain "note: the Swarm was made with address pool, mask and data path port $found; the plan says $network;" \
      'only a new Swarm can have others'
}
)sh";

}  // namespace

void append_bootstrap_head(Shell& script) {
  script += kBootstrapHead;
  append_remote_functions(script, "bootstrap.sh");
  script += kDocker;
}

void append_bootstrap_checks(Shell& script) {
  script += kMachines;
  script += kCheck;
}

}  // namespace planner::emit
