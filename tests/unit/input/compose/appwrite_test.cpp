// These tests cover [database] and [storage] with Appwrite's compose file, and the rules on Appwrite's services.
#include <doctest/doctest.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <string>

#include "tests/support/outcome.hpp"

namespace cli::test::appwrite_test {
namespace {

const std::string kSwarm = R"([cluster]
name = "shop"
[eu.a]
z = { managers = 1, workers = 2 }
[eu.b]
z = { managers = 1, workers = 2 }
[us.c]
z = { managers = 1, workers = 2 }
[stack]
compose = "c.yml"
)";
const std::string kHosts = "[cluster]\nname = \"shop\"\n[fra]\na = { services = 2 }\n[stack]\ncompose = \"c.yml\"\n";

const std::string kApi = R"(services:
  api:
    image: appwrite/appwrite:1.9.6
    volumes: ["uploads:/storage/uploads"]
    environment:
      _APP_DB_ADAPTER: ${_APP_DB_ADAPTER:-mariadb}
      _APP_DB_HOST: ${_APP_DB_HOST:-mariadb}
      _APP_DB_PORT: ${_APP_DB_PORT:-3306}
      _APP_DB_USER: ${_APP_DB_USER:-user}
      _APP_DB_PASS: ${PASSWORD:-password}
      _APP_STORAGE_DEVICE: ${_APP_STORAGE_DEVICE:-local}
  mariadb: {image: "mariadb:10.11", profiles: [local], container_name: old-db}
volumes: {uploads: {}}
)";

/// Keeps the local uploads of kApi from stopping its stack.
const std::string kWithSharedUploads = kSwarm + "[services.api]\ndata = \"all\"\n";

std::string output(const std::string& command, const std::string& spec, const std::string& compose) {
  const TemporaryFolder folder;
  folder.write("c.yml", compose);
  std::vector<std::string> arguments{command, folder.write("cluster.toml", spec)};
  if (command == "report") arguments.emplace_back("--details");
  const Outcome outcome = run(arguments);
  REQUIRE_MESSAGE(outcome.code < 2, outcome.err);
  return outcome.out;
}

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

}  // namespace

TEST_CASE("the database of the spec replaces the defaults for one machine") {
  const std::string stack = output(
      "stack",
      kWithSharedUploads + "[database]\nengine = \"postgresql\"\nhost = \"db.example\"\nport = 6432\nuser = \"app\"\n",
      kApi);
  for (const char* line :
       {"_APP_DB_ADAPTER=postgresql", "_APP_DB_HOST=db.example", "_APP_DB_PORT=6432", "_APP_DB_USER=app",
        "_APP_DB_PASS=${PASSWORD:?", "_APP_DB_SCHEMA=${_APP_DB_SCHEMA:-appwrite}"})
    CHECK_MESSAGE(has(stack, line), line);
  CHECK_FALSE(has(stack, "mariadb"));
  const std::string joined =
      output("stack", kWithSharedUploads + "[database]\nengine = \"mysql\"\nhost = \"db.example:3307\"\n", kApi);
  CHECK(has(joined, "_APP_DB_HOST=db.example"));
  CHECK(has(joined, "_APP_DB_PORT=3307"));
}

TEST_CASE("a host that the spec lacks is required at deploy time, unless the default is the stack's own database") {
  const std::string stack = output("stack", kWithSharedUploads + "[database]\nengine = \"cockroachdb\"\n", kApi);
  CHECK(has(stack, "_APP_DB_HOST=${_APP_DB_HOST:?"));
  CHECK(has(stack, "_APP_DB_PORT=${_APP_DB_PORT:-26257}"));
  CHECK(has(stack, "_APP_DB_USER=${_APP_DB_USER:-user}"));
  const std::string running = kWithSharedUploads + "[services.mariadb]\ndata = \"disposable\"\n[database]\n";
  CHECK(has(output("stack", running + "engine = \"mariadb\"\n", kApi), "${_APP_DB_HOST:-mariadb}"));
  CHECK(has(output("stack", running + "engine = \"mariadb\"\nhosting = \"managed\"\n", kApi), "${_APP_DB_HOST:?"));
  CHECK(has(output("stack", running + "engine = \"postgresql\"\n", kApi), "${_APP_DB_HOST:?"));
}

