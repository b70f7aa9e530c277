// The reader follows the POSIX formats ustar and pax, and GNU tar's long names and large numbers.
#include "cli/rehearse/tar_contents.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <filesystem>

#include "cli/rehearse/unpacked_file.hpp"

namespace cli {
inline namespace rehearse {
namespace {

constexpr std::size_t kTarBlock = 512;
constexpr std::uint64_t kLargestText = 4 << 20;
constexpr std::uint64_t kMostText = 128 << 20;  // The limit applies to all members together.
constexpr std::uint64_t kLargestMember = std::uint64_t{1} << 56;

struct TarHeader {
  char type = '0';
  std::string name, link;
  std::uint64_t size = 0;
};

/// TarOverrides maps pax keys to the values that extended headers set for the next member.
using TarOverrides = std::map<std::string, std::string>;

std::string up_to_nul(std::string_view field) { return std::string(field.substr(0, field.find('\0'))); }

/// Returns 0 if the text does not begin with a number.
std::uint64_t leading_number(std::string_view text, int base) {
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  std::uint64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number, base);
  return number;
}

/// A number is octal. From 8 GiB on it is binary, after a first byte of 128.
std::uint64_t number_in_header(std::string_view field) {
  if (field.front() != '\x80') return leading_number(field, 8);
  std::uint64_t number = 0;
  for (const char byte : field.substr(1)) number = number << 8 | static_cast<unsigned char>(byte);
  return number;
}

/// Returns nullopt if the checksum is wrong.
std::optional<TarHeader> header_in(std::string block) {
  const std::uint64_t checksum = number_in_header(block.substr(148, 8));
  block.replace(148, 8, 8, ' ');
  std::uint64_t sum = 0;
  for (const char byte : block) sum += static_cast<unsigned char>(byte);
  if (sum != checksum) return std::nullopt;
  TarHeader header{block[156], up_to_nul(block.substr(0, 100)), up_to_nul(block.substr(157, 100)),
                   number_in_header(block.substr(124, 12))};
  // GNU tar writes "ustar ", and has other fields in place of the prefix.
  const bool has_prefix = up_to_nul(block.substr(257, 6)) == "ustar";
  if (has_prefix) header.name = up_to_nul(block.substr(345, 155)) + "/" + header.name;
  return header;
}

/// Each record is "LENGTH KEY=VALUE\n".
void add_pax_records(std::string_view records, TarOverrides& overrides) {
  while (!records.empty()) {
    const std::string_view record = records.substr(0, leading_number(records, 10));
    const std::size_t space = record.find(' '), equals = record.find('=');
    if (equals == std::string_view::npos || space > equals) return;
    const std::string key(record.substr(space + 1, equals - space - 1));
    overrides[key] = record.substr(equals + 1, record.size() - equals - 2);
    records.remove_prefix(record.size());
  }
}

void apply_overrides(const TarOverrides& overrides, TarHeader& header) {
  if (overrides.contains("path")) header.name = overrides.at("path");
  if (overrides.contains("GNU.sparse.name")) header.name = overrides.at("GNU.sparse.name");
  if (overrides.contains("linkpath")) header.link = overrides.at("linkpath");
  if (overrides.contains("size")) header.size = leading_number(overrides.at("size"), 10);
}

/// Normalises a name, so that "./a//b" becomes "/a/b".
std::string from_top(const std::string& name) {
  return ("/" / std::filesystem::path(name).relative_path()).lexically_normal().string();
}

bool looks_like_json(std::string_view data) {
  const std::size_t first = data.find_first_not_of(" \t\r\n");
  return first != std::string_view::npos && (data[first] == '{' || data[first] == '[');
}

class TarReader {
 public:
  explicit TarReader(const std::string& path) : file_(path) { contents_.is_compressed = file_.is_compressed(); }

  TarContents read() && {
    // Docker does not require the blocks of zeros at the end.
    for (std::string block = file_.read(kTarBlock); block.find_first_not_of('\0') != std::string::npos;
         block = file_.read(kTarBlock)) {
      const std::optional<TarHeader> header = block.size() == kTarBlock ? header_in(block) : std::nullopt;
      if (header && take(*header)) continue;
      contents_.is_broken = true;
      break;
    }
    return std::move(contents_);
  }

 private:
  /// Returns the member's data, or an empty string if it is too large to keep. Returns nullopt if the archive is cut
  /// off.
  std::optional<std::string> data_of(const TarHeader& header) {
    if (header.size > kLargestMember) return std::nullopt;
    const bool is_kept = header.size <= kLargestText;
    const std::string data = is_kept ? file_.read(header.size) : "";
    if (is_kept ? data.size() < header.size : !file_.skip(header.size)) return std::nullopt;
    file_.read((kTarBlock - header.size % kTarBlock) % kTarBlock);
    return data;
  }

  /// Returns whether the member is whole.
  bool take(TarHeader header) {
    if (std::string_view("xgLK").find(header.type) != std::string_view::npos) return take_extension(header);
    apply_overrides(overrides_, header);
    overrides_.clear();
    const std::string name = from_top(header.name);
    if (header.type == '1') contents_.members[name] = {"", from_top(header.link)};
    if (header.type == '2') contents_.members[name] = {"", header.link};
    if (header.type >= '1' && header.type <= '6') return true;  // Links, devices, folders and pipes have no data.
    const std::optional<std::string> data = data_of(header);
    if (!data) return false;
    const bool is_kept = looks_like_json(*data) && (kept_ < kMostText || name == "/manifest.json");
    if (is_kept) kept_ += data->size();
    contents_.members[name] = {is_kept ? *data : "", ""};
    return true;
  }

  bool take_extension(const TarHeader& header) {
    const std::optional<std::string> data = data_of(header);
    if (!data) return false;
    if (header.type == 'x') add_pax_records(*data, overrides_);
    if (header.type == 'L') overrides_["path"] = up_to_nul(*data);
    if (header.type == 'K') overrides_["linkpath"] = up_to_nul(*data);
    return true;
  }

  UnpackedFile file_;
  TarContents contents_;
  TarOverrides overrides_;
  std::uint64_t kept_ = 0;
};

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

TarContents read_tar(const std::string& path) { return TarReader(path).read(); }

}  // namespace rehearse
}  // namespace cli
