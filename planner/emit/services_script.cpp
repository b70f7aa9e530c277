// services.sh: brings compose.yml to every service host of a decentralized plan, and edge.yml to those at edges of any
// plan, and starts it there.
#include <fmt/format.h>

#include "planner/emit/emitter.hpp"
#include "planner/emit/machine_lines.hpp"
#include "planner/emit/remote_functions.hpp"
#include "planner/emit/shell.hpp"

namespace planner::emit {
namespace {

constexpr char kServicesHead[] = R"sh(#
# Runs on the operator's machine. Needs bash 4.4 or later; `services.sh --help` explains the options.
# Printed by swarmplan: to change it, change the spec and print it again.
#
# Texts for the shells of the hosts are in single quotes on purpose:
# shellcheck disable=SC2016,SC2209
set -euo pipefail
export LC_ALL=C

usage() {
  cat <<'END'
usage: services.sh [--dry-run] [HOST...]

Copies compose.yml to every service host of the plan, edge.yml to those at edges, and runs `docker compose up -d` there: one
host after another, so that the others serve meanwhile. If Docker fails on a host, the script stops, and all later hosts keep
what they have. A host that cannot be reached is left out and named at the end.

  --dry-run   ask every host whether it has this file, change nothing

The files are those in the folder of this script, and with them .env, secrets and configs if they exist. On the host they are
in a folder in the home directory, which has the name of the plan.

SWARMPLAN_ON=PROGRAM makes `PROGRAM HOST COMMAND...` the way to run a command on a machine, instead of ssh. The user there
must be allowed to run docker.

It may be run again at any time: Docker replaces only containers whose configuration or image changed.

Exit code: 0 done, 1 a host was not reached or failed, 2 arguments.
END
}
)sh";

constexpr char kServicesMain[] = R"sh(
# Run on a host, in its POSIX shell. $1: the folder, $2: compose.yml or edge.yml; standard input: the files, or $2.
start='umask 077 && mkdir -p "$HOME/$1" && cd "$HOME/$1" && tar -xf - || exit 1
[ "$2" = compose.yml ] || export COMPOSE_FILE="$2"
docker compose up -d'
look='docker compose version >/dev/null || exit 1
if cmp -s - "$HOME/$1/$2"; then echo "has this $2"; else echo "would get this $2"; fi'

# send_files FILE
send_files() {
  local file files=("$1")
  for file in .env secrets configs; do [[ ! -e $file ]] || files+=("$file"); done
  tar -cf - "${files[@]}"
}

main() {
  local argument dry_run='' name file answer code at=0 chosen=() lost=()
  for argument; do
    case $argument in
      --dry-run) dry_run=yes ;;
      -h | --help) usage && exit 0 ;;
      -*) complain "unknown argument $argument, see services.sh --help" && exit 2 ;;
      *) chosen+=("$argument") ;;
    esac
  done
  plan
  for name in "${chosen[@]}"; do
    [[ ${address_of[$name]-} ]] || { complain "$name is no service host of this plan" && exit 2; }
  done
  ((${#chosen[@]})) || chosen=("${hosts[@]}")
  cd -- "$(dirname -- "$0")"
  for name in "${chosen[@]}"; do
    [[ -e ${file_of[$name]} ]] || die "there is no ${file_of[$name]} in $PWD"
  done
  for name in "${chosen[@]}"; do
    at=$((at + 1)) code=0 file=${file_of[$name]}
    if [[ $dry_run ]]; then
      answer=$(on "${address_of[$name]}" sh -c "$look" services.sh "$folder" "$file" 2>&1 <"./$file") || code=$?
    else
      answer=$(send_files "$file" | on "${address_of[$name]}" sh -c "$start" services.sh "$folder" "$file" 2>&1) || code=$?
    fi
    if ((code == 0)); then
      [[ $dry_run ]] || answer='runs its services'
      say "[$at/${#chosen[@]}] $name $answer"
      continue
    fi
    lost+=("$name, ${address_of[$name]}: ${answer//[^[:print:]]/ }")
    if [[ ! $dry_run ]] && ((code != 255)); then break; fi # 255: ssh found no connection
  done
  ((${#lost[@]})) || exit 0
  complain 'these service hosts failed or were not reached:'
  for name in "${lost[@]}"; do complain "  $name"; done
  ((at == ${#chosen[@]})) || complain "stopped at host $at of ${#chosen[@]}: those after it keep what they have"
  exit 1
}

main "$@"
)sh";

constexpr char kServiceHosts[] = R"sh(
hosts=()
declare -A address_of=() file_of=()

# hosts_with FILE NAME=ADDRESS...: without an address, the name must lead to the host.
hosts_with() {
  local host file=$1
  shift
  for host; do
    hosts+=("${host%=*}")
    file_of[${host%=*}]=$file
    address_of[${host%=*}]=${host##*=}
    [[ ${host##*=} ]] || address_of[${host%=*}]=${host%=*}
  done
}
)sh";

/// The file that the hosts of a pool get; empty for none. Edges hold nothing: what runs there is not the whole stack.
std::string_view file_for(const model::Cluster& cluster, const model::Pool& pool) {
  if (pool.role != model::Role::service) return "";
  if (!cluster.topology.places[pool.place].edge) return "compose.yml";
  return missing_edge_yaml(cluster).empty() ? "edge.yml" : "";
}

}  // namespace

std::string missing_services_script(const model::Cluster& cluster) {
  for (const model::Pool& pool : cluster.topology.pools)
    if (pool.node_count > 0 && !file_for(cluster, pool).empty()) return {};
  return cluster.control == model::Control::centralized
             ? "the Swarm runs the services, and no service runs at an edge"
             : "no service host has a name: those that scale by themselves start their services themselves";
}

Shell emit_services_script(const report::Report& report) {
  const model::Cluster& cluster = report.facts.cluster;
  const model::Topology& topology = cluster.topology;
  Shell script = "#!/usr/bin/env bash\n# Services of " + shell_comment(cluster.name) + ".\n";
  script += kServicesHead;
  append_remote_functions(script, "services.sh");
  script += kServiceHosts;
  script += "\nfolder=" + Shell::of(cluster.name) + "\nplan() {\n";
  for (const model::Pool& pool : topology.pools) {
    const std::string_view file = file_for(cluster, pool);
    if (file.empty()) continue;
    std::vector<std::string> hosts;
    for (const model::NodeIndex node : model::nodes_of(pool))
      hosts.push_back(topology.nodes[node].id + "=" + topology.nodes[node].address);
    append_machine_lines(script, Shell("hosts_with {}", file), hosts);
  }
  script += "}\n";
  script += kServicesMain;
  return script;
}

}  // namespace planner::emit
