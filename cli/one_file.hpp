#pragma once
// Writes a single file completely or not at all. Every function throws Error with exit code 3.
//
// The new text goes into a temporary file and takes its name. Where that would lose something (other names of
// the file, its owner, its extended attributes), the file is written in place while its folder has copies of both
// texts. With them the next run distinguishes a half-written file from an edited one, and puts the old text back.
#include <string>

namespace cli {

/// A file that is replaced keeps its permissions, owner, links and extended attributes. Without `replace` an existing
/// file is refused.
void write_file(const std::string& path, const std::string& content, bool executable, bool replace);

/// Writes a new file that only its owner may read. An existing file is refused.
void write_secret_file(const std::string& path, const std::string& content);

/// Replaces a file whose text was read as `before`. Refuses if it has another text by now.
void rewrite_file(const std::string& path, const std::string& before, const std::string& content);

/// Repairs the file if a run was interrupted while it wrote it, and removes what that run left. Call it before reading
/// a file that is to be rewritten.
void undo_interrupted_write(const std::string& path);

}  // namespace cli
