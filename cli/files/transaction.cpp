#include "cli/files/transaction.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdio>
#include <set>
#include <thread>
#include <utility>

#include "cli/console/error.hpp"
#include "cli/files/journal_names.hpp"
#include "cli/platform/platform.hpp"
#include "planner/base/text/sha1.hpp"

namespace cli {
namespace {

namespace fs = std::filesystem;
constexpr std::chrono::seconds kPatience{10};

[[noreturn]] void refuse_edited(const std::string& path) {
  throw Error(ExitCode::machine,
              fmt::format("{}: was changed while swarmplan worked on it; run it again. Nothing was written", path));
}

/// Replacing a file takes only the right to write to its folder, and root may write to any file.
void refuse_read_only(const std::string& path, const struct stat& info) {
  if ((info.st_mode & (S_IWUSR | S_IWGRP | S_IWOTH)) == 0)
    throw Error(ExitCode::machine,
                fmt::format("{}: is read-only and was not changed; chmod u+w allows it to be written", path));
  if (faccessat(AT_FDCWD, path.c_str(), W_OK, AT_EACCESS) != 0) fail(path, "cannot be written");
}

/// Users may give a file only to their own groups. In another group, other people would have the group's permissions.
void refuse_other_group(const std::string& path, const struct stat& old, const struct stat& fresh) {
  if (fresh.st_gid != old.st_gid && (old.st_mode & S_IRWXG) >> 3 != (old.st_mode & S_IRWXO))
    throw Error(ExitCode::machine,
                fmt::format("{}: would lose its group {}, which has its own permissions; run this as a member of that "
                            "group. Nothing was written",
                            path, old.st_gid));
}

}  // namespace

Transaction::Transaction(fs::path folder, Folders others)
    : folder_(std::move(folder)), others_(std::move(others)), list_(folder_ / kJournalFolder / kJournalList) {
  const auto enter = [&](const fs::path& each) {
    if (!create_folders(each, made_)) fail(each, "cannot be created as a folder");
    lock(each);
    recover(each);
  };
  try {
    enter(folder_);
    std::ranges::for_each(others_, enter);
  } catch (...) {
    remove_folders(made_);
    throw;
  }
}

Transaction::~Transaction() {
  if (committed_) return;
  if (!listed_) clear_journal();
  remove_folders(made_);
}

void Transaction::lock(const fs::path& folder) {
  const auto [entry, is_new] = locks_.try_emplace(real_path_of(folder), -1);
  if (!is_new) return;
  OpenFile& file = entry->second;
  file.number = open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (file.number < 0) fail(folder, "cannot be read");
  const auto end = std::chrono::steady_clock::now() + kPatience;
  while (flock(file.number, LOCK_EX | LOCK_NB) != 0) {
    if (errno != EWOULDBLOCK && errno != EINTR) return;  // a file system without locks
    if (std::chrono::steady_clock::now() > end)
      throw Error(ExitCode::machine,
                  fmt::format("{}: another swarmplan has been writing into it for {} seconds; run this again when it "
                              "has ended. Nothing was written",
                              folder.string(), kPatience.count()));
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
}

Transaction::Step Transaction::plan_step(const fs::path& folder, const std::string& name) {
  std::string flat = name;  // the journal has no folders
  std::ranges::replace(flat, '/', '+');
  const fs::path inner = (folder / name).parent_path();
  if (const std::optional<struct stat> info = look_at(inner); flat != name && info && !S_ISDIR(info->st_mode))
    throw Error(
        ExitCode::machine,
        fmt::format("{}: is a file or a link, not a folder; move it away. Nothing was written", inner.string()));
  const std::string staged = folder / kJournalFolder / flat;
  return {name, folder / name, folder / name, staged, staged + ".old"};
}

/// The file may have any name, so both endings keep it apart from the other files of the journal.
Transaction::Step Transaction::user_step(const fs::path& place, std::string name) {
  const std::string kept = place.parent_path() / kJournalFolder / place.filename();
  return {std::move(name), place, place, kept + ".swap", kept + ".old"};
}

void Transaction::open_journal(const fs::path& folder, const Folders& others) {
  const fs::path path = folder / kJournalFolder;
  Journal journal{path, path / kJournalOthers, path / ".gitignore"};
  if (mkdir(journal.path.c_str(), 0700) != 0) fail(folder, "cannot be written into");
  journals_.push_back(std::move(journal));
  std::string lines;
  for (const fs::path& other : others) lines += line_for_path(folder, other) + "\n";
  if (!lines.empty()) put(journals_.back().others, lines, {}, std::nullopt, folder.string());
  put(journals_.back().gitignore, "*\n", {}, std::nullopt, folder.string());
}

void Transaction::open_journals() {
  if (!journals_.empty()) return;
  journals_.reserve(1 + others_.size());  // A journal that exists must be known, also without memory.
  open_journal(folder_, others_);
  for (const fs::path& other : others_) open_journal(other, {folder_});
}

void Transaction::stage(Step step, std::string_view content, const Use& use, std::optional<std::string> before) {
  open_journals();
  step.before = std::move(before);
  step.hash = planner::text::sha1_of(content);
  Step& added = steps_.emplace_back(std::move(step));
  added.fresh = put(added.staged, content, use, look_at(added.place), added.shown);
}

void Transaction::write(const std::string& name, std::string_view content, const Use& use,
                        std::optional<std::string> before) {
  stage(plan_step(folder_, name), content, use, std::move(before));
  if (const fs::path inner = (folder_ / name).parent_path(); !create_folders(inner, made_))
    fail(inner, "cannot be created as a folder");
}

void Transaction::remove(const std::string& name, std::string before) {
  open_journals();
  steps_.emplace_back(plan_step(folder_, name)).before = std::move(before);
}

void Transaction::write(const FileWrite& file) {
  if (!file.replace) refuse_existing(file.path);
  const fs::path place = real_path_of(file.path);
  const std::optional<struct stat> old = file.replace ? look_at(place) : std::nullopt;
  if (file.before && content_of(place) != file.before) refuse_edited(file.path);
  if (file.before && old) refuse_read_only(file.path, *old);
  Step step = user_step(place, std::string(old ? kReplacedFile : kCreatedFile) + line_for_path(folder_, place));
  step.shown = file.path;
  stage(std::move(step), file.content, file.use, file.before);
  if (const std::optional<struct stat>& fresh = steps_.back().fresh; file.before && old && fresh)
    refuse_other_group(file.path, *old, *fresh);
}

void Transaction::apply(Step& step) {
  const bool creates = step.name.starts_with(kCreatedFile);
  if (creates) refuse_existing(step.shown);
  if (creates || !look_at(step.place)) {
    if (step.name.starts_with(kReplacedFile)) refuse_edited(step.shown);
    if (step.fresh && !rename_unless_taken(step.staged, step.place) &&
        !(option_unknown() && rename(step.staged.c_str(), step.place.c_str()) == 0))
      fail(step.shown, "cannot be renamed into place");
    return;
  }
  if (!step.fresh) {
    if (rename(step.place.c_str(), step.staged.c_str()) != 0) fail(step.shown, "cannot be moved away");
  } else if (!exchange_files(step.staged, step.place)) {
    if (!option_unknown()) fail(step.shown, "cannot be renamed into place");
    // With a second name, the file is never missing, so the next run finds it and its journal.
    if (linkat(AT_FDCWD, step.place.c_str(), AT_FDCWD, step.spare.c_str(), 0) != 0 &&
        rename(step.place.c_str(), step.spare.c_str()) != 0)
      fail(step.shown, "cannot be moved away");
    if (rename(step.staged.c_str(), step.place.c_str()) != 0) fail(step.shown, "cannot be renamed into place");
  }
  check_content(step);
}

void Transaction::check_content(const Step& step) const {
  if (step.before && content_of(look_at(step.spare) ? step.spare : step.staged) != step.before)
    refuse_edited(step.shown);
}

void Transaction::clear_journal() noexcept {
  if (journals_.empty()) return;
  for (const Step& step : steps_) {
    unlink(step.staged.c_str());
    unlink(step.spare.c_str());
  }
  for (auto journal = journals_.rbegin(); journal != journals_.rend(); ++journal) {
    unlink(journal->gitignore.c_str());
    unlink(journal->others.c_str());
    rmdir(journal->path.c_str());
  }
}

void Transaction::commit() {
  const struct stat none {};
  std::string list;
  for (const Step& step : steps_) {
    const struct stat& fresh = step.fresh ? *step.fresh : none;
    list += fmt::format("{} {} {} {} {}\n", step.hash.empty() ? "-" : step.hash, fresh.st_ino,
                        time_of_change(fresh).tv_sec, time_of_change(fresh).tv_nsec, step.name);
  }
  if (!steps_.empty()) {
    // It gets its name when it is complete.
    const std::string half = list_ + "-half";
    try {
      put(half, list, {}, std::nullopt, folder_.string());
      if (rename(half.c_str(), list_.c_str()) != 0) fail(folder_, "cannot be written into");
      listed_ = true;
      for (const Journal& journal : journals_) sync_folder(journal.path);
      for (const std::string& folder : made_) sync_folder(folder + "/..");
      for (Step& step : steps_) apply(step);
      std::set<fs::path> folders;
      for (const Step& step : steps_) folders.insert(fs::path(step.place).parent_path());
      for (const fs::path& folder : folders) sync_folder(folder.string());
      if (unlink(list_.c_str()) != 0) fail(list_, "cannot be removed");
      sync_folder(journals_.front().path);  // The old files must not go before the list.
    } catch (const std::exception& error) {
      unlink(half.c_str());
      if (listed_ && !undo_all(list_))
        throw Error(ExitCode::machine,
                    fmt::format("{}: {}, and undoing failed too: old files that are missing now are in {}{}; the next "
                                "run puts them back",
                                folder_.string(), error.what(), journals_.front().path,
                                others_.empty() ? "" : " and in the folders of that name beside them"));
      throw;
    }
  }
  committed_ = true;
  clear_journal();
}

}  // namespace cli
