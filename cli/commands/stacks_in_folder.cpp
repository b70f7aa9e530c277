#include "cli/commands/stacks_in_folder.hpp"

#include <algorithm>
#include <set>

#include "cli/commands/default_input.hpp"
#include "cli/commands/lint_steps.hpp"
#include "cli/console/colours.hpp"
#include "cli/files/input.hpp"
#include "cli/files/input_files.hpp"
#include "cli/files/layout_text.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/commands/lint/found_files.hpp"
#include "planner/commands/lint/spec_family.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/commands/pipeline/plan.hpp"
#include "planner/commands/pipeline/start_project.hpp"
#include "planner/input/stackfile/read_stack.hpp"
#include "planner/rules/rule.hpp"

namespace cli {
namespace {

bool may_hide_stack(const SkippedPath& skipped) {
  if (skipped.is_never_input) return false;
  const std::string path = planner::text::lower_case(skipped.path);
  const std::size_t name = path.rfind('/') + 1;
  return name == path.size() || path.find(".yml", name) != std::string::npos ||
         path.find(".yaml", name) != std::string::npos;
}

/// text_if_readable would take the YAML out of a manual, and drop the rest.
std::string whole_text_of(const std::filesystem::path& path) {
  constexpr std::size_t kLargestScript = 1 << 20;
  try {
    return read_file(path.string(), kLargestScript);
  } catch (const Error&) {  // The names of the files then decide.
    return "";
  }
}

/// Returns the specs that are directly in the folder, without their bases.
std::vector<std::string> specs_in(const std::filesystem::path& folder) {
  planner::text::Sources sources, bases;
  planner::lint::LintInput input;
  std::error_code failed;
  for (std::filesystem::directory_iterator entry(folder, failed), end; !failed && entry != end;
       entry.increment(failed)) {
    const std::filesystem::path path = entry->path().lexically_normal();
    if (path.extension() == ".toml" && !entry->is_symlink(failed) && is_file_at(path))
      sources.emplace(input.found.emplace_back(path.string()), text_if_readable(path));
  }
  const planner::lint::SpecFamily family = planner::lint::find_spec_family(sources, input, input_files(bases).read);
  std::vector<std::string> specs;
  for (const auto& [name, text] : sources) {
    const bool has_nodes = planner::lint::recognize_text(name, text).kind == planner::lint::FoundKind::spec;
    if ((has_nodes || family.extending.contains(name)) && !family.bases.contains(name)) specs.push_back(name);
  }
  return specs;
}

/// Returns the folder's cluster.toml, or else its only spec, or else an empty string.
std::string spec_of_folder(const std::filesystem::path& folder) {
  if (is_file_at(folder / kDefaultSpec)) return (folder / kDefaultSpec).lexically_normal().string();
  const std::vector<std::string> specs = specs_in(folder);
  return specs.size() == 1 ? specs.front() : "";
}

/// Returns whether the file is one more stack for the folder's spec: it is for a Swarm, no spec is nearer, and
/// `swarmplan stack` has not printed it.
bool is_for_spec_of(const std::filesystem::path& folder, const std::filesystem::path& file) {
  for (std::filesystem::path between = file.parent_path(); !between.empty(); between = between.parent_path())
    if (!specs_in(folder / between).empty()) return false;
  const std::string text = text_if_readable(folder / file);
  if (planner::pipeline::has_plan_head("stack.yml", text)) return false;
  const planner::stackfile::StackReading reading = planner::stackfile::read_stack_file(text, file.string());
  return !reading.stack || planner::lint::recognize_services(*reading.stack).kind == planner::lint::FoundKind::stack;
}

/// One report cannot cover both the services of a spec and stack files that it does not list.
[[noreturn]] void refuse_unlisted_stack(const std::string& spec, const std::vector<std::string>& files) {
  std::string list;
  for (const std::string& file : files)
    list += (list.empty() ? "" : ", ") + planner::toml_text::TomlLanguage::quote(file);
  throw Error(ExitCode::bad_input,
              Message("{0} has services and does not list {1}, so a report would leave out a stack\n"
                      "  fix: add files = [{2}] under [stacks.NAME] in {0}, where NAME is the name of that stack. To "
                      "check only the spec, run swarmplan report {3}",
                      spec, planner::text::enumerate(files), list, planner::text::shell_word(spec)));
}

void tell_of_left_out(const std::vector<std::string>& files, const std::filesystem::path& folder,
                      const std::string& spec, bool lists_files, Streams& streams) {
  const std::string names = planner::text::folded(files, 3);
  if (lists_files) return tell(streams, "{} does not list {}, so this report leaves that out.\n", spec, names);
  tell(streams,
       "{} lists no stack files, so this report leaves out {}.\nTo judge them on its nodes, run: swarmplan report {} "
       "{}\n",
       spec, names, planner::text::shell_word(spec), planner::text::shell_word(folder.string()));
}

/// Returns the stacks that lint checks on the nodes of the folder's spec, although the spec does not list them. Names
/// the other unlisted files.
std::vector<planner::lint::StackFiles> unlisted_stacks(const std::filesystem::path& folder, const std::string& spec,
                                                       const ReportArguments& arguments, Streams& streams) {
  planner::text::Sources bases;
  const planner::pipeline::Opened opened = planner::pipeline::read_layout(
      text_if_readable(spec), spec, input_files(bases, {}, {}, bounds_of(arguments.root)));
  if (!opened.cluster) return {};
  const planner::model::Cluster& cluster = *opened.cluster;
  std::set<std::string> listed;
  for (const planner::model::ComposeFile& file : cluster.compose)
    listed.insert(planner::text::path_from("", file.name));
  const bool takes_stacks = !cluster.lists_stacks() && cluster.control == planner::model::Control::centralized;

  std::vector<planner::lint::StackFiles> stacks;
  std::vector<std::string> left_out;
  for (planner::lint::StackFiles& stack : stacks_in_folder(folder, planner::lint::SpecSearch()).stacks) {
    if (std::ranges::any_of(stack.files, [&](const std::string& file) { return listed.contains(file); })) continue;
    const auto is_for_spec = [&](const std::string& file) { return is_for_spec_of(folder, file); };
    if (takes_stacks && std::ranges::any_of(stack.files, is_for_spec))
      stacks.push_back(std::move(stack));
    else
      left_out.insert(left_out.end(), stack.files.begin(), stack.files.end());
  }
  const auto has_image = [](const planner::model::Service& service) {
    return service.compose_keys && service.compose_keys->tree.find("image") != nullptr;
  };
  if (!stacks.empty() && (!listed.empty() || std::ranges::any_of(cluster.services, has_image)))
    refuse_unlisted_stack(spec, stacks.front().files);
  if (!left_out.empty() && !arguments.quiet) tell_of_left_out(left_out, folder, spec, !listed.empty(), streams);
  return stacks;
}

/// Adds the stacks of a folder, as if --stack named them.
void add_stacks(const std::filesystem::path& folder, const std::vector<planner::lint::StackFiles>& stacks,
                ReportArguments& arguments) {
  if (arguments.fix)
    throw Error(ExitCode::bad_input,
                Message("--fix writes commands with the names of your stacks, and in a folder these "
                        "are guesses\n  fix: run swarmplan init and check the names, or use --stack NAME=FILE"));
  for (const planner::lint::StackFiles& stack : stacks)
    for (const std::string& file : stack.files)
      arguments.swarm.stacks.push_back(stack.stack + "=" + (folder / file).lexically_normal().string());
}

std::vector<planner::lint::RuleChoice> excluded_in(const std::filesystem::path& top) {
  return planner::lint::read_lint_settings(text_if_readable(top / "swarmplan.toml"), "").excluded;
}

/// `kept` must outlive the result. Only a search for a spec reads an env file outside the folder.
planner::lint::Repository read_repository(const std::filesystem::path& top, const FilesInFolder& found,
                                          const std::optional<planner::lint::SpecSearch>& for_spec,
                                          planner::text::Sources& kept, const planner::text::Sources& texts = {}) {
  const std::vector<planner::lint::RuleChoice> excluded = excluded_in(top);
  const auto read = [top, lookup = input_files(kept, {}, {}, bounds_of(for_spec ? "" : top.string())).read](
                        const std::string& name) { return lookup((top / name).lexically_normal().string()); };
  std::error_code failed;
  planner::lint::Repository repository{
      std::filesystem::canonical(top, failed).filename().string(), {}, {}, {}, read, for_spec};
  // A stack file that git ignores counts, because it may be the result of a template.
  for (const std::vector<std::string>* paths : {&found.files, &found.beside})
    for (const std::filesystem::path path : *paths) {
      const std::string name = path.lexically_relative(top).string();
      if (planner::lint::is_excluded(excluded, name)) continue;
      if (planner::pipeline::is_yaml_name(path.filename().string()))
        repository.yaml_files.emplace(name,
                                      texts.contains(path.string()) ? texts.at(path.string()) : text_if_readable(path));
      else if (paths == &found.beside)
        repository.unread.push_back(name);
    }
  for (const std::filesystem::path path : found.with_commands)
    if (const std::string name = path.lexically_relative(top).string(); !planner::lint::is_excluded(excluded, name))
      repository.scripts.emplace(name, whole_text_of(path));
  return repository;
}

}  // namespace

std::vector<planner::lint::ProjectCommand> commands_in_folder(const std::filesystem::path& folder,
                                                              const FilesInFolder& found,
                                                              const planner::text::Sources& texts) {
  planner::text::Sources kept;
  std::vector<planner::lint::ProjectCommand> commands =
      planner::lint::find_commands(read_repository((folder / ".").lexically_normal(), found, {}, kept, texts));
  for (planner::lint::ProjectCommand& command : commands)
    for (std::string& file : command.files) file = (folder / file).lexically_normal().string();
  return commands;
}

planner::lint::FoundStacks stacks_in_folder(const std::filesystem::path& folder,
                                            const std::optional<planner::lint::SpecSearch>& for_spec) {
  const std::vector<std::string> chosen = for_spec ? for_spec->chosen : std::vector<std::string>();
  const std::filesystem::path top = (folder / ".").lexically_normal();
  const std::vector<planner::lint::RuleChoice> excluded = excluded_in(top);
  const FilesInFolder found = find_files(top.string());
  planner::text::Sources kept;
  planner::lint::Repository repository = read_repository(top, found, for_spec, kept);
  for (const std::string& name : chosen) repository.yaml_files.emplace(name, text_if_readable(top / name));

  planner::lint::FoundStacks stacks = planner::lint::find_stacks(repository);
  if (!chosen.empty()) return stacks;
  for (const std::vector<SkippedPath>* paths : {&found.left, &found.unreadable})
    for (const SkippedPath& each : *paths) {
      const std::string name = std::filesystem::path(each.path).lexically_relative(top).string();
      if (!repository.yaml_files.contains(name) && !repository.scripts.contains(name) &&
          !planner::lint::is_excluded(excluded, name) && may_hide_stack(each))
        stacks.skipped["not checked: " + each.why].push_back(name);
    }
  return stacks;
}

std::vector<std::vector<planner::lint::StackFiles>> stacks_of_folders(const std::vector<std::string>& folders) {
  std::vector<std::vector<planner::lint::StackFiles>> all;
  for (const std::filesystem::path folder : folders)
    for (planner::lint::StackFiles& stack : all.emplace_back(stacks_in_folder(folder).stacks))
      for (std::string& file : stack.files) file = (folder / file).lexically_normal().string();
  return all;
}

void tell_of_specs(const std::filesystem::path& folder, Streams& streams) {
  const std::vector<std::string> specs = specs_in(folder);
  if (specs.empty()) return;
  tell(
      streams,
      "This folder has {}, which this report does not read.\nTo judge your nodes and goals, run: swarmplan report {}\n",
      (specs.size() == 1 ? "the spec " : "the specs ") + planner::text::enumerate(specs),
      planner::text::shell_word(specs.front()));
}

void tell_of_skipped(const planner::lint::FoundStacks& found, Streams& streams) {
  for (const auto& [why, files] : found.skipped)
    tell(streams, "skipped {} ({})\n", planner::text::folded(files, 5), why);
  for (const std::string& sentence : found.notes) tell(streams, "{}\n", sentence);
}

std::string replace_folder_by_stacks(ReportArguments& arguments, Streams& streams) {
  std::vector<std::string>& parts = arguments.swarm.parts;
  std::string& last = parts.empty() ? arguments.spec : parts.back();
  if (std::error_code failed; last == "-" || !std::filesystem::is_directory(last, failed)) return "";
  const std::filesystem::path folder = last;
  refuse_link_out(last, arguments.root);
  if (const std::string spec = parts.empty() && !arguments.swarm.asked() ? spec_of_folder(folder) : ""; !spec.empty()) {
    last = spec;
    refuse_link_out(spec, arguments.root);
    if (!arguments.swarm.stacks.empty()) return "";
    const std::vector<planner::lint::StackFiles> stacks = unlisted_stacks(folder, spec, arguments, streams);
    if (stacks.empty()) return "";
    add_stacks(folder, stacks, arguments);
    return folder.string();
  }

  if (parts.empty() && !arguments.swarm.asked() && !arguments.quiet) tell_of_specs(folder, streams);
  const planner::lint::FoundStacks found = stacks_in_folder(folder);
  if (!arguments.quiet) tell_of_skipped(found, streams);
  if (found.stacks.empty())
    throw Error(ExitCode::bad_input,
                Message("{}: is a directory without {} and without a stack file\n  fix: name the file to read", last,
                        kDefaultSpec));
  const bool has_others = !arguments.swarm.stacks.empty() || parts.size() > 1;
  add_stacks(folder, found.stacks, arguments);
  if (!arguments.quiet && found.named_by.size() < found.stacks.size())
    tell(streams, "The stacks are named after their files; swarmplan init writes a list to correct.\n");
  last.clear();
  std::erase(parts, "");
  return has_others ? "" : folder.string();
}

void tell_of_merged_applications(const std::vector<planner::text::Finding>& findings, Streams& streams) {
  const auto merged = std::ranges::find(findings, planner::rules::RuleId::applications_merged, planner::rules::id_of);
  if (merged == findings.end()) return;
  streams.out.flush();
  tell(streams, "note: {}\n  fix: {}\n", merged->message, Lines{merged->help});
}

}  // namespace cli
