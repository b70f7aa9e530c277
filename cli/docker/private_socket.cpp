#include "cli/docker/private_socket.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>

#include "cli/console/error.hpp"

namespace cli {
inline namespace docker_api {
namespace {

/// The whole path of a socket has at most 103 bytes on macOS.
constexpr std::size_t kLongestTemporaryFolder = 70;

bool suits_sockets(const std::string& folder) {
  return folder.starts_with('/') && folder.size() <= kLongestTemporaryFolder;
}

int without_blocking(int socket) {
  if (socket < 0) return socket;
  fcntl(socket, F_SETFD, FD_CLOEXEC);
  fcntl(socket, F_SETFL, O_NONBLOCK);
  return socket;
}

bool may_try_again() { return errno == EAGAIN || errno == EINTR; }

}  // namespace

std::vector<std::string> places_for_sockets() {
  const std::string temporary = own_variable("TMPDIR"), home = own_variable("HOME");
  std::vector<std::string> places{suits_sockets(temporary) ? temporary : "/tmp"};
  if (suits_sockets(home) && home != places.front()) places.push_back(home);
  return places;
}

SocketFolder::SocketFolder(const std::string& place) : path_(place + "/swarmplan.XXXXXX") {
  if (mkdtemp(path_.data()) == nullptr)
    throw Error(ExitCode::machine, fmt::format("cannot create a folder in {}: {}; name another one in TMPDIR", place,
                                               std::strerror(errno)));
  // The input of this shell ends when this process does.
  remover_.emplace(Command{{"/bin/sh", "-c", R"(read -r line; command -p rm -rf -- "$0")", path_}, {}},
                   ChildOptions{.outlives_us = true});
}

SocketFolder::~SocketFolder() {
  std::error_code ignored;
  std::filesystem::remove_all(path_, ignored);
}

PrivateSocket::PrivateSocket(const std::string& path) : listener_(without_blocking(socket(AF_UNIX, SOCK_STREAM, 0))) {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  path.copy(address.sun_path, sizeof address.sun_path - 1);
  if (bind(listener_, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0 &&
      listen(listener_, SOMAXCONN) == 0)
    return;
  const std::string reason = std::strerror(errno);
  close(listener_);
  throw Error(ExitCode::machine,
              fmt::format("cannot create the socket {}: {}; name another folder in TMPDIR", path, reason));
}

PrivateSocket::~PrivateSocket() { close(listener_); }

void PrivateSocket::serve(const Answer& answer) {
  if (const int accepted = without_blocking(accept(listener_, nullptr, nullptr)); accepted >= 0)
    peers_.emplace_back().socket = accepted;
  peers_.remove_if([&](Peer& peer) { return !peer.serve(answer); });
}

void PrivateSocket::watch(std::vector<pollfd>& sockets) const {
  sockets.push_back({listener_, POLLIN, 0});
  for (const Peer& peer : peers_)
    sockets.push_back({peer.socket, static_cast<short>(peer.unsent.empty() ? POLLIN : POLLOUT), 0});
}

PrivateSocket::Peer::~Peer() { close(socket); }

bool PrivateSocket::Peer::serve(const Answer& answer) {
  std::array<char, 65536> buffer;
  const ssize_t got = recv(socket, buffer.data(), buffer.size(), 0);
  if (got == 0 || (got < 0 && !may_try_again())) return false;
  if (got > 0) received.append(buffer.data(), static_cast<std::size_t>(got));
  while (const std::optional<HttpRequest> request = reader.read(received)) {
    if (request->method.empty()) return false;
    unsent += bytes_of(answer(*request));
  }
  if (unsent.empty()) return true;
  const ssize_t sent = send(socket, unsent.data(), unsent.size(), MSG_NOSIGNAL);
  if (sent < 0) return may_try_again();
  unsent.erase(0, static_cast<std::size_t>(sent));
  return true;
}

}  // namespace docker_api
}  // namespace cli
