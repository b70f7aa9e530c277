// lint: reports the findings of all files. An unreadable file does not hide the findings of the others.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <set>
#include <system_error>
#include <utility>

#include "cli/commands/commands.hpp"
#include "cli/commands/lint_steps.hpp"
#include "cli/commands/stacks_in_folder.hpp"
#include "cli/console/colours.hpp"
#include "cli/console/error.hpp"
#include "cli/console/patience.hpp"
#include "cli/files/input_files.hpp"
#include "cli/files/input_text.hpp"
#include "cli/files/judged_input.hpp"
#include "cli/files/layout_text.hpp"
#include "cli/files/recipe_files.hpp"
#include "cli/files/today.hpp"
#include "cli/files/write_files.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/commands/lint/baseline.hpp"
#include "planner/commands/lint/found_files.hpp"
#include "planner/commands/lint/lint.hpp"
#include "planner/commands/lint/lint_settings.hpp"
#include "planner/commands/lint/spec_family.hpp"
#include "planner/input/intake/encoding.hpp"
#include "planner/input/intake/file_kind.hpp"
#include "planner/output/reference/starter_spec.hpp"

namespace cli {
namespace {

namespace fs = std::filesystem;
using planner::text::kLargestInput;

/// Returns whether a file is too large to be read, and begins like none that lint knows.
bool is_large_and_foreign(const std::string& file) {
  constexpr std::size_t kStart = 1 << 16;
  std::error_code failed;
  if (fs::file_size(file, failed) <= kLargestInput || failed) return false;
  std::string start(kStart, '\0');
  return std::ifstream(file, std::ios::binary).read(start.data(), kStart) &&
         !planner::lint::begins_like_input(file, planner::intake::take_in(planner::intake::for_search(start)).text);
}

struct Reading {
  Streams& streams;
  bool verbose;
  std::string root;
  bool rewrites;  // --fix
  planner::text::Sources sources{};
  planner::lint::LintInput input{};
  bool unreadable = false;
  std::vector<std::string> folders{};       // that were searched
  std::map<fs::path, std::string> known{};  // names of files by their real path: a.yml and ./a.yml are one
  Forms forms{};
  std::vector<std::string> left{};              // files and folders that were found and not read
  std::set<std::string> recipes{};              // Comments of `report --fix` name these files.
  std::set<std::string> merged{};               // These are the recipes, and the files that are deployed with them.
  std::set<std::string> found_specs{};          // These specs of `input.order` were found in a folder.
  std::vector<SkippedPath> unreadable_found{};  // These are errors unless the settings exclude them.

