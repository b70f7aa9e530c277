#pragma once
// What a plan takes from compose files in addition to the services.
#include <string>
#include <utility>
#include <vector>

#include "planner/base/model/compose_tree.hpp"
#include "planner/base/text/allowances.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/base/text/source_range.hpp"
#include "planner/base/yaml/yaml_value.hpp"

namespace planner::model {

/// A file of a stack.
struct ComposeFile {
  std::string name;  // as written, relative to the spec's folder
  text::SourceRange where;
  std::size_t stack = 0;  // index in Cluster::stacks
  /// Says what names the file. `where` is then the position of the stack's first file.
  enum class NamedBy { user, include, extends } named_by = NamedBy::user;
};

/// The top-level objects, in the form that `docker stack deploy` accepts.
struct ComposeObjects {
  std::vector<yaml::YamlField> networks, volumes, secrets, configs;
};

/// A service of the files that does not run, because of its profile.
struct LeftOutService {
  std::string name;
  std::vector<std::string> aliases;  // its other names on the networks
  std::string stack = {};            // as Service::stack
};

/// The files merged into one tree, with the position of every value. It has the form that deploy accepts; in a
/// decentralized plan it keeps the form of Compose.
struct ComposeSource {
  std::vector<std::string>
      files;  // names for messages: the spec, then the compose files. SourceRange::file is an index
  std::vector<std::vector<text::Allowance>> allowances;  // of each of these files; none of the spec
  ComposeTree tree{};
  std::vector<LeftOutService> left_out{};
  /// What each service host gets a copy of: the path relative to the spec, and the path next to compose.yml.
  std::vector<std::pair<std::string, std::string>> copied{};
  std::vector<std::string> empty_variables{};  // of stack files: those that got no value and have no default; sorted
  /// A verdict only gets a condition from these env files, but a stack file cannot be written without them.
  std::vector<text::Finding> absent_env_files{};
  /// The same holds for these services, which have `build` and no image. Finding::place is the key of each.
  std::vector<text::Finding> unnamed_builds{};
};

/// Variables that Compose reads from the .env file next to the compose files, and `docker stack deploy` does not.
struct DotEnv {
  std::string file;                                 // name for messages; empty: there is none
  std::vector<std::string> names;                   // of variables in the compose files; sorted
  std::vector<text::HarmfulSetting> settings = {};  // These use the variables. A stack file does not list them.
};

/// A difference between a compose file and the resulting stack.
struct ComposeChange {
  enum class Kind { rewritten, left_out };  // same meaning in another form; meaning lost
  Kind kind = Kind::rewritten;
  std::string file;  // name for messages
  text::SourceRange where;
  std::string path;         // services.api.restart
  std::string explanation;  // what changed and why; no capital, no full stop
  bool drops_port = false;  // The port was only for a loopback address, and is not published.
  /// Compose lets only some clients reach this port, and Swarm lets all. The text is the port with the address 0.0.0.0,
  /// or without an address if the port is dropped.
  std::string opened_port = {};

  /// If the service may need what is left out, this names it: "services.vpn.privileged".
  std::string lost = {};
};

}  // namespace planner::model
