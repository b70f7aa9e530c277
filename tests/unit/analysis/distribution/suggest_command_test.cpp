// These tests run suggest as users do, on known cases, specs in every notation, dumps, and input that it refuses.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>

#include "tests/support/outcome.hpp"

namespace cli::test {
namespace {

nlohmann::json suggested_json(const std::string& input) {
  const Outcome outcome = run({"suggest", "-", "--format", "json"}, input);
  REQUIRE_MESSAGE(outcome.code == 0, outcome.err);
  return nlohmann::json::parse(outcome.out);
}

std::string suggested_spec(const std::string& input) {
  const Outcome outcome = run({"suggest", "-", "--format", "toml"}, input);
  REQUIRE_MESSAGE(outcome.code == 0, outcome.err);
  return outcome.out;
}

/// Returns the output of suggest without line breaks and repeated spaces.
std::string suggested_text(const std::string& input) {
  std::string flat;
  for (const char letter : run({"suggest", "-"}, input).out)
    if (letter != ' ' && letter != '\n')
      flat += letter;
    else if (!flat.ends_with(' '))
      flat += ' ';
  return flat;
}

constexpr const char* kThreeOneOne = "[eu]\na = { managers = 3 }\nb = { managers = 1 }\nc = { managers = 1 }\n";

std::string dumped_node(const std::string& name, const std::string& zone, const std::string& manager,
                        bool ready = true) {
  nlohmann::json node = {
      {"ID", name + "id"},
      {"Spec",
       {{"Role", manager.empty() ? "worker" : "manager"}, {"Availability", "active"}, {"Labels", {{"zone", zone}}}}},
      {"Description", {{"Hostname", name}}},
      {"Status", {{"State", ready ? "ready" : "down"}}}};
  if (!manager.empty())
    node["ManagerStatus"] = {{"Leader", manager == "leader"}, {"Reachability", ready ? "reachable" : "unreachable"}};
  return node.dump() + "\n";
}

TEST_CASE("suggest: three, one, one becomes two, two, one") {
  const nlohmann::json json = suggested_json(kThreeOneOne);
  CHECK(json["now"]["managers"] == nlohmann::json({{"eu.a", 3}, {"eu.b", 1}, {"eu.c", 1}}));
  CHECK(json["now"]["fatal"] == nlohmann::json::array({"eu", "eu.a"}));
  CHECK(json["best"]["managers"] == nlohmann::json({{"eu.a", 2}, {"eu.b", 2}, {"eu.c", 1}}));
  CHECK(json["best"]["fatal"] == nlohmann::json::array({"eu"}));
  CHECK(json["best"]["changes"] == 2);
  CHECK(json["with_new_site"].is_null());
  CHECK(suggested_text(kThreeOneOne).find("Move one manager from eu.a to eu.b") != std::string::npos);
}

TEST_CASE("suggest: five managers at two providers need a third, and stay five") {
  const std::string spec =
      "[eu]\nfsn1.managers = 2\nnbg1.managers = 1\nhel1.managers = 1\ngra.managers = 1\n"
      "[domains.provider]\nhetzner = [\"eu.fsn1\", \"eu.nbg1\", \"eu.hel1\"]\novh = [\"eu.gra\"]\n";
  const nlohmann::json json = suggested_json(spec);
  CHECK(json["best"]["changes"] == 0);
  CHECK(json["with_new_site"]["managers"] ==
        nlohmann::json({{"eu.fsn1", 1}, {"eu.gra", 1}, {"eu.hel1", 1}, {"new site", 2}}));
  CHECK(suggested_text(spec).find("Two providers are never enough") != std::string::npos);
  CHECK(suggested_spec(spec) == spec);
}

TEST_CASE("every finding on the managers of the documents' layout gives the same fix as suggest and the report") {
  const std::string file = repository("examples/documents/centralized.toml");
  std::set<std::string> fixes, rules;
  const nlohmann::json lint = nlohmann::json::parse(
      run({"lint", file, "--select", "quorum", "--ignore", "healthy-nodes-marked-down", "--format", "json"}).out);
  for (const nlohmann::json& finding : lint["findings"]) {
    fixes.insert(finding["help"].get<std::string>());
    rules.insert(finding["rule"].get<std::string>());
  }
  CHECK(rules.size() == 4);
  REQUIRE(fixes.size() == 1);
  CHECK(fixes.begin()->starts_with("run 7 managers: 3 in \"eu\", 3 in \"us\" and 1 at a new site"));
  CHECK(suggested_text(read_file(file)).find(fixes.begin()->substr(1)) != std::string::npos);
  CHECK(run({"report", file}).out.find("Run 7 managers: 3 in \"eu\", 3 in \"us\" and 1 at a new site") !=
        std::string::npos);
}

TEST_CASE("suggest changes only what it must, in each notation") {
  const std::vector<std::pair<std::string, std::string>> cases = {
      {"[eu]  # ünï\n[a] managers= 3, workers = 1 # first\n[b] workers = 2\n[c]   workers= 1\n",
       "[eu]  # ünï\n[a] managers= 1, workers = 1 # first\n[b] managers = 1, workers = 2\n[c]   managers = 1, workers= "
       "1\n"},
      {"[eu.a]\r\nmanagers = 3 # here\r\n[eu.b]\r\n  workers = 1\r\n[eu.\"c\"]\r\nmanagers = 0\r\nworkers = 1",
       "[eu.a]\r\nmanagers = 1 # here\r\n[eu.b]\r\n  managers = 1\r\n  workers = 1\r\n[eu.\"c\"]\r\nmanagers = "
       "1\r\nworkers = 1"},
      {"eu.a.managers.count = 3\neu.b.workers = 1\neu.c = { workers.count = 1 }\n",
       "eu.a.managers.count = 1\neu.b.managers = 1\neu.b.workers = 1\neu.c = { managers = 1, workers.count = 1 }\n"},
      {"[eu.a.managers]\ncount = 3\n[eu.b]\n[eu.b.workers]\ncount = 1\n[[eu.c.workers]]\ncount = 1\n",
       "[eu.a.managers]\ncount = 1\n[eu.b]\nmanagers = 1\n[eu.b.workers]\ncount = 1\n[eu.c]\nmanagers = "
       "1\n\n[[eu.c.workers]]\ncount = 1\n"},
      {"[eu]\na.managers = { count = 3, address = [\"10.1.0.1\", \"10.1.0.2\", \"10.1.0.3\"] }\n"
       "b.managers = { count = 1, address = [\"10.1.0.4\"] }\nc.managers = [{ count = 1 }]\n",
       "[eu]\na.managers = { count = 2, address = [\"10.1.0.1\", \"10.1.0.2\"] }\n"
       "b.managers = [{ count = 1, address = [\"10.1.0.4\"] }, { count = 1 }]\nc.managers = [{ count = 1 }]\n"},
      {"[eu.a]\nmanagers = 3\n[eu.b.managers]\ncount = 1\nlabels.disk = 'ssd'\n[eu.c]\nmanagers = 1",
       "[eu.a]\nmanagers = 2\n[[eu.b.managers]]\ncount = 1\nlabels.disk = 'ssd'\n[eu.c]\nmanagers = 1\n\n"
       "[[eu.b.managers]]\ncount = 1\n"},
      {"[dc.a.racks]\nr1.managers = [{ count = 1 }, { count = 2, cpus = 4 }]\nr2.workers = 1\nr3.workers = 1\n",
       "[dc.a.racks]\nr1.managers = [{ count = 1 }, { count = 0, cpus = 4 }]\nr2.managers = 1\nr2.workers = 1\n"
       "r3.managers = 1\nr3.workers = 1\n"},
      {"[eu]\na.managers = 3\nb = {  # second\n  workers = 1,\n}\nc.workers = 1\n",
       "[eu]\na.managers = 1\nb = {  # second\n  managers = 1,\n  workers = 1,\n}\nc.managers = 1\nc.workers = 1\n"},
      {"[[eu.a.managers]]\ncount = 3\n[eu.b]\nworkers = 1\n[eu.c]\nworkers = 1\n",
       "[[eu.a.managers]]\ncount = 1\n[eu.b]\nmanagers = 1\nworkers = 1\n[eu.c]\nmanagers = 1\nworkers = 1\n"},
  };
  for (const auto& [before, after] : cases) {
    CHECK(suggested_spec(before) == after);
    CHECK(suggested_spec(after) == after);
  }
}

TEST_CASE("suggest names the machines, and spares the worker that holds data") {
  const std::string spec = R"([eu.a]
nodes = [ { hostname = "m1", role = "manager" }, { hostname = "m2", role = 'manager' } ]
[[eu.b.nodes]]
hostname = "m3"
role = "manager"
[eu.c]
nodes = [ { hostname = "db", role = "worker" }, { hostname = "w1", role = "worker" } ]
[services.db]
image = "box:1"
replicas = 1
where = ["node.hostname == db"]
)";
  const nlohmann::json json = suggested_json(spec);
  CHECK(json["promote"] == nlohmann::json::array({"w1"}));
  CHECK(json["demote"] == nlohmann::json::array({"m2"}));
  const std::string after = suggested_spec(spec);
  CHECK(after.find(R"({ hostname = "m2", role = 'worker' })") != std::string::npos);
  CHECK(after.find(R"({ hostname = "w1", role = "manager" })") != std::string::npos);
}

TEST_CASE("suggest --write changes the file once, and --new-site adds the zone with its links") {
  const TemporaryFolder folder;
  const std::string file =
      folder.write("a.toml", "# keep\n[x.a]\nmanagers = 2\n[y.a]\nmanagers = 2\n[[links]]\nbetween = [\"x\", \"y\"]\n");
  CHECK(run({"suggest", file, "--write", "--new-site", "x.b"}).code == 2);
  CHECK(run({"suggest", file, "--write", "--new-site", "z.a]\n[q.r"}).code == 2);
  CHECK(run({"suggest", file, "--write", "--new-site", "z.a"}).code == 0);
  const std::string written = read_file(file);
  CHECK(written.starts_with("# keep\n"));
  CHECK(suggested_json(written)["now"]["managers"] == nlohmann::json({{"x.a", 2}, {"y.a", 2}, {"z.a", 1}}));
  CHECK(suggested_json(written)["now"]["fatal"].empty());
  CHECK(run({"suggest", file, "--write"}).err.starts_with("no manager needs to move"));
  CHECK(read_file(file) == written);
}

TEST_CASE("the new site may be in a place whose loss stops the Swarm in any case") {
  const auto with = [](const char* site, const std::string& spec) {
    return run({"suggest", "-", "--format", "toml", "--new-site", site}, spec);
  };
  const std::string zones = "[f]\na = { managers = 2 }\nb = { managers = 1 }\n";
  CHECK(suggested_json(with("f.c", zones).out)["now"]["fatal"] == nlohmann::json::array({"f"}));
  CHECK(suggested_text(zones).find("The new site may be in f,") != std::string::npos);
  CHECK(with("f.b", zones).code == 2);
  const std::string regions =
      "[eu.x.a]\nmanagers = 2\n[eu.y.a]\nmanagers = 1\n[[links]]\nbetween = [\"eu.x\", \"eu.y\"]\n";
  CHECK(suggested_json(with("eu.z.a", regions).out)["now"]["fatal"] == nlohmann::json::array({"eu"}));
  CHECK(with("eu.x.b", regions).err.find("must be outside eu.x") != std::string::npos);
}

TEST_CASE("suggest names the racks when managers move inside a zone") {
  const std::string text = suggested_text("[dc.a.racks]\nr1.managers = 3\nr2.workers = 1\nr3.workers = 1\n");
  CHECK(text.find("dc-a-r1-manager-2 and dc-a-r1-manager-3 can go") != std::string::npos);
  CHECK(text.find("Add 1 manager in dc.a.r2 and 1 manager in dc.a.r3") != std::string::npos);
}

TEST_CASE("the documents' layout on its present sites gets 4 and 3 managers, at most one in each zone") {
  const std::string spec = read_file(repository("examples/documents/centralized.toml"));
  const nlohmann::json json = suggested_json(spec);
  int in_eu = 0;
  for (const auto& [zone, managers] : json["best"]["managers"].items()) {
    CHECK(managers == 1);
    in_eu += zone.starts_with("eu.") ? 1 : 0;
  }
  CHECK(json["best"]["managers"].size() == 7);
  CHECK(in_eu == 4);
  CHECK(json["best"]["worse"].empty());
  CHECK(json["remove"].size() == 5);
  CHECK(suggested_text(spec).find("keeps its quorum with 3 managers down, where it does with 5") != std::string::npos);
}

TEST_CASE("suggest, migrate and report make the lopsided example better") {
  const TemporaryFolder folder;
  const std::string better = (folder.path / "better.toml").string();
  std::istringstream lines(
      "swarmplan suggest examples/lopsided.toml --format toml >better.toml\n"
      "swarmplan migrate examples/lopsided.toml better.toml\n"
      "swarmplan report better.toml\n");
  std::vector<std::string> printed;
  for (std::string line; std::getline(lines, line) && line.starts_with("swarmplan ");) {
    std::istringstream words(line.substr(0, line.find('#')));
    std::vector<std::string> arguments;
    bool redirected = false;
    for (std::string word; words >> word;)
      if (word == ">better.toml")
        redirected = true;
      else if (word != "swarmplan")
        arguments.push_back(word == "better.toml" ? better : word.starts_with("examples/") ? repository(word) : word);
    const Outcome outcome = run(arguments);
    REQUIRE(outcome.code == 0);
    CHECK(outcome.err.find("gets worse") == std::string::npos);
    if (redirected) folder.write("better.toml", outcome.out);
    printed.push_back(outcome.out);
  }
  REQUIRE(printed.size() == 3);
  CHECK(run({"report", repository("examples/lopsided.toml")}).out.find("IF fra.a FAILS") != std::string::npos);
  CHECK(printed[1].find("Promote fra-b-manager-2") != std::string::npos);
  CHECK(printed[2].find("THE SWARM SURVIVES THE LOSS OF ANY ONE ZONE") != std::string::npos);
}

TEST_CASE("a manager that holds data stays, in its zone and among equal zones") {
  const std::string db =
      "[defaults]\nmanagers.availability = \"active\"\n[services.db]\nimage = \"postgres:16\"\n"
      "on = \"manager\"\nreplicas = 1\nvolumes = [\"data:/data\"]\nwhere = \"node.hostname == ";
  CHECK(suggested_json(kThreeOneOne + db + "eu-a-manager-3\"\n")["remove"] ==
        nlohmann::json::array({"eu-a-manager-2"}));
  const std::string four = "[eu]\na.managers = 1\nb.managers = 1\nc.managers = 1\nd.managers = 1\n";
  CHECK(suggested_json(four + db + "eu-d-manager-1\"\n")["remove"] == nlohmann::json::array({"eu-c-manager-1"}));
}

TEST_CASE("a worker that the application needs is not promoted, and a demoted manager gets no label") {
  const std::string spec = R"([defaults]
workers = { memory = "64GiB", labels = { disk = "ssd" } }
[eu]
a.nodes = [{ hostname = "m1", role = "manager" }, { hostname = "m2", role = "manager" }]
b.nodes = [{ hostname = "m3", role = "manager" }, { hostname = "w1", role = "worker" }]
c.nodes = [{ hostname = "w2", role = "worker" }]
[services.search]
image = "box:1"
replicas = 1
where = "node.labels.disk == ssd"
)";
  CHECK(suggested_json(spec)["add"] == nlohmann::json::array({"eu-c-manager-1"}));
  CHECK(suggested_json(spec)["gets_worse"].empty());
  CHECK(suggested_spec(spec).find(R"("m2", role = "worker", defaults = "managers")") != std::string::npos);
}

