## This template becomes bootstrap.sh, which makes machines into a Swarm. bootstrap_script.cpp adds the data.
# shellcheck shell=bash
# shellcheck disable=SC2154  # the data and label_nodes.sh set some variables
## [head]
#
# Runs on the operator's machine, not on a node. Needs bash 4.4 or later; `bootstrap.sh --help` explains the options.
# Printed by swarmplan: to change it, change the spec and print it again.
#
# Every remote command goes through `on HOST COMMAND ARGUMENT...`. HOST is the machine's public address, else its
# address, else its host name.
# - By default it runs `ssh -- HOST LINE`. ssh passes one line to the remote login shell, which must be a POSIX shell,
#   so LINE is the command with every word in single quotes. Set port and key in ~/.ssh/config; the user must be
#   allowed to run docker. ssh never prompts (BatchMode): load keys with a passphrase into ssh-agent. It gives up on a
#   machine that does not answer within 10 seconds.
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
## [usage] follows the plan.

usage() {
  cat <<'END'
usage: bootstrap.sh [--dry-run] [--hosts FILE]

Creates a Swarm from the machines of the plan. It runs docker swarm init on the first manager, and joins the other
managers one at a time, then the load balancers and workers. Nodes join drained. It then labels each node and sets
its availability as in the spec.

  --dry-run      check the machines and print the steps, without changing anything
  --hosts FILE   addresses that replace those of the spec, see below. ADDRESS is an IP address that all other machines
                 reach. Set LISTEN-ADDRESS if the machine is behind 1:1 NAT and
                 has several local addresses.

Set SWARMPLAN_ON=PROGRAM to run remote commands as `PROGRAM HOST COMMAND...` instead of through ssh.
ssh never prompts for a password, a passphrase or a host key: keys must be in ssh-agent and hosts in known_hosts.

The script checks every machine before it changes any, and stops at the first step that fails. It is safe to run
again: completed steps are skipped. It never removes or demotes a node.

Exit code: 0 done, 1 refused or failed, 2 invalid arguments or addresses.
END
}
## [docker] follows remote.sh.

if [[ $- == *x* ]]; then
  set +x
  complain 'tracing (set -x) is now turned off, because it would print the join tokens'
fi

# Where `on` reaches the machine NAME.
host_of() { printf '%s' "${way_of[$1]}"; }

# Docker on the machine NAME; on a manager of the Swarm.
docker_on() { on "$(host_of "$1")" docker "${@:2}"; }
swarm() { docker_on "$control" "$@"; }
## [main] follows label_nodes.sh.

# Filled by `machines_of_plan`, in the order in which the machines join.
machines=()
declare -A role=() wanted=() address_of_machine=()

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

# find_overlaps POOL...: sets `overlaps` to a line for each machine, and each network of --hosts, that a pool touches.
find_overlaps() {
  local pool name network
  overlaps=()
  for pool; do
    for network in "${hosts_networks[@]}"; do
      if in_network "${network%%/*}" "$pool" || in_network "${pool%/*}" "${network% *}"; then
        overlaps+=("the network ${network% *} (${network##* }) overlaps the Swarm's address pool $pool")
      fi
    done
    for name in "${machines[@]}"; do
      ! in_network "${address_of_machine[$name]}" "$pool" ||
        overlaps+=("$name: its address ${address_of_machine[$name]} lies in the Swarm's address pool $pool")
    done
  done
}

