#include "planner/base/catalogue/storage_drivers.hpp"

#include <algorithm>

namespace planner::catalogue {
namespace {

constexpr StorageDriver kDrivers[] = {
    {.name = "s3", .company = "Amazon S3", .device = "s3", .variables = "S3", .default_region = "us-east-1"},
    {.name = "spaces",
     .company = "DigitalOcean Spaces",
     .device = "dospaces",
     .variables = "DO_SPACES",
     .default_region = "us-east-1",
     .endpoint = "https://{}.digitaloceanspaces.com"},
    {.name = "backblaze",
     .company = "Backblaze B2",
     .device = "backblaze",
     .variables = "BACKBLAZE",
     .default_region = "us-west-004",
     .endpoint = "https://s3.{}.backblazeb2.com"},
    {.name = "linode",
     .company = "Linode Object Storage",
     .device = "linode",
     .variables = "LINODE",
     .default_region = "eu-central-1",
     .endpoint = "https://{}.linodeobjects.com"},
    {.name = "wasabi",
     .company = "Wasabi",
     .region_free = true,
     .device = "wasabi",
     .variables = "WASABI",
     .default_region = "eu-central-1",
     .endpoint = "https://s3.{}.wasabisys.com",
     .note = "a Wasabi bucket lies in one region, and Wasabi promises free egress"},
    {.name = "r2",
     .company = "Cloudflare R2",
     .region_free = true,
     .free_egress = true,
     .needs_endpoint = true,
     .device = "s3",
     .variables = "S3",
     .default_region = "auto",
     .since = "1.6.2",
     .note = "Appwrite supports it as S3 with an endpoint"},
    {.name = "s3-compatible",
     .company = "any S3 endpoint",
     .needs_endpoint = true,
     .device = "s3",
     .variables = "S3",
     .default_region = "us-east-1",
     .since = "1.6.2",
     .note = "whether it is region-free depends on who runs it"},
    {.name = "local", .company = "a node's own disk", .local = true, .device = "local"},
};

constexpr std::string_view kDriverNames[] = {"s3",     "spaces", "dospaces",      "backblaze", "linode",
                                             "wasabi", "r2",     "s3-compatible", "local"};

}  // namespace

std::span<const std::string_view> storage_driver_names() { return kDriverNames; }

std::span<const StorageDriver> storage_drivers() { return kDrivers; }

const StorageDriver* find_storage_driver(std::string_view name) {
  const auto by_name = std::ranges::find(kDrivers, name, &StorageDriver::name);
  if (by_name != std::end(kDrivers)) return by_name;
  const auto by_device = std::ranges::find(kDrivers, name, &StorageDriver::device);
  return by_device != std::end(kDrivers) ? by_device : nullptr;
}

}  // namespace planner::catalogue
