// Reads each file by its kind, then judges specs and dumps one by one, and stack files together.
#include "planner/commands/lint/lint.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "planner/analysis/drift/match_nodes.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/commands/lint/guessed_stacks.hpp"
#include "planner/commands/lint/join_dumps.hpp"
#include "planner/commands/lint/lint_stacks.hpp"
#include "planner/commands/lint/on_all_cores.hpp"
#include "planner/commands/lint/shared_files.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/commands/pipeline/check_stacks.hpp"
#include "planner/commands/pipeline/memory_needed.hpp"
#include "planner/commands/pipeline/merge_stacks.hpp"
#include "planner/input/intake/file_kind.hpp"
#include "planner/input/intake/pasted_causes.hpp"
#include "planner/input/live/task_slots.hpp"
#include "planner/input/stackfile/named_files.hpp"
#include "planner/input/stackfile/read_stack.hpp"
#include "planner/output/report/story/story.hpp"
#include "planner/output/report/verdict/live_state.hpp"
#include "planner/rules/run_rules.hpp"
#include "planner/rules/wording/keep_in_place.hpp"

namespace planner::lint {
namespace {

void append(std::vector<text::Finding>& to, std::vector<text::Finding> from) {
  to.insert(to.end(), std::make_move_iterator(from.begin()), std::make_move_iterator(from.end()));
}

void append(Linted& linted, rules::Checked checked) {
  append(linted.findings, std::move(checked.findings));
  linted.allowed += static_cast<int>(checked.allowed.size());
}

/// "nodes.json: 3 managers, 4 workers, 2 services with 6 tasks; zone from the node label zone"
std::string looked_at(const model::Cluster& cluster, const live::Swarm& dump) {
  const model::RoleCounts counts = model::count_roles(cluster.topology);
  std::string words = fmt::format("{}: {}, {}", dump.file, text::counted(counts.manager, "manager"),
                                  text::counted(counts.worker + counts.loadbalancer, "worker"));
  if (!dump.services.empty())
    words += fmt::format(", {} with {}", text::counted(static_cast<int>(dump.services.size()), "service"),
                         text::counted(static_cast<int>(live::all_tasks(dump).size()), "task"));
  const bool has_labels = dump.nodes.front().source == live::NodeSource::inspect;
  const std::string places = report::places_words(*cluster.live);
  return words + "; " + (!places.empty() ? places : has_labels ? "no node has a label for its zone" : "no zones");
}

std::string judged_as(const model::Cluster& cluster) {
  const std::string stack = model::implied_stack(cluster);
  return fmt::format("The stack files were judged as {}, on the resources that other tasks have not reserved.",
                     stack.empty()                   ? "the stacks that --stack names"
                     : stack == model::kUnknownStack ? "a new stack"
                                                     : "an update of the stack " + text::visible_text(stack));
}

stackfile::StackReading read_files(const text::Sources& sources, const std::vector<std::string>& files,
                                   const model::InputFiles& inputs) {
  if (files.size() > 1)
    return pipeline::merge_stacks(sources, files, inputs.variables, pipeline::MergedBy::deploy, inputs.lacks_values);
  stackfile::StackReading reading = stackfile::read_stack_file(sources.at(files.front()), files.front());
  if (!reading.stack || !inputs.variables) return reading;
  return pipeline::with_values(std::move(*reading.stack), *inputs.variables, inputs.lacks_values);
}

/// Docker may accept a stack that swarmplan cannot judge as a whole, so that alone is not an error.
void excuse_unread(pipeline::Assessed& assessed, Linted& linted) {
  const text::Finding& first = assessed.report->facts.compose_errors.front();
  linted.looked_at.push_back(
      text::visible_text(fmt::format("What the stack of {} survives was not checked, because of line {}: {}.",
                                     first.file, first.where.line, first.message)));
  std::vector<text::Finding>& findings = assessed.report->findings;
  std::erase_if(findings, [](const text::Finding& finding) { return finding.rule == "invalid-compose"; });
  for (const text::Finding& finding : findings)
    linted.invalid = linted.invalid || rules::find_rule(finding.rule) == nullptr;
}

/// Files that each give one service an image are alternatives, or different stacks.
bool may_be_merged(const std::vector<stackfile::StackFile>& files) {
  std::set<std::string_view> keys;
  for (const stackfile::StackFile& file : files)
    for (const model::Service& service : file.services)
      if (service.image.is_given() && !keys.insert(service.name).second) return false;
  return true;
}

/// A merged stack has the name of its first file, so a finding in a later one needs the name of that file.
void name_files(const std::vector<std::string>& files, std::vector<text::Finding>& findings) {
  for (text::Finding& finding : findings)
    if (finding.file == files.front() && finding.where.file > 1 && at(finding.where.file) <= files.size())
      finding.file = files[at(finding.where.file - 1)];
}

bool has_stack_files(const text::Sources& sources, const LintInput& input) {
  const auto is_stack = [&](const std::string& name) {
    return intake::kind_of(name, sources.at(name)) == intake::FileKind::stack;
  };
  return !input.merged.empty() || !input.stacks.empty() || std::ranges::any_of(input.order, is_stack) ||
         std::ranges::any_of(input.found, is_stack);
}

struct Reader {
  Linted linted{};
  const model::InputFiles& inputs;
  pipeline::Ask ask;
  StackJudge layouts;
  std::vector<stackfile::StackFile> stacks{};  // those that were named, and are checked each by itself
  std::vector<std::string> used{};             // compose files of the specs
  std::set<std::string> listed{};              // those of them that are deployed as they are written
  std::string spec{};                          // the name of the last valid one
  std::optional<model::Cluster> planned{};     // its layout
  SharedFiles shared{};
  std::optional<live::Swarm> dump{};  // the last one
  outage::SwarmNow swarm_now{};      // what is down in it
  int specs = 0, dumps = 0;

