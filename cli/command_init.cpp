// init: writes a spec to start from, or a recipe. It never overwrites a file.
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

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
#include "planner/commands/lint/spec_of_stacks.hpp"
#include "planner/commands/pipeline/spec_language.hpp"
#include "planner/commands/pipeline/start_project.hpp"

namespace cli {
namespace {

planner::reference::StarterFolder starter_folder(const std::filesystem::path& folder, const std::string& compose_file) {
  std::error_code unreadable;
  const std::filesystem::path whole = std::filesystem::canonical(folder.empty() ? "." : folder, unreadable);
  std::vector<std::string> files = recipe_files_of(folder, compose_file);
  if (!compose_file.empty()) files.insert(files.begin(), compose_file);
  const bool needs_managers = std::ranges::any_of(files, [&](const std::string& file) {
    return planner::pipeline::needs_active_managers(file, text_if_readable(folder / file));
  });
  return {whole.filename().string(), files, is_file_at(folder / ".env"), needs_managers};
}

/// "a.yml was left out", "a.yml and b.yml were left out".
std::string left_out(const std::vector<std::string>& files) {
  return fmt::format("{} {} left out", planner::text::enumerate(files), files.size() == 1 ? "was" : "were");
}

void tell_of_sample(const std::filesystem::path& folder, const ComposeFiles& found, Streams& streams) {
  tell(streams, "The service web in the spec is only a sample, because {}.\n",
       found.names.empty() ? "no compose file was found in its folder" : "its folder has several compose files");
  if (const std::vector<std::string> files = yaml_files_in(folder); !files.empty())
    tell(streams, "{}. To use a file, add it to compose under [stack] in the spec, and remove the sample.\n",
         left_out(files));
}

/// A file with Compose's standard name wins over those that look like the files for a Swarm.
void tell_of_swarm_files(const planner::lint::FoundStacks& found, const std::vector<std::string>& taken,
                         Streams& streams) {
  if (found.stacks.empty()) return;
  const std::vector<std::string>& files = found.stacks.front().files;
  std::vector<std::string> others = files;
  std::erase_if(others, [&](const std::string& file) {
    return std::ranges::count(taken, file) > 0 || file.find(".override.") != std::string::npos;
  });
  if (others.empty()) return;
  tell(streams, "{}. If you deploy {} instead, change compose under [stack] in the spec.\n", left_out(others),
       planner::text::enumerate(files));
  if (others == files) tell(streams, "For a second stack, write files = \"PATH\" under [stacks.NAME].\n");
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

ExitCode init_stacks(const std::string& path, const planner::lint::FoundStacks& found, Streams& streams) {
  const std::filesystem::path folder = std::filesystem::path(path).parent_path();
  planner::text::Sources sources;
  const planner::model::FileLookup read = input_files(sources).read;
  const std::string spec =
      planner::lint::spec_of_stacks(found, [&](const std::string& file) { return read((folder / file).string()); });
  std::vector<std::string> names;
  for (const planner::lint::StackFiles& stack : found.stacks) names.push_back(stack.stack);
  if (path == "-") {
    print(streams, spec, Look::source);
  } else {
    write_file(path, spec, false, false);
    tell(streams, "wrote {} with {}: {}\n", path, planner::text::counted(static_cast<int>(names.size()), "stack"),
         planner::text::enumerate(names));
    write_schema(folder / planner::reference::kStarterSchemaFile, streams);
  }
  tell_of_skipped(found, streams);
  tell(streams, "The names come from the files. Change them to those that docker stack ls shows.\n");
  tell(streams, "The zones and nodes are examples. Enter your own, then: swarmplan report {}\n",
       planner::text::shell_word(path));
  return ExitCode::done;
}

ExitCode init_spec(const std::string& path, Streams& streams) {
  const std::filesystem::path folder = std::filesystem::path(path).parent_path();
  const ComposeFiles compose_files = compose_files_in(folder);
  const planner::lint::FoundStacks stacks = stacks_in_folder(folder);
  if (stacks.stacks.size() > (compose_files.names.empty() ? 0U : 1U)) return init_stacks(path, stacks, streams);
  const planner::reference::StarterFolder found = starter_folder(folder, compose_files.only());
  planner::lint::FoundStacks others = stacks;
  for (auto& [why, files] : others.skipped)  // The files at the top get their own notes.
    std::erase_if(files, [&](const std::string& file) {
      return !compose_files.names.empty() && file.find('/') == std::string::npos;
    });
  std::erase_if(others.skipped, [](const auto& reason) { return reason.second.empty(); });
  if (!others.skipped.empty()) {
    tell_of_skipped(others, streams);
    tell(streams, "To use a skipped file, write files = \"PATH\" under [stacks.NAME] in the spec.\n");
  }
  if (!found.compose_files.empty()) tell_of_swarm_files(stacks, found.compose_files, streams);
  const std::string spec = planner::reference::starter_spec(found);
  if (path == "-") {
    print(streams, spec, Look::source);
    if (found.compose_files.empty()) tell_of_sample(folder, compose_files, streams);
    return ExitCode::done;
  }
  write_file(path, spec, false, false);
  if (found.compose_files.empty())
    tell(streams, "wrote {} with three example zones. Edit it, then: swarmplan plan {}\n", path, path);
  else
    tell(streams, "wrote {}, which runs {} in three example zones. Enter your own zones, then: swarmplan report {}\n",
         path, planner::text::enumerate(found.compose_files), planner::text::shell_word(path));
  if (found.compose_files.empty())
    tell_of_sample(folder, compose_files, streams);
  else
    tell_of_override(folder / compose_files.only(), "add it to compose in the spec", streams);
  write_schema(folder / planner::reference::kStarterSchemaFile, streams);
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
  return init_spec(arguments.path.empty() ? kDefaultSpec : arguments.path, streams);
}

}  // namespace cli