  void complain(std::string_view words) {
    tell(streams, "swarmplan: {}\n", words);
    unreadable = true;
  }
  void complain(const Error& error) {
    tell(streams, "swarmplan: {}\n", Lines{error.what()});
    unreadable = true;
  }
  void note(std::string_view path, std::string_view words) {
    if (verbose) tell(streams, "{}: {}\n", path, words);
  }
  void keep(const std::string& name, Input opened) {
    if (auto refused = planner::intake::refused_as_saved(opened.form, name))
      input.as_saved.push_back(std::move(*refused));
    sources[name] = std::move(opened.text);
    forms[name] = std::move(opened.form);
  }
  void leave_alone(const std::string& path, const std::string& why) {
    note(path, "left alone: " + why);
    if (!path.ends_with(".git/")) left.push_back(path);
  }
  /// With `once`, a file that is known by another name is left out.
  void read(const std::string& path, std::vector<std::string>& names, bool once = true) {
    const std::string name = shown_name(path);
    if (sources.contains(name) && std::ranges::find(names, name) != names.end()) return;
    std::error_code missing;
    const fs::path real = fs::canonical(path, missing);
    if (!missing && !sources.contains(name) && !known.emplace(real, name).second && once) return;
    try {
      refuse_link_out(path, root);
      if (rewrites) undo_interrupted_write(path, streams);
      if (!sources.contains(name)) keep(name, open_input(path, streams.in));
      names.push_back(name);
    } catch (const Error& error) {  // go on with the other files
      if (error.exit_code == ExitCode::machine) throw;
      if (&names == &input.found) return unreadable_found.push_back({path, error.what()});
      complain(error);
    }
  }
  /// Adds to the files of one stack the recipes that they are deployed with.
  void add_recipes(std::vector<std::string>& names, const Bounds& bounds) {
    std::vector<planner::model::GivenStack> files;
    for (const std::string& name : names) files.push_back({name, sources.at(name)});
    try {
      for (const planner::model::GivenStack& recipe : read_recipe_files(std::move(files), bounds)) {
        std::error_code missing;
        const auto named = known.find(fs::canonical(recipe.name, missing));
        const std::string name = named == known.end() ? recipe.name : named->second;
        read(name, names);
        recipes.insert(name);
        merged.insert(names.begin(), names.end());
      }
    } catch (const Error& error) {
      complain(error);
    }
  }
  /// A recipe is checked together with its stack file, and not by itself.
  void read_recipes(const Bounds& bounds) {
    add_recipes(input.merged, bounds);
    for (planner::lint::StackFiles& stack : input.stacks) add_recipes(stack.files, bounds);
    const auto add_to_file = [&](const std::string& name) {
      std::vector<std::string> files{name};
      add_recipes(files, bounds);
      if (files.size() > 1) input.with_recipes.emplace(name, std::move(files));
    };
    for (const std::string& name : input.order)
      if (planner::intake::kind_of(name, sources.at(name)) == planner::intake::FileKind::stack) add_to_file(name);
    for (const std::string& name : input.found)
      if (planner::lint::recognize_text(name, sources.at(name)).kind == planner::lint::FoundKind::stack)
        add_to_file(name);
    const auto is_recipe = [&](const std::string& name) {
      return recipes.contains(name) && !input.with_recipes.contains(name);
    };
    std::erase_if(input.order, is_recipe);
    std::erase_if(input.found, is_recipe);
  }
  /// A base is checked with the specs that extend it. Those are specs even if they have no nodes of their own.
  void sort_specs(const planner::model::FileLookup& read) {
    const planner::lint::SpecFamily family = planner::lint::find_spec_family(sources, input, read);
    for (const std::string& name : family.extending)
      if (std::erase(input.found, name) > 0) input.order.push_back(*found_specs.insert(name).first);
    for (const std::string& name : family.bases) {
      std::erase(input.order, name);
      std::erase(input.found, name);
      note(name, "the base of another spec, judged with it");
    }
  }
  void exclude(const LintSettings& settings) {
    const auto is_excluded = [&](const std::string& name) {
      if (settings.excluded.empty() || !planner::lint::is_excluded(settings.excluded, absolute_path(name)))
        return false;
      note(name, "left alone: excluded");
      forms.erase(name);
      return true;
    };
    std::erase_if(input.found, is_excluded);
    std::erase_if(input.order,
                  [&](const std::string& name) { return found_specs.contains(name) && is_excluded(name); });
    for (const SkippedPath& file : std::exchange(unreadable_found, {}))
      if (!is_excluded(file.path)) complain(Error(ExitCode::bad_input, Message("{}", Lines{file.why})));
  }
  /// For specs that name a file which is judged by itself too.
  TextsByPath texts() const {
    TextsByPath by_path;
    for (const auto& [real, name] : known)
      if (const auto source = sources.find(name); source != sources.end()) by_path.emplace(real, source->second);
    return by_path;
  }
  void search(const std::string& path) {
    try {
      refuse_link_out(path, root);
    } catch (const Error& error) {  // go on with the other paths
      return complain(error);
    }
    folders.push_back(path);
    FilesInFolder found = find_files(path);
    const auto undo = [&](const std::string& file) { return undo_interrupted_write(file, streams); };
    if (rewrites && std::ranges::count_if(found.files, undo) > 0) found = find_files(path);  // New files are gone.
    input.unread.insert(input.unread.end(), found.beside.begin(), found.beside.end());
    for (const SkippedPath& file : found.unreadable)
      unreadable_found.push_back({file.path, Message("{}: {}", file.path, file.why).text()});
    for (const SkippedPath& file : found.left) leave_alone(file.path, file.why);
    for (const std::string& file : found.files) {
      if (std::ranges::find(input.order, file) != input.order.end()) continue;
      if (is_large_and_foreign(file))
        leave_alone(file, "very large, and begins like no file that lint knows");
      else
        read(file, input.found);
    }
    std::ranges::move(commands_in_folder(path, found, sources), std::back_inserter(input.commands));
  }
};

bool is_folder(const std::string& path) {
  std::error_code failed;
  return path != "-" && fs::is_directory(path, failed);
}

/// The files and folders that are to be judged.
std::vector<std::string> named_paths(const LintArguments& arguments) {
  std::vector<std::string> paths = arguments.paths;
  paths.insert(paths.end(), arguments.merged.begin(), arguments.merged.end());
  for (const FileOfStack& named : files_of_stacks(arguments.swarm)) paths.push_back(named.file);
  return paths;
}

/// No bounds if one of the paths is in no repository.
Bounds repositories_of(const LintArguments& arguments) {
  Bounds bounds{{}, "the repository"};
  std::error_code failed;
  for (const std::string& path : named_paths(arguments)) {
    fs::path at = repository_of(fs::weakly_canonical(path == "-" ? "." : path, failed));
    if (at.empty()) return {};
    bounds.folders.push_back(std::move(at));
  }
  return bounds;
}

/// --diff prints changes of files alone.
void check_fixes(const LintArguments& arguments) {
  const char* option = arguments.diff ? "--diff" : arguments.fix ? "--fix" : nullptr;
  if (option == nullptr) return;
  if (std::ranges::count(named_paths(arguments), "-") > 0)
    throw Error(ExitCode::bad_input,
                fmt::format("{}: standard input is not a file that could be changed; name the file", option));
  if (!arguments.diff) return;
  if (!arguments.write_baseline.empty())
    throw Error(ExitCode::bad_input, "--diff: prints changes and writes no baseline; leave --write-baseline out");
  if (arguments.formats != std::vector<std::string>{"text"})
    throw Error(ExitCode::bad_input, "--diff: prints changes and no findings; leave --format out");
}

/// All files that the run depends on. One that was found and left alone is none: it may be an earlier report.
std::set<std::string> inputs_of(const LintArguments& arguments, const LintSettings& settings,
                                const planner::lint::Linted& linted, const planner::text::Sources& named_by_files) {
  std::set<std::string> inputs{arguments.baseline, settings.config, arguments.places.file};
  for (const std::string& path : named_paths(arguments)) inputs.insert(path);
  inputs.insert(arguments.variables.env_files.begin(), arguments.variables.env_files.end());
  for (const planner::lint::FoundFile& file : linted.found)
    if (!file.left_alone) inputs.insert(file.file);
  for (const auto& [file, text] : named_by_files) inputs.insert(file);
  return inputs;
}

Reading read_named(const LintArguments& arguments, Streams& streams) {
  Reading reading{streams, arguments.verbose, arguments.root, arguments.fix && !arguments.diff};
  planner::lint::LintInput& input = reading.input;
  input.working_folder = absolute_path(".") + "/";
  if (arguments.swarm.asked()) {
    const LayoutText swarm = read_layout("", arguments.swarm, streams);
    reading.sources[swarm.name] = swarm.text;
    input.order.push_back(swarm.name);
  }
  for (const std::string& path : arguments.merged) reading.read(path, input.merged);
  if (reading.unreadable) input.merged.clear();  // the others are not the deployment
  for (const FileOfStack& named : files_of_stacks(arguments.swarm))
    reading.read(named.file, planner::lint::files_of_stack(input.stacks, named.stack), false);
  if (reading.unreadable) input.stacks.clear();
  for (const std::string& path : arguments.paths) {
    // `lint *` names the schema that `init` has written beside the spec.
    if (arguments.paths.size() > 1 && fs::path(path).filename() == planner::reference::kStarterSchemaFile)
      reading.leave_alone(path, "a schema for editors");
    else if (!is_folder(path))
      reading.read(path, input.order);
  }
  for (const std::string& path : arguments.paths)
    if (is_folder(path)) reading.search(path);
  return reading;
}

/// The steps of lint after the files and the settings are read.
struct Linter {
  const LintArguments& arguments;
  const Bounds& bounds;
  const LintSettings& settings;
  Reading& reading;
  Streams& streams;
  planner::text::Sources named_by_files{};
  planner::model::InputFiles files{};

