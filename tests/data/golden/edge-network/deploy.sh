#!/usr/bin/env bash
# Deploys the stacks of the Swarm network.
#
# Needs bash 4.4 or later and a docker client that reaches a manager: run it there, or set DOCKER_HOST or the context.
# `deploy.sh --help` explains more. Printed by swarmplan: to change it, change the spec and plan again.
# Only the function `deploy_stack`, near the end, changes the Swarm.
#
# Variables of the stacks and Docker templates are in single quotes on purpose:
# shellcheck disable=SC1003,SC2016,SC2088
set -euo pipefail
self=deploy.sh

usage() {
  cat <<'END'
usage: deploy.sh [OPTION...] [STACK...]

Checks that nothing is missing and that no service would lose its local data.
Then deploys each stack, or those that you name, and waits until it runs.

  --check                only check, and change nothing; also --dry-run
  --wait                 only wait, after a deploy of your own
  --timeout SECONDS      give up after so long without progress (default: 300)
  --prune                remove the services that a stack no longer has
  --with-registry-auth   pass your registry login on to the nodes
  --allow stale          deploy the plan although its sources have changed
  --allow data:SERVICE   let this service start without its data
  --allow new:STACK      create this stack, although one like it runs

Variables come from your shell, or else from the env files of the plan.
Unless the spec says variables = "deploy", a converted stack has the values that
the plan knew. The script stops at a new value, or names it in its last line.
Local data is safe only if its service is pinned to one node.

Exit code: 0 if every service runs what was deployed, 1 if the script refused or
a service failed or was rolled back, and 2 for wrong arguments.
END
}

plan() {
  stacks=(network) # in the order of their deploys
  spec_from_here=..
  specs=(dab4aa3c:network.toml)
  variables_at=plan
  planned_labels=(data=accounts region=ap.sgp region=ap.syd region=ca.tor region=eu.fra region=us.nyc region=us.sfo role=loadbalancer role=manager role=worker zone=ap.sgp.a zone=ap.sgp.b zone=ap.syd.a zone=ap.syd.b zone=ca.tor.a zone=ca.tor.b zone=eu.fra.a zone=eu.fra.b zone=us.nyc.a zone=us.nyc.b zone=us.sfo.a zone=us.sfo.b)
  shared_paths=()
  network_options='--opt com.docker.network.driver.mtu=1420 '
  with_login=''
}

describe_stack() {
  case $1 in
    (network)
      planned_file f0a06f42 stack.yml
      creates network network_default
      needs secret accounts_password
      needs label region
      needs label zone
      has_volume accounts network_accounts
      has_service api registry.example/api:1.4 server
        has_constraint 'node.labels.role == worker'
      has_service accounts postgres:16 server pinned
        has_constraint 'node.labels.role == worker'
        has_constraint 'node.labels.data == accounts'
        has_mount local /var/lib/postgresql/data accounts
      has_service cache varnish:7.6 server
        has_constraint 'node.labels.role == loadbalancer'
      ;;
  esac
}

read_service_files() { :; }

compare_sources() { :; }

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

# ---- The words of the plan

declare -A from_shell=()
for exported_name in $(compgen -e); do from_shell[$exported_name]=${!exported_name-}; done
export LC_ALL=C
set -f # lists of names are split into words, and are never patterns

swarm() { docker "$@"; }

# planned_file CHECKSUM FILE: the stack is in this folder, and its paths begin at the spec.
planned_file() {
  checksum=$1 files=("$here/$2") base=$spec_folder is_planned=yes
  [[ $variables_at == plan ]] || computes COMPOSE_PROJECT_NAME "$stack"
}

