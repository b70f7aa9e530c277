// Prints the manual steps to reboot the node of a service that has one replica and keeps its data on that node.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/application/dependencies.hpp"
#include "planner/analysis/application/part_words.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/operations/changes/maintenance_formats.hpp"

namespace planner::changes {
namespace {

using application::Part;
using report::Paragraph;
using report::Section;

constexpr std::size_t kNodesShown = 3;
constexpr const char* kSomeNode = "NODE";

struct SingleCopy {
  const Part* part = nullptr;
  std::string name;     // The name includes the prefix of the stack.
  bool pinned = false;  // The task is certain to wait for its own node.
  bool listed = false;  // Only the image suggests that the service has data.
  bool restarts = true;
};

struct OnNode {
  std::string node;  // The name is kSomeNode if the input does not show the node.
  std::vector<SingleCopy> copies;
};

/// Returns the required services that have one replica and local data. Databases come first.
std::vector<SingleCopy> single_copies(const PlannedMaintenance& maintained) {
  std::map<std::string_view, const Part*> parts;
  for (const Part& part : maintained.application.parts)
    if (part.kind == application::PartKind::service && part.checked() && part.members.total == 1)
      parts.emplace(part.id, &part);
  std::set<std::string_view> listed;
  for (const model::Service& service : maintained.layout.stack.services)
    if (service.listed) listed.insert(service.name);
  std::vector<SingleCopy> copies;
  for (const failure::ServiceMoves& service : maintained.moves) {
    const auto found = parts.find(service.name);
    if (found == parts.end() || service.replicas != 1 || service.requirement != failure::ServiceRequirement::needed)
      continue;
    const bool guessed = listed.contains(service.name) && found->second->service.store;
    if (!service.has_data && !guessed) continue;
    copies.push_back({found->second, stackfile::deployed_name(maintained.layout.stack.name, service.name),
                      service.pin == failure::Pin::certain, guessed, !service.few_restarts});
  }
  std::ranges::stable_sort(copies, {}, [](const SingleCopy& each) { return each.part->importance; });
  return copies;
}

std::vector<OnNode> by_node(const PlannedMaintenance& maintained) {
  std::vector<OnNode> nodes;
  std::map<std::string, std::size_t> numbers;
  for (SingleCopy& copy : single_copies(maintained)) {
    const std::string known = only_node_of(maintained, *copy.part);
    const std::string node = known.empty() ? kSomeNode : known;
    const std::size_t number = node == kSomeNode ? nodes.size() : numbers.emplace(node, nodes.size()).first->second;
    if (number == nodes.size()) nodes.push_back({node, {}});
    nodes[number].copies.push_back(std::move(copy));
  }
  return nodes;
}

std::vector<std::string> names_of(const OnNode& here) {
  std::vector<std::string> names;
  for (const SingleCopy& copy : here.copies) names.push_back(copy.name);
  return names;
}

/// Says which services stop, and for how long.
std::string outage_words(const PlannedMaintenance& maintained, const application::Users& all, const OnNode& here) {
  const bool one = here.copies.size() == 1;
  std::string words = fmt::format("{} {} one replica{}. {} down from the drain until the node is active again.",
                                  text::enumerate(names_of(here)), one ? "has" : "have",
                                  std::ranges::any_of(here.copies, &SingleCopy::listed)
                                      ? ", and probably data on this node: a list of tasks does not show volumes"
                                      : ", and data on this node",
                                  one ? "It is" : "They are");
  std::set<std::string> users;
  for (const SingleCopy& copy : here.copies)
    for (const Part* user : all.of(*copy.part).direct)
      users.insert(stackfile::deployed_name(maintained.layout.stack.name, user->id));
  if (users.empty()) return words;
  return fmt::format("{} Meanwhile {} cannot use {}.", words, text::enumerate({users.begin(), users.end()}),
                     one ? "it" : "them");
}

class Steps {
 public:
  explicit Steps(Section& section) : section_(section) {}

  void add(std::string words) { section_.blocks.emplace_back(Paragraph{std::move(words), "", next_marker(), 0}); }
  void add_command(const std::vector<std::string>& words) {
    section_.blocks.emplace_back(report::Command{text::shell_command(words), 1});
  }

 private:
  std::string next_marker() { return fmt::format("{}.", ++number_); }

  Section& section_;
  int number_ = 0;
};

void add_pins(const OnNode& here, Steps& steps) {
  if (std::ranges::all_of(here.copies, &SingleCopy::pinned)) return;
  steps.add(
      "A task that starts on another node has none of its data, so pin it to this one. That restarts nothing. Add the "
      "constraint to the stack file too, or the next deploy removes it.");
  for (const SingleCopy& copy : here.copies)
    if (!copy.pinned)
      steps.add_command({"docker", "service", "update", "--constraint-add", "node.hostname==" + here.node, copy.name});
}

void add_reboot_steps(const PlannedMaintenance& maintained, const application::Users& users, const OnNode& here,
                      Section& section) {
  const std::vector<std::string> names = names_of(here);
  const bool known = here.node != kSomeNode;
  section.blocks.emplace_back(Paragraph{outage_words(maintained, users, here),
                                        known ? here.node + ":" : "The node of " + names.front() + ":", "", 0});
  Steps steps(section);
  if (!known) {
    steps.add("This shows its name, for which NODE stands below:");
    steps.add_command({"docker", "service", "ps", "--filter", "desired-state=running", names.front()});
  }
  add_pins(here, steps);
  steps.add("Do all work that needs no restart first, because the outage begins with the drain:");
  steps.add_command({"docker", "node", "update", "--availability", "drain", here.node});
  steps.add(fmt::format("When its tasks have stopped, {} the node. When it is Ready again:",
                        maintained.upgrade ? "upgrade" : "reboot"));
  steps.add_command({"docker", "node", "update", "--availability", "active", here.node});
  for (const SingleCopy& copy : here.copies)
    if (!copy.restarts) steps.add_command({"docker", "service", "update", "--force", copy.name});
  steps.add(fmt::format("This must show Running on {}. Then read some data that was there before.", here.node));
  std::vector<std::string> list{"docker", "service", "ps", "--filter", "desired-state=running"};
  list.insert(list.end(), names.begin(), names.end());
  steps.add_command(list);
}

}  // namespace

std::string only_node_of(const PlannedMaintenance& maintained, const Part& part) {
  const application::Application& application = maintained.application;
  if (!maintained.layout.cluster.has_layout() || part.members.up != 1 || !part.checked()) return "";
  if (!application::is_determined(application, part)) return "";
  const std::optional<model::NodeIndex> node = application.hosts[application::member_hosts(application, part)[0]].node;
  return node ? maintained.layout.cluster.topology.nodes[*node].id : "";
}

Section single_copy_section(const PlannedMaintenance& maintained) {
  std::vector<OnNode> nodes = by_node(maintained);
  std::set<std::string> in_order{kSomeNode};
  for (const stops::RebootBatch& batch : maintained.order.batches)
    for (std::string& name : names_in(maintained, batch)) in_order.insert(std::move(name));
  std::erase_if(nodes, [&](const OnNode& here) { return !in_order.contains(here.node); });
  Section section{"Nodes with the only copy of some data", {}};
  const application::Users users(maintained.application);
  std::vector<std::string> others;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (i < kNodesShown)
      add_reboot_steps(maintained, users, nodes[i], section);
    else
      for (const SingleCopy& copy : nodes[i].copies) others.push_back(copy.name);
  }
  if (!others.empty())
    section.blocks.emplace_back(report::plain("The same holds for the nodes of " + text::enumerate(others) + "."));
  return section;
}

}  // namespace planner::changes
