#pragma once
// This file provides the temporary disk for the images and the nodes of a rehearsal, which is a test Swarm on this
// machine. The disk is an unnamed file with a file system that is mounted only in the rehearsal's namespaces (the
// sandbox). The kernel frees both when the last process ends, even after kill -9.
#include <cstdint>
#include <string>

#include "cli/rehearse/programs.hpp"

namespace cli {
inline namespace rehearse {

/// The disk is mounted here in the sandbox.
constexpr const char* kDisk = "/run/rehearsal/disk";

class Disk {
 public:
  /// Creates the file in TMPDIR, or else in /var/tmp. Throws Error with exit code 3 if `needed` bytes are not free.
  explicit Disk(std::int64_t needed);
  ~Disk();
  Disk(const Disk&) = delete;
  Disk& operator=(const Disk&) = delete;

  /// Returns true if the file is on a tmpfs, so that the disk uses memory.
  bool is_in_memory() const { return in_memory_; }

  /// Formats the file and mounts it on kDisk. `programs` says where external tools are installed. Call it inside the
  /// sandbox. Throws Error.
  void mount_in_sandbox(const Programs& programs) const;

 private:
  int file_ = -1;
  bool in_memory_ = false;
};

}  // namespace rehearse
}  // namespace cli
