#include "tests/support/fuzz/engine_answer_properties.hpp"

#include <nlohmann/json.hpp>

#include "planner/input/live/read_swarm.hpp"
#include "planner/operations/deploy/change_list.hpp"
#include "planner/operations/deploy/refusals.hpp"
#include "planner/operations/deploy/watch.hpp"

namespace planner::test {
namespace {

deploy::Request request_with_other_user(const live::Swarm& swarm) {
  constexpr std::string_view kUser = "TaskTemplate/ContainerSpec/User";
  std::vector<deploy::Recorded> recorded;
  for (const live::RunningService& running : swarm.services) {
    live::Spec spec = *running.json;
    live::set_at(spec, kUser, live::text_at(spec, kUser) + "x");
    recorded.push_back({"service", live::text_of_spec(spec)});
  }
  deploy::Request request{.stacks = {{.name = "shop"}}};
  deploy::add_recorded(request.stacks.front(), recorded);
  return request;
}

}  // namespace

std::string broken_by_engine_answer(std::string_view text) {
  const std::string list(text);
  const std::optional<live::Swarm> swarm = live::read_swarm({list, list, list, list, list, list, list, {}, "1.41"});
  if (!swarm) return "";
  const deploy::Request request = request_with_other_user(*swarm);
  const deploy::Changes changes = deploy::plan_deploy(request, *swarm, deploy::anonymous_lookups(request, *swarm));
  deploy::list_of_changes(changes);
  if (!live::Spec::accept(deploy::json_of_deploy("checked", changes, changes.refusals))) return "a result is no JSON";
  std::vector<const deploy::ServiceChange*> services;
  for (const deploy::ServiceChange& service : changes.stacks.front().services) {
    if (service.running != nullptr && !service.changes("user")) return "a changed setting is not named";
    services.push_back(&service);
  }
  const deploy::Progress progress = deploy::Watch(*swarm, 0, 1).judge(services, *swarm, 2, deploy::kLongWatch);
  return services.empty() || !progress.problems.empty() ? "" : "the wait accepts services that were not updated";
}

}  // namespace planner::test
