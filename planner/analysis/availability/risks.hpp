#pragma once
// What can fail by itself, and how often: the domains and the machines for which the spec has a figure.
#include <cstddef>
#include <string>
#include <vector>

#include "planner/analysis/application/part_outcome.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::availability {

using RiskIndex = Index<struct Risk>;

struct Risk {
  application::Losable what;
  std::size_t level = 0;         // index in Risks::levels
  double p = 0;                  // the share of the time that it is down
  double failures_per_year = 0;  // 0: the spec does not say
};

struct RiskLevel {
  std::string name;
  int depth = 1;  // the most domains of this level that one machine is in
};

class Risks {
 public:
  /// Keeps the reference to `application`.
  Risks(const model::Cluster& cluster, const application::Application& application);

  const Risk& operator[](RiskIndex index) const { return risks_[index]; }
  const std::vector<RiskLevel>& levels() const { return levels_; }

  /// Those whose loss can make a difference to the part; sorted, so domains come before machines.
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
