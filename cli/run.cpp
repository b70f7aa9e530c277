#include "cli/run.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <new>
#include <string_view>
#include <system_error>
#include <type_traits>

#include "cli/arguments.hpp"
#include "cli/commands.hpp"
#include "cli/console/colours.hpp"
#include "cli/console/error.hpp"
#include "cli/default_input.hpp"
#include "cli/give_up_rights.hpp"
#include "cli/help.hpp"
#include "cli/input_files.hpp"
#include "cli/input_text.hpp"
#include "cli/process/memory_limit.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/input/live/place_spec.hpp"
#include "planner/input/live/place_table.hpp"

namespace cli {
namespace {

/// Whether the command asks a Docker Engine or starts engines: the others read files and print.
bool runs_programs(const Arguments& arguments) {
  return std::visit(
      []<class Command>(const Command& command) {
        if constexpr (std::is_same_v<Command, RehearseArguments> || std::is_same_v<Command, SnapshotArguments>)
          return true;
        else if constexpr (requires { command.swarm.live; })
          return command.swarm.asked();
        else if constexpr (requires { command.from_live; })
          return !command.from_live.empty() && command.spec.empty();
        else
          return false;
      },
      arguments);
}

/// With --root no path on the command line may lead out of it by a symbolic link.
template <class Command>
void refuse_links_out(const Command& command) {
  if constexpr (requires { command.root; }) {
    if (command.root.empty()) return;
    const auto check = [&](const std::string& path) { refuse_link_out(path, command.root); };
    if constexpr (requires { command.spec; }) check(command.spec);
    if constexpr (requires { command.to; }) check(command.to);
    if constexpr (requires { command.dump; }) check(command.dump);
    if constexpr (requires { command.swarm; }) std::ranges::for_each(command.swarm.parts, check);
    if constexpr (requires { command.places; }) check(command.places.file);
    if constexpr (requires { command.variables; }) std::ranges::for_each(command.variables.env_files, check);
    if constexpr (requires { command.database; }) check(command.database);
    if constexpr (requires { command.image_tar; }) check(command.image_tar);
    if constexpr (requires { command.images; }) std::ranges::for_each(command.images, check);
    if constexpr (requires { command.directory; }) check(command.directory);
  }
}

/// Reads the file of --places, for every command that has this option.
template <class Command>
Command with_table(Command command, Streams& streams) {
  if constexpr (requires { command.places; }) {
    if (command.places.file.empty()) return command;
    command.places.table = read_text(command.places.file, streams, Latin1::guess);
    if (planner::live::is_spec_of_places(command.places.file)) {
      require_kind(command.places.file, command.places.table, planner::intake::Wanted::spec, "--places");
      return command;
    }
    require_kind(command.places.file, command.places.table, planner::intake::Wanted::table, "--places");
    tell_notes(command.places.file, {.notes = planner::live::notes_on_places(command.places.table)}, streams);
  }
  return command;
}

template <class Command>
Command with_real_spec(Command command) {
  if constexpr (requires { command.spec; }) command.spec = spec_behind_link(command.spec);
  return command;
}

ExitCode dispatch(const Parsed& parsed, Streams& streams) {
  if (parsed.colour != Colour::automatic) streams.colour_out = streams.colour_err = parsed.colour == Colour::always;
  if (!parsed.arguments) {
    print(streams, wrapped_help(parsed.out, streams.columns_out.value_or(planner::text::kPageWidth)), Look::headings);
    tell(streams, parsed.err);
    return parsed.exit_code;
  }
  if (streams.may_limit_memory && !std::holds_alternative<RehearseArguments>(*parsed.arguments))
    limit_memory(std::getenv("SWARMPLAN_MEMORY_MB"));
  if (streams.may_give_up_rights && !runs_programs(*parsed.arguments)) give_up_rights();
  const Arguments asked = parsed.default_spec ? with_default_input(*parsed.arguments, streams) : *parsed.arguments;
  std::visit([](const auto& arguments) { refuse_links_out(arguments); }, asked);
  return std::visit(
      [&](const auto& arguments) { return command(with_table(with_real_spec(arguments), streams), streams); }, asked);
}

ExitCode run_and_catch(const std::vector<std::string>& arguments, Streams& streams) {
  try {
    const ExitCode code = dispatch(parse_arguments(arguments), streams);
    if (streams.out.flush()) return code;
    tell(streams, "swarmplan: standard output cannot be written\n");
    return ExitCode::machine;
  } catch (const Error& error) {
    tell(streams, "swarmplan: {}\n", Lines{error.what()});
    return error.exit_code;
  } catch (const std::bad_alloc&) {
    if (const std::new_handler at_limit = std::get_new_handler()) at_limit();  // C libraries do not call it
    streams.err.write_literal("swarmplan: out of memory\n");
    return ExitCode::machine;
  }
}

}  // namespace

int run(const std::vector<std::string>& arguments, Streams streams) {
  return number_of(run_and_catch(arguments, streams));
}

}  // namespace cli
