#include "cli/rehearse/client_command.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "cli/console/error.hpp"
#include "planner/base/text/ascii.hpp"

namespace cli {
inline namespace rehearse {
namespace {

/// Returns why the script cannot be started, or an empty string if it can.
std::string mistake_in_script(const std::string& path) {
  if (std::error_code failed; !std::filesystem::is_regular_file(path, failed)) return "there is no file " + path;
  if (access(path.c_str(), X_OK) != 0) return fmt::format("{0} is not executable; run chmod +x {0}", path);
  std::string first_line;
  std::getline(std::ifstream(path), first_line);
  if (first_line.starts_with("#!") && first_line.ends_with('\r'))
    return fmt::format("{0} has the line ends of Windows, so it cannot start; run sed -i 's/\\r$//' {0}", path);
  return "";
}

/// The shell is asked, because the name may be one of its own commands or keywords.
std::string mistake_in_name(const std::string& name) {
  Command look_up{{"/bin/sh", "-c", "command -v -- \"$1\"", "sh", name}, {}};
  if (const char* path = std::getenv("PATH")) look_up.environment.push_back(std::string("PATH=") + path);
  if (run_program(look_up).ok()) return "";
  if (std::error_code failed; std::filesystem::is_regular_file(name, failed))
    return fmt::format("{0} is not in PATH; write ./{0}", name);
  return fmt::format("the program {} is not in PATH; install it on this machine, or write its whole path", name);
}

std::string mistake_in_line(const std::string& line) {
  if (const Outcome read = run_program({{"/bin/sh", "-n", "-c", line}, {}}); !read.ok())
    return fmt::format("the shell cannot read the command `{}`: {}", line, read.err.substr(0, read.err.find('\n')));
  const std::string word = program_of(line);
  if (word.empty()) return "";
  return word.find('/') == std::string::npos ? mistake_in_name(word) : mistake_in_script(word);
}

}  // namespace

std::string with_number(const std::string& line) {
  if (line.find("$1") != std::string::npos || line.find("${1") != std::string::npos) return line;
  return line.substr(0, line.find_last_not_of(" \t\r\n;") + 1) + " \"$1\"";
}

std::string program_of(const std::string& line) {
  const std::string word = line.substr(0, line.find_first_of(" \t\n;|&"));
  const bool is_plain = word.find_first_of("\"'`$\\=(~*?[<>#") == std::string::npos;
  const bool defines_function = line.starts_with(word + " ()");
  return is_plain && !defines_function ? word : "";
}

void check_command(const std::string& option, const std::string& line) {
  if (const std::string mistake = mistake_in_line(line); !mistake.empty())
    throw Error(ExitCode::bad_input, fmt::format("{}: {}", option, mistake));
}

Command users_command(const std::string& line, const std::string& entry, double limit) {
  Command command{{"/bin/sh", "-c", line, "sh"}, {"SWARMPLAN_ENTRY=" + entry}};
  for (char** variable = environ; *variable != nullptr; ++variable) {
    const std::string text = *variable, name = planner::text::lower_case(text.substr(0, text.find('=')));
    if (!name.ends_with("_proxy") && !name.starts_with("docker_") && name != "swarmplan_entry")
      command.environment.push_back(text);
  }
  command.limit = limit;
  return command;
}

std::string excerpt_of(const std::string& printed) {
  constexpr std::size_t kEachEnd = 200;
  std::string line;
  std::istringstream lines(printed);
  for (std::string each; std::getline(lines, each);) {
    const char* separator = " / ";
    std::istringstream words(each);
    for (std::string word; words >> word; separator = " ") line += line.empty() ? word : separator + word;
  }
  if (line.size() > 2 * kEachEnd) line = line.substr(0, kEachEnd) + " … " + line.substr(line.size() - kEachEnd);
  return line;
}

std::string failure_of(const Outcome& outcome, double limit) {
  const std::string printed = excerpt_of(outcome.out + "\n" + outcome.err);
  return fmt::format(
      "{}, and it printed{}",
      outcome.timed_out ? fmt::format("no end within {} s", limit) : fmt::format("exit code {}", outcome.code),
      printed.empty() ? " nothing" : ": " + printed);
}

}  // namespace rehearse
}  // namespace cli
