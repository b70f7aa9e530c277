#include "planner/edits/file_edits/shared_storage.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/advice/network_storage.hpp"

namespace planner::file_edits {
namespace {

void free_from_node(const WrittenInput& input, std::size_t index, StorageMove& storage_move) {
  const model::Service& service = input.cluster.services[index];
  advice::ServiceEdit own;
  own.stop_first = storage_move.content == Content::database && service.update_order() == "start-first";
  const auto is_socket = [](const model::Mount& mount) { return mount.source->ends_with("docker.sock"); };
  // The search for fixes in the next report decides whether a service with Docker's socket needs a manager.
  if (input.part_of(service)->service.pinned && !service.is_global() &&
      std::ranges::none_of(service.volumes, is_socket))
    std::ranges::copy_if(service.constraints, std::back_inserter(own.dropped),
                         [&](const model::Text& each) { return input.is_pin(service, each); });
  if (own.stop_first || !own.dropped.empty()) storage_move.change.services.emplace(index, std::move(own));
}

std::string risk_of(const model::Service& service) {
  const catalogue::Product* terms = advice::vendor_terms(service);
  return fmt::format(
      "{}If the node of {} is cut off from the managers, Swarm starts a second task while the first still runs. {}",
      terms == nullptr ? "" : std::string(terms->network_terms) + " ", service.name,
      terms != nullptr && terms->network == catalogue::Network::locked
          ? "A file lock keeps it out only until the lease of the file server ends, after 90 s on Linux. Then both "
            "can write the same files, which can corrupt them."
          : "Both then write the same files, which can corrupt them.");
}

}  // namespace

std::string root_for_data(const WrittenInput& input) {
  std::vector<std::string> roots = input.facts.shared_option;
  roots.insert(roots.end(), input.cluster.shared.begin(), input.cluster.shared.end());
  for (const std::string& each : roots) {
    // A service that mounts the whole folder might publish the data of the others.
    std::string root = without_last_slash(each);
    if (root.size() > 1 && root.find_first_of(":$") == std::string::npos && input.mounts().at_path(root).empty())
      return root;
  }
  return "";
}

StorageMove SharedStorage::plan_move(std::size_t index) {
  const model::Service& service = input_.cluster.services[index];
  const stackfile::KeptData& data = input_.part_of(service)->service.data;
  if (std::string why = why_data_must_stay_local(input_, index); !why.empty()) return {.obstacle = std::move(why)};
  if (data.unmounted || data.staying.empty())
    return {.obstacle = fmt::format("the data of {} is not in a named volume or a bound folder", service.name)};
  if (stackfile::stated_reach(service))
    return {.obstacle = fmt::format("{} is declared to keep its data where it is", service.name)};

  StorageMove storage_move;
  storage_move.change.sharing.root = root_;
  for (const ServiceMount& mount : input_.mounts().of_service(index)) {
    if (input_.index.data_places().of(service, *mount.mount).reach <= stackfile::DataReach::all) continue;
    SharedMount shared = mounts_.of(mount);
    if (!shared.obstacle.empty()) return {.obstacle = std::move(shared.obstacle)};
    if (shared.owner && *shared.owner != index)
      return {.obstacle = fmt::format("{} shares a mount with {}, whose data has to move first", service.name,
                                      input_.cluster.services[*shared.owner].name)};
    (mount.is_bind ? storage_move.change.sharing.paths : storage_move.change.sharing.volumes)
        .emplace(shared.source, shared.folder);
    if (shared.content == Content::unknown) storage_move.unknown.push_back(*mount.mount->target);
    storage_move.content = std::max(storage_move.content, shared.content);
  }
  free_from_node(input_, index, storage_move);
  if (storage_move.content == Content::database) storage_move.risk = risk_of(service);
  return storage_move;
}

}  // namespace planner::file_edits
