#include "cli/changed_files.hpp"

#include <fmt/format.h>
#include <signal.h>
#include <sys/resource.h>

#include <algorithm>
#include <list>
#include <map>
#include <set>
#include <utility>

#include "cli/console/error.hpp"
#include "cli/disk.hpp"
#include "cli/input_text.hpp"
#include "cli/staged_file.hpp"

namespace cli {
namespace {

/// PostponedSignals blocks the signals that would end the process for as long as the object lives.
class PostponedSignals {
 public:
  PostponedSignals() {
    sigset_t ending;
    sigemptyset(&ending);
    for (const int signal : {SIGINT, SIGTERM, SIGHUP, SIGQUIT, SIGXFSZ}) sigaddset(&ending, signal);
    pthread_sigmask(SIG_BLOCK, &ending, &before_);
  }
  ~PostponedSignals() { pthread_sigmask(SIG_SETMASK, &before_, nullptr); }
  PostponedSignals(const PostponedSignals&) = delete;
  PostponedSignals& operator=(const PostponedSignals&) = delete;

 private:
  sigset_t before_{};
};

/// Each folder stays open for its lock, and the usual soft limit is only 1024 open files.
void allow_many_open_files() {
  rlimit limit{};
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0) return;
  constexpr rlim_t kMostOnMacOs = 10'240;  // It reports no hard limit, but may refuse more than this.
  limit.rlim_cur = limit.rlim_max == RLIM_INFINITY ? std::max(limit.rlim_cur, kMostOnMacOs) : limit.rlim_max;
  setrlimit(RLIMIT_NOFILE, &limit);
}

FileWrite creation_of(const ChangedFile& file, std::vector<std::string>& made) {
  const std::filesystem::path folder = std::filesystem::path(file.path).parent_path();
  if (!folder.empty() && !create_folders(folder, made)) fail(folder, "cannot be created");
  return {file.path, file.text, {.secret = file.secret}};
}

FileWrite rewriting_of(const PlacedChange& change) {
  const ChangedFile& file = *change.file;
  require_rewritable(file.path, *file.before);
  if (const std::optional<struct stat> info = look_at(change.place); info && !S_ISREG(info->st_mode))
    throw Error(ExitCode::machine, fmt::format("{}: is not a regular file. Nothing was written", file.path));
  const planner::intake::Form& saved = file.before->form;
  return {.path = file.path,
          .content = planner::intake::with_mark(file.text, saved),
          .replace = true,
          .before = planner::intake::with_mark(file.before->text, saved)};
}

/// New files come first, so that a killed run leaves no file that refers to a missing one.
void stage_and_commit(const std::vector<PlacedChange>& changes, std::vector<std::string>& made) {
  LockedFolders folders;
  std::list<StagedFile> staged, rewritten;
  for (const PlacedChange& change : changes)
    if (change.file->before && !change.hard_link) rewritten.emplace_back(rewriting_of(change), folders);
  for (const PlacedChange& change : changes)
    if (!change.file->before) staged.emplace_back(creation_of(*change.file, made), folders);
  for (const std::string& folder : made) sync_folder(folder + "/..");
  staged.splice(staged.end(), rewritten);
  commit_together(staged);
}

}  // namespace

std::string identity_of_file(const std::string& path) {
  struct stat info {};
  return stat(path.c_str(), &info) == 0 ? fmt::format("{} {}", info.st_dev, info.st_ino) : path;
}

std::vector<PlacedChange> place_changes(std::span<const ChangedFile> files) {
  std::vector<PlacedChange> changes;
  std::map<std::string, const ChangedFile*> by_identity;
  std::set<std::filesystem::path> places;
  for (const ChangedFile& file : files) {
    if (file.before && file.before->text == file.text) continue;
    const std::filesystem::path place = real_path_of(file.path);
    const auto [known, is_first] = by_identity.emplace(identity_of_file(place.string()), &file);
    const ChangedFile& first = *known->second;
    if (first.text != file.text || first.secret != file.secret || first.before.has_value() != file.before.has_value())
      throw Error(ExitCode::bad_input,
                  fmt::format("{} and {} are the same file, but need different changes; make one of them a copy. "
                              "Nothing was written",
                              first.path, file.path));
    if (places.insert(place).second) changes.push_back({&file, place, !is_first});
  }
  return changes;
}

void write_changed_files(std::span<const ChangedFile> files) {
  const std::vector<PlacedChange> changes = place_changes(files);
  allow_many_open_files();
  const PostponedSignals postponed;  // A signal during staging would leave temporary files.
  std::vector<std::string> made;
  try {
    stage_and_commit(changes, made);
  } catch (...) {
    remove_folders(made);
    throw;
  }
}

}  // namespace cli
