#include "planner/input/live/import_spec.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "planner/base/docker/address.hpp"
#include "planner/base/docker/constraint.hpp"
#include "planner/base/docker/heartbeat.hpp"
#include "planner/base/docker/image_name.hpp"
#include "planner/base/docker/names.hpp"
#include "planner/base/docker/swarm_defaults.hpp"
#include "planner/base/docker/timing.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/base/model/input_files.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/live/imported_settings.hpp"
#include "planner/input/live/spec_nodes.hpp"
#include "planner/input/live/spec_places.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::live {
namespace {

using toml_text::toml_comment;

constexpr std::size_t kMostNotes = 20;

Toml places_comment(const model::Cluster& running) {
  if (running.live->placed_by.empty())
    return "# No label says where nodes are, so all are in one zone: move them, or import again with --by.\n";
  std::vector<std::string> sources;
  for (const auto& [level, label] : running.live->placed_by)
    sources.push_back(fmt::format("{} from {}", level, label == model::kFromPlaceTable ? "your file" : label));
  std::string places = fmt::format("Locations: {}.", fmt::join(sources, ", "));
  if (running.live->placed_by.front().first != "region" && running.live->placed_by.front().first != "group")
    places += " No label names a region: all zones are in one, main.";
  Toml comment = toml_comment(places);
  if (!running.live->unplaced.empty())
    comment += toml_comment(fmt::format("{} without such a label {} in unplaced: move {} to where {}.",
                                        text::counted(static_cast<int>(running.live->unplaced.size()), "node"),
                                        running.live->unplaced.size() == 1 ? "is" : "are",
                                        running.live->unplaced.size() == 1 ? "it" : "them",
                                        running.live->unplaced.size() == 1 ? "it is" : "they are"));
  return comment;
}

bool has_sayable_heartbeat(const Swarm& dump) {
  constexpr double kShortest = 1, kLongest = 3600;  // that a spec allows
  return !dump.heartbeat_rounded && dump.heartbeat >= kShortest && dump.heartbeat <= kLongest;
}

/// The pools that `docker swarm init` got, unless a node's address lies in one: a spec refuses these.
Toml network_of(const Swarm& dump, const model::Cluster& running) {
  Toml text;
  const bool free = std::ranges::all_of(dump.address_pools, [&](const std::string& pool) {
    const std::optional<docker::Subnet> range = docker::parse_cidr(pool);
    return range && std::ranges::none_of(running.topology.nodes, [&](const model::Node& node) {
             const std::optional<docker::Subnet> address = docker::parse_ipv4(node.address);
             return address && docker::inside(*range, *address);
           });
  });
  if (free && !dump.address_pools.empty()) text += Toml("address_pool = [{}]\n", Toml::join(dump.address_pools, ", "));
  if (running.network.mask && *running.network.mask != 24) text += Toml("mask = {}\n", *running.network.mask);
  if (dump.data_path_port && *dump.data_path_port != docker::kDefaultDataPathPort)
    text += Toml("data_path_port = {}\n", *dump.data_path_port);
  if (has_sayable_heartbeat(dump) && dump.heartbeat != docker::kDispatcherHeartbeat)
    text += Toml("dispatcher_heartbeat = {}\n", docker::heartbeat_text(*dump.heartbeat));
  return text.empty() ? text : "\n[network]\n" + text;
}

Toml left_out_comment(const std::vector<std::string>& notes) {
  if (notes.empty()) return {};
  Toml comment = "\n# Not in this spec:\n";
  for (std::size_t i = 0; i < std::min(notes.size(), kMostNotes); ++i) comment += toml_comment("- " + notes[i]);
  if (notes.size() > kMostNotes) comment += Toml("# - and {} more\n", notes.size() - kMostNotes);
  return comment;
}

/// The services of a running Swarm as a spec has them: how many tasks, and where they may run.
struct SpecServices {
  std::string stack;                         // that most services are of; empty: none
  toml_text::Toml text;                      // a table each
  std::vector<std::string> left_out;         // what a spec cannot say
  std::map<std::string, std::string> names;  // in the spec, by the name in the Swarm
};

constexpr std::string_view kOfLabels = "node.labels.";

std::string most_common_stack(const Swarm& dump) {
  std::map<std::string, int> stacks;
  for (const RunningService& service : dump.services)
    if (layout::is_cluster_name(service.stack)) ++stacks[service.stack];
  if (stacks.empty())  // Docker's tables show no stack, but its name comes first in those of its services.
    for (const ReplicaCount& count : dump.counts)
      if (const std::size_t end = count.service.find('_');
          end != std::string::npos && layout::is_cluster_name(count.service.substr(0, end)))
        ++stacks[count.service.substr(0, end)];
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
void add_placement(const RunningService& service, const model::Topology& topology, Entries& entries) {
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

void add_reservations(const model::Service& service, Entries& entries) {
  Entries fields;
  if (service.reserve->cpus) fields.emplace_back("cpus", Toml("{}", *service.reserve->cpus));
  if (service.reserve->memory) fields.emplace_back("memory", Toml::of(size_text(*service.reserve->memory)));
  Entries kinds;
  for (const auto& [kind, amount] : service.reserve->generic_amounts()) kinds.emplace_back(kind, Toml("{}", amount));
  if (!kinds.empty()) fields.emplace_back("generic", inline_table(kinds));
  if (!fields.empty()) entries.emplace_back("reserve", inline_table(fields));
}

/// `running` is made of the dump. Services of `stack` lose its name in front.
SpecServices spec_services(const Swarm& dump, const model::Cluster& running) {
  SpecServices result;
  result.stack = most_common_stack(dump);
  std::set<std::string> names;
  const std::string cluster = result.stack.empty() ? running.name : result.stack, prefix = cluster + "_";
  for (std::size_t i = 0; i < dump.services.size(); ++i) {
    const model::Service& service = running.services[i];
    const bool of_stack = !result.stack.empty() && dump.services[i].stack == result.stack;
    const std::string name =
        of_stack && service.name.starts_with(prefix) ? service.name.substr(prefix.size()) : service.name;
    const char* why = model::is_run_once(service)                                 ? "it is a job"
                      : dump.services[i].placement_unknown                        ? "the input lacks its placement"
                      : written_image(*service.image).empty()                     ? "the snapshot has no image of it"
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
    const ImportedSettings settings = imported_settings(dump.services[i]);
    entries.insert(entries.end(), settings.entries.begin(), settings.entries.end());
    if (const std::string data(service.label(model::kDataLabel)); std::ranges::count(model::kDataValues, data) > 0)
      entries.emplace_back("data", Toml::of(data));
    if (const std::string_view optional = service.label(model::kOptionalLabel);
        optional == "true" || optional == "false")
      entries.emplace_back("optional", optional == "true" ? Toml("true") : Toml("false"));
    result.text += Toml("\n[services.{}]\n", toml_text::toml_key(name));
    if (!settings.left_out.empty())
      result.text += toml_comment(fmt::format("Not imported: {}", fmt::join(settings.left_out, ", ")));
    result.text += lines_of(entries);
    result.names.emplace(service.name, name);
  }
  return result;
}

/// The spec lacks the commands and variables by which the quorums were recognised, so it declares them.
void add_quorums(const model::Cluster& running, SpecServices& services) {
  std::map<std::string_view, const model::Service*> by_name;
  for (const model::Service& service : running.services) by_name.emplace(service.name, &service);
  std::set<std::string> ids;
  for (const model::DataQuorum& quorum : running.quorums) {
    if (quorum.suspected) continue;
    std::vector<std::string> names;
    std::int64_t members = 0;
    for (const std::string& service : quorum.services) {
      if (services.names.contains(service)) names.push_back(services.names[service]);
      const auto runs_it = [&](const model::RunningTask& task) {
        return running.services[task.service].name == service;
      };
      const model::Service& each = *by_name.at(service);
      members += each.is_global() ? std::ranges::count_if(running.live->tasks, runs_it) : each.count();
    }
    const std::int64_t majority = members / 2 + 1;
    const std::int64_t needs = quorum.uncertainty.empty() ? quorum.needed_of(model::bounded(members)) : members;
    const std::string prefix = services.stack + "_";
    const std::string id = quorum.id.starts_with(prefix) ? quorum.id.substr(prefix.size()) : quorum.id;
    if (names.size() < quorum.services.size() || quorum.unseen > 0 || needs > members || !docker::is_service_name(id) ||
        !ids.insert(id).second) {
      services.left_out.push_back(
          fmt::format("the {} cluster {}: declare its members in [quorums]", quorum.system, quorum.id));
      continue;
    }
    services.text += Toml("\n") + toml_comment("Assumed from " + quorum.evidence + ".");
    if (!quorum.uncertainty.empty())
      services.text += toml_comment("It needs all members until you know better, because " + quorum.uncertainty + ".");
    services.text += Toml("[quorums.{}]\nservices = [{}]\n", toml_text::toml_key(id), Toml::join(names, ", "));
    if (needs != majority) services.text += Toml("needs = {}\n", needs);
  }
}

NodeWriter writer_of(const model::Cluster& running) {
  std::set<std::string, std::less<>> place_keys;
  for (const auto& [level, label] : running.live->placed_by) place_keys.insert(label);
  return {running.topology, std::move(place_keys)};
}

/// The text begins with keys of [cluster].
Toml settings_and_places(const Swarm& dump, const model::Cluster& running, const NodeWriter& nodes) {
  Toml text;
  if (!nodes.engine().empty()) text += Toml("engine = {}  # the lowest here\n", nodes.engine());
  if (running.autolock) text += "autolock = true\n";
  text += "place_labels = false  # nodes keep the labels that they have; without this line swarmplan sets its own\n";
  if (const Toml defaults = nodes.defaults(); !defaults.empty()) text += "\n" + defaults;
  text += network_of(dump, running);
  for (const SpecPlace& place : spec_places(running.topology)) text += nodes.places(place);
  return text;
}

std::vector<std::string> left_out_of_layout(const Swarm& dump, const NodeWriter& nodes) {
  std::vector<std::string> left_out = nodes.left_out();
  if (!has_sayable_heartbeat(dump))
    left_out.emplace_back(
        "the heartbeat: if docker info shows another than 5 seconds, set network.dispatcher_heartbeat");
  return left_out;
}

}  // namespace

Toml import_spec(const Swarm& dump, const model::Cluster& running) {
  const NodeWriter nodes = writer_of(running);
  SpecServices services = spec_services(dump, running);
  add_quorums(running, services);
  Toml text = toml_comment("A running Swarm as a spec: swarmplan import " + dump.file);
  text += places_comment(running);
  for (const std::string& sentence : limits_of(dump)) text += toml_comment(sentence);
  text += "# Add what it must survive: [goals] survive = { zone = 1 }\n\n[cluster]\n";
  if (services.stack.empty())
    text += Toml("name = {}  # a guess, since the snapshot shows no stack: write the name of yours\n", running.name);
  else
    text += Toml("name = {}\n", services.stack);
  text += settings_and_places(dump, running, nodes);
  if (!services.text.empty())
    text +=
        "\n# Services: their number and placement. Commands, variables, volumes and networks are not here, so do not "
        "deploy\n# a stack from this spec before you add them." +
        services.text;
  std::vector<std::string> left_out = left_out_of_layout(dump, nodes);
  std::ranges::copy(services.left_out, std::back_inserter(left_out));
  return text + left_out_comment(left_out);
}

Toml import_layout(const Swarm& dump, const model::Cluster& running) {
  const NodeWriter nodes = writer_of(running);
  Toml text;
  if (!dump.swarm_id.empty()) text += Toml("swarm_id = {}  # the scripts refuse any other Swarm\n", dump.swarm_id);
  text += settings_and_places(dump, running, nodes);
  return text + "\n" + places_comment(running) + left_out_comment(left_out_of_layout(dump, nodes));
}

}  // namespace planner::live
