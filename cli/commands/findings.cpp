// Functions that all commands use to report findings.
#include "planner/commands/lint/findings.hpp"

#include <algorithm>
#include <set>
#include <vector>

#include "cli/commands/commands.hpp"
#include "planner/input/intake/pasted_causes.hpp"
#include "planner/input/live/dump_files.hpp"

namespace cli {

ExitCode report_invalid(std::span<const planner::text::Finding> findings, const planner::text::Sources& sources,
                        Streams& streams) {
  std::vector<planner::text::Finding> named(findings.begin(), findings.end());
  planner::text::Sources with_parts;  // empty unless a dump has several files
  for (const auto& [name, text] : sources) {
    const std::vector<planner::live::DumpFile> files = planner::live::files_in(text, name);
    planner::live::name_files(named, files);
    for (std::size_t i = 0; files.size() > 1 && i < files.size(); ++i) {
      const std::size_t end = i + 1 < files.size() ? files[i + 1].offset : text.size();
      with_parts[files[i].name] = text.substr(files[i].offset, end - files[i].offset);
    }
  }
  if (!with_parts.empty())
    for (const auto& [name, text] : sources) with_parts.try_emplace(name, text);
  const planner::text::Sources& shown = with_parts.empty() ? sources : with_parts;
  planner::intake::name_pasted_causes(named, shown);
  streams.err.write(planner::lint::findings_as_text(named, shown, streams.colour_err, true, streams.columns_err));
  return ExitCode::bad_input;
}

ExitCode report_stops(std::span<const planner::text::Finding> stops, const planner::text::Sources& sources,
                      Streams& streams) {
  report_invalid(stops, sources, streams);
  tell(streams, "Nothing was written. Fix {}, or write {} above its line:\n",
       stops.size() == 1 ? "the error" : "each error", stops.size() == 1 ? "this comment" : "a comment");
  std::set<std::string_view> rules;
  for (const planner::text::Finding& stop : stops)
    if (rules.insert(stop.rule).second) tell(streams, "# swarmplan: allow {} because REASON\n", stop.rule);
  return ExitCode::check_failed;
}

ExitCode exit_code_of(std::span<const planner::text::Finding> findings, FailOn fail_on) {
  if (fail_on == FailOn::never) return ExitCode::done;
  const planner::text::Severity limit = fail_on == FailOn::error     ? planner::text::Severity::error
                                        : fail_on == FailOn::warning ? planner::text::Severity::warning
                                                                     : planner::text::Severity::info;
  const auto fails = [&](const planner::text::Finding& each) { return each.severity >= limit && !each.guessed; };
  return exit_code_of_check(std::ranges::none_of(findings, fails));
}

}  // namespace cli
