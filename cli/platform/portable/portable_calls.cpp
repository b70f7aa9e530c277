// These functions of platform.hpp use only POSIX, so the tests on Linux run the same code as macOS does. Where POSIX
// lacks a call, they answer as a network file system does on Linux, and the callers take their way for that case.
#include <fcntl.h>
#include <unistd.h>

#include <cerrno>

#include "cli/platform/platform.hpp"

namespace cli {
inline namespace platform {
namespace {

bool unsupported() {
  errno = ENOSYS;
  return false;
}

}  // namespace

bool exchange_files(const std::string& /*one*/, const std::string& /*other*/) { return unsupported(); }

bool rename_unless_taken(const std::string& /*from*/, const std::string& /*to*/) { return unsupported(); }

// POSIX has no extended attributes.
void copy_attributes(const std::string& /*from*/, const std::string& /*to*/) {}

bool is_on_kernel_file_system(const std::string& /*path*/) { return false; }

// A program that another thread starts between these calls would inherit the pipe, but only `rehearse` has such
// threads.
bool open_pipe(std::array<int, 2>& ends) {
  return pipe(ends.data()) == 0 && fcntl(ends[0], F_SETFD, FD_CLOEXEC) == 0 && fcntl(ends[1], F_SETFD, FD_CLOEXEC) == 0;
}

void end_with_parent() {}

void give_up_rights() {}

}  // namespace platform
}  // namespace cli
