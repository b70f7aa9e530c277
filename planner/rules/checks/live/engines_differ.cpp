// Nodes of a running Swarm with different releases of Docker Engine.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/release.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/live/manager_trouble.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::engines_differ {
namespace {

/// "27.5" of "27.5.1".
std::string_view line_of(std::string_view version) {
  const std::size_t dot = version.find('.');
  return dot == std::string_view::npos ? version : version.substr(0, version.find_first_of(".-+", dot + 1));
}

/// Managers pass every request on to the leader, so its release decides what works.
void name_old_leader(const live::Swarm& dump, text::Finding& finding) {
  const auto leader =
      std::ranges::find_if(dump.nodes, [](const live::Node& node) { return node.manager && node.manager->leader; });
  const auto leads = leader == dump.nodes.end() ? std::nullopt : docker::parse_releases(leader->engine);
  if (!leads) return;
  const auto newer = std::ranges::find_if(dump.nodes, [&](const live::Node& node) {
    const auto runs = docker::parse_releases(node.engine);
    return node.manager && runs && runs->from > leads->from && line_of(node.engine) != line_of(leader->engine);
  });
  if (newer == dump.nodes.end()) return;
  finding.message += fmt::format(
      "; the leader {} has {}, which is older than {} on the manager {}. Managers pass every request on to the leader, "
      "so commands of the newer release may fail",
      live::name_of(*leader), leader->engine, newer->engine, live::name_of(*newer));
  finding.where = leader->where;
  finding.place = live::name_of(*leader);
  finding.help = fmt::format(
      "upgrade {} next, then the other old managers and the workers, one node at a time; drain "
      "each node before",
      finding.place);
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
  text::Finding finding{
      .severity = text::Severity::warning,
      .message = {"the engines differ", text::enumerate(parts)},
      .where = fewest->where,
      .place = fewest->first,
      .help = "finish the upgrade, one node at a time: first the managers, then the workers; drain each node before"};
  name_old_leader(*facts.dump, finding);
  if (facts.now || !live::why_repair_first(*facts.dump).empty())
    finding.help = "first repair the managers, as the other findings say; then " + finding.help;
  return {finding};
}

}  // namespace

extern const RulePage page;  // engines_differ.md

extern const Rule rule{
    .name = "engines-differ",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::engines_differ
