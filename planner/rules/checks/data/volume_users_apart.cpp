// Reports services that pass files through a local volume, and may run on different nodes.
#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planner/base/docker/constraint.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"
#include "planner/rules/file_on_layout.hpp"
#include "planner/rules/services/passed_files.hpp"
#include "planner/rules/services/service_constraints.hpp"

namespace planner::rules::volume_users_apart {
namespace {

/// Says whether two services run on one node. `not_shown` means that the input lacks the nodes or their labels.
enum class Together : std::uint8_t { always, not_shown, by_chance, never };

Together on_nodes(const capacity::StackRoom& one, const capacity::StackRoom& other) {
  if (one.nodes == 0 || other.nodes == 0) return Together::always;  // Other rules report a service without a node.
  if (one.may_grow || other.may_grow) return Together::by_chance;
  const auto overlap = [](const capacity::RoomRun& a, const capacity::RoomRun& b) {
    return a.pool == b.pool && a.first.value() < b.first.value() + b.count &&
           b.first.value() < a.first.value() + a.count;
  };
  if (std::ranges::find_first_of(one.runs, other.runs, overlap) == one.runs.end()) return Together::never;
  return one.nodes == 1 && other.nodes == 1 ? Together::always : Together::by_chance;
}

/// Returns the constraints that may choose one node, in one spelling.
std::set<std::string> pins_of(const model::Service& service) {
  std::set<std::string> pins;
  for (const model::Text& each : service.constraints) {
    const std::optional<docker::Constraint> parsed = docker::parse_constraint(*each);
    if (is_pin(each)) pins.insert(parsed ? parsed->key + "==" + parsed->value : *each);
  }
  return pins;
}

Together by_constraints(const model::Service& one, const model::Service& other) {
  const auto may_have_one_node = [](const model::Service& each) {
    return is_pinned(each) || runs_only_on_managers(each);
  };
  if (!may_have_one_node(one) || !may_have_one_node(other)) return Together::by_chance;
  const std::set<std::string> pins = pins_of(one), other_pins = pins_of(other);
  if (std::ranges::find_first_of(pins, other_pins) == pins.end()) return Together::not_shown;
  return stackfile::asks_only_for_places(one) ? Together::not_shown : Together::always;
}

/// Services that both write, and are held to different nodes, may each be meant to have their own files.
Together together(const FileAndLayout& in, const PassedFiles& files) {
  const auto is_known = [&](std::size_t service) { return in.judged != nullptr && in.judged->rooms[service].known; };
  const Together found = is_known(files.user) && is_known(files.supplier)
                             ? on_nodes(in.judged->rooms[files.user], in.judged->rooms[files.supplier])
                             : by_constraints(in.stack.services[files.user], in.stack.services[files.supplier]);
  const bool is_guess = files.is_external || (found == Together::never && !*files.mount->read_only);
  return is_guess ? std::min(found, Together::not_shown) : found;
}

/// `users` are those of one volume that are equally far from their suppliers.
text::Finding finding_of(const FileAndLayout& in, Together how, const std::vector<const PassedFiles*>& users) {
  const PassedFiles& first = *users.front();
  std::set<std::string> all;
  std::vector<std::string> harmed;
  for (const PassedFiles* each : users) {
    harmed.push_back(in.stack.services[each->user].name);
    all.insert({harmed.back(), in.stack.services[each->supplier].name});
  }
  const std::string volume = text::shortened(*first.mount->source), names = text::enumerate({all.begin(), all.end()});
  const std::string pass = fmt::format("{} pass files through the local volume {}", names, volume);
  const std::string apart =
      how == Together::never ? "they never run on one node" : "Swarm may run them on different nodes";
  text::Finding finding{
      .severity = how == Together::never ? text::Severity::error : text::Severity::warning,
      .message = {fmt::format("{}, and {}", pass, apart), "each node has its own volume of that name"},
      .where = first.mount->where,
      .place = harmed.front(),
      .help = fmt::format("pin {} to the same node, or move {} to storage that all nodes share", names, volume),
      .bearing = {.kind = how == Together::never ? text::Bearing::Kind::certain : text::Bearing::Kind::doubt,
                  .clause = fmt::format("{}, and {}", pass, apart),
                  .services = harmed}};
  if (how != Together::not_shown) return finding;
  finding.severity = text::Severity::info;
  finding.guessed = true;
  finding.message = {fmt::format("{} mount the volume {}", names, volume),
                     "unless it is on network storage, they see the same files only on the same node"};
  finding.bearing = {text::Bearing::Kind::condition,
                     "the services that need the same files in {} share a node or storage",
                     {"the volume " + volume},
                     harmed};
  return finding;
}

std::vector<text::Finding> check(const FileAndLayout& in) {
  const std::vector<PassedFiles> all = find_passed_files(in.stack, data_places(in));
  std::vector<text::Finding> findings;
  for (auto next = all.begin(); next != all.end();) {
    const std::string& volume = *next->mount->source;
    Together worst = Together::always;
    std::vector<const PassedFiles*> users;
    for (; next != all.end() && *next->mount->source == volume; ++next) {
      const Together how = together(in, *next);
      if (how > worst) users.clear();
      if (how >= worst) users.push_back(&*next);
      worst = std::max(worst, how);
    }
    if (worst != Together::always) findings.push_back(finding_of(in, worst, users));
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // volume_users_apart.md

extern const Rule rule{
    .name = "volume-users-apart",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .wider = true,
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::volume_users_apart
