// These tests check what the one-screen report shows, what it leaves to --details, and its last line.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <algorithm>
#include <sstream>

#include "tests/support/given_stack.hpp"

namespace cli::test::one_screen_test {
namespace {

const std::string kWeb = "  web: {image: shop/web:1, ports: ['80:80'], environment: [DB_HOST=db]}\n";
const std::string kDatabase = "  db: {image: postgres:17, volumes: ['data:/var/lib/postgresql/data']}\n";
const std::string kTwoWebs = "  web: {image: shop/web:1, ports: ['80:80'], deploy: {replicas: 2}}\n";

Names lines_in(const std::string& text) {
  std::istringstream all(text);
  Names lines;
  for (std::string line; std::getline(all, line);) lines.push_back(line);
  return lines;
}

void check_fits(const std::string& report, std::size_t most_lines) {
  CAPTURE(report);
  const Names lines = lines_in(report);
  CHECK(lines.size() <= most_lines);
  for (const std::string& line : lines) CHECK(line.size() <= 80);
  CHECK(lines.back().starts_with("Result: "));
  CHECK_FALSE(has(report, "\n  4. "));
}

/// Returns kWeb, kDatabase and `count` sets of a database, a cache, a queue, a pinned tool and a service with files.
std::string weak_services(int count) {
  std::string services = kWeb + kDatabase;
  for (int i = 0; i < count; ++i)
    services += fmt::format(
        "  db{0}: {{image: postgres:17, volumes: ['data-db{0}:/var/lib/postgresql/data']}}\n"
        "  cache{0}: {{image: redis:7, volumes: ['data-cache{0}:/data']}}\n"
        "  queue{0}: {{image: rabbitmq:4, volumes: ['data-queue{0}:/var/lib/rabbitmq']}}\n"
        "  cron{0}: {{image: shop/cron:1, deploy: {{placement: {{constraints: [node.role == manager]}}}}}}\n"
        "  files{0}: {{image: shop/files:1, volumes: ['data-files{0}:/uploads']}}\n",
        i);
  return services;
}

TEST_CASE("the report on a web service with a database is one screen") {
  const GivenStack given(kWeb + kDatabase);
  CHECK(run({"report", "stack.yml"}).out ==
        R"(stack                                                                  stack.yml

LOSING ONE NODE MAY STOP THE APPLICATION. Swarm then restarts db without its
data.

  if you lose   application  data at risk
  any one node  may stop     all data in db

What to change
  Replace db with a PostgreSQL cluster, or with a managed database. Until then,
  pin it to its node.

  See the edits  swarmplan report stack.yml --diff, or make them with --fix
  The findings   swarmplan lint stack.yml
  Full report    swarmplan report stack.yml --details

Not checked: the managers, zones, and whatever runs outside the stack.
)" + run({"report", "stack.yml", "-q"}).out);
  CHECK(run({"report", "stack.yml", "-q"}).out.starts_with("Result: may stop if one node fails"));
}

TEST_CASE("the short report has both halves of advice that depends on what only the user knows") {
  const GivenStack given(kTwoWebs +
                         "  billing: {image: shop/billing:1, deploy: {restart_policy: {condition: none}}}\n");
  const std::string step =
      "If billing is meant to keep running, remove its restart policy. If it runs once, give it the label "
      "swarmplan.once=true.";
  const std::string report = GivenStack::words({"report", "stack.yml"});
  CHECK_MESSAGE(has(report, step), report);
  CHECK(
      has(GivenStack::words({"report", "stack.yml", "--details"}), step + " It is unknown whether billing runs once."));
  check_fits(run({"report", "stack.yml"}).out, 24);
}

TEST_CASE("the length of the report does not grow with the number of weak parts") {
  for (const int count : {1, 3, 30}) {
    const GivenStack given(weak_services(count));
    check_fits(run({"report", "stack.yml"}).out, 30);
    check_fits(run({"report", "nodes.txt", "stack.yml"}).out, 38);
    check_fits(run({"report", "cluster.toml"}).out, 38);
  }
}

TEST_CASE("steps that do the same are one, and those that do not fit are counted") {
  const GivenStack given(weak_services(3));
  const std::string report = GivenStack::words({"report", "stack.yml"});
  CHECK(has(report, "1. Replace db, db0, db1, db2 and 3 others with clusters that fail over by themselves"));
  CHECK(has(report, "2. Move the data of files0, files1 and files2 to storage that all nodes share"));
  CHECK(has(report, "3. If cache0, cache1 and cache2 are only caches"));
  const std::string with_spec = GivenStack::words({"report", "cluster.toml"});
  CHECK(has(with_spec, "1. Only managers may run cron0, and they are drained"));
  CHECK_MESSAGE(has(with_spec, "2 more steps swarmplan report cluster.toml --details"), with_spec);
}

TEST_CASE("the report has every condition of a promise, and those of one kind in one sentence") {
  std::string services = kTwoWebs;
  for (int i = 0; i < 2; ++i)
    services += fmt::format(
        "  api{0}: {{image: shop/api:1, ports: [{{published: 900{0}, target: 80, mode: host}}], volumes: "
        "['/etc/api{0}.conf:/etc/api.conf:ro'], deploy: {{restart_policy: {{condition: on-failure}}}}}}\n",
        i);
  for (int i = 0; i < 12; ++i)
    services += fmt::format(
        "  job{0}: {{image: shop/job:1, deploy: {{placement: {{constraints: [node.labels.pool{0} == yes]}}}}}}\n", i);
  const GivenStack given(services);
  const std::string report = GivenStack::words({"report", "stack.yml"});
  REQUIRE(has(report, "THE APPLICATION SURVIVES"));
  CHECK(has(report, "clients can reach api0 and api1 at a new address"));
  CHECK(has(report, "/etc/api0.conf and /etc/api1.conf"));
  for (int i = 0; i < 12; ++i) CHECK(has(report, fmt::format("pool{}=yes", i)));
}

TEST_CASE("a red report has the conditions only if a row of its table is a promise") {
  const std::string conditional = "  api: {image: shop/api:1, volumes: ['/etc/api.conf:/etc/api.conf:ro']}\n";
  {
    const GivenStack given(kWeb + kDatabase + conditional);
    CHECK_FALSE(has(run({"report", "cluster.toml"}).out, "/etc/api.conf"));
    CHECK(has(run({"report", "cluster.toml", "--details"}).out, "/etc/api.conf"));
  }
  const GivenStack given(
      conditional + "  web: {image: shop/web:1, deploy: {placement: {constraints: [node.labels.zone == fra.a]}}}\n");
  const std::string report = GivenStack::words({"report", "cluster.toml"});
  CHECK(has(report, "LOSING fra.a STOPS THE APPLICATION. No node that is left meets the constraints of web."));
  CHECK(has(report, "fra.a STOPS ok, 2 of 3 4 of 6 fra.b or fra.c recovers ok, 2 of 3 4 of 6"));
  CHECK(has(report, "In the rows above, the application survives only if - no client has to reach the stack"));
  CHECK(has(report, "external network, and - every node has /etc/api.conf."));
}

TEST_CASE("a row names only the data that its own loss can take") {
  const GivenStack given(kWeb +
                         "  db: {image: postgres:17, volumes: ['data:/var/lib/postgresql/data'], deploy: {placement: "
                         "{constraints: [node.hostname == a1]}}}\n");
  const std::string report = GivenStack::words({"report", "cluster.toml"});
  CHECK(has(report, "LOSING a1 STOPS THE APPLICATION. db is pinned to the node that has its data"));
  CHECK(has(report,
            "any one node STOPS if a1 ok 5 of 6 all data in db fails fra.a STOPS ok, 2 of 3 4 of 6 all data in db "
            "fra.b or fra.c "
            "recovers ok, 2 of 3 4 of 6 none"));
  CHECK(has(report, "Result: stops if a1 fails"));
}

TEST_CASE("text that is the same in every report is left to --details") {
  const GivenStack given("  web: {image: shop/web:1, ports: ['80:80']}\n");
  const std::string screen = GivenStack::words({"report", "stack.yml"});
  const std::string details = GivenStack::words({"report", "stack.yml", "--details"});
  for (const char* sentence : {"These times do not include pulling the image", "The Swarm has enough nodes",
                               "The times assume the default heartbeat"}) {
    CHECK_FALSE(has(screen, sentence));
    CHECK(has(details, sentence));
  }
  CHECK(lines_in(run({"report", "stack.yml", "--details"}).out).back() ==
        lines_in(run({"report", "stack.yml"}).out).back());
}

TEST_CASE("a green report says what it takes for granted of this input") {
  const GivenStack given(kTwoWebs + "  cache: {image: redis:7}\n  portainer: {image: portainer/portainer-ce:2.21.0}\n");
  CHECK(has(GivenStack::words({"report", "stack.yml"}),
            "Assumed: your DNS or load balancer skips dead nodes; the application does not need portainer; cache has "
            "no volume, and the application works if it comes back empty."));
}

TEST_CASE("a green report keeps what the verdict on a cluster rests on") {
  std::string services;
  for (const char zone : {'a', 'b', 'c'})
    services += fmt::format(
        "  minio-{0}: {{image: minio/minio, command: 'server http://minio-a/data http://minio-b/data "
        "http://minio-c/data', "
        "volumes: ['data-{0}:/data'], deploy: {{placement: {{constraints: [node.hostname == {0}1]}}}}}}\n",
        zone);
  const GivenStack given(services);
  CHECK(
      has(GivenStack::words({"report", "cluster.toml"}), "2 of its 3 members, if its objects have the default parity"));
}

TEST_CASE("a green report names one change, also for uploads on shared storage and beside a cluster") {
  std::string services =
      "  web: {image: shop/web:1, ports: ['80:80'], depends_on: [etcd-a, etcd-b, etcd-c], volumes: "
      "['/mnt/nfs/uploads:/app/uploads']}\n";
  for (const char zone : {'a', 'b', 'c'})
    services += fmt::format(
        "  etcd-{0}: {{image: coreos/etcd:v3.5.21, volumes: ['data-{0}:/data'], environment: ['ETCD_INITIAL_CLUSTER="
        "a=http://etcd-a:2380,b=http://etcd-b:2380,c=http://etcd-c:2380'], deploy: {{placement: {{constraints: "
        "[node.hostname == {0}1]}}}}}}\n",
        zone);
  const GivenStack given(services,
                         "[goals]\navailability = 99.9999\n[availability]\nnode = { mtbf = \"1y\", mttr = \"2h\" }\n");
  const std::string report = GivenStack::words({"report", "cluster.toml"});
  CHECK(has(report, "THE APPLICATION SURVIVES THE LOSS OF ANY ONE ZONE"));
  CHECK(has(report, "GOAL MISSED: an availability of 99.9999 %."));
  CHECK(has(report, "What to change Run two replicas of web, if it can run twice. The findings"));
  CHECK(has(report, "; 1 goal missed"));
}

TEST_CASE("no second replica is advised for a service that may keep a database on shared storage") {
  for (const char* service : {"{image: shop/web:1, ports: ['80:80'], volumes: ['/mnt/nfs/web:/app/state']}",
                              "{image: nextcloud:29, ports: ['80:80'], volumes: ['/mnt/nfs/cloud:/var/www/html']}",
                              "{image: gitea/gitea:1.22, ports: ['80:3000'], volumes: ['/mnt/nfs/git:/files']}"}) {
    const GivenStack given(fmt::format("  web: {}\n", service));
    CHECK_FALSE(has(GivenStack::words({"report", "stack.yml", "--details"}), "two replicas"));
  }
}

TEST_CASE("the question on shared storage comes with both answers") {
  const GivenStack given("  wiki: {image: shop/wiki:1, ports: ['80:80'], volumes: ['/mnt/tank/wiki:/data']}\n");
  const std::string report = GivenStack::words({"report", "stack.yml"});
  CHECK(has(report, "1. If it is network storage, add --shared /mnt/tank/wiki to this command."));
  CHECK(has(report, "2. If it is a local disk, pin wiki to its node, so that it never starts empty."));
  CHECK(has(run({"report", "stack.yml", "--shared", "/mnt/tank/wiki", "-q"}).out,
            "Result: survives the loss of one node, with 1 assumption"));
}

TEST_CASE("among equally weak parts, the database and the proxy come before a side service") {
  const std::string pinned = "deploy: {placement: {constraints: [node.hostname == w1]}}}\n";
  const std::string others = kWeb + "  archive: {image: shop/archive:1, volumes: ['data-archive:/files'], " + pinned +
                             "  proxy: {image: nginx:1.27, ports: ['443:443'], depends_on: [web], " + pinned;
  {
    const GivenStack given(others);
    CHECK(GivenStack::application({"nodes.txt", "stack.yml"})["weakest"] == "proxy");
  }
  const GivenStack given(others + "  db: {image: postgres:17, volumes: ['data:/var/lib/postgresql/data'], " + pinned);
  CHECK(GivenStack::application({"nodes.txt", "stack.yml"})["weakest"] == "db");
}

TEST_CASE("plan ends with the result and one line for the files, and report.txt has everything") {
  const GivenStack given(kWeb + kDatabase, "[services.db]\nwhere = 'node.hostname == a1'\n");
  const Outcome planned = run({"plan", "cluster.toml", "-o", "out"});
  check_fits(planned.out, 24);
  CHECK(has(planned.out, "Full report    out/report.txt"));
  CHECK(planned.err == "Wrote 15 files to out. Begin with out/NEXT.md.\n");
  CHECK(read_file("out/report.txt") == run({"report", "cluster.toml", "--details"}).out);
  CHECK(run({"plan", "cluster.toml", "-o", "out"}).err == "No changes. All 15 files in out are up to date.\n");
}

TEST_CASE("-q prints only the result, and leaves the exit code alone") {
  const GivenStack given(kWeb + "  # swarmplan: allow volume-left-behind because it is new\n" + kDatabase,
                         "[goals]\napplication = { zone = 1 }\n");
  const std::string last = lines_in(run({"report", "cluster.toml"}).out).back() + "\n";
  CHECK(last.starts_with("Result: may stop if one node fails; 1 goal missed; 1 error"));
  for (const Names& call : {Names{"report", "-q"}, Names{"plan", "--quiet"}, Names{"report", "--details", "-q"}}) {
    const Outcome outcome = run(call);
    CHECK(outcome.code == 0);
    CHECK(outcome.out == last);
    CHECK(outcome.err == "");
  }
  CHECK(run({"report", "-q", "--fail-on", "error"}).code == 1);
  CHECK(run({"plan", "-q", "--fail-on", "error"}).code == 1);
  CHECK(run({"report", "-q", "--format", "json"}).code == 2);
  CHECK(run({"report", "-", "-q"},
            "Error response from daemon: rpc error: code = Unknown desc = The swarm does not have a leader.\n")
            .out == "Result: the quorum is lost.\n");
}

TEST_CASE("options of other tools get the option that is meant, or no guess") {
  CHECK(has(run({"report", "--json"}).err, "did you mean --format json?"));
  CHECK(has(run({"report", "-f", "json"}).err, "did you mean --format?"));
  CHECK(has(run({"report", "-o", "out"}).err, "there is no option -o\n"));
}

TEST_CASE("--help says where to begin in an outage") {
  CHECK(has(GivenStack::words({"--help"}), "In an outage, begin on a manager with: swarmplan report --live"));
}

}  // namespace
}  // namespace cli::test::one_screen_test
