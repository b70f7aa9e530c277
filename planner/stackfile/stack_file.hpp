#pragma once
// A user's stack file with the position of every value, and how `docker stack deploy` treats its keys.
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "planner/model/cluster.hpp"
#include "planner/text/finding.hpp"
#include "planner/yaml/yaml_value.hpp"

namespace planner::stackfile {

/// A text in the file: "node.labels.zone == a".
struct WrittenText {
  std::string text{};
  text::SourceRange where{};
};

/// A port or a range of ports.
struct StackPort {
  int target = 0;     // the first
  int published = 0;  // the first; 0: Swarm chooses one
  int published_last = 0;
  std::string protocol = "tcp";
  bool host = false;
  text::SourceRange where{};
};

struct StackMount {
  std::string type{};    // volume, bind, tmpfs, npipe, cluster
  std::string source{};  // a volume's key or a path; empty: anonymous
  std::string target{};
  std::vector<std::string> options{};  // as in the short form: "ro", "nocopy"
  text::SourceRange where{};
};

struct StackLabel {
  std::string key{}, value{};
  text::SourceRange where{};
};

struct StackFileService {
  std::string name{};
  text::SourceRange where{};
  std::optional<WrittenText> image{};
  std::vector<WrittenText> constraints{};
  std::vector<WrittenText> preferences{};  // the value of `spread`: "node.labels.zone"
  std::string mode = "replicated";         // as written: may hold a variable
  text::SourceRange mode_where{};
  std::optional<std::int64_t> replicas{};  // nullopt: missing, or a variable
  std::optional<text::SourceRange> replicas_where{};
  std::int64_t wanted = 1;     // replicas; for a variable its default, or 1
  model::Resources reserve{};  // for a variable its default, or nothing
  std::optional<std::int64_t> max_replicas_per_node{};
  std::optional<WrittenText> endpoint_mode{}, update_order{}, restart_condition{};
  std::optional<text::SourceRange> update_config{};
  std::optional<std::int64_t> max_attempts{};
  std::optional<text::SourceRange> max_attempts_where{};
  bool restart_window = false;             // given and not 0
  std::vector<StackPort> ports{};          // without those that contain a variable
  std::vector<StackPort> default_ports{};  // those, as they are without a value for the variable
  std::vector<StackMount> mounts{};
  std::vector<WrittenText> networks{}, secrets{}, configs{};    // the keys of the objects
  std::vector<WrittenText> secret_targets{}, config_targets{};  // their targets, else their keys
  std::vector<std::pair<std::string, std::string>> aliases{};   // the key of a network, an additional name there
  std::vector<StackLabel> labels{}, container_labels{};
};

/// A top-level network, volume, secret or config.
struct StackObject {
  std::string key{};
  text::SourceRange where{};
  bool external = false;
  std::optional<WrittenText> name{};  // nullopt: STACK_KEY, or the key of an external object
  std::string driver{};
  std::vector<StackLabel> driver_opts{};
  bool from_file = false;
  std::optional<WrittenText> file{};      // its path as written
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
  std::vector<std::string> literal{};  // variables whose value deploy keeps literally, unlike Compose:
  std::size_t literals = 0;            // the first few, and their number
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
  };
  Kind kind = Kind::unknown;
  std::string path{};     // "services.api.deploy.replica"
  std::string service{};  // the service that contains it, if any
  text::SourceRange where{};
  std::string_view pattern{};   // "services.*.deploy.replicas", if the key is known
  std::string_view instead{};   // the alternative in a stack file
  int since = 0;                // too_new: the version of the format, 3.N
  std::string detail{};         // the expected value, or the cure of an unknown key
  bool may_be_default = false;  // rejected: daemon.json of the nodes can give what is missing
};

struct StackFile {
  std::string file{};                        // as the user named it
  std::vector<StackFileService> services{};  // in the order of the file
  std::vector<StackObject> networks{}, volumes{}, secrets{}, configs{};
  std::vector<StackEnvFile> env_files{};             // those that were searched for
  int version = 13;                                  // of the format, 3.N
  std::optional<text::SourceRange> version_where{};  // nullopt: not given
  std::vector<text::Finding> refused{};  // YAML that Docker's parser refuses; only message, position and place
  std::vector<StackTrouble> troubles{};  // by position
  std::vector<text::Allowance> allowances{};
  yaml::YamlValue root{};  // the complete content
  bool planned = false;    // made of a spec, which holds every service to nodes of some roles
  bool found = false;      // in a folder: who found it compares its ports, with those of all folders
};

/// The services with all their keys as written, in the order of `services`.
inline std::span<const yaml::YamlField> written_services(const StackFile& stack) {
  const yaml::YamlField* services = stack.root.find("services");
  return services == nullptr ? std::span<const yaml::YamlField>() : services->value.entries;
}

}  // namespace planner::stackfile
