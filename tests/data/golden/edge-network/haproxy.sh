#!/usr/bin/env bash
# Load balancers of network.
#
# Runs on the operator's machine. Needs bash 4.4 or later; `haproxy.sh --help` explains the options.
# Printed by swarmplan: to change it, change the spec and print it again.
#
# Names are split at blanks on purpose, `set -f` keeps them from becoming file names, and not every plan uses every function:
# shellcheck disable=SC2016,SC2086,SC2317
set -feuo pipefail
export LC_ALL=C

ssh_user='' tunnels=yes
publics_of_plan() {
  publics_are fra-1=198.51.100.1 fra-2=198.51.100.2 fra-3=198.51.100.3 fra-4=198.51.100.4 fra-5=198.51.100.5 nyc-1=198.51.100.6 \
    nyc-2=198.51.100.7 nyc-3=198.51.100.8 nyc-4=198.51.100.9 nyc-5=198.51.100.10 sfo-1=198.51.100.11 sfo-2=198.51.100.12 \
    sfo-3=198.51.100.13 sfo-4=198.51.100.14 sfo-5=198.51.100.15 tor-1=198.51.100.16 tor-2=198.51.100.17 tor-3=198.51.100.18 \
    tor-4=198.51.100.19 sgp-1=198.51.100.20 sgp-2=198.51.100.21 sgp-3=198.51.100.22 sgp-4=198.51.100.23 sgp-5=198.51.100.24 \
    syd-1=198.51.100.25 syd-2=198.51.100.26 syd-3=198.51.100.27 syd-4=198.51.100.28 syd-5=198.51.100.29 lon-1=198.51.100.30 \
    lon-2=198.51.100.31 ams-1=198.51.100.32 ams-2=198.51.100.33 gru-1=198.51.100.34 gru-2=198.51.100.35 blr-1=198.51.100.36 \
    blr-2=198.51.100.37 nrt-1=198.51.100.38 nrt-2=198.51.100.39
}

plan() {
  publish 80 http edge
  publish 8080 tcp
  region eu.fra
  entries_are fra-2=10.99.1.2 fra-4=10.99.1.4
  region us.nyc
  entries_are nyc-2=10.99.2.2 nyc-4=10.99.2.4
  region us.sfo
  entries_are sfo-2=10.99.3.2 sfo-4=10.99.3.4
  region ap.sgp
  entries_are sgp-2=10.99.5.2 sgp-4=10.99.5.4
  edge_region edge.lon eu.fra us.nyc
  zone edge.lon.a
  load_balancers_are lon-1=10.99.11.1
  service_hosts lon-2=10.99.11.2
  edge_region edge.ams eu.fra us.nyc
  zone edge.ams.a
  load_balancers_are ams-1=10.99.12.1
  service_hosts ams-2=10.99.12.2
  edge_region edge.gru us.nyc us.sfo
  zone edge.gru.a
  load_balancers_are gru-1=10.99.13.1
  service_hosts gru-2=10.99.13.2
  edge_region edge.blr ap.sgp eu.fra
  zone edge.blr.a
  load_balancers_are blr-1=10.99.14.1
  service_hosts blr-2=10.99.14.2
  edge_region edge.nrt ap.sgp us.sfo
  zone edge.nrt.a
  load_balancers_are nrt-1=10.99.15.1
  service_hosts nrt-2=10.99.15.2
}

# ==== The plan ends here. The rest of this script is the same in every plan of this swarmplan release. ====

usage() {
  cat <<'END'
usage: haproxy.sh [--dry-run] [--print HOST]

Gives every load balancer of the plan its configuration, /etc/haproxy/haproxy.cfg. HAProxy checks it on the host before
it replaces the old one, which stays there as haproxy.cfg.before. Then HAProxy reloads, without closing a connection.
If the reload fails, the host gets its old configuration back.

  --dry-run      let every load balancer check its configuration, say what would change, change nothing
  --print HOST   print the configuration of this load balancer

Set SWARMPLAN_ON=PROGRAM to run remote commands as `PROGRAM HOST COMMAND...` instead of through ssh. The remote user
must be root, or be allowed to use sudo without a password. HAProxy 2.2 or later must be installed there, and
started by systemd.

It may be run again at any time: a load balancer that has its configuration is left alone.

Exit code: 0 done, 1 a load balancer was not reached or rejected its configuration, 2 invalid arguments.
END
}

self=haproxy.sh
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

ssh_options=()
on() {
  local host=$1 word line='' quote="'\\''"
  shift
  if [[ ${SWARMPLAN_ON-} ]]; then
    "$SWARMPLAN_ON" "$host" "$@"
    return
  fi
  for word; do line+=" '${word//\'/"$quote"}'"; done
  ssh "${ssh_options[@]}" -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=10 -- "$host" "${line# }"
}

