// Reports Appwrite's executor if its host name is not part of the name of its container.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/read_value.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/input/stackfile/appwrite_services.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::executor_cannot_find_itself {
namespace {

constexpr int kFirstMinorThatLooks = 17;

bool looks_for_itself(const model::Service& service) {
  return service.image->find("openruntimes/executor") != std::string::npos &&
         !stackfile::is_executor_before(service, kFirstMinorThatLooks);
}

/// `container` is the known part of the container's name, and `keys` is the YAML of the service. Docker's filter
/// matches any part of a name. Swarm's templates for the service and the task expand to such a part.
std::vector<text::Finding> check_hostname(const model::Service& service, const yaml::YamlValue& keys,
                                          const std::string& container, bool stack_known) {
  const model::Text hostname = docker::read_text(keys.get("hostname"));
  if (!looks_for_itself(service) || hostname.how() == model::Given::at_deploy) return {};
  const auto has = [&](std::string_view part) { return hostname->find(part) != std::string::npos; };
  if (!hostname->empty() && container.find(*hostname) != std::string::npos) return {};
  if (has(".Task.Name") || has(".Task.ID") || has(".Service.Name")) return {};
  if (!stack_known && hostname->ends_with("_" + service.name)) return {};
  const std::string& name = service.declared_name();
  return {
      {.severity = hostname.is_assumed() ? text::Severity::warning : text::Severity::error,
       .message = text::service_that(
           name, fmt::format("is Appwrite's executor, which looks for a container with its host name. {} part of the "
                             "container's name, so it stops with \"Own container not found\" and no function runs",
                             hostname->empty() ? "Without hostname, that is an ID and not" : *hostname + " is not")),
       .where = service.where,
       .place = name,
       .help = fmt::format("write hostname: {0} in the compose or stack file, without a container_name, and set "
                           "_APP_EXECUTOR_HOST=http://{0}/v1",
                           name)}};
}

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (facts.cluster.live) return findings;
  const bool on_hosts = facts.cluster.control == model::Control::decentralized;
  const yaml::YamlValue* written = facts.cluster.compose_source.tree.root().get("services");
  for (const model::Service& service : facts.cluster.services) {
    if (!looks_for_itself(service)) continue;
    const yaml::YamlValue* keys = on_hosts && written != nullptr ? written->get(service.name) : nullptr;
    const model::Text own_name = docker::read_text(keys == nullptr ? nullptr : keys->get("container_name"));
    if (own_name.how() == model::Given::at_deploy) continue;
    const std::string container = !on_hosts ? stackfile::deployed_name(facts.stack.name, service.name)
                                  : own_name
                                      ? *own_name
                                      : fmt::format("{}-{}-1", text::lower_case(facts.cluster.name), service.name);
    for (text::Finding& finding : check_hostname(service, service.other_keys, container, true))
      findings.push_back(std::move(finding));
  }
  return findings;
}

std::vector<text::Finding> check_service(const ServiceInFile& in) {
  return check_hostname(in.service, in.written.value, "_" + in.service.name, false);
}

}  // namespace

extern const RulePage page;  // executor_cannot_find_itself.md

extern const Rule rule{
    .name = "executor-cannot-find-itself",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .page = page,
    .check = check,
    .also = check_service,
};

}  // namespace planner::rules::executor_cannot_find_itself
