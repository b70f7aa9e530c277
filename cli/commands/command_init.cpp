// init: writes a spec to start from, or a recipe. It never overwrites a file.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <iterator>
#include <span>

#include "cli/commands/commands.hpp"
#include "cli/commands/default_input.hpp"
#include "cli/commands/stacks_in_folder.hpp"
#include "cli/console/colours.hpp"
#include "cli/files/changed_files.hpp"
#include "cli/files/disk.hpp"
#include "cli/files/input_files.hpp"
#include "cli/files/input_text.hpp"
#include "cli/files/layout_text.hpp"
#include "cli/files/write_files.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/yaml_tree.hpp"
#include "planner/commands/init/first_spec.hpp"
#include "planner/commands/init/running_names.hpp"
#include "planner/commands/pipeline/spec_language.hpp"
#include "planner/commands/pipeline/start_project.hpp"
#include "planner/edits/file_edits/draft_steps.hpp"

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
    write_file({path.string(), planner::pipeline::schema("cluster")}, streams);
    tell(streams, "wrote {}, with which an editor checks the spec as you type\n", path.string());
  } catch (const Error& error) {
    tell(streams, "{}. Only editors need that file, and swarmplan schema prints it.\n", std::string(error.what()));
  }
}

/// Returns `path` as it is written in `folder`. Like the reader of specs, it follows no link.
std::string seen_from(const std::filesystem::path& folder, const std::filesystem::path& path) {
  const auto whole = [](const std::filesystem::path& each) {
    return std::filesystem::absolute(each / "").lexically_normal().parent_path();
  };
  return whole(path).lexically_relative(whole(folder / ".")).string();
}

std::string name_of_folder(const std::filesystem::path& folder) {
  std::error_code unreadable;
  return std::filesystem::canonical(folder / ".", unreadable).filename().string();
}

/// An override file may lack services, but some file must have them.
void require_compose_files(const std::vector<std::string>& files, Streams& streams) {
  bool has_services = false;
  for (const std::string& file : files) {
    if (file == "-") throw Error(ExitCode::bad_input, Message("-f needs a path, because the spec refers to the file"));
    const std::string text = read_text(file, streams);
    require_kind(file, text, planner::intake::Wanted::stack, "init -f");
    const planner::yaml::YamlReading yaml = planner::yaml::read_yaml(text, file);
    if (!yaml.root && !yaml.findings.empty())
      throw Error(ExitCode::bad_input, Message("{}:{}: is not valid YAML: {}", file, yaml.findings.front().where.line,
                                               yaml.findings.front().message));
    const auto has = [&](const char* key) { return yaml.root && yaml.root->find(key) != nullptr; };
    if (std::ranges::none_of(std::array{"services", "include", "networks", "volumes", "secrets", "configs"}, has))
      throw Error(ExitCode::bad_input,
                  Message("{}: is not a Compose file\n  fix: name a YAML file with a top-level key services", file));
    has_services = has_services || planner::pipeline::has_services(file, text);
  }
  if (!has_services)
    throw Error(ExitCode::bad_input,
                Message("{}: has no services\n  fix: name the base file first, with another -f", files.front()));
}

std::vector<std::string> with_recipe_files(const std::filesystem::path& folder, const std::vector<std::string>& files) {
  std::vector<std::string> all = files;
  for (const std::string& file : files)
    for (const std::string& recipe : recipe_files_of(folder, file))
      if (std::ranges::count(all, recipe) == 0) all.push_back(recipe);
  return all;
}

/// A command of the project decides its Compose files. Where Compose finds them by itself, the override file is still
/// open, because it is often for development.
planner::init::Project found_project(const std::filesystem::path& folder, const planner::lint::SpecSearch& search) {
  planner::init::Project project{"", stacks_in_folder(folder, search), {}, "", {}};
  const std::optional<planner::lint::DeployLine>& line = project.found.compose.line;
  const std::string first = line ? line->files.front() : compose_files_in(folder).only();
  const std::filesystem::path home = std::filesystem::path(first).parent_path();
  project.folder_name = name_of_folder(folder / home);
  if (line && !line->has_default_files) {
    project.compose_files = with_recipe_files(folder, line->files);
  } else if (!first.empty()) {
    project.compose_files = with_recipe_files(folder, {first});
    if (const std::filesystem::path other = override_beside(folder / first); !other.empty())
      project.override_file = (home / other.filename()).string();
  }
  return project;
}

