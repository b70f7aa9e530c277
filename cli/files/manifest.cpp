#include "cli/files/manifest.hpp"

#include <algorithm>

namespace cli {
namespace {

constexpr std::string_view kSpecLine = "# spec: ", kReleaseLine = "# release: ";

}  // namespace

Manifest read_manifest(std::string_view text) {
  Manifest manifest;
  // Not a stream: a stream that runs out of memory reports end of file.
  for (std::string_view rest = text; !rest.empty();) {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));
    const std::size_t blank = line.find("  ");
    if (line.starts_with(kSpecLine))
      manifest.spec = line.substr(kSpecLine.size());
    else if (line.starts_with(kReleaseLine))
      manifest.release = line.substr(kReleaseLine.size());
    else if (blank != std::string_view::npos && line[0] != '#')
      manifest.files[std::string(line.substr(blank + 2))] = std::string(line.substr(0, blank));
  }
  return manifest;
}

std::string print_manifest(const Manifest& manifest) {
  std::string text = "# what swarmplan wrote here: SHA-1 and name\n";
  if (!manifest.spec.empty()) text += std::string(kSpecLine) + manifest.spec + "\n";
  if (!manifest.release.empty()) text += std::string(kReleaseLine) + manifest.release + "\n";
  for (const auto& [name, hash] : manifest.files) text += hash + "  " + name + "\n";
  return text;
}

}  // namespace cli
