# Tests source this file after engines_enter. It runs the scripts of the Redis recipe in its stand-in images, without
# Docker. So a test can choose the address of each task and the order of all events. A task is a digit, which ends its
# address.
# shellcheck shell=bash
# shellcheck disable=SC2154  # engines.sh sets engines_home

password=$' --a "b" \'c\' $d \\x41 #e %s ü\n{{f}} ' options=''
declare -A processes

# unpack IMAGES_DIR STACK SERVER: unpacks the images and the recipe's scripts. SERVER is redis or valkey. Its files go
# to the folder redis.
unpack() {
  local name image
  for name in redis haproxy; do
    image=${name/redis/$3}
    mkdir -p "$engines_home/$name"/{dev,proc}
    tar -xOf "$1/$image.tar" "$(tar -xOf "$1/$image.tar" manifest.json |
      jq -r --arg name "$image:" '.[] | select(.RepoTags[0] | contains($name)) | .Layers[0]')" | tar -x -C "$engines_home/$name"
    touch "$engines_home/$name/dev/"{null,urandom}
  done
  script_of "$2" redis-member1 >"$engines_home/redis/script"
  script_of "$2" redis >"$engines_home/haproxy/script"
}

script_of() {
  /usr/bin/python3 -c 'import sys, yaml
print(yaml.safe_load(sys.stdin)["services"][sys.argv[1]]["entrypoint"][2].replace("$$", "$"))' "$2" <"$1"
}

address() { echo "192.0.2.$1"; }
link() { ip -n switch link set "p$1" "$2"; }
on() { nsenter --net="/run/netns/t$1" "${@:2}"; }

plug_in() {
  if [[ ! -e /run/netns/t$1 ]]; then
    ip netns add "t$1"
    ip link add "p$1" netns switch type veth peer name eth0 netns "t$1"
    ip -n switch link set "p$1" master switch
    ip -n "t$1" address add "$(address "$1")/24" dev eth0
    ip -n "t$1" link set lo up
    ip -n "t$1" link set eth0 up
  fi
  link "$1" up
}

# run_script TASK IMAGE USER DISK VARIABLE=VALUE...: runs the recipe's script for that image in the background.
run_script() {
  mkdir -p "$4"
  chown "$3" "$4"
  # shellcheck disable=SC2016  # for the inner shell
  env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin REDIS_PASSWORD="$password" REDIS_OPTIONS="$options" "${@:5}" \
    nsenter --net="/run/netns/t$1" unshare --mount --pid --fork --kill-child sh -ec '
      mount -t tmpfs task "$1/tmp"
      mount -t proc task "$1/proc"
      mount --bind "$3" "$1/data"
      for device in null urandom; do mount --bind "/dev/$device" "$1/dev/$device"; done
      chroot --userspec "$2" "$1" /bin/sh /script' sh "$engines_home/$2" "$3" "$4" >>"$engines_home/$2-$1.log" 2>&1 &
}

# start TASK MEMBER: starts a member. /etc/hosts stands in for Docker's DNS.
start() {
  plug_in "$1"
  echo "$(address "$1") redis-member$2" >"$engines_home/$2.host"
  cat "$engines_home"/*.host >"$engines_home/redis/etc/hosts"
  run_script "$1" redis 999:1000 "$engines_home/disk$2" "OWN_NAME=redis-member$2"
  processes[$1]=$!
  disown
}

# start_proxy TASK: starts a proxy that shares the address of that task, and is cut off with it.
start_proxy() {
  plug_in "$1"
  run_script "$1" haproxy 99:99 "$engines_home/no-disk" "REDIS_SERVERS=$(echo 192.0.2.{1,2,3}:6380)"
  disown
}

is_silent() { [[ -z $(on "$1" ss -Htln 'sport != :6379') ]]; }

power_off() {
  local task
  for task; do link "$task" down; done
  for task; do kill -KILL "${processes[$task]}"; done
  for task; do wait_for 60 is_silent "$task"; done
}

lose_disk() { rm -r "${engines_home:?}/disk$1"; }

# redis_on TASK PORT ARGUMENT...: runs redis-cli in the network namespace of that task.
redis_on() {
  local variables=()
  [[ -z $password ]] || variables=("REDISCLI_AUTH=$password")
  on "$1" env "${variables[@]}" redis-cli -p "${@:2}" 2>/dev/null
}

show_logs() { tail -n 60 "$engines_home"/*.log >&2; }
