// Local data of services whose tasks may run on several nodes.
#include <fmt/format.h>

#include <map>
#include <set>
#include <string_view>

#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/data_folder.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"
#include "planner/input/systems/known_systems.hpp"
#include "planner/input/systems/traps.hpp"
#include "planner/rules/file_on_layout.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/local_data.hpp"
#include "planner/rules/services/only_copies.hpp"
#include "planner/rules/services/service_constraints.hpp"

namespace planner::rules::volume_left_behind {
namespace {

/// True if the nodes that may run the service are all in one zone or region, whichever reaches the volume.
bool stays_near(const FileAndLayout& in, std::size_t service, stackfile::DataReach reach) {
  if (reach == stackfile::DataReach::node) return false;
  if (in.judged == nullptr || !in.judged->rooms[service].known) return true;  // only a layout tells
  const model::Topology& topology = in.layout.topology;
  std::set<std::optional<model::PlaceIndex>> places;
  for (const capacity::RoomRun& run : in.judged->rooms[service].runs)
    places.insert(model::ancestor(topology, topology.pools[run.pool].place,
                                  reach == stackfile::DataReach::zone ? model::Level::zone : model::Level::region));
  return places.size() < 2;
}

/// The volumes that the file defines, and whether each is external.
using DefinedVolumes = std::map<std::string_view, bool>;

/// Paths are left to path-on-each-node. An external volume may be network storage, so it counts only where it has the
/// data of a known product.
void check_service(const FileAndLayout& in, std::size_t index, const stackfile::DataPlaces& places,
                   const DefinedVolumes& defined, std::vector<text::Finding>& findings) {
  const model::Service& service = in.stack.services[index];
  const model::Cluster& layout = in.layout;
  std::vector<std::string> volumes;
  bool external = false;
  text::SourceRange first;
  stackfile::DataReach reach = stackfile::DataReach::none;
  for (const model::Mount& mount : service.volumes) {
    const stackfile::MountData data = places.of(service, mount);
    if (data.reach <= stackfile::DataReach::unknown || !data.path.empty()) continue;
    const auto volume = defined.find(*mount.source);
    if (volume == defined.end() || (volume->second && !places.has_local_data(service, mount))) continue;
    const stackfile::DataReach stated = stackfile::stated_reach(service).value_or(data.reach);
    if (stays_near(in, index, stated)) continue;
    if (volumes.empty()) first = mount.where;
    volumes.push_back(*mount.source);
    external = external || volume->second;
    reach = std::max(reach, stated);
  }
  if (volumes.empty()) return;
  if (reach != stackfile::DataReach::node) {
    const std::string_view level = reach == stackfile::DataReach::zone ? "zone" : "region";
    return findings.push_back(
        {.severity = text::Severity::warning,
         .message = {fmt::format("services.{} has its data in {}, which only one {} reaches", service.name,
                                 text::enumerate(volumes), level),
                     fmt::format("Swarm may start it in another {}, where it cannot reach its data", level)},
         .where = first,
         .place = service.name,
         .help = fmt::format("add a constraint on the {0} that has the data (node.labels.{0} == NAME)", level)});
  }
  // Managers are few, and often one. For data that must last, the risk is too large all the same.
  const bool is_hint = held_to_role(service, "manager") != nullptr && !places.shown_by(service).must_last;
  findings.push_back(
      {.severity = is_hint ? text::Severity::info : text::Severity::warning,
       .message = {fmt::format("services.{} has the {} {}{}", service.name,
                               volumes.size() == 1 ? "local volume" : "local volumes", text::enumerate(volumes),
                               external ? " (an external volume is taken to be local)" : ""),
                   "Swarm may start it on another node, where it starts empty"},
       .where = first,
       .place = service.name,
       .help = keep_with_data(service, layout)});
}

bool has_several_tasks(const model::Service& service) { return service.is_global() || service.count() > 1; }

/// Returns the fix, whose last line is to be pasted if one line is enough.
std::string fix_for(const FileAndLayout& in, std::size_t index, const LocalData& local) {
  const model::Service& service = in.stack.services[index];
  if (local.is_per_task && service.count() > 1) return *pin_apart(service, in.layout);
  if (local.is_per_task && !split_service_of(in.stack, service).empty())
    return "give one node in each zone a label under [cluster.labels], and add that label to its `where`";
  if (!local.is_per_task && looks_like_cache(service, *local.mount))
    return fmt::format("if it must keep that data, pin it to one node. If you can afford to lose the data, {}",
                       line_to_write(in.stack, service, kDisposableLine));
  if (!split_service_of(in.stack, service).empty())
    return fmt::format(
        "replace per_zone with replicas = 1 and pin it to one node, {}. If its tasks replicate each other, declare "
        "them as a quorum",
        or_disposable(in.stack));
  const std::string pin = "node.hostname == " + node_for_pin(in, service, in.judged->rooms[index]);
  const bool must_be_single =
      service.count() > 1 && (service.max_per_node.value_or(0) > 0 || systems::must_write_alone(service) ||
                              std::ranges::any_of(service.ports, &model::PortMapping::is_host));
  const auto volume = std::ranges::find(in.stack.volumes, *local.mount->source, &stackfile::StackObject::key);
  std::string others;
  if (!local.data.path.empty() || (volume != in.stack.volumes.end() && volume->external))
    others = R"(If every node reaches it, the value is "all". )";
  else if (has_several_tasks(service) && !systems::must_write_alone(service))
    others = "For tasks on several nodes, use storage that all nodes share. ";
  if (has_several_tasks(service) && systems::is_store(service))
    others += "If its tasks replicate each other, declare them as a quorum. ";
  if (local.is_per_task && may_be_member(service, in.layout)) others += "Give each member another node. ";
  return fmt::format(
      "{}pin it to one node, {}. {}If it has run before, name the node that has its data. For the pin, {}",
      must_be_single ? "give it one replica and " : "", or_disposable(in.stack), others,
      line_to_write(in.stack, service,
                    {"deploy.placement.constraints", "- " + pin,
                     fmt::format("{}where = \"{}\"", must_be_single ? "replicas = 1\n" : "", pin)}));
}

/// Returns the error for data that is certainly lost or divided, if the layout shows that.
std::optional<text::Finding> certain_loss(const FileAndLayout& in, std::size_t index,
                                          const stackfile::DataPlaces& places) {
  using When = text::HarmfulSetting::When;
  const model::Service& service = in.stack.services[index];
  if (in.judged == nullptr) return std::nullopt;
  const std::optional<LocalData> local = local_data_of(service, places, need_of(in.needs, service));
  if (!local || local->data.reach != stackfile::DataReach::node) return std::nullopt;
  if (runs_separate_databases(in.stack, service))
    return std::nullopt;  // database-run-twice stops it, and no pin helps.
  if (local->is_per_task && service.is_global()) return std::nullopt;
  const bool is_in_each_zone = !local->is_per_task && !split_service_of(in.stack, service).empty();
  const bool is_divided = is_in_each_zone || (!local->is_per_task && has_several_tasks(service));
  const int homes = local->is_per_task && service.max_per_node == 1 ? service.count() : 1;
  if (!is_in_each_zone && !is_seen_to_spread(service, &in.judged->rooms[index], in.layout, homes)) return std::nullopt;
  const catalogue::Product* product = catalogue::product_served(service);
  const std::string data = product != nullptr && stackfile::holds_data_of_product(service, *local->mount)
                               ? fmt::format("the data of {}", product->name)
                               : "data";
  const std::string fix = fix_for(in, index, *local);
  return text::Finding{
      .message = {fmt::format("services.{} has {} in {}, but may run on several nodes", service.name, data,
                              local->data.name),
                  is_divided ? "each node has its own copy, which lacks what the tasks on the others have written"
                             : "after the loss of its node, Swarm starts it on another one without that data"},
      .where = local->mount->where,
      .place = service.name,
      .help = fix,
      .has_lines = fix.find('\n') != std::string::npos,
      .settings = {is_in_each_zone
                       ? text::HarmfulSetting{"", service.name, "volumes"}
                       : text::HarmfulSetting{"", service.name, "", is_divided ? When::split : When::spread}}};
}

/// Without a layout, only the constraints tell. As in the report, a zone or a region is no pin.
bool stays_on_its_nodes(const model::Service& service, const capacity::StackRoom* room) {
  if (room == nullptr || !room->known) return is_pinned(service) && !stackfile::asks_only_for_places(service);
  return room->nodes <= (service.max_per_node == 1 ? service.count() : 1) && !room->may_grow;
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  const stackfile::DataPlaces places = data_places(in);
  DefinedVolumes defined;
  for (const stackfile::StackObject& volume : in.stack.volumes) defined.emplace(volume.key, volume.external);
  for (std::size_t i = 0; i < in.stack.services.size(); ++i) {
    const model::Service& service = in.stack.services[i];
    if (service.volumes.empty() || model::is_run_once(service) || states_no_data_stays(in, service)) continue;
    if (std::optional<text::Finding> error = certain_loss(in, i, places))
      findings.push_back(std::move(*error));
    else if (service.mode == "replicated" &&
             !stays_on_its_nodes(service, in.judged == nullptr ? nullptr : &in.judged->rooms[i]))
      check_service(in, i, places, defined, findings);
  }
  return findings;
}

}  // namespace planner::rules::volume_left_behind
