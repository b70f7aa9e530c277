// Turns the advice on the managers into layouts that the page can show and evaluate beside the current one.
#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/distribution/advice_words.hpp"
#include "planner/analysis/distribution/manager_advice.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/page/page_parts.hpp"

namespace planner::page {
namespace {

/// Lists the managers for `counts`. If a location has more managers than it should, the first ones stay.
std::vector<SuggestedManager> managers_in(const model::Topology& topology, const distribution::BucketedLayout& bucketed,
                                          const distribution::Counts& counts) {
  std::vector<SuggestedManager> managers;
  std::vector<int> open(counts.begin(), counts.end());
  for (const model::NodeIndex node : model::managers_up(topology))
    if (const int bucket = bucketed.bucket_of[node]; bucket >= 0 && open[at(bucket)] > 0) {
      --open[at(bucket)];
      managers.push_back({node, model::place_of(topology, node), {}});
    }
  for (std::size_t bucket = 0; bucket < open.size(); ++bucket) {
    SuggestedManager added;
    if (bucket < bucketed.places.size()) {
      added.place = bucketed.places[bucket].place;
      for (const int domain : bucketed.problem.buckets[bucket].domains)
        if (!topology.domains[model::DomainIndex(domain)].place) added.declared.push_back(domain);
    }
    managers.insert(managers.end(), at(open[bucket]), added);
  }
  return managers;
}

}  // namespace

std::vector<Suggestion> suggestions_of(const rules::Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  const std::optional<distribution::Advice>& advice = facts.advice.managers;
  if (!advice || !facts.quorum) return {};
  const distribution::BucketedLayout bucketed = distribution::manager_buckets(cluster);
  const distribution::AdviceContext advised{cluster.topology, *advice};
  std::vector<Suggestion> suggestions;
  const auto add = [&](std::string title, const distribution::Arrangement& target) {
    const std::string change = distribution::change_words(advised, target);
    if (change.empty()) return;
    const std::string gain = distribution::gain_words(advised, target);
    suggestions.push_back(
        {std::move(title),
         text::upper(change.substr(0, 1)) + change.substr(1) + (gain.empty() ? "." : "; " + gain + "."),
         target.size.needs, managers_in(cluster.topology, bucketed, target.counts)});
  };
  const std::string more = distribution::has_no_places(cluster.topology) ? "more machines" : "a new site";
  if (distribution::recommends_new_site(advised)) {  // The first one is always that of "What to change".
    add("Suggested", *advice->with_new_site);
    add("The best without " + more, advice->best);
  } else {
    add("Suggested", advice->best);
    if (advice->with_new_site) add("With " + more, *advice->with_new_site);
  }
  return suggestions;
}

}  // namespace planner::page
