#include "tests/support/fuzz/made_stacks.hpp"

#include <sstream>

#include "tests/support/fuzz/choices.hpp"

namespace planner::test {
namespace {

constexpr std::string_view kNodesOfStacks = R"(--- cluster.toml
extends = "base.toml"
[cluster]
name = "main"
<|labels = { "db=true" = ["fra-a-worker-1"] }>
[goals]
<|survive = { zone = 1 }|application = { <zone|node> = 1 }>
[fra]
a = { managers = 1, workers = <1|2> }
b = { managers = <1|1|0>, workers = <1|0> }
c = { managers = 1, workers = <1|0> }
--- base.toml
<|defaults.managers.availability = "active">
<||services.extra = { image = "box:1"<|, uses = ["shop_web"]|, ports = ["80:80"]> }>
)";

constexpr std::string_view kListedStack = R"([stacks.NAME]
<files = <FILES>|compose = <FILES>|compose = <FILES>
services.web.<replicas = 3|optional = true|uses = ["<db|shop_web>"]>>
<||optional = true>
<||env_file = "NAME/<prod|absent>.env">
<|||||after = ["<shop|proxy>"]>
)";

constexpr std::string_view kFilesOfStack = R"(--- NAME/stack.yml
version: "3.8"
services:
  web: { <SERVICE> }
  <|db: { <STORE> }|db: { <STORE> }|traefik: { <PROXY> }>
networks: { edge: { <name: edge|external: true|> } }
volumes: { data: { <||name: data|external: true|driver_opts: { type: nfs, o: addr=nas, device: ":/a" }> } }
<|||||||||||||||{% endif %}>
--- NAME/prod.yml
version: "3.8"
services:
  web: { deploy: { replicas: <2|0|"${COUNT:-2}"> } }
--- NAME/prod.env
<|TAG=2|COUNT=3|HOST=shop_db>
)";

const Grammar& grammar_of_stacks() {
  static const Grammar kGrammar{
      {"FILES", R"(<"NAME/stack.yml"|["NAME/stack.yml", "NAME/prod.yml"]|"./shop/stack.yml">)"},
      {"SERVICE", R"(image: "<box:1|nginx:1.27|box:${TAG:-1}|grafana/grafana:11.0.0>", networks: [<NETWORKS>], )"
                  R"(<||ports: ["<80|81>:80"], ><|||volumes: ["<data|./files>:/media"], >)"
                  R"(environment: ["DB_HOST=<db|shop_db|tasks.blog_db|${HOST:-db}>"], )"
                  R"(deploy: { replicas: <2|1>, <PLACEMENT>labels: [<LABELS>] })"},
      {"STORE", R"(image: "<postgres:17|redis:7.2|box:1>", networks: [<NETWORKS>], )"
                R"(environment: [POSTGRES_PASSWORD=a], volumes: ["data:</var/lib/postgresql/data|/data>"], )"
                R"(deploy: { <PLACEMENT>labels: [<||swarmplan.product=postgres|swarmplan.data=all>] })"},
      {"PROXY", R"(image: "traefik:v<3.7|2.11>", networks: [edge], ports: ["80:80"], )"
                R"(command: ["--providers.<swarm|docker.swarmMode|swarm.endpoint=tcp://fra-a-manager-1:2375>"], )"
                R"(volumes: ["/var/run/docker.sock:/var/run/docker.sock"], )"
                R"(deploy: { mode: <global|replicated>, placement: { constraints: [node.role == manager] } })"},
      {"NETWORKS", "<default|edge|default, edge>"},
      {"PLACEMENT", "<||placement: { constraints: [node.<labels.db == true|hostname == fra-a-worker-1>] }, >"},
      {"LABELS",
       "<|swarmplan.optional=true|swarmplan.uses=<db|blog_web>|traefik.enable=true, "
       "traefik.http.services.NAME.loadbalancer.server.port=80<|, traefik.http.routers.NAME.middlewares=auth|, "
       "traefik.http.middlewares.auth.compress=true>>"}};
  return kGrammar;
}

std::string for_stack(std::string text, std::string_view name) {
  constexpr std::string_view kPlaceholder = "NAME";
  for (std::size_t at = text.find(kPlaceholder); at != std::string::npos; at = text.find(kPlaceholder, at))
    text.replace(at, kPlaceholder.size(), name);
  return text;
}

}  // namespace

std::string made_stacks(std::string_view bytes) {
  Choices choices(bytes);
  std::string specs = choices.fill(kNodesOfStacks);
  std::string stacks;
  for (const std::string_view name : {"shop", "proxy", "blog"}) {
    specs += for_stack(choices.fill(kListedStack, grammar_of_stacks()), name);
    stacks += for_stack(choices.fill(kFilesOfStack, grammar_of_stacks()), name);
    if (choices.ended()) break;
  }
  return specs + stacks;
}

std::map<std::string, std::string> files_of_project(std::string_view project) {
  constexpr std::string_view kMark = "--- ";
  std::map<std::string, std::string> files;
  std::istringstream lines{std::string(project)};
  std::string path;
  for (std::string line; std::getline(lines, line);)
    if (line.starts_with(kMark))
      path = line.substr(kMark.size());
    else
      files[path] += line + "\n";
  return files;
}

}  // namespace planner::test
