#include "tests/unit/analysis/availability/small_application.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <bit>
#include <random>

namespace planner::test {
namespace {

constexpr int kMostSmallHosts = 6;  // Six hosts have 64 states, so a set of states fits into 64 bits.
constexpr double kHoursOfYear = 365 * 24;
constexpr double kDefaultRestartDelay = 5;

Hosts host_bit(int host) { return 1U << static_cast<unsigned>(host); }

class SmallDrawer {
 public:
  explicit SmallDrawer(std::uint64_t seed) : engine_(seed) {}

  SmallApplication draw() {
    drawn_.pinned = below(3) == 0;
    draw_layout();
    draw_rates();
    for (int left = 1 + below(3); left > 0; --left) {
      const int kind = below(5);
      const std::string name = fmt::format("s{}", drawn_.parts.size());
      if (kind == 0 && !has_members_)
        draw_members();
      else if (kind == 1 && !drawn_.pinned)
        draw_two_replicas(name);
      else
        draw_one_task(name, kind == 2 ? SmallPartKind::database : SmallPartKind::web);
    }
    return drawn_;
  }

 private:
  int below(int end) { return static_cast<int>(engine_() % static_cast<std::uint64_t>(end)); }

  void draw_layout() {
    const int zones = 2 + below(3);
    for (int zone = 0; zone < zones; ++zone) {
      drawn_.spec += fmt::format("[fra.z{}]\nnodes = [\n", zone);
      zones_.push_back(0);
      const int hosts_available = kMostSmallHosts - drawn_.hosts - (zones - zone - 1);
      for (int left = std::min(hosts_available, 1 + below(2)); left > 0; --left) {
        const bool manager = zones_.back() == 0 && (zone < 3 || below(2) == 0);
        drawn_.spec += fmt::format(R"({{ hostname = "h{}", role = "{}", availability = "active" }},)"
                                   "\n",
                                   drawn_.hosts, manager ? "manager" : "worker");
        if (manager) drawn_.managers |= host_bit(drawn_.hosts);
        zones_.back() |= host_bit(drawn_.hosts++);
      }
      drawn_.spec += "]\n";
    }
    if (below(3) > 0) return;
    const int first = below(drawn_.hosts - 1);
    feed_ = host_bit(first) | host_bit(drawn_.hosts - 1);
    drawn_.spec += fmt::format("[domains]\nfeed = [\"h{}\", \"h{}\"]\n", first, drawn_.hosts - 1);
  }

  /// Writes the line of `key`, and returns the figures.
  SmallFailureDomain draw_rate(const std::string& key) {
    if (below(3) == 0) {
      const double p = std::array{0.0001, 0.001, 0.01}.at(static_cast<std::size_t>(below(3)));
      drawn_.spec += fmt::format("{} = {{ p = {} }}\n", key, p);
      return {0, p, 0};
    }
    const int days = 30 * (1 + below(24)), hours = 1 + below(12);
    drawn_.spec += fmt::format("{} = {{ mtbf = \"{}d\", mttr = \"{}h\" }}\n", key, days, hours);
    const double cycle = 24.0 * days + hours;
    return {0, hours / cycle, kHoursOfYear / cycle};
  }

  void add_failure_domain(Hosts hosts, SmallFailureDomain rate) {
    rate.hosts = hosts;
    drawn_.failure_domains.push_back(rate);
  }

  void draw_rates() {
    drawn_.spec += "[availability]\n";
    const SmallFailureDomain of_node = draw_rate("node"), of_zone = draw_rate("zone");
    for (int host = 0; host < drawn_.hosts; ++host) add_failure_domain(host_bit(host), of_node);
    add_failure_domain(zones_.front(), below(2) == 0 ? draw_rate(R"(places."fra.z0")") : of_zone);
    for (std::size_t zone = 1; zone < zones_.size(); ++zone) add_failure_domain(zones_[zone], of_zone);
    if (feed_ != 0) add_failure_domain(feed_, draw_rate("domain"));
  }

