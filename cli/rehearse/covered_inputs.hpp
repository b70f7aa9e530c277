#pragma once
// This file keeps the user's input files visible in the sandbox, the mount namespace in which the command `rehearse`
// runs its Docker engines. The sandbox's mounts would hide files in /run, such as those on a USB drive, and files on a
// separate file system below an overlay mount, such as /var/www.
#include <map>
#include <string>
#include <vector>

namespace cli {
inline namespace rehearse {

class CoveredInputs {
 public:
  /// Opens the paths among `inputs` that will be hidden. The folders in `overlaid` are about to get an overlay mount.
  CoveredInputs(const std::vector<std::string>& inputs, const std::vector<std::string>& overlaid);
  ~CoveredInputs();
  CoveredInputs(const CoveredInputs&) = delete;
  CoveredInputs& operator=(const CoveredInputs&) = delete;

  /// Bind-mounts each opened input at its original path. Call it after the sandbox's mounts have hidden (covered) the
  /// inputs. If a mount fails, the code that reads the input later reports it as missing.
  void uncover() const;

 private:
  void open_handle(const std::string& path);

  /// `handles_` maps each path to its file descriptor. The order puts a folder before its contents.
  std::map<std::string, int> handles_;
};

}  // namespace rehearse
}  // namespace cli
