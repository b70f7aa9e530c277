#include "cli/commands/report_fixes.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <map>

#include "cli/commands/commands.hpp"
#include "cli/commands/default_input.hpp"
#include "cli/commands/fail_on.hpp"
#include "cli/commands/lint_steps.hpp"
#include "cli/commands/other_environments.hpp"
#include "cli/console/colours.hpp"
#include "cli/console/patience.hpp"
#include "cli/files/changed_files.hpp"
#include "cli/files/input_text.hpp"
#include "cli/files/write_files.hpp"
#include "planner/commands/report_fix/fix_project.hpp"
#include "planner/output/report/fixed_story.hpp"

namespace cli {
namespace {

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
