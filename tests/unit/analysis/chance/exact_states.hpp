#pragma once
// The oracle: adds up every state of independent events in rational numbers. Shares no code with planner/analysis/quorum.
#include <boost/multiprecision/cpp_int.hpp>
#include <functional>
#include <random>
#include <vector>

#include "planner/analysis/chance/loss_model.hpp"

namespace planner::test {

using Exact = boost::multiprecision::cpp_rational;

/// The probability that `holds` is true, if event i has probability p[i]. At most about 20 events.
Exact exact_probability(const std::vector<double>& p, const std::function<bool(const std::vector<bool>&)>& holds);

/// Managers first, then domains.
std::vector<double> events_of(const chance::LossModel& model);

/// The managers that these events take down. Ignores further events.
std::vector<bool> lost_managers(const chance::LossModel& model, const std::vector<bool>& happened);

Exact exact_loss(const chance::LossModel& model);

/// Adds a manager outside all domains, in place of `moved` unless that is −1.
chance::LossModel with_new_manager(chance::LossModel model, double p, int moved);

/// |value − exact| ≤ share · exact.
bool is_near(double value, const Exact& exact, double share = 1e-12);

/// Up to six managers and six domains that nest, overlap, are equal or empty; p from 0 and 1 down to 1e-23.
chance::LossModel random_loss_model(std::mt19937& random);

/// Probabilities of every magnitude, some 0 and some 1.
double random_p(std::mt19937& random);

/// Returns 0 … below − 1.
int pick(std::mt19937& random, int below);

}  // namespace planner::test
