# The tests of the database recipes source this file. It provides a Swarm of three managers a1, b1 and c1, and a client
# that writes numbers. The test sets `here`, `recipe` (its folder) and `archives` (the names of the image files), and
# defines these functions:
#
#   sql NODE QUERY    asks the member on that node
#   put NODE NUMBER   stores the number in the table `numbers`, as a client on that node
#   is_whole          succeeds if all three members are in the cluster
#   show_members      prints what helps to understand a failure
# shellcheck shell=bash
# shellcheck disable=SC2154  # see above

# shellcheck source=tests/engines/swarm/engines.sh
. "$here/../../swarm/engines.sh"
# shellcheck source=tests/engines/swarm/scripted_swarm.sh
. "$here/../../swarm/scripted_swarm.sh"
# shellcheck source=tests/engines/recipes/image_names.sh
. "$here/../image_names.sh"
# shellcheck source=tests/engines/swarm/saved_steps.sh
. "$here/../../swarm/saved_steps.sh"

witness=a1
node_of=('' a1 b1 c1) # The index is the number of the member.

# enter_test CASE SWARMPLAN IMAGES [DIR]: returns in the namespaces of the engines, and in an empty folder.
enter_test() {
  local name
  export PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C
  if [[ ${4-} ]]; then PATH=$(realpath "$4")/usr/sbin:$(realpath "$4")/usr/bin:$PATH; fi
  swarmplan=$(realpath "$2") images=$(realpath -m "$3")
  engines_or_skip
  for name in "${archives[@]}"; do
    [[ -e $images/$name.tar ]] || { echo "########## ${0##*/}: the images could not be built" >&2 && exit 77; }
  done
  engines_enter "$0" "$@"
  cd "$engines_home" || exit
  engine_options=(--storage-driver overlay2) # The vfs driver would copy the large image for each container.
  mount -o remount,size=90% /run             # Up to four engines keep their copy of the image in /run.
}

on() { DOCKER_HOST=$(engine_socket "$1") "${@:2}"; }

# add_node NAME manager|worker: starts an engine, loads the images, and adds the node to the Swarm.
add_node() {
  local name
  boot "$1"
  for name in "${archives[@]}"; do on "$1" docker load --quiet --input "$images/$name.tar" >/dev/null; done
  if [[ $1 == "$witness" ]]; then
    # With the default heartbeat, the few managers on a busy machine would consider each other down.
    ask swarm init --advertise-addr "$(address_for "$1")" --dispatcher-heartbeat 10s --task-history-limit 2 >/dev/null
  else
    engine_join "$1" "$(ask swarm join-token -q "$2")" "$(address_for "$witness")"
  fi
}

start_swarm() {
  local number
  ip -n switch address add 192.0.2.1/24 dev switch
  for number in 1 2 3; do
    add_node "${node_of[number]}" manager
    engine_change a1 node update --label-add "db-member=$number" "${node_of[number]}"
  done
  passed "three engines $(ask version --format '{{.Server.Version}}') are a Swarm"
}

# deploy_files FILE...: deploys the files as the stack shop.
deploy_files() { engine_change "$witness" stack deploy --resolve-image never "${@/#/--compose-file=}" shop || fail "deploy of $*"; }

