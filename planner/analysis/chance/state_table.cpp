// Question: how probable is a loss, and how important is each domain, if dozens of domains cross?
// Model: loss_model.hpp.
//
// Idea: a diagram can double with each crossing domain, but n managers have only 2^n states, however many
// domains there are. The table has the probability of each state.
// - A new manager doubles the table: up or down.
// - A domain moves the share p of each state to the state in which its managers are down, too. It follows right after
//   the last of its managers, while the table is small: of 80 domains of three among 21 managers a quarter of the work
//   is left.
// A domain is important in the states where it makes the difference: fewer than `fatal` managers are down, and with it
// `fatal` or more. In these states it is up itself, so dividing their sum by 1 − p gives the sum over the others alone.
// Nothing is subtracted but p from 1, so small results keep their digits.
//
// Example: managers 0 and 1, p = 0.1 each, and a domain of both, p = 0.01. States: none 0.81 · 0.99, only 0 and only 1
// 0.09 · 0.99, both 0.01 · 0.99 + 0.01.
//
// Cost: 2^n for each domain at worst, and 8 · 2^n bytes.
#include "planner/analysis/chance/state_table.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <span>
#include <utility>

#include "planner/base/text/index.hpp"

namespace planner::chance {
namespace {

using Managers = std::uint32_t;  // a set: a bit for each

constexpr std::size_t kManagersAtMost = 23;

Managers set_of(std::span<const int> managers) {
  Managers set = 0;
  for (const int manager : managers) set |= Managers{1} << manager;
  return set;
}

/// The size of every set of `managers` managers. The processor that the program is built for cannot count bits.
std::vector<std::uint8_t> sizes_of(int managers) {
  std::vector<std::uint8_t> sizes(std::size_t{1} << managers, 0);
  for (std::size_t set = 1; set < sizes.size(); ++set)
    sizes[set] = static_cast<std::uint8_t>(sizes[set >> 1] + (set & 1));
  return sizes;
}

void add_manager(std::vector<double>& table, double p) {
  const std::size_t before = table.size();
  table.resize(2 * before);
  for (std::size_t state = 0; state < before; ++state) {
    table[before + state] = p * table[state];
    table[state] *= 1 - p;
  }
}

void add_domain(std::vector<double>& table, Managers inside, double p) {
  double* const states = table.data();
  const std::size_t outside = (table.size() - 1) & ~std::size_t{inside};
  for (std::size_t others = outside;; others = (others - 1) & outside) {  // every subset
    double moved = 0;
    for (Managers own = inside; own != 0;) {
      own = (own - 1) & inside;
      moved += states[others | own];
      states[others | own] *= 1 - p;
    }
    states[others | inside] += p * moved;
    if (others == 0) return;
  }
}

/// The states in which the same number of managers is down.
struct Layer {
  std::vector<Managers> up;
  std::vector<double> p;
};

/// Adds to `shares`, by set: the states in which losing it stops `spare` more managers.
void add_decisive(const StateTable& table, const Layer& layer, int spare, std::map<Managers, double>& shares) {
  static constexpr double counts[] = {0, 1};  // in place of a branch that no processor can predict
  const std::uint8_t* const size = table.size.data();
  const Managers* const up = layer.up.data();
  const double* const p = layer.p.data();
  for (auto& entry : shares) {
    const Managers set = entry.first;
    if (size[set] < spare) continue;
    const auto share_of = [&](std::size_t i) { return counts[size[set & up[i]] >= spare] * p[i]; };
    double share = 0;
    std::size_t i = 0;
    for (; i + 4 <= layer.p.size(); i += 4)
      share += (share_of(i) + share_of(i + 1)) + (share_of(i + 2) + share_of(i + 3));
    for (; i < layer.p.size(); ++i) share += share_of(i);
    entry.second += share;
  }
}

/// By set: the share of the states in which losing it stops the quorum. Goes through the states in pieces that stay in
/// the processor's cache.
std::map<Managers, double> decisive_shares(const StateTable& table, int fatal, std::span<const Managers> sets) {
  constexpr std::size_t piece = 1024;
  std::map<Managers, double> shares;
  int largest = 0;
  for (const Managers set : sets) {
    shares[set] = 0;
    largest = std::max<int>(largest, table.size[set]);
  }
  std::vector<Layer> by_spare(at(largest) + 1);
  for (std::size_t state = 0; state < table.p.size(); ++state) {
    const int spare = fatal - table.size[state];
    if (spare <= 0 || spare > largest || table.p[state] <= 0) continue;
    Layer& layer = by_spare[at(spare)];
    layer.up.push_back(~static_cast<Managers>(state));
    layer.p.push_back(table.p[state]);
    if (layer.p.size() == piece) add_decisive(table, std::exchange(layer, {}), spare, shares);
  }
  for (int spare = 1; spare <= largest; ++spare) add_decisive(table, by_spare[at(spare)], spare, shares);
  return shares;
}

}  // namespace

std::optional<StateTable> tabulate(const LossModel& model) {
  const bool certain = std::ranges::any_of(model.manager_p, [](double p) { return p >= 1; }) ||
                       std::ranges::any_of(model.domains, [](const FallibleDomain& domain) { return domain.p >= 1; });
  if (certain || model.manager_p.size() > kManagersAtMost) return std::nullopt;
  StateTable table{static_cast<int>(model.manager_p.size()), {1}, sizes_of(static_cast<int>(model.manager_p.size()))};
  table.p.reserve(table.size.size());
  for (int manager = 0; manager < table.managers; ++manager) {
    add_manager(table.p, model.manager_p[at(manager)]);
    for (const FallibleDomain& domain : model.domains)
      if (domain.p > 0 && !domain.managers.empty() && domain.managers.back() == manager)
        add_domain(table.p, set_of(domain.managers), domain.p);
  }
  return table;
}

double loss_in(const StateTable& table, int fatal) { return loss_in(table, fatal, -1, 0); }

double loss_in(const StateTable& table, int fatal, int moved, double new_p) {
  const Managers counted = ~(moved < 0 ? Managers{0} : Managers{1} << moved);
  // States that differ only in their low bits are a row. Adding rows is quicker than adding state by state.
  const std::size_t width = std::min<std::size_t>(table.p.size(), 256);
  std::vector<double> rows((at(table.managers) + 1) * width, 0);  // by the size of the high bits
  for (std::size_t high = 0; high < table.p.size(); high += width) {
    double* const row = &rows[table.size[high & counted] * width];
    const double* const p = &table.p[high];
    for (std::size_t low = 0; low < width; ++low) row[low] += p[low];
  }
  std::array<double, 2 * kManagersAtMost + 1> by_size{};
  for (std::size_t i = 0; i < rows.size(); ++i) by_size[i / width + table.size[i % width & counted]] += rows[i];
  double loss = new_p * by_size[at(fatal - 1)];
  for (int lost = fatal; lost <= table.managers; ++lost) loss += by_size[at(lost)];
  return loss;
}

Importances importance_in(const StateTable& table, const LossModel& model) {
  std::vector<Managers> asked;
  std::vector<double> up;  // how often each is up itself
  for (const FallibleDomain& domain : model.domains) {
    asked.push_back(set_of(domain.managers));
    up.push_back(1 - domain.p);
  }
  for (std::size_t manager = 0; manager < model.manager_p.size(); ++manager) {
    asked.push_back(Managers{1} << manager);
    up.push_back(1 - model.manager_p[manager]);
  }
  const std::map<Managers, double> shares = decisive_shares(table, model.fatal, asked);
  std::vector<double> found;
  for (std::size_t i = 0; i < asked.size(); ++i) found.push_back(shares.at(asked[i]) / up[i]);
  const auto managers = found.begin() + std::ssize(model.domains);
  return {{found.begin(), managers}, {managers, found.end()}};
}

}  // namespace planner::chance
