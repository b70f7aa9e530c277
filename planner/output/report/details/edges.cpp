// Reports whether the edges reach their homes, and what the worst loss leaves them.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/output/report/details/detail_sections.hpp"
#include "planner/output/report/story/story.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kEdgesNamed = 3;

bool is_group(const edges::EdgeLoss& loss) { return loss.level == model::name_of(model::Level::group); }

struct EdgeWords {
  const model::Topology& topology;
  const edges::Edges& edges;

  const std::string& id(model::PlaceIndex place) const { return topology.places[place].id; }
  std::string ways() const;
  std::string slowest() const;
  std::string darkest_loss() const;
  std::string longest_detour() const;

 private:
  std::string alone(const edges::EdgeReach& reach) const;
};

std::string EdgeWords::alone(const edges::EdgeReach& reach) const {
  return reach.shared.empty() ? id(reach.edge)
                              : fmt::format("{} (through {})", id(reach.edge), text::join(reach.shared, " and "));
}

std::string EdgeWords::ways() const {
  std::vector<std::string> none, one;
  int fewest = edges.edges.front().ways;
  for (const edges::EdgeReach& reach : edges.edges) {
    fewest = std::min(fewest, reach.ways);
    if (reach.ways == 0) none.push_back(id(reach.edge));
    if (reach.ways == 1) one.push_back(alone(reach));
  }
  const auto all = static_cast<int>(edges.edges.size());
  if (fewest > 1)
    return fmt::format("{} {} independent paths to a home region.",
                       all == 1 ? id(edges.edges.front().edge) + " has" : fmt::format("All {} have", all),
                       text::number_word(fewest));
  std::string text;
  if (!none.empty()) text = fmt::format("NO HOME SERVES {}. ", text::folded(none, kEdgesNamed));
  if (!one.empty())
    text += fmt::format("{} of {} {} only one path to a home region: {}.", one.size(), all,
                        one.size() == 1 ? "has" : "have", text::folded(one, kEdgesNamed));
  return text;
}

std::string EdgeWords::slowest() const {
  const edges::EdgeReach* slowest = nullptr;
  const auto rtt = [](const edges::EdgeReach& reach) {
    return reach.homes.empty() ? std::nullopt : reach.homes.front().rtt_ms;
  };
  for (const edges::EdgeReach& reach : edges.edges)
    if (rtt(reach) && (slowest == nullptr || *rtt(reach) > *rtt(*slowest))) slowest = &reach;
  if (slowest == nullptr) return "";
  return fmt::format(" The farthest, {}, is {} from {}.", id(slowest->edge), text::milliseconds(*rtt(*slowest)),
                     id(slowest->homes.front().home));
}

/// The loss that leaves most edges dark. A group is named only if nothing smaller leaves one dark: homes in one
/// jurisdiction are often what the law asks for.
std::string EdgeWords::darkest_loss() const {
  const auto dark = [&](const edges::EdgeLoss& loss) {
    std::vector<std::string> ids;
    for (const edges::EdgeServed& served : loss.changed)
      if (!served.way) ids.push_back(id(served.edge));
    return ids;
  };
  const auto rank = [&](const edges::EdgeLoss& loss) {
    return std::pair(!dark(loss).empty() && !is_group(loss), dark(loss).size());
  };
  const auto worst = std::ranges::max_element(edges.losses, {}, rank);
  if (worst == edges.losses.end()) return "";
  if (dark(*worst).empty()) return " No single loss cuts an edge off.";
  return fmt::format(" Losing {} cuts off {}{}.", text::domain_name(worst->id), text::folded(dark(*worst), kEdgesNamed),
                     is_group(*worst) ? "; no smaller loss does" : "");
}

