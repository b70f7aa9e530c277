// Several tasks of Traefik, each of which requests certificates.
#include <fmt/format.h>

#include <algorithm>

#include "planner/rules/rule.hpp"
#include "planner/rules/service_words.hpp"

namespace planner::rules::challenge_answered_elsewhere {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  proxy:
    image: traefik:3.6
    command: [--certificatesresolvers.le.acme.httpchallenge.entrypoint=web]
    deploy:
      mode: global
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  proxy:
    image: traefik:3.6
    command: [--certificatesresolvers.le.acme.dnschallenge.provider=route53]
    deploy:
      mode: global
)"}};

/// "HTTP-01" or "TLS-ALPN-01", which the task that requests the certificate must answer; else empty. Ignores options
/// with "=false".
std::string_view challenge_of(const yaml::YamlValue& service) {
  for (const std::string& word : words_of(service)) {
    if (word.ends_with("=false")) continue;
    for (const std::string_view http : {"acme.httpchallenge", "acme_httpchallenge"})
      if (word.find(http) != std::string::npos) return "HTTP-01";
    for (const std::string_view tls : {"acme.tlschallenge", "acme_tlschallenge"})
      if (word.find(tls) != std::string::npos) return "TLS-ALPN-01";
  }
  return "";
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  const bool global = in.service.mode == "global";
  const bool one_node = in.room != nullptr && in.room->known && !in.room->may_grow && in.room->nodes <= 1;
  if (global ? one_node : in.service.wanted < 2) return {};
  const std::string_view challenge = challenge_of(in.written.value);
  if (challenge.empty()) return {};
  return {{.severity = text::Severity::error,
           .message = fmt::format("services.{} runs {}, and each task requests certificates by {}: the certificate "
                                  "authority then reaches another task, which does not know the answer",
                                  in.service.name,
                                  global ? "on every node" : fmt::format("{} times", in.service.wanted), challenge),
           .where = in.service.where,
           .help = "use --certificatesresolvers.NAME.acme.dnschallenge.provider=…, or one replica that gets "
                   "all certificates"}};
}

}  // namespace

extern const Rule rule{
    .name = "challenge-answered-elsewhere",
    .severity = text::Severity::error,
    .wider = true,
    .summary = "several tasks of Traefik request certificates by HTTP-01 or TLS-ALPN-01",
    .why =
        "Traefik proves that a name is yours by answering a request from the certificate authority to that name. Only "
        "the task that requested the certificate knows the answer, but DNS and Swarm's routing mesh send the request "
        "to any of them. Let's Encrypt asks from several places of the world at once, so GeoDNS sends its requests to "
        "different regions. Of N load balancers, N - 1 give the wrong answer, and the authority refuses the "
        "certificate. The old certificate works until it expires, so the mistake shows weeks later.\n"
        "Sources: https://letsencrypt.org/docs/challenge-types/, "
        "https://letsencrypt.org/2020/02/19/multi-perspective-validation.html, "
        "https://github.com/traefik/traefik/issues/5792",
    .fix =
        "Use the DNS-01 challenge, which needs no load balancer. Or let one replica get the certificates, and route "
        "/.well-known/acme-challenge/ from all load balancers to it.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::challenge_answered_elsewhere
