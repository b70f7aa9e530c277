#pragma once
// A rule: the mistake that it finds, its consequence, its fix, and examples.
#include <span>
#include <string_view>
#include <variant>
#include <vector>

#include "planner/analysis/application/data_needs.hpp"
#include "planner/analysis/capacity/capacity.hpp"
#include "planner/analysis/capacity/stack_room.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/base/text/sources.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "planner/input/stackfile/stack_file.hpp"
#include "planner/rules/allow.hpp"
#include "planner/rules/facts.hpp"

namespace planner::rules {

using model::RuleId;

/// A service of a stack file.
struct ServiceInFile {
  const stackfile::StackFile& stack;
  const model::Service& service;
  const yaml::YamlField& written;               // the same service with all its keys, as in the file
  const capacity::StackRoom* room = nullptr;    // where it may run on `layout`; null without a spec
  const model::Cluster& layout;                 // of the spec given with the file; otherwise empty
  std::span<const stackfile::StackFile> files;  // all that are judged together, as docker stack deploy -c A -c B
  std::string_view stack_name = {};             // as in FileAndLayout
};

/// What the evaluator says about the data of the services of one stack.
struct NeedsOfStack {
  const application::DataNeeds* all = nullptr;  // null: the application was not judged
  std::string_view prefix = {};                 // as in StackSource
};

/// A stack file, and its analysis on the layout of a spec.
struct FileAndLayout {
  const stackfile::StackFile& stack;
  const capacity::StackOnLayout* judged = nullptr;  // null without a spec
  const model::Cluster& layout;                     // of the spec given with the file; otherwise empty
  std::span<const stackfile::StackFile> files;      // all that are judged together, as docker stack deploy -c A -c B
  bool swarm_judged = false;  // the rules on the whole Swarm say whether its tasks fit, so no rule needs to estimate it
  /// traefiks_in(files), so that each of many files need not search all others. Null: a rule searches them itself.
  const std::vector<const model::Service*>* traefiks = nullptr;
  bool one_swarm = false;  // the stacks of `files` certainly run together
  std::string_view stack_name = {};  // empty unless the user has named the stack
  NeedsOfStack needs = {};
};

/// The services of all stacks, and whether their tasks fit.
struct JudgedStack {
  const stackfile::Stack& stack;
  const capacity::Capacity& capacity;
  const model::Cluster& layout;
};

/// The position of a stack's service in the spec. The parts of a split service share one header.
text::SourceRange where_of(const stackfile::Stack& stack, std::string_view service);

/// An allow comment.
struct AllowanceInFile {
  const text::Allowance& allowance;
  std::string_view today = {};  // "2026-12-31"; empty: unknown
};

/// An allow comment that silenced nothing, although its rule ran.
struct UnusedAllowance {
  const text::Allowance& allowance;
  std::string_view file;
};

/// The nodes of a spec that the dump given with it lacks.
struct AbsentNodes {
  std::string_view file;  // the spec
  const model::Topology& topology;
  std::span<const model::NodeIndex> nodes;
};

template <typename Input>
using CheckOf = std::vector<text::Finding> (*)(const Input&);

/// A function from one input to its findings. The type of the argument selects the input, and the rule runs once for
/// each input of that type:
/// - Facts: the layout of a spec or dump, with all that is known of it. Never run on stack files.
/// - StackFile, FileAndLayout: each stack file. ServiceInFile: each service of each stack file.
/// - JudgedStack: the services of Facts, or of a file that is judged by itself, if their capacity is known.
/// - AllowanceInFile: each allow comment, of the spec and of stack files.
/// - UnusedAllowance: each of these comments that silenced nothing, after the other rules ran.
/// - Dump: the running Swarm, together with the rules on Facts.
/// - AbsentNodes: a spec that is given with a dump.
/// run_rules fills in `rule` and `file`; for a service `place`, if empty; for an allow comment `where`.
using Check = std::variant<std::monostate, CheckOf<Facts>, CheckOf<stackfile::StackFile>, CheckOf<ServiceInFile>,
                           CheckOf<FileAndLayout>, CheckOf<JudgedStack>, CheckOf<AllowanceInFile>,
                           CheckOf<UnusedAllowance>, CheckOf<live::Swarm>, CheckOf<AbsentNodes>>;

// lint_fix/mend.hpp defines what `lint --fix` gives a rule, and what it gets back.
struct ToMend;
struct Mend;

/// Has what `swarmplan explain RULE` prints. In each text, a paragraph is one line.
struct RulePage {
  std::string_view summary;    // `summary` describes the mistake in one line.
  std::string_view why;        // `why` explains the consequence, with numbers and a source.
  std::string_view fix;        // `fix` tells the user what to change.
  std::string_view automatic;  // `automatic` says what `lint --fix` does, or why it does nothing.
  /// These files are the smallest input with the mistake, and also test the rule.
  std::span<const text::SourceFile> bad;
  std::span<const text::SourceFile> good;  // These files are the same input without the mistake.
};

/// The build makes each rule from its page, planner/rules/checks/GROUP/NAME.md. The list in the head of the page sets
/// the fields: `reads` names the arguments of its functions `check`, and `flags` the fields that are true.
struct Rule {
  std::string_view name;       // the bad thing: "quorum-lost-with-domain"
  RuleId id = RuleId::other;
  text::Severity severity = text::Severity::error;  // the highest possible one; each Finding has its own
  model::Harm harm = model::Harm::unstated;  // what its finding can do to a service: see hazards.hpp
  std::string_view only_if = {};  // the condition of a verdict, if the harm is not certain; {} stands for the services
  bool judged = false;         // the rule reads the harm from the facts of the judge, which needs no finding to know it
  bool refused = false;        // an error means that `docker stack deploy` or the engine refuses it
  /// Its errors that have Finding::settings keep `plan`, `stack` and `deploy` from going on, until a comment allows
  /// them.
  bool stops_stack = false;
  bool in_story = false;       // the report's verdict, table or cure covers it completely
  bool in_advice = false;      // its warnings and hints are steps of the report too, as errors are
  bool on_layout = false;      // compares a stack file with a layout; for a plan, the rules on specs do that
  bool on_all_stacks = false;  // its check of Facts also covers the stacks that are deployed as written
  bool wider = false;          // finds more in a stack file if a layout or other files are given with it
  bool running = false;        // a rule on stack files that also judges the services of a dump
  bool on_defaults = false;    // skips values with a variable, so default-unusable runs it on their defaults
  bool on_keys = false;  // it is about the keys of a file as they are written, not about the services that they give
  bool minor_hints = false;    // few users act on its hints, so lint lists them only on request
  bool fix_has_command = false;  // so the fixes for several places are not joined, and each can be copied
  bool advises_move = false;     // Its fix may move tasks, as do those of the group "placement".
  bool at_service_name = false;  // In a stack file, its findings are at the name of a service, and not at its replicas.
  bool converted_away = false;   // The conversion of a Compose file removes the mistake.
  bool head_is_premise = false;  // The head of its message does not say what is wrong, so lint adds the summary.
  bool on_route = false;         // It finds a broken route of a reverse proxy, which clients outside the Swarm need.
  RulePage page = {};
  Check check = {};
  Check also = {};                        // for a rule on two kinds of input
  Mend (*mend)(const ToMend&) = nullptr;  // for findings in stack files
};

/// The rules of one folder, planner/rules/checks/NAME/.
struct RuleGroup {
  std::string_view name;
  std::string_view title;
  std::span<const Rule* const> rules;  // by name
};

/// All rules by group. The build generates the array: see embed_pages.cmake.
std::span<const Rule* const> all_rules();

std::span<const RuleGroup> rule_groups();

/// Also takes the name of a rule that another has replaced. Returns null for an unknown name.
const Rule* find_rule(std::string_view name);

/// Returns RuleId::other also for an error of form, which has no rule.
RuleId id_of(const text::Finding& finding);

/// Returns the name of a rule that has an id.
std::string_view rule_name(RuleId id);

/// The group of the rule, named after its folder.
const RuleGroup& group_of(const Rule& rule);

}  // namespace planner::rules
