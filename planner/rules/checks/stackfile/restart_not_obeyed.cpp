// A restart key that asks for fewer restarts than the Swarm makes.
#include <fmt/format.h>

#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/lint_fix/mend.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/lost_restart.hpp"

namespace planner::rules::restart_not_obeyed {
namespace {

text::Statement message_of(const LostRestart& lost, const std::string& service) {
  if (lost.beside_policy)
    return {fmt::format("services.{}.restart: \"{}\" is not obeyed", service, text::shortened(lost.written)),
            "deploy.restart_policy is taken in its place and has no condition, which is condition any, so a task that "
            "has ended is started again, also one that ended well"};
  return {fmt::format("services.{}.restart: \"no\" is not obeyed", service),
          "docker stack deploy sends nothing of it, and Swarm's default is condition any, so a task that has ended, "
          "well or not, is started again 5 s later, over and over"};
}

std::string cure_of(const LostRestart& lost) {
  if (lost.written == "no")
    return "write deploy.restart_policy.condition: none in place of restart. If the service runs once, also give it "
           "the label swarmplan.once=true";
  const std::size_t colon = lost.written.find(':');
  const std::string attempts =
      colon == std::string::npos ? "" : " and max_attempts: " + text::shortened(lost.written.substr(colon + 1));
  return fmt::format("write condition: on-failure{} in deploy.restart_policy, and take restart out", attempts);
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  const std::optional<LostRestart> lost = lost_restart(in.service, in.written);
  if (!lost || in.service.replicas.value_or(1) == 0) return {};
  text::Statement message = message_of(*lost, in.service.name);
  if (lost->unquoted_no)
    message += fmt::format("; clients before {} refuse the file, for no without quotes is a boolean to them",
                           docker::over_since(docker::engine_fact("words-are-booleans")));
  return {{.severity = text::Severity::warning,
           .message = std::move(message),
           .where = lost->where,
           .help = cure_of(*lost)}};
}

}  // namespace

extern const RulePage page;  // restart_not_obeyed.md

extern const Rule rule{
    .name = "restart-not-obeyed",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
    .mend = mend_restart,
};

}  // namespace planner::rules::restart_not_obeyed
