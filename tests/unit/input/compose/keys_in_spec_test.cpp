// The keys of Compose in a table [services.NAME] of the spec.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <regex>

#include "planner/commands/pipeline/assess.hpp"
#include "planner/input/layout/short_names.hpp"
#include "planner/output/deployment/service_files.hpp"
#include "planner/output/deployment/written_stack.hpp"
#include "tests/support/judge.hpp"
#include "tests/support/yaml_at.hpp"

namespace planner::test::keys_in_spec_test {
namespace {

const std::string kSwarm = "[fra]\na = { managers = 1, workers = 2 }\nb = { managers = 2, workers = 2 }\n";
const std::string kHosts = "[fra]\na = { loadbalancer = 1, services = 2 }\n";
const std::string kWeb = "[services.web]\nimage = 'web:1'\n";

struct Planned {
  yaml::YamlValue tree;  // of stack.yml, or of compose.yml
  std::vector<text::Finding> errors;
  std::vector<std::string> changes;

  std::string at(const std::string& path) const {
    return errors.empty() ? yaml_at(tree, path) : std::string(errors.front().message);
  }
};

Planned plan(const std::string& spec, std::vector<text::SourceFile> files = {}) {
  files.push_back({"web.env", "FROM_FILE=1\n"});
  model::InputFiles inputs = input_files_of(files);
  inputs.for_deploy = true;
  const pipeline::Assessed assessed = pipeline::assess(spec, "shop.toml", inputs);
  if (!assessed.report) return {{}, assessed.errors, {}};
  if (!assessed.compose.empty()) return {{}, assessed.compose, {}};
  const rules::Facts& facts = assessed.report->facts;
  Planned planned;
  planned.tree = facts.cluster.control == model::Control::centralized ? deployment::written_stack(facts).tree
                                                                      : deployment::compose_tree(facts);
  for (const model::ComposeChange& change : facts.cluster.changes) planned.changes.push_back(change.explanation);
  std::ranges::sort(planned.changes);
  return planned;
}

/// Prints a tree without the order of its keys.
std::string in_order(const yaml::YamlValue& value) {
  std::vector<std::string> parts;
  for (const yaml::YamlField& entry : value.entries) parts.push_back(entry.key + ": " + in_order(entry.value));
  std::ranges::sort(parts);
  for (const yaml::YamlValue& item : value.items) parts.push_back(in_order(item));
  std::string text = value.text;
  for (const std::string& part : parts) text += "(" + part + ")";
  return text;
}

const std::multimap<std::string_view, std::string> kValues{
    {"command", "['sleep', 5]"},
    {"constraints", "['node.labels.disk == ssd']"},
    {"container_name", "'front'"},
    {"depends_on", "['db']"},
    {"depends_on", "{ db = { condition = 'service_healthy' } }"},
    {"deploy", "{ replicas = 3, placement = { max_replicas_per_node = 1 }, labels = { a = 'b' } }"},
    {"endpoint_mode", "'dnsrr'"},
    {"entrypoint", "['run', 1]"},
    {"env_file", "'web.env'"},
    {"env_file", "[{ path = 'web.env', required = false }]"},
    {"environment", "{ PORT = 8080, RATE = 0.5, TITLE = '{{ title }}' }"},
    {"environment", "['QUEUE=mail', 'FROM_SHELL']"},
    {"extra_hosts", "{ nas = '192.0.2.7' }"},
    {"healthcheck", "{ disable = true }"},
    {"healthcheck", "{ test = 'true', start_interval = '2s' }"},
    {"limits", "{ cpus = 0.5, memory = '512M' }"},
    {"links", "['db:database']"},
    {"logging", "{ driver = 'local', options = { max-size = '10m' } }"},
    {"mem_limit", "'1g'"},
    {"mem_reservation", "'256m'"},
    {"mode", "'global'"},
    {"mode", "'replicated-job'"},
    {"network_mode", "'host'"},
    {"networks", "{ default = { aliases = ['www'] } }"},
    {"placement", "{ constraints = ['node.role == manager'] }"},
    {"platform", "'linux/arm64'"},
    {"ports", "['8000-8005:8000-8005', '127.0.0.1:81:81']"},
    {"ports", "[{ target = 80, published = '8080' }]"},
    {"preferences", "[{ spread = 'node.labels.rack' }]"},
    {"replicas", "'3'"},
    {"reservations", "{ memory = '64M' }"},
    {"resources", "{ limits = { pids = 100 }, reservations = { cpus = '0.25' } }"},
    {"restart", "'always'"},
    {"restart", "'on-failure:3'"},
    {"restart_policy", "{ condition = 'on-failure', delay = '3s' }"},
    {"rollback_config", "{ parallelism = 2 }"},
    {"shm_size", "'64m'"},
    {"sysctls", "{ 'net.core.somaxconn' = 1024 }"},
    {"tmpfs", "'/tmp:size=1m'"},
    {"ulimits", "{ nofile = { soft = 1024, hard = 2048 }, nproc = 64 }"},
    {"update_config", "{ order = 'start-first' }"},
    {"volumes", "['./conf:/conf:ro', '/srv:/srv:rshared']"},
    {"volumes", "[{ type = 'bind', source = './conf', target = '/conf' }]"},
};

std::vector<std::string> values_for(const docker::KeyBranch& key) {
  std::vector<std::string> values;
  for (auto [each, end] = kValues.equal_range(key.name); each != end; ++each) values.push_back(each->second);
  if (!values.empty()) return values;
  const docker::Shapes shapes = key.key->value.shapes;
  if ((shapes & (docker::kInteger | docker::kNumber)) != 0) return {"2"};
  if ((shapes & docker::kBoolean) != 0) return {"true"};
  if ((shapes & docker::kText) != 0) return {"'10s'"};
  return {(shapes & docker::kList) != 0 ? "['one']" : "{ file = 'one' }"};
}

/// Returns the key with its value as YAML, inside the mappings in which Compose has it.
std::string in_compose(const docker::KeyBranch& key, const std::string& value) {
  std::string text = std::string(key.name) + ": " + std::regex_replace(value, std::regex(" = "), ": ");
  for (const std::string group : {"resources", "placement", "deploy"})
    if (key.key->path.find("." + group + ".") != std::string_view::npos) text = group + ": {" + text + "}";
  return text;
}

}  // namespace

TEST_CASE("each key of Compose gives the same stack in the spec and in a compose file") {
  int accepted = 0;
  for (const docker::KeyBranch* key : layout::direct_compose_keys()) {
    // The spec declares the objects itself, and a service that it names runs in spite of its profile.
    if (key->name == "image" || key->name == "secrets" || key->name == "configs" || key->name == "profiles") continue;
    for (const std::string& layout : {kSwarm, kHosts})
      for (const std::string& value : values_for(*key)) {
        const std::string name(key->name), line = name + " = " + value + "\n";
        if (layout == kHosts && name == "labels") continue;
        const bool restarts = name.starts_with("restart");
        const Planned own = plan(layout + kWeb + line + (restarts ? "" : "restart = 'no'\n") +
                                 "[services.db]\nimage = 'db:1'\nrestart = 'no'\n");
        const Planned file = plan(
            layout + "[stack]\ncompose = 'compose.yml'\n",
            {{"compose.yml", "services:\n  web: {image: 'web:1', " + in_compose(*key, value) +
                                 (restarts ? "" : ", restart: 'no'") + "}\n  db: {image: 'db:1', restart: 'no'}\n"}});
        INFO(layout, line);
        CHECK(own.at("name") == file.at("name"));
        CHECK(in_order(own.tree) == in_order(file.tree));
        CHECK(own.changes == file.changes);
        accepted += own.errors.empty() ? 1 : 0;
      }
  }
  CHECK(accepted > 200);
}

TEST_CASE("the spec's own forms keep their meaning beside keys of Compose") {
  const std::string own = kWeb +
                          "ports = ['80:80']\nnetworks = ['front']\nvolumes = ['data:/data']\nsecrets = ['key']\n"
                          "labels = { a = 'b' }\nenv = { A = '$1' }\nglobal = true\nlimit = { memory = '1g' }\n";
  Planned mixed = plan(kSwarm + own + "user = '1000'\n");
  CHECK(mixed.at("services.web.user") == "1000");
  std::erase_if(mixed.tree.entries[1].value.entries[0].value.entries,
                [](const auto& each) { return each.key == "user"; });
  CHECK(in_order(mixed.tree) == in_order(plan(kSwarm + own).tree));
  CHECK(plan(kHosts + own + "user = '1000'\n").at("services.web.restart") == "unless-stopped");
  const Planned limited = plan(kSwarm + own + "cpus = 2\n");
  CHECK(limited.at("services.web.deploy.resources.limits.cpus") == "2");
  CHECK(limited.at("services.web.deploy.resources.limits.memory") == "1024M");
  CHECK(plan(kSwarm + own + "container_name = 'www'\n").at("services.web.networks.front.aliases") == "www");
  CHECK(plan(kSwarm + kWeb + "ports = ['80:80']\nnetwork_mode = 'host'\n").at("services.web.ports") == "(none)");
}

TEST_CASE("the spec declares no objects, and its labels are those of the service") {
  const std::string forms = kWeb +
                            "labels = ['a=b']\nsecrets = [{ source = 'key', mode = '288' }]\n"
                            "volumes = ['data:/data:nocopy']\nnetworks = { front = {} }\n";
  const Planned planned = plan(kSwarm + forms);
  CHECK(planned.at("services.web.deploy.labels.a") == "b");
  CHECK(planned.at("secrets.key.external") == "true");
  CHECK(planned.at("volumes.data") != "(none)");
  CHECK(planned.at("networks.front.driver") == "overlay");
  CHECK(plan(kHosts + forms).at("services.web.labels.a") == "b");
}

TEST_CASE("two keys for one setting are an error that names both") {
  const std::map<std::string, std::string> cases{
      {"env = { A = '1' }\nenvironment = { B = '2' }\n", "env and environment"},
      {"replicas = 2\ndeploy = { replicas = 3 }\n", "replicas and deploy.replicas"},
      {"replicas = 2\nmode = 'global'\n", "replicas and mode"},
      {"scale = 2\nper_zone = 1\n", "scale and per_zone"},
      {"mode = 'global'\ndeploy.mode = 'global'\n", "mode and deploy.mode"},
      {"where = 'node.id == a'\nplacement.constraints = []\n", "where and placement.constraints"},
      {"limit = { cpus = 1 }\ncpus = 2\n", "limit.cpus and cpus"},
      {"restart = 'no'\nrestart_policy = { delay = '1s' }\n", "restart and restart_policy"}};
  for (const auto& each : cases)
    CHECK(plan(kSwarm + kWeb + each.first).at("") == "services.web: " + each.second + " are two keys for one setting");
  CHECK(plan(kSwarm + kWeb + "replicas = 2\nmode = 'replicated-job'\n").at("services.web.deploy.mode") ==
        "replicated-job");
}

TEST_CASE("a dollar sign follows `variables`") {
  const std::string service = kWeb + "user = '${UID:-1}'\n";
  CHECK(plan(kSwarm + service).at("services.web.user") == "$${UID:-1}");
  CHECK(only(judge_spec(kSwarm + service), "variable-in-spec").size() == 1);
  CHECK(plan(kSwarm + kWeb + "replicas = '${N}'\n").errors.at(0).help.starts_with("to use variables here"));
  const Planned open = plan(kSwarm + "[stack]\nvariables = 'deploy'\n" + service + "replicas = '${N:-2}'\n");
  CHECK(open.at("services.web.user") == "${UID:-1}");
  CHECK(open.at("services.web.deploy.replicas") == "${N:-2}");
}

TEST_CASE("over a compose file, the keys merge as in an override file, and paths begin at their own file") {
  const std::vector<text::SourceFile> files{
      {"app/compose.yml",
       "services: {web: {image: 'web:1', environment: {A: a, B: b}, volumes: ['./a:/a', './b:/b']}}"},
      {"base/base.toml", "[services.web]\nenv_file = 'own.env'\nvolumes = ['./c:/b']\n"},
      {"base/own.env", "C=c\n"}};
  const std::string spec = kSwarm + "[stack]\ncompose = 'app/compose.yml'\n[services.web]\nenvironment = ['B=new']\n";
  const Planned extended = plan("extends = 'base/base.toml'\n" + spec, files);
  CHECK(extended.at("services.web.environment") == "C=${SWARMPLAN_WEB_C?} | A=a | B=new");
  CHECK(extended.at("services.web.volumes.0.source") == "./app/a");
  CHECK(extended.at("services.web.volumes.1.source") == "./base/c");
  CHECK(plan(spec + "volumes = ['./c:/b']\n", files).at("services.web.volumes.1.source") == "./c");
}

TEST_CASE("an error of the Compose reader stands at its line of the spec") {
  const std::string wrong = "image = 'web:1'\nlogging = { drivr = 'local' }\n";
  for (const std::string header : {"[services.web]\n", "[stacks.app.services.web]\n"}) {
    CHECK_FALSE(pipeline::assess(kSwarm + header + wrong, "shop.toml", {}).report);
    const Planned planned = plan(kSwarm + header + wrong);
    REQUIRE(planned.errors.size() == 1);
    CHECK(planned.errors[0].file == "shop.toml");
    CHECK(planned.errors[0].where.line == 6);
    CHECK(planned.errors[0].help == "did you mean driver?");
  }
  CHECK(plan("extends = 'base.toml'\n" + kSwarm, {{"base.toml", "[services.web]\n" + wrong}}).errors.at(0).file ==
        "base.toml");
  const text::Finding port = plan(kSwarm + kWeb + "ports = ['80:x']\n").errors.at(0);
  CHECK((port.where.line == 6 && port.where.column == 10));
  CHECK(plan(kSwarm + kWeb + "enviroment = {}\n").at("").ends_with("did you mean environment?"));
}

}  // namespace planner::test::keys_in_spec_test
