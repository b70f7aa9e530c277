## This part of deploy.sh finds out what the tags of the open stack mean now. `docker stack deploy` does the same, but
## if a registry fails, it drops the digest. That replaces the tasks, and the nodes may know the image only by digest.
# shellcheck shell=bash
# shellcheck disable=SC2004,SC2016,SC2034,SC2154  # the other parts of the script share its variables
## [functions]

# ---- Images

declare -A resolved=() # each image that was looked up, as Docker would deploy it: with a digest if a registry has it
lookups=()             # the temporary services that may exist
lookups_made=0
lookup_template='{{.Spec.Name}}|{{.Spec.TaskTemplate.ContainerSpec.Image}}'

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

# The user may edit the image lines of a stack file without a new plan. Docker has printed the result as `config`.
take_images_from_client() {
  local line service='' section=''
  while IFS= read -r line; do
    case $line in
      [!\ ]*) section=$line ;;
      '  '[!\ ]*) service=${stack}_${line//[ :\"\']/} ;;
      '    image: '*) if [[ $section == services: ]]; then new_image[$service]=${line#*: }; fi ;;
    esac
  done <<<"$config"
  for service in "${services[@]}"; do new_image[$service]=${new_image[$service]//[\"\']/}; done
}

is_in_files() { [[ $1 && $content == *"$1"[!-.@_[:alnum:]]* ]]; }

# A client before 23 cannot print a stack. An image that has left the files is then the running one, or is not known.
forget_edited_images() {
  local service
  for service in "${services[@]}"; do
    if [[ ${written_image[$service]} == *'$'* ]] || is_in_files "${new_image[$service]}"; then continue; fi
    new_image[$service]=''
    if is_in_files "${image_of[$service]-}"; then new_image[$service]=${image_of[$service]}; fi
  done
}

# print_lookup_stack IMAGE...: the network of the host exists, so Docker creates nothing but the services.
print_lookup_stack() {
  local image number=0
  printf '%s\n' 'version: "3.3"' 'networks: {host: {external: {name: host}}}' 'services:'
  for image; do
    say "  s$((++number)): {image: '$image', networks: [host], deploy: {replicas: 0}}"
  done
}

# look_up_images SERVICE...: looks up the new images of those that run, unless that has just been done. A service
# without replicas starts nothing, and makes the manager ask the registry, which this client may not reach.
look_up_images() {
  local service image name found list images=() names=() temporary=$lookup_prefix$$-$RANDOM-$((++lookups_made))
  [[ $resolve_image == always && -z $only ]] || return 0
  for service; do
    image=${checked_image[$service]-${planned_image[$service]}}
    [[ $image && $image != *[!-./:@_[:alnum:]]* && -z ${resolved[$image]-} ]] || continue
    is_running "$service" || continue
    resolved[$image]=$image
    images+=("$image")
    names+=("${temporary}_s${#images[@]}")
  done
  ((${#images[@]})) || return 0
  lookups+=("${names[@]}")
  print_lookup_stack "${images[@]}" |
    swarm stack deploy -c - ${with_login:+--with-registry-auth} "$temporary" &>/dev/null || true
  list=$(rows "$lookup_template" service inspect "${names[@]}" 2>/dev/null) || true
  while IFS=$gap read -r name found; do
    if [[ $name == "$temporary"_s+([0-9]) ]]; then resolved[${images[${name##*_s} - 1]}]=$found; fi
  done <<<"$list"
}

remove_lookups() {
  ((${#lookups[@]})) || return 0
  swarm service rm "${lookups[@]}" &>/dev/null || true
  lookups=()
}

keeps_image_name() { [[ ${new_image[$1]} && ${new_image[$1]} == "${image_of[$1]-}" ]]; }

# would_lose_digest SERVICE: its tag stays, and the registry no longer answers for it.
would_lose_digest() {
  has_digest "${exact_image_of[$1]-}" || return 1
  keeps_image_name "$1" || return 1
  [[ ${resolved[${new_image[$1]}]-} ]] && ! has_digest "${resolved[${new_image[$1]}]}"
}

# has_other_image SERVICE: its tag stays, but was pushed again, or somebody has changed the running service.
has_other_image() {
  local now running=${exact_image_of[$1]-}
  keeps_image_name "$1" || return 1
  now=${resolved[${new_image[$1]}]-}
  [[ $now && $running ]] || return 1
  has_digest "$now" || running=${running%@*}
  [[ $running != "$now" && $running != "$now:latest" ]]
}

changes_image() { ! keeps_image_name "$1" || has_other_image "$1"; }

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

# Sets `resolving` to the value of --resolve-image with which no service of the stack loses its digest.
choose_resolving() {
  local service
  resolving=$resolve_image
  look_up_images "${services[@]}"
  for service in "${services[@]}"; do
    would_lose_digest "$service" || continue
    resolving=changed
    not_confirmed "${new_image[$service]}"
  done
  [[ $resolving != always ]] || return 0
  unresolved_stacks+=${unresolved_stacks:+, }$stack unresolved_as=$resolving
}

unconfirmed_images='' unresolved_stacks=''
not_confirmed() { has_line "$unconfirmed_images" "$1" || unconfirmed_images+=$1$'\n'; }

# Docker does not say if a registry has not answered for a new service. It follows `count_progress`.
note_images_without_digest() {
  local image
  [[ $resolve_image != never ]] || return 0
  for image in "${deployed_image[@]}"; do
    if [[ $image ]] && ! has_digest "$image"; then not_confirmed "$image"; fi
  done
}

remark_on_images() {
  local list=${unconfirmed_images%$'\n'}
  if [[ $unresolved_stacks ]]; then
    remark "--resolve-image $unresolved_as was used for $unresolved_stacks, so unchanged tags keep their old images"
  fi
  [[ $list ]] || return 0
  remark "these images are not confirmed, because no registry answered for them: ${list//$'\n'/, } ($(login_hint))"
}

# has_just_lost_digest SERVICE: a rollback would give it the image with which it ran before this deploy.
has_just_lost_digest() {
  local before=${exact_image_of[$1]-} template='{{.Spec.TaskTemplate.ContainerSpec.Image}} '
  template+='{{with .PreviousSpec}}{{.TaskTemplate.ContainerSpec.Image}}{{end}}'
  [[ $(swarm service inspect --format "$template" "$1") == "${before%@*} $before" ]]
}

# keep_digests ANSWER: a registry may fail between the lookup and the deploy. Fails if it has undone an update.
keep_digests() {
  local service image status=0
  [[ $resolving == always ]] || return 0
  for service in "${services[@]}"; do
    image=${exact_image_of[$service]-}
    has_digest "$image" || continue
    [[ $1 == *"image ${image%@*} could not be accessed"* ]] || continue
    status=1
    complain "the registry of ${image%@*} has failed during the deploy."
    if has_just_lost_digest "$service" && swarm service rollback --detach "$service" >/dev/null; then
      complain "$service is rolled back to its digest."
    else
      complain "If $service does not start, restore its image digest with:"
      say "    docker service update --detach --no-resolve-image --image $image $service" >&2
    fi
  done
  return "$status"
}
