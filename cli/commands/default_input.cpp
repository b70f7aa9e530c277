#include "cli/commands/default_input.hpp"

#include <algorithm>
#include <system_error>
#include <variant>

#include "cli/commands/stacks_in_folder.hpp"
#include "cli/console/colours.hpp"
#include "cli/console/error.hpp"
#include "cli/files/input.hpp"
#include "cli/files/input_text.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/sources.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/commands/pipeline/start_project.hpp"
#include "planner/input/intake/encoding.hpp"
#include "planner/input/stackfile/moved_service.hpp"

namespace cli {
namespace {

[[noreturn]] void refuse_without_input(const Arguments& arguments) {
  const bool lints = std::holds_alternative<LintArguments>(arguments);
  const bool reports = std::holds_alternative<ReportArguments>(arguments);
  const char* other = "name a spec";
  if (lints) other = "name a spec, a stack file or a folder (swarmplan lint .), or add --live for the running Swarm";
  if (reports) other = "name a spec or a stack file, or add --live for the running Swarm";
  throw Error(
      ExitCode::bad_input,
      Message("no file was given, and this folder has no {}{}\n  fix: {}; swarmplan init writes a spec to start from",
              kDefaultSpec, lints || reports ? " and no compose file" : "", other));
}

[[noreturn]] void refuse_several(const std::vector<std::string>& names, std::string_view command) {
  throw Error(ExitCode::bad_input,
              Message("no file was given, and this folder has several compose files: {}\n"
                      "  fix: name the one that you deploy, as in swarmplan {} {}",
                      planner::text::enumerate(names), command, planner::text::shell_word(names.front())));
}

std::vector<std::string> yaml_files_in(const std::filesystem::path& folder) {
  std::vector<std::string> names;
  std::error_code unreadable;
  std::filesystem::directory_iterator entry(folder.empty() ? "." : folder, unreadable);
  for (; !unreadable && entry != std::filesystem::directory_iterator(); entry.increment(unreadable)) {
    const std::string name = entry->path().filename().string();
    if (planner::pipeline::is_yaml_name(name) && is_file_at(entry->path())) names.push_back(name);
  }
  std::ranges::sort(names);
  return names;
}

}  // namespace

bool is_file_at(const std::filesystem::path& path) {
  std::error_code unreadable;
  return std::filesystem::is_regular_file(path, unreadable);
}

std::string text_if_readable(const std::filesystem::path& path) {
  try {
    return planner::intake::take_in(planner::intake::for_search(read_file(path, planner::text::kLargestInput))).text;
  } catch (const Error&) {  // A command that needs the file reports why it cannot be read.
    return "";
  }
}

ComposeFiles compose_files_in(const std::filesystem::path& folder) {
  for (const std::string_view name : planner::pipeline::compose_file_names())
    if (is_file_at(folder / name)) return {.names = {std::string(name)}, .has_standard_name = true};
  ComposeFiles found;
  for (const std::string& name : yaml_files_in(folder))
    if (planner::pipeline::is_named_like_compose_file(name) &&
        planner::pipeline::has_services(name, text_if_readable(folder / name)))
      found.names.push_back(name);
  return found;
}

std::vector<std::string> recipe_files_of(const std::filesystem::path& folder, const std::string& compose_file) {
  std::vector<std::string> files;
  if (!is_file_at(folder / compose_file)) return files;
  const planner::model::GivenStack stack{compose_file, text_if_readable(folder / compose_file)};
  for (const auto& moved : planner::stackfile::services_moved_from({&stack, 1})) files.push_back(moved.file);
  return files;
}

std::filesystem::path override_beside(const std::filesystem::path& compose_file) {
  for (const char* ending : {".override.yml", ".override.yaml"})
    if (auto other = std::filesystem::path(compose_file).replace_extension() += ending; is_file_at(other)) return other;
  return {};
}

void tell_of_override(const std::filesystem::path& compose_file, std::string_view how_to_add, Streams& streams) {
  if (const std::filesystem::path other = override_beside(compose_file); !other.empty())
    tell(streams, "{} was left out. If production needs it, {}.\n", other.string(), how_to_add);
}

Arguments with_default_input(Arguments arguments, Streams& streams) {
  auto* const lint = std::get_if<LintArguments>(&arguments);
  auto* const report = std::get_if<ReportArguments>(&arguments);
  const auto* const plan = std::get_if<PlanArguments>(&arguments);
  const bool quiet =
      (lint != nullptr && lint->quiet) || (report != nullptr && report->quiet) || (plan != nullptr && plan->quiet);
  std::error_code failed;
  if (std::filesystem::symlink_status(kDefaultSpec, failed).type() != std::filesystem::file_type::not_found) {
    if (!quiet) tell(streams, "reading {}\n", kDefaultSpec);
    return arguments;
  }
  if (lint == nullptr && report == nullptr) refuse_without_input(arguments);
  const ComposeFiles found = compose_files_in("");
  if (report != nullptr && found.names.size() != 1 &&
      stacks_in_folder(".").stacks.size() > (found.names.empty() ? 0U : 1U)) {
    report->spec = ".";
    return arguments;
  }
  if (report != nullptr && !quiet) tell_of_specs(".", streams);
  if (found.names.empty()) refuse_without_input(arguments);
  if (found.names.size() > 1) refuse_several(found.names, lint != nullptr ? "lint" : "report");
  const std::string compose_file = found.only();
  if (lint != nullptr) {
    lint->paths = {compose_file};
    lint->path_was_found = true;
  } else {
    report->spec = compose_file;
    const bool has_heading = report->format == "text" && report->against.empty();  // The heading names the file.
    if (!has_heading && !quiet) tell(streams, "reading {}\n", compose_file);
  }
  if (!quiet) tell_of_override(compose_file, lint != nullptr ? "name both files with -c" : "name both files", streams);
  return arguments;
}

}  // namespace cli
