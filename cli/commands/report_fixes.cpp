#include "cli/commands/report_fixes.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "cli/commands/commands.hpp"
#include "cli/commands/default_input.hpp"
#include "cli/commands/fail_on.hpp"
#include "cli/commands/lint_steps.hpp"
#include "cli/console/colours.hpp"
#include "cli/console/patience.hpp"
#include "cli/files/changed_files.hpp"
#include "cli/files/input_text.hpp"
#include "cli/files/write_files.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/commands/report_fix/fix_project.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "planner/output/report/fixed_story.hpp"

namespace cli {
namespace {

std::set<std::string> specs_near(const planner::rules::Facts& facts) {
  std::vector<std::string> known = facts.cluster.bases;
  known.push_back(facts.file);
  std::set<std::string> specs;
  for (const std::string& spec : known) {
    std::error_code failed;
    std::filesystem::recursive_directory_iterator entry(
        planner::text::folder_of(spec) + ".", std::filesystem::directory_options::skip_permission_denied, failed);
    for (; !failed && entry != std::filesystem::recursive_directory_iterator(); entry.increment(failed)) {
      if (entry.depth() > 0) entry.disable_recursion_pending();
      if (entry->path().extension() == ".toml") specs.insert(entry->path().lexically_normal().string());
    }
  }
  specs.erase(std::filesystem::path(facts.file).lexically_normal().string());
  return specs;
}

/// Returns a sentence for each such spec. It looks in the folders of the spec and of its bases, and one level below.
std::vector<std::string> notes_on_shared_files(const planner::report_fix::FixResult& fixed) {
  using planner::text::path_from;
  const planner::model::Cluster& cluster = fixed.report->facts.cluster;
  if (!cluster.is_planned()) return {};
  const planner::model::FileLookup& read = fixed.project.inputs.read;
  std::vector<std::string> notes;
  std::set<std::string> of_bases;
  for (std::size_t i = 0; i < cluster.compose.size(); ++i)
    if (const std::string& path = cluster.compose_source.files[i + 1];
        cluster.compose[i].where.file < 0 && fixed.project.edited.contains(path))
      of_bases.insert(path);

  for (const std::string& spec : specs_near(fixed.report->facts)) {
    const std::optional<planner::model::Cluster> other =
        planner::layout::read_cluster(read(spec).text.value_or(""), spec, read).cluster;
    if (!other) continue;
    std::vector<std::string> shared;
    for (const planner::model::ComposeFile& file : other->compose)
      if (std::string path = path_from(planner::text::folder_of(spec), file.name); fixed.project.edited.contains(path))
        shared.push_back(std::move(path));
    for (const std::string& path : shared) of_bases.erase(path);
    if (!shared.empty())
      notes.push_back(fmt::format("{0} also deploys {1}, and may now lack a label or a file. Run `swarmplan lint {0}`.",
                                  spec, planner::text::enumerate(shared)));
  }
  if (!of_bases.empty())
    notes.push_back(fmt::format("Other specs that extend {} also deploy {}. Run `swarmplan lint` on them.",
                                cluster.bases.back(), planner::text::enumerate({of_bases.begin(), of_bases.end()})));
  return notes;
}

bool leads_elsewhere(const std::string& path) {
  std::error_code failed;
  const std::filesystem::path named = std::filesystem::absolute(path, failed);
  return std::filesystem::is_symlink(named, failed) &&
         !std::filesystem::equivalent(std::filesystem::canonical(named, failed).parent_path(), named.parent_path(),
                                      failed);
}

/// FixRun computes the fixes once, and remembers the files as they were read.
class FixRun {
 public:
  FixRun(const JudgedInput& input, const ReportArguments& arguments, Streams& streams) : streams_(streams) {
    planner::model::InputFiles files = input.files(read_, arguments.variables, arguments.places, arguments.root);
    if (arguments.fix)  // An interrupted run may have changed only the files that a spec names.
      files.read = [read = files.read, &streams](const std::string& path) {
        undo_interrupted_write(path, streams);
        return read(path);
      };
    if (has_lint_settings(input.layout.name, read_, streams, files.read)) files.typed.lint = " --no-config";
    const Patience patience(streams, "trying edits", std::chrono::seconds(2));
    fixed = planner::report_fix::fix_project(
        {input.layout.name, input.layout.text, std::move(files)},
        {arguments.only, arguments.allowed, arguments.unsafe, [&](const std::string& path) { return open(path); },
         leads_elsewhere, identity_of_file});
    if (!fixed.refusal.empty()) throw Error(ExitCode::bad_input, Message("{}", fixed.refusal));
    if (fixed.report && !fixed.project.edited.empty()) fixed.record.shared_files = notes_on_shared_files(fixed);
    if (fixed.report) fixed.report->columns = streams.columns_out.value_or(planner::text::kPageWidth);
  }

