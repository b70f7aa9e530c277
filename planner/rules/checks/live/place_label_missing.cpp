// Labels that give the places of a running Swarm, on some of its nodes only or not spelt the same.
#include <fmt/format.h>

#include <map>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/live/place_spelling.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::place_label_missing {
namespace {

const live::Label* near_label(const live::Node& node, std::string_view key) {
  const std::string wanted = text::lower_case(key);
  for (const live::Label& label : node.labels)
    if (label.key != key && text::lower_case(label.key) == wanted) return &label;
  return nullptr;
}

void check_key(const live::Swarm& dump, const std::string& key, std::vector<text::Finding>& findings) {
  std::vector<std::string> lacking;
  text::SourceRange where;
  for (const live::Node& node : dump.nodes) {
    if (!live::label_of(node, key).empty() || node.source != live::NodeSource::inspect) continue;
    const std::string& name = live::name_of(node);
    if (const live::Label* near = near_label(node, key)) {
      findings.push_back(
          {.severity = text::Severity::warning,
           .message = {fmt::format("{} has the label {}, and other nodes have {}", name, near->key, key),
                       fmt::format("keys are case-sensitive, so Swarm treats it as a node without {}", key)},
           .where = near->where,
           .place = name,
           .help = fmt::format("docker node update --label-rm {} --label-add {} NODE", text::shell_word(near->key),
                               text::shell_word(key + "=" + near->value))});
      continue;
    }
    if (lacking.empty()) where = node.where;
    lacking.push_back(name);
  }
  if (lacking.empty()) return;
  findings.push_back(
      {.severity = text::Severity::warning,
       .message =
           {fmt::format("{} of {} nodes {} no label {} ({})", lacking.size(), dump.nodes.size(),
                        lacking.size() == 1 ? "has" : "have", key, text::enumerate(lacking)),
            "Swarm spreads tasks as if they were one more location, and swarmplan cannot tell which losses take them"},
       .where = where,
       .place = lacking.front(),
       .help = fmt::format("docker node update --label-add {} NODE, also for drained managers",
                           text::shell_word(key + "=VALUE"))});
}

/// A spread counts "A" and "a" as two values; constraints do not.
void check_values(const live::Swarm& dump, const std::string& key, std::vector<text::Finding>& findings) {
  std::map<std::string, std::string_view> first;
  for (const live::Node& node : dump.nodes)
    for (const live::Label& label : node.labels) {
      if (label.key != key || label.value.empty()) continue;
      const std::string_view known = first.emplace(live::place_key(label.value), label.value).first->second;
      if (known == label.value) continue;
      findings.push_back({.severity = text::Severity::warning,
                          .message = {fmt::format("{}: {} is \"{}\" here and \"{}\" on other nodes",
                                                  live::name_of(node), key, label.value, known),
                                      "swarmplan takes them for one location, but a spread counts two"},
                          .where = label.where,
                          .place = live::name_of(node),
                          .help = fmt::format("docker node update --label-add {} NODE",
                                              text::shell_word(fmt::format("{}={}", key, known)))});
    }
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.dump || !facts.cluster.live) return findings;
  for (const auto& [level, key] : facts.cluster.live->placed_by) {
    if (key.find('{') != std::string::npos) continue;  // from host names
    check_key(*facts.dump, key, findings);
    check_values(*facts.dump, key, findings);
  }
  return findings;
}

}  // namespace planner::rules::place_label_missing
