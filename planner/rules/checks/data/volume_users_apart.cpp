// Reports services that pass files through a local volume, and may run on different nodes.
#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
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

Together on_nodes(const capacity::StackRoom& user, const capacity::StackRoom& supplier, bool is_on_each) {
  if (user.nodes == 0 || supplier.nodes == 0) return Together::always;  // Other rules report a service without a node.
  const std::int64_t common = capacity::common_nodes(user.runs, supplier.runs);
  const bool may_grow = user.may_grow || supplier.may_grow;
  if (common == 0 && !may_grow) return Together::never;
  const bool is_on_all = is_on_each || (supplier.nodes == 1 && !may_grow);
  return is_on_all && common == user.nodes ? Together::always : Together::by_chance;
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

/// `other` is the supplier.
Together by_constraints(const model::Service& one, const model::Service& other) {
  const auto limits_user_too = [&](const model::Text& each) {
    return each->starts_with("node.platform.") || std::ranges::count(model::values_of(one.constraints), *each) > 0;
  };
  if (other.is_global())
    return std::ranges::all_of(other.constraints, limits_user_too) ? Together::always : Together::not_shown;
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
  Together best = Together::never;
  for (const std::size_t index : files.suppliers) {
    const model::Service& supplier = in.stack.services[index];
    best = std::min(best, is_known(files.user) && is_known(index)
                              ? on_nodes(in.judged->rooms[files.user], in.judged->rooms[index], supplier.is_global())
                              : by_constraints(in.stack.services[files.user], supplier));
  }
  const bool is_guess = files.may_be_shared || (best == Together::never && !files.depends);
  return is_guess ? std::min(best, Together::not_shown) : best;
}

/// `users` are those of one volume that are equally far from their suppliers.
text::Finding finding_of(const FileAndLayout& in, Together how, const std::vector<const PassedFiles*>& users) {
  const PassedFiles& first = *users.front();
  std::set<std::string> all;
  std::vector<std::string> harmed;
  for (const PassedFiles* each : users) {
    harmed.push_back(in.stack.services[each->user].name);
    all.insert({harmed.back(), in.stack.services[each->suppliers.front()].name});
  }
  const std::string names = text::enumerate({all.begin(), all.end()});
  text::Finding finding{
      .where = first.mount->where,
      .place = harmed.front(),
      .help = fmt::format("pin {} to the same node, or move {} to storage that all nodes share", names, first.name)};
  if (how == Together::not_shown) {
    finding.severity = text::Severity::info;
    finding.message = {fmt::format("{} mount {}", names, first.name),
                       "unless it is on network storage, they see the same files only on the same node"};
    finding.bearing = {text::Bearing::Kind::condition, "all services see the same files in {}", {first.name}, harmed};
    return finding;
  }
  const bool is_certain = how == Together::never;
  const std::string why = fmt::format("{} pass files through {}, and {}", names, first.name,
                                      is_certain ? "never run on one node" : "Swarm may run them on different nodes");
  finding.severity = is_certain ? text::Severity::error : text::Severity::warning;
  finding.message = {why, "each node has its own local volume of that name"};
  finding.bearing = {is_certain ? text::Bearing::Kind::certain : text::Bearing::Kind::doubt, why, {}, harmed};
  return finding;
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  const std::vector<PassedFiles> all = find_passed_files(in.stack, data_places(in));
  std::vector<text::Finding> findings;
  for (auto next = all.begin(); next != all.end();) {
    const std::string& volume = next->name;
    Together worst = Together::always;
    std::vector<const PassedFiles*> users;
    for (; next != all.end() && next->name == volume; ++next) {
      const Together how = together(in, *next);
      if (how > worst) users.clear();
      if (how >= worst) users.push_back(&*next);
      worst = std::max(worst, how);
    }
    if (worst != Together::always) findings.push_back(finding_of(in, worst, users));
  }
  return findings;
}

}  // namespace planner::rules::volume_users_apart
