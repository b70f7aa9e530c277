#pragma once
// IPv4 networks for address pools.
#include <cstdint>
#include <optional>
#include <string_view>

#include "planner/base/docker/address.hpp"

namespace planner::docker {

/// Reads a dotted quad. Returns nullopt if malformed.
std::optional<Subnet> parse_ipv4(std::string_view text);

/// Reads "10.0.0.0/8", and clears the host bits. Returns nullopt if malformed.
std::optional<Subnet> parse_cidr(std::string_view text);

bool overlap(const Subnet& a, const Subnet& b);

/// What a subnet has for endpoints: its own address, that of the gateway and the last are taken.
std::int64_t endpoint_addresses(int prefix);

/// Returns the prefix length of the smallest subnet with that many addresses: 22 for a /22.
int prefix_for(std::int64_t endpoints);

}  // namespace planner::docker
