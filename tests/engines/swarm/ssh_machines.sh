# Tests source this file after engines.sh. It makes an engine a machine with an sshd and a boot ID, on which
# `systemctl reboot` restarts both. Only the user `keeper` may log in, who is not the local user.
# shellcheck shell=bash
# shellcheck disable=SC2154  # engines.sh sets engines_home

# ssh finds its files by the first entry for the user ID, so the local user comes before root.
prepare_machines() {
  export HOME=$engines_home/home
  unset SWARMPLAN_ON SSH_AUTH_SOCK
  mkdir -p "$HOME"/{.ssh,bin} /run/sshd
  { printf "%s:*:0:0::$HOME:/bin/sh\n" desk keeper && cat /etc/passwd; } >"$HOME/passwd"
  mount --bind "$HOME/passwd" /etc/passwd
  ssh-keygen -q -t ed25519 -N '' -f "$HOME/.ssh/id_ed25519"
  cp "$HOME/.ssh/id_ed25519.pub" "$HOME/.ssh/authorized_keys"
  mkfifo "$HOME/reboots"
  cat >"$HOME/bin/systemctl" <<END
#!/bin/sh
[ "\$*" = reboot ] && echo "\$MACHINE" >'$HOME/reboots'
END
  chmod +x "$HOME/bin/systemctl"
}

# start_sshd NAME
start_sshd() {
  [[ -e $HOME/$1.key ]] || ssh-keygen -q -t ed25519 -N '' -f "$HOME/$1.key"
  cat /proc/sys/kernel/random/uuid >"$HOME/$1.boot"
  # shellcheck disable=SC2016  # for the inner shell
  nsenter --net="/run/netns/e$(engine_number "$1")" unshare --mount sh -c \
    'mount --bind "$0" /proc/sys/kernel/random/boot_id && exec "$@"' "$HOME/$1.boot" \
    "$(command -v sshd)" -f /dev/null -h "$HOME/$1.key" -E "$HOME/sshd.log" -o StrictModes=no -o PidFile=none \
    -o PasswordAuthentication=no -o AllowUsers=keeper \
    -o "SetEnv=PATH=$HOME/bin:$PATH MACHINE=$1 DOCKER_HOST=$(engine_socket "$1")"
}

has_ended() { [[ $(ps -o state= -p "$1") != [RSD] ]]; }

# As on a real machine, the engine stops first, and the network is gone before all connections are closed.
shut_down() {
  local number engine
  number=$(engine_number "$1")
  engine=$(<"$engines_home/$number/pid")
  kill "$engine"
  wait_for 120 has_ended "$engine"
  ip -n switch link set "p$number" down
  ip netns pids "e$number" | xargs -r kill -KILL 2>/dev/null || true # Some end by themselves.
}

# serve_reboots COMMAND...: reboots each machine that asks for it. While one is off, the command runs with its name.
# The file `rebooted` gets a line when a machine asks, and `booted` when it is back.
serve_reboots() {
  local name
  while read -r name; do
    echo "$name" >>rebooted
    shut_down "$name"
    "$@" "$name"
    start_sshd "$name"
    engine_power_on "$name"
    echo "$name" >>booted
  done <>"$HOME/reboots"
}
