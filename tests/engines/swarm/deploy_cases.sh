# The cases of deploy_on_engines.
# shellcheck shell=bash
# shellcheck disable=SC2016  # the stacks and env files have variables

# service NAME COMMAND [DEPLOY-KEYS [OTHER-KEYS]]
service() {
  echo "  $1: {image: 'box:\${TAG:-1}', stop_grace_period: 1s, command: [sh, -c, '$2'], deploy: {${3-}}${4:+, $4}}"
}

# stack FILE LINE...
stack() { printf '%s\n' 'version: "3.8"' services: "${@:2}" >"$1"; }

# web COMMAND [FAILURE-ACTION [DEPLOY-KEYS]]: plans the stack app.
web() {
  stack app.yml "$(service web "$1" "replicas: 2, restart_policy: {delay: 1s}, \
update_config: {monitor: 8s, delay: 3s, failure_action: ${2-rollback}}${3:+, $3}")"
  spec '[stacks.app]' 'files = "app.yml"'
}

case_stacks() {
  local before
  stack proxy.yml "$(service front 'sleep 9999' 'mode: global' 'networks: [edge]')" \
    "$(service back 'sleep 9999' 'replicas: 2')" 'networks: {edge: {name: edge}}'
  stack app.yml "$(service web 'sleep 9999' 'placement: {constraints: [node.labels.disk == ssd]}' \
    'networks: [edge, mail], secrets: [key], configs: [page, outer], environment: ["A=${A}", "B=${B}", "U=${UID}"]')" \
    'networks: {edge: {external: true}, mail: {external: true}}' 'secrets: {key: {external: true}}' \
    'configs: {page: {file: ./page}, outer: {external: true}}'
  echo one >page
  printf '%s\r\n' 'export A="hidden $(touch ran) `touch ran`" # a note' UID=1234 >app.env
  spec '[stacks.app]' 'files = "app.yml"' 'env_file = "app.env"' '[stacks.proxy]' 'compose = "proxy.yml"'
  deploy 1
  says 'variable B'
  export B=given
  deploy 1
  says 'network mail' 'secret key' 'config outer' 'label disk=ssd' 'swarmplan labels --apply'
  [[ -z $(docker service ls -q) ]] || fail 'a refused deploy has changed the Swarm'
  follow docker
  run 0 labels.sh
  deploy 1 app
  says 'The network edge does not exist' 'deploy proxy'
  run 0 deploy.sh --resolve-image never
  ! grep -rl 'touch ran' said plan || fail 'a value was printed or written'
  [[ $(inside b app_web sh -c 'echo "$A|$B|$U"') == 'hidden $(touch ran) `touch ran`|given|1234' ]] || fail 'other values'
  passed 'a first deploy of several stacks'

  before=$(tasks)
  deploy 0
  [[ $(tasks) == "$before" ]] || fail 'the second deploy has restarted a task'
  passed 'a second deploy restarts nothing'

  echo two >page
  deploy 1
  says 'The config app_page in the Swarm differs from its file' 'nothing was changed'
  sed -i 's|file: ./page|&, name: page-2|' app.yml
  deploy 0 app
  [[ $(inside b app_web cat /page) == two ]] || fail 'the task has the old config'
  passed 'a changed config'
}

case_failures() {
  web 'sleep 1; exit 7'
  deploy 1 --timeout 15
  says app_web 'non-zero exit (7)' 'docker service logs'
  follow logs
  passed 'a crash loop'
  web 'sleep 9999'
  deploy 0
  web 'exit 3'
  deploy 1
  says 'app_web: it was rolled back' 'non-zero exit (3)'
  deploy 1 --wait
  passed 'a rollback'
  web 'sleep 9999'
  deploy 0
  passed 'a good deploy after a rollback'
  web 'exit 4' pause
  deploy 1
  says 'its update is paused' 'non-zero exit (4)'
  passed 'a paused update'
  web 'sleep 9999' pause 'resources: {reservations: {memory: 900G}}'
  deploy 1
  says 'No node can run app_web' 'nothing was changed'
  deploy 1 --timeout 15 --allow down:app_web
  says 'waits for one that no node can take' 'as much unreserved memory or CPU'
  web 'sleep 9998'
  deploy 0
  passed 'a task that stays pending'
  stack app.yml "$(service web true 'restart_policy: {condition: on-failure}' 'ports: [{target: 80, mode: host}]')"
  deploy 1
  says 'exit code 0'
  passed 'a server that ends with exit code 0'
}

