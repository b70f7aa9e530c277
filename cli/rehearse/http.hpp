#pragma once
// This file provides a minimal HTTP client that opens one connection for each request. The command `rehearse` uses it
// to call the Docker Engine API and the application under test.
#include <string>

namespace cli {
inline namespace rehearse {

struct HttpRequest {
  std::string path;
  std::string method = "GET";
  /// The body is sent as JSON.
  std::string body = {};
  /// The value is sent as the Host header.
  std::string host = "docker";
  /// The whole exchange times out after this many seconds.
  double limit = 10;
  /// If true, the client waits only for the status line.
  bool status_only = false;
};

struct HttpReply {
  /// The status is 0 if there was no answer.
  int status = 0;
  std::string body = {};
  /// `failure` says why there was no answer.
  std::string failure = {};
  /// If true, the connection was refused because nothing listens at the address.
  bool refused = false;

  bool ok() const { return status > 0 && status < 400; }
};

/// Sends the request to the Unix socket at `path`.
HttpReply http_to_socket(const std::string& path, const HttpRequest& request);

/// Sends the request over TCP. `address` must be an IPv4 address.
HttpReply http_to_address(const std::string& address, int port, const HttpRequest& request);

}  // namespace rehearse
}  // namespace cli
