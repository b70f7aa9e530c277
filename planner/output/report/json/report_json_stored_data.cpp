// Writes into the JSON report where each service has its data, so that `report --against` can see that a deploy leaves
// it behind.
#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <nlohmann/json.hpp>
#include <set>

#include "planner/analysis/application/member_hosts.hpp"
#include "planner/analysis/left_data/stored_data.hpp"
#include "planner/base/docker/names.hpp"
#include "planner/base/docker/passwords.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/systems/named_hosts.hpp"
#include "planner/input/systems/program_settings.hpp"
#include "planner/output/report/json/report_json.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kMostNodesOfData = 100;  // For a service with more nodes, only constraints are compared.

class StoredDataWriter {
 public:
  explicit StoredDataWriter(const rules::Facts& facts) : facts_(facts), places_(facts.stack) {
    for (const application::Part& part : facts.application.parts)
      if (part.kind == application::PartKind::service) parts_.emplace(part.id, &part);
  }

  Json services() const {
    Json all = Json::array();
    std::set<std::string_view> written;  // A service that is split into zones is in the stack several times.
    for (const model::Service& service : facts_.stack.services) {
      const auto part = parts_.find(service.declared_name());
      if (part == parts_.end() || !written.insert(service.declared_name()).second) continue;
      const left_data::StoredData data = left_data::stored_data_of(service, places_);
      if (data.mounts.empty() && !data.disposable) continue;
      Json& json = all.emplace_back(
          Json{{"service", service.declared_name()}, {"mounts", mounts_of(data)}, {"constraints", data.constraints}});
      if (data.disposable) json["disposable"] = true;
      if (!data.data_folder.empty()) json["data_folder"] = data.data_folder;
      if (data.postgres_major > 0) json["postgres_major"] = data.postgres_major;
      add_nodes(*part->second, json);
    }
    return all;
  }

 private:
  Json mounts_of(const left_data::StoredData& data) const {
    Json mounts = Json::array();
    for (const left_data::StoredMount& mount : data.mounts) {
      const stackfile::MountSource& source = mount.source;
      Json& json = mounts.emplace_back(Json{{"target", mount.target}, {"reach", mount.reach}});
      if (!source.volume.empty()) json["volume"] = source.volume;
      if (source.of_stack && !facts_.stack.name.empty()) json["of_stack"] = true;
      if (!source.location.empty()) json["location"] = source.location;
      if (!source.volume.empty()) json["subpath"] = source.subpath;
      if (!source.driver.empty()) json["driver"] = source.driver;
    }
    return mounts;
  }

  /// Adds the nodes that may run the service, unless the input does not show them or they are too many.
  void add_nodes(const application::Part& part, Json& json) const {
    const model::Topology& topology = facts_.cluster.topology;
    if (!facts_.cluster.has_layout() || topology.labels_unknown || !part.checked()) return;
    std::size_t hosts = 0;
    for (const application::Group& group : part.members.groups)
      for (const application::Branch& branch : group.branches) hosts += facts_.application.sets[branch.hosts].size();
    if (hosts > kMostNodesOfData) return;
    std::set<std::string> nodes;
    std::set<std::string> places;
    const bool by_region = part.service.data.reach == stackfile::DataReach::region;
    for (const auto& [index, tasks] : application::most_on_hosts(facts_.application, part)) {
      const application::MemberHost& host = facts_.application.hosts[index];
      nodes.insert(application::id_of(facts_.application, topology, {std::nullopt, index}));
      const auto place = model::ancestor(topology, host.place, by_region ? model::Level::region : model::Level::zone);
      places.insert(topology.places[place.value_or(host.place)].id);
    }
    json["nodes"] = nodes;
    json["on_each_node"] = application::is_determined(facts_.application, part);
    if (by_region || part.service.data.reach == stackfile::DataReach::zone) json["places"] = places;
  }

  const rules::Facts& facts_;
  stackfile::DataPlaces places_;
  std::map<std::string_view, const application::Part*> parts_;
};

void add_words_of(const std::string& text, std::set<std::string>& words) {
  for (std::string& word : systems::split_at(text::lower_case(text), " \t\r\n\"'[]{},:;=@"))
    words.insert(std::move(word));
}

void add_words_of(const yaml::YamlValue& value, std::set<std::string>& words) {
  add_words_of(value.text, words);
  for (const yaml::YamlValue& item : value.items) add_words_of(item, words);
  for (const yaml::YamlField& entry : value.entries) add_words_of(entry.value, words);
}