  planner::lint::Linted judge(const planner::text::Sources& sources) {
    const Patience patience(streams, "judging " + planner::text::counted(static_cast<int>(sources.size()), "file"));
    named_by_files.clear();
    return planner::lint::lint(sources, reading.input, files);
  }

  /// Reads the files that specs and stack files name again, because --fix may have changed them.
  planner::lint::Linted judge_afresh() {
    files = input_files(named_by_files, arguments.variables, arguments.places, bounds, reading.texts());
    return judge(reading.sources);
  }

  /// Removes what --fix leaves alone: guesses, whatever severity the user gives them, and findings of the baseline.
  planner::lint::Linted to_fix(planner::lint::Linted linted, const planner::text::Sources& sources) {
    std::erase_if(linted.findings, [](const planner::text::Finding& each) { return each.guessed; });
    planner::lint::apply_settings(settings.choices, linted.findings, absolute_path);
    apply_baseline(arguments.baseline, {sources, reading.folders}, linted.findings, streams);
    return linted;
  }

  Fixes fixes_for(const planner::lint::Linted& linted) {
    const auto judge_new = [&](const planner::text::Sources& sources) { return to_fix(judge(sources), sources); };
    const bool merged = arguments.merged.size() > 1 || arguments.swarm.stacks.size() > reading.input.stacks.size();
    const planner::lint::MendOptions options{arguments.unsafe, merged, today()};
    Fixes fixes = find_fixes(reading.sources, to_fix(linted, reading.sources), options, reading.merged, judge_new);
    drop_unrewritable_files(fixes, reading.forms, streams);
    return fixes;
  }

