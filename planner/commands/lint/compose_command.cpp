#include "planner/commands/lint/compose_command.hpp"

#include <algorithm>

#include "planner/base/text/word_list.hpp"

namespace planner::lint {
namespace {

constexpr std::string_view kComposeOptionsWithValue =
    " --ansi --attach --context --env-file --file --host --log-level --no-attach --parallel --profile --progress "
    "--project-directory --project-name --pull --scale --timeout --wait-timeout -H -f -p -t ";
constexpr std::string_view kOptionsOfShortRuns = " --abort-on-container-exit --exit-code-from --no-start --watch ";

}  // namespace

ComposeCommand read_compose_command(std::span<const std::string> words) {
  ComposeCommand command;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::string option = words[i].substr(0, words[i].find('='));
    std::string value = words[i].substr(std::min(option.size() + 1, words[i].size()));
    if (option == words[i] && i + 1 < words.size() && text::is_listed(option, kComposeOptionsWithValue))
      value = words[++i];
    if (!command.verb.empty()) {
      const bool is_service = !option.starts_with('-') && !option.starts_with('?');
      if (is_service || text::is_listed(option, kOptionsOfShortRuns)) command.starts_all = false;
    } else if (option == "-f" || option == "--file") {
      command.files.push_back(value);
    } else if (option == "-p" || option == "--project-name") {
      command.project = value;
    } else if (option == "--project-directory") {
      command.project_folder = value;
    } else if (option == "--env-file") {
      command.env_files.push_back(value);
    } else if (option == "--profile") {
      command.profiles.push_back(value);
    } else if (option.starts_with('?')) {
      command.files.push_back(option);
    } else if (!option.starts_with('-')) {
      command.verb = option;
      command.starts_all = option == "up";
    }
  }
  return command;
}

}  // namespace planner::lint
