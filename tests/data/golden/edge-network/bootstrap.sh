#!/usr/bin/env bash
# Makes the Swarm network.
#
# Runs on the operator's machine, not on a node. Needs bash 4.4 or later; `bootstrap.sh --help` explains the options.
# Printed by swarmplan: to change it, change the spec and print it again.
#
# Every remote command goes through `on HOST COMMAND ARGUMENT...`. HOST is the machine's public address, else its
# address, else its host name.
# - By default it runs `ssh -- HOST LINE`. ssh passes one line to the remote login shell, which must be a POSIX shell,
#   so LINE is the command with every word in single quotes. Set port and key in ~/.ssh/config; the user must be
#   allowed to run docker. ssh never prompts (BatchMode): load keys with a passphrase into ssh-agent. It gives up on a
#   machine that does not answer within 10 seconds.
# - If SWARMPLAN_ON names a program, it runs that program with the arguments HOST, COMMAND and ARGUMENT... The program
#   must pass the arguments and standard input on unchanged and return the command's exit code. Up to eight calls run at
#   once.
#
# Join tokens: the script reads a token from a manager into a shell variable and sends it to the joining machine through
# the standard input of `on`. It never prints the token and never puts it into a file, the environment or a local
# command line. But `docker swarm join` accepts it only as an argument, so the process list of the joining machine shows
# it while that command runs. If others can read that list, rotate the tokens afterwards: `docker swarm join-token
# --rotate worker` and `... manager`.
#
# Label values and Docker templates are in single quotes on purpose:
# shellcheck disable=SC1003,SC2016
set -euo pipefail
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

# The machines, in the order in which they join.
machines_of_plan() {
  machines_are manager drain fra-1=10.99.1.1 nyc-1=10.99.2.1 sfo-1=10.99.3.1 sgp-1=10.99.5.1 syd-1=10.99.6.1
  machines_are worker active fra-2=10.99.1.2 fra-4=10.99.1.4 nyc-2=10.99.2.2 nyc-4=10.99.2.4 sfo-2=10.99.3.2 sfo-4=10.99.3.4 \
    tor-1=10.99.4.1 tor-3=10.99.4.3 sgp-2=10.99.5.2 sgp-4=10.99.5.4 syd-2=10.99.6.2 syd-4=10.99.6.4
  machines_are worker active fra-3=10.99.1.3 fra-5=10.99.1.5 nyc-3=10.99.2.3 nyc-5=10.99.2.5 sfo-3=10.99.3.3 sfo-5=10.99.3.5 \
    tor-2=10.99.4.2 tor-4=10.99.4.4 sgp-3=10.99.5.3 sgp-5=10.99.5.5 syd-3=10.99.6.3 syd-5=10.99.6.5
}

# Given at init, never changed later.
address_pools=(172.16.0.0/12)
spare_pools=(10.0.0.0/8 172.16.0.0/12 192.168.0.0/16 100.64.0.0/10)
init_options=(--default-addr-pool 172.16.0.0/12 --dispatcher-heartbeat 10000ms)
network='[172.16.0.0/12] /24 4789'
ingress_mtu=1420

# ==== The plan ends here. The rest of this script is the same in every plan of this swarmplan release. ====

usage() {
  cat <<'END'
usage: bootstrap.sh [--dry-run] [--hosts FILE]

Creates a Swarm from the machines of the plan. It runs docker swarm init on the first manager, and joins the other
managers one at a time, then the load balancers and workers. Nodes join drained. It then labels each node and sets
its availability as in the spec.

  --dry-run      check the machines and print the steps, without changing anything
  --hosts FILE   addresses that replace those of the spec, see below. ADDRESS is an IP address that all other machines
                 reach. Set LISTEN-ADDRESS if the machine is behind 1:1 NAT and
                 has several local addresses.

Set SWARMPLAN_ON=PROGRAM to run remote commands as `PROGRAM HOST COMMAND...` instead of through ssh.
ssh never prompts for a password, a passphrase or a host key: keys must be in ssh-agent and hosts in known_hosts.

The script checks every machine before it changes any, and stops at the first step that fails. It is safe to run
again: completed steps are skipped. It never removes or demotes a node.

Exit code: 0 done, 1 refused or failed, 2 invalid arguments or addresses.
END
}

