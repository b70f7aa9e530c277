#include "planner/edits/recipes/old_command.hpp"

#include <algorithm>

#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/edits/recipes/recipe_stack.hpp"

namespace planner::recipes {
namespace {

using Words = std::vector<std::string>;

constexpr char kKeptSpace = '\x01';
constexpr std::string_view kReadsFile = "$$(cat ";

/// Hides the spaces from each `start` to the next `end`, so that they separate no words.
std::string with_kept_spaces(std::string text, std::string_view start, char end) {
  for (std::size_t at = text.find(start); at != std::string::npos; at = text.find(start, at))
    for (; at < text.size() && text[at] != end; ++at)
      if (text[at] == ' ') text[at] = kKeptSpace;
  return text;
}

std::string_view program_of(std::string_view word) { return word.substr(word.rfind('/') + 1); }

std::optional<Words> words_of_key(const OldService& old, std::string_view key) {
  const OldSetting* setting = old.find(OldSetting::Kind::key, key);
  if (setting == nullptr) return Words();
  if (setting->value.is_scalar()) return words_of_command(setting->value.text);
  if (setting->value.is_mapping()) return std::nullopt;
  Words words;
  for (const yaml::YamlValue& item : setting->value.items) {
    if (!item.is_scalar()) return std::nullopt;
    words.push_back(item.text);
  }
  return words;
}

bool runs_script(const Words& words) {
  return words.size() == 3 && text::is_listed(program_of(words[0]), " sh bash ash ") &&
         text::is_listed(words[1], " -c -ec -ce -euc -exc -xc ");
}

/// Returns nullopt unless the script is one command.
std::optional<Words> words_of_script(const std::string& written) {
  std::string script = replaced(written, "\\\n", " ");
  script.erase(script.find_last_not_of(" \n") + 1);
  const bool has_dollar = script.find("$$") != std::string::npos;
  if (script.find_first_of(";&|<>`\\\n") != std::string::npos) return std::nullopt;
  if (has_dollar && script.find('\'') != std::string::npos) return std::nullopt;
  return words_of_command(with_kept_spaces(script, kReadsFile, ')'));
}

/// Replaces each "$$NAME" by the variable of the service, as the shell would, and returns the names. The password stays
/// as it is. Returns nullopt if the shell would fill in anything else.
std::optional<Words> fill_in_variables(Words& words, const OldService& old, const ServerProgram& program) {
  Words names;
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (words[i].find("$$") == std::string::npos) continue;
    const std::string name = variable_of_shell(words[i]);
    const bool is_password = i > 0 && !program.password_option.empty() && words[i - 1] == program.password_option;
    if (is_password && (!name.empty() || !file_of_shell(words[i]).empty())) continue;
    const OldSetting* variable = name.empty() ? nullptr : old.find(OldSetting::Kind::variable, name);
    const std::string value = variable == nullptr ? "" : variable->value.text;
    if (value.empty() || value.find(' ') != std::string::npos || value.find("$$") != std::string::npos)
      return std::nullopt;
    words[i] = value;
    names.push_back(name);
  }
  return names;
}

bool is_read_by_recipes(std::string_view variable) {
  return text::is_listed(variable.substr(0, variable.find('_')), " POSTGRES MARIADB MYSQL ") ||
         variable == "REDIS_PASSWORD";
}

/// Removes the words that start the server. Returns false if the remaining words are not the server's arguments.
bool remove_program(Words& words, const ServerProgram& program) {
  const auto starts_next = [](std::string_view word) {
    return word == "exec" || word == "/entrypoint.sh" || word == "docker-entrypoint.sh" ||
           word == "/usr/local/bin/docker-entrypoint.sh";
  };
  words.erase(words.begin(), std::ranges::find_if_not(words, starts_next));
  if (words.empty()) return true;
  if (!text::is_listed(program_of(words.front()), program.names) && !text::is_listed(words.front(), program.names))
    return words.front().starts_with('-') || words.front().ends_with(".conf");  // The image then adds the program.
  words.erase(words.begin());
  return true;
}

}  // namespace

std::optional<ServerArguments> take_arguments(OldService& old, const ServerProgram& program) {
  std::optional<Words> words = words_of_key(old, "entrypoint");
  const std::optional<Words> command = words_of_key(old, "command");
  if (!words || !command) return std::nullopt;
  words->insert(words->end(), command->begin(), command->end());
  const bool by_shell = runs_script(*words);
  if (by_shell) words = words_of_script(words->back());
  const std::optional<Words> used = words && by_shell ? fill_in_variables(*words, old, program) : Words();
  if (!words || !used || !remove_program(*words, program)) return std::nullopt;
  for (const std::string& name : *used) old.note_copy_of(*old.find(OldSetting::Kind::variable, name));
  for (const std::string& name : *used)
    if (!is_read_by_recipes(name)) old.take(OldSetting::Kind::variable, name);
  old.take(OldSetting::Kind::key, "entrypoint");
  old.take(OldSetting::Kind::key, "command");
  return ServerArguments{std::move(*words), by_shell};
}

/// Docker replaces variables before it splits a command, so the spaces in ${NAME:?a message} separate nothing.
std::optional<Words> words_of_command(std::string_view command) {
  std::optional<Words> words = docker::split_words(with_kept_spaces(std::string(command), "${", '}'));
  if (!words) return std::nullopt;
  for (std::string& word : *words) std::ranges::replace(word, kKeptSpace, ' ');
  return words;
}

std::string variable_of_shell(std::string_view word) {
  if (!word.starts_with("$$")) return "";
  word.remove_prefix(2);
  if (word.starts_with('{') && word.ends_with('}')) word = word.substr(1, word.size() - 2);
  return std::ranges::all_of(word, docker::in_variable) ? std::string(word) : "";
}

std::string file_of_shell(std::string_view word) {
  if (!word.starts_with(kReadsFile) || !word.ends_with(')')) return "";
  const std::string_view file = word.substr(kReadsFile.size(), word.size() - kReadsFile.size() - 1);
  return file.starts_with('/') && file.find_first_of(" $()\"") == std::string_view::npos ? std::string(file) : "";
}

bool begins_with_variable(std::string_view word) { return word.starts_with('$') && !word.starts_with("$$"); }

}  // namespace planner::recipes
