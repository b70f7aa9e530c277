// lint --fix and --diff: changes stack files until no finding with a safe cure is left.
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <map>

#include "cli/commands/lint_steps.hpp"
#include "cli/console/colours.hpp"
#include "cli/files/changed_files.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/intake/file_kind.hpp"

namespace cli {
namespace {

constexpr int kMostRounds = 20;  // one change may make way for the next

using FindingsByFile = std::map<std::string, std::vector<planner::text::Finding>>;

FindingsByFile by_file(const std::vector<planner::text::Finding>& findings) {
  FindingsByFile files;
  for (const planner::text::Finding& finding : findings) files[finding.file].push_back(finding);
  return files;
}

int count_in(const FindingsByFile& files, const std::string& file) {
  const auto found = files.find(file);
  return found == files.end() ? 0 : static_cast<int>(found->second.size());
}

bool is_stack(const std::string& file, const std::string& text) {
  return file != "<stdin>" && planner::intake::kind_of(file, text) == planner::intake::FileKind::stack;
}

/// Stack files of one folder are often a base and what production adds to it.
std::map<std::filesystem::path, int> stacks_by_folder(const planner::text::Sources& sources) {
  std::map<std::filesystem::path, int> folders;
  for (const auto& [file, text] : sources)
    if (is_stack(file, text)) ++folders[std::filesystem::path(file).parent_path()];
  return folders;
}

std::vector<ChangedFile> files_changed_by(const Fixes& fixes, const Forms& forms) {
  std::vector<ChangedFile> files;
  for (const Fix& fix : fixes.files)
    files.push_back({fix.file, planner::intake::Input{fix.before, forms.at(fix.file)}, fix.text});
  return files;
}

}  // namespace

Fixes find_fixes(const planner::text::Sources& sources, planner::lint::Linted linted,
                 const planner::lint::MendOptions& options, const std::set<std::string>& merged,
                 const LintFunction& judge) {
  Fixes fixes;
  const FindingsByFile before = by_file(linted.findings);
  const std::map<std::filesystem::path, int> stacks = stacks_by_folder(sources);
  planner::text::Sources texts = sources;
  bool changed = true;
  for (int round = 0; round < kMostRounds && changed; ++round) {
    changed = false;
    fixes.unsafe = 0;
    for (const auto& [file, findings] : by_file(linted.findings)) {
      const auto source = texts.find(file);
      if (source == texts.end() || !is_stack(file, source->second)) continue;
      planner::lint::MendOptions own = options;
      own.merged = options.merged || merged.contains(file) || stacks.at(std::filesystem::path(file).parent_path()) > 1;
      planner::lint::Mended mended = planner::lint::mend_file(source->second, file, findings, own);
      fixes.unsafe += mended.unsafe;
      changed = changed || mended.text != source->second;
      source->second = std::move(mended.text);
    }
    if (changed) linted = judge(texts);
  }
  const FindingsByFile after = by_file(linted.findings);
  for (const auto& [file, text] : texts) {
    if (text == sources.find(file)->second) continue;
    fixes.files.push_back(
        {file, sources.find(file)->second, text, std::max(count_in(before, file) - count_in(after, file), 1)});
  }
  return fixes;
}

void drop_unrewritable_files(Fixes& fixes, const Forms& forms, Streams& streams) {
  std::erase_if(fixes.files, [&](const Fix& fix) {
    const std::string why = planner::intake::why_not_rewritable(forms.at(fix.file));
    if (!why.empty()) tell(streams, "{}: was not changed, because {}\n", fix.file, why);
    return !why.empty();
  });
}

void write_fixes(const Fixes& fixes, const Forms& forms, bool quiet, Streams& streams) {
  write_changed_files(files_changed_by(fixes, forms));
  if (quiet) return;
  for (const Fix& fix : fixes.files)
    tell(streams, "wrote {}: {} fixed\n", fix.file, planner::text::counted(fix.findings, "finding"));
  if (fixes.unsafe > 0)
    tell(streams, "{} can be fixed with --unsafe; look at the changes first with --diff --unsafe\n",
         planner::text::counted(fixes.unsafe, "more finding"));
}

ExitCode print_fixes(const Fixes& fixes, const Forms& forms, Streams& streams) {
  for (const ChangedFile& file : files_changed_by(fixes, forms)) print_diff(file, streams);
  return exit_code_of_check(fixes.files.empty());
}

}  // namespace cli
