#pragma once
// Turns invalid or ignored keys of a stack file into findings.
#include <initializer_list>
#include <string>
#include <vector>

#include "planner/base/text/finding.hpp"
#include "planner/input/stackfile/stack_file.hpp"

namespace planner::rules {

/// One finding for each trouble of these kinds, unless another rule reports it; `word` returns severity, message and
/// help.
std::vector<text::Finding> report_troubles(const stackfile::StackFile& stack,
                                           std::initializer_list<stackfile::StackTrouble::Kind> kinds,
                                           text::Finding (*word)(const stackfile::StackFile&,
                                                                 const stackfile::StackTrouble&));

/// The alternative to a key in a stack file, as a sentence.
std::string instead_of(const stackfile::StackTrouble& trouble);

}  // namespace planner::rules
