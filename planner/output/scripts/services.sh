## This template becomes services.sh, which starts the services on each host. services_script.cpp adds the data.
# shellcheck shell=bash
# shellcheck disable=SC2154,SC2317  # the data sets folder and calls hosts_with
## [head]
#
# Runs on the operator's machine. Needs bash 4.4 or later; `services.sh --help` explains the options.
# Printed by swarmplan: to change it, change the spec and print it again.
#
# Texts for the shells of the hosts are in single quotes on purpose:
# shellcheck disable=SC2016,SC2209
set -euo pipefail
export LC_ALL=C
## [usage] follows the plan.

usage() {
  cat <<'END'
usage: services.sh [--dry-run] [--profile NAME] [HOST...]

Copies compose.yml to every service host of the plan, edge.yml to those at edges, and runs `docker compose up -d` there: one
host after another, so that the others serve meanwhile. If Docker fails on a host, the script stops, and all later hosts keep
what they have. A host that cannot be reached is left out and named at the end.

  --dry-run        check whether each host has the current file, without changing anything
  --profile NAME   also start the services that have this profile in the compose file

The files are those in the folder of this script, and with them .env, secrets and configs if they exist. On the host they are
in a folder in the home directory, which has the name of the plan. Configs, secrets and read-only mounts of a compose file
are copied from the folder of the spec into `files` there.

Set SWARMPLAN_ON=PROGRAM to run remote commands as `PROGRAM HOST COMMAND...` instead of through ssh. The remote user
must be allowed to run docker.

It may be run again at any time: Docker replaces only containers whose configuration or image changed.

Exit code: 0 done, 1 a host was not reached or failed, 2 invalid arguments.
END
}
## [main] follows remote.sh.

hosts=() sources=() copies=() staged=''
declare -A address_of=() file_of=()

# hosts_with FILE NAME=ADDRESS...: without an address, the name must lead to the host.
# shellcheck disable=SC2034  # find_ways reads address_of
hosts_with() {
  local host file=$1
  shift
  for host; do
    hosts+=("${host%=*}")
    file_of[${host%=*}]=$file
    address_of[${host%=*}]=${host##*=}
  done
}

# copy_to SOURCE COPY: a path from the folder of this script, and its path on the hosts.
# shellcheck disable=SC2317  # not every plan calls it
copy_to() { sources+=("$1") copies+=("$2"); }

# Run on a host, in its POSIX shell. $1: the folder, $2: compose.yml or edge.yml, $3: profiles; standard input: the files,
# or $2. The folder is private; the files keep their modes, because containers read them as other users.
start='umask 077 && mkdir -p "$HOME/$1" && cd "$HOME/$1" && tar -xpf - || exit 1
[ -z "$3" ] || export COMPOSE_PROFILES="$3"
[ "$2" = compose.yml ] || export COMPOSE_FILE="$2"
docker compose up -d'
look='docker compose version >/dev/null || exit 1
if cmp -s - "$HOME/$1/$2"; then echo "has this $2"; else echo "would get this $2"; fi'

# send_files FILE
send_files() {
  local file files=("$1")
  for file in .env secrets configs; do [[ ! -e $file ]] || files+=("$file"); done
  [[ ! $staged ]] || files+=(-C "$staged" "${copies[@]}")
  tar -cf - "${files[@]}"
}

# Puts the files of the spec's folder together as the hosts get them. Stops before any host is changed if one is missing.
stage_files() {
  local i copy
  ((${#sources[@]})) || return 0
  staged=$(mktemp -d)
  trap 'close_connections; chmod -R u+w "$staged" && rm -rf -- "$staged"' EXIT
  for i in "${!sources[@]}"; do
    copy=$staged/${copies[i]}
    [[ -e ${sources[i]} ]] || die "the compose file names ${sources[i]}, which was not found from $PWD"
    [[ -e $copy ]] || { mkdir -p -- "${copy%/*}" && cp -RLp -- "${sources[i]}" "$copy"; } || die "cannot read ${sources[i]}"
  done
}

main() {
  local argument dry_run='' profiles='' name file answer code at=0 chosen=() lost=()
  way_options "$@"
  set -- "${own_arguments[@]}"
  while (($#)); do
    argument=$1
    shift
    case $argument in
      --dry-run) dry_run=yes ;;
      --profile)
        (($#)) || { complain '--profile needs the name of a profile' && exit 2; }
        profiles+=${profiles:+,}$1
        shift
        ;;
      -*) complain "unknown argument $argument, see services.sh --help" && exit 2 ;;
      *) chosen+=("$argument") ;;
    esac
  done
  plan
  for name in "${chosen[@]}"; do
    [[ ${file_of[$name]-} ]] || { complain "$name is not a service host of this plan" && exit 2; }
  done
  ((${#chosen[@]})) || chosen=("${hosts[@]}")
  find_ways address_of replace "${chosen[@]}"
  refuse_wrong
  cd -- "$(dirname -- "$0")"
  for name in "${chosen[@]}"; do
    [[ -e ${file_of[$name]} ]] || die "there is no ${file_of[$name]} in $PWD"
  done
  stage_files
  for name in "${chosen[@]}"; do
    at=$((at + 1)) code=0 file=${file_of[$name]}
    if [[ $dry_run ]]; then
      answer=$(on "${way_of[$name]}" sh -c "$look" services.sh "$folder" "$file" 2>&1 <"./$file") || code=$?
    else
      answer=$(send_files "$file" | on "${way_of[$name]}" sh -c "$start" services.sh "$folder" "$file" "$profiles" 2>&1) ||
        code=$?
    fi
    if ((code == 0)); then
      [[ $dry_run ]] || answer='runs its services'
      say "[$at/${#chosen[@]}] $name $answer"
      continue
    fi
    lost+=("$name, ${way_of[$name]}: ${answer//[^[:print:]]/ }")
    if [[ ! $dry_run ]] && ((code != 255)); then break; fi # 255: ssh found no connection
  done
  ((${#lost[@]})) || exit 0
  complain 'these service hosts failed or were not reached:'
  for name in "${lost[@]}"; do complain "  $name"; done
  ((at == ${#chosen[@]})) || complain "stopped at host $at of ${#chosen[@]}: the remaining hosts were not changed"
  exit 1
}

main "$@"
