// Lets all calls of the Docker client share one login, if it reaches the Swarm over ssh.
#pragma once

#include <string>
#include <vector>

namespace cli {

class SharedSsh {
 public:
  /// Changes the PATH in `environment`, whose entries are "KEY=value". It stays if there is no ssh or no room in /tmp.
  explicit SharedSsh(std::vector<std::string>& environment);
  /// Closes the connections.
  ~SharedSsh();
  SharedSsh(const SharedSsh&) = delete;
  SharedSsh& operator=(const SharedSsh&) = delete;
  SharedSsh(SharedSsh&&) = delete;
  SharedSsh& operator=(SharedSsh&&) = delete;

 private:
  std::string wrapper_, path_;
};

}  // namespace cli
