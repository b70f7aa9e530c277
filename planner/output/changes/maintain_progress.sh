## Reads and writes the progress file from which maintain.sh resumes. This file is inserted after move_tasks.sh.
## Version 1 of the format has a checksum as its task, and no seen/ lines. Version 2 has no spread/ lines.
## Lines of other kinds are ignored.
# shellcheck shell=bash
# shellcheck disable=SC2004,SC2034,SC2154  # the script has the other half of some variables
## [functions]

# ---- The progress file. Each line is KEY VALUE, and a later line replaces an earlier one:
#   task                 maintain:RELEASE
#   tasks/BATCH/SERVICE  how many of its tasks ran before the batch
#   was/NODE             the work on the node has begun, and it had this availability
#   seen/NODE            the boot in which it answered as that node
#   worked/NODE          the command of --run has ended
#   boot/NODE            it was told to reboot in this boot
#   spread/SERVICE       the update that spreads it after this batch has begun
#   done/BATCH           the work on all nodes that have begun has ended

unfinished=()
declare -A noted=() was_spread=()

remember() {
  local name=${1##*/}
  noted[$1]=$2
  case $1 in
    was/*)
      unfinished+=("$name")
      noted[worked/$name]='' noted[boot/$name]=''
      ;;
    tasks/*) if [[ $2 == +([0-9]) ]]; then had[$name]=$2; fi ;;
    spread/?*) was_spread[$name]=yes ;;
    done/*) unfinished=() had=() was_spread=() ;;
  esac
}

# note KEY VALUE
note() {
  remember "$@"
  printf '%s %s\n' "$1" "$2" >>"$progress" || die "cannot write $progress"
}

is_waived() {
  [[ $1 == tasks/* ]] || return 1
  is_allowed "missing:${1##*/}"
}

has_this_task() {
  case ${noted[task]-} in
    "maintain:$release") true ;;
    +([0-9])' '+([0-9])) true ;; # the checksum of version 1
    *) false ;;
  esac
}

may_have_rebooted() {
  if [[ $dry_run ]]; then return 0; fi
  [[ $reboot ]]
}

was_rebooted_if_asked() {
  [[ $reboot ]] || return 0
  [[ ${noted[boot/$1]-} ]]
}

# fits_this_run KEY: the line is about a node of this plan, and about the same kind of work.
fits_this_run() {
  local name=${1#*/}
  case $1 in
    was/?*) [[ ${planned_as[$name]-} ]] ;;
    boot/*) if [[ ${noted[$1]} ]]; then may_have_rebooted; fi ;;
    worked/*) if [[ ${noted[$1]} ]]; then was_rebooted_if_asked "$name"; fi ;;
  esac
}

is_of_this_run() {
  local key
  has_this_task || return 1
  for key in "${!noted[@]}"; do
    fits_this_run "$key" || return 1
  done
}

read_progress() {
  local key value
  [[ -s $progress ]] || return 0
  while read -r key value; do
    [[ $key ]] || continue
    is_waived "$key" || remember "$key" "$value"
  done <"$progress"
  is_of_this_run ||
    refuse "$progress belongs to another script or other options: finish that run, or choose a file with --progress"
  settling=${unfinished[*]}
}
