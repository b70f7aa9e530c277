// Combines the searches for passwords, and masks what they find.
#include "planner/base/docker/passwords.hpp"

#include <algorithm>
#include <array>

#include "planner/base/docker/password_search.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/text_lines.hpp"
#include "planner/base/text/word_list.hpp"

namespace planner::docker {
namespace {

std::vector<Password> sorted_and_joined(std::vector<Password> found) {
  std::ranges::stable_sort(found, {}, &Password::at);
  std::vector<Password> joined;
  for (const Password& each : found)
    if (joined.empty() || each.at > joined.back().at + joined.back().size)
      joined.push_back(each);
    else
      joined.back().size = std::max(joined.back().size, each.at + each.size - joined.back().at);
  return joined;
}

std::vector<Password> search_passwords(std::string_view text, Searched kind) {
  std::vector<Password> found;
  add_passwords_by_name(text, kind, found);
  add_passwords_by_form(text, found);
  return sorted_and_joined(std::move(found));
}

/// Searches a line again as the text that its escapes stand for, because a string of YAML or JSON may be a script.
void add_escaped(std::string_view text, std::size_t begin, std::size_t end, std::vector<Password>& found) {
  std::string plain;
  std::vector<std::size_t> offsets;
  for (std::size_t at = begin; at < end; ++at) {
    offsets.push_back(at);
    const bool is_escape =
        text[at] == '\\' && at + 1 < end && std::string_view("n\"\\").find(text[at + 1]) != plain.npos;
    plain += is_escape && text[++at] == 'n' ? '\n' : text[at];
  }
  offsets.push_back(end);
  for (const Password& each : search_passwords(plain, Searched::command))
    found.push_back({offsets[each.at], offsets[each.at + each.size] - offsets[each.at], "a string"});
}

std::vector<Password> search_file(std::string_view text) {
  std::vector<Password> found = search_passwords(text, Searched::file);
  for (std::size_t at = text.find('\\'); at != std::string_view::npos; at = text.find('\\', text::next_line(text, at)))
    add_escaped(text, text::line_begin(text, at), text::end_of_line(text, at), found);
  return found;
}

void add_repeats(std::string_view text, std::span<const std::string> known, std::vector<Password>& found) {
  for (const std::string& each : known)
    for (std::size_t at = text.find(each); at != std::string_view::npos; at = text.find(each, at + each.size()))
      found.push_back({at, each.size()});
}

}  // namespace

std::vector<Password> passwords_in_file(std::string_view text) {
  std::vector<Password> found = search_file(text);
  add_repeats(text, unusual_passwords(text, found), found);
  return sorted_and_joined(std::move(found));
}

std::vector<Password> passwords_in_value(std::string_view name, std::string_view value) {
  std::vector<Password> whole;
  if (add_password(value, {0, value.size(), name}, evidence_of_name(name), whole)) return whole;
  return search_passwords(value, Searched::command);
}

bool may_hold_secret(std::string_view path) {
  return std::ranges::any_of(split_template(path, '.'), [](const std::string& key) {
    return text::is_listed(key, " command driver_opts entrypoint environment healthcheck labels logging ");
  });
}

bool is_private_file(std::string_view path, std::string_view content) {
  const auto is_in = [](std::string_view text) {
    return [text](const char* part) { return text.find(part) != std::string_view::npos; };
  };
  const auto ends_path = [&](const char* ending) { return path.ends_with(ending); };
  return std::ranges::any_of(std::array{"secret", "credentials", "/.env."}, is_in(path)) ||
         std::ranges::any_of(std::array{".env", "password", "password.txt", ".key", ".p12", ".pfx", ".jks", ".keystore",
                                        "pgpass", "keyfile", ".cookie"},
                             ends_path) ||
         std::ranges::any_of(
             std::array{"PRIVATE KEY", "PrivateKey =", "PrivateKey=", "client-key-data", "\"secret_key\""},
             is_in(content));
}

bool file_holds_password(std::string_view path, std::string_view content) {
  const auto ends_path = [&](const char* ending) { return path.ends_with(ending); };
  return std::ranges::any_of(std::array{"passwd", "htdigest", "userlist.txt", ".acl"}, ends_path) ||
         is_private_file(path, content) || !search_file(content).empty();
}

std::string masked(std::string_view text, std::span<const Password> passwords) {
  std::string shown;
  std::size_t at = 0;
  for (const Password& each : passwords) {
    shown.append(text.substr(at, each.at - at)).append(kMask);
    at = each.at + each.size;
  }
  return shown.append(text.substr(at));
}

std::vector<std::string> masked_arguments(std::span<const std::string> words) {
  std::string line;
  for (const std::string& word : words) line.append(1, '\0').append(word, 0, word.find('\0'));
  const std::vector<Password> found = search_passwords(line, Searched::command);
  std::vector<std::string> shown;
  auto next = found.begin();
  for (std::size_t at = 0; at < line.size(); ++at) {
    if (next != found.end() && at == next->at + next->size) ++next;
    if (line[at] == '\0')
      shown.emplace_back();
    else if (next == found.end() || at < next->at)
      shown.back() += line[at];
    else if (at == next->at || shown.back().empty())
      shown.back() += kMask;
  }
  return shown;
}

std::vector<std::string> unusual_passwords(std::string_view text, std::span<const Password> passwords) {
  constexpr std::size_t kMost = 100;  // Each one costs a search of the whole text.
  std::vector<std::string> unusual;
  for (const Password& each : passwords) {
    const std::string_view value = text.substr(each.at, each.size);
    if (unusual.size() < kMost && looks_generated(value) && std::ranges::count(unusual, value) == 0)
      unusual.emplace_back(value);
  }
  return unusual;
}

std::string masked_repeats(std::string_view text, std::span<const std::string> known) {
  std::vector<Password> found;
  add_repeats(text, known, found);
  return masked(text, sorted_and_joined(std::move(found)));
}

bool matches_masked(std::string_view shown, std::string_view text) {
  std::size_t mask = shown.find(kMask);
  if (mask == std::string_view::npos) return shown == text;
  if (!text.starts_with(shown.substr(0, mask))) return false;
  for (text.remove_prefix(mask);;) {
    shown.remove_prefix(mask + kMask.size());
    mask = shown.find(kMask);
    if (mask == std::string_view::npos) return text.ends_with(shown);
    const std::size_t at = text.find(shown.substr(0, mask));
    if (at == std::string_view::npos) return false;
    text.remove_prefix(at + mask);
  }
}

}  // namespace planner::docker
