// This file reads the nodes and services back from files that swarmplan printed, and compares them.
#include "planner/commands/pipeline/plan_difference.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/migration/resized.hpp"
#include "planner/base/text/natural_order.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/machines/resized_machines.hpp"

namespace planner::pipeline {
namespace {

/// Described maps the name of a node or service to everything that the file says about it.
using Described = std::map<std::string, std::string>;

/// Splits the text, and leaves out empty parts.
std::vector<std::string_view> parts_between(std::string_view text, std::string_view separators) {
  std::vector<std::string_view> parts;
  for (std::size_t from = text.find_first_not_of(separators); from != std::string_view::npos;) {
    const std::size_t end = std::min(text.find_first_of(separators, from), text.size());
    parts.push_back(text.substr(from, end - from));
    from = text.find_first_not_of(separators, end);
  }
  return parts;
}

/// Reads the lines "labelled KEY=VALUE…", "nodes NAME…" and "machines_are ROLE AVAILABILITY NAME=ADDRESS…". The last
/// two may have continuation lines.
Described nodes_in_script(std::string_view script, std::set<std::string>& managers) {
  Described nodes;
  std::string labels, role, kind;
  bool goes_on = false;
  for (const std::string_view line : parts_between(script, "\n")) {
    const std::vector<std::string_view> words = parts_between(line, " '\\");
    std::size_t first = 0;
    if (line.starts_with("  labelled ")) labels = line;
    if (line.starts_with("  nodes ")) {
      first = 1;
      role.clear();
      kind = labels;
    } else if (line.starts_with("  machines_are ") && words.size() > 3) {
      first = 3;
      role = words[1];
      kind = fmt::format("{} {}", role, words[2]);
    } else if (!goes_on) {
      continue;
    }
    goes_on = line.ends_with('\\');
    for (std::size_t i = first; i < words.size(); ++i) {
      const std::string name(words[i].substr(0, words[i].find('=')));
      nodes[name] += fmt::format("{} {}\n", kind, words[i]);
      if (role == "manager") managers.insert(name);
    }
  }
  return nodes;
}

Described services_in_file(std::string_view file) {
  Described services;
  std::string* current = nullptr;
  bool inside = false;
  for (const std::string_view line : parts_between(file, "\n")) {
    const std::size_t indent = line.find_first_not_of(' ');
    if (indent == std::string_view::npos || line[indent] == '#') continue;
    if (indent == 0) {
      inside = line == "services:";
      current = nullptr;
    } else if (const auto words = parts_between(line.substr(0, line.find(':')), " \"'"); inside && indent == 2) {
      current = words.empty() ? nullptr : &services[std::string(words.front())];
    } else if (current != nullptr) {
      current->append(line);
    }
  }
  return services;
}

std::vector<std::string> difference_lines(std::string_view what, const Described& before, const Described& after) {
  constexpr std::size_t kNamesShown = 3;
  if (before.empty() || after.empty() || before == after) return {};
  std::vector<std::string> added, changed, removed, parts;
  for (const auto& [name, words] : after) {
    const auto earlier = before.find(name);
    if (earlier == before.end() || earlier->second != words)
      (earlier == before.end() ? added : changed).push_back(name);
  }
  for (const auto& [name, words] : before)
    if (!after.contains(name)) removed.push_back(name);
  std::vector<std::string> lines{""};
  for (const auto& [names, verb] : {std::pair(&added, "add"), {&changed, "change"}, {&removed, "remove"}}) {
    if (names->empty()) continue;
    std::ranges::sort(*names, text::natural_less);
    parts.push_back(fmt::format("{} to {}", names->size(), verb));
    lines.push_back(fmt::format("  {}: {}", verb, text::folded(*names, kNamesShown)));
  }
  lines.front() = fmt::format("{}: {}", what, fmt::join(parts, ", "));
  return lines;
}

std::vector<std::string> size_lines(std::string_view before, std::string_view after, const std::string& spec) {
  const std::vector<std::string> names = machines::resized_machines(before, after);
  if (names.empty()) return {};
  std::vector<std::string> lines{fmt::format("sizes: {} to change", names.size())};
  for (const std::string& line : text::wrap(migration::how_to_resize(names, spec), text::kPageWidth - 2))
    lines.push_back("  " + line);
  return lines;
}

}  // namespace

std::vector<std::string> plan_difference(std::string_view name, std::string_view before, std::string_view after,
                                         const std::string& spec) {
  if (before.empty()) return {};
  if (name == "stack.yml" || name == "compose.yml")
    return difference_lines("services", services_in_file(before), services_in_file(after));
  if (name == "machines.auto.tfvars.json") return size_lines(before, after, spec);
  if (name != "bootstrap.sh") return {};
  std::set<std::string> earlier, now;
  std::vector<std::string> lines =
      difference_lines("nodes", nodes_in_script(before, earlier), nodes_in_script(after, now));
  if (lines.empty() || earlier == now) return lines;
  lines.emplace_back("The managers change. If the Swarm runs already, this prints the safe order:");
  lines.push_back("  swarmplan migrate --live " + text::shell_word(spec));
  return lines;
}

}  // namespace planner::pipeline