TEST_CASE("suggest --write leaves a read-only file alone") {
  const TemporaryFolder folder;
  const std::string file = folder.write("a.toml", kThreeOneOne);
  std::filesystem::permissions(file, std::filesystem::perms::owner_read);
  CHECK(run({"suggest", file, "--write"}).code == 3);
  CHECK(read_file(file) == kThreeOneOne);
}

TEST_CASE("migrate does not take one machine for another") {
  const TemporaryFolder folder;
  const auto migrated = [&](const std::string& from, const std::string& to) {
    return run({"migrate", folder.write("old.toml", from), folder.write("new.toml", to), "--format", "json"});
  };
  const auto at = [](const char* name, const char* address) {
    return fmt::format("eu.a.nodes = [{{ hostname = '{}', role = 'manager', address = '{}' }}]\n", name, address);
  };
  CHECK(migrated(at("m1", "10.0.0.1"), at("m1", "10.0.0.2")).code == 2);
  CHECK(migrated(at("m1", "10.0.0.1"), at("m2", "10.0.0.1")).code == 2);
  const std::string zones = "[eu]\na.managers = 1\nb.managers = 1\nc.managers = 1\n[domains]\n";
  const Outcome moved = migrated(zones + "x = ['eu.a', 'eu.b']\n", zones + "x = ['eu.a']\n");
  CHECK(moved.code == 1);
  CHECK(nlohmann::json::parse(moved.out)["now"]["fatal"] == nlohmann::json::array({"eu", "x"}));
}

