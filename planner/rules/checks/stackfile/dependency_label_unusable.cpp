// Reports labels of swarmplan that have no effect, and names in swarmplan.uses that do not exist.
#include <algorithm>
#include <set>

#include "planner/input/systems/service_roles.hpp"
#include "planner/input/systems/unusable_labels.hpp"
#include "planner/rules/quorum_members.hpp"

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

}  // namespace

extern const RulePage page;  // dependency_label_unusable.md

extern const Rule rule{
    .name = "dependency-label-unusable",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .wider = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::dependency_label_unusable
