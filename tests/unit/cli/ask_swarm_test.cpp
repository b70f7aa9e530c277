// Commands that ask a running Swarm. The engine is a shell script here; tests/engines/swarm/snapshot_on_engines asks
// real engines.
#include <doctest/doctest.h>

#include "tests/support/outcome.hpp"
#include "tests/support/scripted_engine.hpp"

namespace cli::test::ask_swarm_test {
namespace {

const std::string one_node = R"(/nodes) reply '[{"ID":"n1","Description":{"Hostname":"fra-1"},"ManagerStatus":{}}]';;)"
                             "\n";

/// The answers for a Swarm with this service, whose id is s1.
std::string with_service(const std::string& json) {
  return one_node + "/services) reply '[" + json + "]';;\n'/services/s1?insertDefaults=true') reply '" + json + "';;\n";
}

const std::string shop =
    with_service(R"({"ID":"s1","Spec":{"Name":"shop_web","Labels":{"com.docker.stack.namespace":"shop"},
  "Mode":{"Replicated":{"Replicas":1}},"TaskTemplate":{"ContainerSpec":{"Image":"web:1"}}}})");

bool contains(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

}  // namespace

TEST_CASE("the running Swarm is a layout") {
  const ScriptedEngine engine(one_node);
  CHECK(contains(run({"snapshot"}).out, "\"Hostname\":\"fra-1\""));
  CHECK(contains(run({"report", "--live"}).out, "LOSING fra-1 STOPS EVERYTHING"));
  CHECK(contains(run({"lint", "--live"}).out, "swarm: 1 manager, 0 workers"));
}

TEST_CASE("init -f keeps a file that runs as a stack, converts another, and its commands keep --live") {
  const ScriptedEngine engine(shop);
  const TemporaryFolder folder;
  const WorkingFolder working(folder.path);
  folder.write("compose.yml", "services: {web: {image: 'web:1'}}\n");
  folder.write("wiki.yml", "services: {wiki: {image: 'wiki:1'}}\n");
  CHECK(contains(run({"init", "--live", "-f", "compose.yml", "-"}).out, "[stacks.shop]"));
  const std::string other = run({"init", "--live", "-f", "wiki.yml", "-"}).out;
  CHECK(contains(other, R"(["wiki.yml"])"));
  CHECK(contains(other, "fra-1"));
  folder.write("wiki.yml", "services: {wiki: {image: 'wiki:1', networks: [inner], deploy: {mode: global}}}\n");
  folder.write("db.yml", "services: {db: {image: 'db:1', deploy: {mode: global}}}\nnetworks: {inner: {}}\n");
  CHECK(run({"init", "--live"}).err.ends_with("rm cluster.toml && swarmplan init -f db.yml -f wiki.yml --live\n"));
}

TEST_CASE("a snapshot has the cluster volumes, without what may be a password") {
  const ScriptedEngine engine(
      with_service(R"({"ID":"s1","Spec":{"TaskTemplate":{"ContainerSpec":{"Mounts":[{"Type":"cluster"}]}}}})") +
      R"(/volumes) reply '{"Volumes":[{"Name":"local-one"},{"Name":"files","Options":{"key":"hush"},"ClusterVolume":
  {"Info":{"VolumeContext":{"key":"hush"}},"Spec":{"AccessMode":{"Scope":"multi","MountVolume":{"MountFlags":["hush"]}}}}}]}';;
)");
  const std::string snapshot = run({"snapshot"}).out;
  CHECK(contains(snapshot, R"("Scope":"multi")"));
  CHECK_FALSE(contains(snapshot, "hush"));
  CHECK_FALSE(contains(snapshot, "local-one"));
}

