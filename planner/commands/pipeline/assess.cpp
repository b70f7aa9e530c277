#include "planner/commands/pipeline/assess.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <set>

#include "planner/analysis/application/find_parts.hpp"
#include "planner/analysis/capacity/unseen_nodes.hpp"
#include "planner/analysis/distribution/manager_advice.hpp"
#include "planner/analysis/distribution/quorum_advice.hpp"
#include "planner/analysis/geodns/dns_in_verdict.hpp"
#include "planner/analysis/links/analyse_quorum.hpp"
#include "planner/analysis/links/round_trips.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/commands/pipeline/add_findings.hpp"
#include "planner/commands/pipeline/assumed_nodes.hpp"
#include "planner/commands/pipeline/find_hazards.hpp"
#include "planner/commands/pipeline/find_quorums.hpp"
#include "planner/commands/pipeline/memory_needed.hpp"
#include "planner/commands/pipeline/open_stacks.hpp"
#include "planner/commands/pipeline/open_values.hpp"
#include "planner/input/compose/read_compose.hpp"
#include "planner/input/guesses/explain_guesses.hpp"
#include "planner/input/intake/file_kind.hpp"
#include "planner/input/layout/read_spec.hpp"
#include "planner/input/live/live_cluster.hpp"
#include "planner/input/live/places.hpp"
#include "planner/input/live/read_dump.hpp"
#include "planner/input/stackfile/placeholder_services.hpp"
#include "planner/input/stackfile/spread_labels.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "planner/rules/run_rules.hpp"
#include "planner/rules/wording/keep_in_place.hpp"

