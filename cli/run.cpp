#include "cli/run.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <new>
#include <string_view>
#include <system_error>
#include <type_traits>

#include "cli/arguments/arguments.hpp"
#include "cli/arguments/help.hpp"
#include "cli/commands/commands.hpp"
#include "cli/commands/default_input.hpp"
#include "cli/console/colours.hpp"
#include "cli/console/error.hpp"
#include "cli/files/input_files.hpp"
#include "cli/files/input_text.hpp"
#include "cli/platform/platform.hpp"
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
        if constexpr (std::is_same_v<Command, RehearseArguments> || std::is_same_v<Command, SnapshotArguments> ||
                      std::is_same_v<Command, DeployArguments>)
          return true;
        else if constexpr (std::is_same_v<Command, DriftArguments>)
          return command.root.empty() || command.swarm.asked();
        else if constexpr (requires { command.swarm.live; })
          return command.swarm.asked();
        else if constexpr (requires { command.from_live; })
          return command.apply.is_asked || (!command.from_live.empty() && command.spec.empty());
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
    if constexpr (requires { command.env_files; }) std::ranges::for_each(command.env_files, check);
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
    command.places.table = read_text(command.places.file, streams);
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

template <class Command>
ExitCode run_command(const Command& given, bool default_spec, Streams& streams) {
  if constexpr (std::is_same_v<Command, RehearseArguments> && !kUsesLinux) {
    throw Error(ExitCode::machine,
                "rehearse needs Linux, because it starts Docker engines in Linux namespaces. Run it on a Linux machine "
                "or virtual machine; `swarmplan simulate` predicts a failure on any system");
  } else {
    const Command asked = default_spec ? std::get<Command>(with_default_input(given, streams)) : given;
    refuse_links_out(asked);
    return command(with_table(with_real_spec(asked), streams), streams);
  }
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
  return std::visit([&](const auto& arguments) { return run_command(arguments, parsed.default_spec, streams); },
                    *parsed.arguments);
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
