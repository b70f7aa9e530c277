// These tests cover states of a running Swarm in which the obvious advice would do harm. They check what the commands
// say, and what no command may say.
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "tests/support/outcome.hpp"

namespace planner::test::live_trouble_test {
namespace {

using cli::test::run;
using Json = nlohmann::json;

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

Json worker(const std::string& name, const std::string& state = "ready") {
  return {{"ID", "id" + name},
          {"CreatedAt", "2026-03-01T00:00:00Z"},
          {"UpdatedAt", "2026-03-02T12:00:00Z"},
          {"Spec", {{"Role", "worker"}, {"Availability", "active"}}},
          {"Description", {{"Hostname", name}, {"Engine", {{"EngineVersion", "28.5.2"}}}}},
          {"Status", {{"State", state}}}};
}

Json manager(const std::string& name, int host, const std::string& state = "ready") {
  Json node = worker(name, state);
  node["Spec"]["Role"] = "manager";
  node["ManagerStatus"] = {
      {"Leader", host == 1}, {"Reachability", "reachable"}, {"Addr", "10.0.0." + std::to_string(host) + ":2377"}};
  return node;
}

Json three() { return {manager("a", 1), manager("b", 2), manager("c", 3)}; }

/// The machine c has joined again; "idold" is its old entry.
Json joined_again(const std::string& name, const std::string& state, const std::string& reachability) {
  Json dump = three(), old = manager(name, 3, state);
  old["ID"] = "idold";
  old["CreatedAt"] = "2026-01-01T00:00:00Z";
  old["ManagerStatus"]["Reachability"] = reachability;
  dump.push_back(old);
  return dump;
}

/// Returns one line "rule: message; help" for each finding.
std::string linted(const Json& dump) {
  std::string lines;
  const Json all = Json::parse(run({"lint", "-", "--format", "json"}, dump.dump()).out);
  for (const Json& finding : all["findings"])
    lines += finding["rule"].get<std::string>() + ": " + finding["message"].get<std::string>() + "; " +
             finding["help"].get<std::string>() + "\n";
  return lines;
}

Json state_of(const Json& dump) {
  return Json::parse(run({"report", "-", "--format", "json"}, dump.dump()).out)["live"];
}

/// Returns the differences that drift finds for a spec with the managers a, b and d, and the worker c.
std::string drift_plan(const Json& dump) {
  Json planned = {manager("a", 1), manager("b", 2), manager("d", 4), worker("c")};
  const cli::test::TemporaryFolder folder;
  const std::string spec = folder.write("cluster.toml", run({"import", "-"}, planned.dump()).out);
  return Json::parse(run({"drift", spec, "-", "--format", "json"}, dump.dump()).out)["differences"].dump();
}

void add_web(Json& dump, int replicas, const Json& more = Json::object()) {
  Json service = {{"ID", "s"},
                  {"Spec",
                   {{"Name", "web"},
                    {"Mode", {{"Replicated", {{"Replicas", replicas}}}}},
                    {"TaskTemplate", {{"ContainerSpec", {{"Image", "web:2@sha256:2"}}}}}}}};
  service.merge_patch(more);
  dump.push_back(service);
}

void add_task(Json& dump, const std::string& node, const std::string& image = "web:2@sha256:2",
              const std::string& state = "running", const std::string& created = "2026-03-02T00:00:00Z") {
  dump.push_back({{"ID", "t" + std::to_string(dump.size())},
                  {"CreatedAt", created},
                  {"ServiceID", "s"},
                  {"NodeID", node.empty() ? "" : "id" + node},
                  {"Spec", {{"ContainerSpec", {{"Image", image}}}}},
                  {"DesiredState", "running"},
                  {"Status", {{"State", state}, {"Err", state == "pending" ? "no suitable node" : ""}}}});
}

Json updating(const std::string& since = "2026-03-02T00:00:00Z") {
  return {{"UpdateStatus", {{"State", "updating"}, {"StartedAt", since}}}};
}

}  // namespace

TEST_CASE("an old manager entry at a reused address has no vote, whatever Docker calls it") {
  for (const char* name : {"c", "renamed"})
    for (const char* state : {"down", "ready", "unknown"})
      for (const char* reachability : {"reachable", "unreachable"}) {
        const Json dump = joined_again(name, state, reachability);
        INFO(name, " ", state, " ", reachability);
        CHECK(state_of(dump)["reachable"] == 3);
        CHECK(state_of(dump)["spare"] == 0);
        const std::string said = linted(dump) + run({"report", "-"}, dump.dump()).out;
        CHECK(has(said, "docker node demote idold && docker node rm --force idold"));
        for (const char* harm :
             {"restart docker on it", "own name", "tart idold", "tart renamed", "add one", "SURVIVES"})
          CHECK_FALSE(has(said, harm));
      }
  const std::string dump = joined_again("c", "down", "reachable").dump();
  CHECK(run({"simulate", "-", "--fail", "a"}, dump).code == 1);
  CHECK(has(run({"simulate", "-", "--max", "node"}, dump).out, "has no vote"));
  CHECK(has(run({"maintain", "-"}, dump).err, "has no vote"));
}

TEST_CASE("managers with one name and two addresses, or at the address of nobody, all vote") {
  Json dump = joined_again("c", "down", "reachable");
  dump[3]["ManagerStatus"]["Addr"] = "10.0.0.4:2377";
  CHECK(state_of(dump)["reachable"] == 4);
  dump[3]["ManagerStatus"]["Reachability"] = "unreachable";
  CHECK(has(linted(dump), "joined again: docker node demote idold && docker node rm --force idold"));
  dump = three();
  for (Json& node : dump) node["ManagerStatus"]["Addr"] = "0.0.0.0:2377";
  CHECK(state_of(dump)["reachable"] == 3);
}

TEST_CASE("a manager that votes is not restarted while the quorum needs it") {
  Json dump = three();
  dump[1]["Status"]["State"] = "down";
  dump[2]["ManagerStatus"]["Reachability"] = "unreachable";
  CHECK(has(linted(dump), "only when all other managers are up again"));
  CHECK(has(linted(dump), "c as Ready and Unreachable"));
}

TEST_CASE("a promoted node that has not joined is not a worker to start, remove or promote") {
  Json promoted = worker("b", "down");
  promoted["Spec"]["Role"] = "manager";
  const Json dump = {manager("a", 1), promoted, worker("c"), worker("d")};
  CHECK(state_of(dump)["managers"] == 1);
  CHECK(has(linted(dump), "open port 2377/tcp on b"));
  CHECK_FALSE(has(linted(dump), "worker-down"));
  CHECK_FALSE(has(run({"report", "-"}, dump.dump()).out, "romote b"));
  CHECK_FALSE(has(run({"report", "-"}, dump.dump()).out, "WORKER IS DOWN"));
}

TEST_CASE("unknown nodes mean a new leader, but one that is joining does not") {
  Json dump = three();
  dump.push_back(worker("w", "unknown"));
  CHECK_FALSE(has(linted(dump), "leader-changed"));
  dump[1]["Status"]["State"] = "unknown";
  CHECK(has(linted(dump), "leader-changed: 2 of 4 nodes are Unknown (b and w)"));
  CHECK(has(run({"report", "--details", "-"}, dump.dump()).out, "THE LEADER HAS JUST CHANGED"));
}

TEST_CASE("drift changes no role while the list of managers is misleading") {
  Json well = three();
  well.push_back(worker("d"));
  const std::string command = R"("mend":"swarmplan migrate )";
  CHECK(has(drift_plan(well), command));
  Json replaced = joined_again("c", "down", "reachable"), promoted = well, unknown = well;
  replaced.push_back(worker("d"));
  promoted[3]["Spec"]["Role"] = "manager";
  unknown[1]["Status"]["State"] = unknown[3]["Status"]["State"] = "unknown";
  for (const Json& dump : {replaced, promoted, unknown}) CHECK_FALSE(has(drift_plan(dump), command));
  CHECK(has(drift_plan(replaced), "docker node demote idold"));
}

