// gdnsd and PowerDNS know the country of a client, octoDNS also its state, Route 53 and Bunny its coordinates.
#include "planner/analysis/geodns/provider_answers.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "planner/analysis/geodns/countries_after.hpp"
#include "planner/analysis/geodns/geo_rules.hpp"
#include "planner/analysis/geodns/provider_limits.hpp"
#include "planner/base/catalogue/provinces.hpp"

namespace planner::geodns {
namespace {

/// Approximates the state that contains `point` as the one whose largest city is nearest, and returns that city.
model::Coordinates state_near(std::string_view country, const model::Coordinates& point) {
  return std::ranges::min(catalogue::all_provinces(), {},
                          [&](const catalogue::Province& state) {
                            return std::pair(state.country != country, distance_km(point, state.point));
                          })
      .point;
}

Order order_at_provider(const model::Cluster& cluster, const Entrances& entrances, std::string_view provider,
                        const ClientAt& client) {
  if (client.network != nullptr) return order_in(cluster, entrances, *client.network);
  Order of_country = order_in(cluster, entrances, client.country);
  if (!client.point) return of_country;
  if (provider == "route53" || provider == "bunny")
    return order_in(cluster, entrances, client.country, std::span(&*client.point, 1));
  if (provider != "octodns" || !has_state_rules(client.country) || of_country.also_nearest.empty()) return of_country;
  const model::Coordinates city = state_near(client.country, *client.point);
  Order of_state = order_in(cluster, entrances, client.country, std::span(&city, 1));
  return of_state.choices.front().entrance == of_country.choices.front().entrance ? of_country : of_state;
}

}  // namespace

std::vector<ProviderAnswer> provider_answers(const model::Cluster& cluster, const failure::Failure& failure,
                                             const ClientAt& client) {
  const Entrances all = find_entrances(cluster);
  const std::size_t assumed = entrances_after(cluster, failure).regions.size();
  std::vector<ProviderAnswer> answers;
  for (const std::string_view provider : kKnownProviders) {
    if (!names_provider(*cluster.dns, provider) || provider_refuses(cluster, provider)) continue;
    const Entrances up = entrances_after(cluster, failure, check_reaches_home(cluster, provider));
    std::vector<Choice> choices = order_at_provider(cluster, all, provider, client).choices;
    if (provider == "octodns") choices.resize(std::min(choices.size(), kRegionsInRule));
    if (provider == "powerdns") choices.resize(std::min(choices.size(), kMostChoices));
    const auto first = std::ranges::find_if(choices, [&](const Choice& choice) {
      return std::ranges::count(up.regions, all.regions[choice.entrance].region, &Entrance::region) > 0;
    });
    answers.push_back({provider, std::nullopt, up.regions.size() != assumed});
    if (first != choices.end()) answers.back().serves = all.regions[first->entrance].region;
  }
  return answers;
}

}  // namespace planner::geodns
