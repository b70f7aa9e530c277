#include "planner/commands/lint/shared_files.hpp"

#include "planner/base/text/wording.hpp"

namespace planner::lint {

void SharedFiles::add(const std::string& spec, const std::vector<std::string>& files,
                      const std::vector<text::Finding>& findings) {
  for (const std::string& file : files)
    if (file != spec) specs_of_file_[file].insert(spec);
  for (const text::Finding& finding : findings)
    if (specs_of_file_.contains(finding.file))
      specs_of_finding_[{finding.file, finding.where.line, finding.message}].insert(spec);
}

void SharedFiles::name_specs(std::vector<text::Finding>& findings) const {
  for (text::Finding& finding : findings) {
    const auto found = specs_of_finding_.find({finding.file, finding.where.line, finding.message});
    if (found == specs_of_finding_.end()) continue;
    const std::set<std::string>& specs = found->second;
    if (specs != specs_of_file_.at(finding.file))
      finding.message += " (with " + text::enumerate({specs.begin(), specs.end()}) + ")";
  }
}

}  // namespace planner::lint
