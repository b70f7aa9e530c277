// Labels in stack files and node dumps that no constraint of Swarm can name.
#include <fmt/format.h>

#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/swarm_labels.hpp"

namespace planner::rules::label_unusable {
namespace {

constexpr std::string_view kKeyWords = "a key may contain only A-Z a-z 0-9 _ - .";
constexpr std::string_view kValueWords =
    "a value is 1 or more of A-Z a-z 0-9 : - _ . * ( ) ? + [ ] \\ ^ $ | / and blanks";

/// Swarm checks the key with its prefix, so a digit or a single letter is enough after "node.labels.".
bool usable_key(std::string_view key) {
  return docker::parse_constraint("node.labels." + std::string(key) + "==x").has_value();
}

void check_constraint(const model::Service& service, const model::Text& entry, std::vector<text::Finding>& findings) {
  if (!entry || docker::parse_constraint(*entry)) return;
  const bool has_operator = entry->find("==") != std::string::npos || entry->find("!=") != std::string::npos;
  findings.push_back(unless_set(
      entry.is_assumed(),
      {.message = {fmt::format("services.{}: \"{}\" is not a constraint that Swarm can read", service.name, *entry),
                   "it refuses the service"},
       .where = entry.where,
       .place = service.name,
       .help = has_operator ? fmt::format("{}; {}", kKeyWords, kValueWords)
                            : "write KEY == VALUE or KEY != VALUE; a single = is not an operator"}));
}

void check_preference(const model::Service& service, const model::Text& entry, std::vector<text::Finding>& findings) {
  if (!entry) return;
  const std::string_view key = node_label_key(*entry);
  if (key.empty() || usable_key(key)) return;
  if (const std::optional<docker::Constraint> constraint = docker::parse_constraint(*entry))
    return findings.push_back(unless_set(
        entry.is_assumed(),
        {.message = {fmt::format("services.{} spreads over \"{}\"", service.name, *entry),
                     "spread takes a label without a value, so this spreads nothing"},
         .where = entry.where,
         .place = service.name,
         .help = fmt::format("write spread: {}; to run only on certain nodes, put the comparison under constraints",
                             constraint->key)}));
  findings.push_back(unless_set(entry.is_assumed(),
                                {.message = {fmt::format("services.{} spreads over the label {}", service.name, key),
                                             "its name has characters that Swarm does not accept in a constraint"},
                                 .where = entry.where,
                                 .place = service.name,
                                 .help = std::string(kKeyWords)}));
}

void check_label(const live::Node& node, const live::Label& label, std::vector<text::Finding>& findings) {
  const bool key = usable_key(label.key);
  if (key && docker::is_label_value(label.value)) return;
  const std::string& name = live::name_of(node);
  const std::string what = !key                  ? fmt::format("the key {} is", label.key)
                           : label.value.empty() ? fmt::format("{} has no value, so constraints treat it", label.key)
                                                 : fmt::format("the value \"{}\" of {} is", label.value, label.key);
  const std::string_view consequence =
      key && label.value.empty() ? "as a missing label" : "outside Swarm's grammar: no constraint can ask for it";
  findings.push_back({.message = {std::string(name), fmt::format("{} {}", what, consequence)},
                      .where = label.where,
                      .place = name,
                      .help = fmt::format("docker node update --label-rm KEY --label-add NEW=VALUE NODE; {}",
                                          key ? kValueWords : kKeyWords)});
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  for (const model::Text& entry : in.service.constraints) check_constraint(in.service, entry, findings);
  for (const model::Text& entry : in.service.preferences) check_preference(in.service, entry, findings);
  return findings;
}

std::vector<text::Finding> check(const live::Swarm& dump) {
  std::vector<text::Finding> findings;
  for (const live::Node& node : dump.nodes)
    for (const live::Label& label : node.labels) check_label(node, label, findings);
  return findings;
}

}  // namespace planner::rules::label_unusable
