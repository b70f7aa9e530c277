#pragma once
// Changes several files together: afterwards all are new, or all are old. They are the files of a plan, or files of the
// user in any number of folders.
//
// Each new file is written into `.swarmplan-journal` inside its folder. Then a list of all is written into the journal
// of the first folder, and each changes places with the old file of its name. Removing the list completes the change.
// A process that ends before leaves the list, and the next transaction in any of the folders puts the old files back:
// the first journal names the other folders, and their journals name the first.
//
// The list identifies every new file by its content, so that a file that somebody edited since stays. A journal that
// came with a repository touches no file of the user: a file of a plan must have the name and the head of one, and any
// other must be the very file that was written, with its inode and its time.
#include <sys/stat.h>

#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "cli/files/disk.hpp"

namespace cli {

constexpr std::string_view kJournalFolder = ".swarmplan-journal";

/// A file of the user that is to be written.
struct FileWrite {
  std::string path;  // If it is a symbolic link, its target is written.
  std::string content;
  Use use{};
  bool replace = false;                 // If false, an existing file of that name is an error.
  std::optional<std::string> before{};  // The content that it replaces; with nullopt, any.
};

class Transaction {
 public:
  using Folders = std::set<std::filesystem::path>;

  /// Creates the folders if necessary, waits up to ten seconds for other processes that change them, and undoes what an
  /// interrupted one left. With `others`, all must be real paths. Throws Error with exit code 3.
  explicit Transaction(std::filesystem::path folder, Folders others = {});
  /// Undoes everything unless `commit` has returned.
  ~Transaction();
  Transaction(const Transaction&) = delete;
  Transaction& operator=(const Transaction&) = delete;

  /// Whether an interrupted change was undone.
  bool recovered() const { return recovered_; }

  /// For a caller that has read its input already. Throws Error with exit code 3 if the undone change had other files
  /// of the user than `outputs`, which are real paths: the input may have been half changed.
  void refuse_stale_input(const std::set<std::filesystem::path>& outputs) const;

  /// Puts a file of a plan into the first folder. `before`: the content that it replaces; if the file has another one
  /// by then, `commit` throws. With nullopt any content is replaced.
  void write(const std::string& name, std::string_view content, const Use& use,
             std::optional<std::string> before = std::nullopt);
  void remove(const std::string& name, std::string before);

  /// Puts a file of the user into any of the folders.
  void write(const FileWrite& file);

  /// Makes all changes, or none and throws Error with exit code 3.
  void commit();

 private:
  /// One name. `fresh` is the new file: none if the old one is only removed.
  struct Step {
    std::string name;   // in the list
    std::string shown;  // in messages
    std::string place;
    std::string staged;  // in the journal: first the new file, then the old one
    std::string spare;   // there the old file waits where two names cannot be exchanged at once
    std::string hash{};  // of the new file
    std::optional<struct stat> fresh{};
    std::optional<std::string> before{};
  };
  /// A journal that this run created, and its file that names other folders.
  struct Journal {
    std::string path;
    std::string others;
    std::string gitignore;  // so that git neither commits nor cleans the old files
  };

  void lock(const std::filesystem::path& folder);
  void gather(const std::filesystem::path& folder, Folders& group);
  void recover(const std::filesystem::path& folder);
  void read_list(const std::filesystem::path& folder, std::string_view list, const Folders& group);
  void read_user_step(const std::filesystem::path& folder, const std::string& name, const struct stat& listed,
                      std::string_view hash, const Folders& group);
  static struct stat found_again(const Step& step, const struct stat& listed, std::string_view hash);
  static Step plan_step(const std::filesystem::path& folder, const std::string& name);
  static Step user_step(const std::filesystem::path& place, std::string name);
  void open_journal(const std::filesystem::path& folder, const Folders& others);
  void open_journals();
  void stage(Step step, std::string_view content, const Use& use, std::optional<std::string> before);
  void apply(Step& step);
  void check_content(const Step& step) const;
  static bool undo(const Step& step) noexcept;
  bool undo_all(const std::string& list) noexcept;
  void clear_journal() noexcept;

  std::filesystem::path folder_;
  Folders others_;
  std::string list_;
  std::vector<std::string> made_;  // folders that this run created, outermost first
  std::vector<Journal> journals_;
  std::vector<Step> steps_;
  std::set<std::filesystem::path> undone_;           // files of the user
  std::map<std::filesystem::path, OpenFile> locks_;  // by real path
  bool listed_ = false;
  bool committed_ = false;
  bool recovered_ = false;
};

}  // namespace cli
