#pragma once
// The input of the emitters: the facts and the findings of the rules.
#include <string>
#include <vector>

#include "planner/analysis/failure/service_losses.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/rules/facts.hpp"

namespace planner::report {

struct Report {
  rules::Facts facts;
  std::vector<text::Finding> findings;
  std::vector<failure::ServiceLoss> services = {};  // the worst loss of each level; empty: not judged
  int columns = text::kPageWidth;                   // of the text report
  std::string details_file = {};                    // where a plan has the whole report; empty: --details prints it
};

}  // namespace planner::report
