#pragma once
// What the findings on a part of the application have in common.
#include <map>
#include <string_view>

#include "planner/rules/facts.hpp"

namespace planner::rules {

class PartFindings {
 public:
  /// Keeps the reference.
  explicit PartFindings(const Facts& facts);

  /// A finding on the part's own line, with its fix. `lost` names the loss in the message; empty if there is none.
  text::Finding of(const application::PartOutcome& hit, const application::Losable& worst, std::string_view lost) const;

 private:
  const Facts& facts_;
  std::map<std::string_view, const model::Service*> services_;
};

}  // namespace planner::rules
