// These tests cover --stack NAME=FILE, which evaluates separate stacks together.
#include <doctest/doctest.h>

#include "planner/commands/pipeline/assess.hpp"
#include "planner/input/stackfile/read_stack.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "tests/support/given_stack.hpp"

namespace cli::test::several_stacks_test {
namespace {

const std::string kShop =
    "services:\n"
    "  web: {image: shop, ports: ['80:80'], environment: {DB_HOST: db}, networks: [back], deploy: {replicas: 2}}\n";
const std::string kData =
    "services:\n"
    "  db: {image: 'postgres:17', volumes: ['data:/var/lib/postgresql/data'], networks: [back]}\n"
    "volumes: {data: {}}\n";
const Names kBoth{"--stack", "shop=shop.yml", "--stack", "data=data.yml"};

Names with_both(Names arguments) {
  arguments.insert(arguments.end(), kBoth.begin(), kBoth.end());
  return arguments;
}

struct TwoStacks : GivenStack {
  explicit TwoStacks(const std::string& of_shop = "{external: true, name: data_back}",
                     const std::string& of_data = "{}")
      : GivenStack("") {
    folder.write("shop.yml", kShop + "networks: {back: " + of_shop + "}\n");
    folder.write("data.yml", kData + "networks: {back: " + of_data + "}\n");
  }
};

}  // namespace

TEST_CASE("a name of another stack resolves only over a network that both share") {
  for (const auto& [of_shop, of_data, shared] :
       std::vector<std::tuple<std::string, std::string, bool>>{{"{external: true}", "{external: true}", true},
                                                               {"{external: true, name: data_back}", "{}", true},
                                                               {"{external: {name: inner}}", "{name: inner}", true},
                                                               {"{}", "{}", false},
                                                               {"{external: true}", "{}", false}}) {
    const TwoStacks given(of_shop, of_data);
    const std::string networks = of_shop + " and " + of_data;
    const Names expected = shared ? Names{"data_db"} : Names{};
    CHECK_MESSAGE(GivenStack::part(GivenStack::application(kBoth), "shop_web")["uses"] == expected, networks);
  }
}

TEST_CASE("each stack has its own services and volumes, and its files are merged") {
  const TwoStacks given;
  given.folder.write("nfs.yml", "volumes: {data: {driver_opts: {type: nfs, o: addr=192.0.2.9, device: ':/e'}}}\n");
  const nlohmann::json application =
      GivenStack::application({"--stack", "a=data.yml", "--stack", "b=data.yml", "--stack", "a=nfs.yml"});
  CHECK(GivenStack::part(application, "a_db")["fatal_nodes"].empty());
  CHECK_FALSE(GivenStack::part(application, "b_db")["fatal_nodes"].empty());
}

TEST_CASE("a later file can cause a clash of ports, or remove one") {
  const GivenStack given("");
  const auto clashes = [](const Names& files) {
    return has(GivenStack::application(files)["only_if"].dump(), "refuses (port-clash)");
  };
  given.folder.write("base.yml", "services: {web: {image: shop, ports: ['80:80']}, api: {image: api}}\n");
  given.folder.write("port.yml", "services: {api: {ports: ['80:8080']}}\n");
  given.folder.write("udp.yml", "services: {api: {ports: ['80:8080/udp']}}\n");
  CHECK_FALSE(clashes({"base.yml"}));
  CHECK(clashes({"base.yml", "port.yml"}));
  CHECK_FALSE(clashes({"base.yml", "port.yml", "udp.yml"}));
}

TEST_CASE("several stacks make one valid stack, with the names that they have in the Swarm") {
  planner::model::InputFiles inputs;
  inputs.stacks = {{"own.yml", "services: {tool: {image: tool, secrets: [key]}}\nsecrets: {key: {external: true}}"},
                   {"shop.yml", kShop + "networks: {back: {external: true, name: data_back}}", "shop"},
                   {"data.yml", kData + "networks: {back: {internal: true}}", "data"},
                   {"job.yml", "services: {job: {image: job, secrets: [key]}}\nsecrets: {key: {file: key}}", "job"}};
  const planner::pipeline::Opened opened = planner::pipeline::open_layout("", "own.yml", inputs);
  REQUIRE(opened.cluster);
  const auto stack = planner::stackfile::read_stack(planner::stackfile::make_stack(*opened.cluster).tree, "all.yml");
  CHECK(stack.troubles.empty());
  Names joined;
  for (const planner::model::Service& service : stack.services)
    joined.push_back(service.name + " on " + *service.networks.at(0).name);
  CHECK(joined == Names{"data_db on data_back", "job_job on job_default", "shop_web on data_back", "tool on default"});
  CHECK(stack.networks.at(0).name == "data_back");
  CHECK_FALSE(stack.networks.at(0).external);
  CHECK(stack.services.at(0).volumes.at(0).source == "data_data");
  CHECK(stack.services.at(1).secrets.at(0).source == "job_key");
  CHECK(stack.services.at(1).secrets.at(0).target == "key");
  CHECK(stack.services.at(3).secrets.at(0).source == "key");
}

TEST_CASE("files without --stack are one more stack, whose services keep their names") {
  const TwoStacks given;
  CHECK(GivenStack::part(GivenStack::application({"shop.yml", "--stack", "data=data.yml"}), "web")["uses"] ==
        Names{"data_db"});
  CHECK(has(GivenStack::words({"maintain", "nodes.txt", "shop.yml", "--stack", "data=data.yml", "--apply", "--reboot"}),
            "name no stack file"));
}

TEST_CASE("advice names the file of the service, and its key there") {
  const TwoStacks given;
  given.folder.write("api.yml",
                     "services: {api: {image: api, deploy: {placement: {constraints: [node.hostname==w1]}}}}");
  CHECK(has(GivenStack::words(with_both({"report", "--details", "nodes.txt", "--stack", "more=api.yml"})),
            "In api.yml, add or change these keys: services: api: deploy:"));
}

TEST_CASE("every command that takes stack files takes --stack") {
  const TwoStacks given;
  CHECK(has(GivenStack::words(with_both({"simulate", "nodes.txt", "--fail", "w1"})), "data_db"));
  CHECK(has(GivenStack::words(with_both({"suggest"})), "data_db"));
  CHECK(run(with_both({"diagram"})).code == 0);
  const std::string order = run(with_both({"maintain", "nodes.txt"})).out;
  CHECK(has(order, " shop_web"));
  CHECK_FALSE(has(order, "_shop_web"));
  for (const std::string value : {"shop.yml", "=shop.yml", "shop=", "a.b=shop.yml"})
    for (const std::string command : {"report", "lint"})
      CHECK_MESSAGE(run({command, "--stack", value}).code == 2, value);
  CHECK(run({"report", "--stack", "shop=nodes.txt"}).code == 2);
}

TEST_CASE("what a spec says about a service holds for it in its stack") {
  const TwoStacks given;
  given.folder.write(
      "own.toml", "[fra.a]\nmanagers = 3\nworkers = 3\n[services.db]\nimage = \"x\"\nreplicas = 1\noptional = true\n");
  CHECK(GivenStack::part(GivenStack::application(with_both({"own.toml"})), "data_db")["optional"] == true);
}

TEST_CASE("for lint, another stack takes ports and has services, but defines nothing") {
  const TwoStacks given;
  given.folder.write("more.yml",
                     "services:\n"
                     "  web: {image: other, ports: ['80:80'], volumes: ['data:/d'],\n"
                     "        deploy: {labels: ['swarmplan.uses=data_db,vote_ring']}}\n");
  given.folder.write("vote.yml", "services: {voter: {image: voter, deploy: {labels: [swarmplan.quorum=ring]}}}\n");
  const std::string found =
      GivenStack::words(with_both({"lint", "--stack", "more=more.yml", "--stack", "vote=vote.yml"}));
  CHECK(has(found, "which services.more_web of more.yml publishes too"));
  CHECK(has(found, "uses the volume data, which the file does not define"));
  CHECK_FALSE(has(found, "dependency-label-unusable"));
}

}  // namespace cli::test::several_stacks_test
