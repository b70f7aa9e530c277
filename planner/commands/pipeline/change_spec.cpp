#include "planner/commands/pipeline/change_spec.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "planner/analysis/application/heartbeat_risk.hpp"
#include "planner/base/docker/heartbeat.hpp"
#include "planner/base/model/edit_topology.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/commands/pipeline/import_swarm.hpp"
#include "planner/input/layout/edit_managers.hpp"
#include "planner/input/layout/short_forms.hpp"
#include "planner/input/live/live_cluster.hpp"
#include "planner/output/report/story/outlook.hpp"
#include "planner/rules/rule.hpp"

namespace planner::pipeline {
namespace {

constexpr double kLatencyWorthSaying = 1.05;

/// Returns the properties that a machine keeps when its role changes. Its labels come from the same tables as its
/// hardware.
auto machine_of(const model::Topology& topology, model::NodeIndex index) {
  const model::Node& node = topology.nodes[index];
  const model::Pool& pool = topology.pools[node.pool];
  return std::tie(node.address, node.public_address, topology.places[pool.place].id, pool.cpus, pool.memory, pool.arch,
                  pool.os, pool.generic, pool.engine, pool.instance_type);
}

/// Returns the regions to which the new zone needs links: all, if the spec has links and the zone's region is new.
std::vector<std::string> regions_to_link(const model::Cluster& cluster, const std::string& zone) {
  if (cluster.links.empty() ||
      std::ranges::count(cluster.topology.places, zone.substr(0, zone.rfind('.')), &model::Place::id) > 0)
    return {};
  std::vector<std::string> regions;
  for (const model::Place& place : cluster.topology.places)
    if (place.level == model::Level::region && !place.edge) regions.push_back(place.id);
  return regions;
}

/// Returns the ID of each domain whose loss stops the managers.
std::set<std::string> fatal_ids(const rules::Facts& facts) {
  std::set<std::string> ids;
  if (!facts.quorum) return ids;
  for (const quorum::DomainQuorum& domain : facts.quorum->domains)
    if (domain.side < facts.quorum->majority) ids.insert(facts.cluster.topology.domains[domain.domain].id);
  return ids;
}

void add_harm(const advice::EvaluatedCluster& before, const advice::EvaluatedCluster& after,
              report::Suggestion& suggestion) {
  const std::vector<std::string> clauses =
      advice::what_gets_worse(advice::summary_of(before), advice::summary_of(after));
  suggestion.worse.insert(suggestion.worse.end(), clauses.begin(), clauses.end());
  suggestion.harm += clauses.size();
}

/// Raises the heartbeat in `spec`, which `facts` describes. Returns false if the heartbeat is long enough already.
bool set_heartbeat(const rules::Facts& facts, std::string& spec, report::Suggestion& suggestion) {
  const std::optional<application::HeartbeatRisk> risk =
      application::find_heartbeat_risk(facts.cluster, facts.application);
  suggestion.heartbeat = risk ? std::optional(risk->needed_s) : std::nullopt;
  if (!risk) return false;
  const std::string period = toml_text::TomlLanguage::quote(docker::heartbeat_text(risk->needed_s));
  const toml_text::KeyChange change{.path = {"network", "dispatcher_heartbeat"}, .values = {period}};
  spec = layout::with_spec_changes(spec, {change}).value_or(spec);
  return true;
}

class SpecChange {
 public:
  SpecChange(const report::Report& before, const model::InputFiles& inputs, report::Suggestion& suggestion)
      : before_(before), facts_(before.facts), inputs_(inputs), suggestion_(suggestion) {}

  std::string apply(std::string_view spec, const distribution::Arrangement& target, bool name_new) {
    suggestion_.not_editable.clear();
    edited_bases_.clear();
    suggestion_.added.clear();
    layout::EditedSpec edited = facts_.dump ? layout::EditedSpec{import_with_roles(), ""} : edit_files(spec, name_new);
    if (const std::string& zone = suggestion_.new_site; !zone.empty() && edited.obstacle.empty()) {
      edited = layout::add_site(edited.text, zone, target.counts.back(), regions_to_link(facts_.cluster, zone));
      if (!edited.text.ends_with('\n')) edited.text += edited.text.find("\r\n") == std::string::npos ? "\n" : "\r\n";
    }
    if (!edited.obstacle.empty()) return refuse(std::move(edited.obstacle));
    Assessed after = judged(edited.text);
    if (after.report && set_heartbeat(after.report->facts, edited.text, suggestion_)) after = judged(edited.text);
    if (!after.report) return refuse("after the change, " + after.errors.front().message);
    if (!has_layout(after.report->facts, target))
      return refuse("its failure domains name managers in a way that a changed role or count would alter");
    if (facts_.dump) return std::move(edited.text);
    if (const std::string name = compare_machines(after.report->facts.cluster.topology); !name.empty())
      return refuse(fmt::format("after the change, {} would stand for another machine", name));
    compare_figures(after.report->facts);
    add_new_findings(after.report->findings);
    if (!edited_bases_.empty())
      suggestion_.not_editable =
          edited_bases_.begin()->first + " has locations that would change, and other specs may extend it too";
    return std::move(edited.text);
  }

