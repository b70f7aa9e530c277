#pragma once
// Sends HTTP requests over a connection of their own. The command `rehearse` uses this to call the Docker Engine API
// and the application under test.
#include <string>

#include "cli/docker/http.hpp"

namespace cli {
inline namespace rehearse {

/// Sends the request to the Unix socket at `path`.
HttpReply http_to_socket(const std::string& path, const HttpRequest& request);

/// Sends the request over TCP. `address` must be an IPv4 address.
HttpReply http_to_address(const std::string& address, int port, const HttpRequest& request);

}  // namespace rehearse
}  // namespace cli
