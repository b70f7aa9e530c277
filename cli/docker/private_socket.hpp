#pragma once
// Serves HTTP on a Unix socket that only this user can reach.
#include <poll.h>

#include <functional>
#include <list>
#include <optional>
#include <string>
#include <vector>

#include "cli/docker/http.hpp"
#include "cli/process/child.hpp"

namespace cli {
inline namespace docker_api {

/// Returns the folders to try, whose paths are short enough for sockets. Docker's snap has a /tmp of its own, and sees
/// the home folder.
std::vector<std::string> places_for_sockets();

/// A new folder with the mode 700. It is removed even if this process is killed.
class SocketFolder {
 public:
  /// Throws Error with exit code 3 if the folder cannot be made.
  explicit SocketFolder(const std::string& place = places_for_sockets().front());
  ~SocketFolder();

  const std::string& path() const { return path_; }

 private:
  std::string path_;
  std::optional<Child> remover_;
};

class PrivateSocket {
 public:
  using Answer = std::function<HttpReply(const HttpRequest&)>;

  /// Listens at `path`. Throws Error with exit code 3 if it cannot.
  explicit PrivateSocket(const std::string& path);
  ~PrivateSocket();
  PrivateSocket(const PrivateSocket&) = delete;
  PrivateSocket& operator=(const PrivateSocket&) = delete;

  /// Accepts connections, and answers the requests that have arrived. It never waits for a client.
  void serve(const Answer& answer);

  /// Adds the sockets that serve() waits for.
  void watch(std::vector<pollfd>& sockets) const;

 private:
  struct Peer {
    int socket = -1;
    RequestReader reader;
    std::string received, unsent;

    /// Returns false when the connection has ended.
    bool serve(const Answer& answer);
    ~Peer();
  };

  int listener_;
  std::list<Peer> peers_;
};

}  // namespace docker_api
}  // namespace cli
