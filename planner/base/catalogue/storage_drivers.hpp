#pragma once
// The storage drivers that `[storage]` takes, with their marks, and Appwrite's names for them.
#include <span>
#include <string_view>

namespace planner::catalogue {

/// Marks: https://book.appread.io/high-availability, table "Storage". Names of devices and variables: appwrite/appwrite
/// app/config/variables.php and app/init/resources.php.
struct StorageDriver {
  std::string_view name = {};     // in a spec: "wasabi"
  std::string_view company = {};  // "Wasabi"
  bool region_free = false;       // equally fast for readers everywhere, and survives the loss of any region
  bool free_egress = false;
  bool local = false;               // the disk of the node that runs the task
  bool needs_endpoint = false;      // the user must give its address
  std::string_view device = {};     // of _APP_STORAGE_DEVICE
  std::string_view variables = {};  // _APP_STORAGE_<this>_ACCESS_KEY, _SECRET, _REGION, _BUCKET; empty: none
  std::string_view default_region = {};
  std::string_view endpoint = {};  // of its S3 interface, with {} for the region; may be empty
  std::string_view since = {};  // first Appwrite version with it; empty: before 1.0
  std::string_view note = {};   // the reason for a mark that is not obvious; may be empty
};

std::span<const StorageDriver> storage_drivers();

/// All names that a spec may use, including Appwrite's names of devices.
std::span<const std::string_view> storage_driver_names();

/// Finds a driver by its name, or by Appwrite's name of the device ("dospaces"). Returns null if there is none.
const StorageDriver* find_storage_driver(std::string_view name);

}  // namespace planner::catalogue
