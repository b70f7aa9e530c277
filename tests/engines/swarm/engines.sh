# Sourced by the tests that need real Docker engines: several of them side by side on this machine, as a switch and
# one network namespace each. All of it lives in one private mount and PID namespace, with a tmpfs on /run, and ends
# with it, also by kill -9: no process, mount, namespace, address or file is left.
#
#   engines_or_skip            ends the test with 77 where engines cannot run (tests/support/oracle says what that means)
#   engines_enter "$0" "$@"    starts this script again inside the namespaces; there it returns
#   engine_start NAME ADDRESS  boots an engine whose host name is NAME; returns at once
#   engines_wait               until all of them answer
#   engine_socket NAME         where it listens; NAME or ADDRESS
#   engine_stop NAME           as a power cut: kill -9
#   engine_start_again NAME    after engine_stop, with the state that it left; returns at once
#   engine_power_off NAME...   as a power cut of whole machines: first their cables, then their engines and containers
#   engine_power_on NAME...    after engine_power_off; returns when they answer
#   engine_join NAME TOKEN ADDRESS [OPTION...]  joins the Swarm of the manager at ADDRESS; returns when it is a member
#   engine_change NAME ARGUMENT...  runs docker there, for changes of nodes and services; says nothing if they succeed
#   swarmplan_on_path PROGRAM  makes it the `swarmplan` that plan/deploy.sh and printed commands find
#   wait_for SECONDS COMMAND...  until COMMAND succeeds
#   engine_options=(...)       further options of dockerd, for engines that start from then on
#
# Which engine: the dockerd, containerd, runc and docker that come first in PATH.
# shellcheck shell=bash

engines_home=/run/engines
engine_options=()

engines_or_skip() {
  local reason='' program
  for program in dockerd docker containerd runc ip nsenter unshare mount; do
    command -v "$program" >/dev/null || reason+="$program is missing; "
  done
  ! ldd "$(command -v busybox)" &>/dev/null || reason+='the images need the busybox of the package busybox-static; '
  [[ $(id -u) == 0 ]] || reason+='not root; '
  [[ $reason ]] || unshare -m -p -n --fork true 2>/dev/null || reason+='no right to make namespaces; '
  [[ $reason ]] || return 0
  printf '%s\n' '' "########## ${0##*/}: ${reason%; }: real engines cannot run here" '' >&2
  exit 77
}

engines_enter() {
  if [[ ${ENGINES_INSIDE-} == "$$" ]]; then
    trap engines_leave EXIT
    trap 'exit 143' TERM
    trap 'exit 130' INT
    mount -t tmpfs -o mode=755 engines /run
    mkdir -p "$engines_home" /run/netns
    engines_without_names
    ip netns add switch
    ip -n switch link add switch type bridge
    ip -n switch link set switch up
    return
  fi
  ENGINES_INSIDE=1 exec unshare --mount --propagation private --pid --fork --kill-child --mount-proc "$BASH" "$@"
}