TEST_CASE("NEXT.md has a step for the database and the bucket") {
  for (const std::string& layout : {kSwarm, kHosts}) {
    const TemporaryFolder folder;
    folder.write("c.yml", kApi);
    const std::string data = "[database]\nengine = \"neon\"\n[storage]\ndriver = \"wasabi\"\nbucket = \"files\"\n";
    REQUIRE(run({"plan", folder.write("cluster.toml", layout + data), "-o", folder.file("plan")}).code == 0);
    const std::string next = read_file(folder.file("plan/NEXT.md"));
    for (const char* part : {". Create the database in Neon", "the bucket `files`", "`_APP_DB_HOST`", "`PASSWORD`"})
      CHECK_MESSAGE(has(next, part), part);
  }
}

TEST_CASE("an address that names a service which is left out is a finding") {
  CHECK(has(output("lint", kSwarm, kApi), "names the host mariadb in the default of _APP_DB_HOST, but"));
  CHECK(has(output("lint", kHosts, kApi), "service-left-out"));
  CHECK_FALSE(has(output("lint", kSwarm + "[database]\nengine = \"mariadb\"\n", kApi), "service-left-out"));
  const auto found = [](const std::string& keys) {
    const std::string database = "}\n  db: {image: x, profiles: [local], container_name: old-db}\n";
    return has(output("lint", kSwarm, "services:\n  a: {image: x, " + keys + database), "service-left-out");
  };
  for (const char* keys :
       {"environment: [DB_HOST=db]", "environment: [DB_HOST=old-db]", "environment: ['A=db:5432']",
        "environment: ['A=pg://u:p@db/x']", "environment: ['NODES=a,db']", "command: run --db-host=db"})
    CHECK_MESSAGE(found(keys), keys);
  for (const char* keys :
       {"environment: [DB_TYPE=db]", "environment: [DB_HOST=db.example]", "environment: ['IMAGE=db:16']",
        "environment: ['URL=db://db:db@x.example/db']", "command: migrate db"})
    CHECK_MESSAGE(!found(keys), keys);
}

TEST_CASE("a volume that the bucket replaces is neither left behind nor outside the residency") {
  const std::string spec = kSwarm + "[residency]\ndata = [\"eu\"]\n";
  const std::string bucket = "[storage]\ndriver = \"s3\"\nregions = [\"eu-west-1\", \"eu-north-1\"]\n";
  std::string certificates = kApi;
  certificates.replace(certificates.find("/storage/uploads"), 16, "/storage/certificates");
  for (const char* rule : {"volume-left-behind", "residency-crossed"}) {
    CAPTURE(rule);
    CHECK(has(output("lint", spec, kApi), rule));
    CHECK(has(output("lint", spec + "[storage]\ndriver = \"local\"\n", kApi), rule));
    CHECK_FALSE(has(output("lint", spec + bucket, kApi), rule));
    CHECK(has(output("lint", spec + bucket, certificates), rule));
  }
}

TEST_CASE("a volume that the bucket replaces does not tie its service to a node") {
  const auto stops = [](const std::string& more) {
    const TemporaryFolder folder;
    folder.write("c.yml", kApi);
    const nlohmann::json report =
        nlohmann::json::parse(run({"report", folder.write("cluster.toml", kSwarm + more), "--format", "json"}).out);
    const nlohmann::json& parts = report["application"]["parts"];
    return std::any_of(parts.begin(), parts.end(),
                       [](const nlohmann::json& part) { return part["id"] == "api" && !part["fatal_nodes"].empty(); });
  };
  CHECK(stops(""));
  CHECK_FALSE(stops("[storage]\ndriver = \"wasabi\"\n"));
}

