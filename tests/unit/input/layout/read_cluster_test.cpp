// The spec language: every error with its position, and the results of valid specs.
#include "planner/input/layout/read_cluster.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "tests/support/judge.hpp"

namespace planner::test::read_cluster_test {
namespace {

struct Wrong {
  std::string text;
  std::string rule;
  text::SourceRange where;         // line and column of one of the findings
  std::vector<std::string> words;  // all of them are in its message or help
};

bool contains(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

void check(const Wrong& wrong) {
  CAPTURE(wrong.text);
  const layout::Reading reading = read_with_services(wrong.text, "x.toml");
  CHECK_FALSE(reading.cluster.has_value());
  std::string reported;
  bool found = false;
  for (const text::Finding& finding : reading.findings) {
    reported += finding.rule + " " + std::to_string(finding.where.line) + ":" + std::to_string(finding.where.column) +
                " " + finding.message + " | " + finding.help + "\n";
    const std::string words = finding.message + finding.help;
    found = found || (finding.rule == wrong.rule && finding.where.line == wrong.where.line &&
                      finding.where.column == wrong.where.column &&
                      std::all_of(wrong.words.begin(), wrong.words.end(),
                                  [&](const std::string& word) { return contains(words, word); }));
  }
  CAPTURE(reported);
  CHECK(found);
}

model::Cluster read(const std::string& text) {
  CAPTURE(text);
  layout::Reading reading = read_with_services(text, "x.toml");
  std::string reported;
  for (const text::Finding& finding : reading.findings) reported += finding.message + "\n";
  CAPTURE(reported);
  REQUIRE(reading.cluster.has_value());
  return std::move(*reading.cluster);
}

std::vector<std::string> ids_of(const model::Topology& topology) {
  std::vector<std::string> ids;
  for (const model::Node& node : topology.nodes) ids.push_back(node.id);
  return ids;
}

using Ids = std::vector<std::string>;

}  // namespace

TEST_CASE("errors in places") {
  for (const Wrong& wrong : std::vector<Wrong>{
           {"[us.west]\nworkers = 1\naz-1 = { workers = 1 }\n",
            "invalid-place",
            {3, 1},
            {"us.west holds nodes", "az-1"}},
           {"[us]\naz-1 = { workers = 1 }\n[us.west]\naz-1 = { workers = 1 }\n",
            "invalid-place",
            {3, 5},
            {"us holds a zone, az-1, and a region, west"}},
           {"[f.b]\nworkers = 1\n[a]\nworkers = 1\n", "invalid-place", {3, 2}, {"zone without a region"}},
           {"[us.west.az-1]\nlocation = { lat = 1, lon = 2 }\n[us.west.az-2]\nworkers = 1\n",
            "invalid-place",
            {1, 10},
            {"us.west.az-1 has no nodes"}},
           {"[a.b.c.d]\nworkers = 1\n", "invalid-place", {1, 2}, {"nested too deeply"}},
           {"[golas]\nsurvive = { zone = 1 }\n[f.a]\nworkers = 1\n", "unknown-key", {1, 2}, {"golas", "goals"}},
           {"[service.api]\nimage = 'x'\n[f.a]\nworkers = 1\n", "unknown-key", {1, 2}, {"service", "services"}},
           {"[f.a]\nworkers = 1\nloaction = { lat = 1, lon = 2 }\n", "unknown-key", {3, 1}, {"loaction", "location"}},
           {"[f.a]\nwokers = 1\nmanagers = 1\n", "unknown-key", {2, 1}, {"wokers in f.a", "workers"}},
           {"[f.a]\nworkers = 1\n[f.A]\nworkers = 1\n", "duplicate-name", {3, 4}, {"differ only in case", "line 1"}},
           {"[f.'a b']\nworkers = 1\n", "invalid-name", {1, 4}, {"a b", "1 to 32"}},
           {"[f.a.racks.r1.x]\nworkers = 1\n", "invalid-place", {1, 15}, {"f.a.r1 is a rack"}},
           {"", "invalid-place", {1, 1}, {"no region or zone"}},
           {"[fra]\na = { workers = 1 }\n[FRA]\nb = { workers = 1 }\n",
            "duplicate-name",
            {3, 2},
            {"differ only in case"}},
           {"[us.west]\naz-0 = { workers = 1 }\n[az-1]\nmanagers = 1\n", "invalid-place", {3, 2}, {"[us.west.az-1]"}},
           {"[defalts]\nworkers = { count = 1, cpus = 8 }\n", "invalid-place", {1, 2}, {"section defaults"}},
           {"[fra]\na = { manager = 1, worker = 3 }\n", "unknown-key", {2, 7}, {"manager in fra.a", "managers"}},
           {"[us.west]\naz-1 = { managers = 1 }\n[us.west.cluster]\nname = 'x'\n",
            "invalid-place",
            {3, 10},
            {"is a section"}},
           {"# only a comment\n", "invalid-place", {1, 1}, {"no region or zone"}},
       })
    check(wrong);
}

TEST_CASE("what no Swarm has is refused in one line") {
  const auto many = [](int count, const std::string& before, const std::string& after) {
    std::string text = "[f.a]\nmanagers = 1\n";
    for (int i = 0; i < count; ++i) text += before + std::to_string(i) + after;
    return text;
  };
  for (const auto& [text, says] :
       {std::pair(many(10'001, "[services.s", "]\nimage = 'a'\n"), "10001 services, at most 10000"),
        std::pair(many(101, "[domains.k", "]\nd = ['f.a']\n"), "101 kinds of domains, at most 100"),
        std::pair("[domains.k]\n" + many(10'001, "d", " = ['f.a']\n").substr(19), "10001 domains of one kind"),
        std::pair(many(100'001, "[g.z", "]\nworkers = 1\n"), "locations and pools, at most 100000"),
        std::pair(std::string((std::size_t{12} << 20) + 1, '\n'), "bytes, at most 12 MiB are read")}) {
    const layout::Reading reading = read_with_services(text, "spec.toml");
    CHECK(!reading.cluster);
    REQUIRE(reading.findings.size() == 1);
    CHECK(reading.findings[0].rule == "too-large");
    CHECK(reading.findings[0].message.find(says) != std::string::npos);
  }
}

TEST_CASE("errors in roles, pools and nodes") {
  for (const Wrong& wrong : std::vector<Wrong>{
           {"[f.a]\nworkers = -1\n", "out-of-range", {2, 11}, {"f.a.workers", "-1"}},
           {"[f.a]\nworkers = 1.5\n", "wrong-type", {2, 11}, {"whole number", "1.5"}},
           {"[f.a]\nworkers = 1000000000000\n", "out-of-range", {2, 11}, {"1000000000000", "300000"}},
           {"[f.a]\nworkers = 200000\n[f.b]\nworkers = 200000\n", "too-large", {4, 1}, {"more than 300000 nodes"}},
           {"[f.a]\nmanagers = 99999\n", "too-large", {2, 1}, {"f.a has 99999 managers", "at most 10000"}},
           {"[f.a]\nworkers = 'many'\n", "wrong-type", {2, 11}, {"a string"}},
           {"[f.a]\nloadbalancer = 1\nloadbalancers = 1\n", "duplicate-name", {3, 1}, {"same role"}},
           {"[f.a]\nworkers = { cpus = 2 }\n", "missing-key", {2, 1}, {"count"}},
           {"[f.a]\nmanagers = { min = 1, max = 3 }\n", "conflicting-keys", {2, 1}, {"Raft"}},
           {"[f.a]\nworkers = { count = 1, match = '10.0.0.0/8' }\n", "conflicting-keys", {2, 32}, {"match"}},
           {"[f.a]\nworkers = { count = 1, memory = '512' }\n", "invalid-value", {2, 33}, {"512MiB"}},
           {"[f.a]\nworkers = { count = 2, address = ['10.0.0.1'] }\n", "invalid-value", {2, 35}, {"1 entries for 2"}},
           {"[f.a]\nnodes = [\n  { hostname = 'a' },\n]\n", "missing-key", {3, 3}, {"role"}},
           {"[f.a]\nnodes = [\n  { hostname = 'a b', role = 'worker' },\n]\n", "invalid-name", {3, 16}, {"a b"}},
           {"[f.a]\nnodes = [\n { hostname = 'a', role = 'worker' },\n { hostname = 'a', role = 'worker' },\n]\n",
            "duplicate-name",
            {4, 2},
            {"used twice", "line 3"}},
           {"[f.a]\nnodes = [\n { hostname = 'a', role = 'worker', address = '10.1.0.1' },\n { hostname = 'b', role = "
            "'worker', address = '10.1.0.1' },\n]\n",
            "duplicate-name",
            {4, 2},
            {"10.1.0.1", "a (line 3)", "b"}},
           {"[f.a]\nworkers = 1\nnodes = [ { hostname = 'f-a-worker-1', role = 'worker' } ]\n",
            "duplicate-name",
            {3, 11},
            {"f-a-worker-1", "line 2"}},
           {"[cluster]\nhostname = '{role}-{index}'\n[f.a]\nworkers = 1\n[g.a]\nworkers = 1\n",
            "duplicate-name",
            {6, 1},
            {"worker-1", "f.a", "g.a"}},
           {"[cluster]\nhostname = 'node'\n[f.a]\nworkers = 2\n", "duplicate-name", {4, 1}, {"node"}},
           {"[cluster]\nhostname = '{zon}-{index}'\n[f.a]\nworkers = 1\n", "invalid-name", {2, 12}, {"{zone}"}},
           {"[cluster]\nhostname = "
            "'a-very-long-name-that-nobody-would-ever-want-to-type-again-and-again-{index}'\n[f.a]\nworkers = 1\n",
            "invalid-name",
            {4, 1},
            {"63"}},
           {"[cluster]\nname = 'shop'\n[f.a]\nworkers = 1\n[services." + std::string(59, 'a') + "]\nimage = 'x'\n",
            "invalid-compose",
            {5, 11},
            {"shop_aaa", "at most 63"}},
           {"[f.a]\nworkers = { count = 1, labels = { zone = 'x' } }\n", "conflicting-keys", {2, 35}, {"zone"}},
           {"[f.a]\nworkers = { count = 1, labels = { 'a/b' = 'x' } }\n", "invalid-name", {2, 35}, {"a/b"}},
           {"[f.a]\nworkers = { count = 1, labels = { ab = 'x,y' } }\n", "invalid-value", {2, 40}, {"x,y"}},
           {"[f]\nlabels = { role = 'x' }\na = { workers = 1 }\n", "conflicting-keys", {2, 12}, {"role"}},
           {"[f.a]\nmanagers = 1\nservices = 1\n", "conflicting-keys", {3, 1}, {"services", "managers", "line 2"}},
           {"[cluster]\ntopology = 'decentralized'\n[f.a]\nmanagers = 1\n",
            "conflicting-keys",
            {4, 1},
            {"no managers"}},
       })
    check(wrong);
}

TEST_CASE("a reference may be the end of a name that no other place or domain has") {
  const std::string places = "[eu.fsn1]\na = { managers = 1, domains = ['hetzner'] }\n[us.iad]\nb = { managers = 1 }\n";
  const std::string rest =
      "[domains.provider]\nhetzner = ['%']\n[[links]]\nbetween = ['%', 'iad']\nrtt_ms = 90\n[latency]\n";
  const auto with = [&](const std::string& name) {
    std::string text = places + rest;
    for (std::size_t at = text.find('%'); at != std::string::npos; at = text.find('%')) text.replace(at, 1, name);
    return read_with_services(text, "c.toml");
  };
  const layout::Reading shortened = with("fsn1"), full = with("eu.fsn1");
  REQUIRE(shortened.cluster);
  REQUIRE(full.cluster);
  CHECK(shortened.cluster->topology.domains.back().nodes == full.cluster->topology.domains.back().nodes);
  CHECK(shortened.cluster->links.front().from == full.cluster->links.front().from);
}

TEST_CASE("a name that is wrong in several places is one error") {
  const layout::Reading reading = read_with_services(
      "[eu.fsn1]\na = { managers = 1 }\n[us.iad]\nb = { managers = 1 }\n[domains]\nx = ['eu.fns']\ny = ['eu.fns']\n"
      "[[links]]\nbetween = ['eu.fns', 'us.iad']\n[latency]\n'eu.fns' = { 'us.iad' = 90 }\n",
      "c.toml");
  REQUIRE(reading.findings.size() == 1);
  CHECK(reading.findings[0].message ==
        "domains.x: there is no eu.fns in this spec; did you mean eu.fsn1? Also on lines 7, 9 and 11");
}

TEST_CASE("errors in references, domains, goals, links, network, edges") {
  const std::string zone = "[f.a]\nworkers = 1\n";
  for (const Wrong& wrong : std::vector<Wrong>{
           {zone + "[goals]\nsurvive = { pod = 1 }\n", "unknown-reference", {4, 13}, {"pod", "region, zone, node"}},
           {zone + "[goals]\nsurvive = { rack = 1 }\n",
            "unknown-reference",
            {4, 13},
            {"no failure domain of the kind rack"}},
           {zone + "[goals]\nsurvive = { zone = 0 }\n", "out-of-range", {4, 20}, {"0"}},
           {zone + "[domains]\nx = ['f.b']\n", "unknown-reference", {4, 6}, {"f.b", "did you mean f.a?"}},
           {zone + "[domains.zone]\nx = []\n", "invalid-name", {3, 10}, {"zone"}},
           {"[f.a]\nmanagers = 1\n[g.a]\nmanagers = 1\n[h.a]\nmanagers = 1\nb = 1\n[[links]]\nbetween = ['f', 'g']\n",
            "unknown-key",
            {7, 1},
            {"b in h.a"}},
           {"[f.a]\nmanagers = 1\n[g.a]\nmanagers = 1\n[h]\na = { managers = 1 }\nb = { managers = 1 "
            "}\n[[links]]\nbetween = ['f', "
            "'g']\n[[links]]\nbetween = ['h.a', 'h.b']\n",
            "missing-key",
            {5, 2},
            {"h has no link"}},
           {zone + "[services.web]\nimage = 'x'\nreplicas = 1\non = 'service'\n",
            "conflicting-keys",
            {6, 6},
            {"centralized"}},
           {"[defaults]\nloadbalancer = { cpus = 1 }\nloadbalancers = { cpus = 2 }\n" + zone,
            "duplicate-name",
            {3, 1},
            {"same role"}},
           {zone + "[domains]\nx = ['x']\n", "unknown-reference", {4, 6}, {"circle"}},
           {"[f.a]\nworkers = 1\ndomains = ['hetzner']\n", "unknown-reference", {3, 12}, {"not declared"}},
           {zone + "[availability.places]\nf.a = { p = 0.1 }\n", "unknown-key", {4, 3}, {"\"f.a\""}},
           {zone + "[availability]\nzone = { p = 0.1, mtbf = '1d', mttr = '1h' }\n",
            "conflicting-keys",
            {4, 1},
            {"not both"}},
           {zone + "[availability]\nzone = { mtbf = '1d' }\n", "missing-key", {4, 1}, {"mttr is missing"}},
           {zone + "[g.a]\nworkers = 1\n[h.a]\nworkers = 1\n[[links]]\nbetween = ['f', 'g']\n",
            "missing-key",
            {5, 2},
            {"h has no link"}},
           // Reports only the invalid link, not the missing connection that results.
           {zone + "[g.a]\nworkers = 1\n[[links]]\nbetween = ['f', 'g']\nrtt_ms = -1\n",
            "out-of-range",
            {7, 10},
            {"rtt_ms"}},
           {zone + "[[links]]\nbetween = ['f']\n", "invalid-value", {4, 12}, {"two or more"}},
           {zone + "[[links]]\nfrom = 'f'\n", "missing-key", {3, 1}, {"to"}},
           {zone + "[network]\naddress_pool = '10.0.0/8'\n", "invalid-name", {4, 16}, {"IPv4"}},
           {"[f.a]\nnodes = [ { hostname = 'a', role = 'worker', address = '10.1.0.5' } ]\n[network]\naddress_pool = "
            "'10.0.0.0/8'\n",
            "invalid-value",
            {4, 16},
            {"10.1.0.5", "a"}},
           {zone + "[p]\nams = { kind = 'edge', a = { loadbalancer = 1 } }\n", "missing-key", {4, 1}, {"home"}},
           {zone + "[p]\nams = { kind = 'edge', home = ['f'], a = { workers = 1 } }\n",
            "invalid-place",
            {4, 44},
            {"edge"}},
           {zone + "[services.web]\nimage = 'x'\nreplicas = 1\nglobal = true\n",
            "conflicting-keys",
            {6, 1},
            {"replicas and global"}},
           {zone + "[services.web]\nimage = 'x'\nreplicas = 1\nwhere = ['node.labels.a=b']\n",
            "invalid-compose",
            {6, 10},
            {"=="}},
           {zone + "[services.web]\nreplicas = 1\n", "missing-key", {3, 11}, {"image"}},
           {zone + "[services.web]\nimage = 'x'\nreplicas = 1\n[services.Web]\nimage = 'x'\nreplicas = 1\n",
            "duplicate-name",
            {6, 11},
            {"differ only in case"}},
           {zone + "[services.web]\nimage = 'x'\nreplicas = 1\nports = '80:80'\n", "invalid-compose", {6, 9}, {"list"}},
           {zone + "[cluster]\nnam = 'x'\n", "unknown-key", {4, 1}, {"nam in cluster", "name"}},
           {zone + "[cluster]\ntopology = 'central'\n", "invalid-value", {4, 12}, {"centralized"}},
       })
    check(wrong);
}

TEST_CASE("one mistake is reported once, several all at once") {
  const layout::Reading one =
      read_with_services("[f.a]\nworkers = { count = 5, labels = { 'a/b' = 'x' } }\n", "x.toml");
  CHECK(one.findings.size() == 1);
  const std::string zone = "[f.a]\nworkers = 1\n";
  for (const std::string& text :
       {zone + "[services.web]\nimage = 'x'\nreplicas = -1\n", std::string("[f.a]\nworkers = { count = '3' }\n"),
        zone + "[availability]\nregion = { p = 2 }\n", zone + "[availability]\nregion = { mtbf = '5x', mttr = '1h' }\n",
        zone + "[p]\nams = { kind = 'edge', home = 'f', a = { loadbalancer = 1 } }\n",
        std::string("[f.a]\nworkers = 1\ndomains = ['x']\n[domains]\nx = 'f.a'\n"), zone + "[[links]]\nbetween = 'f'\n",
        zone + "[availability.places]\nf.a = { p = 0.1 }\n",
        std::string("[us]\naz-1 = { managers = 1 }\n[us.west]\na = { workers = 1 }\n[domains]\nx = ['us.west']\n"),
        std::string("[cluster]\nhostname = 'x'\n[f.a]\nworkers = 1000\n")}) {
    CAPTURE(text);
    const layout::Reading reported = read_with_services(text, "x.toml");
    for (const text::Finding& finding : reported.findings) CAPTURE(finding.message);
    CHECK(reported.findings.size() == 1);
  }
  const layout::Reading three = read_with_services("[f.a]\nwokers = 1\nmanagers = -1\nworkers = 1.5\n", "x.toml");
  CHECK(three.findings.size() == 3);
  CHECK(std::is_sorted(three.findings.begin(), three.findings.end(),
                       [](const text::Finding& a, const text::Finding& b) { return a.where < b.where; }));
}

TEST_CASE("sections after a syntax error are not reported as missing") {
  const layout::Reading reading =
      read_with_services("[us]\nlocation = { lat = 100, lon = 0 }\n[us.west.a\nworkers = 1\n", "x.toml");
  REQUIRE(reading.findings.size() == 2);
  CHECK(reading.findings[0].rule == "out-of-range");
  CHECK(reading.findings[1].rule == "invalid-syntax");
}

TEST_CASE("levels follow from the content of a place; regions with and without groups may be mixed") {
  const model::Cluster cluster =
      read("[fra]\na = { managers = 1 }\n[us.west]\naz-1 = { workers = 2 }\n[us.west.az-2.racks.r1]\nworkers = 1\n");
  const model::Topology& topology = cluster.topology;
  CHECK(topology.levels == Ids{"group", "region", "zone", "rack", "node"});
  CHECK(model::count_places(topology, model::Level::group) == 1);
  CHECK(model::count_places(topology, model::Level::region) == 2);
  CHECK(model::count_places(topology, model::Level::zone) == 3);
  CHECK(ids_of(topology) ==
        Ids{"fra-a-manager-1", "us-west-az-1-worker-1", "us-west-az-1-worker-2", "us-west-az-2-r1-worker-1"});
  CHECK(topology.places[model::PlaceIndex(0)].where == text::SourceRange{1, 2, 3});
}

TEST_CASE("host names: patterns, missing levels, consecutive numbers for a pattern in a zone") {
  const model::Cluster cluster = read(
      "[cluster]\nname = 'c'\nhostname = '{cluster}-{group}-{rack}-{role}-{index}'\n"
      "[fra.a]\nworkers = [ { count = 1 }, { count = 2, hostname = 'gpu-{index}' }, { count = 1 } ]\n");
  CHECK(ids_of(cluster.topology) == Ids{"c-fra-fra-a-worker-1", "gpu-1", "gpu-2", "c-fra-fra-a-worker-2"});
}

TEST_CASE("managers are drained exactly if the spec has a worker") {
  CHECK(read("[f.a]\nmanagers = 1\nworkers = 1\n").topology.pools[model::PoolIndex(0)].availability ==
        model::Availability::drain);
  CHECK(read("[f.a]\nmanagers = 1\n").topology.pools[model::PoolIndex(0)].availability == model::Availability::active);
  CHECK(read("[f.a]\nmanagers = 1\nworkers = 0\n").topology.pools[model::PoolIndex(0)].availability ==
        model::Availability::active);
  CHECK(read("[f.a]\nmanagers = { count = 1, availability = 'active' }\nworkers = 1\n")
            .topology.pools[model::PoolIndex(0)]
            .availability == model::Availability::active);
}

TEST_CASE("defaults, places and pools: the most specific value applies") {
  const model::Cluster cluster = read(
      "[defaults]\nworkers = { cpus = 4, memory = '1GiB', labels = { aa = '1', bb = '1', cc = '1' } }\n"
      "[f]\nlabels = { bb = '2', cc = '2' }\nengine = '27.0'\n[f.a]\nworkers = { count = 1, cpus = 8, labels = { cc = "
      "'3' } }\n");
  const model::Pool& pool = cluster.topology.pools[model::PoolIndex(0)];
  CHECK(pool.cpus == 8);
  CHECK(pool.memory == std::int64_t{1} << 30);
  CHECK(pool.labels == model::Labels{{"aa", "1"}, {"bb", "2"}, {"cc", "3"}});
  CHECK(pool.engine == "27.0");
  REQUIRE(cluster.engines.size() == 1);
  CHECK(cluster.engines[0].version == "27.0");
}

TEST_CASE("secrets and configs of a service keep all that is written") {
  const model::Cluster cluster = read(
      "[f]\na = { workers = 1 }\n[services.s]\nimage = 'x'\nreplicas = 1\nconfigs = ['app']\n"
      "secrets = [{ source = 'key', target = '/run/key', uid = '1', gid = '2', mode = 0o400 }]\n");
  const model::Service& service = cluster.services.at(0);
  REQUIRE(service.configs.size() == 1);
  CHECK(service.configs[0].source == "app");
  REQUIRE(service.secrets.size() == 1);
  CHECK(service.secrets[0].source == "key");
  CHECK(service.secrets[0].target == "/run/key");
  CHECK(service.secrets[0].uid == "1");
  CHECK(service.secrets[0].gid == "2");
  CHECK(service.secrets[0].mode == 0400);
}

TEST_CASE("a service's name and the stack's may have 63 characters together, with the _ between them") {
  const std::string name(58, 'a');
  CHECK(read("[cluster]\nname = 'shop'\n[f.a]\nworkers = 1\n[services." + name + "]\nimage = 'x'\nreplicas = 1\n")
            .services.at(0)
            .name == name);
}

TEST_CASE("autolock is off unless the spec says so") {
  CHECK_FALSE(read("[f.a]\nmanagers = 1\n").autolock);
  CHECK(read("[cluster]\nautolock = true\n[f.a]\nmanagers = 1\n").autolock);
}

TEST_CASE("declared domains: references of every kind, membership from both sides") {
  const model::Cluster cluster = read(
      "[f.a]\nmanagers = 1\nworkers = 2\n[g.a]\nmanagers = 1\ndomains = ['kind.y']\n"
      "[domains]\nx = ['f', 'g.a:manager']\n[domains.kind]\ny = ['f.a:worker', 'f-a-manager-1']\nz = ['kind.y', "
      "'x']\n");
  const model::Topology& topology = cluster.topology;
  CHECK(topology.levels == Ids{"region", "zone", "domain", "kind", "node"});
  const auto nodes = [&](const std::string& id) {
    for (const model::FailureDomain& domain : topology.domains)
      if (domain.id == id) return model::nodes_of(topology, domain);
    return std::vector<model::NodeIndex>{model::NodeIndex(-1)};
  };
  CHECK(nodes("x") == std::vector<model::NodeIndex>{model::NodeIndex(0), model::NodeIndex(1), model::NodeIndex(2),
                                                    model::NodeIndex(3)});
  CHECK(nodes("kind.y") == std::vector<model::NodeIndex>{model::NodeIndex(0), model::NodeIndex(1), model::NodeIndex(2),
                                                         model::NodeIndex(3)});
  CHECK(nodes("kind.z") == std::vector<model::NodeIndex>{model::NodeIndex(0), model::NodeIndex(1), model::NodeIndex(2),
                                                         model::NodeIndex(3)});
  CHECK(nodes("f") == std::vector<model::NodeIndex>{model::NodeIndex(0), model::NodeIndex(1), model::NodeIndex(2)});
}

TEST_CASE("domains in domains: membership by attribute counts, and chains and diamonds are fast") {
  const model::Cluster cluster =
      read("[eu.n]\na = { managers = 1, domains = ['h'] }\nb = { managers = 2 }\n[domains]\nbig = ['h']\nh = []\n");
  for (const model::FailureDomain& domain : cluster.topology.domains)
    if (!domain.place)
      CHECK(model::nodes_of(cluster.topology, domain) == std::vector<model::NodeIndex>{model::NodeIndex(0)});
  std::string text = "[f.a]\nmanagers = 1\n[domains]\n";
  for (int i = 0; i < 5000; ++i)
    text += "d" + std::to_string(i) + " = ['d" + std::to_string(i + 1) + "', 'd" + std::to_string(i + 1) + "']\n";
  CHECK(read(text + "d5000 = ['f']\n").topology.domains.size() == 5003);
  CHECK(read_with_services(text + "d5000 = ['d0']\n", "x.toml").findings.size() ==
        1);  // reported where the cycle closes
}

TEST_CASE("the default address pool avoids the nodes' addresses") {
  const auto pools = [](const std::string& address) {
    return read("[f.a]\nnodes = [ { hostname = 'a', role = 'manager', address = '" + address + "' } ]\n")
        .network.address_pools;
  };
  CHECK(pools("192.168.1.1") == Ids{"10.0.0.0/8"});
  CHECK(pools("10.3.4.5") == Ids{"172.16.0.0/12"});
  const model::Cluster none =
      read("[f.a]\nmanagers = { count = 4, address = ['10.0.0.1', '172.16.0.1', '192.168.0.1', '100.64.0.1'] }\n");
  CHECK(none.network.address_pools.empty());
}

TEST_CASE("the stack's default name comes from the file name") {
  const auto name = [](const std::string& file) {
    return read_with_services("[f.a]\nworkers = 1\n", file).cluster->name;
  };
  CHECK(name("dir/my shop!.toml") == "my-shop-");
  CHECK(name("--x.toml") == "x");
  CHECK(name("m\xC3\xBCller.toml") == "m-ller");
  CHECK(name("<stdin>") == "swarm");
  CHECK(name("???") == "swarm");
  CHECK(name(std::string(60, 'a') + ".toml").size() == 40);
}

TEST_CASE("an autoscaled pool has no host names, and its initial count is used") {
  const model::Cluster cluster =
      read("[f.a]\nmanagers = 1\nworkers = { count = 3, min = 2, max = 9, match = 'engine.labels.pool=x' }\n");
  CHECK(cluster.topology.nodes.size() == 1);
  CHECK(model::count_roles(cluster.topology).worker == 3);
  CHECK(cluster.topology.pools[model::PoolIndex(1)].scaling->min == 2);
}

TEST_CASE("CRLF, a byte order mark and mixed notations do not change the result") {
  const std::string text =
      "[us.west]\n[az-1] managers= 1, workers = 2   # c\naz-2 = { workers = 1 }\n[us.west.az-3]\nworkers = 1\n";
  std::string crlf = "\xEF\xBB\xBF";
  for (char c : text) crlf += c == '\n' ? std::string("\r\n") : std::string(1, c);
  CHECK(ids_of(read(text).topology) == ids_of(read(crlf).topology));
  CHECK(read(text).topology.nodes.size() == 5);
}

}  // namespace planner::test::read_cluster_test
