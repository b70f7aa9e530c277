// Files in one region of a plan that has several.
#include <fmt/format.h>

#include "planner/base/catalogue/storage_drivers.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/sites.hpp"

namespace planner::rules::storage_not_region_free {
namespace {

std::string alternatives() {
  std::vector<std::string> names;
  for (const catalogue::StorageDriver& driver : catalogue::storage_drivers())
    if (driver.region_free)
      names.push_back(
          fmt::format("{}{}", driver.name, driver.free_egress ? " (reading it from elsewhere is free)" : ""));
  return text::enumerate(names);
}

std::vector<text::Finding> check(const Facts& facts) {
  const std::optional<model::Storage>& storage = facts.cluster.storage;
  if (!storage) return {};
  const catalogue::StorageDriver& driver = *catalogue::find_storage_driver(storage->driver);
  const std::optional<InOneRegion> data = in_one_region(facts.cluster, storage->regions);
  if (driver.region_free || driver.local || !data) return {};
  return {{.severity = text::Severity::warning,
           .message =
               {fmt::format("a bucket of {} lies in one region{}, the plan has {}", driver.company, data->region,
                            data->regions),
                fmt::format(
                    "{} read and write it from afar, and when that region is down all of them are without their files",
                    data->nodes)},
           .where = storage->where,
           .help = fmt::format("use a region-free driver: {}. Or keep copies in several regions and say so: "
                               "storage.regions = [\"…\", \"…\"]",
                               alternatives())}};
}

}  // namespace

extern const RulePage page;  // storage_not_region_free.md

extern const Rule rule{
    .name = "storage-not-region-free",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::storage_not_region_free