# job COMMAND [DEPLOY-KEYS]
job() {
  stack app.yml "$(service migrate "$1" "restart_policy: {condition: none}${2:+, $2}")"
  spec '[stacks.app]' 'compose = "app.yml"'
}

case_jobs() {
  local once='labels: [swarmplan.once=true]'
  job 'sleep 2' "$once"
  run 0 labels.sh
  deploy 0
  export TAG=2
  deploy 0
  says 'app_migrate: it has finished'
  deploy 0 --wait
  job 'sleep 12; exit 5' "$once"
  deploy 1
  says 'non-zero exit (5)'
  deploy 1 --wait
  says 'non-zero exit (5)'
  job 'sleep 1' "$once, update_config: {failure_action: rollback, monitor: 30s}"
  deploy 0
  [[ $(tasks | wc -l) == 1 ]] || fail 'another version has run'
  passed 'a service that runs once, which Swarm must not roll back'

  job 'sleep 9999' "$once"
  deploy 1 --timeout 15
  says 'it has not finished'
  docker service rm app_migrate
  job 'sleep 9999'
  deploy 0
  passed 'a server with the name of a job'

  docker service rm app_migrate
  job 'sleep 2' 'mode: replicated-job'
  deploy 0
  says 'it has finished'
  passed 'a job with one completion, which several managers run as a service'

  job 'sleep 2' 'mode: replicated-job, replicas: 2'
  if [[ $(docker version --format '{{.Client.Version}}') == 20.* ]]; then
    deploy 1
    says 'nothing was changed'
    passed 'a job, which this client cannot deploy'
  else
    deploy 0
    job 'exit 6' 'mode: replicated-job, replicas: 2'
    deploy 1
    says 'non-zero exit (6)'
    passed 'a job that succeeds, and one that fails'
  fi
}

runs_only() {
  [[ $(docker service ps -q -f desired-state=running app_web |
    xargs docker inspect --format '{{.Status.State}} {{index .Spec.ContainerSpec.Args 2}}' | uniq -c | xargs) == "2 running $1" ]] ||
    fail "not all tasks run $1"
}

case_interruptions() {
  web 'sleep 9999'
  deploy 0
  web 'sleep 9998'
  plan/deploy.sh --resolve-image never >said 2>&1 &
  wait_for 120 update_is app_web updating
  kill "$!"
  ! wait "$!" || fail 'an interrupted run has succeeded'
  says interrupted
  deploy 0
  runs_only 'sleep 9998'
  passed 'an interrupted run'

  web 'sleep 9998' 'pause, order: start-first'
  TAG=absent deploy 1
  TAG=absent deploy 1
  says 'nothing was changed'
  follow rollback
  deploy 0
  runs_only 'sleep 9998'
  passed 'a paused update that starts its task first is not repeated'

  web 'sleep 9997'
  [[ $(docker node inspect --format '{{.ManagerStatus.Leader}}' a) == true ]] || fail 'a is not the leader'
  deploy 0 &
  local program=$!
  wait_for 120 update_is app_web updating
  engine_power_off a
  wait "$program"
  runs_only 'sleep 9997'
  passed 'the loss of the leader'
}

# store STACK VOLUME LABELLED-NODES [CONSTRAINT [SERVICE]]
store() {
  stack db.yml '  # swarmplan: allow volume-left-behind because only the deploy is to ask for a pin' \
    "$(service "${5-db}" 'sleep 9999' "placement: {constraints: [${4-node.labels.db == true}]}, \
update_config: {monitor: 1s, delay: 0s}" "volumes: ['$2:/data']")" "volumes: {$2: {}}"
  spec "name = \"$1\"" "labels = { \"db=true\" = [$3] }" '[stack]' 'compose = "db.yml"'
}

