// Files in one region of a plan that has several.
#include <fmt/format.h>

#include "planner/catalogue/storage_drivers.hpp"
#include "planner/rules/in_one_region.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/task_nodes.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::storage_not_region_free {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([storage]
driver = "backblaze"
bucket = "shop"

[fra]
a = { managers = 1, workers = 1 }
b = { workers = 1 }
[ber]
a = { managers = 1, workers = 1 }
b = { workers = 1 }
[ams]
a = { managers = 1, workers = 1 }
b = { workers = 1 }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([storage]
driver   = "r2"
bucket   = "shop"
endpoint = "0123.r2.cloudflarestorage.com"

[fra]
a = { managers = 1, workers = 1 }
b = { workers = 1 }
[ber]
a = { managers = 1, workers = 1 }
b = { workers = 1 }
[ams]
a = { managers = 1, workers = 1 }
b = { workers = 1 }
)"}};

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
           .message = fmt::format("a bucket of {} lies in one region{}, the plan has {}: {} read and write it from "
                                  "afar, and when that region is down all of them are without their files",
                                  driver.company, data->region, data->regions, data->nodes),
           .where = storage->where,
           .help = fmt::format("region-free by the document: {}. Or keep copies in several regions and say so: "
                               "storage.regions = [\"…\", \"…\"]",
                               alternatives())}};
}

}  // namespace

extern const Rule rule{
    .name = "storage-not-region-free",
    .severity = text::Severity::warning,
    .summary = "files lie in one region of a plan that has several",
    .why =
        "A layout of several regions outlives the loss of one, its files do not if they lie there: the services run on "
        "and find nothing. The document asks for storage that is region-free; this rule uses the marks in its "
        "table. Where 2 or more of the plan's regions run services and storage.regions names fewer than 2, a driver "
        "without the mark is reported.\n"
        "Source: https://book.appread.io/high-availability",
    .fix = "Take a driver with the mark, or replicate the bucket to a second region and name both in storage.regions.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::storage_not_region_free