TEST_CASE("the hint on residency leaves out countries that only an edge sends inside, and those without users") {
  const std::string spec = R"([dns]
zone = "shop.example"
[residency]
data = ["eu"]
users = ["DE"]
[eu.fra]
location = { lat = 50.1, lon = 8.7 }
a = { managers = 1, loadbalancer = { count = 1, public = ["198.51.100.1"] } }
[us.sfo]
location = { lat = 37.8, lon = -122.4 }
a = { managers = 1, loadbalancer = { count = 1, public = ["198.51.100.2"] } }
[edge.sgp]
kind = "edge"
home = ["eu.fra"]
location = { lat = 1.35, lon = 103.8 }
a = { loadbalancer = { count = 1, public = ["198.51.100.3"] } }
)";
  const std::string found = run({"lint", "-", "--select", "failover-out-of-residency"}, spec).out;
  CHECK(has(found, "DNS sends clients in AD"));
  CHECK_FALSE(has(found, "AQ"));
  CHECK_FALSE(has(found, "FJ"));
}

TEST_CASE("the executor needs a host name that is part of the name of its container") {
  const auto lost = [](const std::string& spec, const std::string& tag, const std::string& keys) {
    return has(
        output("lint", spec, "services:\n  executor: {image: 'openruntimes/executor:" + tag + "', " + keys + "}\n"),
        "executor-cannot-find-itself");
  };
  CHECK(lost(kSwarm, "0.25.4", "init: true"));
  CHECK(lost(kSwarm, "0.17.0", "hostname: exc1, container_name: exc1"));
  CHECK(lost(kSwarm, "latest", "hostname: '{{.Node.Hostname}}'"));
  CHECK_FALSE(lost(kSwarm, "0.16.0", "hostname: exc1"));
  CHECK_FALSE(lost(kSwarm, "0.25.4", "hostname: executor"));
  CHECK_FALSE(lost(kHosts, "0.25.4", "hostname: exc1, container_name: exc1"));
  CHECK_FALSE(lost(kHosts, "0.25.4", "hostname: executor"));
  CHECK(lost(kHosts, "0.25.4", "hostname: executor, container_name: exc1"));
}

TEST_CASE("the report says what Appwrite cannot do on several machines") {
  const std::string worker = "services:\n  w: {image: appwrite/appwrite, entrypoint: worker-certificates";
  CHECK(has(output("report", kSwarm, worker + "}\n"), "It issues certificates only if"));
  CHECK_FALSE(
      has(output("report", kSwarm, worker + ", volumes: ['/nfs:/storage/certificates']}\n"), "certificates only"));
  CHECK(has(output("report", kHosts, worker + "}\n  redis: {image: redis}\n"), "It needs one Redis"));
  CHECK_FALSE(has(output("report", kSwarm, "services:\n  a: {image: x}\n"), "Appwrite"));
}

TEST_CASE("a bucket in the host name replaces the variable that Appwrite's own file passes on") {
  const std::string storage =
      "[storage]\ndriver = \"r2\"\nbucket = \"files\"\nendpoint = \"https://{bucket}.x.example\"\n";
  for (const char* entry : {"_APP_STORAGE_S3_BUCKET", "'_APP_STORAGE_S3_BUCKET=${_APP_STORAGE_S3_BUCKET:-}'"}) {
    const std::string api = "services:\n  api: {image: appwrite/appwrite, environment: [" + std::string(entry) + "]}\n";
    const std::string stack = output("stack", kSwarm + storage, api);
    CHECK(has(stack, "_APP_STORAGE_S3_ENDPOINT=https://files.x.example"));
    CHECK_FALSE(has(stack, "_APP_STORAGE_S3_BUCKET"));
  }
  const auto error = [](const std::string& driver, const std::string& endpoint) {
    const TemporaryFolder folder;
    const std::string table = "[storage]\ndriver = \"" + driver + "\"\nendpoint = \"" + endpoint + "\"\n";
    return run({"report", folder.write("cluster.toml", "[a]\nz = { managers = 1 }\n" + table)}).err;
  };
  for (const char* endpoint : {"https://x/{bucket}", "https://{Bucket}.x", "https://{bucket}.{bucket}.x"})
    CHECK(has(error("r2", endpoint), "only once, in its host name"));
  CHECK(has(error("wasabi", "https://{bucket}.x"), "builds its own address"));
  CHECK(error("s3", "https://{bucket}.${HOST}").empty());
}

