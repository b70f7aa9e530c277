// A word is a host if it has the position of one in an address, or if it is the value of a setting whose name does not
// suggest something else. In "postgres://shop@db:5432/web" only db is a host, and POSTGRES_USER=web has none.
#include "planner/input/systems/named_hosts.hpp"

#include <algorithm>
#include <set>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/pieces.hpp"
#include "planner/base/text/word_list.hpp"

namespace planner::systems {
namespace {

constexpr text::Separators kBetweenAddresses(", ;|&\t\r\n\\\"'[]()<>");

std::string with_slot_for_number(std::string name) {
  const std::size_t last = name.find_last_of("0123456789");
  if (last == std::string::npos) return name;
  const std::size_t first = name.find_last_not_of("0123456789", last) + 1;
  return name.replace(first, last + 1 - first, "{{.task.slot}}");
}

/// Adds the host in "scheme://user@host/path", "host:port", "1:host:port" and "tasks.host".
void add_address(std::string_view entry, std::vector<HostWord>& words) {
  static constexpr text::Separators kInEachAddress(":.");
  if (kInEachAddress.next_in(entry) == entry.size()) return;
  entry = entry.substr(0, entry.find('?'));
  const std::size_t scheme = entry.find("://");
  entry.remove_prefix(scheme == std::string::npos ? entry.rfind('=') + 1 : scheme + 3);
  entry.remove_prefix(entry.rfind('@') + 1);
  const std::vector<std::string> parts = split_at(entry.substr(0, entry.find('/')), ":");
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const bool port = i + 1 < parts.size() && (text::is_digit(parts[i + 1].front()) || parts[i + 1].front() == '$');
    if (port || (i == 0 && scheme != std::string::npos) || parts[i].starts_with("tasks."))
      words.push_back({parts[i], true, i == 0 && scheme != std::string::npos});
  }
}

bool ends_in_one_of(std::string_view key, std::string_view list) {
  return text::is_listed(key.substr(key.rfind('_') + 1), list);
}

void add_value(const Setting& setting, std::vector<HostWord>& words) {
  constexpr std::string_view kOtherThings =
      " user username password pass passwd secret key token id type driver engine dialect adapter vendor client mode "
      "role env environment prefix schema bucket scope tag label labels queue queues profile profiles active namespace "
      "realm group entrypoint entrypoints network format file dir path u a q c users roles schemas buckets scopes "
      "tags namespaces groups topics tables collections features modules plugins extensions paths "
      "pw pwd requirepass masterauth passphrase salt cookie ";
  if (setting.value.empty()) return;
  const bool host = has_listed_word(setting.key, "host hosts hostname pghost dbhost server servers service_name dns");
  if (ends_in_one_of(setting.key, kOtherThings) || (!host && ends_in_one_of(setting.key, " name dbname "))) return;
  const bool certain = host || !ends_in_one_of(setting.key, " db database databases connection backend d ");
  const bool is_address = ends_in_one_of(setting.key, " host hosts hostname pghost dbhost ");
  kBetweenAddresses.for_each_piece(setting.value, [&](std::string_view word) {
    words.push_back({std::string(word.substr(word.rfind('@') + 1)), certain, is_address});
  });
}

/// A script that reads $POSTGRES_DB does not name the service db of a stack postgres.
void remove_own_variables(const ProgramSettings& settings, std::vector<HostWord>& words) {
  std::set<std::string_view> variables;
  for (const Setting& setting : settings.settings)
    if (!setting.is_flag() && contains_any(setting.key, {"_"})) variables.insert(setting.key);
  std::erase_if(words, [&](const HostWord& word) {
    if (!word.name.starts_with('$')) return false;
    const std::vector<std::string> parts = split_at(word.name, "${}:");
    return !parts.empty() && variables.contains(parts.front());
  });
}

/// The first label of a name in the public DNS says nothing: grafana.example.com is not the service grafana.
bool is_public_name(const HostWord& word) {
  const auto dots = std::ranges::count(word.name, '.');
  if (dots == 0) return false;
  return dots > (word.name.starts_with("tasks.") ? 2 : 1) ||
         std::ranges::any_of(Words{".com", ".org", ".net", ".io", ".example", ".localhost", ".py", ".js", ".sh"},
                             [&](std::string_view end) { return word.name.ends_with(end); });
}

bool waits_for_host(std::string_view program) {
  return program == "nc" || program == "ping" ||
         (contains_any(program, {"wait"}) && has_word(program, {"wait", "waitfor", "waitforit"}));
}

}  // namespace