TEST_CASE("a task that is New waits for addresses, and its update with it") {
  Json dump = three();
  add_web(dump, 1, updating());
  add_task(dump, "", "web:2@sha256:2", "new");
  CHECK(has(linted(dump), "has not allocated addresses"));
  CHECK_FALSE(has(linted(dump), "add a node"));
  CHECK(has(linted(dump), "its update has not ended for at least 12 hours: it waits"));
}

TEST_CASE("an update is stuck only if no task was replaced for longer than its delays allow") {
  const auto half = [](const Json& service, const std::string& last) {
    Json dump = three();
    add_web(dump, 3, service);
    add_task(dump, "a", "web:2@sha256:2", "running", last);
    for (const char* node : {"b", "c"}) add_task(dump, node, "web:1@sha256:1");
    return linted(dump);
  };
  CHECK(has(half(updating(), "2026-03-02T00:00:00Z"), "2 of 3 tasks still run the old image"));
  CHECK_FALSE(has(half(updating(), "2026-03-02T11:50:00Z"), "update-stuck"));
  Json slow = updating();
  slow["Spec"]["UpdateConfig"]["Delay"] = 86'400'000'000'000;
  CHECK_FALSE(has(half(slow, "2026-03-02T00:00:00Z"), "update-stuck"));
}

