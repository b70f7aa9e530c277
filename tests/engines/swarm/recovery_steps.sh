# Sourced by recovery_on_engines: engines that are one Swarm, how they are lost, and the steps of the runbook. It needs
# engines.sh. Managers are m1, m2 …; all others join through m1.
# shellcheck shell=bash
# Go templates are in single quotes:
# shellcheck disable=SC2016

note() { printf '%4d s  %s\n' "$SECONDS" "$*" >&2; }

at() { timeout 180 docker -H "$(engine_socket "$1")" "${@:2}"; }
address() { if [[ $1 == worker ]]; then echo 192.0.2.20; else echo "192.0.2.1${1#m}"; fi; }
home_of() { dirname "$(readlink "$engines_home/$1.sock")"; }

# As wait_for, but asks every 3 s: the clients of many engines would be the load.
patiently() {
  local limit=$((SECONDS + $1))
  shift
  until "$@"; do
    ((SECONDS < limit)) || { note "in vain: $*" && return 1; }
    sleep 3
  done
}

manager_status() { at "$1" node ls --format '{{.ManagerStatus}}' 2>/dev/null; }
reachable() { [[ $(manager_status "$1" | grep -cE 'Leader|Reachable') == "$2" ]]; }
leads() { [[ $(manager_status "$1") == *Leader* ]]; }
without_leader() { [[ $(at "$1" node ls 2>&1) == *'does not have a leader'* ]]; }
membership() { at "$1" info --format '{{.Swarm.LocalNodeState}}/{{.Swarm.ControlAvailable}}' 2>/dev/null || true; }
works() { [[ $(membership "$1") == active/true ]]; }
settled() { [[ $(membership "$1") == @(active|error)/true ]] && leads "$1"; }
all_settled() {
  local name
  for name; do settled "$name" || return 1; done
}
gone() { ! kill -0 "$1" 2>/dev/null; }

shut_down() { # as `systemctl stop docker`
  local pid
  pid=$(cat "$(home_of "$1")/pid")
  kill -TERM "$pid"
  patiently 90 gone "$pid" || kill -KILL "$pid"
}

restart() { # as `systemctl restart docker`
  shut_down "$1"
  engine_start_again "$1"
  patiently 600 engine_answers "$1"
}

lose() { # as a power cut
  local home
  disown -a  # or bash reports the engine that is killed
  home=$(home_of "$1")
  ip -n switch link set "p${home##*/}" down
  engine_stop "$1"
  rm "$home/pid"
}

# Before 26.1.4 an engine that becomes a manager again asks the manager through which it joined, until docker restarts.
keeps_asking() {
  local version
  version=$(dockerd --version | sed -E 's/.* version ([0-9.]+).*/\1/')
  [[ $version != 26.1.4 && $(printf '%s\n' "$version" 26.1.4 | sort -V | head -n 1) == "$version" ]]
}

find_again() { # the same machine with its disk
  local home
  home=$(home_of "$1")
  ip -n switch link set "p${home##*/}" up
  engine_start_again "$1"
  patiently 600 engine_answers "$1"
}

start_engines() {
  local name
  if [[ ! -e root.tar ]]; then
    mkdir root
    cp "$(command -v busybox)" root/sleep
    tar -C root -cf root.tar .
  fi
  for name; do engine_start "$name" "$(address "$name")"; done
  for name; do patiently 600 engine_answers "$name"; done
  for name; do at "$name" import root.tar box:1 >/dev/null; done
}

begin_swarm() {
  at m1 swarm init --advertise-addr "$(address m1)" >/dev/null
  patiently 120 leads m1
}

join() { # join manager|worker NAME...
  local name token
  token=$(at m1 swarm join-token -q "$1")
  for name in "${@:2}"; do engine_join "$name" "$token" "$(address m1)"; done
}

# The address is what the runbook takes where the spec has none.
force() {
  at "$1" swarm init --force-new-cluster --advertise-addr "$(at "$1" info --format '{{.Swarm.NodeAddr}}'):2377"
}

# remove LEADER NAME...: until none of them is listed; on a slow machine the command may end without an answer.
remove() {
  patiently 360 removed "$@"
}
removed() {
  local name listed
  for name in "${@:2}"; do at "$1" node rm --force "$name" >/dev/null 2>&1 || true; done
  listed=$(at "$1" node ls --format '{{.Hostname}}') && ! grep -qxF "$(printf '%s\n' "${@:2}")" <<<"$listed"
}

# join_anew NAME THROUGH
join_anew() {
  local token
  token=$(at "$2" swarm join-token -q manager)
  at "$2" node rm --force "$1" >/dev/null && at "$1" swarm leave --force >/dev/null &&
    engine_join "$1" "$token" "$(address "$2")"
}

# mend NAME THROUGH: what the runbook does with a manager that does not print active/true; prints what it was, and the cure.
mend() {
  local state
  state=$(membership "$1")
  if [[ $state == active/true ]]; then
    echo itself
  elif [[ $state == error/true ]]; then
    restart "$1" && patiently 240 works "$1" && echo "$state:restart" || echo "$state:NOT"
  else
    join_anew "$1" "$2" && patiently 240 works "$1" && echo "$state:anew" || echo "$state:NOT"
  fi
}

# follow RUNBOOK.md HEADING WORD=VALUE...: runs the commands of that section as printed, with VALUE for each whole WORD, and
# those of a step "Wait until" until they succeed. What `join-token` prints runs on HOST.
follow() {
  local file=$1 heading=$2 line pair host='' printed limit
  shift 2
  for pair; do [[ $pair != HOST=* ]] || host=${pair#*=}; done
  while read -r limit line; do
    for pair; do line=$(sed -E "s/\\b${pair%%=*}\\b/${pair#*=}/g" <<<"$line"); done
    note "$line"
    patiently "$limit" printing "$line" || return 1
    [[ $line != *join-token* ]] || ssh "$host" "$(grep -o 'docker swarm join .*' <<<"$printed")" >/dev/null || return 1
  done < <(awk -v heading="$heading" '/^#/ { inside = index($0, heading) } /^```/ { code = !code; next }
    /^\*\*/ { limit = /^\*\*[a-z]\. Wait until/ ? 300 : 0 } inside && code { print limit, $0 }' "$file")
}
printing() { printed=$(eval "$1" </dev/null); }

# ssh ADDRESS COMMAND: on the engine there. `sudo` and `systemctl` do what they do on a host of its own.
ssh() {
  local name home
  home=$(dirname "$(readlink "$engines_home/$1.sock")")
  name=$(basename "$(find "$engines_home" -maxdepth 1 -name '[mw]*.sock' -lname "$home/sock")" .sock)
  shift
  (
    export DOCKER_HOST
    DOCKER_HOST=$(engine_socket "$name")
    sudo() { "$@"; }
    systemctl() {
      case "$*" in
        'stop docker.socket docker') shut_down "$name" ;;
        'start docker') engine_start_again "$name" && patiently 600 engine_answers "$name" ;;
        'restart docker') restart "$name" ;;
        *) return 1 ;;
      esac
    }
    eval "${*//\/var\/lib\/docker/$home\/data}"
  )
}
