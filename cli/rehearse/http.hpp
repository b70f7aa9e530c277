#pragma once
// One HTTP request on a connection of its own: to the API of an engine, or to the rehearsed application.
#include <string>

namespace cli {
inline namespace rehearse {

struct HttpRequest {
  std::string path;
  std::string method = "GET";
  std::string body = {};  // JSON
  std::string host = "docker";
  double limit = 10;         // seconds for all of it
  bool status_only = false;  // does not wait for the body
};

struct HttpReply {
  int status = 0;  // 0: there was no answer
  std::string body = {};
  std::string failure = {};  // why there was none
  bool refused = false;      // nothing listens there

  bool ok() const { return status > 0 && status < 400; }
};

HttpReply http_to_socket(const std::string& path, const HttpRequest& request);

/// `address` is of IPv4.
HttpReply http_to_address(const std::string& address, int port, const HttpRequest& request);

}  // namespace rehearse
}  // namespace cli
