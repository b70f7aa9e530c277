// Sources: appwrite/appwrite 1.9.6 (app/init/resources/request.php for the folders, src/Appwrite/Platform/Tasks for the
// schedulers) and open-runtimes/executor 0.25.4 (src/Executor/StorageFactory.php).
#include "planner/input/stackfile/appwrite_services.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>
#include <string>

#include "planner/base/docker/image_name.hpp"
#include "planner/base/text/ascii.hpp"

namespace planner::stackfile {
namespace {

bool has_variable_like(const model::Service& service, std::string_view prefix) {
  return std::ranges::any_of(
      service.env, [&](const model::Pair& each) { return each.value.is_given() && each.name->starts_with(prefix); });
}

bool keeps_files_in_bucket(const model::Service& service) {
  const auto is_remote = [&](std::string_view name) {
    const model::Text* value = variable_of(service, name);
    if (value == nullptr) return false;
    const std::string text = text::lower_case(**value);  // A URL names its driver even if the rest is unknown.
    return !text.empty() && !text.starts_with('$') && !text.starts_with("local");
  };
  if (!is_executor(service)) return is_remote("_APP_STORAGE_DEVICE") || is_remote("_APP_CONNECTIONS_STORAGE");
  return is_remote("OPR_EXECUTOR_CONNECTION_STORAGE") ||
         (is_executor_before(service, 13) && is_remote("OPR_EXECUTOR_STORAGE_DEVICE"));
}

}  // namespace

const model::Text* variable_of(const model::Service& service, std::string_view name) {
  const auto found = std::find_if(service.env.rbegin(), service.env.rend(),
                                  [&](const model::Pair& each) { return each.name == name && each.value.is_given(); });
  return found == service.env.rend() ? nullptr : &found->value;
}

bool is_appwrite(const model::Service& service) {
  return !is_executor(service) && !is_orchestrator(service) &&
         (service.image->find("appwrite/appwrite") != std::string::npos || has_variable_like(service, "_APP_STORAGE_"));
}

bool is_appwrite_before(const model::Service& service, int minor) {
  const std::optional<docker::ImageName> image = docker::parse_image_name(*service.image);
  if (!image || !image->path.ends_with("appwrite/appwrite")) return false;
  if (!image->tag.starts_with("1.")) return image->tag.starts_with("0.");
  int given = minor;
  std::from_chars(image->tag.data() + 2, image->tag.data() + image->tag.size(), given);
  return given < minor;
}

bool reads_appwrite_database(const model::Service& service) {
  return is_appwrite(service) || variable_of(service, "_APP_DB_HOST") != nullptr;
}

bool is_executor(const model::Service& service) {
  return service.image->find("openruntimes/executor") != std::string::npos ||
         has_variable_like(service, "OPR_EXECUTOR_");
}

bool is_orchestrator(const model::Service& service) {
  return service.image->find("open-runtimes/orchestrator") != std::string::npos;
}

bool is_executor_before(const model::Service& service, int minor) {
  const std::optional<docker::ImageName> image = docker::parse_image_name(*service.image);
  if (!image || !image->tag.starts_with("0.")) return false;
  int given = minor;
  std::from_chars(image->tag.data() + 2, image->tag.data() + image->tag.size(), given);
  return given < minor;
}

bool is_appwrite_scheduler(const model::Service& service) {
  constexpr std::array<std::string_view, 7> kTasks{"schedule",          "schedule-functions", "schedule-executions",
                                                   "schedule-messages", "maintenance",        "interval",
                                                   "stats-resources"};
  const std::vector<model::Text>& words = service.entrypoint.empty() ? service.command : service.entrypoint;
  return !words.empty() && std::ranges::find(kTasks, *words.front()) != kTasks.end() && is_appwrite(service);
}

bool is_replaced_by_bucket(const model::Service& service, const model::Mount& mount) {
  constexpr std::array<std::string_view, 5> kFolders{"/storage/uploads", "/storage/imports", "/storage/functions",
                                                     "/storage/sites", "/storage/builds"};
  std::string_view target = *mount.target;
  if (target.ends_with('/')) target.remove_suffix(1);
  return std::ranges::find(kFolders, target) != kFolders.end() && keeps_files_in_bucket(service);
}

}  // namespace planner::stackfile