# The plan's pool avoids the addresses of the spec, but perhaps not those of --hosts. Unless the spec names the pool,
# the first spare one that is free replaces it.
choose_pool() {
  local pool overlaps
  find_overlaps "${address_pools[@]}"
  ((${#overlaps[@]})) || return 0
  local refusals=("${overlaps[@]/%/: give address_pool another range under [network], and plan again}")
  for pool in "${spare_pools[@]}"; do
    find_overlaps "$pool"
    ((${#overlaps[@]} == 0)) || continue
    [[ ${init_options[0]-} != --default-addr-pool ]] || init_options=("${init_options[@]:2}")
    init_options=(--default-addr-pool "$pool" "${init_options[@]}")
    avoided_pool=${address_pools[0]} address_pools=("$pool") network="[$pool]${network#*]}"
    return
  done
  wrong+=("${refusals[@]}")
}

check_addresses() {
  local name missing=() absent=()
  find_ways address_of_machine replace "${machines[@]}"
  ((${#hosts_files[@]} == 0)) || refuse_shared address_of_machine "${machines[@]}"
  choose_pool
  for name in "${machines[@]}"; do
    if [[ $has_json && -z ${listed_address[$name]+listed} ]]; then
      absent+=("$name")
      [[ ${address_of_machine[$name]} || ${#listed_address[@]} == 0 ]] ||
        wrong+=("$name is missing in ${hosts_files[*]}, and the spec has no address for it")
    elif [[ ${role[$name]} == manager && -z ${address_of_machine[$name]} ]]; then
      missing+=("$name")
    fi
  done
  if ((${#missing[@]})); then
    complain "${#missing[@]} managers have no address, which other nodes need to join the Swarm:"
    for name in "${missing[@]}"; do complain "  $name"; done
    wrong=('give each an `address` in the spec, or all of them with --hosts FILE' "${wrong[@]}")
  fi
  refuse_wrong
  ((${#absent[@]} == 0)) || complain "note: ${hosts_files[*]} lacks ${absent[*]}, so the addresses of the spec are used"
  [[ $dry_run && $has_json ]] || return 0
  for name in "${machines[@]}"; do
    say "$name has the address ${address_of_machine[$name]}, and ssh goes to ${way_of[$name]}${jump:+ through $jump}"
  done
}

step() {
  at=$((at + 1))
  say "[$at/$total] $*"
}

# probe NAME: one line, NAME|state|is manager|node id|own host name, or NAME|unreachable|reason.
probe() {
  local answer line found='' silent='' reason='no output'
  local format='swarmplan|{{.Swarm.LocalNodeState}}|{{.Swarm.ControlAvailable}}|{{.Swarm.NodeID}}|{{.Name}}'
  answer=$(docker_on "$1" info --format "$format" 2>&1) || true
  while read -r line; do
    case $line in
      'swarmplan|'[!\|]*) found=${line#swarmplan|} ;;
      'swarmplan|'*) silent='the Docker engine does not answer: check that it is running and this user can access it' ;;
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
        problems+=("$name: belongs to another Swarm: if that one is not needed, run docker swarm leave on this machine")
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
    *) problems+=("$name: its Swarm state is ${state[$name]}: run docker info on this machine for details") ;;
  esac
  [[ $own == "$name" ]] ||
    problems+=("$name: its engine has the host name ${own//[^[:print:]]/?}, which must match the plan for labelling")
}

# list_machines WHAT LINE...: prints one line per machine; nothing if there is none.
list_machines() {
  local line
  (($# > 1)) || return 0
  complain "$(($# - 1)) of ${#machines[@]} machines $1:"
  for line in "${@:2}"; do complain "  $line"; done
}

# is_about_proxy TEXT: ssh says only that the connection through its proxy has ended, and not why.
is_about_proxy() { [[ $1 == *@(UNKNOWN port 65535|exchange_identification|banner exchange|stdio forwarding failed)* ]]; }

# ask_jump_host NAME: sets `jump_error`. A shared connection discards the errors of the jump host, so this one is not
# shared. It waits longer than the connection to the jump host, whose timeout would otherwise be lost.
ask_jump_host() {
  local line ssh_options=(-o ControlPath=none -o ConnectTimeout=15 "${ssh_options[@]}")
  while read -r line; do
    is_about_proxy "$line" || jump_error=${line%$'\r'}
  done < <(PATH=${PATH#"$ssh_folder":} on "$(host_of "$1")" true 2>&1)
  [[ -z $jump_error ]] || complain "the jump host $jump failed on the way to $1: ${jump_error:0:500}"
  [[ $jump_error != *'Permission denied'* ]] || complain 'to log in to the jump host as another user, write --jump USER@HOST'
}

# explain_failed_logins WHAT-SSH-SAID
explain_failed_logins() {
  if [[ $1 == *'Host key verification failed'* ]]; then
    [[ ${ssh_options[*]} == *accept-new* ]] || complain 'if these machines are new, --trust-new-hosts accepts their host keys'
    complain 'if one was rebuilt at its old address, remove its old host key: ssh-keygen -R ADDRESS'
  fi
  if [[ $1 == *'Permission denied'* ]]; then
    complain 'to log in as another user, add --user NAME, or set ssh_user under [network] in the spec'
  fi
  if [[ $1 && $control ]]; then
    complain 'to add machines to a running Swarm while others are down, use swarmplan migrate --live SPEC'
  fi
}

# The Swarm is the one to which the plan's first active manager belongs. Nothing is changed before all machines pass.
check_machines() {
  local name unreachable=() problems=() behind_jump='' jump_error=''
  step "look at ${#machines[@]} machines"
  look "${machines[@]}"
  for name in "${machines[@]}"; do
    [[ ${state[$name]} != unreachable ]] ||
      unreachable+=("$name, $(host_of "$name"): ${is_manager[$name]}")
    if [[ $jump ]] && is_about_proxy "${is_manager[$name]}"; then behind_jump=${behind_jump:-$name}; fi
    if [[ -z $control && ${role[$name]} == manager && ${state[$name]} == active && ${is_manager[$name]} == true ]]; then
      control=$name
    fi
  done
  list_machines 'did not answer' "${unreachable[@]}"
  [[ -z $behind_jump ]] || ask_jump_host "$behind_jump"
  explain_failed_logins "${unreachable[*]}$jump_error"
  if [[ $control ]]; then
    read_swarm || die "docker node ls failed on $control: the Swarm has no leader; bring its managers back first"
    is_planned_swarm '' || exit 1
    compare_network
  fi
  for name in "${machines[@]}"; do judge "$name"; done
  ((${#unreachable[@]} + ${#problems[@]})) || return 0
  list_machines 'cannot join as they are' "${problems[@]}"
  complain 'nothing was changed: every machine must be reachable and able to join first'
  exit 1
}

# These settings cannot change after init. Without a pool Docker uses its default and ignores the mask.
compare_network() {
  local found pools overlaps
  found=$(swarm info --format '{{with .Swarm.Cluster}}{{.DefaultAddrPool}} /{{.SubnetSize}} {{.DataPathPort}}{{end}}')
  if [[ $found == '[] '* ]]; then found="[10.0.0.0/8] /24 ${found##* }"; fi
  if [[ $avoided_pool ]]; then
    read -ra pools <<<"${found//[][]/}"
    find_overlaps "${pools[@]:0:${#pools[@]}-2}"
    wrong=("${overlaps[@]/%/: only a new Swarm can have another pool}")
    refuse_wrong
    network="${found%%]*}]${network#*]}"
  fi
  [[ $found == "$network" ]] ||
    complain "note: the Swarm was created with address pool, mask and data path port $found; the plan says $network;" \
      'these settings cannot be changed in an existing Swarm'
}

# wait_until SECONDS WHAT COMMAND...
wait_until() {
  local limit=$((SECONDS + $1)) what=$2
  shift 2
  until "$@"; do
    if ((SECONDS >= limit)); then
      complain "timed out waiting for $what"
      return 1
    fi
    sleep 1
  done
}

is_reachable() {
  local id
  read_swarm 2>/dev/null || return 1
  id=${ready_id[$1]-}
  [[ $id && ${manager_status[$id]} == @(Leader|Reachable) ]]
}

all_ready() {
  local name
  read_swarm 2>/dev/null || return 1
  for name in "${machines[@]}"; do
    [[ ${ready_count[$name]-} == 1 ]] || return 1
  done
}

endpoint() {
  if [[ $1 == *:* ]]; then printf '[%s]:2377' "$1"; else printf '%s:2377' "$1"; fi
}

# where_is NAME: sets `where` to the machine's options for init and join.
where_is() {
  local address=${address_of_machine[$1]} listen=${listed_listen[$1]-}
  where=(--availability drain)
  [[ -z $address ]] || where+=(--advertise-addr "$address")
  [[ -z $listen ]] || where+=(--listen-addr "$(endpoint "$listen")")
}

# init NAME. Docker's output contains a token, so it is discarded.
init() {
  local where
  step "$would""init $1"
  [[ -z $avoided_pool ]] || say "  The address pool for overlay networks is ${address_pools[0]}, because the machines use" \
    "$avoided_pool. It cannot change later; address_pool under [network] sets another."
  [[ -z $dry_run ]] || return 0
  where_is "$1"
  docker_on "$1" swarm init "${where[@]}" "${init_options[@]}" >/dev/null || die "docker swarm init failed on $1"
  control=$1
  wait_until 60 "$1 to lead the new Swarm" is_reachable "$1" || exit 1
}

# Docker removes a network some time after it says so; until then the name is taken.
create_ingress() {
  swarm network create --driver overlay --ingress --opt "com.docker.network.driver.mtu=$ingress_mtu" ingress &>/dev/null
}

# Docker creates the ingress network with an MTU of 1500. It can be replaced until a port is published; docker asks for
# confirmation.
make_ingress() {
  local found='' option=com.docker.network.driver.mtu
  [[ $ingress_mtu ]] || return 0
  [[ -z $control ]] || found=$(swarm network inspect --format "{{index .Options \"$option\"}}" ingress 2>/dev/null) || found=none
  if [[ $found == "$ingress_mtu" ]]; then
    step "the ingress network has an MTU of $ingress_mtu already"
    return
  fi
  step "${would}replace the ingress network by one with an MTU of $ingress_mtu"
  [[ -z $dry_run ]] || return 0
  if [[ $found != none ]] && ! printf 'y\n' | swarm network rm ingress >/dev/null; then
    complain 'note: the ingress network was not replaced, so large responses through published ports may hang:' \
      'remove the services that publish ports, run this again, then deploy them'
    return
  fi
  wait_until 120 'the old ingress network to be gone' create_ingress ||
    die "docker network create --ingress failed on $control"
}

# hand_token NAME: joins. Passes the token through standard input: see the head of this file.
hand_token() {
  local where token
  where_is "$1"
  token=$(swarm swarm join-token --quiet "${role[$1]}") || die "docker swarm join-token failed on $control"
  printf '%s\n' "$token" |
    on "$(host_of "$1")" sh -c 'IFS= read -r token && exec docker swarm join --token "$token" "$@"' sh \
      "${where[@]}" "$(endpoint "${address_of_machine[$control]}")" >/dev/null
}

# join NAME. Docker's command gives up after 20 seconds, but the engine keeps trying: its state is then pending.
join() {
  if [[ ${state[$1]} == active ]]; then
    step "$1 is a member already"
    return
  fi
  step "$would""join $1"
  [[ -z $dry_run ]] || return 0
  if [[ ${state[$1]} != pending ]] && ! hand_token "$1"; then
    look "$1"
    [[ ${state[$1]} == @(pending|active) ]] || die "docker swarm join failed on $1"
  fi
  [[ ${role[$1]} != manager ]] || wait_until 120 "$1 to be a reachable manager" is_reachable "$1" || exit 1
}

# keeps_availability NAME ID: says why, if the script leaves a member of the Swarm as the operator has set it.
keeps_availability() {
  local service tasks command="docker node update --availability ${wanted[$1]} $1"
  [[ ${state[$1]} == active ]] || return 1
  if [[ ${wanted[$1]} == active ]]; then
    tasks=$(swarm node ps --quiet "$2") || die "docker node ps failed on $control"
    [[ $tasks ]] || return 1
    step "$1 has run tasks before, so its availability stays ${availability[$2]}. To change it: $command"
    return 0
  fi
  [[ ${wanted[$1]} == drain ]] || return 1
  read_local_data || die "the services could not be read on $control, so it is not known whether $1 has local data"
  for service in "${!runs_on[@]}"; do
    has_line "${runs_on[$service]}" "$2" || continue
    step "$1 is not drained, because $service has its data there. After you have moved the data: $command"
    return 0
  done
  return 1
}

# Nodes become active only after they are labelled: otherwise Swarm would place tasks without knowing their places.
set_availability() {
  local id=${ready_id[$1]-}
  if [[ $id && ${availability[$id]} == "${wanted[$1]}" ]]; then
    step "$1: availability is ${wanted[$1]} already"
    return
  fi
  if [[ $id ]] && keeps_availability "$1" "$id"; then return; fi
  step "$1: ${would}set availability to ${wanted[$1]}"
  [[ $dry_run ]] || update "$id" --availability "${wanted[$1]}" || exit 1
}

# Autoscaled nodes have no name in the plan: they join by themselves.
explain_pools() {
  local index
  for index in "${!pool_match[@]}"; do
    say "${pool_title[index]}: these nodes are autoscaled and were not joined. At startup, each of them needs the"
    say '  worker token (`docker swarm join-token worker` on a manager), a manager'\''s address, and'
    say '  `docker swarm join --availability drain --token TOKEN MANAGER:2377`;'
    say "  then labels.sh, which identifies them by ${pool_match[index]:-a match, which the spec must give}; then"
    say '  `docker node update --availability active NODE`.'
  done
}

label_step() {
  if [[ $dry_run ]] && { [[ -z $control ]] || ! all_ready; }; then
    step "would label ${#machines[@]} nodes, when all of them are Ready members"
    return
  fi
  step "${would}label ${#machines[@]} nodes"
  [[ $dry_run ]] || wait_until 120 'every machine to be one Ready node' all_ready || true
  label_all || exit 1
  read_swarm || die "docker node ls failed on $control"
}

stopped() {
  local code=$?
  close_connections
  ((code == 0 || at == 0)) ||
    complain "stopped in step $at of $total; fix the cause and run it again: it skips finished steps"
}

bootstrap() {
  local name
  declare -gA state=() is_manager=() node_id=() own_name=() host_name=() ready_id=() availability=() lost_manager=()
  control='' avoided_pool='' at=0 total=$((2 + 2 * ${#machines[@]}))
  [[ -z $ingress_mtu ]] || total=$((total + 1))
  check_addresses
  trap stopped EXIT
  check_machines
  for name in "${machines[@]}"; do
    if [[ -z $control && $at == 1 ]]; then init "$name"; else join "$name"; fi
    [[ $name != "${machines[0]}" ]] || make_ingress
  done
  label_step
  for name in "${machines[@]}"; do set_availability "$name"; done
  explain_pools
  if [[ $control ]]; then
    ask_for_swarm_id
    suggest_swarm_id
  fi
  if [[ $dry_run ]]; then say 'nothing was changed'; else say "done: ${#machines[@]} machines are one Swarm"; fi
  [[ $dry_run || " ${init_options[*]-} " != *' --autolock '* ]] ||
    say 'run `docker swarm unlock-key` on a manager and save the key: managers need it after each restart'
}

main() {
  local argument
  dry_run='' would=''
  way_options "$@"
  for argument in "${own_arguments[@]}"; do
    [[ $argument == --dry-run ]] || { complain "unknown argument $argument, see bootstrap.sh --help" && exit 2; }
    dry_run=yes would='would '
  done
  # Remote commands must not read the terminal's input.
  exec </dev/null
  plan
  machines_of_plan
  bootstrap
}
main "$@"
