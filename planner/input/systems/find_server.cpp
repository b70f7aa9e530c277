// Finds the known system that a service belongs to, and reads its settings by the description of that system.
#include <algorithm>

#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/input/systems/known_systems.hpp"

namespace planner::systems {
namespace {

/// These words mark images that are named after a system but do not run its server.
constexpr std::string_view kTools =
    "exporter ui gui web admin manager console browser viewer keeper navigator express commander insight cli client "
    "box backup operator proxy proxysql haproxy maxscale router template registrator connect rest init setup tools "
    "surveyor streaming dashboard";

/// Returns true for "etcd-watcher", because the last word of a name says what the program is. Returns false for
/// "cp-zookeeper" and "etcd-arm64".
bool names_another_program(std::string_view image, const System& system) {
  constexpr std::string_view kNeutral =
      "server cluster swarm docker node xtradb arbitrator amd arm aarch alpine debian ubuntu fips custom "
      "basic slave master";
  bool another = false;
  for (const std::string& word : split_at(image, "-_.0123456789"))
    if (has_listed_word(word, system.images))
      another = false;
    else if (word.size() > 3 && !has_listed_word(word, kNeutral))
      another = true;
  return another;
}

/// Makes the image alone insufficient as evidence of a cluster, for a service that may not be a server.
void ask_for_settings(MemberConfig& config) {
  config.plain = false;
  if (config.by_image) config.sign.clear();
}

bool runs_one_of(const ProgramSettings& settings, std::string_view list) {
  return std::ranges::any_of(split_at(list, " "), [&](const std::string& name) { return settings.runs({name}); });
}

std::string variables_in_lower_case(const model::Service& service) {
  std::string all;
  for (const auto& [name, value] : service.env) all.append(*name).append("=").append(*value).append("\n");
  return text::lower_case(all);
}

/// Returns false if no variable can set one of the keys. This test is much quicker than reading the settings.
bool may_set(std::string_view variables, std::string_view keys) {
  const std::string_view stem = keys.substr(0, keys.find('_'));  // The keys of one system begin with the same word.
  return variables.find(stem) != std::string_view::npos;
}

void read_listed_keys(const System& system, const ProgramSettings& settings, MemberConfig& config) {
  for (const std::string& key : split_at(system.peers, " "))
    for (std::string& address : addresses_in(settings.all({key}))) config.peers.push_back(std::move(address));
  const Setting* sign = settings.find_listed(system.peers);
  if (sign == nullptr) sign = settings.find_listed(system.signs);
  if (sign != nullptr && config.sign.empty()) config.sign = sign->written;
  if (const Setting* name = settings.find_listed(system.cluster); name != nullptr && config.cluster.empty())
    config.cluster = name->value;
  const std::vector<std::string> keys = split_at(system.copies.keys, " ");
  for (const std::string& key : keys) {
    const Setting* setting = settings.find({key});
    const int copies = setting == nullptr ? 0 : number_in(setting->value);
    if (key == keys.front())
      config.copies = copies;
    else
      config.own_data.push_back({copies > 0 ? copies : system.copies.assumed});
  }
}

std::optional<Server> recognise_server(const model::Service& service) {
  if (model::is_run_once(service) || service.placeholder) return {};
  const std::string name = text::lower_case(service.declared_key());
  std::string image = program_name(service);
  if (image.empty()) image = name;  // The image is built from a Dockerfile.
  const std::string words = image.starts_with('$') ? image + " " + name : image;
  const bool has_command = !service.command.empty() || !service.entrypoint.empty();
  const std::string variables = has_command ? "" : variables_in_lower_case(service);
  const ProgramSettings* settings = nullptr;
  for (const System& system : known_systems()) {
    const bool by_image = has_listed_word(words, system.images);
    const bool by_keys =
        !system.own_keys.empty() && !service.env.empty() && (has_command || may_set(variables, system.own_keys));
    if (!by_image && !by_keys && !has_command) continue;
    if (settings == nullptr && has_listed_word(words, kTools)) return {};
    if (settings == nullptr) settings = &settings_of(service);
    const bool started = runs_one_of(*settings, system.servers);
    const bool own_key = by_keys && settings->find_listed(system.own_keys) != nullptr;
    if (!started && ((!by_image && !own_key) || runs_one_of(*settings, system.clients))) continue;
    // In an image of another name, only the first word of the command counts, and only if it names the system.
    const bool first = !settings->words.empty() && has_listed_word(settings->words.front(), system.images);
    const bool unmistakable =
        runs_one_of(*settings, system.own_programs) || settings->find_listed(system.server_keys) != nullptr;
    if (!by_image && !own_key && !first && !unmistakable) continue;
    std::optional<MemberConfig> config =
        system.read == nullptr ? MemberConfig() : system.read(*settings, by_image ? image : "", name);
    if (!config) continue;
    read_listed_keys(system, *settings, *config);
    if (!started && !image.starts_with('$') && names_another_program(program_name(service), system))
      ask_for_settings(*config);
    return Server{&system, std::move(*config)};
  }
  return {};
}

}  // namespace

const std::optional<Server>& server_of(const model::Service& service) { return service.fact<recognise_server>(); }

bool is_store(const model::Service& service) {
  const catalogue::Product* product = catalogue::product_served(service);
  return product != nullptr && product->is_store();
}

bool must_write_alone(const model::Service& service) {
  const std::string program = program_name(service);
  const auto is_built_on = [&](const catalogue::Product& product) {
    return product.twice == catalogue::Twice::own_files && !product.is_store() &&
           std::ranges::any_of(product.words, [&](std::string_view word) { return has_word(program, {word}); });
  };
  const catalogue::Product* product = catalogue::product_served(service);
  return (product != nullptr && product->twice == catalogue::Twice::own_files) || server_of(service) ||
         std::ranges::any_of(catalogue::products(), is_built_on);
}

}  // namespace planner::systems
