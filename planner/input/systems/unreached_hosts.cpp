// Only an address counts: a URL, a host with a port, or the value of a setting such as DB_HOST. It must have exactly
// the name or an alias of a service of the same stack.
#include "planner/input/systems/unreached_hosts.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/text/ascii.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/input/systems/store_hosts.hpp"

namespace planner::systems {
namespace {

/// The hosts that a setting tells its program to connect to.
std::vector<std::string> connected_hosts(const Setting& setting) {
  constexpr std::string_view kNotConnected =
      "image origin origins cors allowed trusted redirect callback public external virtual advertise advertised "
      "announce listen listeners bind no_proxy issuer audience";
  if (has_listed_word(setting.key, kNotConnected)) return {};
  ProgramSettings value_alone;
  value_alone.text = setting.value;
  std::vector<std::string> hosts;
  for (HostWord& word : host_words_of(value_alone)) hosts.push_back(std::move(word.name));
  for (const std::string_view key : {"host", "hosts", "pghost", "dbhost", "addr", "address"})
    if (setting.has_key(key))
      for (std::string& word : split_at(setting.value, ", ")) hosts.push_back(std::move(word));
  return hosts;
}

/// Docker calls the network "back" of a stack STACK_back, and another file may join it under that name.
bool may_be_same_network(const std::string& one, const std::string& other) {
  return one == other || one.ends_with("_" + other) || other.ends_with("_" + one) || contains_any(one + other, {"$"});
}

class NetworkNames {
 public:
  NetworkNames(std::span<const NamedService> services, std::span<const yaml::YamlField> networks) {
    for (const yaml::YamlField& entry : networks)
      if (const stackfile::StackObject network = stackfile::read_object(entry); network.name.is_given())
        real_names_.emplace(entry.key, *network.name);
    for (std::size_t i = 0; i < services.size(); ++i) {
      const model::Service& service = *services[i].service;
      for (const model::Attachment& network : attachments_of(service)) {
        const auto add = [&](const std::string& name) {
          bearers_[{services[i].stack, name}].emplace(real_name(*network.name), std::pair(i, *network.name));
        };
        add(text::lower_case(service.name));
        add(short_name(services[i]));
        for (const model::Text& alias : network.aliases) add(plain_text(alias));
      }
    }
  }

  /// A service that has the name, and its network. Nullopt if none has it, or if `user` reaches one that does.
  std::optional<std::pair<std::size_t, std::string>> unreached(const NamedService& user, std::string host) const {
    if (host.starts_with("tasks.")) host.erase(0, host.find('.') + 1);
    const auto found = bearers_.find({user.stack, host});
    if (found == bearers_.end() || host == user.hostname) return std::nullopt;
    for (const model::Attachment& network : attachments_of(*user.service))
      for (const auto& [other, bearer] : found->second)
        if (may_be_same_network(real_name(*network.name), other)) return std::nullopt;
    return found->second.begin()->second;
  }

 private:
  static std::vector<model::Attachment> attachments_of(const model::Service& service) {
    return service.networks.empty() ? std::vector{model::Attachment{"default"}} : service.networks;
  }

  /// Two keys may stand for one network.
  const std::string& real_name(const std::string& key) const {
    const auto found = real_names_.find(key);
    return found == real_names_.end() ? key : found->second;
  }

  std::map<std::string, std::string> real_names_;
  /// By the stack and a name, then by each network that has this name.
  std::map<std::pair<std::string, std::string>, std::map<std::string, std::pair<std::size_t, std::string>>> bearers_;
};

}  // namespace

std::vector<UnreachedHost> find_unreached_hosts(std::span<const NamedService> services,
                                                std::span<const yaml::YamlField> networks) {
  const auto has_networks = [](const NamedService& named) { return !named.service->networks.empty(); };
  if (std::ranges::none_of(services, has_networks)) return {};
  const NetworkNames names(services, networks);
  std::map<std::pair<std::size_t, std::size_t>, UnreachedHost> by_pair;
  const std::set<Variable> common = common_variables(services);
  for (std::size_t i = 0; i < services.size(); ++i) {
    const model::Service& service = *services[i].service;
    ProgramSettings all = settings_of(service);
    all.settings.push_back({"its command", "", all.command});
    for (const Setting& setting : all.settings)
      for (const std::string& host : connected_hosts(setting)) {
        const auto used = names.unreached(services[i], host);
        if (!used || services[i].on_host_network || services[used->first].on_host_network) continue;
        const auto variable =
            std::ranges::find_if(service.env, [&](auto& each) { return each.name == setting.written; });
        const bool own = variable == service.env.end() || !common.contains({*variable->name, *variable->value});
        const UnreachedHost found{i, used->first, host, setting.written, used->second, own};
        if (const auto [known, fresh] = by_pair.try_emplace({i, used->first}, found); own && !known->second.certain)
          known->second = found;
      }
  }
  std::vector<UnreachedHost> all;
  all.reserve(by_pair.size());
  for (auto& [pair, found] : by_pair) all.push_back(std::move(found));
  return all;
}

}  // namespace planner::systems
