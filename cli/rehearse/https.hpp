#pragma once
// This file sends the HTTPS requests of `rehearse --probe` to the application under test, using curl. Any certificate
// is accepted, because the test Swarm cannot reach a certificate authority.
#include <string>

#include "cli/rehearse/http.hpp"

namespace cli {
inline namespace rehearse {

/// Returns the path of curl. Throws Error if curl is not installed.
std::string find_curl();

/// Sends a GET request to an IPv4 address. The reply has the status or the failure, but no body. Only the `host`,
/// `path` and time `limit` of `request` are used.
HttpReply https_to_address(const std::string& address, int port, const HttpRequest& request);

}  // namespace rehearse
}  // namespace cli
