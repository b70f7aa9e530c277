// Reports cases that are almost always mistakes: a password hash, $apr1$salt$hash; a dollar inside a word of the
// environment, pa$word; a command with $NAME in a service that sets NAME for its container; and $$NAME where no shell
// replaces it.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>

#include "planner/base/docker/variables.hpp"
#include "planner/input/stackfile/key_shapes.hpp"

namespace planner::stackfile {
namespace {

constexpr std::string_view kNoShell =
    "write the value itself, because no shell replaces $$NAME here; or start one: [\"sh\", \"-c\", \"… $$NAME\"]";
constexpr std::string_view kNoShellInCheck =
    "use [\"CMD-SHELL\", \"… $$NAME\"], because CMD starts no shell that replaces $$NAME; or write the value itself";

/// The methods of crypt(5) that begin with a letter. $2y$ and $6$ are malformed variables and reported as such.
bool begins_hash(std::string_view text, const docker::VariableUse& variable) {
  constexpr std::array<std::string_view, 7> methods{"apr1", "argon2d", "argon2i", "argon2id", "md5", "sha1", "y"};
  const std::size_t end = variable.at + variable.size;
  return !variable.braced && end < text.size() && text[end] == '$' &&
         std::ranges::find(methods, variable.name) != methods.end();
}

/// "pa$word". Names of variables for deploy time are mostly in upper case.
bool is_inside_word(std::string_view text, const docker::VariableUse& variable) {
  return !variable.braced && variable.size == variable.name.size() + 1 && variable.at > 0 &&
         text::is_ascii_alnum(text[variable.at - 1]) &&
         std::ranges::any_of(variable.name, [](char c) { return c >= 'a' && c <= 'z'; });
}

/// The first $$NAME or $${NAME} whose name is in `own`, or in upper case; as the program gets it: "$NAME".
std::string_view find_escaped(std::string_view text, const std::set<std::string>& own) {
  for (std::size_t at = text.find("$$"); at != std::string_view::npos; at = text.find("$$", at + 2)) {
    const std::size_t begin = at + 2 + (text.substr(at + 2).starts_with('{') ? 1 : 0);
    std::size_t end = begin;
    while (end < text.size() && docker::in_variable(text[end])) ++end;
    const std::string_view name = text.substr(begin, end - begin);
    const bool upper = name.size() > 1 && docker::begins_variable(name[0]) &&
                       std::ranges::none_of(name, [](char c) { return c >= 'a' && c <= 'z'; });
    if (upper || own.contains(std::string(name))) return text.substr(at + 1, end + (begin > at + 2 ? 1 : 0) - at - 1);
  }
  return {};
}

/// ${NAME:-word} is meant for deploy time.
bool has_default(const docker::VariableUse& variable) {
  return variable.braced && variable.size > variable.name.size() + 3;
}

/// Whether a word of the command is a shell, which replaces variables in the container.
bool names_shell(const yaml::YamlValue& command) {
  constexpr std::array<std::string_view, 6> shells{"ash", "bash", "dash", "ksh", "sh", "zsh"};
  const auto is_shell = [&](std::string_view word) {
    word.remove_prefix(word.rfind('/') == std::string_view::npos ? 0 : word.rfind('/') + 1);
    return word == "CMD-SHELL" || std::ranges::find(shells, word) != shells.end();
  };
  const std::string_view text = command.text;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t end = std::min(text.find_first_of(" \t\n", at), text.size());
    if (is_shell(text.substr(at, end - at))) return true;
    at = end + 1;
  }
  return std::ranges::any_of(command.items, [&](const yaml::YamlValue& item) { return is_shell(item.text); });
}

/// Variables to which the service itself gives a value.
std::set<std::string> own_variables(const yaml::YamlValue& service) {
  std::set<std::string> names;
  const yaml::YamlField* environment = service.find("environment");
  if (environment == nullptr) return names;
  const auto add = [&](const std::string& name, const std::string& value) {
    const docker::VariableUses used = docker::variables_of(value);
    if (std::ranges::none_of(used.found, [&](const docker::VariableUse& variable) { return variable.name == name; }))
      names.insert(name);
  };
  for (const yaml::YamlField& entry : environment->value.entries)
    if (entry.value.is_scalar()) add(entry.key, entry.value.text);
  for (const yaml::YamlValue& item : environment->value.items)
    if (const std::size_t at = item.text.find('='); at != std::string::npos)
      add(item.text.substr(0, at), item.text.substr(at + 1));
  return names;
}

class Search {
 public:
  void literals(const yaml::YamlValue& value, bool (*is_literal)(std::string_view, const docker::VariableUse&),
                const std::string& path, const std::string& service) {
    if (value.is_scalar())
      for (const docker::VariableUse& variable : docker::variables_of(value.text).found)
        if (is_literal(value.text, variable)) return add_trouble(value, variable, path, service);
    for (const yaml::YamlValue& item : value.items) literals(item, is_literal, path, service);
    for (const yaml::YamlField& entry : value.entries) literals(entry.value, is_literal, path, service);
  }
  void commands(const yaml::YamlValue& value, const std::set<std::string>& own, const std::string& path,
                const std::string& service, std::string_view instead) {
    if (value.is_scalar())
      for (const docker::VariableUse& variable : docker::variables_of(value.text).found)
        if (!has_default(variable) && own.contains(std::string(variable.name)))
          return add_trouble(value, variable, path, service, instead);
    if (const std::string_view name = find_escaped(value.text, own); !name.empty() && !instead.empty())
      return add_trouble(StackTrouble::Kind::kept_dollar, value, name, path, service, instead);
    for (const yaml::YamlValue& item : value.items) commands(item, own, path, service, instead);
  }
  std::vector<StackTrouble> troubles;

