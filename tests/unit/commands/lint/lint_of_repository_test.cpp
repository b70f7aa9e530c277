// `lint` and `plan` on a repository that somebody else wrote.
#include <doctest/doctest.h>

#include "cli/console/links.hpp"
#include "tests/support/outcome.hpp"

namespace cli::test::lint_of_repository_test {
namespace {

bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

const std::string kWeb = "version: \"3.8\"\nservices:\n  web:\n    image: registry.example/web:1\n";
const std::string kSpec = "[fra]\na = { managers = 1, workers = 2 }\n[stack]\ncompose = \"c.yml\"\n";

TEST_CASE("--severity decides whether a finding fails the run") {
  const TemporaryFolder folder;
  const std::string file = folder.write("stack.yml", kWeb + "    privileged: true\n");
  CHECK(run({"lint", file}).code == 0);
  CHECK(run({"lint", file, "--severity", "stack-key-ignored=error"}).code == 1);
  CHECK(run({"lint", file, "--severity", "stackfile=error"}).code == 1);
  for (const char* wrong : {"stack-key-ignored", "stack-key-ignored=fatal", "nothing=error"})
    CHECK(run({"lint", file, "--severity", wrong}).code == 2);
}

TEST_CASE("a stack file without images is judged with the one file that has them") {
  const TemporaryFolder folder;
  folder.write("stack.yml", kWeb);
  folder.write("stack.production.yml", "version: \"3.8\"\nservices:\n  web:\n    deploy: { replicas: 3 }\n");
  const Outcome outcome = run({"lint", folder.path.string(), "--verbose"});
  CHECK(outcome.code == 0);
  CHECK(has(outcome.err, "merged into"));
}

TEST_CASE("a symbolic link does not bring a file from outside the repository into the log") {
  const TemporaryFolder folder;
  std::filesystem::create_directories(folder.path / "repository/.git");
  std::filesystem::create_symlink(folder.write("private.yml", "services: hidden-value\n"),
                                  folder.path / "repository/stack.yml");
  const Outcome outcome = run({"lint", folder.file("repository/stack.yml")});
  CHECK(outcome.code == 2);
  CHECK_FALSE(has(outcome.out + outcome.err, "hidden-value"));
}

TEST_CASE("plan --diff prints no password of an env file") {
  const TemporaryFolder folder;
  folder.write("c.yml", kWeb + "    environment: { DB_PASSWORD: \"${DB_PASSWORD}\" }\n");
  const std::vector<std::string> plan{"plan",
                                      folder.write("cluster.toml", kSpec),
                                      "-o",
                                      folder.file("plan"),
                                      "--diff",
                                      "--env-file",
                                      folder.write("values", "DB_PASSWORD=first-Xk29s\n")};
  REQUIRE(run(plan).code == 0);
  folder.write("values", "DB_PASSWORD=second-Xk29s\n");
  const Outcome outcome = run(plan);
  CHECK(has(outcome.err, "No changes."));
  CHECK_FALSE(has(outcome.out + outcome.err, "Xk29s"));
}

TEST_CASE("an image that is built and has no registry is reported through a spec too") {
  const TemporaryFolder folder;
  const std::string spec = folder.write("cluster.toml", kSpec);
  folder.write("c.yml", "services:\n  web: { image: web, build: . }\n");
  CHECK(has(run({"lint", spec}).out, "names no registry"));
  folder.write("c.yml", kWeb + "    build: .\n");
  CHECK_FALSE(has(run({"lint", spec}).out, "names no registry"));
}

TEST_CASE("what Swarm does anyway is no finding") {
  const TemporaryFolder folder;
  const Outcome outcome = run({"lint", "--fail-on", "info", folder.write("stack.yml", kWeb + R"(    container_name: web
    volumes: ["/mnt/cephfs/web:/data:ro,cached", "/var/log/:/logs"]
  db-init:
    image: registry.example/tools:1
    deploy: { restart_policy: { condition: on-failure } }
)")});
  CHECK_MESSAGE(outcome.code == 0, outcome.out);
}

TEST_CASE("a stack file with braces for its container is judged in a folder") {
  const TemporaryFolder folder;
  folder.write("web.yml", kWeb + "    bogus: 1\n    deploy: { labels: { caddy: \"{{upstreams}}\" } }\n");
  CHECK(run({"lint", folder.path.string()}).code == 1);
}

TEST_CASE("a network with external: false gets the MTU of the spec") {
  const TemporaryFolder folder;
  folder.write("c.yml", kWeb + "networks: { default: { external: false } }\n");
  CHECK(has(run({"stack", folder.write("cluster.toml", kSpec + "[network]\nmtu = 1400\n")}).out, "driver.mtu"));
}

TEST_CASE("more tasks than fit in memory are refused") {
  const Outcome outcome =
      run({"simulate", "-"},
          "[fra]\na = { managers = 1 }\nb = { workers = 1 }\n[services.web]\nimage = \"web:1\"\nper_zone = 1000000\n");
  CHECK(outcome.code == 2);
  CHECK(has(outcome.err, "2000000 tasks"));
}

TEST_CASE("the place of a finding is a link to its file") {
  const TemporaryFolder folder;
  const std::string file = folder.write("my stack.yml", kWeb + "    privileged: true\n");
  const std::string linked = with_links(run({"lint", file, "--color=always"}).out);
  CHECK(has(linked, "\x1b]8;;file://"));
  CHECK(has(linked, "/my%20stack.yml\x1b\\"));
  CHECK(has(linked, "\x1b]8;;https://"));
  CHECK_FALSE(knows_links([](const char*) { return nullptr; }));
  CHECK(knows_links([](const char* name) { return std::string_view(name) == "TERM" ? "foot" : nullptr; }));
}

const std::string kMisspelt = kWeb + "    deploy: { replica: 2 }\n";
const std::string kOnSsd = kWeb + "    deploy: { placement: { constraints: [node.labels.disk == ssd] } }\n";
const std::string kZones = "[fra]\na = { managers = 1, workers = 2 }\nb = { managers = 1 }\nc = { managers = 1 }\n";
const std::string kSilence = "[lint]\nignore = [\"all\"]\n";

Outcome lint_all(const TemporaryFolder& folder, std::vector<std::string> more = {}) {
  more.insert(more.begin(), {"lint", folder.path.string()});
  return run(more);
}

TEST_CASE("[lint] of a found file that is no spec is not read") {
  const TemporaryFolder folder;
  folder.write("stack.yml", kMisspelt);
  folder.write("ruff.toml", "[lint]\nselect = [\"E\", \"F\"]\n");
  CHECK(lint_all(folder).code == 1);
  std::filesystem::remove(folder.path / "ruff.toml");
  const std::string foreign = folder.write("vendor/x/swarmplan.toml", kSilence);
  CHECK(lint_all(folder).code == 1);
  CHECK(lint_all(folder, {foreign}).code == 1);  // named, it holds for its folder
}

TEST_CASE("[lint] of one of several specs holds for the files that are judged with it") {
  const TemporaryFolder folder;
  folder.write("a/cluster.toml", kZones + kSilence);
  folder.write("a/below/stack.yml", kMisspelt);
  const std::string outside = folder.write("stack.yml", kMisspelt);
  CHECK(lint_all(folder).code == 0);  // the only spec
  const std::string other = folder.write("a/b/cluster.toml", "[fra]\na = { managers = 2 }\n");
  const std::string of_other = folder.write("a/b/stack.yml", kMisspelt);
  const std::string out = lint_all(folder).out;
  for (const std::string& file : {outside, other, of_other}) CHECK_MESSAGE(has(out, file + ":"), file);
  CHECK_FALSE(has(out, "below/stack.yml"));
}

TEST_CASE("a mistake in [lint] of a spec is reported with the findings of the other files") {
  const TemporaryFolder folder;
  folder.write("cluster.toml", kZones + "[lint]\nignore = [\"no-such-rule\"]\n");
  folder.write("stack.yml", kMisspelt);
  CHECK(lint_all(folder, {"--format", "sarif=" + folder.file("lint.sarif")}).code == 2);
  CHECK(has(read_file(folder.file("lint.sarif")), "no-such-rule"));
  CHECK(has(read_file(folder.file("lint.sarif")), "stack.yml"));
}

TEST_CASE("each stack file is judged on the nearest spec") {
  const TemporaryFolder folder;
  const std::string spec = folder.write("prod/cluster.toml", kZones),
                    stack = folder.write("prod/web/stack.yml", kOnSsd);
  const std::string broken = folder.write("old/cluster.toml", "[fra\n");
  CHECK(has(lint_all(folder).out, stack + ":5:"));
  CHECK(has(run({"lint", spec, broken, stack}).out, stack + ":5:"));
  CHECK_FALSE(has(lint_all(folder).out, "without a layout"));
  const std::string above = folder.write("stack.yml", kOnSsd), old = folder.write("old/stack.yml", kOnSsd);
  CHECK(has(lint_all(folder).out, "no single valid spec: " + above + ", " + old + "."));
  folder.write("prod/second.toml", kZones);
  CHECK(has(lint_all(folder).out, old + ", " + stack + "."));
}

TEST_CASE("a file that is invalid mends nothing, and keeps the baseline from being written") {
  const TemporaryFolder folder;
  const std::string known = folder.file("known.txt");
  folder.write("stack.yml", kMisspelt);
  REQUIRE(lint_all(folder, {"--write-baseline", known}).code == 0);
  const std::string before = read_file(known);
  folder.write("stack.yml", kMisspelt + "  x: [\n");
  CHECK_FALSE(has(lint_all(folder, {"--baseline", known, "--strict-baseline"}).err, "fixed"));
  const Outcome outcome = lint_all(folder, {"--write-baseline", known});
  CHECK(outcome.code == 2);
  CHECK(has(outcome.err, "invalid-syntax"));
  CHECK(read_file(known) == before);
}

TEST_CASE("--format writes over an earlier report, and over no input") {
  const TemporaryFolder folder;
  const std::string stack = folder.write("stack.yml", kMisspelt), known = folder.write("known", "# none\n");
  const std::string config = folder.write("own.toml", "[lint]\n");
  const auto code = [&](const std::string& file) {
    return lint_all(folder, {"--baseline", known, "--config", config, "--format", "json=" + file}).code;
  };
  for (const std::string& input : {stack, known, config}) {
    const std::string before = read_file(input);
    CHECK(code(input) == 2);
    CHECK(read_file(input) == before);
  }
  CHECK(code(folder.file("report.json")) == 1);
  CHECK(code(folder.file("report.json")) == 1);
  CHECK(has(lint_all(folder, {"--format", "sarif=-"}).out, "stack-key-unknown"));
}

TEST_CASE("a misspelled key services does not hide a stack file in a folder") {
  const auto outcome = [](const std::string& name, const std::string& text) {
    const TemporaryFolder folder;
    folder.write("ok.yml", kWeb);
    folder.write(name, text);
    return lint_all(folder);
  };
  for (const char* name : {"stack.yml", "compose.yml"})
    for (const std::string key : {"servics", "service", "Services"}) {
      const Outcome linted = outcome(name, "version: \"3.8\"\n" + key + ":\n  web: {image: w}\n");
      CHECK_MESSAGE((linted.code == 1 && has(linted.out, "stack-key-unknown")), name, key, linted.out, linted.err);
    }
  CHECK(outcome("values.yaml", "service:\n  main: {image: w}\n").code == 0);
  CHECK(outcome("swarm-hosts.yml", "devices:\n  manager: {image: debian}\n").code == 0);
  CHECK(outcome("swarm-node.yaml", "image: debian\n${keys}\nusers: []\n").code == 0);
  CHECK(outcome("stack-values.yaml", "service:\n  port: 80\n${keys}\nusers: []\n").code == 0);
  CHECK(outcome("stack.yaml", "resolver: lts-22.0\ndocker:\n  image: haskell:9\n").code == 0);
}

TEST_CASE("report names a misspelled key services, and does not take the file for TOML") {
  const TemporaryFolder folder;
  const Outcome outcome = run({"report", folder.write("stack.yml", "servics:\n  web: {image: w}\n")});
  CHECK(outcome.code == 2);
  CHECK_MESSAGE(has(outcome.out + outcome.err, "did you mean services?"), outcome.out, outcome.err);
}

TEST_CASE("a very large file is left alone unless it begins like a dump") {
  const TemporaryFolder folder;
  folder.write("stack.yml", kWeb);
  std::filesystem::resize_file(folder.write("data.json", "[{\"price\": 1}"), 38 << 20);
  CHECK(lint_all(folder).code == 0);
  std::filesystem::resize_file(folder.write("data.json", "[{\"ID\": \"a\", \"Spec\": {}}"), 38 << 20);
  CHECK(lint_all(folder).code == 2);
}

TEST_CASE("neither localstack in its name nor a restart policy makes a compose file a stack file") {
  const TemporaryFolder folder;
  folder.write("docker-compose.localstack.yml", kWeb);
  folder.write("dev/compose.yml", kWeb + "    deploy: { restart_policy: { condition: on-failure } }\n");
  folder.write("localstack-stack.yml", kWeb);
  CHECK(has(lint_all(folder).out, "\n2 compose files"));
}

TEST_CASE("a spec without managers is found, and the workers of other programs are not") {
  const auto is_spec = [](const std::string& text) {
    const TemporaryFolder folder;
    folder.write("a.toml", text);
    return has(lint_all(folder, {"--verbose"}).err, "a.toml: a spec");
  };
  for (const char* text :
       {"[fra]\na = { workers = 2 }\n", "[fra]\na = { services = 2 }\n", "[fra]\na = { manager = 3 }\n",
        "[fra]\n[a] workers = 2\n", "[fra.a]\nworkers = 2\n[services.web]\nimage = \"web:1\"\nreplicas = 2\n"})
    CHECK_MESSAGE(is_spec(text), text);
  for (const char* text : {"workers = 2\n", "[server]\nworkers = 2\n", "[tool.gunicorn]\nworkers = 2\n",
                           "[app.server]\nworkers = 2\nport = 80\n", "package_managers = [\"npm\"]\n"})
    CHECK_FALSE_MESSAGE(is_spec(text), text);
}

TEST_CASE("a folder that links out of the repository hides no findings") {
  const TemporaryFolder folder;
  std::filesystem::create_directories(folder.path / "repository/.git");
  std::filesystem::create_directories(folder.path / "private");
  std::filesystem::create_directory_symlink(folder.path / "private", folder.path / "repository/out");
  const Outcome outcome = run({"lint", folder.write("repository/stack.yml", kMisspelt), folder.file("repository/out")});
  CHECK(outcome.code == 2);
  CHECK(has(outcome.err, "symbolic link"));
  CHECK(has(outcome.out, "stack-key-unknown"));
}

TEST_CASE("many files at once give the same findings as one by one") {
  const TemporaryFolder folder;
  const std::string spec = folder.write("cluster.toml", kZones + kSilence);
  const auto findings = [&](std::vector<std::string> files) {
    files.insert(files.begin(),
                 {"lint", "--format=github", "--quiet", "--select=stackfile", "--select=placement", spec});
    return run(files).out;
  };
  const std::string of_spec = findings({});
  std::vector<std::string> files;
  std::string one_by_one = of_spec;
  for (int i = 10; i < 50; ++i) {
    files.push_back(folder.write("stack-" + std::to_string(i) + ".yml", i % 3 == 0 ? kOnSsd : kMisspelt));
    one_by_one += findings({files.back()}).substr(of_spec.size());
  }
  CHECK(has(one_by_one, "stack-48.yml"));
  CHECK(findings(files) == one_by_one);
  CHECK(findings({folder.path.string()}) == one_by_one);
}

}  // namespace
}  // namespace cli::test::lint_of_repository_test
