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

/// A label may also name the services of the other files and of the layout.
std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<systems::NamedService> services = named_services(in.stack);
  if (std::ranges::none_of(services, has_such_label)) return {};
  std::set<std::string_view> own;
  for (const model::Service& service : in.stack.services) own.insert(service.name);
  for (const stackfile::StackFile& file : in.files)
    for (systems::NamedService& named : named_services(file))
      if (!own.contains(named.service->name)) services.push_back(std::move(named));
  for (const model::Service& service : in.layout.services)
    if (!own.contains(service.name)) services.push_back({&service});
  std::vector<model::DataQuorum> quorums = quorums_of(in.stack, in.layout.quorums);
  for (const stackfile::StackFile& file : in.files)
    if (!file.services.empty() && !file.services.front().stack().empty())  // The file belongs to another stack.
      for (model::DataQuorum& quorum : quorums_of(file)) quorums.push_back(std::move(quorum));
  std::vector<text::Finding> findings = systems::find_roles(services, quorums).in_label;
  std::erase_if(findings, [&](const text::Finding& finding) { return !own.contains(finding.place); });
  return findings;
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
