#include "planner/commands/lint/script_paths.hpp"

#include <algorithm>
#include <array>
#include <sstream>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/path.hpp"
#include "planner/commands/lint/script_text.hpp"
#include "planner/commands/pipeline/start_project.hpp"
#include "planner/input/stackfile/stack_names.hpp"

namespace planner::lint {

std::vector<std::string> words_of_command(std::string command) {
  command.resize(std::min({command.find_first_of(";&|<>`)#"), command.find(" 1>"), command.find(" 2>"),
                           command.find("\","), command.size()}));
  std::erase_if(command, [](char letter) { return letter == '"' || letter == '\''; });
  std::vector<std::string> words;
  std::istringstream input(command);
  for (std::string word; input >> word;) words.push_back(word);
  return words;
}

ScriptPaths::ScriptPaths(const text::Sources& yaml_files) : yaml_files_(yaml_files) {
  for (const auto& [path, text] : yaml_files)
    for (std::size_t slash = path.find('/'); slash != std::string::npos; slash = path.find('/', slash + 1))
      by_ending_.emplace(path.substr(slash + 1), path);
}

void ScriptPaths::begin_script(const std::string& script) {
  beside_ = text::folder_of(script);
  lasts_one_line_ = is_makefile(script);
  lasting_.clear();
  entered_.clear();
}

void ScriptPaths::follow(const std::string& commands) {
  if (std::string folder = folder_after(commands); !folder.empty()) entered_ = std::move(folder);
}

// An earlier change may have been in a function or in another job, so it counts only if both lead to a folder with YAML
// files.
std::string ScriptPaths::folder_after(const std::string& start) {
  if (start.starts_with(" - name:") || start.starts_with(" - run:") || start.starts_with(" ```") ||
      start.starts_with(" popd") || start.starts_with(" cd -"))
    lasting_.clear();
  for (const char* command : {"cd ", "pushd ", "working-directory: "}) {
    const std::size_t at = start.rfind(command);
    if (at == std::string::npos || (at > 0 && text::is_ascii_alnum(start[at - 1]))) continue;
    const std::vector<std::string> words = words_of_command(start.substr(at));
    if (words.size() != 2) continue;
    std::string entered = words.back() + "/";
    if (entered.starts_with("..") || has_files(lasting_ + entered)) entered = text::path_from(lasting_, entered) + "/";
    // The path may begin with the folder of a clone, or with a variable.
    for (std::string rest = entered; !rest.empty() && !has_files(entered); rest.erase(0, rest.find('/') + 1))
      if (has_files(rest)) entered = rest;
    if (!lasts_one_line_ && start.find('(') > at) lasting_ = entered;
    return entered;
  }
  return lasting_;
}

bool ScriptPaths::has_files(const std::string& folder) const {
  return std::ranges::any_of(std::array{beside_, std::string()}, [&](const std::string& start) {
    const std::string path = text::path_from(start, folder) + "/";
    const auto next = yaml_files_.lower_bound(path);
    return next != yaml_files_.end() && next->first.starts_with(path);
  });
}

std::vector<std::string> ScriptPaths::working_folders() const { return {beside_ + entered_, entered_, beside_, ""}; }

std::string ScriptPaths::exact_file(const std::string& written) const {
  for (const std::string& folder : working_folders())
    if (std::string path = text::path_from(folder, written); yaml_files_.contains(path)) return path;
  return "";
}

std::string ScriptPaths::file_with_ending(std::string written) const {
  if (written.starts_with("..")) return "";
  for (; !written.empty(); written.erase(0, std::min(written.find('/'), written.size() - 1) + 1)) {
    if (written.find('?') != std::string::npos) continue;
    if (yaml_files_.contains(beside_ + written)) return beside_ + written;
    if (yaml_files_.contains(written)) return written;
    if (by_ending_.count(written) == 1) return by_ending_.find(written)->second;
  }
  return "";
}

std::vector<std::string> ScriptPaths::default_files(const std::string& folder) const {
  for (const std::string_view name : pipeline::compose_file_names()) {
    if (!yaml_files_.contains(text::path_from(folder, name))) continue;
    for (const char* ending : {".override.yml", ".override.yaml"})
      if (const std::string other = stackfile::stem_of(name) + ending;
          yaml_files_.contains(text::path_from(folder, other)))
        return {std::string(name), other};
    return {std::string(name)};
  }
  return {};
}

}  // namespace planner::lint
