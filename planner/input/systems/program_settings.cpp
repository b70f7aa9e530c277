// Collects the flags and variables of a service in one form.
#include "planner/input/systems/program_settings.hpp"

#include <algorithm>
#include <charconv>

#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/pieces.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::systems {
namespace {

std::string with_defaults(const docker::Template& parts) {
  std::string text;
  for (const docker::TemplatePart& part : parts) {
    if (part.name.empty())
      text += part.text;
    else
      text += part.operation.ends_with('-') ? with_defaults(part.word) : "$" + part.name;
  }
  return text;
}

/// No part of a password may be taken for a host, because reports print hosts. A URL ends at one of `ends`.
std::string without_url_passwords(std::string_view text, std::string_view ends) {
  std::string kept;
  std::size_t at = 0;
  for (const docker::Password& password : docker::passwords_of_urls(text, ends)) {
    kept += text.substr(at, password.at - 1 - at);
    at = password.at + password.size;
  }
  return kept.append(text.substr(at));
}

/// Replaces variables by their defaults, and removes the spaces in "{{ .Task.Slot }}", so that a template is one word.
std::string as_written(const model::Text& text) {
  const auto parts = text.how() == model::Given::at_deploy ? docker::parse_template(*text) : std::nullopt;
  std::string whole = parts ? with_defaults(*parts) : *text;
  if (whole.find("{{") == std::string::npos) return whole;
  std::string result;
  bool in_braces = false;
  for (const char c : whole) {
    if (c != ' ' || !in_braces) result += c;
    in_braces = result.ends_with("{{") || (in_braces && c != '}');
  }
  return result;
}

/// "-Enode.roles" of Elasticsearch and "-Dcassandra.join_ring" of Java are settings behind one letter.
std::string key_of_flag(std::string_view name) {
  const bool behind_letter = (name.starts_with("-E") || name.starts_with("-D")) && contains_any(name, {"."});
  return key_of(name.substr(behind_letter ? 2 : 0));
}

/// Reads "--name=value", "--name value", "-name" and "NAME=value". Returns all words.
std::vector<std::string_view> add_flags(std::string_view line, std::vector<Setting>& settings) {
  static constexpr text::Separators kBetweenWords(" \t\r\n\\\"'");
  std::vector<std::string_view> words;
  kBetweenWords.for_each_piece(line, [&](std::string_view word) { words.push_back(word); });
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::string_view word = words[i];
    const std::size_t equals = std::min(word.find('='), word.size());
    if (equals == 0 || (!word.starts_with('-') && equals == word.size())) continue;
    std::string_view value = word.substr(std::min(equals + 1, word.size()));
    if (value.empty() && i + 1 < words.size() && !words[i + 1].starts_with('-')) value = words[i + 1];
    if (value.ends_with(';')) value.remove_suffix(1);
    const std::string_view name = word.substr(0, equals);
    settings.push_back({std::string(name), key_of_flag(name), text::lower_case(value)});
  }
  return words;
}

/// Returns the last component of a path, up to a semicolon. Returns nullopt for an address or an assignment.
std::optional<std::string_view> program_in(std::string_view word) {
  static constexpr text::Separators kMarks(":=/;");
  if (kMarks.next_in(word) == word.size()) return word;
  if (contains_any(word, {":", "="})) return std::nullopt;
  return word.substr(word.rfind('/') + 1, word.find(';') - word.rfind('/') - 1);
}

