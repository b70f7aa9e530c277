#include "planner/rules/services/local_data.hpp"

#include <string>
#include <tuple>

#include "planner/analysis/application/find_parts.hpp"
#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/input/stackfile/data_folder.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "planner/input/systems/program_settings.hpp"
#include "planner/input/systems/whole_words.hpp"

namespace planner::rules {

std::optional<LocalData> local_data_of(const model::Service& service, const stackfile::DataPlaces& places,
                                       const application::DataNeed& need) {
  if (need.is_of_node || model::is_run_once(service) || service.replicas.value_or(1) == 0) return std::nullopt;
  const auto weight = [&](const LocalData& each) {
    return std::tuple(each.data.reach, !each.is_per_task, stackfile::holds_data_of_product(service, *each.mount),
                      !looks_like_cache(service, *each.mount));
  };
  std::optional<LocalData> worst;
  for (const model::Mount& mount : service.volumes) {
    if (!places.has_local_data(service, mount)) continue;
    LocalData found{&mount, places.of(service, mount), need.is_replicated || places.identity_of(mount).has_template()};
    found.data.reach = stackfile::stated_reach(service).value_or(found.data.reach);
    if (!worst || weight(found) > weight(*worst)) worst = std::move(found);
  }
  return worst && (need.is_required || places.shown_by(service).must_last) ? worst : std::nullopt;
}

application::DataNeed need_of(const NeedsOfStack& needs, const model::Service& service) {
  if (needs.all != nullptr)
    if (const auto found = needs.all->find(stackfile::deployed_name(std::string(needs.prefix), service.name));
        found != needs.all->end())
      return found->second;
  return {.is_replicated = true};
}

application::DataNeeds data_needs_of(const Facts& facts) {
  if (!facts.application.parts.empty())
    return application::find_data_needs(facts.cluster, facts.stack, facts.application);
  return application::find_data_needs(facts.cluster, facts.stack, application::find_parts(facts.cluster, facts.stack));
}

bool looks_like_cache(const model::Service& service, const model::Mount& mount) {
  const std::string names = text::lower_case(*service.source_in_stack(mount) + " " + *mount.target);
  return catalogue::has_role(service, catalogue::Role::cache) ||
         systems::has_word(names, {"cache", "caches", "tmp", "temp", "node_modules"});
}

}  // namespace planner::rules
