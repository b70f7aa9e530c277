// These tests check the verdict on stack files as they are written: alone, with a list of nodes, and with a spec.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <sstream>

#include "tests/support/given_stack.hpp"

namespace cli::test::stack_files_test {
namespace {

const std::string kWeb = "  web: {image: shop/web, ports: ['80:80'], environment: {DB: db}, deploy: {replicas: 3}}\n";

std::string db_on(const std::string& constraint) {
  return "  db: {image: 'postgres:16', volumes: ['data:/var/lib/postgresql/data'], deploy: {placement: {constraints: "
         "['" +
         constraint + "']}}}\n";
}

std::string etcd(const std::string& constraint) {
  std::string services;
  for (const char number : {'1', '2', '3'})
    services += fmt::format(
        "  etcd{0}: {{image: etcd, volumes: ['data{0}:/data'], environment: {{ETCD_INITIAL_CLUSTER: "
        "'a=http://etcd1:2380,b=http://etcd2:2380,c=http://etcd3:2380'}}, deploy: {{placement: {{constraints: "
        "[{1}]}}}}}}\n",
        number, fmt::format(fmt::runtime(constraint), number));
  return services;
}

}  // namespace

TEST_CASE("a stack file alone is evaluated for the loss of one node, without the managers") {
  const GivenStack given(kWeb + db_on("node.labels.db == true"));
  const nlohmann::json report = GivenStack::json_of({"report", "stack.yml"});
  CHECK(report["quorum"].is_null());
  CHECK(report["application"]["verdict"] == nlohmann::json{{"node", "stops"}});
  CHECK(report["application"]["weakest"] == "db");
  CHECK(report["application"]["not_checked"][0]["id"] == "swarm");
  const std::string text = GivenStack::words({"report", "--details", "stack.yml"});
  CHECK(has(text,
            "MAY STOP THE APPLICATION. If that is the node of db, it stops: "
            "db keeps its data there (it has the volume data); web uses"));
  CHECK(has(text, "Only one node has db=true."));
  CHECK(has(text, "Not checked: the managers"));
  CHECK(run({"simulate", "stack.yml", "--fail", "db-node"}).code == 1);
  CHECK(run({"simulate", "stack.yml", "--fail", "worker-1"}).code == 0);
  CHECK(has(GivenStack::words({"suggest", "stack.yml"}), "MAY STOP THE APPLICATION"));
  CHECK(has(GivenStack::words({"maintain", "stack.yml"}), "stops db"));
  CHECK(run({"maintain", "stack.yml", "--apply", "--reboot"}).code == 2);
  CHECK(run({"suggest", "stack.yml", "--format", "toml"}).code == 2);
  CHECK(run({"suggest", "stack.yml", "--write"}).code == 2);
  CHECK(has(run({"report", "--details", "-"}, read_file("stack.yml")).out, "MAY STOP THE APPLICATION"));
  for (const char* format : {"markdown", "html"})
    CHECK(run({"report", "--details", "stack.yml", "--format", format}).code == 0);
}

TEST_CASE("made-up nodes let a task move only if the file does not pin it to one node") {
  const std::vector<std::pair<std::string, const char*>> stacks{
      {"  app: {image: x}\n", "recovers"},
      {"  app: {image: x, deploy: {replicas: 7, placement: {max_replicas_per_node: 1}}}\n", "works"},
      {"  app: {image: x, deploy: {placement: {constraints: [node.role == manager]}}}\n", "recovers"},
      {"  app: {image: x, deploy: {placement: {constraints: [node.platform.os == windows]}}}\n", "recovers"},
      {"  app: {image: x, deploy: {placement: {constraints: [node.labels.app == yes]}}}\n", "recovers"},
      {"  app: {image: x, volumes: ['data:/d'], deploy: {placement: {constraints: [node.labels.app == yes]}}}\n",
       "stops"},
      {"  app: {image: x, deploy: {placement: {constraints: [engine.labels.app == yes]}}}\n", "recovers"},
      {"  app: {image: x, deploy: {placement: {constraints: [node.id == 2ivku8v2gvtg4]}}}\n", "stops"},
      {"  app: {image: x, deploy: {placement: {constraints: ['node.hostname == ${NODE}']}}}\n", "stops"},
      {"  app: {image: x, deploy: {placement: {constraints: [node.labels.name == a]}}}\n"
       "  other: {image: x, deploy: {mode: global, placement: {constraints: [node.labels.web == yes]}}}\n",
       "stops"},
      {"  db: {image: postgres, deploy: {mode: global, placement: {constraints: [node.labels.db == yes]}}}\n", "stops"},
      {etcd("node.labels.etcd == {}"), "works"},
      {etcd("node.hostname == host{}"), "works"},
      {etcd("node.labels.etcd == yes"), "stops"},
      {etcd("node.role == worker"), "may_stop"}};
  for (const auto& each : stacks) {
    const GivenStack given(each.first);
    CHECK_MESSAGE(GivenStack::application()["verdict"]["node"] == each.second, each.first);
  }
}

TEST_CASE("a stack file is evaluated on a list of nodes, in either order") {
  const GivenStack given(kWeb + db_on("node.hostname == w1"));
  const nlohmann::json application = GivenStack::application({"nodes.txt", "stack.yml"});
  CHECK(application == GivenStack::application({"stack.yml", "nodes.txt"}));
  CHECK(GivenStack::part(application, "db")["fatal_nodes"] == Names{"w1"});
  const nlohmann::json after = GivenStack::json_of({"simulate", "nodes.txt", "stack.yml", "--fail", "m1"});
  CHECK(after["services"][1]["lost"]["max"] == 1);  // The managers are active, and web has no constraint.
  CHECK(GivenStack::json_of({"report", "nodes.txt", "stack.yml"})["findings"] ==
        GivenStack::json_of({"lint", "nodes.txt", "stack.yml"})["findings"]);
  CHECK(has(GivenStack::words({"maintain", "nodes.txt", "stack.yml"}), "w1 (zone unknown) CAREFUL: this stops db"));
}

TEST_CASE("labels that a list of nodes cannot show may be on any node") {
  {
    const GivenStack given(kWeb + db_on("node.labels.db == true"));
    CHECK(GivenStack::part(GivenStack::application({"nodes.txt", "stack.yml"}), "db")["fatal_nodes"].size() == 5);
    CHECK(has(GivenStack::words({"report", "nodes.txt", "stack.yml"}), "does not show which ones have db=true"));
    CHECK(run({"simulate", "nodes.txt", "stack.yml", "--fail", "w2"}).code == 1);
  }
  for (const auto& [constraint, state] :
       {std::pair("node.labels.etcd == {}", "works"), std::pair("node.labels.etcd == yes", "may_stop")}) {
    const GivenStack given(etcd(constraint));
    CHECK(GivenStack::application({"nodes.txt", "stack.yml"})["verdict"]["node"] == state);
  }
}

TEST_CASE("after a spec, a stack file gets no spread") {
  const GivenStack given("  web: {image: shop, deploy: {replicas: 2}}\n");
  CHECK(GivenStack::application({"cluster.toml"})["verdict"]["zone"] == "works");
  CHECK(GivenStack::application({"cluster.toml", "stack.yml"})["verdict"]["zone"] == "recovers");
}

TEST_CASE("the services of a spec that the stack files lack are named, and --apply does not leave them unguarded") {
  const GivenStack given(kWeb + db_on("node.hostname == a1"));
  given.folder.write("web.yml", "services:\n" + kWeb);
  CHECK(has(GivenStack::words({"report", "cluster.toml", "web.yml"}), "are not in the stack files: db."));
  CHECK(run({"maintain", "cluster.toml", "web.yml", "--apply", "--reboot"}).code == 2);
}

TEST_CASE("a constraint on the id or the address of a node holds all replicas to that node") {
  for (const std::string& constraint : {"node.id == w1" + std::string(23, 'x'), std::string("node.ip == 10.0.0.7")}) {
    const GivenStack given("  web: {image: x, deploy: {replicas: 2, placement: {constraints: [" + constraint +
                           "]}}}\n");
    CHECK_MESSAGE(GivenStack::application({"nodes.txt", "stack.yml"})["weakest"] == "web", constraint);
  }
}

TEST_CASE("the manual's reports of the example are what the program prints") {
  int samples = 0;
  const WorkingFolder in_example(repository("examples/shop"));
  for (const char* name : {"docs/report.md", "docs/lint.md"}) {
    const std::string page = read_file(repository(name)), start = "$ cd examples/shop\n$ swarmplan ";
    for (std::size_t at = page.find(start); at != std::string::npos; at = page.find(start, at + 1)) {
      const std::size_t line_end = page.find('\n', at + start.size());
      std::istringstream line(page.substr(at + start.size(), line_end - at - start.size()));
      const Names command(std::istream_iterator<std::string>(line), {});
      if (std::ranges::count(command, "stack.yml") == 0) continue;
      const std::string excerpt =
          page.substr(line_end + 1, std::min(page.find("…", at), page.find("\n```", line_end)) - line_end - 1);
      const std::string printed = run(command).out;
      CHECK_MESSAGE(printed.starts_with(excerpt), name, ":\n", printed);
      ++samples;
    }
  }
  CHECK(samples >= 2);
}

TEST_CASE("the fix for a host name that no node has is a line that makes the service run") {
  const GivenStack given(kWeb + db_on("node.hostname == db1"));
  const std::string line = R"(nodes = [{ hostname = "db1", role = "worker" }])";
  CHECK(has(GivenStack::words({"report", "cluster.toml"}), line));
  given.folder.write("cluster.toml", read_file("cluster.toml") + "[fra.d]\n" + line + "\n");
  CHECK(GivenStack::part(GivenStack::application({"cluster.toml"}), "db")["up"] == 1);
}

TEST_CASE("later stack files are merged into the first") {
  const GivenStack given(kWeb + db_on("node.hostname == w1"));
  given.folder.write("more.yml", "services:\n  db: {deploy: {labels: [swarmplan.optional=true]}}\n");
  CHECK(GivenStack::application({"stack.yml", "more.yml"})["verdict"]["node"] == "works");
}

TEST_CASE("the commands that give a verdict take values for variables") {
  const GivenStack given(kWeb + db_on("node.hostname == ${GIVEN_STACK_NODE}"));
  given.folder.write("prod.env", "GIVEN_STACK_NODE=b1\n");
  CHECK(GivenStack::application({"cluster.toml"})["verdict"]["node"] == "unknown");
  CHECK(has(GivenStack::words({"report", "cluster.toml"}), "with --env-file or --interpolate"));
  CHECK(
      has(GivenStack::words({"report", "cluster.toml", "--env-file", "prod.env"}), "LOSING b1 STOPS THE APPLICATION"));
  CHECK(run({"simulate", "cluster.toml", "--env-file", "prod.env", "--fail", "b1"}).code == 1);
  CHECK(has(GivenStack::words({"suggest", "stack.yml", "--env-file", "prod.env"}), "LOSING b1 STOPS"));
  CHECK(has(GivenStack::words({"maintain", "cluster.toml", "--env-file", "prod.env"}), "--env-file prod.env --apply"));
  CHECK(run({"report", "stack.yml", "--env-file", "missing.env"}).code == 2);
  CHECK(run({"report", "stack.yml", "--env-file", ""}).code == 2);
  setenv("GIVEN_STACK_NODE", "c2", 1);
  CHECK(has(GivenStack::words({"report", "stack.yml", "--interpolate"}), "LOSING c2 STOPS"));
  unsetenv("GIVEN_STACK_NODE");
}

TEST_CASE("a stack file that cannot be read gets no green verdict") {
  const GivenStack given("  web: {image: shop, networks: [missing]}\n");
  CHECK(GivenStack::application()["verdict"]["node"] == "unknown");
  CHECK(has(GivenStack::words({"report", "stack.yml"}), "missing is not defined"));
  given.folder.write("broken.yml", "services:\n  web: [\n");
  CHECK(run({"report", "broken.yml"}).code == 2);
  given.folder.write("pasted.yml", "version:\u00A0\"3.8\"\n\nservices:\n  web: {image: shop}\n");
  CHECK(has(run({"report", "pasted.yml"}).err, "no-break space"));
  CHECK(has(run({"report", "stack.yml", "pasted.yml"}).err, "no-break space"));
}

}  // namespace cli::test::stack_files_test
