#pragma once
// These helpers build Docker's output for a Swarm in which nodes or services are down: the tables of `docker node ls`,
// `docker service ls` and `docker service ps`, and the JSON of `docker inspect`. Tests pass that output to swarmplan
// and check how it explains the outage.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <string>

#include "tests/support/dumps.hpp"
#include "tests/support/given_stack.hpp"

namespace planner::test::outages {

using cli::test::has;
using cli::test::Names;
using cli::test::run;
using Json = nlohmann::json;

/// Returns `docker node ls` for the managers m1 to m3 and the workers w1 and w2. The arguments give the status columns
/// of m2 and w1.
inline std::string node_ls(const std::string& m2 = "Ready Active Reachable", const std::string& w1 = "Ready Active") {
  return fmt::format(
      "ID HOSTNAME STATUS AVAILABILITY MANAGER STATUS\naaaaaaaaaaa1 m1 Ready Active Leader\naaaaaaaaaaa2 m2 {}\n"
      "aaaaaaaaaaa3 m3 Ready Active Reachable\naaaaaaaaaaa4 w1 {}\naaaaaaaaaaa5 w2 Ready Active\n",
      m2, w1);
}

inline const std::string kManagerDown = node_ls("Down Active Unreachable");
inline const std::string kWorkerDown = node_ls("Ready Active Reachable", "Down Active");
inline const std::string kServiceLs =
    "ID NAME MODE REPLICAS IMAGE PORTS\nbbbbbbbbbbb1 blog_cache replicated 1/1 redis:7\n"
    "bbbbbbbbbbb2 blog_api replicated 0/1 api:2\nbbbbbbbbbbb3 blog_db replicated 0/1 postgres:17\n"
    "bbbbbbbbbbb4 blog_web replicated 2/3 web:2\n";
inline const std::string kTasksHeading = "ID NAME IMAGE NODE DESIRED STATE CURRENT STATE ERROR PORTS\n";
inline const std::string kNoNode = "no suitable node (scheduling constraints not satisfied on 4 nodes)";
/// In this task table, blog_db ran on m2 and its replacement is pending.
inline const std::string kDbWaits = kTasksHeading +
                                    "ccccccccccc1 blog_db.1 postgres:17 Running Pending 4 minutes ago \"" + kNoNode +
                                    "\"\nccccccccccc2 \\_ blog_db.1 postgres:17 m2 Shutdown Running 9 days ago\n";
inline const std::string kPinnedDb =
    "services:\n  db:\n    image: postgres:17\n    volumes: [data:/var/lib/postgresql/data]\n"
    "    deploy: {placement: {constraints: [node.labels.db == true]}}\nvolumes: {data: {}}\n";

/// Replaces each run of spaces and newlines with one space.
inline std::string in_one_line(const std::string& text) {
  std::string words;
  for (const char letter : text)
    if (letter != '\n' && letter != ' ')
      words += letter;
    else if (!words.ends_with(' '))
      words += ' ';
  return words;
}

/// Runs `swarmplan report` on `input`, and returns the output on one line and without its title.
inline std::string report_text(const std::string& input) {
  const std::string out = run({"report", "-"}, input).out;
  REQUIRE(has(out, "\n\n"));
  return in_one_line(out.substr(out.find("\n\n") + 2));
}

/// Returns a task table in which both workers have rejected the task api.1 with `error`.
inline std::string rejected_with(const std::string& error) {
  return fmt::format(
      "{0}ddddddddddd1 api.1 shop/api:2 w1 Ready Rejected 2 seconds ago \"{1}\"\n"
      "ddddddddddd2 \\_ api.1 shop/api:2 w2 Shutdown Rejected 7 seconds ago \"{1}\"\n",
      kTasksHeading, error);
}

/// Builds the `docker inspect` JSON of three managers, three workers and the service db. The worker w1 is down and has
/// the label db=true.
struct Swarm {
  Json all = Json::parse(
      dump_of({{"m1", true}, {"m2", true}, {"m3", true}, {"w1", false, {{"db", "true"}}, true}, {"w2"}, {"w3"}}));

  /// The arguments configure the service db, which mounts a named volume if `volume` is true.
  Swarm(bool volume, const Names& constraints, int replicas = 1) {
    Json container = {{"Image", "db:1"}};
    if (volume) container["Mounts"] = Json::array({{{"Type", "volume"}, {"Source", "data"}, {"Target", "/data"}}});
    all.push_back(
        {{"ID", "s"},
         {"Spec",
          {{"Name", "db"},
           {"Mode", {{"Replicated", {{"Replicas", replicas}}}}},
           {"TaskTemplate", {{"ContainerSpec", container}, {"Placement", {{"Constraints", constraints}}}}}}}});
  }
  /// Adds a task of db with a desired and a current state. An empty `node` leaves the task unassigned.
  Swarm& task(const std::string& node, const std::string& desired, const std::string& state, int slot = 1) {
    all.push_back({{"ID", fmt::format("t{}", all.size())},
                   {"ServiceID", "s"},
                   {"Slot", slot},
                   {"NodeID", node.empty() ? "" : "id-" + node},
                   {"DesiredState", desired},
                   {"Status", {{"State", state}, {"Err", state == "pending" ? kNoNode : ""}}}});
    return *this;
  }
  std::string text() const { return all.dump(); }
};

}  // namespace planner::test::outages
