// Nodes of a running Swarm with different releases of Docker Engine.
#include <fmt/format.h>

#include "planner/base/docker/release.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::engines_differ {
namespace {

/// "27.5" of "27.5.1".
std::string_view line_of(std::string_view version) {
  const std::size_t dot = version.find('.');
  return dot == std::string_view::npos ? version : version.substr(0, version.find_first_of(".-+", dot + 1));
}

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dump) return {};
  std::vector<std::string> parts;
  const model::EngineGroup* fewest = nullptr;
  bool differ = false;
  for (const model::EngineGroup& group : facts.cluster.engines) {
    if (group.version.empty()) continue;
    parts.push_back(fmt::format("{} on {}", group.version, text::counted(group.nodes, "node")));
    differ = differ || (fewest != nullptr && line_of(group.version) != line_of(fewest->version));
    if (fewest == nullptr || group.nodes < fewest->nodes) fewest = &group;
  }
  if (!differ) return {};
  return {
      {.severity = text::Severity::warning,
       .message = fmt::format("the engines differ: {}", text::enumerate(parts)),
       .where = fewest->where,
       .place = fewest->first,
       .help = "finish the upgrade, one node at a time: first the managers, then the workers; drain each node before"}};
}

}  // namespace

extern const RulePage page;  // engines_differ.md

extern const Rule rule{
    .name = "engines-differ",
    .severity = text::Severity::warning,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::engines_differ