TEST_CASE("suggest and migrate change only the roles of a running Swarm, and offer commands with its options") {
  const TemporaryFolder folder;
  const std::string first =
      folder.write("a.json", dumped_node("m1", "Köln", "leader") + dumped_node("m2", "Köln", "follower"));
  const std::string second = folder.write("b.json", dumped_node("m3", "b", "follower") + dumped_node("w1", "c", ""));
  const std::string text = run({"suggest", first, second, "--by", "zone=zone"}).out;
  CHECK(text.find(fmt::format("suggest {} {} --by zone=zone --format toml", first, second)) != std::string::npos);
  CHECK(text.find(fmt::format("cat {} {} | swarmplan migrate - new.toml --by zone=zone", first, second)) !=
        std::string::npos);
  const std::string dump = read_file(first) + read_file(second);
  const Outcome steps = run({"migrate", "-", folder.write("new.toml", suggested_spec(dump)), "--format", "json"}, dump);
  const nlohmann::json plan = nlohmann::json::parse(steps.out);
  CHECK(plan["steps"].size() == 2);
  for (const nlohmann::json& step : plan["steps"]) CHECK(step["action"] != "label");
}

TEST_CASE("the fix for members that may share a node does not pin them to one zone") {
  std::string spec = "[eu]\n";
  for (const char* zone : {"a", "b", "c"}) spec += fmt::format("{} = {{ managers = 1, workers = 3 }}\n", zone);
  for (const char* name : {"x", "y", "z"})
    spec += fmt::format("[services.{}]\nimage = \"box:1\"\nreplicas = 1\n", name);
  spec += "[quorums.q]\nservices = [\"x\", \"y\", \"z\"]\n";
  const std::string fix = ".z-data=true\" = [\"eu-c-worker-1\"]";
  CHECK(suggested_text(spec).find(fix) != std::string::npos);
  CHECK(run({"report", "--details", "-"}, spec).out.find(fix) != std::string::npos);
  const nlohmann::json report = nlohmann::json::parse(run({"report", "-", "--format", "json"}, spec).out);
  std::map<std::string, std::string> helps;
  for (const nlohmann::json& finding : report["findings"]) helps[finding["rule"]] = finding["help"];
  CHECK(helps["data-quorum-lost-with-domain"] == report["application"]["fixes"][0]["advice"].get<std::string>());
}

