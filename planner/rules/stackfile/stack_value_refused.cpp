// Values that only the engine, or the client halfway through, refuses.
#include <fmt/format.h>

#include "planner/rules/mend.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/stack_troubles.hpp"

namespace planner::rules::stack_value_refused {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    deploy:
      restart_policy:
        condition: always
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    deploy:
      restart_policy:
        condition: any
)"}};

text::Finding word(const stackfile::StackFile&, const stackfile::StackTrouble& trouble) {
  return {
      .message = fmt::format("{} has to be {}: the service is refused, after networks, secrets and configs have been "
                             "made",
                             trouble.path, trouble.detail),
      .help = trouble.detail.find("templates") == std::string::npos
                  ? "write the expected form; docker stack config does not check it"
                  : R"(correct the name; for braces that the program is to get, write {{"{{"}})"};
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  return report_troubles(stack, {stackfile::StackTrouble::Kind::ill_formed}, word);
}

}  // namespace

extern const Rule rule{
    .name = "stack-value-refused",
    .severity = text::Severity::error,
    .refused = true,
    .on_defaults = true,
    .summary = "a value that deploying stops at halfway",
    .why =
        "The client's schema lets these through, `docker stack config` too; the service is refused when the "
        "networks, secrets and configs of the file, and the services before it, have already been made. Deploying "
        "is not one step: half a stack stays. So with `condition: always` (docker compose's word; Swarm's is any), "
        "a mode that is none, memory under 4 MiB, an image in upper case. Seen on engines 20.10, 26.1 and 28.\n"
        "Source: https://github.com/moby/moby/blob/master/daemon/cluster/convert/service.go, "
        "https://github.com/moby/swarmkit/blob/master/manager/controlapi/service.go",
    .fix = "Write one of the words or the form that the message names.",
    .automatic = "Writes Swarm's word for a restart condition of docker compose.",
    .bad = bad,
    .good = good,
    .check = check,
    .mend = mend_condition,
};

}  // namespace planner::rules::stack_value_refused
