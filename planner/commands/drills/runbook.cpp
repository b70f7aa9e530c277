#include "planner/commands/drills/runbook.hpp"

#include <sstream>
#include <utility>

namespace planner::drills {
namespace {

/// Returns the text between `begin` and the next `end`; empty if `text` lacks one of them.
std::string between(std::string_view text, std::string_view begin, std::string_view end) {
  const std::size_t start = text.find(begin);
  if (start == std::string_view::npos) return "";
  const std::string_view rest = text.substr(start + begin.size());
  const std::size_t stop = rest.find(end);
  return stop == std::string_view::npos ? "" : std::string(rest.substr(0, stop));
}

/// "**b. Wait until it leads.** This must print `Leader`:"
RunbookStep read_step(const std::string& line) {
  const std::size_t title_end = line.find("**", 2);
  const std::string title = line.substr(5, title_end - 5), rest = line.substr(title_end + 2);
  RunbookStep step;
  step.text = title + rest;
  step.expected = between(rest, "print `", "`");
  step.waits = title.starts_with("Wait until ");
  step.late = rest.starts_with(" after two minutes, not before");
  step.hangs = rest.find("does not return") != std::string::npos;
  step.cured = rest.find("; if not, ") != std::string::npos;
  if (title.starts_with("If ")) step.only_if = between(title, "prints `", "`");
  if (title.starts_with("Only on Docker before ")) step.only_before = between(title, "before ", ":");
  step.fills = between(rest, "in place of ", " ");
  step.hands_over = rest.find("Run on HOST what this prints") != std::string::npos;
  return step;
}

bool begins_step(const std::string& line) {
  return line.size() > 5 && line.starts_with("**") && line[2] >= 'a' && line[2] <= 'z' && line.substr(3, 2) == ". " &&
         line.find("**", 2) != std::string::npos;
}

}  // namespace

std::vector<RunbookStep> read_steps(std::string_view runbook, std::string_view heading) {
  std::vector<RunbookStep> steps;
  bool inside = false, command = false;
  std::istringstream lines{std::string(runbook)};
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("```")) {
      command = !command;
    } else if (command) {
      if (inside && !steps.empty() && !line.starts_with('#')) steps.back().commands.push_back(line);
    } else if (line.starts_with('#')) {
      if (inside) break;
      inside = line.find(heading) != std::string::npos;
    } else if (inside && begins_step(line)) {
      RunbookStep step = read_step(line);
      if (!steps.empty() && !step.only_if.empty()) steps.back().cured = true;
      steps.push_back(std::move(step));
    }
  }
  return steps;
}

}  // namespace planner::drills
