#pragma once
// `dns resolve`: which load balancers a client gets.
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/docker/address.hpp"
#include "planner/base/model/input_files.hpp"
#include "planner/base/model/question.hpp"
#include "planner/base/text/finding.hpp"

namespace planner::pipeline {

struct ResolvedName {
  bool valid = false;  // false: `findings` has the errors in the spec
  std::vector<text::Finding> findings;
  std::vector<model::QuestionError> errors;  // errors in the question; then there is no answer
  std::string content;
  bool answered = true;  // at least one region answers
};

struct AskedFrom {
  std::string_view where;  // "FR", "48.9,2.3", or an address
  /// Is set if the user has given a database. Returns an empty string for an address that it does not know.
  std::function<std::string(const docker::Subnet&)> country_of = {};
};

/// `down`: references as in a simulation. `format`: text or json.
ResolvedName resolve_name(std::string_view text, std::string_view file, const AskedFrom& from,
                          const std::vector<std::string>& down, std::string_view format,
                          const model::InputFiles& inputs = {});

}  // namespace planner::pipeline
