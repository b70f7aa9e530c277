#pragma once
// A user's stack file with the position of every value, and how `docker stack deploy` treats its keys.
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "planner/base/docker/value_forms.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/base/yaml/yaml_value.hpp"

namespace planner::stackfile {

/// A top-level network, volume, secret or config.
struct StackObject {
  std::string key{};
  text::SourceRange where{};
  model::Text name{};  // missing: STACK_KEY, or the key of an external object
  model::Text driver{};
  std::vector<model::Pair> driver_opts{};
  model::Text file{};
  bool from_file = false;
  bool external = false;                  // also for a variable without a default
  bool assumed_own = false;               // not external, by the default of a variable
  std::optional<std::uintmax_t> bytes{};  // of that file; nullopt if unknown
  bool absent = false;                    // there is no such plain file
  std::string barred{};                   // why nobody looked for it
};

/// An env file of a service.
struct StackEnvFile {
  std::string service{};
  std::string path{};  // as written
  text::SourceRange where{};
  bool absent = false;                 // there is no such plain file
  std::string barred{};                // why nobody looked for it
  int refused_line = 0;                // the first line that deploy refuses; 0: none
  std::string refused{};               // "is no NAME=value"
  std::string conversion{};            // if the file is not UTF-8: how to convert it; `refused` has the cause
  std::vector<std::string> literal{};  // variables whose value deploy keeps literally, unlike Compose:
  std::size_t literals = 0;            // the first few, and their number
  bool assumed = false;                // the path is the default of a variable
  /// Its lines for the variables of database_password.hpp; nullopt if the file was not read.
  std::optional<std::vector<model::Pair>> passwords{};
};

/// A key or value that `docker stack deploy` refuses or ignores.
struct StackTrouble {
  enum class Kind {
    unknown,           // no such key
    refused,           // a key of the Compose Specification that deploy refuses
    too_new,           // for the version of this file
    misshapen,         // the client refuses the value
    ill_formed,        // the engine refuses the value, or the client does after the deploy has begun
    rejected,          // Swarm accepts the value, and every node rejects each task
    malformed_dollar,  // starts no valid variable
    unseen_dollar,     // the same, but the client overlooks it and drops the dollar
    lost_dollar,       // starts a variable, but was meant for the container
    kept_dollar,       // escaped for a shell that does not run: the program gets the name of the variable
    unasked_variable,  // required, but the client does not ask for it
    two_readings,      // a word such as yes: a boolean for older clients, a string for newer ones
    warned,
    deprecated,
    ignored,
    no_effect,  // a tag of Compose, or what is lost when files are merged; `detail` is the rest of the sentence
  };
  Kind kind = Kind::unknown;
  std::string path{};     // "services.api.deploy.replica"
  std::string service{};  // the service that contains it, if any
  text::SourceRange where{};
  std::string_view pattern{};   // "services.*.deploy.replicas", if the key is known
  std::string_view instead{};   // the alternative in a stack file
  int since = 0;                // too_new: the version of the format, 3.N
  text::Statement detail{};     // the expected value, or the cure of an unknown key
  bool may_be_default = false;  // rejected: daemon.json of the nodes can give what is missing
  docker::Form syntax = docker::Form::any;  // as in the docker::FormCheck that has failed
};

struct StackFile {
  std::string file{};                      // as the user named it
  std::vector<model::Service> services{};  // in the order of the file
  std::vector<StackObject> networks{}, volumes{}, secrets{}, configs{};
  std::vector<StackEnvFile> env_files{};             // those that were searched for
  model::DotEnv dot_env{};                           // the .env beside the file, if it has values for the stack
  text::SourceRange first_of_dot_env{};              // where the stack first uses one of them
  int version = 13;                                  // of the format, 3.N
  std::optional<text::SourceRange> version_where{};  // nullopt: not given
  std::vector<text::Finding> refused{};  // YAML that Docker's parser refuses; only message, position and place
  std::vector<StackTrouble> troubles{};  // by position
  std::vector<text::Allowance> allowances{};
  yaml::YamlValue root{};         // the complete content
  bool planned = false;           // made of a spec, which holds every service to nodes of some roles
  std::string services_table{};   // of that spec, for advice: "services" or "stacks.shop.services"
  bool found = false;             // in a folder: who found it compares its ports, with those of all folders
  std::string why_incomplete{};   // of such a file, if it is a template or an override without its base
  std::string folder_of_paths{};  // of a stack as others see it: its relative paths begin there
};

/// The services with all their keys as written, in the order of `services`.
inline std::span<const yaml::YamlField> written_services(const StackFile& stack) {
  const yaml::YamlField* services = stack.root.find("services");
  return services == nullptr ? std::span<const yaml::YamlField>() : services->value.entries;
}

}  // namespace planner::stackfile