TEST_CASE("the report names the settings with which Appwrite loses tables, files or jobs") {
  const std::string spec = kSwarm + "[services.api]\nreplicas = 2\n[storage]\ndriver = \"r2\"\nbucket = \"b\"\n";
  const std::string plain =
      "services:\n  api: {image: appwrite/appwrite, environment: [_APP_STORAGE_LIMIT, _APP_STORAGE_DEVICE=local]}\n"
      "  m: {image: appwrite/appwrite, entrypoint: migrate, deploy: {mode: replicated-job}}\n"
      "  w:\n    image: appwrite/appwrite\n    entrypoint: worker-deletes\n    healthcheck: {disable: true}\n"
      "    environment: [_APP_EMAIL_CERTIFICATES=]\n";
  const std::string report = output("report", spec + "endpoint = \"https://x.example\"\n", plain);
  for (const char* words : {"API servers that start together", "_APP_STORAGE_LIMIT", "_APP_EMAIL_CERTIFICATES",
                            "contradict", "With this `endpoint`", "After a failover of Redis"}) {
    CAPTURE(words);
    CHECK(has(report, words));
    for (const char* name : {"examples/appwrite/cluster.toml", "examples/appwrite/decentralized/cluster.toml"}) {
      const std::string example = run({"report", "--details", repository(name)}).out;
      CHECK_FALSE(has(example.substr(example.find("Limits of Appwrite")), words));
    }
  }
}

TEST_CASE("the report advises removing a bundled database only while Appwrite uses the managed one") {
  const std::string spec = kSwarm + "[database]\nengine = 'postgresql'\nhosting = 'managed'\nhost = 'db.example'\n";
  const auto report_with = [&](const std::string& host) {
    return output("report", spec,
                  "services:\n  api: {image: 'appwrite/appwrite:1.9.6', environment: [_APP_DB_HOST=" + host + "]}\n" +
                      "  mongodb: {image: 'mongo:8', volumes: ['data:/data/db']}\nvolumes: {data: {}}\n");
  };
  CHECK(has(report_with("db.example"), "Remove mongodb from the stack"));
  for (const char* host : {"mongodb", "shop_mongodb", "tasks.mongodb"}) {
    const std::string report = report_with(host), fix = "the variables are right";
    CHECK_FALSE(has(report, "Remove mongodb"));
    CHECK_FALSE(has(report, "If " + fix));  // The step of the error has this fix.
  }
}

TEST_CASE("the row of a stack has no bound on its downtime if it needs a database that fails over") {
  const std::string screen = run({"report", repository("examples/appwrite/cluster.toml")}).out;
  CHECK(has(screen, "appwrite  recovers             the database fails over"));
  CHECK_FALSE(has(screen, "recovers within"));
}

TEST_CASE("the full report says that clients must connect to a store again") {
  const std::string web = "services:\n  web: {image: x, depends_on: [store]}\n";
  const std::string words = "The clients of store connect again";
  const std::string report = output("report", kSwarm, web + "  store: {image: redis}\n");
  CHECK(has(report, words));
  CHECK(has(report, "`swarmplan rehearse`"));
  CHECK_FALSE(has(output("report", kSwarm, web + "  store: {image: y}\n"), words));
  CHECK_FALSE(has(output("report", kSwarm, web + "  store: {image: redis, volumes: ['/data:/data']}\n"), words));
  const std::string database =
      "[database]\nengine = \"postgresql\"\nhosting = \"managed\"\nregions = [\"eu.a\", \"eu.b\"]\nfailover = ";
  const std::string alone = "services:\n  web: {image: x}\n";
  CHECK(has(output("report", kSwarm + database + "\"automatic\"\n", alone), "The clients of the database connect"));
  CHECK_FALSE(has(output("report", kSwarm + database + "\"manual\"\n", alone), "The clients of"));
}