# block HEADING NUMBER: prints that block of commands of OPERATIONS.md.
block() {
  awk -v heading="$1" -v wanted="$2" '
    /^```/ { open = !open; count += open; next }
    !open && /^#+ / { sub(/^#+ /, ""); section = $0; count = 0 }
    open && section == heading && count == wanted { print; found = 1 }
    END { exit !found }' "$recipe/OPERATIONS.md"
}

# follow NODE HEADING NUMBER: runs that block against the engine of NODE.
follow() {
  local commands
  commands=$(block "$(sed -n '1s/^# //p' "$recipe/OPERATIONS.md")" 1 && block "$2" "$3") || fail "OPERATIONS.md has no block $3 in \"$2\""
  mkdir -p "recipes/${recipe##*/}" && cp stack.yml "recipes/${recipe##*/}"
  run 0 on "$1" timeout 180 bash -e -o pipefail -c "$commands"
}

# follow_saved_steps FILE: runs the commands that `report --fix` has saved, for an old server on b1. A shell that asks for
# a password gets MYSQL_PWD, and stays open.
follow_saved_steps() {
  local steps step node shell=''
  read_steps "$1"
  for step in "${steps[@]}"; do
    step=$(sed 's/STACK/shop/g; s/NODE_1/a1/; s/NODE_2/b1/; s/NODE_3/c1/' <<<"$step")
    [[ $step != *'read -rsp'* ]] || { shell=$step$'\n' && continue; }
    case $step in
      '# On the node of the old service'*) node=b1 ;;
      '# On the node of any member'*) node=a1 && eventually 'the cluster is whole' is_whole ;;
      '# On the node of the leader'*) node=$(leader) ;;
      *) node=a1 ;;
    esac
    echo "root@$node:~# $step"
    HOME=$PWD run 0 on "$node" timeout 180 bash -e -o pipefail -c "$shell$step" <<<"${MYSQL_PWD-}"
  done
}

# The client adds the number of rows that it finds to the table `starts`. It first started on an empty database.
has_started_twice() { [[ $(sql a1 'SELECT count(*) FROM starts' 2>/dev/null) == 6 ]]; }
expect_no_early_client() {
  eventually 'each client has started again' has_started_twice
  run 0 sql a1 'SELECT count(*) FROM starts WHERE found = 0'
  [[ $output == 3 ]] || fail 'a client has started before the data was restored'
}

# within NODE SERVICE COMMAND...: runs the command in the service's container on that node.
within() { on "$1" docker exec -i "$(on "$1" docker ps -q --filter "name=shop_$2")" "${@:3}"; }

# member_log NODE: prints the logs of the current container and those before it, the newest first.
member_log() { on "$1" docker ps -aq --filter name=shop_db-member | on "$1" xargs -r -n 1 docker logs 2>&1; }

# eventually WHAT COMMAND...: waits up to 180 s for the command to succeed, or else fails with diagnostics.
eventually() {
  wait_for 180 "${@:2}" && return
  ask stack ps --no-trunc shop >&2 || true
  show_members >&2 || true
  fail "this did not happen: $1"
}

# Each line of `acknowledged` has a number and the time in microseconds.
start_writing() {
  : >writing
  : >>acknowledged
  (
    number=$(($(tail -n 1 acknowledged | cut -d ' ' -f 1) + 1000))
    while [[ -e writing ]]; do
      number=$((number + 1))
      ! put "${node_of[number % 3 + 1]}" "$number" || echo "$number ${EPOCHREALTIME/./}" >>acknowledged
      sleep 0.2 # The pause keeps the writer from taking a whole processor.
    done
    : >written
  ) &
  writes_go_on
}
stop_writing() { rm writing && wait_for 60 test -e written && rm written; }

has_written_since() { [[ $(tail -n 1 acknowledged) =~ \ ([0-9]+)$ ]] && ((BASH_REMATCH[1] > $1)); }
writes_go_on() { eventually 'a write was acknowledged' has_written_since "${EPOCHREALTIME/./}"; }

has_numbers_of() { [[ -z $(sql "$1" 'SELECT n FROM numbers' | sort | comm -13 - "$2") ]]; }

# nothing_lost WHAT: once the cluster is whole, every member has every acknowledged write.
nothing_lost() {
  local node longest
  eventually 'the cluster is whole' is_whole
  writes_go_on
  cut -d ' ' -f 1 acknowledged | sort >expected
  for node in "${node_of[@]:1}"; do eventually "$node has all acknowledged writes" has_numbers_of "$node" expected; done
  longest=$(awk -v from="${judged:-1}" 'NR > from && $2 - last > most { most = $2 - last } { last = $2 }
    END { print int(most / 1000000) }' acknowledged)
  judged=$(wc -l <expected)
  passed "$1: each member has all $judged writes, and the longest pause took $longest s"
}

has_logged() { [[ $(member_log "$1") == *"$2"* ]]; }

member_container() { on "$1" docker ps -q --filter name=shop_db-member; }

cut_all_power() {
  disown -a # Otherwise bash would report each engine that is killed.
  engine_power_off a1 b1 c1
  engine_power_on a1 b1 c1
  writes_go_on
  nothing_lost 'all nodes lost their power'
}

# restart_engines OPTION...: lets maintain restart every engine. It must need no --ready and no --allow.
restart_engines() {
  here=$here/../../swarm write_restart
  # The engines start again with the same storage driver.
  sed -i 's/ && engine_start_again/ \&\& engine_options=(--storage-driver overlay2)&/' restart
  run 0 apply maintain --run ./restart "$@"
  [[ $(sort restarted | xargs) == 'a1 b1 c1' ]] || fail "the engines restarted so: $(xargs <restarted)"
}
