#pragma once
// Files by system calls. A failed call throws Error with exit code 3; it is never mistaken for "no such file".
#include <sys/stat.h>

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace cli {

/// Throws Error: PATH, what happened, and the reason in errno.
[[noreturn]] void fail(const std::filesystem::path& path, std::string_view what);

/// What lstat tells of the path itself, not of what a link points to. Returns nullopt if the path does not exist.
std::optional<struct stat> look_at(const std::filesystem::path& path);

/// Throws if anything exists at `path`.
void refuse_existing(const std::string& path);

/// The absolute path without symbolic links. Its end need not exist.
std::filesystem::path real_path_of(const std::string& path);

/// The content of a regular file. Returns nullopt if there is none or if reading it is not permitted.
std::optional<std::string> content_of(const std::filesystem::path& path);

/// What a file is for decides who may do what with it.
struct Use {
  bool executable = false;  // by all who may read it
  bool secret = false;      // for its owner alone
};

/// Writes a new file and waits until the disk has it. `place`: its final path. `like`: the file that is there, whose
/// permissions it takes, and unless it is secret also its owner and attributes; without one the umask decides.
struct stat put(const std::string& path, std::string_view content, const Use& use,
                const std::optional<struct stat>& like, const std::string& place);

/// Returns false, with the reason in errno, if not everything could be written.
bool write_all(int file, std::string_view content);

/// Creates a folder with those above it, and adds the new ones to `made`, outermost first. Returns false, with the
/// reason in errno, if there is no such folder afterwards.
bool create_folders(const std::filesystem::path& folder, std::vector<std::string>& made);

/// Removes those of them that are empty.
void remove_folders(const std::vector<std::string>& made) noexcept;

/// After a failed call, such as exchange_files: returns true if the system or the file system does not have that call.
bool option_unknown();

/// Waits until the disk has the names in a folder. File systems that cannot do it are left alone.
void sync_folder(const std::string& path);

/// A file descriptor that closes itself.
struct OpenFile {
  int number;
  explicit OpenFile(int opened) : number(opened) {}
  ~OpenFile();
  OpenFile(const OpenFile&) = delete;
  OpenFile& operator=(const OpenFile&) = delete;

  bool close();
};

}  // namespace cli
