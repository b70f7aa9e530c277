// Boost.Beast parses and serializes the messages. Its streams are not used, so nothing here resolves a name, which a
// static program cannot do.
#include "cli/docker/http.hpp"

#include <fmt/format.h>

#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/serializer.hpp>
#include <boost/beast/http/string_body.hpp>
#include <cassert>
#include <charconv>
#include <cstdint>
#include <cstdlib>

#include "planner/base/text/ascii.hpp"

namespace cli {
inline namespace docker_api {
namespace {

namespace http = boost::beast::http;

constexpr unsigned kHttp11 = 11;
constexpr std::uint32_t kLargestHeader = 1'000'000;  // Go's limit is about the same.
constexpr std::uint64_t kLargestBody = 1'000'000'000;
constexpr const char* kNotHttp = "the answer is not HTTP";

HttpHeaders headers_of(const http::fields& fields) {
  HttpHeaders headers;
  for (const auto& field : fields) headers.emplace_back(std::string(field.name_string()), std::string(field.value()));
  return headers;
}

HttpReply reply_of(http::response<http::string_body> message) {
  return {.status = static_cast<int>(message.result_int()),
          .body = std::move(message.body()),
          .headers = headers_of(message)};
}

/// Users' own servers may end lines with LF or leave out the reason, which proxies accept and Beast does not.
std::optional<HttpReply> status_in(const std::string& bytes) {
  const std::size_t end = bytes.find('\n'), space = bytes.find(' ');
  if (end == std::string::npos) return std::nullopt;
  if (!bytes.starts_with("HTTP/") || space > end) return HttpReply{.failure = kNotHttp};
  return HttpReply{std::atoi(bytes.c_str() + space)};
}

template <bool kIsRequest>
std::string serialized(http::message<kIsRequest, http::string_body> message, const HttpHeaders& headers,
                       const std::string& body) {
  for (const auto& [name, value] : headers) message.set(name, value);
  if (!body.empty()) message.set(http::field::content_type, "application/json");
  message.body() = body;
  message.prepare_payload();

  std::string bytes;
  http::serializer<kIsRequest, http::string_body> serializer(message);
  while (!serializer.is_done()) {
    const std::size_t before = bytes.size();
    boost::beast::error_code error;
    serializer.next(error, [&](boost::beast::error_code&, const auto& buffers) {
      for (const boost::asio::const_buffer buffer : buffers)
        bytes.append(static_cast<const char*>(buffer.data()), buffer.size());
    });
    assert(!error);
    serializer.consume(bytes.size() - before);
  }
  return bytes;
}

}  // namespace

template <bool kIsRequest>
struct MessageParser : http::parser<kIsRequest, http::string_body> {
  MessageParser() {
    this->header_limit(kLargestHeader);
    this->body_limit(kLargestBody);
  }

  /// Parses and removes as many bytes as it can. Returns false if they are not HTTP.
  bool consume(std::string& bytes) {
    boost::beast::error_code error;
    std::size_t used = 0;
    while (!error && used < bytes.size() && !this->is_done())
      used += this->put(boost::asio::const_buffer(bytes.data() + used, bytes.size() - used), error);
    bytes.erase(0, used);
    return !error || error == http::error::need_more;
  }
};

std::string header_value(const HttpHeaders& headers, std::string_view name) {
  for (const auto& [key, value] : headers)
    if (planner::text::lower_case(key) == planner::text::lower_case(name)) return value;
  return "";
}

std::string url_encoded(std::string_view text) {
  constexpr std::string_view kUnreserved = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~";
  std::string encoded;
  for (const char letter : text) {
    if (kUnreserved.find(letter) != std::string_view::npos)
      encoded += letter;
    else
      encoded += fmt::format("%{:02X}", static_cast<unsigned char>(letter));
  }
  return encoded;
}

std::string url_decoded(std::string_view text) {
  std::string decoded;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char* digits = text.data() + at + 1;
    unsigned char byte = 0;
    if (text[at] == '%' && at + 2 < text.size() && std::from_chars(digits, digits + 2, byte, 16).ptr == digits + 2) {
      decoded += static_cast<char>(byte);
      at += 2;
    } else {
      decoded += text[at] == '+' ? ' ' : text[at];
    }
  }
  return decoded;
}

std::string bytes_of(const HttpRequest& request) {
  http::request<http::string_body> message;
  message.version(kHttp11);
  message.method_string(request.method);
  message.target(request.path);
  message.set(http::field::host, request.host);
  message.set(http::field::user_agent, "swarmplan");
  return serialized(std::move(message), request.headers, request.body);
}

std::string bytes_of(const HttpReply& reply) {
  http::response<http::string_body> message;
  message.version(kHttp11);
  message.result(static_cast<unsigned>(reply.status));
  return serialized(std::move(message), reply.headers, reply.body);
}

struct ReplyReader::Parser : MessageParser<false> {};

ReplyReader::ReplyReader(const HttpRequest& request)
    : parser_(std::make_unique<Parser>()), status_only_(request.status_only), take_body_(request.take_body) {
  parser_->skip(request.method == "HEAD");
}

ReplyReader::~ReplyReader() = default;

std::optional<HttpReply> ReplyReader::read(std::string& bytes) {
  if (status_only_) return status_in(bytes);
  if (!parser_->consume(bytes)) return HttpReply{.failure = kNotHttp};
  if (take_body_ && parser_->get().result() == http::status::ok) take_body_(std::exchange(parser_->get().body(), {}));
  if (!parser_->is_done()) return std::nullopt;
  return reply_of(parser_->release());
}

HttpReply ReplyReader::read_end() {
  if (!parser_->got_some()) return {.failure = "the connection was closed without an answer"};
  if (parser_->is_header_done() && parser_->need_eof()) {
    boost::beast::error_code error;
    parser_->put_eof(error);
    if (!error) return reply_of(parser_->release());
  }
  return {.failure = "the connection was closed in the middle of the answer"};
}

struct RequestReader::Parser : MessageParser<true> {};

RequestReader::RequestReader() : parser_(std::make_unique<Parser>()) {}

RequestReader::~RequestReader() = default;

std::optional<HttpRequest> RequestReader::read(std::string& bytes) {
  if (!parser_->consume(bytes)) return HttpRequest{.path = "", .method = ""};
  if (!parser_->is_done()) return std::nullopt;
  http::request<http::string_body> message = parser_->release();
  parser_ = std::make_unique<Parser>();
  return HttpRequest{.path = std::string(message.target()),
                     .method = std::string(message.method_string()),
                     .body = std::move(message.body()),
                     .headers = headers_of(message)};
}

}  // namespace docker_api
}  // namespace cli
