// Only an address counts: a URL, a host with a port, or the value of a setting such as DB_HOST. It must have exactly
// the name or an alias of a service of the same stack.
#include "planner/input/systems/unreached_hosts.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/text/ascii.hpp"
#include "planner/input/systems/stack_networks.hpp"
#include "planner/input/systems/store_hosts.hpp"

namespace planner::systems {
namespace {

/// A name before a number may also be a user with its group, or an image with its tag.
bool is_surely_address(const Setting& setting, const std::string& host) {
  constexpr std::string_view kAddresses =
      "host hosts pghost dbhost addr address addresses url urls uri dsn server servers endpoint endpoints broker "
      "brokers nodes connect connection upstream backend";
  return has_listed_word(setting.key, kAddresses) || host.starts_with("tasks.") ||
         setting.value.find("://" + host) != std::string::npos || setting.value.find("@" + host) != std::string::npos;
}

/// Every name is then known to every service.
bool all_have_same_networks(std::span<const NamedService> services) {
  const auto key = [](const model::Attachment& network) -> const std::string& { return *network.name; };
  return std::ranges::all_of(services, [&](const NamedService& named) {
    return std::ranges::equal(named.service->networks, services.front().service->networks, {}, key, key);
  });
}

class NetworkNames {
 public:
  NetworkNames(std::span<const NamedService> services, std::span<const yaml::YamlField> networks)
      : networks_(networks) {
    for (std::size_t i = 0; i < services.size(); ++i) {
      const model::Service& service = *services[i].service;
      for (const model::Attachment& network : attachments_of(service)) {
        const auto add = [&](const std::string& name) {
          owners_[{services[i].stack, name}].emplace(networks_.name_of(*network.name), std::pair(i, *network.name));
        };
        add(text::lower_case(service.name));
        add(short_name(services[i]));
        for (const model::Text& alias : network.aliases) add(plain_text(alias));
      }
    }
  }

  /// Returns a service that has the name `host`, and its network. Returns nullopt if no service has the name, or if
  /// `user` reaches one that does.
  std::optional<std::pair<std::size_t, std::string>> unreached(const NamedService& user, std::string host) const {
    if (host.starts_with("tasks.")) host.erase(0, host.find('.') + 1);
    const auto found = owners_.find({user.stack, host});
    if (found == owners_.end() || host == user.hostname) return std::nullopt;
    for (const auto& [network, owner] : found->second)
      if (networks_.may_join(*user.service, network)) return std::nullopt;
    return found->second.begin()->second;
  }

 private:
  StackNetworks networks_;
  /// Maps a stack and a host name, and then the name of a network, to the index of a service and the key of that
  /// network.
  std::map<std::pair<std::string, std::string>, std::map<std::string, std::pair<std::size_t, std::string>>> owners_;
};

}  // namespace

std::vector<Setting> settings_with_addresses(const model::Service& service) {
  std::vector<Setting> all = settings_of(service).settings;
  all.push_back({"its command", "", settings_of(service).command});
  if (const std::optional<Server>& server = server_of(service))
    for (const std::string& peer : server->config.peers)
      all.push_back({"its list of peers", "host", peer.substr(0, peer.find(':'))});
  return all;
}

std::vector<std::string> connected_hosts(const Setting& setting) {
  constexpr std::string_view kNotConnected =
      "image origin origins cors allowed trusted redirect callback public external virtual advertise advertised "
      "announce listen listeners bind no_proxy issuer audience restic user uid";
  ProgramSettings value_alone;
  value_alone.text = setting.value;
  std::vector<std::string> hosts;
  for (HostWord& word : host_words_of(value_alone)) hosts.push_back(std::move(word.name));
  for (const std::string_view key : {"host", "hosts", "pghost", "dbhost", "addr", "address"})
    if (setting.has_key(key))
      for (std::string& word : split_at(setting.value, ", ")) hosts.push_back(std::move(word));
  if (!hosts.empty() && has_listed_word(setting.key, kNotConnected)) return {};
  return hosts;
}

std::vector<UnreachedHost> find_unreached_hosts(std::span<const NamedService> services,
                                                std::span<const yaml::YamlField> networks) {
  const auto has_networks = [](const NamedService& named) { return !named.service->networks.empty(); };
  if (std::ranges::none_of(services, has_networks)) return {};
  if (all_have_same_networks(services)) return {};
  const NetworkNames names(services, networks);
  std::map<std::pair<std::size_t, std::size_t>, UnreachedHost> by_pair;
  const std::set<Variable> common = common_variables(services);
  for (std::size_t i = 0; i < services.size(); ++i) {
    const model::Service& service = *services[i].service;
    if (!service.is_global() && service.count() == 0) continue;
    for (const Setting& setting : settings_with_addresses(service))
      for (const std::string& host : connected_hosts(setting)) {
        const auto used = names.unreached(services[i], host);
        if (!used || services[i].on_host_network || services[used->first].on_host_network) continue;
        const auto variable =
            std::ranges::find_if(service.env, [&](auto& each) { return each.name == setting.written; });
        const bool own = variable == service.env.end() || !common.contains({*variable->name, *variable->value});
        const bool certain = own && is_surely_address(setting, host);
        const UnreachedHost found{i, used->first, host, setting.written, used->second, certain};
        if (const auto [known, fresh] = by_pair.try_emplace({i, used->first}, found); certain && !known->second.certain)
          known->second = found;
      }
  }
  std::vector<UnreachedHost> all;
  all.reserve(by_pair.size());
  for (auto& [pair, found] : by_pair) all.push_back(std::move(found));
  return all;
}

}  // namespace planner::systems
