#include "planner/input/live/spec_services.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/docker/constraint.hpp"
#include "planner/base/docker/image_name.hpp"
#include "planner/base/docker/names.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/live/spec_nodes.hpp"

namespace planner::live {
namespace {

constexpr std::string_view kOfLabels = "node.labels.";

std::string most_common_stack(const Dump& dump) {
  std::map<std::string, int> stacks;
  for (const DumpedService& service : dump.services)
    if (layout::is_cluster_name(service.stack)) ++stacks[service.stack];
  const auto most = std::ranges::max_element(stacks, {}, [](const auto& entry) { return entry.second; });
  return most == stacks.end() ? "" : most->first;
}

/// The client adds a digest to the tag, and looks it up again at each deploy. Without a tag the user wrote the digest.
std::string written_image(const std::string& image) {
  const std::optional<docker::ImageName> name = docker::parse_image_name(image);
  return name && name->tag.empty() ? image : image.substr(0, image.find('@'));
}

/// One text as it is, several as a list.
Toml texts(const std::vector<std::string>& values) {
  return values.size() == 1 ? Toml::of(values[0]) : Toml("[{}]", Toml::join(values, ", "));
}

bool has_role(const model::Topology& topology, model::Role role) {
  return std::ranges::any_of(topology.pools, [&](const model::Pool& pool) { return pool.role == role; });
}

/// A constraint on Swarm's role becomes `on`. Without one, the service may run on every role that there is.
void add_placement(const DumpedService& service, const model::Topology& topology, Entries& entries) {
  std::vector<std::string> on, where;
  const bool managers = has_role(topology, model::Role::manager), workers = has_role(topology, model::Role::worker);
  const bool balancers = has_role(topology, model::Role::loadbalancer);
  for (const std::string& text : model::values_of(service.constraints)) {
    const std::optional<docker::Constraint> constraint = docker::parse_constraint(text);
    const bool of_role = constraint && constraint->equal && text::same_word(constraint->key, "node.role");
    if (of_role && on.empty() && (workers || balancers) && text::same_word(constraint->value, "manager"))
      on = {"manager"};
    else if (of_role && on.empty() && managers && workers && !balancers && text::same_word(constraint->value, "worker"))
      on = {"worker"};
    else if (constraint)
      where.push_back(text);
  }
  if (on.empty())
    for (const model::Role role : {model::Role::manager, model::Role::loadbalancer, model::Role::worker})
      if (has_role(topology, role)) on.emplace_back(model::name_of(role));
  const std::string_view usual = workers ? "worker" : "manager";
  if (on.size() != 1 || on[0] != usual) entries.emplace_back("on", texts(on));
  if (!where.empty()) entries.emplace_back("where", texts(where));
}

void add_scale(const model::Service& service, Entries& entries) {
  if (service.is_global()) {
    entries.emplace_back("global", "true");
    return;
  }
  entries.emplace_back("replicas", Toml("{}", service.count()));
  std::vector<std::string> spread = service.spread();
  std::erase_if(spread, [](const std::string& key) { return !is_sayable_key(key); });
  if (spread != std::vector<std::string>{"zone"}) entries.emplace_back("spread", texts(spread));
  if (service.max_per_node) entries.emplace_back("max_per_node", Toml("{}", *service.max_per_node));
}

void add_ports(const model::Service& service, Entries& entries) {
  Toml list;
  for (const model::PortMapping& port : service.ports) {
    if (port.mode == "ingress" && port.published) {
      list += Toml::of(fmt::format("{}:{}{}", *port.published, *port.target,
                                   port.protocol == "tcp" ? "" : "/" + *port.protocol)) +
              ", ";
      continue;
    }
    Entries fields{{"target", Toml("{}", *port.target)}};
    if (port.published) fields.emplace_back("published", Toml("{}", *port.published));
    if (port.protocol != "tcp") fields.emplace_back("protocol", Toml::of(*port.protocol));
    if (port.mode != "ingress") fields.emplace_back("mode", Toml::of(*port.mode));
    list += inline_table(fields) + ", ";
  }
  if (!list.empty()) entries.emplace_back("ports", "[" + list + "]");
}

void add_reservations(const model::Service& service, Entries& entries) {
  Entries fields;
  if (service.reserve->cpus) fields.emplace_back("cpus", Toml("{}", *service.reserve->cpus));
  if (service.reserve->memory) fields.emplace_back("memory", Toml::of(size_text(*service.reserve->memory)));
  Entries kinds;
  for (const auto& [kind, amount] : service.reserve->generic_amounts()) kinds.emplace_back(kind, Toml("{}", amount));
  if (!kinds.empty()) fields.emplace_back("generic", inline_table(kinds));
  if (!fields.empty()) entries.emplace_back("reserve", inline_table(fields));
}

void add_policies(const model::Service& service, Entries& entries) {
  Entries restart, update;
  if (service.restart->condition && service.restart->condition != "any")
    restart.emplace_back("condition", Toml::of(*service.restart->condition));
  if (service.restart->max_attempts) restart.emplace_back("max_attempts", Toml("{}", *service.restart->max_attempts));
  if (service.update->parallelism && *service.update->parallelism != 1)
    update.emplace_back("parallelism", Toml("{}", *service.update->parallelism));
  if (service.update->order == "start-first") update.emplace_back("order", Toml::of(*service.update->order));
  if (!restart.empty()) entries.emplace_back("restart", inline_table(restart));
  if (!update.empty()) entries.emplace_back("update", inline_table(update));
}

}  // namespace

SpecServices spec_services(const Dump& dump, const model::Cluster& running) {
  SpecServices result;
  result.stack = most_common_stack(dump);
  std::set<std::string> names;
  const std::string cluster = result.stack.empty() ? running.name : result.stack, prefix = cluster + "_";
  for (std::size_t i = 0; i < dump.services.size(); ++i) {
    const model::Service& service = running.services[i];
    const bool of_stack = !result.stack.empty() && dump.services[i].stack == result.stack;
    const std::string name =
        of_stack && service.name.starts_with(prefix) ? service.name.substr(prefix.size()) : service.name;
    const char* why = service.is_job()                                            ? "it is a job"
                      : written_image(*service.image).empty()                     ? "the dump has no image of it"
                      : !docker::is_service_name(name)                            ? "a spec allows no such name"
                      : prefix.size() + name.size() > docker::kLongestServiceName ? "its name is too long for a stack"
                      : !names.insert(text::lower_case(name)).second ? "another service has this name in its stack"
                                                                     : nullptr;
    if (why != nullptr) {
      result.left_out.push_back(fmt::format("the service {}: {}", service.name, why));
      continue;
    }
    for (const std::string& each : model::values_of(dump.services[i].preferences))
      if (!each.starts_with(kOfLabels) || !is_sayable_key(each.substr(kOfLabels.size())))
        result.left_out.push_back(
            fmt::format("{} spreads over {}: a spec spreads over labels that a constraint can ask for", service.name,
                        text::shortened(each)));
    for (const std::string& each : model::values_of(dump.services[i].constraints))
      if (each.starts_with("node.id") || each.starts_with("engine.labels."))
        result.left_out.push_back(fmt::format("which nodes meet {} of {}: the spec counts all, so use a node label",
                                              text::shortened(each), service.name));
    Entries entries{{"image", Toml::of(written_image(*service.image))}};
    add_scale(service, entries);
    add_placement(dump.services[i], running.topology, entries);
    add_reservations(service, entries);
    add_ports(service, entries);
    add_policies(service, entries);
    result.text += Toml("\n[services.{}]\n{}", toml_text::toml_key(name), lines_of(entries));
  }
  return result;
}

}  // namespace planner::live
