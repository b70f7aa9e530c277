#pragma once
// This code writes files in two steps, so that several files can change together or not at all. Staging allocates the
// disk space and changes no file; committing can be undone without more space. Failures throw Error with exit code 3.
//
// The new text goes into a temporary file, which is renamed to the target. Where that would lose hard links, the owner
// or extended attributes, the target is written in place while its folder has copies of both texts. With these copies
// the next run distinguishes a half-written file from an edited one, and restores the old text.
#include <list>
#include <map>
#include <optional>
#include <string>

#include "cli/disk.hpp"

namespace cli {

/// FileWrite describes one file to write.
struct FileWrite {
  std::string path;
  std::string content;
  /// Set `use.executable` for a script, and `use.secret` for a file that only its owner may read.
  Use use{};
  /// If false, an existing file of that name is an error.
  bool replace = false;
  /// If set, the file is replaced only while it has exactly this content. Set `replace` as well.
  std::optional<std::string> before{};
};

/// LockedFolder opens the folder of a target file, and tries to lock it without waiting.
struct LockedFolder {
  OpenFile file;
  /// If true, this process holds the lock. It then uses fixed names for temporary files, and so replaces the leftovers
  /// of a killed run. If false, writing still proceeds, and the names end in the process ID.
  bool alone;
  explicit LockedFolder(const std::string& path);
};

/// The keys are the paths of the folders. Files in one folder share its lock.
using LockedFolders = std::map<std::string, LockedFolder>;

class StagedFile {
 public:
  /// Stages the write. `folders` must outlive this object.
  StagedFile(FileWrite write, LockedFolders& folders);

  /// Gives the file its new text. Throws if its content no longer equals FileWrite::before.
  void commit();
  /// Truncates a file that was written in place to its new length. That frees space that `undo` needs, so call it only
  /// after all files are committed.
  void trim();
  /// Reverts `commit` without allocating memory. If that fails, the copies of the old text stay on disk.
  void undo() noexcept;
  /// Returns what the user must do after a failed `undo`, or an empty string if `undo` has not failed.
  std::string damage() const;

 private:
  /// Temporary removes the file at `path` on destruction, unless `stays` is set.
  struct Temporary {
    std::string path;
    bool stays = false;
    ~Temporary();
  };
  /// State records how `commit` changed the target, so that `undo` can revert it. The target is untouched (`staged`),
  /// new (`created`), swapped with the temporary file (`exchanged`), replaced by a plain rename (`replaced`), or
  /// written in place (`overwritten`). `damaged` means that `undo` failed.
  enum class State { staged, created, exchanged, replaced, overwritten, damaged };

  /// Writes `content` to a temporary file, named after the target plus `ending`. Returns false if renaming it to the
  /// target would lose hard links, the owner or extended attributes.
  bool write_with_old_metadata(Temporary& file, const char* ending, const std::string& content);
  void stage_in_place();
  /// Swaps the temporary file with the target.
  void exchange();
  /// Throws if the content of the file `holder` differs from FileWrite::before.
  void refuse_edited(const std::string& holder) const;

  FileWrite write_;
  /// Symbolic links are resolved, so a link stays and the file that it points to changes.
  std::string target_;
  /// `old_` has the metadata of the file that is replaced, if there is one.
  std::optional<struct stat> old_;
  const LockedFolder& folder_;
  /// The target is open only if it is written in place.
  OpenFile in_place_{-1};
  Temporary old_copy_;
  /// The file has the new text, or the old text after an exchange. It must be removed before `old_copy_`.
  Temporary fresh_;
  /// `kept_` points to the file that has the old text after a failed `undo`.
  const Temporary* kept_ = nullptr;
  State state_ = State::staged;
};

/// Commits all files in order. If one fails, undoes all of them and throws.
void commit_together(std::list<StagedFile>& files);

/// Throws if anything exists at `path`.
void refuse_existing(const std::string& path);

/// Repairs the file if a run was interrupted while it wrote it, and removes what that run left. Call it before reading
/// a file that is to be rewritten.
void undo_interrupted_write(const std::string& path);

}  // namespace cli
