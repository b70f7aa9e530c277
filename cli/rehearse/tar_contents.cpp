#include "cli/rehearse/tar_contents.hpp"

#include <archive.h>
#include <archive_entry.h>

#include <filesystem>
#include <memory>

namespace cli {
inline namespace rehearse {
namespace {

constexpr std::size_t kTarReadSize = 64 << 10;
constexpr la_int64_t kLargestText = 4 << 20;
constexpr std::size_t kMostText = 128 << 20;  // The limit applies to all members together.

/// Normalises a name, so that "./a//b" becomes "/a/b".
std::string from_top(const std::string& name) {
  return ("/" / std::filesystem::path(name).relative_path()).lexically_normal().string();
}

bool looks_like_json(std::string_view data) {
  const std::size_t first = data.find_first_not_of(" \t\r\n");
  return first != std::string_view::npos && (data[first] == '{' || data[first] == '[');
}

/// Returns the text of the current member if it is a small JSON file, and otherwise an empty string. Returns nullopt if
/// the archive ends within the member.
std::optional<std::string> json_of_member(archive* reader, archive_entry* member) {
  const la_int64_t size = archive_entry_size(member);
  std::string data(size > 0 && size <= kLargestText ? static_cast<std::size_t>(size) : 0, '\0');
  if (archive_read_data(reader, data.data(), data.size()) != std::ssize(data)) return std::nullopt;
  if (archive_read_data_skip(reader) != ARCHIVE_OK) return std::nullopt;
  return looks_like_json(data) ? data : "";
}

/// Returns whether the archive is whole.
bool read_members(archive* reader, std::map<std::string, TarMember>& members) {
  for (std::size_t kept = 0;;) {
    archive_entry* member = nullptr;
    const int status = archive_read_next_header(reader, &member);
    // A name that is not ASCII causes a warning.
    if (status != ARCHIVE_OK && status != ARCHIVE_WARN) return status == ARCHIVE_EOF;
    if (archive_entry_pathname(member) == nullptr || archive_entry_filetype(member) == AE_IFDIR) continue;
    const std::string name = from_top(archive_entry_pathname(member));
    if (const char* file = archive_entry_hardlink(member)) {
      members[name] = {"", from_top(file)};
    } else if (const char* target = archive_entry_symlink(member)) {
      members[name] = {"", target};
    } else {
      const std::optional<std::string> json = json_of_member(reader, member);
      if (!json) return false;
      members[name] = {kept < kMostText || name == "/manifest.json" ? *json : "", ""};
      kept += json->size();
    }
  }
}

/// Replaces the first component of the path that is a link by its target. Returns nullopt if there is no link.
std::optional<std::string> through_first_link(const std::string& path, const TarContents& contents) {
  for (std::size_t end = 0; end != std::string::npos;) {
    end = path.find('/', end + 1);
    const auto member = contents.members.find(path.substr(0, end));
    if (member == contents.members.end() || member->second.link.empty()) continue;
    const std::filesystem::path target = std::filesystem::path(member->first).parent_path() / member->second.link;
    return from_top(target.string() + path.substr(member->first.size()));
  }
  return std::nullopt;
}

}  // namespace

std::optional<std::string> TarContents::json_of(const std::string& path) const {
  constexpr int kMostLinks = 255;
  std::string name = from_top(path);
  for (int links = 0; links < kMostLinks; ++links) {
    if (const std::optional<std::string> next = through_first_link(name, *this)) {
      name = *next;
      continue;
    }
    const auto member = members.find(name);
    return member == members.end() ? std::nullopt : std::optional(member->second.json);
  }
  return std::nullopt;
}

TarContents read_tar(const std::string& path) {
  const std::unique_ptr<archive, int (*)(archive*)> reader(archive_read_new(), archive_read_free);
  // These are the formats of `docker load`. Others would need further libraries in a static program.
  archive_read_support_format_tar(reader.get());
  archive_read_support_filter_bzip2(reader.get());
  archive_read_support_filter_gzip(reader.get());
  archive_read_support_filter_xz(reader.get());
  archive_read_support_filter_zstd(reader.get());
  TarContents contents;
  contents.is_broken = archive_read_open_filename(reader.get(), path.c_str(), kTarReadSize) != ARCHIVE_OK ||
                       !read_members(reader.get(), contents.members);
  contents.is_compressed = archive_filter_count(reader.get()) > 1;  // The last filter reads the file itself.
  return contents;
}

}  // namespace rehearse
}  // namespace cli
