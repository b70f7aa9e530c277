# on_engines sources this file for functions that inspect the members of Patroni.
# shellcheck shell=bash
# shellcheck disable=SC2154  # on_engines sets the paths

recipe=$here/../../../../examples/recipes/postgres
archives=(haproxy postgres postgres_client)
# shellcheck source=tests/engines/recipes/three_members.sh
. "$here/../three_members.sh"

sql() { within "$1" db-member psql -U shop -d store -X -q -At -v ON_ERROR_STOP=1 -c "$2"; }

# get NODE PATH: asks the client on that node.
get() { nsenter --net=/run/netns/switch curl -fs --noproxy '*' --max-time 5 "http://$(address_for "$1")/$2"; }
put() { get "$1" "put/$2" >/dev/null; }

list_members() { within "$witness" db-member patronictl list --format json; }
leader_number() { list_members | jq -er '.[] | select(.Role == "Leader") | .Member | ltrimstr("db-member")'; }
leader() { echo "${node_of[$(leader_number)]}"; }

is_whole() {
  list_members 2>/dev/null | jq -es '.[0] | length == 3 and (map(.Role) | sort) == ["Leader", "Replica", "Sync Standby"] and
    (map(.TL) | unique | length) == 1 and all(.State == "running" or .State == "streaming")' &>/dev/null &&
    [[ $(sql "$(leader)" "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'") == 2 ]]
} 2>/dev/null

show_members() {
  local node
  list_members
  for node in "${node_of[@]:1}"; do member_log "$node" | grep -v 'no action' | sed -n "1,300s/^/$node: /p"; done
}