TEST_CASE("a member that is down is started or removed before another is added") {
  std::string dump = R"({"ID": "s", "Spec": {"Name": "etcd", "TaskTemplate": {"ContainerSpec": {"Image": "etcd:3",
                         "Env": ["ETCD_DISCOVERY_SRV=example.net"]}}, "Mode": {"Replicated": {"Replicas": 3}}}})";
  int slot = 0;
  for (const std::string zone : {"a", "b", "c"}) {
    dump += dumped_node("m" + zone, zone, zone == "a" ? "leader" : "follower");
    dump += dumped_node("w" + zone, zone, "", zone != "c");
    dump += fmt::format(R"({{"ID": "t{0}", "ServiceID": "s", "Slot": {1}, "NodeID": "w{0}id",
                            "DesiredState": "running", "Status": {{"State": "running"}}}})",
                        zone, ++slot);
  }
  CHECK(suggested_text(dump).find("remove them from etcd before you add others") != std::string::npos);
}

TEST_CASE("suggest leaves a spec as it is if the change would break it") {
  const TemporaryFolder folder;
  const std::string spec = std::string(kThreeOneOne) +
                           "[quorums.q]\nmembers = [\"eu-a-manager-1\", \"eu-a-manager-2\", \"eu-a-manager-3\"]\n";
  const std::string file = folder.write("a.toml", spec);
  const Outcome outcome = run({"suggest", file, "--write"});
  CHECK(outcome.code == 2);
  CHECK(outcome.err.find("the spec was not changed") != std::string::npos);
  CHECK(read_file(file) == spec);
  CHECK(suggested_text(spec).find("Change the spec by hand") != std::string::npos);
}

