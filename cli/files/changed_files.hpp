#pragma once
// This file writes new contents to several of the user's files, all or none, or prints the changes as a patch. The
// options --fix and --diff use these functions. The files may be in different folders. `streams` has the command's
// standard input, output and error.
#include <filesystem>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "cli/console/streams.hpp"
#include "planner/input/intake/take_in.hpp"

namespace cli {

/// ChangedFile describes a file to create or to rewrite.
struct ChangedFile {
  /// The path is spelled as on the command line or in the spec (the TOML file that describes the Swarm).
  std::string path;
  /// `before` holds the text and the form of the file as it was read. Nullopt marks a new file, which must
  /// not exist yet.
  std::optional<planner::intake::Input> before;
  /// The new content gets a byte order mark if `before` had one.
  std::string text;
  /// If true, a new file gets the mode 600.
  bool secret = false;
};

/// Writes all files or none. Creates missing folders, and removes them again on failure. Throws Error. Call
/// undo_interrupted_write before reading a file that may be changed.
void write_changed_files(std::span<const ChangedFile> files);

/// Prints a patch that `git apply`, run in the working folder, turns into the same bytes that write_changed_files would
/// write. Where a patch cannot do that, a note on standard error says what to do.
void print_patch(std::span<const ChangedFile> files, Streams& streams);

/// Prints the diff of one existing file, as `lint --diff` does. Unlike print_patch, it is meant for `patch -p0`, and
/// the header has the file's path as it was given.
void print_diff(const ChangedFile& file, Streams& streams);

/// Returns a key that is the same for all names of a file. For a missing file, the key is `path`.
std::string identity_of_file(const std::string& path);

/// PlacedChange pairs a changed file with its place, which is its real path on disk.
struct PlacedChange {
  const ChangedFile* file;
  /// The path is absolute and has no symbolic links.
  std::filesystem::path place;
};

/// Resolves the real path of each file, and leaves out unchanged files and duplicates. Throws Error with exit code 2 if
/// two names of one file would get different texts.
std::vector<PlacedChange> place_changes(std::span<const ChangedFile> files);

}  // namespace cli
