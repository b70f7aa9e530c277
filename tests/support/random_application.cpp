// This file generates random hosts and services, writes their spec, and tries every placement.
#include "tests/support/random_application.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <random>

#include "planner/commands/pipeline/assess.hpp"

namespace planner::test {
namespace {

struct ApplicationDice {
  std::mt19937_64 engine;

  int below(int end) { return static_cast<int>(engine() % static_cast<std::uint64_t>(end)); }
  const DrawnHost& one_of(const std::vector<DrawnHost>& hosts) { return hosts[engine() % hosts.size()]; }
};

void add_to_domain(DrawnApplication& drawn, const std::string& id, const std::string& level, const std::string& host) {
  drawn.domains[id].insert(host);
  drawn.levels[id] = level;
}

void draw_hosts(ApplicationDice& dice, DrawnApplication& drawn) {
  const int zones = 2 + dice.below(3);
  for (int zone = 0; zone < zones; ++zone) {
    const std::string region = zone < 2 ? "east" : "west", id = fmt::format("{}.z{}", region, zone);
    drawn.spec += fmt::format("[{}]\nnodes = [\n", id);
    for (int left = 1 + dice.below(3); left > 0; --left) {
      const bool first = drawn.hosts.empty();
      const DrawnHost host{fmt::format("h{}", drawn.hosts.size()), region,       id, first || dice.below(3) == 0,
                           !first && dice.below(8) == 0,           dice.below(2)};
      drawn.spec +=
          fmt::format("{{ hostname = \"{}\", role = \"{}\", availability = \"{}\", labels = {{ tag = \"{}\" }} }},\n",
                      host.name, host.manager ? "manager" : "worker", host.drained ? "drain" : "active", host.tag);
      add_to_domain(drawn, region, "region", host.name);
      add_to_domain(drawn, id, "zone", host.name);
      for (const char* feed : {"feed1", "feed2", "feed3"})
        if (dice.below(3) == 0) add_to_domain(drawn, feed, "domain", host.name);
      drawn.hosts.push_back(host);
    }
    drawn.spec += "]\n";
  }
  drawn.spec += "[domains]\n";
  for (const auto& [id, hosts] : drawn.domains)
    if (drawn.levels[id] == "domain") drawn.spec += fmt::format("{} = [\"{}\"]\n", id, fmt::join(hosts, "\", \""));
}

std::string table_of(const DrawnService& service, std::size_t number) {
  std::string text = fmt::format("[services.{}]\nimage = \"x\"\non = [\"manager\", \"worker\"]\n", service.name);
  text += service.replicas == 0 ? "global = true\n" : fmt::format("replicas = {}\n", service.replicas);
  if (service.max_per_node > 0) text += fmt::format("max_per_node = {}\n", service.max_per_node);
  if (service.tag >= 0) text += fmt::format("where = [\"node.labels.tag == {}\"]\n", service.tag);
  if (!service.zone.empty()) text += fmt::format("where = [\"node.labels.zone == {}\"]\n", service.zone);
  if (service.host_port)
    text += fmt::format("ports = [{{ target = 80, published = {}, mode = \"host\" }}]\n", 8000 + number);
  if (service.volume && service.replicas == 0) text += "data = \"node\"\n";  // Otherwise it would be an agent.
  if (service.volume) text += fmt::format("volumes = [\"{}:/data\"]\n", service.name);
  return text;
}

void draw_services(ApplicationDice& dice, DrawnApplication& drawn) {
  const int voting = 1 + dice.below(2);
  std::vector<std::string> voters;
  for (int number = 0; number < voting + 3; ++number) {
    DrawnService service;
    service.name = fmt::format("s{}", number);
    service.replicas = dice.below(4);
    service.max_per_node = service.replicas == 0 ? 0 : dice.below(3);
    const int pin = dice.below(3);
    if (pin == 0) service.tag = dice.one_of(drawn.hosts).tag;
    if (pin == 1) service.zone = dice.one_of(drawn.hosts).zone;
    service.host_port = dice.below(5) == 0;
    service.volume = dice.below(2) == 0;
    service.votes = number < voting;
    if (service.votes) voters.push_back(service.name);
    drawn.spec += table_of(service, drawn.services.size());
    drawn.services.push_back(service);
  }
  for (int more = 1 + dice.below(2); more > 0; --more) drawn.outside.push_back(dice.one_of(drawn.hosts).name);
  drawn.spec += fmt::format("[quorums.q]\nservices = [\"{}\"]\nmembers = [\"{}\"]\n", fmt::join(voters, "\", \""),
                            fmt::join(drawn.outside, "\", \""));
}

std::vector<std::string> hosts_for(const DrawnApplication& drawn, const DrawnService& service) {
  std::vector<std::string> names;
  for (const DrawnHost& host : drawn.hosts)
    if (!host.drained && (service.tag < 0 || host.tag == service.tag) &&
        (service.zone.empty() || host.zone == service.zone))
      names.push_back(host.name);
  return names;
}

int left_of(const std::vector<std::string>& hosts, const HostNames& lost) {
  return static_cast<int>(std::ranges::count_if(hosts, [&](const std::string& host) { return !lost.contains(host); }));
}

}  // namespace

DrawnApplication draw_application(std::uint64_t seed) {
  ApplicationDice dice{std::mt19937_64(seed)};
  DrawnApplication drawn;
  draw_hosts(dice, drawn);
  draw_services(dice, drawn);
  return drawn;
}

model::Cluster open_application(const std::string& spec) {
  pipeline::Opened opened = pipeline::open_layout(spec, "spec.toml", {});
  INFO((opened.errors.empty() ? "" : opened.errors.front().message));
  REQUIRE(opened.cluster.has_value());
  return std::move(*opened.cluster);
}

std::vector<std::vector<std::string>> all_placements(const DrawnApplication& drawn, const DrawnService& service) {
  const std::vector<std::string> hosts = hosts_for(drawn, service);
  if (service.replicas == 0) return {hosts};
  const int limit = service.host_port ? 1 : service.max_per_node > 0 ? service.max_per_node : service.replicas;
  std::vector<std::vector<std::string>> placements{{}};
  for (int task = 0; task < service.replicas; ++task) {
    std::vector<std::vector<std::string>> longer;
    for (const std::vector<std::string>& placement : placements)
      for (const std::string& host : hosts)
        if (std::ranges::count(placement, host) < limit) longer.emplace_back(placement).push_back(host);
    if (!longer.empty()) placements = std::move(longer);  // If no host is eligible, the task stays pending.
  }
  return placements;
}

QuorumByForce quorum_by_force(const DrawnApplication& drawn, const HostNames& lost) {
  QuorumByForce result{static_cast<int>(drawn.outside.size())};
  std::set<int> sums{left_of(drawn.outside, lost)};
  for (const DrawnService& service : drawn.services) {
    if (!service.votes) continue;
    result.members += service.replicas == 0 ? static_cast<int>(hosts_for(drawn, service).size()) : service.replicas;
    std::set<int> more;
    for (const std::vector<std::string>& placement : all_placements(drawn, service))
      for (const int sum : sums) more.insert(sum + left_of(placement, lost));
    sums = std::move(more);
  }
  result.least_left = *sums.begin();
  result.most_left = *sums.rbegin();
  return result;
}

bool managers_stop(const DrawnApplication& drawn, const HostNames& lost) {
  std::vector<std::string> managers;
  for (const DrawnHost& host : drawn.hosts)
    if (host.manager) managers.push_back(host.name);
  return 2 * left_of(managers, lost) <= std::ssize(managers);
}

bool service_may_stop(const DrawnApplication& drawn, const DrawnService& service, const HostNames& lost) {
  if (service.replicas > 0 && !service.volume && !managers_stop(drawn, lost) &&
      left_of(hosts_for(drawn, service), lost) > 0)
    return false;
  return std::ranges::any_of(all_placements(drawn, service), [&](const auto& placement) {
    // Each task of a global service has its own volume, so all tasks are needed, unless the service may form a cluster
    // with replicated services that have volumes.
    const auto may_be_member = [](const DrawnService& each) { return each.volume && !each.votes && each.replicas > 0; };
    const bool needs_all = service.replicas == 0 && service.volume && !service.votes &&
                           std::ranges::count_if(drawn.services, may_be_member) < 2;
    return left_of(placement, lost) < (needs_all ? left_of(placement, {}) : 1);
  });
}

}  // namespace planner::test
