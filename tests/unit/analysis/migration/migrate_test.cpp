// These tests give migrate the texts of two layouts and check its steps. They cover known answers, dumps, services, and
// layouts between which no migration is possible.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <sstream>

#include "planner/operations/steps/swarm_steps.hpp"

namespace planner::test::migrate_test {
namespace {

using Json = nlohmann::json;
using Lines = std::vector<std::string>;

/// Builds a spec from a list such as "a1* a2 b1*". Each host name begins with its zone, and * marks a manager.
std::string spec(const std::string& nodes, const std::string& more = "") {
  std::string text = "[cluster]\nname = \"shop\"\n" + more;
  std::istringstream words(nodes);
  for (std::string word; words >> word;)
    text += fmt::format("[[eu.{}.nodes]]\nhostname = \"{}\"\nrole = \"{}\"\navailability = \"active\"\n", word[0],
                        word.substr(0, 2), word.ends_with('*') ? "manager" : "worker");
  return text;
}

/// Builds a dump with the zones a, b and c from a list as for `spec`. ! marks a node that is down, and ^ the leader.
std::string dump(const std::string& nodes) {
  Json all = Json::array();
  std::istringstream words(nodes);
  for (std::string word; words >> word;) {
    const auto has = [&](char mark) { return word.find(mark) != std::string::npos; };
    all.push_back({{"ID", fmt::format("id{}", all.size())},
                   {"Spec",
                    {{"Labels", {{"zone", word.substr(0, 1)}}},
                     {"Role", has('*') ? "manager" : "worker"},
                     {"Availability", "active"}}},
                   {"Description", {{"Hostname", word.substr(0, 2)}}},
                   {"Status", {{"State", has('!') ? "down" : "ready"}}}});
    if (has('*'))
      all.back()["ManagerStatus"] = {{"Leader", has('^')}, {"Reachability", has('!') ? "unreachable" : "reachable"}};
  }
  return all.dump();
}

pipeline::StepsAnswer answer(const std::string& from, const std::string& to, const std::string& format) {
  return pipeline::migrate({"old", from}, {"new", to}, {format, "swarmplan migrate old new", 500});
}

Json plan(const std::string& from, const std::string& to) {
  const pipeline::StepsAnswer steps = answer(from, to, "json");
  REQUIRE_MESSAGE(steps.findings.empty(), steps.findings.front().message);
  return Json::parse(steps.content);
}

/// Returns a line such as "promote a2" for each step whose action is named in `actions`.
Lines steps(const Json& json, const std::string& actions = "promote demote") {
  Lines lines;
  for (const Json& step : json["steps"])
    if (const std::string action = step["action"]; actions.find(action) != std::string::npos)
      lines.push_back(action + " " + step["node"].get<std::string>());
  return lines;
}

bool says(const std::string& from, const std::string& to, const std::string& words) {
  return answer(from, to, "text").content.find(words) != std::string::npos;
}

std::string refusal(const std::string& from, const std::string& to) {
  const pipeline::StepsAnswer refused = answer(from, to, "text");
  return refused.findings.empty() ? "" : refused.findings.front().message;
}

constexpr const char* kAllActions = "join label promote demote drain leave";

}  // namespace

TEST_CASE("1-1-1 to 2-2-1 has one exposed state") {
  const std::string from = spec("a1* a2 b1* b2 c1* c2"), to = spec("a1* a2* b1* b2* c1* c2");
  const Json json = plan(from, to);
  CHECK(json["exposed_states"] == 1);
  CHECK(steps(json) == Lines{"promote a2", "promote b2"});
  CHECK(json["steps"][0]["managers"] == 4);
  CHECK(json["steps"][0]["exposed"] == Json{"eu.a"});
  CHECK(says(from, to,
             "EXPOSED: 4 managers. The Swarm survives the loss of 1 manager. "
             "It loses its quorum if \"eu\" or eu.a fails."));
  CHECK(says(from, to,
             "5 managers. The Swarm survives the loss of 2 managers, or of any one zone. "
             "It loses its quorum if \"eu\" fails"));
}

TEST_CASE("one manager of 2-2-1 is replaced in four steps, with a worker that helps") {
  const Json json = plan(spec("a1* a2* b1* b2* c1* c2"), spec("a2* a3* b1* b2* c1* c2"));
  CHECK(json["exposed_states"] == 0);
  CHECK(steps(json, kAllActions) ==
        Lines{"join a3", "label a3", "promote c2", "demote a1", "promote a3", "demote c2", "drain a1", "leave a1"});
  CHECK(plan(spec("a1* a2* b1* b2* c1*"), spec("a2* a3* b1* b2* c1*"))["exposed_states"] == 1);
}

TEST_CASE("all five managers of 2-2-1 are replaced in ten steps, though no node stays") {
  const std::string from = spec("a1* a2* b1* b2* c1*"), to = spec("a3* a4* b3* b4* c3*");
  const Json json = plan(from, to);
  CHECK(json["exposed_states"] == 0);
  CHECK(steps(json).size() == 10);
  CHECK(steps(json, "leave").size() == 5);
  CHECK(says(from, to, "no host name in common"));
}

TEST_CASE("a lost manager is demoted before anything else, and the leader last") {
  const Json json = plan(dump("a1*^ a2* a3*! b1 c1"), spec("a4* b1* c1*"));
  CHECK(steps(json, kAllActions).front() == "demote a3");
  CHECK(steps(json).back() == "demote a1");
  CHECK(steps(json, "drain") == Lines{"drain a1", "drain a2"});
  CHECK(steps(json, "leave").size() == 3);
}

TEST_CASE("a lost manager that the target keeps is promoted only after it is back") {
  const Lines lines = steps(plan(dump("a1* b1* c1*! a2 b2"), spec("a1* b1* c1* a2* b2*")), "join promote demote");
  CHECK(Lines(lines.begin(), lines.begin() + 2) == Lines{"demote c1", "join c1"});
  CHECK(std::ranges::count(lines, "promote c1") == 1);
  CHECK(steps(plan(dump("a1* b1* c1*!"), spec("a1* b1* c1*"))).empty());
  CHECK(says(dump("a1* b1* c1*!"), spec("a1* b1* c1*"), "the Swarm cannot reach c1"));
}

TEST_CASE("zones of a dump are those of the spec that hold the same nodes, also for a node that leaves") {
  const Json json = plan(dump("a1* a2* b1* b2* c1* c2"), spec("a2* a3* b1* b2* c1* c2"));
  CHECK(steps(json).size() == 4);
  CHECK(json["now"]["fatal"] == Json{"eu"});
}

TEST_CASE("a worker that is down does not help as a manager") {
  CHECK(plan(dump("a1* a2* b1* b2* c1* c2!"), spec("a2* a3* b1* b2* c1* c2"))["exposed_states"] == 1);
}

TEST_CASE("a provider that only one layout declares counts for both") {
  const std::string providers = "[domains.provider]\nx = [\"eu.a\", \"eu.b\"]\n";
  const std::string three = "a1* c1* d1* b1 e1", five = "a1* c1* d1* b2* e1*";
  for (const Json& json : {plan(spec(three, providers), spec(five)), plan(spec(three), spec(five, providers))})
    CHECK(steps(json) == Lines{"promote e1", "promote b2"});
}

TEST_CASE("a node that changes its zone only gets new labels") {
  const std::string from = spec("a1* b1* c1* a2");
  const std::string to = spec("a1* b1* c1*") + "[[eu.b.nodes]]\nhostname = \"a2\"\nrole = \"worker\"\n";
  CHECK(steps(plan(from, to), "join promote demote drain leave").empty());
  CHECK(says(from, to, "different zones for a2"));
  CHECK(says(from, to, "zone=eu.b"));
}

TEST_CASE("no node is drained that alone may run a service") {
  const std::string db = "[services.db]\nimage = \"db:1\"\nreplicas = 1\nwhere = \"node.hostname == a2\"\n";
  const std::string from = spec("a1* a2 a3", db), to = spec("a1* a4", db);
  const Json json = plan(from, to);
  CHECK(steps(json, "drain leave") == Lines{"drain a3", "leave a3"});
  CHECK(json["held_back"][0]["why"] == "a2 is not drained, because no other node may run shop_db.");
  CHECK_FALSE(answer(from, to, "json").complete);
}

TEST_CASE("drains leave a data quorum its majority, whatever starts on new nodes") {
  const std::string store =
      "[services.store]\nimage = \"store:1\"\nglobal = true\n[quorums.store]\nservices = [\"store\"]\n";
  const Json json = plan(spec("a1* a2 b2 c2", store), spec("a1* a3 b3 c3", store));
  CHECK(steps(json, "drain") == Lines{"drain a2"});
  CHECK(json["held_back"][0]["why"] ==
        "b2 is not drained, because store would keep only 1 of its 3 members and needs 2.");
  CHECK(json["held_back"].size() == 2);
}

TEST_CASE("a database is not on a new node, so not all of its old nodes are drained") {
  const std::string db =
      "[services.db]\nimage = \"postgres:16\"\nreplicas = 1\nvolumes = [\"db:/var/lib/postgresql/data\"]\n";
  const std::string from = spec("a1* a2 a3", db), to = spec("a1* a4 a5", db);
  CHECK(steps(plan(from, to), "drain leave").empty());
  CHECK_FALSE(answer(from, to, "text").complete);
  CHECK(says(from, to, "a2 is not drained, because shop_db may stop: it has the volume db"));
  CHECK(says(from, to, "swarmplan migrate --live new"));
  CHECK_FALSE(says(from, to, "replica"));
}

TEST_CASE("a drained node is not removed while a database waits for it") {
  const std::string db =
      "[services.db]\nimage = \"postgres:16\"\nreplicas = 1\nvolumes = [\"db:/var/lib/postgresql/data\"]\n"
      "where = \"node.hostname == a2\"\n";
  const std::string drained = "[[eu.a.nodes]]\nhostname = \"a2\"\nrole = \"worker\"\navailability = \"drain\"\n";
  CHECK(plan(spec("a1* a3", db) + drained, spec("a1* a3"))["held_back"][0]["why"] ==
        "a2 is not removed, because a task of shop_db waits for a node, and its data may be on this one.");
}

TEST_CASE("the steps warn before the last task of a Vault stops whose seal is not known") {
  const std::string vault =
      "[services.vault]\nimage = \"hashicorp/vault:1.17\"\nreplicas = 2\ncommand = \"server -config /c.hcl\"\n";
  const std::string from = spec("a1* a2 a3", vault), to = spec("a1* a4 a5", vault);
  CHECK(says(from, to, "it is unknown whether shop_vault works"));
  CHECK(steps(plan(from, to), "drain") == Lines{"drain a2", "drain a3"});
}

TEST_CASE("a global Vault whose seal is not known moves to new nodes") {
  const std::string vault =
      "[services.vault]\nimage = \"hashicorp/vault:1.17\"\nglobal = true\ncommand = \"server -config /c.hcl\"\n";
  CHECK(steps(plan(spec("a1* a2 a3", vault), spec("a1* a4 a5", vault)), "drain") == Lines{"drain a2", "drain a3"});
}

TEST_CASE("the steps name DNS wherever a load balancer ends") {
  const auto with = [](const std::string& role, const std::string& availability) {
    return spec("a1* a2") +
           fmt::format("[[eu.a.nodes]]\nhostname = \"lb\"\nrole = \"{}\"\navailability = \"{}\"\n", role, availability);
  };
  const std::string fix = "First remove its address from your DNS records";
  CHECK(says(with("loadbalancer", "active"), spec("a1* a2"), "--allow dns:lb"));
  CHECK(says(with("loadbalancer", "active"), with("worker", "active"), "--allow dns:lb"));
  CHECK(says(with("loadbalancer", "drain"), spec("a1* a2"), fix));
  CHECK_FALSE(says(with("worker", "active"), spec("a1* a2"), fix));
  CHECK(plan(with("loadbalancer", "active"), spec("a1* a2"))["steps"][0]["cautions"].size() == 1);
}

TEST_CASE("a node becomes a load balancer before another stops being one") {
  const auto with = [](const char* first, const char* second) {
    return spec("a1*") +
           fmt::format("[eu.b]\nnodes = [{{ hostname = 'x', role = '{}' }}, {{ hostname = 'y', role = '{}' }}]\n",
                       first, second);
  };
  CHECK(steps(plan(with("loadbalancer", "worker"), with("worker", "loadbalancer")), "label") ==
        Lines{"label y", "label x"});
}

TEST_CASE("the steps name DNS for a name server, and for a load balancer outside the Swarm") {
  const std::string zone = "[dns]\nzone = 'shop.example'\nservers = ['198.51.100.7']\n";
  const std::string server = "[eu.b]\nnodes = [{ hostname = 'x', role = 'worker', public = '198.51.100.7' }]\n";
  CHECK(says(spec("a1* a2", zone) + server, spec("a1* a2"), "x is a name server of your zone"));
  const std::string edge = "[pop]\nkind = 'edge'\nhome = ['eu']\np = { loadbalancer = 1 }\n";
  CHECK(says(spec("a1* a2", edge), spec("a1* a2"), "No step removes pop-p-loadbalancer-1"));
}

TEST_CASE("an optional service that stops is named, and holds nothing back") {
  const std::string services =
      "[services.web]\nimage = \"web:1\"\nreplicas = 2\n"
      "[services.reports]\nimage = \"reports:1\"\nreplicas = 1\noptional = true\nwhere = \"node.hostname == a2\"\n";
  const std::string from = spec("a1* a2 a3", services), to = spec("a1* a3", services);
  CHECK(answer(from, to, "text").complete);
  CHECK(says(from, to, "CAREFUL: shop_reports would stop: no other node meets its constraints."));
}

TEST_CASE("machines that get another size are named, with the steps to resize one at a time") {
  const auto sized = [](const char* memory) {
    return spec("a1* a2 a3", fmt::format("[defaults]\nworkers = {{ memory = \"{}\" }}\n", memory));
  };
  CHECK(says(sized("8GiB"), sized("16GiB"), "SIZES CHANGE:"));
  CHECK(
      says(sized("8GiB"), sized("16GiB"), "size of a2, a3 changes. A machine stops while it is resized, so take one"));
  CHECK_FALSE(says(sized("8GiB"), sized("16GiB"), "NOTHING TO DO"));
  CHECK(says(sized("8GiB"), sized("8GiB"), "NOTHING TO DO"));
  Json running = Json::parse(dump("a1* a2 a3"));
  for (Json& node : running) node["Description"]["Resources"] = {{"MemoryBytes", std::int64_t{9} << 30}};
  CHECK(says(running.dump(), sized("16GiB"), "SIZES CHANGE:"));
  CHECK_FALSE(says(running.dump(), sized("8GiB"), "SIZES CHANGE:"));
}

TEST_CASE("drift leaves the roles and their order to migrate") {
  const auto drift = [](const std::string& planned, const std::string& running) {
    return pipeline::find_drift({.spec = {"new", planned}, .snapshot = {"old", running}, .format = "json"});
  };
  for (const char* planned : {"a1* a2* a3* b1* b2* c1* c2*", "a1 a2* a3* b1* b2* c1* c2"}) {
    const Json json = Json::parse(drift(spec(planned), dump("a1* a2* a3 b1* b2* c1* c2")).content);
    Lines roles;
    for (const Json& difference : json["differences"])
      if (difference["kind"] == "role") roles.push_back(difference["mend"]);
    CHECK(roles == Lines(2, "swarmplan migrate ./new --apply"));
  }
  CHECK(drift(spec("a1* b1*"), spec("a1*")).findings.at(0).help.ends_with("swarmplan migrate old new"));
}

TEST_CASE("a label that a service needs reaches the new node before it leaves the old one") {
  const auto with_disk = [](const char* first, const char* second) {
    return spec("a1*", "[services.db]\nimage = \"db:1\"\nreplicas = 1\nwhere = \"node.labels.disk == ssd\"\n") +
           fmt::format(
               "[[eu.a.nodes]]\nhostname = \"a2\"\nrole = \"worker\"\nlabels = {{ {} }}\n"
               "[[eu.a.nodes]]\nhostname = \"a3\"\nrole = \"worker\"\nlabels = {{ {} }}\n",
               first, second);
  };
  const std::string from = with_disk("disk = \"ssd\"", ""), to = with_disk("", "disk = \"ssd\"");
  CHECK(steps(plan(from, to), kAllActions) == Lines{"label a3", "label a2"});
  CHECK(says(from, to, "the only replica of shop_db may run here"));
}

TEST_CASE("layouts between which there is nothing to do, or no possible migration") {
  const std::string three = spec("a1* b1* c1*");
  CHECK(plan(three, three)["steps"].empty());
  CHECK(says(dump("a1* b1* c1* c2"), dump("a1* b1* c1* c2"), "NOTHING TO DO"));
  CHECK(refusal(dump("a1* b1*! c1*!"), three).starts_with("The Swarm has no quorum"));
  CHECK(refusal("Error response from daemon: rpc error: code = Unknown desc = The swarm does not have a leader. It's "
                "possible that too few managers are online.\n",
                three)
            .find("leader") != std::string::npos);
  Json promoted = Json::parse(dump("a1* b1"));
  promoted[1]["Spec"]["Role"] = "manager";
  CHECK(refusal(promoted.dump(), three).starts_with("The promotion of b1 is not complete"));
  CHECK(refusal(three, "[eu]\na = { services = 2 }\n").starts_with("this layout is decentralized"));
  CHECK(refusal(three, spec("a1 b1")).starts_with("this layout has no manager"));
}

}  // namespace planner::test::migrate_test
