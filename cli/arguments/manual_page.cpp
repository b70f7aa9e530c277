#include "cli/arguments/manual_page.hpp"

#include <fmt/format.h>

namespace cli {
namespace {

/// Text for roff, which has other uses for some characters and for a dot at the start of a line.
std::string roff(std::string_view text) {
  std::string result;
  for (const char c : text) {
    switch (c) {
      case '\\': result += "\\e"; break;
      case '-': result += "\\-"; break;
      case '\'': result += "\\(aq"; break;
      case '`': result += "\\(ga"; break;
      case '^': result += "\\(ha"; break;
      case '~': result += "\\(ti"; break;
      case '.': result += result.empty() || result.back() == '\n' ? "\\&." : "."; break;
      default: result += c;
    }
  }
  return result;
}

std::string bold(std::string_view text) { return "\\fB" + roff(text) + "\\fR"; }
std::string italic(std::string_view text) { return "\\fI" + roff(text) + "\\fR"; }

/// "-o, --out DIR", with what is typed as shown in bold.
std::string heading(const OptionDescription& option) {
  if (option.positional) return italic(option.names.front());
  std::string text;
  for (auto name = option.names.rbegin(); name != option.names.rend(); ++name)
    text += (text.empty() ? "" : ", ") + bold(*name);
  return option.value.empty() ? text : text + " " + italic(option.value);
}

std::string entry(const OptionDescription& option) {
  return fmt::format(".TP\n{}\n{}\n", heading(option), roff(option.details));
}

std::string section_of(const CommandDescription& command) {
  std::string text = fmt::format(".SS {}\n{}\n.PP\n{}.\n", roff(command.name), bold("swarmplan " + command.usage),
                                 roff(command.summary));
  for (const OptionSection& section : command.sections) {
    text += fmt::format(".PP\n{}:\n", roff(section.heading));
    for (const OptionDescription& option : section.options) text += entry(option);
  }
  text += ".PP\nExamples:\n";
  for (const ExampleDescription& example : command.examples)
    text += fmt::format(".TP\n{}\n{}.\n", bold("swarmplan " + example.line), roff(example.purpose));
  return text;
}

/// An entry for each job, with the names of its commands.
std::string commands_by_job(const ProgramDescription& program) {
  std::string text;
  std::string_view job;
  for (const CommandDescription& command : program.commands) {
    text += job == command.job ? ", " : fmt::format("{}.TP\n{}\n", job.empty() ? "" : "\n", roff(command.job));
    text += bold(command.name);
    job = command.job;
  }
  return text + "\n";
}

}  // namespace

std::string manual_page(const ProgramDescription& program) {
  std::string page = fmt::format(
      ".TH SWARMPLAN 1 {} \"swarmplan {}\" \"User Commands\"\n"
      ".SH NAME\nswarmplan \\- plan and check Docker Swarm clusters\n"
      ".SH SYNOPSIS\n.B swarmplan\n\\fICOMMAND\\fR [\\fIOPTIONS\\fR] [\\fIFILE\\fR ...]\n"
      ".SH DESCRIPTION\n{}\n.PP\n{}\n.SH OPTIONS\n",
      program.date, program.version, roff(program.about), roff(program.inputs));
  for (const OptionDescription& option : program.options) page += entry(option);
  page += ".SH COMMANDS\n" + commands_by_job(program);
  for (const CommandDescription& command : program.commands) page += section_of(command);
  page += ".SH EXIT STATUS\n";
  for (const ExitCodeDescription& code : program.exit_codes)
    page += fmt::format(".TP\n{}\n{}.\n", number_of(code.code), roff(code.when));
  return page +
         ".SH ENVIRONMENT\n.TP\n.B NO_COLOR\nIf set and not empty, the output has no colours.\n"
         ".TP\n.B SWARMPLAN_MEMORY_MB\nThe most memory that a command takes on Linux, in megabytes. "
         "The default is 512.\n"
         ".SH SEE ALSO\n.BR docker (1)\n";
}

}  // namespace cli
