// In JSON, failover_s_by_provider has the seconds until clients leave a dead load balancer. serves_by_provider has the
// region that each provider's file gives the client, or null if all that the file lists for it are down.
#include "planner/output/dns/answers.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <span>

#include "planner/analysis/geodns/decision_table.hpp"
#include "planner/analysis/geodns/geo_rules.hpp"
#include "planner/analysis/geodns/provider_limits.hpp"
#include "planner/base/docker/address.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/terminal_text.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/layout/failover_time.hpp"
#include "planner/output/languages/json_text.hpp"

namespace planner::dns {
namespace {

constexpr std::size_t kMostRows = 8;
constexpr std::size_t kMostAddresses = 3;

std::string addresses_of(const geodns::Entrance& entrance) {
  return entrance.addresses.empty() ? "no address in the spec" : text::folded(entrance.addresses, kMostAddresses);
}

std::string paragraph(const std::string& sentences) {
  std::string lines;
  for (const std::string& line : text::wrap(sentences, text::kPageWidth)) lines += line + "\n";
  return lines;
}

std::vector<std::string> ids_of(const model::Topology& topology, const std::vector<model::PlaceIndex>& places) {
  std::vector<std::string> ids;
  for (const model::PlaceIndex place : places) ids.push_back(topology.places[place].id);
  return ids;
}

std::vector<std::string> also_nearest(const model::Topology& topology, const AnswersTo& asked) {
  std::vector<model::PlaceIndex> regions;
  for (const std::size_t entrance : asked.order.also_nearest)
    regions.push_back(asked.entrances.regions[entrance].region);
  return ids_of(topology, regions);
}

/// " With bunny after 70 s.": the providers that take longer than the check of the spec.
std::string slower_providers(const model::Cluster& cluster) {
  std::vector<std::string> slower;
  for (const std::string_view provider : geodns::kKnownProviders)
    if (const double seconds = layout::failover_time(*cluster.dns, provider);
        geodns::names_provider(*cluster.dns, provider) && seconds > cluster.dns->failover_s)
      slower.push_back(fmt::format("{} after {:g} s", provider, seconds));
  return slower.empty() ? "" : fmt::format(" With {}.", fmt::join(slower, ", with "));
}

/// What a provider answers in place of the first region, as the rest of a sentence about it.
std::string other_answer(const model::Topology& topology, const AnswersTo& asked,
                         const geodns::ProviderAnswer& answer) {
  if (!answer.serves)
    return "includes load balancers that are down: the file lists only the first few regions for these clients";
  const std::string& region = topology.places[*answer.serves].id;
  if (answer.health_check_differs)
    return fmt::format("is {}: only some health checks notice an edge that reaches no home", region);
  return fmt::format(
      "is {}: the file has one order for {} {}", region,
      answer.provider == "octodns" && geodns::has_state_rules(asked.country) ? "each state of" : "all of",
      asked.country);
}

/// "With gdnsd and powerdns the answer is us.east: …" for those that do not give the first region, then who gives it.
std::string who_serves(const model::Topology& topology, const AnswersTo& asked) {
  const model::PlaceIndex first = asked.entrances.regions[asked.order.choices.front().entrance].region;
  std::map<std::string, std::vector<std::string>> others;
  std::vector<std::string> agreeing;
  for (const geodns::ProviderAnswer& answer : asked.providers)
    (answer.serves == first ? agreeing : others[other_answer(topology, asked, answer)]).emplace_back(answer.provider);
  if (others.empty()) return "The first region serves; the next one takes over when its load balancers are down.";
  std::string words;
  for (const auto& [answer, providers] : others)
    words += fmt::format("With {} the answer {}. ", text::enumerate(providers), answer);
  if (!agreeing.empty()) words += fmt::format("With {} the first region serves. ", text::enumerate(agreeing));
  return words + "Another region takes over when the load balancers of one are down.";
}

/// Empty unless the plan has bunny.json, and that checks something else than the spec says.
std::string bunny_note(const model::Cluster& cluster) {
  const std::optional<geodns::ProviderLimit> limit = geodns::bunny_check_differs(cluster);
  return limit && geodns::why_no_file(cluster, "bunny").empty() ? limit->what + "." : "";
}

}  // namespace

Terminal answers_text(const model::Cluster& cluster, const AnswersTo& asked) {
  const model::Topology& topology = cluster.topology;
  const std::vector<geodns::Choice>& choices = asked.order.choices;
  const auto region = [&](const geodns::Choice& choice) -> const geodns::Entrance& {
    return asked.entrances.regions[choice.entrance];
  };
  std::string out = text::visible_text(text::folded(cluster.dns->names, kMostRows)) + " from " + asked.from;
  if (!asked.down.empty())
    out += ", while " + text::join(asked.down, " and ") + (asked.down.size() == 1 ? " is down" : " are down");
  // What the spec says of countries.
  const bool by_country = (cluster.residency && !cluster.residency->users.empty()) ||
                          std::ranges::any_of(cluster.dns->overrides,
                                              [](const model::DnsOverride& each) { return !each.countries.empty(); });
  if (by_country && !asked.nearest_country.empty())
    out += fmt::format("\n(counted as clients in {}, where the nearest large city is)", asked.nearest_country);
  if (choices.empty() && !asked.entrances.regions.empty())
    return terminal_lines(out + "\n\nNO ANSWER: residency.users keeps these clients in " +
                          text::join(ids_of(topology, cluster.residency->places), " and ") +
                          ", where no load balancer is up.\n");
  std::string unlisted;
  for (const std::string& clause :
       geodns::left_out_words(topology, {.regions = {}, .without_location = {}, .unlisted = asked.entrances.unlisted}))
    unlisted += fmt::format(" {}, so it is in no record.", clause);
  if (choices.empty())
    return terminal_lines(
        out + "\n\n" + paragraph("NO ANSWER: no region with a location has a load balancer that answers." + unlisted));
  std::size_t width = 6;
  const std::span shown = std::span(choices).first(std::min(choices.size(), kMostRows));
  for (const geodns::Choice& choice : shown) width = std::max(width, topology.places[region(choice).region].id.size());
  out += fmt::format("\n\n  {:<{}}  {:>6}  {}\n", "region", width, "km", "addresses");
  for (const geodns::Choice& choice : shown)
    out += fmt::format("  {:<{}}  {:>6}  {}\n", topology.places[region(choice).region].id, width, choice.km,
                       text::visible_text(addresses_of(region(choice))));
  if (choices.size() > kMostRows) out += fmt::format("  and {} more: --format json\n", choices.size() - kMostRows);
  if (asked.first_is_dead)
    return terminal_lines(
        fmt::format("{}\nNO ANSWER: DNS keeps sending these clients to {}, which {}.\nThe fix: swarmplan lint {}\n",
                    out, topology.places[region(choices.front()).region].id,
                    topology.places[region(choices.front()).region].edge ? "cannot serve them" : "is down",
                    text::shell_word(asked.file)));
  std::string notes = who_serves(topology, asked) +
                      fmt::format(" Clients keep an answer for {} s, so at worst they notice after {:g} s.",
                                  cluster.dns->ttl, cluster.dns->failover_s);
  notes += slower_providers(cluster);
  if (const std::string bunny = bunny_note(cluster); !bunny.empty()) notes += " But " + bunny;
  notes += unlisted;
  if (!asked.network.empty())
    notes += fmt::format(
        " [dns].overrides names {}: first the regions stated there, then those nearest to the first of them.",
        asked.network);
  if (!asked.order.also_nearest.empty())
    notes += fmt::format(" Parts of {} are nearer to {}.", asked.from,
                         text::folded(also_nearest(topology, asked), kMostRows));
  else if (asked.network.empty() && !geodns::is_sure(asked.order))
    notes += fmt::format(" {} is hardly farther than {}, so it may answer faster.",
                         topology.places[region(choices[1]).region].id, topology.places[region(choices[0]).region].id);
  if (!asked.entrances.without_location.empty())
    notes += fmt::format(" Left out, because the spec has no location for them: {}.",
                         text::folded(ids_of(topology, asked.entrances.without_location), kMostRows));
  return terminal_lines(out + "\n" + paragraph(notes));
}

JsonText answers_json(const model::Cluster& cluster, const AnswersTo& asked) {
  const model::Topology& topology = cluster.topology;
  Json answers = Json::array();
  for (const geodns::Choice& choice : asked.order.choices) {
    const geodns::Entrance& entrance = asked.entrances.regions[choice.entrance];
    answers.push_back(
        {{"place", topology.places[entrance.region].id}, {"km", choice.km}, {"addresses", entrance.addresses}});
  }
  Json json = {{"name", cluster.dns->names.front()},
               {"from", asked.from},
               {"down", asked.down},
               {"ttl", cluster.dns->ttl},
               {"failover_s", cluster.dns->failover_s},
               {"answers", std::move(answers)},
               {"also_nearest", also_nearest(topology, asked)}};
  for (const std::string_view provider : geodns::kKnownProviders)
    if (geodns::names_provider(*cluster.dns, provider))
      json["failover_s_by_provider"][std::string(provider)] = layout::failover_time(*cluster.dns, provider);
  if (const std::string bunny = bunny_note(cluster); !bunny.empty()) json["check_differs"]["bunny"] = bunny;
  for (const geodns::ProviderAnswer& answer : asked.providers)
    json["serves_by_provider"][std::string(answer.provider)] =
        answer.serves ? Json(topology.places[*answer.serves].id) : Json(nullptr);
  json["sure"] = geodns::is_sure(asked.order);
  if (!asked.network.empty()) json["network"] = asked.network;
  if (!asked.nearest_country.empty()) json["nearest_country"] = asked.nearest_country;
  json["without_location"] = ids_of(topology, asked.entrances.without_location);
  return json_text(json) + "\n";
}

}  // namespace planner::dns
