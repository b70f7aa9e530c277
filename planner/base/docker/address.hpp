#pragma once
// Addresses as Swarm reads them in constraints on node.ip, the endpoints of managers, and IPv4 networks for address
// pools.
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace planner::docker {

struct Subnet {
  bool v4 = true;
  std::array<unsigned char, 16> address{};  // IPv4 uses the first four bytes
  int bits = 32;                            // prefix length; 32 or 128 for a single address
};

/// Reads "10.0.0.1", "10.0.0.0/8" or "fd00::/8". Returns nullopt if Go's net.ParseIP and ParseCIDR refuse it, for
/// example for leading zeros and zones. An IPv4 address in IPv6 form is IPv4.
std::optional<Subnet> parse_subnet(std::string_view text);

/// The network itself: 10.0.0.0/8 for 10.1.2.3/8.
Subnet without_host_bits(Subnet subnet);

/// "10.0.0.0", "fd00::": without the prefix length.
std::string address_text(const Subnet& subnet);

/// True if the address is in the subnet.
bool inside(const Subnet& subnet, const Subnet& address);

bool is_ipv6(std::string_view text);

/// True if no client on the internet reaches it: RFC 1918, 6598, 1122, 3927, 4193 and 4291.
bool is_private(const Subnet& address);

/// "10.0.0.1:2377", "[fd00::1]:2377"
std::string manager_endpoint(std::string_view address);

/// "docker swarm init --force-new-cluster --advertise-addr 10.0.0.1:2377". Writes ITS-IP if the address is empty.
std::string force_command(std::string_view address);
/// The same as words, not quoted.
std::vector<std::string> force_words(std::string_view address);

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
