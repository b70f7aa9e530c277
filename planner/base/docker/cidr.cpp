#include "planner/base/docker/cidr.hpp"

#include <algorithm>

namespace planner::docker {

std::optional<Subnet> parse_ipv4(std::string_view text) {
  return text.find_first_not_of("0123456789.") == std::string_view::npos ? parse_subnet(text) : std::nullopt;
}

std::optional<Subnet> parse_cidr(std::string_view text) {
  const std::size_t slash = text.find('/');
  if (slash == std::string_view::npos || !parse_ipv4(text.substr(0, slash))) return std::nullopt;
  const std::optional<Subnet> subnet = parse_subnet(text);
  if (!subnet || text.substr(slash + 1) != std::to_string(subnet->bits)) return std::nullopt;  // refuses /08 and /-0
  return without_host_bits(*subnet);
}

bool overlap(const Subnet& a, const Subnet& b) { return a.bits < b.bits ? inside(a, b) : inside(b, a); }

std::int64_t endpoint_addresses(int prefix) {
  constexpr std::int64_t taken = 3;
  return std::max<std::int64_t>((std::int64_t{1} << (32 - prefix)) - taken, 0);
}

int prefix_for(std::int64_t endpoints) {
  int prefix = 32;
  while (prefix > 0 && endpoint_addresses(prefix) < endpoints) --prefix;
  return prefix;
}

}  // namespace planner::docker
