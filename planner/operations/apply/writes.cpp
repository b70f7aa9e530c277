#include "planner/operations/apply/writes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <sstream>

namespace planner::apply {
namespace {

using live::set_at;
using live::Spec;

constexpr std::string_view kForcePath = "TaskTemplate/ForceUpdate";

live::SpecPath label_path(std::string_view key) { return {"Labels", std::string(key)}; }

struct Policy {
  std::int64_t parallelism = 1;
  std::string order, failure_action;

  bool operator==(const Policy&) const = default;
};

Policy policy_of(const live::RunningService& service) {
  const Spec& config = live::at(*service.comparable, "UpdateConfig");
  return {live::number_at(config, "Parallelism"), live::text_at(config, "Order"),
          live::text_at(config, "FailureAction")};
}

void set_policy(Spec& spec, const Policy& policy) {
  set_at(spec, "UpdateConfig/Parallelism", policy.parallelism);
  set_at(spec, "UpdateConfig/Order", policy.order);
  set_at(spec, "UpdateConfig/FailureAction", policy.failure_action);
}

}  // namespace

model::Labels labels_after(model::Labels labels, const NodeChange& change) {
  std::erase_if(labels, [&](const auto& label) {
    return std::ranges::count(change.remove, label.first) > 0 ||
           std::ranges::count(change.add, label.first, &model::Labels::value_type::first) > 0;
  });
  labels.insert(labels.end(), change.add.begin(), change.add.end());
  std::ranges::sort(labels);
  return labels;
}

std::optional<std::string> changed_node(const Present& present, const std::string& node_id, const NodeChange& change) {
  const live::Node* node = present.swarm.find_node(node_id);
  if (node == nullptr) return std::nullopt;
  Spec spec = *node->json;
  if (!change.availability.empty()) set_at(spec, "Availability", change.availability);
  if (!change.role.empty()) set_at(spec, "Role", change.role);
  for (const auto& [key, value] : change.add) set_at(spec, label_path(key), value);
  for (const std::string& key : change.remove) set_at(spec, label_path(key), nullptr);
  return spec == *node->json ? std::nullopt : std::optional(live::text_of_spec(spec));
}

std::int64_t forced_updates_of(const live::RunningService& service) {
  return live::number_at(*service.json, kForcePath);
}

std::string forced_service(const live::RunningService& service, const ForcedUpdate& update) {
  Spec spec = *service.json;
  set_at(spec, kForcePath, forced_updates_of(service) + 1);
  const Policy own = policy_of(service), careful{1, update.starts_first ? "start-first" : "stop-first", "pause"};
  if (own == careful) return live::text_of_spec(spec);
  if (live::at(spec, label_path(kPolicyLabel)).is_null())
    set_at(spec, label_path(kPolicyLabel), fmt::format("{} {} {}", own.parallelism, own.order, own.failure_action));
  set_policy(spec, careful);
  return live::text_of_spec(spec);
}

std::optional<std::string> service_with_own_policy(const live::RunningService& service) {
  std::istringstream words(live::text_at(live::at(*service.json, label_path(kPolicyLabel)), ""));
  Policy own;
  if (!(words >> own.parallelism >> own.order >> own.failure_action)) return std::nullopt;
  Spec spec = *service.json;
  set_at(spec, label_path(kPolicyLabel), nullptr);
  set_policy(spec, own);
  return live::text_of_spec(spec);
}

}  // namespace planner::apply
