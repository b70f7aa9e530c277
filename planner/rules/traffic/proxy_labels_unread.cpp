// Traefik labels that its provider for Swarm does not read, or that lack the port.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/base/text/ascii.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/traefik_providers.hpp"

namespace planner::rules::proxy_labels_unread {
namespace {

constexpr std::string_view kPrefix = "traefik.";

/// "tcp" of traefik.tcp.routers.api.rule.
std::string protocol_of(std::string_view route) {
  return text::lower_case(route.substr(kPrefix.size(), route.find('.', kPrefix.size()) - kPrefix.size()));
}

/// Of version 1: traefik.port and traefik.SEGMENT.port.
bool is_port(std::string_view key) {
  return key.ends_with(".port") || key.find(".loadbalancer.server.") != std::string_view::npos;
}

/// Without a Traefik in the files, its provider is not known. A service with a port of its own has other clients too.
text::Bearing bearing_of(const model::Service& service, const TraefikProviders& traefik, std::string why,
                         std::string condition) {
  if (providers_of(service).services) return {text::Bearing::Kind::none};  // the route to its own dashboard
  if (!traefik.services || traefik.containers || !service.ports.empty())
    return {text::Bearing::Kind::condition, std::move(condition)};
  return {text::Bearing::Kind::certain, std::move(why)};
}

std::optional<text::Finding> without_port(const model::Service& service, const std::vector<model::Pair>& labels,
                                          const TraefikProviders& traefik) {
  const model::Pair* first = route_label(labels);
  const auto gives_port = [](const model::Pair& label) {
    const std::string key = text::lower_case(*label.name);
    return key.starts_with(kPrefix) && is_port(key);
  };
  if (first == nullptr || std::ranges::any_of(labels, gives_port)) return std::nullopt;
  const bool route = is_traefik_route(text::lower_case(*first->name));
  return text::Finding{
      .severity = text::Severity::warning,
      .message = fmt::format("services.{}: Traefik ignores this route, because no label gives the port of the "
                             "service (\"port is missing\")",
                             service.name),
      .where = first->value.is_given() ? first->value.where : first->name.where,
      .place = service.name,
      .help = fmt::format("add traefik.{}.services.{}.loadbalancer.server.port=PORT to deploy.labels",
                          route ? protocol_of(*first->name) : "http", service.name),
      .bearing = bearing_of(service, route ? traefik : TraefikProviders(),
                            "Traefik ignores its route, because no label gives its port",
                            "no client needs the route to {}, which lacks the label with the port")};
}

std::optional<text::Finding> on_containers(const model::Service& service, const yaml::YamlField& written,
                                           const TraefikProviders& traefik) {
  const std::vector<model::Pair> labels = split_defaults(stackfile::read_pairs(written.value.get("labels")));
  const model::Pair* label = route_label(labels);
  if (label == nullptr || traefik.containers) return std::nullopt;
  return text::Finding{
      .severity = text::Severity::warning,
      .message = fmt::format("services.{}: these Traefik labels are on the containers, but in a Swarm Traefik reads "
                             "the labels of the service: every request gets 404",
                             service.name),
      .where = label->value.is_given() ? label->value.where : label->name.where,
      .place = service.name,
      .help = "move the Traefik labels to deploy.labels",
      .bearing = bearing_of(service, traefik,
                            "its Traefik labels are on the containers, and Traefik reads those of the service, so "
                            "every request gets 404",
                            "the Traefik that serves {} has the provider docker, and runs on the same node")};
}

std::vector<text::Finding> check(const FileAndLayout& in) {
  const auto is_for_traefik = [](const model::Pair& label) {
    return text::lower_case(*label.name).starts_with(kPrefix);
  };
  const TraefikProviders traefik = providers_in(in);
  std::vector<text::Finding> findings;
  for (std::size_t i = 0; i < in.stack.services.size(); ++i) {
    const model::Service& service = in.stack.services[i];
    const std::vector<model::Pair> labels = split_defaults(service.labels);
    std::optional<text::Finding> finding =
        std::ranges::any_of(labels, is_for_traefik)
            ? without_port(service, labels, traefik)
            : on_containers(service, stackfile::written_services(in.stack)[i], traefik);
    if (finding) findings.push_back(std::move(*finding));
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // proxy_labels_unread.md

extern const Rule rule{
    .name = "proxy-labels-unread",
    .severity = text::Severity::warning,
    .harm = model::Harm::reach,

    .page = page,
    .check = check,
};

}  // namespace planner::rules::proxy_labels_unread
