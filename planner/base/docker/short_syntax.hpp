#pragma once
// Reads the short forms of ports, volumes and commands: "8080-8081:80-81/udp", "data:/var/lib/data:ro", "sh -c app".
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace planner::docker {

/// One port, a range, or a variable.
struct PortRange {
  int first = 0, last = 0;
  std::string variable{};

  int count() const { return variable.empty() ? last - first + 1 : 1; }
};

/// [ADDRESS:][PUBLISHED:]TARGET[/PROTOCOL]
struct ShortPort {
  std::string address{};                 // without brackets; may contain a variable; empty for all addresses
  std::optional<PortRange> published{};  // nullopt if Swarm chooses
  PortRange target{};
  std::string protocol = "tcp";  // lower case, or a variable
};

/// [SOURCE:]TARGET[:OPTIONS]
struct ShortVolume {
  std::string type{};  // volume or bind
  std::string source{}, target{};
  std::vector<std::string> options{};
};

/// "8080" or "8080-8090".
std::optional<PortRange> parse_port_range(std::string_view text);

/// Returns nullopt if Docker's client refuses it for every value of its variables. Source:
/// github.com/docker/go-connections nat/nat.go ParsePortSpec
std::optional<ShortPort> parse_port(std::string_view text);

/// Returns true if a port with this address is meant for all addresses of its machine.
inline bool is_every_address(std::string_view address) {
  return address.empty() || address == "0.0.0.0" || address == "::";
}

/// Returns true if a port with this address is meant only for its own machine.
bool is_loopback(std::string_view address);

/// True if it starts with an IPv6 address without brackets. Compose accepts that, and of docker's clients 28.2 alone.
bool has_bare_ipv6(std::string_view port);

/// True for options such as "rshared", which only bind mounts may have.
bool is_propagation(std::string_view option);

/// Returns nullopt if Docker's client refuses it. Source: github.com/docker/cli cli/compose/loader/volume.go
std::optional<ShortVolume> parse_volume(std::string_view text);

/// Splits a command that is written as one text, as Docker's client does.
/// "sh -c 'exec app'" → sh, -c, exec app. A # that begins a word starts a comment. Returns nullopt if a quote does not
/// close or nothing follows the last backslash. Source: github.com/google/shlex
std::optional<std::vector<std::string>> split_words(std::string_view text);

/// Returns the position of each word of such a command, also of those that begin with #.
std::vector<std::size_t> word_starts(std::string_view text);

}  // namespace planner::docker
