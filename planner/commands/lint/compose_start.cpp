#include "planner/commands/lint/compose_start.hpp"

#include <algorithm>
#include <iterator>
#include <set>

#include "planner/base/text/path.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/input/stackfile/stack_names.hpp"

namespace planner::lint {
namespace {

/// An earlier kind of line counts more.
enum class Standing { own_choice, production, readme, top_script, part, none };

/// Unlike name_has_word, it looks at the folders of a path too.
bool text_has_word(const std::string& whole, std::string_view words) {
  return std::ranges::any_of(stackfile::words_of_name(whole),
                             [&](const std::string& word) { return text::is_listed(word, words); });
}

Standing standing_of(const DeployLine& line) {
  constexpr std::string_view kDevelopment = " contributing develop developer developers developing e2e tests ";
  constexpr std::string_view kProduction = " prd prod production ";
  std::string names = line.up->project;
  if (!line.has_default_files)
    for (const std::string& file : line.files) names += " " + file;
  for (const auto* list : {&line.up->env_files, &line.up->profiles})
    for (const std::string& each : *list) names += " " + each;
  const auto is_for_trying = [&](const std::string& words) {
    return text_has_word(words, stackfile::kOtherEnvironments) || text_has_word(words, kDevelopment);
  };
  if (line.files.empty() || !line.up->starts_all || is_for_trying(names)) return Standing::none;
  if (line.script == ".env") return Standing::own_choice;
  if (text_has_word(names, kProduction)) return Standing::production;
  if (is_for_trying(line.script + " " + line.section)) return Standing::none;
  if (!line.is_in_manual() && text_has_word(line.script, " deploy prod production ")) return Standing::production;
  if (line.script.starts_with('.')) return Standing::none;  // Other jobs of CI test the application.

  const bool is_local = !line.has_default_files && std::ranges::any_of(line.files, [](const std::string& file) {
    return stackfile::name_has_word(file, " build local ");
  });
  if (is_local || !text::folder_of(line.script).empty()) return Standing::part;
  if (!line.is_in_manual()) return Standing::top_script;
  return stackfile::name_has_word(line.script, " install readme ") ? Standing::readme : Standing::part;
}

}  // namespace

DeployLine with_agreed_options(const std::vector<DeployLine>& lines) {
  DeployLine agreed = lines.front();
  for (const DeployLine& other : lines) {
    if (!other.stack.empty() && other.stack != agreed.stack) agreed.stack.clear();
    if (!other.up->env_files.empty() && other.up->env_files != agreed.up->env_files) agreed.up->env_files.clear();
    std::erase_if(agreed.up->profiles,
                  [&](const std::string& profile) { return std::ranges::count(other.up->profiles, profile) == 0; });
  }
  return agreed;
}

ComposeStart choose_compose_start(std::vector<DeployLine> lines, bool has_compose_file) {
  const Standing least = has_compose_file ? Standing::top_script : Standing::part;
  std::erase_if(lines, [&](const DeployLine& line) { return standing_of(line) > least; });
  if (lines.empty()) return {};
  std::ranges::stable_sort(lines, {}, standing_of);

  const DeployLine& first = lines.front();
  const Standing best = standing_of(first);
  const bool is_usual = first.has_default_files && text::folder_of(first.files.front()).empty();
  bool is_settled = true;
  ComposeStart start;
  std::vector<DeployLine> same;
  std::set<std::vector<std::string>> seen{first.files};
  for (const DeployLine& line : lines) {
    const bool counts_most = standing_of(line) == best;
    if (line.files == first.files && (counts_most || best == Standing::own_choice)) same.push_back(line);
    if (!seen.insert(line.files).second) continue;
    start.rivals.push_back(line);
    if (counts_most && !is_usual) is_settled = false;
  }
  if (best == Standing::own_choice && same.size() > 1) same.erase(same.begin());  // A command has options too.
  if (is_settled)
    start.line = with_agreed_options(same);
  else
    start.rivals.insert(start.rivals.begin(), first);
  return start;
}

}  // namespace planner::lint