hosts_files=() own_arguments=() hosts_networks=() wrong=() jump='' private='' has_json=''
declare -A public_of=() way_of=() listed_address=() listed_public=() listed_listen=()

# publics_are NAME=ADDRESS...
# shellcheck disable=SC2317  # only a plan with public addresses calls it
publics_are() {
  local machine
  for machine; do public_of[${machine%=*}]=${machine##*=}; done
}
publics_of_plan

ways_usage() {
  cat <<'END'

ssh connects to a machine's public address if it has one, otherwise to its address, otherwise to its name.
All scripts that use ssh take these options:

  --hosts FILE        the output of `tofu output -json` or `terraform output -json`; or one machine per line,
                      NAME ADDRESS [LISTEN-ADDRESS]; or CSV with the columns name, address and public
  --jump HOST         reach the private addresses through this jump host, [USER@]HOST[:PORT];
                      the default is the output jump_host in the --hosts file
  --private           reach the private addresses directly
  --user NAME         log in as this user, instead of the spec's ssh_user
  --trust-new-hosts   accept the host keys of machines that ssh has not seen before
END
}

# way_options ARGUMENT...: takes these options, and leaves the others in `own_arguments`.
way_options() {
  while (($#)); do
    case $1 in --hosts=* | --jump=* | --user=*) set -- "${1%%=*}" "${1#*=}" "${@:2}" ;; esac
    case $1/${2:+given} in
      --hosts/given) hosts_files+=("$2") && shift ;;
      --jump/given) jump=$2 && shift ;;
      --user/given) ssh_user=$2 && shift ;;
      --hosts/) complain '--hosts needs a file' && exit 2 ;;
      --jump/ | --user/) complain "$1 needs a value, see $self --help" && exit 2 ;;
      --private/*) private=yes ;;
      --trust-new-hosts/*) ssh_options+=(-o StrictHostKeyChecking=accept-new) ;;
      -h/* | --help/*) usage && ways_usage && exit 0 ;;
      *) own_arguments+=("$1") ;;
    esac
    shift
  done
}

# Prints machine|NAME|ADDRESS|PUBLIC|LISTEN|REST for each row, also of a table as spreadsheets save it. A heading gives
# the separator and the order of the columns. Prints ignored|HEADING for a column of addresses that is not understood.
rows_of_table() {
  awk '
    function without_quotes(line,   inside) {
      while (match(line, /"[^"]*"/)) {
        inside = substr(line, RSTART + 1, RLENGTH - 2)
        gsub(/[,;#\t]/, " ", inside)
        line = substr(line, 1, RSTART - 1) inside substr(line, RSTART + RLENGTH)
      }
      return line
    }
    function separator_of(line) {
      if (index(line, "\t")) return "\t"
      if (index(line, ";")) return ";"
      if (index(line, ",")) return ","
      return " "
    }
    function is_separated_by(line, separator) {
      if (separator == " ") return line ~ /^[ \t]*[^,; \t]+[ \t]+[^,; \t]/
      return index(line, separator)
    }
    function cut(line, separator, cells,   count, i) {
      if (separator == "  +") sub(/^ +/, "", line)
      count = split(line, cells, separator)
      for (i = 1; i <= count; i++) gsub(/^[ \t]+|[ \t]+$/, "", cells[i])
      return count
    }
    function looks_like_address(cell) { return cell ~ /^[0-9]+\.[0-9]+\.[0-9]+\.[0-9]+$|^[0-9a-fA-F:]*::[0-9a-fA-F:]*$/ }
    function has_address(line) { return line ~ /[0-9]\.[0-9]+\.[0-9]|:[0-9a-fA-F]*:/ }
    function kind_of(title) {
      title = tolower(title)
      gsub(/[^a-z0-9]/, "", title)
      if (title ~ /^(host|node|(host|node|server|machine|instance|vm)?name)$/) return "name"
      if (title ~ /^(address|ip|ipaddress)$/) return "address"
      if (title ~ /^(private|internal)(ip|ipv4)?(address|addr)?$/) return "private"
      if (title ~ /^public(ip)?(address)?$/) return "public"
      if (title ~ /^(public|external|floating|elastic)(ip|ipv4)(address|addr)?$/) return "external"
      if (title ~ /^listen/) return "listen"
      return ""
    }
    # Fills `titles` and `column`, and returns the number of columns.
    function read_heading(line, separator,   count, i) {
      split("", column)
      count = cut(line, separator, titles)
      for (i = 1; i <= count; i++) column[kind_of(titles[i])] = i
      if (!column["name"]) column["name"] = 1
      if (!column["address"]) column["address"] = column["private"]
      if (!column["public"]) column["public"] = column["external"]
      return count
    }
    # The separator that gives the most known columns, which must have an address among them. Empty if none does.
    function separator_of_heading(line,   separators, i, known, most, best) {
      split("\t|;|,|  +| ", separators, "|")
      for (i = 1; i <= 5; i++) {
        read_heading(line, separators[i])
        if (!column["address"] && !column["public"]) continue
        known = (kind_of(titles[column["name"]]) == "name") + !!column["address"] + !!column["public"] + !!column["listen"]
        if (known > most + 0) { most = known; best = separators[i] }
      }
      return best == "  +" && cut(line, best, titles) == cut(line, " ", titles) ? " " : best
    }
    function is_heading(line) {
      if (has_address(line)) return 0
      heading_separator = separator_of_heading(line)
      return heading_separator != ""
    }
    function is_understood(i) {
      return i == column["name"] || i == column["address"] || i == column["public"] || i == column["listen"]
    }
    function print_row(line,   separator, cells, count, i) {
      separator = heading_separator == "  +" ? " " : heading_separator # a name or an address has no blank
      if (!is_separated_by(line, separator)) separator = separator_of(line)
      count = cut(line, separator, cells)
      if (count != read_heading(heading, heading_separator) && separator == "\t" && heading ~ /\t\t/) {
        read_heading(heading, "\t+") # the tabs align the columns
        count = cut(line, "\t+", cells)
      }
      for (i = 1; i <= count; i++)
        if (looks_like_address(cells[i]) && i in titles && !is_understood(i) && !told[i]++) print "ignored|" titles[i]
      if (column["public"] && cells[column["address"]] cells[column["public"]] == "") return
      print "machine|" cells[column["name"]] "|" cells[column["address"]] "|" cells[column["public"]] "|" cells[column["listen"]]
    }
    function print_line(line,   cells) {
      gsub(/[,;]/, " ", line)
      split(line, cells, " ")
      if (kind_of(cells[1]) == "name" && !has_address(line)) print "heading|" line
      else print "machine|" cells[1] "|" cells[2] "||" cells[3] "|" cells[4]
    }
    { line = without_quotes($0); sub(/[ \t]*#.*/, "", line); gsub(/\|/, " ", line) }
    line ~ /^sep=/ || line !~ /[A-Za-z0-9]/ { next }
    heading != "" { print_row(line); next }
    is_heading(line) { heading = line; next }
    { print_line(line) }'
}

