#include "planner/commands/replan/new_findings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <tuple>

namespace planner::replan {
namespace {

/// Lines and figures change with other edits, so a finding is known by its severity, its rule and its place.
using MessagesByFinding = std::multimap<std::tuple<std::string, std::string, std::string>, std::string>;

std::optional<MessagesByFinding> findings_of_plan(const PlanFiles& plan) {
  using Json = nlohmann::json;
  const auto keeps = [](int depth, Json::parse_event_t event, const Json& parsed) {
    return depth != 1 || event != Json::parse_event_t::key || parsed == "findings";
  };
  if (!plan.contains("report.json")) return std::nullopt;
  MessagesByFinding findings;
  try {
    const Json report = Json::parse(plan.at("report.json"), keeps);
    for (const Json& finding : report.at("findings")) {
      const auto text = [&](const char* key) { return finding.at(key).get<std::string>(); };
      if (text("severity") != "info")
        findings.emplace(std::tuple(text("severity"), text("rule"), text("place")), text("message"));
    }
  } catch (const Json::exception&) {  // The comparison of the reports says that one cannot be read.
    return std::nullopt;
  }
  return findings;
}

}  // namespace

std::vector<std::string> new_findings(const PlanFiles& before, const PlanFiles& after) {
  const std::optional<MessagesByFinding> earlier = findings_of_plan(before), now = findings_of_plan(after);
  std::vector<std::string> sentences;
  if (!earlier || !now) return sentences;
  for (const auto& [key, message] : *now) {
    const auto [first, last] = earlier->equal_range(key);
    const bool is_same = std::ranges::count(first, last, message, &MessagesByFinding::value_type::second) > 0;
    if (!is_same && now->count(key) > earlier->count(key))
      sentences.push_back(fmt::format("New {} {}: {}.", std::get<0>(key), std::get<1>(key), message));
  }
  return sentences;
}

}  // namespace planner::replan
