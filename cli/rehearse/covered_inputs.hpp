#pragma once
// The user's files that the mounts of a sandbox would hide: those in /run, such as on a USB drive, and those on a file
// system of their own below an overlay, such as /var/www.
#include <map>
#include <string>
#include <vector>

namespace cli {
inline namespace rehearse {

class CoveredInputs {
 public:
  /// Opens those of `inputs` that will be hidden. The folders of `overlaid` are about to get an overlay.
  CoveredInputs(const std::vector<std::string>& inputs, const std::vector<std::string>& overlaid);
  ~CoveredInputs();
  CoveredInputs(const CoveredInputs&) = delete;
  CoveredInputs& operator=(const CoveredInputs&) = delete;

  /// Mounts each at its path again. One that fails stays missing, and its reader says so.
  void uncover() const;

 private:
  void keep(const std::string& path);

  std::map<std::string, int> handles_;  // by path, so that a folder comes before what is in it
};

}  // namespace rehearse
}  // namespace cli
