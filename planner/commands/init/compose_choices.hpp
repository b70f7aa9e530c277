#pragma once
// Makes the choices that a Compose file needs on several nodes, and that `plan` never makes by itself.
#include <map>
#include <set>
#include <string>
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/rules/facts.hpp"

namespace planner::init {

/// Returns the name of the Compose project: from the env files, the key `name` of the files, or else the folder.
std::string compose_project_name(const std::vector<std::string>& files, const std::vector<std::string>& env_files,
                                 const std::string& folder, const model::FileLookup& read);

/// Maps each service that has one of these profiles to the first such profile.
std::map<std::string, std::string> services_with_profiles(const std::vector<std::string>& files,
                                                          const std::vector<std::string>& profiles,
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

/// Gives known stores what they lack: a named volume, and time to recover.
void add_needs_of_stores(const rules::Facts& facts, const std::set<std::string>& mounted_elsewhere, ServiceLines& lines,
                         ServiceMounts& mounts);

struct WrittenPins {
  std::string labels;  // the table [cluster.labels]
  std::string note;    // for the user
};

/// Adds a pin for each set of local data. Both texts are empty if there is none.
WrittenPins add_pins(const rules::Facts& facts, const NodesOfServices& running, ServiceLines& lines);

/// Returns the known products whose data folder gets a mount from this override file.
std::set<std::string> services_with_data_in(const std::string& path, const rules::Facts& facts,
                                            const model::FileLookup& read);

}  // namespace planner::init