  /// Returns the names of the stack files among them.
  std::vector<std::string> read_named(const text::Sources& sources, const LintInput& input, const JoinedDump& joined) {
    std::vector<std::string> stack_names;
    for (const std::string& name : input.order) {
      if (name == joined.name) read_dump(name, joined.text);
      if (name == joined.name || is_part_of(joined, name)) continue;
      const std::string& text = sources.find(name)->second;
      const intake::FileKind kind = intake::kind_of(name, text);
      if (refuse_other_kind(name, text, kind)) continue;
      switch (kind) {
        case intake::FileKind::stack: stack_names.push_back(name); break;
        case intake::FileKind::dump: read_dump(name, text); break;
        case intake::FileKind::unknown: refuse(name); break;
        case intake::FileKind::spec: read_spec(name, text); break;
      }
    }
    std::erase_if(stack_names, [&](const std::string& name) { return listed.contains(text::path_from("", name)); });
    return stack_names;
  }
  /// Checks the files of `loose` without assuming that they are deployed together. They are compared with the stacks
  /// of `named`, which are checked elsewhere.
  void check_loose(const text::Sources& sources, const std::vector<StackFiles>& loose,
                   const std::vector<StackFiles>& named = {}) {
    std::vector<stackfile::StackReading> readings(loose.size());
    on_all_cores(loose.size(), [&](std::size_t i) { readings[i] = read_files(sources, loose[i].files, inputs); });
    std::vector<const StackFiles*> read;
    std::vector<stackfile::StackFile> beside;
    for (const StackFiles& stack : named)
      if (stackfile::StackReading reading = read_files(sources, stack.files, inputs); reading.stack)
        beside.emplace_back(std::move(*reading.stack)).file = stack.files.front();
    const std::size_t first = beside.size();
    for (std::size_t i = 0; i < loose.size(); ++i) {
      if (!accept(readings[i], loose[i].files)) continue;
      read.push_back(&loose[i]);
      beside.emplace_back(std::move(*readings[i].stack)).file = loose[i].files.front();
      if (dump) add_written_services(beside.back());
    }
    std::vector<LooseFile> files;
    for (std::size_t i = 0; i < read.size(); ++i) files.push_back({beside[first + i], read[i]->files, beside});
    std::vector<rules::Checked> checked = layouts.check(files);
    for (std::size_t i = 0; i < checked.size(); ++i) {
      name_files(read[i]->files, checked[i].findings);
      append(linted, std::move(checked[i]));
    }
    std::ranges::move(std::span(beside).subspan(first), std::back_inserter(stacks));
  }
  /// Checks the stacks of one Swarm together. Only the rules on files apply to one stack without nodes, and to files
  /// that cannot be parsed.
  void check_swarm(const text::Sources& sources, const std::vector<StackFiles>& swarm) {
    const bool is_alone =
        swarm.size() == 1 && swarm.front().stack.empty() && layouts.layout_of(swarm.front().files.front()) == nullptr;
    pipeline::Assessed assessed = is_alone ? pipeline::Assessed() : layouts.assess(swarm);
    if (!assessed.report) {
      for (const StackFiles& stack : swarm) check_loose(sources, {stack});
      return;
    }
    if (!assessed.compose.empty()) excuse_unread(assessed, linted);
    rules::Facts& facts = assessed.report->facts;
    if (facts.dump) swarm_now = std::move(facts.swarm_now);
    if (facts.dump && dump && live::has_tasks(*dump) && pipeline::nodes_shown(facts) == pipeline::NodesShown::all)
      linted.looked_at.push_back(judged_as(facts.cluster));
    append(linted, {std::move(assessed.report->findings), std::move(assessed.allowed)});
  }
  /// `names` are the stack files that were given without -c and --stack.
  void check_named(const text::Sources& sources, const LintInput& input, const std::vector<std::string>& names) {
    std::vector<StackFiles> unnamed, certain = input.stacks;
    for (const std::string& name : names) {
      const auto with_recipes = input.with_recipes.find(name);
      unnamed.push_back({"", with_recipes == input.with_recipes.end() ? std::vector{name} : with_recipes->second});
    }
    if (!input.merged.empty()) unnamed.push_back({"", input.merged});
    if (unnamed.size() == 1 && input.found.empty())
      certain.insert(certain.begin(), unnamed.front());
    else if (!unnamed.empty())
      check_loose(sources, unnamed, input.stacks);
    for (const std::vector<StackFiles>& swarm : layouts.by_swarm(certain)) check_swarm(sources, swarm);
    if (unnamed.size() < 2 || !may_be_merged(stacks) || layouts.layout_of(names.front()) == nullptr ||
        layouts.by_swarm(unnamed).size() > 1)
      return;
    unnamed.insert(unnamed.end(), input.stacks.begin(), input.stacks.end());
    if (add_guessed_findings(layouts, unnamed, linted))
      linted.looked_at.emplace_back(
          "Some findings are only info, because they hold if the files are deployed together. To say that they are, "
          "name each with -c or --stack NAME=FILE.");
  }
  /// Returns whether the file clearly is something else than its name says. YAML that parses is not invalid.
  bool refuse_other_kind(const std::string& name, const std::string& text, intake::FileKind kind) {
    if (kind == intake::FileKind::spec || kind == intake::FileKind::dump) return false;  // opening them tells
    std::optional<text::Finding> refused = intake::refuse_kind(text, name, intake::Wanted::stack);
    if (!refused) return false;
    linted.invalid = linted.invalid || kind != intake::FileKind::stack || !stackfile::read_stack_file(text, name).stack;
    linted.findings.push_back(std::move(*refused));
    return true;
  }
  /// A compose file of a spec is not deployed as it is.
  void report_as_saved(const LintInput& input, const std::vector<std::string>& named) {
    std::set<std::string_view> deployed(named.begin(), named.end());
    deployed.insert(listed.begin(), listed.end());
    deployed.insert(input.merged.begin(), input.merged.end());
    for (const StackFiles& given : input.stacks) deployed.insert(given.files.begin(), given.files.end());
    for (const FoundFile& file : linted.found)
      if (!file.left_alone && intake::kind_of(file.file, "") == intake::FileKind::stack &&
          std::ranges::find(used, file.file) == used.end())
        deployed.insert(file.file);
    for (const auto& [name, files] : input.with_recipes)
      if (deployed.contains(name)) deployed.insert(files.begin(), files.end());
    for (const text::Finding& finding : input.as_saved)
      if (deployed.contains(finding.file)) linted.findings.push_back(finding);
  }
  void refuse(const std::string& name) {
    linted.invalid = true;
    linted.findings.push_back({"unknown-file",
                               text::Severity::error,
                               "this is neither a spec nor a stack file nor a snapshot",
                               name,
                               {},
                               "",
                               "name specs *.toml, stack files *.yml or *.yaml, and snapshots *.json"});
  }
  void read_spec(const std::string& name, const std::string& text) {
    ++specs;
    pipeline::Assessed assessed = judge(pipeline::open_layout(text, name, inputs), name);
    layouts.add_spec(name, text, assessed);
    take(std::move(assessed));
  }
  void read_dump(const std::string& name, const std::string& text) {
    ++dumps;
    pipeline::Assessed assessed = judge(pipeline::open_dump(text, name, inputs), name);
    layouts.add_dump(name, text, assessed);
    take(std::move(assessed));
  }
  pipeline::Assessed judge(pipeline::Opened opened, const std::string& name) {
    const bool lost = opened.dump && live::lacks_leader(*opened.dump);  // a finding on the Swarm, not on the file
    pipeline::Assessed assessed = pipeline::assess_with_findings(std::move(opened), name, inputs, ask);
    linted.invalid = linted.invalid || (!assessed.report && !lost);
    return assessed;
  }
  /// Takes the findings of a layout, and remembers what it has.
  void take(pipeline::Assessed assessed) {
    if (!assessed.report) return append(linted.findings, std::move(assessed.errors));
    rules::Facts& facts = assessed.report->facts;
    const std::vector<std::string>& files = facts.cluster.compose_source.files;
    shared.add(facts.file, files, assessed.report->findings);
    append(linted, {std::move(assessed.report->findings), std::move(assessed.allowed)});
    if (facts.dump) {
      linted.looked_at.push_back(looked_at(facts.cluster, *facts.dump));
      for (const std::string& sentence : live::limits_of(*facts.dump))
        linted.looked_at.push_back(text::visible_text(sentence));
      swarm_now = std::move(facts.swarm_now);
      dump = std::move(facts.dump);
      return;
    }
    used.insert(used.end(), files.begin(), files.end());
    for (std::size_t i = 0; i < facts.cluster.compose.size(); ++i)
      if (facts.cluster.stacks[facts.cluster.compose[i].stack].as_written) listed.insert(files[i + 1]);
    spec = facts.file;
    planned = std::move(facts.cluster);
  }
  /// Takes the findings of a reading, and looks at the files that its stack names. Returns whether it has a stack.
  bool accept(stackfile::StackReading& reading, const std::vector<std::string>& merged) {
    linted.invalid = linted.invalid || !reading.stack;
    append(linted.findings, std::move(reading.findings));
    if (!reading.stack) return false;
    stackfile::look_up_sizes(*reading.stack, inputs.size);
    std::vector<text::Finding> of_env_files = stackfile::look_up_env_files(*reading.stack, inputs);
    pipeline::name_origins(of_env_files, merged);
    append(linted.findings, std::move(of_env_files));
    return true;
  }
  void compare_nodes() {
    const model::Cluster& layout = *planned;
    const std::vector<model::NodeIndex> nodes = drift::match_nodes(layout.topology, *dump).absent;
    const rules::AbsentNodes absent{spec, layout.topology, nodes};
    rules::Checked checked{rules::run_rules({.absent = &absent}), {}};
    checked.allowed = rules::silence(checked.findings, spec, layout.allowances, inputs.today);
    append(linted, std::move(checked));
    linted.looked_at.emplace_back(
        "Only the host names of the spec and the Swarm were compared: swarmplan drift SPEC SNAPSHOT lists all "
        "differences.");
  }
  /// The stack files may show data that the dump does not.
  void add_written_services(const stackfile::StackFile& stack) {
    const yaml::YamlValue* volumes = stack.root.get("volumes");
    const stackfile::DataPlaces places(volumes == nullptr ? std::span<const yaml::YamlField>() : volumes->entries,
                                       inputs.places.shared);
    outage::add_written_services(stack.services, {}, places, std::string(model::kUnknownStack), swarm_now);
  }
};

}  // namespace

std::vector<std::string>& files_of_stack(std::vector<StackFiles>& stacks, const std::string& stack) {
  const auto found = std::ranges::find(stacks, stack, &StackFiles::stack);
  return found != stacks.end() ? found->files : stacks.emplace_back(StackFiles{stack, {}}).files;
}

Linted lint(const text::Sources& sources, const LintInput& input, const model::InputFiles& inputs) {
  using pipeline::FileRules;
  const pipeline::Ask ask{.depth = pipeline::Depth::fixes,
                          .file_rules = input.practice ? FileRules::with_practice : FileRules::usual,
                          .with_stack_files = has_stack_files(sources, input)};
  Reader reader{.inputs = inputs, .ask = ask, .layouts = StackJudge(sources, input, inputs, ask)};
  const JoinedDump joined = join_dumps(sources, input.order);
  std::vector<std::string> stack_names = reader.read_named(sources, input, joined);
  FoundFiles found(sources, input.found);
  for (const std::string& name : found.specs) reader.read_spec(name, sources.find(name)->second);
  for (const std::string& name : found.dumps)
    reader.read_dump(name, (found.joined.contains(name) ? found.joined : sources).find(name)->second);
  reader.shared.name_specs(reader.linted.findings);
  const live::NodeSource source = reader.dump ? reader.dump->nodes.back().source : live::NodeSource::inspect;
  if (reader.dump && reader.dumps == 1 && reader.specs == 1 && !reader.spec.empty() &&
      source <= live::NodeSource::node_ls)
    reader.compare_nodes();
  reader.check_named(sources, input, stack_names);
  rules::keep_in_place(reader.swarm_now, reader.linted.findings);
  live::name_files(reader.linted.findings, live::files_in(joined.text, joined.name));
  for (const auto& [name, text] : found.joined) live::name_files(reader.linted.findings, live::files_in(text, name));
  if (!input.merged.empty()) stack_names.push_back(input.merged.front());  // the others are judged on its layout
  for (const StackFiles& given : input.stacks) stack_names.push_back(given.files.front());
  for (std::string& name :
       found.judge_services(std::move(reader.stacks), reader.used, inputs, reader.layouts, input, reader.linted))
    stack_names.push_back(std::move(name));
  if (found.may_meet && input.stacks_of_folders)
    add_findings_of_folders(reader.layouts, input, sources, reader.used, reader.linted);
  reader.report_as_saved(input, stack_names);
  intake::name_pasted_causes(reader.linted.findings, sources);
  if (std::string line = reader.layouts.without_layout(std::move(stack_names)); !line.empty())
    reader.linted.looked_at.push_back(std::move(line));
  std::vector<std::string> all = input.order;
  all.insert(all.end(), input.merged.begin(), input.merged.end());
  for (const StackFiles& given : input.stacks) all.insert(all.end(), given.files.begin(), given.files.end());
  all.insert(all.end(), input.found.begin(), input.found.end());
  pipeline::sort_by_files(reader.linted.findings, all);
  if (reader.specs > 1 || input.stacks.size() > 1 || (ask.with_stack_files && !reader.used.empty()))
    rules::drop_copies(reader.linted.findings);
  pipeline::cut_many_findings(reader.linted.findings);
  return std::move(reader.linted);
}

}  // namespace planner::lint