has_no_task() { [[ -z $(tasks) ]]; }

case_data() {
  local before
  store shop rows '"b"'
  run 0 labels.sh
  deploy 0
  before=$(tasks)
  store shop other '"b"'
  deploy 1
  says 'the volume shop_rows' 'the volume shop_other' '--allow data:shop_db'
  store shop rows '"b"' 'node.hostname == c'
  deploy 1
  says 'has its data on b' 'without that data on c'
  store shop rows '"b"' ''
  deploy 0 --check
  says 'It is not pinned'
  TAG=2 deploy 1
  store shop rows '"b"' 'node.labels.db == true' renamed
  deploy 1
  says 'would both write'
  deploy 0 --check --prune
  store shop other '"b"' 'node.labels.db == true' renamed
  deploy 1 --prune
  says 'the volume shop_rows'
  store wrong rows '"b"'
  deploy 1
  says 'shop runs with the same services' '--allow new:wrong'
  deploy 0 --check --allow new:wrong
  passed 'a deploy stops before data is left behind'

  spec '[cluster.labels]' '"db=false" = ["b"]'
  run 1 labels.sh
  says 'move it off that node'
  store shop rows '"c"'
  run 1 labels.sh
  says 'shop_db has its data on b' '--allow data:shop_db'
  swarmplan labels cluster.toml --format commands >label-commands
  expect 1 sh <label-commands
  says 'b has the label db=true'
  spec '[cluster.labels]' '"db=true" = ["b", "c"]'
  run 1 labels.sh
  says 'may start empty on c' '--allow data:shop_db'
  [[ $(docker node ls -f node.label=db=true --format '{{.Hostname}}') == b ]] || fail 'a label has changed'
  run 0 labels.sh --allow data:shop_db
  store shop rows '"c"'
  run 1 labels.sh
  says 'shop_db has its data on b'
  TAG=2 deploy 1
  [[ $(tasks) == "$before" ]] || fail 'a task has changed'
  passed 'labels.sh stops before it moves or repeats a pin'

  store shop rows '"c"' 'node.hostname == c' && deploy 0 --allow data:db
  engine_change b node update --label-rm db b
  expect 0 sh <label-commands
  inside c shop_db sh -c 'echo kept >/data/row'
  store shop rows '"c"' 'node.hostname == c' renamed && deploy 0 --prune
  [[ $(docker service ls --format '{{.Name}}') == shop_renamed && $(inside c shop_renamed cat /data/row) == kept ]] ||
    fail 'the renamed service lacks the data'
  passed '--allow and --prune'

  engine_change b service update -d --constraint-add 'node.labels.gpu != true' shop_renamed
  spec '[cluster.labels]' '"gpu=true" = ["c"]'
  run 1 labels.sh
  passed 'a new label that a constraint excludes'

  engine_change b service scale -d shop_renamed=0
  wait_for 120 has_no_task
  store shop rows '"c"' 'node.hostname == a' renamed
  deploy 1
  says 'no longer shows where'
  passed 'a service without replicas'
}

case_overlays() {
  stack app.yml "$(service web 'sleep 9999' 'mode: global')" "$(service api 'sleep 9999')"
  spec '[stacks.app]' 'files = "app.yml"'
  deploy 1
  says 'The network app_default is not encrypted' 'nothing was changed'
  [[ -z $(docker service ls -q) ]] || fail 'a refused deploy has changed the Swarm'
  printf 'networks:\n  default:\n%s\n' "$(grep '^ *driver_opts:' said)" >>app.yml
  deploy 0
  [[ $(docker network inspect --format '{{.Options}}' app_default) == *encrypted:* ]] || fail 'the network is not encrypted'
  deploy 0
  says '2 services are unchanged'
  passed 'between public addresses, the printed line encrypts the network'
}
