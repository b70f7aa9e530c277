#include "cli/arguments/arguments.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdlib>
#include <memory>

#include "cli/arguments/command_table.hpp"
#include "cli/arguments/help.hpp"
#include "cli/arguments/implied_inputs.hpp"
#include "cli/arguments/mistaken_arguments.hpp"
#include "planner/base/text/nearest.hpp"

namespace cli {
namespace {

/// The first word when the scripts of `completion` ask what may follow. It is no command for people.
constexpr std::string_view kAskedByShells = "__complete";

/// A value from a short list; any other is answered with the one that was probably meant.
CLI::Validator one_of(const std::vector<std::string>& choices) {
  return CLI::Validator(
      [choices](const std::string& word) -> std::string {
        if (std::ranges::find(choices, word) != choices.end()) return "";
        const std::vector<std::string_view> words(choices.begin(), choices.end());
        const std::string_view meant = planner::text::meant_word(word, words);
        return fmt::format("{} is not one of {}{}", word, fmt::join(choices, ", "),
                           meant.empty() ? "" : fmt::format("; did you mean {}?", meant));
      },
      fmt::format("{{{}}}", fmt::join(choices, ",")));
}

/// The same for "NAME=FILE".
CLI::Validator one_with_file(const std::vector<std::string>& choices) {
  const CLI::Validator known = one_of(choices);
  return CLI::Validator(
      [known](const std::string& value) -> std::string {
        std::string name = value.substr(0, value.find('='));
        if (value.size() == name.size() + 1) return fmt::format("{} names no file", value);
        return known(name);
      },
      known.get_description());
}

/// An empty path, as from a variable that is not set, would hold every other.
std::string refuse_relative(const std::string& path) {
  return path.starts_with('/') ? "" : fmt::format("\"{}\" is not a path that starts with /, such as /mnt/pool", path);
}

/// Returns 0 for a word that is not a number in the range. Later releases of CLI11 would read "1,5" as 15.
int number_in(const std::string& word) {
  char* end = nullptr;
  const long long number = std::strtoll(word.c_str(), &end, 0);
  return *end == '\0' && number >= 1 && number <= kLargestNumber ? static_cast<int>(number) : 0;
}

std::string refuse_other_than_number(const std::string& word) {
  return number_in(word) > 0 ? "" : fmt::format("\"{}\" is not a whole number from 1 to {}", word, kLargestNumber);
}

/// Adds an option by the kind of its value.
struct Adder {
  CLI::App& app;
  const Option& option;

  CLI::Option* operator()(bool* flag) const { return app.add_flag(option.names, *flag, option.help); }
  CLI::Option* operator()(std::string* text) const {
    CLI::Option* added = app.add_option(option.names, *text, option.help);
    return option.more.choices.empty() ? added : added->check(one_of(option.more.choices));
  }
  CLI::Option* operator()(std::optional<int>* number) const {
    const auto take = [number](const std::string& word) { *number = number_in(word); };
    return app.add_option_function<std::string>(option.names, take, option.help)->check(refuse_other_than_number);
  }
  /// A list that took more than one value each time would swallow SPEC, and split a value such as "[a,b]".
  CLI::Option* operator()(std::vector<std::string>* list) const {
    CLI::Option* added = app.add_option(option.names, *list, option.help);
    if (option.names.starts_with('-')) added->expected(1)->allow_extra_args(false)->take_all();
    if (option.more.commas || !option.more.variable.empty()) added->delimiter(',');
    if (option.more.absolute) added->check(refuse_relative);
    return option.more.choices.empty() ? added : added->check(one_with_file(option.more.choices));
  }
  CLI::Option* operator()(FailOn* fail_on) const {
    const std::vector<std::string>& words = option.more.choices;
    const auto take = [fail_on, words](const std::string& word) {
      *fail_on = static_cast<FailOn>(std::ranges::find(words, word) - words.begin());
    };
    return app.add_option_function<std::string>(option.names, take, option.help)->check(one_of(words));
  }
};

void add_options(CLI::App& app, const Options& options) {
  std::vector<CLI::Option*> all;
  for (const Option& option : options) {
    CLI::Option* added = all.emplace_back(std::visit(Adder{app, option}, option.to));
    if (!option.takes.empty()) added->type_name(option.takes);
    if (option.more.required) added->required();
  }
  for (std::size_t i = 0; i < options.size(); ++i) {
    if (!options[i].more.needs.empty()) all[i]->needs(app.get_option(options[i].more.needs));
    if (!options[i].more.excludes.empty()) all[i]->excludes(app.get_option(options[i].more.excludes));
  }
}

/// Gives an option that is not on the command line the value of its environment variable. CLI11 can do that too, but
/// its later releases ignore a wrong value without a message.
void read_variables(CLI::App& app, const Options& options) {
  for (const Option& option : options) {
    const char* value = option.more.variable.empty() ? nullptr : std::getenv(option.more.variable.c_str());
    if (value == nullptr || *value == '\0') continue;
    CLI::Option* added = app.get_option(option.names);
    if (added->count() > 0) continue;
    added->add_result(std::string(value));
    if (added->count() > 0) added->run_callback();  // a list of commas alone has no value
  }
}

/// The CLI11 tree and the storage that its options write to.
struct Tree {
  CLI::App app{"", "swarmplan"};
  std::string colour = "auto";
  const CommandEntry* command = nullptr;  // null if none is named
  CLI::App* command_app = nullptr;
  Arguments arguments;
  Options options;

