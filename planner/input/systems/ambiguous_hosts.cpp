// Source: github.com/docker/cli cli/compose/convert/service.go, convertServiceNetworks, which adds the alias.
#include "planner/input/systems/ambiguous_hosts.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/text/ascii.hpp"
#include "planner/input/systems/store_hosts.hpp"
#include "planner/input/systems/unreached_hosts.hpp"

namespace planner::systems {
namespace {

constexpr std::size_t kMostOtherOwners = 20;

bool is_turned_off(const model::Service& service) { return !service.is_global() && service.count() == 0; }

/// Lists the services that have each name on each network.
class NamesOnNetworks {
 public:
  explicit NamesOnNetworks(std::span<const model::Service> services) {
    for (const model::Service& service : services)
      for (const model::Attachment& network : service.networks) {
        if (network.name == "host" || is_turned_off(service)) continue;
        std::set<std::string> names{text::lower_case(service.name), text::lower_case(service.key()),
                                    text::lower_case(service.declared_key())};
        for (const model::Text& alias : network.aliases) names.insert(plain_text(alias));
        for (const std::string& name : names) {
          owners_[{*network.name, name}].push_back(&service);
          in_stack_.emplace(std::pair(service.stack, name), &service);
        }
      }
  }

  /// A host such as api.public names its network too.
  AmbiguousHost resolve(const model::Service& user, const std::string& host) const {
    AmbiguousHost found{.user = &user, .host = host};
    for (const model::Attachment& network : user.networks) {
      const std::string suffix = "." + text::lower_case(*network.name);
      const std::string name = host.ends_with(suffix) ? host.substr(0, host.size() - suffix.size()) : host;
      const auto owners = owners_.find({*network.name, name});
      if (owners == owners_.end()) continue;
      const auto own = in_stack_.find({user.stack, name});
      if (own != in_stack_.end()) found.own = own->second;
      for (const model::Service* owner : owners->second) {
        if (found.others.size() == kMostOtherOwners) break;
        if (owner->stack == user.stack || std::ranges::count(found.others, owner) > 0) continue;
        if (found.others.empty()) found.network = *network.name;
        found.others.push_back(owner);
      }
    }
    return found;
  }

 private:
  std::map<std::pair<std::string, std::string>, std::vector<const model::Service*>> owners_;  // by network and name
  std::map<std::pair<std::string, std::string>, const model::Service*> in_stack_;             // by stack and name
};

/// A service may call the one service of another stack on purpose.
bool has_several_meanings(const AmbiguousHost& found) {
  const auto is_of_third_stack = [&](const model::Service* each) { return each->stack != found.others.front()->stack; };
  return found.own != nullptr ? !found.others.empty() : std::ranges::any_of(found.others, is_of_third_stack);
}

/// A setting such as DB_HOSTNAME or POSTGRES_SERVER names a host too, unless it is the service's own name.
std::vector<std::string> called_hosts(const model::Service& user, const Setting& setting) {
  std::vector<std::string> hosts = connected_hosts(setting);
  const bool names_server = setting.has_key("hostname") || setting.has_key("server") || setting.has_key("servers");
  if (names_server && setting.value != text::lower_case(user.key()))
    std::ranges::move(split_at(setting.value, ", "), std::back_inserter(hosts));
  for (std::string& host : hosts)
    if (host.starts_with("tasks.")) host.erase(0, host.find('.') + 1);
  return hosts;
}

/// A database often gets the variables of its application, and does not read them.
bool is_meant_for_others(const model::Service& user, const Setting& setting, const std::set<Variable>& common) {
  const auto variable = std::ranges::find_if(user.env, [&](auto& each) { return each.name == setting.written; });
  return variable != user.env.end() && common.contains({*variable->name, *variable->value}) && is_store(user);
}

}  // namespace

std::vector<AmbiguousHost> find_ambiguous_hosts(std::span<const model::Service> services) {
  if (std::ranges::all_of(services, [&](const auto& each) { return each.stack == services.front().stack; })) return {};
  std::vector<NamedService> named;
  for (const model::Service& service : services) named.push_back({&service});
  const std::set<Variable> common = common_variables(named);
  const NamesOnNetworks names(services);
  std::vector<AmbiguousHost> all;
  std::set<std::pair<std::string, std::string>> reported;  // Each pair has a user and a host.
  for (const model::Service& user : services)
    for (const Setting& setting : settings_with_addresses(user))
      for (const std::string& host : called_hosts(user, setting)) {
        AmbiguousHost found = names.resolve(user, host);
        if (!has_several_meanings(found) || is_meant_for_others(user, setting, common)) continue;
        found.setting = setting.written;
        if (reported.emplace(user.declared_name(), host).second) all.push_back(std::move(found));
      }
  return all;
}

}  // namespace planner::systems
