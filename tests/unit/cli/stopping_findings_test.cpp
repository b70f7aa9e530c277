// Findings that stop a stack: what `lint`, `plan`, `stack` and the other commands do, and what a deploy is told.
#include "planner/commands/pipeline/stopping_findings.hpp"

#include <doctest/doctest.h>

#include <filesystem>
#include <set>

#include "planner/commands/pipeline/assess.hpp"
#include "planner/rules/rule.hpp"
#include "tests/support/given_stack.hpp"
#include "tests/support/judge.hpp"

namespace cli::test::stopping_findings_test {
namespace {

using namespace planner;
using Files = std::vector<text::SourceFile>;
using Settings = std::set<std::string>;

const std::string kNodes =
    "[cluster]\nname = 'shop'\n[fra]\na = { managers = 1, workers = 1 }\nb = { managers = 1, workers = 1 }\n"
    "c = { managers = 1, workers = 1 }\n";
const std::string kAdmin = "[services.admin]\nimage = 'admin:1'\n";
const std::string kCompose = "[stack]\ncompose = 'compose.yml'\n";
const std::string kEnvFile = "env_file = '.env'\n";
const std::string kStorage = "[storage]\ndriver = 's3'\nbucket = 'files'\nregions = ['us-east-1']\n";
const std::string kDatabase = "[database]\nengine = 'postgresql'\nhosting = 'managed'\n";
constexpr std::string_view kWebWithKey =
    "services:\n  web: {image: 'web:1', environment: ['SECRET_KEY=${SECRET_KEY:-insecure}']}\n";

/// Returns "STACK SERVICE SETTING" for each setting that a deploy has to compare.
Settings stopped(const std::string& tables, const Files& files = {}, const model::Variables& shell = {}) {
  model::InputFiles inputs = planner::test::input_files_of(files);
  inputs.variables = shell;
  const pipeline::Assessed assessed =
      pipeline::assess(kNodes + tables, "cluster.toml", inputs, {.depth = pipeline::Depth::stack});
  REQUIRE(assessed.report);
  REQUIRE(assessed.compose.empty());
  Settings settings;
  for (const pipeline::StoppingFinding& stop : pipeline::stopping_findings(*assessed.report))
    for (const pipeline::StoppedSetting& each : stop.settings)
      settings.insert(stop.stack + " " + each.service + " " + each.setting);
  return settings;
}

/// The service passes on the variable of the line, which is the whole env file.
bool contradicts(const std::string& tables, const std::string& line, const std::string& image = "appwrite/appwrite") {
  const std::string compose = "services:\n  mongodb: {image: 'mongo:8'}\n  api: {image: '" + image +
                              "', environment: [" + line.substr(0, line.find('=')) + "]}\n";
  return !stopped(tables + kCompose + kEnvFile, {{"compose.yml", compose}, {".env", line}}).empty();
}

struct Project : GivenStack {
  explicit Project(const std::string& tables, const Files& files = {}) : GivenStack("") {
    folder.write("cluster.toml", kNodes + tables);
    for (const text::SourceFile& file : files) folder.write(std::string(file.name), std::string(file.text));
  }
};

}  // namespace

TEST_CASE("the bad example of a rule that stops a stack stops plan, stack and a deploy, and no other command") {
  int count = 0;
  for (const rules::Rule* rule : rules::all_rules()) {
    if (!rule->stops_stack) continue;
    ++count;
    INFO(rule->name);
    if (rule->page.bad.front().name != "cluster.toml") continue;  // stopped_stacks_test.cpp has the rules on files.
    const Project project("", {rule->page.bad.begin(), rule->page.bad.end()});
    for (const char* command : {"plan", "stack"}) {
      const Outcome outcome = run({command, "cluster.toml"});
      CHECK(outcome.code == 1);
      CHECK(outcome.out == "");
      CHECK_MESSAGE(has(outcome.err, "# swarmplan: allow " + std::string(rule->name) + " because"), outcome.err);
    }
    CHECK(run({"plan", "cluster.toml", "--fail-on", "never", "--force"}).code == 1);
    CHECK_FALSE(std::filesystem::exists("plan"));
    CHECK(run({"lint", "cluster.toml"}).code == 1);
    for (const char* command : {"report", "labels", "bootstrap"}) CHECK(run({command, "cluster.toml"}).code == 0);
    CHECK(has(Project::words({"explain", std::string(rule->name)}), "this stops the stack"));

    const model::InputFiles inputs = planner::test::input_files_of(rule->page.bad);
    const pipeline::Assessed assessed =
        pipeline::assess(rule->page.bad.front().text, "cluster.toml", inputs, {.depth = pipeline::Depth::stack});
    REQUIRE(assessed.report);
    const std::vector<pipeline::StoppingFinding> stops = pipeline::stopping_findings(*assessed.report);
    REQUIRE(stops.size() == 1);
    CHECK(stops.front().finding.rule == rule->name);
  }
  CHECK(count >= 3);
}

TEST_CASE("an allow comment lets the stack pass, also in a base") {
  const std::string service = kAdmin + "env = { A = '$B' }\n";
  const std::string allowed = "# swarmplan: allow variable-in-spec because it is text\n" + service;
  CHECK(stopped(allowed).empty());
  const Project project(allowed);
  CHECK(run({"plan"}).code == 0);
  CHECK(run({"stack"}).code == 0);
  project.folder.write("cluster.toml", "extends = 'base.toml'\n" + kNodes);
  project.folder.write("base.toml", allowed);
  CHECK(run({"plan"}).code == 0);
  project.folder.write("base.toml", service);
  const Outcome outcome = run({"plan"});
  CHECK(outcome.code == 1);
  CHECK_MESSAGE(has(outcome.err, "base.toml:1:"), outcome.err);
}

TEST_CASE("a dollar sign stops the stack only if the key variables is absent and would make a difference") {
  const std::string admin = kAdmin +
                            "env = { PASSWORD = '${PASSWORD}', URL = 'db://app:$SECRET@db', PRICE = 'costs $5' }\n"
                            "command = ['serve', '--token', '${TOKEN}']\nuser = 'a$$b'\n";
  CHECK(stopped(admin) == Settings{"shop admin command", "shop admin environment.PASSWORD",
                                   "shop admin environment.URL", "shop admin user"});
  CHECK(stopped("[stack]\nvariables = 'plan'\n" + admin).empty());
  CHECK(stopped("[stack]\nvariables = 'deploy'\n" + admin).empty());
  CHECK(stopped(kAdmin + "command = 'echo $(date) $1 5$'\n").empty());
  CHECK(stopped("[stacks.blog.services.web]\nimage = 'web:1'\nenvironment = ['A=$B', 'C=d']\n") ==
        Settings{"blog web environment.A"});
  CHECK(stopped(kCompose, {{"compose.yml", kWebWithKey}}).empty());
}

TEST_CASE("a deploy is told the parts of a service that is split into zones") {
  CHECK(stopped(kAdmin + "replicas = 3\nstrict_zone = true\ncommand = '$A'\n") ==
        Settings{"shop admin-fra-a command", "shop admin-fra-b command", "shop admin-fra-c command"});
}

TEST_CASE("a dollar sign that starts no variable is text, whatever the key variables says") {
  for (const std::string key : {"", "[stack]\nvariables = 'plan'\n", "[stack]\nvariables = 'deploy'\n"}) {
    const Project project(key + kAdmin + "env = { PRICE = 'costs $5' }\n");
    CHECK_MESSAGE(has(run({"stack"}).out, "costs $$5"), key);
  }
}

TEST_CASE("the stop for a dollar sign shows both lines, and no part of the value") {
  const Project project(kAdmin + "env = { PASSWORD = 'pa$CANARY' }\n");
  const std::string words = Project::words({"plan"});
  CHECK(has(words, "variables = \"deploy\""));
  CHECK(has(words, "variables = \"plan\""));
  CHECK_FALSE(has(words, "CANARY"));
}

TEST_CASE("a .env stops a compose stack until an env file or the shell is chosen") {
  const Files files{{"compose.yml", kWebWithKey}, {".env", "SECRET_KEY=CANARY\n"}, {"other.env", "A=b\n"}};
  CHECK(stopped(kCompose, files) == Settings{"shop web environment.SECRET_KEY"});
  CHECK(stopped(kCompose, files, {{"OTHER", "x"}}).size() == 1);
  CHECK(stopped(kCompose, files, {{"SECRET_KEY", "x"}}).empty());
  for (const char* line : {"env_file = []\n", "env_file = '.env'\n", "env_file = 'other.env'\n"})
    CHECK(stopped(kCompose + line, files).empty());
  CHECK(stopped(kCompose, {{"compose.yml", kWebWithKey}, {".env", "UNUSED=1\n"}}).empty());
  CHECK(stopped("[stacks.a]\nfiles = 'compose.yml'\n", files).empty());

  const Project project(kCompose, files);
  const std::string words = Project::words({"plan"});
  CHECK(has(words, "env_file = \".env\""));
  CHECK(has(words, "env_file = []"));
  CHECK_FALSE(has(words, "CANARY"));
  CHECK(run({"plan", "--env-file", "other.env"}).code == 0);
}

TEST_CASE("a .env stops only its own stack") {
  const std::string tables =
      "[stacks.a]\ncompose = 'compose.yml'\nenv_file = []\n[stacks.b]\ncompose = 'compose.yml'\n";
  const Files files{{"compose.yml", kWebWithKey}, {".env", "SECRET_KEY=x\n"}};
  CHECK(stopped(tables, files) == Settings{"b web environment.SECRET_KEY"});
  const Project project(tables, files);
  CHECK(run({"stack", "--stack", "a"}).code == 0);
  CHECK(has(Project::words({"stack", "--stack", "b"}), "under [stacks.b]"));
}

TEST_CASE("a value that contradicts [storage] stops the stack, however it reaches a service") {
  const std::string compose = R"(services:
  bare: {image: appwrite/appwrite, environment: [_APP_STORAGE_DEVICE]}
  default: {image: appwrite/appwrite, environment: ['_APP_STORAGE_DEVICE=${_APP_STORAGE_DEVICE:-local}']}
  file: {image: appwrite/appwrite, env_file: .env}
  fixed: {image: appwrite/appwrite, environment: [_APP_STORAGE_DEVICE=local]}
  silent: {image: appwrite/appwrite}
)";
  const auto of = [](const Names& services) {
    Settings settings;
    for (const std::string& name : services) settings.insert("shop " + name + " environment._APP_STORAGE_DEVICE");
    return settings;
  };
  const std::string tables = kStorage + kCompose + kEnvFile;
  CHECK(stopped(tables, {{"compose.yml", compose}, {".env", "_APP_STORAGE_DEVICE=Local\n"}}) ==
        of({"bare", "default", "file", "fixed"}));
  CHECK(stopped(tables, {{"compose.yml", compose}, {".env", ""}}, {{"_APP_STORAGE_DEVICE", "local"}}) ==
        of({"bare", "default", "fixed"}));
  CHECK(stopped(tables, {{"compose.yml", compose}, {".env", "_APP_STORAGE_DEVICE=S3\n"}}) == of({"fixed"}));
}

