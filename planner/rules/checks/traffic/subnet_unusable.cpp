// Subnets of which no task gets an address.
#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "planner/base/docker/address.hpp"
#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/docker/swarm_defaults.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/hazards.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::subnet_unusable {
namespace {

constexpr const docker::EngineFact& kRefusesHostBits = docker::engine_fact("subnet-with-host-bits-refused");

constexpr std::string_view kStayNew = "tasks on the second one that is made stay in the state New forever";

struct Subnet {
  std::string network;
  std::string text;
  text::SourceRange where;
  docker::Subnet cidr;
};

bool is_subnet(const std::string& text) {
  return text.find('/') != std::string::npos && docker::parse_subnet(text).has_value();
}

/// "10.200.0.0/24" for 10.200.0.5/24; empty for a network.
std::string without_host_bits(const std::string& text) {
  const std::optional<docker::Subnet> written = docker::parse_subnet(text);
  if (!written || text.find('/') == std::string::npos) return "";
  const docker::Subnet network = docker::without_host_bits(*written);
  return network.address == written->address ? "" : fmt::format("{}/{}", docker::address_text(network), network.bits);
}

/// Others are not made.
bool is_used(const stackfile::StackFile& stack, std::string_view network) {
  return std::ranges::any_of(stack.services, [&](const model::Service& service) {
    if (service.networks.empty()) return network == "default";
    return std::ranges::any_of(service.networks, [&](const model::Attachment& each) { return *each.name == network; });
  });
}

/// Adds those of IPv4 to `known`, and tells what is wrong with this network alone. `strict`: whether managers refuse
/// host bits.
void read_network(const yaml::YamlField& network, docker::Holds strict, std::vector<Subnet>& known,
                  std::vector<text::Finding>& findings) {
  const yaml::YamlField* ipam = network.value.find("ipam");
  const yaml::YamlField* config = ipam == nullptr ? nullptr : ipam->value.find("config");
  if (config == nullptr) return;
  const std::string name = text::shortened(network.key);
  bool only_v6 = !config->value.items.empty();
  for (const yaml::YamlValue& item : config->value.items) {
    const yaml::YamlField* subnet = item.find("subnet");
    const std::string text = subnet == nullptr ? "" : subnet->value.text;
    const bool unknown = text.empty() || docker::holds_variable(text);
    const std::optional<docker::Subnet> cidr = docker::parse_cidr(text);
    only_v6 = only_v6 && !unknown && !cidr && is_subnet(text);
    if (cidr) known.push_back({name, text, subnet->value.where, *cidr});
    if (!unknown && !is_subnet(text))
      findings.push_back(
          {.message = {fmt::format("networks.{} has the subnet {}, which is none", name, text::shortened(text)),
                       "the engine refuses to make the network, and the services are not deployed"},
           .where = subnet->value.where,
           .help = "an address and the length of its prefix, such as 10.200.0.0/24"});
    if (const std::string right = without_host_bits(text); !right.empty() && strict != docker::Holds::no)
      findings.push_back(
          {.severity = strict == docker::Holds::yes ? text::Severity::error : text::Severity::warning,
           .message = {fmt::format("networks.{} has the subnet {}, which is an address in {}", name, text, right),
                       "engines since 25.0 refuse to make the network, and the services are not deployed"},
           .where = subnet->value.where,
           .help = fmt::format("subnet: {}", right)});
  }
  if (only_v6)
    findings.push_back({.message = {fmt::format("networks.{} has IPv6 subnets only", name), "no task on it starts"},
                        .where = network.where,
                        .help = "add an IPv4 subnet, or leave ipam out"});
}

/// Every Swarm begins with the ingress network, which gets the first subnet of its pool.
void check_ingress(const Subnet& subnet, const FileAndLayout& in, std::vector<text::Finding>& findings) {
  const model::Network& network = in.layout.network;
  const bool known = !network.address_pools.empty();
  std::optional<docker::Subnet> first = docker::parse_cidr(known ? network.address_pools.front() : "10.0.0.0/8");
  if (!first) return;
  first->bits = std::max(first->bits, network.mask.value_or(docker::kDefaultNetworkMask));
  if (!docker::overlap(*first, subnet.cidr)) return;
  findings.push_back(
      {.severity = known ? text::Severity::error : text::Severity::warning,
       .message = {fmt::format("networks.{} has the subnet {}, where the ingress network of {} has its addresses",
                               subnet.network, subnet.text,
                               known ? "this Swarm" : "a Swarm with the usual address pool"),
                   "tasks on it stay in the state New forever"},
       .where = subnet.where,
       .help = "another range that no host uses, or leave ipam out"});
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  std::vector<Subnet> known;
  const yaml::YamlField* networks = in.stack.root.find("networks");
  if (networks == nullptr) return findings;
  const docker::Holds strict = docker::holds_on_manager(kRefusesHostBits, in.layout.engines);
  std::size_t placed = 0;  // findings that have their network
  const auto blame = [&](const std::string& network) {
    for (; placed < findings.size(); ++placed)
      findings[placed].bearing = {.things = {network}, .services = services_with(in.stack, "networks", network)};
  };
  for (const yaml::YamlField& network : networks->value.entries) {
    if (is_used(in.stack, network.key)) read_network(network, strict, known, findings);
    blame(network.key);
  }
  for (std::size_t i = 0; i < known.size(); ++i) {
    check_ingress(known[i], in, findings);
    for (std::size_t j = 0; j < i; ++j) {
      if (!docker::overlap(known[i].cidr, known[j].cidr)) continue;
      findings.push_back({.message = {fmt::format("the subnets {} of networks.{} and {} of networks.{} overlap",
                                                  known[j].text, known[j].network, known[i].text, known[i].network),
                                      kStayNew},
                          .where = known[i].where,
                          .help = "ranges that do not overlap, or leave ipam out: Swarm then chooses free ones"});
      break;
    }
    blame(known[i].network);
  }
  return findings;
}

}  // namespace planner::rules::subnet_unusable