 private:
  /// Divides the edits among the files that have their machines. The keys are values of SourceRange::file.
  std::map<int, layout::ManagerEdits> edits_by_file(layout::ManagerEdits all) const {
    const model::Topology& topology = facts_.cluster.topology;
    const auto file_of = [&](const std::string& host) {
      return topology.pools[std::ranges::find(topology.nodes, host, &model::Node::id)->pool].where.file;
    };
    std::map<int, layout::ManagerEdits> by_file;
    for (const std::string& host : all.promote) by_file[file_of(host)].promote.push_back(host);
    for (const std::string& host : all.demote) by_file[file_of(host)].demote.push_back(host);
    for (layout::PlaceManagers& change : all.places) {
      const model::Place& place = *std::ranges::find(topology.places, change.place, &model::Place::id);
      const int file = change.today.empty() ? place.where.file : file_of(change.today.front().name);
      by_file[file].places.push_back(std::move(change));
    }
    for (auto& [file, edits] : by_file) edits.name_new = all.name_new;
    return by_file;
  }

  /// A base is edited only in memory, to find what the change would do.
  layout::EditedSpec edit_files(std::string_view spec, bool name_new) {
    layout::EditedSpec own{std::string(spec), ""};
    for (const auto& [file, edits] : edits_by_file(edits_for(spec, name_new))) {
      const std::string base = file < 0 ? facts_.cluster.bases[at(-file - 1)] : "";
      layout::EditedSpec edited =
          layout::edit_managers(file < 0 ? inputs_.read(base).text.value_or("") : own.text, edits);
      if (!edited.obstacle.empty()) return edited;
      (file < 0 ? edited_bases_[base] : own.text) = std::move(edited.text);
    }
    return own;
  }

  Assessed judged(std::string_view spec) const {
    const Ask ask{.depth = Depth::findings};
    model::InputFiles inputs = facts_.dump ? model::InputFiles() : inputs_;
    if (!edited_bases_.empty())
      inputs.read = [this](const std::string& path) {
        return edited_bases_.contains(path) ? model::FileReading{edited_bases_.at(path), ""} : inputs_.read(path);
      };
    return assess(spec, facts_.file, inputs, ask);
  }

  layout::ManagerEdits edits_for(std::string_view spec, bool name_new) const {
    const model::Topology& topology = facts_.cluster.topology;
    const distribution::RoleChanges& roles = suggestion_.roles;
    std::map<model::PlaceIndex, layout::PlaceManagers> places;
    for (const model::NodeIndex node : roles.remove) places[model::place_of(topology, node)];
    for (const distribution::AddedManagers& added : roles.add) places[added.place];
    const std::set<std::string> named = named_hosts(spec, facts_.cluster, inputs_);
    for (const model::NodeIndex node : model::managers_of(topology))
      if (const auto place = places.find(model::place_of(topology, node));
          place != places.end() && !named.contains(topology.nodes[node].id))
        place->second.today.push_back({topology.nodes[node].id, !std::ranges::binary_search(roles.remove, node)});
    std::set<std::string> taken;
    for (const model::Node& node : topology.nodes) taken.insert(node.id);
    for (const distribution::AddedManagers& added : roles.add) {
      layout::PlaceManagers& place = places[added.place];
      std::string like = place.today.empty() ? topology.places[added.place].id + "-manager-1" : place.today.back().name;
      if (place.today.empty()) std::ranges::replace(like, '.', '-');
      place.added.push_back({{}, added.domains});
      for (int i = 0; i < added.count; ++i)
        place.added.back().names.push_back(*taken.insert(model::next_name(like, taken)).first);
    }
    layout::ManagerEdits edits{
        report::hosts_of(topology, roles.promote), report::hosts_of(topology, roles.demote), {}, name_new};
    for (auto& [index, place] : places) {
      place.place = topology.places[index].id;
      edits.places.push_back(std::move(place));
    }
    return edits;
  }

  /// Finds the new machines. Returns a name that is lost or stands for another machine, or an empty string if there is
  /// none.
  std::string compare_machines(const model::Topology& after) {
    const model::Topology& before = facts_.cluster.topology;
    std::map<std::string_view, model::NodeIndex> nodes;
    for (const model::NodeIndex node : after.nodes.indices()) nodes.emplace(after.nodes[node].id, node);
    for (const model::NodeIndex node : before.nodes.indices()) {
      const auto found = nodes.find(before.nodes[node].id);
      if (std::ranges::binary_search(suggestion_.roles.remove, node) != (found == nodes.end()) ||
          (found != nodes.end() && machine_of(before, node) != machine_of(after, found->second)))
        return before.nodes[node].id;
      if (found != nodes.end()) nodes.erase(found);
    }
    for (const auto& [name, node] : nodes) suggestion_.added.emplace_back(name);
    return "";
  }

