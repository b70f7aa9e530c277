## The scripts log in once to each host. The Docker client takes no options for ssh, so a program with
## that name stands first on the PATH while they run.
# shellcheck shell=bash
## [functions]

# ---- One login for each host

ssh_folder=''

print_ssh_wrapper() {
  cat <<'END'
## This program is the only file in a new, private folder.
#!/bin/sh
# Runs ssh over one connection for each host. With --close, it ends these connections and removes its folder.
folder=${0%/*}
ssh=$(PATH=${PATH#*"$folder":} && command -v ssh)

if [ "${1-}" = --close ]; then
  for socket in "$folder"/socket-*; do
    if [ -S "$socket" ]; then "$ssh" -S "$socket" -O exit host 2>/dev/null; fi
  done
  exec rm -rf -- "$folder"
fi

is_openssh() { "$ssh" -V 2>&1 </dev/null | grep -q OpenSSH; }
has_control_path() {
  settings=$("$ssh" -G "$@" 2>/dev/null </dev/null) && printf '%s\n' "$settings" | grep -q '^controlpath '
}

# The first value of an option wins, so the last line counts unless the user has said `ControlPath none`.
is_sharing_allowed() {
  printf '%s\n' 'Include ~/.ssh/config' 'Include /etc/ssh/ssh_config' 'ControlPath unset' >"$folder/config-$$"
  is_openssh && ! has_control_path "$@" && has_control_path -F "$folder/config-$$" "$@"
}

# The Docker client always gives the same arguments, so their answer is kept.
kept=''
if [ -f "$folder/shared" ]; then read -r socket kept <"$folder/shared"; fi
if [ "$*" = "$kept" ] || is_sharing_allowed "$@"; then
  # Before OpenSSH 9.6, %C does not depend on the jump host.
  [ "$*" = "$kept" ] || socket=socket-$(printf '%s\n' "$settings" | grep '^proxy' | cksum | cut -d ' ' -f 1)
  case $* in *dial-stdio) [ "$kept" ] || printf '%s\n' "$socket $*" >"$folder/shared" ;; esac
  set -- -o ControlMaster=auto -o ControlPath="$folder/$socket-%C" -o ControlPersist=600 -o ServerAliveInterval=10 "$@"
fi
exec "$ssh" "$@"
END
}

# A script that sets another trap on EXIT must call `close_connections` in it.
share_connections() {
  command -v ssh >/dev/null || return 0
  # The path of a socket must be short, so TMPDIR is not used.
  ssh_folder=$(mktemp -d /tmp/swarmplan.XXXXXX 2>/dev/null) || return 0
  trap close_connections EXIT
  print_ssh_wrapper >"$ssh_folder/ssh"
  chmod +x "$ssh_folder/ssh"
  if [[ -x $ssh_folder/ssh ]]; then PATH=$ssh_folder:$PATH; fi # /tmp may be mounted with noexec.
}

# shellcheck disable=SC2317  # a trap calls it
close_connections() {
  if [[ $ssh_folder ]]; then sh "$ssh_folder/ssh" --close || true; fi
}
