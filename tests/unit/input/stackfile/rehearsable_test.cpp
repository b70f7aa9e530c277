#include "planner/input/stackfile/rehearsable.hpp"

#include <doctest/doctest.h>

#include <functional>

#include "planner/base/docker/read_value.hpp"

namespace planner::test::rehearsable_test {
namespace {

std::string reason(const std::function<void(model::Service&)>& change) {
  model::Service service;
  service.name = "api";
  service.image = "api:1";
  change(service);
  return stackfile::cannot_be_rehearsed(service);
}

}  // namespace

TEST_CASE("the placeholder image replaces images of services that need neither their own image nor the host") {
  CHECK(reason([](model::Service&) {}).empty());
  CHECK(reason([](model::Service& s) {
          s.volumes = {{"volume", "data", "/data", false}, {"tmpfs", "", "/tmp", false}};
        }).empty());
  CHECK(reason([](model::Service& s) { s.healthcheck = model::Healthcheck{{"NONE"}, "", "", "", {}}; }).empty());
  CHECK(reason([](model::Service& s) { s.ports = {{80, 80, "tcp", "host"}}; }).empty());
}

TEST_CASE("variables that must be set, and the images that they name") {
  CHECK(stackfile::variables_required("image: ${B:?set it}\n- ${A?} $C ${D:-x} ${E} ${A:?again} $$F") ==
        std::vector<std::string>{"A", "B"});
  model::Service service;
  service.image = "${REGISTRY:-shop.example}/api:${TAG:?set TAG}";
  CHECK(stackfile::image_of(service, {{"TAG", "7"}}) == *service.image);
  service.image = docker::read_text(*service.image);
  CHECK(stackfile::image_of(service, {{"TAG", "7"}}) == "shop.example/api:7");
}

TEST_CASE("a command, a health check, a digest and a bind mount are reported") {
  CHECK(reason([](model::Service& s) { s.command = {"serve"}; }).find("command") != std::string::npos);
  CHECK(reason([](model::Service& s) { s.mode = "replicated-job"; }).find("job") != std::string::npos);
  CHECK(reason([](model::Service& s) { s.entrypoint = {"/run"}; }).find("command") != std::string::npos);
  CHECK(reason([](model::Service& s) {
          s.reserve = model::Resources{};
          s.reserve->generic = {{"gpu", 1}};
        }).find("gpu") != std::string::npos);
  CHECK(reason([](model::Service& s) { s.image = "api@sha256:00"; }).find("digest") != std::string::npos);
  CHECK(reason([](model::Service& s) {
          s.healthcheck = model::Healthcheck{{"CMD", "curl"}, "", "", "", {}};
        }).find("health check") != std::string::npos);
  CHECK(reason([](model::Service& s) {
          s.volumes = {{"bind", "/etc/ssl", "/x", true}};
        }).find("/etc/ssl") != std::string::npos);
}

}  // namespace planner::test::rehearsable_test
