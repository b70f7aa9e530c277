#pragma once
// Runs the lint rules, and applies allow comments to their findings. An allow comment, or allowance, has the form
// `# swarmplan: allow RULE because REASON`; it silences findings and may have an expiry date. Rules check stack files,
// specs (TOML descriptions of a cluster's nodes and zones) and dumps (Docker's output about a running Swarm). A
// FileAndLayout is a parsed stack file with the spec, if any, that was given with it. An Allowed is a silenced finding
// with the positions of the comments that silence it.
#include <span>
#include <string_view>
#include <vector>

#include "planner/rules/allow.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules {

/// Inputs lists the inputs to check. Every field is optional. A rule runs only if its kind of input is given: a rule on
/// dumps, for example, needs a dump. Pass a dump either in `facts` or in `dump`; one that is in both is checked twice.
struct Inputs {
  const Facts* facts = nullptr;       // `facts` points to an analysed spec or dump, with its stack and allow comments.
  const live::Swarm* dump = nullptr;  // `dump` points to a dump that has not been analysed yet.
  const AbsentNodes* absent = nullptr;           // `absent` lists the nodes of a spec that the running Swarm lacks.
  std::span<const FileAndLayout> files = {};     // Each stack file comes with its services and allow comments.
  std::span<const UnusedAllowance> unused = {};  // These allow comments silenced nothing in an earlier run.
  /// This date, such as "2026-12-31", decides which allow comments of `files` have expired. If it is empty, none has.
  std::string_view today = {};
};

/// A filter returns true for the rules to run. The next five functions are filters.
using RuleFilter = bool (*)(const Rule&);

/// Returns true for the best-practice rules in the folder practice/, which run only on request.
bool is_practice(const Rule& rule);

/// Returns true for every rule outside practice/.
bool runs_by_default(const Rule& rule);

/// Returns true for the rules on goals, capacity and weak parts, which depend on all stacks of the Swarm.
bool needs_all_stacks(const Rule& rule);
/// Returns true for the default rules that need only stack files, and no description of the nodes.
bool needs_only_files(const Rule& rule);

/// Returns true for the rules whose findings, such as a lost quorum, make any other analysis of a dump meaningless.
inline bool voids_dump(const Rule& rule) { return rule.id == RuleId::several_swarms || rule.id == RuleId::quorum_lost; }

/// Runs the rules that `filter` accepts, in the order of all_rules(). Returns all findings, including those that a
/// comment allows. Rules only read their inputs, so several threads may call this function at once.
std::vector<text::Finding> run_rules(const Inputs& inputs, RuleFilter filter = runs_by_default);

/// Removes each finding whose mistake another rule already reports as a warning or error, either in `findings` or
/// silenced in `allowed`. Each finding lists in Finding::same_as the rules that report the same mistake.
void drop_repeated(std::vector<text::Finding>& findings, std::span<const Allowed> allowed);

/// Removes the findings that an earlier one equals. Specs may share files, and so may stacks.
void drop_copies(std::vector<text::Finding>& findings);

/// Returns true for an error of a rule with Rule::stops_stack that names the settings which do its harm.
bool stops_its_stack(const text::Finding& finding);

/// Sorts by file, position and rule.
void sort_findings(std::vector<text::Finding>& findings);

/// Returns the valid allow comments of `file` that silenced none of the findings in `allowed`, although their rule has
/// run. `ran` accepts the rules that have run.
std::vector<UnusedAllowance> unused_allowances(std::string_view file, std::span<const text::Allowance> allowances,
                                               std::span<const Allowed> allowed, std::string_view today,
                                               RuleFilter ran);

/// Returns true if a comment on any line of the spec, of its files, or in `more` allows the rule. That is for a finding
/// that has no line, because only the machines show it.
bool is_allowed_anywhere(const Facts& facts, RuleId id, std::span<const text::Allowance> more = {});

/// Checked separates the findings to report from the silenced ones.
struct Checked {
  std::vector<text::Finding> findings;
  std::vector<Allowed> allowed;  // Allow comments have silenced these findings.
};

/// Sets aside the findings that the comments of `stack` allow, reports the comments that allow nothing, and sorts the
/// result. `ran` is the filter that gave `findings`.
Checked apply_allowances(std::vector<text::Finding> findings, const stackfile::StackFile& stack, std::string_view today,
                         RuleFilter ran = runs_by_default);

}  // namespace planner::rules
