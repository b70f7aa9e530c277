#include "cli/files/input.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <cstring>
#include <filesystem>
#include <istream>
#include <optional>
#include <string_view>
#include <vector>

#include "cli/console/error.hpp"
#include "cli/files/disk.hpp"
#include "cli/platform/platform.hpp"
#include "planner/base/text/nearest.hpp"
#include "planner/base/text/visible_text.hpp"

namespace cli {
namespace {

void check_size(const std::string& name, std::size_t size, std::size_t limit) {
  if (size > limit)
    throw Error(ExitCode::bad_input, fmt::format("{}: larger than the limit of {} MiB", name, limit >> 20));
}

[[noreturn]] void refuse_size(const std::string& name, std::size_t size, std::size_t limit) {
  throw Error(ExitCode::bad_input, fmt::format("{}: has {} MiB; the limit is {}", name, size >> 20, limit >> 20));
}

std::string read_stream(std::istream& in, std::size_t limit, const Drain& drain) {
  constexpr const char* name = "standard input";
  std::string content;
  char buffer[1 << 16];
  while (in.read(buffer, sizeof buffer) || in.gcount() > 0) {
    content.append(buffer, static_cast<std::size_t>(in.gcount()));
    if (drain) drain(content);
    check_size(name, content.size(), limit);
  }
  if (in.bad()) throw Error(ExitCode::bad_input, fmt::format("{}: reading failed", name));
  return content;
}

std::string read_all(const std::string& name, const OpenFile& file, std::size_t expected, std::size_t limit,
                     const Drain& drain) {
  if (file.number < 0)
    throw Error(ExitCode::bad_input, fmt::format("{}: cannot be read: {}", name, std::strerror(errno)));
  std::string content;
  content.reserve(std::min(expected, limit));
  char buffer[1 << 16];
  for (;;) {
    const ssize_t got = read(file.number, buffer, sizeof buffer);
    if (got == 0) return content;
    if (got < 0 && errno == EINTR) continue;
    if (got < 0) throw Error(ExitCode::bad_input, fmt::format("{}: cannot be read: {}", name, std::strerror(errno)));
    content.append(buffer, static_cast<std::size_t>(got));
    if (drain) drain(content);
    if (content.size() > limit && expected > limit) refuse_size(name, expected, limit);
    check_size(name, content.size(), limit);
  }
}

bool is_null_device(const struct stat& info) {
  struct stat null {};
  return S_ISCHR(info.st_mode) && stat("/dev/null", &null) == 0 && info.st_rdev == null.st_rdev;
}

/// "a directory"; empty for what ends when it is read: a file, or /dev/null.
std::string_view unreadable_kind(const struct stat& info) {
  if (S_ISREG(info.st_mode) || is_null_device(info)) return "";
  return S_ISDIR(info.st_mode)    ? "a directory"
         : S_ISFIFO(info.st_mode) ? "a named pipe"
         : S_ISSOCK(info.st_mode) ? "a socket"
                                  : "a device";
}

/// /proc/self/environ has the passwords of a CI job, wherever /proc is mounted.
bool is_of_kernel(const std::string& name) {
  if (is_on_kernel_file_system(name)) return true;
  std::error_code failed;
  const std::string real = std::filesystem::canonical(name, failed).string();
  return real.starts_with("/proc/") || real.starts_with("/sys/");  // other file systems are mounted below them
}

/// "; did you mean cluster.toml?", for a file of the same folder.
std::string file_meant(const std::string& name) {
  constexpr std::size_t kMostFiles = 10'000;
  const std::filesystem::path path(name), folder = path.parent_path();
  std::vector<std::string> files;
  std::error_code failed;
  for (std::filesystem::directory_iterator entry(folder.empty() ? "." : folder, failed), end;
       !failed && entry != end && files.size() < kMostFiles; entry.increment(failed))
    if (const std::string file = entry->path().filename().string(); !file.starts_with('.')) files.push_back(file);
  std::ranges::sort(files);
  const std::vector<std::string_view> names(files.begin(), files.end());
  const std::string_view meant = planner::text::meant_word(path.filename().string(), names);
  return meant.empty() ? "" : fmt::format("; did you mean {}?", planner::text::visible_text((folder / meant).string()));
}

}  // namespace

std::optional<int> own_descriptor(std::string_view name) {
  if (name == "/dev/stdin") return STDIN_FILENO;
  if (name == "/dev/stdout") return STDOUT_FILENO;
  if (name == "/dev/stderr") return STDERR_FILENO;
  for (const std::string_view folder : {"/dev/fd/", "/proc/self/fd/"}) {
    if (!name.starts_with(folder)) continue;
    int number = -1;
    const char* const end = name.data() + name.size();
    const auto [read_to, error] = std::from_chars(name.data() + folder.size(), end, number);
    if (error == std::errc() && read_to == end && number >= 0) return number;
  }
  return std::nullopt;
}

std::string read_input(const std::string& name, std::istream& in, std::size_t limit, const Drain& drain) {
  if (name == "-") return read_stream(in, limit, drain);
  struct stat info {};
  const std::optional<int> own = own_descriptor(name);
  if (own && fstat(*own, &info) == 0 && !S_ISREG(info.st_mode) && !S_ISDIR(info.st_mode))
    return read_all(name, OpenFile(fcntl(*own, F_DUPFD_CLOEXEC, 0)), 0, limit, drain);
  return read_file(name, limit, drain);
}

std::string read_file(const std::string& name, std::size_t limit, const Drain& drain) {
  struct stat info {};
  if (stat(name.c_str(), &info) != 0) {
    if (errno == ENOENT || errno == ENOTDIR)
      throw Error(ExitCode::bad_input, fmt::format("{}: there is no such file{}", name, file_meant(name)));
    throw Error(ExitCode::bad_input, fmt::format("{}: cannot be read: {}", name, std::strerror(errno)));
  }
  if (const std::string_view kind = unreadable_kind(info); !kind.empty())
    throw Error(ExitCode::bad_input,
                fmt::format("{}: is {}, not a file{}", name, kind,
                            S_ISFIFO(info.st_mode) ? "; - reads standard input, also from a pipe" : ""));
  if (is_of_kernel(name))
    throw Error(ExitCode::bad_input, fmt::format("{}: is a file of /proc or /sys, which swarmplan never reads", name));
  const auto size = static_cast<std::size_t>(info.st_size);
  if (size > limit && !drain) refuse_size(name, size, limit);
  // Does not wait, whatever is in its place by now.
  return read_all(name, OpenFile(open(name.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY)), size, limit, drain);
}

}  // namespace cli
