// Writes the help of the program and of each command.
#include "cli/help.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "planner/base/text/visible_text.hpp"

namespace cli {
namespace {

constexpr std::string_view kAbout =
    "Plans a Docker Swarm across regions and zones from a TOML spec. Reports which failures it survives, lints it in "
    "CI, and generates the files to deploy it.";

constexpr std::string_view kInputs =
    "A running Swarm works in place of a spec: give --live to report, lint or simulate, or name a file created with "
    "snapshot. Without an argument, commands read cluster.toml; if there is none, report and lint read "
    "the compose or stack file of the folder.";

constexpr ExitCodeDescription kExitCodes[] = {
    {ExitCode::done, "done"},
    {ExitCode::check_failed,
     "a finding at or above --fail-on; simulate: the managers or a data quorum lose their quorum, another part of the "
     "application may stop, or a goal is broken; rehearse: a prediction was wrong, or the application did not come up; "
     "migrate: a step had to be left out; "
     "report --against: something got worse; "
     "drift: there is a difference; dns: no load balancer is left; --check, and --diff except in plan: a file would "
     "change"},
    {ExitCode::bad_input, "invalid arguments, or a file that is missing or invalid"},
    {ExitCode::machine, "a system error: a file cannot be written, no root, no Docker"},
};

constexpr std::string_view kFooter =
    "Most commands read cluster.toml unless you give --live, a spec or stack files.\n"
    "In an outage, begin on a manager with: swarmplan report --live\n"
    "Exit codes: 0 done, 1 a check failed, 2 invalid input, 3 a system error.\n"
    "Options and examples of a command: swarmplan COMMAND --help\n";

/// CLI11 handles --help and --version itself, so their values go nowhere.
Option help_option() { return {"-h,--help", {}, "", "Print this help message and exit"}; }

Options program_options() {
  return {
      help_option(), {"-V,--version", {}, "", "Display program version information and exit"}, colour_option(nullptr)};
}

/// The options point into `arguments`.
Options command_options(const CommandEntry& command, Arguments& arguments) {
  Options options;
  command.add(options, arguments);
  options.insert(options.begin(), help_option());
  return options;
}

bool is_positional(const Option& option) { return !option.names.starts_with('-'); }

/// Returns "--out" for "-o,--out".
std::string long_name(const Option& option) { return option.names.substr(option.names.find(',') + 1); }

/// Returns what the option takes, such as "FILE", or nothing for a flag.
std::string value_name(const Option& option) {
  if (std::holds_alternative<bool*>(option.to)) return "";
  return option.takes.empty() ? "TEXT" : option.takes;
}

/// Returns the names of the option, with its value and its limits. An exclusion is shown at both options.
std::string option_heading(const Option& option, const Options& all) {
  const OptionLimits& limits = option.more;
  std::string text = option.names;
  if (const std::string value = value_name(option); !value.empty()) text += " " + value;
  if (!limits.choices.empty()) text += fmt::format(":{{{}}}", fmt::join(limits.choices, ","));
  if (std::holds_alternative<std::optional<int>*>(option.to)) text += fmt::format(":INT in [1 - {}]", kLargestNumber);
  if (!limits.preset.empty()) text += "=" + limits.preset;
  if (limits.several) text += " ...";
  if (limits.required) text += " REQUIRED";
  if (!limits.variable.empty()) text += fmt::format(" (Env:{})", limits.variable);
  if (!limits.needs.empty()) text += " Needs: " + limits.needs;
  std::string excluded;
  for (const Option& other : all)
    if (long_name(other) == limits.excludes || other.more.excludes == long_name(option))
      excluded += " " + long_name(other);
  return excluded.empty() ? text : text + " Excludes:" + excluded;
}

/// Lists the arguments without dashes, and then the others.
std::string option_lists(const Options& options) {
  constexpr std::size_t kHeadingWidth = 28;
  std::string positional, named;
  for (const Option& option : options) {
    std::string& list = is_positional(option) ? positional : named;
    std::string heading = option_heading(option, options);
    // wrapped_help finds the description behind two spaces.
    if (heading.size() + 2 > kHeadingWidth) list += fmt::format("  {}\n", std::exchange(heading, ""));
    list += fmt::format("  {:<{}}{}\n", heading, kHeadingWidth, option.help);
  }
  return (positional.empty() ? "" : "\nPositionals:\n" + positional) + "\nOptions:\n" + named;
}

std::string usage_of(const CommandEntry& command, const Options& options) {
  std::string text = fmt::format("{} [OPTIONS]", command.name);
  for (const Option& option : options) {
    if (!is_positional(option)) continue;
    const std::string name = option.names + (option.more.several ? "..." : "");
    text += option.more.required ? " " + name : " [" + name + "]";
  }
  return text;
}

std::vector<OptionDescription> describe_options(const Options& options) {
  std::vector<OptionDescription> described;
  for (const Option& option : options) {
    described.push_back({.names = {long_name(option)},
                         .help = option.help,
                         .positional = is_positional(option),
                         .value = is_positional(option) ? option.names : value_name(option),
                         .choices = option.more.choices,
                         .preset = option.more.preset});
    if (const std::size_t comma = option.names.find(','); comma != std::string::npos)
      described.back().names.push_back(option.names.substr(0, comma));
  }
  return described;
}

}  // namespace

std::string program_help() {
  std::string text = fmt::format("Usage: swarmplan COMMAND [OPTIONS] [FILE]\n\n{}\n", kAbout);
  std::string_view job;
  for (const CommandEntry& command : command_table()) {
    if (std::exchange(job, command.job) != command.job) text += fmt::format("\n{}:\n", job);
    text += fmt::format("  {:<12}{}\n", command.name, command.summary);
  }
  return text + option_lists(program_options()) + "\n" + std::string(kFooter);
}

std::string command_help(const CommandEntry& command) {
  Arguments arguments = command.start();
  const Options options = command_options(command, arguments);
  std::string text = fmt::format("{}\nUsage: swarmplan {}\n{}\nExamples:\n", command.summary,
                                 usage_of(command, options), option_lists(options));
  for (const Example& example : command.examples)
    text += fmt::format("  swarmplan {}\n      {}\n", example.line, example.purpose);
  return text;
}

std::string wrapped_help(std::string_view text, int columns) {
  std::string result;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    const std::string_view line = text.substr(0, end);
    text.remove_prefix(std::min(end + 1, text.size()));
    const std::size_t name = std::min(line.find_first_not_of(' '), line.size());
    const std::size_t gap = name == 0 ? std::string_view::npos : line.find("  ", name);
    const std::size_t start = gap == std::string_view::npos ? name : line.find_first_not_of(' ', gap);
    const std::vector<std::string> lines = planner::text::wrap(line.substr(start), columns - static_cast<int>(start));
    result += line.substr(0, start);
    for (std::size_t i = 0; i < lines.size(); ++i) result += (i == 0 ? "" : std::string(start, ' ')) + lines[i] + "\n";
  }
  return result;
}

ProgramDescription describe_program() {
  ProgramDescription program{.version = SWARMPLAN_VERSION,
                             .date = SWARMPLAN_DATE,
                             .about = std::string(kAbout),
                             .inputs = std::string(kInputs),
                             .options = describe_options(program_options()),
                             .commands = {},
                             .exit_codes = kExitCodes};
  for (const CommandEntry& entry : command_table()) {
    Arguments arguments = entry.start();
    const Options options = command_options(entry, arguments);
    CommandDescription command{std::string(entry.job),    std::string(entry.name),  std::string(entry.summary),
                               describe_options(options), usage_of(entry, options), {}};
    for (const Example& example : entry.examples)
      command.examples.push_back({std::string(example.line), std::string(example.purpose), example.shown});
    program.commands.push_back(std::move(command));
  }
  return program;
}

}  // namespace cli
