// Drafts the edits that let Traefik read the services of the Swarm. They change its flags, and the labels of the
// services behind it.
#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <set>

#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/edits/file_edits/draft_steps.hpp"
#include "planner/input/traefik/traefik_proxy.hpp"
#include "planner/input/traefik/traefik_upgrade.hpp"

namespace planner::file_edits {
namespace {

struct WrittenLabel {
  std::string name;
  yaml::YamlValue value;  // The value is null for a label that has only a name.

  bool is_for_traefik() const { return name.starts_with("traefik."); }
};

using WrittenLabels = std::vector<WrittenLabel>;

/// Reads labels that are written as a list or as a mapping.
WrittenLabels labels_in(const yaml::YamlValue* written) {
  WrittenLabels labels;
  if (written == nullptr) return labels;
  for (const yaml::YamlField& entry : written->entries) labels.push_back({entry.key, entry.value});
  for (const yaml::YamlValue& item : written->items) {
    const std::size_t equals = item.text.find('=');
    labels.push_back({item.text.substr(0, equals),
                      equals == std::string::npos ? yaml::YamlValue() : yaml::new_text(item.text.substr(equals + 1))});
  }
  return labels;
}

yaml::YamlValue in_form_of(const yaml::YamlValue& like, const WrittenLabels& labels) {
  yaml::YamlValue written = like.is_mapping() ? yaml::new_mapping() : yaml::new_sequence();
  for (const auto& [name, value] : labels)
    if (like.is_mapping())
      yaml::set(written, name, value);
    else
      written.items.push_back(yaml::new_text(value.is_null() ? name : name + "=" + value.text));
  return written;
}

/// Changes references to the provider `docker` into references to `swarm`. Returns true if a label had one.
bool rename_provider(WrittenLabels& labels) {
  bool renamed = false;
  for (WrittenLabel& label : labels) {
    if (!label.is_for_traefik()) continue;
    std::string value = traefik::with_swarm_provider({label.name, label.value.text}).value;
    renamed = renamed || value != label.value.text;
    label.value.text = std::move(value);
  }
  return renamed;
}

/// Lets Traefik 3 read the rules that only version 2 understands. Returns true if there are any.
bool keep_old_rules(WrittenLabels& labels) {
  WrittenLabels added;
  for (const WrittenLabel& label : labels)
    if (label.is_for_traefik() && label.name.ends_with(".rule") && traefik::needs_syntax_of_version_2(label.value.text))
      added.push_back({label.name + "Syntax", yaml::new_text("v2")});
  labels.insert(labels.end(), added.begin(), added.end());
  return !added.empty();
}

/// Moves the labels for Traefik from the containers to the service. Returns true if there were any.
bool move_to_service(WrittenLabels& of_containers, WrittenLabels& of_service) {
  for (const WrittenLabel& label : of_containers)
    if (label.is_for_traefik() && std::ranges::count(of_service, label.name, &WrittenLabel::name) == 0)
      of_service.push_back(label);
  return std::erase_if(of_containers, [](const WrittenLabel& label) { return label.is_for_traefik(); }) > 0;
}

/// Describes the replaced Traefik, which decides what the labels need besides the new name of the provider.
struct OldProxy {
  bool read_containers = false;  // The proxy read container labels, and no generated stack moves them to the service.
  bool was_version_2 = false;
};

/// Returns the names of all labels that the service has in the file.
std::vector<std::string> change_labels(const WrittenInput& input, int file, const std::string& key, OldProxy proxy,
                                       Draft& draft) {
  const yaml::YamlValue* service = input.definition(file, "services", key);
  if (service == nullptr) return {};
  const yaml::YamlValue* deploy = service->get("deploy");
  const yaml::YamlValue *outer = service->get("labels"), *inner = deploy == nullptr ? nullptr : deploy->get("labels");
  WrittenLabels of_containers = labels_in(outer), of_service = labels_in(inner);
  const bool moved = proxy.read_containers && move_to_service(of_containers, of_service);

  std::vector<std::string> names;
  const auto write = [&](WrittenLabels& labels, std::vector<std::string> path, const yaml::YamlValue* like) {
    const bool renamed = rename_provider(labels), marked = proxy.was_version_2 && keep_old_rules(labels);
    for (const WrittenLabel& label : labels) names.push_back(text::lower_case(label.name));
    if (!moved && !renamed && !marked) return;
    draft.stacks[file].push_back({std::move(path), in_form_of(*like, labels)});
    draft.summary[file].push_back({"adapted the labels of ", key, " to the new Traefik"});
  };
  write(of_containers, {"services", key, "labels"}, outer);
  write(of_service, {"services", key, "deploy", "labels"}, inner == nullptr || inner->is_null() ? outer : inner);
  return names;
}

/// A Traefik that reads the Swarm already has never seen the labels of the containers.
OldProxy old_proxy(const model::Cluster& cluster, const model::Service& proxy) {
  const bool sees_one_node =
      std::ranges::count(cluster.hazards, model::RuleId::proxy_sees_one_node, &model::Hazard::rule_id) > 0;
  return {proxy.as_written && sees_one_node, traefik::major_of(traefik::releases_of(proxy)) == 2};
}

bool lacks_port(const std::vector<std::string>& labels) {
  const auto is_router = [](const std::string& name) { return name.starts_with("traefik.http.routers."); };
  const auto is_port = [](const std::string& name) { return name.find(".loadbalancer.server.") != std::string::npos; };
  return std::ranges::any_of(labels, is_router) && std::ranges::none_of(labels, is_port);
}

/// Returns the list `command` with the provider swarm in place of the provider docker.
yaml::YamlValue command_for_swarm(const yaml::YamlValue& command) {
  constexpr std::string_view kOld = "providers.docker", kNew = "providers.swarm";
  std::vector<std::string> words;
  words.reserve(command.items.size());
  for (const yaml::YamlValue& item : command.items) words.push_back(item.text);

  yaml::YamlValue changed = yaml::new_sequence();
  bool has_provider = false;
  for (const traefik::Flag& old : traefik::read_flags(words)) {
    const bool has_two_words = old.last_word != old.first_word;
    traefik::Flag flag = traefik::with_swarm_provider(old);
    if (flag.is("providers.docker.swarmModeRefreshSeconds")) flag.name = "providers.swarm.refreshSeconds";
    if (flag.is_under(kOld)) flag.name.replace(0, kOld.size(), kNew);
    const bool is_dropped = old.is("providers.docker.swarmMode");
    if (!is_dropped) {
      has_provider = has_provider || flag.is_under(kNew);
      yaml::YamlValue& item = changed.items.emplace_back(command.items[old.first_word]);
      item.text = item.text == "--" + old.name ? "--" + flag.name : flag.text();
    }
    // A variable after a switch may hold further flags.
    if (has_two_words && !(is_dropped && (old.is_on() || old.is_off())))
      changed.items.emplace_back(command.items[old.last_word]).text = flag.value;
  }
  if (!has_provider) changed.items.push_back(yaml::new_text(fmt::format("--{}=true", kNew)));
  return changed;
}

/// Rewrites the provider flags for Traefik 3. Returns false if the command is not a list in one file.
bool change_flags(const WrittenInput& input, const model::Service& proxy, Draft& draft) {
  const int file = proxy.command.front().where.file;
  const std::string key = model::origin_of(input.cluster, proxy).key;
  const yaml::YamlValue* service = input.definition(file, "services", key);
  const yaml::YamlValue* command = service == nullptr ? nullptr : service->get("command");
  if (command == nullptr || !command->is_sequence()) return false;

  draft.stacks[file].push_back({{"services", key, "command"}, command_for_swarm(*command)});
  draft.summary[file].push_back({"gave ", key, " the provider swarm"});
  return true;
}

}  // namespace

void draft_routes(const WrittenInput& input, const advice::Edit& change, Draft& draft) {
  const model::Cluster& cluster = input.cluster;
  std::set<std::size_t> replaced;
  std::optional<OldProxy> proxy;
  for (const advice::RecipeUse& recipe : change.recipes) {
    replaced.insert(recipe.replacement.service);
    if (cluster.roles[recipe.replacement.service].proxy)
      proxy = old_proxy(cluster, cluster.services[recipe.replacement.service]);
  }
  if (!proxy && !change.swarm_provider) return;
  if (change.swarm_provider && !change_flags(input, cluster.services[*change.swarm_provider], draft)) {
    draft.obstacle = "its flags are not a list in a stack file";
    return;
  }

  for (std::size_t i = 0; i < cluster.services.size(); ++i) {
    if (replaced.contains(i)) continue;
    const model::Service& service = cluster.services[i];
    std::vector<std::string> labels;
    for (const int file : input.files_of_stack(service.stack))
      for (std::string& name :
           change_labels(input, file, model::origin_of(cluster, service).key, proxy.value_or(OldProxy()), draft))
        labels.push_back(std::move(name));
    if (proxy && lacks_port(labels))
      draft.obstacle = fmt::format(
          "{0} needs the label traefik.http.services.{0}.loadbalancer.server.port with its port, which Traefik cannot "
          "find out in a Swarm",
          service.name);
  }
}

}  // namespace planner::file_edits
