#pragma once
// The disk of a rehearsal: a file without a name, with a file system that only the sandbox has mounted. The kernel
// frees both when the last process ends, also after kill -9.
#include <cstdint>
#include <string>

#include "cli/rehearse/programs.hpp"

namespace cli {
inline namespace rehearse {

constexpr const char* kDisk = "/run/rehearsal/disk";

class Disk {
 public:
  /// Creates the file in TMPDIR, or else in /var/tmp. Throws Error with exit code 3 if `needed` bytes are not free.
  explicit Disk(std::int64_t needed);
  ~Disk();
  Disk(const Disk&) = delete;
  Disk& operator=(const Disk&) = delete;

  /// True if the folder is a tmpfs, so that the disk takes memory.
  bool is_in_memory() const { return in_memory_; }

  /// Inside the sandbox: formats the file and mounts it on kDisk. Throws Error.
  void mount_in_sandbox(const Programs& programs) const;

 private:
  int file_ = -1;
  bool in_memory_ = false;
};

}  // namespace rehearse
}  // namespace cli