  /// The tree has only the named command, because the options of all would take most of the time of a start.
  explicit Tree(std::string_view name) {
    app.set_version_flag("-V,--version", "swarmplan " SWARMPLAN_VERSION);
    add_options(app, {colour_option(&colour)});
    app.require_subcommand(0, 1);
    for (const CommandEntry& entry : command_table()) {
      if (entry.name != name) continue;
      command = &entry;
      arguments = entry.start();
      entry.add(options, arguments);
      command_app = app.add_subcommand(std::string(name))->fallthrough();
      add_options(*command_app, options);
    }
  }
};

/// `help` is --help, `help COMMAND` is COMMAND --help.
void rewrite_help(std::vector<std::string>& arguments) {
  const std::size_t at = command_at(arguments);
  if (at == arguments.size() || arguments[at] != "help") return;
  arguments.erase(arguments.begin() + static_cast<std::ptrdiff_t>(at));
  arguments.emplace_back("--help");
}

/// Returns the option that a word such as "--out" or "--out=DIR" names, or null.
const CLI::Option* option_named(const Tree& tree, const std::string& word) {
  if (word.size() < 2 || word[0] != '-') return nullptr;
  const std::string name = word.substr(0, word.find('='));
  const CLI::Option* own = tree.command_app == nullptr ? nullptr : tree.command_app->get_option_no_throw(name);
  return own != nullptr ? own : tree.app.get_option_no_throw(name);
}

/// In "--out --check" and "--out= --check", as from a variable that is not set, CLI11 would take the second option for
/// the value. Returns the first option that lacks its value, or nothing.
std::string option_without_value(const Tree& tree, const std::vector<std::string>& arguments) {
  for (std::size_t i = 0; i < arguments.size() && arguments[i] != "--"; ++i) {
    const std::string& word = arguments[i];
    const CLI::Option* option = option_named(tree, word);
    if (option == nullptr || option->get_items_expected_min() == 0 || word.find('=') < word.size() - 1) continue;
    if (++i == arguments.size() || option_named(tree, arguments[i]) != nullptr) return word;
  }
  return "";
}

/// Returns the message for an option that takes one value and got several, or nothing.
std::string repeated_option(const Tree& tree, const std::vector<std::string>& arguments) {
  for (const std::string& word : arguments) {
    const CLI::Option* option = option_named(tree, word);
    if (option != nullptr && option->count() > 1 && option->get_multi_option_policy() == CLI::MultiOptionPolicy::Throw)
      return fmt::format("{} takes one value, but is given {} times", option->get_name(), option->count());
  }
  return "";
}

/// Names the first option that neither the command nor the program has, or else what CLI11 could not place.
Parsed unexpected(const CLI::App& app, const std::vector<std::string>& arguments) {
  const std::size_t at = command_at(arguments);
  const CLI::App* command = at == arguments.size() ? nullptr : app.get_subcommand(arguments[at]);
  std::vector<std::string> names;
  for (const CLI::App* each : {command, &app})
    for (const CLI::Option* option : each == nullptr ? std::vector<const CLI::Option*>() : each->get_options()) {
      for (const std::string& name : option->get_lnames()) names.push_back("--" + name);
      for (const std::string& name : option->get_snames()) names.push_back("-" + name);
    }
  const std::vector<std::string_view> known(names.begin(), names.end());
  for (const std::string& argument : arguments) {
    if (argument == "--") break;
    const std::string name = argument.substr(0, argument.find('='));
    if (name.size() < 2 || name[0] != '-' || std::ranges::find(names, name) != names.end()) continue;
    if (name[1] != '-' && std::ranges::find(names, name.substr(0, 2)) != names.end()) continue;  // -oDIR
    return wrong(unknown_option(name, known), command == nullptr ? "" : command->get_name());
  }
  return wrong(fmt::format("unexpected argument {}", fmt::join(app.remaining(true), " ")),
               command == nullptr ? "" : command->get_name());
}

Colour colour_of(const std::string& word) {
  return word == "always" ? Colour::always : word == "never" ? Colour::never : Colour::automatic;
}

/// For --help, at which CLI11 stops before it reads the options.
Colour colour_asked(const std::vector<std::string>& arguments) {
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    if (arguments[i].starts_with("--color=")) return colour_of(arguments[i].substr(8));
    if (arguments[i] == "--color" && i + 1 < arguments.size()) return colour_of(arguments[i + 1]);
  }
  return Colour::automatic;
}

}  // namespace

