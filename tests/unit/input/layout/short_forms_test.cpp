// Each short form of a spec means what its long form means, also under `extends` and for the commands that edit it.
#include "planner/input/layout/short_forms.hpp"

#include <doctest/doctest.h>

#include <set>

#include "planner/base/docker/heartbeat.hpp"
#include "planner/input/layout/edit_managers.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "tests/support/outcome.hpp"
#include "tests/support/spec_meaning.hpp"

namespace planner::test::short_forms_test {
namespace {

using Cases = std::vector<std::pair<std::string, std::string>>;

const std::string kZone = "[eu.west.a]\nmanagers = 1\n";

std::string first_error(const std::string& spec) {
  const layout::Reading reading = layout::read_cluster(spec, "cluster.toml");
  INFO(spec);
  REQUIRE_FALSE(reading.cluster);
  const text::Finding& error = reading.findings.front();
  return std::to_string(error.where.line) + ": " + error.message;
}

TEST_CASE("no two sections have the same loose key") {
  std::set<std::string_view> names;
  for (const layout::LooseKey& key : layout::loose_keys()) CHECK(names.insert(key.field->name).second);
}

TEST_CASE("a key of one section may stand at the top level or in [cluster]") {
  for (const std::string header : {"", "[cluster]\n"}) {
    const model::Cluster cluster =
        valid_spec(header + "name = 'shop'\nsurvive = 'zone'\navailability = 99.9\nshared = '/mnt'\n" +
                   "domain = 'app.shop.example'\n" + kZone + "[dns]\nprovider = 'route53'\n");
    CHECK(cluster.name == "shop");
    CHECK(cluster.goals.survive.at(0).losses.at(0) == std::pair<std::string, int>("zone", 1));
    CHECK(cluster.goals.availability.has_value());
    CHECK(cluster.shared == std::vector<std::string>{"/mnt"});
    CHECK(cluster.dns.value().names == std::vector<std::string>{"app.shop.example"});
    CHECK(cluster.dns.value().zone == "app.shop.example");
    CHECK(cluster.dns.value().providers == std::vector<std::string>{"route53"});
  }
}

TEST_CASE("a short form replaces the long form of a base, and the reverse") {
  CHECK(valid_spec("extends = 'base.toml'\nname = 'new'\n", "[cluster]\nname = 'old'\n" + kZone).name == "new");
  CHECK(valid_spec("extends = 'base.toml'\n[cluster]\nname = 'new'\n", "name = 'old'\n" + kZone).name == "new");
  CHECK(valid_spec("extends = 'base.toml'\n", "swarm_id = '" + std::string(25, 'a') + "'\n" + kZone).swarm_id.empty());
  CHECK(valid_spec("extends = 'base.toml'\n[dns]\nprovider = 'gdnsd'\n", kZone + "[dns]\nproviders = ['route53']\n")
            .dns.value()
            .providers == std::vector<std::string>{"gdnsd"});
  CHECK(nodes_in(valid_spec("extends = 'base.toml'\nworkers = 0\n", "[cluster]\nmanagers = 1\nworkers = 5\n")) ==
        "main-a-manager-1 manager main.a;");
}

TEST_CASE("nodes may be written without a region, by name, or in one list") {
  for (const auto& each : Cases{
           {"managers = 1\nworkers = 1\n", "main-a-manager-1 manager main.a;main-a-worker-1 worker main.a;"},
           {"[home]\nmanagers = 1\n[attic]\nworkers = 1\n",
            "main-home-manager-1 manager main.home;main-attic-worker-1 worker main.attic;"},
           {"[eu.west.a]\nmanagers = ['alpha']\nworkers = ['10.0.0.2', '10.0.0.3']\n",
            "alpha manager eu.west.a;eu-west-a-worker-1 worker eu.west.a 10.0.0.2;"
            "eu-west-a-worker-2 worker eu.west.a 10.0.0.3;"},
           {"[[nodes]]\nname = 'm'\nip = '10.0.0.1'\nrole = 'manager'\nregion = 'eu.central'\nzone = 'fsn1'\n"
            "[[nodes]]\nname = 'w'\nrole = 'worker'\nregion = 'eu.central'\nzone = 'eu.central.nbg1'\n",
            "m manager eu.central.fsn1 10.0.0.1;w worker eu.central.nbg1;"},
           {"nodes = [{ hostname = 'm', role = 'manager' }, { hostname = 'w', role = 'worker', zone = 'dc2' }]\n",
            "m manager main.a;w worker main.dc2;"},
           {"nodes = [{ name = 'w', role = 'worker', region = 'eu.west', zone = 'a' }]\n" + kZone,
            "eu-west-a-manager-1 manager eu.west.a;w worker eu.west.a;"},
       })
    CHECK(nodes_in(valid_spec(each.first)) == each.second);
}

TEST_CASE("a location may have the name of a key with a short form") {
  for (const std::string id : {"name.cpus", "managers.memory", "nodes.arch", "survive.zone", "domain.region"})
    CHECK(nodes_in(valid_spec("[" + id + "]\nmanagers = ['m']\n")) == "m manager " + id + ";");
}

TEST_CASE("the sizes of a location hold for its nodes, before the defaults and after the pool") {
  const model::Cluster cluster = valid_spec(
      "[defaults.workers]\ncpus = 1\n[eu.west]\ncpus = 2\nmemory = '1g'\n"
      "a = { managers = 1, workers = [1, { count = 1, cpus = 8 }], cpus = 4 }\nb = { workers = 1 }\n"
      "[us.east.a]\nworkers = 1\n");
  std::vector<double> cpus;
  for (const model::Pool& pool : cluster.topology.pools) cpus.push_back(pool.cpus.value());
  CHECK(cpus == std::vector<double>{4, 4, 8, 2, 1});
  CHECK(cluster.topology.pools.front().memory == 1 << 30);
  CHECK_FALSE(cluster.topology.pools.back().memory);
}

TEST_CASE("regions and zones keep a service to those locations") {
  const std::string spec =
      "[eu.north]\na = { managers = 1, workers = ['n1'] }\nb = { workers = ['n2'] }\n[eu.south.a]\nworkers = ['s1']\n"
      "[eu.west.a]\nworkers = ['w1']\n[us.east.a]\nworkers = ['u1']\n[fra.c]\nworkers = ['f1']\n"
      "[services.web]\nimage = 'web:1'\n";
  for (const auto& each : Cases{{"regions = ['eu.north', 'eu.south']", "n1;n2;s1;"},
                                {"region = 'eu'", "n1;n2;s1;w1;"},
                                {"region = 'us.east'", "u1;"},
                                {"regions = ['fra', 'eu.west']", "w1;f1;"},
                                {"regions = ['eu', 'eu.north']", "n1;n2;s1;w1;"},
                                {"zone = 'b'", "n2;"},
                                {"zones = ['eu.north.a', 'us.east.a']", "n1;u1;"},
                                {"region = 'eu'\nzones = ['eu.north.a', 'us.east.a']", "n1;"},
                                {"region = 'eu.north'\nwhere = 'node.hostname != n1'", "n2;"}}) {
    INFO(each.first);
    CHECK(eligible_hosts(valid_spec(spec + each.first)) == each.second);
  }
}

TEST_CASE("a short form with two possible meanings is an error at its own line") {
  const std::string service = "[services.web]\nimage = 'web:1'\n";
  for (const auto& each : Cases{
           {"name = 'a'\n[cluster]\nname = 'b'\n" + kZone, "1: name and cluster.name are two keys for one setting"},
           {"workers = 6\n" + kZone, "1: unknown key workers at the top level"},
           {"[[nodes]]\nname = 'w'\nrole = 'worker'\nzone = 'a'\n" + kZone, "1: unknown key nodes at the top level"},
           {"[us.west]\n[az-1]\nmanagers = 1\n", "1: us.west is neither a section nor a location with nodes"},
           {"[f.a]\nworkers = 'ten'\n", "2: f.a.workers: expected a whole number"},
           {"[f.a]\nworkers = ['10.0.0']\n", "2: f.a.workers[1]: \"10.0.0\" is neither an IP address nor a host name"},
           {kZone + "[dns]\nzone = 'a.example'\ndomain = 'b.test'\n", "5: dns.domain: b.test is not in the zone"},
           {kZone + service + "regions = []\n", "5: services.web.regions names no location"},
           {kZone + service + "region = 'us'\n", "5: services.web.regions: there is no us in this spec"},
           {"[f.a]\nservices = 1\n" + service + "region = 'f'\n", "5: services.web.regions needs a Swarm"},
           {"place_labels = false\n" + kZone + service + "zone = 'a'\n", "6: services.web.zones needs the labels"},
       })
    CHECK(first_error(each.first).substr(0, each.second.size()) == each.second);
}

TEST_CASE("an edit changes a key where it is written") {
  const toml_text::KeyChange heartbeat{.path = {"network", "dispatcher_heartbeat"},
                                       .values = {'"' + docker::heartbeat_text(20) + '"'}};
  CHECK(layout::with_spec_changes("dispatcher_heartbeat = '5s'\n" + kZone, {heartbeat}) ==
        "dispatcher_heartbeat = \"20s\"\n" + kZone);
  const toml_text::KeyChange append{toml_text::KeyChange::Kind::append, {"stack", "compose"}, {"'b.yml'"}};
  CHECK(layout::with_spec_changes("[cluster]\ncompose = ['a.yml']\n", {append}) ==
        "[cluster]\ncompose = ['a.yml', 'b.yml']\n");
}

TEST_CASE("a fix that pins a service keeps its own constraints, and does not copy those of its regions") {
  const cli::test::TemporaryFolder folder;
  const std::string spec =
      folder.write("shop.toml",
                   "managers = 3\n[services.db]\nimage = 'mysql:8.4'\nvolumes = ['data:/var/lib/mysql']\n"
                   "region = 'main'\nwhere = 'node.role == manager'\n");
  cli::test::run({"report", spec, "--fix"});
  const std::string fixed = read_file(spec);
  INFO(fixed);
  CHECK(fixed.find("node.role == manager") != std::string::npos);
  CHECK(fixed.find("node.labels.region") == std::string::npos);
  CHECK(eligible_hosts(valid_spec(fixed)) == "main-a-manager-1;");
}

TEST_CASE("managers can be added and promoted in every short form") {
  const layout::ManagerEdits add{.places = {{"main.a", {}, {{{"main-a-manager-1"}, {}}}}}};
  const std::string added = "main-a-manager-1 manager main.a;";
  for (const auto& each :
       Cases{{"workers = ['w']\n", added + "w worker main.a;"},
             {"[cluster]\nmanagers = 0\nworkers = ['w']\n", added + "w worker main.a;"},
             {"[a]\nworkers = ['w']\n", added + "w worker main.a;"},
             {"managers = ['m']\n", "m manager main.a;" + added},
             {"managers = '10.0.0.1'\n", "main-a-manager-1 manager main.a 10.0.0.1;main-a-manager-2 manager main.a;"},
             {"[[nodes]]\nname = 'w'\nrole = 'worker'\n", added + "w worker main.a;"}})
    CHECK(nodes_in(valid_spec(layout::edit_managers(each.first, add).text)) == each.second);
  const std::string listed = "[[nodes]]\nname = 'w'\nrole = 'worker'\nregion = 'eu.west'\n";
  CHECK(nodes_in(valid_spec(layout::edit_managers(listed, {.promote = {"w"}}).text)) == "w manager eu.west.a;");
}

TEST_CASE("a manager that is removed from a list leaves the names and addresses of the others") {
  const std::string spec = "managers = ['10.0.0.1', '10.0.0.2', 'm']\n";
  const auto without = [&](std::size_t index) {
    layout::PlaceManagers place{"main.a", {{"main-a-manager-1"}, {"main-a-manager-2"}, {"m"}}, {}};
    place.today[index].stays = false;
    return nodes_in(valid_spec(layout::edit_managers(spec, {.places = {place}}).text));
  };
  CHECK(without(0) == "main-a-manager-2 manager main.a 10.0.0.2;m manager main.a;");
  CHECK(without(2) == "main-a-manager-1 manager main.a 10.0.0.1;main-a-manager-2 manager main.a 10.0.0.2;");

  layout::PlaceManagers only{"eu.west.b", {{"eu-west-b-manager-1"}}, {}};
  only.today[0].stays = false;
  const std::string edited =
      layout::edit_managers(kZone + "[eu.west.b]\nmanagers = '10.0.0.1'\n", {.places = {only}}).text;
  CHECK(edited.ends_with("[eu.west.b]\nmanagers = 0\n"));
}

}  // namespace
}  // namespace planner::test::short_forms_test
