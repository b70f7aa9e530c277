// [storage] reaches Appwrite's services as variables; a stack never contains keys and secrets.
#include "planner/input/stackfile/stack.hpp"

#include <doctest/doctest.h>

#include <map>

#include "planner/base/catalogue/storage_drivers.hpp"
#include "planner/base/docker/read_value.hpp"
#include "tests/support/layout.hpp"

namespace planner::test::storage_environment_test {
namespace {

using Variables = std::map<std::string, std::string>;

model::Service service_of(const std::string& image) {
  model::Service service;
  service.name = "s";
  service.image = image;
  service.on = {model::Role::worker};
  return service;
}

stackfile::Stack stack_of(const model::Storage& storage, const model::Service& service) {
  model::Cluster cluster = layout({{"fra.a", 1, 0, 2}, {"fra.b", 1, 0, 2}, {"fra.c", 1, 0, 2}});
  cluster.storage = storage;
  cluster.services = {service};
  return stackfile::make_stack(cluster);
}

Variables added(const model::Storage& storage, const model::Service& service) {
  const stackfile::Stack stack = stack_of(storage, service);
  REQUIRE(stack.services.size() == 1);
  Variables variables;
  for (const auto& [name, value] : stack.services[0].env) variables[*name] = docker::written_text(value);
  for (const model::Pair& own : service.env) variables.erase(*own.name);
  return variables;
}

model::Storage of(const std::string& driver, const std::string& bucket = {}, const std::string& endpoint = {}) {
  return {driver, bucket, endpoint, {}, {"files", "builds", "deployments"}, {}, {}};
}

TEST_CASE("each driver has its device and its own variables") {
  CHECK(added(of("wasabi", "files"), service_of("appwrite/appwrite:1.9.6")) ==
        Variables{{"_APP_STORAGE_DEVICE", "wasabi"},
                  {"_APP_STORAGE_WASABI_ACCESS_KEY", "${_APP_STORAGE_WASABI_ACCESS_KEY:?set it before you deploy}"},
                  {"_APP_STORAGE_WASABI_SECRET", "${_APP_STORAGE_WASABI_SECRET:?set it before you deploy}"},
                  {"_APP_STORAGE_WASABI_REGION", "${_APP_STORAGE_WASABI_REGION:-eu-central-1}"},
                  {"_APP_STORAGE_WASABI_BUCKET", "files"}});
  CHECK(added(of("spaces"), service_of("appwrite/appwrite"))["_APP_STORAGE_DO_SPACES_BUCKET"] ==
        "${_APP_STORAGE_DO_SPACES_BUCKET:?set it before you deploy}");
  CHECK(added(of("local"), service_of("appwrite/appwrite")) == Variables{{"_APP_STORAGE_DEVICE", "local"}});
  model::Storage stated = of("s3", "b");
  stated.regions = {"eu-west-1", "eu-west-2"};
  CHECK(added(stated, service_of("appwrite/appwrite"))["_APP_STORAGE_S3_REGION"] == "eu-west-1");
}

TEST_CASE("R2 and other endpoints are S3 to Appwrite") {
  for (const char* driver : {"r2", "s3-compatible"}) {
    Variables variables = added(of(driver, "b", "x.example:9000"), service_of("${_APP_IMAGE:-appwrite/appwrite}:1"));
    CHECK(variables["_APP_STORAGE_DEVICE"] == "s3");
    CHECK(variables["_APP_STORAGE_S3_ENDPOINT"] == "x.example:9000");
    CHECK(variables.contains("_APP_STORAGE_S3_SECRET"));
  }
}

TEST_CASE("an executor before 0.13 gets the same storage in its own variables") {
  for (const catalogue::StorageDriver& driver : catalogue::storage_drivers()) {
    CAPTURE(driver.name);
    const model::Storage storage = of(std::string(driver.name), "b", driver.needs_endpoint ? "https://x.example" : "");
    Variables expected;
    for (const auto& [name, value] : added(storage, service_of("appwrite/appwrite")))
      expected["OPR_EXECUTOR" + name.substr(std::string("_APP").size())] = value;
    CHECK(added(storage, service_of("openruntimes/executor:0.12.0")) == expected);
  }
  CHECK(added(of("s3", "b"), service_of("openruntimes/executor:0.12.0")) ==
        Variables{{"OPR_EXECUTOR_STORAGE_DEVICE", "s3"},
                  {"OPR_EXECUTOR_STORAGE_S3_ACCESS_KEY", "${_APP_STORAGE_S3_ACCESS_KEY:?set it before you deploy}"},
                  {"OPR_EXECUTOR_STORAGE_S3_SECRET", "${_APP_STORAGE_S3_SECRET:?set it before you deploy}"},
                  {"OPR_EXECUTOR_STORAGE_S3_REGION", "${_APP_STORAGE_S3_REGION:-us-east-1}"},
                  {"OPR_EXECUTOR_STORAGE_S3_BUCKET", "b"}});
}

TEST_CASE("a newer executor gets one URL, which addresses the bucket as Appwrite does") {
  const auto url = [](model::Storage storage, const std::string& region = {}, const std::string& tag = ":0.25.4") {
    if (!region.empty()) storage.regions = {region};
    return added(storage, service_of("openruntimes/executor" + tag))["OPR_EXECUTOR_CONNECTION_STORAGE"];
  };
  const std::string amazon = "s3://${_APP_STORAGE_S3_ACCESS_KEY}:${_APP_STORAGE_S3_SECRET_IN_URL}@";
  CHECK(url(of("s3", "b"), "eu-west-1") == amazon + "b.s3.eu-west-1.amazonaws.com/?region=eu-west-1");
  CHECK(url(of("s3", "b"), "cn-north-1") == amazon + "b.s3.cn-north-1.amazonaws.cn/?region=cn-north-1");
  CHECK(url(of("r2", "b", "https://x.example"), "eu") ==
        "s3://${_APP_STORAGE_S3_ACCESS_KEY}:${_APP_STORAGE_S3_SECRET}@localhost/b?region=auto&url=https%3A%2F%2Fx.example");
  CHECK(url(of("spaces")) ==
        "dospaces://${_APP_STORAGE_DO_SPACES_ACCESS_KEY}:${_APP_STORAGE_DO_SPACES_SECRET_IN_URL}@localhost/"
        "${_APP_STORAGE_DO_SPACES_BUCKET}?region=${_APP_STORAGE_DO_SPACES_REGION:-us-east-1}");
  for (const char* tag : {":0.13.0", ":1.0.0", ":latest", ""}) CHECK(url(of("local"), "", tag) == "local://localhost");
  // Docker checks only the last required variable of a text.
  const Variables all = added(of("s3"), service_of("openruntimes/executor"));
  for (const char* name : {"_APP_STORAGE_S3_ACCESS_KEY", "_APP_STORAGE_S3_SECRET_IN_URL", "_APP_STORAGE_S3_BUCKET"})
    CHECK(all.at(name).starts_with("${" + std::string(name) + ":?"));
}

TEST_CASE("with {bucket}, Appwrite and its executor have the bucket in the host name, and nowhere else") {
  const model::Service api = service_of("appwrite/appwrite"), executor = service_of("openruntimes/executor");
  const model::Storage named = of("r2", "b", "https://{bucket}.x.example");
  CHECK(added(named, api).at("_APP_STORAGE_S3_ENDPOINT") == "https://b.x.example");
  CHECK_FALSE(added(named, api).contains("_APP_STORAGE_S3_BUCKET"));
  CHECK(added(named, executor).at("OPR_EXECUTOR_CONNECTION_STORAGE").ends_with("&url=https%3A%2F%2Fb.x.example"));
  CHECK(added(named, executor).at("OPR_EXECUTOR_CONNECTION_STORAGE").find("@localhost/?") != std::string::npos);

  const model::Storage at_deploy = of("r2", "", "https://{bucket}.x.example");
  CHECK(added(at_deploy, api).at("_APP_STORAGE_S3_ENDPOINT") ==
        "https://${_APP_STORAGE_S3_BUCKET:?set it before you deploy}.x.example");
  CHECK(added(at_deploy, executor)
            .at("OPR_EXECUTOR_CONNECTION_STORAGE")
            .ends_with("&url=https://${_APP_STORAGE_S3_BUCKET}.x.example"));
}

TEST_CASE("the local disk of Appwrite's own file gives way to the bucket, another URL does not") {
  const auto result = [](const char* own) {
    model::Service service = service_of("openruntimes/executor:0.25.4");
    service.env = {{"OPR_EXECUTOR_CONNECTION_STORAGE", docker::read_text(own)}};
    return docker::written_text(stack_of(of("wasabi", "b"), service).services[0].env[0].value);
  };
  CHECK(result("local://localhost").starts_with("wasabi://"));
  CHECK(result("${_APP_EXECUTOR_CONNECTION_STORAGE:-local://localhost}").starts_with("wasabi://"));
  CHECK(result("s3://k:s@mine/b") == "s3://k:s@mine/b");
}

TEST_CASE("services other than Appwrite's stay unchanged, and so do plans without storage") {
  CHECK(added(of("s3"), service_of("postgres:16")).empty());
  CHECK(added(of("s3"), service_of("appwrite/console:8")).empty());
  model::Service own = service_of("registry.example/own:1");
  own.env = {{"_APP_STORAGE_LIMIT", "1"}};
  CHECK_FALSE(added(of("s3"), own).empty());
  model::Cluster cluster = layout({{"fra.a", 3, 0, 1}});
  cluster.services = {service_of("appwrite/appwrite:1")};
  CHECK(stackfile::make_stack(cluster).services[0].env.empty());
}

TEST_CASE("a service's own settings take precedence and are noted") {
  model::Service service = service_of("appwrite/appwrite:1");
  service.env = {{"_APP_STORAGE_DEVICE", "local"},
                 {"_APP_STORAGE_S3_SECRET", docker::read_text("${_APP_STORAGE_S3_SECRET}")}};
  const stackfile::Stack stack = stack_of(of("s3", "b"), service);
  REQUIRE(stack.notes.size() == 1);
  CHECK(stack.notes[0].find("s sets _APP_STORAGE_DEVICE itself") == 0);
  const auto& env = stack.services[0].env;
  REQUIRE(env.size() == 5);  // a variable that is only passed on is not a setting
  CHECK(env[0].value == "local");
  for (const model::Pair& added : std::span(env).subspan(1)) CHECK(added.name != "_APP_STORAGE_DEVICE");
}

TEST_CASE("a variable with a default is a setting, and so is a literal dollar sign") {
  model::Service service = service_of("appwrite/appwrite:1");
  service.env = {{"_APP_STORAGE_S3_BUCKET", docker::read_text("${B:-mine}")}};
  CHECK(stack_of(of("s3", "b"), service).notes.size() == 1);
  service.env = {{"_APP_STORAGE_S3_BUCKET", docker::read_text("${B}")}};
  CHECK(stack_of(of("s3", "b"), service).notes.empty());
  service.env = {{"_APP_STORAGE_S3_BUCKET", "${B}"}};
  CHECK(stack_of(of("s3", "b"), service).notes.size() == 1);
}

}  // namespace
}  // namespace planner::test::storage_environment_test
