#pragma once
// Holds the components that a planned stop must spare, and the worst state that each may reach meanwhile. Every one
// must be promised to work. Only a service with one replica, or a database with failover, may be interrupted.
#include <cstdint>
#include <limits>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "planner/analysis/application/touched_parts.hpp"
#include "planner/analysis/application/verdict.hpp"
#include "planner/analysis/failure/failure.hpp"

namespace planner::stops {

class GuardedParts {
 public:
  enum class Scope : std::uint8_t {
    all,
    movable,       // This leaves out the single tasks that Swarm cannot restart, which matter where they run now.
    beyond_tasks,  // Services and data quorums count only if they lose their storage or their links.
  };
  /// Every loss does the same to these parts.
  struct Alike {
    std::vector<std::size_t> parts;
    application::State allowed = application::State::works;
  };

  /// `before` is what is stopped already. A part that does not work then is listed in missed(), and not guarded.
  GuardedParts(const model::Cluster& cluster, application::Application application, const failure::Failure& before,
               Scope scope = Scope::all);

  const application::Application& application() const { return *application_; }
  const std::shared_ptr<const application::Application>& shared() const { return application_; }
  const std::vector<Alike>& groups() const { return groups_; }
  const std::vector<std::string>& missed() const { return missed_; }  // "the quorum of etcd"
  const application::HostLoss& before() const { return before_; }

  /// Returns the loss of these nodes in addition to before(), without a visit to the other nodes.
  application::HostLoss loss_with(std::span<const model::NodeIndex> nodes) const;

  /// Returns the parts that the loss makes worse than allowed, in their order. It ends early once it has `enough`.
  std::vector<application::PartOutcome> outages(const application::HostLoss& loss,
                                                std::size_t enough = std::numeric_limits<std::size_t>::max()) const;
  /// Returns the managers if the loss takes their quorum.
  std::optional<application::PartOutcome> lost_managers(const application::HostLoss& loss) const;

 private:
  void add_groups();

  std::shared_ptr<const application::Application> application_;
  Scope scope_;
  application::HostLoss before_;
  std::vector<Alike> groups_;
  application::TouchedParts touched_;  // It numbers the groups.
  std::vector<std::string> missed_;
};

}  // namespace planner::stops
