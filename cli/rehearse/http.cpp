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
#include <cstring>
#include <optional>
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

  int read(const HttpRequest& request, std::optional<HttpReply>& reply) const {
    ReplyReader reader(request);
    std::array<char, 16384> buffer{};
    for (std::string bytes; !reply;) {
      if (!is_ready(POLLIN)) return ETIMEDOUT;
      const ssize_t got = recv(socket_, buffer.data(), buffer.size(), 0);
      if (got < 0) return errno;
      bytes.append(buffer.data(), static_cast<std::size_t>(got));
      reply = got == 0 ? reader.read_end() : reader.read(bytes);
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

HttpReply exchange(const sockaddr* address, socklen_t size, HttpRequest request) {
  request.headers.emplace_back("Connection", "close");
  const Connection connection(address->sa_family, request.limit);
  std::optional<HttpReply> reply;
  int error = connection.open(address, size);
  if (error == ECONNREFUSED) return {.failure = "the connection was refused", .refused = true};
  if (error == 0) error = connection.write(bytes_of(request));
  if (error == 0) error = connection.read(request, reply);
  if (error == ETIMEDOUT) return {.failure = fmt::format("no answer within {} s", request.limit), .timed_out = true};
  if (error != 0) return {.failure = std::strerror(error)};
  return std::move(*reply);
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
