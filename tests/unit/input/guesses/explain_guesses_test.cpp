#include "planner/input/guesses/explain_guesses.hpp"

#include <doctest/doctest.h>

#include "planner/commands/pipeline/assess.hpp"
#include "tests/support/spec_meaning.hpp"

namespace planner::test::explain_guesses_test {
namespace {

const std::string kZone = "[eu.west.a]\nmanagers = 1\n";

/// Returns the fix of the only error.
std::string fix_for(const std::string& guess) {
  const layout::Reading reading = guesses::read_spec_with_advice(guess, "cluster.toml");
  INFO(guess);
  REQUIRE(reading.findings.size() == 1);
  return reading.findings.front().help;
}

/// Returns `before` with the lines that the fix prints for `wrong` in its place.
std::string pasted(const std::string& before, const std::string& wrong) {
  const std::string fix = fix_for(before + wrong);
  REQUIRE(fix.find('\n') != std::string::npos);
  return before + fix.substr(fix.find('\n') + 1) + "\n";
}

TEST_CASE("the fix for workers with a GPU labels the same machines, however large the other pool is") {
  const std::string before = "[services.infer]\nimage = 'infer:1'\nconstraints = ['node.labels.gpu == true']\n" + kZone;
  for (const std::string key : {"gpu", "gpus", "gpu_workers", "gpu_nodes"})
    for (const int others : {0, 4, 5}) {
      const std::string workers = others == 0 ? "" : "workers = " + std::to_string(others) + "\n";
      const model::Cluster cluster = valid_spec(pasted(before, workers + key + " = 2\n"));
      CHECK(eligible_hosts(cluster) == "eu-west-a-gpu-1;eu-west-a-gpu-2;");
      CHECK(std::ssize(cluster.topology.nodes) == 1 + others + 2);
      CHECK(cluster.topology.pools.back().generic.at(0).second == 1);
    }
}

TEST_CASE("a value in another form gets the form that its key takes, with the same meaning") {
  const std::string link = kZone + "[eu.west.b]\nworkers = 1\n[[links]]\nfrom = 'eu.west.a'\n";
  CHECK(fix_for(link + "to = 'eu.west.b'\n") == "write [\"eu.west.b\"]");
  CHECK(fix_for(link + "to = ['eu.west.b']\nrtt_ms = '1.5s'\n") == "write 1500");
  CHECK(fix_for(link + "to = ['eu.west.b']\nlatency = '25ms'\n").find("`rtt_ms = 25`") != std::string::npos);
  CHECK(fix_for(kZone + "[dns]\nzone = 'shop.example'\nttl = '2m'\n") == "write 120");
  CHECK(fix_for(kZone + "[goals]\nsurvive = ['zone', 'node']\n") == "write { zone = 1, node = 1 }");
  CHECK(fix_for(kZone + "memory = '64Gi'\n") == "write \"64GiB\"");
  // These have no value with the same meaning.
  CHECK(!fix_for(kZone + "[goals]\nsurvive = ['zone', 'zone']\n").starts_with("write"));
  CHECK(!fix_for(link + "to = ''\n").starts_with("write"));
  CHECK(!fix_for(kZone + "[dns]\nzone = 'shop.example'\nttl = '1500ms'\n").starts_with("write"));
  CHECK(!fix_for(link + "to = 'eu.west.b, eu.west.a'\n").starts_with("write"));
}

TEST_CASE("one run reports each mistake once, and no fix loses a zone or renames a service") {
  const auto told = [](const std::string& spec) {
    std::string all;
    for (const text::Finding& each : guesses::read_spec_with_advice(spec, "cluster.toml").findings)
      all += std::to_string(each.where.line) + " " + each.message + " | " + each.help.substr(0, each.help.find('\n')) +
             "\n";
    return all;
  };
  const auto has = [&](const std::string& spec, const char* words) {
    return told(spec).find(words) != std::string::npos;
  };
  const std::string west = "[us.west]\n[az-1]\nmanagers = 1\n";
  CHECK(has(west, "write [us.west.az-1]"));
  CHECK(has(west + "[us.east]\n[az-1]\nmanagers = 1\n", "If they are two locations"));
  CHECK(has(kZone + "[service.worker]\nimage = 'x'\n", "did you mean services?"));
  CHECK(has(kZone + "workers = x\n[goal]\navailability = '99.9%'\n", "write 99.9"));
  CHECK(std::ranges::count(told("[eu.a]\nmanagers: 1\nworkers: 2\n"), '\n') == 2);
  CHECK(!has(kZone + "[goals]\n[goals]\n", "locations"));
  CHECK(has("[dus.a]\nmanagrs = 1\n", "did you mean managers?"));
  CHECK(!has("[dus.a]\nmanagers = x\n", "dns"));
  // The guesses mtu and dns may be wrong, so the values are not checked as theirs.
  CHECK(std::ranges::count(
            told(kZone + "[eu.west.b]\nworkers = 1\n[[links]]\nbetween = ['eu.west.a', 'eu.west.b']\nmtt = '1h'\n"),
            '\n') == 1);
  CHECK(std::ranges::count(told(kZone + "[dn]\nlocation = 'x'\n"), '\n') == 1);
  CHECK(!told(kZone + "cpus = 0x1p2\n").empty());
}

TEST_CASE("the fix for a service that needs a GPU reserves it") {
  for (const auto& [value, count] : {std::pair("true", 1), std::pair("1", 1), std::pair("2", 2)}) {
    const model::Cluster cluster =
        valid_spec(pasted(kZone + "[services.infer]\nimage = 'infer:1'\n", std::string("gpu = ") + value + "\n"));
    const auto& [kind, amount] = cluster.services.at(0).reserve.value().generic.at(0);
    const bool is_reserved = *kind == "gpu" && *amount == count;
    CHECK(is_reserved);
  }
}

TEST_CASE("the fix for a service on one node allows only that node") {
  const std::string before = kZone + "workers = ['db.internal', 'other']\n[services.db]\nimage = 'db:1'\n";
  for (const std::string key : {"node", "host"})
    CHECK(eligible_hosts(valid_spec(pasted(before, key + " = 'db.internal'\n"))) == "db.internal;");
}

TEST_CASE("the fix for a port publishes that port") {
  const model::Cluster cluster = valid_spec(pasted(kZone + "[services.web]\nimage = 'web:1'\n", "port = 8080\n"));
  const model::PortMapping& port = cluster.services.at(0).ports.at(0);
  CHECK(*port.published == 8080);
  CHECK(*port.target == 8080);
}

const std::string kTwoRegions = kZone + "workers = 1\n[us.east.a]\nworkers = 1\n[services.web]\nimage = 'web:1'\n";

/// Returns the fix of the only error, which may also come from the reader of Compose.
std::string fix_in_services(const std::string& spec) {
  pipeline::Opened opened = pipeline::open_layout(spec, "cluster.toml", {});
  opened.errors.insert(opened.errors.end(), opened.compose.begin(), opened.compose.end());
  INFO(spec);
  REQUIRE(opened.errors.size() == 1);
  return opened.errors.front().help;
}

/// Returns the key that a fix names last, or first below its sentence.
std::string key_in(const std::string& fix) {
  const std::size_t line = fix.find("\n`");
  const std::size_t begin = line == std::string::npos ? fix.rfind('`', fix.rfind('`') - 1) + 1 : line + 2;
  return fix.substr(begin, fix.find('`', begin) - begin);
}

std::string header_in(const std::string& fix) { return fix.substr(fix.find('[')) + "\n"; }

TEST_CASE("the fix for a region under another key keeps the service in that region") {
  for (const std::string key :
       {"placement.region", "deploy.region", "deploy.placement.regions", "where", "on", "allowed_regions"}) {
    const std::string fix = fix_in_services(kTwoRegions + key + " = 'eu.west'\n");
    CHECK(eligible_hosts(valid_spec(kTwoRegions + key_in(fix) + " = 'eu.west'\n")) == "eu-west-a-worker-1;");
  }
}

TEST_CASE("the fix for the path of a Compose file makes it the application") {
  for (const std::string key : {"compose_file", "stack_file", "source"}) {
    const std::string spec = key_in(fix_for(key + " = 'shop.yml'\n" + kZone)) + " = 'shop.yml'\n" + kZone;
    model::InputFiles inputs;
    inputs.read = [](const std::string& path) {
      return path == "shop.yml" ? model::FileReading{"services: {till: {image: 'till:1'}}\n", ""}
                                : model::FileReading{{}, "it does not exist"};
    };
    CHECK(pipeline::open_layout(spec, "cluster.toml", inputs).cluster.value().services.at(0).name == "till");
  }
}

TEST_CASE("a key that shares a word with a known one, and has its kind of value, gets that key") {
  const auto renamed = [](const std::string& key, const std::string& value) {
    return valid_spec(kZone + key_in(fix_for(kZone + key + value)) + value);
  };
  CHECK(renamed("num_workers", " = 2\n").topology.nodes.size() == 3);
  CHECK(renamed("worker_type", " = 'm5.large'\n").topology.pools.back().instance_type == "m5.large");
  CHECK(renamed("ram", " = '2GiB'\n").topology.pools.back().memory == std::int64_t{2} << 30);
  CHECK(key_in(fix_for(kTwoRegions + "ram = '1G'\n")) == "memory");
  CHECK(fix_for(kZone + "disk = '20GB'\n").starts_with("look up"));
}

TEST_CASE("a key of another table is named with its place") {
  CHECK(fix_for(kZone + "domain = 'shop.example'\n").find("\n`domain`, above the first table") != std::string::npos);
  valid_spec("domain = 'shop.example'\n" + kZone + "loadbalancer = 1\n");
  CHECK(fix_for(kZone + "workers = { count = 1, mtu = 1400 }\n").find("\n`mtu`, in the table around") !=
        std::string::npos);
  CHECK(fix_for("zones = 3\nmanagers = 3\n").starts_with("write one table [REGION.ZONE] for each zone"));
}

TEST_CASE("the fix for a header keeps the names in it") {
  CHECK(valid_spec(header_in(fix_for("[swarm]\nname = 'shop'\n" + kZone)) + "name = 'shop'\n" + kZone).name == "shop");
  CHECK(nodes_in(valid_spec(header_in(fix_for("[regions.fra.zones.1]\nmanagers = 1\n")) + "managers = 1\n")) ==
        "fra-1-manager-1 manager fra.1;");
  for (const std::string name : {"tls.key", "shop.example.crt"}) {
    const std::string spec = kTwoRegions + "secrets = ['" + name + "']\n";
    const std::string header = header_in(fix_in_services(kTwoRegions + "[secrets." + name + "]\nexternal = true\n"));
    CHECK(header == "[secrets.\"" + name + "\"]\n");
    valid_spec(spec + header + "external = true\n");
  }
}

TEST_CASE("the fix for machines by name keeps their names and zones") {
  const auto nodes_after_fix = [](const std::string& header, const std::string& keys) {
    const std::string fix = fix_for(header + keys);
    return nodes_in(valid_spec(fix.substr(fix.find('\n')) + "\n" + keys));
  };
  CHECK(nodes_after_fix("[nodes.alpha]\n", "role = 'manager'\nzone = 'fra'\n") == "alpha manager main.fra;");
  CHECK(nodes_after_fix("[eu.b.nodes.alpha]\n", "role = 'manager'\n") == "alpha manager eu.b;");
}

TEST_CASE("the fix for hosts without brackets gives one node for each") {
  for (const std::string hosts : {"10.0.0.1, 10.0.0.2", "\"10.0.0.1\",'10.0.0.2'  # old"})
    CHECK(nodes_in(valid_spec("[f.a]\nmanagers = " + header_in(fix_for("[f.a]\nmanagers = " + hosts + "\n")))) ==
          "f-a-manager-1 manager f.a 10.0.0.1;f-a-manager-2 manager f.a 10.0.0.2;");
  CHECK(nodes_in(valid_spec("[f.a]\nmanagers = " + header_in(fix_for("[f.a]\nmanagers = 'alpha'\n")))) ==
        "alpha manager f.a;");
  CHECK(nodes_in(valid_spec("[f.a]\nmanagers = '10.0.0.1'\n")) == "f-a-manager-1 manager f.a 10.0.0.1;");
  CHECK(fix_for(kZone + "workers = 1,000\n").find('[') == std::string::npos);
}

TEST_CASE("the fix for extends in a service does not ask for YAML") {
  CHECK(fix_in_services(kTwoRegions + "extends = 'other'\n") ==
        "move the service into a Compose file, or write the keys of the other service here");
}

TEST_CASE("any other guess gets the example of its table, which is valid beside a layout") {
  const std::vector<std::pair<std::string, std::string>> cases{
      {"[goals]\nsurvive = ['zone', 2]\n", "survive = { zone = 1 }"},
      {"survive = true\n", "survive = { zone = 1 }"},
      {"[database]\ntype = 'mariadb'\n", "engine = "},
      {"[ssh]\nuser = 'ubuntu'\n", "ssh_user = "},
      {"[[servers]]\nname = 'alpha'\n", "nodes = [{ hostname = "},
      {"[pools.gpu]\ncount = 2\n", "name = \"gpu\""},
      {"[eu.west.b]\nworkers = { count = 1, gpus = 1 }\n", "name = \"gpu\""},
  };
  for (const auto& each : cases) {
    const std::string fix = fix_for(each.first + kZone);
    const std::size_t example = fix.find("For example:\n");
    INFO(each.first, fix);
    REQUIRE(example != std::string::npos);
    CHECK(fix.find(each.second, example) != std::string::npos);
    valid_spec("[eu.west]\na = { managers = 1 }\nb = { managers = 1 }\n" + fix.substr(fix.find('\n', example)));
  }
}

TEST_CASE("an example is printed once, and not beside a fix that says what to write") {
  const layout::Reading reading = guesses::read_spec_with_advice(kZone + "[storage]\na = 1\nb = 2\n", "");
  CHECK(reading.findings.at(0).has_lines);
  CHECK_FALSE(reading.findings.at(1).has_lines);
  CHECK(fix_for(kZone + "wokers = 1\n").find('\n') == std::string::npos);
}

TEST_CASE("a layout that is refused causes no error in the goals") {
  CHECK(fix_for("survive = { zone = 1 }\n[fra]\nzones = 3\n").find("[eu.west.a]") != std::string::npos);
}

TEST_CASE("a mistake in the layout hides none in a service") {
  const std::string spec = kZone + "wokers = 1\n[services.web]\nimage = 'web:1'\nhealthcheck = { path = '/up' }\n";
  const pipeline::Opened opened = pipeline::open_layout(spec, "cluster.toml", {});
  std::vector<int> lines;
  for (const text::Finding& error : opened.errors) lines.push_back(error.where.line);
  CHECK(lines == std::vector<int>{3, 6});
}

TEST_CASE("a goal for racks in a layout without them shows how to write them") {
  const std::string spec = "[goals]\nsurvive = { rack = 1 }\n";
  CHECK(fix_for(spec + kZone).ends_with("[dc1.hall-a.racks.r1]"));
  CHECK(layout::read_cluster(spec + "[dc1.hall-a.racks.r1]\nmanagers = 1\n", "").cluster);
}

}  // namespace
}  // namespace planner::test::explain_guesses_test
