#include "cli/arguments/mistaken_arguments.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "cli/arguments/command_table.hpp"
#include "planner/base/text/nearest.hpp"

namespace cli {
namespace {

std::string did_you_mean(std::string_view word) {
  return word.empty() ? "" : "; did you mean " + std::string(word) + "?";
}

/// What other tools call a command of this one.
std::string_view command_meant(std::string_view name) {
  for (const std::string_view other : {"check", "validate", "verify"})
    if (name == other) return "lint";
  for (const std::string_view other : {"reboot", "restart", "upgrade", "update", "patch", "maintenance"})
    if (name == other) return "maintain";
  if (name == "version") return "--version";
  if (name.ends_with(".toml")) return "plan";
  std::vector<std::string_view> names;
  for (const CommandEntry& command : command_table()) names.push_back(command.name);
  return planner::text::meant_word(name, names);
}

/// One letter is as near to every other letter, so it gets no guess by its spelling.
std::string option_meant(const std::string& name, const std::vector<std::string_view>& known) {
  if (std::ranges::count(known, "--format") > 0) {
    if (name == "--json") return "--format json";
    if (name == "-f") return "--format";
  }
  return name.size() == 2 ? "" : std::string(planner::text::meant_word(name, known));
}

}  // namespace

Parsed wrong(const std::string& message, const std::string& command) {
  Parsed parsed;
  parsed.exit_code = ExitCode::bad_input;
  parsed.err = Message("swarmplan: {}\nTry swarmplan {}--help\n", message, command.empty() ? "" : command + " ");
  return parsed;
}

std::size_t command_at(const std::vector<std::string>& arguments) {
  std::size_t at = 0;
  while (at < arguments.size() && arguments[at].starts_with('-')) at += arguments[at] == "--color" ? 2U : 1U;
  return std::min(at, arguments.size());
}

std::optional<Parsed> check_command(const std::vector<std::string>& arguments) {
  const std::size_t at = command_at(arguments);
  if (at == arguments.size() ||
      std::ranges::any_of(command_table(), [&](const CommandEntry& command) { return command.name == arguments[at]; }))
    return std::nullopt;
  if (arguments[at] == "apply" || arguments[at] == "rollback")
    return wrong("there is no command " + arguments[at] +
                 "; use swarmplan deploy. To roll back, deploy the previous tag");
  return wrong("there is no command " + arguments[at] + did_you_mean(command_meant(arguments[at])));
}

std::optional<Parsed> check_dns_action(std::vector<std::string> arguments) {
  const std::size_t at = command_at(arguments);
  const auto is_spec = [](const std::string& word) { return word.ends_with(".toml") || word == "-"; };
  if (at + 1 >= arguments.size() || arguments[at] != "dns" || std::ranges::count(arguments, "resolve") > 0 ||
      !(is_spec(arguments[at + 1]) || (arguments[at + 1].starts_with("--") && std::ranges::any_of(arguments, is_spec))))
    return std::nullopt;
  arguments[at] += " resolve";
  return wrong(fmt::format("dns needs the word resolve; did you mean swarmplan {}?", fmt::join(arguments, " ")), "dns");
}

std::optional<Parsed> check_command_of_check(const std::vector<std::string>& arguments) {
  const std::size_t at = command_at(arguments);
  if (at == arguments.size() || (arguments[at] != "migrate" && arguments[at] != "maintain")) return std::nullopt;
  const auto has_command = [](const std::string& option, const std::string& next) {
    return option == "--check" && !next.starts_with('-') &&
           (!next.ends_with(".toml") || next.find(' ') != std::string::npos);
  };
  if (std::ranges::adjacent_find(arguments, has_command) == arguments.end() &&
      std::ranges::none_of(arguments, [](const std::string& word) { return word.starts_with("--check="); }))
    return std::nullopt;
  return wrong("--check is a dry run, and takes no command. To wait until a command succeeds, use --ready COMMAND",
               arguments[at]);
}

std::optional<Parsed> check_script_format(const std::vector<std::string>& arguments) {
  const auto is_script = [](const std::string& option, const std::string& value) {
    return option == "--format" && value == "sh";
  };
  if (std::ranges::adjacent_find(arguments, is_script) == arguments.end() &&
      std::ranges::count(arguments, "--format=sh") == 0)
    return std::nullopt;
  const std::size_t at = command_at(arguments);
  const std::string command = at == arguments.size() ? "" : arguments[at];
  if (command == "migrate" || command == "maintain")
    return wrong(fmt::format("{0} prints no script; to take the steps, use swarmplan {0} --apply", command), command);
  if (command != "drift") return std::nullopt;
  return wrong(
      "drift prints no script; it names the command that removes each difference: swarmplan migrate --apply, "
      "swarmplan labels --apply or swarmplan deploy",
      command);
}

std::string unknown_option(const std::string& name, const std::vector<std::string_view>& known) {
  const std::string meant = option_meant(name, known);
  const bool is_unlike_any = meant.empty() && name.starts_with("--");
  return "there is no option " + name + (is_unlike_any ? std::string(kIfRemoved) : did_you_mean(meant));
}

}  // namespace cli
