## This part of deploy.sh finds out what the tags of the open stack mean now. `docker stack deploy` does the same, but
## if a registry fails, it drops the digest. That replaces the tasks, and the nodes may know the image only by digest.
# shellcheck shell=bash
# shellcheck disable=SC2004,SC2016,SC2034,SC2154  # the other parts of the script share its variables
## [functions]

# ---- Images

declare -A resolved=() # each image that was looked up, as Docker would deploy it: with a digest if a registry has it
declare -A resolved_platforms=()
lookups=() looked_up=() # the temporary services that are being created, and their images
platforms_template='{{with .Placement}}{{json .Platforms}}{{else}}null{{end}}'
lookup_template="{{.Spec.Name}}|{{with .Spec.TaskTemplate}}{{.ContainerSpec.Image}}|$platforms_template{{end}}"

has_digest() { [[ $1 == *@* ]]; }

# repository_of IMAGE: sets `repository` to its name without the tag and the digest.
repository_of() {
  repository=${1%@*}
  if [[ ${repository##*/} == *:* ]]; then repository=${repository%:*}; fi
}

has_same_repository() {
  local repository first
  repository_of "$1"
  first=$repository
  repository_of "$2"
  [[ $repository == "$first" ]]
}

# full_name IMAGE: sets `full_name` to the name and the tag by which Swarm knows it.
full_name() {
  full_name=${1%@*}
  full_name=${full_name#index.docker.io/} && full_name=${full_name#docker.io/} && full_name=${full_name#library/}
  [[ ${full_name##*/} == *:* ]] || full_name+=:latest
}

# is_image RUNNING WANTED: the digest counts only if the second one has it.
is_image() {
  local full_name first
  full_name "$1"
  first=$full_name
  full_name "$2"
  [[ $full_name == "$first" && ($2 != *@* || ${1#*@} == "${2#*@}") ]]
}

# print_lookup_stack IMAGE...: the network of the host exists, so Docker creates nothing but the services.
print_lookup_stack() {
  local image number=0
  printf '%s\n' 'version: "3.3"' 'networks: {host: {external: {name: host}}}' 'services:'
  for image; do
    say "  s$((++number)): {image: '$image', networks: [host], deploy: {replicas: 0}}"
  done
}

# start_lookups SERVICE...: looks up the new images of those that run, unless that has just been done. A service
# without replicas starts nothing, and makes the manager ask the registry, which this client may not reach.
start_lookups() {
  local service image temporary=$lookup_prefix$$-$RANDOM
  [[ $resolve_image == always && -z $only ]] || return 0
  for service; do
    image=${new_image[$service]}
    [[ $image && $image != *[!-./:@_[:alnum:]]* && -z ${resolved[$image]-} ]] || continue
    is_running "$service" || continue
    resolved[$image]=$image
    looked_up+=("$image")
    lookups+=("${temporary}_s${#looked_up[@]}")
  done
  ((${#lookups[@]})) || return 0
  exec 4< <(
    exec 2>/dev/null
    trap '' INT TERM # The services must not be left behind.
    print_lookup_stack "${looked_up[@]}" |
      swarm stack deploy -c - ${with_login:+--with-registry-auth} "$temporary" || true
    rows "$lookup_template" service inspect "${lookups[@]}" || true
    swarm service rm "${lookups[@]}"
  )
}

finish_lookups() {
  local name found platforms image
  ((${#lookups[@]})) || return 0
  while IFS=$gap read -r -u 4 name found platforms; do
    [[ $found ]] || continue
    image=${looked_up[${name##*_s} - 1]}
    resolved[$image]=$found resolved_platforms[$image]=$platforms
  done
  lookups=() looked_up=()
}

look_up_images() { finish_lookups && start_lookups "$@" && finish_lookups; }

keeps_image_name() {
  local image=${new_image[$1]}
  [[ $image && $image == "${image_of[$1]-}" ]] && is_image "${exact_image_of[$1]}" "$image"
}

# would_lose_digest SERVICE: its tag stays, and the registry no longer answers for it.
would_lose_digest() {
  has_digest "${exact_image_of[$1]-}" || return 1
  keeps_image_name "$1" || return 1
  [[ ${resolved[${new_image[$1]}]-} ]] && ! has_digest "${resolved[${new_image[$1]}]}"
}

# has_new_digest SERVICE: the registry has another image under its tag.
has_new_digest() {
  local now=${resolved[${new_image[$1]:-.}]-}
  has_digest "$now" && [[ ${now#*@} != "${exact_image_of[$1]#*@}" ]]
}

changes_image() { ! keeps_image_name "$1" || has_new_digest "$1"; }

login_hint() {
  if [[ $with_login ]]; then
    say 'if the registry needs a login, run docker login'
  else
    say 'if the registry needs a login, add --with-registry-auth'
  fi
}

# An image that has come from a registry is not replaced by a tag that neither the registry nor the manager has.
check_images() {
  local service image way_out='If the nodes have the image, add --resolve-image changed'
  for service in "${services[@]}"; do
    image=${new_image[$service]}
    [[ $image && ${resolved[$image]-} ]] || continue
    if would_lose_digest "$service" && [[ ${is_replaced[$service]-} == login ]]; then
      problem "This deploy may restart $service, which may then not get $image: its registry does not confirm it." \
        "Check the registry and run docker login. Or accept the risk with --resolve-image changed"
    elif would_lose_digest "$service" && [[ ${is_replaced[$service]-} ]]; then
      complain "note: the registry does not confirm $image, so $service can only restart on a node that has it."
    fi
    if has_digest "${resolved[$image]}" || keeps_image_name "$service" || has_trait "$service" off; then continue; fi
    has_digest "${exact_image_of[$service]-}" || continue
    has_same_repository "$image" "${image_of[$service]}" || continue
    if [[ ${exact_image_of[$service]} == "$image"@* ]]; then
      problem "$service was updated to $image by hand. It would lose its digest, as the registry does not answer." \
        "docker service update --detach --label-add com.docker.stack.image=$image $service"
      continue
    fi
    if swarm image inspect -- "$image" &>/dev/null; then continue; fi
    problem "The manager cannot find $image in its registry, so $service may stop and not start again." \
      "Check the tag and the registry; $(login_hint).$next_line$way_out"
  done
}

# choose_resolving SERVICE...: sets `resolving` to the --resolve-image with which none of them loses its digest.
choose_resolving() {
  local service
  resolving=$resolve_image
  for service; do
    if would_lose_digest "$service"; then resolving=changed; fi
  done
}

declare -A is_unconfirmed=() # the images

# Docker does not say if a registry has not answered for a new service. It follows `read_progress`.
note_unconfirmed_images() {
  local service image
  [[ $resolve_image != never ]] || return 0
  for service in "${services[@]}"; do
    image=${deployed_image[$service]-}
    [[ $image ]] || continue
    if ! has_digest "$image" || would_lose_digest "$service"; then is_unconfirmed[${image%@*}]=yes; fi
  done
}

remark_on_images() {
  local list permitted=${resolve_image#always}
  [[ -z $permitted || $only ]] || remark "with --resolve-image $permitted, unchanged tags keep their old images" yes
  ((${#is_unconfirmed[@]})) || return 0
  list=$(printf '%s\n' "${!is_unconfirmed[@]}" | sort)
  remark "these images are not confirmed by a registry: ${list//$'\n'/, } ($(login_hint))" "$permitted"
}