  void compare_figures(const rules::Facts& after) {
    const std::optional<links::Latency>&was = facts_.latency.latency, &is = after.latency.latency;
    if (was && is && is->worst_ms > was->worst_ms * kLatencyWorthSaying)
      suggestion_.worse.push_back(fmt::format("with the slowest leader a change takes {}, where it takes {} today",
                                              text::milliseconds(is->worst_ms), text::milliseconds(was->worst_ms)));
    add_harm(facts_.judged(), after.judged(), suggestion_);
  }

  /// Returns the running Swarm as a spec, as if the roles had been changed already.
  std::string import_with_roles() const {
    live::Swarm dump = *facts_.dump;
    const std::vector<std::string> names = live::node_names(dump);
    for (const bool promoted : {true, false})
      for (const model::NodeIndex node : promoted ? suggestion_.roles.promote : suggestion_.roles.demote) {
        const auto name = std::ranges::find(names, facts_.cluster.topology.nodes[node].id);
        live::Node& changed = dump.nodes[static_cast<std::size_t>(name - names.begin())];
        changed.role = promoted ? "manager" : "worker";
        changed.manager.reset();
        if (promoted) changed.manager.emplace().reachability = "reachable";
      }
    model::Cluster cluster = live::make_cluster(dump, live::find_places(dump, inputs_.places));
    cluster.shared = facts_.cluster.shared;
    return imported_spec(dump, std::move(cluster));
  }

  std::string refuse(std::string why) {
    suggestion_.not_editable = std::move(why);
    return "";
  }

  /// An imported spec may have other names for the places, so only the number of its managers is compared.
  bool has_layout(const rules::Facts& after, const distribution::Arrangement& target) const {
    if (!after.quorum || after.quorum->managers != target.size.members) return false;
    std::set<std::string> predicted;
    for (const model::DomainIndex domain : target.fatal) predicted.insert(facts_.cluster.topology.domains[domain].id);
    return facts_.dump || std::ranges::includes(predicted, fatal_ids(after));
  }

  void add_new_findings(const std::vector<text::Finding>& findings) {
    // The suggestion already states what these two rules would report.
    std::set<std::string_view> known{rules::rule_name(rules::RuleId::quorum_lost_with_domain),
                                     rules::rule_name(rules::RuleId::application_lost_with_domain)};
    for (const text::Finding& finding : before_.findings) known.insert(finding.rule);
    for (const text::Finding& finding : findings)
      if (finding.severity != text::Severity::info && known.insert(finding.rule).second) {
        suggestion_.worse.push_back(fmt::format("lint reports {}: {}", finding.rule, finding.message));
        ++suggestion_.harm;
      }
  }

  const report::Report& before_;
  const rules::Facts& facts_;
  const model::InputFiles& inputs_;
  report::Suggestion& suggestion_;
  std::map<std::string, std::string> edited_bases_;  // Maps the path of a base to its text after the change.
};

}  // namespace

std::set<std::string> named_hosts(std::string_view spec, const model::Cluster& cluster,
                                  const model::InputFiles& inputs) {
  std::set<std::string> hosts = layout::named_hosts(spec);
  for (const std::string& base : cluster.bases) hosts.merge(layout::named_hosts(inputs.read(base).text.value_or("")));
  return hosts;
}

std::string change_spec(std::string_view spec, const report::Report& before, const model::InputFiles& inputs,
                        const distribution::Arrangement& target, report::Suggestion& suggestion) {
  if (!before.facts.dump && target.changes == 0 && target.bucket_changes == 0) {
    std::string same_managers(spec);
    set_heartbeat(before.facts, same_managers, suggestion);
    return same_managers;
  }
  SpecChange change(before, inputs, suggestion);
  std::string changed = change.apply(spec, target, false);
  // Automatic numbering may give a new manager a name that the spec already uses, so the second try sets the names.
  return changed.empty() && !suggestion.roles.add.empty() ? change.apply(spec, target, true) : changed;
}

void compare_services(report::Suggestion& suggestion) {
  model::Cluster cluster = suggestion.facts.cluster;
  if (std::ranges::all_of(cluster.services, &model::Service::placeholder)) return;
  cluster.live->tasks.clear();
  cluster.live->shows_tasks = false;
  const advice::Trial before(cluster);
  const distribution::RoleChanges& roles = suggestion.roles;
  std::set<model::NodeIndex> changed(roles.promote.begin(), roles.promote.end());
  changed.insert(roles.demote.begin(), roles.demote.end());
  model::separate_nodes(cluster.topology, changed);
  for (const model::NodeIndex node : changed) {
    model::Role& role = cluster.topology.pools[cluster.topology.nodes[node].pool].role;
    role = role == model::Role::manager ? model::Role::worker : model::Role::manager;
  }
  const advice::Trial after(std::move(cluster));
  add_harm(before.judged(), after.judged(), suggestion);
}

}  // namespace planner::pipeline