self=bootstrap.sh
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

if [[ $- == *x* ]]; then
  set +x
  complain 'tracing (set -x) is now turned off, because it would print the join tokens'
fi

# Where `on` reaches the machine NAME.
host_of() { printf '%s' "${way_of[$1]}"; }

# Docker on the machine NAME; on a manager of the Swarm.
docker_on() { on "$(host_of "$1")" docker "${@:2}"; }
swarm() { docker_on "$control" "$@"; }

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

# Filled by `machines_of_plan`, in the order in which the machines join.
machines=()
declare -A role=() wanted=() address_of_machine=()

# machines_are ROLE AVAILABILITY NAME=ADDRESS...: ADDRESS may be empty.
machines_are() {
  local machine
  for machine in "${@:3}"; do
    machines+=("${machine%=*}")
    role[${machine%=*}]=$1
    wanted[${machine%=*}]=$2
    address_of_machine[${machine%=*}]=${machine##*=}
  done
}

# find_overlaps POOL...: sets `overlaps` to a line for each machine, and each network of --hosts, that a pool touches.
find_overlaps() {
  local pool name network
  overlaps=()
  for pool; do
    for network in "${hosts_networks[@]}"; do
      if in_network "${network%%/*}" "$pool" || in_network "${pool%/*}" "${network% *}"; then
        overlaps+=("the network ${network% *} (${network##* }) overlaps the Swarm's address pool $pool")
      fi
    done
    for name in "${machines[@]}"; do
      ! in_network "${address_of_machine[$name]}" "$pool" ||
        overlaps+=("$name: its address ${address_of_machine[$name]} lies in the Swarm's address pool $pool")
    done
  done
}

# The plan's pool avoids the addresses of the spec, but perhaps not those of --hosts. Unless the spec names the pool,
# the first spare one that is free replaces it.
choose_pool() {
  local pool overlaps
  find_overlaps "${address_pools[@]}"
  ((${#overlaps[@]})) || return 0
  local refusals=("${overlaps[@]/%/: give address_pool another range under [network], and plan again}")
  for pool in "${spare_pools[@]}"; do
    find_overlaps "$pool"
    ((${#overlaps[@]} == 0)) || continue
    [[ ${init_options[0]-} != --default-addr-pool ]] || init_options=("${init_options[@]:2}")
    init_options=(--default-addr-pool "$pool" "${init_options[@]}")
    avoided_pool=${address_pools[0]} address_pools=("$pool") network="[$pool]${network#*]}"
    return
  done
  wrong+=("${refusals[@]}")
}

check_addresses() {
  local name missing=() absent=()
  find_ways address_of_machine replace "${machines[@]}"
  ((${#hosts_files[@]} == 0)) || refuse_shared address_of_machine "${machines[@]}"
  choose_pool
  for name in "${machines[@]}"; do
    if [[ $has_json && -z ${listed_address[$name]+listed} ]]; then
      absent+=("$name")
      [[ ${address_of_machine[$name]} || ${#listed_address[@]} == 0 ]] ||
        wrong+=("$name is missing in ${hosts_files[*]}, and the spec has no address for it")
    elif [[ ${role[$name]} == manager && -z ${address_of_machine[$name]} ]]; then
      missing+=("$name")
    fi
  done
  if ((${#missing[@]})); then
    complain "${#missing[@]} managers have no address, which other nodes need to join the Swarm:"
    for name in "${missing[@]}"; do complain "  $name"; done
    wrong=('give each an `address` in the spec, or all of them with --hosts FILE' "${wrong[@]}")
  fi
  refuse_wrong
  ((${#absent[@]} == 0)) || complain "note: ${hosts_files[*]} lacks ${absent[*]}, so the addresses of the spec are used"
  [[ $dry_run && $has_json ]] || return 0
  for name in "${machines[@]}"; do
    say "$name has the address ${address_of_machine[$name]}, and ssh goes to ${way_of[$name]}${jump:+ through $jump}"
  done
}

step() {
  at=$((at + 1))
  say "[$at/$total] $*"
}

# probe NAME: one line, NAME|state|is manager|node id|own host name, or NAME|unreachable|reason.
probe() {
  local answer line found='' silent='' reason='no output'
  local format='swarmplan|{{.Swarm.LocalNodeState}}|{{.Swarm.ControlAvailable}}|{{.Swarm.NodeID}}|{{.Name}}'
  answer=$(docker_on "$1" info --format "$format" 2>&1) || true
  while read -r line; do
    case $line in
      'swarmplan|'[!\|]*) found=${line#swarmplan|} ;;
      'swarmplan|'*) silent='the Docker engine does not answer: check that it is running and this user can access it' ;;
      ?*) reason=$line ;;
    esac
  done <<<"$answer"
  printf '%s|%s\n' "$1" "${found:-unreachable|${silent:-${reason:0:500}}}"
}

# Runs eight probes at a time. Each writes its line in one piece, so that lines do not mix.
probe_all() {
  local name running=0
  for name; do
    if ((++running > 8)); then wait -n || true; fi
    probe "$name" &
  done
  wait
}

# look NAME...: asks these machines for their state and reports progress.
look() {
  local name now manager id own seen=0 silent=0
  while IFS='|' read -r name now manager id own; do
    [[ $now != unreachable ]] || silent=$((silent + 1))
    ((++seen % 8 || seen == $#)) || say "  $seen of $# machines asked, $silent did not answer"
    state[$name]=$now
    is_manager[$name]=$manager
    node_id[$name]=$id
    own_name[$name]=$own
  done < <(probe_all "$@")
}

# judge NAME: adds to `problems` what keeps this machine from joining, if it answered.
judge() {
  local name=$1 is=worker own=${own_name[$1]-} lost
  [[ ${is_manager[$name]-} != true ]] || is=manager
  case ${state[$name]-unreachable} in
    active)
      if [[ -z $control || -z ${host_name[${node_id[$name]:-none}]-} ]]; then
        problems+=("$name: belongs to another Swarm: if that one is not needed, run docker swarm leave on this machine")
      elif [[ $is != "${role[$name]}" ]]; then
        problems+=("$name: is a $is of the Swarm, the plan says ${role[$name]}: docker node promote or demote it first")
      fi
      ;;
    inactive)
      # It would join as an additional manager, while the lost one still counts as a member.
      lost=${lost_manager[$name]-}
      [[ -z $lost || ${role[$name]} != manager ]] ||
        problems+=("$name: the Swarm still counts a manager of this name that is gone: docker node demote$lost && docker node rm$lost")
      ;;
    pending) ;;
    unreachable) return ;; # check_machines lists it
    *) problems+=("$name: its Swarm state is ${state[$name]}: run docker info on this machine for details") ;;
  esac
  [[ $own == "$name" ]] ||
    problems+=("$name: its engine has the host name ${own//[^[:print:]]/?}, which must match the plan for labelling")
}

# list_machines WHAT LINE...: prints one line per machine; nothing if there is none.
list_machines() {
  local line
  (($# > 1)) || return 0
  complain "$(($# - 1)) of ${#machines[@]} machines $1:"
  for line in "${@:2}"; do complain "  $line"; done
}

# is_about_proxy TEXT: ssh says only that the connection through its proxy has ended, and not why.
is_about_proxy() { [[ $1 == *@(UNKNOWN port 65535|exchange_identification|banner exchange|stdio forwarding failed)* ]]; }

# ask_jump_host NAME: sets `jump_error`. A shared connection discards the errors of the jump host, so this one is not
# shared. It waits longer than the connection to the jump host, whose timeout would otherwise be lost.
ask_jump_host() {
  local line ssh_options=(-o ControlPath=none -o ConnectTimeout=15 "${ssh_options[@]}")
  while read -r line; do
    is_about_proxy "$line" || jump_error=${line%$'\r'}
  done < <(PATH=${PATH#"$ssh_folder":} on "$(host_of "$1")" true 2>&1)
  [[ -z $jump_error ]] || complain "the jump host $jump failed on the way to $1: ${jump_error:0:500}"
  [[ $jump_error != *'Permission denied'* ]] || complain 'to log in to the jump host as another user, write --jump USER@HOST'
}

# explain_failed_logins WHAT-SSH-SAID
explain_failed_logins() {
  if [[ $1 == *'Host key verification failed'* ]]; then
    [[ ${ssh_options[*]} == *accept-new* ]] || complain 'if these machines are new, --trust-new-hosts accepts their host keys'
    complain 'if one was rebuilt at its old address, remove its old host key: ssh-keygen -R ADDRESS'
  fi
  if [[ $1 == *'Permission denied'* ]]; then
    complain 'to log in as another user, add --user NAME, or set ssh_user under [network] in the spec'
  fi
  if [[ $1 && $control ]]; then
    complain 'to add machines to a running Swarm while others are down, use swarmplan migrate --live SPEC'
  fi
}

# The Swarm is the one to which the plan's first active manager belongs. Nothing is changed before all machines pass.
check_machines() {
  local name unreachable=() problems=() behind_jump='' jump_error=''
  step "look at ${#machines[@]} machines"
  look "${machines[@]}"
  for name in "${machines[@]}"; do
    [[ ${state[$name]} != unreachable ]] ||
      unreachable+=("$name, $(host_of "$name"): ${is_manager[$name]}")
    if [[ $jump ]] && is_about_proxy "${is_manager[$name]}"; then behind_jump=${behind_jump:-$name}; fi
    if [[ -z $control && ${role[$name]} == manager && ${state[$name]} == active && ${is_manager[$name]} == true ]]; then
      control=$name
    fi
  done
  list_machines 'did not answer' "${unreachable[@]}"
  [[ -z $behind_jump ]] || ask_jump_host "$behind_jump"
  explain_failed_logins "${unreachable[*]}$jump_error"
  if [[ $control ]]; then
    read_swarm || die "docker node ls failed on $control: the Swarm has no leader; bring its managers back first"
    is_planned_swarm '' || exit 1
    compare_network
  fi
  for name in "${machines[@]}"; do judge "$name"; done
  ((${#unreachable[@]} + ${#problems[@]})) || return 0
  list_machines 'cannot join as they are' "${problems[@]}"
  complain 'nothing was changed: every machine must be reachable and able to join first'
  exit 1
}

# These settings cannot change after init. Without a pool Docker uses its default and ignores the mask.
compare_network() {
  local found pools overlaps
  found=$(swarm info --format '{{with .Swarm.Cluster}}{{.DefaultAddrPool}} /{{.SubnetSize}} {{.DataPathPort}}{{end}}')
  if [[ $found == '[] '* ]]; then found="[10.0.0.0/8] /24 ${found##* }"; fi
  if [[ $avoided_pool ]]; then
    read -ra pools <<<"${found//[][]/}"
    find_overlaps "${pools[@]:0:${#pools[@]}-2}"
    wrong=("${overlaps[@]/%/: only a new Swarm can have another pool}")
    refuse_wrong
    network="${found%%]*}]${network#*]}"
  fi
  [[ $found == "$network" ]] ||
    complain "note: the Swarm was created with address pool, mask and data path port $found; the plan says $network;" \
      'these settings cannot be changed in an existing Swarm'
}

# wait_until SECONDS WHAT COMMAND...
wait_until() {
  local limit=$((SECONDS + $1)) what=$2
  shift 2
  until "$@"; do
    if ((SECONDS >= limit)); then
      complain "timed out waiting for $what"
      return 1
    fi
    sleep 1
  done
}

is_reachable() {
  local id
  read_swarm 2>/dev/null || return 1
  id=${ready_id[$1]-}
  [[ $id && ${manager_status[$id]} == @(Leader|Reachable) ]]
}

all_ready() {
  local name
  read_swarm 2>/dev/null || return 1
  for name in "${machines[@]}"; do
    [[ ${ready_count[$name]-} == 1 ]] || return 1
  done
}

endpoint() {
  if [[ $1 == *:* ]]; then printf '[%s]:2377' "$1"; else printf '%s:2377' "$1"; fi
}

# where_is NAME: sets `where` to the machine's options for init and join.
where_is() {
  local address=${address_of_machine[$1]} listen=${listed_listen[$1]-}
  where=(--availability drain)
  [[ -z $address ]] || where+=(--advertise-addr "$address")
  [[ -z $listen ]] || where+=(--listen-addr "$(endpoint "$listen")")
}

# init NAME. Docker's output contains a token, so it is discarded.
init() {
  local where
  step "$would""init $1"
  [[ -z $avoided_pool ]] || say "  The address pool for overlay networks is ${address_pools[0]}, because the machines use" \
    "$avoided_pool. It cannot change later; address_pool under [network] sets another."
  [[ -z $dry_run ]] || return 0
  where_is "$1"
  docker_on "$1" swarm init "${where[@]}" "${init_options[@]}" >/dev/null || die "docker swarm init failed on $1"
  control=$1
  wait_until 60 "$1 to lead the new Swarm" is_reachable "$1" || exit 1
}

# Docker removes a network some time after it says so; until then the name is taken.
create_ingress() {
  swarm network create --driver overlay --ingress --opt "com.docker.network.driver.mtu=$ingress_mtu" ingress &>/dev/null
}

# Docker creates the ingress network with an MTU of 1500. It can be replaced until a port is published; docker asks for
# confirmation.
make_ingress() {
  local found='' option=com.docker.network.driver.mtu
  [[ $ingress_mtu ]] || return 0
  [[ -z $control ]] || found=$(swarm network inspect --format "{{index .Options \"$option\"}}" ingress 2>/dev/null) || found=none
  if [[ $found == "$ingress_mtu" ]]; then
    step "the ingress network has an MTU of $ingress_mtu already"
    return
  fi
  step "${would}replace the ingress network by one with an MTU of $ingress_mtu"
  [[ -z $dry_run ]] || return 0
  if [[ $found != none ]] && ! printf 'y\n' | swarm network rm ingress >/dev/null; then
    complain 'note: the ingress network was not replaced, so large responses through published ports may hang:' \
      'remove the services that publish ports, run this again, then deploy them'
    return
  fi
  wait_until 120 'the old ingress network to be gone' create_ingress ||
    die "docker network create --ingress failed on $control"
}

# hand_token NAME: joins. Passes the token through standard input: see the head of this file.
hand_token() {
  local where token
  where_is "$1"
  token=$(swarm swarm join-token --quiet "${role[$1]}") || die "docker swarm join-token failed on $control"
  printf '%s\n' "$token" |
    on "$(host_of "$1")" sh -c 'IFS= read -r token && exec docker swarm join --token "$token" "$@"' sh \
      "${where[@]}" "$(endpoint "${address_of_machine[$control]}")" >/dev/null
}

# join NAME. Docker's command gives up after 20 seconds, but the engine keeps trying: its state is then pending.
join() {
  if [[ ${state[$1]} == active ]]; then
    step "$1 is a member already"
    return
  fi
  step "$would""join $1"
  [[ -z $dry_run ]] || return 0
  if [[ ${state[$1]} != pending ]] && ! hand_token "$1"; then
    look "$1"
    [[ ${state[$1]} == @(pending|active) ]] || die "docker swarm join failed on $1"
  fi
  [[ ${role[$1]} != manager ]] || wait_until 120 "$1 to be a reachable manager" is_reachable "$1" || exit 1
}

# keeps_availability NAME ID: says why, if the script leaves a member of the Swarm as the operator has set it.
keeps_availability() {
  local service tasks command="docker node update --availability ${wanted[$1]} $1"
  [[ ${state[$1]} == active ]] || return 1
  if [[ ${wanted[$1]} == active ]]; then
    tasks=$(swarm node ps --quiet "$2") || die "docker node ps failed on $control"
    [[ $tasks ]] || return 1
    step "$1 has run tasks before, so its availability stays ${availability[$2]}. To change it: $command"
    return 0
  fi
  [[ ${wanted[$1]} == drain ]] || return 1
  read_local_data || die "the services could not be read on $control, so it is not known whether $1 has local data"
  for service in "${!runs_on[@]}"; do
    has_line "${runs_on[$service]}" "$2" || continue
    step "$1 is not drained, because $service has its data there. After you have moved the data: $command"
    return 0
  done
  return 1
}

# Nodes become active only after they are labelled: otherwise Swarm would place tasks without knowing their places.
set_availability() {
  local id=${ready_id[$1]-}
  if [[ $id && ${availability[$id]} == "${wanted[$1]}" ]]; then
    step "$1: availability is ${wanted[$1]} already"
    return
  fi
  if [[ $id ]] && keeps_availability "$1" "$id"; then return; fi
  step "$1: ${would}set availability to ${wanted[$1]}"
  [[ $dry_run ]] || update "$id" --availability "${wanted[$1]}" || exit 1
}

# Autoscaled nodes have no name in the plan: they join by themselves.
explain_pools() {
  local index
  for index in "${!pool_match[@]}"; do
    say "${pool_title[index]}: these nodes are autoscaled and were not joined. At startup, each of them needs the"
    say '  worker token (`docker swarm join-token worker` on a manager), a manager'\''s address, and'
    say '  `docker swarm join --availability drain --token TOKEN MANAGER:2377`;'
    say "  then labels.sh, which identifies them by ${pool_match[index]:-a match, which the spec must give}; then"
    say '  `docker node update --availability active NODE`.'
  done
}

label_step() {
  if [[ $dry_run ]] && { [[ -z $control ]] || ! all_ready; }; then
    step "would label ${#machines[@]} nodes, when all of them are Ready members"
    return
  fi
  step "${would}label ${#machines[@]} nodes"
  [[ $dry_run ]] || wait_until 120 'every machine to be one Ready node' all_ready || true
  label_all || exit 1
  read_swarm || die "docker node ls failed on $control"
}

stopped() {
  local code=$?
  close_connections
  ((code == 0 || at == 0)) ||
    complain "stopped in step $at of $total; fix the cause and run it again: it skips finished steps"
}

bootstrap() {
  local name
  declare -gA state=() is_manager=() node_id=() own_name=() host_name=() ready_id=() availability=() lost_manager=()
  control='' avoided_pool='' at=0 total=$((2 + 2 * ${#machines[@]}))
  [[ -z $ingress_mtu ]] || total=$((total + 1))
  check_addresses
  trap stopped EXIT
  check_machines
  for name in "${machines[@]}"; do
    if [[ -z $control && $at == 1 ]]; then init "$name"; else join "$name"; fi
    [[ $name != "${machines[0]}" ]] || make_ingress
  done
  label_step
  for name in "${machines[@]}"; do set_availability "$name"; done
  explain_pools
  if [[ $control ]]; then
    ask_for_swarm_id
    suggest_swarm_id
  fi
  if [[ $dry_run ]]; then say 'nothing was changed'; else say "done: ${#machines[@]} machines are one Swarm"; fi
  [[ $dry_run || " ${init_options[*]-} " != *' --autolock '* ]] ||
    say 'run `docker swarm unlock-key` on a manager and save the key: managers need it after each restart'
}

main() {
  local argument
  dry_run='' would=''
  way_options "$@"
  for argument in "${own_arguments[@]}"; do
    [[ $argument == --dry-run ]] || { complain "unknown argument $argument, see bootstrap.sh --help" && exit 2; }
    dry_run=yes would='would '
  done
  # Remote commands must not read the terminal's input.
  exec </dev/null
  plan
  machines_of_plan
  bootstrap
}
main "$@"