/// Maps the prefix of each stack that may have values of env files to the words of its own files and tables, in lower
/// case.
std::map<std::string, std::set<std::string>> words_of_stacks(const model::Cluster& cluster) {
  std::map<std::string, std::set<std::string>> words;
  const auto names_env_file = [](const std::string& text) { return text.find("env_file") != std::string::npos; };
  for (const model::StackSource& stack : cluster.stacks) {
    if (!stack.input) continue;
    const bool may_have_values = stack.input->has_values || stack.needs_conversion;
    if (!may_have_values && std::ranges::none_of(stack.input->texts, names_env_file)) continue;
    std::set<std::string>& own = words[stack.prefix];
    for (const std::string& text : stack.input->texts) add_words_of(text, own);
    for (const std::string& text : stack.input->followed_texts) add_words_of(text, own);
  }
  for (const model::Service& service : cluster.services)
    if (service.compose_keys && words.contains(service.stack))
      add_words_of(service.compose_keys->tree, words[service.stack]);
  return words;
}

/// Any word of a setting may be taken for a host, so the passwords are masked first.
systems::ProgramSettings settings_without_passwords(const model::Service& service) {
  model::Service shown;
  std::vector<std::string> words = model::values_of(service.entrypoint);
  std::ranges::copy(model::values_of(service.command), std::back_inserter(words));
  words = docker::masked_arguments(words);
  for (const auto* texts : {&service.entrypoint, &service.command})
    for (const model::Text& each : *texts)
      shown.command.emplace_back(words[shown.command.size()], each.where, each.how());
  for (const auto& [name, value] : service.env) {
    const std::string masked = docker::masked_value(*name, *value);
    // The name of a variable may show that its default is a password.
    if (masked != *value || !value.is_assumed() || !docker::holds_password(*name, value.written))
      shown.env.push_back({name, {masked, value.where, value.how()}});
  }
  return systems::settings_of(shown);
}

/// Lists for each service the hosts that it names, that could be services, and that no service answers to.
Json missing_hosts(const model::Cluster& cluster) {
  std::set<std::string> names{"localhost", cluster.database ? cluster.database->host : ""};
  for (const model::Service& service : cluster.services) {
    names.insert({service.name, stackfile::deployed_name(cluster.name, service.name)});
    for (const model::Attachment& network : service.networks)
      for (const model::Text& alias : network.aliases) names.insert(*alias);
  }
  const std::map<std::string, std::set<std::string>> written = words_of_stacks(cluster);
  Json all = Json::array();
  for (std::size_t i = 0; i < cluster.roles.size(); ++i) {
    const model::ServiceRole& role = cluster.roles[i];
    std::set<std::string> hosts;
    for (const systems::HostWord& word : systems::host_words_of(settings_without_passwords(cluster.services[i]))) {
      if (!word.is_address && cluster.live) continue;
      const auto in_files = written.find(cluster.services[i].stack);
      if (!word.is_address && in_files != written.end() && !in_files->second.contains(word.name)) continue;
      std::string host = word.name.substr(word.name.starts_with("tasks.") ? word.name.find('.') + 1 : 0);
      for (const model::Attachment& network : cluster.services[i].networks)
        if (host.ends_with("." + *network.name)) host.erase(host.find('.'));
      const auto is_meant = [&](const std::string& used) { return used.ends_with("_" + host); };
      if (word.certain && docker::is_service_name(host) && !names.contains(host) &&
          std::ranges::none_of(role.uses, is_meant))
        hosts.insert(host);
    }
    if (!hosts.empty()) all.push_back({{"service", cluster.services[i].name}, {"hosts", hosts}});
  }
  return all;
}

}  // namespace

Json json_stored_data(const rules::Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  // A name that comes only from the file name is marked, because people compare copies of a spec under other names.
  const bool is_stated = cluster.has_layout() && !cluster.live && cluster.name != layout::name_from_file(facts.file);
  Json stored{{"stack", is_stated ? Json(cluster.name) : Json()}, {"services", StoredDataWriter(facts).services()}};
  if (!is_stated && facts.file.ends_with(".toml") && !cluster.has_given_stacks() && !facts.stack.name.empty())
    stored["stack_named_after_file"] = true;
  if (Json hosts = missing_hosts(cluster); !hosts.empty()) stored["missing_hosts"] = std::move(hosts);
  return stored;
}

}  // namespace planner::report
