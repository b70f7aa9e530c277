#pragma once
// How a running Swarm differs from its spec, and which command removes each difference. It only compares: whether a
// change is safe is for that command to decide.
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::drift {

enum class Kind { absent, unknown, role, availability, label, engine, address, service, task, swarm };

std::string_view name_of(Kind kind);

/// The command that removes a difference, or what only a person can do.
struct Mend {
  /// In the order in which to run them: labels need their nodes, and services need their labels.
  enum class Act { migrate, labels, deploy, by_hand };

  Act act = Act::by_hand;
  std::string words{};  // a command, quoted for a shell; by hand, a sentence
};

inline Mend by_hand(std::string words) { return {Mend::Act::by_hand, std::move(words)}; }

/// Words the commands for the spec and the Swarm that the user has named.
struct Commands {
  std::string spec;          // the name of its file
  std::string context = {};  // of the Docker client; empty: its current one

  Mend migrate() const;
  Mend labels() const;
  Mend deploy(const std::string& service) const;
};

struct Difference {
  Kind kind{};
  std::string node{};     // as docker takes it: the host name, or the id where it is not unique; empty for a service
  std::string service{};  // as deployed: shop_api; with `node` for a task. Neither: a setting of the Swarm
  std::string what{};     // the key of a label, or the part of a service: "replicas"; may be empty
  std::optional<std::string> planned{}, live{};  // nullopt: there is none
  Mend mend{};
  std::string setting{};  // of a service, as `deploy` names it
  /// If false, `planned` and `live` only say that there is a value, because a variable may have given it.
  bool shows_values = true;
};

struct Drift {
  std::vector<Difference> differences;    // in the order in which to mend them; by hand last
  std::vector<std::string> not_compared;  // whole sentences
  std::string no_quorum;                  // why nothing can be changed now; empty if it can
  std::vector<std::string> down_managers = {}, down_workers = {};  // no differences, but the Swarm is not as planned
  bool lacks_services = false;  // The spec has services that could not be compared at all.
};

/// Adds the differences of the services, and what was not compared. Only a command can do that, because it takes
/// Docker's client.
using ServiceComparer = std::function<void(const model::Cluster&, const live::Swarm&, const Commands&, Drift&)>;

Drift find_drift(const model::Cluster& planned, const live::Swarm& dump, const Commands& commands,
                 const ServiceComparer& compare_services);

/// Returns why no manager takes changes; empty if one does, or if the dump does not say it.
std::string lost_quorum(const live::Swarm& dump);

}  // namespace planner::drift
