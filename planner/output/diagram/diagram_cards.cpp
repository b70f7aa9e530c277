// What the cards say.
#include "planner/output/diagram/diagram_cards.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <cmath>

#include "planner/analysis/failure/failure.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/diagram/diagram_words.hpp"

namespace planner::diagram {
namespace {

constexpr int kCardPlaces = 400;  // cards and rows that fit into 300 kB
constexpr std::size_t kCardRows = 24;
constexpr std::size_t kCardLinks = 4;
constexpr std::size_t kCardResidents = 6;

struct Cards {
  const Diagram& diagram;
  model::Level deepest;
  int left = kCardPlaces;
  IndexedVector<model::PlaceIndex, std::vector<std::string>> links = {};  // by region: "eu.fra 95 ms"

  const model::Place& place(model::PlaceIndex index) const { return diagram.cluster.topology.places[index]; }
};

/// "eu.fra 95 ms", held together by no-break spaces.
std::string reached(const std::string& id, const std::string& time) {
  std::string words = id;
  if (!time.empty()) words += ' ' + time;
  return boost::replace_all_copy(words, " ", "\u00A0");
}

void add_edge_notes(const Cards& cards, model::PlaceIndex index, Card& card) {
  const std::vector<edges::EdgeAfter>& edges = cards.diagram.edges;
  const auto edge = std::ranges::lower_bound(edges, index, {}, [](const edges::EdgeAfter& e) { return e.served.edge; });
  if (edge == edges.end() || edge->served.edge != index || !edge->up) return;
  const bool moved = edge->before && (!edge->served.way || edge->served.way->home != edge->before->home);
  if (!edge->served.way) {
    card.notes.push_back({"DARK: no home serves it", kAlarmLook});
    return;
  }
  const edges::WayHome& way = *edge->served.way;
  card.notes.push_back({(moved ? "NOW SERVED BY " : "served by ") +
                            reached(cards.place(way.home).id, time_words(way.rtt_ms, way.estimated)),
                        moved ? kPlainLook : kSmallLook});
  std::vector<std::string> others;
  for (const model::PlaceIndex home : cards.place(index).home)
    if (home != edge->served.way->home && !cards.diagram.places[home].down) others.push_back(cards.place(home).id);
  if (!others.empty()) card.notes.push_back({"else " + text::folded(others, 3), kSmallLook});
}

void add_notes(const Cards& cards, model::PlaceIndex index, Card& card) {
  const Shown& shown = cards.diagram.places[index];
  if (shown.fatal)
    card.notes.push_back({fmt::format("no quorum without {}", text::domain_name(cards.place(index).id)), kAlarmLook});
  const model::Topology& topology = cards.diagram.cluster.topology;
  for (const model::PlaceIndex zone : cards.place(index).children)
    if (cards.diagram.places[zone].fatal && card.notes.size() < kCardLinks)
      card.notes.push_back({fmt::format("no quorum without {}", text::domain_name(cards.place(zone).id)), kAlarmLook});
  for (const auto& [weak, words] : cards.diagram.weak_places)
    if (card.notes.size() < kCardLinks &&
        (failure::place_inside(topology, weak, index) || failure::place_inside(topology, index, weak)))
      card.notes.push_back({words, kAlarmLook});
  if (const int lost = shown.nodes.total() - shown.up.total(); lost > 0 && !shown.down)
    card.notes.push_back({text::counted(lost, "node") + " down", kAlarmLook});
  if (cards.place(index).edge)
    add_edge_notes(cards, index, card);
  else if (!cards.links[index].empty() && !shown.down)
    card.notes.push_back({"links: " + text::folded(cards.links[index], kCardLinks), kSmallLook});
}

/// "3 zones"; "all" for a place without places inside.
std::string inside_words(const Cards& cards, const model::Place& place) {
  if (place.children.empty()) return "all";
  return text::counted(static_cast<int>(place.children.size()),
                       model::name_of(cards.place(place.children.front()).level));
}

/// A home gets the users of its edges too.
void add_users(const Cards& cards, model::PlaceIndex index, Card& card) {
  const geodns::RegionLoad* now = geodns::load_in(cards.diagram.load, index);
  if (now == nullptr) return;
  const geodns::RegionLoad* before = geodns::load_in(cards.diagram.load_before, index);
  const std::string share = share_words(now->users), was = share_words(before == nullptr ? 0 : before->users);
  card.notes.push_back({fmt::format("gets {} of the users", share), kPlainLook});
  if (share != was) card.notes.push_back({fmt::format("before the failure: {}", was), kSmallLook});
}

/// Those that are in this place; with `inside`, also those in the places inside it.
std::string residents_in(const Cards& cards, model::PlaceIndex index, bool inside) {
  const std::vector<Resident>& all = cards.diagram.residents;
  std::vector<Resident> sums;
  for (auto each = std::ranges::lower_bound(all, index, {}, &Resident::place); each != all.end(); ++each) {
    if (inside ? !failure::place_inside(cards.diagram.cluster.topology, each->place, index) : each->place != index)
      break;
    const auto same = std::ranges::find_if(
        sums, [&](const Resident& sum) { return sum.name == each->name && (sum.count == 0) == (each->count == 0); });
    if (same == sums.end())
      sums.push_back(*each);
    else
      same->count += each->count;
  }
  std::vector<std::string> words;
  for (const Resident& sum : sums) words.push_back(resident_words(sum));
  return words.empty() ? "" : text::folded(words, kCardResidents);
}

Card card_of(Cards& cards, model::PlaceIndex index) {
  const model::Place& place = cards.place(index);
  const Shown& shown = cards.diagram.places[index];
  Card card{place.id, shown.down ? "DOWN" : place.edge ? "edge" : "", shown.down, {}, {}};
  --cards.left;
  const bool opened =
      cards.deepest >= model::Level::zone && place.level == model::Level::region && place.children.size() <= kCardRows;
  if (opened) {
    cards.left -= static_cast<int>(place.children.size());
    for (const model::PlaceIndex zone : place.children) {
      const std::size_t racks = cards.place(zone).children.size();
      card.rows.push_back(
          {racks == 0 ? cards.place(zone).name
                      : fmt::format("{} ({})", cards.place(zone).name, text::counted(static_cast<int>(racks), "rack")),
           cards.diagram.places[zone], residents_in(cards, zone, true)});
    }
    if (const std::string own = residents_in(cards, index, false); !own.empty())
      card.notes.push_back({"in any zone: " + own, kResidentLook});
  } else {
    card.rows.push_back({inside_words(cards, place), shown, residents_in(cards, index, true)});
  }
  add_notes(cards, index, card);
  add_users(cards, index, card);
  return card;
}

CardFrame group_frame(Cards& cards, model::PlaceIndex index) {
  const Shown& shown = cards.diagram.places[index];
  CardFrame frame{cards.place(index).id,
                  shown.down    ? "DOWN"
                  : shown.fatal ? "no quorum without it"
                                : "",
                  shown.down,
                  {}};
  if (cards.deepest == model::Level::group) {
    frame.cards.push_back(card_of(cards, index));
    return frame;
  }
  for (const model::PlaceIndex region : cards.place(index).children)
    if (cards.left > 0) frame.cards.push_back(card_of(cards, region));
  return frame;
}

CardFrame declared_frame(Cards& cards) {
  CardFrame frame{"Fail together, across locations", "", false, {}};
  const model::Topology& topology = cards.diagram.cluster.topology;
  for (const Declared& declared : cards.diagram.declared) {
    if (--cards.left < 0) break;
    const model::FailureDomain& domain = topology.domains[declared.domain];
    Card card{domain.id, declared.shown.down ? "DOWN" : "", declared.shown.down, {{"all", declared.shown}}, {}};
    const std::vector<std::string> whole = outermost_places(topology, domain);
    if (!whole.empty()) card.notes.push_back({text::folded(whole, kCardLinks), kSmallLook});
    if (declared.shown.fatal) card.notes.push_back({"no quorum without it", kAlarmLook});
    if (!declared.stops.empty()) card.notes.push_back({declared.stops, kAlarmLook});
    frame.cards.push_back(std::move(card));
  }
  return frame;
}

/// The nearest first, so that a shortened list has those.
void list_links(Cards& cards) {
  cards.links.resize(cards.diagram.places.size());
  std::vector<Connection> links = cards.diagram.connections;
  std::ranges::stable_sort(links, {}, [](const Connection& link) { return link.rtt_ms.value_or(INFINITY); });
  for (const Connection& link : links) {
    if (cards.place(link.from).edge || cards.place(link.to).edge) continue;
    const std::string time = link.up ? time_words(link.rtt_ms, link.estimated) : "(down)";
    cards.links[link.from].push_back(reached(cards.place(link.to).id, time));
    cards.links[link.to].push_back(reached(cards.place(link.from).id, time));
  }
}

}  // namespace

std::vector<CardFrame> cards_of(const Diagram& diagram) {
  const model::Topology& topology = diagram.cluster.topology;
  Cards cards{diagram, readable_depth(topology, kCardPlaces)};
  list_links(cards);
  std::vector<CardFrame> frames;
  int places = 0, drawn = 0;
  for (const model::PlaceIndex i : topology.places.indices()) {
    if (topology.places[i].parent) continue;
    ++places;
    if (cards.left <= 0) continue;
    ++drawn;
    if (topology.places[i].level == model::Level::group) {
      frames.push_back(group_frame(cards, i));
      continue;
    }
    if (frames.empty() || !frames.back().title.empty()) frames.push_back({});
    frames.back().cards.push_back(card_of(cards, i));
  }
  if (!diagram.declared.empty() && cards.left > 0) frames.push_back(declared_frame(cards));
  if (places > drawn)
    frames.push_back(
        {"", "", false, {{fmt::format("and {} more locations, not drawn", places - drawn), "", false, {}, {}}}});
  return frames;
}

}  // namespace planner::diagram
