// A word counts only in the position of a host, so "pg_isready -U postgres" does not call the service postgres.
#include "planner/input/stackfile/own_names.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <vector>

#include "planner/base/docker/mentioned_variable.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/input/stackfile/update_policy.hpp"

namespace planner::stackfile {
namespace {

std::vector<std::string> parts_of_script(const std::string& script, std::string_view separators) {
  std::vector<std::string> parts;
  for (std::size_t begin = 0, end = 0; begin < script.size(); begin = end + 1) {
    end = std::min(script.find_first_of(separators, begin), script.size());
    if (end > begin) parts.push_back(script.substr(begin, end - begin));
  }
  return parts;
}

/// The arguments of a function count as a command, because they may have another host than the client that gets them.
std::vector<std::string> commands_of(const std::string& script) { return parts_of_script(script, ";|&("); }

bool names_loopback(const std::string& text) {
  return std::ranges::any_of(std::array{"localhost", "127.0.0.1", "0.0.0.0", "::1"},
                             [&](const char* address) { return text.find(address) != std::string::npos; });
}

bool begins_like_port(std::string_view word) { return !word.empty() && (text::is_digit(word[0]) || word[0] == '$'); }

/// Returns the host of "scheme://user@host/path", "/dev/tcp/host/80", "-hhost" or "host:80", or an empty string. If
/// `is_host`, the words around it show that it is one.
std::string host_in_word(std::string word, bool is_host) {
  for (const std::string_view sign : {"://", "/dev/tcp/"})
    if (const std::size_t found = word.find(sign); found != std::string::npos) {
      word.erase(0, found + sign.size());
      is_host = true;
    }
  if (word.starts_with("-h")) {
    word.erase(0, 2);
    is_host = true;
  }
  word.erase(std::min(word.find('/'), word.size()));
  word.erase(0, word.rfind('@') + 1);
  const std::size_t colon = word.find(':');
  if (colon != std::string::npos) is_host = begins_like_port(word.substr(colon + 1));
  return is_host ? word.substr(0, colon) : "";
}

std::set<std::string> hosts_in_command(const std::string& command) {
  const std::vector<std::string> words = parts_of_script(text::lower_case(command), " \t\n,)[]<>\"'`=\\");
  const auto runs = [&](const char* program) { return std::ranges::count(words, program) > 0; };
  const bool has_web_client = runs("curl") || runs("wget"), has_netcat = runs("nc");
  std::set<std::string> hosts;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::string_view before = i == 0 ? std::string_view() : words[i - 1];
    const bool is_host = before == "-h" || (before.ends_with("host") && before != "localhost") ||
                         before.ends_with("hostname") ||
                         (has_web_client && (words[i].find('/') != std::string::npos || i + 1 == words.size())) ||
                         (has_netcat && i + 1 < words.size() && begins_like_port(words[i + 1]));
    hosts.insert(host_in_word(words[i], is_host));
  }
  hosts.erase("");
  return hosts;
}

std::set<std::string> hosts_in_script(const std::string& script) {
  std::set<std::string> hosts;
  for (const std::string& command : commands_of(script)) hosts.merge(hosts_in_command(command));
  return hosts;
}

/// A command that names a loopback address connects to that, and has other names only in a header or the like. Returns
/// nullopt if the script calls nothing else.
std::optional<std::set<std::string>> hosts_beyond_loopback(const std::string& script, const model::Service& service) {
  std::set<std::string> hosts;
  bool calls_loopback = false;
  for (const std::string& command : commands_of(script)) {
    std::string values;
    for (const model::Pair& variable : service.env)
      if (docker::mentions_variable(command, *variable.name)) values += ";" + *variable.name + "=" + *variable.value;
    if (names_loopback(command + values))
      calls_loopback = true;
    else
      hosts.merge(hosts_in_script(command + values));
  }
  if (calls_loopback && hosts.empty()) return std::nullopt;
  return hosts;
}

bool is_extra_host(const yaml::YamlValue& keys, const std::string& name) {
  const yaml::YamlValue* hosts = keys.get("extra_hosts");
  if (hosts == nullptr) return false;
  return hosts->find(name) != nullptr || std::ranges::any_of(hosts->items, [&](const yaml::YamlValue& entry) {
           return entry.text.substr(0, entry.text.find_first_of(":=")) == name;
         });
}

}  // namespace

std::set<std::string> hosts_in_check(const model::Service& service) {
  if (!has_health_check(service)) return {};
  std::string check;
  for (const model::Text& word : service.healthcheck->test) check += *word + " ";
  std::set<std::string> hosts;
  for (std::size_t begin = 0, end = 0; begin < check.size(); begin = end + 2) {
    end = std::min(check.find("||", begin), check.size());
    std::optional<std::set<std::string>> called = hosts_beyond_loopback(check.substr(begin, end - begin), service);
    if (!called) return {};  // One alternative that passes is enough.
    hosts.merge(*called);
  }
  return hosts;
}

std::set<std::string> hosts_in_settings(const model::Service& service, const std::set<std::string>& shared) {
  std::string command;
  for (const auto* words : {&service.entrypoint, &service.command})
    for (const model::Text& word : *words) command += *word + " ";
  std::set<std::string> hosts = hosts_in_script(command);
  for (const model::Pair& variable : service.env)
    if (const std::string entry = *variable.name + "=" + *variable.value; !shared.contains(entry))
      hosts.merge(hosts_in_script(entry));
  return hosts;
}

std::string unresolved_own_name(const model::Service& service, const yaml::YamlValue& keys,
                                const std::set<std::string>& hosts) {
  std::vector<std::string> names{service.key()};
  for (const model::Attachment& network : service.networks)
    for (const model::Text& alias : network.aliases) names.push_back(*alias);
  const std::string hostname = text::lower_case(*docker::read_text(keys.get("hostname")));
  for (const std::string& name : names) {
    const std::string host = text::lower_case(name);
    const bool is_host_name = host == hostname || host == hostname.substr(0, hostname.find('.'));
    if (hosts.contains(host) && !is_host_name && !is_extra_host(keys, name)) return name;
  }
  return "";
}

std::string hostname_for(const model::Service& service, const std::string& name) {
  const bool has_one_task = !service.is_global() && service.count() <= 1 && !service.per_zone;
  return has_one_task || name.find('.') != std::string::npos ? name : name + ".task-{{.Task.Slot}}";
}

}  // namespace planner::stackfile