ProgramSettings read_settings(const model::Service& service) {
  ProgramSettings result;
  result.image = catalogue::plain_image(service);
  if (result.image.starts_with("docker.io/")) result.image.erase(0, result.image.find('/') + 1);
  for (const auto* texts : {&service.entrypoint, &service.command})
    for (const model::Text& each : *texts) result.text += without_url_passwords(as_written(each), " \n") + " ";
  result.command = text::lower_case(result.text);
  const std::vector<std::string_view> words = add_flags(result.text, result.settings);
  result.words.reserve(words.size());
  for (const std::string_view word : words)
    if (const std::optional<std::string_view> program = program_in(word))
      result.words.push_back(text::lower_case(*program));
  result.text = result.command;
  result.settings.reserve(result.settings.size() + service.env.size());
  for (const auto& [name, value] : service.env) {
    const std::string written = without_url_passwords(as_written(value), "\n"), key = key_of(*name);
    if (has_word(key, {"_flags", "_args", "_opts", "_options"}) ||
        (key.ends_with("_config") && contains_any(written, {"\n"})))
      add_flags(written, result.settings);
    const std::size_t begin = std::min(written.find_first_not_of("\"' "), written.size());
    const std::size_t end = std::max(written.find_last_not_of("\"' \n") + 1, begin);
    result.settings.push_back({*name, key, text::lower_case(written.substr(begin, end - begin))});
    result.text.append("\n").append(text::lower_case(written));
  }
  for (const model::Mount& mount : service.volumes)
    result.files += plain_text(service.source_in_stack(mount)) + " " + plain_text(mount.target) + " ";
  for (const auto* grants : {&service.configs, &service.secrets})
    for (const model::FileGrant& grant : *grants)
      result.files += plain_text(service.source_in_stack(grant)) + " " + plain_text(grant.target) + " ";
  result.settings.shrink_to_fit();
  result.text.shrink_to_fit();
  return result;
}

}  // namespace

bool Setting::is_shown() const { return (is_flag() || !value.empty()) && !contains_any(value, {"$", "{{"}); }

bool Setting::has_key(std::string_view end) const {
  return key.ends_with(end) && (key.size() == end.size() || key[key.size() - end.size() - 1] == '_');
}

const Setting* ProgramSettings::find(Words keys) const {
  for (const std::string_view key : keys)
    for (const Setting& setting : settings)
      if (setting.has_key(key)) return &setting;
  return nullptr;
}

const Setting* ProgramSettings::find_listed(std::string_view keys) const {
  for (const std::string& key : split_at(keys, " "))
    if (const Setting* setting = find({key})) return setting;
  return nullptr;
}

std::string ProgramSettings::all(Words keys) const {
  std::string values;
  for (const Setting& setting : settings)
    if (std::ranges::any_of(keys, [&](std::string_view key) { return setting.has_key(key); }))
      values += setting.value + " ";
  return values;
}

std::string ProgramSettings::value(Words keys) const {
  const Setting* setting = find(keys);
  return setting == nullptr ? std::string() : setting->value;
}

bool ProgramSettings::runs(Words names) const {
  return std::find_first_of(words.begin(), words.end(), names.begin(), names.end()) != words.end();
}

const ProgramSettings& settings_of(const model::Service& service) { return service.fact<read_settings>(); }

std::string key_of(std::string_view name) {
  std::string key = text::lower_case(name.substr(std::min(name.find_first_not_of('-'), name.size())));
  std::ranges::replace(key, '-', '_');
  std::ranges::replace(key, '.', '_');
  return key;
}

std::string value_not_shown(const Setting& setting) {
  return "the input does not show the value of " + text::shortened(setting.written);
}

std::string plain_text(const model::Text& text) { return text::lower_case(as_written(text)); }

std::vector<std::string> split_at(std::string_view text, std::string_view separators) {
  std::vector<std::string> parts;
  text::Separators(separators).for_each_piece(text, [&](std::string_view part) { parts.emplace_back(part); });
  return parts;
}

bool contains_any(std::string_view text, Words parts) {
  return std::ranges::any_of(parts, [&](std::string_view part) { return text.find(part) != std::string_view::npos; });
}

int number_in(std::string_view text, int otherwise) {
  constexpr int kMost = 1000;  // The limit is far above any number of voters, and keeps sums from overflowing.
  text.remove_prefix(std::min(text.find_first_not_of(" \"':="), text.size()));
  int number = otherwise;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number < 0 || number > kMost ? otherwise : number;
}

std::vector<std::string> addresses_in(std::string_view list) {
  std::vector<std::string> addresses;
  for (std::string entry : split_at(list, ", ;\t\r\n\\\"'[]()")) {
    entry.erase(std::min(entry.find('?'), entry.size()));
    entry.erase(0, entry.find('=') + 1);
    if (const std::size_t scheme = entry.find("://"); scheme != std::string::npos) entry.erase(0, scheme + 3);
    entry.erase(0, entry.rfind('@') + 1);
    entry.erase(std::min({entry.find('/'), entry.find(':', entry.find(':') + 1), entry.size()}));
    if (!entry.empty()) addresses.push_back(std::move(entry));
  }
  return addresses;
}

}  // namespace planner::systems
