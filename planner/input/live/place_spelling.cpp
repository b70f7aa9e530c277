// Errs towards merging two names into one place, because that never overstates the fault tolerance.
#include "planner/input/live/place_spelling.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/utf8.hpp"
#include "planner/base/toml_text/character.hpp"

namespace planner::live {
namespace {

/// Returns the length in bytes of the blank at this offset, or 0 for another character.
std::size_t blank_bytes(std::string_view name, std::size_t at) {
  if (static_cast<unsigned char>(name[at]) <= ' ') return 1;
  const std::optional<toml_text::Pasted> pasted = toml_text::pasted_blank_at(name, at);
  return pasted ? pasted->bytes : 0;
}

/// Returns the character in lower case and without accents, which a Mac writes as characters of their own.
std::string plain_letter(char32_t character) {
  // Unicode does not take these letters apart.
  constexpr std::u32string_view kWhole = U"æðøþđħıĸłŋœŧ", kPlain = U"adotdhiklnot";
  std::string plain;
  for (char32_t code : text::case_folded(character)) {
    if (const std::size_t at = kWhole.find(code); at != kWhole.npos) code = kPlain[at];
    const bool is_accent = code >= 0x300 && code <= 0x36F, is_dash = code >= 0x2010 && code <= 0x2015;
    if (!is_accent) plain += is_dash ? "-" : text::utf8_of(code);
  }
  return plain;
}

/// "fsn1 (moved in May)" is fsn1, if another node is there.
void drop_remarks(std::vector<Location>& locations) {
  for (std::size_t level = 0; level < kPlaceLevels.size(); ++level) {
    std::set<std::string> plain;
    for (const Location& location : locations) plain.insert(location[level]);
    for (Location& location : locations)
      if (const std::size_t remark = location[level].find(" ("); remark != std::string::npos)
        if (std::string stem = location[level].substr(0, remark); plain.contains(stem)) location[level] = stem;
  }
}

}  // namespace

std::string name_key(std::string_view name) {
  std::string key;
  for (std::size_t at = 0; at < name.size();) {
    const auto [code, bytes, is_valid] = text::character_at(name, at);
    if (blank_bytes(name, at) == 0) key += is_valid ? plain_letter(code) : std::string(1, name[at]);
    at += bytes;
  }
  if (key.size() > 1 && key.ends_with('.')) key.pop_back();
  return key;
}

std::string place_key(std::string_view name) {
  const std::string plain = name_key(name);
  std::string key;
  for (std::size_t at = 0; at < plain.size(); ++at) {
    const bool in_number = !key.empty() && text::is_digit(key.back());
    const bool before_digit = at + 1 < plain.size() && text::is_digit(plain[at + 1]);
    if (plain[at] == '-' || plain[at] == '_')
      key += in_number && before_digit ? "-" : "";
    else if (plain[at] != '0' || in_number || !before_digit)
      key += plain[at];
  }
  return key;
}

bool is_placeholder(std::string_view value, model::Level level) {
  constexpr std::string_view kWords[] = {
      "n/a",         "n.a",      "nan",           "nil",          "none",      "null",  "tba",    "tbc",
      "tbd",         "todo",     "fixme",         "unknown",      "undefined", "unset", "notset", "notknown",
      "unassigned",  "missing",  "empty",         "blank",        "novalue",   "xxx",   "ditto",  "same",
      "sameasabove", "changeme", "notapplicable", "notavailable", "〃"};
  const std::string whole = name_key(value);
  std::string key = whole;
  std::erase_if(key, [](char c) { return std::string_view("()[]<>-_*!\"'").find(c) != std::string_view::npos; });
  const bool of_spreadsheet = key.starts_with("err:") || (key.size() > 1 && key[0] == '#' && !text::is_digit(key[1]));
  const bool is_variable = key.starts_with('$') || key.starts_with("{{");
  // In UTF-8, dashes, quotes and arrows begin with the byte E2.
  const bool has_letter = std::ranges::any_of(
      key, [](char c) { return text::is_ascii_alnum(c) || (static_cast<unsigned char>(c) > 0xC2 && c != '\xE2'); });
  // At higher levels, "NA" means North America.
  if (key == "na") return level == model::Level::zone || level == model::Level::rack;
  return !whole.empty() &&
         (!has_letter || key.ends_with('?') || of_spreadsheet || is_variable || std::ranges::count(kWords, key) > 0);
}

std::string without_blanks_around(std::string_view name) {
  std::size_t begin = name.size(), end = name.size();
  for (std::size_t at = 0; at < name.size();) {
    const std::size_t blank = blank_bytes(name, at);
    if (blank == 0) begin = std::min(begin, at);
    at += std::max<std::size_t>(blank, 1);
    if (blank == 0) end = at;
  }
  return std::string(name.substr(begin, end - begin));
}

void unify_spellings(std::vector<Location>& locations) {
  drop_remarks(locations);
  // Each path joins the keys of a node's places, from the outermost down to the current level.
  std::vector<std::string> paths(locations.size());
  for (std::size_t level = 0; level < kPlaceLevels.size(); ++level) {
    std::map<std::string, std::map<std::string, int, std::greater<>>> spellings;  // Lower case wins a tie.
    for (std::size_t node = 0; node < locations.size(); ++node) {
      paths[node] += place_key(locations[node][level]) + " ";
      ++spellings[paths[node]][without_blanks_around(locations[node][level])];
    }
    std::map<std::string_view, std::string_view> chosen;
    for (const auto& [path, counts] : spellings)
      chosen[path] = std::ranges::max_element(counts, {}, [](const auto& each) { return each.second; })->first;
    for (std::size_t node = 0; node < locations.size(); ++node) locations[node][level] = chosen[paths[node]];
  }
}

}  // namespace planner::live
