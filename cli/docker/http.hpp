#pragma once
// Requests and replies of HTTP as plain values, and their form on a connection. This file opens no connection.
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace cli {
inline namespace docker_api {

using HttpHeaders = std::vector<std::pair<std::string, std::string>>;

struct HttpRequest {
  std::string path;
  std::string method = "GET";
  /// The body is sent as JSON.
  std::string body = {};
  /// The value is sent as the Host header.
  std::string host = "docker";
  /// The request times out after this many seconds. A manager waits 20 for a leader before it says that it has none.
  double limit = 30;
  /// If true, the client waits only for the status line. That spoils the connection, so it is not for an Engine.
  bool status_only = false;
  HttpHeaders headers = {};
  /// If set, it gets the body of a reply with the status 200 in pieces, and the reply has none.
  std::function<void(std::string_view)> take_body = {};
};

struct HttpReply {
  /// The status is 0 if there was no answer.
  int status = 0;
  std::string body = {};
  /// `failure` says why there was no answer.
  std::string failure = {};
  /// If true, no connection was made, so the request was not sent.
  bool refused = false;
  /// If true, the request's limit has passed.
  bool timed_out = false;
  HttpHeaders headers = {};

  bool ok() const { return status > 0 && status < 400; }
};

/// Returns the value of the header with this name, in any case, or an empty string.
std::string header_value(const HttpHeaders& headers, std::string_view name);

/// Escapes the text for a part of a path or for a value in a query, such as a filter.
std::string url_encoded(std::string_view text);

/// Reverses url_encoded().
std::string url_decoded(std::string_view text);

/// Returns the bytes that send this request.
std::string bytes_of(const HttpRequest& request);

/// Returns the bytes that send this reply, whose body is JSON.
std::string bytes_of(const HttpReply& reply);

/// Reads the reply to one request from bytes that arrive in pieces.
class ReplyReader {
 public:
  explicit ReplyReader(const HttpRequest& request);
  ~ReplyReader();

  /// Removes what it has read from `bytes`. Returns nullopt until the reply is complete. If the bytes are not HTTP, the
  /// reply has the status 0.
  std::optional<HttpReply> read(std::string& bytes);

  /// Returns the reply after the connection has ended. Its status is 0 unless that end also marks the end of the body.
  HttpReply read_end();

 private:
  struct Parser;
  std::unique_ptr<Parser> parser_;
  bool status_only_;
  std::function<void(std::string_view)> take_body_;
};

/// Reads the requests of one connection from bytes that arrive in pieces.
class RequestReader {
 public:
  RequestReader();
  ~RequestReader();

  /// Removes what it has read from `bytes`. Returns nullopt until the next request is complete. If the bytes are not
  /// HTTP, the request has an empty method.
  std::optional<HttpRequest> read(std::string& bytes);

 private:
  struct Parser;
  std::unique_ptr<Parser> parser_;
};

}  // namespace docker_api
}  // namespace cli