  void add_table(const std::string& name, const std::string& keys) {
    drawn_.spec += fmt::format("[services.{}]\non = [\"manager\", \"worker\"]\n{}", name, keys);
  }

  void draw_one_task(const std::string& name, SmallPartKind workload) {
    SmallPart part{workload, host_bit(drawn_.hosts) - 1, {}};
    std::string keys = workload == SmallPartKind::web
                           ? "image = \"web\"\nreplicas = 1\n"
                           : fmt::format("image = \"postgres\"\nreplicas = 1\nvolumes = [\"{}:/d\"]\n", name);
    if (const int pin = drawn_.pinned ? 0 : below(5); pin == 0) {
      const int host = below(drawn_.hosts);
      part.allowed = host_bit(host);
      keys += fmt::format("where = [\"node.hostname == h{}\"]\n", host);
    } else if (pin == 1) {
      const int zone = below(static_cast<int>(zones_.size()));
      part.allowed = zones_[static_cast<std::size_t>(zone)];
      keys += fmt::format("where = [\"node.labels.zone == fra.z{}\"]\n", zone);
    }
    for (int host = 0; host < drawn_.hosts; ++host)
      if ((part.allowed & host_bit(host)) != 0) part.placements.push_back({host});
    add_table(name, keys);
    drawn_.parts.push_back(part);
  }

  /// Adds a service whose two replicas are spread over different zones.
  void draw_two_replicas(const std::string& name) {
    SmallPart part{SmallPartKind::web, host_bit(drawn_.hosts) - 1, {}};
    for (int first = 0; first < drawn_.hosts; ++first)
      for (int second = 0; second < first; ++second) {
        const Hosts both = host_bit(first) | host_bit(second);
        if (std::ranges::none_of(zones_, [&](Hosts zone) { return (zone & both) == both; }))
          part.placements.push_back({first, second});
      }
    add_table(name, "image = \"web\"\nreplicas = 2\nspread = [\"zone\"]\n");
    drawn_.parts.push_back(part);
  }

  /// Adds a data quorum that needs two of its three members.
  void draw_members() {
    has_members_ = true;
    SmallPart part{SmallPartKind::members, 0, {}};
    if (drawn_.pinned) {
      std::vector<int>& hosts = part.placements.emplace_back();
      for (const char* name : {"q1", "q2", "q3"})
        add_table(name, fmt::format("image = \"store\"\nreplicas = 1\nwhere = [\"node.hostname == h{}\"]\n",
                                    hosts.emplace_back(below(drawn_.hosts))));
      drawn_.spec += "[quorums.q]\nservices = [\"q1\", \"q2\", \"q3\"]\n";
    } else {
      const int apart = drawn_.hosts > 2 && below(3) > 0 ? 1 : 0;
      for (int first = 0; first < drawn_.hosts; ++first)
        for (int second = first + apart; second < drawn_.hosts; ++second)
          for (int third = second + apart; third < drawn_.hosts; ++third)
            part.placements.push_back({first, second, third});
      add_table("q1", fmt::format("image = \"store\"\nreplicas = 3\nmax_per_node = {}\n", apart == 1 ? 1 : 3));
      drawn_.spec += "[quorums.q]\nservices = [\"q1\"]\n";
    }
    drawn_.parts.push_back(part);
  }

  std::mt19937_64 engine_;
  SmallApplication drawn_;
  std::vector<Hosts> zones_;
  Hosts feed_ = 0;
  bool has_members_ = false;
};

/// Records the effect of each failure on one placement of some parts.
struct Exposure {
  std::uint64_t down = 0;       // A bit is set for each set of hosts whose loss stops the application.
  std::vector<double> seconds;  // The restart times are indexed like SmallApplication::failure_domains.
};

class ForceCounter {
 public:
  ForceCounter(const SmallApplication& drawn, const RestartSeconds& restart)
      : drawn_(drawn), restart_(restart), chance_(host_bit(drawn.hosts), 0) {
    for (unsigned state = 0; state < 1U << drawn.failure_domains.size(); ++state) {
      double chance = 1;
      Hosts lost = 0;
      for (std::size_t i = 0; i < drawn.failure_domains.size(); ++i) {
        const bool fails = (state >> i & 1U) != 0;
        chance *= fails ? drawn.failure_domains[i].p : 1 - drawn.failure_domains[i].p;
        lost |= fails ? drawn.failure_domains[i].hosts : 0;
      }
      chance_[lost] += chance;
    }
  }

