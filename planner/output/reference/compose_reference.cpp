// docs/compose.md: how a compose file becomes a stack, and how each key is converted, from the table of keys.
#include <fmt/format.h>

#include <utility>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/output/reference/reference_texts.hpp"

namespace planner::reference {
namespace {

constexpr std::string_view kIntroduction = R"(# Compose files

This page lists how swarmplan converts Compose files to a stack. To get started, see [Add your services](services.md).
`swarmplan schema compose` prints this page.

    [stack]
    compose = "compose.yaml"                  # or an array; later files override earlier ones
    variables = "deploy"

    [services.api]
    replicas = 6                              # the file defines the service, the spec places it

Compose files, of the Compose Specification or of a 3.x format, define the services; `[services.NAME]` places them. swarmplan
rewrites what `docker stack deploy` refuses, or reports it as an error. It rewrites what deploy ignores to the form that Swarm
obeys, or leaves it out and reports it. `swarmplan stack SPEC --explain` lists each change with its line. `examples/compose` is a
worked example.

- A service that the spec does not name runs on workers (on managers if there are no workers), with the `deploy` of the file. A
  service with `profiles` runs only if the spec names it; rule `service-left-out` reports addresses that still name it. A service
  that only the spec names needs an `image` in the spec.
- `[services.NAME]` merges over the files [like an override file](#services-in-the-spec).
- `env_file` in the spec gives values to `${NAME}`. The plan keeps the variables, and `swarmplan deploy` fills them in.
  It reads every form that Compose reads, also `${NAME:+word}` and variables inside a default, which Docker alone cannot read.
- If a number that the plan depends on (replicas, reservations, `max_replicas_per_node`) is a variable, its default is checked;
  rule `value-known-at-deploy` reports it. A `deploy.mode` that is a variable without a default is an error, as are Compose files
  without any service: there is nothing to plan. For `deploy.mode` and `restart`, a default that Docker refuses counts as none.
- Compose reads `.env` in the directory of the Compose files; deploy and swarmplan do not. If it sets a variable of the stack,
  rule `dot-env-unread` stops the stack until the spec has `env_file = ".env"` or `env_file = []`.
- `include`, `extends` and `label_file` are followed as in Compose. An included project has its own directory and its own `.env`, whose
  values count only where the stack has none. Files from Git or a registry are not fetched.
- Paths in Compose files are relative to the directory of the first file, or to that of their included project or extended file. Paths in the
  stack are relative to the directory of the spec.
- A service with `build` needs an `image` before `plan` and `deploy`. Until then, the verdict takes the image as unknown.
- A service's `env_file` becomes `environment`, in Compose's syntax: quotes are removed; `\n` and `\$` in double quotes are
  escapes; a quoted value may span lines; `NAME: value` is accepted. `$NAME` outside single quotes is a variable. Its value is one
  given now, one of the service's own `environment`, or one from an earlier line; otherwise it stays until deploy time. (Compose
  looks in the caller's environment first; with `--interpolate` swarmplan does too.) `format: raw` takes lines literally.
- In a `command` or `entrypoint` that is one text, a word that begins with `#` is escaped, because deploy would cut the command there.
  That also applies to a word that comes from a variable.
- A `tmpfs` with `exec` becomes a local volume of the type tmpfs, one for each task. With `order: start-first`, each task
  leaves an empty volume behind.
- The name of a secret or config depends on its content. `swarmplan deploy` creates one with `content` or `environment`, and no file of
  the plan has its value. If its variable is not set, or if you use Docker alone, it is external, and must exist.
- `as_configs = ["./nginx.conf", "./initdb"]` beside `compose` turns the bind mounts of these paths into configs, so no node needs the
  files. They are read-only, belong to root, and keep their executable bit. A folder becomes a read-only tmpfs with one config for each file, up
  to 200, so it still hides the files of the image. An empty file becomes a mount of `/dev/null`, because a config cannot be empty.
  Files that Git, editors and file managers add, such as `.gitkeep`, `.DS_Store` and `*~`, are left out.
  A file with a password, such as `htpasswd`, becomes a secret at the same path. Every user in the container can read it.
- A file under `configs` that has a password becomes a secret in the same way.
- A service runs once if it has a job mode, if another one waits for it with `service_completed_successfully`, or if it has the label
  `swarmplan.once=true`. It gets that label, `failure_action: continue`, and the restart condition `none`, or `on-failure` if you set
  `max_attempts`. With several managers, a `replicated-job` with one replica becomes a replicated service, because
  [Swarm may run a job twice](rules.md#job-may-run-twice).
- Any other service with the restart condition `none` or `on-failure` gets no automatic rollback, unless it has a port or a health check.
- If a health check calls its own service by name, the service gets that name as its `hostname`, because Swarm resolves it only after
  the check has passed. Several tasks get `NAME.task-SLOT`, which also resolves `NAME`.
- Several files: mappings are merged, lists are appended; for scalars, `command`, `entrypoint` and the `test` of a healthcheck the
  later file wins. `KEY: !reset null` removes the value from earlier files, `KEY: !override VALUE` replaces it. A plain `null` changes nothing,
  except that it resets `command`, `entrypoint` and a variable. A later mount, port or subnet replaces one with the same target, published port
  or subnet. The YAML documents of one file merge like files.
- `x-…` keys are left out; YAML anchors in them are expanded where they are used.
- `swarmplan explain too-large` lists the limits on the size of the files. Past one, a command exits with 2.
- Overlay networks get the MTU of `[network] mtu`, else the smallest MTU in `[[links]]`.

Swarm cannot bind a port to 127.0.0.1, so swarmplan drops such a port rather than expose it on every address. Any other address
[stops the stack](rules.md#port-misread), and so does the data port of a database that the Internet would reach. `network_mode: none`
and networks of one node (macvlan, ipvlan, host) are errors: no engine attaches a service to one. Bridges become overlays.

## Services in the spec

`[services.NAME]` is a service of Compose, written in TOML. It is read like a Compose file, and merges like an override file. The top-level tables
`[networks]`, `[volumes]`, `[secrets]` and `[configs]` do the same.

- The keys of `deploy`, and of its `placement` and `resources`, can also stand directly in the service. Some have a [short name](spec.md#service).
- Two keys for one setting in one file, such as `env` and `environment`, are an error. Where Compose would refuse the merged service for that reason,
  the spec's key replaces that of the Compose file. For example, `replicas` replaces `mode: global`, and `mem_limit` replaces a memory limit under `deploy`.
  As in Compose, `restart = "always"` has no effect beside a `restart_policy` of the file. Write `restart = { condition = "any" }` then.
- In variables, labels, hosts and options, a key with dots is one name: `labels = { traefik.enable = "true" }`.
- Where a text is meant, a number that TOML would change, such as `1.10`, is an error. Put it in quotes.

These things differ from a Compose file:

| | in the spec | in a Compose file |
|---|---|---|
| `labels` | labels of the service, as in `deploy.labels` | labels of the containers |
| networks and volumes | need no declaration | are declared at the top level |
| secrets and configs | are external, unless they are declared | are declared at the top level |
| relative paths | begin at the spec that has them | begin at the first Compose file |
| `$` | is text, unless the spec has [`variables = "deploy"`](scripts.md#variables) | starts a variable |
| `replicas` without a Swarm | has no effect, unless it stands under `deploy` | starts that many containers on each host |

`global = true` and `where` choose among the workers, unless `on` names other roles. `mode = "global"`, and `constraints` that name a role,
a node or a label, choose among all nodes, as they do in Compose.

## Without a Swarm

In a decentralized plan every service host runs Docker Compose, so nothing above is rewritten for Swarm. `plan` merges the files and
`[services.NAME]` into `compose.yml`, and `services.sh` starts it on each host. `examples/appwrite/decentralized` is a worked example.

- `build` is left out: the hosts pull images. Overlay networks become bridges, and `env_file` becomes `environment`.
  External secrets and configs are errors. One with `environment` takes its variable only from `plan/.env`.
- A service without a restart policy gets `unless-stopped`, unless it runs once or looks like a job, such as a migration. Write `restart: "no"` for any other job.
- Variables come from the spec's env files and the shell. Compose takes the others from `plan/.env`, which every host gets. Set the
  variable of a port only in an env file of the spec, because load balancers and firewalls are otherwise planned for its default. They do
  not open a port that is bound to one address. `services.sh` stops if the `.env` on a host sets such a variable, or if the ports differ from the plan.
- `services.sh` copies configs, secrets and read-only mounts with a relative path to the hosts. After you change such a file, plan
  again: its containers are then replaced. Writable mounts are never copied; rule `path-not-copied` names them.
- A service with a profile stays in the file, and does not start unless the spec names it. `services.sh --profile NAME HOST` starts
  it on one host. Other services no longer depend on it.

## Appwrite

Services with Appwrite's image get `[storage]` as `_APP_STORAGE_…` and `[database]` as `_APP_DB_…`, in both layouts. A value of the
spec replaces the default of a variable, such as `${_APP_DB_HOST:-mariadb}`. A value that contradicts the spec, also from an env file,
[stops the stack](rules.md#value-contradicts-spec).

- Keys and passwords are required at deploy time, as is a host or user that neither the spec nor a usable default gives.
- With `r2` or `s3-compatible`, put `{bucket}` into the host name of the `endpoint`, as in `https://{bucket}.example`. Otherwise, Appwrite 1.9
  cannot delete a bucket's files. Choose before the first upload, because Appwrite does not find the files that it stored with the other form.
- The executor gets the bucket as `OPR_EXECUTOR_CONNECTION_STORAGE`, or as `OPR_EXECUTOR_STORAGE_…` if its tag is older than 0.13.
  The first is a URL, so except with R2 you give the secret a second time, as `…_SECRET_IN_URL`, with `%2F` for / and `%2B` for +.
- The orchestrator of Appwrite 2 gets the endpoint, region and keys as `S3_…`, and the networks on which it or the executor starts containers become attachable.
- With a managed `[database]`, the report advises removing the databases of Appwrite's own Compose file.
- With a bucket, the volumes for uploads, imports, functions, sites and builds hold nothing, and no rule counts them as data.
- Appwrite 1.9.6 is tested with MariaDB, MongoDB and PostgreSQL, and before 1.9.0 it has only the adapter for MariaDB. `lint` and the
  report warn of any other `engine` ([`appwrite-database-unsupported`](rules.md#appwrite-database-unsupported)).

## Every key

A key that is not in these tables is an error: deploy refuses the file. *Since* is the first version of the format with the key;
*value* is what deploy accepts there.
)";

std::string_view words_of(docker::Treatment treatment) {
  switch (treatment) {
    case docker::Treatment::taken: return "accepts it";
    case docker::Treatment::warned:
    case docker::Treatment::deprecated: return "ignores it, with a warning";
    case docker::Treatment::ignored: return "ignores it";
    case docker::Treatment::forbidden:
    case docker::Treatment::refused: break;
  }
  return "refuses the file";
}

std::string_view words_of(docker::Outcome outcome) {
  switch (outcome) {
    case docker::Outcome::kept: return "kept";
    case docker::Outcome::rewritten: return "rewritten";
    case docker::Outcome::needless: return "left out";
    case docker::Outcome::left_out: return "left out, with a warning";
    case docker::Outcome::refused: break;
  }
  return "an error";
}

/// "a whole number: 0 or more"
std::string words_of(const docker::Value& value) {
  std::string words = value.shapes == docker::kAny ? "anything" : docker::words_of_shapes(value.shapes);
  std::string_view separator = ": ";
  for (const docker::FormCheck& check : docker::checks_of(value.form)) {
    words += fmt::format("{}{}", std::exchange(separator, "; "), check.expected);
  }
  if (!value.required.empty()) words += fmt::format("; with {}", value.required);
  if (value.has(docker::kSourced)) words += "; with source";
  if (value.has(docker::kNoReal)) words += "; no point or exponent";
  if (value.has(docker::kOneKey)) words += "; of one key";
  if (value.has(docker::kOnce)) words += "; no item twice";
  if (value.has(docker::kCast)) words += "; or a text with a variable";
  return words;
}

}  // namespace

std::string emit_compose_reference() {
  constexpr std::string_view titles[] = {"Top-level keys", "Service: networks, ports, volumes, secrets",
                                         "Service: deploy", "Service: container and process"};
  std::string page(kIntroduction);
  std::size_t next = 0;
  for (const std::span<const docker::ComposeKey> table : docker::compose_keys()) {
    page += fmt::format(
        "\n### {}\n\n| key | since | value | docker stack deploy | in the stack | form for Swarm "
        "|\n|---|---|---|---|---|---|\n",
        titles[next++]);
    for (const docker::ComposeKey& key : table)
      page += fmt::format("| `{}` | {} | {} | {} | {} | {} |\n", key.path,
                          key.since == docker::kNever ? std::string() : fmt::format("3.{}", key.since),
                          key.since == docker::kNever ? std::string() : words_of(key.value), words_of(key.treatment),
                          words_of(key.outcome), key.instead);
  }
  return page;
}

}  // namespace planner::reference
