#pragma once
// The probability that some of these parts is down, by asking the judge about the states of their domains and machines.
#include <cstdint>
#include <span>
#include <vector>

#include "planner/analysis/availability/risks.hpp"
#include "planner/analysis/chance/loss_probability.hpp"

namespace planner::availability {

struct PartAtRisk {
  const application::Part* part = nullptr;
  std::vector<RiskIndex> risks;  // sorted; all others are taken to be up
};

/// The most machines of parts that are searched together.
inline constexpr std::size_t kMostSearchedMachines = 24;

/// So few domains and machines have so few states that more digits cost little.
inline constexpr std::size_t kFewRisks = 14;

/// Asks the judge about `questions` times at most. Each state counts with the placement that is worst for it.
chance::LossProbability search_states(const application::Application& application, const Risks& risks,
                                      std::span<const PartAtRisk> parts, std::int64_t questions);

}  // namespace planner::availability
