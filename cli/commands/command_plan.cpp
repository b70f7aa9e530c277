// plan: writes every artifact into a folder, then prints the short report and one line for the files.
#include <algorithm>
#include <filesystem>
#include <system_error>

#include "cli/commands/commands.hpp"
#include "cli/commands/fail_on.hpp"
#include "cli/commands/stacks_in_folder.hpp"
#include "cli/console/colours.hpp"
#include "cli/files/input_files.hpp"
#include "cli/files/input_text.hpp"
#include "cli/files/judged_input.hpp"
#include "cli/files/output_files.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/commands/pipeline/plan.hpp"
#include "planner/commands/pipeline/stopping_findings.hpp"
#include "planner/commands/replan/committed_plan.hpp"
#include "planner/commands/replan/plan_difference.hpp"
#include "planner/output/report/story/story.hpp"
#include "planner/rules/rule.hpp"

namespace cli {
namespace {

namespace fs = std::filesystem;

/// Absolute, without "." and ".." and without a slash at the end. It need not exist.
fs::path absolute_path(const fs::path& path) {
  std::error_code no_working_directory;
  const fs::path normal = fs::absolute(path.empty() ? "." : path, no_working_directory).lexically_normal();
  return normal.has_filename() ? normal : normal.parent_path();
}

/// The folder of the spec as a path that `cd` takes in the plan's folder: "..", "./specs". If a symbolic link lies
/// between the two, the way up depends on how one came down: then the path is absolute.
std::string spec_folder_from(const std::string& directory, const std::string& spec) {
  const fs::path folder = absolute_path(spec == "-" ? fs::path() : fs::path(spec).parent_path());
  const fs::path plan = absolute_path(directory);
  const fs::path way = folder.lexically_relative(plan);
  std::error_code failed;
  const fs::path real_folder = fs::weakly_canonical(folder, failed);
  const fs::path real_plan = failed ? fs::path() : fs::weakly_canonical(plan, failed);
  if (way.empty() || (!failed && real_folder.lexically_relative(real_plan) != way)) return real_folder.string();
  return *way.begin() == ".." || way == "." ? way.string() : "./" + way.string();
}

/// The shortest way to type the path: "cluster.toml".
std::string one_name(const std::string& spec) {
  const fs::path whole = absolute_path(spec);
  const fs::path from_here = whole.lexically_relative(absolute_path("."));
  return from_here.empty() || *from_here.begin() == ".." ? fs::path(spec).lexically_normal().string()
                                                         : from_here.string();
}

/// Standard input and <(command), whose path is another one each time.
bool is_stream(const std::string& spec) {
  return spec == "-" || spec.starts_with("/dev/") || spec.starts_with("/proc/");
}

/// How the plan's folder remembers its spec; empty for a stream.
std::string spec_from(const std::string& folder, const std::string& spec) {
  if (is_stream(spec)) return "";
  return planner::text::visible_text((fs::path(folder) / fs::path(spec).filename()).lexically_normal().string());
}

using planner::replan::PlanDifference;

/// What differs from the plan that is in the folder.
PlanDifference difference_of(const PlanArguments& arguments, const planner::pipeline::Planned& planned, int columns) {
  const planner::replan::PlanFiles before = read_plan(arguments.directory);
  if (before.empty()) return {};
  planner::replan::PlanFiles after;
  for (const planner::model::Artifact& each : planned.artifacts) after.emplace(each.path, each.content);
  return planner::replan::plan_difference(
      before, after,
      {is_stream(arguments.spec) ? "-" : arguments.spec, columns, arguments.diff, planned.chooses_roles});
}

void print_difference(const PlanArguments& arguments, const PlanDifference& difference, Streams& streams) {
  if (!arguments.diff && !arguments.quiet) print(streams, difference.text, Look::report);
  streams.out.flush();
  const std::string& aside = arguments.quiet ? difference.warning : difference.text;
  if ((arguments.diff || arguments.quiet) && !aside.empty()) tell(streams, Message("{}", Lines{aside}));
}

/// The notes stand before the last line of the report, so that the result and the files stay on the screen.
void print_outcome(const PlanArguments& arguments, const planner::pipeline::Planned& planned, const Written& written,
                   const PlanDifference& difference, const Message& notes, Streams& streams) {
  const auto [body, result] = planner::report::split_off_result(planned.summary);
  // A comment moves the lines that the reports name.
  const auto is_report = [](const Difference& each) { return each.before && each.path.starts_with("report."); };
  const bool is_unchanged = written.removed.empty() && std::ranges::all_of(written.changed, is_report) &&
                            std::ranges::count(written.changed, "report.txt", &Difference::path) == 0;
  if (!arguments.diff && !arguments.quiet && difference.text.empty() && !is_unchanged)
    print(streams, body, Look::report);
  print_difference(arguments, difference, streams);
  tell(streams, notes);
  if (!arguments.diff) print(streams, result, Look::report);
  streams.out.flush();
  const bool has_swarm = std::ranges::count(planned.artifacts, "labels.sh", &planner::model::Artifact::path) > 0;
  if (arguments.quiet) return;
  if (is_unchanged && !written.changed.empty())
    tell(streams, "No changes to deploy. Updated the reports in {}.\n", arguments.directory);
  else
    tell(streams, written_words(written, arguments.directory, has_swarm && !difference.text.empty()));
}

/// Git does not keep the mode of a file with passwords, so the record says which have some.
Written differences_in(const std::string& directory, const planner::pipeline::Planned& planned) {
  Written differences = compare_artifacts(directory, planned.artifacts);
  if (differences.changed.empty()) return differences;
  const std::optional<planner::replan::SavedRecord> last = planner::replan::record_in(read_plan(directory));
  planner::replan::PlanFiles record_file;
  for (const planner::model::Artifact& file : planned.artifacts)
    if (file.path == planner::deployment::kRecordFile) record_file[file.path] = file.content;
  const std::optional<planner::replan::SavedRecord> next = planner::replan::record_in(record_file);
  std::erase_if(differences.changed, [&](Difference& each) {
    const std::string& now = std::ranges::find(planned.artifacts, each.path, &planner::model::Artifact::path)->content;
    each.was_secret =
        each.was_secret || planner::replan::may_have_had_passwords(last, each.path, each.before.value_or(""), now);
    if (!each.before || *each.before == now) return false;
    if (each.path.starts_with("deploy."))
      return last && next && planner::replan::differ_only_in_specs(*last, *next, *each.before, now);
    return each.path.starts_with("report.") && planner::replan::differ_only_in_lines(*each.before, now);
  });
  return differences;
}

/// A clone may lack the private files, without which the plan cannot be made again. Then this compares its other
/// sources with the record, and returns whether the plan is up to date.
std::optional<bool> check_by_record(const PlanArguments& arguments, const std::string& spec,
                                    const planner::model::FileLookup& read, Streams& streams) {
  const std::string folder = planner::text::folder_of(spec);
  const std::optional<planner::replan::SavedRecord> record = planner::replan::record_in(read_plan(arguments.directory));
  if (!record || folder + record->spec != spec) return std::nullopt;
  const planner::replan::SourcesNow sources = planner::replan::compare_sources(
      *record, [&](const std::string& path) { return read(planner::text::path_from(folder, path)); });
  const std::optional<std::vector<std::string>> edited = edited_files_of_plan(arguments.directory);
  if (sources.absent.empty() || !edited) return std::nullopt;
  tell(streams, "note: {} {} not there. Only the other input files were checked, and not the values of variables.\n",
       planner::text::enumerate(sources.absent), sources.absent.size() == 1 ? "is" : "are");
  for (const std::string& path : sources.changed)
    tell(streams, "{}: has changed since the plan\n", planner::text::path_from(folder, path));
  for (const std::string& name : *edited) tell(streams, "{}/{}: was edited or removed\n", arguments.directory, name);
  if (sources.changed.empty() && edited->empty()) return true;
  tell(streams, "{}: not up to date; run swarmplan plan on a machine that has {}\n", arguments.directory,
       planner::text::enumerate(sources.absent));
  return false;
}

/// Returns the notes on what the plan does not know.
Message unknown_words(const planner::pipeline::Planned& planned, const PlanDifference& difference) {
  Message words;
  for (const planner::text::Finding& finding : planned.findings)
    if (planner::rules::id_of(finding) == planner::rules::RuleId::env_variable_unset)
      words += Message("note: {}.\n", std::string(finding.message));
  if (!difference.not_compared.empty())
    words += Message("Not compared with the last plan, whose folder lacks the files for that: {}.\n",
                     planner::text::enumerate(difference.not_compared));
  return words;
}

/// Gives each file of --env-file the path by which deploy.sh and services.sh find it.
void locate_env_files(const std::string& spec, planner::model::InputFiles& inputs) {
  const fs::path folder = absolute_path(spec == "-" ? fs::path() : fs::path(spec).parent_path());
  for (planner::model::GivenEnvFile& file : inputs.env_files) {
    std::error_code failed;
    if (is_stream(file.name) || !fs::is_regular_file(file.name, failed)) continue;
    const fs::path way = absolute_path(file.name).lexically_relative(folder);
    file.from_spec = file.name.starts_with('/') && *way.begin() == ".." ? file.name : way.string();
  }
}

/// Compares and writes nothing. Returns whether the plan is up to date.
bool check(const PlanArguments& arguments, const planner::pipeline::Planned& planned, const PlanDifference& difference,
           Streams& streams) {
  const Written differences = differences_in(arguments.directory, planned);
  if (arguments.diff) print(streams, diff_of(differences, planned.artifacts, arguments.directory), Look::diff);
  Message outdated = outdated_words(differences, planned.artifacts, arguments.directory);
  if (outdated.empty()) return true;
  print_difference(arguments, difference, streams);
  outdated += unknown_words(planned, difference);
  outdated += other_release_words(arguments.directory);
  const std::string variables = typed_options({}, arguments.variables);
  outdated += Message("{}: not up to date; run swarmplan plan {}{} -o {}, with --force to overwrite your edits\n",
                      arguments.directory, arguments.spec, variables, arguments.directory);
  if (variables.empty())
    outdated +=
        Message("If the plan was written with --env-file or --interpolate, give both commands the same options.\n");
  tell(streams, outdated);
  return false;
}

}  // namespace

ExitCode command(const PlanArguments& arguments, Streams& streams) {
  const std::string file = is_stream(arguments.spec) ? shown_name("-") : one_name(arguments.spec);
  const std::string text = read_text(arguments.spec, streams);
  planner::text::Sources read;
  planner::model::InputFiles inputs = input_files(read, arguments.variables, {}, bounds_of(arguments.root));
  inputs.typed.variables = typed_options({}, arguments.variables);
  inputs.spec_from_plan = spec_folder_from(arguments.directory, arguments.spec);
  locate_env_files(arguments.spec, inputs);
  const int columns = streams.columns_out.value_or(planner::text::kPageWidth);
  const std::string details = (fs::path(arguments.directory) / "report.txt").string();
  const planner::pipeline::Planned planned = planner::pipeline::plan(text, file, inputs, {columns, details});
  read[file] = text;
  if (const auto stops = planner::pipeline::stops_of_plan(planned.findings); planned.valid && !stops.empty())
    return report_stops(stops, read, streams);
  const auto by_findings = [&] {
    return exit_code_with_settings(planned.findings, arguments.fail_on, file, read, inputs.read, streams);
  };
  const bool has_invalid_value =
      std::ranges::count(planned.findings, "invalid-value", &planner::text::Finding::rule) > 0;
  if (const auto is_current = arguments.check && !has_invalid_value
                                  ? check_by_record(arguments, file, inputs.read, streams)
                                  : std::nullopt) {
    if (!*is_current) return ExitCode::check_failed;
    if (planned.valid || arguments.fail_on == FailOn::never) return by_findings();
  }
  if (!planned.valid) return report_invalid(planned.findings, read, streams);
  const PlanDifference difference = difference_of(arguments, planned, columns);
  if (arguments.check) return check(arguments, planned, difference, streams) ? by_findings() : ExitCode::check_failed;
  if (arguments.diff)  // first, for it shows the edit for which a file is refused
    print(streams, diff_of(differences_in(arguments.directory, planned), planned.artifacts, arguments.directory),
          Look::diff);
  Written written = write_artifacts(arguments.directory, planned.artifacts, arguments.force,
                                    spec_from(inputs.spec_from_plan, arguments.spec));
  if (written.recovered)
    tell(streams, "{}: an earlier run was interrupted; its changes were undone first\n", arguments.directory);
  Message notes = dropped_words(written, arguments.directory);
  notes += unknown_words(planned, difference);
  for (const planner::text::Finding& finding : planned.findings)
    if (planner::rules::id_of(finding) == planner::rules::RuleId::only_port_dropped)
      notes += Message("{}. To fix that, {}\n", std::string(finding.message), Lines{finding.help});
  notes += password_words(written, planned.artifacts, arguments.directory);
  if ((!difference.text.empty() || written.changed.empty()) &&
      std::ranges::count(planned.findings, planner::text::Severity::error, &planner::text::Finding::severity) > 0)
    notes += Message("Fix the errors of this plan before you deploy: swarmplan lint {}\n", file);
  if (!planned.relabel.empty() && changes_plan_of("bootstrap.sh", written, planned.artifacts))
    notes += Message("note: {}.\nRun {}/labels.sh before you deploy.\n", planned.relabel, arguments.directory);
  notes += changed_script_words(written, planned.artifacts, arguments.directory);
  print_outcome(arguments, planned, written, difference, notes, streams);
  tell_of_merged_applications(planned.findings, streams);
  return by_findings();
}

}  // namespace cli