/// Deploy lines are looked for in the working folder, or in the folder of the first file if that lies outside.
planner::init::Project chosen_project(const std::filesystem::path& folder, const std::vector<std::string>& files,
                                      planner::lint::SpecSearch search) {
  const std::filesystem::path home = std::filesystem::path(files.front()).parent_path();
  const std::filesystem::path top = seen_from("", files.front()).starts_with("../") ? home : "";
  std::vector<std::string>& chosen = search.chosen;
  for (const std::string& file : files) chosen.push_back(seen_from(top, file));
  planner::init::Project project{name_of_folder(home), stacks_in_folder(top, search), {}, "", {}};

  const auto from_spec = [&](const std::string& path) { return seen_from(folder, top / path); };
  planner::lint::FoundStacks& found = project.found;
  for (planner::lint::StackFiles& stack : found.stacks)
    std::ranges::transform(stack.files, stack.files.begin(), from_spec);
  for (auto* places : {&found.deployed_by, &found.named_by})
    for (auto& [stack, place] : *places) place = from_spec(place);
  if (!found.by_compose.empty()) found.by_compose = {from_spec(chosen.front())};
  if (std::optional<planner::lint::DeployLine>& line = found.compose.line) {
    line->script = from_spec(line->script);
    for (auto* paths : {&line->files, &line->up->env_files}) std::ranges::transform(*paths, paths->begin(), from_spec);
  }
  if (!found.stacks.empty()) return project;

  std::ranges::transform(with_recipe_files(top, chosen), std::back_inserter(project.compose_files), from_spec);
  return project;
}

planner::init::Project project_in(const std::filesystem::path& folder, const InitArguments& arguments,
                                  planner::text::Sources& read, const planner::pipeline::Opened* swarm) {
  planner::lint::SpecSearch search{.runs_on_compose = !arguments.from.empty()};
  if (swarm != nullptr) search.running = planner::init::running_stacks(*swarm->dump);
  planner::init::Project project =
      arguments.files.empty() ? found_project(folder, search) : chosen_project(folder, arguments.files, search);
  project.swarm = swarm;
  planner::model::InputFiles& inputs = project.inputs = input_files(read);
  const auto whole = [folder](const std::string& path) { return (folder / path).lexically_normal().string(); };
  inputs.read = [whole, read = inputs.read](const std::string& path) { return read(whole(path)); };
  inputs.size = [whole, size = inputs.size](const std::string& path) { return size(whole(path)); };
  return project;
}

/// Returns the command that writes the spec at `path` with these files and the same other options.
std::string command_for(const std::vector<std::string>& files, const std::string& path,
                        const InitArguments& arguments) {
  std::vector<std::string> words{"swarmplan", "init"};
  const auto add = [&](const char* option, const std::string& value) {
    if (!value.empty()) words.insert(words.end(), {option, value});
  };
  for (const std::string& file : files)
    add("-f", (std::filesystem::path(path).parent_path() / file).lexically_normal().string());
  add("--from", arguments.from);
  if (arguments.swarm.live) words.emplace_back("--live");
  add("--context", arguments.swarm.context);
  for (const std::string& label : arguments.places.by) add("--by", label);
  add("--hosts", arguments.places.hosts);
  add("--places", arguments.places.file);
  if (path != kDefaultSpec) words.push_back(path);
  return planner::text::shell_command(words);
}

[[noreturn]] void ask_for_files(std::string_view reason, const std::vector<planner::lint::DeployLine>& lines,
                                const std::string& path, const InitArguments& arguments, Streams& streams) {
  tell(streams, "{}:\n", reason);
  for (const planner::lint::DeployLine& line : lines)
    tell(streams, "    {}  # {}\n", command_for(line.files, path, arguments), line.place());
  throw Error(ExitCode::bad_input,
              Message("no spec was written, because it is unknown which files you deploy\n"
                      "  fix: run the command above that has them, or name others with -f before each file"));
}

/// Stops where a guess would give a spec for other files, volumes or paths than those in production.
void require_known_files(const planner::lint::FoundStacks& found, const std::string& path,
                         const InitArguments& arguments, Streams& streams) {
  const planner::lint::ComposeStart& start = found.compose;
  if (!start.line && !start.rivals.empty())
    ask_for_files("The project starts Compose with different files", start.rivals, path, arguments, streams);
  if (found.line_of_parts && !start.line)
    ask_for_files("A deploy command does not show its files. These look like the parts of its stack",
                  {*found.line_of_parts}, path, arguments, streams);
  if (start.line && !start.line->up->project_folder.empty() && (found.stacks.empty() || !arguments.from.empty()))
    throw Error(
        ExitCode::bad_input,
        Message("{}: has --project-directory, but a spec takes the name and the relative paths of a project from "
                "the folder of its first file\n  fix: move {} into the project directory, write its new path in "
                "that command, and run swarmplan init again",
                start.line->place(), start.line->files.front()));
}

