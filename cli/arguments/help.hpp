#pragma once
// Describes the commands, as the texts of --help and as data. Both come from the table of commands, because each
// release of CLI11 lays out its own help differently.
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cli/arguments/command_table.hpp"

namespace cli {

/// Returns what `swarmplan --help` prints: how to start, then the commands by job.
std::string program_help();

/// Returns what `swarmplan COMMAND --help` prints.
std::string command_help(const CommandEntry& command);

/// Breaks the long lines of such a text. A description goes on below its own start.
std::string wrapped_help(std::string_view text, int columns);

/// The command line as data: for completion, the manual page and docs/commands.md.
struct OptionDescription {
  std::vector<std::string> names;  // "--out", "-o"; of a positional its one name, "SPEC"
  std::string help;
  bool positional = false;
  std::string value;                 // what it takes: "FILE", "REF"; empty for a flag
  std::vector<std::string> choices;  // the only values; empty: any
  std::string details;               // `help`, and sentences on the choices, the default and other limits
};

struct OptionSection {
  std::string heading;
  std::vector<OptionDescription> options;
};

struct ExampleDescription {
  std::string line;     // without the program's name
  std::string purpose;  // "what the layout survives"
  int shown = 0;        // lines of its output in docs/commands.md
};

struct CommandDescription {
  std::string job;  // "Write a spec"
  std::string name;
  std::string summary;
  std::vector<OptionDescription> options;
  std::vector<OptionSection> sections;  // the same options under their headings
  std::string usage;                    // "report [OPTIONS] [SPEC] [FILE...]"
  std::vector<ExampleDescription> examples;
};

struct ExitCodeDescription {
  ExitCode code = ExitCode::done;
  std::string_view when;
};

struct ProgramDescription {
  std::string version;
  std::string date;  // of the version: 2026-12-26
  std::string about;
  std::string inputs;                      // what commands read in place of a named spec
  std::vector<OptionDescription> options;  // that every command takes
  std::vector<CommandDescription> commands;
  std::span<const ExitCodeDescription> exit_codes;
};

ProgramDescription describe_program();

}  // namespace cli