TEST_CASE("suggest says that a goal cannot be met") {
  const std::string spec = std::string(kThreeOneOne) + "[goals]\nsurvive = { zone = 2 }\n";
  CHECK(suggested_json(spec)["best"]["missed_goals"] == nlohmann::json::array({"survive.zone"}));
  CHECK(suggested_text(spec).find("No placement on the present sites meets all goals") != std::string::npos);
}

TEST_CASE("in a running Swarm only nodes that are ready become managers, and the leader stays") {
  const std::string managers = dumped_node("m1", "a", "follower") + dumped_node("m2", "a", "follower") +
                               dumped_node("m3", "a", "leader") + dumped_node("w1", "b", "");
  const nlohmann::json json = suggested_json(managers + dumped_node("w2", "c", "", false) + dumped_node("w3", "d", ""));
  CHECK(json["best"]["managers"] == nlohmann::json({{"a", 1}, {"b", 1}, {"d", 1}}));
  CHECK(json["promote"] == nlohmann::json::array({"w1", "w3"}));
  CHECK(json["demote"] == nlohmann::json::array({"m1", "m2"}));
  CHECK(suggested_json(suggested_spec(managers + dumped_node("w3", "d", "")))["best"]["changes"] == 0);

  const nlohmann::json dead = suggested_json(dumped_node("m1", "a", "leader") + dumped_node("m2", "b", "follower") +
                                             dumped_node("m3", "c", "follower", false) + dumped_node("w1", "c", ""));
  CHECK(dead["promote"] == nlohmann::json::array({"w1"}));
  CHECK(dead["demote"] == nlohmann::json::array({"m3"}));
  CHECK(suggested_text(dumped_node("m1", "a", "leader")).find("add nodes first") != std::string::npos);
}

