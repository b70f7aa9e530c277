#pragma once
// Reads the options `proxyProtocol` of the entry points of the reverse proxy Traefik, and finds the forms with which
// it does not start, or works only by chance.
#include <optional>
#include <string>
#include <vector>

#include "planner/base/docker/address.hpp"
#include "planner/base/model/service.hpp"

namespace planner::traefik {

struct ProxyProtocolFault {
  enum class Kind {
    no_start,
    by_chance,   // Traefik reads the flags differently from start to start.
    unread_port  // A variable has the address of the entry point, and Traefik ignores it because it has a flag.
  };
  Kind kind = Kind::no_start;
  std::string what = {};  // The clause has the proxy as its subject: "has no address in trustedIPs".
  text::SourceRange where = {};
};

struct EntryPoint {
  std::string name = {};
  std::string address = {};
  bool by_variables = false;  // The address of the entry point comes from the environment.
  bool expects = false;       // It reads the PROXY protocol.
  bool is_known = true;       // No option of `proxyProtocol` depends on a variable of the stack.
  std::vector<docker::Subnet> trusted = {};
  std::optional<ProxyProtocolFault> fault = {};

  bool listens_on(int port) const;
  bool trusts(const std::string& sender) const;
  /// Returns the name of the flag or variable that lists the trusted addresses.
  std::string setting() const;
};

/// Returns none if the service is not a Traefik, or may have its settings in a file.
std::vector<EntryPoint> entry_points_of(const model::Service& proxy);

}  // namespace planner::traefik
