// These tests check what is refused, noted or merged when tables differ from Docker's usual ones or describe a node
// twice.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "tests/support/outcome.hpp"

namespace planner::test::strict_tables_test {
namespace {

using cli::test::Outcome;
using cli::test::run;
using Json = nlohmann::json;

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

const std::string kHeading = "ID  HOSTNAME  STATUS  AVAILABILITY  MANAGER STATUS  ENGINE VERSION\n";

std::string row(int number, const std::string& cells) {
  return fmt::format("aaaaaaaaaaaaaaaaaaaaaaaa{0} m{0} {1} 28.5.2\n", number, cells);
}

const std::string kTwo = kHeading + row(1, "Ready Active Leader") + row(2, "Ready Active Reachable");
const std::string kUp = kTwo + row(3, "Ready Active Reachable"), kDown = kTwo + row(3, "Down Active Unreachable");

std::string inspected(int number, bool down, int version) {
  return Json{{"ID", fmt::format("aaaaaaaaaaaaaaaaaaaaaaaa{}", number)},
              {"Version", {{"Index", version}}},
              {"Spec", {{"Role", "manager"}}},
              {"Description", {{"Hostname", fmt::format("m{}", number)}}},
              {"Status", {{"State", down ? "down" : "ready"}}},
              {"ManagerStatus", {{"Leader", number == 1}, {"Reachability", down ? "unreachable" : "reachable"}}}}
             .dump() +
         "\n";
}

struct Files {
  cli::test::TemporaryFolder folder;
  cli::test::WorkingFolder working{folder.path};

  /// Saves `texts` as files called a, b and so on, and runs the command on them.
  Outcome ask(std::vector<std::string> arguments, const std::vector<std::string>& texts) const {
    for (std::size_t at = 0; at < texts.size(); ++at) {
      arguments.emplace_back(1, static_cast<char>('a' + at));
      folder.write(arguments.back(), texts[at]);
    }
    return run(arguments);
  }

  /// Returns the managers' votes in the form "2 of 3", or the error.
  std::string votes(const std::vector<std::string>& texts) const {
    const Outcome outcome = ask({"report", "--format", "json"}, texts);
    if (outcome.code != 0) return outcome.err;
    const Json live = Json::parse(outcome.out)["live"];
    return fmt::format("{} of {}", live["reachable"].dump(), live["managers"].dump());
  }

