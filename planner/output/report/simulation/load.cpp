// Reports which share of the users each region gets, and whether it carries their requests.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "planner/analysis/geodns/geo_rules.hpp"
#include "planner/analysis/geodns/region_load.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/simulation/simulation_report.hpp"
#include "planner/rules/wording/sites.hpp"

namespace planner::report {
namespace {

constexpr double kHardlyChanged = 0.005;  // of all users

std::string share_words(double share) {
  const double value = 100 * share;
  return value > 0 && value < 1 ? "<1 %" : fmt::format("{:.0f} %", value);
}

std::string or_unknown(const std::optional<std::int64_t>& value) { return value ? std::to_string(*value) : "unknown"; }

/// Of a region: what leaves nothing in it with too much.
std::optional<std::int64_t> carried(const geodns::RegionLoad& load) {
  if (!load.balancers || !load.hosts) return load.balancers ? load.balancers : load.hosts;
  return std::min(load.balancers, load.hosts);
}

std::string not_judged_words(const model::Cluster& cluster) {
  return fmt::format("It is not checked whether the regions can handle this: the spec has no `requests` {}.",
                     cluster.dns->requests ? "for load balancers and workers" : "under [dns]");
}

/// "workers", or what else runs the services
std::string hosts_words(const model::Cluster& cluster) {
  const model::Role role = rules::task_nodes(cluster).role;
  return role == model::Role::service ? "service hosts" : fmt::format("{}s", model::name_of(role));
}

/// " Not checked: the load balancers of eu.fra and the workers, because …"; empty if the spec says what all carry
std::string unstated_words(const rules::Facts& facts) {
  constexpr std::size_t regions_named = 4;
  const geodns::UnstatedLoad unstated = geodns::find_unstated_load(facts.cluster, *facts.load);
  if (!unstated.any()) return "";
  std::vector<std::string> machines;
  if (!unstated.regions.empty())
    machines.push_back(
        fmt::format("the load balancers of {}",
                    text::folded(model::place_ids(facts.cluster.topology, unstated.regions), regions_named)));
  if (unstated.hosts) machines.push_back("the " + hosts_words(facts.cluster));
  return fmt::format(" Not checked: {}, because the spec does not say how many `requests` each of them carries.",
                     text::join(machines, " and "));
}

/// " Each country counts as a whole, though octodns.yaml sends parts of US to other regions."; mostly empty. It names
/// octoDNS together with a server that knows countries only.
std::string split_words(const rules::Facts& facts) {
  const std::vector<std::string>& providers = facts.cluster.dns->providers;
  if (!facts.dns || geodns::divides_countries(*facts.cluster.dns) ||
      std::ranges::find(providers, "octodns") == providers.end())
    return "";
  const std::vector<double> users = geodns::users_by_country(facts.cluster);
  std::vector<std::string> split;
  for (std::size_t i = 0; i < users.size(); ++i) {
    const geodns::Row& row = facts.dns->rows[i];
    if (users[i] > 0 && !row.order.also_nearest.empty() && geodns::has_state_rules(row.country))
      split.emplace_back(row.country);
  }
  if (split.empty()) return "";
  return fmt::format(" Each country counts as a whole, though octodns.yaml sends parts of {} to other regions.",
                     text::join(split, " and "));
}

/// "eu.fra and the workers"
std::string overloaded_words(const rules::Facts& facts) {
  std::vector<std::string> names;
  for (const geodns::Overload& overload : facts.load->overloads) {
    std::string name =
        overload.region ? facts.cluster.topology.places[*overload.region].id : "the " + hosts_words(facts.cluster);
    if (std::ranges::find(names, name) == names.end()) names.push_back(std::move(name));
  }
  return text::enumerate(names);
}

struct LoadRow {
  std::string region;
  double before = 0, users = 0;
  std::optional<std::int64_t> requests, carried;