TEST_CASE("only what the spec states can be contradicted") {
  CHECK(contradicts(kStorage, "_APP_STORAGE_S3_BUCKET=other"));
  CHECK(contradicts(kStorage, "_APP_STORAGE_S3_BUCKET="));
  CHECK(contradicts(kStorage, "_APP_STORAGE_S3_REGION=eu-west-1"));
  CHECK_FALSE(contradicts(kStorage, "_APP_STORAGE_S3_BUCKET=files"));
  CHECK_FALSE(contradicts(kStorage, "_APP_STORAGE_S3_SECRET=x"));
  CHECK_FALSE(contradicts(kStorage, "_APP_STORAGE_LIMIT=1"));
  CHECK_FALSE(contradicts(kStorage, "_APP_DB_HOST=mongodb"));
  CHECK_FALSE(contradicts("[storage]\ndriver = 's3'\n", "_APP_STORAGE_S3_BUCKET=other"));

  const std::string r2 =
      "[storage]\ndriver = 'r2'\nbucket = 'files'\nregions = ['eu']\nendpoint = 'https://{bucket}.r2.example'\n";
  CHECK(contradicts(r2, "_APP_STORAGE_S3_BUCKET=files"));  // It would become the start of each path.
  CHECK_FALSE(contradicts(r2, "_APP_STORAGE_S3_BUCKET="));
  CHECK_FALSE(contradicts(r2, "_APP_STORAGE_S3_REGION=us-east-1"));
  CHECK_FALSE(contradicts(r2, "_APP_STORAGE_S3_ENDPOINT=https://files.r2.example/"));

  const std::string url = "OPR_EXECUTOR_CONNECTION_STORAGE=", executor = "openruntimes/executor:0.25.4";
  CHECK(contradicts(kStorage, url + "s3://key:secret@other.s3.amazonaws.com/", executor));
  CHECK_FALSE(contradicts(kStorage, url + "s3://key:secret@files.s3.amazonaws.com/", executor));
  CHECK_FALSE(contradicts(kStorage, url + "local://localhost", executor));

  CHECK(contradicts(kDatabase, "_APP_DB_ADAPTER=mongodb"));
  CHECK(contradicts(kDatabase, "_APP_DB_HOST=mongodb"));
  CHECK(contradicts(kDatabase + "host = 'db.example'\n", "_APP_DB_HOST=other.example"));
  CHECK_FALSE(contradicts(kDatabase, "_APP_DB_HOST=db.example"));
  CHECK(contradicts(kDatabase, "_APP_DB_PORT=27017"));
  CHECK_FALSE(contradicts(kDatabase, "_APP_DB_PORT=5432"));
  CHECK_FALSE(contradicts(kDatabase, "_APP_DB_PORT=6432"));
  CHECK_FALSE(contradicts(kDatabase + "host = 'db.example:6432'\n", "_APP_DB_PORT=6432"));
}

