// Undoes what an interrupted transaction left. A line of its list has the hash, the inode and the time of a new file,
// and its name.
#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>

#include "cli/console/error.hpp"
#include "cli/files/journal_names.hpp"
#include "cli/files/manifest.hpp"
#include "cli/files/transaction.hpp"
#include "cli/platform/platform.hpp"
#include "planner/base/text/sha1.hpp"
#include "planner/commands/pipeline/plan.hpp"

namespace cli {
namespace {

namespace fs = std::filesystem;

/// Whether two answers speak of the same file, unchanged since. Renaming keeps both; editing changes one of them.
bool same_file(const struct stat& one, const struct stat& other) {
  return one.st_ino == other.st_ino && time_of_change(one).tv_sec == time_of_change(other).tv_sec &&
         time_of_change(one).tv_nsec == time_of_change(other).tv_nsec;
}

std::vector<std::string> lines_of_journal(std::string_view text) {
  std::vector<std::string> lines;
  while (!text.empty()) {
    lines.emplace_back(text.substr(0, text.find('\n')));
    text.remove_prefix(std::min(lines.back().size() + 1, text.size()));
  }
  return lines;
}

/// In a folder such as /tmp, anybody can make a journal and knows the inodes of our files. So only our own journal is
/// trusted, and that of the folder's owner, which root can read.
void refuse_foreign_journal(const fs::path& folder) {
  const fs::path path = folder / kJournalFolder;
  const std::optional<struct stat> journal = look_at(path), around = look_at(folder);
  if (!journal || journal->st_uid == geteuid()) return;
  if (around && journal->st_uid == around->st_uid && faccessat(AT_FDCWD, path.c_str(), R_OK | W_OK, AT_EACCESS) == 0)
    return;
  throw Error(ExitCode::machine,
              fmt::format("{}: a run of the user with ID {} was interrupted, and its old files are here. That user "
                          "must run the command again. Nothing was written",
                          path.string(), journal->st_uid));
}

/// Returns true if the user has put the old text back, for example with git.
bool has_old_text(const std::string& place, const std::string& kept) {
  const std::optional<std::string> content = content_of(place);
  return content && content == content_of(kept);
}

void remove_journal(const fs::path& journal) {
  std::error_code failed;
  for (fs::directory_iterator entry(journal, failed), end; !failed && entry != end; entry.increment(failed))
    unlink(entry->path().c_str());
  if (rmdir(journal.c_str()) != 0 && errno != ENOENT)
    fail(journal, "cannot be removed; move it away. Nothing was written");
}

}  // namespace

/// Locks the folder and adds it to `group` if it has a journal, and likewise the folders that this journal names.
void Transaction::gather(const fs::path& folder, Folders& group) {
  const fs::path journal = folder / kJournalFolder;
  const std::optional<struct stat> info = look_at(journal);
  if (!info || !group.insert(folder).second) return;
  if (!S_ISDIR(info->st_mode))
    throw Error(
        ExitCode::machine,
        fmt::format("{}: is a file or a link, not a folder; move it away. Nothing was written", journal.string()));
  lock(folder);
  refuse_foreign_journal(folder);
  for (const std::string& line : lines_of_journal(content_of(journal / kJournalOthers).value_or("")))
    gather(real_path_of(path_in_line(folder, line)), group);
}

void Transaction::recover(const fs::path& folder) {
  Folders group;
  gather(real_path_of(folder), group);
  Folders listing;  // Any list may stop the run, so all are read before anything is undone.
  for (const fs::path& each : group)
    if (const std::optional<std::string> list = content_of(each / kJournalFolder / kJournalList)) {
      read_list(each, *list, group);
      listing.insert(each);
    }
  for (const fs::path& each : listing) {
    recovered_ = true;
    if (!undo_all(each / kJournalFolder / kJournalList))
      fail(each, fmt::format("has old and new files, since an earlier run was interrupted, and the old files in {} "
                             "cannot be put back",
                             kJournalFolder));
  }
  steps_.clear();
  for (const fs::path& each : group) remove_journal(each / kJournalFolder);
}

void Transaction::refuse_stale_input(const std::set<fs::path>& outputs) const {
  if (!std::ranges::includes(outputs, undone_))
    throw Error(ExitCode::machine,
                fmt::format("{}: an earlier run was interrupted, and its changes were undone after this run had read "
                            "its input. Run the command again. Nothing was written",
                            folder_.string()));
}

void Transaction::read_list(const fs::path& folder, std::string_view list, const Folders& group) {
  for (const std::string& line : lines_of_journal(list)) {
    std::array<char, 41> hash{};
    unsigned long long inode = 0;
    long long seconds = 0;
    long nanoseconds = 0;
    int start = 0;
    const bool complete =
        // NOLINTNEXTLINE(cert-err34-c): a number that overflows matches no file.
        std::sscanf(line.c_str(), "%40s %llu %lld %ld %n", hash.data(), &inode, &seconds, &nanoseconds, &start) == 4;
    const std::string name = complete ? line.substr(static_cast<std::size_t>(start)) : "";
    struct stat listed {};
    listed.st_ino = inode;
    time_of_change(listed) = {seconds, nanoseconds};
    if (is_user_file(name)) {
      read_user_step(folder, name, listed, hash.data(), group);
    } else if (name == kManifestFile || planner::pipeline::is_plan_file(name)) {
      Step& step = steps_.emplace_back(plan_step(folder, name));
      if (inode != 0) step.fresh = found_again(step, listed, hash.data());
    } else {
      throw Error(
          ExitCode::machine,
          fmt::format("{0}/{1}: is not the list of an interrupted swarmplan; move {0} away. Nothing was written",
                      (folder / kJournalFolder).string(), kJournalList));
    }
  }
}

void Transaction::read_user_step(const fs::path& folder, const std::string& name, const struct stat& listed,
                                 std::string_view hash, const Folders& group) {
  const fs::path place = path_in_line(folder, name.substr(name.find(':') + 1));
  const fs::path journal = place.parent_path() / kJournalFolder;
  if (!look_at(journal)) return;
  if (!group.contains(place.parent_path()))
    throw Error(ExitCode::machine,
                fmt::format("{0}: cannot be put back after an interrupted run, because {1} is not linked with {2}. "
                            "Check the files that {2}/{3} names, whose other versions are in {4} beside them. Then "
                            "remove {2}. Nothing was written",
                            place.string(), journal.string(), (folder / kJournalFolder).string(), kJournalList,
                            kJournalFolder));
  Step step = user_step(place, name);
  const bool is_in_journal = look_at(step.staged) || look_at(step.spare);
  if (!is_in_journal && name.starts_with(kReplacedFile)) return;  // There is no old file to put back.
  step.fresh = found_again(step, listed, hash);
  if (step.fresh->st_ino != 0 && same_file(*step.fresh, listed)) {
    undone_.insert(place);
    steps_.push_back(std::move(step));
  } else if (is_in_journal && !has_old_text(step.place, look_at(step.spare) ? step.spare : step.staged)) {
    throw Error(ExitCode::machine,
                fmt::format("{0}: was edited or copied after a run was interrupted while writing it. Check the files "
                            "that {1}/{2} names, whose other versions are in {3} beside them. Then remove {1}. Nothing "
                            "was written",
                            step.place, (folder / kJournalFolder).string(), kJournalList, kJournalFolder));
  }
}

/// The new file of an interrupted run; in a copy of the folder it has another inode and time. Anybody can write a list,
/// so the content must show that a file of a plan is ours. Where it does not, the result is like no file.
struct stat Transaction::found_again(const Step& step, const struct stat& listed, std::string_view hash) {
  const bool has_head = step.name != kManifestFile && !is_user_file(step.name);
  struct stat found {};
  for (const std::string* path : {&step.place, &step.staged}) {
    const std::optional<std::string> content = content_of(*path);
    if (!content || planner::text::sha1_of(*content) != hash) continue;
    if (has_head && !planner::pipeline::has_plan_head(step.name, *content)) continue;
    const struct stat info = look_at(*path).value_or(found);
    if (found.st_ino == 0 || same_file(info, listed)) found = info;
  }
  return found;
}

/// Judges by what is on the disk, so that it can be repeated. Allocates no memory.
bool Transaction::undo(const Step& step) noexcept {
  struct stat info {};
  const bool there = lstat(step.place.c_str(), &info) == 0;
  if (!there && errno != ENOENT) return false;
  const bool ours = there && step.fresh && same_file(info, *step.fresh);
  if (there && !ours) return true;  // the old file, or one that somebody wrote since
  if (lstat(step.spare.c_str(), &info) == 0) return rename(step.spare.c_str(), step.place.c_str()) == 0;
  if (errno != ENOENT) return false;
  const bool staged = lstat(step.staged.c_str(), &info) == 0;
  if (!staged && errno != ENOENT) return false;
  if (staged && !(step.fresh && same_file(info, *step.fresh)))
    return rename(step.staged.c_str(), step.place.c_str()) == 0;
  return !ours || unlink(step.place.c_str()) == 0;
}

bool Transaction::undo_all(const std::string& list) noexcept {
  bool whole = true;
  for (auto step = steps_.rbegin(); step != steps_.rend(); ++step) whole = undo(*step) && whole;
  if (!whole) return false;
  unlink(list.c_str());
  listed_ = false;
  return true;
}

}  // namespace cli
