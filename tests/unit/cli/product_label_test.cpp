// Tests what the catalogue of products adds to a verdict: the label swarmplan.product, tools, and images or releases
// that swarmplan cannot vouch for.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/support/given_stack.hpp"

namespace cli::test::product_label_test {
namespace {

const std::string kWeb = "  web: {image: shop/web:1, ports: ['80:80'], deploy: {replicas: 2}}\n";

std::string labelled(const std::string& product, const std::string& more) {
  return fmt::format("  own: {{image: 'shop/core:12', {}, deploy: {{labels: [swarmplan.product={}]}}}}\n", more,
                     product);
}

/// Returns the severities of the rule's findings.
Names findings_of(const std::string& rule, const std::string& file = "stack.yml") {
  const nlohmann::json linted = GivenStack::json_of({"lint", file});
  Names severities;
  for (const nlohmann::json& finding : linted["findings"])
    if (finding["rule"] == rule) severities.push_back(finding["severity"]);
  return severities;
}

bool has_condition(const std::string& kind, const std::string& file = "stack.yml") {
  const nlohmann::json conditions = GivenStack::application({file})["only_if"];
  return std::any_of(conditions.begin(), conditions.end(),
                     [&](const nlohmann::json& each) { return each["kind"] == kind; });
}

std::string verdict_on(const std::string& services) {
  const GivenStack given(services);
  return GivenStack::application({"cluster.toml"})["verdict"]["node"];
}

}  // namespace

TEST_CASE("the label makes an image of one's own a database, by any name of the product") {
  CHECK(verdict_on("  own: {image: 'shop/core:12', volumes: ['/mnt/nfs/a:/import']}\n") == "recovers");
  for (const char* product : {"postgres", "PostgreSQL", "postgis", "sqlserver"})
    CHECK(verdict_on(labelled(product, "volumes: ['/mnt/nfs/a:/import']")) == "unknown");
  CHECK(verdict_on(labelled("postgres", "volumes: ['/mnt/nfs/a:/var/lib/postgresql/data']")) == "recovers");
  // The tag 12 is not a release of PostgreSQL, so the folder of release 18 may be right too.
  CHECK(verdict_on(labelled("postgres", "volumes: ['/mnt/nfs/a:/var/lib/postgresql']")) == "recovers");
  const GivenStack given(labelled("postgres", "ports: ['5432:5432']"));
  CHECK(findings_of("data-folder-not-mounted") == Names{"error"});
  CHECK(findings_of("database-without-password").empty());
  CHECK(findings_of("dependency-label-unusable").empty());
}

TEST_CASE("a label that names no product is an error, and nothing is promised") {
  CHECK(verdict_on(labelled("postgress", "ports: ['5432:5432']")) == "unknown");
  const GivenStack given(labelled("postgress", "ports: ['5432:5432']"));
  CHECK(findings_of("dependency-label-unusable") == Names{"error"});
  CHECK(has(GivenStack::words({"lint", "stack.yml"}), "did you mean postgres?"));
}

TEST_CASE("a tool is known by its label, its image or its command") {
  const auto is_optional = [](const std::string& service) {
    const GivenStack given(kWeb + service);
    return GivenStack::part(GivenStack::application(), "own")["optional"] == true;
  };
  CHECK(is_optional(labelled("grafana", "volumes: ['data:/state']")));
  CHECK(is_optional("  own: {image: shop/redis-exporter}\n"));
  CHECK_FALSE(is_optional("  own: {image: shop/distribution-exporter}\n"));
  CHECK(is_optional("  own: {image: stephanmisc/docuum}\n"));
  CHECK(is_optional("  own: {image: shop/web:1, command: celery -A shop flower}\n"));
  CHECK_FALSE(is_optional("  own: {image: shop/web:1, command: celery -A shop worker}\n"));
  CHECK_FALSE(is_optional("  own: {image: shop/web:1, command: celery -A flower worker}\n"));
  CHECK_FALSE(is_optional("  own: {image: shop/web:1, command: 'sh -c \"serve & celery -A shop flower --port=1\"'}\n"));
}

TEST_CASE("a withdrawn image is a hint and a condition, unless it comes from another registry") {
  for (const auto& [image, withdrawn] : {std::pair("bitnami/nginx:1.27.2", true),
                                         {"docker.io/bitnami/nginx:${TAG}", true},
                                         {"minio/minio", true},
                                         {"bitnami/nginx", false},
                                         {"bitnamilegacy/nginx:1.27.2", false},
                                         {"registry.example/bitnami/nginx:1.27.2", false},
                                         {"${MIRROR}/bitnami/nginx:1.27.2", false}}) {
    const std::string service = fmt::format("  web: {{image: '{}', ports: ['80:80']}}\n", image);
    CAPTURE(service);
    const GivenStack given(service);
    CHECK(findings_of("image-withdrawn") == (withdrawn ? Names{"info"} : Names()));
    CHECK(has_condition("image-withdrawn") == withdrawn);
    CHECK(has_condition("image-withdrawn", "cluster.toml") == withdrawn);
  }
}

TEST_CASE("a release of Appwrite after the last known one is named once") {
  for (const auto& [tag, later] :
       {std::pair("2.2.0", true), {"1.9.7", true}, {"latest", true}, {"1.9.6", false}, {"1.8.0", false}}) {
    const std::string services = fmt::format(
        "  api: {{image: 'appwrite/appwrite:{0}', ports: ['80:80']}}\n  jobs: {{image: 'appwrite/appwrite:{0}'}}\n",
        tag);
    CAPTURE(services);
    const GivenStack given(services);
    CHECK(findings_of("release-not-known") == (later ? Names{"info"} : Names()));
    CHECK(has_condition("release-not-known", "cluster.toml") == later);
  }
}

}  // namespace cli::test::product_label_test