/// The loss that leaves an edge farthest from the home that serves it then.
std::string EdgeWords::longest_detour() const {
  const edges::EdgeLoss* worst = nullptr;
  const edges::EdgeServed* farthest = nullptr;
  for (const edges::EdgeLoss& loss : edges.losses)
    for (const edges::EdgeServed& served : loss.changed) {
      if (!served.way || !served.way->rtt_ms) continue;
      const auto rank = [](const edges::EdgeLoss& of, const edges::EdgeServed& edge) {
        return std::pair(*edge.way->rtt_ms, !is_group(of));
      };
      if (farthest != nullptr && rank(loss, served) <= rank(*worst, *farthest)) continue;
      worst = &loss;
      farthest = &served;
    }
  if (farthest == nullptr) return "";
  const double ms = *farthest->way->rtt_ms;
  const bool missed = edges.rtt && ms > edges.rtt->allowed_ms;
  return fmt::format(
      " Without {}, {} is {} from {}{}.", text::domain_name(worst->id), id(farthest->edge), text::milliseconds(ms),
      id(farthest->way->home),
      missed ? fmt::format(", more than edge_rtt allows ({})", text::milliseconds(edges.rtt->allowed_ms)) : "");
}

}  // namespace

std::optional<Paragraph> edges_paragraph(const rules::Facts& facts) {
  if (facts.edges.edges.empty()) return std::nullopt;
  const EdgeWords words{facts.cluster.topology, facts.edges};
  return Paragraph{words.ways() + words.slowest() + words.darkest_loss() + words.longest_detour(), "Edges.", "", 0};
}

namespace {

/// " Point shop.example to ID.cdn.example; it needs a certificate of its own."; empty without such domains. The zone
/// has the records of those that lie in it.
std::string domains_words(const std::vector<edges::Endpoint>& endpoints, const std::string& zone) {
  constexpr std::size_t most_domains = 3;
  std::vector<std::string> elsewhere, inside;
  for (const edges::Endpoint& endpoint : endpoints) {
    if (endpoint.kind != edges::EndpointKind::domain) continue;
    if (endpoint.name == zone || endpoint.name.ends_with("." + zone))
      inside.push_back(
          fmt::format("{} leads to {} (certificate {})", endpoint.name, endpoint.points_to, endpoint.certificate));
    else
      elsewhere.push_back(fmt::format("{} to {}", endpoint.name, endpoint.points_to));
  }
  std::string text;
  if (!inside.empty()) text += fmt::format(" {}.", text::folded(inside, most_domains));
  if (!elsewhere.empty())
    text += fmt::format(" Point {}; {} a certificate of its own.", text::folded(elsewhere, most_domains),
                        elsewhere.size() == 1 ? "it needs" : "each needs");
  return text;
}

}  // namespace

std::optional<Paragraph> endpoints_paragraph(const rules::Facts& facts) {
  const auto widest = std::ranges::max_element(facts.mesh, {}, &edges::MeshTraffic::leaves_region);
  const bool meshed = widest != facts.mesh.end() && widest->leaves_region > 0;
  if (facts.endpoints.empty() || facts.endpoints.front().kind != edges::EndpointKind::nearest) {
    if (!meshed) return std::nullopt;
    return Paragraph{fmt::format("It takes about {:.0f} % of the requests for {} to another region. A global service "
                                 "with a port in host mode keeps them on the node at which they arrive.",
                                 100 * widest->leaves_region, widest->service),
                     "Routing mesh.", "", 0};
  }
  const edges::Endpoint& nearest = facts.endpoints.front();
  std::string text =
      fmt::format("{} {} (certificate {})", nearest.name,
                  meshed                               ? "enters at the nearest edge or region"
                  : nearest.runs_in == nearest.answers ? "runs at the nearest edge or region"
                                                       : "runs in the nearest region or the nearest edge's home",
                  nearest.certificate);
  const auto region = std::ranges::find(facts.endpoints, edges::EndpointKind::region, &edges::Endpoint::kind);
  if (region != facts.endpoints.end())
    text += fmt::format(", {} only in {} ({}; one for each region)", region->name,
                        facts.cluster.topology.places[region->answers.front()].id, region->certificate);
  if (meshed)
    text += fmt::format(". The routing mesh then takes {:.0f} % of the requests for {} to another region",
                        100 * widest->leaves_region, widest->service);
  return Paragraph{text + "." + domains_words(facts.endpoints, facts.cluster.dns->zone), "Names.", "", 0};
}

}  // namespace planner::report
