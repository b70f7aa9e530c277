# This last part of wireguard_in_namespaces runs every script of whole_plan.toml's plan, in the order of NEXT.md.
#
# Five machines have real engines. The operator is a sixth namespace, outside of the tunnels: a command reaches a machine only
# if a connection from there to port 22 does. Only ssh and systemctl are replaced.
# shellcheck shell=bash
# shellcheck disable=SC2154  # wireguard_in_namespaces sets swarmplan, here and engine, and engines.sh engines_home

machines=(m1 lb1 w1 edge1 host1)
mkdir -p /run/whole/{bin,names,image/{bin,api,cache}}
cd /run/whole || exit

cat >on <<'END'
#!/usr/bin/env bash
machine=$(readlink "/run/whole/names/$1") address=$1
[[ $1 == [0-9]* ]] || address=$(cat "$machine/cable")
nsenter --net=/run/netns/operator timeout 30 bash -c ': >"/dev/tcp/$0/22"' "$address" 2>/dev/null ||
  { echo "ssh: no connection to $1" >&2; exit 255; }
shift
export DOCKER_HOST=unix://$machine/sock HOME=$machine/home PATH=/run/whole/bin:$PATH
exec nsenter --net="/run/netns/e${machine##*/}" unshare --mount sh -ec '
  mount --bind "$0/etc" /etc
  for folder in wireguard haproxy swarmplan-firewall; do
    mkdir -p "$0/run/$folder" "/run/$folder"
    mount --bind "$0/run/$folder" "/run/$folder"
  done
  exec "$@"' "$machine" "$@"
END
cat >bin/systemctl <<'END'
#!/bin/sh
case $1 in
  is-active) [ -e /run/haproxy/pid ] ;;
  restart) haproxy -W -D -p /run/haproxy/pid -f /etc/haproxy/haproxy.cfg ;;
  *) exit 1 ;;
esac
END
chmod +x on bin/systemctl
export SWARMPLAN_ON=/run/whole/on

# start_machine NAME ADDRESS: starts an engine and a listener on ssh's port, with a copy-on-write /etc.
start_machine() {
  local machine name
  engine_start "$1" "$2"
  machine=$(dirname "$(readlink "$engines_home/$1.sock")")
  mkdir -p "$machine"/{etc,changes,work,home/.docker}
  mount -t overlay etc -o "lowerdir=/etc,upperdir=$machine/changes,workdir=$machine/work" "$machine/etc"
  ln -s "$engine/usr/libexec/docker/cli-plugins" "$machine/home/.docker/"
  echo "$2" >"$machine/cable"
  # The address inside the tunnels is registered too, so that only the missing route makes it unreachable.
  for name in "$1" "$2" $(sed -n "s/.*\"$1\".* address = \"\([0-9.]*\)\".*/\1/p" "$here/whole_plan.toml"); do
    ln -s "$machine" "names/$name"
  done
  nsenter --net="/run/netns/e${machine##*/}" busybox httpd -p 22 -h /run/whole/bin
}

# script COMMAND...: runs the command, which must succeed, and stores its output in `output`.
script() { output=$("$@" 2>&1) || fail "$* ended with $?:"$'\n'"$output"; }
client() { nsenter --net=/run/netns/operator curl --noproxy '*' -fsS --max-time 3 "http://$1/" 2>/dev/null; }
answers() { [[ $(client "$1") == "$2" ]]; }
all_ready() { [[ $(./on m1 docker node ls --format '{{.Status}}' | grep -c Ready) == 3 ]]; }

check_services() {
  wait_for 300 answers 203.0.113.4:8080 api || fail 'the edge does not pass requests on to its home'
  wait_for 300 answers 203.0.113.4:80 cache || fail 'the edge does not serve port 80'
  ./on edge1 curl --noproxy '*' -fsS --max-time 30 http://10.98.1.2/ >/dev/null || fail 'the host at the edge serves nothing'
  wait_for 300 all_ready || fail 'not all nodes are Ready'
}

for i in "${!machines[@]}"; do start_machine "${machines[i]}" "203.0.113.$((i + 1))"; done
ip netns add operator
ip link add operator netns switch type veth peer name eth0 netns operator
ip -n switch link set operator master switch up
ip -n operator address add 203.0.113.100/24 dev eth0
ip -n operator link set eth0 up
engines_wait
cp "$(command -v busybox)" image/bin/httpd
for name in api cache; do echo "$name" >"image/$name/index.html"; done
for name in lb1 host1; do tar -C image -c . | ./on "$name" docker import - web:1 >/dev/null; done

script "$swarmplan" plan "$here/whole_plan.toml" -o plan
script plan/wireguard.sh
script ./on m1 ping -c 1 -w 120 10.98.0.2
! ./on 10.98.0.2 true 2>/dev/null || fail 'the operator reaches an address inside the tunnels'
script plan/bootstrap.sh
[[ $(./on m1 docker node inspect --format '{{.Status.Addr}}' lb1 w1 | xargs) == '10.98.0.2 10.98.0.3' ]] ||
  fail 'the nodes have not joined through the tunnels'
swarmplan_on_path "$swarmplan"
script ./on m1 plan/labels.sh
script ./on m1 docker stack deploy --resolve-image never -c plan/stack.yml whole
passed 'from outside the tunnels: wireguard.sh, bootstrap.sh, labels.sh and the stack'

script plan/services.sh
script plan/haproxy.sh
check_services
passed 'services.sh and haproxy.sh: a client reaches the edge, and through it the home'

client 203.0.113.5:80 >/dev/null || fail 'the host at the edge is closed before it has a firewall'
script plan/firewall.sh
! client 203.0.113.5:80 >/dev/null || fail 'clients reach the host at the edge directly'
check_services
for name in wireguard bootstrap services haproxy; do script "plan/$name.sh"; done
passed 'firewall.sh: the services answer, and all scripts run again'

sed 's/"10\.98\./"10.97./g' "$here/whole_plan.toml" >moved.toml
script "$swarmplan" plan moved.toml -o moved
! output=$(moved/bootstrap.sh 2>&1) || fail 'bootstrap.sh accepts nodes that have joined with other addresses'
[[ $output == *'w1: joined with the address 10.98.0.3'* ]] || fail "$output"
! output=$(moved/firewall.sh m1 lb1 w1 2>&1) || fail 'firewall.sh separates the nodes of a running Swarm'
[[ $output == *'3 of 3 machines failed'*'its address in the Swarm is 10.98.0.3'* ]] || fail "$output"
check_services
passed 'bootstrap.sh and firewall.sh refuse a plan whose addresses the Swarm does not use'
