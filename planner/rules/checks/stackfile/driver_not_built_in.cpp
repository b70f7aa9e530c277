// Drivers of logs, volumes and networks that Docker Engine does not have itself.
#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <span>

#include "planner/base/docker/container_values.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/text/nearest.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::driver_not_built_in {
namespace {

constexpr std::string_view volume_drivers[] = {"local"};
constexpr std::string_view network_drivers[] = {"bridge",   "host",     "ics",     "internal",   "ipvlan",
                                                "l2bridge", "l2tunnel", "macvlan", "nat",        "none",
                                                "null",     "overlay",  "private", "transparent"};

/// A name that is close to a built-in one is taken for a mistake, others for a plugin.
text::Finding finding(const std::string& path, const std::string& driver, const text::SourceRange& where,
                      std::span<const std::string_view> built_in) {
  const std::string_view meant = text::nearest(driver, built_in);
  const std::string_view otherwise =
      path.starts_with("networks.") ? "the network is refused unless the manager has a plugin of that name"
                                    : "tasks start only on nodes with a plugin of that name, and wait if none has it "
                                      "(\"missing plugin\")";
  return {
      .severity = meant.empty() ? text::Severity::info : text::Severity::warning,
      .message = {fmt::format("{}: Docker Engine itself has no driver {}", path, text::shortened(driver)), otherwise},
      .where = where,
      .help = meant.empty() ? "docker plugin ls on each node that may run them shows whether it is there and enabled"
                            : fmt::format("did you mean {}?", meant),
      .bearing = {.things = {text::shortened(driver)}}};
}

/// Not made by the deploy: see cluster-volume-missing.
bool is_cluster_volume(const stackfile::StackFile& stack, const std::string& key) {
  return std::ranges::any_of(stack.services, [&](const model::Service& service) {
    return std::ranges::any_of(
        service.volumes, [&](const model::Mount& mount) { return mount.type == "cluster" && mount.source == key; });
  });
}

}  // namespace

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  std::set<std::string> seen;  // one line for each driver
  const auto judge = [&](const std::string& path, const model::Text& name, const text::SourceRange& where,
                         std::span<const std::string_view> built_in) {
    const std::string& driver = *name;
    const bool known = std::ranges::find(built_in, driver) != built_in.end();
    if (driver.empty() || known || !name || !seen.insert(driver).second) return;
    if (text::nearest(driver, built_in).empty()) return;  // the name of a plugin
    findings.push_back(finding(path, driver, where, built_in));
  };
  for (const yaml::YamlField& service : stackfile::written_services(stack)) {
    const yaml::YamlField* logging = service.value.find("logging");
    const yaml::YamlField* driver = logging == nullptr ? nullptr : logging->value.find("driver");
    if (driver != nullptr)
      judge(fmt::format("services.{}.logging.driver", service.key), docker::read_text(&driver->value),
            driver->value.where, docker::log_drivers());
  }
  for (const stackfile::StackObject& network : stack.networks)
    if (!network.external)
      judge(fmt::format("networks.{}.driver", network.key), network.driver, network.where, network_drivers);
  for (const stackfile::StackObject& volume : stack.volumes)
    if (!volume.external && !volume.driver->empty() && volume.driver != "local" &&
        !is_cluster_volume(stack, volume.key))
      judge(fmt::format("volumes.{}.driver", volume.key), volume.driver, volume.where, volume_drivers);
  return findings;
}

}  // namespace planner::rules::driver_not_built_in
