#pragma once
// This header has everything that swarmplan asks of the operating system beyond POSIX, except for `rehearse`, which
// needs Linux throughout. The folder linux/ implements it with Linux's own calls. The folder portable/ uses only POSIX,
// and gives weaker guarantees, which docs/install.md names. The CMake option SWARMPLAN_PORTABLE chooses between them.
#include <array>
#include <string>

namespace cli {
inline namespace platform {

#ifdef SWARMPLAN_PORTABLE
constexpr bool kUsesLinux = false;
#else
constexpr bool kUsesLinux = true;
#endif

/// Swaps two files in one step. Returns false, with the reason in errno, if nothing has changed.
bool exchange_files(const std::string& one, const std::string& other);

/// Renames a file unless `to` exists, in one step. Returns false, with the reason in errno, if nothing has changed.
bool rename_unless_taken(const std::string& from, const std::string& to);

/// Copies the extended attributes, including access control lists. Leaves out those that `to` refuses.
void copy_attributes(const std::string& from, const std::string& to);

/// Returns true for a file of the kernel's proc or sysfs, wherever that is mounted.
bool is_on_kernel_file_system(const std::string& path);

/// Returns a reference to the time of the last change in a `struct stat`. macOS lacks the name that POSIX gives it.
template <class Status>
auto& time_of_change(Status& status) {
  if constexpr (requires { status.st_mtim; })
    return status.st_mtim;
  else
    return status.st_mtimespec;
}

/// Opens a pipe whose ends no other program inherits. Returns false, with the reason in errno, if it cannot.
bool open_pipe(std::array<int, 2>& ends);

/// Has the kernel kill this child process when its parent ends, if the system can.
void end_with_parent();

/// From now on this process, and whatever it starts, can neither open a socket nor run a program nor reach into another
/// process: a mistake in reading a hostile file goes no further. Cannot be undone. Kernels and machines without such
/// filters are left alone.
void give_up_rights();

}  // namespace platform
}  // namespace cli
