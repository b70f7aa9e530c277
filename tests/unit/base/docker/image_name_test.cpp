// Cases of github.com/distribution/reference normalize_test.go and reference_test.go.
#include "planner/base/docker/image_name.hpp"

#include <doctest/doctest.h>

#include <string>
#include <vector>

namespace planner::test::image_name_test {
namespace {

const std::string kDigest = "sha256:" + std::string(64, 'a');

TEST_CASE("an image name has a registry, a path, a tag and a digest") {
  const auto nginx = docker::parse_image_name("nginx");
  REQUIRE(nginx);
  CHECK(nginx->registry == "docker.io");
  CHECK(nginx->path == "library/nginx");
  CHECK(nginx->tag.empty());
  CHECK(nginx->digest.empty());
  const auto whole = docker::parse_image_name("registry.example:5000/shop/api:1.4@" + kDigest);
  REQUIRE(whole);
  CHECK(whole->registry == "registry.example:5000");
  CHECK(whole->path == "shop/api");
  CHECK(whole->tag == "1.4");
  CHECK(whole->digest == kDigest);
  CHECK(docker::parse_image_name("shop/api")->registry == "docker.io");
  CHECK(docker::parse_image_name("shop/api")->path == "shop/api");
  CHECK(docker::parse_image_name("localhost/api")->registry == "localhost");
  CHECK(docker::parse_image_name("LOCAL/api")->registry == "LOCAL");  // paths have no capital letters
  CHECK(docker::parse_image_name("index.docker.io/api")->path == "library/api");
  CHECK(docker::parse_image_name("[2001:db8::1]:5000/api:2")->registry == "[2001:db8::1]:5000");
}

TEST_CASE("image names that Docker accepts") {
  for (const std::string& text :
       std::vector<std::string>{"a", "a/b/c/d", "a.b_c__d---e", "a:" + std::string(128, 't'), "a:_x", "a@" + kDigest,
                                "a@sha384:" + std::string(96, '0'), "a@sha512:" + std::string(128, 'f'),
                                "example.com:80/a", "a:1.0_X-y", std::string(63, 'a')})
    CHECK_MESSAGE(docker::parse_image_name(text), text);
}

TEST_CASE("the same image on other registries") {
  const auto hub = [](std::string_view image) { return docker::hub_path(docker::parse_image_name(image).value()); };
  for (const std::string image :
       {"traefik:v3.5", "docker.io/library/traefik", "ghcr.io/traefik/traefik:v3.5",
        "public.ecr.aws/docker/library/traefik", "mirror.gcr.io/library/traefik", "registry.example:5000/traefik",
        "harbor.example/dockerhub-proxy/library/traefik", "example.jfrog.io/docker-remote/traefik",
        "gitlab.example/group/dependency_proxy/containers/traefik:v3"})
    CHECK_MESSAGE(hub(image) == "library/traefik", image);
  CHECK(hub("ghcr.io/crazy-max/swarm-cronjob") == "crazymax/swarm-cronjob");
  CHECK(hub("quay.io/docker-hub/portainer/portainer-ce:2.1") == "portainer/portainer-ce");
  CHECK(hub("bitnami/traefik") == "bitnami/traefik");
  CHECK(hub("ghcr.io/shop/traefik") == "shop/traefik");
}

TEST_CASE("image names that Docker refuses") {
  for (const std::string& text : std::vector<std::string>{"",
                                                          "A",
                                                          "shop/Api",
                                                          "a b",
                                                          "a:",
                                                          "a@",
                                                          "a@sha256:abc",
                                                          "a@md5:" + std::string(32, 'a'),
                                                          "a//b",
                                                          "/a",
                                                          "a/",
                                                          "a.",
                                                          "a..b",
                                                          "a___b",
                                                          "a_.b",
                                                          "-a",
                                                          "a:-x",
                                                          "a:.x",
                                                          "a:" + std::string(129, 't'),
                                                          "a:1:2",
                                                          "http://example.com/a",
                                                          "example.com:x/a",
                                                          ".com/a",
                                                          "[]/a",
                                                          "a:é",
                                                          std::string(64, 'a'),
                                                          "a@sha256:" + std::string(64, 'A')})
    CHECK_MESSAGE(!docker::parse_image_name(text), text);
}

}  // namespace
}  // namespace planner::test::image_name_test