# rows_of_json NAME...: the same of any outputs. An IP address belongs to the machine whose name is in a key above it, or
# is the value of `name` beside it. The nearest key with one of the words below tells its kind.
rows_of_json() {
  { printf '%s\n' "$@" '' && grep -oE '"([^"\\]|\\.)*"|[][{}:,]'; } | awk '
    function kind_of(key) {
      if (key ~ /public|external|floating|elastic|(^|_)nat_/) return "public"
      return key ~ /listen/ ? "listen" : key ~ /private|internal/ ? "private" : ""
    }
    function name_in(key,   i) {  # m1, m1_ip, ip_of_m1
      for (i = length(key); i > 1 && !(key in planned); i--)
        if (substr(key, i, 1) == "_") {
          if (substr(key, 1, i - 1) in planned) return substr(key, 1, i - 1)
          if (substr(key, i + 1) in planned) return substr(key, i + 1)
        }
      return key in planned ? key : ""
    }
    function one(name, kind) {
      if ((name, kind) in other) print "twice|" name "|" found[name, kind] "|" other[name, kind]
      return (name, kind) in found ? found[name, kind] : ""
    }
    function any_of(name, first, second) { return (name, first) in found ? one(name, first) : one(name, second) }
    function names_jump_host(key, text) { # bastion_public_ip, but not bastion_instance_type
      if (key == "jump_host") return 1
      if (key !~ /^(jump|bastion)(host|box|server)?[0-9]*([-_]|$)/) return 0
      if (key ~ /private|internal|key|allow|source|gateway|subnet|mac_/) return 0
      if (text !~ /[.:@]/) return 0
      if (key !~ /[-_]/) return 1
      if (key ~ /[-_](e?ips?|(ip)?v[46]|addr|address|public|external|proxy)$/) return 1
      return key ~ /[-_](host|hostname|box|server|ssh|dns|dns_name|fqdn|endpoint)$/
    }
    function is_mistyped_address(key, text) {
      return key ~ /(^|_)(ip|ipv4|address|public|private)$/ && text ~ /^[0-9]+(\.[0-9]*)+$/
    }
    function add(name, kind, address) {
      sub(/\/.*/, "", address)
      if (address ~ /^(127\.|169\.254\.|172\.17\.0\.1$|::1$|fe80:)/) return  # of the machine alone
      of[++count] = name; kinds[count] = kind (address ~ /:/ ? "6" : ""); value[count] = address
    }
    !started { if ($0 == "") started = 1; else { planned[$0] = 1; order[++names] = $0 }; next }
    $0 == "{" || $0 == "[" { is_key = is_object[++depth] = $0 == "{"; key[depth] = owner[depth] = ""; first[depth] = count + 1; next }
    $0 == "}" || $0 == "]" { for (i = first[depth]; i <= count; i++) if (of[i] == "") of[i] = owner[depth]; depth--; next }
    $0 == "," || $0 == ":" { is_key = $0 == "," && is_object[depth]; next }
    { text = substr($0, 2, length($0) - 2) }
    is_key { key[depth] = text; named[depth] = name_in(text); next }
    {
      name = last = kind = ""
      for (d = 1; d <= depth; d++) {
        if (key[d] == "" || key[d] == "value") continue
        if (named[d] != "") name = named[d]
        last = named[d] == key[d] ? "ip" : tolower(key[d])
        if (kind_of(last) != "") kind = kind_of(last)
      }
      if (kind == "") kind = depth == 2 && key[2] == "value" && key[1] == name ? "output" : "plain"
      is_address = text ~ /^[0-9]+\.[0-9]+\.[0-9]+\.[0-9]+(\/[0-9]+)?$/ || text ~ /^[0-9a-fA-F]*:[0-9a-fA-F]*:[0-9a-fA-F:]*(\/[0-9]+)?$/
      if (last ~ /name$/ && text in planned) owner[depth] = text
      else if (name == "" && names_jump_host(last, text)) { gsub(/\|/, " ", text); print "jump|" text "|" last }
      else if (is_mistyped_address(tolower(key[depth]), text) && !is_address) add(name, kind, text)
      else if (text ~ /^[0-9.]+\/[1-9][0-9]?$/ && last ~ /cidr|net|vpc|range/) {
        if (last !~ /pool|overlay|ingress|swarm_subnet|ssh|allow/) print "network|" text "|" last
      } else if (is_address && last ~ /ip|addr|public|private|ternal|listen/ && last !~ /gateway|dns|mac|balancer/) add(name, kind, text)
    }
    END {
      if (depth != 0) print "broken"
      for (i = 1; i <= count; i++)
        if (!((of[i], kinds[i]) in found)) { found[of[i], kinds[i]] = value[i]; has[of[i]] = 1 }
        else if (found[of[i], kinds[i]] != value[i]) other[of[i], kinds[i]] = value[i]
      for (i = 1; i <= names; i++) {
        if (!((name = order[i]) in has)) continue
        if ((name, "private") in found) { address = one(name, "private"); public = any_of(name, "public", "plain") }
        else { address = one(name, "plain"); public = one(name, "public") }
        if (address == "") address = any_of(name, "private6", public == "" ? "plain6" : "none")
        if (address public == "") address = one(name, "output")
        if (public == "" && (address == "" || address ~ /^(10\.|192\.168\.|172\.|f[cd])/)) public = one(name, "public6")
        print "machine|" name "|" address "|" public "|" any_of(name, "listen", "listen6")
      }
    }'
}