TEST_CASE("lint and the report warn of a database on which Appwrite is not known to work") {
  const std::string rule = "appwrite-database-unsupported",
                    old = "services:\n  a: {image: 'appwrite/appwrite:1.8.1'}\n";
  const auto with = [](const std::string& engine) { return "[database]\nengine = \"" + engine + "\"\n"; };
  for (const std::string& spec : {kSwarm, kHosts}) {
    for (const char* engine : {"mariadb", "mongodb", "postgresql"})
      CHECK_FALSE(has(output("lint", spec + with(engine), kApi), rule));
    for (const char* engine : {"mysql", "neon", "planetscale"})
      CHECK(has(output("lint", spec + with(engine), kApi), "Appwrite is not known to work with"));
    CHECK(has(output("lint", spec + with("cockroachdb"), kApi), "warning: Appwrite cannot create its tables"));
    CHECK(has(output("report", spec + with("cockroachdb"), kApi), "- Appwrite cannot create its tables"));
  }
  CHECK(has(output("lint", kSwarm + with("postgresql"), old), "no adapter for PostgreSQL before release 1.9.0"));
  CHECK_FALSE(has(output("lint", kSwarm + with("mariadb"), old), rule));
  CHECK_FALSE(has(output("lint", kSwarm + with("cockroachdb"), "services:\n  a: {image: x}\n"), rule));
  CHECK_FALSE(has(output("lint", kSwarm + with("postgresql"), kApi), "cockroachdb"));
}

TEST_CASE("both examples lint without a warning, and no zone, region or node stops a part of them") {
  for (const char* name : {"examples/appwrite/cluster.toml", "examples/appwrite/decentralized/cluster.toml"}) {
    CAPTURE(name);
    CHECK(run({"lint", repository(name), "--fail-on", "warning"}).code == 0);
    const nlohmann::json report = nlohmann::json::parse(run({"report", repository(name), "--format", "json"}).out);
    CHECK(report["application"]["not_checked"].empty());
    CHECK(report["application"]["parts"].size() > 20);
    for (const nlohmann::json& part : report["application"]["parts"]) {
      if (part.contains("member_of")) continue;  // A member waits for its node, and its quorum is a separate part.
      CAPTURE(part.dump());
      CHECK(part["fatal_nodes"].empty());
      for (const nlohmann::json& domain : part["fatal"]) CHECK(domain.get<std::string>() == "eu");
    }
    const std::string text = run({"report", "--details", repository(name)}).out;
    CHECK(has(text, "It issues certificates only if"));
    CHECK(has(text, "Its schedulers run on one host") == has(name, "decentralized"));
  }
}

TEST_CASE("a scheduler of Appwrite runs once, and without a Swarm nothing moves it") {
  const std::string scheduler =
      "services:\n  a: {image: x}\n  cron:\n    image: appwrite/appwrite\n    entrypoint: schedule-messages\n";
  CHECK_FALSE(has(output("lint", kSwarm, scheduler), "scheduler-not-single"));
  CHECK(has(output("lint", kSwarm + "[services.cron]\nreplicas = 3\n", scheduler), "runs 3 times"));
  CHECK(has(output("lint", kHosts, scheduler), "runs on each of the 2 service hosts"));
  CHECK(has(output("lint", kHosts, scheduler + "    profiles: [one]\n"), "services.sh --profile one HOST"));
}

}  // namespace cli::test::appwrite_test
