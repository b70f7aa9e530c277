#pragma once
// The commands and their options, as data. cli/arguments/arguments.cpp gives them to the library that reads the command
// line.
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "cli/arguments/arguments.hpp"

namespace cli {

struct OptionLimits {
  bool required = false;
  bool several = false;                   // of an argument: the usage shows that more values may follow
  std::vector<std::string> choices = {};  // the only values; of a list, NAME=FILE is one too; empty: any
  std::string preset = {};                // the default, as --help shows it
  std::string needs = {};                 // an option that must be given too
  std::string excludes = {};              // an option that must not
  std::string variable = {};              // of the environment, in place of the option; a list has commas there
  bool commas = false;                    // of a list: one value may have several, separated by commas
  bool absolute = false;                  // of a list: each value is a path on the nodes
};

/// An option, or an argument that has no dashes.
struct Option {
  std::string names;  // "-o,--out"; "SPEC"
  /// Where the value goes. A flag, a text, a number from 1 to a million; a list takes one value each time.
  std::variant<bool*, std::string*, std::optional<int>*, std::vector<std::string>*, FailOn*> to;
  std::string takes;  // "FILE"; empty for a flag and for an argument
  std::string help;
  OptionLimits more = {};
};
using Options = std::vector<Option>;  // in the order of --help

/// The limit of an option that takes a number.
constexpr int kLargestNumber = 1'000'000;

/// Returns --color, which every command takes.
inline Option colour_option(std::string* to) {
  return {"--color", to, "WHEN", "When to use colours", {.choices = {"auto", "always", "never"}, .preset = "auto"}};
}

/// A command line for --help, without the program's name.
struct Example {
  std::string_view line;
  std::string_view purpose;
  int shown;  // lines of its output in docs/commands.md; 0: only the command line
};

/// A heading in the help of a long command. An option belongs to the first group that names it.
struct OptionGroup {
  std::string_view heading;
  std::string_view names;  // separated by spaces; a command may lack some of them
};

struct CommandEntry {
  std::string_view job;  // its heading in --help; commands of one job are neighbours
  std::string_view name;
  std::string_view summary;
  Arguments (*start)();                                 // the defaults
  void (*add)(Options& options, Arguments& arguments);  // its options, which write into `arguments`
  std::span<const Example> examples;
  std::span<const OptionGroup> groups = {};
};

/// In the order of `--help`.
std::span<const CommandEntry> command_table();

}  // namespace cli
