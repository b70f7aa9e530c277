// Reports a data quorum that needs all of its members, in a stack file without a layout.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/quorum_members.hpp"

namespace planner::rules::data_quorum_without_spare {
namespace {

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  for (const CountedQuorum& counted : quorums_without_layout(in)) {
    if (counted.members > counted.needs) continue;
    const bool raised = counted.needs > counted.members / 2 + 1;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {fmt::format("{} has {} and needs {}", cluster_words(counted.quorum),
                                 text::counted(counted.members, "member"), counted.needs),
                     fmt::format(
                         "{} it {}",
                         counted.members < counted.needs ? "even with all of them up," : "if any one of them fails,",
                         without_quorum_words(counted.quorum))},
         .where = counted.quorum.where,
         .place = counted.services.front()->name,
         .help = raised ? fmt::format("run {} members on different nodes, or set it to need only a majority",
                                      counted.needs + 1)
                        : "run 3 members on different nodes: then one may be down"});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // data_quorum_without_spare.md

extern const Rule rule{
    .name = "data-quorum-without-spare",
    .severity = text::Severity::warning,
    .harm = model::Harm::comeback,
    .judged = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::data_quorum_without_spare