 private:
  void add_trouble(const yaml::YamlValue& value, const docker::VariableUse& variable, const std::string& path,
                   const std::string& service, std::string_view instead = {}) {
    add_trouble(StackTrouble::Kind::lost_dollar, value, std::string_view(value.text).substr(variable.at, variable.size),
                path, service, instead);
  }
  void add_trouble(StackTrouble::Kind kind, const yaml::YamlValue& value, std::string_view detail,
                   const std::string& path, const std::string& service, std::string_view instead) {
    constexpr std::size_t most = 10'000;
    if (troubles.size() < most && told_.insert(value.where).second)
      troubles.push_back({.kind = kind,
                          .path = path,
                          .service = service,
                          .where = value.where,
                          .instead = instead,
                          .detail = text::shortened(detail)});
  }
  std::set<text::SourceRange> told_;
};

}  // namespace

std::vector<StackTrouble> find_lost_dollars(const yaml::YamlValue& root) {
  Search search;
  const yaml::YamlField* services = root.find("services");
  if (services == nullptr) return {};
  for (const yaml::YamlField& service : services->value.entries) {
    const std::string name = text::shortened(service.key);
    const std::string path = fmt::format("services.{}", name);
    search.literals(service.value, begins_hash, path, name);
    if (const yaml::YamlField* environment = service.value.find("environment"))
      search.literals(environment->value, is_inside_word, path + ".environment", name);
    const std::set<std::string> own = own_variables(service.value);
    const auto starts_shell = [&](std::string_view key) {
      const yaml::YamlField* field = service.value.find(key);
      return field != nullptr && names_shell(field->value);
    };
    const bool shell = starts_shell("command") || starts_shell("entrypoint");
    for (const std::string_view key : {"command", "entrypoint"})
      if (const yaml::YamlField* field = service.value.find(key))
        search.commands(field->value, own, fmt::format("{}.{}", path, key), name, shell ? "" : kNoShell);
    if (const yaml::YamlField* check = service.value.find("healthcheck"))
      if (const yaml::YamlField* test = check->value.find("test"))
        search.commands(test->value, own, path + ".healthcheck.test", name,
                        test->value.is_scalar() || names_shell(test->value) ? "" : kNoShellInCheck);
  }
  return std::move(search.troubles);
}

}  // namespace planner::stackfile
