#include "planner/commands/pipeline/partial_file.hpp"

#include "planner/rules/rule.hpp"

namespace planner::pipeline {

PartialFile::PartialFile(const stackfile::StackFile& file) : includes_(file.root.find("include") != nullptr) {
  for (const yaml::YamlField& service : stackfile::written_services(file))
    if (service.value.find("extends") != nullptr) names_.emplace(service.key, service.where.line);
}

// A rule reports what a service lacks at the name of that service.
bool PartialFile::may_be_supplied(const text::Finding& finding) const {
  using enum rules::RuleId;
  const rules::RuleId id = rules::id_of(finding);
  if (includes_ && (id == image_missing || id == object_undefined)) return true;
  const bool is_about_key =
      id == stack_key_ignored || id == stack_key_refused || id == stack_key_too_new || id == stack_key_unknown;
  return !is_about_key && names_.contains({finding.place, finding.where.line});
}

}  // namespace planner::pipeline
