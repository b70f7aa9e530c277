// The Docker client of this machine converts stacks against the recorder. Without a client, only the folder is tested.
#include "cli/docker/recorder.hpp"

#include <doctest/doctest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <nlohmann/json.hpp>

#include "cli/console/error.hpp"
#include "tests/support/docker_client.hpp"
#include "tests/support/scripted_engine.hpp"

namespace cli::test::recorder_test {
namespace {

std::string version() { return "1.44"; }

ClientRun run_of(const std::string& text, const std::vector<std::string>& environment = {}) {
  return {"shop", {"-"}, "version: '3.9'\n" + text, "", environment};
}

Recording recorded(const ClientRun& run) { return record_stacks({&run, 1}, version).at(0); }

/// Returns the only request of that kind.
RecordedRequest created(const Recording& recording, const std::string& kind) {
  REQUIRE_MESSAGE(recording.outcome.ok(), recording.outcome.err);
  REQUIRE(std::ranges::count(recording.requests, kind, &RecordedRequest::kind) == 1);
  return *std::ranges::find(recording.requests, kind, &RecordedRequest::kind);
}

nlohmann::json container_of(const Recording& recording) {
  return nlohmann::json::parse(created(recording, "service").body)["TaskTemplate"]["ContainerSpec"];
}

/// A user whose logins come from a credential helper, which is this shell script.
struct UserWithHelper {
  TemporaryFolder folder;
  SetVariable home{"HOME", folder.path.c_str()}, config{"DOCKER_CONFIG", nullptr};
  SetVariable path{"PATH", (folder.path.string() + ":" + own_variable("PATH")).c_str()};

