#include "planner/input/layout/failover_time.hpp"

#include <algorithm>
#include <string_view>

#include "planner/base/text/ascii.hpp"

namespace planner::layout {
namespace {

/// Until the provider notices. Some do not take the times of the spec.
int noticed_after(std::string_view provider, const model::HealthCheck& check) {
  const auto is = [&](std::string_view name) { return text::same_word(provider, name); };
  if (is("powerdns")) return check.interval + check.timeout;  // one failed check is enough
  // https://support.bunny.net/hc/en-us/articles/7247529148946-Understanding-Bunny-DNS-Monitoring
  if (is("bunny")) return 30 + 10;
  if (is("route53")) {
    // https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/dns-failover-determining-health-of-endpoints.html
    const int interval = check.interval < 30 ? 10 : 30, timeout = check.path.empty() ? 10 : 4 + 2;
    return interval * std::min(check.threshold, 10) + timeout;
  }
  return check.interval * check.threshold + check.timeout;
}

}  // namespace

double failover_time(const model::Dns& dns) {
  int slowest = dns.providers.empty() ? noticed_after("", dns.check) : 0;
  for (const std::string& provider : dns.providers) slowest = std::max(slowest, noticed_after(provider, dns.check));
  return double{1} * slowest + dns.ttl;
}

double failover_time(const model::Dns& dns, std::string_view provider) {
  return double{1} * noticed_after(provider, dns.check) + dns.ttl;
}

}  // namespace planner::layout
