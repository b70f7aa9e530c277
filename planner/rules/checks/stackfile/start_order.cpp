// What Compose does when it starts a service, and Swarm does not.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/systems/service_roles.hpp"
#include "planner/input/systems/unusable_labels.hpp"
#include "planner/rules/facts.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/lost_restart.hpp"

namespace planner::rules::dependency_label_unusable {
namespace {

bool has_such_label(const systems::NamedService& named) {
  return std::ranges::any_of(named.service->labels, systems::is_for_swarmplan) ||
         std::ranges::any_of(named.container_labels, systems::is_for_swarmplan);
}

/// Returns the name of the stack that the file belongs to. It is empty for the files of the stack that is checked.
std::string_view other_stack_of(const stackfile::StackFile& file) {
  return file.services.empty() ? std::string_view() : std::string_view(file.services.front().stack);
}

/// A label may also name the services of the layout and of the `others`.
std::vector<text::Finding> check_among(const FileAndLayout& in,
                                       const std::vector<const stackfile::StackFile*>& others) {
  std::vector<systems::NamedService> services = named_services(in.stack);
  std::vector<model::DataQuorum> quorums = quorums_of(in.stack, in.layout.quorums);
  std::set<std::string_view> own;
  for (const model::Service& service : in.stack.services) own.insert(service.name);
  for (const stackfile::StackFile* file : others) {
    for (systems::NamedService& named : named_services(*file))
      if (!own.contains(named.service->name)) services.push_back(std::move(named));
    if (other_stack_of(*file).empty()) continue;
    for (model::DataQuorum& quorum : quorums_of(*file)) quorums.push_back(std::move(quorum));
  }
  for (const model::Service& service : in.layout.services)
    if (!own.contains(service.name)) services.push_back({&service});
  std::vector<text::Finding> findings = systems::find_roles(services, quorums, systems::Uses::unneeded).in_label;
  std::erase_if(findings, [&](const text::Finding& finding) { return !own.contains(finding.place); });
  return findings;
}

std::string declared_uses(const stackfile::StackFile& stack) {
  std::string names;
  for (const model::Service& service : stack.services)
    for (const model::Pair& label : service.labels)
      if (label.name == model::kUsesLabel) names += *label.value + " ";
  return names;
}

}  // namespace

/// More files can only resolve more names. So all files are searched only if the stacks that the labels name leave a
/// finding, and each of many correct stacks does not analyse all others.
std::vector<text::Finding> check(const FileAndLayout& in) {
  if (std::ranges::none_of(named_services(in.stack), has_such_label)) return {};
  const std::string uses = declared_uses(in.stack);
  std::vector<const stackfile::StackFile*> all, named;
  for (const stackfile::StackFile& file : in.files) {
    all.push_back(&file);
    const std::string_view stack = other_stack_of(file);
    if (!stack.empty() && uses.find(stack) != std::string::npos) named.push_back(&file);
  }
  if (check_among(in, named).empty()) return {};
  return check_among(in, all);
}

}  // namespace planner::rules::dependency_label_unusable

namespace planner::rules::job_not_awaited {

std::vector<text::Finding> check(const Facts& facts) {
  if (facts.cluster.control != model::Control::centralized) return {};  // Its hosts run Compose.
  std::vector<text::Finding> findings;
  for (const model::Service& service : facts.cluster.services)
    for (const model::Text& job : service.awaited)
      findings.push_back(
          {.severity = text::Severity::info,
           .message = {fmt::format("{} does not wait for {} to finish", service.key(), text::shortened(*job)),
                       "with docker stack deploy, its new version runs even if the job fails"},
           .file = job.where.file > 0 ? facts.cluster.compose_source.files[static_cast<std::size_t>(job.where.file)]
                                      : facts.file,
           .where = job.where,
           .place = service.name,
           .help = "use swarmplan deploy, which waits for the job, and stops if it fails"});
  return findings;
}

}  // namespace planner::rules::job_not_awaited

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

}  // namespace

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

}  // namespace planner::rules::restart_not_obeyed
