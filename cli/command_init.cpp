// init: writes a spec to start from, or a recipe. It never overwrites a file.
#include <fmt/format.h>

#include <filesystem>

#include "cli/ask_swarm.hpp"
#include "cli/changed_files.hpp"
#include "cli/commands.hpp"
#include "cli/console/colours.hpp"
#include "cli/default_input.hpp"
#include "cli/disk.hpp"
#include "cli/input_files.hpp"
#include "cli/input_text.hpp"
#include "cli/one_file.hpp"
#include "cli/stacks_in_folder.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/commands/init/first_spec.hpp"
#include "planner/commands/init/running_names.hpp"
#include "planner/commands/pipeline/spec_language.hpp"
#include "planner/commands/pipeline/start_project.hpp"

namespace cli {
namespace {

/// "a.yml was left out", "a.yml and b.yml were left out".
std::string left_out(const std::vector<std::string>& files) {
  return fmt::format("{} {} left out", planner::text::enumerate(files), files.size() == 1 ? "was" : "were");
}

/// The spec works without this file, so one that exists or cannot be written is not a failure.
void write_schema(const std::filesystem::path& path, Streams& streams) {
  try {
    if (look_at(path)) return;
    write_file(path.string(), planner::pipeline::schema("cluster"), false, false);
    tell(streams, "wrote {}, with which an editor checks the spec as you type\n", path.string());
  } catch (const Error& error) {
    tell(streams, "{}. Only editors need that file, and swarmplan schema prints it.\n", std::string(error.what()));
  }
}

planner::init::Project project_in(const std::filesystem::path& folder, planner::text::Sources& read,
                                  const planner::pipeline::Opened* swarm) {
  std::error_code unreadable;
  const std::string compose_file = compose_files_in(folder).only();
  const planner::lint::ServicesByStack running =
      swarm == nullptr ? planner::lint::ServicesByStack() : planner::init::running_stacks(*swarm->dump);
  planner::init::Project project{
      std::filesystem::canonical(folder.empty() ? "." : folder, unreadable).filename().string(),
      stacks_in_folder(folder, running),
      recipe_files_of(folder, compose_file),
      override_beside(folder / compose_file).filename().string(),
      input_files(read),
      swarm};
  if (!compose_file.empty()) project.compose_files.insert(project.compose_files.begin(), compose_file);
  planner::model::InputFiles& inputs = project.inputs;
  inputs.read = [folder, read = inputs.read](const std::string& path) { return read((folder / path).string()); };
  inputs.size = [folder, size = inputs.size](const std::string& path) { return size((folder / path).string()); };
  return project;
}

ExitCode init_spec(const InitArguments& arguments, Streams& streams) {
  const std::string path = arguments.path.empty() ? kDefaultSpec : arguments.path;
  const std::filesystem::path folder = std::filesystem::path(path).parent_path();
  planner::text::Sources read;
  planner::pipeline::Opened swarm;
  if (arguments.swarm.asked()) {
    const auto [name, dump] = read_layout("", arguments.swarm, streams);
    swarm = planner::pipeline::open_dump(dump, name, input_files(read, {}, arguments.places));
    if (!swarm.cluster) return report_invalid(swarm.errors, {{name, dump}}, streams);
  }
  const planner::init::FirstSpec spec =
      planner::init::first_spec(project_in(folder, read, swarm.cluster ? &swarm : nullptr));
  if (path == "-") {
    print(streams, spec.text, Look::source);
  } else {
    write_file(path, spec.text, false, false);
    tell(streams, "wrote {} {}\n", path, spec.content);
    write_schema(folder / planner::reference::kStarterSchemaFile, streams);
  }
  tell_of_skipped(spec.left_out, streams);
  for (const std::string& note : spec.notes) tell(streams, "{}\n", note);
  if (path != "-") tell(streams, "Check the spec, then: swarmplan report {}\n", planner::text::shell_word(path));
  return ExitCode::done;
}

/// `found` has the files of the working folder, if the user has named none.
planner::pipeline::RecipeRequest order_of(const InitArguments& arguments, const ComposeFiles& found, Streams& streams) {
  planner::pipeline::RecipeRequest order{arguments.recipe, arguments.replace, {}, !arguments.in.empty()};
  std::vector<std::string> names = arguments.in;
  if (found.names.size() == 1) {
    names.push_back(found.only());
    tell_of_override(found.only(), "name both files with --in", streams);
  } else if (!found.names.empty()) {
    tell(streams, "{}. To replace a service, name its file with --in.\n", left_out(found.names));
  }
  for (const std::string& name : names) order.files.emplace_back(shown_name(name), read_text(name, streams));
  return order;
}

/// A file without a standard name is only a guess, so it never keeps the recipe from being written.
planner::pipeline::PreparedRecipe order_despite_guess(planner::pipeline::RecipeRequest order, Streams& streams) {
  planner::pipeline::PreparedRecipe ordered = planner::pipeline::prepare_recipe(order);
  if (ordered.findings.empty() && ordered.refusal.empty()) return ordered;
  tell(streams, "{}, so the recipe replaces nothing: {}.\n", left_out({order.files.front().first}),
       ordered.findings.empty() ? ordered.refusal : "the file has errors, which swarmplan lint lists");
  order.files.clear();
  return planner::pipeline::prepare_recipe(order);
}

std::vector<ChangedFile> new_files_of(const planner::recipes::WrittenRecipe& recipe,
                                      const std::filesystem::path& folder) {
  std::vector<ChangedFile> files;
  for (const auto& [name, text] : recipe.files) {
    const std::string path = (folder / name).string();
    if (look_at(path))
      throw Error(ExitCode::machine, fmt::format("{}: exists already and was not changed; name another folder", path));
    files.push_back({path, std::nullopt, text, recipe.has_password && name == planner::stackfile::kRecipeStackFile});
  }
  return files;
}

void tell_next_steps(const planner::pipeline::PreparedRecipe& ordered, const std::filesystem::path& folder,
                     Streams& streams) {
  const std::string stack = (folder / ordered.written.files.front().first).string();
  const bool replaces = !ordered.found_in.empty();
  tell(streams, "wrote {}: the service {}{}\n", stack, ordered.service,
       replaces ? ", with the settings of your existing service" : ", with the recipe's own settings");
  for (const std::string& note : ordered.written.notes) tell(streams, "{}\n", note);
  if (ordered.written.has_password) tell(streams, "Only you can read that file, because it may hold a password.\n");
  if (replaces)
    tell(streams, "Take the service {} out of {}.\n", ordered.service, planner::text::enumerate(ordered.found_in));
  if (replaces)
    tell(streams,
         "If it already runs in a Swarm, save its data, and remove it with docker service rm before you deploy.\n");
  tell(streams,
       "List the new file after yours, in the spec or for docker stack deploy -c, and run swarmplan report again.\n");
  if (ordered.needs_labels)
    tell(streams,
         "The members of {} need node labels before they can run, and swarmplan report --details prints them.\n",
         ordered.service);
  tell(streams, "Read {} before you deploy: the recipe starts without data.\n", (folder / "README.md").string());
}

void tell_demands(const InitArguments& arguments, const planner::recipes::WrittenRecipe& written, Streams& streams) {
  if (written.check_query.empty()) return;
  tell(streams, "{}\n", std::string(planner::stackfile::find_recipe(arguments.recipe)->demands));
  for (const std::string& line : written.check_query) tell(streams, "    {}\n", line);
}

ExitCode init_recipe(const InitArguments& arguments, Streams& streams) {
  planner::text::Sources env_files;
  const ComposeFiles found = arguments.in.empty() ? compose_files_in("") : ComposeFiles();
  planner::pipeline::RecipeRequest order = order_of(arguments, found, streams);
  order.read = input_files(env_files).read;
  const bool is_guess = found.names.size() == 1 && !found.has_standard_name;
  const planner::pipeline::PreparedRecipe ordered =
      is_guess ? order_despite_guess(order, streams) : planner::pipeline::prepare_recipe(order);
  if (!ordered.findings.empty())
    return report_invalid(ordered.findings, {order.files.begin(), order.files.end()}, streams);
  if (!ordered.refusal.empty()) throw Error(ExitCode::bad_input, ordered.refusal);
  if (arguments.path == "-") {
    print(streams, ordered.written.files.front().second, Look::source);
    for (const std::string& note : ordered.written.notes) tell(streams, "{}\n", note);
    tell_demands(arguments, ordered.written, streams);
    return ExitCode::done;
  }
  const std::string folder =
      arguments.path.empty() ? planner::stackfile::default_folder(*planner::stackfile::find_recipe(arguments.recipe))
                             : arguments.path;
  write_changed_files(new_files_of(ordered.written, folder));
  tell_next_steps(ordered, folder, streams);
  tell_demands(arguments, ordered.written, streams);
  return ExitCode::done;
}

}  // namespace

ExitCode command(const InitArguments& arguments, Streams& streams) {
  if (!arguments.recipe.empty()) return init_recipe(arguments, streams);
  return init_spec(arguments, streams);
}

}  // namespace cli
