#pragma once
// This file lists the files of a tar archive and keeps the text of its JSON files, in one pass. It is used to inspect
// the archives of `docker save`. Such an archive may have gigabytes and be compressed, and its manifest.json comes
// last, so the program tar would have to read it three times.
#include <map>
#include <optional>
#include <string>

namespace cli {
inline namespace rehearse {

/// TarMember describes a file or a link in the archive.
struct TarMember {
  /// `json` holds the text of a JSON file of up to 4 MiB, and is empty for other files. Once 128 MiB are kept in total,
  /// it is also empty for all later files except manifest.json.
  std::string json;
  /// `link` holds the target if the member is a symbolic or hard link. The target of a hard link begins with "/".
  std::string link;
};

struct TarContents {
  /// The keys are paths that begin with "/". Folders are not listed.
  std::map<std::string, TarMember> members;
  bool is_compressed = false;
  /// If true, the archive cannot be opened, ends within a member, or has an invalid header.
  bool is_broken = false;

  /// Returns TarMember::json of the file at `path`, or nullopt if there is no such file. Follows links as if the
  /// archive were unpacked.
  std::optional<std::string> json_of(const std::string& path) const;
};

/// Reads the archive once. It may be compressed with gzip, bzip2, xz or zstd.
TarContents read_tar(const std::string& path);

}  // namespace rehearse
}  // namespace cli
