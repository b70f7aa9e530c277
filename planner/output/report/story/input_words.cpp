#include "planner/output/report/story/input_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>

#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/joined_findings.hpp"

namespace planner::report {
namespace {

int edge_regions(const model::Topology& topology) {
  return static_cast<int>(std::count_if(topology.places.begin(), topology.places.end(), [](const model::Place& place) {
    return place.edge && place.level == model::Level::region;
  }));
}

std::string typed_file(const std::string& file) { return file == "<stdin>" ? "-" : text::shell_word(file); }

std::string layout_words(const rules::Facts& facts) {
  return facts.cluster.live && facts.file == "swarm" ? "--live" + facts.typed.context : typed_file(facts.file);
}

}  // namespace

std::string count_findings(const std::vector<text::Finding>& findings, text::Severity least) {
  std::vector<rules::JoinedFinding> joined = rules::join_findings(findings);
  std::erase_if(joined, [](const rules::JoinedFinding& each) { return rules::is_minor_hint(each.first()); });
  const auto count = [&](text::Severity severity) { return rules::count_with(joined, severity); };
  std::vector<std::string> parts;
  if (const int errors = count(text::Severity::error); errors > 0) parts.push_back(text::counted(errors, "error"));
  if (const int warnings = count(text::Severity::warning); warnings > 0 && least != text::Severity::error)
    parts.push_back(text::counted(warnings, "warning"));
  if (const int hints = count(text::Severity::info); hints > 0 && least == text::Severity::info)
    parts.push_back(fmt::format("{} info", hints));
  return fmt::to_string(fmt::join(parts, ", "));
}

std::string input_words(const rules::Facts& facts, bool lint) {
  std::vector<std::string> words;
  if (facts.cluster.has_layout()) words.push_back(layout_words(facts) + facts.typed.parts);
  const model::Cluster& cluster = facts.cluster;
  if (!facts.typed.folder.empty()) words.push_back(typed_file(facts.typed.folder));
  for (std::size_t i = 0; cluster.has_given_stacks() && facts.typed.folder.empty() && i < cluster.compose.size(); ++i) {
    if (cluster.compose[i].named_by != model::ComposeFile::NamedBy::user) continue;
    const model::StackSource& stack = cluster.stacks[cluster.compose[i].stack];
    const std::string file = typed_file(cluster.compose[i].name);
    const bool merged = lint && stack.files.size() > 1;
    words.push_back(!stack.prefix.empty() ? fmt::format("--stack {}={}", stack.name, file)
                    : merged              ? "-c " + file
                                          : file);
  }
  if (!lint && !cluster.only_stack.empty()) words.push_back(text::shell_command({"--stack", cluster.only_stack}));
  return fmt::format("{}{}{}{}", fmt::join(words, " "), facts.typed.places, facts.typed.variables,
                     lint ? facts.typed.lint : "");
}

std::string migrate_command(const rules::Facts& facts, const std::string& target) {
  if (facts.typed.parts.empty())
    return fmt::format("swarmplan migrate {} {}{}", layout_words(facts), target, facts.typed.places);
  return fmt::format("cat {}{} | swarmplan migrate - {}{}", layout_words(facts), facts.typed.parts, target,
                     facts.typed.places);
}

std::string files_words(const model::Cluster& cluster, const std::string& file) {
  constexpr std::size_t kFilesInTitle = 4;
  std::vector<std::string> files;
  for (const model::ComposeFile& each : cluster.compose)
    if (cluster.has_given_stacks() && each.named_by == model::ComposeFile::NamedBy::user) files.push_back(each.name);
  if (files.size() > kFilesInTitle) files = {text::counted(static_cast<int>(files.size()), "stack file")};
  if (cluster.has_layout()) files.insert(files.begin(), file == "-" ? "standard input" : file);
  return fmt::to_string(fmt::join(files, ", "));
}

std::string layout_sentence(const model::Topology& topology) {
  std::vector<std::string> parts;
  for (const model::Level level : {model::Level::group, model::Level::region, model::Level::zone, model::Level::rack})
    if (const int count = model::count_places(topology, level); count > 0)
      parts.push_back(text::counted(count, model::name_of(level)));
  const auto declared = std::count_if(topology.domains.begin(), topology.domains.end(),
                                      [](const model::FailureDomain& domain) { return !domain.place; });
  if (declared > 0) parts.push_back(text::counted(static_cast<int>(declared), "custom failure domain"));
  parts.push_back(text::counted(model::count_roles(topology).total(), "node"));
  std::string text = fmt::format("The layout has {}.", text::join(parts, " and "));
  if (const int edges = edge_regions(topology); edges > 0)
    text += fmt::format(" {} outside the Swarm.",
                        edges == 1 ? "1 region is an edge," : fmt::format("{} regions are edges,", edges));
  return text;
}

}  // namespace planner::report
