#include "planner/rules/services/updated_stack.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/input/stackfile/update_policy.hpp"
#include "planner/rules/quorum_members.hpp"

namespace planner::rules {
namespace {

std::optional<int> tasks_to_update(const model::Service& service, const capacity::StackRoom* eligible) {
  if (service.replicas.how() == model::Given::at_deploy) return std::nullopt;
  if (!service.is_global()) return service.count();
  if (eligible == nullptr || !eligible->known || eligible->may_grow) return std::nullopt;
  return model::bounded(eligible->nodes);
}

std::vector<model::DataQuorum> quorums_to_update(std::vector<model::DataQuorum> quorums) {
  std::erase_if(quorums, [](const model::DataQuorum& quorum) {
    return quorum.suspected || quorum.services.empty() || (quorum.services.size() == 1 && !quorum.counts_members());
  });
  return quorums;
}

}  // namespace

int UpdatedService::parallelism() const { return model::bounded(policy.parallelism.value_or(1)); }

bool UpdatedService::replaces_all_at_once() const { return parallelism() == 0 || (tasks && parallelism() >= *tasks); }

bool UpdatedService::may_start_first() const {
  return policy.order == "start-first" || policy.order.how() == model::Given::at_deploy;
}

bool UpdatedService::waits() const {
  return stackfile::has_health_check(service) || stackfile::delay_of(policy) > 0 ||
         policy.delay.how() == model::Given::at_deploy;
}

bool UpdatedService::matters() const {
  const bool is_complete = !service.listed && !model::is_blank(service.image);
  return is_complete && !service.placeholder && !model::is_run_once(service) && role.optional == model::Optional::no;
}

text::SourceRange UpdatedService::policy_position() const {
  const yaml::YamlValue* deploy = written.value.get("deploy");
  const yaml::YamlField* update = deploy == nullptr ? nullptr : deploy->find("update_config");
  return update == nullptr ? written.where : update->where;
}

std::string UpdatedService::setting(std::string_view key, std::string_view value) const {
  return fmt::format("{}.{} to {}", set_in_spec ? "update" : "update_config", key, value);
}

text::Finding UpdatedStack::hint(const UpdatedService& about, text::SourceRange where, text::Statement message,
                                 std::string help) const {
  const bool in_compose_file = where.file > 0 && where.file < std::ssize(files);
  return {.severity = text::Severity::info,
          .message = std::move(message),
          .file = in_compose_file ? files[static_cast<std::size_t>(where.file)] : "",
          .where = where,
          .place = about.service.declared_name(),
          .help = std::move(help)};
}

UpdatedStack updated_stack(const FileAndLayout& in, std::vector<model::DataQuorum> quorums, systems::Uses uses) {
  systems::Roles roles = systems::find_roles(named_services(in.stack), quorums, uses);
  const std::span<const yaml::YamlField> written = stackfile::written_services(in.stack);
  UpdatedStack stack{.quorums = quorums_to_update(std::move(quorums))};
  for (std::size_t i = 0; i < in.stack.services.size(); ++i) {
    const model::Service& service = in.stack.services[i];
    stack.services.push_back({service, written[i], std::move(roles.of[i]),
                              service.update.value_or(model::UpdatePolicy()),
                              tasks_to_update(service, in.judged == nullptr ? nullptr : &in.judged->rooms[i])});
  }
  return stack;
}

UpdatedStack updated_stack(const Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  const yaml::YamlValue* written = facts.stack.tree.get("services");  // A decentralized plan has no stack.
  if (written == nullptr || cluster.roles.size() != cluster.services.size()) return {};
  std::map<std::string_view, const model::ServiceRole*> roles;
  for (std::size_t i = 0; i < cluster.services.size(); ++i)
    roles.emplace(cluster.services[i].declared_name(), &cluster.roles[i]);

  const std::vector<capacity::StackRoom> eligible = capacity::rooms_of(cluster.topology, facts.stack.services);
  UpdatedStack stack{.running = cluster.live.has_value(),
                     .quorums = quorums_to_update(cluster.quorums),
                     .files = cluster.compose_source.files};
  for (std::size_t i = 0; i < facts.stack.services.size(); ++i) {
    const model::Service& service = facts.stack.services[i];
    model::UpdatePolicy policy =
        cluster.live ? service.update.value_or(model::UpdatePolicy()) : stackfile::update_policy(service);
    const text::SourceRange set_at = service.update ? service.update->where : written->entries[i].where;
    stack.services.push_back({service, written->entries[i], *roles.at(service.declared_name()), std::move(policy),
                              tasks_to_update(service, &eligible[i]), !cluster.live && set_at.file <= 0});
  }
  return stack;
}

}  // namespace planner::rules