  Outcome placed(const std::string& table) const {
    return ask({"report", "--places", folder.write("places.csv", table)}, {kUp});
  }
};

}  // namespace

TEST_CASE_FIXTURE(Files, "a cell is one that its column can hold, with or without marks") {
  for (const char* cell : {"**Unreachable**", "Unreachable<--", "UNREACHABLE", "(Unreachable)", "Unreachable ⚠️"})
    CHECK_MESSAGE(votes({kTwo + row(3, std::string("Down Active ") + cell)}) == "2 of 3", cell);
  CHECK(has(votes({kTwo + row(3, "Down Active Unreachble")}), "a:4:1: error"));
  CHECK(has(votes({kTwo + row(3, "Down Active Unreachble")}), "\"Unreachble\" cannot be its MANAGER STATUS"));
  CHECK(has(votes({kTwo + "aaaaaaaaaaaaaaaaaaaaaaaa3 m3 Down Active"}), "unknown whether this node is a manager"));
  CHECK(has(votes({kTwo + "...\n"}), "a:4:1: error: rows of docker node ls were left out here"));
  CHECK(
      has(votes({R"({"Hostname":"m1","Status":"Ready","Availability":"Active"})"}), "lacks the column MANAGER STATUS"));
  CHECK(has(votes({R"({"Hostname":"m1","Status":"Up","ManagerStatus":"Leader"})"}), "\"Up\" cannot be the Status"));
  const std::string pretty = "ID: x\nHostname: m1\nJoined at: 2026\nStatus:\n State: Ready\n Availability: Active\n";
  CHECK(votes({pretty + "Manager Status:\n Raft Status: **Unreachable**\n"}) == "0 of 1");
  CHECK(has(votes({pretty + "Manager Status:\n Raft Status: gone\n"}), "a:8:15: error"));
  CHECK(has(votes({pretty}), "ends before it says whether the node is a manager"));
}

TEST_CASE_FIXTURE(Files, "lines that are not used are named, with their file") {
  const Outcome outcome = ask({"report"}, {"Welcome\n$ docker node ls\n" + kUp, "NAME  SERVICES\nshop  3\n"});
  CHECK(outcome.code == 0);
  CHECK(has(outcome.err, "note: a: skipped line 1 as unrelated text: Welcome"));
  CHECK(has(outcome.err, "note: b: line 1 begins a table of docker stack ls"));
  CHECK(has(votes({kUp, "\n" + kTwo + "aaaaaaaaaaaaaaaaaaaaaaaa3 m3\n"}), "b:5:1: error"));
  CHECK(has(votes({kUp, "nothing of Docker's\n"}), "b:1:1: this is neither JSON nor a table"));
  CHECK(ask({"report"}, {"me@m1:~$ docker node ls\n" + kUp + "me@m1:~$\n"}).err.empty());
}

TEST_CASE_FIXTURE(Files, "tasks and services are read by their headings, or refused") {
  const auto lint = [&](const std::string& table) { return ask({"lint"}, {kUp, table}); };
  const Outcome no_image = lint(
      "NAME NODE DESIRED STATE CURRENT STATE\nweb.1 m1 Running Running 2 hours ago\n"
      "web.2 m2 Running Running 2 hours ago\nweb.3 Running Pending 5 minutes ago\n");
  CHECK((has(no_image.out, "web: 1 task has no node") && !has(no_image.out, "update-stuck")));
  CHECK(has(lint("NAME REPLICAS\ndb 0/1\njob 0/1 (1/1 completed)\n").out, "1 warning"));
  const Outcome no_desired = lint("NAME NODE CURRENT STATE\nweb.1 m1 Running 2 hours ago\n");
  CHECK(no_desired.code == 2);
  CHECK(has(no_desired.out, "b:1:1: error: this table of docker service ps lacks the column DESIRED STATE"));
  CHECK(has(no_desired.out, "run docker service ps without --format"));
  const std::string given_up =
      "bbbbbbbbbbb1 web.1 x:1 m1 Running Running 2 hours ago\nbbbbbbbbbbb2 web.2 x:1 m2 Shutdown Failed 2 hours ago\n";
  CHECK(has(lint(given_up).out, "web: 1 of 2 replicas run"));
  CHECK(has(lint(given_up + "ccccccccccc1 web replicated 1/3 x:1\n").out, "web: 1 of 3 replicas run"));
  CHECK(has(lint(given_up + "ccccccccccc1 web replicated 1/1 x:1\n").out, "no findings"));
}

TEST_CASE_FIXTURE(Files, "a row that is cut inside its id does not pass for the end of the ports above it") {
  const std::string services =
      "ID             NAME   MODE         REPLICAS   IMAGE   PORTS\n"
      "ccccccccccc1   web    replicated   2/2        x:1     *:80->80/tcp, *:53->53/";
  const std::string tasks =
      "ID             NAME    IMAGE   NODE   DESIRED STATE   CURRENT STATE         ERROR   PORTS\n"
      "bbbbbbbbbbb1   web.1   x:1     m1     Running         Running 2 hours ago           *:80->80/tcp,*:53->53/";
  for (const std::string& table : {services, tasks}) {
    INFO(table);
    CHECK(has(ask({"report"}, {kUp, table + "udp\n32bct09\n"}).err, "b: skipped line 3 "));
    for (const char* end : {"udp\n", "sctp\n", "u\ndp\n", "ud\n", "$\n", "ud$\n", "udp^M\n", "udp;\n", "udp</pre>\n"}) {
      const Outcome outcome = ask({"report"}, {kUp, table + end});
      CHECK_MESSAGE((outcome.code == 0 && outcome.err.empty()), end, outcome.err);
    }
  }
}

TEST_CASE_FIXTURE(Files, "the newer description of a node counts, or the conflict is reported") {
  const std::string two = inspected(1, false, 5) + inspected(2, false, 6);
  const std::string monday = two + inspected(3, false, 7), tuesday = two + inspected(3, true, 9);
  for (const std::vector<std::string>& texts : std::vector<std::vector<std::string>>{{monday, tuesday},
                                                                                     {tuesday, monday},
                                                                                     {monday + tuesday},
                                                                                     {tuesday + monday},
                                                                                     {kUp + kDown},
                                                                                     {monday + kDown}})
    CHECK(votes(texts) == "2 of 3");
  // A change of reachability does not raise the node's version.
  const std::string cut_off = two + inspected(3, true, 7);
  const auto at = [](const char* day) { return fmt::format("{{\"SystemTime\":\"2026-03-0{}T10:00:00Z\"}}\n", day); };
  CHECK(votes({at("3") + cut_off, at("2") + monday}) == "2 of 3");
  CHECK(has(votes({cut_off, monday}), "nothing tells which of the two files is newer"));
  CHECK(has(votes({kDown, kUp}), "b:4:27: error: m3 is ready, active and reachable here, but down, active and"));
  CHECK(votes({monday, kUp}) == "3 of 3");
  CHECK(has(votes({monday, inspected(1, false, 5) + inspected(2, false, 11)}), "the list at line 1 of b lacks m3"));
}

TEST_CASE_FIXTURE(Files, "a filtered list only updates its rows") {
  const std::string ready = kTwo.substr(kHeading.size());
  for (const std::string& later : {"$ docker node ls | grep Ready\n" + ready, ready,
                                   "# docker node ls -f name=m1\n" + kHeading + row(1, "Ready Active Leader")})
    CHECK(votes({kDown + later}) == "2 of 3");
  CHECK(votes({kDown + "$ docker node rm m3\nm3\n$ docker node ls\n" + kTwo}) == "2 of 2");
  CHECK(has(votes({kDown + kTwo}), "nothing tells whether that node was removed or only left out"));
  CHECK(has(votes({kTwo, kDown}), "the list at line 1 of a lacks m3"));
  CHECK(has(votes({"$ docker node ls | grep Ready\n" + ready}), "a:1:1: error: this command filters the list"));
  CHECK(has(ask({"lint"}, {"$ docker node ls --filter role=manager\n" + kDown}).out, "workers are missing"));
  CHECK(has(ask({"report"}, {ready}).err, "line 1: the list of nodes has no heading"));
}

TEST_CASE_FIXTURE(Files, "only a plain command shows that a list is whole, and only a filter that it is not") {
  for (const std::string command : {"docker node ls >all; grep -v Down all", "grep -v Down <(docker node ls)",
                                    "docker --context x node ls | grep -v Down"}) {
    CHECK_MESSAGE(votes({kDown + "$ " + command + "\n" + kTwo}) == "2 of 3", command);
    CHECK_MESSAGE(has(votes({"$ " + command + "\n" + kTwo}), "filters the list"), command);
  }
  CHECK(has(votes({kDown + "$ docker node ls \\\n> | grep -v Down\n" + kTwo}), "lacks m3"));
  for (const std::string command : {"--format 'table {{.Hostname}}|{{.Status}}'", "| sudo tee x", "-q | wc -l"})
    CHECK_MESSAGE(votes({"$ docker node ls " + command + "\n" + kDown}) == "2 of 3", command);
  CHECK(votes({kDown + "$ docker node ls | grep Down | cut -c1-60\naaaaaaaaaaaaaaaaaaaaaaaa3 m3 Down Active\n"}) ==
        "2 of 3");
  const std::string line = R"({"Hostname":"m1","Status":"Ready","ManagerStatus":"Leader"})"
                           "\n";
  const std::string both = line + R"({"Hostname":"m2","Status":"Ready","ManagerStatus":"Reachable"})"
                                  "\n";
  CHECK(votes({both + "$ docker node ls --format json\n" + line}) == "1 of 1");
  CHECK(has(votes({both + line}), "lacks m2"));
  const std::string two = inspected(1, false, 5) + inspected(2, false, 6), three = two + inspected(3, false, 7);
  CHECK(has(votes({three, two}), "lacks m3"));
  CHECK(votes({R"({"SystemTime":"2026-03-03T10:00:00Z"})" + two, R"({"SystemTime":"2026-03-02T10:00:00Z"})" + three}) ==
        "2 of 2");
}

TEST_CASE_FIXTURE(Files, "sentences around a table are neither rows nor cells") {
  for (const char* after : {"Why is m3 Ready?\n", "\nm3 is Down\n", "See ticket 123/456\n", "Swarm: production\n"})
    CHECK_MESSAGE(votes({kDown + after}) == "2 of 3", after);
  CHECK(has(votes({"HOSTNAME STATUS MANAGER STATUS\nm1 Ready Leader\nw Down <-- Unreachable\n"}), "may be a remark"));
  const std::string tasks =
      "bbbbbbbbbbb1 web.1 x:2 Running Pending 2 hours ago \"no node\"\n"
      "bbbbbbbbbbb2 \\_ web.1 x:1 m1 Running Running 3 hours ago\n";
  CHECK(has(ask({"lint"}, {kUp, tasks}).out, "web: 1 task has no node: \"no node\" ["));
  CHECK(has(ask({"lint"}, {kUp, tasks.substr(0, tasks.find('\n')) + "\nIt says \"no node\"\n"}).out,
            "node: \"no node\" ["));
  CHECK(has(votes({kUp, "ID NAME NODE DESIRED STATE bbbbbbbbbbb1 web.1 m1 Running\n"}),
            "lacks the column CURRENT STATE"));
}

TEST_CASE_FIXTURE(Files, "docker info with an error is not a healthy Swarm") {
  const auto info = [](const std::string& state, const std::string& error) {
    return " Swarm: " + state + "\n  Error: " + error +
           "\n  Is Manager: true\n  Manager Addresses:\n   192.0.2.1:2377\n   192.0.2.2:2377\n Name: m3\n";
  };
  const std::string stopped = info("error", "manager stopped: can't initialize raft node");
  CHECK(has(votes({stopped}), "docker info shows the state error (manager stopped"));
  CHECK(has(votes({info("active", "something new")}), "(something new)"));
  CHECK(has(ask({"lint"}, {info("active", "rpc error: code = DeadlineExceeded desc = stream terminated")}).out,
            "[quorum-lost]"));
  CHECK(has(votes({kUp, stopped}), "but line 4 of a shows m3 as up"));
  CHECK(votes({kDown, stopped}) == "2 of 3");
  CHECK(votes({stopped + "$ docker node ls\n" + kUp}) == "3 of 3");
}

TEST_CASE_FIXTURE(Files, "a placeholder is not a place") {
  for (const std::string value : {"#N/A", "?", "-", "n/a", "NA", "TBD", "unknown", "NULL", "#REF!", "\"\"\"\"", "〃",
                                  "—", "<no value>", "${ZONE}", "b?"}) {
    const Outcome outcome = placed("host,zone\nm1,a\nm2," + value + "\nm3,b\n");
    CHECK_MESSAGE((has(outcome.out, "KEEPS ITS QUORUM: m2 has no zone") && has(outcome.err, "line 3: ")), value);
  }
  CHECK(has(placed("host,region,zone\nm1,NA,a\nm2,NA,b\nm3,EU,c\n").out, "ITS QUORUM IF NA FAILS"));
  for (const char* table : {"host,zone\nm1,az-1\nm2,AZ1\nm3,b\n", "host,zone\nm1,1\nm2,01\nm3,2\n"})
    CHECK(has(placed(table).out, "LOSES ITS QUORUM"));
  CHECK(has(placed("host,zone\nm1,1-11\nm2,11-1\nm3,10\n").out, "SURVIVES THE LOSS OF ANY ONE ZONE"));
}

TEST_CASE_FIXTURE(Files, "the columns of a table of places are used, named or refused") {
  for (const char* table :
       {"HOST  OS            ZONE  NOTE\nm1    Debian        a\nm2    Ubuntu 24.04  a\nm3    Debian        b     new\n",
        "HOST  PRIVATE NET  ZONE\nm1    10.0.0.1     a\nm2    10.0.0.2     a\nm3    10.0.0.3     b\n",
        "#,host,zone\n1,m1,a\n2,m2,a\n3,m3,b\n", "# host zone\nm1 a\nm2 a\nm3 b\n",
        "host zone rack\nm1   a r1\nm2   a r2\nm3   b r1\n", "host,datacenter,zone\nm1,a,x\nm2,a,y\nm3,b,z\n",
        "HOSTNAME STATUS ZONE\nm1 Ready a\nm2 Ready a\nm3 Ready b\n",
        "host  zone ip\nm1    a    10.0.0.1\nm2    a    10.0.0.2\nm3    b    10.0.0.3\n",
        "host  zone\nm1    a\nm2    a # moved\nm3    b\n", "host,zone,datacenter\nm1,a,dc14\nm2,a,dc8\nm3,b,dc3\n",
        "host,zone,site\nm1,a,\nm2,a,\nm3,b,\n", "hôte;région;zone\nm1;a;x\nm2;a;y\nm3;b;z\n",
        ",host,zone,\n0,m1,a\n1,m2,a,new\n2,m3,b\n", "|host|zone|\n|-|-|\n|`m1`|**a**|\n|`m2`|a|\n|`m3`|b|\n",
        "host,zone\nm1.example,a\nm2.example,a (moved in May)\nm3.example,b\n"})
    CHECK_MESSAGE(has(placed(table).out, "THE SWARM LOSES ITS QUORUM IF \"a\" FAILS"), table, placed(table).err);
  CHECK(has(placed("HOST OS ZONE NOTE\nm1 Debian a\nm2 Ubuntu 24.04 a\nm3 Debian b\n").err, "places.csv:2:1: error"));
  CHECK(
      has(placed("host  zone  ip\nm1    a     x\nm2    a y\nm3    b     z\n").err, "line 3 does not show which value"));
  CHECK(has(placed("host,provider,zone\nm1,x,a\nm2,x,b\nm3,y,c\n").err, "line 1: the column provider was not used"));
}

TEST_CASE_FIXTURE(Files, "drift names the nodes that are down") {
  folder.write("cluster.toml", ask({"import"}, {kUp}).out);
  CHECK(has(ask({"drift", "cluster.toml"}, {kUp}).out, "no differences"));
  const Outcome down = ask({"drift", "cluster.toml"}, {kDown});
  CHECK((has(down.out, "1 manager is down") && has(down.out, "m3 is down") && !has(down.out, "no differences")));
  CHECK(Json::parse(ask({"drift", "cluster.toml", "--format", "json"}, {kDown}).out)["down"] == Json{"m3"});
}

}  // namespace planner::test::strict_tables_test
