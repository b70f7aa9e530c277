#pragma once
// This file declares the steps of the command `lint` that touch files and streams: finding files, reading settings,
// applying the baseline, fixing files and printing findings. A baseline is a file that lists known findings, which are
// not reported again. A spec is the TOML file that describes a Swarm.
//
// LintArguments is the parsed command line, Sources maps file names to their texts, a LintInput names the files to
// lint, and Linted holds the findings of one run. `streams` has the command's standard input, output and error.
#include <filesystem>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "cli/arguments/arguments.hpp"
#include "cli/console/error.hpp"
#include "cli/console/streams.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/base/text/sources.hpp"
#include "planner/commands/lint/baseline.hpp"
#include "planner/commands/lint/lint.hpp"
#include "planner/commands/lint/lint_settings.hpp"
#include "planner/commands/lint/mend_file.hpp"
#include "planner/input/intake/take_in.hpp"

namespace cli {

/// SkippedPath names a file or folder that is not linted, with the reason.
struct SkippedPath {
  std::string path, why;
  bool is_never_input = false;  // It belongs to a plan or to another tool, and so has no stack of the user.
};

/// FilesInFolder holds the result of searching a folder for files that `lint` may understand: *.toml, *.yml, *.yaml and
/// *.json.
struct FilesInFolder {
  /// The list is sorted by path.
  std::vector<std::string> files;
  /// These folders and files were left out on purpose, for example because of .gitignore. Files with other extensions
  /// than the four above are not listed.
  std::vector<SkippedPath> left;
  /// Reading these folders and files failed.
  std::vector<SkippedPath> unreadable;
  /// These templates, scripts and ignored YAML files are not checked, but may show what another file is for.
  std::vector<std::string> beside;
  /// These scripts, manuals and hidden CI files may have the command that deploys a stack.
  std::vector<std::string> with_commands;
};

/// Searches a folder recursively. Honours the .gitignore files in the folder, below it, and above it in the same git
/// repository. Leaves out hidden files and folders, symbolic links, node_modules, and the output of `swarmplan plan`.
FilesInFolder find_files(const std::string& folder);

struct LintSettings {
  /// Each choice selects rules, ignores rules or changes their severity, for all files or for some. Later choices win.
  std::vector<planner::lint::RuleChoice> choices;
  /// The files that these patterns match are skipped if they were found in a folder.
  std::vector<planner::lint::RuleChoice> excluded;
  /// `findings` lists the errors in the settings.
  std::vector<planner::text::Finding> findings;
  /// `sources` holds the texts of the files with such errors.
  planner::text::Sources sources;
  /// `config` names the config file: swarmplan.toml, or the file of --config. The name is empty if none was read.
  std::string config;
  /// If true, the file `config` has an error. An error in the [lint] section of a spec does not set the flag.
  bool config_invalid = false;
};

/// Reads the config file and the [lint] section of the specs in `input`. Removes files that have only settings from
/// `input.order`, the list of named files, because they have nothing to check. Throws Error with exit code 2 for an
/// unknown rule on the command line and for an unreadable file.
LintSettings read_settings(const LintArguments& arguments, const planner::text::Sources& sources,
                           planner::lint::LintInput& input, Streams& streams, const planner::model::FileLookup& read);

/// Returns the absolute path of a file, for comparison with the folder to which a setting applies (RuleChoice::folder).
/// Returns the name unchanged if no such file exists.
std::string absolute_path(const std::string& file);

/// LintRun lists the files that a run of `lint` has read, and the folders that it has searched.
struct LintRun {
  const planner::text::Sources& sources;
  const std::vector<std::string>& folders;
  /// If true, every file could be read and is valid. Otherwise findings may be missing, even in other files, because
  /// the stack files of a broken spec cannot be checked against its nodes.
  bool complete = true;
};

/// Writes the findings to `file` as a baseline. If the run is not complete, prints its errors and writes nothing.
void write_baseline(const std::string& file, const std::vector<planner::text::Finding>& findings, const LintRun& run,
                    Streams& streams);

/// Removes the findings that the baseline `file` lists. Returns their number (Compared::known), and the lines of the
/// baseline whose findings have been fixed (Compared::mended). Does nothing if `file` is an empty name.
planner::lint::Compared apply_baseline(const std::string& file, const LintRun& run,
                                       std::vector<planner::text::Finding>& findings, Streams& streams);

/// Calls apply_baseline and tells the user the result. Returns false if --strict-baseline is set and the baseline lists
/// findings that have been fixed.
bool apply_baseline_and_report(const LintArguments& arguments, const LintRun& run, const LintSettings& settings,
                               std::vector<planner::text::Finding>& findings, Streams& streams);

/// Fix describes the automatic fixes of one file.
struct Fix {
  std::string file;
  /// `before` holds the text as it was read.
  std::string before;
  /// `text` has the fixes applied.
  std::string text;
  /// The fixed text has this many fewer findings.
  int findings = 0;
};

struct Fixes {
  std::vector<Fix> files;
  /// `unsafe` counts the findings that only --unsafe would fix.
  int unsafe = 0;
};

/// A LintFunction lints all files, using the texts in `sources`.
using LintFunction = std::function<planner::lint::Linted(const planner::text::Sources& sources)>;

/// Fixes the stack files in memory, and calls `judge` to lint them again between rounds. `linted` has the findings in
/// `sources`. `options.unsafe` also allows fixes that are a guess. `options.merged` says that the files are deployed
/// together, as with `-c a.yml -c b.yml`. Stack files that share a folder, and those in `merged`, are always treated
/// that way.
Fixes find_fixes(const planner::text::Sources& sources, planner::lint::Linted linted,
                 const planner::lint::MendOptions& options, const std::set<std::string>& merged,
                 const LintFunction& judge);

/// Forms maps the name of each file that was read to how it is saved, such as its mark and line endings.
using Forms = std::map<std::string, planner::intake::Form>;

/// Removes from `fixes` the files that cannot be written back faithfully, and tells the user. These files have colour
/// codes, or skipped text around their content, such as a shell prompt.
void drop_unrewritable_files(Fixes& fixes, const Forms& forms, Streams& streams);

/// Changes all files or none. Throws Error with exit code 3 if one cannot be written. Unless `quiet` is set, tells the
/// user how many findings were fixed in each file.
void write_fixes(const Fixes& fixes, const Forms& forms, bool quiet, Streams& streams);

/// Prints a diff of each file, which `patch -p0` accepts unless it was printed to a terminal. Returns exit code 1 if
/// there is any diff.
ExitCode print_fixes(const Fixes& fixes, const Forms& forms, Streams& streams);

/// FormatAndFile holds one value of --format FORMAT=FILE. An empty `file` means standard output.
struct FormatAndFile {
  std::string format, file;
};

/// Parses the values of --format. Throws Error with exit code 2 if two outputs have the same destination.
std::vector<FormatAndFile> outputs_of(const LintArguments& arguments);

/// Throws Error with exit code 2 if an output would overwrite one of the `inputs`.
void refuse_overwriting_inputs(const std::vector<FormatAndFile>& outputs, const std::set<std::string>& inputs);

/// Writes the findings to each output. The machine-readable formats show `linted`. Text and Markdown show
/// `for_readers`, a copy of `linted` from which the caller may have removed the hints that need --verbose. `quiet`
/// leaves out the notes that follow the findings.
void print_findings(const std::vector<FormatAndFile>& outputs, const planner::lint::Linted& linted,
                    const planner::lint::Linted& for_readers, const planner::text::Sources& sources, bool quiet,
                    Streams& streams);

/// Renamed holds findings and source texts whose file names have been made relative to a folder.
struct Renamed {
  std::vector<planner::text::Finding> findings;
  planner::text::Sources sources;
};

/// Returns the path of `file` relative to `folder`. A name that is not a file, as for standard input, stays unchanged.
std::string relative_file_name(const std::filesystem::path& folder, const std::string& file);

/// Returns copies of the findings and the sources with relative_file_name applied to the file names.
Renamed with_relative_names(const std::filesystem::path& folder, const std::vector<planner::text::Finding>& findings,
                            const planner::text::Sources& sources);

/// Returns true if the user has [lint] settings that choose rules, or a config file that is invalid. `lint` may then
/// differ from the report, which counts the findings of all default rules.
bool has_lint_settings(const std::string& layout, const planner::text::Sources& sources, Streams& streams,
                       const planner::model::FileLookup& read);

}  // namespace cli
