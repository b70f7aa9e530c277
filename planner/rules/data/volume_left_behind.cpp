// Local volumes of services whose tasks may move to another node.
#include <fmt/format.h>

#include <set>
#include <string_view>

#include "planner/base/text/wording.hpp"
#include "planner/rules/file_on_layout.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/service_constraints.hpp"

namespace planner::rules::volume_left_behind {
namespace {

/// True if the nodes that may run the service are all in one zone or region, whichever reaches the volume.
bool stays_near(const FileAndLayout& in, std::size_t service, stackfile::Reach reach) {
  if (reach == stackfile::Reach::node) return false;
  if (in.judged == nullptr || !in.judged->rooms[service].known) return true;  // only a layout tells
  const model::Topology& topology = in.layout.topology;
  std::set<std::optional<model::PlaceIndex>> places;
  for (const capacity::RoomRun& run : in.judged->rooms[service].runs)
    places.insert(model::ancestor(topology, topology.pools[run.pool].place,
                                  reach == stackfile::Reach::zone ? model::Level::zone : model::Level::region));
  return places.size() < 2;
}

/// Paths are left to path-on-each-node. `own` has the volumes whose definition the file shows.
void check_service(const FileAndLayout& in, std::size_t index, const stackfile::DataPlaces& places,
                   const std::set<std::string_view>& own, std::vector<text::Finding>& findings) {
  const model::Service& service = in.stack.services[index];
  const model::Cluster& layout = in.layout;
  // Managers are few, and often one.
  const bool on_managers = held_to_role(service, "manager") != nullptr;
  std::vector<std::string> volumes;
  text::SourceRange first;
  stackfile::Reach reach = stackfile::Reach::none;
  for (const model::Mount& mount : service.volumes) {
    const stackfile::MountData data = places.of(service, mount);
    if (data.reach <= stackfile::Reach::unknown || !data.path.empty() || !own.contains(*mount.source)) continue;
    const stackfile::Reach stated = stackfile::stated_reach(service).value_or(data.reach);
    if (stays_near(in, index, stated)) continue;
    if (volumes.empty()) first = mount.where;
    volumes.push_back(*mount.source);
    reach = std::max(reach, stated);
  }
  if (volumes.empty()) return;
  if (reach != stackfile::Reach::node) {
    const std::string_view level = reach == stackfile::Reach::zone ? "zone" : "region";
    return findings.push_back(
        {.severity = text::Severity::warning,
         .message =
             fmt::format("services.{0} keeps {1} in one {2} and may run in several: a task in another {2} does not "
                         "reach its data",
                         service.name, text::enumerate(volumes), level),
         .where = first,
         .place = service.name,
         .help = fmt::format("add a constraint on the {0} that has the data (node.labels.{0} == NAME)", level)});
  }
  const bool one = volumes.size() == 1;
  findings.push_back({.severity = on_managers ? text::Severity::info : text::Severity::warning,
                      .message = fmt::format("services.{} keeps {} in {} of one node and may run on several: "
                                             "placed on another node it starts with {}",
                                             service.name, text::enumerate(volumes), one ? "a volume" : "volumes",
                                             one ? "an empty one" : "empty ones"),
                      .where = first,
                      .place = service.name,
                      .help = pin_apart(service, layout).value_or("label the node that keeps the data and constrain on "
                                                                  "it (node.labels.data == NAME)") +
                              ", or use storage that all nodes reach"});
}

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  const stackfile::DataPlaces places = data_places(in);
  std::set<std::string_view> own;
  for (const stackfile::StackObject& volume : in.stack.volumes)
    if (!volume.external) own.insert(volume.key);
  for (std::size_t i = 0; i < in.stack.services.size(); ++i) {
    const model::Service& service = in.stack.services[i];
    const capacity::StackRoom* room = in.judged == nullptr ? nullptr : &in.judged->rooms[i];
    const int homes = service.max_per_node == 1 ? service.count() : 1;
    const bool stays = room != nullptr && room->known ? room->nodes <= homes && !room->may_grow : is_pinned(service);
    if (service.mode == "replicated" && !stays && !states_no_data_stays(in, service))
      check_service(in, i, places, own, findings);
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // volume_left_behind.md

extern const Rule rule{
    .name = "volume-left-behind",
    .severity = text::Severity::warning,
    .harm = model::Harm::comeback,
    .judged = true,
    .wider = true,
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::volume_left_behind
