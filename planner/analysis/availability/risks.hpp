#pragma once
// Lists the risks from which the yearly downtime is estimated. A risk is a machine or a failure domain, such as a zone,
// for which the user's TOML spec gives a failure rate. Risks fail independently of each other.
//
// `cluster` is the parsed input (nodes, services and settings). `application` is built from it, and lists the parts
// (services, managers and so on) and the hosts on which they may run.
#include <cstddef>
#include <string>
#include <vector>

#include "planner/analysis/application/part_outcome.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::availability {

using RiskIndex = Index<struct Risk>;

struct Risk {
  /// The failure domain `what.domain` fails if that is set, and otherwise the machine `what.host`.
  application::Losable what;
  std::size_t level = 0;         // The index refers to Risks::levels.
  double p = 0;                  // The domain or machine is down for this share of the time.
  double failures_per_year = 0;  // The value is 0 if the spec does not give it.
};

/// A level is a kind of risk, such as "node", "zone" or "provider".
struct RiskLevel {
  std::string name;
  /// Domains of one level may overlap. One machine is in at most this many of them: 2 if it is in two domains of a
  /// level "power".
  int depth = 1;
};

class Risks {
 public:
  /// `application` must outlive this object.
  Risks(const model::Cluster& cluster, const application::Application& application);

  const Risk& operator[](RiskIndex index) const { return risks_[index]; }
  const std::vector<RiskLevel>& levels() const { return levels_; }

  /// Returns the risks of one part, such as a service: the machines on which it may run, restart or have its storage,
  /// and their failure domains. If `application.links` is set, a failure elsewhere may partition the network, so all
  /// other domains and the machines that relay traffic count too. The indices are sorted, with domains before machines.
  std::vector<RiskIndex> of(const application::Part& part) const;

 private:
  std::size_t level_named(const std::string& name);
  void measure_depths();

  const application::Application& application_;
  IndexedVector<RiskIndex, Risk> risks_;
  std::vector<RiskLevel> levels_;
  IndexedVector<model::DomainIndex, std::optional<RiskIndex>> of_domain_;
  IndexedVector<application::HostIndex, std::optional<RiskIndex>> of_machine_;
};

}  // namespace planner::availability