TEST_CASE("replicas that fill all nodes are a risk, and block the update once a node is drained") {
  Json dump = three(), limited = {{"Spec", {{"TaskTemplate", {{"Placement", {{"MaxReplicas", 1}}}}}}}};
  dump.push_back(worker("w"));
  Json before = dump;
  add_web(before, 4, limited);
  CHECK(has(linted(before), "replicas-do-not-fit-after-loss"));
  dump[3]["Spec"]["Availability"] = "drain";
  limited.merge_patch(updating("2026-03-02T12:00:00Z"));
  add_web(dump, 4, limited);
  for (const char* node : {"a", "b", "c"}) add_task(dump, node, "web:1@sha256:1");
  add_task(dump, "", "web:2@sha256:2", "pending");
  const std::string said = linted(dump);
  CHECK(has(said, "docker node update --availability active w"));
  CHECK(has(said, "a task that is Pending and has no node; 3 of 4 tasks still run the old image"));
  CHECK_FALSE(has(said, "unplaced"));
}

TEST_CASE("without a spread, a node with more than half of the tasks is reported") {
  const auto spread = [](std::initializer_list<const char*> nodes) {
    Json dump = three();
    add_web(dump, static_cast<int>(nodes.size()));
    for (const char* node : nodes) add_task(dump, node);
    return linted(dump);
  };
  CHECK(has(spread({"b", "a", "a"}), "2 of its 3 tasks run on a, and c elsewhere"));
  CHECK(has(spread({"a", "a", "a", "a", "b", "b"}), "replicas-bunched"));
  CHECK_FALSE(has(spread({"a", "a", "b", "c"}), "replicas-bunched"));
}

TEST_CASE("a leader on an older engine than another manager is upgraded next") {
  Json dump = three();
  dump[1]["Description"]["Engine"]["EngineVersion"] = "27.5.1";
  CHECK_FALSE(has(linted(dump), "the leader"));
  dump[0]["Description"]["Engine"]["EngineVersion"] = "27.5.1";
  CHECK(has(linted(dump), "the leader a has 27.5.1, which is older than 28.5.2"));
  CHECK(has(linted(dump), "; upgrade a next"));
}

TEST_CASE("swap settings of a service are named where they get lost") {
  Json dump = three();
  add_web(dump, 1,
          {{"Spec",
            {{"Labels", {{"com.docker.stack.namespace", "shop"}}},
             {"TaskTemplate", {{"Resources", {{"SwapBytes", 0}}}}}}}});
  CHECK(has(run({"import", "-"}, dump.dump()).out, "Not imported: TaskTemplate.Resources.SwapBytes"));
  CHECK(has(run({"stack", "-", "--from-live", "shop"}, dump.dump()).out, "SwapBytes"));
}

}  // namespace planner::test::live_trouble_test
