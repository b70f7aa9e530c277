#!/usr/bin/env bash
# Node labels of the Swarm network.
#
# Needs bash 4.4 or later and a docker client that reaches a manager: run it there, or set DOCKER_HOST or the context.
# `labels.sh --help` explains more. Printed by swarmplan: to change it, change the spec and print it again.
#
# Label values and Docker templates are in single quotes on purpose:
# shellcheck disable=SC1003,SC2016
set -euo pipefail
export LC_ALL=C

swarm_id=''

# The plan: each set of labels, followed by the nodes and pools that have it.
plan() {
  shared_paths=()
  whole_swarm=()
  labelled group=eu region=eu.fra role=manager zone=eu.fra.a
  nodes fra-1
  labelled group=eu region=eu.fra role=loadbalancer zone=eu.fra.a
  nodes fra-2
  labelled data=accounts group=eu region=eu.fra role=worker zone=eu.fra.a
  nodes fra-3
  labelled group=eu region=eu.fra role=loadbalancer zone=eu.fra.b
  nodes fra-4
  labelled group=eu region=eu.fra role=worker zone=eu.fra.b
  nodes fra-5
  labelled group=us region=us.nyc role=manager zone=us.nyc.a
  nodes nyc-1
  labelled group=us region=us.nyc role=loadbalancer zone=us.nyc.a
  nodes nyc-2
  labelled group=us region=us.nyc role=worker zone=us.nyc.a
  nodes nyc-3
  labelled group=us region=us.nyc role=loadbalancer zone=us.nyc.b
  nodes nyc-4
  labelled group=us region=us.nyc role=worker zone=us.nyc.b
  nodes nyc-5
  labelled group=us region=us.sfo role=manager zone=us.sfo.a
  nodes sfo-1
  labelled group=us region=us.sfo role=loadbalancer zone=us.sfo.a
  nodes sfo-2
  labelled group=us region=us.sfo role=worker zone=us.sfo.a
  nodes sfo-3
  labelled group=us region=us.sfo role=loadbalancer zone=us.sfo.b
  nodes sfo-4
  labelled group=us region=us.sfo role=worker zone=us.sfo.b
  nodes sfo-5
  labelled group=ca region=ca.tor role=loadbalancer zone=ca.tor.a
  nodes tor-1
  labelled group=ca region=ca.tor role=worker zone=ca.tor.a
  nodes tor-2
  labelled group=ca region=ca.tor role=loadbalancer zone=ca.tor.b
  nodes tor-3
  labelled group=ca region=ca.tor role=worker zone=ca.tor.b
  nodes tor-4
  labelled group=ap region=ap.sgp role=manager zone=ap.sgp.a
  nodes sgp-1
  labelled group=ap region=ap.sgp role=loadbalancer zone=ap.sgp.a
  nodes sgp-2
  labelled group=ap region=ap.sgp role=worker zone=ap.sgp.a
  nodes sgp-3
  labelled group=ap region=ap.sgp role=loadbalancer zone=ap.sgp.b
  nodes sgp-4
  labelled group=ap region=ap.sgp role=worker zone=ap.sgp.b
  nodes sgp-5
  labelled group=ap region=ap.syd role=manager zone=ap.syd.a
  nodes syd-1
  labelled group=ap region=ap.syd role=loadbalancer zone=ap.syd.a
  nodes syd-2
  labelled group=ap region=ap.syd role=worker zone=ap.syd.a
  nodes syd-3
  labelled group=ap region=ap.syd role=loadbalancer zone=ap.syd.b
  nodes syd-4
  labelled group=ap region=ap.syd role=worker zone=ap.syd.b
  nodes syd-5
}

# ==== The plan ends here. The rest of this script is the same in every plan of this swarmplan release. ====

usage() {
  cat <<'END'
usage: labels.sh [--dry-run] [--allow WHAT]...

Labels each node of a Swarm with its location (such as region and zone), its role and the custom labels of the spec.

  --dry-run              print the changes without making them
  --allow data:SERVICE   label the nodes even if this service may then start without its data
  --allow swarm          label the nodes even if the Swarm's ID differs from swarm_id in the spec

Each host name in the plan must match exactly one Ready node. Otherwise the script lists the host names that do not,
and changes nothing. Autoscaled nodes are identified by their pool's `match`.
The script is safe to run again: it only adds missing labels and corrects wrong ones, and it never
removes one. To remove a label that is no longer in the spec, run `docker node update --label-rm KEY NODE`.
Changing a label that a placement constraint uses can move running tasks. If a label pins a service to its local data,
the script refuses to move that label or to add it to a second node.

Exit code: 0 done, 1 refused or failed, 2 unknown arguments.
END
}

