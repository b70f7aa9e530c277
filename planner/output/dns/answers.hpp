#pragma once
// Prints which load balancers DNS gives to a client.
#include <string>
#include <vector>

#include "planner/analysis/geodns/decision_table.hpp"
#include "planner/analysis/geodns/provider_answers.hpp"
#include "planner/output/languages/languages.hpp"

namespace planner::dns {

struct AnswersTo {
  std::string file;               // the spec, for the first line
  std::string from;               // as asked: "FR", "48.9,2.3"
  std::vector<std::string> down;  // full names
  geodns::Entrances entrances;
  geodns::Order order;
  std::string network = {};  // of [dns].overrides, which decides; empty: the country or place of the client does
  std::string nearest_country = {};  // of coordinates: the spec's words on this country count
  std::string country = {};          // of the client; empty in a network
  std::vector<geodns::ProviderAnswer> providers = {};
  bool first_is_dead = false;  // DNS keeps the first region, although it is down or reaches no home.
};

Terminal answers_text(const model::Cluster& cluster, const AnswersTo& asked);
JsonText answers_json(const model::Cluster& cluster, const AnswersTo& asked);

}  // namespace planner::dns
