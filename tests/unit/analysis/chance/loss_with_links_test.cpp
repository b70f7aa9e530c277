#include "planner/analysis/chance/loss_with_links.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <numeric>

#include "planner/analysis/chance/loss_probability.hpp"
#include "planner/base/text/index.hpp"
#include "tests/unit/analysis/chance/exact_states.hpp"
#include "tests/support/random_cases.hpp"

namespace planner::test::loss_with_links_test {
namespace {

// The most managers on one side: follows links until nothing new is reached.
int heaviest_side(const links::Routing& routing, const std::vector<bool>& part_down, const std::vector<bool>& link_down,
                  const std::vector<bool>& lost) {
  std::vector<bool> site_up(at(routing.sites), false);
  for (std::size_t part = 0; part < part_down.size(); ++part)
    if (!part_down[part]) site_up[at(routing.site_of_part[part])] = true;
  std::vector<int> side(at(routing.sites));
  std::iota(side.begin(), side.end(), 0);
  const auto reaches = [&](int part) { return part < 0 || !part_down[at(part)]; };
  for (bool changed = true; changed;) {
    changed = false;
    for (std::size_t link = 0; link < routing.links.size(); ++link)
      for (const links::Join& join : routing.links[link].joins) {
        if (link_down[link] || !site_up[at(join.from)] || !site_up[at(join.to)]) continue;
        if (!reaches(join.from_part) || !reaches(join.to_part)) continue;
        const int lower = std::min(side[at(join.from)], side[at(join.to)]);
        if (side[at(join.from)] != lower || side[at(join.to)] != lower) changed = true;
        side[at(join.from)] = side[at(join.to)] = lower;
      }
  }
  std::vector<int> managers(at(routing.sites), 0);
  for (std::size_t manager = 0; manager < lost.size(); ++manager) {
    const int part = routing.part_of_manager[manager];
    if (!lost[manager] && !part_down[at(part)]) ++managers[at(side[at(routing.site_of_part[at(part)])])];
  }
  return *std::max_element(managers.begin(), managers.end());
}

Exact exact_loss_with_links(const chance::LossModel& model, const links::Routing& routing) {
  std::vector<double> p = events_of(model);
  const std::size_t first_link = p.size();
  for (const links::RoutingLink& link : routing.links) p.push_back(link.p);
  const int majority = static_cast<int>(model.manager_p.size()) / 2 + 1;
  return exact_probability(p, [&](const std::vector<bool>& happened) {
    std::vector<bool> part_down(routing.site_of_part.size(), false);
    for (std::size_t d = 0; d < model.domains.size(); ++d)
      for (const int part : model.domains[d].parts)
        if (happened[model.manager_p.size() + d]) part_down[at(part)] = true;
    const std::vector<bool> link_down(happened.begin() + static_cast<std::ptrdiff_t>(first_link), happened.end());
    return heaviest_side(routing, part_down, link_down, lost_managers(model, happened)) < majority;
  });
}

struct Linked {
  chance::LossModel model;
  links::Routing routing;
};

void add_domain(Linked& linked, std::vector<int> parts, double p) {
  chance::FallibleDomain domain{{}, p, std::move(parts)};
  for (int manager = 0; manager < static_cast<int>(linked.model.manager_p.size()); ++manager)
    if (std::count(domain.parts.begin(), domain.parts.end(), linked.routing.part_of_manager[at(manager)]) > 0)
      domain.managers.push_back(manager);
  linked.model.domains.push_back(domain);
}

std::vector<int> parts_of_site(const links::Routing& routing, int site) {
  std::vector<int> parts;
  for (int part = 0; part < static_cast<int>(routing.site_of_part.size()); ++part)
    if (routing.site_of_part[at(part)] == site) parts.push_back(part);
  return parts;
}

void add_random_domains(Linked& linked, std::mt19937& random, int domains) {
  const links::Routing& routing = linked.routing;
  for (int d = 0; d < domains; ++d) {
    const int site = pick(random, routing.sites);
    std::vector<int> parts = parts_of_site(routing, site);
    switch (pick(random, 6)) {
      case 0:
      case 1: parts = {parts[at(pick(random, static_cast<int>(parts.size())))]}; break;
      case 2: break;
      case 3:  // two sites at once
        for (const int part : parts_of_site(routing, (site + 1) % routing.sites)) parts.push_back(part);
        break;
      case 4:  // a provider: any parts
        parts.clear();
        for (int part = 0; part < static_cast<int>(routing.site_of_part.size()); ++part)
          if (pick(random, 2) == 0) parts.push_back(part);
        break;
      default:  // a rack or an image version: managers without a place
        parts.clear();
        break;
    }
    std::sort(parts.begin(), parts.end());
    parts.erase(std::unique(parts.begin(), parts.end()), parts.end());
    add_domain(linked, parts, random_p(random));
    if (parts.empty())
      for (int manager = 0; manager < static_cast<int>(linked.model.manager_p.size()); ++manager)
        if (pick(random, 2) == 0) linked.model.domains.back().managers.push_back(manager);
  }
}

links::Join random_join(const links::Routing& routing, std::mt19937& random) {
  const int from = pick(random, routing.sites);
  links::Join join{from, (from + 1 + pick(random, routing.sites - 1)) % routing.sites};
  const auto part_of = [&](int site) {
    const std::vector<int> parts = parts_of_site(routing, site);
    return pick(random, 4) > 0 ? -1 : parts[at(pick(random, static_cast<int>(parts.size())))];
  };
  join.from_part = part_of(join.from);
  join.to_part = part_of(join.to);
  return join;
}

Linked random_linked(std::mt19937& random) {
  Linked linked;
  links::Routing& routing = linked.routing;
  routing.sites = 1 + pick(random, 5);
  for (int site = 0; site < routing.sites; ++site)
    for (int part = pick(random, 3) == 0 ? 2 : 1; part > 0; --part) routing.site_of_part.push_back(site);
  const int managers = 1 + pick(random, 5);
  for (int manager = 0; manager < managers; ++manager) {
    routing.part_of_manager.push_back(pick(random, static_cast<int>(routing.site_of_part.size())));
    linked.model.manager_p.push_back(random_p(random));
  }
  linked.model.fatal = managers - (managers / 2 + 1) + 1;
  const int links = routing.sites == 1 ? 0 : pick(random, 7);
  for (int link = 0; link < links; ++link) {
    links::RoutingLink one{{random_join(routing, random)}, pick(random, 3) == 0 ? 0 : random_p(random)};
    if (pick(random, 6) == 0) one.joins.push_back(random_join(routing, random));
    if (pick(random, 12) == 0) one.joins.clear();
    routing.links.push_back(one);
  }
  add_random_domains(linked, random, pick(random, 13 - managers - links));
  return linked;
}

// A full mesh of sites with one part and one manager each.
Linked mesh(int sites, double site_p, double manager_p, double link_p) {
  Linked linked;
  linked.routing.sites = sites;
  for (int site = 0; site < sites; ++site) {
    linked.routing.site_of_part.push_back(site);
    linked.routing.part_of_manager.push_back(site);
    linked.model.manager_p.push_back(manager_p);
    for (int other = 0; other < site; ++other) linked.routing.links.push_back({{{other, site}}, link_p});
  }
  linked.model.fatal = (sites + 1) / 2;
  for (int site = 0; site < sites; ++site) add_domain(linked, {site}, site_p);
  return linked;
}

}  // namespace

TEST_CASE("the loss with links equals the sum over all states, to twelve digits") {
  std::mt19937 random(20260301);
  int cut_off = 0, parts = 0, small = 0;
  for (int round = 0; round < test::cases(400); ++round) {
    const auto [model, routing] = random_linked(random);
    const Exact exact = exact_loss_with_links(model, routing);
    const chance::LossWithLinks loss = chance::loss_with_links(model, routing);
    CAPTURE(round);
    REQUIRE(loss.probability);
    CHECK(is_near(*loss.probability, exact));
    if (exact > exact_loss(model)) ++cut_off;
    if (exact > 0 && exact < Exact(1e-10)) ++small;
    if (routing.site_of_part.size() > at(routing.sites)) ++parts;
  }
  CHECK(cut_off > 100);
  CHECK(parts > 100);
  CHECK(small > 5);
}

TEST_CASE("a full mesh of reliable links gives the loss without links") {
  std::mt19937 random(20260302);
  for (int round = 0; round < test::cases(200); ++round) {
    Linked linked = random_linked(random);
    linked.routing.links.clear();
    for (int site = 0; site < linked.routing.sites; ++site)
      for (int other = 0; other < site; ++other) linked.routing.links.push_back({{{other, site}}, 0});
    const double without = chance::loss_probability(linked.model).probability;
    const chance::LossWithLinks with = chance::loss_with_links(linked.model, linked.routing);
    REQUIRE(with.probability);
    CHECK(is_near(*with.probability, Exact(without)));
  }
}

TEST_CASE("losing a central site stops the quorum, though it has only one of three managers") {
  Linked row = mesh(3, 0, 0, 0);
  row.routing.links = {{{{0, 1}}, 0}, {{{1, 2}}, 0}};
  row.model.domains[1].p = 0.01;
  CHECK(*chance::loss_with_links(row.model, row.routing).probability == 0.01);
  CHECK(chance::loss_probability(row.model).probability == 0);
  // A link that needs one of the two zones in the middle.
  row.routing.site_of_part = {0, 1, 2, 1};
  row.routing.links[0].joins[0].to_part = 3;
  row.model.domains[1].p = 0;
  add_domain(row, {3}, 0.25);
  CHECK(*chance::loss_with_links(row.model, row.routing).probability == 0);  // 1 and 2 are still a majority
  row.routing.links[1].joins[0].from_part = 3;
  CHECK(*chance::loss_with_links(row.model, row.routing).probability == 0.25);
}

TEST_CASE("a mesh of unreliable links keeps the digits of a very small loss") {
  const Linked four = mesh(4, 1e-6, 1e-5, 1e-4);
  CHECK(is_near(*chance::loss_with_links(four.model, four.routing).probability,
                exact_loss_with_links(four.model, four.routing)));
  // With three sites, one other is enough: all three links, or two of the unreliable parts.
  const Linked three = mesh(3, 0, 0, 1e-9);
  CHECK(*chance::loss_with_links(three.model, three.routing).probability == doctest::Approx(1e-27).epsilon(1e-12));
}

TEST_CASE("the slowest models finish, and a limit is reported") {
  const Linked six = mesh(6, 1e-4, 1e-3, 1e-3);  // 15 links
  REQUIRE(chance::loss_with_links(six.model, six.routing).probability);
  CHECK_FALSE(chance::loss_with_links(six.model, six.routing, 1000).probability);
  CHECK(chance::loss_with_links(six.model, six.routing, 1000).absent_since.find("too many states") == 0);
  const Linked seven = mesh(7, 1e-4, 1e-3, 1e-3);  // 21 links
  const chance::LossWithLinks absent = chance::loss_with_links(seven.model, seven.routing);
  CHECK_FALSE(absent.probability);
  CHECK(absent.absent_since == "21 fallible links, more than 20");
  Linked twenty = seven;
  twenty.routing.links[4].p = 0;
  CHECK(chance::loss_with_links(twenty.model, twenty.routing).probability);
}

}  // namespace planner::test::loss_with_links_test