# No name server: an engine that asks a registry for an image that it has learns at once that there is none.
engines_without_names() {
  local file
  file=$(realpath -m /etc/resolv.conf)
  if [[ $file == /run/* ]]; then
    mkdir -p "${file%/*}"
    echo 'nameserver 127.0.0.1' >"$file"
  elif [[ -e $file ]]; then
    echo 'nameserver 127.0.0.1' >"$engines_home/resolv.conf"
    mount --bind "$engines_home/resolv.conf" "$file"
  fi
}

# What ends with the namespaces ends here already, so that the cgroups of containers, which would stay, can go.
engines_leave() {
  [[ $$ == 1 ]] || return 0
  disown -a  # or bash would tell of every end
  kill -KILL -1 2>/dev/null || true
  wait_for 20 engines_alone || true
  local data
  for data in "$engines_home"/*/data/containers/*; do
    find /sys/fs/cgroup -depth -type d -path "*/docker/${data##*/}" -exec rmdir {} + 2>/dev/null || true
  done
}

engines_alone() {
  local processes=(/proc/[0-9]*)
  ((${#processes[@]} == 1))
}

# engine_start NAME ADDRESS
engine_start() {
  local name=$1 address=$2 number
  number=$(find "$engines_home" -mindepth 1 -maxdepth 1 -type d | wc -l)
  local home=$engines_home/$number
  mkdir "$home"
  ln -s "$home/sock" "$engines_home/$name.sock"
  ln -s "$home/sock" "$engines_home/$address.sock"
  ip netns add "e$number"
  ip link add "p$number" netns switch type veth peer name eth0 netns "e$number"
  ip -n switch link set "p$number" master switch up
  ip -n "e$number" link set lo up
  ip -n "e$number" address add "$address/24" dev eth0
  ip -n "e$number" link set eth0 up
  ip -n "e$number" route add default dev eth0
  engine_run "$name" "$home"
}

# engine_run NAME HOME
engine_run() {
  # shellcheck disable=SC2016  # for the inner shell
  # Not `ip netns exec`: it would mount a new /sys, without the cgroups that dockerd looks for.
  nsenter --net="/run/netns/e${2##*/}" unshare --uts --mount "$BASH" -c '
    hostname "$1" && mkdir -p /run/docker && mount -t tmpfs docker /run/docker && shift && exec dockerd "$@"' \
    dockerd "$1" -H "unix://$2/sock" --data-root "$2/data" --exec-root "$2/exec" \
    --pidfile "$2/pid" --storage-driver vfs --bridge=none "${engine_options[@]}" >>"$2/log" 2>&1 </dev/null &
  echo "$!" >"$2/process"
  echo "$1" >"$2/name"
}

engine_socket() { printf 'unix://%s/%s.sock' "$engines_home" "$1"; }

engine_answers() { docker -H "$(engine_socket "$1")" version >/dev/null 2>&1; }

# An engine gives up if containerd does not answer within 15 s, which is short where many start at once. It is started
# again, as systemd would do.
engine_comes_up() {
  engine_answers "$1" && return
  local home
  home=$(dirname "$(readlink "$engines_home/$1.sock")")
  kill -0 "$(<"$home/process")" 2>/dev/null && return 1
  grep -m 1 -A 25 -E '^(panic|fatal error):' "$home/log" >&2 || true
  engine_start_again "$1"
  return 1
}

engines_wait() {
  local socket
  for socket in "$engines_home"/*.sock; do
    socket=${socket##*/}
    wait_for 300 engine_comes_up "${socket%.sock}" || {
      tail -n 20 "$(dirname "$(readlink "$engines_home/$socket")")/log" >&2
      return 1
    }
  done
}

engine_stop() {
  local home
  home=$(dirname "$(readlink "$engines_home/$1.sock")")
  kill -KILL "$(cat "$home/pid")"
}

engine_start_again() {
  local home
  home=$(dirname "$(readlink "$engines_home/$1.sock")")
  rm -f "$home/pid"
  engine_run "$(<"$home/name")" "$home"
}

engine_number() { basename "$(dirname "$(readlink "$engines_home/$1.sock")")"; }

# The cables go first, so that nothing says goodbye.
engine_power_off() {
  local name process processes
  for name; do ip -n switch link set "p$(engine_number "$name")" down; done
  for name; do
    mapfile -t processes < <(docker -H "$(engine_socket "$name")" ps -q |
      xargs -r docker -H "$(engine_socket "$name")" inspect --format '{{.State.Pid}}')
    engine_stop "$name"
    mapfile -t -O "${#processes[@]}" processes < <(ip netns pids "e$(engine_number "$name")")
    for process in "${processes[@]}"; do
      ((process == 0)) || kill -KILL "$process" 2>/dev/null || true # some end by themselves
    done
  done
}

engine_power_on() {
  local name
  for name; do
    ip -n switch link set "p$(engine_number "$name")" up
    engine_start_again "$name"
    disown # or bash would tell of its end
  done
  for name; do wait_for 300 engine_comes_up "$name"; done
}

# Docker's command gives up after 20 s, but the engine keeps trying.
engine_join() {
  local said
  said=$(docker -H "$(engine_socket "$1")" swarm join --token "$2" "${@:4}" "$3:2377" 2>&1) ||
    [[ $said == *'continue in the background'* ]] || { printf '%s\n' "$said" >&2 && return 1; }
  wait_for 300 engine_is_member "$1"
}

engine_is_member() {
  [[ $(docker -H "$(engine_socket "$1")" info --format '{{.Swarm.LocalNodeState}}' 2>/dev/null) == active ]]
}

# A node that reports its state at that moment refuses the change, as does a service that is given an address.
engine_change() {
  local said
  until said=$(docker -H "$(engine_socket "$1")" "${@:2}" 2>&1); do
    [[ $said == *'out of sequence'* ]] || { printf '%s\n' "$said" >&2 && return 1; }
  done
}

swarmplan_on_path() {
  mkdir /run/programs
  ln -s "$(realpath "$1")" /run/programs/swarmplan
  PATH=/run/programs:$PATH
}

# The longer it takes the less often it asks: each docker client that asks costs time that the engines need.
wait_for() {
  local limit=$((SECONDS + $1)) limited=$1 tenths=2
  shift
  until "$@"; do
    if ((SECONDS >= limit)); then
      printf 'waited %s s in vain: %s\n' "$limited" "$*" >&2
      return 1
    fi
    sleep "$((tenths / 10)).$((tenths % 10))"
    tenths=$((tenths < 20 ? tenths + 3 : 20))
  done
}
