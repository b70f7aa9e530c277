// A word counts only in the position of a host, so "pg_isready -U postgres" does not call the service postgres.
#include "planner/input/stackfile/own_names.hpp"

#include <algorithm>
#include <vector>

#include "planner/base/docker/read_value.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/input/stackfile/update_policy.hpp"

namespace planner::stackfile {
namespace {

std::vector<std::string> words_of_script(const std::string& script) {
  std::vector<std::string> words;
  for (std::size_t begin = 0, end = 0; begin < script.size(); begin = end + 1) {
    end = std::min(script.find_first_of(" \t\n,;|&()[]<>\"'`=\\", begin), script.size());
    if (end > begin) words.push_back(text::lower_case(script.substr(begin, end - begin)));
  }
  return words;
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

std::set<std::string> hosts_in_script(const std::string& script) {
  const std::vector<std::string> words = words_of_script(script);
  const auto runs = [&](const char* program) { return std::ranges::count(words, program) > 0; };
  const bool has_web_client = runs("curl") || runs("wget"), has_netcat = runs("nc");
  std::set<std::string> hosts;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::string_view before = i == 0 ? std::string_view() : words[i - 1];
    const bool is_host =
        before == "-h" || before.ends_with("host") || before.ends_with("hostname") ||
        (has_web_client && (words[i].find('/') != std::string::npos || i + 1 == words.size()) && !runs("grep")) ||
        (has_netcat && i + 1 < words.size() && begins_like_port(words[i + 1]));
    hosts.insert(host_in_word(words[i], is_host));
  }
  hosts.erase("");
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
  std::set<std::string> hosts = hosts_in_script(check);
  for (const model::Pair& variable : service.env)
    if (check.find("$" + *variable.name) != std::string::npos || check.find("${" + *variable.name) != std::string::npos)
      hosts.merge(hosts_in_script(*variable.name + "=" + *variable.value));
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