  ExitCode print_diff(const planner::lint::Linted& linted) {
    expect_files(linted);
    const ExitCode differs = print_fixes(fixes_for(linted), reading.forms, streams);
    if (linted.invalid) tell(streams, "swarmplan: not every file could be read; lint without --diff says why\n");
    return reading.unreadable || linted.invalid ? ExitCode::bad_input : differs;
  }

  /// Writes the fixes, and leaves the remaining findings in `linted`.
  void fix(planner::lint::Linted& linted) {
    const Fixes fixes = fixes_for(linted);
    write_fixes(fixes, reading.forms, arguments.quiet, streams);
    for (const Fix& each : fixes.files) reading.sources[each.file] = each.text;
    if (!fixes.files.empty()) linted = judge_afresh();
  }

  /// Says what was passed over in the files that were judged, and names those that were not.
  void tell_what_was_skipped(const planner::lint::Linted& linted, bool judged) {
    constexpr std::size_t kMostNamed = 5;
    std::vector<std::string> left;
    for (const planner::lint::FoundFile& file : linted.found) {
      if (!file.left_alone) continue;
      left.push_back(file.file);
      reading.forms.erase(file.file);
    }
    for (const auto& [name, form] : reading.forms) tell_notes(name, form, streams);
    left.insert(left.end(), reading.left.begin(), reading.left.end());
    if (judged && !left.empty() && !arguments.verbose && !arguments.quiet)
      tell(streams, "not checked: {}; --verbose says why\n", planner::text::folded(left, kMostNamed));
  }

