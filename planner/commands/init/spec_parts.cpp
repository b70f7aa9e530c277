#include "planner/commands/init/spec_parts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <tuple>

#include "planner/base/text/visible_text.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/input/layout/format_spec.hpp"
#include "planner/input/stackfile/read_stack.hpp"
#include "planner/output/reference/starter_spec.hpp"
#include "planner/rules/run_rules.hpp"

namespace planner::init {
namespace {

std::array<std::string, 2> goals_for(std::string_view level) {
  return {fmt::format("survive = {{ {0} = 1 }}  # the managers keep their quorum if any one {0} fails\n", level),
          fmt::format("application = {{ {0} = 1 }}  # the application works if any one {0} fails\n", level)};
}

/// Each mount has a line of its own, so that the user can remove it.
std::string volumes_lines(const std::vector<NewMount>& mounts) {
  std::string lines = "volumes = [\n";
  for (const NewMount& mount : mounts)
    lines +=
        fmt::format("  {},  # {}\n", toml_text::TomlLanguage::quote(mount.entry), text::visible_text(mount.comment));
  return lines + "]\n";
}

bool meets_its_goals(const pipeline::Assessed& assessed) {
  const auto is_on_goal = [](const text::Finding& each) {
    const rules::Rule* rule = rules::find_rule(each.rule);
    return rule != nullptr && rules::group_of(*rule).name == "goals";
  };
  return assessed.report && std::ranges::none_of(assessed.report->findings, is_on_goal);
}

/// Returns the errors, and the warnings that a service may not start. It leaves out the common ones that other nodes
/// would not change, because each trial of nodes takes as long as a report.
std::vector<text::Finding> flaws_of(const SpecParts& parts, SpecJudge& judge) {
  const auto assessed = judge.assess(parts);
  std::vector<text::Finding> findings = assessed->report ? assessed->report->findings : assessed->errors;
  std::erase_if(findings, [](const text::Finding& each) {
    const rules::Rule* rule = rules::find_rule(each.rule);
    const bool may_not_start = rule != nullptr && rule->harm == model::Harm::start;
    using enum rules::RuleId;
    const rules::RuleId id = rules::id_of(each);
    return id == image_missing || id == network_too_small || id == volume_left_behind ||
           each.severity < (may_not_start ? text::Severity::warning : text::Severity::error);
  });
  return findings;
}

/// A service without a node weighs most, because it hides its other flaws. An error weighs more than any warnings.
std::tuple<std::ptrdiff_t, std::ptrdiff_t, std::size_t> weight_of(const std::vector<text::Finding>& flaws) {
  return {std::ranges::count(flaws, rules::RuleId::service_unplaceable, rules::id_of),
          std::ranges::count(flaws, text::Severity::error, &text::Finding::severity), flaws.size()};
}

/// Files with errors give the spec no services, but `lint` still compares their constraints with the nodes.
void add_unread_services(model::Cluster& cluster, const model::FileLookup& read) {
  for (const model::ComposeFile& file : cluster.compose)
    if (const auto stack = stackfile::read_stack_file(read(file.name).text.value_or(""), file.name).stack)
      cluster.services.insert(cluster.services.end(), stack->services.begin(), stack->services.end());
}

/// Some services need more of their nodes than their constraints say. Returns true if the findings show one.
bool add_unwritten_needs(const std::vector<text::Finding>& flaws, std::vector<model::Service>& services) {
  bool has_added = false;
  for (const text::Finding& flaw : flaws) {
    const auto service = std::ranges::find(services, flaw.place, &model::Service::name);
    if (service == services.end()) continue;
    if (rules::id_of(flaw) == rules::RuleId::swarm_asked_on_worker)
      service->constraints.push_back({"node.role == manager", service->where});
    else if (rules::id_of(flaw) == rules::RuleId::start_first_deadlock)
      service->replicas = model::bounded(service->count() + 1LL);
    else
      continue;
    has_added = true;
  }
  return has_added;
}

}  // namespace

std::string SpecParts::text() const {
  std::string spec = reference::head_of_starter_spec() + "[goals]  # lint reports a missed goal as an error\n" + goals;
  if (!name.empty() || !nodes.cluster_keys.empty()) spec += "\n[cluster]\n" + name + nodes.cluster_keys;
  spec += fmt::format("\n{}\n{}\n{}\n", labels, nodes.tables, stacks);
  ServiceLines tables = services;
  for (const auto& [service, list] : mounts) tables[service] += volumes_lines(list);
  for (const auto& [service, lines] : tables)
    if (!lines.empty()) spec += fmt::format("[services.{}]\n{}\n", toml_text::toml_key(service).text(), lines);
  return layout::format_spec(spec);
}

std::shared_ptr<const pipeline::Assessed> SpecJudge::assess(const SpecParts& parts) {
  if (std::string text = parts.text(); text != text_) {
    last_ = std::make_shared<const pipeline::Assessed>(pipeline::assess(text, "cluster.toml", inputs));
    text_ = std::move(text);
  }
  return last_;
}

std::size_t count_refusals(const pipeline::Assessed& assessed) {
  if (!assessed.report) return assessed.errors.size();
  const auto is_refusal = [](const text::Finding& each) {
    const rules::Rule* rule = rules::find_rule(each.rule);
    return each.severity == text::Severity::error && rule != nullptr && rule->refused;
  };
  return assessed.compose.size() +
         static_cast<std::size_t>(std::ranges::count_if(assessed.report->findings, is_refusal)) -
         assessed.report->facts.cluster.compose_source.unnamed_builds.size();
}

NodesText fitting_nodes(SpecParts parts, SpecJudge& judge) {
  parts.nodes = plain_nodes();
  pipeline::Opened opened = pipeline::open_layout(parts.text(), "cluster.toml", judge.inputs);
  if (!opened.cluster || opened.cluster->compose.empty()) return parts.nodes;
  model::Cluster& cluster = *opened.cluster;
  if (!opened.compose.empty()) add_unread_services(cluster, judge.inputs.read);
  const NodesText as_written = parts.nodes = nodes_for_services(cluster);
  const std::vector<text::Finding> flaws = flaws_of(parts, judge);
  if (!add_unwritten_needs(flaws, cluster.services)) return as_written;
  parts.nodes = nodes_for_services(cluster);
  return weight_of(flaws_of(parts, judge)) < weight_of(flaws) ? parts.nodes : as_written;
}

std::optional<NodesText> better_nodes(SpecParts parts, SpecJudge& judge) {
  const std::vector<text::Finding> flaws = flaws_of(parts, judge);
  if (flaws.empty()) return std::nullopt;
  parts.nodes = in_new_swarm(fitting_nodes(parts, judge));
  return weight_of(flaws_of(parts, judge)) < weight_of(flaws) ? std::optional(parts.nodes) : std::nullopt;
}

std::shared_ptr<const pipeline::Assessed> state_met_goals(SpecParts& parts, SpecJudge& judge) {
  const pipeline::Opened layout = pipeline::read_layout(parts.text(), "cluster.toml", judge.inputs);
  const bool has_zones = layout.cluster && std::ranges::count(layout.cluster->topology.places, model::Level::zone,
                                                              &model::Place::level) > 1;
  const auto [of_managers, of_application] = goals_for(has_zones ? "zone" : "node");
  const std::string not_met = "# The next goal is not met yet. `swarmplan report` says what it needs.\n# ";
  if (!meets_its_goals(*judge.assess({.name = parts.name, .nodes = parts.nodes, .goals = of_managers}))) {
    parts.goals = not_met + of_managers;
    return nullptr;
  }
  parts.goals = of_managers + of_application;
  auto assessed = judge.assess(parts);
  if (!meets_its_goals(*assessed) || !assessed->compose.empty()) parts.goals = of_managers + not_met + of_application;
  return assessed;
}

void suggest_first_goal(SpecParts& parts) { parts.goals = "# " + goals_for("node").front(); }

}  // namespace planner::init
