// How the files of a plan differ from those in its folder, in words and as a diff.
#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <sstream>

#include "cli/files/output_files.hpp"
#include "planner/base/text/line_changes.hpp"
#include "planner/base/text/terminal_text.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/scripts/machine_lines.hpp"

namespace cli {
namespace {

using Artifacts = std::span<const planner::model::Artifact>;

const std::string& new_content(Artifacts artifacts, const Difference& difference) {
  return std::ranges::find(artifacts, difference.path, &planner::model::Artifact::path)->content;
}

/// "3 lines"; empty if only the permissions differ.
std::string lines_of(const Difference& difference, const std::string& content) {
  const std::size_t count = planner::text::count_lines(planner::text::line_changes(*difference.before, content));
  return count == 0 ? "" : planner::text::counted(static_cast<int>(count), "line");
}

/// Returns the lines of a script that differ between plans, without comments.
std::vector<std::string> plan_lines_of(const std::string& script) {
  std::istringstream plan(script.substr(0, script.find(planner::scripts::kEndOfPlan)));
  std::vector<std::string> lines;
  for (std::string line; std::getline(plan, line);)
    if (!line.starts_with("# ")) lines.push_back(line);
  return lines;
}

}  // namespace

Message dropped_words(const Written& written, const std::string& directory) {
  Message text;
  for (const std::string& name : written.removed)
    text += Message("removed {}/{}, which this plan no longer has\n", directory, name);
  for (const std::string& name : written.kept)
    text += Message("kept {}/{}: this plan no longer has it, but it was edited\n", directory, name);
  return text;
}

Message password_words(const Written& written, Artifacts artifacts, const std::string& directory) {
  constexpr std::size_t kNamed = 2;
  std::vector<std::string> files;
  std::set<std::string> names;
  bool is_written = false;
  for (const planner::model::Artifact& each : artifacts) {
    if (each.passwords.empty()) continue;
    is_written = is_written || std::ranges::count(written.changed, each.path, &Difference::path) > 0;
    files.push_back(directory + "/" + each.path);
    names.insert(each.passwords.begin(), each.passwords.end());
  }
  if (!is_written) return {};
  Message text;
  for (const std::string& line :
       planner::text::wrap(fmt::format("note: do not commit {}: {} the password in {}.",
                                       planner::text::join(files, " and "), files.size() == 1 ? "it has" : "they have",
                                       planner::text::folded({names.begin(), names.end()}, kNamed)),
                           planner::text::kPageWidth))
    text += Message("{}\n", line);
  return text;
}

Message written_words(const Written& written, const std::string& directory, bool is_change) {
  constexpr std::size_t kFilesNamed = 3;
  const std::size_t all = written.changed.size() + written.unchanged.size();
  if (written.changed.empty())
    return Message("No changes. All {} files in {} are up to date.\n", all, directory);
  std::vector<std::string> names;
  names.reserve(written.changed.size());
  for (const Difference& each : written.changed) names.push_back(each.path);
  const std::string files = written.unchanged.empty()     ? fmt::format("{} files", all)
                            : names.size() <= kFilesNamed && !is_change ? planner::text::enumerate(names)
                                                          : fmt::format("{} of {} files", names.size(), all);
  if (is_change)
    return Message("Wrote {0} to {1}. {1}/NEXT.md says how to change a running Swarm.\n", files, directory);
  return Message("Wrote {0} to {1}. Begin with {1}/NEXT.md.\n", files, directory);
}

bool changes_plan_of(const std::string& script, const Written& written, Artifacts artifacts) {
  const auto file = std::ranges::find(written.changed, script, &Difference::path);
  return file != written.changed.end() && file->before &&
         plan_lines_of(*file->before) != plan_lines_of(new_content(artifacts, *file));
}

Message changed_script_words(const Written& written, Artifacts artifacts, const std::string& directory) {
  std::vector<std::string> paths;
  for (const char* script : {"wireguard.sh", "firewall.sh", "haproxy.sh", "services.sh"})
    if (changes_plan_of(script, written, artifacts)) paths.push_back(directory + "/" + script);
  if (paths.empty()) return {};
  return Message("note: a deploy does not apply all of these changes. Also run {}.\n", planner::text::enumerate(paths));
}

Message outdated_words(const Written& differences, Artifacts artifacts, const std::string& directory) {
  Message text;
  for (const Difference& each : differences.changed) {
    const std::string lines = each.before ? lines_of(each, new_content(artifacts, each)) : "";
    text += Message("{}/{}: {}\n", directory, each.path,
                    !each.before    ? "missing"
                    : lines.empty() ? (each.has_crlf ? "has CRLF line ends, so it does not run" : "other permissions")
                                    : lines + (lines == "1 line" ? " differs" : " differ"));
  }
  for (const std::string& name : differences.removed)
    text += Message("{}/{}: this plan no longer has it\n", directory, name);
  return text;
}

planner::text::Terminal diff_of(const Written& written, Artifacts artifacts, const std::string& directory) {
  planner::text::Terminal text;
  for (const Difference& each : written.changed)
    if (each.before &&
        (each.was_secret || std::ranges::find(artifacts, each.path, &planner::model::Artifact::path)->secret))
      text += planner::text::Terminal("{}/{} differs; its lines are not shown, because it may hold passwords\n",
                                      directory, each.path);
    else if (each.before && (each.path.starts_with("report.") || each.path.starts_with("diagram.")))
      text += planner::text::Terminal("{}/{} differs\n", directory, each.path);
    else if (each.before)
      text += planner::text::terminal_lines(
          planner::text::unified_diff(*each.before, new_content(artifacts, each), directory + "/" + each.path));
  return text;
}

}  // namespace cli
