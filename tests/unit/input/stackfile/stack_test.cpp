#include "planner/input/stackfile/stack.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <set>

#include "planner/base/docker/constraint.hpp"
#include "planner/input/stackfile/placeholder_services.hpp"
#include "planner/input/stackfile/swarm_terms.hpp"
#include "tests/support/layout.hpp"

namespace planner::test::stack_test {

using Strings = std::vector<std::string>;

namespace {

model::Service service_on(std::vector<model::Role> on, std::string name = "app") {
  model::Service service;
  service.name = std::move(name);
  service.image = "app:1";
  service.on = std::move(on);
  service.preferences = {"node.labels.zone"};
  return service;
}

model::Service strict(int replicas) {
  model::Service service = service_on({model::Role::worker});
  service.replicas = replicas;
  service.strict_zone = true;
  return service;
}

model::Cluster three_zones() {
  return test::layout({{"fra.a", 1, 1, 2, 0}, {"fra.b", 1, 1, 2, 0}, {"fra.c", 1, 1, 2, 0}});
}

model::Service only(const model::Cluster& cluster, const model::Service& service) {
  model::Cluster copy = cluster;
  copy.services = {service};
  const stackfile::Stack stack = stackfile::make_stack(copy);
  REQUIRE(stack.services.size() == 1);
  return stack.services[0];
}

Strings names_of(const stackfile::Stack& stack) {
  Strings names;
  for (const model::Service& each : stack.services) names.push_back(each.name);
  return names;
}

stackfile::Stack stack_of(model::Cluster cluster, std::vector<model::Service> services) {
  cluster.services = std::move(services);
  return stackfile::make_stack(cluster);
}

}  // namespace

TEST_CASE("one role is a constraint, several are the exclusion of the others") {
  const model::Cluster cluster = three_zones();
  CHECK(values_of(only(cluster, service_on({model::Role::worker})).constraints) ==
        Strings{"node.labels.role == worker"});
  CHECK(values_of(only(cluster, service_on({model::Role::loadbalancer, model::Role::worker})).constraints) ==
        Strings{"node.labels.role != manager"});
  CHECK(only(cluster, service_on({model::Role::manager, model::Role::loadbalancer, model::Role::worker}))
            .constraints.empty());
  const model::Cluster without_balancers = test::layout({{"fra.a", 1, 0, 2, 0}});
  CHECK(only(without_balancers, service_on({model::Role::manager, model::Role::worker})).constraints.empty());
}

TEST_CASE("architectures are compared with the kernel's names") {
  model::Cluster cluster = three_zones();
  model::Service service = service_on({model::Role::worker});
  service.arch = {"arm64"};
  CHECK(only(cluster, service).constraints.back() == "node.platform.arch == aarch64");
  service.arch = {"amd64", "arm64"};
  CHECK(values_of(only(cluster, service).constraints) == Strings{"node.labels.role == worker"});
  cluster.topology.pools[model::PoolIndex(0)].arch = "riscv64";
  cluster.topology.pools[model::PoolIndex(1)].arch = "amd64";
  CHECK(values_of(only(cluster, service).constraints) ==
        Strings{"node.labels.role == worker", "node.platform.arch != riscv64"});
}

TEST_CASE("the user's constraints come second, and all follow Swarm's syntax") {
  model::Service service = service_on({model::Role::worker});
  service.constraints = {"node.labels.disk == ssd"};
  service.arch = {"amd64"};
  const model::Service placed = only(three_zones(), service);
  CHECK(values_of(placed.constraints) ==
        Strings{"node.labels.role == worker", "node.labels.disk == ssd", "node.platform.arch == x86_64"});
  for (const std::string& constraint : values_of(placed.constraints)) CHECK(docker::parse_constraint(constraint));
}

TEST_CASE("spread becomes preferences, outermost first, except for global services") {
  model::Service service = service_on({model::Role::worker});
  service.preferences = {"node.labels.region", "node.labels.zone"};
  CHECK(values_of(only(three_zones(), service).preferences) == Strings{"node.labels.region", "node.labels.zone"});
  service.mode = "global";
  CHECK(only(three_zones(), service).preferences.empty());
}

TEST_CASE("per_zone becomes one service in each zone with an eligible node") {
  model::Cluster cluster =
      test::layout({{"us.west.a", 1, 0, 2, 0}, {"us.west.b", 1, 0, 0, 0}, {"eu.north.a", 1, 0, 2, 0}});
  model::Service service = service_on({model::Role::worker});
  service.per_zone = true;
  service.replicas = 3;
  service.networks = {{"back"}};
  const stackfile::Stack stack = stack_of(cluster, {service});
  CHECK(names_of(stack) == Strings{"app-us-west-a", "app-eu-north-a"});
  for (const model::Service& part : stack.services) {
    CHECK(part.replicas == 3);
    CHECK(values_of(stackfile::attachments_of(part).at(0).aliases) == Strings{"app"});
    CHECK(part.preferences.empty());
    CHECK((part.mode == "replicated" && !part.per_zone));
  }
  CHECK(values_of(stack.services[1].constraints) ==
        Strings{"node.labels.role == worker", "node.labels.zone == eu.north.a"});
}

TEST_CASE("eligible nodes are active and satisfy the user's constraints") {
  model::Cluster cluster = three_zones();
  model::Service service = strict(4);
  const auto zones = [&] { return names_of(stack_of(cluster, {service})); };
  service.constraints = {"node.labels.disk == ssd"};
  for (model::Pool& pool : cluster.topology.pools)
    if (pool.role == model::Role::worker && cluster.topology.places[pool.place].id == "fra.b")
      pool.labels = {{"disk", "SSD"}};
  CHECK(zones() == Strings{"app-fra-b"});
  service.constraints = {"node.hostname != fra-a-worker-1", "node.labels.zone != fra.c"};
  CHECK(zones() == Strings{"app-fra-a", "app-fra-b"});
  service.constraints = {"node.role == manager"};
  CHECK(zones() == Strings{"app"});
  CHECK(stack_of(cluster, {service}).notes.size() == 1);
  service.constraints = {};
  for (model::Pool& pool : cluster.topology.pools)
    if (pool.place == cluster.topology.pools[model::PoolIndex(0)].place) pool.availability = model::Availability::drain;
  CHECK(zones() == Strings{"app-fra-b", "app-fra-c"});
}

TEST_CASE("strict_zone divides replicas evenly, with the remainder in the first zones") {
  for (int replicas = 0; replicas <= 10; ++replicas) {
    const stackfile::Stack stack = stack_of(three_zones(), {strict(replicas)});
    REQUIRE(stack.services.size() == 3);
    const int a = stack.services[0].count(), b = stack.services[1].count(), c = stack.services[2].count();
    CHECK(a + b + c == replicas);
    CHECK((a >= b && b >= c && a - c <= 1));
  }
}

TEST_CASE("several parts cannot publish one ingress port, but other ports") {
  model::Service service = strict(3);
  service.ports = {{80, 8080, "tcp", "ingress"}, {81, {}, "tcp", "ingress"}, {82, 8082, "udp", "host"}};
  const stackfile::Stack stack = stack_of(three_zones(), {service});
  for (const model::Service& part : stack.services) {
    REQUIRE(part.ports.size() == 2);
    CHECK(part.ports[0].target == 81);
    CHECK(part.ports[1].target == 82);
  }
  REQUIRE(stack.notes.size() == 1);
  CHECK(stack.notes[0].find("8080/tcp is not published") != std::string::npos);
  const stackfile::Stack alone = stack_of(test::layout({{"fra.a", 1, 0, 2, 0}}), {service});
  CHECK(alone.services.at(0).ports.size() == 3);
  CHECK(alone.notes.empty());
}

TEST_CASE("names of parts have at most 63 characters and are unique for any zone names") {
  const std::string deep(32, 'z');
  model::Cluster cluster = test::layout({{"us." + deep + "." + deep + "1", 0, 0, 1, 0},
                                         {"us." + deep + "." + deep + "2", 0, 0, 1, 0},
                                         {"x.a.b-c", 0, 0, 1, 0},
                                         {"x.a-b.c", 0, 0, 1, 0},
                                         {"x.a-b.D-", 0, 0, 1, 0}});
  cluster.name = std::string(40, 'n');
  std::vector<model::Service> services = {strict(5), service_on({model::Role::worker}, "APP-x-a-b-d")};
  services[0].name = "app";
  const stackfile::Stack stack = stack_of(cluster, services);
  CHECK(stack.services.size() == 6);
  std::set<std::string> seen;
  for (const model::Service& each : stack.services) {
    INFO(each.name);
    CHECK(cluster.name.size() + 1 + each.name.size() <= 63);
    CHECK(std::isalnum(static_cast<unsigned char>(each.name.back())));
    CHECK(each.name.find('.') == std::string::npos);
    std::string lower = each.name;
    std::transform(lower.begin(), lower.end(), lower.begin(), [](unsigned char c) { return std::tolower(c); });
    CHECK(seen.insert(lower).second);
  }
  CHECK(stack.services[5].name == "APP-x-a-b-d");
  CHECK(names_of(stack_of(cluster, services)) == names_of(stack));
  std::swap(services[0], services[1]);
  CHECK(names_of(stack_of(cluster, services)).back() == stack.services[4].name);
}

TEST_CASE("a part keeps its plain name as long as the engine takes it") {
  model::Cluster cluster = three_zones();
  cluster.name = "shop";
  const auto first_part = [&](std::size_t length) {
    cluster.services = {strict(3)};
    cluster.services[0].name = std::string(length, 'a');
    return stackfile::make_stack(cluster).services.at(0).name;
  };
  const std::size_t longest = 63 - std::string("shop_").size() - std::string("-fra-a").size();
  CHECK(first_part(longest) == std::string(longest, 'a') + "-fra-a");
  CHECK(first_part(longest + 1) != std::string(longest + 1, 'a') + "-fra-a");
}

TEST_CASE("the stack has the objects that services use, sorted, and the MTU of the underlay") {
  model::Cluster cluster = three_zones();
  cluster.network.mtu = 1420;
  model::Service service = service_on({model::Role::worker});
  service.networks = {{"front"}, {"back"}};
  service.volumes = {{"volume", "data", "/d", false}, {"bind", "/srv", "/s", false}, {"volume", "", "/anon", false}};
  service.secrets = {{"key", "", "", "", {}}};
  service.configs = {{"site", "", "", "", {}}};
  const stackfile::Stack stack = stack_of(cluster, {service, service_on({model::Role::manager}, "other")});
  CHECK(stack.networks == Strings{"back", "front"});
  CHECK(stack.volumes == Strings{"data"});
  CHECK(stack.secrets == Strings{"key"});
  CHECK(stack.configs == Strings{"site"});
  CHECK(stack.mtu == 1420);
}

TEST_CASE("placeholder services run where the layout has room for them") {
  const auto roles = [](const model::Cluster& cluster) {
    const std::vector<model::Service> services = stackfile::placeholder_services(cluster.topology);
    REQUIRE(services.size() == 2);
    CHECK(services[0].placeholder);
    CHECK(services[1].image.has_variable());
    return std::pair(services[0].on.at(0), services[1].on.at(0));
  };
  CHECK(roles(test::documents_layout()) == std::pair(model::Role::loadbalancer, model::Role::worker));
  CHECK(roles(test::layout({{"fra.a", 1, 0, 2, 0}})) == std::pair(model::Role::worker, model::Role::worker));
  CHECK(roles(test::layout({{"fra.a", 1, 0, 0, 0}})) == std::pair(model::Role::manager, model::Role::manager));
  CHECK(roles(test::layout({{"fra.a", 0, 1, 0, 4}})) == std::pair(model::Role::service, model::Role::service));
  CHECK(stackfile::placeholder_services(test::documents_layout().topology)[1].count() == 8);
  CHECK(stackfile::placeholder_services(test::layout({{"fra.a", 1, 0, 2, 0}}).topology)[1].count() == 2);
}

TEST_CASE("outside a Swarm there is no placement") {
  model::Cluster cluster = test::layout({{"fra.a", 0, 1, 0, 4}, {"fra.b", 0, 1, 0, 4}});
  model::Service service = service_on({model::Role::service});
  service.per_zone = true;
  service.replicas = 3;
  service.constraints = {"node.labels.disk == ssd"};
  const stackfile::Stack stack = stack_of(cluster, {service});
  REQUIRE(stack.services.size() == 1);
  CHECK(stack.services[0].constraints.empty());
  CHECK(stack.services[0].preferences.empty());
  CHECK(stack.services[0].replicas == 1);
  CHECK(stack.notes.size() == 1);
}

TEST_CASE("architectures with a variant are converted to the kernel's names too") {
  model::Cluster cluster = three_zones();
  model::Service service = service_on({model::Role::worker});
  service.arch = {"arm/v7"};
  CHECK(only(cluster, service).constraints.back() == "node.platform.arch == armv7l");
}

TEST_CASE("a zone gets a part only if its nodes satisfy the constraints as Swarm reads them") {
  const auto parts = [](const std::string& constraint) {
    model::Service service = service_on({model::Role::worker});
    service.per_zone = true;
    service.constraints = {constraint};
    return names_of(stack_of(three_zones(), {service}));
  };
  const Strings all = {"app-fra-a", "app-fra-b", "app-fra-c"};
  CHECK(parts("node.labels.zone == FRA.B") == Strings{"app-fra-b"});
  CHECK(parts("NODE.Labels.zone != fra.b") == Strings{"app-fra-a", "app-fra-c"});
  CHECK(parts("Node.Hostname == fra-c-worker-2") == Strings{"app-fra-c"});
  CHECK(parts("Engine.Labels.os == debian") == all);
  CHECK(parts("node.ip == 192.0.2.1") == all);
  CHECK(parts("node.labels.Zone == fra.b") ==
        Strings{"app"});                                // no zone qualifies: the service is not split, and waits
  CHECK(parts("node.region != us") == Strings{"app"});  // an unknown key matches nothing
}

TEST_CASE("a part does not spread over labels with one value in its zone") {
  model::Service service = service_on({model::Role::worker});
  service.per_zone = true;
  service.preferences = {"node.labels.group", "node.labels.region", "node.labels.zone", "node.labels.rack",
                         "node.labels.disk"};
  for (const model::Service& part : stack_of(three_zones(), {service}).services)
    CHECK(values_of(part.preferences) == Strings{"node.labels.rack", "node.labels.disk"});
}

}  // namespace planner::test::stack_test
