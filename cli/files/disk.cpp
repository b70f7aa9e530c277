#include "cli/files/disk.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <utility>

#include "cli/console/error.hpp"
#include "cli/platform/platform.hpp"

namespace cli {
namespace {

mode_t mode_for(mode_t mode, const Use& use) {
  if (use.executable) mode |= (mode & 0444) >> 2;
  return use.secret ? mode & 0700 : mode;
}

/// Only root may give a file away, and others only to their own groups. What is not permitted stays as it is.
void copy_owner(const struct stat& from, int to) {
  [[maybe_unused]] const int group = fchown(to, static_cast<uid_t>(-1), from.st_gid);
  [[maybe_unused]] const int user = fchown(to, from.st_uid, static_cast<gid_t>(-1));
}

/// The missing folders of the path, outermost first.
std::vector<std::string> missing_folders(const std::filesystem::path& path) {
  std::vector<std::string> missing;
  for (std::filesystem::path at = path; !at.empty() && !look_at(at); at = at.parent_path()) {
    missing.push_back(at.string());
    if (at == at.parent_path()) break;
  }
  std::reverse(missing.begin(), missing.end());
  return missing;
}

}  // namespace

OpenFile::~OpenFile() {
  if (number >= 0) ::close(number);
}

bool OpenFile::close() { return ::close(std::exchange(number, -1)) == 0; }

bool write_all(int file, std::string_view content) {
  while (!content.empty()) {
    const ssize_t put = write(file, content.data(), content.size());
    if (put >= 0)
      content.remove_prefix(static_cast<std::size_t>(put));
    else if (errno != EINTR)
      return false;
  }
  return true;
}

void fail(const std::filesystem::path& path, std::string_view what) {
  const int reason = errno;
  throw Error(ExitCode::machine, fmt::format("{}: {}: {}", path.string(), what, std::strerror(reason)));
}

std::optional<struct stat> look_at(const std::filesystem::path& path) {
  struct stat info {};
  if (lstat(path.c_str(), &info) == 0) return info;
  if (errno != ENOENT && errno != ENOTDIR) fail(path, "cannot be accessed");
  return std::nullopt;
}

void refuse_existing(const std::string& path) {
  if (look_at(path)) throw Error(ExitCode::machine, fmt::format("{}: exists already and was not changed", path));
}

std::filesystem::path real_path_of(const std::string& path) {
  std::error_code failed;
  std::filesystem::path place = std::filesystem::absolute(path, failed);
  if (!failed) place = std::filesystem::weakly_canonical(place, failed);
  errno = failed.value();
  if (failed) fail(path, "cannot be accessed");
  return place;
}

std::optional<std::string> content_of(const std::filesystem::path& path) {
  if (const auto info = look_at(path); !info || !S_ISREG(info->st_mode)) return std::nullopt;
  const OpenFile file(open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW));
  if (file.number < 0 && errno == EACCES) return std::nullopt;
  if (file.number < 0) fail(path, "cannot be read");
  std::string content;
  std::array<char, 16384> buffer;
  for (;;) {
    const ssize_t got = read(file.number, buffer.data(), buffer.size());
    if (got == 0) return content;
    if (got > 0)
      content.append(buffer.data(), static_cast<std::size_t>(got));
    else if (errno != EINTR)
      fail(path, "cannot be read");
  }
}

struct stat put(const std::string& path, std::string_view content, const Use& use,
                const std::optional<struct stat>& like, const std::string& place) {
  const bool known = like && S_ISREG(like->st_mode);
  // 0600 until the old permissions are set: a file that others may not read is never open to them.
  OpenFile file(
      open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, known ? 0600 : mode_for(0666, use)));
  if (file.number < 0 || !write_all(file.number, content)) fail(place, "cannot be written");
  if (known && !use.secret) {
    copy_owner(*like, file.number);
    copy_attributes(place, path);
  }
  if (known && fchmod(file.number, mode_for(like->st_mode & 0777, use)) != 0)
    fail(place, "cannot be given its permissions");
  if (fsync(file.number) != 0 && errno != EINVAL) fail(place, "cannot be written");
  struct stat info {};
  if (fstat(file.number, &info) != 0) fail(place, "cannot be accessed");
  if (!file.close()) fail(place, "cannot be written");
  return info;
}

bool create_folders(const std::filesystem::path& folder, std::vector<std::string>& made) {
  for (const std::string& each : missing_folders(folder)) {
    made.push_back(each);  // first, because it may throw
    if (mkdir(each.c_str(), 0777) == 0) continue;
    made.pop_back();
    if (errno != EEXIST) return false;
  }
  struct stat info {};
  if (stat(folder.c_str(), &info) != 0) return false;
  errno = ENOTDIR;
  return S_ISDIR(info.st_mode);
}

void remove_folders(const std::vector<std::string>& made) noexcept {
  for (auto folder = made.rbegin(); folder != made.rend(); ++folder) rmdir(folder->c_str());
}

bool option_unknown() {
  constexpr std::array kReasons{EINVAL, ENOSYS, EOPNOTSUPP, ENOTSUP};  // The last two are equal only on Linux.
  return std::ranges::find(kReasons, errno) != kReasons.end();
}

void sync_folder(const std::string& path) {
  const OpenFile folder(open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (folder.number < 0) fail(path, "cannot be read");
  if (fsync(folder.number) != 0 && !option_unknown()) fail(path, "cannot be written into");
}

}  // namespace cli
