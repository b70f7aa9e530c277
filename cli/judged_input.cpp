#include "cli/judged_input.hpp"

#include <utility>

#include "cli/commands.hpp"
#include "cli/input_files.hpp"
#include "cli/input_text.hpp"
#include "planner/base/text/shell_word.hpp"

namespace cli {
namespace {

/// Of the kinds that are told by their content, only a stack file is wanted as one and refused as a layout. If the
/// content does not tell, the name of a `further` file does.
bool is_stack_file(const std::string& name, const std::string& text, bool further) {
  using planner::intake::refuse_kind;
  using planner::intake::Wanted;
  const bool named = further && planner::intake::kind_of(name, text) == planner::intake::FileKind::stack;
  return (named || refuse_kind(text, name, Wanted::layout)) && !refuse_kind(text, name, Wanted::stack);
}

}  // namespace

std::string typed_options(const planner::model::PlaceLabels& places, const VariableArguments& variables) {
  std::string typed;
  const auto add = [&](const char* option, const std::string& value) {
    if (!value.empty()) typed += " " + planner::text::shell_command({option, value});
  };
  for (const std::string& by : places.by) add("--by", by);
  add("--hosts", places.hosts);
  add("--places", places.file);
  for (const std::string& path : places.shared) add("--shared", path);
  for (const std::string& file : variables.env_files) add("--env-file", file);
  return typed + (variables.from_environment ? " --interpolate" : "");
}

planner::model::InputFiles JudgedInput::files(planner::text::Sources& read, const VariableArguments& variables,
                                              const planner::model::PlaceLabels& places,
                                              const std::string& root) const {
  planner::model::InputFiles result = input_files(read, variables, places, bounds_of(root));
  result.stacks = stacks;
  result.typed = typed;
  result.typed.places =
      typed_options(places) + (root.empty() ? "" : " " + planner::text::shell_command({"--root", root}));
  result.typed.variables = typed_options({}, variables);
  read[layout.name] = layout.text;
  for (const planner::model::GivenStack& stack : stacks) read[stack.name] = stack.text;
  return result;
}

JudgedInput read_judged_input(const std::string& first, const LiveArguments& swarm, Streams& streams) {
  JudgedInput input;
  if (!swarm.context.empty()) input.typed.context = " " + planner::text::shell_command({"--context", swarm.context});
  if (swarm.asked()) input.layout = read_layout(first, swarm, streams);
  if (swarm.asked()) return input;
  std::vector<std::string> names{first};
  names.insert(names.end(), swarm.parts.begin(), swarm.parts.end());
  std::vector<NamedInput> parts;
  for (const std::string& name : names) {
    std::string text = read_text(name, streams);
    if (planner::intake::kind_of(name, text) == planner::intake::FileKind::stack &&
        text.find_first_not_of(" \t\r\n") == std::string::npos)
      throw Error(ExitCode::bad_input, Message("{}: is empty; a stack file lists its services below services:", name));
    if (is_stack_file(name, text, name != first))
      input.stacks.push_back({shown_name(name), std::move(text)});
    else
      parts.push_back({name, std::move(text)});
  }
  input.layout.name = parts.empty() ? input.stacks.front().name : shown_name(parts.front().name);
  for (std::size_t i = 1; i < parts.size(); ++i) input.typed.parts += " " + planner::text::shell_word(parts[i].name);
  if (!parts.empty()) input.layout.text = join_parts(std::move(parts));
  return input;
}

}  // namespace cli
