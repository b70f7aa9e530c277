// A node can have only one value of a key, and the members of a quorum need different nodes. Other labels may share
// one.
#include "planner/output/report/steps/label_steps.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/application/conditions.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/input/stackfile/eligible_nodes.hpp"
#include "planner/rules/services/service_constraints.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kMostLabelCommands = 24;

class LabelSetter {
 public:
  explicit LabelSetter(const model::Cluster& cluster) : cluster_(cluster), eligible_(cluster.topology) {}

  /// `quorum` is the id of the quorum that the service is a member of; it may be empty.
  void add(const model::AskedLabels& asked, const model::Service& service, const std::string& quorum) {
    std::vector<std::string> words{"docker", "node", "update"};
    std::vector<std::set<std::string>*> taken;
    for (const std::string& label : asked.labels) {
      if (label.starts_with("engine.labels.")) continue;  // daemon.json sets these
      words.insert(words.end(), {"--label-add", label});
      taken.push_back(&by_key_[label.substr(0, label.find('='))]);
    }
    if (taken.empty()) return;
    if (!quorum.empty()) taken.push_back(&by_quorum_[quorum]);
    int missing = asked.nodes;
    for (const std::string& node : candidates_for(service)) {
      if (missing == 0 || std::ranges::any_of(taken, [&](const auto* nodes) { return nodes->contains(node); }))
        continue;
      for (std::set<std::string>* nodes : taken) nodes->insert(node);
      commands.push_back(text::shell_command(words) + " " + text::shell_word(node));
      --missing;
    }
  }

  std::vector<std::string> commands;

 private:
  /// The real nodes come first: one of each place, then a second one of each, and so on. Workers go before managers.
  std::vector<std::string> candidates_for(const model::Service& service) {
    const model::Topology& topology = cluster_.topology;
    std::map<model::PlaceIndex, int> turns;
    std::multimap<int, std::string> by_turn;
    std::vector<stackfile::NodeRange> runs = eligible_.of(service).runs;
    std::ranges::stable_sort(runs, {},
                             [&](const auto& run) { return topology.pools[run.pool].role == model::Role::manager; });
    for (const stackfile::NodeRange& run : runs) {
      const model::Pool& pool = topology.pools[run.pool];
      if (pool.down || pool.availability != model::Availability::active) continue;
      for (const model::NodeIndex node : IndexRange(run.first, run.count))
        if (cluster_.has_layout() || std::ranges::binary_search(cluster_.named_hosts, topology.nodes[node].id))
          by_turn.emplace(turns[pool.place]++, topology.nodes[node].id);
    }
    std::vector<std::string> names;
    for (auto& [turn, name] : by_turn) names.push_back(std::move(name));
    const bool manager = rules::held_to_role(service, "manager") != nullptr;
    for (std::size_t number = 1; number <= kMostLabelCommands; ++number)
      names.push_back(fmt::format("{}_{}", manager ? "MANAGER" : "NODE", number));
    return names;
  }

  const model::Cluster& cluster_;
  stackfile::EligibleNodes eligible_;
  std::map<std::string, std::set<std::string>> by_key_, by_quorum_;  // The values are the nodes that got a label.
};

}  // namespace

std::vector<std::string> label_commands(const rules::Facts& facts, const std::set<std::string>& keys) {
  const model::Cluster& cluster = facts.cluster;
  if (cluster.asked_labels.empty()) return {};
  const std::set<std::size_t> quorums = application::required_quorums(facts.application);
  std::map<std::string_view, const application::Part*> needed;
  for (const application::Part& part : facts.application.parts)
    if (part.kind == application::PartKind::service && application::counts_for_verdict(part, quorums))
      needed.emplace(part.id, &part);
  for (const model::Service& service : cluster.services)
    if (needed.contains(service.part_of)) needed.emplace(service.name, needed.at(service.part_of));
  LabelSetter setter(cluster);
  for (const model::AskedLabels& asked : cluster.asked_labels) {
    const auto name = std::ranges::find_if(asked.services, [&](const auto& each) { return needed.contains(each); });
    const auto is_wanted = [&](const std::string& label) { return keys.contains(label.substr(0, label.find('='))); };
    if (name == asked.services.end() || (!keys.empty() && std::ranges::none_of(asked.labels, is_wanted))) continue;
    if (setter.commands.size() >= kMostLabelCommands) {
      setter.commands.emplace_back("# Set the other labels of the constraints in the same way.");
      break;
    }
    const application::Part& part = *needed.at(*name);
    setter.add(asked, *std::ranges::find(cluster.services, *name, &model::Service::name),
               part.is_member() ? cluster.quorums[*part.quorum].id : "");
  }
  return std::move(setter.commands);
}

}  // namespace planner::report
