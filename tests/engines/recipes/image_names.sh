# Scripts source this file to get the names of the recipes' images, which only the stack files define.
# shellcheck shell=bash

mapfile -t recipe_images < <(sed -n 's/^ *image: //p' "$(dirname "${BASH_SOURCE[0]}")"/../../../examples/recipes/*/stack.yml | sort -u)

# shellcheck disable=SC2034  # for the scripts that source this one
older_mariadb=mariadb:10.11.18 # `init` writes this image for that release series.

# image_of PROGRAM: prints the full name of the image of spilo, etcd, haproxy, mariadb, redis or traefik.
image_of() { printf '%s\n' "${recipe_images[@]}" | grep -E "(^|/)$1(-[0-9]+)?:"; }

# refuse_archive REASON: ends the script, and says how to get a good archive.
refuse_archive() {
  local file=recipe-images.tar number=1
  while [[ -e $file ]]; do file=recipe-images-$((++number)).tar; done
  {
    echo "$1 These commands write an archive with all images of the recipes:"
    printf '  docker pull %s\n' "${recipe_images[@]}"
    echo "  docker save -o $file ${recipe_images[*]}"
  } >&2
  exit 2
}
