// Names that are too long for DNS or a certificate.
#include <fmt/format.h>

#include <algorithm>

#include "planner/rules/rule.hpp"

namespace planner::rules::name_too_long {
namespace {

constexpr std::size_t kLongestName = 253;  // RFC 1035, 2.3.4, without the length bytes
constexpr std::size_t kLongestCommonName = 64;

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  if (facts.endpoints.empty()) return {};
  const edges::Endpoint& longest = *std::ranges::max_element(
      facts.endpoints, {}, [](const edges::Endpoint& endpoint) { return endpoint.name.size(); });
  const edges::Endpoint& widest = *std::ranges::max_element(
      facts.endpoints, {}, [](const edges::Endpoint& endpoint) { return endpoint.certificate.size(); });
  const text::SourceRange where = facts.cluster.dns->where;
  if (longest.name.size() > kLongestName)
    return {{.message = {fmt::format("{} has {} characters, and DNS allows {}", longest.name, longest.name.size(),
                                     kLongestName),
                         "no client can resolve it"},
             .where = where,
             .help = "use a shorter zone"}};
  if (widest.certificate.size() > kLongestCommonName)
    return {{.severity = text::Severity::warning,
             .message = {fmt::format("{} has {} characters, and the common name of a certificate allows {}",
                                     widest.certificate, widest.certificate.size(), kLongestCommonName),
                         "some authorities refuse it"},
             .where = where,
             .help = "use a shorter zone, or an authority that issues certificates without a common name"}};
  return {};
}

}  // namespace planner::rules::name_too_long