  planner::report_fix::FixResult fixed;

  ExitCode tell_errors() const { return report_invalid(fixed.errors, read_, streams_); }

  /// Without its services, nobody can say that there is nothing to fix.
  bool lacks_services() const { return !fixed.report->facts.compose_errors.empty(); }

  ExitCode exit_code(FailOn fail_on) const {
    if (lacks_services()) return ExitCode::bad_input;
    const planner::report_fix::Project& project = fixed.project;
    planner::text::Sources texts = read_;
    for (const auto& [path, file] : project.edited) texts[path] = file.text;
    return exit_code_with_settings(fixed.report->findings, fail_on, fixed.report->facts.file, texts,
                                   project.inputs.read, streams_);
  }

  std::vector<ChangedFile> changed_files() const {
    std::vector<ChangedFile> files;
    for (const auto& [path, file] : fixed.project.edited) {
      if (file.before && opened_.at(path).text != *file.before)
        throw Error(ExitCode::machine,
                    Message("{}: was changed while swarmplan worked on it; run it again. Nothing was written", path));
      if (file.before != file.text)
        files.push_back({path, file.before ? std::optional(opened_.at(path)) : std::nullopt, file.text, file.secret});
    }
    return files;
  }

  std::string story(bool written) const {
    return planner::report::story_text(planner::report::fixed_story(*fixed.report, fixed.record, written));
  }

 private:
  /// Returns why the file must not be written, or an empty string if it may be.
  std::string open(const std::string& path) {
    std::error_code failed;
    if (!std::filesystem::is_regular_file(path, failed)) return fmt::format("{} is not a file", path);
    if (!opened_.contains(path)) opened_.emplace(path, open_input(path, streams_.in));
    const std::string why = planner::intake::why_not_rewritable(opened_.at(path).form);
    return why.empty() ? "" : fmt::format("{} cannot be written again: {}", path, why);
  }

  Streams& streams_;
  planner::text::Sources read_;
  std::map<std::string, Input> opened_;
};

}  // namespace

ExitCode print_report_fixes(const JudgedInput& input, const ReportArguments& arguments, Streams& streams) {
  const FixRun run(input, arguments, streams);
  if (!run.fixed.report) return run.tell_errors();
  const std::vector<ChangedFile> files = run.changed_files();
  print_patch(files, streams);
  streams.out.flush();
  streams.err.write(planner::text::terminal_lines(run.story(false)));
  return run.lacks_services() ? ExitCode::bad_input : exit_code_of_check(files.empty());
}

void undo_interrupted_fixes(const ReportArguments& arguments, Streams& streams) {
  const auto undo = [&](const std::string& file) {
    undo_interrupted_write(file, streams);
    for (const std::string& recipe : recipe_files_of("", file)) undo_interrupted_write(recipe, streams);
  };
  undo(arguments.spec);
  for (const std::string& file : arguments.swarm.parts) undo(file);
  for (const FileOfStack& named : files_of_stacks(arguments.swarm)) undo(named.file);
}

std::optional<ExitCode> make_report_fixes(JudgedInput& input, ReportArguments& arguments, Streams& streams) {
  const FixRun run(input, arguments, streams);
  if (!run.fixed.report) return run.tell_errors();
  write_changed_files(run.changed_files());
  const std::string story = run.story(true);
  if (arguments.format == "text" && !arguments.details && !arguments.quiet) {
    print(streams, story, Look::report);
    return run.exit_code(arguments.fail_on);
  }
  const planner::report::FixRecord& record = run.fixed.record;
  if (!record.files.empty() || !record.declined.empty() || run.lacks_services())
    streams.err.write(planner::text::terminal_lines(story));
  if (run.lacks_services()) return ExitCode::bad_input;
  input.layout.text = run.fixed.project.layout_text;
  input.stacks = run.fixed.project.inputs.stacks;
  arguments.places = run.fixed.project.inputs.places;
  return std::nullopt;
}

}  // namespace cli
