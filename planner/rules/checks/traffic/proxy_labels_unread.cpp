// Traefik labels that its provider for Swarm does not read.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/traefik_services.hpp"
#include "planner/rules/services/traefik_unread.hpp"

namespace planner::rules::proxy_labels_unread {
namespace {

/// Without a Traefik in the files, its provider is not known. A service with a port of its own has other clients too.
text::Bearing bearing_of(const model::Service& service, const traefik::Providers& traefik, std::string why,
                         std::string condition) {
  if (traefik::providers_of(service).services) return {text::Bearing::Kind::none};  // the route to its own dashboard
  if (!traefik.services || traefik.containers || !service.ports.empty())
    return {text::Bearing::Kind::condition, std::move(condition)};
  return {text::Bearing::Kind::certain, std::move(why)};
}

/// Also in the labels of Traefik 1.
bool has_rule(const traefik::Labels& labels) {
  return !labels.routers.empty() || std::ranges::any_of(labels.all, [](const model::Pair& label) {
    return text::lower_case(*label.name).ends_with(".rule");
  });
}

bool is_turned_off(const traefik::Labels& labels) {
  const model::Pair* enable = labels.find("traefik.enable");
  return enable != nullptr && text::is_listed(text::lower_case(*enable->value), " false f 0 ");
}

std::optional<text::Finding> on_service(const model::Service& service, const traefik::Labels& labels,
                                        const traefik::Setup& setup) {
  if (!has_rule(labels) && traefik::route_label(labels.all) == nullptr) return std::nullopt;
  const std::optional<UnreadLabels> unread = why_unread(service, labels, setup);
  if (!unread) return std::nullopt;
  const bool is_certain = unread->unless.empty();
  text::Bearing bearing = bearing_of(service, is_certain && has_rule(labels) ? setup.reads : traefik::Providers(),
                                     "Traefik ignores its route, because " + unread->why,
                                     is_certain ? "no client has to reach {} through Traefik" : unread->unless);
  return unless_set(
      unread->assumed && bearing.kind != text::Bearing::Kind::none,
      {.severity = is_certain ? text::Severity::warning : text::Severity::info,
       .message = text::in_service(service.name, fmt::format("Traefik {} this route, because {}",
                                                             is_certain ? "ignores" : "may ignore", unread->why)),
       .where = unread->where,
       .place = service.name,
       .help = unread->help,
       .bearing = std::move(bearing)});
}

text::Finding on_containers(const model::Service& service, const model::Pair& label,
                            const traefik::Providers& traefik) {
  return {.severity = text::Severity::warning,
          .message = text::in_service(
              service.name,
              {"these Traefik labels are on the containers, but in a Swarm Traefik reads the labels of the service",
               "every request gets 404"}),
          .where = traefik::where_of_label(label),
          .place = service.name,
          .help = "move the Traefik labels to deploy.labels",
          .bearing = bearing_of(service, traefik,
                                "its Traefik labels are on the containers, and Traefik reads those of the service, so "
                                "every request gets 404",
                                "the Traefik that serves {} has the provider docker, and runs on the same node")};
}

std::optional<text::Finding> finding_on(const model::Service& service, const yaml::YamlField& written,
                                        const traefik::Setup& setup) {
  const traefik::Labels own = traefik::read_labels(service.labels);
  if (is_turned_off(own)) return std::nullopt;
  const traefik::Labels of_containers = traefik::read_labels(stackfile::read_pairs(written.value.get("labels")));
  const model::Pair* route = traefik::route_label(of_containers.all);
  if (route == nullptr || has_rule(own) || (!own.all.empty() && !has_rule(of_containers)))
    return on_service(service, own, setup);
  return setup.reads.containers ? std::nullopt : std::optional(on_containers(service, *route, setup.reads));
}

/// The route works without its middlewares, such as a login or a list of allowed addresses.
std::optional<text::Finding> on_middlewares(const model::Service& service, const yaml::YamlField& written,
                                            const traefik::Setup& setup) {
  const traefik::Labels own = traefik::read_labels(service.labels);
  if (is_turned_off(own) || own.has_unseen || (setup.reads.containers && !setup.reads.services)) return std::nullopt;
  const traefik::Labels of_containers = traefik::read_labels(stackfile::read_pairs(written.value.get("labels")));
  for (const traefik::Object& router : of_containers.routers) {
    const model::Text& middlewares = router.option("middlewares");
    const auto lacks_them = [&](const traefik::Object& each) {
      return each.protocol == router.protocol && each.name == router.name && !each.option("middlewares").is_given();
    };
    if (model::is_blank(middlewares) || std::ranges::none_of(own.routers, lacks_them)) continue;
    return text::Finding{
        .severity = text::Severity::error,
        .message = text::in_service(
            service.name,
            {fmt::format("the router {} has its middlewares only in the labels of the containers, which Traefik does "
                         "not read in a Swarm",
                         text::shortened(router.name)),
             fmt::format("requests reach the service without passing {}", text::shortened(*middlewares))}),
        .where = middlewares.where,
        .place = service.name,
        .help = "move this label, and those that define the middlewares, to deploy.labels",
        .bearing = {text::Bearing::Kind::none}};
  }
  return std::nullopt;
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  const traefik::Setup setup = traefik_setup_of(in);
  std::vector<text::Finding> findings;
  for (std::size_t i = 0; i < in.stack.services.size(); ++i)
    for (const auto find : {finding_on, on_middlewares})
      if (auto finding = find(in.stack.services[i], stackfile::written_services(in.stack)[i], setup))
        findings.push_back(std::move(*finding));
  return findings;
}

}  // namespace planner::rules::proxy_labels_unread
