// Several tasks of Traefik, each of which requests certificates.
#include <fmt/format.h>

#include <algorithm>

#include "planner/input/traefik/traefik_flags.hpp"
#include "planner/input/traefik/traefik_labels.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::challenge_answered_elsewhere {
namespace {

/// True if its own labels have a route for HTTP-01 and a middleware that tries again after 404, which is what a task
/// answers that does not know the challenge. examples/recipes/traefik does that.
bool asks_other_tasks(const model::Service& service) {
  const traefik::Labels labels = traefik::read_labels(service.labels);
  const auto has = [](const std::vector<traefik::Object>& objects, std::string_view option, std::string_view part) {
    return std::ranges::any_of(
        objects, [&](const traefik::Object& each) { return each.option(option)->find(part) != std::string::npos; });
  };
  return has(labels.routers, "rule", "/.well-known/acme-challenge") && has(labels.middlewares, "retry.status", "404");
}

/// "HTTP-01" or "TLS-ALPN-01", if the request must reach the task that wants the certificate; else empty.
std::string_view challenge_of(const model::Service& service) {
  const std::vector<traefik::Flag> flags = traefik::flags_of(service);
  if (traefik::enables(flags, "certificatesResolvers.*.acme.httpChallenge") && !asks_other_tasks(service))
    return "HTTP-01";
  return traefik::enables(flags, "certificatesResolvers.*.acme.tlsChallenge") ? "TLS-ALPN-01" : "";
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  const bool global = in.service.mode == "global";
  const bool one_node = in.room != nullptr && in.room->known && !in.room->may_grow && in.room->nodes <= 1;
  if (global ? one_node : in.service.replicas.value_or(1) < 2) return {};
  const std::string_view challenge = challenge_of(in.service);
  if (challenge.empty()) return {};
  return {{.severity = text::Severity::error,
           .message = {fmt::format("services.{} runs {}, and each task requests certificates by {}", in.service.name,
                                   global ? "on each node that it may use"
                                          : fmt::format("{} times", in.service.replicas.value_or(1)),
                                   challenge),
                       "the certificate authority may reach a task that did not ask, and then issues no certificate"},
           .where = in.service.where,
           .help = "use --certificatesresolvers.NAME.acme.dnschallenge.provider=…, or one replica that gets "
                   "all certificates"}};
}

}  // namespace

extern const RulePage page;  // challenge_answered_elsewhere.md

extern const Rule rule{
    .name = "challenge-answered-elsewhere",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .wider = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::challenge_answered_elsewhere
