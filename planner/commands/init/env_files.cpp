#include "planner/commands/init/env_files.hpp"

#include <fmt/format.h>

#include <optional>
#include <set>

#include "planner/base/docker/env_file.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/commands/lint/script_text.hpp"
#include "planner/output/file_edits/draft_steps.hpp"

namespace planner::init {
namespace {

/// Returns a line for each env file that the script names and that exists.
std::set<std::string> lines_for_script(const std::string& script, const std::string& folder_of_stack,
                                       const model::FileLookup& read) {
  const model::FileReading reading = read(script);
  std::set<std::string> lines;
  for (const std::string& name : lint::env_files_named_in(reading.saved.value_or(reading.text.value_or(""))))
    for (const std::string& folder : {text::folder_of(script), std::string(), folder_of_stack})
      if (const std::string line = env_file_line(text::path_from(folder, name), read); !line.empty()) {
        lines.insert(line);
        break;
      }
  return lines;
}

}  // namespace

std::string env_file_line(const std::string& path, const model::FileLookup& read) {
  const std::optional<std::string> values = path.starts_with("../") ? std::nullopt : read(path).text;
  if (!values || docker::read_env_file(*values).trouble) return "";
  return fmt::format("env_file = {}\n", file_edits::toml_texts({path}).front());
}

std::string env_file_lines(const lint::StackFiles& stack, const lint::FoundStacks& found,
                           const model::FileLookup& read) {
  const std::string folder = text::folder_of(stack.files.front());
  std::string beside = env_file_line(folder + ".env", read);
  const auto place = found.deployed_by.find(stack.stack);
  if (place == found.deployed_by.end()) return beside;

  const std::string script = place->second.substr(0, place->second.rfind(':'));
  const std::set<std::string> lines = lines_for_script(script, folder, read);
  if (lines.size() == 1) return *lines.begin();
  if (lines.empty())
    return beside.empty() ? ""
                          : fmt::format("# {} does not read this file. If your deploy does, remove the # below.\n# {}",
                                        text::visible_text(script), beside);
  std::string comment =
      fmt::format("# {} names several env files. List those that this stack needs.\n", text::visible_text(script));
  for (const std::string& line : lines) comment += "# " + line;
  return comment;
}

}  // namespace planner::init
