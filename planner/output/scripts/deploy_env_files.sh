## This part of deploy.sh reads env files in the format of planner/base/docker/env_file.hpp. It never runs their text.
# shellcheck shell=bash
# shellcheck disable=SC2004,SC2016,SC2034,SC2154  # the other parts of the script share its variables
## [functions]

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
      0) has_octal_escape=yes ;;
      *) letter=\\$letter ;;
    esac
    text+=$letter
  done
  text+=$rest
}

# read_value START: sets `template` and what `expand` sets. A value in quotes may go on in the next lines.
read_value() {
  local value=$1 quote=${1:0:1} more closed has_octal_escape=''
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
      unescape "$value"
    fi
  else
    value=${value%% #*}
    text=${value%"${value##*[![:space:]]}"}
  fi
  template=$text
  expand "$template" || (($? == 1)) || return 1
  if [[ $has_octal_escape ]]; then
    flaw="Line $number of $path cannot be read.${gap}Replace the \\0 escape with the character itself.$gap"
  fi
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
  local line name template number=0 first next=$'[\x80-\xbf]'
  local utf8=$'^([\x01-\x7f]|[\xc2-\xdf]'"$next|"$'[\xe0-\xef]'"$next$next|"$'[\xf0-\xf4]'"$next$next$next)*\$"
  local start='^[[:space:]]*(export[[:space:]]+)?([^[:space:]=:#]+)[[:space:]]*'
  local bare="$start\$" assignment="${start}[=:][[:space:]]*(.*)\$"
  while IFS= read -r line; do
    number=$((number + 1)) first=$number text=''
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
    [[ $text == *[$'\x80'-$'\xff']* && ! $text =~ $utf8 ]] || continue
    trouble="Line $first of $path has a value that is not UTF-8." fix='Save it as UTF-8.'
    return 1
  done
}

declare -A env_text=() # Each file is read once, so that Docker gets the values that were checked.

# Reads `path` into `env_text`. Fails if it is UTF-16, which has NUL bytes, or if its lines end with CR alone.
load_env_file() {
  local whole
  [[ -z ${env_text[$path]+read} ]] || return 0
  if IFS= read -r -d '' whole <"$path"; then return 1; fi
  [[ $whole != *$'\r'?* || $whole == *$'\n'* ]] && env_text[$path]=$whole
}

# read_env_file compose|raw PATH NAME...: if it cannot be read, these variables get the flaw TROUBLE, FIX and NAME.
read_env_file() {
  local name trouble fix
  absolute "$spec_folder" "$2"
  if [[ -d $path || ! -r $path ]]; then
    trouble="The env file $path of $stack cannot be read." fix='Create the file, or make it readable.'
    [[ -e $path ]] || trouble="The env file $path of $stack does not exist."
  elif ! load_env_file; then
    trouble="The env file $path of $stack has an encoding or line endings that Docker cannot read."
    fix='Save it as UTF-8, with LF or CRLF.'
  elif read_lines "$1" <<<"${env_text[$path]}"; then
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
