#include "planner/analysis/advice/network_storage.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/input/stackfile/sqlite_file.hpp"

namespace planner::advice {

const catalogue::Product* vendor_terms(const model::Service& service) {
  const catalogue::Product* product = catalogue::product_of(service);
  return product != nullptr && product->network != catalogue::Network::unknown ? product : nullptr;
}

std::string why_not_on_network(const model::Service& service) {
  const std::optional<stackfile::SqliteFile> file = stackfile::find_sqlite(service);
  if (file && (file->certain || file->in_settings))
    return fmt::format("the SQLite database of {} can become corrupt on network storage", service.name);
  const catalogue::Product* terms = vendor_terms(service);
  if (terms == nullptr || terms->network != catalogue::Network::unsupported) return "";
  return fmt::format("the makers of {} do not support network storage for its data", terms->name);
}

std::string data_words(const model::Cluster& cluster, std::string_view value) {
  return cluster.prefers_labels() ? fmt::format("the label swarmplan.data={}", value)
                                  : fmt::format("`data = \"{}\"` in [services.NAME] of the spec", value);
}

/// The input does not show the options of an external volume, and Docker makes a local one on each node that lacks it.
std::string external_volume_words(const model::Cluster& cluster, const std::vector<std::string>& services) {
  std::set<std::string> mounted;
  for (const model::Service& service : cluster.services)
    for (const model::Mount& mount : service.volumes)
      if (mount.type == "volume" && !*mount.read_only && std::ranges::count(services, service.name) > 0)
        mounted.insert(*mount.source);
  std::vector<std::string> names;
  for (const yaml::YamlField& volume : cluster.objects.volumes)
    if (mounted.contains(volume.key) && stackfile::read_object(volume).external) names.push_back(volume.key);
  if (names.empty() || cluster.only_runs()) return "";
  return fmt::format(
      "if {} is on network storage already, replace `external` with its `driver_opts` and a new name. Or create it "
      "with these options on every node, and set {}; for that, save and remove the local volume that Docker made "
      "under its name on other nodes",
      text::join(names, " or "), data_words(cluster, "all"));
}

}  // namespace planner::advice
