// The cost is one look-up for each variable of each service.
#include "planner/input/systems/store_hosts.hpp"

#include <algorithm>
#include <map>

#include "planner/base/catalogue/plain_image.hpp"

namespace planner::systems {

std::set<Variable> common_variables(std::span<const NamedService> services) {
  std::map<Variable, std::string> first_image;
  std::set<Variable> common;
  for (const NamedService& named : services) {
    const std::string image = catalogue::image_word(*named.service);
    for (const auto& [name, value] : named.service->env)
      if (const auto first = first_image.try_emplace({*name, *value}, image).first; first->second != image)
        common.insert(first->first);
  }
  return common;
}

StoreHosts::StoreHosts(std::span<const NamedService> services, const ServiceNames& names)
    : services_(services), names_(names), shared_(common_variables(services)) {}

std::vector<HostWord> StoreHosts::of(const NamedService& store) const {
  const model::Service& service = *store.service;
  model::Service alone{.command = service.command, .entrypoint = service.entrypoint}, common;
  for (const model::Pair& variable : service.env)
    (shared_.contains({*variable.name, *variable.value}) ? common : alone).env.push_back(variable);
  if (common.env.empty()) return host_words_of(settings_of(service));
  std::vector<HostWord> words = host_words_of(settings_of(alone));
  const std::optional<Server>& server = server_of(service);
  if (!server) return words;
  std::set<const std::size_t*> peers;
  for (const std::string& peer : server->config.peers) peers.insert(names_.resolve(peer, store.stack).data());
  const std::vector<std::string> electors = split_at(server->system->uses, ",");
  ProgramSettings rest = settings_of(common);
  // The names tell which variables are the store's own.
  for (const Setting& setting : settings_of(service).settings)
    rest.settings.push_back({setting.written, setting.key, ""});
  for (HostWord& word : host_words_of(rest)) {
    const std::span<const std::size_t> named = names_.resolve(word.name, store.stack);
    if (named.empty()) continue;
    const std::optional<Server>& other = server_of(*services_[named.front()].service);
    if (peers.contains(named.data()) || (other && std::ranges::count(electors, other->system->name) > 0))
      words.push_back(std::move(word));
  }
  return words;
}

}  // namespace planner::systems
