#include "planner/commands/lint/agreed_lines.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <tuple>

#include "planner/base/text/path.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/stack_names.hpp"

namespace planner::lint {
namespace {

bool line_has_word(const DeployLine& line, std::string_view words) {
  const auto has_word = [&](const std::string& name) { return stackfile::name_has_word(name, words); };
  return has_word(line.stack) || std::ranges::any_of(line.files, has_word) ||
         (!line.script.ends_with("-ci.yml") && has_word(line.script));
}

auto rank_of_line(const DeployLine& line) {
  return std::tuple(line_has_word(line, " acceptance debug dev development local qa stage staging stg test testing "),
                    line.is_in_manual(), !line.is_exact, !line_has_word(line, stackfile::kProductionWords),
                    line.stack.empty());
}

class LineList {
 public:
  LineList(const std::map<std::string, std::set<std::string>>& services, std::vector<std::string>& disagreements)
      : services_(services), disagreements_(disagreements) {}

  void add(const DeployLine& line) {
    if (!seen_.emplace(line.stack, line.files).second) return;
    std::set<std::string> services;
    std::optional<std::size_t> rival;
    if (const auto named = by_name_.find(line.stack); named != by_name_.end()) rival = named->second;
    for (const std::string& file : line.files) {
      if (const auto own = services_.find(file); own != services_.end())
        services.insert(own->second.begin(), own->second.end());
      if (const auto other = by_file_.find(file); other != by_file_.end()) rival = other->second;
    }
    if (rival && !shares_only_base(line, agreed[*rival])) return settle(line, services, *rival);
    agreed.push_back(
        {line.stack, {}, {}, line.place(), line.place_of_name(), "", line.is_in_manual(), rival.has_value()});
    extend(agreed.size() - 1, line, services);
  }

  std::vector<AgreedLine> agreed;

 private:
  /// Scripts may deploy a base with different additions as different stacks.
  bool shares_only_base(const DeployLine& line, const AgreedLine& first) const {
    return !line.stack.empty() && !first.stack.empty() && !by_name_.contains(line.stack) && !line.is_in_manual() &&
           first.files.size() > 1 && std::ranges::count(first.files, line.files.back()) == 0;
  }

  void note_both(const AgreedLine& first, const DeployLine& line) {
    disagreements_.push_back(fmt::format("{}, and {}. The list has both; remove one if they are alternatives.",
                                         what_line_deploys(first.place, {first.files.front()}, first.stack),
                                         what_line_deploys(line.place(), line.files, line.stack)));
  }

  void extend(std::size_t index, const DeployLine& line, const std::set<std::string>& services) {
    if (!line.stack.empty()) by_name_.emplace(line.stack, index);
    if (agreed[index].name_variable.empty()) agreed[index].name_variable = line.name_variable;
    agreed[index].services.insert(services.begin(), services.end());
    for (const std::string& file : line.files) {
      if (std::ranges::count(agreed[index].files, file) == 0) agreed[index].files.push_back(file);
      if (services_.contains(file)) by_file_.emplace(file, index);  // Stacks may share a file without services.
    }
  }

  void settle(const DeployLine& line, const std::set<std::string>& services, std::size_t index) {
    AgreedLine& first = agreed[index];
    if (first.files == line.files && line.stack.empty()) return;
    if (first.files == line.files && first.stack.empty() && !by_name_.contains(line.stack)) {
      first.stack = line.stack;
      first.place_of_name = line.place_of_name();
      return extend(index, line, services);
    }
    // A script may deploy several files into one stack, one after the other. In one list, their relative paths would
    // begin at the first file.
    const auto is_known = [&](const std::string& service) { return first.services.contains(service); };
    if (first.stack == line.stack && first.place.starts_with(line.script + ":") &&
        std::ranges::none_of(services, is_known) &&
        (!line.has_relative_paths || text::folder_of(first.files.front()) == text::folder_of(line.files.front()))) {
      note_both(first, line);
      return extend(index, line, services);
    }
    first.rivals.push_back(line.files);
    disagreements_.push_back(fmt::format("{}, but {}. The first line was used.",
                                         what_line_deploys(first.place, first.files, first.stack),
                                         what_line_deploys(line.place(), line.files, line.stack)));
  }

  const std::map<std::string, std::set<std::string>>& services_;
  std::vector<std::string>& disagreements_;
  std::map<std::string, std::size_t> by_name_, by_file_;
  std::set<std::pair<std::string, std::vector<std::string>>> seen_;
};

}  // namespace

std::string what_line_deploys(const std::string& place, const std::vector<std::string>& files,
                              const std::string& stack) {
  return fmt::format("{} deploys {}{}", place, text::enumerate(files), stack.empty() ? "" : " as " + stack);
}

void sort_by_rank(std::vector<DeployLine>& lines) { std::ranges::stable_sort(lines, {}, rank_of_line); }

std::vector<AgreedLine> agreed_lines(std::vector<DeployLine> lines,
                                     const std::map<std::string, std::set<std::string>>& services,
                                     std::vector<std::string>& disagreements) {
  sort_by_rank(lines);
  LineList list(services, disagreements);
  for (const DeployLine& line : lines) list.add(line);
  return std::move(list.agreed);
}

}  // namespace planner::lint