  explicit UserWithHelper(const std::string& script) {
    std::filesystem::create_directory(folder.path / ".docker");
    folder.write(".docker/config.json", R"({"credHelpers": {"registry.example": "test"}, "currentContext": "gone"})");
    std::filesystem::permissions(folder.write("docker-credential-test", "#!/bin/sh\n" + script),
                                 std::filesystem::perms::owner_all);
  }
};

}  // namespace

TEST_CASE("the client creates every object of a stack" * doctest::skip(lacks_client())) {
  const TemporaryFolder folder;
  folder.write("key", "hush");
  folder.write("a,\"b\".yml", "version: '3.9'\nservices: {web: {image: 'web:2'}}\n");
  ClientRun run = run_of(R"(
services: {web: {image: 'web:1', networks: [default, edge], secrets: [key, theirs], configs: [site]}}
networks: {edge: {external: true, name: the edge}}
secrets: {key: {file: key}, theirs: {external: true}}
configs: {site: {file: key}}
)");
  run.files = {"base.yml", "a,\"b\".yml"};
  folder.write("base.yml", std::exchange(run.input, ""));
  run.directory = folder.path.string();

  const Recording recording = recorded(run);
  CHECK(nlohmann::json::parse(created(recording, "network").body)["Name"] == "shop_default");
  CHECK(nlohmann::json::parse(created(recording, "secret").body)["Data"] == "aHVzaA==");
  nlohmann::json container = container_of(recording);
  CHECK(container["Image"] == "web:2");
  CHECK(container["Configs"][0]["ConfigID"] == "shop_site");
  REQUIRE(container["Secrets"].size() == 2);
  for (nlohmann::json& secret : container["Secrets"]) CHECK(secret["SecretID"] == secret["SecretName"]);
  CHECK(recording.outcome.err == "");
}

TEST_CASE("each of many stacks gets its own recording or error" * doctest::skip(lacks_client())) {
  const std::string large(300'000, 'x');
  std::vector<ClientRun> runs;
  for (int i = 0; i < 10; ++i)
    runs.push_back(
        run_of("services: {web: {image: '$IMAGE', hostname: " + large + "}}", {"IMAGE=a" + std::to_string(i)}));
  runs.push_back(run_of("services: {web: {imag: a}}"));
  const std::vector<Recording> recordings = record_stacks(runs, version);
  for (std::size_t i = 0; i < 10; ++i) {
    CHECK(container_of(recordings.at(i))["Image"].get<std::string>().starts_with("a" + std::to_string(i)));
    CHECK(container_of(recordings.at(i))["Hostname"] == large);
  }
  CHECK(recordings.back().outcome.code == 1);
  CHECK(recordings.back().outcome.err.find("imag") != std::string::npos);
}

TEST_CASE("no variable leads the client elsewhere, and stacks still see them" * doctest::skip(lacks_client())) {
  const TemporaryFolder folder;
  const std::string host = "DOCKER_HOST=unix://" + folder.file("no.sock");
  const Recording recording = recorded(run_of(
      "services: {web: {image: a, environment: [DOCKER_HOST]}}",
      {host, "DOCKER_CONTEXT=gone", "DOCKER_TLS=1", "DOCKER_TLS_VERIFY=1", "DOCKER_CERT_PATH=" + folder.file("none"),
       "DOCKER_CONTENT_TRUST=1", "HTTP_PROXY=http://127.0.0.1:0", "ALL_PROXY=socks5://127.0.0.1:0"}));
  CHECK(container_of(recording)["Env"][0] == host);
}

TEST_CASE("the client uses the engine's version, however late it comes" * doctest::skip(lacks_client())) {
  const ClientRun run = run_of("services: {web: {image: a}}");
  const double late = now() + 2.5;  // The client gives its first ping two seconds.
  const Recording recording = record_stacks({&run, 1}, [&] {
                                wait_until(60, [&] { return now() > late; });
                                return "1.40";
                              }).at(0);
  CHECK_MESSAGE(recording.outcome.ok(), recording.outcome.err);
  CHECK(recording.api_version == "1.40");
}

TEST_CASE("a login comes from a helper that has the operator's environment" * doctest::skip(lacks_client())) {
  const UserWithHelper user(R"([ -d "$HOME/.docker" ] && echo '{"Username": "user", "Secret": "pass"}')");
  // This is the start of {"username":"user","password":"pass" in Base64.
  CHECK(created(recorded(run_for_login("registry.example/web")), "service")
            .login.starts_with("eyJ1c2VybmFtZSI6InVzZXIiLCJwYXNzd29yZCI6InBhc3Mi"));
}

TEST_CASE("the conversion of a stack asks no credential helper" * doctest::skip(lacks_client())) {
  const UserWithHelper user(R"(touch "$HOME/asked"; exit 1)");
  CHECK(container_of(recorded(run_of("services: {web: {image: registry.example/web}}", own_environment())))
            .contains("Image"));
  CHECK_FALSE(std::filesystem::exists(user.folder.path / "asked"));
}

TEST_CASE("a client that sees no socket is a fault of the machine, and not of the stack") {
  const ScriptedEngine script("");
  const TemporaryFolder home;
  const SetVariable own_home("HOME", home.path.c_str());
  script.add_program("docker", R"(echo "failed to connect to the docker API at $2" >&2; exit 1)");
  CHECK_THROWS_WITH(recorded(run_of("")), doctest::Contains("TMPDIR"));
  CHECK(std::filesystem::is_empty(home.path));
}

TEST_CASE("the folder is private, and is removed when the engine cannot be reached" * doctest::skip(lacks_client())) {
  const TemporaryFolder folder;
  const SetVariable temporary("TMPDIR", folder.path.c_str());
  const ClientRun run = run_of("services: {web: {image: a}}");
  const auto unreachable = [&]() -> std::string {
    REQUIRE_FALSE(std::filesystem::is_empty(folder.path));
    CHECK(std::filesystem::directory_iterator(folder.path)->status().permissions() ==
          std::filesystem::perms::owner_all);
    throw Error(ExitCode::machine, "no engine");
  };
  CHECK_THROWS_WITH(record_stacks({&run, 1}, unreachable), "no engine");
  CHECK(std::filesystem::is_empty(folder.path));
}

TEST_CASE("the folder is removed when the program is killed") {
  const ScriptedEngine script("");
  script.add_program("docker", R"(echo "${2#unix://}" >"$folder/socket"; kill -KILL $PPID)");
  const pid_t program = fork();
  if (program == 0) {
    recorded(run_of(""));
    _exit(0);
  }
  int status = 0;
  REQUIRE(waitpid(program, &status, 0) == program);
  REQUIRE(WIFSIGNALED(status));
  const std::filesystem::path folder = std::filesystem::path(script.noted("socket")).parent_path();
  REQUIRE(folder.filename().string().starts_with("swarmplan."));
  CHECK(wait_until(60, [&] { return !std::filesystem::exists(folder); }));
}

}  // namespace cli::test::recorder_test
