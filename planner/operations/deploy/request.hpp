// What the user asks of a deploy: the stacks as Docker's client has converted them, and the options.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planner/input/stackfile/stack.hpp"
#include "planner/input/stackfile/stack_file.hpp"
#include "planner/operations/deploy/live_terms.hpp"
#include "planner/operations/deploy/stages.hpp"

namespace planner::deploy {

/// A reason to refuse a deploy, or why it has failed.
struct Problem {
  std::string service;  // It is empty if the problem is not that of one service.
  std::string message;
  std::string fix = {};  // It may have several lines.
  /// Each of these values of --allow accepts the problem. Messages offer the first.
  std::vector<std::string> allow = {};
  std::string task = {};  // The log of the task with this ID may show the cause.
};

/// A problem of the files that refuses the deploy only if it would do new harm through one of these settings.
struct Doubt {
  struct Setting {
    std::string key;      // of the service in its stack; empty for any
    std::string setting;  // as in Difference; empty for any
    text::HarmfulSetting::When when = text::HarmfulSetting::When::changed;
  };
  Problem problem;
  std::vector<Setting> settings;
};

/// A setting whose variable has taken its default, although an absent env file may set it.
struct DefaultedSetting {
  std::string key, setting;  // as in Doubt::Setting
};

/// The spec that the files ask for.
using RequestedService = ServiceSpec;

struct RequestedStack {
  std::string name;
  /// The spec has the services of a stack that it converts under this table. Otherwise, users edit `file`.
  std::string services_table = {}, file = {};
  std::vector<std::string> after = {};
  /// The stack as swarmplan reads it. It is absent if its files cannot be read.
  std::optional<stackfile::StackFile> written = {};
  /// These say why the stack was not converted, such as a variable without a value.
  std::vector<Problem> problems = {};
  std::vector<Doubt> doubts = {};
  std::vector<DefaultedSetting> defaulted = {};
  /// Maps the key of a service to the variables that its env files only name, and that are not set.
  std::map<std::string, std::set<std::string>> unset_names = {};
  /// The services with these keys have local data that counts, and no comment lets them run on several nodes.
  std::set<std::string> with_local_data = {};
  bool allows_two_writers = false;           // A comment lets its services write to the files of others.
  bool allows_plain_overlays = false;        // A comment lets its services use them between public addresses.
  std::map<std::string, Stage> stages = {};  // by the key of the service; empty if there is only one

  /// These objects have no file, so the client's request for them is empty.
  std::map<ObjectKey, std::string> contents = {};
  /// The deploy would create each of these objects from this variable, if it had a value.
  std::map<ObjectKey, std::string> lacking_variables = {};

  /// The variables of the shell and of the env files have these values, which no log may show.
  std::set<std::string> values = {};

  // add_recorded fills the rest, only for the stacks that the deploy needs.
  bool is_recorded = false;
  std::vector<RequestedService> services = {};  // sorted by name
  std::vector<Object> objects = {};             // those that the stack creates

  Stage stage_of(const RequestedService& service) const {
    const auto found = stages.find(service.key());
    return found == stages.end() ? Stage() : found->second;
  }
  bool is_converted() const { return !services_table.empty(); }
};

/// A request with which Docker's client creates an object.
struct Recorded {
  std::string kind;  // "network", "secret", "config" or "service"
  std::string body;
};

void add_recorded(RequestedStack& stack, const std::vector<Recorded>& requests);

/// What a spec says beside its stacks.
struct SpecFacts {
  std::string file, swarm_id;
  std::set<std::string> labels = {};   // `swarmplan labels` sets node labels with these keys.
  std::set<std::string> members = {};  // These services are members of a data quorum.
  bool has_one_zone = false, has_one_region = false;
  std::optional<int> mtu = {};
  bool faces_internet = false;  // It has a load balancer or a public address.
  /// Maps each label that the spec gives to a single node, such as "db=true", to the host name of that node.
  std::map<std::string, std::string> pins = {};
};

SpecFacts facts_of_spec(const std::string& file, const model::Cluster& cluster, const stackfile::Stack& stack);

enum class Resolve : std::uint8_t {
  /// Like `always`, but a data store keeps its digest.
  by_default,
  always,
  changed,
  never,
};

struct Request {
  std::vector<RequestedStack> stacks;  // in the order of their deploys
  std::optional<SpecFacts> spec = {};
  std::vector<std::string> shared = {};  // All nodes see the same files under these paths.
  /// The user has named these stacks and services. Without any, all stacks are deployed.
  std::set<std::string> names = {};
  std::set<std::string> allowed = {};  // the values of --allow
  Resolve resolve = Resolve::by_default;
  bool prune = false, with_registry_auth = false;
  /// Messages begin a command with these words, to which they add a name.
  std::string command = "swarmplan deploy";
  std::string labels_command = "swarmplan labels --apply";

  /// Maps a registry to the client's login, as a value of X-Registry-Auth. Only those that a lookup needs are fetched.
  std::map<std::string, std::string> logins = {};

  /// Returns an empty text if there is no login for the registry of its image.
  std::string login_for(const RequestedService& service) const;
  /// With a spec, that needs swarm_id.
  bool may_change_services() const { return !spec || !spec->swarm_id.empty() || allowed.contains("swarm"); }
  bool has_whole(const RequestedStack& stack) const { return names.empty() || names.contains(stack.name); }
  bool has(const RequestedService& service) const;
  /// Returns true if the stack, or possibly one of its services, is to be deployed.
  bool has_part_of(const RequestedStack& stack) const;
  /// Returns true if the deploy must have the stack converted: it has a part of it, or comes after it.
  bool needs(const RequestedStack& stack) const;
};

/// Keeps a login for the registry of the image, unless it is the empty one that the client sends if it has none.
void add_login(Request& request, const std::string& image, const std::string& login);

/// Returns the values of --allow whose name is neither in the files nor in the Swarm.
std::vector<std::string> unknown_allowances(const Request& request, const Swarm& swarm);

/// Returns the names that are neither a stack nor a service.
std::vector<std::string> unknown_names(const Request& request);

/// Returns the service that an unknown name may mean, or nothing.
std::string service_meant(const Request& request, const std::string& name);

}  // namespace planner::deploy