Parsed parse_arguments(std::vector<std::string> arguments) {
  if (!arguments.empty() && arguments.front() == kAskedByShells) {  // CLI11 would refuse half a command line
    Parsed parsed;
    parsed.arguments = CompleteArguments{{arguments.begin() + 1, arguments.end()}};
    return parsed;
  }
  rewrite_help(arguments);
  if (const std::optional<Parsed> mistyped = check_command(arguments)) return *mistyped;
  if (const std::optional<Parsed> incomplete = check_dns_action(arguments)) return *incomplete;
  if (const std::optional<Parsed> script = check_script_format(arguments)) return *script;
  if (const std::optional<Parsed> command = check_command_of_check(arguments)) return *command;
  const std::size_t at = command_at(arguments);
  const std::string command = at == arguments.size() ? "" : arguments[at];
  const auto tree = std::make_unique<Tree>(command);
  if (const std::string option = option_without_value(*tree, arguments); !option.empty())
    return wrong(option + " has no value", command);
  std::vector<std::string> reversed(arguments.rbegin(), arguments.rend());
  Parsed parsed;
  try {
    tree->app.parse(reversed);
    if (CLI::App* named = tree->command_app; named != nullptr && named->parsed()) {
      read_variables(*named, tree->options);
      parsed.arguments = tree->arguments;
      if (auto* report = std::get_if<ReportArguments>(&*parsed.arguments)) take_only_stack(report->swarm);
      const auto is_given = [named](const char* name) {
        const CLI::Option* input = named->get_option_no_throw(name);
        return input != nullptr && input->count() > 0;
      };
      parsed.default_spec = take_default_spec(is_given, *parsed.arguments);
    }
  } catch (const CLI::CallForHelp&) {
    parsed.out = tree->command == nullptr ? program_help() : command_help(*tree->command);
    parsed.colour = colour_asked(arguments);
    return parsed;
  } catch (const CLI::CallForVersion& version) {
    parsed.out = fmt::format("{}\n", version.what());
    return parsed;
  } catch (const CLI::ExtrasError&) {
    return unexpected(tree->app, arguments);
  } catch (const CLI::ArgumentMismatch& error) {
    const std::string repeated = repeated_option(*tree, arguments);
    return wrong(repeated.empty() ? error.what() : repeated, command);
  } catch (const CLI::ParseError& error) {
    return wrong(error.what(), command);
  }
  parsed.colour = colour_of(tree->colour);
  if (!parsed.arguments)
    parsed.out = program_help();
  else if (const std::string missing = missing_input(*parsed.arguments); !missing.empty())
    return wrong(missing + " is required", command);
  return parsed;
}

}  // namespace cli
