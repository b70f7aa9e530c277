#include "planner/commands/pipeline/partial_file.hpp"

namespace planner::pipeline {

PartialFile::PartialFile(const stackfile::StackFile& file) : includes_(file.root.find("include") != nullptr) {
  for (const yaml::YamlField& service : stackfile::written_services(file))
    if (service.value.find("extends") != nullptr) names_.emplace(service.key, service.where.line);
}

// A rule reports what a service lacks at the name of that service.
bool PartialFile::may_be_supplied(const text::Finding& finding) const {
  if (includes_ && (finding.rule == "image-missing" || finding.rule == "object-undefined")) return true;
  return !finding.rule.starts_with("stack-key-") && names_.contains({finding.place, finding.where.line});
}

}  // namespace planner::pipeline
