#include "planner/commands/pipeline/resolve_name.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <utility>

#include "planner/analysis/geodns/countries_after.hpp"
#include "planner/analysis/geodns/decision_table.hpp"
#include "planner/analysis/geodns/health_check.hpp"
#include "planner/analysis/geodns/provider_answers.hpp"
#include "planner/base/catalogue/countries.hpp"
#include "planner/base/docker/address.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/real_number.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/input/intake/file_kind.hpp"
#include "planner/output/dns/answers.hpp"

namespace planner::pipeline {
namespace {

constexpr std::string_view kNoSuchCountry =
    "no such country: use the two letters of ISO 3166 (FR), degrees (48.9,2.3), or an address with --database";

struct Client {
  std::string name;
  std::vector<model::Coordinates> points = {};  // empty: unknown
  std::string country = {};
  std::string error = {};
  const model::DnsOverride* network = nullptr;  // which decides before the country
  bool guessed = false;                         // the country is that of the nearest city
};

std::optional<double> number(std::string_view text, double most) {
  const std::optional<double> value = text::real_number(text);
  return value && *value >= -most && *value <= most ? value : std::nullopt;
}

/// The country of the nearest of the points that catalogue::points_of knows. Near a border it may be the wrong one.
std::string country_near(const model::Coordinates& point) {
  std::string_view nearest;
  double shortest = std::numeric_limits<double>::infinity();
  for (const std::string_view country : catalogue::all_countries())
    for (const model::Coordinates& city : catalogue::points_of(country))
      if (const double km = geodns::distance_km(point, city); km < shortest) {
        shortest = km;
        nearest = country;
      }
  return std::string(nearest);
}

Client client_with(const docker::Subnet& address, const AskedFrom& from) {
  if (!from.country_of)
    return {.name = "", .error = "an address needs a database with the countries of addresses: --database FILE"};
  const std::string country = from.country_of(address);
  std::vector<model::Coordinates> points = catalogue::points_of(country);
  if (points.empty()) return {.name = "", .error = "the database knows no country of this address"};
  return {fmt::format("{} ({})", from.where, country), std::move(points), country, ""};
}

Client client_of(const model::Cluster& cluster, const AskedFrom& asked) {
  const std::string_view from = asked.where;
  if (const std::optional<docker::Subnet> address = docker::parse_subnet(from)) {
    const model::DnsOverride* network = cluster.dns ? geodns::network_with(cluster, *address) : nullptr;
    return network != nullptr ? Client{.name = std::string(from), .network = network} : client_with(*address, asked);
  }
  if (const std::size_t comma = from.find(','); comma != std::string_view::npos) {
    std::string_view lon = from.substr(comma + 1);
    while (lon.starts_with(' ')) lon.remove_prefix(1);
    const std::optional<double> north = number(from.substr(0, comma), 90), east = number(lon, 180);
    if (!north || !east) return {.name = "", .error = std::string(kNoSuchCountry)};
    const model::Coordinates point{*north, *east};
    return {.name = std::string(from), .points = {point}, .country = country_near(point), .guessed = true};
  }
  std::string code;
  for (const char c : from) code += static_cast<char>(c >= 'a' && c <= 'z' ? c - 'a' + 'A' : c);
  std::vector<model::Coordinates> points = catalogue::points_of(code);
  const bool known = !points.empty();
  return {code, std::move(points), code, known ? "" : std::string(kNoSuchCountry)};
}

}  // namespace

ResolvedName resolve_name(std::string_view text, std::string_view file, const AskedFrom& from,
                          const std::vector<std::string>& down, std::string_view format,
                          const model::InputFiles& inputs) {
  if (std::optional<text::Finding> refused = intake::refuse_kind(text, file, intake::Wanted::spec, "dns resolve"))
    return {false, {std::move(*refused)}, {}, {}, false};
  // The services decide which load balancers pass the health check.
  Opened opened = open_layout(text, file, inputs);
  if (!opened.cluster) return {false, std::move(opened.errors), {}, {}, false};
  if (!opened.compose.empty()) return {false, std::move(opened.compose), {}, {}, false};
  const model::Cluster& cluster = *opened.cluster;
  failure::FailureReading failure = failure::read_failure(cluster.topology, {down, {}, {}});
  for (model::QuestionError& error : failure.errors) error.asked = model::Asking::down;
  const Client client = client_of(cluster, from);
  if (!client.error.empty()) failure.errors.push_back({model::Asking::from, std::string(from.where), client.error});
  if (!cluster.dns)
    failure.errors.push_back({{}, "", "the spec has no [dns]: add it, with the zone of your load balancers' names"});
  if (!failure.errors.empty()) return {true, {}, model::visible(std::move(failure.errors)), {}, false};
  geodns::Entrances entrances =
      geodns::fails_over(cluster) ? geodns::entrances_after(cluster, failure.failure) : geodns::find_entrances(cluster);
  geodns::Order order = client.network != nullptr ? geodns::order_in(cluster, entrances, *client.network)
                                                  : geodns::order_in(cluster, entrances, client.country, client.points);
  const bool first_is_dead =
      !order.choices.empty() &&
      std::ranges::count(geodns::entrances_after(cluster, failure.failure, true).regions,
                         entrances.regions[order.choices.front().entrance].region, &geodns::Entrance::region) == 0;
  const bool answered = !order.choices.empty() && !first_is_dead;
  geodns::ClientAt at{client.country, std::nullopt, client.network};
  if (client.guessed) at.point = client.points.front();
  const dns::AnswersTo asked{std::string(file),
                             client.name,
                             failure.asked.fail,
                             std::move(entrances),
                             std::move(order),
                             client.network != nullptr ? client.network->network : "",
                             client.guessed ? client.country : "",
                             client.country,
                             geodns::provider_answers(cluster, failure.failure, at),
                             first_is_dead};
  return {true,
          {},
          {},
          format == "json" ? dns::answers_json(cluster, asked).text() : dns::answers_text(cluster, asked).text(),
          answered};
}

}  // namespace planner::pipeline
