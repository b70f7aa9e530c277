#include "planner/analysis/availability/manager_failures.hpp"

#include <algorithm>
#include <cmath>

#include "planner/analysis/availability/availability.hpp"

namespace planner::availability {

std::optional<chance::LossProbability> count_manager_failures(const application::Application& application,
                                                              const Risks& risks, const PartAtRisk& at_risk) {
  constexpr chance::LossLimits kLimits{.probability = 100'000'000};
  const application::Part& part = *at_risk.part;
  if (part.kind != application::PartKind::swarm || application.links) return std::nullopt;
  const std::vector<application::HostIndex> managers = application::member_hosts(application, part);
  const auto number_of = [&](application::HostIndex host) {
    return static_cast<int>(std::ranges::lower_bound(managers, host) - managers.begin());
  };
  chance::LossModel model{part.members.up - part.members.needs + 1, std::vector<double>(managers.size(), 0), {}};
  for (const RiskIndex index : at_risk.risks) {
    const Risk& risk = risks[index];
    if (!risk.what.domain) {
      model.manager_p[at(number_of(risk.what.host))] = risk.p;
      continue;
    }
    chance::FallibleDomain& domain = model.domains.emplace_back(chance::FallibleDomain{{}, risk.p, {}});
    for (const application::HostRun& run : application.in_domain[*risk.what.domain])
      for (int manager = number_of(run.first); manager < number_of(run.end); ++manager)
        domain.managers.push_back(manager);
  }
  const chance::LossProbability found = chance::loss_probability(model, kLimits);
  return found.error_bound <= kShareLeftOut * found.probability ? std::optional(found) : std::nullopt;
}

double probability_of_at_least(int fatal, int machines, double p) {
  double sum = 0;
  double choices = 1;  // There are this many sets of `down` machines.
  for (int down = machines; down >= fatal; --down) {
    sum += choices * std::pow(p, down) * std::pow(1 - p, machines - down);
    choices = choices * down / (machines - down + 1);
  }
  return sum;
}

}  // namespace planner::availability
