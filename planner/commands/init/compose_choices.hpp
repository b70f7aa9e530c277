#pragma once
// Makes the choices that a Compose file needs on several nodes, and that `plan` never makes by itself.
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/rules/facts.hpp"

namespace planner::init {

/// Returns the name of the Compose project: from .env, from the key `name` of the files, or else from the folder.
std::string compose_project_name(const std::vector<std::string>& files, const std::string& folder,
                                 const model::FileLookup& read);

/// Maps the name of a service to lines for its table in the spec.
using ServiceLines = std::map<std::string, std::string>;

struct NewMount {
  std::string entry;  // "db-data:/var/lib/data"
  std::string comment;
};

/// Maps the name of a service to the `volumes` of its table.
using ServiceMounts = std::map<std::string, std::vector<NewMount>>;

/// Maps the name of a service to the host name of the node on which it runs.
using NodesOfServices = std::map<std::string, std::string>;

/// Gives known stores what they lack: a named volume, time to recover, and for RabbitMQ a fixed name.
void add_needs_of_stores(const rules::Facts& facts, std::span<const text::Finding> findings,
                         const std::set<std::string>& mounted_elsewhere, ServiceLines& lines, ServiceMounts& mounts);

/// Lets a service for which another one waits run until it has succeeded, if its own policy does not suit a Swarm.
/// Returns a note for the user, or an empty string.
std::string add_retries_of_jobs(const rules::Facts& facts, ServiceLines& lines);

struct WrittenPins {
  std::string labels;  // the table [cluster.labels]
  std::string note;    // for the user
};

/// Adds a pin for each set of local data. Both texts are empty if there is none.
WrittenPins add_pins(const rules::Facts& facts, const NodesOfServices& running, ServiceLines& lines);

/// Returns the files that COMPOSE_FILE names in .env, if they all exist and none is for development.
std::vector<std::string> chosen_compose_files(const model::FileLookup& read);

/// Returns the known products whose data folder gets a mount from this override file.
std::set<std::string> services_with_data_in(const std::string& path, const rules::Facts& facts,
                                            const model::FileLookup& read);

}  // namespace planner::init
