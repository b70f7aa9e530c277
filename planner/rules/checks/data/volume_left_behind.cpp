// Local volumes of services whose tasks may move to another node.
#include <fmt/format.h>

#include <map>
#include <set>
#include <string_view>

#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/data_folder.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"
#include "planner/input/systems/traps.hpp"
#include "planner/rules/file_on_layout.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/rule.hpp"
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

/// Paths are left to path-on-each-node. An external volume may be network storage, so it counts only for a database.
void check_service(const FileAndLayout& in, std::size_t index, const stackfile::DataPlaces& places,
                   const DefinedVolumes& defined, std::vector<text::Finding>& findings) {
  const model::Service& service = in.stack.services[index];
  const model::Cluster& layout = in.layout;
  const bool is_database = !catalogue::database_served(service).empty();
  // Managers are few, and often one. For a database, the risk is too large all the same.
  const bool is_hint = !is_database && held_to_role(service, "manager") != nullptr;
  std::vector<std::string> volumes;
  bool external = false;
  text::SourceRange first;
  stackfile::DataReach reach = stackfile::DataReach::none;
  for (const model::Mount& mount : service.volumes) {
    const stackfile::MountData data = places.of(service, mount);
    if (data.reach <= stackfile::DataReach::unknown || !data.path.empty()) continue;
    const auto volume = defined.find(*mount.source);
    if (volume == defined.end() || (volume->second && !is_database)) continue;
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

/// Returns the volume or folder in which a known store has its data, if only its own node reaches that.
const model::Mount* local_data_of_store(const model::Service& service, const stackfile::DataPlaces& places) {
  const catalogue::Product* product = catalogue::product_served(service);
  if (product == nullptr || !product->is_store()) return nullptr;
  const std::string folder = stackfile::data_folder_of(service).path;
  const model::Mount* found = nullptr;
  for (const model::Mount& mount : service.volumes) {
    const stackfile::MountData data = places.of(service, mount);
    const stackfile::DataReach reach = data.reach;
    if (reach == stackfile::DataReach::none || mount.source->empty() || stackfile::is_beside_database(mount)) continue;
    const bool is_known = (*mount.source + data.path).find('$') == std::string::npos;  // The deploy has the value.
    const bool is_local = is_known && stackfile::stated_reach(service).value_or(reach) == stackfile::DataReach::node;
    const bool has_folder = catalogue::lies_under(folder, *mount.target);
    if (has_folder && !is_local) return nullptr;
    if (is_local && (found == nullptr || has_folder)) found = &mount;
  }
  return found;
}

/// Without a layout, only the constraints tell. As in the report, a database needs more than a zone to stay.
bool stays_by_constraints(const model::Service& service) {
  return is_pinned(service) &&
         (catalogue::database_served(service).empty() || !stackfile::asks_only_for_places(service));
}

text::Finding unpinned_store(const FileAndLayout& in, std::size_t index, const model::Mount& mount,
                             const stackfile::MountData& data) {
  const model::Service& service = in.stack.services[index];
  text::Finding finding{.message = {fmt::format("services.{} has the data of {} in {}, but may run on several nodes",
                                                service.name, catalogue::product_served(service)->name, data.name),
                                    "after the loss of its node, Swarm starts it on another one without that data"},
                        .where = mount.where,
                        .place = service.name,
                        .settings = {{"", service.name, "", text::HarmfulSetting::When::spread}}};
  if (service.count() > 1) {
    finding.help = *pin_apart(service, in.layout);
  } else if (!split_service_of(in.stack, service).empty()) {
    finding.help = "give one node in each zone a label under [cluster.labels], and add that label to its `where`";
  } else {
    const std::string pin = "node.hostname == " + node_for_pin(in, service, in.judged->rooms[index]);
    const auto volume = std::ranges::find(in.stack.volumes, *mount.source, &stackfile::StackObject::key);
    const bool may_be_shared = !data.path.empty() || (volume != in.stack.volumes.end() && volume->external);
    finding.has_lines = true;
    finding.help = fmt::format(
        "pin it to one node, {}. {}If it has run before, name the node that has its data. For the pin, {}",
        or_disposable(in.stack), may_be_shared ? "If every node reaches it, write all in place of disposable. " : "",
        line_to_write(in.stack, service, {"deploy.placement.constraints", "- " + pin, "where = \"" + pin + "\""}));
  }
  return finding;
}

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  const stackfile::DataPlaces places = data_places(in);
  OnlyCopies only_copies(in.stack, in.layout);
  DefinedVolumes defined;
  for (const stackfile::StackObject& volume : in.stack.volumes) defined.emplace(volume.key, volume.external);
  for (std::size_t i = 0; i < in.stack.services.size(); ++i) {
    const model::Service& service = in.stack.services[i];
    const capacity::StackRoom* room = in.judged == nullptr ? nullptr : &in.judged->rooms[i];
    const int homes = service.max_per_node == 1 ? service.count() : 1;
    const bool stays =
        room != nullptr && room->known ? room->nodes <= homes && !room->may_grow : stays_by_constraints(service);
    if (service.mode != "replicated" || model::is_run_once(service) || stays || states_no_data_stays(in, service))
      continue;
    // The rule database-run-twice stops several servers that do not replicate, and no pin helps them.
    const bool has_several =
        (service.count() > 1 && !service.replicas.is_assumed()) || !split_service_of(in.stack, service).empty();
    const bool runs_twice = has_several && systems::is_database_without_replication(service);
    const model::Mount* mount = runs_twice ? nullptr : local_data_of_store(service, places);
    if (mount != nullptr && is_seen_to_spread(service, room, in.layout, homes) &&
        only_copies.has(service, places.of(service)))
      findings.push_back(unpinned_store(in, i, *mount, places.of(service, *mount)));
    else
      check_service(in, i, places, defined, findings);
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // volume_left_behind.md

extern const Rule rule{
    .name = "volume-left-behind",
    .severity = text::Severity::error,
    .harm = model::Harm::comeback,
    .judged = true,
    .stops_stack = true,
    .wider = true,
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::volume_left_behind
