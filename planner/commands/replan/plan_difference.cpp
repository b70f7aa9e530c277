#include "planner/commands/replan/plan_difference.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>

#include "planner/base/model/placeholder_hosts.hpp"
#include "planner/base/text/new_findings.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/commands/comparison/report_changes.hpp"
#include "planner/commands/replan/changed_rows.hpp"

namespace planner::replan {
namespace {

using comparison::Aspect;
using comparison::ReportChange;

constexpr int kLinesOfScreen = 19;  // Notes, the result and the written files follow.
constexpr std::size_t kNamesInRow = 3, kWidestName = 28;

std::optional<comparison::ReportSummary> report_of(const PlanFiles& plan) {
  return plan.contains("report.json") ? comparison::read_report(plan.at("report.json")).summary : std::nullopt;
}

/// Returns nullopt if a report is missing or cannot be compared.
std::optional<std::vector<ReportChange>> changes_of_reports(const PlanFiles& before, const PlanFiles& after,
                                                            std::optional<comparison::ReportSummary>& earlier,
                                                            std::optional<comparison::ReportSummary>& now,
                                                            const SettingsByName& machines) {
  if (!earlier || !now || !earlier->topics.stored_data) return std::nullopt;
  earlier->names_stack = now->names_stack = true;
  // A placeholder that the user has replaced never had any data.
  for (auto& [name, data] : earlier->stored_data)
    std::erase_if(data.nodes, [&](const std::string& node) {
      return model::is_placeholder_host(node) && !machines.contains(node);
    });
  std::vector<ReportChange> changes = comparison::compare_reports(*earlier, *now).changes;
  if (before.contains("stack.yml")) earlier->stacks.insert(earlier->name);
  if (after.contains("stack.yml")) now->stacks.insert(now->name);
  std::vector<std::string> gone, added;
  std::ranges::set_difference(earlier->stacks, now->stacks, std::back_inserter(gone));
  std::ranges::set_difference(now->stacks, earlier->stacks, std::back_inserter(added));
  if (gone.size() == 1 && added.size() == 1)
    changes.insert(changes.begin(),
                   {.aspect = Aspect::name,
                    .part = "The stack " + added.front(),
                    .before = gone.front() + ", which keeps running beside it. Docker cannot rename a stack, so keep "
                                             "the old name if it is the same application",
                    .worse = true});
  return changes;
}

bool risks_data(const ReportChange& change) { return change.aspect == Aspect::data_left && change.worse; }

std::string headline_of(const std::vector<ReportChange>& risks) {
  constexpr std::string_view kStart = "IF THE LAST PLAN IS DEPLOYED, THIS ONE";
  std::set<std::string> names;
  for (const ReportChange& each : risks) names.insert(each.part);
  const ReportChange& first = risks.front();
  if (names.size() == 1 && !first.left_behind.empty())
    return fmt::format("{} LEAVES THE DATA OF {} BEHIND{}", kStart, first.part, first.left_behind);
  return fmt::format("{} PUTS THE DATA OF {} AT RISK. {}", kStart, text::enumerate({names.begin(), names.end()}),
                     first.why);
}

/// Turns "service web" and "service worker" into "services web" and "worker".
std::vector<std::string> with_one_noun(std::vector<std::string> names) {
  constexpr std::string_view kNoun = "service ";
  if (names.size() < 2 || !std::ranges::all_of(names, [&](const std::string& name) { return name.starts_with(kNoun); }))
    return names;
  for (std::string& name : names) name.erase(0, kNoun.size());
  names.front().insert(0, "services ");
  return names;
}

std::string verdict_words(const std::optional<std::vector<ReportChange>>& changes) {
  if (!changes)
    return "Data and losses were not compared, because the last plan's report is missing, damaged or from another "
           "release.";
  bool better = false;
  for (const ReportChange& change : *changes) {
    if (change.worse && change.aspect != Aspect::data_left) return "";
    better = better || (change.aspect != Aspect::data_left && change.aspect <= Aspect::managers);
  }
  return better ? "The application survives at least the same losses as before."
                : "The Swarm and the application survive the same losses as before.";
}

/// Holds pieces of wrapped text, of which the first `shown` fit on the screen.
struct Pieces {
  std::vector<std::string> all = {};
  std::size_t shown = 0;

  std::string text() const {
    std::string joined;
    for (std::size_t i = 0; i < shown; ++i) joined += all[i];
    return joined;
  }
};

class Screen {
 public:
  explicit Screen(const DifferenceLook& look) : look_(look) {}

  void add_changes(std::vector<ReportChange> changes, const std::string& cause) {
    std::vector<ReportChange> risks;
    std::ranges::copy_if(changes, std::back_inserter(risks), risks_data);
    for (const ReportChange& each : risks)
      data_.all.push_back(data_.all.empty() ? wrapped(headline_of(risks)) + wrapped(cause) : wrapped(each.why));
    if (!risks.empty() && cause.empty())
      add_advice("If you never deployed the last plan, the warning on data may not apply.");
    std::erase_if(changes, risks_data);
    for (const std::string& words : comparison::change_paragraphs(changes, true)) worse_.all.push_back(wrapped(words));
    std::erase_if(changes, [](const ReportChange& each) {
      return each.aspect != Aspect::data_left && (each.aspect != Aspect::part || each.why.empty());
    });
    for (const std::string& words : comparison::change_paragraphs(changes, false)) worse_.all.push_back(wrapped(words));
  }