TEST_CASE("the stop for a contradiction names the variables and their file, and the verdict promises nothing") {
  const Project project(
      "[goals]\napplication = { zone = 1 }\n" + kStorage + kDatabase + "host = 'db.example'\n" + kCompose +
          "env_file = 'installer.env'\n",
      {{"compose.yml",
        "services:\n  appwrite:\n    image: appwrite/appwrite:1.9.6\n    deploy: {replicas: 3}\n"
        "    environment: [_APP_STORAGE_DEVICE, _APP_DB_HOST, _APP_DB_ADAPTER]\n"},
       {"installer.env", "_APP_STORAGE_DEVICE=local\n_APP_DB_ADAPTER=mongodb\n_APP_DB_HOST=CANARY\n"}});
  const std::string words = Project::words({"stack"});
  CHECK_MESSAGE(has(words, "_APP_STORAGE_DEVICE from installer.env contradicts [storage] in appwrite"), words);
  CHECK(has(words, "_APP_DB_HOST and _APP_DB_ADAPTER from installer.env contradict [database]"));
  CHECK(has(words, "_APP_DB_HOST=db.example"));
  CHECK_FALSE(has(words, "CANARY"));
  CHECK(has(Project::words({"report", "cluster.toml"}), "its variables contradict"));
}

}  // namespace cli::test::stopping_findings_test
