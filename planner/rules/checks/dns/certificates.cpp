// Records that keep a certificate from being issued.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/traefik/traefik_flags.hpp"
#include "planner/input/traefik/traefik_labels.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::certificate_authority_excluded {
namespace {

/// Hosts of ACME servers, and the name of their authority in CAA records, each from the authority's own pages.
constexpr std::array<std::pair<std::string_view, std::string_view>, 5> kAuthorities{{
    {"letsencrypt.org", "letsencrypt.org"},
    {"pki.goog", "pki.goog"},
    {"zerossl.com", "sectigo.com"},
    {"sectigo.com", "sectigo.com"},
    {"ssl.com", "ssl.com"},
}};

/// Empty if the service requests no certificates, or those of an unknown authority. Traefik's default is Let's Encrypt.
std::string_view authority_of(const model::Service& service) {
  const std::vector<traefik::Flag> flags = traefik::flags_of(service);
  const auto server = std::ranges::find_if(
      flags, [](const traefik::Flag& flag) { return flag.is("certificatesResolvers.*.acme.caServer"); });
  if (server == flags.end()) return traefik::enables(flags, "certificatesResolvers") ? "letsencrypt.org" : "";
  const std::string address = text::lower_case(server->value);
  const auto* known = std::ranges::find_if(
      kAuthorities, [&](const auto& authority) { return address.find(authority.first) != std::string::npos; });
  return known == kAuthorities.end() ? "" : known->second;
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  if (!in.layout.dns || in.layout.dns->caa.empty()) return {};
  const std::vector<std::string>& allowed = in.layout.dns->caa;
  const std::string_view authority = authority_of(in.service);
  if (authority.empty() || std::ranges::find(allowed, authority) != allowed.end()) return {};
  return {{.severity = text::Severity::error,
           .message = fmt::format("services.{} requests certificates from {}, and the CAA records of {} allow only {}",
                                  in.service.name, authority, in.layout.dns->zone, text::enumerate(allowed)),
           .where = in.service.where,
           .help = fmt::format("add \"{}\" to caa under [dns], or set acme.caserver to an authority that is there",
                               authority)}};
}

}  // namespace planner::rules::certificate_authority_excluded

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

}  // namespace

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

}  // namespace planner::rules::challenge_answered_elsewhere