# Docker refuses a number with a leading zero, and ssh reads it as octal.
is_ipv4() {
  local number='(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])'
  [[ $1 =~ ^$number\.$number\.$number\.$number$ ]]
}

is_ipv6() {
  local text=$1 group='[0-9a-fA-F]{1,4}' groups
  if is_ipv4 "${text##*:}"; then text=${text%:*}:0:0; fi
  if [[ $text != *::* ]]; then
    [[ $text =~ ^($group:){7}$group$ ]]
    return
  fi
  [[ $text =~ ^($group(:$group)*)?::($group(:$group)*)?$ ]] || return 1
  read -ra groups <<<"${text//:/ }"
  ((${#groups[@]} < 8))
}

is_ip_address() { is_ipv4 "$1" || is_ipv6 "$1"; }
is_unspecified() { [[ $1 == 0.* || $1 != *[!0:]* ]]; }
is_for_many() { [[ $1 =~ ^(22[4-9]\.|23[0-9]\.|255\.|[fF][fF][^:][^:]:) ]]; } # multicast and broadcast

is_address_of_machine() {
  is_ip_address "$1" || return 1
  ! is_unspecified "$1" || return 1
  ! is_for_many "$1"
}

# row_is_usable ADDRESS PUBLIC LISTEN REST: otherwise `fault` may say which value is wrong.
row_is_usable() {
  local address
  fault=''
  [[ $1$2 ]] || return 1
  [[ -z $4 ]] || return 1
  for address in ${1:+"$1"} ${2:+"$2"}; do
    fault="; ${address//[^[:print:]]/?} is not the address of a machine"
    is_address_of_machine "$address" || return 1
  done
  fault="; ${3//[^[:print:]]/?} is not one"
  [[ -z $3 ]] || is_ip_address "$3"
}

# is_jump_host [USER@]HOST[:PORT]
is_jump_host() {
  local host=${1##*@} port=22
  [[ $1 =~ ^[][A-Za-z0-9_.:@][][A-Za-z0-9_.:@-]*$ ]] || return 1
  if is_ipv6 "$1"; then return 0; fi
  if [[ $host =~ ^(.*):([0-9]{1,5})$ ]]; then host=${BASH_REMATCH[1]} port=${BASH_REMATCH[2]}; fi
  ((10#$port >= 1 && 10#$port <= 65535)) || return 1
  case $host in
    \[*\]) is_ip_address "${host:1:-1}" ;;
    *[][:]*) return 1 ;;
    *[!0-9.]*) return 0 ;;
    *) is_address_of_machine "$host" ;;
  esac
}

# take_jump_host FILE OUTPUT VALUE: the options come first, and then the first such output.
take_jump_host() {
  [[ -z $private$jump ]] || return 0
  if is_jump_host "$3"; then
    jump=$3
  else
    wrong+=("$1: the output $2: the jump host must be [USER@]HOST[:PORT]; give it with --jump, or use --private")
  fi
}

# What OpenTofu and Terraform print without -json begins with NAME = VALUE.
is_plain_output() { [[ $1 =~ ^[[:space:]]*[A-Za-z_][A-Za-z0-9_-]*\ =\  ]]; }

# The addresses that /etc/hosts has for a machine itself.
is_loopback() { [[ $1 =~ ^(127\.0\.[01]\.1|::1)$ ]]; }

# read_hosts FILE NAME...
# shellcheck disable=SC2034  # only bootstrap.sh needs a LISTEN-ADDRESS
read_hosts() {
  local file=$1 text rows kind name address public listen rest fault known=0 unknown=0
  local -A planned=() row_of=()
  shift
  [[ -r $file && ! -d $file ]] || { complain "cannot read $file" && exit 2; }
  for name; do planned[$name]=yes; done
  text=$(tr -d '\000\200-\377' <"$file" | tr '\r' '\n') # UTF-16 too
  if is_plain_output "$text"; then
    complain "$file: this is not JSON; print it with: tofu output -json" && exit 2
  elif [[ $text =~ ^[[:space:]]*[[{] ]]; then
    has_json=yes rows=$(rows_of_json "$@" <<<"$text")
  else
    rows=$(rows_of_table <<<"$text")
  fi
  while IFS='|' read -r kind name address public listen rest; do
    name=${name#\'}
    [[ $self == bootstrap.sh ]] || listen='' rest=''
    case $kind in
      broken) wrong+=("$file: its JSON is cut off") ;;
      twice) wrong+=("$file: $name has the addresses $address and $public: call the keys address and public") ;;
      heading) wrong+=("$file: none of the columns \"$name\" is understood: call them name, address and public") ;;
      ignored) complain "note: $file: the column \"$name\" is ignored; only name, address, public and listen are read" ;;
      jump) take_jump_host "$file" "$address" "$name" ;;
      network) hosts_networks+=("$name $address") ;;
      machine)
        fault=''
        if [[ $name && -z ${planned[$name]-} && $address == 0.0.0.0 ]]; then
          unknown=$((unknown + 1)) # a spare machine
        elif [[ ${planned[${name:-.}]-} && $# -gt 1 ]] && is_loopback "$address"; then
          wrong+=("$file: $name: other machines cannot reach it at $address")
        elif [[ -z $name ]] || ! row_is_usable "$address" "$public" "$listen" "$rest"; then
          wrong+=("$file: $name: expected NAME ADDRESS [LISTEN-ADDRESS], with IP addresses$fault")
        elif [[ ${row_of[$name]-} && ${row_of[$name]} != "$address|$public|$listen" ]]; then
          wrong+=("$file: $name has two rows with different addresses")
        elif [[ ${planned[$name]-} ]]; then
          row_of[$name]="$address|$public|$listen"
          known=$((known + 1))
          listed_address[$name]=$address listed_public[$name]=$public listed_listen[$name]=$listen
        else
          unknown=$((unknown + 1))
        fi
        ;;
    esac
  done <<<"$rows"
  ((unknown == 0)) || [[ $self != bootstrap.sh ]] || complain "note: $file: $unknown names that the plan does not have are ignored"
  [[ -z $has_json || ${1-} == '' ]] || ((known)) ||
    wrong+=("$file: it has no address for any machine of the plan; an output must give them by name, such as"
      "  machines = { $1 = { address = \"10.0.0.1\", public = \"203.0.113.1\" } }")
}

is_private() { [[ $1 =~ ^(10\.|192\.168\.|172\.(1[6-9]|2[0-9]|3[01])\.|f[cd]..:) ]]; }

# not_public NAME=ADDRESS...: a public address of the spec is for clients. It need not accept ssh, and another machine may
# answer there. Prints the pairs for which that is so.
not_public() {
  local pair outer inner running=0
  for pair; do
    if ((++running > 8)); then wait -n || true; fi
    {
      outer=$(on "${way_of[${pair%=*}]}" uname -n) || outer=''
      [[ $outer == "${pair%=*}" ]] || inner=$(on "${pair##*=}" uname -n) || inner=''
      if [[ $outer != "${pair%=*}" && (${inner:-$outer} != "$outer" || ${way_of[${outer:-.}]-}) ]]; then echo "$pair"; fi
    } 2>/dev/null </dev/null &
  done
  wait
}

# refuse_shared ARRAY NAME...: the array must not give two of these machines the same address.
refuse_shared() {
  local -n address_by_name=$1
  local -A owner=()
  local name address line
  for name in "${@:2}"; do
    address=${address_by_name[$name]-} && address=${address,,}
    [[ $address ]] || continue
    line="${hosts_files[*]}: $name and ${owner[$address]-} both have the address $address"
    if [[ ${owner[$address]-} && ${wrong[*]} != *"$line"* ]]; then wrong+=("$line"); fi
    owner[$address]=$name
  done
}

# find_ways ADDRESSES replace|keep NAME...: fills `way_of`, and adds to `wrong`. ADDRESSES names an array with those of
# the plan. The file replaces them, unless the script has them in what it installs.
find_ways() {
  local -n planned_address=$1
  local -A uses=()
  local how=$2 name file planned listed address public in_files=() doubtful=() fix='correct the spec and plan again'
  shift 2
  for file in "${hosts_files[@]}"; do read_hosts "$file" "$@"; done
  for public in "${public_of[@]}"; do [[ -z $public ]] || uses[$public]+=x; done
  for name; do
    planned=${planned_address[$name]-} listed=${listed_address[$name]-} public=${listed_public[$name]-}
    if [[ $has_json && $listed && -z $public ]] && is_private "$planned" && ! is_private "$listed"; then
      public=$listed listed='' # a provider's only output is often the public address
    fi
    address=${listed:-$planned}
    if [[ $tunnels && ($has_json || $how == keep) ]]; then # the addresses of the plan are inside the tunnels
      [[ $how != keep || ${public_of[$name]:-$name} == "$name" || ${public:-${public_of[$name]}} == "${public_of[$name]}" ]] ||
        wrong+=("$name has the public address $public, and the plan has ${public_of[$name]}: $fix")
    elif [[ $how == replace ]]; then
      planned_address["$name"]=${address:-$public}
    elif [[ $address != "${planned:-$address}" ]]; then
      wrong+=("$name has the address $address, and the plan has $planned: $fix")
    fi
    if [[ $jump$private && (-z $tunnels || $listed) ]]; then
      way_of[$name]=${address:-${public:-$name}}
    elif [[ $public || -z ${public_of[$name]-} || ($listed && ${public_of[$name]} == "$name") ]]; then
      way_of[$name]=${public:-${address:-$name}}
    elif [[ $tunnels || -z $address ]]; then
      way_of[$name]=${public_of[$name]}
    elif [[ $address != "$planned" || ${uses[${public_of[$name]}]} != x ]]; then
      way_of[$name]=$address # the machine has moved, or shares its public address
    else
      way_of[$name]=${public_of[$name]}
      [[ $address == "${way_of[$name]}" ]] || doubtful+=("$name=$address")
    fi
  done
  for name; do [[ -z ${listed_address[$name]+listed} ]] || in_files+=("$name"); done
  refuse_shared way_of "${in_files[@]}"
  add_ssh_options
  # Only a new connection shows that the new rules of a firewall let ssh in.
  [[ $self == firewall.sh || ${SWARMPLAN_ON-} ]] || share_connections
  ((${#wrong[@]})) || while IFS='=' read -r name address; do way_of[$name]=$address; done < <(not_public "${doubtful[@]}")
}

add_ssh_options() {
  [[ -z $jump ]] || is_jump_host "$jump" || wrong+=("the jump host must be [USER@]HOST[:PORT]")
  [[ $ssh_user =~ ^([A-Za-z0-9_][A-Za-z0-9_.-]*)?$ ]] || wrong+=("--user needs the name of a user")
  [[ $jump != *:*:* || $jump == *[]@]* ]] || jump="[$jump]"
  [[ -z $jump || $jump == *@* ]] || jump=${ssh_user:+$ssh_user@}$jump
  # ssh would not pass the options on to a ProxyJump.
  [[ -z $jump ]] || ssh_options+=(-o "ProxyCommand=ssh ${ssh_options[*]} -o BatchMode=yes -o ConnectTimeout=10 -W '[%h]:%p' 'ssh://$jump'")
  [[ -z $ssh_user ]] || ssh_options+=(-l "$ssh_user")
}

refuse_wrong() {
  local line
  for line in "${wrong[@]}"; do complain "$line"; done
  ((${#wrong[@]} == 0)) || exit 2
}

# Filled by `plan`. Lists are separated by blanks, a machine is NAME=ADDRESS, and every word is quoted for HAProxy.
ports=() load_balancers=() edge_addresses=()
declare -A mode=() at_edge=() edge=() next=() zones=() region_of=() zone_of=() address_of=()
declare -A hosts=() hosts_in=() entries=() sends_proxy=()

# publish PORT http|tcp [edge]: with `edge`, the service hosts of edges serve it too.
publish() {
  ports+=("$1")
  mode[$1]=$2
  at_edge[$1]=${3-}
}
# proxy_protocol PORT: each connection that is passed on begins with the client's address.
proxy_protocol() { sends_proxy[$1]=yes; }
edges_send_from() { edge_addresses+=("$@"); }
# region ID REGION...: who takes over when no host of the region works, in this order.
region() {
  here=$1
  next[$1]=${*:2}
}
# edge_region ID HOME...
edge_region() {
  region "$@"
  edge[$1]=yes
}
zone() {
  at=$1
  zones[$here]+=" $1"
  region_of[$1]=$here
}
service_hosts() {
  hosts[$at]+=" $*"
  hosts_in[$here]+=" $*"
}
# What edges reach in a home: load balancers, by address or by name.
entries_are() { entries[$here]+=" $*"; }
# Load balancers that get a configuration, each with the address at which `on` reaches it.
load_balancers_are() {
  local machine
  for machine; do
    load_balancers+=("${machine%%=*}")
    zone_of[${machine%%=*}]=$at
    address_of[${machine%%=*}]=${machine#*=}
  done
}

# tier NAME MACHINE...: adds a backend, which is used while a server of it works and none of the tiers before it does.
tier() {
  local name=$port:$1 machine address options
  (($# > 1)) || return 0
  first=${first:-$name}
  rules+="  use_backend $name if { nbsrv($name) gt 0 }"$'\n'
  backends+=$'\n'"backend $name"$'\n'"  mode ${mode[$port]}"$'\n'
  if [[ ${mode[$port]} == http ]]; then
    backends+=$'  option httpchk GET /\n  http-check expect status 200-499\n'
  fi
  for machine in "${@:2}"; do
    address=${machine#*=} options=check
    [[ ! ${sends_proxy[$port]-} ]] || options+=' send-proxy-v2'
    if [[ $address == *:* ]]; then
      address="[$address]"
    elif [[ $address == *[!0-9.]* ]]; then
      options+=" resolvers system init-addr last,libc,none resolve-prefer $family"
      asks_dns=yes
    fi
    backends+="  server ${machine%%=*} $address:$port $options"$'\n'
  done
}

# Tiers of the port: the zone's own hosts, those of the region's other zones, then other regions one after another. An
# edge has hosts only for services that run there; then it goes to the load balancers of its homes.
tiers() {
  local zone=$1 region=${region_of[$1]} other others=''
  if [[ -z ${edge[$region]-} || ${at_edge[$port]} ]]; then
    tier "$zone" ${hosts[$zone]-}
    for other in ${zones[$region]}; do
      [[ $other == "$zone" ]] || others+=" ${hosts[$other]-}"
    done
    tier "$region" $others
  fi
  for other in ${next[$region]}; do
    if [[ ${edge[$region]-} ]]; then
      tier "$other" ${entries[$other]-}
    else
      tier "$other" ${hosts_in[$other]-}
    fi
  done
}

# accept_edges ZONE: a load balancer in a home takes the client's address from the edges, and from nobody else.
accept_edges() {
  local address
  [[ ${sends_proxy[$port]-} && ${entries[${region_of[$1]}]-} ]] || return 0
  for address in "${edge_addresses[@]}"; do printf '  acl from_edge src %s\n' "$address"; done
  ((${#edge_addresses[@]} == 0)) || printf '  tcp-request connection expect-proxy layer4 if from_edge\n'
}

# configuration NAME: prints what HAProxy reads on this load balancer. Of a name's addresses HAProxy would prefer IPv6,
# also on a machine that has none.
configuration() {
  local port first rules backends asks_dns='' family=ipv4
  local outside=${tunnels:+${public_of[$1]-}}
  [[ ${outside:-${address_of[$1]}} != *:* ]] || family=ipv6
  set -- "${zone_of[$1]}"
  cat <<END
# The load balancers of $1. Printed by haproxy.sh, which overwrites it.
global
  log /dev/log local0
  chroot /var/lib/haproxy
  user haproxy
  group haproxy
  stats socket /run/haproxy/admin.sock mode 660 level admin expose-fd listeners

defaults
  log global
  option dontlognull
  option redispatch 1
  timeout connect 3s
  timeout client 1m
  timeout server 1m
  timeout tunnel 1h
  timeout http-request 10s
  default-server inter 2s fastinter 500ms fall 2 rise 2
END
  for port in "${ports[@]}"; do
    first='' rules='' backends=''
    tiers "$1"
    [[ $first ]] || continue
    printf '\nfrontend %s\n  mode %s\n' "$port" "${mode[$port]}"
    if [[ ${mode[$port]} == http ]]; then
      printf '  option httplog\n  option forwardfor\n'
    else
      printf '  option tcplog\n'
    fi
    accept_edges "$1"
    printf '  bind :%s\n  bind :::%s v6only\n%s  default_backend %s\n%s' "$port" "$port" "$rules" "$first" "$backends"
  done
  [[ ! $asks_dns ]] || printf '\nresolvers system\n  parse-resolv-conf\n'
}

# Runs on a load balancer, in its POSIX shell, with the configuration as standard input. $1: look or apply; $2: this text.
install=$(
  cat <<'END'
PATH=$PATH:/usr/sbin:/sbin
[ "$1" = look ] || [ "$(id -u)" = 0 ] || exec sudo -n sh -c "$2" haproxy.sh "$@"
config=/etc/haproxy/haproxy.cfg
command -v haproxy >/dev/null || { echo 'HAProxy is not installed there: apt-get install haproxy' && exit 1; }
new=$(mktemp) || exit 1
trap 'rm -f "$new"' EXIT
# A kernel without IPv6 cannot listen there.
if [ -e /proc/net/if_inet6 ]; then cat; else sed '/^  bind :::/d'; fi >"$new"
haproxy -c -q -f "$new" || { echo 'HAProxy refuses the configuration, the old one stays' && exit 1; }
has_it=''
if cmp -s "$new" "$config"; then has_it=yes; fi
if [ "$1" = look ] && [ -z "$has_it" ]; then
  echo 'would get a new configuration'
  exit 0
fi
if [ "$1" = look ] || { [ "$has_it" ] && systemctl is-active --quiet haproxy; }; then
  echo 'has its configuration'
  exit 0
fi

workers() { pgrep -P "$(systemctl show --property MainPID --value haproxy)" | tr '\n' ' '; }

# HAProxy's master process stays and starts a new worker once it has every port. If it cannot, it keeps the old worker,
# and systemctl knows nothing of that.
reload() {
  if ! systemctl is-active --quiet haproxy; then
    systemctl restart haproxy
    return
  fi
  before=" $(workers)"
  systemctl reload haproxy || return
  tries=0
  while [ "$tries" -lt 25 ]; do
    for worker in $(workers); do
      case $before in *" $worker "*) ;; *) return 0 ;; esac
    done
    tries=$((tries + 1))
    sleep 0.2
  done
  return 1
}

[ ! -e "$config" ] || cp -p "$config" "$config.before" || exit 1
cat "$new" >"$config.new" && chmod 644 "$config.new" && mv "$config.new" "$config" || exit 1
if reload; then
  echo 'has a new configuration'
  exit 0
fi
echo 'HAProxy does not run with the new configuration (journalctl -u haproxy)'
[ -e "$config.before" ] || exit 1
cp -p "$config.before" "$config"
if reload; then echo 'the old one is back'; else echo 'nor with the old one, which is back'; fi
exit 1
END
)

# roll_out NAME: one line, NAME|exit code|what the host says.
roll_out() {
  local answer code=0
  answer=$(on "${way_of[$1]}" sh -c "$install" haproxy.sh "$how" "$install" 2>&1 \
    <<<"$(configuration "$1")") || code=$?
  answer=${answer//[^[:print:]]/ }
  printf '%s|%s|%s\n' "$1" "$code" "${answer:0:1000}"
}

# Eight at a time. Each writes its line in one piece, so that lines do not mix.
roll_out_all() {
  local name running=0
  for name in "${load_balancers[@]}"; do
    if ((++running > 8)); then wait -n || true; fi
    roll_out "$name" &
  done
  wait
}

main() {
  local how=apply print='' name code answer failed=()
  way_options "$@"
  set -- "${own_arguments[@]}"
  while (($#)); do
    case $1 in
      --dry-run) how=look ;;
      --print)
        print=${2-}
        [[ $print ]] || { complain '--print needs the name of a load balancer' && exit 2; }
        shift
        ;;
      *) complain "unknown argument $1, see haproxy.sh --help" && exit 2 ;;
    esac
    shift
  done
  plan
  if [[ $print ]]; then
    [[ ${zone_of[$print]-} ]] || { complain "$print is not a load balancer that this plan configures" && exit 2; }
    configuration "$print"
    exit 0
  fi
  find_ways address_of keep "${load_balancers[@]}"
  refuse_wrong
  while IFS='|' read -r name code answer; do
    if [[ $code == 0 ]]; then
      say "$name $answer"
    else
      failed+=("$name, ${way_of[$name]}: ${answer:-exit code $code}")
    fi
  done < <(roll_out_all)
  ((${#failed[@]})) || exit 0
  complain "${#failed[@]} of ${#load_balancers[@]} load balancers did not take their configuration:"
  for answer in "${failed[@]}"; do complain "  $answer"; done
  die 'fix the cause and run this again: load balancers that are up to date are skipped'
}

main "$@"