TEST_CASE("a snapshot has the ended tasks of services that do not run and of nodes that are down, and no others") {
  const auto snapshot = [](const std::string& node_state, const std::string& task_state) {
    const ScriptedEngine engine(R"(
/nodes) reply '[{"ID":"n1","Status":{"State":"'$node'"}}]';;
/services) reply '[{"ID":"s1"},{"ID":"s2"}]';;
/tasks*s1*running*ready*) reply '[{"ID":"t1","ServiceID":"s1","Status":{"State":"running"}}]';;
/tasks*s2*running*ready*) reply '[{"ID":"t2","ServiceID":"s2","Status":{"State":"'$task'"}}]';;
/tasks*service*s2*shutdown*) reply '[{"ID":"t2","ServiceID":"s2","Twice":1},{"ID":"crashed","ServiceID":"s2"}]';;
/tasks*node*n1*shutdown*) reply '[{"ID":"lost","ServiceID":"s2"}]';;
/tasks*) reply "not expected: $path" 400;;
)",
                                "node=" + node_state + " task=" + task_state);
    const Outcome asked = run({"snapshot"});
    CHECK_MESSAGE(asked.code == 0, asked.err);
    CHECK_FALSE(contains(asked.out, "Twice"));
    return std::pair(contains(asked.out, "crashed"), contains(asked.out, "lost"));
  };
  CHECK(snapshot("ready", "running") == std::pair(false, false));
  CHECK(snapshot("ready", "ready") == std::pair(true, false));
  CHECK(snapshot("down", "running") == std::pair(false, true));
}

TEST_CASE("--live does not read the cluster.toml of the working folder") {
  const ScriptedEngine engine(one_node);
  const TemporaryFolder folder;
  const WorkingFolder here(folder.path);
  folder.write("cluster.toml", "[broken");
  for (const char* command : {"report", "lint"}) {
    const Outcome asked = run({command, "--live"});
    CHECK(asked.code == 0);
    CHECK_FALSE(contains(asked.err, "cluster.toml"));
  }
}

TEST_CASE("an engine that is no manager is named as such") {
  const ScriptedEngine engine(R"(/nodes) reply '{"message":"This node is not a swarm manager."}' 503;;)");
  const Outcome asked = run({"report", "--live"});
  CHECK(asked.code == 3);
  CHECK(contains(asked.err, "this engine is not a manager of a Swarm"));
}

TEST_CASE("only an object that was removed meanwhile may be missing from a snapshot") {
  const auto snapshot = [](const std::string& path, const std::string& answer) {
    const ScriptedEngine engine(path + ") " + answer + ";;\n" + shop + R"(/networks\?*) reply '[{"Id":"x"}]';;)");
    return run({"snapshot"});
  };
  for (const char* path : {"/services/s1*", "/tasks*", "/networks/x"})
    CHECK(snapshot(path, R"(reply '{"message":"not found"}' 404)").code == 0);
  CHECK(snapshot("/secrets", "reply '' 404").code == 3);
  for (const char* path : {"/services/s1*", "/tasks*", "/networks/x", "/secrets"})
    for (const char* answer : {"exit", "reply 'out of order' 500", "reply '[{'"}) {
      const Outcome failed = snapshot(path, answer);
      CHECK_MESSAGE(failed.code == 3, path, ": ", answer);
      CHECK(failed.out.empty());
    }
}

TEST_CASE("a snapshot only reads, over one connection") {
  const ScriptedEngine engine(shop + "*) [ $method = GET ] && reply '{}' || reply '' 405;;");
  CHECK(run({"snapshot", "--context", "far"}).code == 0);
  CHECK(engine.noted("connections") == "--context far system dial-stdio\n");
}

TEST_CASE("a manager without a leader is asked which managers it knows") {
  for (const std::string error : {"The swarm does not have a leader.", "context deadline exceeded"}) {
    const ScriptedEngine engine(R"(
/nodes) reply '{"message":"rpc error: code = Unknown desc = '"$error"'"}' 503;;
/info) reply '{"Name":"m1","Swarm":{"LocalNodeState":"active","ControlAvailable":true,
  "RemoteManagers":[{"Addr":"10.0.0.1:2377"},{"Addr":"10.0.0.2:2377"}]}}';;
)",
                                "error='" + error + "'");
    const Outcome report = run({"report", "--live"}), snapshot = run({"snapshot"});
    CHECK(report.code == 3);
    CHECK(contains(report.out, "m1 knows 2 managers, and 2 of them must be up"));
    CHECK(snapshot.code == 3);
    CHECK(snapshot.out.empty());
    CHECK(contains(snapshot.err, "10.0.0.2:2377"));
  }
}

}  // namespace cli::test::ask_swarm_test
