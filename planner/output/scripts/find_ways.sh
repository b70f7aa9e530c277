## Finds the route to each machine from the ssh options and the --hosts file. This file is inserted after remote.sh.
# shellcheck shell=bash
# shellcheck disable=SC2016,SC2034,SC2154  # awk's program is in single quotes; the plan sets ssh_user and tunnels
## [functions]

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
      -h/* | --help/*) usage && ways_usage; exit ;;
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
# shellcheck disable=SC2034  # only a join needs a LISTEN-ADDRESS
read_hosts() {
  local file=$1 text rows kind name address public listen rest fault known=0 unknown=0
  local -A planned=() row_of=()
  shift
  [[ -r $file && ! -d $file ]] || { complain "cannot read $file" && exit 2; }
  for name; do planned[$name]=yes; done
  text=$(tr -d '\200-\377' <"$file" | tr '\r\000' '\n\001') # a variable cannot hold the zero bytes of UTF-16
  if [[ $text == *$'\001'* ]]; then
    complain "$file: this is not UTF-8; if it is UTF-16, use the output of: iconv -f UTF-16 -t UTF-8 $file" && exit 2
  elif is_plain_output "$text"; then
    complain "$file: this is not JSON; print it with: tofu output -json" && exit 2
  elif [[ $text =~ ^[[:space:]]*[[{] ]]; then
    has_json=yes rows=$(rows_of_json "$@" <<<"$text")
  else
    rows=$(rows_of_table <<<"$text")
  fi
  while IFS='|' read -r kind name address public listen rest; do
    name=${name#\'}
    [[ $self == @(bootstrap.sh|swarmplan) ]] || listen='' rest=''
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
# the plan. The file replaces them, unless they are inside tunnels or the script has them in what it installs.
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
    if [[ $tunnels ]]; then # the addresses of the plan are inside the tunnels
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
