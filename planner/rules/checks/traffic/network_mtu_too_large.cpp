// Overlay networks whose packets are larger than what the layout carries between its nodes.
#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/swarm_defaults.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::network_mtu_too_large {
namespace {

constexpr std::string_view kOption = "com.docker.network.driver.mtu";
constexpr int kUsual = docker::kDefaultMtu;  // where the option is not given

/// None: known at deploy time, or no number.
std::optional<int> mtu_of(const stackfile::StackObject& network) {
  const auto given =
      std::ranges::find_if(network.driver_opts, [](const model::Pair& each) { return *each.name == kOption; });
  if (given == network.driver_opts.end()) return kUsual;
  int mtu = 0;
  const std::string& text = *given->value;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), mtu);
  return error == std::errc() && end == text.data() + text.size() ? std::optional(mtu) : std::nullopt;
}

/// "mtu under [network] is 1450", "a link of the layout carries 1420"
std::string beneath(const model::Cluster& layout, int carried) {
  return layout.network.mtu ? fmt::format("mtu under [network] is {}", carried)
                            : fmt::format("a link of the layout carries {}", carried);
}

text::Finding finding_of(std::string_view network, int mtu, int carried, const model::Cluster& layout) {
  return {
      .severity = text::Severity::warning,
      .message = {fmt::format("networks.{} needs an MTU of {} bytes, but {}", network, mtu, beneath(layout, carried)),
                  "large packets are lost on the way while small ones pass"},
      .help = fmt::format("driver_opts: {{ {}: \"{}\" }} on the network; recreate a network that already exists",
                          kOption, carried)};
}

/// Made by somebody else, and with an MTU of 1500 unless they thought of it.
text::Finding external_finding(std::string_view key, std::string_view name, int carried, const model::Cluster& layout) {
  return {.severity = text::Severity::warning,
          .message = {fmt::format(
                          "networks.{} is external and has an MTU of {} bytes unless it was made with another, but {}",
                          key, kUsual, beneath(layout, carried)),
                      "large packets are lost on the way while small ones pass"},
          .help = fmt::format("docker network inspect {0} shows the option {1}; where it lacks, make the network anew: "
                              "docker network create -d overlay --opt {1}={2} {0}",
                              text::shell_word(name), kOption, carried)};
}

bool is_of_node(std::string_view name) { return name == "host" || name == "bridge" || name == "none"; }

void check_stack(const stackfile::StackFile& stack, int carried, const model::Cluster& layout,
                 std::vector<text::Finding>& findings) {
  const auto add_finding = [&](std::string_view network, int mtu, text::SourceRange where) {
    findings.push_back(finding_of(network, mtu, carried, layout));
    findings.back().where = where;
  };
  for (const stackfile::StackObject& network : stack.networks) {
    const std::string& name = network.name.is_given() ? *network.name : network.key;
    if (network.external && kUsual > carried && !is_of_node(name)) {
      findings.push_back(external_finding(network.key, name, carried, layout));
      findings.back().where = network.where;
    }
    if (network.external || (!network.driver->empty() && network.driver != "overlay")) continue;
    if (const std::optional<int> mtu = mtu_of(network); mtu && *mtu > carried)
      add_finding(network.key, *mtu, network.where);
  }
  if (std::ranges::find(stack.networks, "default", &stackfile::StackObject::key) != stack.networks.end()) return;
  const auto alone = std::ranges::find_if(stack.services, [](const auto& s) { return s.networks.empty(); });
  if (alone != stack.services.end() && kUsual > carried) add_finding("default", kUsual, alone->where);
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  if (in.judged != nullptr && in.judged->stack.mtu) check_stack(in.stack, *in.judged->stack.mtu, in.layout, findings);
  return findings;
}

/// Networks that the compose files of a spec name as external: the others get the option.
std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  const std::optional<int>& carried = facts.stack.mtu;
  if (facts.cluster.control != model::Control::centralized || !carried || *carried >= kUsual) return findings;
  for (const yaml::YamlField& network : facts.cluster.objects.networks) {
    const yaml::YamlField* external = network.value.find("external");
    const yaml::YamlField* given = network.value.find("name");
    const std::string name = given == nullptr ? network.key : *docker::read_text(&given->value);
    if (external == nullptr || docker::docker_boolean(external->value.text) == false || is_of_node(name)) continue;
    findings.push_back(external_finding(network.key, name, *carried, facts.cluster));
    findings.back().file = facts.cluster.compose_source.files.at(static_cast<std::size_t>(network.where.file));
    findings.back().where = network.where;
  }
  return findings;
}

}  // namespace planner::rules::network_mtu_too_large
