// Reports a service that asks for updates without a gap, behind a Traefik that learns too late that a task has stopped.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/release.hpp"
#include "planner/base/model/split_defaults.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/input/traefik/traefik_labels.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/traefik_services.hpp"

namespace planner::rules::proxy_keeps_stopped_tasks {
namespace {

/// Swarm waits 2 s between taking a task out of service and stopping it.
bool looks_often_enough(const model::Service& proxy) {
  return std::ranges::any_of(traefik::flags_of(proxy), [](const traefik::Flag& flag) {
    if (!flag.is("providers.swarm.refreshSeconds") && !flag.is("providers.docker.swarmModeRefreshSeconds") &&
        !flag.is("docker.swarmModeRefreshSeconds"))
      return false;
    const std::string value = flag.value.substr(0, flag.value.find(' '));
    const bool is_under_a_second = value.ends_with("ms") && value.size() <= std::string_view("999ms").size();
    return is_under_a_second || value.find('$') != std::string::npos || text::is_listed(value, " 1 1s 1000ms ");
  });
}

/// Returns a Traefik that polls too rarely. Returns null if any Traefik polls often enough, because labels do not say
/// for which proxy they are.
const model::Service* slow_proxy(const FileAndLayout& in) {
  const model::Service* slow = nullptr;
  for (const model::Service* proxy : traefiks_for(in)) {
    if (!traefik::providers_of(*proxy).services) continue;
    if (looks_often_enough(*proxy)) return nullptr;
    if (slow == nullptr) slow = proxy;
  }
  return slow;
}

bool has_label(const model::Service& service, bool (*wanted)(const std::string& key, const model::Text& value)) {
  return std::ranges::any_of(
      service.labels, [&](const model::Pair& label) { return wanted(text::lower_case(*label.name), label.value); });
}

/// Returns true if the label makes Traefik send requests to the virtual IP, or to an address that the label gives.
bool is_not_reached_by_task(const std::string& key, const model::Text& value) {
  return key.starts_with("traefik.") && ((key.ends_with(".lbswarm") && text::lower_case(*value) != "false") ||
                                         key.ends_with(".loadbalancer.server.url"));
}

/// Traefik ignores its variables as soon as it has a flag.
std::string refresh_advice(const model::Service& proxy, bool is_version_2) {
  const bool has_flags = std::ranges::none_of(traefik::flags_of(proxy), &traefik::Flag::is_variable);
  const char* flag = is_version_2 ? "--providers.docker.swarmModeRefreshSeconds" : "--providers.swarm.refreshSeconds";
  const char* variable =
      is_version_2 ? "TRAEFIK_PROVIDERS_DOCKER_SWARMMODEREFRESHSECONDS" : "TRAEFIK_PROVIDERS_SWARM_REFRESHSECONDS";
  return has_flags ? fmt::format("add {}=1s to the command of {}", flag, proxy.name)
                   : fmt::format("add {}=1s to the environment of {}", variable, proxy.name);
}

std::string help_for(const model::Service& service, const model::Service& proxy) {
  const docker::Releases releases = traefik::releases_of(proxy);
  const bool lacks_swarm_labels = releases.until <= docker::Release{3, 2, 2};  // They came with that release.
  std::string help = refresh_advice(proxy, traefik::major_of(traefik::releases_by_flags_of(proxy)) < 3);
  const auto is_sticky = [](const std::string& key, const model::Text&) { return key.find(".sticky") != key.npos; };
  if (service.endpoint_mode == "dnsrr" || has_label(service, is_sticky)) return help;
  // Traefik refuses a service that has labels of both families.
  const auto is_older = [](const std::string& key, const model::Text&) { return key.starts_with("traefik.docker."); };
  return fmt::format("{}, or give the service the label traefik.{}.lbswarm=true", help,
                     lacks_swarm_labels || has_label(service, is_older) ? "docker" : "swarm");
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  const model::Service* proxy = slow_proxy(in);
  std::vector<text::Finding> findings;
  for (const model::Service& service : in.stack.services) {
    if (proxy == nullptr || service.update_order() != "start-first" || traefik::providers_of(service).services)
      continue;
    if (traefik::route_label(model::split_defaults(service.labels)) == nullptr ||
        has_label(service, is_not_reached_by_task))
      continue;
    findings.push_back({.severity = text::Severity::warning,
                        .message = {fmt::format("services.{} updates start-first, but {} goes on sending requests to a "
                                                "stopped task until it reads the tasks again, by default every 15 s",
                                                service.name, proxy->name),
                                    "an update drops requests"},
                        .where = service.update_order().where,
                        .place = service.name,
                        .help = help_for(service, *proxy)});
  }
  return findings;
}

}  // namespace planner::rules::proxy_keeps_stopped_tasks
