#include "planner/base/docker/short_syntax.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <vector>

#include "planner/base/docker/address.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/template.hpp"

namespace planner::docker {
namespace {

constexpr int kMostPort = 65535;

std::optional<int> port_number(std::string_view text) {
  int port = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), port);
  if (error != std::errc() || end != text.data() + text.size() || port < 0 || port > kMostPort) return std::nullopt;
  return port;
}

std::string_view without_brackets(std::string_view text) {
  return text.starts_with('[') && text.ends_with(']') ? text.substr(1, text.size() - 2) : text;
}

/// With or without brackets.
bool is_address(std::string_view text) {
  return text.find('/') == std::string_view::npos && parse_subnet(without_brackets(text));
}

/// "c:" and "c:/" start a Windows path.
bool is_drive(std::string_view word) {
  return word.size() == 1 && ((word[0] >= 'a' && word[0] <= 'z') || (word[0] >= 'A' && word[0] <= 'Z'));
}

/// Splits at colons, except for that of a drive.
std::optional<std::vector<std::string_view>> sections(std::string_view text) {
  std::vector<std::string_view> parts;
  std::size_t begin = 0;
  for (std::size_t i = 0; i <= text.size(); ++i) {
    if (i < text.size() && text[i] != ':') continue;
    const std::string_view part = text.substr(begin, i - begin);
    if (i < text.size() && is_drive(part)) continue;
    if (i < text.size() && part.empty()) return std::nullopt;
    if (!part.empty()) parts.push_back(part);
    begin = i + 1;
  }
  return parts;
}

bool is_path(std::string_view source) {
  return source.starts_with('.') || source.starts_with('/') || source.starts_with('~') ||
         (source.size() > 1 && source[1] == ':') || source.starts_with('\\');
}

}  // namespace

std::optional<PortRange> parse_port_range(std::string_view text) {
  if (holds_variable(text)) return PortRange{0, 0, std::string(text)};
  const std::size_t dash = text.find('-');
  const std::optional<int> first = port_number(text.substr(0, dash));
  const std::optional<int> last = dash == std::string_view::npos ? first : port_number(text.substr(dash + 1));
  if (!first || !last || *last < *first) return std::nullopt;
  return PortRange{*first, *last, {}};
}

std::optional<ShortPort> parse_port(std::string_view text) {
  const std::vector<std::string> halves = split_template(text, '/');
  if (halves.size() > 2) return std::nullopt;
  ShortPort port;
  if (halves.size() == 2 && !halves[1].empty())
    port.protocol = holds_variable(halves[1]) ? halves[1] : text::lower_case(halves[1]);
  if (!holds_variable(port.protocol) && port.protocol != "tcp" && port.protocol != "udp" && port.protocol != "sctp")
    return std::nullopt;
  std::vector<std::string> parts = split_template(halves[0], ':');
  const std::optional<PortRange> target = parse_port_range(parts.back());
  if (!target) return std::nullopt;
  port.target = *target;
  parts.pop_back();
  if (parts.empty()) return port;
  if (!parts.back().empty() && !(port.published = parse_port_range(parts.back()))) return std::nullopt;
  parts.pop_back();
  std::string address = fmt::format("{}", fmt::join(parts, ":"));  // an IPv6 address contains colons
  if (!address.empty() && !holds_variable(address) && !is_address(address)) return std::nullopt;
  port.address = without_brackets(address);
  const int ports = port.published ? port.published->count() : target->count();
  if (ports != target->count() && target->count() != 1) return std::nullopt;
  return port;
}

bool is_loopback(std::string_view address) {
  return address.starts_with("127.") || address == "::1" || address == "localhost";
}

bool has_bare_ipv6(std::string_view port) { return !port.starts_with('[') && std::ranges::count(port, ':') > 2; }

bool is_propagation(std::string_view option) {
  constexpr std::array<std::string_view, 6> options{"private", "rprivate", "shared", "rshared", "slave", "rslave"};
  return std::ranges::find(options, option) != options.end();
}

std::optional<ShortVolume> parse_volume(std::string_view text) {
  if (text.empty()) return std::nullopt;
  if (text.size() <= 2) return ShortVolume{.type = "volume", .target = std::string(text)};
  const auto parts = sections(text);
  if (!parts || parts->size() > 3) return std::nullopt;
  ShortVolume mount;
  if (parts->size() == 1) {
    mount.type = "volume";
    mount.target = parts->front();
    return mount;
  }
  mount.source = parts->front();
  mount.target = (*parts)[1];
  mount.type = is_path(mount.source) ? "bind" : "volume";
  if (parts->size() == 3) mount.options = split_template((*parts)[2], ',');
  return mount;
}

std::optional<std::vector<std::string>> split_words(std::string_view text) {
  std::vector<std::string> words;
  bool in_word = false;
  char quote = '\0';
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (quote == '\0' && (c == ' ' || c == '\t' || c == '\r' || c == '\n')) {
      in_word = false;
      continue;
    }
    if (quote == '\0' && !in_word && c == '#') {
      i = std::min(text.find('\n', i), text.size());
      continue;
    }
    if (!in_word) words.emplace_back();
    in_word = true;
    if (c == '\\' && quote != '\'') {
      if (++i == text.size()) return std::nullopt;
      words.back() += text[i];
    } else if (c == quote) {
      quote = '\0';
    } else if (quote == '\0' && (c == '"' || c == '\'')) {
      quote = c;
    } else {
      words.back() += c;
    }
  }
  if (quote != '\0') return std::nullopt;
  return words;
}

std::vector<std::size_t> word_starts(std::string_view text) {
  std::vector<std::size_t> starts;
  bool in_word = false;
  char quote = '\0';
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    const bool is_gap = quote == '\0' && (c == ' ' || c == '\t' || c == '\r' || c == '\n');
    if (!is_gap && !in_word) starts.push_back(i);
    in_word = !is_gap;
    if (c == '\\' && quote != '\'')
      ++i;
    else if (c == quote)
      quote = '\0';
    else if (quote == '\0' && (c == '"' || c == '\''))
      quote = c;
  }
  return starts;
}

}  // namespace planner::docker
