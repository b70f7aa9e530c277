#pragma once
// Reads a file, or standard input for "-". Nothing that never ends is opened: named pipes, devices, sockets.
// Nor are the files of /proc and /sys.
#include <cstddef>
#include <functional>
#include <iosfwd>
#include <optional>
#include <string>
#include <string_view>

namespace cli {

/// The descriptor of this process that a path names: a shell writes /dev/fd/63 for <(docker node inspect …).
std::optional<int> own_descriptor(std::string_view name);

/// Gets the bytes that are read so far after each piece, and may take them away before the limit is checked.
using Drain = std::function<void(std::string& so_far)>;

/// The bytes as they are: for text see input_text.hpp.
/// For a name that the user gives. Pipes that a shell opened for this process are read: /dev/stdin, /dev/fd/63. Throws
/// Error with exit code 2 for a missing or unreadable file, for what is no file, or for more than `limit` bytes.
std::string read_input(const std::string& name, std::istream& in, std::size_t limit, const Drain& drain = {});

/// The same for a name that a file gives: only a file is read.
std::string read_file(const std::string& name, std::size_t limit, const Drain& drain = {});

}  // namespace cli
