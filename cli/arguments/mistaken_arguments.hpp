#pragma once
// Words the answers to a command line that is wrong, with the command or the option that was probably meant.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/arguments/arguments.hpp"

namespace cli {

/// Ends the message about an option or a value that is unknown.
inline constexpr std::string_view kIfRemoved =
    "; if an earlier release had it, upgrading.md in the manual says what to do";

/// Returns the result for wrong arguments, which points to the help of `command`.
Parsed wrong(const std::string& message, const std::string& command = "");

/// Returns the position of the command's name, or the number of arguments if there is none.
std::size_t command_at(const std::vector<std::string>& arguments);

/// Refuses a mistyped command, for which CLI11 reports only that a subcommand is required.
std::optional<Parsed> check_command(const std::vector<std::string>& arguments);

/// Refuses "dns cluster.toml --from FR", which lacks the word resolve.
std::optional<Parsed> check_dns_action(std::vector<std::string> arguments);

/// Refuses a command after --check of `migrate` or `maintain`, and names --ready. It would pass for the spec.
std::optional<Parsed> check_command_of_check(const std::vector<std::string>& arguments);

/// Refuses "--format sh" for a command that prints no script, and names what changes the Swarm.
std::optional<Parsed> check_script_format(const std::vector<std::string>& arguments);

/// Returns the message for an option that is not among the `known` ones.
std::string unknown_option(const std::string& name, const std::vector<std::string_view>& known);

}  // namespace cli
