#include "cli/rehearse/http.hpp"

#include <arpa/inet.h>
#include <fmt/format.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <string_view>

#include "cli/process/process.hpp"

namespace cli {
inline namespace rehearse {
namespace {

/// Each step returns 0 or an errno value.
class Connection {
 public:
  Connection(int family, double limit)
      : socket_(socket(family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0)), end_(now() + limit) {}
  ~Connection() { close(socket_); }
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;

  int open(const sockaddr* address, socklen_t size) const {
    if (connect(socket_, address, size) == 0) return 0;
    if (errno != EINPROGRESS) return errno;
    if (!is_ready(POLLOUT)) return ETIMEDOUT;
    int error = 0;
    socklen_t length = sizeof error;
    return getsockopt(socket_, SOL_SOCKET, SO_ERROR, &error, &length) == 0 ? error : errno;
  }

  int write(std::string_view text) const {
    while (!text.empty()) {
      if (!is_ready(POLLOUT)) return ETIMEDOUT;
      const ssize_t sent = send(socket_, text.data(), text.size(), MSG_NOSIGNAL);
      if (sent < 0) return errno;
      text.remove_prefix(static_cast<std::size_t>(sent));
    }
    return 0;
  }

  int read(std::string& text, bool first_line_only) const {
    std::array<char, 16384> buffer{};
    while (!first_line_only || text.find('\n') == std::string::npos) {
      if (!is_ready(POLLIN)) return ETIMEDOUT;
      const ssize_t got = recv(socket_, buffer.data(), buffer.size(), 0);
      if (got <= 0) return got == 0 ? 0 : errno;
      text.append(buffer.data(), static_cast<std::size_t>(got));
    }
    return 0;
  }

 private:
  bool is_ready(short events) const {
    pollfd wanted{socket_, events, 0};
    const double left = end_ - now();
    return left > 0 && poll(&wanted, 1, static_cast<int>(left * 1000) + 1) > 0;
  }

  int socket_;
  double end_;
};

/// Uses HTTP/1.0 if the body of the answer is needed, because that body is then never chunked.
std::string text_of(const HttpRequest& request) {
  std::string head = fmt::format("{} {} HTTP/1.{}\r\nHost: {}\r\nUser-Agent: swarmplan\r\nConnection: close\r\n",
                                 request.method, request.path, request.status_only ? 1 : 0, request.host);
  if (request.method != "GET")
    head += fmt::format("Content-Type: application/json\r\nContent-Length: {}\r\n", request.body.size());
  return head + "\r\n" + request.body;
}

HttpReply exchange(const sockaddr* address, socklen_t size, const HttpRequest& request) {
  const Connection connection(address->sa_family, request.limit);
  std::string answer;
  int error = connection.open(address, size);
  if (error == ECONNREFUSED) return {.failure = "the connection was refused", .refused = true};
  if (error == 0) error = connection.write(text_of(request));
  if (error == 0) error = connection.read(answer, request.status_only);
  if (error == ETIMEDOUT) return {.failure = fmt::format("no answer within {} s", request.limit)};
  if (error != 0) return {.failure = std::strerror(error)};
  const std::size_t space = answer.find(' '), body = answer.find("\r\n\r\n");
  if (!answer.starts_with("HTTP/") || space == std::string::npos)
    return {.failure = answer.empty() ? "the connection was closed without an answer" : "the answer is not HTTP"};
  return {std::atoi(answer.c_str() + space), body == std::string::npos ? "" : answer.substr(body + 4)};
}

}  // namespace

HttpReply http_to_socket(const std::string& path, const HttpRequest& request) {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  path.copy(address.sun_path, sizeof address.sun_path - 1);
  return exchange(reinterpret_cast<const sockaddr*>(&address), sizeof address, request);
}

HttpReply http_to_address(const std::string& address, int port, const HttpRequest& request) {
  sockaddr_in to{};
  to.sin_family = AF_INET;
  to.sin_port = htons(static_cast<std::uint16_t>(port));
  inet_pton(AF_INET, address.c_str(), &to.sin_addr);
  return exchange(reinterpret_cast<const sockaddr*>(&to), sizeof to, request);
}

}  // namespace rehearse
}  // namespace cli
