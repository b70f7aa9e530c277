#pragma once
// A rule: the mistake that it finds, its consequence, its cure, and examples.
#include <span>
#include <string_view>
#include <variant>
#include <vector>

#include "planner/rules/allow.hpp"
#include "planner/rules/by_hand.hpp"
#include "planner/rules/facts.hpp"
#include "planner/rules/judged_stack.hpp"
#include "planner/text/finding.hpp"
#include "planner/text/source_file.hpp"
#include "planner/text/text_edit.hpp"
#include "planner/yaml/yaml_text.hpp"

namespace planner::rules {

/// A service of a stack file.
struct ServiceInFile {
  const stackfile::StackFile& stack;
  const stackfile::StackFileService& service;
  const yaml::YamlField& written;               // the same service with all its keys, as in the file
  const capacity::StackRoom* room = nullptr;    // where it may run on `layout`; null without a spec
  const model::Cluster& layout;                 // of the spec given with the file; otherwise empty
  std::span<const stackfile::StackFile> files;  // all that are judged together, as docker stack deploy -c A -c B
};

/// A stack file, and its analysis on the layout of a spec.
struct FileAndLayout {
  const stackfile::StackFile& stack;
  const capacity::StackOnLayout* judged = nullptr;  // null without a spec
  const model::Cluster& layout;                     // of the spec given with the file; otherwise empty
  std::span<const stackfile::StackFile> files;      // all that are judged together, as docker stack deploy -c A -c B
};

/// An allow comment.
struct AllowanceInFile {
  const text::Allowance& allowance;
  std::string_view today = {};  // "2026-12-31"; empty: unknown
  bool unused = false;          // its rule was applied, and it silenced nothing
};

template <typename Input>
using CheckOf = std::vector<text::Finding> (*)(const Input&);

/// A function from one input to its findings. The type of the argument selects the input, and the rule runs once for
/// each input of that type:
/// - Facts: the layout of a spec or dump, with all that is known of it. Never run on stack files.
/// - StackFile, FileAndLayout: each stack file. ServiceInFile: each service of each stack file.
/// - JudgedStack: each stack with a known capacity: the spec's own, and those of files given with it.
/// - AllowanceInFile: each allow comment, of the spec and of stack files.
/// - Dump: the running Swarm, together with the rules on Facts.
/// The caller fills in `rule` and `file`; for a service
/// `place`, if empty; for an allow comment `where`.
using Check = std::variant<std::monostate, CheckOf<Facts>, CheckOf<stackfile::StackFile>, CheckOf<ServiceInFile>,
                           CheckOf<FileAndLayout>, CheckOf<JudgedStack>, CheckOf<AllowanceInFile>, CheckOf<live::Dump>>;

/// A finding in a stack file, for `lint --fix`.
struct ToMend {
  const yaml::YamlText& content;
  const stackfile::StackFile& stack;  // the same file
  const text::Finding& finding;
  bool merged = false;  // other files are deployed with it, and win over it or lose to it
};

/// The change of the text that removes the finding. Without edits people have to.
struct Mend {
  std::vector<text::TextEdit> edits = {};
  bool safe = true;  // false: right only if a guess is, or if other files and programs do not need the old form
};

struct Rule {
  std::string_view name;       // the bad thing: "quorum-lost-with-domain"
  text::Severity severity;     // the highest possible one; each Finding has its own
  bool refused = false;        // an error means that `docker stack deploy` or the engine refuses it
  bool in_story = false;       // the report's verdict, table or cure covers it completely
  bool on_layout = false;      // compares a stack file with a layout; for a plan, the rules on specs do that
  bool wider = false;          // finds more in a stack file if a layout or other files are given with it
  bool running = false;        // a rule on stack files that also judges the services of a dump
  std::string_view summary;    // one line
  std::string_view why;        // the consequence, with numbers and source
  std::string_view fix;        // what to change; required
  std::string_view automatic;  // what `lint --fix` does, or the reason why it does nothing (by_hand.hpp); required
  std::span<const text::SourceFile> bad,
      good;  // minimal inputs: shown by `explain`, in docs, and run as the rule's test
  Check check;
  Check also = {};                        // for a rule on two kinds of input
  Mend (*mend)(const ToMend&) = nullptr;  // for findings in stack files
};

/// The rules of one folder, planner/rules/NAME/.
struct RuleGroup {
  std::string_view name;
  std::string_view title;
  std::span<const Rule* const> rules;  // by name
};

/// All rules by group. CMake generates the array: see registry.cmake.
std::span<const Rule* const> all_rules();

std::span<const RuleGroup> rule_groups();

/// Returns null for an unknown name.
const Rule* find_rule(std::string_view name);

/// The group of the rule, named after its folder.
const RuleGroup& group_of(const Rule& rule);

struct Checked {
  std::vector<text::Finding> findings;
  std::vector<Allowed> allowed;  // silenced by comments
};

/// Applies all rules on a layout, of a spec or dump. Findings are sorted by position, then by rule.
Checked check_spec(const Facts& facts);

/// The same for stack files, without the rules on layouts. Sorted by file, then as above. Comments that silence nothing
/// are findings too.
Checked check_files(const Facts& facts);

/// Findings on comments in the spec that silence nothing. `allowed`: all that comments silenced in it.
std::vector<text::Finding> check_unused(const Facts& facts, std::span<const Allowed> allowed);

/// Findings of the rules that need only a stack file, including allowed ones, in the order of the rules.
std::vector<text::Finding> check_alone(const Facts& facts);

/// The findings of one rule on StackFile or FileAndLayout, without a layout.
std::vector<text::Finding> check_file(const Rule& rule, const stackfile::StackFile& stack);

/// Like check_alone, for the rules that are `refused`.
std::vector<text::Finding> check_refused(const Facts& facts);

/// Like check_alone, for the rules that are `running`.
std::vector<text::Finding> check_running(const Facts& facts);

/// The finding that the dump mixes several Swarms, if it does. No other verdict on it holds then.
std::vector<text::Finding> check_one_swarm(const live::Dump& dump);

/// Findings on `facts.absent`.
Checked check_absent(const Facts& facts);

}  // namespace planner::rules
