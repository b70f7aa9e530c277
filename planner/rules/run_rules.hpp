#pragma once
// Runs the rules, and applies allow comments to their findings.
#include <span>
#include <string_view>
#include <vector>

#include "planner/rules/allow.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules {

/// What is to be judged. Every part is optional, and a rule runs on the parts that its check function takes.
struct Inputs {
  const Facts* facts = nullptr;               // a spec or a dump, with its stack and its allow comments
  const live::Dump* dump = nullptr;           // a dump that has no facts yet
  const AbsentNodes* absent = nullptr;        // the result of comparing a spec with a dump
  std::span<const FileAndLayout> files = {};  // stack files, with their services and their allow comments
  std::span<const UnusedAllowance> unused = {};
  std::string_view today = {};  // "2026-12-31", for the allow comments of `files`; if empty, none expires
};

using RuleFilter = bool (*)(const Rule&);

/// The advice in the folder practice/, which is given only on request.
bool is_practice(const Rule& rule);

/// All other rules.
bool runs_by_default(const Rule& rule);

/// The default rules that need neither a spec nor a layout.
bool needs_only_files(const Rule& rule);

/// The rules that decide whether a dump can be judged at all.
inline bool voids_dump(const Rule& rule) { return rule.voids_dump; }

/// The findings of the rules that `filter` accepts, in the order of the registry, including those that a comment
/// allows. Rules only read their inputs, so several threads may call this at once.
std::vector<text::Finding> run_rules(const Inputs& inputs, RuleFilter filter = runs_by_default);

/// Removes the findings that another one says already, also one that is allowed: see Finding::same_as.
void drop_repeated(std::vector<text::Finding>& findings, std::span<const Allowed> allowed);

/// Sorts by file, position and rule.
void sort_findings(std::vector<text::Finding>& findings);

/// The valid comments of `file` that silenced nothing in `allowed`, although their rule is one that `ran` accepts.
std::vector<UnusedAllowance> unused_allowances(std::string_view file, std::span<const text::Allowance> allowances,
                                               std::span<const Allowed> allowed, std::string_view today,
                                               RuleFilter ran);

struct Checked {
  std::vector<text::Finding> findings;
  std::vector<Allowed> allowed;  // silenced by comments
};

/// Sets aside the findings that the comments of `stack` allow, reports the comments that allow nothing, and sorts the
/// result. `ran` is the filter that gave `findings`.
Checked apply_allowances(std::vector<text::Finding> findings, const stackfile::StackFile& stack, std::string_view today,
                         RuleFilter ran = runs_by_default);

}  // namespace planner::rules