  bool too_much() const { return requests && carried && *requests > *carried; }
  bool matters() const { return too_much() || std::abs(users - before) >= kHardlyChanged; }
};

std::vector<LoadRow> load_rows(const Simulated& simulated) {
  std::vector<LoadRow> rows;
  for (const model::PlaceIndex region : simulated.cluster.topology.places.indices()) {
    const geodns::RegionLoad* before = geodns::load_in(simulated.load_before, region);
    const geodns::RegionLoad* now = geodns::load_in(simulated.load, region);
    LoadRow row{simulated.cluster.topology.places[region].id, before == nullptr ? 0 : before->users,
                now == nullptr ? 0 : now->users, std::nullopt, std::nullopt};
    row.requests = geodns::requests_of(simulated.cluster, row.users);
    if (now != nullptr) row.carried = carried(*now);
    if (row.matters()) rows.push_back(std::move(row));
  }
  std::ranges::stable_sort(rows, [](const LoadRow& a, const LoadRow& b) {
    return std::pair(!a.too_much(), b.users) < std::pair(!b.too_much(), a.users);
  });
  return rows;
}

/// All workers of a Swarm together: its routing mesh takes any of them.
struct WorkersLoad {
  std::int64_t requests = 0, carried = 0;

  bool too_much() const { return requests > carried; }
};

std::optional<WorkersLoad> workers_load(const Simulated& simulated) {
  const std::optional<std::int64_t> requests = geodns::requests_of(simulated.cluster, simulated.load.served);
  if (!requests || *requests == 0 || !simulated.load.workers) return std::nullopt;
  return WorkersLoad{*requests, *simulated.load.workers};
}

}  // namespace

Section load_after_section(const Simulated& simulated) {
  const std::vector<LoadRow> rows = load_rows(simulated);
  const std::optional<WorkersLoad> workers = workers_load(simulated);
  if (rows.empty() && !(workers && workers->too_much())) return {};
  const bool judged = std::ranges::any_of(rows, [](const LoadRow& row) { return row.requests && row.carried; });
  Section section{"Users", {}};
  Table table{{"region", "users now", "users before"}, {}, {}};
  if (judged) table.head.insert(table.head.end(), {"requests/s", "capacity", ""});
  for (const LoadRow& row : rows) {
    table.rows.push_back({row.region, share_words(row.users), share_words(row.before)});
    if (!judged) continue;
    const std::string carries = row.users > 0 ? or_unknown(row.carried) : "-";
    for (const std::string& cell : {or_unknown(row.requests), carries, std::string(row.too_much() ? "OVERLOADED" : "")})
      table.rows.back().push_back(cell);
  }
  if (!rows.empty()) section.blocks.emplace_back(std::move(table));
  const bool served = !simulated.load.regions.empty();
  std::string rest = judged || simulated.load.workers || !served ? "" : " " + not_judged_words(simulated.cluster);
  if (workers)
    rest += fmt::format(" {} the Swarm's {} get {} requests per second and can handle {}.",
                        workers->too_much() ? "OVERLOADED:" : "Together,", hosts_words(simulated.cluster),
                        workers->requests, workers->carried);
  if (simulated.load.served < 1 - kHardlyChanged)
    rest += fmt::format(" {} get no answer.", share_words(1 - simulated.load.served));
  if (!rest.empty()) section.blocks.emplace_back(plain(rest.substr(1)));
  return section;
}

std::optional<Paragraph> load_paragraph(const rules::Facts& facts) {
  if (!facts.load || facts.load->regions.empty()) return std::nullopt;
  if (facts.load->regions.size() == 1 && !facts.cluster.dns->requests) return std::nullopt;
  const std::vector<geodns::MostUsers>& regions = facts.load->regions;
  const auto id = [&](const geodns::MostUsers& region) { return facts.cluster.topology.places[region.region].id; };
  const geodns::MostUsers& first = *std::ranges::max_element(regions, {}, &geodns::MostUsers::now);
  const geodns::MostUsers& grows =
      *std::ranges::max_element(regions, {}, [](const geodns::MostUsers& region) { return region.most - region.now; });
  std::string text =
      fmt::format("{}, {} reach {}.", facts.cluster.dns->users.empty() ? "Of all internet users" : "Of your users",
                  share_words(first.now), id(first));
  if (!grows.lost.empty())
    text += fmt::format(" Without {}, {} gets {} instead of {}.", text::domain_name(grows.lost), id(grows),
                        share_words(grows.most), share_words(grows.now));
  if (!facts.load->known)
    text += " " + not_judged_words(facts.cluster);
  else if (facts.load->overloads.empty())
    text += " No single loss gives a region more requests than the spec says it carries.";
  else
    text += fmt::format(" OVERLOADED, now or after a single loss: {}.", overloaded_words(facts));
  if (facts.load->known) text += unstated_words(facts);
  text += split_words(facts);
  return Paragraph{text, "Users.", "", 0};
}

}  // namespace planner::report
