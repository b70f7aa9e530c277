// Reports a release of a product that is newer than the facts from which swarmplan plans it.
#include <fmt/format.h>

#include <set>

#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/docker/release.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::release_not_known {
namespace {

/// Returns the tag if it names a later release, and otherwise nothing.
std::string later_release(const catalogue::Product& product, const model::Service& service) {
  if (product.known_until.empty() || !catalogue::is_public_image(service)) return "";
  const std::string tag = catalogue::release_tag(service);
  if (tag.empty() || tag == "latest") return service.image->find('@') == std::string::npos ? "latest" : "";
  const std::optional<docker::Releases> named = docker::parse_releases(tag);
  return named && named->from > docker::parse_releases(product.known_until).value().from ? tag : "";
}

/// An application may have many services with one image, so only the first gets a finding.
std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  std::set<const catalogue::Product*> named;
  for (const model::Service& service : stack.services) {
    const catalogue::Product* product = catalogue::product_of(service);
    const std::string release = product == nullptr ? "" : later_release(*product, service);
    if (release.empty() || !named.insert(product).second) continue;
    findings.push_back(
        {.severity = text::Severity::info,
         .message = {fmt::format("services.{0} runs {1} {2}, but swarmplan's facts on {1} end at {3}", service.name,
                                 product->name, release, product->known_until),
                     "it may miss what a later release needs on several nodes"},
         .where = service.image.where,
         .place = service.name,
         .help =
             "read the release notes for new services, volumes and networks, and rehearse the stack with its images",
         .bearing = {.kind = text::Bearing::Kind::condition,
                     .clause = fmt::format("{} {} works like {}, the last release that swarmplan knows", product->name,
                                           release, product->known_until),
                     .subject = {std::string(product->id)}}});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // release_not_known.md

extern const Rule rule{
    .name = "release-not-known",
    .severity = text::Severity::info,
    .harm = model::Harm::start,
    .only_if = "the release of {} works like the last one that swarmplan knows",
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::release_not_known