ServiceNames::ServiceNames(std::span<const NamedService> services) {
  for (std::size_t i = 0; i < services.size(); ++i) {
    const model::Service& service = *services[i].service;
    const std::string& hostname = services[i].hostname;
    const auto add = [&](const std::string& name, const Networks& networks) {
      if (name.empty()) return;
      NameOwners& owners = names_[name][services[i].stack];
      if (owners.services.empty() || owners.services.back() != i) owners.services.push_back(i);
      owners.networks.insert(networks.begin(), networks.end());
    };
    Networks networks;
    for (const model::Attachment& network : service.networks) {
      networks.insert(*network.name);
      for (const model::Text& alias : network.aliases) add(plain_text(alias), {*network.name});
    }
    for (const std::string& name :
         {text::lower_case(service.name), short_name(services[i]), hostname, text::lower_case(service.part_of)})
      add(name, networks);
    if (hostname.find("{{.node.") > 0 && contains_any(hostname, {"{{.node."}))
      add(hostname.substr(0, hostname.find('{')) + "*", networks);
    joined_[services[i].stack].merge(networks);
  }
}

/// Returns the services with this name in `stack`. If there are none, it returns those of the only other stack that has
/// the name on one of the `joined` networks.
std::span<const std::size_t> ServiceNames::find(const std::string& name, const std::string& stack,
                                                const Networks& joined) const {
  const auto found = names_.find(name);
  if (found == names_.end()) return {};
  if (const auto own = found->second.find(stack); own != found->second.end()) return own->second.services;
  std::span<const std::size_t> only;
  for (const auto& [other, owners] : found->second) {
    const auto is_joined = [&](const std::string& network) { return joined.contains(network); };
    if (!joined.empty() && !owners.networks.empty() && std::ranges::none_of(owners.networks, is_joined)) continue;
    if (!only.empty()) return {};
    only = owners.services;
  }
  return only;
}

std::span<const std::size_t> ServiceNames::named(const std::string& name, const std::string& stack) const {
  return find(name, stack, {});
}

std::span<const std::size_t> ServiceNames::resolve(std::string host, const std::string& stack) const {
  const auto joined = joined_.find(stack);
  const auto reached = [&](const std::string& name) {
    return joined == joined_.end() ? named(name, stack) : find(name, stack, joined->second);
  };
  host.erase(std::min(host.find(':'), host.size()));
  if (host.starts_with("tasks.")) host.erase(0, host.find('.') + 1);
  if (const std::span<const std::size_t> found = reached(host); !found.empty()) return found;
  static constexpr text::Separators kInOtherForms("._-0123456789");
  if (kInOtherForms.next_in(host) == host.size()) return {};
  const std::string label = host.substr(0, host.find('.'));
  for (const std::string& name : {label, with_slot_for_number(host), with_slot_for_number(label),
                                  stack.empty() ? label.substr(label.find('_') + 1) : label})
    if (const std::span<const std::size_t> found = reached(name); !found.empty()) return found;
  // "etcd-{{.Node.Hostname}}" stands for etcd-node-1.
  const std::size_t prefix = label.find_first_of("-_");
  return prefix == std::string::npos ? std::span<const std::size_t>() : reached(label.substr(0, prefix + 1) + "*");
}

std::vector<HostWord> host_words_of(const ProgramSettings& settings) {
  std::vector<HostWord> words;
  words.reserve(settings.words.size() + 2 * settings.settings.size());
  kBetweenAddresses.for_each_piece(settings.text, [&](std::string_view entry) { add_address(entry, words); });
  for (const Setting& setting : settings.settings) add_value(setting, words);
  for (std::size_t i = 1; i < settings.words.size(); ++i)
    words.push_back({settings.words[i], waits_for_host(settings.words[i - 1])});
  remove_own_variables(settings, words);
  std::erase_if(words, is_public_name);
  return words;
}

}  // namespace planner::systems
