#include "planner/commands/pipeline/finding_positions.hpp"

#include <algorithm>
#include <tuple>

#include "planner/rules/rule.hpp"

namespace planner::pipeline {
namespace {

/// Other findings stand at the replicas.
bool stands_at_name(const text::Finding& finding, const application::Application& application) {
  const auto is_its_quorum = [&](const application::Part& part) {
    return part.kind == application::PartKind::quorum && part.id == finding.place;
  };
  const rules::Rule& rule = *rules::find_rule(finding.rule);
  return rule.at_service_name || (rule.in_story && std::ranges::any_of(application.parts, is_its_quorum));
}

}  // namespace

FindingPositions::FindingPositions(const rules::Facts& facts) : facts_(facts) {
  for (const model::ComposeFile& file : facts.cluster.compose) keys_.insert(file.where);
  for (const model::Service& service : facts.cluster.services) {
    const yaml::YamlField* field = facts.cluster.compose_source.tree.service(service.name);
    if (field == nullptr) continue;
    const Written written{field->where, service.replicas.where.file > 0 ? service.replicas.where : field->where};
    services_.emplace(service.name, written);
    services_.emplace(service.declared_name(), written);
  }
}

std::vector<FindingPositions::Written> FindingPositions::written_services(const text::Finding& finding) const {
  std::vector<Written> all;
  for (const std::string& name : finding.services.empty() ? std::vector{finding.place} : finding.services)
    if (services_.contains(name)) all.push_back(services_.at(name));
  return all;
}

void FindingPositions::move_from_key_of_files(text::Finding& finding) const {
  if (finding.file == facts_.file && keys_.contains(finding.where) && services_.contains(finding.place))
    move_to(services_.at(finding.place).name, finding);
}

void FindingPositions::move_to_first_service(text::Finding& finding) const {
  const std::vector<Written> all = written_services(finding);
  if (all.empty()) return;
  const Written first =
      std::ranges::min(all, {}, [](const Written& each) { return std::tuple(each.name.file, each.name.line); });
  move_to(stands_at_name(finding, facts_.application) ? first.name : first.replicas, finding);
}

void FindingPositions::move_to(text::SourceRange where, text::Finding& finding) const {
  finding.where = where;
  finding.file = facts_.cluster.compose_source.files[at(std::max(where.file, 0))];
}

std::vector<text::SourceRange> FindingPositions::of_services(const text::Finding& finding) const {
  std::vector<text::SourceRange> positions;
  for (const Written& service : written_services(finding))
    positions.insert(positions.end(), {service.name, service.replicas});
  return positions;
}

}  // namespace planner::pipeline