  /// Returns whether any file was judged. A folder without such a file is an error.
  bool expect_files(const planner::lint::Linted& linted) {
    const bool judged = !reading.input.order.empty() || !reading.input.merged.empty() ||
                        !reading.input.stacks.empty() || !settings.findings.empty() ||
                        !std::ranges::all_of(linted.found, &planner::lint::FoundFile::left_alone);
    if (!judged && !reading.folders.empty())
      reading.complain(
          fmt::format("{}: no spec, stack file, compose file or snapshot of a Swarm is in this folder; --verbose "
                      "says what was seen",
                      fmt::join(reading.folders, ", ")));
    return judged;
  }

  /// Says what became of the files in folders. Returns whether any file was judged.
  bool account_for_files(const planner::lint::Linted& linted) {
    for (const planner::lint::FoundFile& file : linted.found)
      reading.note(file.file, (file.left_alone ? "left alone: " : "") + file.words);
    const bool judged = expect_files(linted);
    tell_what_was_skipped(linted, judged);
    return judged;
  }

  /// Prints the findings, or writes them as a baseline.
  ExitCode report(planner::lint::Linted linted, const std::vector<FormatAndFile>& outputs) {
    planner::lint::apply_settings(settings.choices, linted.findings, absolute_path);
    reading.sources.merge(named_by_files);
    linted.findings.insert(linted.findings.begin(), settings.findings.begin(), settings.findings.end());
    const bool judged = account_for_files(linted);
    const bool invalid = reading.unreadable || linted.invalid || !settings.findings.empty();
    const LintRun run{reading.sources, reading.folders,
                      !invalid && std::ranges::all_of(linted.findings, planner::lint::may_be_known)};
    if (!arguments.write_baseline.empty()) {
      write_baseline(arguments.write_baseline, linted.findings, run, streams);
      return run.complete ? ExitCode::done : ExitCode::bad_input;
    }
    const bool outdated = !apply_baseline_and_report(arguments, run, settings, linted.findings, streams);
    planner::lint::Linted for_readers = linted;
    if (!arguments.verbose && arguments.fail_on != FailOn::info)
      for_readers.minor_hints = planner::lint::take_minor_hints(settings.choices, for_readers.findings);
    if (arguments.path_was_found && for_readers.findings.empty() && !arguments.quiet)  // a finding names its file
      tell(streams, "reading {}\n", arguments.paths.front());
    if (judged) print_findings(outputs, linted, for_readers, reading.sources, arguments.quiet, streams);
    if (invalid) return ExitCode::bad_input;
    return outdated ? ExitCode::check_failed : exit_code_of(linted.findings, arguments.fail_on);
  }
};

}  // namespace

ExitCode command(const LintArguments& arguments, Streams& streams) {
  check_fixes(arguments);
  const std::vector<FormatAndFile> outputs = outputs_of(arguments);
  const Bounds bounds = arguments.root.empty() ? repositories_of(arguments) : bounds_of(arguments.root);
  for (const std::string& file : {arguments.baseline, arguments.write_baseline}) refuse_link_out(file, arguments.root);
  Reading reading = read_named(arguments, streams);
  planner::text::Sources bases;
  const planner::model::FileLookup read_base = input_files(bases, {}, {}, bounds).read;
  reading.sort_specs(read_base);
  const LintSettings settings = read_settings(arguments, reading.sources, reading.input, streams, read_base);
  reading.exclude(settings);
  const bool changes = arguments.fix || arguments.diff;  // with a mistake in the settings, it might change too much
  if (settings.config_invalid || (changes && !settings.findings.empty()))
    return report_invalid(settings.findings, settings.sources, streams);
  reading.input.practice = planner::lint::asks_for_practice(settings.choices);
  reading.read_recipes(bounds);
  reading.input.stacks_of_folders = [&] { return stacks_of_folders(reading.folders); };
  Linter linter{arguments, bounds, settings, reading, streams};
  planner::lint::Linted linted = linter.judge_afresh();
  refuse_overwriting_inputs(outputs, inputs_of(arguments, settings, linted, linter.named_by_files));
  refuse_overwriting_inputs(outputs, reading.recipes);
  if (arguments.diff) return linter.print_diff(linted);
  if (arguments.fix) linter.fix(linted);
  return linter.report(std::move(linted), outputs);
}

}  // namespace cli
