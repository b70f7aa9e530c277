// Writes the help of the program and of each command.
#include "cli/arguments/help.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "planner/base/text/visible_text.hpp"

namespace cli {
namespace {

constexpr std::string_view kAbout =
    "Plans a highly available Docker Swarm from a TOML file, the spec. Reports which failures it survives, checks it "
    "in CI, and generates the files to deploy it.";

constexpr std::string_view kInputs =
    "A running Swarm works in place of a spec: give --live to report, lint or simulate, or name a file created with "
    "snapshot. Without an argument, commands read cluster.toml; if there is none, report and lint read "
    "the Compose or stack file of the folder.";

constexpr ExitCodeDescription kExitCodes[] = {
    {ExitCode::done, "done"},
    {ExitCode::check_failed,
     "a finding at or above --fail-on; simulate: the managers or a data quorum lose their quorum, a component of the "
     "application may stop, the result is unknown, or a goal is missed; "
     "rehearse: a prediction was wrong, or the application did not start; "
     "migrate, maintain: a step was left out, or --apply has stopped; "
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
Option help_option() { return {"-h,--help", {}, "", "Print this help"}; }

Options program_options() {
  return {help_option(), {"-V,--version", {}, "", "Print the version"}, colour_option(nullptr)};
}

/// The options point into `arguments`.
Options command_options(const CommandEntry& command, Arguments& arguments) {
  Options options;
  command.add(options, arguments);
  options.push_back(help_option());
  return options;
}

bool is_positional(const Option& option) { return !option.names.starts_with('-'); }

/// Returns "--out" for "-o,--out".
std::string long_name(const Option& option) { return option.names.substr(option.names.find(',') + 1); }

/// An exclusion is stated at both options.
std::string details_of(const Option& option, const Options& all) {
  const OptionLimits& limits = option.more;
  std::string text = option.help + ".";
  if (limits.required) text += " Required.";
  if (!limits.choices.empty()) text += fmt::format(" Choices: {}.", fmt::join(limits.choices, ", "));
  if (!limits.preset.empty()) text += fmt::format(" Default: {}.", limits.preset);
  if (!limits.variable.empty()) text += fmt::format(" Environment variable: {}.", limits.variable);
  if (!limits.needs.empty()) text += fmt::format(" Requires {}.", limits.needs);
  std::vector<std::string> excluded;
  for (const Option& other : all)
    if (long_name(other) == limits.excludes || other.more.excludes == long_name(option))
      excluded.push_back(long_name(other));
  return excluded.empty() ? text : fmt::format("{} Cannot be used with {}.", text, fmt::join(excluded, " or "));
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
                         .value = is_positional(option) ? option.names : option.takes,
                         .choices = option.more.choices,
                         .details = details_of(option, options)});
    if (const std::size_t comma = option.names.find(','); comma != std::string::npos)
      described.back().names.push_back(option.names.substr(0, comma));
  }
  return described;
}

/// Returns the arguments, then each group, and then the remaining options.
std::vector<OptionSection> sections_of(const Options& options, std::span<const OptionGroup> groups) {
  std::vector<OptionSection> sections{{"Arguments", {}}};
  for (const OptionGroup& group : groups) sections.push_back({std::string(group.heading), {}});
  sections.push_back({groups.empty() ? "Options" : "Other options", {}});
  for (OptionDescription& option : describe_options(options)) {
    const auto group = std::ranges::find_if(groups, [&](const OptionGroup& each) {
      return fmt::format(" {} ", each.names).find(" " + option.names.front() + " ") != std::string::npos;
    });
    const std::size_t at = option.positional ? 0 : static_cast<std::size_t>(group - groups.begin()) + 1;
    sections[at].options.push_back(std::move(option));
  }
  std::erase_if(sections, [](const OptionSection& section) { return section.options.empty(); });
  return sections;
}

std::string option_lists(const std::vector<OptionSection>& sections) {
  constexpr std::size_t kNamesWidth = 28;
  std::string text;
  for (const OptionSection& section : sections) {
    text += fmt::format("\n{}:\n", section.heading);
    for (const OptionDescription& option : section.options) {
      std::string names = option.names.front();
      if (!option.positional) names.insert(0, option.names.size() > 1 ? option.names.back() + ", " : "    ");
      if (!option.positional && !option.value.empty()) names += " " + option.value;
      // wrapped_help finds the description behind two spaces.
      if (names.size() + 2 > kNamesWidth) text += fmt::format("  {}\n", std::exchange(names, ""));
      text += fmt::format("  {:<{}}{}\n", names, kNamesWidth, option.details);
    }
  }
  return text;
}

}  // namespace

std::string program_help() {
  std::string text = fmt::format("Usage: swarmplan COMMAND [OPTIONS] [FILE]\n\n{}\n", kAbout);
  std::string_view job;
  for (const CommandEntry& command : command_table()) {
    if (std::exchange(job, command.job) != command.job) text += fmt::format("\n{}:\n", job);
    text += fmt::format("  {:<12}{}\n", command.name, command.summary);
  }
  return text + option_lists(sections_of(program_options(), {})) + "\n" + std::string(kFooter);
}

std::string command_help(const CommandEntry& command) {
  Arguments arguments = command.start();
  const Options options = command_options(command, arguments);
  std::string text = fmt::format("{}\nUsage: swarmplan {}\n{}\nExamples:\n", command.summary,
                                 usage_of(command, options), option_lists(sections_of(options, command.groups)));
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
    CommandDescription command{std::string(entry.job),
                               std::string(entry.name),
                               std::string(entry.summary),
                               describe_options(options),
                               sections_of(options, entry.groups),
                               usage_of(entry, options),
                               {}};
    for (const Example& example : entry.examples)
      command.examples.push_back({std::string(example.line), std::string(example.purpose), example.shown});
    program.commands.push_back(std::move(command));
  }
  return program;
}

}  // namespace cli