void require_utf8_files(const planner::init::Project& project, const std::filesystem::path& folder) {
  std::vector<std::string> files = project.compose_files;
  for (const planner::lint::StackFiles& stack : project.found.stacks)
    files.insert(files.end(), stack.files.begin(), stack.files.end());
  for (const std::string& file : files) refuse_other_encoding((folder / file).string(), project.inputs.read(file));
}

/// `init -f` writes one stack, so one of several is changed by hand.
void tell_alternatives(const std::vector<planner::init::Alternative>& alternatives, const std::string& path,
                       const InitArguments& arguments, Streams& streams) {
  constexpr std::size_t kMostListed = 12;
  if (alternatives.empty()) return;
  tell(streams, "\nThese alternatives{} were not used. If you deploy one of them, {}:\n",
       alternatives.size() > kMostListed ? fmt::format(", and {} more,", alternatives.size() - kMostListed) : "",
       std::ranges::all_of(alternatives, [](const auto& each) { return each.stack.empty(); }) ? "run its command"
                                                                                              : "follow its line");
  for (const auto& [files, stack] : std::span(alternatives).first(std::min(alternatives.size(), kMostListed)))
    if (stack.empty())
      tell(streams, "    {}{}\n", path == "-" ? "" : "rm " + planner::text::shell_word(path) + " && ",
           command_for(files, path, arguments));
    else
      tell(streams, "    under [stacks.{}]: files = {}\n", stack, planner::file_edits::toml_list(files));
}

planner::init::ComposeHost host_of(const std::string& from, const planner::init::Project& project,
                                   const std::filesystem::path& folder) {
  std::optional<planner::init::ComposeHost> host = planner::init::read_compose_host(from);
  if (!host)
    throw Error(
        ExitCode::bad_input,
        Message("--from {}: is not a host name with an absolute path\n  fix: write what hostname and pwd print in "
                "that machine's copy of the working folder, as in --from shop-1:/srv/shop",
                from));
  if (project.compose_files.empty() && project.found.stacks.empty())
    throw Error(ExitCode::bad_input, Message("--from needs the project's Compose file, and none was found here\n  fix: "
                                             "run swarmplan init in a copy of the project, or name the file with -f"));
  host->working_folder = std::filesystem::current_path().string();
  host->spec_folder = std::filesystem::absolute(folder / ".").string();
  return *host;
}

ExitCode init_spec(const InitArguments& arguments, Streams& streams) {
  const std::string path = arguments.path.empty() ? kDefaultSpec : arguments.path;
  const std::filesystem::path folder = std::filesystem::path(path).parent_path();
  if (!arguments.files.empty() && planner::pipeline::is_yaml_name(path))
    throw Error(ExitCode::bad_input,
                Message("{}: would be the name of the new spec\n  fix: write -f before each Compose file", path));
  if (!arguments.from.empty() && arguments.swarm.asked())
    throw Error(ExitCode::bad_input,
                Message("--from plans a new Swarm, so it cannot be used with --live or --context"));
  if (!arguments.files.empty()) require_compose_files(arguments.files, streams);
  planner::text::Sources read;
  planner::pipeline::Opened swarm;
  if (arguments.swarm.asked()) {
    const auto [name, dump] = read_layout("", arguments.swarm, streams);
    swarm = planner::pipeline::open_dump(dump, name, input_files(read, {}, arguments.places));
    if (!swarm.cluster) return report_invalid(swarm.errors, {{name, dump}}, streams);
  }
  planner::init::Project project = project_in(folder, arguments, read, swarm.cluster ? &swarm : nullptr);
  require_known_files(project.found, path, arguments, streams);
  require_utf8_files(project, folder);
  if (!arguments.from.empty()) project.host = host_of(arguments.from, project, folder);
  const planner::init::FirstSpec spec = planner::init::first_spec(std::move(project));
  if (path == "-") {
    print(streams, spec.text, Look::source);
  } else {
    write_file({path, spec.text}, streams);
    tell(streams, "wrote {} {}\n", path, spec.content);
    write_schema(folder / planner::reference::kStarterSchemaFile, streams);
  }
  tell_of_skipped(spec.left_out, streams);
  for (const std::string& note : spec.notes) tell(streams, "{}\n", note);
  if (path != "-") tell(streams, "Check the spec, then: swarmplan report {}\n", planner::text::shell_word(path));
  tell_alternatives(spec.alternatives, path, arguments, streams);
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
  order.read = [read = input_files(env_files).read](const std::string& path) {
    planner::model::FileReading file = read(path);
    refuse_other_encoding(path, file);
    return file;
  };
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
  std::vector<std::string> paths;
  for (const auto& file : ordered.written.files) paths.push_back(std::filesystem::path(folder) / file.first);
  undo_interrupted_output(paths, streams);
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
