#include "planner/commands/pipeline/rehearse.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include "planner/analysis/failure/application_after.hpp"
#include "planner/analysis/quorum/quorum.hpp"
#include "planner/base/docker/address.hpp"
#include "planner/base/text/terminal_text.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/commands/drills/booted.hpp"
#include "planner/commands/drills/drill_verdict.hpp"
#include "planner/commands/drills/drills.hpp"
#include "planner/commands/drills/rehearsal_report.hpp"
#include "planner/commands/drills/zone_distances.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/commands/pipeline/find_hazards.hpp"
#include "planner/commands/pipeline/rehearsed_application.hpp"
#include "planner/input/guesses/explain_guesses.hpp"
#include "planner/input/intake/file_kind.hpp"
#include "planner/input/live/import_spec.hpp"
#include "planner/input/stackfile/rehearsable.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "planner/output/deployment/service_files.hpp"
#include "planner/output/report/story/outlook.hpp"
#include "planner/output/report/story/report.hpp"
#include "planner/output/runbook/quorum_lost.hpp"
#include "planner/output/scripts/script_files.hpp"

namespace planner::pipeline {
namespace {

constexpr const char* kVariable = "rehearsal";  // for every variable that must have a value

std::string hosts_file(const drills::RehearsedEngines& engines) {
  std::string text;
  for (const drills::RehearsedEngine& engine : engines)
    if (!engine.address_given) text += engine.name + " " + engine.address + "\n";
  return text;
}

void add(std::vector<std::string>& sorted, const std::string& value) {
  const auto place = std::ranges::lower_bound(sorted, value);
  if (place == sorted.end() || *place != value) sorted.insert(place, value);
}

void fill_services(drills::RehearsalPlan& plan, const report::Report& report) {
  const model::Cluster& cluster = report.facts.cluster;
  if (cluster.services.empty()) return;
  plan.stack = deployment::emit_judged_stack(report);
  const stackfile::Stack& stack = report.facts.stack;
  plan.secrets = deployment::expected_objects(stack.secrets, stack.definitions.secrets);
  plan.configs = deployment::expected_objects(stack.configs, stack.definitions.configs);
  for (const std::string& network : deployment::expected_objects(stack.networks, stack.definitions.networks))
    if (std::ranges::find(stack.definitions.networks, network, &yaml::YamlField::key) !=
        stack.definitions.networks.end())
      plan.networks.push_back(network);
  model::Variables variables;
  for (const std::string& name : stackfile::variables_required(plan.stack)) {
    variables[name] = kVariable;
    plan.stack_environment.push_back(fmt::format("{}={}", name, kVariable));
  }
  for (const model::Service& service : cluster.services) {
    add(plan.images, stackfile::image_of(service, variables));
    drills::RehearsedService& own = plan.services.emplace_back(drills::RehearsedService{service.name, {}});
    for (const model::Service& part : stack.services)
      if (part.declared_name() == service.name) own.deployed.push_back(cluster.name + "_" + part.name);
  }
}

/// Adds the engines, the distances between them, and the files that make them a Swarm. `report` is that of the booted
/// layout.
void add_engines(PlannedRehearsal& planned, const report::Report& report, const RehearsalQuestion& question) {
  const rules::Facts& facts = report.facts;
  drills::RehearsalPlan& plan = planned.plan;
  plan.name = facts.cluster.name;
  plan.file = facts.file;
  plan.autolock = facts.cluster.autolock;
  plan.engines = drills::engines_of(facts.cluster);
  plan.hosts = hosts_file(plan.engines);
  plan.zones = drills::zones_of(plan.engines);
  plan.bootstrap = scripts::emit_bootstrap_script(report);
  if (!question.distance) return;
  plan.distances = drills::distances_between(facts.cluster, plan.zones);
  if (!plan.distances)
    planned.errors.push_back({{},
                              "",
                              fmt::format("{}: the spec has no round trips: add [latency], rtt_ms to the links, or "
                                          "location to the regions",
                                          facts.file)});
}

/// Returns why there is nothing to boot; empty if there is.
std::string refusal(const model::Cluster& cluster, std::string_view file) {
  if (cluster.control == model::Control::decentralized)
    return fmt::format("{}: the plan is decentralized: there is no Swarm whose loss could be rehearsed", file);
  if (model::managers_of(cluster.topology).empty())
    return fmt::format("{}: there is no manager, so no Swarm can be made", file);
  if (cluster.network.address_pools.empty())
    return fmt::format("{}: no address pool is free for the Swarm's own networks: set address_pool under [network]",
                       file);
  return "";
}

std::vector<std::string> notes_on(const model::Cluster& whole, const model::Cluster& booted) {
  std::vector<std::string> notes;
  const model::RoleCounts before = model::count_roles(whole.topology), after = model::count_roles(booted.topology);
  if (before.total() != after.total())
    notes.push_back(fmt::format(
        "Booted were {} of {} nodes: {} of {} workers, {} of {} load balancers, all managers; "
        "predictions are for those.",
        after.total(), before.total(), after.worker, before.worker, after.loadbalancer, before.loadbalancer));
  const auto scaling = std::ranges::count_if(
      whole.topology.pools, [](const model::Pool& pool) { return pool.scaling.has_value() && pool.in_swarm; });
  if (scaling > 0)
    notes.push_back(fmt::format("{} that scale by themselves were left out: their nodes have no names.",
                                text::counted(static_cast<int>(scaling), "pool")));
  return notes;
}

/// Replaces the CPUs and memory of the spec by those of this machine, since the engines report these.
void take_machine(model::Topology& topology, const RehearsalMachine& machine) {
  for (model::Pool& pool : topology.pools) {
    pool.cpus = machine.cpus;
    pool.memory = machine.memory;
    pool.arch = machine.arch;
    pool.generic.clear();
  }
}

/// Removes services that cannot run with the placeholder image, and returns the reasons, one sentence each.
void leave_out(model::Cluster& cluster, std::vector<std::string>& notes) {
  std::vector<std::pair<std::string, std::vector<std::string>>> groups;
  std::erase_if(cluster.services, [&](const model::Service& service) {
    const std::string reason = stackfile::cannot_be_rehearsed(service);
    if (reason.empty()) return false;
    auto group = std::ranges::find(groups, reason, [](const auto& each) { return each.first; });
    if (group == groups.end()) group = groups.insert(group, {reason, {}});
    group->second.push_back(service.name);
    return true;
  });
  for (const auto& [reason, names] : groups)
    notes.push_back(names.size() == 1 ? fmt::format("Service {} was left out: {}.", names.front(), reason)
                                      : fmt::format("{} services were left out, each because {}: {}.", names.size(),
                                                    reason, text::join(names, " and ")));
}

/// The placeholder image reads no file, so the paths of the single stacks do not matter.
void deploy_as_one_stack(model::Cluster& cluster, std::vector<std::string>& notes) {
  cluster.stacks = {{.name = cluster.name, .of_cluster = true}};
  for (model::ComposeFile& file : cluster.compose) file.stack = 0;
  cluster.objects.secrets.clear();
  cluster.objects.configs.clear();
  for (model::Service& service : cluster.services)
    if (service.other_keys.is_mapping()) yaml::take(service.other_keys, "env_file");
  notes.emplace_back("The services of all stacks ran as one stack. With --images, each stack is deployed by itself.");
}

std::map<model::Role, int> at_most_of(const std::vector<std::string>& scales,
                                      std::vector<model::QuestionError>& errors) {
  std::map<model::Role, int> at_most;
  for (const std::string& scale : scales)
    if (const std::optional<std::pair<model::Role, int>> read = drills::read_scale(scale))
      at_most[read->first] = read->second;
    else
      errors.push_back(
          {model::Asking::scale, scale, "write it as worker=N or loadbalancer=N; managers are never scaled"});
  return at_most;
}

/// The runbook for the machines that are booted: they are reached without tunnels, and may lack the spec's address.
runbook::StepsByHeading runbook_of(rules::Facts& facts, const drills::RehearsedEngines& engines) {
  facts.cluster.network.wireguard_port.reset();
  auto engine = engines.begin();
  for (model::Node& node : facts.cluster.topology.nodes)
    if (facts.cluster.topology.pools[node.pool].in_swarm && !(engine++)->address_given) node.address.clear();
  return (runbook::nothing_to_spare(facts.cluster, *facts.quorum) + runbook::quorum_lost_runbook(facts)).steps;
}

drills::DrillsAsked drills_asked(const RehearsalQuestion& question) {
  return {question.fail,    question.stop, question.drain, question.cut, question.all,
          question.one_way, question.slow, question.lossy, question.flap};
}

/// The drills, or the errors in the question.
std::vector<drills::Drill> drills_of(const rules::Facts& facts, const RehearsalQuestion& question,
                                     std::vector<model::QuestionError>& errors) {
  drills::DrillsChosen chosen =
      drills::choose_drills(facts.cluster, *facts.quorum, facts.stack, drills_asked(question));
  errors.insert(errors.end(), chosen.errors.begin(), chosen.errors.end());
  if (errors.empty() && chosen.drills.empty())
    errors.push_back(
        {{}, "", "nothing to try: this layout has no failure domain whose loss leaves anything", model::Asking::fail});
  return std::move(chosen.drills);
}

/// The engines of a rehearsal all start, those that are down in the dump too.
void note_nodes_down(const live::Swarm& dump, std::vector<std::string>& notes) {
  std::vector<std::string> down;
  for (const live::Node& node : dump.nodes)
    if (live::is_down(node)) down.push_back(live::name_of(node));
  if (!down.empty())
    notes.push_back(fmt::format("Every node was booted, also {}, which {} down in the snapshot.", text::enumerate(down),
                                down.size() == 1 ? "is" : "are"));
}

PlannedRehearsal plan_rehearsal_of_dump(std::string_view dump, std::string_view file, const RehearsalQuestion& question,
                                        const model::InputFiles& inputs) {
  const Opened opened = open_dump(dump, file, inputs);
  if (!opened.cluster) return {false, opened.errors, {}, {}, {}};
  PlannedRehearsal planned = plan_rehearsal(live::import_spec(*opened.dump, *opened.cluster), file, question, inputs);
  note_nodes_down(*opened.dump, planned.plan.notes);
  return planned;
}

/// Adds the application of `facts`, and the drills with what the report says of each.
void add_application_drills(PlannedRehearsal& planned, report::Report& report, const RehearsalQuestion& question,
                            const model::InputFiles& inputs, const std::set<std::string>& also_copied) {
  rules::Facts& facts = report.facts;
  find_hazards(facts.cluster, facts.stack, inputs);
  const application::Application application = failure::find_application(facts.cluster, facts.stack);
  drills::DrillsAsked asked = drills_asked(question);
  describe_application(planned, report, application, *question.application, inputs, also_copied);
  asked.update = services_to_update(planned, question.application->update);
  planned.plan.application->chooses_drills = asked.empty();
  drills::DrillsChosen chosen = drills::choose_drills(facts.cluster, application, asked);
  if (!facts.cluster.has_layout())
    for (model::QuestionError& error : chosen.errors)
      error.what += fmt::format(" (its nodes are {})", names_of_engines(planned.plan));
  std::ranges::move(chosen.errors, std::back_inserter(planned.errors));
  planned.plan.drills = std::move(chosen.drills);
}

/// Opens the input as `report` does. Variables that are not given are empty, as for `docker stack deploy`.
PlannedRehearsal plan_application_rehearsal(std::string_view text, std::string_view file,
                                            const RehearsalQuestion& question, model::InputFiles inputs) {
  if (!inputs.variables) inputs.variables.emplace();
  inputs.variables->emplace("PWD", question.application->working_folder);  // every shell sets it
  Opened opened = open_layout(text, file, inputs);
  if (!opened.cluster) return {false, std::move(opened.errors), {}, {}, {}};
  if (auto errors = errors_for_deploy(*opened.cluster, opened.compose); !errors.empty())
    return {false, std::move(errors), {}, {}, {}};
  const model::Cluster& whole = *opened.cluster;
  PlannedRehearsal planned;
  planned.valid = true;
  std::optional<model::Cluster> booted = drills::shrink_with_quorums(whole, at_most_of(question.scale, planned.errors));
  if (std::string reason = refusal(whole, file); !reason.empty())
    planned.errors.push_back({{}, "", std::move(reason)});
  else if (opened.dump && inputs.stacks.empty())
    planned.errors.push_back({{},
                              "",
                              fmt::format("{}: a running Swarm does not show all that a deploy needs; name your stack "
                                          "file too",
                                          file)});
  else if (std::ranges::all_of(whole.services, &model::Service::placeholder))
    planned.errors.push_back({{}, "", fmt::format("{}: has no services to rehearse; name your stack file too", file)});
  else if (!booted)
    planned.errors.push_back({model::Asking::scale, "", "this leaves out a node that is a member of a data quorum"});
  if (planned.errors.empty()) {
    report::Report report;
    rules::Facts& facts = report.facts;
    facts.file = file;
    facts.cluster = std::move(*booted);
    planned.plan.notes = notes_on(whole, facts.cluster);
    if (opened.dump) note_nodes_down(*opened.dump, planned.plan.notes);
    judge_quorum(facts, {.depth = Depth::stack});
    facts.stack = stackfile::make_stack(facts.cluster);
    planned.smaller = drills::smaller_layouts(whole);
    add_engines(planned, report, question);
    add_application_drills(planned, report, question, inputs, paths_from_working_folder(text, file, inputs));
  }
  planned.errors = model::visible(std::move(planned.errors));
  return planned;
}

}  // namespace

// The stages are those of assess.hpp. After the first, the layout shrinks to the nodes that are booted.
PlannedRehearsal plan_rehearsal(std::string_view text, std::string_view file, const RehearsalQuestion& question,
                                const model::InputFiles& inputs) {
  if (inputs.stacks.empty()) {
    if (std::optional<text::Finding> refused = intake::refuse_kind(text, file, intake::Wanted::layout, "rehearse"))
      return {false, {std::move(*refused)}, {}, {}, {}};
    if (intake::kind_of("-", text) == intake::FileKind::dump && !question.application)
      return plan_rehearsal_of_dump(text, file, question, inputs);
  }
  if (question.application) return plan_application_rehearsal(text, file, question, inputs);
  layout::Reading reading = guesses::read_spec_with_advice(text, file, inputs.read);
  if (!reading.cluster) return {false, std::move(reading.findings), {}, {}, {}};
  const model::Cluster& whole = *reading.cluster;
  PlannedRehearsal planned;
  planned.valid = true;
  if (std::string reason = refusal(whole, file); !reason.empty()) {
    planned.errors.push_back({{}, "", std::move(reason)});
    return planned;
  }
  report::Report report;
  rules::Facts& facts = report.facts;
  facts.file = file;
  Opened opened = open_services(drills::shrink(whole, at_most_of(question.scale, planned.errors)), file, inputs);
  if (!opened.cluster) return {false, std::move(opened.errors), {}, {}, {}};
  if (auto errors = errors_for_deploy(*opened.cluster, opened.compose); !errors.empty())
    return {false, std::move(errors), {}, {}, {}};
  facts.cluster = std::move(*opened.cluster);
  drills::RehearsalPlan& plan = planned.plan;
  plan.notes = notes_on(whole, facts.cluster);
  leave_out(facts.cluster, plan.notes);
  if (facts.cluster.lists_stacks()) deploy_as_one_stack(facts.cluster, plan.notes);
  if (question.machine) take_machine(facts.cluster.topology, *question.machine);
  judge_quorum(facts, {.depth = Depth::stack});
  facts.stack = stackfile::make_stack(facts.cluster);
  plan.drills = drills_of(facts, question, planned.errors);
  planned.errors = model::visible(std::move(planned.errors));
  if (!planned.errors.empty()) return planned;
  planned.smaller = drills::smaller_layouts(whole);
  add_engines(planned, report, question);
  drills::add_losses_for_good(plan);
  fill_services(plan, report);
  plan.runbook_steps = runbook_of(facts, plan.engines);
  return planned;
}

drills::RehearsalPlan plan_as_run(drills::RehearsalPlan plan, const drills::RehearsalSeen& seen) {
  plan.notes.insert(plan.notes.end(), seen.notes.begin(), seen.notes.end());
  if (!plan.application || !plan.application->chooses_drills) return plan;
  const std::vector<drills::Drill> candidates = std::exchange(plan.drills, {});
  for (const std::size_t chosen : seen.chosen) plan.drills.push_back(candidates[chosen]);
  return plan;
}

std::size_t wrong_predictions(const drills::RehearsalPlan& plan, const drills::RehearsalSeen& seen) {
  return drills::count_differing(plan, seen);
}

std::string print_rehearsal(const drills::RehearsalPlan& plan, const drills::RehearsalSeen& seen,
                            std::string_view format, int columns) {
  if (format == "json") return drills::emit_rehearsal_json(plan, seen);
  if (format == "junit") return drills::emit_rehearsal_junit(plan, seen);
  report::Story story = plan.application ? drills::application_story(plan, seen) : drills::rehearsal_story(plan, seen);
  story.columns = columns;
  return terminal_lines(report::story_text(story));
}

}  // namespace planner::pipeline
