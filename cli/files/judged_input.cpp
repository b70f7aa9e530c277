#include "cli/files/judged_input.hpp"

#include <map>
#include <utility>

#include "cli/console/colours.hpp"
#include "cli/files/input_files.hpp"
#include "cli/files/input_text.hpp"
#include "cli/files/layout_text.hpp"
#include "cli/files/recipe_files.hpp"
#include "planner/base/docker/names.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/input/live/place_spec.hpp"

namespace cli {
namespace {

/// Among the kinds of file that are recognised by content, only a stack file is accepted as a stack and refused as a
/// layout. If the content is ambiguous and `several` files were given, the file name decides. So it does for one file
/// that begins like YAML.
bool is_stack_file(const std::string& name, const std::string& text, bool several) {
  using planner::intake::refuse_kind;
  using planner::intake::Wanted;
  const auto is_yaml = [](std::string_view file, std::string_view content) {
    return planner::intake::kind_of(file, content) == planner::intake::FileKind::stack;
  };
  const bool named = several ? is_yaml(name, text) : is_yaml(name, "") && is_yaml("-", text);
  return (named || refuse_kind(text, name, Wanted::layout)) && !refuse_kind(text, name, Wanted::stack);
}

/// Compose accepts an empty override file.
Input read_judged_file(const std::string& name, const JudgedInput& earlier, Streams& streams) {
  Input file = open_input(name, streams.in);
  tell_notes(name, file.form, streams);
  if (earlier.stacks.empty() && planner::intake::kind_of(name, file.text) == planner::intake::FileKind::stack &&
      file.text.find_first_not_of(" \t\r\n") == std::string::npos)
    throw Error(ExitCode::bad_input, Message("{}: is empty; a stack file lists its services below services:", name));
  return file;
}

void add_stack_file(JudgedInput& input, const FileOfStack& named, Input file) {
  const std::string name = shown_name(named.file);
  input.stacks.push_back({name, std::move(file.text), named.stack, planner::intake::refused_as_saved(file.form, name)});
}

void add_recipes(JudgedInput& input, const std::string& root, Streams& streams) {
  std::map<std::string, std::vector<planner::model::GivenStack>> by_stack;
  for (const planner::model::GivenStack& file : input.stacks) by_stack[file.stack].push_back(file);
  for (auto& [stack, files] : by_stack)
    for (planner::model::GivenStack& recipe : read_recipe_files(std::move(files), bounds_of(root))) {
      tell(streams, "note: reading {} too, because --fix moved a service there\n", recipe.name);
      input.stacks.push_back(std::move(recipe));
    }
}

/// Takes the spec out of `parts` if the other files are a dump.
std::optional<LayoutText> take_places_spec(std::vector<NamedInput>& parts, Streams& streams) {
  const auto is_spec = [](const NamedInput& part) { return planner::live::is_spec_of_places(part.name); };
  if (parts.size() < 2 || std::ranges::count_if(parts, is_spec) != 1) return std::nullopt;
  const auto spec = std::ranges::find_if(parts, is_spec);
  const NamedInput& other = spec == parts.begin() ? parts[1] : parts[0];
  if (planner::intake::kind_of("-", other.text) != planner::intake::FileKind::dump) return std::nullopt;
  require_kind(spec->name, spec->text, planner::intake::Wanted::spec, "");
  LayoutText taken{spec->name, std::move(spec->text)};
  parts.erase(spec);
  tell(streams, "note: the running Swarm is judged, and {} only gives the locations of its nodes\n", taken.name);
  return taken;
}

}  // namespace

std::vector<FileOfStack> files_of_stacks(const LiveArguments& swarm) {
  std::vector<FileOfStack> files;
  for (const std::string& value : swarm.stacks) {
    const std::size_t equals = value.find('=');
    if (equals == std::string::npos && !swarm.only_stack.empty())
      throw Error(ExitCode::bad_input, Message("--stack {}: a report can be limited to only one stack", value));
    if (equals == std::string::npos || equals == 0 || equals + 1 == value.size())
      throw Error(ExitCode::bad_input, Message("--stack {}: write NAME=FILE, such as shop=stack.yml", value));
    files.push_back({value.substr(0, equals), value.substr(equals + 1)});
    if (!planner::docker::is_service_name(files.back().stack + "_a"))
      throw Error(ExitCode::bad_input,
                  Message("--stack {}: the name of a stack starts with a letter or a digit, and has at most 61 "
                          "letters, digits, - and _",
                          value));
  }
  return files;
}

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
                                              planner::model::PlaceLabels places, const std::string& root) const {
  if (places_spec) {
    if (!places.file.empty() || !places.by.empty())
      throw Error(ExitCode::bad_input,
                  Message("{} gives the locations, so leave out --places and --by", places_spec->name));
    places.file = places_spec->name;
    places.table = places_spec->text;
  }
  planner::model::InputFiles result = input_files(read, variables, places, bounds_of(root));
  result.stacks = stacks;
  result.stacks_guessed = stacks_guessed;
  result.only_stack = only_stack;
  result.typed = typed;
  result.typed.places =
      typed_options(places) + (root.empty() ? "" : " " + planner::text::shell_command({"--root", root}));
  result.typed.variables = typed_options({}, variables);
  read[layout.name] = layout.text;
  for (const planner::model::GivenStack& stack : stacks) read[stack.name] = stack.text;
  return result;
}

JudgedInput read_judged_input(const std::string& first, const LiveArguments& swarm, const std::string& root,
                              Streams& streams) {
  JudgedInput input;
  input.only_stack = swarm.only_stack;
  if (!swarm.context.empty()) input.typed.context = " " + planner::text::shell_command({"--context", swarm.context});
  const std::vector<FileOfStack> of_stacks = files_of_stacks(swarm);
  std::vector<std::string> names = swarm.parts;
  if (swarm.asked())
    input.layout = read_layout(first, swarm, streams);
  else if (!first.empty() || of_stacks.empty())
    names.insert(names.begin(), first);
  std::vector<NamedInput> parts;
  for (const std::string& name : names) {
    Input file = read_judged_file(name, input, streams);
    if (is_stack_file(name, file.text, names.size() > 1))
      add_stack_file(input, {"", name}, std::move(file));
    else
      parts.push_back({name, std::move(file.text)});
  }
  for (const FileOfStack& named : of_stacks) {
    Input file = read_judged_file(named.file, input, streams);
    require_kind(named.file, file.text, planner::intake::Wanted::stack, "--stack");
    add_stack_file(input, named, std::move(file));
  }
  add_recipes(input, root, streams);
  if (swarm.asked()) return input;
  input.places_spec = take_places_spec(parts, streams);
  input.layout.name = parts.empty() ? input.stacks.front().name : shown_name(parts.front().name);
  for (std::size_t i = 1; i < parts.size(); ++i) input.typed.parts += " " + planner::text::shell_word(parts[i].name);
  if (!parts.empty()) input.layout.text = join_parts(std::move(parts));
  return input;
}

}  // namespace cli