  void add_rows(const std::vector<ChangedRow>& machines, const std::vector<ChangedRow>& services) {
    for (const auto* rows : {&machines, &services})
      for (const ChangedRow& row : *rows)
        if (row.names.size() == 1 && row.names.front().size() <= kWidestName)
          width_ = std::max(width_, row.names.front().size());
    for (const ChangedRow& row : machines) machines_.all.push_back(row_text(row));
    for (const ChangedRow& row : services) services_.all.push_back(row_text(row));
  }

  void add_finding(const text::Finding& finding) {
    findings_.all.push_back(
        wrapped(fmt::format("New {} {}: {}.", name_of(finding.severity), finding.rule, finding.message)));
  }

  /// Returns true if the screen has something that the checks decide, and not the user's files alone.
  bool has_judgements() const { return !worse_.all.empty() || !findings_.all.empty(); }

  void add_advice(const std::string& words) { advice_ += wrapped(words); }

  /// Each kind of change gets its first piece, and then they take turns.
  PlanDifference finish() {
    const std::array kinds{&data_, &worse_, &machines_, &services_, &findings_};
    std::size_t left = 0;
    for (const Pieces* each : kinds) left += each->all.size();
    if (left == 0) return {};
    std::ptrdiff_t room =
        kLinesOfScreen - 3 - std::ranges::count(advice_, '\n');  // Two lines are empty, and one counts.
    for (std::size_t before = 0; std::exchange(before, left) != left;)
      for (Pieces* each : kinds) {
        if (each->shown == each->all.size()) continue;
        const std::ptrdiff_t lines = std::ranges::count(each->all[each->shown], '\n');
        if (!look_.whole && lines > room && each->shown > 0) continue;
        room -= lines;
        ++each->shown;
        --left;
      }
    std::string rows = machines_.text() + services_.text(), text = data_.text() + worse_.text();
    if (left > 0)
      rows += fmt::format("  and {}; add --diff to see all\n", text::counted(static_cast<int>(left), "more change"));
    if (text.empty()) text = "This plan differs from the last one:\n";
    return {fmt::format("{}\n{}{}{}{}", text, rows, rows.empty() ? "" : "\n", findings_.text(), advice_),
            data_.all.empty() ? "" : data_.all.front()};
  }

 private:
  /// A command after a line break is not wrapped.
  std::string wrapped(const std::string& words, const std::string& start = "") const {
    constexpr int kNarrowest = 20;
    if (words.empty()) return "";
    const std::size_t command = std::min(words.find('\n'), words.size());
    std::string lines;
    for (const std::string& line : text::wrap(text::visible_text(words.substr(0, command)),
                                              std::max(kNarrowest, look_.columns - text::width_of(start))))
      lines += fmt::format("{:{}}{}\n", lines.empty() ? start : "", start.size(), line);
    return command == words.size() ? lines : lines + text::visible_text(words.substr(command + 1)) + "\n";
  }

  std::string row_text(const ChangedRow& row) const {
    const std::string start = fmt::format("  {} ", row.sign);
    const std::vector<std::string> all = with_one_noun(row.names);
    const std::string names =
        look_.whole || all.size() <= kNamesInRow + 1 ? text::join(all, " and ") : text::folded(all, kNamesInRow);
    if (row.words.empty()) return wrapped(names, start);
    if (names.size() <= width_)
      return wrapped(row.words, fmt::format("{}{:{}}  ", start, text::visible_text(names), width_));
    return wrapped(names + ":", start) + wrapped(row.words, "      ");
  }

  const DifferenceLook& look_;
  Pieces data_, worse_, machines_, services_, findings_;
  std::string advice_;
  std::size_t width_ = 0;
};

}  // namespace

PlanDifference plan_difference(const PlanFiles& before, const PlanFiles& after, const DifferenceLook& look) {
  if (before.empty() || before == after) return {};
  const ComparedContents contents = contents_of(before, after);
  const auto& [old_machines, old_services] = contents.before;
  const auto& [machines, services] = contents.after;
  std::optional<comparison::ReportSummary> earlier = report_of(before), now = report_of(after);
  const std::optional<std::vector<ReportChange>> changes = changes_of_reports(before, after, earlier, now, machines);

  Screen screen(look);
  if (!look.chooses_roles) screen.add_advice(drain_words(old_machines, machines));
  for (const std::string& words : machine_advice(old_machines, machines, look.spec)) screen.add_advice(words);
  if (changes) screen.add_changes(*changes, renumbering_words(old_machines, machines));
  const std::vector<ChangedRow> rows = service_rows(old_services, services);
  screen.add_rows(machine_rows(old_machines, machines), rows);
  const auto is_removed = [&](const auto& each) {
    return !each.second.empty() && !contents.after.services.contains(each.first);
  };
  if (after.contains("labels.sh") && std::ranges::any_of(old_services, is_removed))
    screen.add_advice("To remove a service, run swarmplan deploy --prune. To remove a stack, run docker stack rm.");
  if (earlier && now)
    for (const text::Finding* finding : text::new_findings(earlier->findings, now->findings))
      screen.add_finding(*finding);
  if (earlier && now && earlier->checks_revision != now->checks_revision && screen.has_judgements())
    screen.add_advice(
        "A release with other checks wrote the last plan, so a change may come from the upgrade and not from your "
        "files.");
  screen.add_advice(verdict_words(changes));
  PlanDifference difference = screen.finish();
  difference.not_compared = contents.not_compared;
  return difference;
}

}  // namespace planner::replan