  double worst_share() const {
    std::vector<Exposure> joint{{0, std::vector<double>(drawn_.failure_domains.size(), 0)}};
    for (Hosts lost = 0; lost < chance_.size(); ++lost)
      if (2 * std::popcount(drawn_.managers & ~lost) <= std::popcount(drawn_.managers))
        joint.front().down |= std::uint64_t{1} << lost;
    for (const SmallPart& part : drawn_.parts) joint = with_part(joint, part);
    double worst = 0;
    for (const Exposure& exposure : joint) worst = std::max(worst, share_of(exposure));
    return worst;
  }

 private:
  static int tasks_left(const std::vector<int>& placement, Hosts lost) {
    return static_cast<int>(std::ranges::count_if(placement, [&](int host) { return (lost & host_bit(host)) == 0; }));
  }

  Exposure exposure_of(const SmallPart& part, const std::vector<int>& placement) const {
    Exposure exposure;
    for (Hosts lost = 0; lost < chance_.size(); ++lost) {
      const bool down = part.workload == SmallPartKind::web
                            ? (part.allowed & ~lost) == 0
                            : tasks_left(placement, lost) < (part.workload == SmallPartKind::members ? 2 : 1);
      if (down) exposure.down |= std::uint64_t{1} << lost;
    }
    for (const SmallFailureDomain& failed : drawn_.failure_domains) {
      const double noticed = (failed.hosts & drawn_.managers) == 0 ? restart_.same_leader : restart_.new_leader;
      const double delays = std::popcount(failed.hosts & part.allowed) > 1 ? 2 : 1;
      const bool restarts = part.workload == SmallPartKind::web && tasks_left(placement, failed.hosts) == 0;
      exposure.seconds.push_back(restarts ? noticed + delays * kDefaultRestartDelay : 0);
    }
    return exposure;
  }

  std::vector<Exposure> with_part(const std::vector<Exposure>& joint, const SmallPart& part) const {
    std::vector<Exposure> all;
    for (const std::vector<int>& placement : part.placements) {
      const Exposure own = exposure_of(part, placement);
      for (const Exposure& others : joint) {
        Exposure& both = all.emplace_back(others);
        both.down |= own.down;
        for (std::size_t i = 0; i < own.seconds.size(); ++i)
          both.seconds[i] = std::max(both.seconds[i], own.seconds[i]);
      }
    }
    return all;
  }

  double share_of(const Exposure& exposure) const {
    const auto is_down = [&](Hosts lost) { return (exposure.down >> lost & 1U) != 0; };
    double share = 0;
    for (Hosts lost = 0; lost < chance_.size(); ++lost) share += is_down(lost) ? chance_[lost] : 0;
    for (std::size_t i = 0; i < drawn_.failure_domains.size(); ++i)
      if (!is_down(drawn_.failure_domains[i].hosts))
        share += drawn_.failure_domains[i].failures_per_year * exposure.seconds[i] / (kHoursOfYear * 3600);
    return share;
  }

  const SmallApplication& drawn_;
  RestartSeconds restart_;
  std::vector<double> chance_;  // The index is the set of hosts that are down.
};

}  // namespace

SmallApplication draw_small_application(std::uint64_t seed) { return SmallDrawer(seed).draw(); }

double minutes_by_force(const SmallApplication& drawn, const RestartSeconds& restart) {
  return ForceCounter(drawn, restart).worst_share() * kHoursOfYear * 60;
}

}  // namespace planner::test
