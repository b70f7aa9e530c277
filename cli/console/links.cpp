#include "cli/console/links.hpp"

#include <fmt/format.h>

#include <filesystem>

#include "planner/base/text/path.hpp"

namespace cli::inline console {
namespace {

std::string link_to(std::string_view address, std::string_view text) {
  return fmt::format("\x1b]8;;{}\x1b\\{}\x1b]8;;\x1b\\", address, text);
}

std::string linked_line(std::string_view line) {
  constexpr std::string_view bold = "\x1b[1m", see = "  \x1b[1msee:\x1b[0m ";
  if (line.starts_with(see)) return std::string(see) + link_to(line.substr(see.size()), line.substr(see.size()));
  const std::size_t end = line.find(":\x1b[0m");
  if (!line.starts_with(bold) || end == std::string_view::npos) return std::string(line);
  const std::string_view place = line.substr(bold.size(), end - bold.size());
  std::error_code no_file;
  const std::filesystem::path file =
      std::filesystem::canonical(place.substr(0, place.rfind(':', place.rfind(':') - 1)), no_file);
  if (no_file) return std::string(line);
  return fmt::format("{}{}{}", bold, link_to(planner::text::uri_of(file.string()), place), line.substr(end));
}

}  // namespace

bool knows_links(const std::function<const char*(const char* name)>& variable) {
  const auto value = [&](const char* name) {
    return std::string_view(variable(name) == nullptr ? "" : variable(name));
  };
  if (!value("FORCE_HYPERLINK").empty()) return value("FORCE_HYPERLINK") != "0";
  for (const std::string_view name : {"iTerm.app", "WezTerm", "vscode", "ghostty", "xterm-kitty", "alacritty", "foot"})
    if (value("TERM_PROGRAM") == name || value("TERM") == name) return true;
  return !value("WT_SESSION").empty() || !value("KONSOLE_VERSION").empty() || value("VTE_VERSION") >= "5000";
}

std::string with_links(std::string_view findings) {
  std::string text;
  for (std::size_t end = findings.find('\n'); end != std::string_view::npos; end = findings.find('\n')) {
    text += linked_line(findings.substr(0, end)) + '\n';
    findings.remove_prefix(end + 1);
  }
  return text += findings;
}

}  // namespace cli::inline console
