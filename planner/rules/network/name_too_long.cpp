// Names that are too long for DNS or a certificate.
#include <fmt/format.h>

#include <algorithm>

#include "planner/rules/rule.hpp"

namespace planner::rules::name_too_long {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([dns]
zone = "applications-of-our-customers.production.a-rather-long-company-name.example"

[fra]
location = { lat = 50.1, lon = 8.7 }
a = { loadbalancer = 1, services = 2 }
[iad]
location = { lat = 39.0, lon = -77.5 }
a = { loadbalancer = 1, services = 2 }

[ams]
location = { lat = 52.4, lon = 4.9 }
kind = "edge"
home = ["fra", "iad"]
a = { loadbalancer = 1 }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([dns]
zone = "apps.company.example"

[fra]
location = { lat = 50.1, lon = 8.7 }
a = { loadbalancer = 1, services = 2 }
[iad]
location = { lat = 39.0, lon = -77.5 }
a = { loadbalancer = 1, services = 2 }

[ams]
location = { lat = 52.4, lon = 4.9 }
kind = "edge"
home = ["fra", "iad"]
a = { loadbalancer = 1 }
)"}};

constexpr std::size_t kLongestName = 253;  // RFC 1035, 2.3.4, without the length bytes
constexpr std::size_t kLongestCommonName = 64;

std::vector<text::Finding> check(const Facts& facts) {
  if (facts.endpoints.empty()) return {};
  const edges::Endpoint& longest = *std::ranges::max_element(
      facts.endpoints, {}, [](const edges::Endpoint& endpoint) { return endpoint.name.size(); });
  const edges::Endpoint& widest = *std::ranges::max_element(
      facts.endpoints, {}, [](const edges::Endpoint& endpoint) { return endpoint.certificate.size(); });
  const text::SourceRange where = facts.cluster.dns->where;
  if (longest.name.size() > kLongestName)
    return {{.message = fmt::format("{} has {} characters, and DNS allows {}: no client can resolve it", longest.name,
                                    longest.name.size(), kLongestName),
             .where = where,
             .help = "use a shorter zone"}};
  if (widest.certificate.size() > kLongestCommonName)
    return {{.severity = text::Severity::warning,
             .message = fmt::format("{} has {} characters, and the common name of a certificate allows {}: some "
                                    "authorities refuse it",
                                    widest.certificate, widest.certificate.size(), kLongestCommonName),
             .where = where,
             .help = "use a shorter zone, or an authority that issues certificates without a common name"}};
  return {};
}

}  // namespace

extern const Rule rule{
    .name = "name-too-long",
    .severity = text::Severity::error,
    .summary = "a name that is too long for DNS or a certificate",
    .why =
        "Each region has its own names and a certificate for them: *.REGION.ZONE. A DNS name has at most 253 "
        "characters, and the common name of a certificate at most 64. A longer name fits only into the list of "
        "alternative names, and not every authority issues a certificate without a common name.\n"
        "Sources: https://www.rfc-editor.org/rfc/rfc1035#section-2.3.4, "
        "https://www.rfc-editor.org/rfc/rfc5280#appendix-A.1 (ub-common-name)",
    .fix = "Use a shorter [dns].zone.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::name_too_long
