// These tests check the report on a Swarm in which nodes or services are down now.
#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "planner/analysis/outage/task_errors.hpp"
#include "planner/base/text/ascii.hpp"
#include "tests/unit/input/live/outages.hpp"

namespace planner::test::outages {
namespace {

/// Checks that no command gives advice that could start a service on another node.
void check_nothing_moves(const Names& files) {
  for (Names command : {Names{"report"}, Names{"report", "--details"}, Names{"report", "--format", "json"},
                        Names{"lint"}, Names{"simulate", "--fail", "w2"}}) {
    command.insert(command.end(), files.begin(), files.end());
    const std::string said = planner::text::lower_case(in_one_line(run(command).out));
    INFO(said);
    CHECK_FALSE(said.empty());
    for (const char* harm : {"swarmplan.optional", "remove the constraint", "let it run on others", "--label-add",
                             "--constraint-rm", "update --force", "disposable", "give it a node", "move the data"})
      CHECK_MESSAGE(!has(said, harm), std::string(harm));
  }
}

TEST_CASE("an outage begins with the nodes and the services that are down, the database first") {
  const std::string said = report_text(kManagerDown + kServiceLs);
  CHECK(
      said.starts_with("m2 IS DOWN, AND SO ARE blog_db AND blog_api. blog_web has 2 of 3 replicas. 2 of 3 managers "
                       "are up, so no other manager may fail."));
  CHECK(has(said, "Do not restart, drain or upgrade m1 or m3."));
  CHECK(has(said, "choose a worker that runs neither a database nor the only replica of a service."));
  CHECK(has(said, "\"1/1\" of blog_cache may still count a task on a node that is down"));
  CHECK(has(said, "Result: 1 node and 2 services are down"));
  CHECK(has(report_text(kWorkerDown + kServiceLs), "What to do now 1. Start w1, or repair its network."));
  CHECK_FALSE(has(run({"report", "-", "--details"}, kWorkerDown + kServiceLs).out, "reports as"));
}

TEST_CASE("drained nodes, finished jobs, 0 replicas and a replica that is starting are no outage") {
  const std::string services =
      "ID NAME MODE REPLICAS IMAGE PORTS\nbbbbbbbbbbb1 old replicated 0/0 old:1\n"
      "bbbbbbbbbbb2 once replicated job 0/1 (1/1 completed) once:1\n";
  for (const char* w1 : {"Ready Drain", "Ready Pause"})
    CHECK_FALSE(has(report_text(node_ls("Ready Active Reachable", w1) + services), "What to do now"));
  const std::string starting = kTasksHeading + "ccccccccccc1 web.1 web:2 w1 Running Running 2 hours ago\n" +
                               "ccccccccccc2 web.2 web:2 w2 Running Preparing 3 seconds ago\n";
  CHECK_FALSE(has(report_text(node_ls() + starting), "What to do now"));
}

TEST_CASE("the report names the node on which a service last ran, from any list of tasks") {
  CHECK(has(report_text(kManagerDown + kServiceLs + kDbWaits),
            "blog_db last ran there, and its data may be on that disk."));
  CHECK(has(report_text(kDbWaits), "Start m2, which seems to be down. blog_db last ran there"));
  const std::string node_ps =
      "$ docker node ps m2\n" + kTasksHeading + "ccccccccccc2 blog_db.1 postgres:17 m2 Shutdown Running 9 days ago\n";
  CHECK(has(report_text(kManagerDown + node_ps), "blog_db last ran there"));
}

TEST_CASE("nothing advises moving a service that may have data on a node that is down") {
  const cli::test::TemporaryFolder folder;
  const std::string pasted = folder.write("pasted.txt", kManagerDown + kServiceLs + kDbWaits);
  const std::string stack = folder.write("blog.yml", kPinnedDb);
  const std::string dump =
      folder.write("swarm.json", Swarm(true, {"node.labels.db == true"}).task("", "running", "pending").text());
  check_nothing_moves({pasted});
  check_nothing_moves({pasted, stack});
  check_nothing_moves({folder.write("nodes.txt", kWorkerDown), stack});
  check_nothing_moves({dump});
  check_nothing_moves({dump, stack});
  CHECK(has(in_one_line(run({"report", pasted, stack}).out), "AND SO ARE blog_db AND blog_api"));
  CHECK(has(run({"lint", dump}).out, "first start w1, where db may have its data"));
}

TEST_CASE("a service without data keeps its advice, and an uneven one with data is not rebalanced") {
  CHECK_FALSE(
      has(report_text(Swarm(false, {"node.labels.db == true"}).task("", "running", "pending").text()), "empty"));
  CHECK(has(report_text(Swarm(true, {"node.labels.ssd == true"}).task("", "running", "pending").text()),
            "docker node update --label-add ssd=true NODE"));
  for (const bool volume : {true, false}) {
    Swarm swarm(volume, {}, 2);
    swarm.task("w2", "running", "running").task("w2", "running", "running", 2).task("w1", "shutdown", "running", 2);
    for (const Names& command :
         {Names{"rebalance", "-"}, Names{"rebalance", "-", "--format", "sh"}, Names{"lint", "-"}})
      CHECK(has(run(command, swarm.text()).out, "update --force") == !volume);
  }
}

TEST_CASE("a service that Swarm has restarted on another node runs without its data") {
  const auto restarted = [](bool volume) {
    return report_text(Swarm(volume, {}).task("w2", "running", "running").task("w1", "shutdown", "running").text());
  };
  CHECK(has(restarted(true), "db RUNS WITHOUT ITS DATA: Swarm has restarted it on w2, and its data is on w1."));
  CHECK(has(restarted(true), "docker service scale db=0"));
  CHECK_FALSE(has(restarted(false), "DATA"));
}

TEST_CASE("a service that left a node long before it went down has lost nothing") {
  const auto moved_at = [](const std::string& time, const std::string& old_state) {
    Swarm swarm(true, {});
    swarm.all[3]["UpdatedAt"] = "2026-03-01T12:00:00Z";
    swarm.task("w1", "shutdown", old_state).all.back()["CreatedAt"] = "2026-03-01T08:00:00Z";
    swarm.task("w2", "running", "running").all.back()["CreatedAt"] = "2026-03-01T" + time + ":00Z";
    return report_text(swarm.text());
  };
  CHECK_FALSE(has(moved_at("09:00", "shutdown"), "db"));
  CHECK(has(moved_at("11:59", "shutdown"), "db RUNS WITHOUT ITS DATA"));
  CHECK(has(moved_at("09:00", "running"), "db RUNS WITHOUT ITS DATA"));
}

TEST_CASE("an old task on a node that is down does not hide that a service has ended") {
  Swarm swarm(false, {});
  swarm.all.back()["Spec"]["TaskTemplate"]["RestartPolicy"] = {{"Condition", "on-failure"}};
  swarm.task("w1", "shutdown", "shutdown").all.push_back({{"SystemTime", "2026-03-01T12:00:00Z"}});
  CHECK(has(report_text(swarm.text()), "Nothing restarts db: its restart condition is on-failure"));
}

TEST_CASE("the steps name the services to leave alone and to restore, and the node to remove") {
  const std::string said = report_text(kManagerDown + kServiceLs + kDbWaits);
  CHECK(has(said, "Do not move or update blog_db, blog_api or blog_web:"));
  CHECK(has(said,
            "3. If m2 is gone permanently, restore the data of blog_db from a backup. Then remove m2 from the Swarm: "
            "docker node demote m2 && docker node rm --force m2"));
  const std::string api = "ID NAME MODE REPLICAS IMAGE PORTS\nbbbbbbbbbbb2 api replicated 0/1 api:2\n";
  CHECK(has(report_text(kWorkerDown + api), "restore any data of api from a backup. Then remove w1 from the Swarm:"));
  CHECK(has(report_text(kWorkerDown), "If w1 is gone permanently, remove w1 from the Swarm:"));
  CHECK(has(report_text(node_ls("Down Active Unreachable", "Down Active") + kServiceLs),
            "If a node is gone permanently, restore the data of blog_db from a backup, if it was on that node. "
            "Then remove the node from the Swarm, for example:"));
}

TEST_CASE("a fix that does not fit among the steps is left to lint") {
  std::string input = node_ls() + kTasksHeading;
  const Names errors{"No such image: a:1", "secret abc not found", "task: non-zero exit (1)", "the moon is full"};
  for (std::size_t i = 0; i < errors.size(); ++i)
    input += fmt::format("ddddddddddd{0} app{0}.1 a:1 w1 Ready Rejected 2 seconds ago \"{1}\"\n", i, errors[i]);
  CHECK(has(report_text(input), "` says how to fix app3."));
  const std::string ran_on_m2 = "ddddddddddd3 \\_ api.1 shop/api:2 m2 Shutdown Running 9 days ago\n";
  CHECK(has(report_text(kManagerDown + rejected_with(errors[0]) + ran_on_m2), "` says how to fix api."));
  CHECK_FALSE(has(report_text(node_ls() + rejected_with(errors[0])), "says how to fix"));
}

TEST_CASE("a list of services alone names those that are down, and what to run next") {
  for (const std::string prompt : {"", "$ docker service ls\n", "root@m1:~# docker stack services blog\n"}) {
    const std::string said = report_text(prompt + kServiceLs);
    CHECK(said.starts_with("blog_db AND blog_api ARE DOWN. blog_web has 2 of 3 replicas."));
    CHECK(has(said, "See whether a node is down: docker node ls"));
    CHECK(has(said, "docker service ps --no-trunc blog_db blog_api blog_web"));
    CHECK(has(said, "Do not move or update blog_db, blog_api or blog_web until you know the cause"));
    CHECK(said.ends_with("Result: 2 services are down. "));
  }
  CHECK(run({"report", "-", "-q"}, kServiceLs).out == "Result: 2 services are down.\n");
  for (const char* format : {"text", "markdown", "html"})
    CHECK(run({"report", "-", "--format", format}, kServiceLs).code == 0);
  CHECK(run({"report", "-", "--fail-on", "warning"}, kServiceLs).code == 1);
  CHECK(run({"report", "-", "--format", "json"}, kServiceLs).code == 2);
  const std::string waits = "ccccccccccc1 blog_db.1 postgres:17 Running Pending 4 minutes ago \"" + kNoNode + "\"\n";
  CHECK(has(report_text(kServiceLs + kTasksHeading + waits), "Docker says of blog_db: \"" + kNoNode));
}

TEST_CASE("a list of services alone is refused if its last rows show that all run") {
  const std::string heading = "ID NAME MODE REPLICAS IMAGE PORTS\n";
  const cli::test::Outcome refused = run({"report", "-"}, heading + "bbbbbbbbbbb1 api replicated 0/1 api:2\n" +
                                                              heading + "bbbbbbbbbbb1 api replicated 1/1 api:2\n");
  CHECK(refused.code == 2);
  CHECK(has(refused.err, "add the output of docker node ls"));
}

TEST_CASE("the order of the pasted commands does not change the report") {
  const std::string others =
      kTasksHeading + "ddddddddddd1 blog_api.1 api:2 w1 Ready Rejected 2 seconds ago " +
      "\"No such image: api:2\"\nddddddddddd2 blog_cache.1 redis:7 w2 Running Running 3 minutes " +
      "ago\nddddddddddd3 \\_ blog_cache.1 redis:7 m2 Shutdown Running 9 days ago\n";
  const std::string expected = report_text(kManagerDown + kServiceLs + kDbWaits + others);
  CHECK(has(expected, "blog_db last ran there"));
  for (const std::string prompt : {"$ ", "root@m1:~# ", "[ops@m1 blog]$ sudo "}) {
    Names parts{prompt + "docker node ls\n" + kManagerDown, prompt + "docker stack services blog\n" + kServiceLs,
                prompt + "docker service ps --no-trunc blog_db\n" + kDbWaits,
                prompt + "docker service ps blog_api blog_cache\n" + others};
    std::ranges::sort(parts);
    do {
      const std::string pasted = fmt::to_string(fmt::join(parts, ""));
      CHECK_MESSAGE(report_text(pasted) == expected, pasted);
    } while (std::ranges::next_permutation(parts).found);
  }
}

TEST_CASE("Docker's reason is quoted and explained, and a service whose tasks are all rejected is an error") {
  const std::string input = node_ls() + rejected_with("No such image: shop/api:2@sha256:0f0f");
  CHECK(report_text(input).starts_with("api IS DOWN. Docker says of api: \"No such image: shop/api:2@sha256:0f0f\"."));
  const cli::test::Outcome linted = run({"lint", "-"}, input);
  CHECK(linted.code == 1);
  CHECK(run({"report", "-"}, input).code == 0);
  for (const std::string& said : {report_text(input), linted.out}) {
    CHECK(has(said, "node cannot pull the image"));
    CHECK(has(said, "docker service update --with-registry-auth --image shop/api:2 api"));
  }
  const std::string unknown = node_ls() + rejected_with("the moon is full");
  CHECK(has(report_text(unknown), "\"the moon is full\""));
  CHECK(has(run({"lint", "-"}, unknown).out, "\"the moon is full\""));
}

TEST_CASE("the common errors are known, also as a table cuts them") {
  constexpr std::pair<const char*, const char*> kMeanings[] = {
      {"No such image: shop/api:2", "cannot pull"},
      {"pull access denied for shop/api, repository does not exist", "cannot pull"},
      {"invalid mount config for type \"bind\": bind source path does not exist: /srv/a", "lacks the path"},
      {"invalid mount config for type…", "refuses one of its mounts"},
      {"failed to mount local volume:…", "file server"},
      {"no suitable node (scheduling …", "meets its constraints"},
      {"no suitable node (scheduling constraints not satisfied on 3 nodes; insufficient resources on 1 node)",
       "reserves"},
      {"no suitable node (insufficien…", "reserves"},
      {"no suitable node (host-mode port already in use on 1 node)", "host mode"},
      {"no suitable node (max replicas per node limit exceed)", "its limit"},
      {"no suitable node (unsupported platform on 2 nodes)", "architecture"},
      {"no suitable node (2 nodes not available for new tasks)", "drained"},
      {"starting container failed: Bind for 0.0.0.0:80 failed: port is already allocated", "listens"},
      {"network blog_default not found", "networks"},
      {"secret abc not found", "secrets"},
      {"starting container failed: exec: \"serve\": executable file not found in $PATH: unknown", "lacks the program"},
      {"task: non-zero exit (1)", "ended with an error"},
      {"task: non-zero exit (137)", "memory"},
      {"task: non-zero exit (137): dockerexec: unhealthy container", "health check"},
      {"task: non-zero exit (137): do…", "health check"},
      {"mkdir /var/lib/docker/a: no space left on device", "disk"},
      {"could not find an available IP while allocating VIP", "no free address"}};
  for (const auto& each : kMeanings) {
    INFO(std::string(each.first));
    const auto& [error, meaning] = each;
    const outage::TaskError* known = outage::find_task_error(error);
    REQUIRE(known != nullptr);
    CHECK_MESSAGE(has(std::string(known->meaning), meaning), known->meaning);
  }
  CHECK(outage::find_task_error("") == nullptr);
}

TEST_CASE("the report on 50 nodes and 200 services that are down fits one screen") {
  std::string input = kManagerDown;
  for (int i = 1; i < 50; ++i) input += fmt::format("eeeeeeeee{0:03} worker-{0} Down Active\n", i);
  input += "ID NAME MODE REPLICAS IMAGE PORTS\n";
  for (int i = 0; i < 200; ++i) input += fmt::format("fffffffff{0:03} service-{0} replicated 0/2 app:1\n", i);
  const std::string out = run({"report", "-"}, input).out;
  CHECK(has(out, "50 NODES AND 200 SERVICES ARE DOWN."));
  CHECK(has(in_one_line(out), "service-10 or the 197 others:"));
  CHECK(std::ranges::count(out, '\n') <= 24);
}

}  // namespace
}  // namespace planner::test::outages
