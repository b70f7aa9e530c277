## bootstrap.sh and `swarmplan migrate --apply` join machines with these functions. This file follows remote.sh.
# shellcheck shell=bash
# shellcheck disable=SC2016,SC2154  # the remote shell expands $token; remote.sh sets ssh_options
## [functions]

# explain_failed_logins WHAT-SSH-SAID
explain_failed_logins() {
  if [[ $1 == *'Host key verification failed'* ]]; then
    [[ ${ssh_options[*]} == *accept-new* ]] || complain 'if these machines are new, --trust-new-hosts accepts their host keys'
    complain 'if one was rebuilt at its old address, remove its old host key: ssh-keygen -R ADDRESS'
  fi
  if [[ $1 == *'Permission denied'* ]]; then
    complain 'to log in as another user, add --user NAME, or set ssh_user under [network] in the spec'
  fi
}

endpoint() {
  if [[ $1 == *:* ]]; then printf '[%s]:2377' "$1"; else printf '%s:2377' "$1"; fi
}

# where_is ADDRESS LISTEN-ADDRESS: sets `where` to a machine's options for init and join. Both may be empty.
where_is() {
  where=(--availability drain)
  [[ -z $1 ]] || where+=(--advertise-addr "$1")
  [[ -z $2 ]] || where+=(--listen-addr "$(endpoint "$2")")
}

# join_machine HOST ADDRESS LISTEN-ADDRESS MANAGER:PORT: reads the token from standard input.
join_machine() {
  local where
  where_is "$2" "$3"
  on "$1" sh -c 'IFS= read -r token && exec docker swarm join --token "$token" "$@"' sh "${where[@]}" "$4" >/dev/null
}
