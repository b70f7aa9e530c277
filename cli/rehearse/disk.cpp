#include "cli/rehearse/disk.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <linux/loop.h>
#include <linux/magic.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/statfs.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>

#include "cli/console/error.hpp"
#include "cli/process/process.hpp"
#include "cli/rehearse/estimate.hpp"

namespace cli {
inline namespace rehearse {
namespace {

/// The application's data may grow to this size. The file is sparse, so it uses only the space that is written.
constexpr std::int64_t kSpaceForData = std::int64_t{100} << 30;
constexpr int kMostDevicesTried = 20;

[[noreturn]] void fail(const std::string& what) {
  throw Error(ExitCode::machine, fmt::format("{}: {}", what, std::strerror(errno)));
}

/// The kernel frees the loop device when nobody has it open or mounted.
struct LoopDevice {
  std::string path;
  int handle = -1;
};

LoopDevice attach(int file) {
  const int control = open("/dev/loop-control", O_RDWR | O_CLOEXEC);
  loop_config config{};
  config.fd = static_cast<unsigned>(file);
  config.info.lo_flags = LO_FLAGS_AUTOCLEAR;
  for (int tried = 0; control >= 0 && tried < kMostDevicesTried; ++tried) {
    LoopDevice device{fmt::format("/dev/loop{}", ioctl(control, LOOP_CTL_GET_FREE))};
    device.handle = open(device.path.c_str(), O_RDWR | O_CLOEXEC);
    if (device.handle >= 0 && ioctl(device.handle, LOOP_CONFIGURE, &config) == 0) {
      close(control);
      return device;
    }
    if (errno != EBUSY) break;  // EBUSY means that another program took the device first.
    close(device.handle);
  }
  fail("the disks of the nodes need a loop device and Linux 5.8 or later, and no such device can be set up here");
}

}  // namespace

Disk::Disk(std::int64_t needed) {
  const char* given = std::getenv("TMPDIR");
  const std::string folder = given != nullptr && *given != '\0' ? given : "/var/tmp";
  struct statfs system {};
  if (statfs(folder.c_str(), &system) != 0) fail(folder + " cannot hold the disks of the nodes");
  in_memory_ = system.f_type == TMPFS_MAGIC;
  const auto usable = static_cast<std::int64_t>(system.f_bavail) * system.f_bsize / 10 * 9;
  if (usable < needed)
    throw Error(ExitCode::machine,
                fmt::format("the images and the nodes need about {} of disk, and {} of {} can be used; free some, or "
                            "name a folder on another disk: sudo TMPDIR=FOLDER swarmplan rehearse …",
                            gigabytes(needed), gigabytes(usable), folder));
  file_ = open(folder.c_str(), O_TMPFILE | O_RDWR | O_CLOEXEC, 0600);
  if (file_ < 0) {  // Not every file system supports unnamed files.
    std::string name = folder + "/swarmplan-XXXXXX";
    file_ = mkostemp(name.data(), O_CLOEXEC);
    if (file_ >= 0) unlink(name.c_str());
  }
  if (file_ < 0 || ftruncate(file_, std::min(usable, needed + kSpaceForData)) != 0)
    fail(folder + " cannot hold the disks of the nodes");
}

Disk::~Disk() { close(file_); }

void Disk::mount_in_sandbox(const Programs& programs) const {
  const LoopDevice device = attach(file_);
  // Nothing on the disk has to survive a crash of this machine, so it needs neither a journal nor barriers.
  expect_success(run_program({{find_program(programs.path, "mkfs.ext4"), "-q", "-F", "-m", "0", "-O", "^has_journal",
                               "-E", "lazy_itable_init=1,nodiscard", device.path},
                              programs.environment}),
                 "mkfs.ext4");
  std::filesystem::create_directories(kDisk);
  if (mount(device.path.c_str(), kDisk, "ext4", MS_NODEV | MS_NOATIME, "noinit_itable,nobarrier,discard") != 0)
    fail("the disks of the nodes cannot be mounted");
  close(device.handle);
}

}  // namespace rehearse
}  // namespace cli
