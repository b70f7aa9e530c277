#include "planner/output/recipes/traefik_flags.hpp"

#include <algorithm>

#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/output/recipes/old_command.hpp"

namespace planner::recipes {
namespace {

/// Removes the first word and its dot.
std::string_view take_word(std::string_view& words) {
  const std::string_view word = words.substr(0, words.find('.'));
  words.remove_prefix(std::min(word.size() + 1, words.size()));
  return word;
}

}  // namespace

std::string TraefikFlag::text() const { return name.empty() ? value : "--" + name + "=" + value; }

bool TraefikFlag::is(std::string_view other) const { return text::same_word(name, other); }

bool TraefikFlag::is_on() const {
  return text::is_listed(text::lower_case(docker::default_of(value).value_or("")), " true t 1 ");
}

bool TraefikFlag::is_under(std::string_view pattern) const {
  std::string_view rest = name;
  while (!pattern.empty()) {
    const std::string_view wanted = take_word(pattern), word = take_word(rest);
    if (word.empty() || (wanted != "*" && !text::same_word(wanted, word))) return false;
  }
  return true;
}

std::string TraefikFlag::subject() const {
  std::string_view rest = name;
  take_word(rest);
  return std::string(take_word(rest));
}

std::vector<TraefikFlag> traefik_flags_in(const std::vector<std::string>& words) {
  std::vector<TraefikFlag> flags;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::string& word = words[i];
    const std::string name = word.starts_with("--") ? docker::split_template(word.substr(2), '=').front() : "";
    if (name.empty()) {
      flags.push_back({"", word});
    } else if (word.size() > name.size() + 2) {
      flags.push_back({name, word.substr(name.size() + 3)});
    } else if (i + 1 == words.size() || words[i + 1].starts_with('-')) {
      flags.push_back({name, "true"});
    } else if (begins_with_variable(words[i + 1])) {
      flags.push_back({"", word});  // The variable may hold the value, or further flags.
    } else {
      flags.push_back({name, words[++i]});
    }
  }
  return flags;
}

bool needs_syntax_of_version_2(const std::string& written) {
  std::string rule = docker::with_variables_as(written, "x");
  std::erase(rule, ' ');
  for (const std::string_view sign : {"`,", "\",", "{", "Headers", "HostHeader", "HostRegexp", "Query("})
    if (rule.find(sign) != std::string::npos) return true;
  return false;
}

TraefikFlag with_swarm_provider(TraefikFlag flag) {
  constexpr std::string_view kOld = "@docker";
  const std::string last_word = text::lower_case(flag.name.substr(flag.name.rfind('.') + 1));
  if (!text::is_listed(last_word, " middlewares service options serverstransport ")) return flag;
  for (std::size_t at = flag.value.find(kOld); at != std::string::npos; at = flag.value.find(kOld, at + 1))
    if (const std::string rest = flag.value.substr(at + kOld.size()); rest.empty() || rest.find_first_of(",} ") == 0)
      flag.value.replace(at, kOld.size(), "@swarm");
  return flag;
}

}  // namespace planner::recipes
