#pragma once
// Recognises the services of Appwrite, a self-hosted backend platform, by their images and environment variables.
// swarmplan uses this to give them their storage and database settings, and to tell which of their mounts hold data.
#include <string_view>

#include "planner/base/model/service.hpp"

namespace planner::stackfile {

/// Returns the value of an environment variable, or null if the service does not set it. The last entry counts. A
/// model::Text is a string whose value may be unknown until the deploy.
const model::Text* variable_of(const model::Service& service, std::string_view name);

/// Returns true if the image or the variables show that the service is Appwrite's API, or one of its workers or
/// background tasks.
bool is_appwrite(const model::Service& service);

/// Returns true if the tag of Appwrite's own image is a release before 1.MINOR. Any other tag counts as a current
/// release.
bool is_appwrite_before(const model::Service& service, int minor);

/// Returns true if is_appwrite does, and for any other service that sets _APP_DB_HOST.
bool reads_appwrite_database(const model::Service& service);

/// Returns true if the image or the variables show the executor, which builds and runs Appwrite's functions.
bool is_executor(const model::Service& service);

/// Returns true for the orchestrator, which builds functions and sites in plain containers in Appwrite 2.
bool is_orchestrator(const model::Service& service);

/// Returns true if the tag of the executor's image is a release before 0.MINOR. Any other tag counts as a current
/// release.
bool is_executor_before(const model::Service& service, int minor);

/// Returns true for an Appwrite service that starts work at set times and takes no lock, so that two replicas start
/// everything twice.
bool is_appwrite_scheduler(const model::Service& service);

/// Returns true if the service keeps the files of the mounted folder in object storage, so that the mount holds
/// nothing.
bool is_replaced_by_bucket(const model::Service& service, const model::Mount& mount);

}  // namespace planner::stackfile