namespace planner::pipeline {
namespace {

/// Returns the errors in the compose files.
std::vector<text::Finding> load_services(model::Cluster& cluster, std::string_view file,
                                         const model::InputFiles& inputs) {
  cluster.today = inputs.today;
  cluster.shared.insert(cluster.shared.end(), inputs.places.shared.begin(), inputs.places.shared.end());
  std::vector<text::Finding> errors;
  const bool has_files = !cluster.compose.empty() || cluster.lists_stacks();
  const bool needs_placeholders = !has_files && cluster.services.empty();
  const bool has_values = !cluster.stacks.empty() && (inputs.variables || !cluster.stacks.front().env_files.empty());
  if (has_files || (!cluster.stacks.empty() && (!needs_placeholders || has_values)))
    errors = compose::read_compose(cluster, file, inputs);
  if (needs_placeholders) cluster.services = stackfile::placeholder_services(cluster.topology);
  layout::name_bases(cluster.bases, errors);
  return errors;
}

/// Returns the errors of a spec together with those in the values of its services, so that one run shows them all.
std::vector<text::Finding> with_errors_of_services(layout::Reading reading, std::string_view file,
                                                   const model::InputFiles& inputs) {
  std::vector<text::Finding>& errors = reading.findings;
  if (!reading.unfinished || reading.unfinished->stacks.empty()) return errors;
  std::set<std::pair<int, int>> lines;
  for (const text::Finding& error : errors) lines.emplace(error.where.file, error.where.line);
  for (text::Finding& error : load_services(*reading.unfinished, file, inputs))
    if (compose::is_error_of_spec(error, file) && !lines.contains({error.where.file, error.where.line}))
      errors.push_back(std::move(error));
  std::ranges::stable_sort(errors, {}, &text::Finding::where);
  return errors;
}

void add_labels_to_be_set(const model::PlaceLabels& places, live::Swarm& dump) {
  if (places.to_be_set.empty()) return;
  const std::vector<std::string> names = live::node_names(dump);
  for (std::size_t i = 0; i < dump.nodes.size(); ++i)
    for (auto [label, end] = places.to_be_set.equal_range(names[i]); label != end; ++label) {
      std::vector<live::Label>& labels = dump.nodes[i].labels;
      if (std::ranges::count(labels, label->second.first, &live::Label::key) == 0)
        labels.push_back({label->second.first, label->second.second, dump.nodes[i].where});
    }
}

/// Facts::stack_texts.
std::vector<std::string> texts_of_stacks(const model::Cluster& cluster) {
  std::vector<std::string> texts(cluster.compose_source.files.size());
  for (const model::StackSource& stack : cluster.stacks) {
    for (std::size_t i = 0; i < stack.files.size(); ++i) texts[stack.files[i] + 1] = stack.input->texts[i];
    for (std::size_t i = 0; i < stack.followed_files.size(); ++i)
      texts[stack.followed_files[i] + 1] = stack.input->followed_texts[i];
  }
  return texts;
}

Opened invalid_spec(const model::Cluster& cluster, std::vector<text::Finding> errors) {
  layout::name_bases(cluster.bases, errors);
  return {std::nullopt, std::move(errors), {}};
}

Opened limited_to(const std::string& stack, Opened opened, std::string_view file) {
  if (stack.empty() || !opened.cluster) return opened;
  std::set<std::string> names;
  for (const model::StackSource& source : opened.cluster->stacks)
    names.insert(source.given ? source.prefix : source.name);
  for (const model::ServiceRole& role : opened.cluster->roles) names.insert(role.stack);
  names.erase("");
  if (stack != model::implied_stack(*opened.cluster)) opened.cluster->only_stack = stack;
  if (const model::StackSource* source = model::find_stack(*opened.cluster, stack); source && source->optional) {
    opened.cluster->goals.application.clear();
    opened.cluster->goals.availability.reset();
  }
  if (names.contains(stack)) return opened;
  const std::string known =
      names.empty() ? "" : "name one of " + text::enumerate({names.begin(), names.end()}) + ", or ";
  return {std::nullopt,
          {{.rule = "unknown-reference",
            .message = fmt::format("--stack {}: the input has no stack of this name", text::shortened(stack)),
            .file = std::string(file),
            .help = known + "write NAME=FILE to give a file to a stack"}},
          {}};
}

Opened read_and_open_dump(std::string_view text, std::string_view file, const model::InputFiles& inputs) {
  live::DumpReading reading = live::read_dump(text, file);
  if (!reading.dump) return {std::nullopt, std::move(reading.findings), {}};
  return open_dump(std::move(*reading.dump), inputs);
}

}  // namespace

Opened open_dump(std::string_view text, std::string_view file, const model::InputFiles& inputs) {
  if (std::optional<text::Finding> refused = intake::refuse_kind(text, file, intake::Wanted::dump))
    return {std::nullopt, {std::move(*refused)}, {}};
  return read_and_open_dump(text, file, inputs);
}

Opened open_dump(live::Swarm dump, const model::InputFiles& inputs) {
  const std::string file = dump.file;
  if (std::vector<text::Finding> mixed = rules::run_rules({.dump = &dump}, rules::voids_dump); !mixed.empty())
    return {std::nullopt, std::move(mixed), {}, std::move(dump)};
  add_labels_to_be_set(inputs.places, dump);
  const live::Places places = live::find_places(dump, inputs.places);
  if (!places.error.empty())
    return {std::nullopt,
            {{.rule = "invalid-value",
              .message = places.error,
              .file = places.error_line > 0 ? inputs.places.file : file,
              .where = {.line = std::max(places.error_line, 1)}}},
            {}};
  Opened opened{live::make_cluster(dump, places), {}, {}, std::move(dump)};
  opened.compose = load_services(*opened.cluster, file, inputs);
  if (std::optional<text::Finding> refused =
          refuse_large_cluster(*opened.cluster, file, live::all_tasks(*opened.dump).size()))
    return {std::nullopt, {std::move(*refused)}, {}};
  add_quorums_and_roles(*opened.cluster, file, &*opened.dump);
  opened.swarm_now = outage::swarm_now(*opened.dump, *opened.cluster);
  return opened;
}

namespace {

Opened open_all_stacks(std::string_view text, std::string_view file, const model::InputFiles& inputs) {
  if (!inputs.stacks.empty() && inputs.stacks.front().name == file) return open_stacks(std::nullopt, file, inputs);
  if (!inputs.stacks.empty()) return open_stacks(read_layout(text, file, inputs), file, inputs);
  if (std::optional<text::Finding> refused = intake::refuse_kind(text, file, intake::Wanted::layout))
    return {std::nullopt, {std::move(*refused)}, {}};
  if (intake::kind_of("-", text) == intake::FileKind::dump) return read_and_open_dump(text, file, inputs);
  layout::Reading reading = guesses::read_spec_with_advice(text, file, inputs.read);
  if (!reading.cluster) return {std::nullopt, with_errors_of_services(std::move(reading), file, inputs), {}};
  Opened opened = open_services(std::move(*reading.cluster), file, inputs);
  if (!opened.cluster || !opened.compose.empty()) return opened;
  std::vector<text::Finding> errors = check_declared_quorums(*opened.cluster, reading.quorums, file);
  if (!errors.empty()) return invalid_spec(*opened.cluster, std::move(errors));
  return opened;
}

}  // namespace

Opened read_layout(std::string_view text, std::string_view file, const model::InputFiles& inputs) {
  if (std::optional<text::Finding> refused = intake::refuse_kind(text, file, intake::Wanted::layout))
    return {std::nullopt, {std::move(*refused)}, {}};
  if (intake::kind_of("-", text) == intake::FileKind::dump) return read_and_open_dump(text, file, inputs);
  layout::Reading reading = guesses::read_spec_with_advice(text, file, inputs.read);
  return {std::move(reading.cluster), std::move(reading.findings), {}};
}

Opened open_layout(std::string_view text, std::string_view file, const model::InputFiles& inputs) {
  return limited_to(inputs.only_stack, open_all_stacks(text, file, inputs), file);
}

std::vector<text::Finding> errors_for_deploy(const model::Cluster& cluster, std::vector<text::Finding> compose) {
  std::ranges::copy(cluster.compose_source.absent_env_files, std::back_inserter(compose));
  std::ranges::copy(cluster.compose_source.unnamed_builds, std::back_inserter(compose));
  return compose;
}

Opened open_services(model::Cluster cluster, std::string_view file, const model::InputFiles& inputs) {
  Opened opened{std::move(cluster), {}, {}};
  opened.compose = load_services(*opened.cluster, file, inputs);
  if (const auto large = std::ranges::find(opened.compose, "too-large", &text::Finding::rule);
      large != opened.compose.end())
    return {std::nullopt, {*large}, {}};
  if (std::ranges::any_of(opened.compose,
                          [&](const text::Finding& each) { return compose::is_error_of_spec(each, file); }))
    return invalid_spec(*opened.cluster, std::move(opened.compose));
  if (std::optional<text::Finding> refused = refuse_large_cluster(*opened.cluster, file))
    return {std::nullopt, {std::move(*refused)}, {}};
  stackfile::add_spread_labels(*opened.cluster);
  model::Cluster& whole = *opened.cluster;
  use_names_of_stacks(whole);
  // Without its services, a quorum would seem to have no members.
  const auto is_absent = [&](const std::string& name) {
    return !std::ranges::binary_search(whole.services, name, {}, &model::Service::name);
  };
  if (!opened.compose.empty())
    std::erase_if(whole.quorums, [&](const auto& quorum) { return std::ranges::any_of(quorum.services, is_absent); });
  if (std::vector<text::Finding> errors = add_quorums_and_roles(whole, file); !errors.empty())
    return invalid_spec(whole, std::move(errors));
  record_variable_assumptions(whole);
  return opened;
}

namespace {

model::Cluster all_up(model::Cluster cluster) {
  for (model::Pool& pool : cluster.topology.pools) pool.down = false;
  return cluster;
}

bool some_manager_down(const model::Topology& topology) {
  return std::ranges::any_of(topology.pools,
                             [](const model::Pool& pool) { return pool.down && pool.role == model::Role::manager; });
}

}  // namespace

void judge_quorum(rules::Facts& facts, const Ask& ask) {
  const model::Cluster& cluster = facts.cluster;
  const bool damaged = some_manager_down(cluster.topology);
  facts.quorum =
      damaged ? links::analyse_quorum(all_up(cluster), ask.within) : links::analyse_quorum(cluster, ask.within);
  if (!facts.quorum) return;
  if (damaged) facts.now = quorum::count_quorum(cluster, ask.within);
  if (ask.depth >= Depth::findings) {
    const std::vector<model::NodeIndex> managers = model::managers_of(cluster.topology);
    const links::SiteMap map = links::map_sites(cluster, managers);
    facts.one_away = quorum::find_one_away(cluster, damaged ? *facts.now : *facts.quorum);
    facts.partitions = links::name_partitions(cluster, map, ask.within);
    facts.latency = links::judge_latency(cluster, map, managers);
    if (ask.depth >= Depth::report || cluster.goals.downtime) facts.loss = chance::judge_loss(cluster, map, managers);
  }
  facts.limits = failure::judge_limits(cluster.goals, *facts.quorum, facts.latency, facts.loss);
}

void judge_network(rules::Facts& facts) {
  facts.edges = edges::judge_edges(facts.cluster);
  facts.endpoints = edges::endpoints_of(facts.cluster);
  if (!facts.cluster.dns) return;
  facts.dns = geodns::make_decision_table(facts.cluster);
  facts.dns_weaknesses = geodns::find_weaknesses(facts.cluster, *facts.dns);
  facts.load = geodns::judge_load(facts.cluster, *facts.dns, facts.edges);
}

void judge_fitting(rules::Facts& facts) {
  facts.mesh = edges::mesh_traffic(facts.cluster, facts.stack);
  edges::follow_mesh(facts.endpoints, facts.mesh);
  if (facts.quorum) facts.capacity = capacity::judge_capacity(facts.cluster, facts.stack);
  // Without labels, every node counts as having each. That proves no shortage.
  if (facts.cluster.topology.labels_unknown && facts.capacity && facts.capacity->now.fits == capacity::Fits::no)
    facts.capacity = capacity::judge_capacity(facts.cluster, capacity::with_fewest_tasks(facts.stack));
  add_hazards_of_tasks(facts);
  facts.application = geodns::find_application(facts.cluster, facts.stack);
  facts.verdict = application::find_verdict(facts.cluster, facts.application);
  facts.stacks = application::find_stack_verdicts(facts.cluster, facts.application, facts.verdict);
  facts.workers = application::find_workers(facts.cluster.topology, facts.application, facts.verdict);
}

void advise_on_all_quorums(rules::Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  if (!cluster.has_layout()) return;
  if (cluster.control == model::Control::centralized && !facts.advice.managers)
    facts.advice.managers = distribution::advise_on_managers(cluster, distribution::nodes_in_use(facts.application));
  const stackfile::SwarmNodes nodes = stackfile::swarm_nodes(cluster.topology);
  for (std::size_t i = 0; i < facts.application.parts.size(); ++i) {
    const application::Part& part = facts.application.parts[i];
    if (part.kind != application::PartKind::quorum || part.members.needs < 2) continue;
    const distribution::QuorumCandidates room =
        distribution::candidates_of_quorum(cluster, nodes, facts.application, part);
    if (auto found = distribution::advise_on_quorum(cluster, facts.application, facts.verdict, part, room))
      facts.advice.quorums.emplace(i, std::move(found->advice));
  }
}

namespace {

void find_advice(rules::Facts& facts, const Ask& ask) {
  const model::Cluster& cluster = facts.cluster;
  if (ask.depth >= Depth::fixes) facts.fixes = advice::find_fixes(facts.judged(), assume_nodes, ask.scope);
  rules::keep_fixes_in_place(facts);
  facts.unless_shared = advice::find_shared_folders(facts.judged());
  if (cluster.control == model::Control::centralized && facts.quorum &&
      distribution::needs_advice(cluster, *facts.quorum, facts.limits))
    facts.advice.managers = distribution::advise_on_managers(cluster, distribution::nodes_in_use(facts.application));
}

void judge_availability(rules::Facts& facts, const Ask& ask) {
  const model::Cluster& cluster = facts.cluster;
  if (!availability::has_failure_rates(cluster) || (ask.depth < Depth::report && !cluster.goals.availability)) return;
  facts.availability = availability::find_availability(cluster, facts.application);
  if (ask.depth >= Depth::report)
    facts.after_fixes = advice::availability_after(facts.judged(), facts.fixes, facts.advice.managers);
}

/// Whoever reviews the stack file may not read the report.
void note_empty_restarts(rules::Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  if (!cluster.is_planned() || cluster.control != model::Control::centralized) return;
  const stackfile::DataPlaces places(facts.stack);
  const auto has_local_data = [&](const model::Service& service) {
    return !service.as_written && places.of(service).may_stay_behind();
  };
  if (std::ranges::none_of(facts.stack.services, has_local_data)) return;
  std::map<std::string, std::vector<std::string>> keys;
  for (const application::Part& part : application::find_parts(cluster, facts.stack).parts)
    if (part.service.restarts_empty && !part.is_member())
      keys[part.stack].push_back(model::Service{.name = part.id, .stack = part.stack}.key());
  for (const auto& [stack, names] : keys)
    (stack.empty() ? facts.stack.notes : facts.notes_on_stacks[stack])
        .push_back(fmt::format(
            "After the loss of a node, Swarm may start {} without the data. swarmplan report says how to prevent that.",
            text::enumerate(names)));
}

/// After the capacity, which knows the losses that leave too little room.
std::vector<failure::ServiceLoss> judge_service_losses(const rules::Facts& facts) {
  if (facts.dump && live::nothing_runs(*facts.dump)) return {};
  std::vector<std::string> crowded;
  if (facts.capacity)
    for (const capacity::LevelCapacity& level : facts.capacity->levels)
      if (level.failing > 0 && level.worst && !level.worst->lost.empty()) crowded.push_back(level.worst->lost.front());
  std::vector<failure::ServiceLoss> losses = failure::worst_service_losses(facts.cluster, facts.stack, crowded);
  for (failure::ServiceLoss& loss : losses) rules::keep_in_place(facts.swarm_now, loss.forecast.mend);
  return losses;
}

/// Finds what builds on the verdict.
void judge_further(report::Report& report, const Ask& ask) {
  rules::Facts& facts = report.facts;
  find_advice(facts, ask);
  judge_availability(facts, ask);
  if (ask.depth < Depth::report) return;
  facts.lost_data = application::find_lost_data(facts.cluster, facts.application, facts.verdict);
  if (ask.depth == Depth::details && facts.quorum && facts.compose_errors.empty() && !facts.cluster.has_given_stacks())
    report.services = judge_service_losses(facts);
}

}  // namespace

Assessed assess(std::string_view text, std::string_view file, const model::InputFiles& inputs, const Ask& ask) {
  return assess(open_layout(text, file, inputs), file, inputs, ask);
}

Assessed assess(Opened opened, std::string_view file, const model::InputFiles& inputs, const Ask& ask) {
  if (!opened.cluster) return {std::nullopt, std::move(opened.errors), {}};

  report::Report report;
  rules::Facts& facts = report.facts;
  facts.file = file;
  facts.spec_from_plan = inputs.spec_from_plan;
  facts.typed = inputs.typed;
  facts.with_stack_files = ask.with_stack_files;
  facts.cluster = std::move(*opened.cluster);
  facts.dump = std::move(opened.dump);
  facts.swarm_now = std::move(opened.swarm_now);
  facts.compose_errors = std::move(opened.compose);
  facts.shared_option = inputs.places.shared;
  if (ask.depth >= Depth::fixes) facts.stack_texts = texts_of_stacks(facts.cluster);

  const bool makes_stack = ask.depth >= Depth::stack, runs_rules = ask.depth >= Depth::findings;
  if (runs_rules) judge_quorum(facts, ask);
  if (runs_rules) judge_network(facts);
  if (makes_stack) facts.stack = stackfile::make_stack(facts.cluster);
  if (makes_stack) note_empty_restarts(facts);
  if (makes_stack) facts.crossings = residency::judge_residency(facts.cluster, facts.stack);
  const bool checks_files = runs_rules || (makes_stack && ask.file_rules != FileRules::none);
  std::vector<SingleStack> singles = checks_files ? single_stacks(facts.cluster, inputs) : std::vector<SingleStack>();
  const bool judges = ask.depth >= Depth::verdict ||
                      (runs_rules && (facts.cluster.has_layout() || capacity::may_fit_nowhere(facts.stack.services)));
  if (judges) find_hazards(facts.cluster, facts.stack, singles);
  if (judges) judge_fitting(facts);
  if (!facts.cluster.has_layout()) facts.quorum.reset();  // its managers are made up

  // The single stacks are large, so they are checked and released before the search for fixes.
  std::vector<text::Finding> on_conversion = findings_on_conversion(singles);
  StackFindings found{.refused = facts.compose_errors};
  if (makes_stack && ask.file_rules != FileRules::none) found = check_stacks(facts, std::move(singles), inputs, ask);
  if (judges) judge_further(report, ask);
  if (runs_rules) add_findings(facts, std::move(on_conversion), found);
  for (std::vector<text::Finding>* findings : {&found.kept, &found.refused, &facts.compose_errors}) {
    keep_to_one_stack(facts, *findings);
    if (facts.cluster.stacks.size() > 1) rules::drop_copies(*findings);
    layout::name_bases(facts.cluster.bases, *findings);
  }
  for (auto& [stack, findings] : found.refused_by_stack) layout::name_bases(facts.cluster.bases, findings);
  report.findings = std::move(found.kept);
  return {std::move(report), {}, std::move(found.refused), std::move(found.allowed), std::move(found.refused_by_stack)};
}

}  // namespace planner::pipeline
