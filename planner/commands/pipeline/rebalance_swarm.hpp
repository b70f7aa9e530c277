#pragma once
// Which forced updates spread the tasks of a running Swarm evenly again, and the risk of one that only a dump shows.
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/failure/forecast.hpp"
#include "planner/base/model/input_files.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::pipeline {

struct RebalanceAnswer {
  std::vector<text::Finding> findings;  // errors in the dump; then there is no answer
  std::string content;
};

/// `format`: text, sh. `columns`: of the text.
RebalanceAnswer rebalance(std::string_view dump, std::string_view file, std::string_view format,
                          const model::InputFiles& inputs = {}, int columns = text::kPageWidth);

/// A forced update continues one that was stopped.
void add_stopped_update(failure::ForceUpdate& update, const live::Swarm& dump);

}  // namespace planner::pipeline
