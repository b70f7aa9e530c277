#pragma once
// Builds lint findings of the form "losing eu.a stops db: …", which several rules share. Each finding is about a part:
// one thing that the application needs, such as a service, the database, or the entry (its load balancers and proxy).
#include <map>
#include <string_view>

#include "planner/rules/facts.hpp"

namespace planner::rules {

/// Returns the services of a part, for Finding::services.
std::vector<std::string> services_in(const model::Cluster& cluster, const application::Part& part);

class PartFindings {
 public:
  /// `facts` holds the user's nodes and services, and the analysis of which failures they survive. It must outlive this
  /// object.
  explicit PartFindings(const Facts& facts);

  /// Returns a finding with a fix, at the line that defines the part. `hit` gives the part and what a failure does to
  /// it. `lost` and `worst` both describe that failure. `lost` is its name in the message, such as "eu.a", and is empty
  /// if the part has the problem without a failure. `worst` is the failed machine or failure domain, and is read only
  /// for an entry without hosts of its own: the finding then points at the line that defines the pool (set of identical
  /// nodes) or the location of the machine `worst.host`.
  text::Finding of(const application::PartOutcome& hit, const application::Losable& worst, std::string_view lost) const;

 private:
  const Facts& facts_;
  std::map<std::string_view, const model::Service*> services_;  // The keys are service names.
};

}  // namespace planner::rules
