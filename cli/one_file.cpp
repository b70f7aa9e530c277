#include "cli/one_file.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <linux/limits.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <optional>
#include <string_view>
#include <utility>

#include "cli/console/error.hpp"
#include "cli/disk.hpp"

namespace cli {
namespace {

namespace fs = std::filesystem;

constexpr const char* kNewEnding = ".swarmplan-new";

/// A file that removes itself.
struct Temporary {
  std::string path;  // empty: it stays
  ~Temporary() {
    if (!path.empty()) unlink(path.c_str());
  }
};

/// The folder of a file. Whoever is `alone` in it uses one name for the new text, and so replaces what a killed run
/// left.
struct Folder {
  OpenFile file;
  bool alone;
  explicit Folder(const std::string& of)
      : file(open((fs::path(of).parent_path() / ".").c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)),
        alone(file.number >= 0 && flock(file.number, LOCK_EX | LOCK_NB) == 0) {}
};

/// "old" or "new". With the inode in its name, a copy that came with a repository belongs to no file.
std::string copy_of(const std::string& path, const struct stat& info, std::string_view which) {
  return fmt::format("{}.swarmplan-{}-{}", path, info.st_ino, which);
}

/// A link stays, what it points to changes.
std::string target_of(const std::string& path) {
  std::error_code failed;
  const fs::path real = fs::canonical(path, failed);
  return failed ? path : real.string();
}

void refuse_edited(const std::string& path, const std::optional<std::string>& now, const std::string& before) {
  if (now != before)
    throw Error(ExitCode::machine,
                fmt::format("{}: was changed while swarmplan worked on it; run it again. Nothing was written", path));
}

/// For a pipe, a terminal or a device, which is no file to replace.
void write_into(const std::string& path, const std::string& content) {
  OpenFile file(open(path.c_str(), O_WRONLY | O_CLOEXEC));
  if (file.number < 0 || !write_all(file.number, content) || !file.close()) fail(path, "cannot be written");
}

/// Access control lists are among them. Returns false if the new file cannot have them all.
bool copy_attributes(const std::string& from, const std::string& to) {
  std::string names(XATTR_LIST_MAX, '\0'), value(XATTR_SIZE_MAX, '\0');
  const ssize_t listed = listxattr(from.c_str(), names.data(), names.size());
  if (listed < 0) return errno == ENOTSUP;
  for (const char* name = names.data(); name < names.data() + listed; name += std::strlen(name) + 1) {
    const ssize_t size = getxattr(from.c_str(), name, value.data(), value.size());
    if (size < 0 || setxattr(to.c_str(), name, value.data(), static_cast<std::size_t>(size), 0) != 0) return false;
  }
  return true;
}

bool copy_owner(const struct stat& from, const struct stat& fresh, const std::string& to) {
  return (from.st_uid == fresh.st_uid && from.st_gid == fresh.st_gid) ||
         chown(to.c_str(), from.st_uid, from.st_gid) == 0;
}

/// Opens a file to write it in place. Nobody else may do that now, or take its copies for those of a killed run.
void open_alone(OpenFile& file, const std::string& path) {
  file.number = open(path.c_str(), O_WRONLY | O_CLOEXEC);
  if (file.number < 0) fail(path, "cannot be written");
  if (flock(file.number, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK)
    throw Error(ExitCode::machine,
                fmt::format("{}: another program is writing it; run this again. Nothing was written", path));
}

bool fill(const OpenFile& file, std::string_view content) {
  return lseek(file.number, 0, SEEK_SET) == 0 && write_all(file.number, content) &&
         ftruncate(file.number, static_cast<off_t>(content.size())) == 0 &&
         (fsync(file.number) == 0 || errno == EINVAL);
}

/// Whether writing one text over the other, interrupted anywhere, can give `text`.
bool is_mixture(std::string_view text, std::string_view one, std::string_view other) {
  for (std::size_t i = 0; i < text.size(); ++i)
    if ((i >= one.size() || text[i] != one[i]) && (i >= other.size() || text[i] != other[i])) return false;
  return text.size() >= std::min(one.size(), other.size());
}

/// The copy of the new text comes last and goes first: while it is there, both copies are whole.
void write_in_place(const std::string& path, const struct stat& info, const std::string* before,
                    const std::string& content, const Temporary& fresh) {
  OpenFile file(-1);
  open_alone(file, path);
  const std::optional<std::string> old = before != nullptr ? *before : content_of(path);
  if (!old) fail(path, "cannot be read");
  Temporary old_copy{copy_of(path, info, "old")}, new_copy{copy_of(path, info, "new")};
  put(old_copy.path, *old, {.secret = true}, std::nullopt, path);
  if (rename(fresh.path.c_str(), new_copy.path.c_str()) != 0) fail(path, "cannot be written");
  sync_folder((fs::path(path).parent_path() / ".").string());
  refuse_edited(path, content_of(path), *old);
  if (fill(file, content)) return;
  const int reason = errno;
  if (fill(file, *old)) {
    errno = reason;
    fail(path, "cannot be written");
  }
  new_copy.path.clear();
  const std::string kept = std::exchange(old_copy.path, "");
  fail(path, fmt::format("cannot be written completely; its old text is in {}, and the next run puts it back", kept));
}

/// Compares after the exchange, so that an edit is noticed however late it comes.
void exchange_unedited(const std::string& path, const std::string& before, Temporary& fresh) {
  if (renameat2(AT_FDCWD, fresh.path.c_str(), AT_FDCWD, path.c_str(), RENAME_EXCHANGE) != 0) {
    if (!option_unknown()) fail(path, "cannot be written");
    refuse_edited(path, content_of(path), before);
    if (rename(fresh.path.c_str(), path.c_str()) != 0) fail(path, "cannot be written");
    return;
  }
  try {
    refuse_edited(path, content_of(fresh.path), before);
  } catch (const std::exception&) {
    if (rename(fresh.path.c_str(), path.c_str()) == 0) throw;
    const std::string kept = std::exchange(fresh.path, "");
    fail(path, fmt::format("was replaced, and cannot get its last text back, which is in {}", kept));
  }
}

/// Some file systems have no hard links, others no options of rename.
bool rename_to_free_name(const std::string& from, const std::string& to) {
  return renameat2(AT_FDCWD, from.c_str(), AT_FDCWD, to.c_str(), RENAME_NOREPLACE) == 0 ||
         (option_unknown() && link(from.c_str(), to.c_str()) == 0);
}

/// `before`: null if any text may be replaced.
void write_whole(const std::string& path, const std::string* before, const std::string& content, const Use& use,
                 bool replace) {
  struct stat info {};
  if (stat(path.c_str(), &info) == 0 && !S_ISREG(info.st_mode)) return write_into(path, content);
  const std::string target = replace ? target_of(path) : path;
  const std::optional<struct stat> old = replace ? look_at(target) : std::nullopt;
  const Folder folder(target);
  Temporary fresh{folder.alone ? target + kNewEnding : fmt::format("{}.swarmplan-{}", target, getpid())};
  unlink(fresh.path.c_str());
  const struct stat made = put(fresh.path, content, use, old, path);
  if (old && S_ISREG(old->st_mode) &&
      (old->st_nlink > 1 || !copy_owner(*old, made, fresh.path) || !copy_attributes(target, fresh.path)))
    return write_in_place(target, *old, before, content, fresh);
  if (before != nullptr)
    exchange_unedited(target, *before, fresh);
  else if (replace ? rename(fresh.path.c_str(), target.c_str()) != 0 : !rename_to_free_name(fresh.path, target))
    fail(path, "cannot be written");
  fsync(folder.file.number);  // if this fails, a power cut may bring the old file back; both are whole
}

void write_for_use(const std::string& path, const std::string& content, const Use& use, bool replace) {
  if (!replace && look_at(path))
    throw Error(ExitCode::machine, fmt::format("{}: exists already and was not changed", path));
  undo_interrupted_write(path);
  write_whole(path, nullptr, content, use, replace);
}

}  // namespace

void write_file(const std::string& path, const std::string& content, bool executable, bool replace) {
  write_for_use(path, content, {.executable = executable}, replace);
}

void write_secret_file(const std::string& path, const std::string& content) {
  write_for_use(path, content, {.secret = true}, false);
}

void rewrite_file(const std::string& path, const std::string& before, const std::string& content) {
  // Replacing a file takes only the right to write to its folder, and root may write to any file.
  if (struct stat info{}; stat(path.c_str(), &info) == 0 && (info.st_mode & (S_IWUSR | S_IWGRP | S_IWOTH)) == 0)
    throw Error(ExitCode::machine,
                fmt::format("{}: is read-only and was not changed; chmod u+w allows it to be written", path));
  write_whole(path, &before, content, {}, true);
}

void undo_interrupted_write(const std::string& path) {
  const std::string target = target_of(path), fresh = target + kNewEnding;
  struct stat info {};
  if (lstat(target.c_str(), &info) != 0 || !S_ISREG(info.st_mode)) return;
  if (const Folder folder(target); folder.alone) unlink(fresh.c_str());
  const std::string old_copy = copy_of(target, info, "old"), new_copy = copy_of(target, info, "new");
  if (access(old_copy.c_str(), F_OK) != 0) return;
  OpenFile file(-1);
  open_alone(file, target);
  const std::optional<std::string> now = content_of(target), old = content_of(old_copy), wanted = content_of(new_copy);
  if (wanted && now != wanted && now != old) {
    if (!now || !old || !is_mixture(*now, *old, *wanted))
      throw Error(ExitCode::machine,
                  fmt::format("{}: was edited after a run was interrupted while writing it. Compare it with its text "
                              "before that run, {}, then remove that file. Nothing was written",
                              path, old_copy));
    if (!fill(file, *old))
      fail(path, fmt::format("is half written, and cannot get its old text back from {}", old_copy));
  }
  unlink(new_copy.c_str());
  unlink(old_copy.c_str());
}

}  // namespace cli
