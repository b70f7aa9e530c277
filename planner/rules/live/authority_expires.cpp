// A running Swarm whose authority no longer vouches for its nodes.
#include <fmt/format.h>

#include "planner/live/moment.hpp"
#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::authority_expires {
namespace {

// Certificates with nothing but their time, which ends on 2026-04-01 and on 2046-03-27.
constexpr text::SourceFile bad[] = {{"swarm.json", R"([
  { "ID": "n1", "Description": { "Hostname": "fra-1" }, "UpdatedAt": "2026-03-01T10:00:00Z" },
  { "ID": "c1", "Spec": { "Orchestration": {} }, "TLSInfo": {
    "TrustRoot": "-----BEGIN CERTIFICATE-----\nMCkwJwIBATAAMAAwHhcNMjYwMTAxMDAwMDAwWhcNMjYwNDAxMTAzMDAwWg==\n-----END CERTIFICATE-----\n" } }
]
)"}};

constexpr text::SourceFile good[] = {{"swarm.json", R"([
  { "ID": "n1", "Description": { "Hostname": "fra-1" }, "UpdatedAt": "2026-03-01T10:00:00Z" },
  { "ID": "c1", "Spec": { "Orchestration": {} }, "TLSInfo": {
    "TrustRoot": "-----BEGIN CERTIFICATE-----\nMCkwJwIBATAAMAAwHhcNMjYwMTAxMDAwMDAwWhcNNDYwMzI3MTAzMDAwWg==\n-----END CERTIFICATE-----\n" } }
]
)"}};

constexpr std::int64_t kDay = 86400;
constexpr std::int64_t kNear = 180 * kDay;  // nodes renew their own certificates every three months

std::vector<text::Finding> check(const live::Dump& dump) {
  const std::int64_t left = dump.authority_until - dump.latest;
  if (dump.authority_until == 0 || dump.latest == 0 || left >= kNear) return {};
  const std::string date = live::date_of(dump.authority_until);
  return {{.severity = left < dump.certificates || left <= 0 ? text::Severity::error : text::Severity::warning,
           .message = left <= 0
                          ? fmt::format("the certificate of this Swarm's authority expired on {}: nodes no longer "
                                        "trust each other, and none can join",
                                        date)
                          : fmt::format("the certificate of this Swarm's authority expires on {}, in {}: then nodes "
                                        "no longer trust each other, and none can join",
                                        date, text::counted(static_cast<int>(left / kDay), "day")),
           .help = "replace it while all nodes are up: docker swarm ca --rotate"}};
}

}  // namespace

extern const Rule rule{
    .name = "authority-expires",
    .severity = text::Severity::error,
    .summary = "the certificate of the running Swarm's own authority expires soon",
    .why =
        "Every node proves who it is with a certificate from the Swarm's authority, and renews it by itself. The "
        "certificate of the authority is not renewed. Swarm makes one for 20 years; one that was given to `docker "
        "swarm "
        "ca` may last for a year. When it ends, managers and workers refuse each other. The rule speaks half a year "
        "before, and gives an error when a node's next certificate would outlast it.\n"
        "Source: https://docs.docker.com/engine/swarm/how-swarm-mode-works/pki/",
    .fix =
        "`docker swarm ca --rotate` makes a new authority, and each node gets a certificate from it. A node that is "
        "down meanwhile must leave and join again.",
    .automatic = by_hand::kRunning,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::authority_expires