# own_files CHECKSUM FILE...: the paths of the stack begin at its first file.
own_files() {
  local file
  for file in "${@:2}"; do
    absolute "$spec_folder" "$file"
    files+=("$path")
  done
  checksum=$1 base=${files[0]%/*}
}

# absolute FOLDER PATH: sets `path` as Docker would, without following links.
absolute() {
  local part whole=${2/#\~/"${HOME-}"} IFS=/
  [[ $whole == /* ]] || whole=$1/$whole
  path=''
  for part in $whole; do
    case $part in
      '' | .) ;;
      ..) path=${path%/*} ;;
      *) path+=/$part ;;
    esac
  done
  path=${path:-/}
}

# needs KIND NAME, and creates KIND NAME [FILE]. A name with a variable that is not set is left to that complaint.
needs() { ! expand "$2" || needed+=("$1$gap$text"); }
creates() { ! expand "$2$gap${3-}" || created+=("$1$gap$text"); }

# has_volume KEY NAME: NAME is the path if the volume has a device.
has_volume() {
  expand "$2" || true
  volume_named[$1]=$text
}

# has_service KEY IMAGE [once|server] [pinned] [off]: the lines that follow describe it.
has_service() {
  service=${stack}_$1
  services+=("$service")
  expand "$2" || true
  written_image[$service]=$2 new_image[$service]=$text
  traits[$service]=" ${*:3} " new_constraints[$service]='' new_mounts[$service]=''
}

has_constraint() { ! expand "$1" || new_constraints[$service]+=$text$'\n'; }

# has_mount local|shared|no-data TARGET SOURCE [SUBPATH]
has_mount() {
  local target source subpath
  expand "$2$gap$3$gap${4-}" || true
  IFS=$gap read -r target source subpath <<<"$text"
  if [[ $source == [.~]* ]]; then
    absolute "$base" "$source"
    source=$path
  elif [[ $source ]]; then
    source=${volume_named[$source]-$source}
  fi
  new_mounts[$service]+=$1$gap${target%/}$gap${source%/}${subpath:+/${subpath%/}}$'\n'
}

# has_short_mount local|shared|no-data SOURCE:TARGET[:OPTIONS]: a variable may hold several of these parts.
has_short_mount() {
  local source target
  expand "$2" || true
  IFS=: read -r source target _ <<<"${text//'$'/'$$'}"
  [[ -z $target ]] || has_mount "$1" "$target" "$source"
}

# open_stack NAME: fills the variables that describe it.
open_stack() {
  stack=$1 is_planned='' files=() services=() needed=() created=()
  forget_variables
  declare -gA volume_named=() written_image=() new_image=() traits=() new_constraints=() new_mounts=()
  describe_stack "$stack"
}

# ---- Variables. They mean what they mean to Docker Compose, and no value is printed.

# `from_files` has the values of the open stack. Those of one service have the keys SERVICE:NAME for its `environment`,
# and SERVICE/NAME for its env files. `flaw_of` says why a value is not complete, and `via_shell` which variable of the
# shell it has used.
forget_variables() {
  declare -gA from_files=() flaw_of=() via_shell=() wins=() for_docker=() escaped=() is_empty=() shown_as=() unset_names=()
  required=() scope=''
}

is_set() { [[ ${from_shell[$1]+set}${from_files[$1]+set} ]]; }

# look_up NAME: sets `value`, or fails if the variable is not set.
look_up() {
  local key
  if [[ ${from_shell[$1]+set} ]]; then
    value=${from_shell[$1]} used_shell=$1
    return 0
  fi
  for key in "$1" ${scope:+"$scope:$1" "$scope/$1"}; do
    [[ ${from_files[$key]+set} ]] || continue
    value=${from_files[$key]}
    used_shell=${via_shell[$key]:-$used_shell}
    flaw=${flaw:-${flaw_of[$key]-}}
    return 0
  done
  return 1
}

# Moves the text before the matching brace, or else before the last one, from `rest` to `word`.
take_word() {
  local piece depth=1
  word=''
  while [[ $rest == *'}'* ]]; do
    piece=${rest%%[\{\}]*}
    word+=${rest:0:${#piece}+1} rest=${rest:${#piece}+1}
    if [[ $word == *'{' ]]; then depth=$((depth + 1)); else depth=$((depth - 1)); fi
    ((depth > 0)) || break
  done
  [[ $word ]] && word=${word%?}
}

# append_expanded TEMPLATE: fails if it is malformed.
append_expanded() {
  local rest=$1 name sign word value given
  local braced='^\{([A-Za-z_][A-Za-z0-9_]*)(\}|:?[-?+])' plain='^([A-Za-z_][A-Za-z0-9_]*)'
  while [[ $rest == *'$'* ]]; do
    text+=${rest%%'$'*} rest=${rest#*'$'}
    if ! [[ $rest =~ $braced || $rest =~ $plain ]]; then
      [[ $rest != '{'* ]] || return 1
      text+='$' rest=${rest#'$'}
      continue
    fi
    name=${BASH_REMATCH[1]} sign=${BASH_REMATCH[2]-} rest=${rest:${#BASH_REMATCH[0]}}
    [[ $sign != *[-?+] ]] || take_word || return 1
    given=no
    if look_up "$name" && [[ $value || $sign != :* ]]; then given=yes; fi
    case $given${sign#:} in
      no- | yes+) append_expanded "$word" || return 1 ;;
      yes*) text+=$value ;;
      no+) ;;
      *) missing=${missing:-$name} ;;
    esac
  done
  text+=$rest
}

# expand TEMPLATE: sets `text`, `missing`, `flaw` and `used_shell`. Returns 1 if a value is not known, and 2 if the
# template is malformed.
expand() {
  text='' missing='' flaw='' used_shell=''
  append_expanded "$1" || return 2
  [[ -z $missing$flaw ]]
}

# store KEY: keeps the result of `expand`.
store() { from_files[$1]=$text flaw_of[$1]=$flaw via_shell[$1]=$used_shell; }

# reads_variables NAME...: Docker takes these from its environment.
reads_variables() {
  local name
  for name; do for_docker[$name]=yes; done
}

# needs_variables NAME...: these have no default, or the plan had values for them that are in no file.
needs_variables() { required+=("$@"); }

# escapes_braces NAME...: these stand only under `environment`, where Swarm takes {{ for the start of a template.
escapes_braces() {
  local name
  for name; do escaped[$name]=yes; done
}

# computes NAME TEMPLATE: Docker would misread the template, so the stack has this name in its place.
computes() {
  expand "$2" || [[ -z $missing || $flaw ]] || lacks_variable "$missing"
  store "$1"
}

# may_be_empty NAME TEMPLATE: Docker replaces an empty value under `environment` with its own variable of that name.
may_be_empty() {
  if expand "$2" && [[ -z $text ]]; then is_empty[$1]=yes; fi
}

steers_docker() {
  [[ $1 == DOCKER_@(HOST|CONTEXT|CONFIG|CERT_PATH|TLS|TLS_VERIFY|API_VERSION) ]] ||
    [[ $1 == @(BASH_ENV|LD_@(PRELOAD|LIBRARY_PATH|AUDIT|DEBUG*|PROFILE*|ORIGIN_PATH|TRACE_*|SHOW_AUXV)) ]]
}

# can_hide NAME: neither the stack nor the Docker client needs this variable of the shell.
can_hide() {
  [[ $variables_at == deploy && -z ${for_docker[$1]-} && ${1^^} != @(HOME|PATH|SSH_*|*_PROXY) ]] && ! steers_docker "$1"
}

lacks_variable() { unset_names[$1]=yes; }

# is_used NAME: a stack file may have got a new variable since the plan.
is_used() { [[ ${for_docker[$1]-} || $content == *'$'?('{')"$1"[!A-Za-z0-9_]* ]]; }

report_unset_names() {
  local names
  mapfile -t names < <(printf '%s\n' "${!unset_names[@]}" | sort)
  case ${#unset_names[@]} in
    0) ;;
    1) problem "The variable ${names[0]} is not set." "export ${names[0]}=VALUE" ;;
    *)
      problem "These variables of $stack are not set: ${names[*]}" \
        'Export them, or set them in an env file of the spec. NAME= leaves one empty.'
      ;;
  esac
}

check_flaws() {
  local name flaw names
  local -A lacking=()
  for name in "${!flaw_of[@]}"; do
    flaw=${flaw_of[$name]}
    if [[ -z $flaw || ${from_shell[$name]+set} ]] || ! is_used "$name"; then continue; fi
    if [[ $flaw == *"$gap"* ]]; then
      lacking[${flaw%"$gap"*}]+=${flaw##*"$gap"}$'\n'
    else
      problem "$flaw" 'Set that variable. If the dollar sign is text, put the value in single quotes.'
    fi
  done
  for flaw in "${!lacking[@]}"; do
    mapfile -t names < <(printf %s "${lacking[$flaw]}" | sort -u)
    problem "${flaw%"$gap"*}" "${flaw#*"$gap"}${names[-1]:+ Or set these variables in the shell: ${names[*]}}"
  done
}

check_variables() {
  local name
  check_flaws
  for name in "${required[@]}"; do
    if ! is_set "$name"; then
      lacks_variable "$name"
    elif [[ -z ${from_shell[$name]-${from_files[$name]}${flaw_of[$name]}} && $content == *"\${$name:?"* ]]; then
      lacks_variable "$name"
    fi
  done
  report_unset_names
  for name in "${!from_files[@]}"; do
    if [[ -z ${from_shell[$name]+set} ]] && steers_docker "$name" && is_used "$name"; then
      problem "The variable $name is not taken from an env file, because it also steers the Docker client." \
        'Give it another name.'
    fi
  done
  for name in "${!is_empty[@]}"; do
    if [[ ${from_shell[$name]-${for_docker[$name]:+${from_files[$name]-}}} ]] && ! can_hide "$name"; then
      remark "$name is empty in a service of $stack, so Docker gives it the value of your variable $name"
    fi
  done
}

# pass_on NAME VALUE: `env` shows a value in the list of processes, so it gets only the names that bash or this script
# use themselves, such as UID.
pass_on() {
  local value=$2 braces='{{' escaped_braces='{{"{{"}}'
  if [[ ${escaped[$1]-} && $value != *.@(Service|Node|Task)* ]]; then value=${value//"$braces"/"$escaped_braces"}; fi
  if [[ $1 =~ ^[A-Z][A-Z0-9_]*$ ]] && ! declare -p "$1" &>/dev/null; then
    export "$1=$value"
  else
    others+=("$1=$value")
  fi
}

# with_variables COMMAND...
with_variables() (
  others=() withheld=()
  for name in "${!from_shell[@]}"; do
    if [[ ${is_empty[$name]-} ]] && can_hide "$name"; then
      withheld+=(-u "$name")
    elif [[ ${escaped[$name]-} && ${from_shell[$name]} == *'{{'* ]]; then
      pass_on "$name" "${from_shell[$name]}"
    elif [[ $name == @(LC_ALL|[a-z]*) && ${!name-} != "${from_shell[$name]}" ]]; then
      others+=("$name=${from_shell[$name]}")
    fi
  done
  for name in "${!from_files[@]}"; do
    if [[ ${from_shell[$name]+set}${flaw_of[$name]-} || $name == -* ]] || steers_docker "$name"; then continue; fi
    if [[ ${for_docker[$name]-} || -z $is_planned ]]; then pass_on "$name" "${from_files[$name]}"; fi
  done
  exec env "${withheld[@]}" "${others[@]}" "$@"
)

# ---- Env files

# unescape TEXT: sets `text` to the template that stands between double quotes.
unescape() {
  local rest=$1 letter
  text=''
  while [[ $rest == *\\?* ]]; do
    text+=${rest%%\\*} rest=${rest#*\\}
    letter=${rest:0:1} rest=${rest:1}
    case $letter in
      [abfnrtv\\]) printf -v letter %b "\\$letter" ;;
      '$') letter='$$' ;;
      '"') ;;
      0) return 1 ;;
      *) letter=\\$letter ;;
    esac
    text+=$letter
  done
  text+=$rest
}

# read_value START: sets `template` and what `expand` sets. A value in quotes may go on in the next lines.
read_value() {
  local value=$1 quote=${1:0:1} more closed
  if [[ $quote == [\"\'] ]]; then
    closed="^$quote(([^$quote\\]|\\\\.)*)${quote}[[:space:]]*(#.*)?\$"
    until [[ $value =~ $closed ]]; do
      IFS= read -r more || [[ $more ]] || return 1
      value+=$'\n'$more number=$((number + 1))
    done
    value=${BASH_REMATCH[1]}
    if [[ $quote == "'" ]]; then
      value=${value//\\$quote/$quote}
      text=${value//'$'/'$$'}
    else
      unescape "$value" || return 1
    fi
  else
    value=${value%% #*}
    text=${value%"${value##*[![:space:]]}"}
  fi
  template=$text
  expand "$template" || (($? == 1))
}

# keep_line NAME LINE: keeps the value that was just read from `path`.
keep_line() {
  local what='a variable that'
  if [[ $missing ]]; then
    # Without braces, the name may be a piece of a password.
    [[ $template != *"\${$missing"* ]] || what="$missing, which"
    flaw="Line $2 of $path gives $1 a value with $what is not set."
  fi
  if [[ $scope ]]; then
    store "$scope/$1"
    template_of[$1]=$template file_of[$1]=$path
  elif [[ -z ${wins[$1]-} ]]; then
    store "$1"
  fi
}

# keep_name NAME: in the file of a service, a name alone takes the value of that variable.
keep_name() {
  [[ $scope ]] || return 0
  file_of[$1]=$path
  if [[ ${template_of[$1]+set} ]] && is_set "$1" && expand "\${$1}"; then store "$scope/$1"; fi
}

# read_lines compose|raw: reads the standard input, or fails and sets `trouble`.
read_lines() {
  local line name template number=0 first
  local start='^[[:space:]]*(export[[:space:]]+)?([^[:space:]=:#]+)[[:space:]]*'
  local bare="$start\$" assignment="${start}[=:][[:space:]]*(.*)\$"
  while IFS= read -r line || [[ $line ]]; do
    number=$((number + 1)) first=$number
    line=${line#$'\xef\xbb\xbf'}
    line=${line#"${line%%[![:space:]]*}"}
    if [[ -z $line || $line == '#'* ]]; then
      continue
    elif [[ $1 == raw && $line == [!=]*=* ]]; then
      line=${line%$'\r'}
      text=${line#*=} template='' missing='' flaw='' used_shell=''
      keep_line "${line%%=*}" "$first"
    elif [[ $line =~ $bare ]]; then
      keep_name "${BASH_REMATCH[2]}"
    elif [[ $line =~ $assignment ]] && name=${BASH_REMATCH[2]} && read_value "${BASH_REMATCH[3]}"; then
      keep_line "$name" "$first"
    else
      trouble="Line $first of $path cannot be read."
      fix='Write NAME=value, and close each quote and each brace.'
      return 1
    fi
  done
}

# is_plain_text FILE: it is UTF-8, and its lines end with LF or CRLF.
is_plain_text() {
  local whole next=$'[\x80-\xbf]'
  local utf8=$'^([\x01-\x7f]|[\xc2-\xdf]'"$next|"$'[\xe0-\xef]'"$next$next|"$'[\xf0-\xf4]'"$next$next$next)*\$"
  if IFS= read -r -d '' whole <"$1"; then return 1; fi # UTF-16 has NUL bytes.
  [[ $whole != *$'\r'?* || $whole == *$'\n'* ]] || return 1
  [[ $whole != *[$'\x80'-$'\xff']* || $whole =~ $utf8 ]]
}

# read_env_file compose|raw PATH NAME...: if it cannot be read, these variables get the flaw TROUBLE, FIX and NAME.
read_env_file() {
  local name trouble fix
  absolute "$spec_folder" "$2"
  if [[ -d $path || ! -r $path ]]; then
    trouble="The env file $path of $stack cannot be read." fix='Put it there.'
    [[ -e $path ]] || trouble="The env file $path of $stack does not exist."
  elif [[ -f $path ]] && ! is_plain_text "$path"; then
    trouble="The env file $path of $stack has another encoding or other line ends than Docker reads."
    fix='Save it as UTF-8, with LF or CRLF.'
  elif read_lines "$1" <"$path"; then
    return 0
  fi
  [[ ! -e $path ]] || remark "$path cannot be read, so its values are not confirmed"
  for name in "${@:3}"; do
    text='' template='' missing='' used_shell='' flaw=$trouble$gap$fix$gap
    [[ $scope ]] || flaw+=$name
    keep_line "$name" 0
  done
  has_all_files=''
}

# env_file PATH NAME...: the stack takes these variables from it. The shell may give them in its place.
env_file() { read_env_file compose "$@"; }

# The files so far are those of --env-file, which win over those of the spec.
these_values_win() {
  local name
  for name in "${!from_files[@]}"; do
    [[ ${flaw_of[$name]} || $name=${from_files[$name]} == "COMPOSE_PROJECT_NAME=$stack" ]] || wins[$name]=yes
  done
}

# env_of_service KEY: the lines that follow, up to `passes_no_more`, describe the env files of this service.
env_of_service() {
  scope=$1 has_all_files=yes
  declare -gA template_of=() file_of=() is_planned_name=()
}

# sets_itself NAME...: its `environment` has these, which win over its env files.
sets_itself() {
  local name
  for name; do is_planned_name[$name]=yes; done
}

# own_value NAME TEMPLATE: a line of its env files uses this value of its `environment`.
own_value() {
  scope='' expand "$2" || true
  store "$scope:$1"
}

# service_file compose|raw PATH NAME...
service_file() { read_env_file "$@"; }

# passes NAME GENERATED: the stack has the value under the generated name, which is empty if the line had no value.
passes() {
  local key=$scope/$1
  is_planned_name[$1]=yes
  [[ $has_all_files || $2 ]] || return 0
  if [[ -z ${file_of[$1]-} || ${template_of[$1]+value} != "${2:+value}" ]]; then
    stale "the variable $1 in the env files of ${stack}_$scope has changed since the plan"
  elif [[ $2 ]]; then
    from_files[$2]=${from_files[$key]} flaw_of[$2]=${flaw_of[$key]} via_shell[$2]=${via_shell[$key]}
    from_files[$2_line]=${template_of[$1]} flaw_of[$2_line]=${flaw_of[$key]}
    shown_as[$2]="$1 in ${file_of[$1]}"
    [[ $variables_at == deploy || ${for_docker[$2]-} ]] || return 0
    for_docker[$2]=yes escaped[$2]=yes
    [[ ${from_files[$2]} ]] || is_empty[$1]=yes
  fi
}

passes_no_more() {
  local name
  for name in "${!file_of[@]}"; do
    [[ ${is_planned_name[$name]-} ]] || stale "the variable $name in ${file_of[$name]} is new since the plan"
  done
  scope=''
}

# ---- What has changed since the plan. A source that is not there is not compared.

remarks=()

# remark CLAUSE: the last line names this.
remark() {
  [[ ${told[$1]-} ]] || remarks+=("$1")
  told[$1]=yes
}

# stale CLAUSE [FIX]
stale() {
  if [[ ${accepted[stale]-} || $only == --wait ]]; then
    remark "$1, and that is not deployed"
  else
    problem "${1^}." "${2-Run swarmplan plan again}, or deploy what was planned with --allow stale"
  fi
}

# last_line SENTENCE
last_line() {
  local joined
  ((${#remarks[@]})) || { say "$1" && return; }
  printf -v joined '; %s' "${remarks[@]}"
  say "$1 But ${joined#; }."
}

# Cuts the comment off `line`, and sets `quote` to the one that stays open.
cut_comment() {
  local kept='' rest=$line piece letter
  quote=''
  [[ $line != *$'\r'* ]] || return 0 # It may be many lines.
  while [[ $rest == *[\"\'#\\]* ]]; do
    piece=${rest%%[\"\'#\\]*}
    kept+=$piece letter=${rest:${#piece}:1} rest=${rest:${#piece}+1}
    case $quote$letter in
      \"\\) letter+=${rest:0:1} rest=${rest:1} ;;
      \"\" | \'\') quote='' ;;
      \" | \') [[ $kept == *[[:alnum:]] ]] || quote=$letter ;;
      '#')
        if [[ -z $kept || $kept == *[$' \t'] ]]; then
          line=${kept%"${kept##*[!$' \t']}"}
          return 0
        fi
        ;;
    esac
    kept+=$letter
  done
}

# without_comments [PREFIX]: prints its input without comments, empty lines, and lines that begin with the prefix.
# Below `command: |` or an open quote, all of these are text.
without_comments() {
  local line indent quote block='' empty_lines='' begins_block=' [|>][-+0-9]*$'
  while IFS= read -r line || [[ $line ]]; do
    line=${line#$'\xef\xbb\xbf'}
    [[ $line != *[$' \t\r'] ]] || line=${line%"${line##*[!$' \t\r']}"}
    if [[ -z $line ]]; then
      empty_lines+=$'\n'
      continue
    fi
    indent=${line%%[! ]*}
    if [[ -z $block ]] || ((${#indent} <= block)); then
      cut_comment
      block='' empty_lines=''
      if [[ $quote || ($line == *' '[\|\>]* && $line =~ $begins_block) ]]; then block=${#indent}; fi
      if [[ -z $line || (${1-} && $line == "$indent$1"*) ]]; then continue; fi
    fi
    printf '%s\n' "$empty_lines$line"
    empty_lines=''
  done
}

# checksum_of FILE [PREFIX]
checksum_of() {
  local sum
  sum=$(without_comments "${2-}" <"$1" | { sha1sum || shasum; } 2>/dev/null) || true
  say "${sum:0:8}"
}

# hash_bytes NUMBER...: sets `digest` to twelve digits of their FNV-1a hash.
hash_bytes() {
  local byte hash=$((0xcbf29ce484222325))
  for byte; do hash=$(((hash ^ (byte & 255)) * 0x100000001b3)); done
  printf -v digest %012x $((hash >> 16 & 0xffffffffffff))
}

hash_input() {
  local bytes
  read -r -d '' -a bytes <<<"$(od -A n -v -t u1)" || true
  hash_bytes "${bytes[@]}"
}

# hash_text TEXT: a short text is not worth a process.
hash_text() {
  local index bytes=()
  if ((${#1} > 200)); then
    hash_input < <(printf %s "$1")
    return
  fi
  for ((index = 0; index < ${#1}; index++)); do printf -v 'bytes[index]' %d "'${1:index:1}"; done
  hash_bytes "${bytes[@]}"
}

# has_hash DIGEST: tests the standard input.
has_hash() { hash_input && [[ $digest == "$1" ]]; }

# find_source PATH: sets `path`.
find_source() {
  absolute "$spec_folder" "$1"
  [[ $has_spec_folder && -f $path && -r $path ]]
}

# fixed_source CHECKSUM PATH: the stack was converted from this compose file.
fixed_source() {
  find_source "$2" || return 0
  [[ $(checksum_of "$path") == "$1" ]] || stale "the file $path has changed since the plan"
}

# fixed_content DIGEST PATH: the name of a config or secret follows the content of this file.
fixed_content() {
  find_source "$2" || return 0
  has_hash "$1" <"$path" && return
  tr -d '\r' <"$path" | has_hash "$1" && return
  sed $'s/$/\r/' <"$path" | has_hash "$1" && return
  if [[ ${accepted[stale]-} ]]; then
    remark "the file $path has changed since the plan, and is deployed under its old name"
  else
    stale "the file $path has changed since the plan"
    is_stale[$path]=yes
  fi
}

# fixed_value files|shell refused|named|passed TEMPLATE: the stack has the value that the template had in the plan.
# The first word says where that came from, and the second what becomes of another value in this shell.
fixed_value() {
  local name=${3:2} fix='Set it in an env file and plan again'
  name=${name%%[!A-Za-z0-9_]*}
  if [[ $name == SWARMPLAN_* ]] && ! is_set "$name"; then return 0; fi # `passes` has reported it.
  expand "$3" || true
  [[ $flaw != *"$gap"* ]] || return 0 # Its env file is not there.
  hash_text "$3$text"
  [[ -z ${planned_digests[$digest]-} ]] || return 0
  local shown=${shown_as[${name%_line}]-$name}
  if [[ $used_shell ]]; then
    [[ $used_shell == "$name" ]] || shown+=", which uses $used_shell,"
    [[ $variables_at == deploy ]] || fix='Write variables = "deploy" under [stack] and plan again'
    case $2 in
      refused) stale "your shell has another value for $shown than the plan of $stack" "$fix" ;;
      named) remark "your shell has another value for $shown than the plan of $stack, and that is not deployed" ;;
    esac
  elif [[ $1 == files ]]; then
    stale "the value of ${shown_as[${name%_line}]-$name in the env files of $stack} has changed since the plan"
  elif is_set "$name"; then
    remark "the value of $shown in $stack came from the shell of the plan, and is not confirmed"
  fi
}

# ignores_env_file PATH: Compose would read this file, but the spec does not name it.
ignores_env_file() {
  local name
  find_source "$1" || return 0
  while IFS='= ' read -r name _ || [[ $name ]]; do
    if [[ $name && ${for_docker[$name]-} ]] && ! is_set "$name"; then
      remark "the values in $path are not deployed, because the spec does not name it as env_file"
    fi
  done <"$path"
}

# Reads the files of the stack into `content`, and sets `is_edited` if more than comments and images have changed.
read_stack_files() {
  local file line digest sum=''
  declare -gA planned_digests=() is_stale=()
  content='' is_edited=''
  for file in "${files[@]}"; do
    if [[ ! -r $file ]]; then
      problem "The file $file of $stack cannot be read." 'Keep the plan where it was written, beside the stack files.'
      return 1
    fi
    while IFS=$' \t\r' read -r line || [[ $line ]]; do
      line=${line%$'\r'}
      case $line in
        '# digests: '*) for digest in ${line#*:}; do planned_digests[$digest]=yes; done ;;
        '#'*) ;;
        *) content+=$line$'\n' ;;
      esac
    done <"$file"
    sum+=$(checksum_of "$file" image:)
  done
  [[ $sum == "$checksum" ]] && return
  is_edited=yes
  [[ $only == --wait ]] ||
    complain "note: the files of $stack have changed since the plan, so the checks may miss something; plan again"
}

# check_sources STACK: opens it. Fails if its files cannot be read.
check_sources() {
  open_stack "$1"
  read_stack_files || return 1
  read_service_files "$1"
  compare_sources "$1"
  return 0
}

check_specs() {
  local entry
  for entry in "${specs[@]}"; do
    if find_source "${entry#*:}" && [[ $(checksum_of "$path") != "${entry%%:*}" ]]; then
      remark "the spec ${entry#*:} has changed since the plan, and that is not deployed until you plan again"
    fi
  done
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

# ---- The running services and their data. A value that is a list has one entry on each line.

gap=$'\x1f' # stands between the fields of a line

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

is_of_system() {
  [[ $1/ == @(/dev|/proc|/run|/sys|/var/log|/var/run)/* ]] ||
    [[ $1 == @(/|*.sock|/etc/localtime|/etc/timezone|/var/lib/docker?(/volumes|/containers)) ]]
}

# note_mount SERVICE TARGET SOURCE OPTIONS: adds a writable mount to `mounts_of`, and to `data_of` if it is local.
note_mount() {
  local source=$3 root
  if [[ $4 =~ \"device\":\"([^\"]+) && ${BASH_REMATCH[1]} != *:*@* ]]; then source=${BASH_REMATCH[1]}; fi
  [[ $source && $2/ != @(/run|/var/run|/var/log)/* && $stated != disposable ]] || return 0
  ! is_of_system "$source" || return 0
  source=${source%/}
  if [[ $4 =~ \"Subpath\":\"([^\"]+) ]]; then source+=/${BASH_REMATCH[1]%/}; fi
  mounts_of[$1]+=${2%/}$gap$source$'\n'

  if [[ $4 =~ \"DriverConfig\":\{\"Name\":\"([^\"]+) && ${BASH_REMATCH[1]} != local ]]; then return 0; fi
  if [[ $4 =~ \"type\":\"(nfs|cifs|smb|ceph|gluster|tmpfs) || $stated == all ]]; then return 0; fi
  for root in "${shared_paths[@]}"; do [[ $source/ != "${root%/}"/* ]] || return 0; done
  data_of[$1]+=${2%/}$gap$source$'\n'
}

# shellcheck disable=SC2034  # only deploy.sh reads image_of and update_of
read_running_services() {
  declare -gA service_named=() stack_of=() services_in=() image_of=() constraints_of=()
  declare -gA mounts_of=() data_of=() replicas_of=() update_of=()
  local ids list kind name first second third stated='' template
  ids=$(swarm service ls --quiet) || return 1
  [[ $ids ]] || return 0
  template='{{$name := .Spec.Name}}service|{{$name}}|{{.ID}}|{{with .Spec.Mode.Replicated}}{{.Replicas}}{{end}}|'
  template+='{{with .UpdateStatus}}{{.State}}{{end}} {{with .Spec.UpdateConfig}}{{.Order}}{{end}};'
  template+='labels|{{$name}}|{{index .Spec.Labels "com.docker.stack.namespace"}}|'
  template+='{{index .Spec.Labels "com.docker.stack.image"}}|{{index .Spec.Labels "swarmplan.data"}};'
  template+='{{with .Spec.TaskTemplate.Placement}}{{range .Constraints}}constraint|{{$name}}|{{.}};{{end}}{{end}}'
  template+='{{with .Spec.TaskTemplate.ContainerSpec}}{{range .Mounts}}{{if not .ReadOnly}}'
  template+='{{.Type}}|{{$name}}|{{.Target}}|{{.Source}}|{{json .VolumeOptions}};{{end}}{{end}}{{end}}'
  # shellcheck disable=SC2086  # each id is a word
  list=$(rows "$template" service inspect $ids) || return 1
  while IFS=$gap read -r kind name first second third; do
    case $kind in
      service) service_named[$first]=$name replicas_of[$name]=$second update_of[$name]=$third ;;
      labels)
        stack_of[$name]=$first image_of[$name]=$second stated=$third
        [[ -z $first ]] || services_in[$first]+=$name$'\n'
        ;;
      constraint) constraints_of[$name]+=$first$'\n' ;;
      volume | bind) note_mount "$name" "$first" "$second" "$third" ;;
    esac
  done <<<"$list"
}

# Finds the nodes on which each service with local data runs, and the one on which it ran last.
read_data_nodes() {
  declare -gA runs_on=() ran_on=() errors_of=() platform=()
  local list task node state error name
  ((${#data_of[@]})) || return 0
  list=$(rows '{{.Name}}|{{.Node}}|{{.DesiredState}} {{.CurrentState}}|{{.Error}}' \
    service ps --no-resolve --no-trunc "${!data_of[@]}") || return 1
  while IFS=$gap read -r task node state error; do
    [[ $node && ${host_name[$node]-} ]] || continue
    name=${service_named[${task%%.*}]}
    errors_of[$name]+=$error$'\n'
    if [[ $state == 'Running Running'* ]]; then
      runs_on[$name]+=$node$'\n'
    elif [[ $state == *' '@(Running|Shutdown|Failed|Complete|Orphaned)* || $error == *'no longer meets'* ]]; then
      : "${ran_on[$name]:=$node}"
    fi
  done <<<"$list"
  list=$(rows '{{.ID}}|{{.Description.Platform.OS}}/{{.Description.Platform.Architecture}}' \
    node inspect "${!host_name[@]}") || return 1
  while IFS=$gap read -r node name; do platform[$node]=$name; done <<<"$list"
}

# split_constraint TEXT: sets `key`, `sign` and `value`.
split_constraint() {
  [[ $1 =~ ^\ *([^\ =!]+)\ *(==|!=)\ *(.*[^\ ])\ *$ ]] || return 1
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

# find_nodes CONSTRAINTS: sets `fitting` to the nodes that meet them, and `usable` to those that take tasks now.
find_nodes() {
  local id constraint key sign value left=${!host_name[*]}
  while IFS= read -r constraint; do
    split_constraint "$constraint" || continue
    fitting=''
    for id in $left; do ! meets "$id" || fitting+=" $id"; done
    left=$fitting
  done <<<"$1"
  fitting='' usable=''
  for id in $left; do
    fitting+=$id$'\n'
    [[ ${availability[$id]} != active || ${ready_list[${host_name[$id]}]-} != *" $id"* ]] || usable+=$id$'\n'
  done
}

# ---- What is missing

problems=()
declare -A told=()
on_changed_content='Swarm cannot change a config or a secret. Give it a new `name:` in the stack file, and plan again.'

# problem SENTENCE FIX
problem() {
  [[ ${told[$1]-} ]] || problems+=("- $1"$'\n'"    $2")
  told[$1]=yes
}

quoted() { printf %q "$1"; }

read_objects() {
  local kind list name
  declare -gA exists=()
  for kind in network secret config; do
    list=$(swarm "$kind" ls --format '{{.Name}}') || return 1
    for name in $list; do exists[$kind $name]=now; done
  done
}

check_file() {
  absolute "$base" "$1"
  [[ -r $path ]] || problem "The file $path of $stack cannot be read." 'Put it there.'
}

# check_object KIND NAME
check_object() {
  [[ -z ${exists[$1 $2]-} ]] || return 0
  local fix
  fix="docker $1 create $(quoted "$2") FILE"
  [[ $1 != network ]] || fix="docker network create --driver overlay $network_options$(quoted "$2")"
  [[ -z ${creator[$1 $2]-} ]] || fix="$(quoted "$0") ${creator[$1 $2]}"
  problem "The $1 $2 does not exist." "$fix"
}

# check_label KEY[=VALUE]
check_label() {
  local label=$1 value=${1#*=} fix
  [[ $1 != *=* ]] || label=${1%%=*}=${value,,}
  [[ -z ${labels_in_swarm[$label]-} ]] || return 0
  fix="docker node update --label-add $(quoted "$1") NODE"
  [[ " ${planned_labels[*]} " != *" $1"[\ =]* ]] || fix=$(quoted "$(dirname -- "$0")/labels.sh")
  problem "No node has the label $1." "$fix"
}

check_needs() {
  local entry kind name file
  for entry in "${needed[@]}"; do
    IFS=$gap read -r kind name <<<"$entry"
    case $kind in
      file) check_file "$name" ;;
      label) check_label "$name" ;;
      *) check_object "$kind" "$name" ;;
    esac
  done
  for entry in "${created[@]}"; do
    IFS=$gap read -r kind name file <<<"$entry"
    [[ -z $file ]] || check_file "$file"
    if [[ $kind == config && $file && -r $path && ${exists[config $name]-} == now && -z $is_edited ]] &&
      [[ -z ${is_stale[$path]-} ]] &&
      [[ $(swarm config inspect --format '{{printf "%s" .Spec.Data}}.' "$name") != "$(cat "$path" && echo .)" ]]; then
      problem "The config $name has other content than $path." "$on_changed_content"
    fi 2>/dev/null
    : "${exists[$kind $name]:=soon}"
  done
}

check_constraints() {
  local service constraint key sign value
  for service in "${services[@]}"; do
    [[ ${traits[$service]} != *' off '* ]] || continue
    while IFS= read -r constraint; do
      split_constraint "$constraint" || continue
      [[ $key != node.labels.* || $sign != '==' ]] || check_label "${key#node.labels.}=$value"
    done <<<"${new_constraints[$service]}"
  done
}

# If it gets the same update again, Swarm takes the failing task for the right one.
check_paused_updates() {
  local service
  for service in "${services[@]}"; do
    if [[ ${update_of[$service]-} == 'paused start-first' && ${traits[$service]} != *' once '* ]] &&
      keeps_image "$service"; then
      problem "The update of $service is paused, and the same deploy would stop the old task that still works." \
        "docker service rollback --detach $service"
    fi
  done
}

# Clients before 23 have no `docker stack config`.
check_with_client() {
  local answer
  [[ $(docker stack config --help 2>&1) == *--skip-interpolation* ]] || return 0
  for stack in "${chosen[@]}"; do
    open_stack "$stack"
    answer=$(stack_command config 2>&1 >/dev/null) && continue
    [[ -z $is_planned || $answer != *ports*strconv* ]] ||
      answer+=$'\n    The variable of this port must be a number. Put any other form into an env file, and plan again.'
    problem "Docker refuses the files of $stack:" "$answer"
  done
}

read_all() {
  local label entry kind name
  declare -gA address_of=() engine_label=() node_label=() labels_in_swarm=() creator=()
  read_swarm && read_objects && read_running_services && read_data_nodes || return 1
  inspect "${!host_name[@]}"
  ((${#address_of[@]} == ${#host_name[@]})) || return 1
  for label in "${!node_label[@]}"; do
    labels_in_swarm[${label#*/}]=yes labels_in_swarm[${label#*/}${node_label[$label],,}]=yes
  done
  for stack in "${stacks[@]}"; do
    [[ " ${chosen[*]} " != *" $stack "* ]] || continue
    open_stack "$stack"
    for entry in "${created[@]}"; do
      IFS=$gap read -r kind name _ <<<"$entry"
      creator[$kind $name]=$stack
    done
  done
  problems=() remarks=() told=() # The stacks that are not chosen may lack their env files.
}

check_all() {
  local known
  read_all ||
    die 'nothing was changed, because the Swarm could not be read. Run this again where docker reaches a manager.'
  for stack in "${chosen[@]}"; do
    known=${#problems[@]}
    check_sources "$stack" || continue
    check_variables
    # Without its variables, it is not known where a service would have its data.
    ((${#problems[@]} > known)) || check_data
    check_needs
    check_constraints
    check_paused_updates
  done
  ((${#problems[@]})) || check_with_client
  ((${#problems[@]})) || return 0
  complain 'nothing was changed. Fix this first:'
  printf '%s\n' "${problems[@]}" >&2
  exit 1
}

# ---- Data that the deploy would leave behind

declare -A loose_on=() # the node of each single task that has local data and no pin

is_accepted() { [[ ${accepted[data:$1]-}${accepted[data:${1#"$stack"_}]-} ]]; }

# risk SERVICE SENTENCE FIX
risk() { is_accepted "$1" || problem "$2" "$3, or accept the risk with --allow data:$1"; }

place_words() { if [[ $1 == /* ]]; then say "the folder $1"; else say "the volume $1"; fi; }

# check_mounts RUNNING SERVICE: SERVICE takes the place of the service RUNNING.
check_mounts() {
  local target source new mounts=$'\n'${new_mounts[$2]}
  while IFS=$gap read -r target source; do
    [[ $source && $mounts != *$'\n'"no-data$gap$target$gap"* ]] || continue
    [[ $mounts != *"$gap$target$gap$source"$'\n'* ]] || continue
    [[ ${runs_on[$1]-}${ran_on[$1]-} || ${errors_of[$1]-} != *"does not exist: $source"[\"$'\n']* ]] || continue
    if [[ $mounts == *"$gap$target$gap"?* ]]; then
      new=${mounts#*"$gap$target$gap"}
      new="would get $(place_words "${new%%$'\n'*}") in its place"
    elif [[ $mounts == *"$gap$source"$'\n'* ]]; then
      new="would no longer have it at $target"
    else
      new='would no longer mount it'
    fi
    risk "$2" "$1 has its data in $(place_words "$source"), and $new." 'Keep the mount'
  done <<<"${data_of[$1]-}"
}

# An image without variables may have been edited since the plan.
keeps_image() {
  if [[ ${written_image[$1]} == *'$'* || $content == *"${new_image[$1]}"[!-.@_[:alnum:]]* ]]; then
    [[ ${new_image[$1]} == "${image_of[$1]}" ]]
  else
    [[ $content == *"${image_of[$1]}"[!-.@_[:alnum:]]* ]]
  fi
}

# check_nodes RUNNING SERVICE
check_nodes() {
  local home homes=${runs_on[$1]-${ran_on[$1]-}} others has_data
  [[ $'\n'${new_mounts[$2]} == *$'\n'local* && ${traits[$2]} != *' off '* ]] || return 0
  find_nodes "${new_constraints[$2]}"
  # Swarm deletes the tasks of a service that is scaled to 0, and keeps only the last few of the others.
  if [[ -z $homes && ${errors_of[$1]-$'\n\n'} == *$'\n'*$'\n' ]] &&
    [[ ${new_constraints[$2]} != "${constraints_of[$1]-}" ||
      (${traits[$2]} == *' pinned '* && $usable == *$'\n'?*) ]]; then
    risk "$2" "Swarm no longer shows where $1 has its data, and it may now start on $(names_of "$usable")." \
      'Keep its constraints, with their labels on that node alone'
  fi
  for home in $homes; do
    others=${usable/$home$'\n'/} has_data="$1 has its data on $(names_of "$home")"
    if [[ ${ran_on[$1]-$home} != "$home" && ${replicas_of[$1]} == 1 ]]; then
      has_data="$1 ran on $(names_of "${ran_on[$1]}") before, which may have older data."
      has_data+=" It now writes on $(names_of "$home")"
    fi
    if ! has_line "$fitting" "$home"; then
      others=${others:+ It would start without that data on $(names_of "$others").}
      risk "$2" "$has_data, where it could no longer run.$others" 'Keep its constraints and labels'
    elif [[ -z $others || ${replicas_of[$1]} != 1 || ${traits[$2]} == *' once '* ]]; then
      continue
    elif [[ $1 != "$2" || ${traits[$2]} == *' pinned '* || ${new_constraints[$2]} != "${constraints_of[$1]-}" ]] ||
      ! keeps_image "$2"; then
      risk "$2" "$has_data, and a new task may start empty on $(names_of "$others")." 'Pin it to that node alone'
    elif ! is_accepted "$2"; then
      loose_on[$2]=$home
      complain "note: $has_data, and is not pinned. If this deploy changes it, it may start empty on another node."
    fi
  done
}

# check_successor RUNNING: a service that the stack no longer has may go on under another name.
check_successor() {
  local service target source
  while IFS=$gap read -r target source; do
    for service in "${services[@]}"; do
      [[ $source && -z ${stack_of[$service]-} ]] || continue
      if [[ ${new_mounts[$service]} == *@(local|shared)"$gap$target$gap$source"$'\n'* ]]; then
        check_nodes "$1" "$service"
        [[ $prune ]] ||
          risk "$service" "$1 and the new $service would both write to $(place_words "$source")." 'Add --prune'
      elif [[ ${new_mounts[$service]} == *"$gap$target$gap"* &&
        ${new_image[$service]%:*} == "${image_of[$1]%:*}" ]]; then
        check_mounts "$1" "$service"
      fi
    done
  done <<<"${mounts_of[$1]-}"
}

# is_like STACK: most services of the smaller stack are in both, and one has the same volume or folder.
is_like() {
  local running own target source all=0 common=0 same_data=''
  for running in ${services_in[$1]}; do
    all=$((all + 1)) own=${stack}_${running#"$1"_}
    [[ ${traits[$own]-} ]] || continue
    common=$((common + 1))
    while IFS=$gap read -r target source; do
      [[ -z $source || ${new_mounts[$own]} != *"$gap"@("$source"|"${stack}_${source#"$1"_}")$'\n'* ]] || same_data=yes
    done <<<"${mounts_of[$running]-}"
  done
  [[ $same_data ]] && ((2 * common > all || 2 * common > ${#services[@]}))
}

check_new_stack() {
  local other
  [[ -z ${accepted[new:$stack]-} ]] || return 0
  for other in "${!services_in[@]}"; do
    if [[ " ${stacks[*]} " == *" $other "* ]] || ! is_like "$other"; then continue; fi
    problem "The stack $stack is new, but $other runs with the same services and volumes." \
      "Call the stack $other in the spec, or create a second one with --allow new:$stack"
  done
}

check_data() {
  local running
  [[ ${services_in[$stack]-} ]] || check_new_stack
  for running in ${services_in[$stack]-}; do
    if [[ $is_edited && ${data_of[$running]-} ]]; then
      risk "$running" "$running has local data, and its stack file has changed since the plan." 'Plan again'
    elif [[ -z ${traits[$running]-} ]]; then
      [[ $prune ]] || complain "note: the plan does not have $running. It keeps running, unless you add --prune."
      check_successor "$running"
    elif [[ ${data_of[$running]-} ]]; then
      check_mounts "$running" "$running"
      check_nodes "$running" "$running"
    fi
  done
}

# Fails if the deploy has moved a task without a pin.
data_stayed() {
  local service home status=0
  for service in "${services[@]}"; do
    home=${loose_on[$service]-}
    [[ $home && ${node_of[$service]-$home} != "$home" ]] || continue
    complain "$service now runs on $(names_of "${node_of[$service]}")," \
      "but its data is on $(names_of "$home"). Move it back:"
    say "    docker service update --constraint-add node.id==$home $service" >&2
    status=1
  done
  return "$status"
}

# ---- Waiting

# A new task counts once it has run for the `monitor` time of its service, within these bounds in seconds. The next
# stack is deployed after the shorter time.
short_watch=10 long_watch=30
most_failures=10 # for each replica; then the script does not wait for the timeout
declare -A first_seen=() failure_seen=() failures=() was_running=()

# A task has the same values here as its service, unless it is from before the update.
version_template='{{.ForceUpdate}}{{with .ContainerSpec}}{{.Image}}{{json .Command}}{{json .Args}}{{json .Env}}'
version_template+='{{json .Labels}}{{json .Mounts}}{{json .Configs}}{{json .Secrets}}{{json .Healthcheck}}{{end}}'

service_template="{{.ID}}|{{.Spec.Name}}|{{.UpdatedAt.Unix}}|{{with .Spec.TaskTemplate}}$version_template{{end}}"
service_template+='{{with .JobStatus}}{{.JobIteration.Index}}{{end}}|'
service_template+='{{with .Spec.Mode.Replicated}}{{.Replicas}}{{end}}'
service_template+='{{with .Spec.Mode.ReplicatedJob}}{{.TotalCompletions}}{{end}}|'
service_template+='{{with .Spec.UpdateConfig}}{{printf "%.0f|%.0f" .Monitor.Seconds .Delay.Seconds}}{{else}}0|0{{end}}|'
service_template+='{{with .UpdateStatus}}{{.State}}|{{.Message}}{{else}}|{{end}}|{{if .JobStatus}}job{{end}}'
service_template+='{{json .Spec.TaskTemplate.RestartPolicy}}'

task_template='{{.CreatedAt.UnixNano}}|{{.ID}}|{{.ServiceID}}|{{.Slot}}|{{.NodeID}}|{{.UpdatedAt.Unix}}|'
task_template+="{{with .Spec}}$version_template{{end}}{{with .JobIteration}}{{.Index}}{{end}}|"
task_template+='{{.DesiredState}}|{{.Status.State}}|{{printf "%q" .Status.Err}}'

# note_task FIELD...: counts a line of task_template. The newest task comes first.
note_task() {
  local id=$2 name=${name_of_id[$3]-} slot=$3/$4 node=$5 since=$6 desired=$8 state=$9 error=${10:1:-1} age=0
  [[ $name && $desired != remove ]] || return 0
  [[ $4 != 0 ]] || slot=$3/$node
  local newer=${slot_seen[$slot]-} is_current=''
  slot_seen[$slot]=yes error=${error//\\\"/\"}
  [[ $7 != "${version[$name]}" ]] || is_current=yes
  [[ $state != complete ]] || error='the task ended with exit code 0'

  if [[ $state == @(failed|rejected|complete) ]]; then
    [[ $error != *'no longer meets constraints'* ]] || return 0
    : "${last_error[$name]:=$error}"
    [[ $is_current ]] || return 0
    local was_ended=${slot_ended[$slot]-}
    slot_ended[$slot]=yes
    if [[ $state == complete ]] && may_finish "$name" "$newer"; then
      [[ $was_ended ]] || add_one finished
      return 0
    fi
    : "${own_error[$name]:=$error}"
    [[ ${failure_seen[$id]-} ]] || add_one failures
    failure_seen[$id]=yes
    [[ $newer ]] || ! gives_up "$name" "$state" "$desired" || add_one abandoned
  elif [[ $desired == shutdown || $state == @(shutdown|orphaned) ]]; then
    return 0
  elif [[ -z $is_current ]]; then
    add_one outdated
  elif [[ $state == running ]]; then
    add_one running
    # Both times come from the clock of the managers.
    ((since >= ${changed_at[$name]})) || age=$((${changed_at[$name]} - since))
    : "${first_seen[$id]:=$((SECONDS - age))}"
    age=$((SECONDS - ${first_seen[$id]})) node_of[$name]=$node
    ((age > ${youngest[$name]-$age})) || youngest[$name]=$age
  elif [[ $desired != ready ]] || ! is_periodic "$name"; then
    add_one starting
    hindrance[$name]="a task is ${state/ready/starting}${error:+: $error}"
  fi
}

# add_one TABLE: counts for the service `name`.
add_one() {
  local -n table=$1
  table["$name"]=$((${table[$name]-0} + 1))
}

is_periodic() {
  [[ ${policy[$1]} =~ \"Condition\":\"any\",\"Delay\":([0-9]+) ]] && ((BASH_REMATCH[1] >= 60 * 10 ** 9))
}

# may_finish SERVICE HAS-NEWER-TASK: a task that ends with exit code 0 has done its work.
may_finish() {
  if [[ ${policy[$1]} == job* || ${traits[$1]-} == *' once '* ]]; then
    [[ -z $2 ]]
  elif [[ ${traits[$1]-} == *' server '* ]]; then
    return 1
  elif [[ ${policy[$1]} == *'"any"'* ]]; then
    is_periodic "$1"
  else
    [[ -z $2 && (${policy[$1]} == *'"none"'* || -z ${was_running[$1]-}) ]]
  fi
}

# gives_up SERVICE STATE DESIRED-STATE: Swarm starts no further task after this one.
gives_up() {
  [[ ${policy[$1]} == *'"none"'* || ($2 == complete && ${policy[$1]} != *'"any"'*) ||
    ($3 == shutdown && ${policy[$1]} == *'"MaxAttempts":'[1-9]*) ]]
}

# Reads the services and tasks of the stack. Sets `trouble` if Docker fails.
read_progress() {
  declare -gA name_of_id=() changed_at=() version=() wanted=() monitor=() delay=() update=() message=() policy=()
  declare -gA running=() finished=() starting=() outdated=() abandoned=() youngest=() node_of=()
  declare -gA slot_seen=() slot_ended=() last_error=() own_error=() hindrance=()
  local ids list name field
  ask ids swarm service ls --quiet --filter "label=com.docker.stack.namespace=$stack" || return 1
  [[ $ids ]] || return 0
  # shellcheck disable=SC2086  # each id is a word
  ask list rows "$service_template" service inspect $ids || return 1
  while IFS=$gap read -ra field; do
    name=${field[1]}
    name_of_id[${field[0]}]=$name changed_at[$name]=${field[2]} version[$name]=${field[3]} wanted[$name]=${field[4]}
    monitor[$name]=${field[5]} delay[$name]=${field[6]} update[$name]=${field[7]} message[$name]=${field[8]}
    policy[$name]=${field[9]}
  done <<<"$list"
  ask ids swarm service ps --quiet --no-trunc --no-resolve "${!name_of_id[@]}" || return 1
  [[ $ids ]] || return 0
  # Swarm deletes old tasks at any time.
  # shellcheck disable=SC2086
  ask list rows "$task_template" inspect --type task $ids || [[ ${trouble,,} == *@(no such|not found)* ]] || return 1
  while IFS=$gap read -ra field; do
    ((${#field[@]} != 10)) || note_task "${field[@]}"
  done < <(sort -rn <<<"$list")
}

# ask VARIABLE COMMAND...: keeps the output, which may have secrets, apart from the errors.
ask() {
  local both status=0
  both=$(
    exec 3>&1
    errors=$("${@:2}" 2>&1 >&3) || status=1
    printf '\x1e%s' "$errors"
    exit "$status"
  ) || status=1
  trouble=${both##*$'\x1e'} both=${both%$'\x1e'*}
  printf -v "$1" %s "${both%$'\n'}"
  return "$status"
}

# judge_service NAME LONGEST-WATCH: sets `why`, and `state` to ready, watched, waiting, looping or failed.
judge_service() {
  state=failed why='it does not exist'
  [[ ${version[$1]-} ]] || return 0
  local up=${running[$1]-0} ended=${finished[$1]-0} lost=${abandoned[$1]-0} age=${youngest[$1]-0} watch=${monitor[$1]}
  local open=$((${starting[$1]-0} + ${outdated[$1]-0})) reason=${last_error[$1]-${message[$1]}}
  local all=${wanted[$1]:-$((up + ended + lost + open))}
  ((watch > short_watch)) || watch=$short_watch
  ((watch < $2 && ${failures[$1]-0} == 0)) || watch=$2
  ((watch < patience)) || watch=$patience

  if [[ ${update[$1]} == rollback_* ]]; then
    why="it was rolled back: $reason"
    [[ ${update[$1]} != rollback_started ]] || state=waiting why="it is being rolled back: $reason"
    [[ ${update[$1]} != rollback_paused ]] || why="its update failed, and so did the rollback: $reason"
  elif ((ended > 0 && ended >= all && open == 0)); then
    state=ready why='it has finished' # Swarm pauses an update even if the task ends well.
  elif [[ ${update[$1]} == paused ]]; then
    why="its update is paused: $reason"
  elif ((lost > 0 && up + ended < all)); then
    why="its restart policy allows no further attempt: ${own_error[$1]}"
  elif ((all == 0)) && [[ -z ${wanted[$1]} ]]; then
    why='it has no task, because no active node meets its constraints'
    [[ ${traits[$1]-} == *' server '* ]] || state=ready
  elif ((open > 0 || up + ended != all)); then
    state=waiting reason=${own_error[$1]-${hindrance[$1]-}}
    [[ ${hindrance[$1]-} != *:* ]] || reason=${hindrance[$1]}
    why="$((up + ended)) of $all tasks are ready${reason:+; $reason}"
    ((${failures[$1]-0} < most_failures * all || all == 0)) || state=looping
  elif ((up > 0)) && [[ ${policy[$1]} == job* || ${traits[$1]-} == *' once '* ]]; then
    state=waiting why="it has not finished${own_error[$1]:+; ${own_error[$1]}}"
  elif [[ ${update[$1]} == updating ]]; then
    state=watched why='Swarm monitors its update'
    ((up > 0 && age < ${monitor[$1]} + ${delay[$1]} + long_watch)) || state=waiting
  elif ((up > 0 && age < watch)); then
    state=watched why='it has started, and must keep running for a while'
    ((SECONDS < deadline + watch)) || state=waiting why="its tasks do not keep running: $reason"
  else
    state=ready why=''
  fi
}

# show NAME WORDS: prints each piece of news once.
show() {
  [[ -z $2 || ${told[$1: $2]-} ]] || say "  $1: $2"
  told[$1: $2]=yes
}

# judge_stack LONGEST-WATCH: sets `outcome` to the state that decides, and `complaints`. Progress moves the deadline.
judge_stack() {
  local name state why states=' ready ' progress=0 pause=0 names=("${services[@]}")
  complaints=''
  [[ -z $is_edited ]] || ((${#version[@]} == 0)) || names=("${!version[@]}")
  for name in "${names[@]}"; do
    judge_service "$name" "$1"
    states+="$state " progress=$((progress + ${running[$name]-0} + ${finished[$name]-0}))
    if [[ ${update[$name]-} == updating ]] && ((${delay[$name]} > pause && ${starting[$name]-0} == 0)); then
      pause=${delay[$name]}
    fi
    [[ $state == failed ]] || show "$name" "$why"
    [[ $state != @(ready|watched) ]] || continue
    complaints+="- $name: $why"$'\n'"    docker service logs --tail 50 $name"$'\n'
    [[ $why != 'its update is paused'* ]] || complaints+="    docker service rollback --detach $name"$'\n'
    [[ $why != 'its restart policy'* ]] ||
      complaints+="    docker service update --force --detach $name  # runs it again"$'\n'
    [[ $why != 'it has not finished' || ${policy[$name]} == job* ]] ||
      complaints+=$'  If it is meant to keep running, add swarmplan.optional=false to its deploy.labels.\n'
  done
  ((progress <= most_progress)) || most_progress=$progress deadline=$((SECONDS + pause + patience))
  for outcome in failed waiting looping watched ready; do
    [[ $states != *" $outcome "* ]] || break
  done
}

# wait_for_stack LONGEST-WATCH: Swarm needs a moment to act on a change, so an outcome counts once it is seen twice.
wait_for_stack() {
  local outcome='' before complaints most_progress=0 deadline=$((SECONDS + patience))
  read_stack_files 2>/dev/null || true
  while :; do
    before=$outcome
    if read_progress; then
      judge_stack "$1"
    else
      outcome=waiting complaints="- The Swarm does not answer, so the result is not known: $trouble"$'\n'
      show "$stack" 'the Swarm does not answer; trying again'
    fi
    case $before/$outcome in
      ready/ready) return 0 ;;
      failed/failed | looping/looping) complain "$stack has failed:" && break ;;
      */waiting | */looping)
        if ((SECONDS >= deadline)); then
          complain "$stack made no progress within the --timeout of $patience seconds:"
          break
        fi
        ;;
    esac
    sleep 1
  done
  printf %s "$complaints" >&2
  return 1
}

# A deploy during an update makes Swarm forget what to roll back to. An update that is stuck may be replaced.
wait_for_earlier_updates() {
  local name busy deadline=$((SECONDS + patience))
  while ((SECONDS < deadline)) && read_progress; do
    busy=''
    for name in "${!update[@]}"; do
      [[ ${update[$name]} == @(updating|rollback_started) && ${hindrance[$name]-} != *'pending: '* ]] || continue
      show "$name" 'an earlier update has not ended'
      busy=yes
    done
    [[ $busy ]] || break
    sleep 1
  done
  for name in "${services[@]}"; do failures[$name]=0 was_running[$name]=${running[$name]-}; done
}

# ---- The deploy

# stack_command ARGUMENT...: runs `docker stack` with the files and the variables of the open stack.
stack_command() {
  local file options=()
  if [[ $is_planned ]]; then
    read_service_files "$stack"
    (cd "$base" && with_variables docker stack "$1" -c - "${@:2}") <"${files[0]}"
  else
    for file in "${files[@]}"; do
      [[ $file != *[,\"]* ]] || file=\"${file//\"/\"\"}\" # Docker reads the option as CSV.
      options+=(-c "$file")
    done
    with_variables docker stack "$1" "${options[@]}" "${@:2}"
  fi
}

# Docker refuses an update if Swarm changes the service at that moment, so this tries again.
deploy_stack() {
  local attempt answer
  say "$stack: deploying"
  for attempt in 1 2 3; do
    if answer=$(stack_command deploy ${prune:+--prune} ${with_login:+--with-registry-auth} "$stack" 2>&1); then
      while IFS= read -r line; do
        [[ $line != @(Creating|Removing|Ignoring|Failed)* ]] || say "  $line"
        [[ $line != 'image '*' could not be accessed'* ]] || say "  No registry answered for the ${line%% could not*}"
      done <<<"$answer"
      return 0
    fi
    [[ $answer == *'out of sequence'* && $attempt != 3 ]] || break
  done
  complain "docker stack deploy of $stack failed, and may have changed some of its services:"$'\n'"$answer"
  [[ $answer != *'only updates to Labels'* ]] || complain "$on_changed_content"
  return 1
}

refuse() {
  complain "$*; see deploy.sh --help"
  exit 2
}

read_arguments() {
  local name named=''
  only='' patience=300 prune='' chosen=()
  declare -gA accepted=()
  while (($#)); do
    if [[ $1 == --@(timeout|allow)=* ]]; then set -- "${1%%=*}" "${1#*=}" "${@:2}"; fi
    [[ $1 != --dry-run ]] || set -- --check "${@:2}"
    case $1 in
      -h | --help) usage && exit 0 ;;
      --check | --wait)
        [[ ${only:-$1} == "$1" ]] || refuse 'give either --check or --wait'
        only=$1
        ;;
      --prune) prune=yes ;;
      --with-registry-auth) with_login=yes ;;
      --timeout)
        [[ ${2-} =~ ^[1-9][0-9]{0,5}$ ]] || refuse '--timeout takes a number of seconds'
        patience=$2 && shift
        ;;
      --allow)
        [[ ${2-} == @(stale|data:?*|new:?*) ]] || refuse '--allow takes stale, data:SERVICE or new:STACK'
        accepted[$2]=yes && shift
        ;;
      -*) refuse "$1 is not an option" ;;
      *)
        [[ $1 != *' '* && " ${stacks[*]} " == *" $1 "* ]] || refuse "the plan has no stack $1, only ${stacks[*]}"
        named+=$1$'\n'
        ;;
    esac
    shift
  done
  for name in "${stacks[@]}"; do
    if [[ -z $named ]] || has_line "$named" "$name"; then chosen+=("$name"); fi
  done
}

# Sets `here` and `spec_folder`. Links are followed only if need be, because the paths of bind mounts would change.
find_folders() {
  local script=$0 way
  [[ ! -L $script || -e $(dirname -- "$script")/NEXT.md ]] || script=$(readlink -f -- "$script")
  here=$(CDPATH='' cd -- "$(dirname -- "$script")" && pwd)
  has_spec_folder=yes
  for way in -L -P; do
    spec_folder=$(cd "$way" "$here/" && CDPATH='' cd -- "$spec_from_here" 2>/dev/null && pwd) || continue
    if has_specs; then return 0; fi
  done
  absolute "$here" "$spec_from_here"
  spec_folder=$path
  [[ -d $spec_folder ]] || spec_folder=$here has_spec_folder=''
}

has_specs() {
  local entry
  for entry in "${specs[@]}"; do find_source "${entry#*:}" || return 1; done
}

main() {
  local index rest failed=''
  plan
  read_arguments "$@"
  find_folders
  trap 'die "interrupted. Swarm goes on with what it has got. Run deploy.sh again to finish."' INT TERM

  if [[ $only == --wait ]]; then
    for stack in "${chosen[@]}"; do check_sources "$stack" || true; done
  else
    check_all
  fi
  check_specs
  if [[ $only == --check ]]; then
    last_line 'The checks passed. Nothing was changed.'
    return
  fi
  for index in "${!chosen[@]}"; do
    [[ $only != --wait ]] || break
    open_stack "${chosen[index]}"
    wait_for_earlier_updates
    if deploy_stack && wait_for_stack "$short_watch" && data_stayed; then continue; fi
    rest=${chosen[*]:index+1}
    die "the deploy of $stack failed.${rest:+ These stacks were not deployed: $rest}"
  done
  # A later stack can break an earlier one, and some tasks fail late.
  for stack in "${chosen[@]}"; do
    open_stack "$stack"
    read_progress || true
  done
  for stack in "${chosen[@]}"; do
    open_stack "$stack"
    wait_for_stack "$long_watch" || failed+=" $stack"
  done
  [[ -z $failed ]] || die "these stacks do not run what was deployed:$failed"
  last_line 'Every service runs what was deployed.'
}

main "$@"