TEST_CASE("suggest places the members of a data quorum, and lint gives the same fix") {
  const std::string spec =
      "[eu]\na = { managers = 1 }\nb = { managers = 1 }\nc = { managers = 1 }\n"
      "[quorums.galera]\nmembers = [\"eu.a\", \"eu.a\", \"eu.b\"]\n";
  const nlohmann::json quorum = suggested_json(spec)["quorums"][0];
  CHECK(quorum["best"]["members"] == nlohmann::json({{"eu.a", 1}, {"eu.b", 1}, {"eu.c", 1}}));
  CHECK(quorum["best"]["fatal"] == nlohmann::json::array({"eu"}));
  const std::string fix = "ove one member of galera from eu.a to eu.c";
  CHECK(suggested_text(spec).find(fix) != std::string::npos);
  CHECK(run({"lint", "-", "--format", "json"}, spec).out.find(fix) != std::string::npos);
}

TEST_CASE("suggest proves its answer for a thousand zones with providers across them") {
  std::string spec, providers[3];
  for (int zone = 0; zone < 1000; ++zone) {
    spec += fmt::format("[r{}.z{}]\nmanagers = {}\nworkers = 1\n", zone / 4, zone, zone == 999 ? 7 : 0);
    providers[zone % 3] += fmt::format("\"r{}.z{}\",", zone / 4, zone);
  }
  spec += fmt::format("[domains.provider]\na = [{}]\nb = [{}]\nc = [{}]\n", providers[0], providers[1], providers[2]);
  const nlohmann::json json = suggested_json(spec);
  CHECK(json["optimal"] == true);
  CHECK(json["best"]["fatal"].empty());
  CHECK(json["best"]["changes"] == 8);
}

}  // namespace
}  // namespace cli::test