self=labels.sh
swarm() { docker "$@"; }
say() { printf '%s\n' "$*"; }
complain() { printf '%s: %s\n' "$self" "$*" >&2; }
die() {
  complain "$@"
  exit 1
}

if ((BASH_VERSINFO[0] * 100 + BASH_VERSINFO[1] < 404)); then
  complain "this is bash $BASH_VERSION, 4.4 or later is needed"
  exit 2
fi

# ---- One login for each host

ssh_folder=''

print_ssh_wrapper() {
  cat <<'END'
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

# Sets `reached_manager` to the host name of the manager that answers, and `reached_id` to the ID of its Swarm.
ask_for_swarm_id() {
  local answer
  answer=$(swarm info --format '{{with .Swarm.Cluster}}{{.ID}}{{end}}|{{.Name}}' 2>/dev/null) || answer='|'
  answer=${answer##*$'\n'}
  reached_id=${answer%%|*}
  reached_manager=${answer#*|}
  reached_manager=${reached_manager//[^[:print:]]/?}
}

# has_planned_id [WAY-OUT]: fails with a message if the spec names another Swarm. It follows `ask_for_swarm_id`.
has_planned_id() {
  if [[ -z $swarm_id || $reached_id == "$swarm_id" ]]; then return 0; fi
  if [[ $reached_id ]]; then
    complain "nothing was changed: $reached_manager is a manager of the Swarm $reached_id," \
      "but the spec has swarm_id = \"$swarm_id\"."
  else
    complain "nothing was changed: docker info shows no Swarm ID to compare with swarm_id = \"$swarm_id\" in the spec."
  fi
  complain "Connect to the right Swarm, or correct swarm_id${1:+, or add $1}."
  return 1
}

# is_planned_swarm WAY-OUT: it is empty if no option skips the check.
is_planned_swarm() {
  [[ $swarm_id ]] || return 0
  ask_for_swarm_id
  has_planned_id "$@"
}

suggest_swarm_id() {
  if [[ $reached_id && $reached_id != "$swarm_id" ]]; then
    say "To keep the scripts from changing another Swarm, write swarm_id = \"$reached_id\" under [cluster]."
  fi
}

# The nodes of the Swarm: Ready ones by host name, the others as text, their properties by node id.
# shellcheck disable=SC2034  # not every script reads all of these
read_swarm() {
  declare -gA ready_id=() ready_count=() ready_list=() not_ready=()
  declare -gA host_name=() manager_status=() availability=() lost_manager=()
  ready_ids=()
  local list id status available manager host
  list=$(swarm node ls --format '{{.ID}}|{{.Status}}|{{.Availability}}|{{.ManagerStatus}}|{{.Hostname}}') || return 1
  while IFS='|' read -r id status available manager host; do
    [[ $id && $host ]] || continue
    host_name[$id]=$host
    manager_status[$id]=$manager
    availability[$id]=${available,,}
    if [[ $status == Ready ]]; then
      ready_ids+=("$id")
      ready_id[$host]=$id
      ready_count[$host]=$((${ready_count[$host]-0} + 1))
      ready_list[$host]+=" $id"
    else
      not_ready[$host]+=" $id is $status"
      [[ -z $manager ]] || lost_manager[$host]+=" $id"
    fi
  done <<<"$list"
}

# inspect ID...: the address, engine labels and node labels of these nodes.
inspect() {
  local field id='' format
  format='{{$end := "\x00"}}I{{.ID}}{{$end}}A{{.Status.Addr}}{{$end}}'
  format+='{{range $k, $v := .Description.Engine.Labels}}E{{$k}}={{$v}}{{$end}}{{end}}'
  format+='{{range $k, $v := .Spec.Labels}}L{{$k}}={{$v}}{{$end}}{{end}}'
  while IFS= read -r -d '' field; do
    field=${field#$'\n'}
    case $field in
      I*) id=${field#I} ;;
      A*) address_of[$id]=${field#A} ;;
      E*=*) field=${field#E} engine_label[$id/${field%%=*}]="=${field#*=}" ;;
      L*=*) field=${field#L} node_label[$id/${field%%=*}]="=${field#*=}" ;;
    esac
  done < <(swarm node inspect --format "$format" "$@")
}

# ---- The running services. A value that is a list has one entry on each line.

gap=$'\x1f'                     # stands between the fields of a line
lookup_prefix=swarmplan-lookup- # deploy.sh looks up images through services with such a name
old_lookups=()

# rows TEMPLATE ARGUMENT...: runs docker with a template in which | ends a field and ; ends a line.
rows() {
  local template=${1//|/$gap}
  swarm "${@:2}" --format "${template//;/'{{println}}'}"
}

# has_line LIST ENTRY
has_line() { [[ $'\n'$1 == *$'\n'"$2"$'\n'* ]]; }

# names_of IDS: prints the host names of these nodes.
names_of() {
  local id list=''
  for id in $1; do list+=" or ${host_name[$id]-$id}"; done
  list=${list//[^[:print:]]/?}
  printf %s "${list# or }"
}

running_template='{{$name := .Spec.Name}}service|{{$name}}|{{.ID}}|{{with .Spec.Mode.Replicated}}{{.Replicas}}{{end}};'
running_template+='labels|{{$name}}|{{index .Spec.Labels "com.docker.stack.namespace"}}|'
running_template+='{{index .Spec.Labels "com.docker.stack.image"}}|{{index .Spec.Labels "swarmplan.data"}};'
running_template+='mode|{{$name}}|{{with .Spec.Mode}}{{if .Global}}global{{else if .GlobalJob}}global-job'
running_template+='{{else if .ReplicatedJob}}replicated-job{{else}}replicated{{end}}{{end}};'
running_template+='{{range .Endpoint.Ports}}port|{{$name}}|{{.PublishedPort}}/{{.Protocol}}|{{.PublishMode}};{{end}}'
running_template+='{{with .Spec.TaskTemplate.Placement}}{{range .Constraints}}constraint|{{$name}}|{{.}};{{end}}{{end}}'
running_template+='{{with .Spec.TaskTemplate.ContainerSpec}}image|{{$name}}|{{.Image}};'
running_template+='{{range .Env}}{{if eq (index (split . "=") 0) "PGDATA"}}pgdata|{{$name}}|{{.}};{{end}}{{end}}'
running_template+='{{range .Mounts}}target|{{$name}}|{{.Target}};{{if not .ReadOnly}}'
running_template+='{{.Type}}|{{$name}}|{{.Target}}|{{.Source}}|{{json .VolumeOptions}};{{end}}{{end}}{{end}}'

# `image_of` has an image as its stack file names it, and `exact_image_of` as it runs, often with a digest.
# shellcheck disable=SC2034  # not every script uses all of them
read_running_services() {
  declare -gA service_named=() stack_of=() services_in=() image_of=() exact_image_of=() constraints_of=()
  declare -gA replicas_of=() mode_of=() ports_of=() pgdata_of=() stated_reach=()
  declare -gA targets_of=() saved_targets_of=() mounts_of=() data_of=() reach_of=()
  local list kind name first second third names=()
  old_lookups=() service_rows=''
  list=$(swarm service ls --format '{{.Name}}') || return 1
  for name in $list; do
    if [[ $name == "$lookup_prefix"* ]]; then old_lookups+=("$name"); else names+=("$name"); fi
  done
  ((${#names[@]})) || return 0
  service_rows=$(rows "$running_template" service inspect "${names[@]}") || return 1
  while IFS=$gap read -r kind name first second third; do
    case $kind in
      service) service_named[$first]=$name replicas_of[$name]=$second ;;
      labels)
        stack_of[$name]=$first image_of[$name]=$second stated_reach[$name]=${third,,}
        if [[ $first ]]; then services_in[$first]+=$name$'\n'; fi
        ;;
      mode) mode_of[$name]=$first ;;
      port) ports_of[$name]+="$first $second"$'\n' ;;
      constraint) constraints_of[$name]+=$first$'\n' ;;
      image) exact_image_of[$name]=$first ;;
      pgdata) pgdata_of[$name]=${first#*=} ;;
      target) targets_of[$name]+=${first%/}$'\n' ;;
      volume | bind | cluster)
        if [[ $second ]]; then saved_targets_of[$name]+=${first%/}$'\n'; fi
        [[ $kind == cluster ]] || note_mount "$name" "$first" "$second" "$third"
        ;;
    esac
  done <<<"$service_rows"
}

# has_run STATE ERROR: the task has been started on its node.
has_run() { [[ $1 == *' '@(Running|Shutdown|Failed|Complete|Orphaned)* || $2 == *'no longer meets'* ]]; }

# read_tasks SERVICE...: sets `runs_on` to their nodes, and `ran_on` to those of ended tasks, the latest first.
# shellcheck disable=SC2034  # not every script uses all of them
read_tasks() {
  declare -gA runs_on=() ran_on=() errors_of=() has_pending_task=() tasks_of=()
  local list task node state error id name
  (($#)) || return 0
  list=$(rows '{{.Name}}|{{.Node}}|{{.DesiredState}} {{.CurrentState}}|{{.Error}}|{{.ID}}' \
    service ps --no-resolve --no-trunc "$@") || return 1
  while IFS=$gap read -r task node state error id; do
    [[ $task ]] || continue
    name=${service_named[${task%%.*}]}
    tasks_of[$name]+=" $id"
    if [[ $state == @(Running|Complete)' Pending'* ]]; then has_pending_task[$name]=yes; fi
    [[ $node && ${host_name[$node]-} ]] || continue
    errors_of[$name]+=$error$'\n'
    if [[ $state == 'Running Running'* ]]; then
      runs_on[$name]+=$node$'\n'
    elif has_run "$state" "$error" && ! has_line "${ran_on[$name]-}" "$node"; then
      ran_on[$name]+=$node$'\n'
    fi
  done <<<"$list"
}

# ---- The nodes that meet constraints

declare -A platform=()

# Few constraints need the platforms, so they are read on demand.
read_platforms() {
  local id both
  ((${#platform[@]} == 0)) || return 0
  while IFS=$gap read -r id both; do
    platform[$id]=$both
  done < <(rows '{{.ID}}|{{.Description.Platform.OS}}/{{.Description.Platform.Architecture}}' \
    node inspect "${!host_name[@]}")
  ((${#platform[@]} == ${#host_name[@]})) || die 'docker node inspect failed, so it is not known where tasks may run.'
}

# split_constraint TEXT: sets `key`, `sign` and `value`.
split_constraint() {
  local constraint_form='^ *([^ =!]+) *(==|!=) *(.*[^ ]) *$'
  [[ $1 =~ $constraint_form ]] || return 1
  key=${BASH_REMATCH[1]} sign=${BASH_REMATCH[2]} value=${BASH_REMATCH[3]}
}

# meets ID: tests the constraint that was split last. Every node meets one that this script does not know.
meets() {
  local own
  case ${key,,} in
    node.id) own=$1 ;;
    node.hostname) own=${host_name[$1]} ;;
    node.role) if [[ ${manager_status[$1]} ]]; then own=manager; else own=worker; fi ;;
    node.platform.os) own=${platform[$1]%/*} ;;
    node.platform.arch) own=${platform[$1]#*/} ;;
    node.labels.*) own=${node_label[$1/${key#*.*.}]-} ;;
    engine.labels.*) own=${engine_label[$1/${key#*.*.}]-} ;;
    *) return 0 ;;
  esac
  own=${own#=}
  if [[ ${own,,} == "${value,,}" ]]; then [[ $sign == '==' ]]; else [[ $sign == '!=' ]]; fi
}

takes_tasks() { [[ ${availability[$1]} == active && ${ready_list[${host_name[$1]}]-} == *" $1"* ]]; }

# find_nodes CONSTRAINTS: sets `fitting` to the nodes that meet them, and `usable` to those that take tasks now.
find_nodes() {
  local id constraint key sign value left=${!host_name[*]}
  if [[ ${1,,} == *node.platform.* ]]; then read_platforms; fi
  while IFS= read -r constraint; do
    split_constraint "$constraint" || continue
    fitting=''
    for id in $left; do
      if meets "$id"; then fitting+=" $id"; fi
    done
    left=$fitting
  done <<<"$1"
  fitting='' usable=''
  for id in $left; do
    fitting+=$id$'\n'
    if takes_tasks "$id"; then usable+=$id$'\n'; fi
  done
}

# ---- What the options and the paths of a mount say about its data

shared_driver='(^|[^a-z])(nfs|cifs|smb|smbfs|ceph|cephfs|gluster|glusterfs|efs|juicefs|seaweedfs|moosefs|lizardfs|lustre|beegfs)($|[^a-z])|(^|[^a-z])(rbd|azurefile|filestore|netshare|sshfs|rclone|gcsfuse)($|[^a-z])|s3fs'
zone_driver='(^|[^a-z])(ebs|gce|gcepd|cinder|dobs|azureud|azuredisk|hetzner|hcloud|linode|scaleway)($|[^a-z])'
shared_type='(^|[^a-z])(nfs|cifs|smb|smbfs|ceph|cephfs|gluster|glusterfs|efs|juicefs|seaweedfs|moosefs|lizardfs|lustre|beegfs)($|[^a-z])'
system_path='^(/proc|/sys|/boot|/lib/modules|/usr/share/zoneinfo|/usr/bin|/usr/local/bin|/usr/lib/modules|/etc/ssl/certs|/var/lib/docker/containers|/var/lib/containerd)(/|$)|^(/|/etc|/usr|/tmp|/var/tmp|/var/lib/docker|/var/lib/docker/volumes|/etc/localtime|/etc/timezone|/etc/hostname|/etc/hosts|/etc/machine-id|/etc/os-release|/etc/passwd|/etc/group)/?$|^(/dev|/run|/var/run|/var/log)(/|$)|[.]sock$'
disk_path='^/dev/(.*[^a-z])?(sd|vd|xvd|nvme|disk|mapper|md|loop)|^(/var)?/run/(.*[^a-z])?(media|mnt|mount)'
settings_file='[^/][.](conf|cnf|cfg|config|ini|toml|yml|yaml|xml|properties|env|hcl|template|tmpl|sh|py|js|lua|php|html|sql|vcl|rules|hjson|pem|crt|cer|key|pub|sock|socket|log)$'
no_data_target='^/var/log(/|$)'

# ---- Local data. The reach of a mount says which nodes have its data: local, zone, region, shared or no-data.

declare -A accepted=()      # the values of --allow
declare -A meant_by=()      # the service for which each short name among them was taken
declare -A planned_reach=() # of the mounts that the plan has judged, by service, target and source

# is_allowed KIND SERVICE: the user may leave out the name of the stack, but only one service may lose its data so.
is_allowed() {
  local short=$1:${2#"${stack_of[$2]-${stack-}}"_}
  [[ -z ${accepted[$1:$2]-} ]] || return 0
  [[ ${accepted[$short]-} ]] || return 1
  [[ $1 != down && ${meant_by[$short]:=$2} != "$2" ]] || return 0
  complain "--allow $short fits both ${meant_by[$short]} and $2. Write the name with its stack."
  return 1
}

# json_value KEY: sets `value` from the `options` of a volume.
json_value() {
  local pair="\"$1\":\"([^\"]*)"
  value=''
  if [[ $options =~ $pair ]]; then value=${BASH_REMATCH[1]}; fi
}

# holds_no_data PATH TARGET: PATH is empty for a volume.
holds_no_data() {
  if [[ $2 =~ $no_data_target ]]; then return 0; fi
  if [[ $1 =~ $system_path && ! $1 =~ $disk_path ]]; then return 0; fi
  [[ $1 =~ $settings_file && $2 =~ $settings_file ]]
}

is_under_shared_path() {
  local root
  for root in "${shared_paths[@]}"; do
    if [[ $1 && $1/ == "${root%/}"/* ]]; then return 0; fi
  done
  return 1
}

# find_reach SERVICE TARGET PATH DRIVER TYPE: sets `reach`. What no pattern knows is local.
find_reach() {
  local stated=${stated_reach[$1]-}
  if holds_no_data "$3" "$2" || [[ $stated == disposable || $5 == tmpfs ]]; then
    reach=no-data
  elif [[ $stated == all ]]; then
    reach=shared
  elif [[ $stated == @(zone|region) ]]; then
    reach=$stated
  elif [[ $stated ]]; then
    reach=local
  elif [[ ${4,,} =~ $shared_driver || ${5,,} =~ $shared_type ]] || is_under_shared_path "$3"; then
    reach=shared
  elif [[ ${4,,} =~ $zone_driver ]]; then
    reach=zone
  else
    reach=local
  fi
}

# note_mount SERVICE TARGET SOURCE OPTIONS: adds a mount with data to `mounts_of`. Unless all nodes reach it, it is also
# added to `data_of`, and `reach_of` has the narrowest reach of these.
note_mount() {
  local target=${2%/} source=$3 options=$4 path='' driver type reach value
  [[ $source ]] || return 0
  if [[ $source == /* ]]; then path=$source; fi
  json_value Name && driver=$value
  json_value type && type=$value
  json_value device
  if [[ $value && $value != *:*@* ]]; then source=$value; fi # The other form has a password.
  json_value o
  if [[ ,$value, == *,?(r)bind,* ]]; then path=$source; fi
  json_value Subpath
  source=${source%/}${value:+/${value%/}}

  find_reach "$1" "$target" "$path" "$driver" "$type"
  reach=${planned_reach[$1$gap$target$gap$source]-$reach}
  [[ $reach != no-data ]] || return 0
  mounts_of[$1]+=$target$gap$source$'\n'
  [[ " shared ${whole_swarm[*]} " != *" $reach "* ]] || return 0
  data_of[$1]+=$target$gap$source$'\n'
  if [[ ${reach_of[$1]-region} == region || $reach == local ]]; then reach_of[$1]=$reach; fi
}

# find_place SERVICE NODE: sets `place` to a name that is the same for all nodes that reach the data on this one.
find_place() {
  place=$2
  if [[ ${reach_of[$1]-local} != local ]]; then place=${node_label[$2/${reach_of[$1]}]:-$2}; fi
}

# judge_placement SERVICE CONSTRAINTS: says what becomes of the data of a running service under these constraints.
#   homes        the nodes on which it runs, or else the one on which it ran last
#   left_behind  those of them whose data it could no longer reach
#   empty        the nodes that meet the constraints and lack its data
#   empty_now    those of them that take tasks now
judge_placement() {
  local id place last=${ran_on[$1]-}
  local -A has_data=() is_reached=()
  homes=${runs_on[$1]-${last%%$'\n'*}}
  left_behind='' empty='' empty_now=''
  find_nodes "$2"
  for id in $homes; do
    find_place "$1" "$id"
    has_data[$place]=yes
  done
  for id in $fitting; do
    find_place "$1" "$id"
    is_reached[$place]=yes
    [[ -z ${has_data[$place]-} ]] || continue
    empty+=$id$'\n'
    if takes_tasks "$id"; then empty_now+=$id$'\n'; fi
  done
  for id in $homes; do
    find_place "$1" "$id"
    [[ ${is_reached[$place]-} ]] || left_behind+=$id$'\n'
  done
}

# find_earlier_homes SERVICE: after `judge_placement`, sets `earlier` to the other nodes that its single task had.
find_earlier_homes() {
  local id place home_place
  earlier=''
  [[ $homes && ${replicas_of[$1]} == 1 ]] || return 0
  find_place "$1" "${homes%%$'\n'*}"
  home_place=$place
  for id in ${ran_on[$1]-}; do
    find_place "$1" "$id"
    [[ $place == "$home_place" ]] || earlier+=$id$'\n'
  done
}

# data_sentence SERVICE: prints where its data is. Only the owner knows which of two copies counts.
data_sentence() {
  if [[ $earlier ]]; then
    say "$1 has run on $(names_of "$earlier") and then on $(names_of "$homes"), so each of them may have data."
  else
    say "$1 has its data on $(names_of "$homes")."
  fi
}

# ---- Labels that pin a service to its data

# Sets `coming` to the new labels of each node, and `touched` to the keys of those that change a value or repeat one.
find_touched_labels() {
  local index set label own
  local -A present=()
  for label in "${!node_label[@]}"; do present[${label#*/}${node_label[$label],,}]=yes; done
  for index in "${!targets[@]}"; do
    set=${target_set[index]}
    for label in "${labels[@]:set_start[set]:set_size[set]}"; do
      own=${node_label[${targets[index]}/${label%%=*}]-}
      [[ $own != "=${label#*=}" ]] || continue
      coming[${targets[index]}/${label%%=*}]="=${label#*=}"
      value=${label#*=}
      [[ -z $own${present[${label%%=*}=${value,,}]-} ]] || touched[${label%%=*}]=yes
    done
  done
}

# is_pinned_by_label SERVICE: it follows `judge_placement`. To be on the only worker is not a pin.
is_pinned_by_label() {
  local pins=${constraints_of[$1]-}
  [[ ${replicas_of[$1]} == 1 && -z $empty_now && ${pins//node.labels.role/} == *node.labels.* ]]
}

# Prints a line for each service that is in danger. It runs in a subshell, because it gives the nodes their new labels.
endangered_pins() (
  declare -A fitted=() was_pinned=()
  for name in "${!data_of[@]}"; do
    judge_placement "$name" "${constraints_of[$name]-}"
    if [[ $homes && -z $left_behind ]]; then fitted[$name]=$fitting; fi
    if is_pinned_by_label "$name"; then was_pinned[$name]=yes; fi
  done
  for label in "${!coming[@]}"; do node_label["$label"]=${coming[$label]}; done
  for name in "${!fitted[@]}"; do
    judge_placement "$name" "${constraints_of[$name]-}"
    gained=''
    for id in $empty; do
      has_line "${fitted[$name]}" "$id" || gained+=" $id"
    done
    if [[ -z $left_behind && (-z $gained || -z ${was_pinned[$name]-}) ]] || is_allowed data "$name"; then
      continue
    elif [[ $left_behind ]]; then
      say "$name has its data on $(names_of "$left_behind"), and the new labels would move it off that node."
    else
      say "$name has its data on $(names_of "$homes"). With the new labels it may start empty on $(names_of "$gained")."
    fi
    say "  In the spec, set its label only on that node, or accept the risk: labels.sh --allow data:$name"
  done
)

read_local_data() { read_running_services && read_tasks "${!data_of[@]}"; }

guard_pins() {
  local -A touched=() coming=()
  local key value dangers
  find_touched_labels
  ((${#coming[@]})) || return 0
  if ! read_local_data 2>/dev/null; then
    ((${#touched[@]})) || return 0
    # A socket proxy may allow only the calls for nodes, which are enough for the labels of places.
    complain 'docker service ls, inspect or ps failed,' \
      'so the script cannot check whether a new label moves a service away from its data'
    for key in "${!touched[@]}"; do [[ $key == @(role|group|region|zone|rack) ]] || return 1; done
    return 0
  fi
  dangers=$(endangered_pins) || return 1
  [[ $dangers ]] || return 0
  complain "nothing was labelled:"$'\n'"$dangers"
  return 1
}

# Filled by `plan`: `labels` contains all sets one after another; set_of and pool_set map nodes and pools to their set.
labels=() set_start=() set_size=()
names=()
declare -A set_of=()
pool_title=() pool_minimum=() pool_match=() pool_set=()

# labelled KEY=VALUE...: the labels of the nodes and pools that follow.
labelled() {
  set_start+=("${#labels[@]}")
  set_size+=("$#")
  labels+=("$@")
}

# nodes HOSTNAME...
nodes() {
  local name set=$((${#set_start[@]} - 1))
  for name; do
    names+=("$name")
    set_of[$name]=$set
  done
}

# pool TITLE MINIMUM MATCH: autoscaled nodes; MATCH is a CIDR of addresses or engine.labels.KEY=VALUE.
pool() {
  pool_title+=("$1")
  pool_minimum+=("$2")
  pool_match+=("$3")
  pool_set+=("$((${#set_start[@]} - 1))")
}

# Finds the one Ready node for each host name of the plan, or adds a line to `problems`.
resolve_names() {
  local name
  for name in "${names[@]}"; do
    case ${ready_count[$name]-0} in
      1)
        targets+=("${ready_id[$name]}")
        target_set+=("${set_of[$name]}")
        [[ -z ${not_ready[$name]-} ]] ||
          complain "note: $name is also the host name of a node that is gone (${not_ready[$name]# }): docker node rm it"
        ;;
      0)
        if [[ ${not_ready[$name]-} ]]; then
          problems+=("$name: no Ready node has this host name (${not_ready[$name]# })")
        else
          problems+=("$name: no node of this Swarm has this host name")
        fi
        ;;
      *) problems+=("$name: ${ready_count[$name]} Ready nodes have this host name (${ready_list[$name]# })") ;;
    esac
  done
}

# One docker call for up to 200 nodes.
inspect_all() {
  declare -gA address_of=() engine_label=() node_label=()
  local first id
  for ((first = 0; first < ${#ready_ids[@]}; first += 200)); do
    inspect "${ready_ids[@]:first:200}"
  done
  for id in "${targets[@]}"; do
    [[ ${address_of[$id]+x} ]] || problems+=("${host_name[$id]}: docker node inspect $id gave no answer")
  done
}

# hex_of ADDRESS: sets `hex` to 8 digits for IPv4, 32 for IPv6, and to nothing for other text.
hex_of() {
  local left right part missing
  hex=''
  if [[ $1 =~ ^([0-9]{1,3})\.([0-9]{1,3})\.([0-9]{1,3})\.([0-9]{1,3})$ ]]; then
    printf -v hex '%02x' "$((10#${BASH_REMATCH[1]}))" "$((10#${BASH_REMATCH[2]}))" \
      "$((10#${BASH_REMATCH[3]}))" "$((10#${BASH_REMATCH[4]}))"
  elif [[ $1 == *:* && $1 != *[!0-9a-fA-F:]* ]]; then
    left=${1%%::*} right=''
    [[ $1 != *::* ]] || right=${1#*::}
    IFS=: read -ra left <<<"$left"
    IFS=: read -ra right <<<"$right"
    missing=$((8 - ${#left[@]} - ${#right[@]}))
    for part in "${left[@]}"; do printf -v part '%04x' "$((16#${part:-0}))" && hex+=$part; done
    while ((missing-- > 0)); do hex+=0000; done
    for part in "${right[@]}"; do printf -v part '%04x' "$((16#${part:-0}))" && hex+=$part; done
  fi
}

# in_network ADDRESS CIDR
in_network() {
  local address network bits=${2##*/} digits rest
  hex_of "$1"
  address=$hex
  hex_of "${2%/*}"
  network=$hex
  [[ $address && ${#address} == "${#network}" && $bits =~ ^[0-9]{1,3}$ ]] || return 1
  digits=$((10#$bits / 4)) rest=$((4 - 10#$bits % 4))
  [[ ${address:0:digits} == "${network:0:digits}" ]] || return 1
  ((rest == 4 || 16#${address:digits:1} >> rest == 16#${network:digits:1} >> rest))
}

# matches ID MATCH
matches() {
  local key
  if [[ $2 == engine.labels.* ]]; then
    key=${2#engine.labels.}
    [[ ${engine_label[$1/${key%%=*}]-} == "=${key#*=}" ]]
  else
    in_network "${address_of[$1]-}" "$2"
  fi
}

# Assigns Ready nodes that the plan does not name to the pool that they match. Managers are never autoscaled.
resolve_pools() {
  local id host index hits=() counts=()
  for id in "${ready_ids[@]}"; do
    host=${host_name[$id]}
    [[ -z ${set_of[$host]-} ]] || continue
    host=${host//[^[:print:]]/?} hits=()
    for index in "${!pool_match[@]}"; do
      [[ ${manager_status[$id]} ]] || ! matches "$id" "${pool_match[index]}" || hits+=("$index")
    done
    case ${#hits[@]} in
      1)
        targets+=("$id")
        target_set+=("${pool_set[hits[0]]}")
        counts[hits[0]]=$((${counts[hits[0]]-0} + 1))
        ;;
      0)
        complain "note: the plan does not know $host ($id), so its labels are not changed." \
          'A node without labels makes Swarm spread replicas unevenly.'
        ;;
      *) problems+=("$host: matches ${#hits[@]} pools, ${pool_title[hits[0]]} and ${pool_title[hits[1]]} among them") ;;
    esac
  done
  for index in "${!pool_match[@]}"; do
    if [[ -z ${pool_match[index]} ]]; then
      complain "note: ${pool_title[index]}: the spec has no match key for this pool, so its nodes cannot be labelled"
    elif ((${counts[index]-0} < pool_minimum[index])); then
      complain "note: ${pool_title[index]}: ${counts[index]-0} Ready nodes match ${pool_match[index]}," \
        "the spec says at least ${pool_minimum[index]}; run this again when they have joined"
    fi
  done
}

# update ID OPTION...: runs docker node update. It fails if the node reports its state at that moment, so it retries.
update() {
  local id=$1 attempt answer=''
  shift
  for attempt in 1 2 3 4 5; do
    answer=$(swarm node update "$@" "$id" 2>&1) && return
    [[ $answer == *'out of sequence'* ]] || break
  done
  complain "docker node update of ${host_name[$id]} ($id) failed, attempt $attempt: $answer"
  return 1
}

# label_node ID SET: adds the missing labels of the set in one update.
label_node() {
  local id=$1 start=${set_start[$2]} size=${set_size[$2]} label options=() shown=''
  for label in "${labels[@]:start:size}"; do
    [[ ${node_label[$id/${label%%=*}]-} != "=${label#*=}" ]] || continue
    options+=(--label-add "$label")
    shown+=" $label"
  done
  ((${#options[@]})) || return 0
  changed=$((changed + 1))
  if [[ $dry_run ]]; then
    say "would label ${host_name[$id]} ($id):$shown"
  else
    update "$id" "${options[@]}" || return 1
    say "labelled ${host_name[$id]} ($id):$shown"
  fi
}

# Labels every node of the plan, or refuses before the first change. A second run changes only wrong labels.
label_all() {
  local index problem problems=() targets=() target_set=() changed=0
  if ! read_swarm; then
    complain 'docker node ls failed: docker must reach a manager of the Swarm, and the Swarm must have a leader'
    return 1
  fi
  resolve_names
  inspect_all
  resolve_pools
  if ((${#problems[@]})); then
    complain "nothing was labelled: ${#problems[@]} nodes of the plan do not match exactly one Ready node of the Swarm:"
    for problem in "${problems[@]}"; do complain "  $problem"; done
    complain 'start these nodes, or remove them from the spec; docker node rm removes a node that left permanently'
    return 1
  fi
  guard_pins || return 1
  for index in "${!targets[@]}"; do
    label_node "${targets[index]}" "${target_set[index]}" || return 1
  done
  if [[ $dry_run ]]; then
    say "$changed of ${#targets[@]} nodes would be labelled; nothing was changed"
  elif ((changed)); then
    say "$changed of ${#targets[@]} nodes labelled, the others had their labels already"
  else
    say "nothing to do: all ${#targets[@]} nodes have their labels already"
  fi
}

main() {
  dry_run=''
  while (($#)); do
    if [[ $1 == --allow=* ]]; then set -- --allow "${1#*=}" "${@:2}"; fi
    case $1 in
      --allow)
        [[ ${2-} == @(data:?*|swarm) ]] || { complain '--allow takes data:SERVICE or swarm' && exit 2; }
        accepted["$2"]=yes && shift
        ;;
      --dry-run) dry_run=yes ;;
      -h | --help) usage && exit 0 ;;
      *) complain "unknown argument $1, see labels.sh --help" && exit 2 ;;
    esac
    shift
  done
  plan
  share_connections
  [[ ${accepted[swarm]-} ]] || is_planned_swarm '--allow swarm' || exit 1
  label_all || exit 1
}

main "$@"
