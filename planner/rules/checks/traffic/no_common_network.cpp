// Reports services that have the address of another service, and share no network with it.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/systems/unreached_hosts.hpp"
#include "planner/rules/quorum_members.hpp"

namespace planner::rules::no_common_network {
namespace {

/// The key extra_hosts gives a name another address, and `uses` says what a service really needs.
bool is_explained(const systems::UnreachedHost& found, const systems::NamedService& used, const model::Service& user,
                  const yaml::YamlValue& written) {
  if (const yaml::YamlValue* hosts = written.get("extra_hosts")) {
    const auto names_it = [&](const yaml::YamlValue& item) {
      return item.text.substr(0, item.text.find_first_of(":=")) == found.host;
    };
    if (hosts->get(found.host) != nullptr || std::ranges::any_of(hosts->items, names_it)) return true;
  }
  const auto uses = std::ranges::find_if(user.labels, [](const auto& each) { return each.name == model::kUsesLabel; });
  return uses != user.labels.end() && !systems::has_word(systems::plain_text(uses->value), {systems::short_name(used)});
}

bool may_be_spared(const model::Service& used) {
  return used.label(model::kOptionalLabel) == "true" || catalogue::is_tool(used);
}

text::Finding finding_of(const systems::UnreachedHost& found, const model::Service& user, const model::Service& used) {
  const std::string why = fmt::format("{} points to {}, and that name exists on none of the networks of {}",
                                      text::shortened(found.setting), text::shortened(found.host), user.name);
  const bool certain = found.certain && !may_be_spared(used);
  text::Finding finding{.severity = certain ? text::Severity::error : text::Severity::info,
                        .message = text::service_that(user.name, {fmt::format("cannot reach {}", used.name), why}),
                        .where = user.where,
                        .place = user.name,
                        .help = fmt::format("add the network {} to {}{}", text::shortened(found.network), user.name,
                                            user.networks.empty() ? ", and list default too" : ""),
                        .bearing = {text::Bearing::Kind::certain, why}};
  if (!certain)
    finding.bearing = {text::Bearing::Kind::condition,
                       fmt::format("{} works without {{}}, with which it shares no network", user.name),
                       {used.name}};
  const bool is_server =
      systems::is_store(user) || systems::server_of(user) || !user.label(model::kQuorumLabel).empty();
  if (may_be_spared(used) || (!certain && is_server)) finding.bearing = {text::Bearing::Kind::none};
  return finding;
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  const std::vector<systems::NamedService> services = named_services(stack);
  std::span<const yaml::YamlField> networks;
  if (const yaml::YamlValue* defined = stack.root.get("networks")) networks = defined->entries;
  std::vector<text::Finding> findings;
  for (const systems::UnreachedHost& found : systems::find_unreached_hosts(services, networks)) {
    const model::Service& user = stack.services[found.user];
    if (is_explained(found, services[found.used], user, stackfile::written_services(stack)[found.user].value)) continue;
    text::Finding finding = finding_of(found, user, stack.services[found.used]);
    if (found.certain || finding.bearing.kind != text::Bearing::Kind::none) findings.push_back(std::move(finding));
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // no_common_network.md

extern const Rule rule{
    .name = "no-common-network",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::no_common_network
