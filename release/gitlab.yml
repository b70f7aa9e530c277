# Jobs for GitLab CI; docs/ci.md says how to include it. SWARMPLAN_IMAGE is the image with a shell (release/Dockerfile),
# SWARMPLAN_PATHS and SWARMPLAN_OPTIONS are for `swarmplan lint`.
variables:
  SWARMPLAN_GIT_IMAGE: alpine/git

swarmplan:
  image: $SWARMPLAN_IMAGE
  script:
    - swarmplan lint ${SWARMPLAN_PATHS:-.} $SWARMPLAN_OPTIONS --format text --format gitlab=gl-code-quality-report.json --format junit=swarmplan.xml
  artifacts:
    when: always
    reports:
      codequality: gl-code-quality-report.json
      junit: swarmplan.xml

# With SWARMPLAN_COMPARE, the arguments of `swarmplan report`, a merge request is compared with its base. That needs git, which
# the image lacks, so the first job hands the program to the second. release/compare_with_base does the same for GitHub.
swarmplan-program:
  image: $SWARMPLAN_IMAGE
  rules: &to-compare
    - if: $SWARMPLAN_COMPARE && $CI_MERGE_REQUEST_DIFF_BASE_SHA
  script:
    - mkdir -p .swarmplan-program && cp "$(command -v swarmplan)" .swarmplan-program/
  artifacts:
    paths: [.swarmplan-program]
    expire_in: 1 day

swarmplan-compare:
  image:
    name: $SWARMPLAN_GIT_IMAGE
    entrypoint: [""]
  rules: *to-compare
  needs: [swarmplan-program]
  script:
    - export PATH="$PWD/.swarmplan-program:$PATH"
    - work=$(mktemp -d)
    # A pipeline for merged results has the newest commit of the target branch in its checkout.
    - base=${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-$CI_MERGE_REQUEST_DIFF_BASE_SHA}
    - git cat-file -e "$base^{commit}" 2>/dev/null || git fetch --quiet --no-tags --depth 1 origin "$base"
    - GIT_INDEX_FILE=$work/index git read-tree "$base"
    - GIT_INDEX_FILE=$work/index git checkout-index --all --prefix "$work/base/"
    # A stack file that the merge request renames had the same services, and one that it adds had none.
    - |
      git diff --name-status --find-renames --diff-filter=AR "$base" HEAD -- '*.yml' '*.yaml' |
        while IFS=$(printf '\t') read -r how file renamed; do
          mkdir -p "$(dirname "$work/base/${renamed:-$file}")"
          case $how in
            R*) cp -P "$work/base/$file" "$work/base/$renamed" ;;
            A) echo 'services: {}' >"$work/base/$file" ;;
          esac
        done
    - |
      code=0
      if (cd "$work/base" && swarmplan report $SWARMPLAN_COMPARE --format json) >"$work/base.json" || [ $? = 1 ]; then
        swarmplan report $SWARMPLAN_COMPARE --against "$work/base.json" >swarmplan-changes.txt || code=$?
      else
        echo 'The base could not be judged, so nothing was compared. This is the whole report.' >swarmplan-changes.txt
        swarmplan report $SWARMPLAN_COMPARE >>swarmplan-changes.txt || code=$?
      fi
    - cat swarmplan-changes.txt
    - exit "$code"
  artifacts:
    when: always
    expose_as: What changes for the application
    paths: [swarmplan-changes.txt]
