#include "cli/files/write_files.hpp"

#include <fcntl.h>
#include <signal.h>
#include <sys/resource.h>
#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <optional>
#include <set>
#include <utility>

#include "cli/console/colours.hpp"
#include "cli/files/disk.hpp"
#include "cli/files/input.hpp"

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

/// For a pipe, a terminal or a device, which is no file to replace.
void write_into(const std::string& path, const std::string& content) {
  OpenFile file(open(path.c_str(), O_WRONLY | O_CLOEXEC));
  if (file.number < 0 || !write_all(file.number, content) || !file.close()) fail(path, "cannot be written");
}

/// Undoes an interrupted change in the folder of `path`. `outputs` is null if the caller has read nothing from there.
bool undo_beside(const std::string& path, const std::set<std::filesystem::path>* outputs, Streams& streams) {
  std::error_code unreadable;  // The reader of the file reports that.
  const std::filesystem::path folder =
      std::filesystem::weakly_canonical(std::filesystem::absolute(path, unreadable), unreadable).parent_path();
  if (unreadable || !std::filesystem::exists(folder / kJournalFolder, unreadable)) return false;
  allow_many_open_files();
  const Transaction transaction(folder);
  if (outputs != nullptr) transaction.refuse_stale_input(*outputs);
  if (transaction.recovered())
    tell(streams, "{}: an earlier run was interrupted; its changes were undone first\n", path);
  return transaction.recovered();
}

}  // namespace

void write_files(std::span<const FileWrite> files) {
  if (files.empty()) return;
  Transaction::Folders others;
  std::set<std::filesystem::path> places;
  for (const FileWrite& file : files) places.insert(real_path_of(file.path));
  for (const std::filesystem::path& place : places) others.insert(place.parent_path());
  // The journal of the first folder goes last. Callers put rewritten files last, and the next run reads those again.
  std::filesystem::path first = real_path_of(files.back().path).parent_path();
  others.erase(first);
  allow_many_open_files();
  const PostponedSignals postponed;
  Transaction transaction(std::move(first), std::move(others));
  transaction.refuse_stale_input(places);
  for (const FileWrite& file : files) transaction.write(file);
  transaction.commit();
}

void write_file(const FileWrite& file, Streams& streams) {
  const std::string& path = file.path;
  undo_interrupted_output({&path, 1}, streams);
  if (!file.replace) refuse_existing(path);
  if (const std::optional<int> own = own_descriptor(path)) {  // The shell has opened it, perhaps to append to a file.
    if (!write_all(*own, file.content)) fail(path, "cannot be written");
    return;
  }
  struct stat info {};
  if (stat(path.c_str(), &info) == 0 && !S_ISREG(info.st_mode)) return write_into(path, file.content);
  if (stat((std::filesystem::path(path).parent_path() / ".").c_str(), &info) != 0) fail(path, "cannot be written");
  write_files({&file, 1});
}

bool undo_interrupted_write(const std::string& path, Streams& streams) { return undo_beside(path, nullptr, streams); }

void undo_interrupted_output(std::span<const std::string> paths, Streams& streams) {
  std::set<std::filesystem::path> outputs;
  std::error_code unreadable;  // The writer of the file reports that.
  for (const std::string& path : paths)
    outputs.insert(std::filesystem::weakly_canonical(std::filesystem::absolute(path, unreadable), unreadable));
  undo_beside(paths.front(), &outputs, streams);
}

}  // namespace cli
