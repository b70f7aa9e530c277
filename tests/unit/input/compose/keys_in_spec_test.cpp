// The keys of Compose in a table [services.NAME] of the spec.
#include <doctest/doctest.h>
#include <fmt/format.h>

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
    if (key->name == "extends") continue;  // Only a file has other services to extend.
    for (const std::string& layout : {kSwarm, kHosts})
      for (const std::string& value : values_for(*key)) {
        const std::string name(key->name), line = name + " = " + value + "\n";
        if (layout == kHosts && (name == "labels" || name == "replicas")) continue;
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

TEST_CASE("each short name gives the same stack as its key of Compose, over a compose file") {
  const std::vector<text::SourceFile> files{
      {"compose.yml",
       "services: {web: {image: 'web:1', environment: {A: a}, deploy: {labels: {a: b}, update_config: {monitor: 60s}, "
       "rollback_config: {monitor: 50s}, restart_policy: {condition: on-failure}, placement: {constraints: "
       "[node.platform.os == linux]}, resources: {limits: {cpus: '1'}, reservations: {cpus: '0.5'}}}}}"}};
  const std::map<std::string_view, std::string> values{{"env", "{ B = 'b' }"},
                                                       {"labels", "{ c = 'd' }"},
                                                       {"limit", "{ memory = '2GiB' }"},
                                                       {"max_per_node", "2"},
                                                       {"reserve", "{ memory = '1g' }"},
                                                       {"restart", "{ delay = '9s' }"},
                                                       {"rollback", "{ delay = '9s' }"},
                                                       {"update", "{ order = 'start-first' }"},
                                                       {"where", "['node.platform.arch == x86_64']"},
                                                       {"memory", "'3g'"}};
  const std::string spec = kSwarm + "[stack]\ncompose = 'compose.yml'\n[services.web]\n";
  for (const layout::ShortName& each : layout::kShortNames) {
    const Planned planned = plan(fmt::format("{}{} = {}", spec, each.name, values.at(each.name)), files);
    const Planned in_full = plan(fmt::format("{}{} = {}", spec, each.path, values.at(each.name)), files);
    CAPTURE(each.name);
    CHECK(planned.errors.empty());
    CHECK(in_order(planned.tree) == in_order(in_full.tree));
    CHECK(in_order(planned.tree) != in_order(plan(spec, files).tree));
    CHECK(planned.at("services.web.deploy.resources.limits.cpus") == "1");
    CHECK(planned.at("services.web.deploy.update_config.monitor") == "60s");
  }
}

TEST_CASE("the spec replaces a setting of the file that Compose would refuse beside it") {
  const auto over = [](const std::string& file, const std::string& line, const std::string& path) {
    return plan(kSwarm + "[stack]\ncompose = 'c.yml'\n[services.web]\n" + line,
                {{"c.yml", "services: {web: {image: 'web:1', " + file + "}}"}})
        .at("services.web.deploy." + path);
  };
  CHECK(over("deploy: {mode: global}", "replicas = 2", "mode") == "replicated");
  CHECK(over("deploy: {mode: global}", "global = false", "mode") == "replicated");
  CHECK(over("deploy: {replicas: 3}", "mode = 'global'", "replicas") == "(none)");
  CHECK(over("scale: 3", "global = true", "mode") == "global");
  CHECK(over("deploy: {mode: replicated-job}", "global = true", "mode") == "global-job");
  CHECK(over("deploy: {replicas: 3}", "scale = 2", "replicas") == "2");
  CHECK(over("deploy: {resources: {limits: {memory: 1g}}}", "mem_limit = '2g'", "resources.limits.memory") == "2048M");
  CHECK(over("deploy: {restart_policy: {condition: none}}", "restart = 'always'", "restart_policy.condition") ==
        "none");
}

TEST_CASE("the spec keeps what it does not replace") {
  const std::string with_file = "[stack]\ncompose = 'c.yml'\n[services.web]\n";
  const std::vector<text::SourceFile> files{
      {"c.yml",
       "services: {web: {image: 'web:1', ports: ['80:80'], healthcheck: {disable: true}, deploy: {replicas: 3, "
       "resources: {reservations: {generic_resources: [{discrete_resource_spec: {kind: gpu, value: 1}}]}}}}}"}};
  const Planned planned =
      plan(kSwarm + with_file + "ports = [80]\nhealthcheck.test = 'true'\nreserve.generic.gpu = 2\n", files);
  CHECK(planned.at("services.web.ports.0.published") == "80");
  CHECK(planned.at("services.web.healthcheck.test") == "CMD-SHELL | true");
  const std::string generic = "services.web.deploy.resources.reservations.generic_resources.";
  CHECK(planned.at(generic + "0.discrete_resource_spec.value") == "2");
  const std::vector<text::SourceFile> without_port{{"c.yml", "services: {web: {image: w, deploy: {replicas: 3}}}"}};
  for (const std::string line : {"replicas = 2", "global = true", "per_zone = 1"})
    CHECK(plan(kHosts + with_file + line, without_port).at("services.web.deploy.replicas") == "3");
  CHECK(plan(kSwarm + kWeb + "labels = ['a=b']\nuses = []").at("services.web.deploy.labels.a") == "b");
  CHECK(plan(kSwarm + kWeb + "labels = 'a'\nuses = []").errors.size() == 1);
}

TEST_CASE("services run on workers that scale from zero") {
  CHECK(plan("[fra.a]\nmanagers = 1\nworkers = { min = 0, max = 5 }\n" + kWeb)
            .at("services.web.deploy.placement.constraints") == "node.labels.role == worker");
}

TEST_CASE("under extends, the later spec wins in either spelling, and variables and labels merge by name") {
  const auto extended = [](const std::string& base, const std::string& line, const std::string& path) {
    return plan("extends = 'base.toml'\n" + kSwarm + "[services.web]\n" + line, {{"base.toml", kWeb + base}})
        .at("services.web." + path);
  };
  CHECK(extended("deploy.replicas = 2", "replicas = 3", "deploy.replicas") == "3");
  CHECK(extended("mode = 'global'", "replicas = 3", "deploy.mode") == "replicated");
  CHECK(extended("global = true", "scale = 3", "deploy.replicas") == "3");
  CHECK(extended("per_zone = 4", "deploy.replicas = 3", "deploy.replicas") == "3");
  CHECK(extended("replicas = 2\nstrict_zone = true", "global = true", "deploy.mode") == "global");
  CHECK(extended("replicas = 2", "mode = 'global'", "deploy.mode") == "global");
  CHECK(extended("limit = { cpus = 1 }", "limits = { memory = '1g' }", "deploy.resources.limits.cpus") == "1");
  CHECK(extended("limit = { cpus = 1 }", "cpus = 2", "deploy.resources.limits.cpus") == "2");
  CHECK(extended("restart = { condition = 'none' }", "restart = 'always'", "deploy.restart_policy.condition") == "any");
  CHECK(extended("spread = 'region'", "preferences = []", "deploy.placement.preferences") == "(none)");
  CHECK(extended("platform = 'linux/arm64'", "arch = 'amd64'", "deploy.placement.constraints") ==
        "node.labels.role == worker | node.platform.arch == x86_64");
  CHECK(extended("dns = ['10.0.0.1']", "dns = ['10.0.0.2']", "dns") == "10.0.0.2");
  CHECK(extended("environment = ['A=a', 'B=b']", "environment = ['B=c']", "environment") == "A=a | B=c");
  CHECK(extended("environment = ['A=a', 'B=b']", "env = { B = 'c' }", "environment") == "A=a | B=c");
  CHECK(extended("labels = { a = 'b' }", "deploy.labels = ['c=d']", "deploy.labels.a") == "b");
}

TEST_CASE("a dotted key is one name, and a number keeps its digits or is refused") {
  CHECK(plan(kSwarm + kWeb + "extra_hosts = { db.internal = '10.0.0.3' }").at("services.web.extra_hosts") ==
        "db.internal:10.0.0.3");
  CHECK(plan(kSwarm + kWeb + "env = { discovery.type = 'single-node', RATE = 0.5 }").at("services.web.environment") ==
        "discovery.type=single-node | RATE=0.5");
  CHECK(plan(kSwarm + kWeb + "labels = { a.b = '1', 'a.b' = '2' }").at("") ==
        "services.web.labels has the name a.b twice, with and without quotes");
  CHECK(plan(kSwarm + kWeb + "env = { VERSION = 1.10 }").at("") ==
        "services.web.env.VERSION: this is a number, so the service would not get its digits as they are written");
  CHECK(plan(kSwarm + kWeb + "command = ['run', 2.0]").errors.size() == 1);
  CHECK(plan(kSwarm + kWeb + "limit = { cpus = 2.0 }").at("services.web.deploy.resources.limits.cpus") == "2");
}

TEST_CASE("the top-level tables of Compose declare objects, also for the services of a file") {
  const std::vector<text::SourceFile> files{
      {"app/c.yml", "services: {web: {image: 'web:1', networks: [workers], volumes: ['data:/data'], configs: [site]}}"},
      {"site.conf", "listen 80\n"}};
  const std::string tables =
      "networks.workers = { internal = true }\nconfigs.site.file = 'site.conf'\nvolumes.data.driver_opts.o = 'a=$B'\n";
  const Planned planned = plan(tables + kSwarm + "[stack]\ncompose = 'app/c.yml'\nvariables = 'plan'\n", files);
  CHECK(planned.at("networks.workers.internal") == "true");
  CHECK(planned.at("configs.site.file") == "./site.conf");
  CHECK(planned.at("volumes.data.driver_opts.o") == "a=$$B");
  CHECK(only(judge_spec(tables + kSwarm + kWeb), "variable-in-spec").size() == 1);
  CHECK(plan(kSwarm + kWeb + "[networks.front]\ndrivr = 'overlay'\n").errors.at(0).help == "did you mean driver?");
  CHECK(plan(kSwarm + "[stacks.app.services.web]\nimage = 'web:1'\n[volumes.data]\n").errors.at(0).help ==
        "write [stacks.NAME.volumes] for the stack that uses it");
}

TEST_CASE("a location may have the name of a table of Compose") {
  const pipeline::Assessed assessed = pipeline::assess("[networks]\na = { managers = 1 }\n", "shop.toml", {});
  REQUIRE(assessed.report);
  CHECK(assessed.report->facts.cluster.topology.places.front().id == "networks");
}

TEST_CASE("`on` under [stack] is the default of all services, and keeps the managers active") {
  const std::string spec = kSwarm + "[stack]\ncompose = 'c.yml'\non = 'manager'\n" + kWeb + "on = 'worker'\n";
  const std::vector<text::SourceFile> files{{"c.yml", "services: {db: {image: 'db:1'}}"}};
  CHECK(plan(spec, files).at("services.db.deploy.placement.constraints") == "node.labels.role == manager");
  CHECK(plan(spec, files).at("services.web.deploy.placement.constraints") == "node.labels.role == worker");
  const pipeline::Assessed assessed = pipeline::assess(spec, "shop.toml", input_files_of(files));
  for (const model::Pool& pool : assessed.report->facts.cluster.topology.pools)
    CHECK(pool.availability == model::Availability::active);
}

TEST_CASE("a finding stands at its key, and a comment at the header of the table allows it") {
  const std::string service = kWeb + "ports = ['2377:80']\n";
  const std::vector<text::Finding> found = judge_spec(kSwarm + service);
  const auto on_port = std::ranges::find(found, 6, [](const text::Finding& each) { return each.where.line; });
  REQUIRE(on_port != found.end());
  const std::string comment = "# swarmplan: allow " + on_port->rule + " because it is meant\n";
  CHECK(judge_spec(kSwarm + comment + service).size() == found.size() - 1);
}

TEST_CASE("one run shows the errors of the layout and of the services") {
  const Planned planned = plan("[fra]\na = { managers = -1 }\n" + kWeb + "ports = ['80:x']\nusr = 'me'\n");
  std::vector<int> lines;
  for (const text::Finding& error : planned.errors) lines.push_back(error.where.line);
  CHECK(lines == std::vector{2, 5, 6});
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
