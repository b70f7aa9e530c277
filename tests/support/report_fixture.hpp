#pragma once
// The report of a layout, with the real quorum analysis.
#include <algorithm>
#include <sstream>
#include <string>
#include <vector>

#include "planner/analysis/geodns/dns_in_verdict.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/output/report/story/report.hpp"
#include "tests/support/layout.hpp"

namespace planner::test {

inline report::Report report_of(model::Cluster cluster, std::string file = "cluster.toml") {
  report::Report report;
  report.facts.file = std::move(file);
  report.facts.stack.name = cluster.name;
  report.facts.cluster = std::move(cluster);
  pipeline::judge_quorum(report.facts);
  rules::Facts& facts = report.facts;
  facts.application = geodns::find_application(facts.cluster, facts.stack);
  facts.verdict = application::find_verdict(facts.cluster, facts.application);
  return report;
}

inline bool contains(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

inline std::vector<std::string> lines_of(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream stream(text);
  for (std::string line; std::getline(stream, line);) lines.push_back(line);
  return lines;
}

inline std::size_t widest(const std::string& text) {
  std::size_t width = 0;
  for (const std::string& line : lines_of(text)) width = std::max(width, line.size());
  return width;
}

inline std::string words_of(std::string text) {
  std::string result;
  for (const char c : text)
    if (c != ' ' && c != '\n')
      result += c;
    else if (!result.empty() && result.back() != ' ')
      result += ' ';
  return result;
}

/// Compares texts without regard to line breaks.
inline bool says(const std::string& text, const std::string& part) { return contains(words_of(text), words_of(part)); }

}  // namespace planner::test
