#include "planner/commands/init/env_files.hpp"

#include <fmt/format.h>

#include <optional>
#include <set>
#include <vector>

#include "planner/base/docker/env_file.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/commands/lint/script_text.hpp"
#include "planner/edits/file_edits/draft_steps.hpp"

namespace planner::init {
namespace {

/// Returns the env files that the script names and that exist.
std::set<std::string> env_files_of(const std::string& script, const std::string& folder_of_stack,
                                   const model::FileLookup& read) {
  const model::FileReading reading = read(script);
  const std::string content = reading.saved.value_or(reading.text.value_or(""));
  std::vector<std::string> folders{text::folder_of(script), "", folder_of_stack};
  if (!folder_of_stack.empty() && content.find("cd " + text::path_from("", folder_of_stack)) != std::string::npos)
    std::swap(folders.front(), folders.back());
  std::set<std::string> paths;
  for (const std::string& name : lint::env_files_named_in(content))
    for (const std::string& folder : folders)
      if (const std::string path = text::path_from(folder, name);
          (!path.starts_with("../") || script.starts_with("../")) && !env_file_line(path, read).empty()) {
        paths.insert(path);
        break;
      }
  return paths;
}

}  // namespace

std::string env_file_line(const std::string& path, const model::FileLookup& read) {
  const model::FileReading values = read(path);
  // A file that is not UTF-8 is listed, so that every command says how to convert it.
  if (!values.text || (values.why.empty() && docker::read_env_file(*values.text).trouble)) return "";
  return fmt::format("env_file = {}\n", file_edits::toml_texts({path}).front());
}

std::string env_file_of_project(const std::vector<std::string>& files, const model::FileLookup& read) {
  const std::string beside = text::folder_of(files.front()) + ".env";
  return read(beside).text ? beside : ".env";
}

std::string env_file_lines(const lint::StackFiles& stack, const lint::FoundStacks& found,
                           const model::FileLookup& read) {
  const std::string folder = text::folder_of(stack.files.front());
  std::string beside = env_file_line(folder + ".env", read);
  const auto place = found.deployed_by.find(stack.stack);
  if (place == found.deployed_by.end()) return beside;

  const std::string script = place->second.substr(0, place->second.rfind(':'));
  std::set<std::string> paths = env_files_of(script, folder, read);
  for (const lint::StackFiles& other : found.stacks)
    if (const std::string own = text::folder_of(other.files.front()); !folder.starts_with(own))
      paths.erase(own + ".env");
  if (paths.size() == 1) return env_file_line(*paths.begin(), read);
  if (paths.empty() && found.by_compose.contains(stack.files.front())) return beside;
  if (paths.empty())
    return beside.empty() ? ""
                          : fmt::format(
                                "# {} does not name this file. If your deploy reads it, use the second line.\n"
                                "env_file = []\n# {}",
                                text::visible_text(script), beside);
  std::string comment = fmt::format("# {} names several env files. List those that this stack needs.\nenv_file = []\n",
                                    text::visible_text(script));
  for (const std::string& path : paths) comment += "# " + env_file_line(path, read);
  return comment;
}

}  // namespace planner::init
