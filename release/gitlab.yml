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
# the image lacks, so the first job hands the program and release/compare_with_base to the second.
swarmplan-program:
  image: $SWARMPLAN_IMAGE
  rules: &to-compare
    - if: $SWARMPLAN_COMPARE && $CI_MERGE_REQUEST_DIFF_BASE_SHA
  script:
    - mkdir -p .swarmplan-program && cp "$(command -v swarmplan)" .swarmplan-program/
    - |
      if ! script=$(command -v swarmplan-compare-with-base); then
        echo "$SWARMPLAN_IMAGE lacks swarmplan-compare-with-base. Set SWARMPLAN_IMAGE to the image with a shell of the release that you include." >&2
        exit 2
      fi
    - cp "$script" .swarmplan-program/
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
    # A pipeline for merged results has the newest commit of the target branch in its checkout.
    - base=${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-$CI_MERGE_REQUEST_DIFF_BASE_SHA}
    - COMPARE=$SWARMPLAN_COMPARE CHOSEN_BASE=$base swarmplan-compare-with-base text swarmplan-changes.txt
  artifacts:
    when: always
    expose_as: What changes for the application
    paths: [swarmplan-changes.txt]
