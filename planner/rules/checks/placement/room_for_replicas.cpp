// Replicas for which the nodes have no room.
#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/capacity/capacity_words.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/value_forms.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::replicas_beyond_memory {
namespace {

constexpr double kMost = 10'000'000;
constexpr double kBytesOfTask = 23'000;  // of a manager's memory, measured with 100000 pending tasks

void check_service(const yaml::YamlField& service, std::vector<text::Finding>& findings) {
  const yaml::YamlField* deploy = service.value.find("deploy");
  const yaml::YamlField* replicas = deploy == nullptr ? nullptr : deploy->value.find("replicas");
  if (replicas == nullptr) return;
  const model::Text written = docker::read_text(&replicas->value);
  const yaml::YamlValue count = written.is_assumed() ? yaml::new_plain(*written, replicas->value) : replicas->value;
  if (!docker::is_whole_number(count)) return;
  const double number = docker::number_of(count);
  const auto fits = [&](const docker::FormCheck& check) { return check.fits(count); };
  if (number <= kMost || !std::ranges::all_of(docker::checks_of(docker::Form::replicas), fits))
    return;  // stack-value-refused reports what the engine refuses
  findings.push_back(unless_set(
      written.is_assumed(),
      {.message = text::service_that(
           text::shortened(service.key),
           {fmt::format("asks for {} replicas", text::shortened(count.text)),
            fmt::format(
                "a manager keeps about {:.0f} kB for each task, {:.0f} GB in all, and crashes when its memory is full",
                kBytesOfTask / 1e3, number * kBytesOfTask / 1e9)}),
       .where = replicas->value.where,
       .place = text::shortened(service.key),
       .help = "write a number that the nodes can hold"}));
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const yaml::YamlField& service = in.written;
  check_service(service, findings);
  return findings;
}

}  // namespace planner::rules::replicas_beyond_memory

namespace planner::rules::replicas_do_not_fit {

std::vector<text::Finding> check(const JudgedStack& judged) {
  std::vector<text::Finding> findings;
  for (const capacity::Bottleneck& bottleneck : judged.capacity.now.bottlenecks) {
    if (bottleneck.may_use == 0) continue;  // not a lack of room; another rule reports it
    if (bottleneck.kind == capacity::Shortage::Kind::addresses) continue;  // network-too-small reports it
    const std::string& name = bottleneck.services.front();
    findings.push_back({.message = capacity::bottleneck_words(bottleneck) + "; the rest stays pending",
                        .where = where_of(judged.stack, name),
                        .place = name,
                        .help = capacity::capacity_cure(judged.layout, judged.capacity.now, &bottleneck),
                        .bearing = {text::Bearing::Kind::condition},
                        .services = bottleneck.services});
  }
  return findings;
}

}  // namespace planner::rules::replicas_do_not_fit

namespace planner::rules::replicas_do_not_fit_after_loss {
namespace {

text::Finding finding_of(const capacity::LevelCapacity& zones, const capacity::Bottleneck& bottleneck,
                         const JudgedStack& judged) {
  const std::string others = zones.crowded > 2
                                 ? fmt::format(" (or of any one of {} other {}s)", zones.crowded - 1, zones.level)
                             : zones.crowded > 1 ? fmt::format(" (or of one other {})", zones.level)
                                                 : "";
  std::string help = capacity::capacity_cure(judged.layout, *zones.most_crowded);
  const std::optional<capacity::MoreNodes>& more = zones.most_crowded->cure;
  if (zones.crowded > 1 && zones.level == "zone" && more && more->for_any_loss.empty())
    help += ". Then plan again, and repeat this for each zone whose loss still leaves too little room";
  const std::string lost =
      judged.layout.has_layout() ? text::domain_name(zones.most_crowded->lost.front()) + others : "one of their nodes";
  const std::string& name = bottleneck.services.front();
  return {.severity = text::Severity::warning,
          .message = fmt::format("after the loss of {}, {}", lost, capacity::bottleneck_words(bottleneck)),
          .where = where_of(judged.stack, name),
          .place = name,
          .help = std::move(help),
          .services = bottleneck.services};
}

}  // namespace

std::vector<text::Finding> check(const JudgedStack& judged) {
  const std::vector<model::CapacityGoal>& stated = judged.layout.goals.capacity;
  const std::vector<capacity::LevelCapacity>& levels = judged.capacity.levels;
  const std::string_view level = model::count_places(judged.layout.topology, model::Level::zone) > 1 ? "zone" : "node";
  if (std::ranges::find(stated, level, &model::CapacityGoal::level) != stated.end()) return {};
  if (judged.capacity.now.fits != capacity::Fits::yes) return {};
  const auto zones = std::ranges::find(levels, level, &capacity::LevelCapacity::level);
  if (zones == levels.end() || !zones->most_crowded) return {};
  const auto is_member = [&](const capacity::Bottleneck& bottleneck) {
    const auto service = std::ranges::find(judged.stack.services, bottleneck.services.front(), &model::Service::name);
    return bottleneck.kind == capacity::Shortage::Kind::alone && may_be_member(*service, judged.layout);
  };
  std::vector<text::Finding> findings;
  for (const capacity::Bottleneck& bottleneck : zones->most_crowded->bottlenecks)
    // Else constraints tie it to the zone, or network-too-small reports it: not a lack of room.
    if (bottleneck.may_use > 0 && bottleneck.kind != capacity::Shortage::Kind::addresses && !is_member(bottleneck))
      findings.push_back(finding_of(*zones, bottleneck, judged));
  return findings;
}

}  // namespace planner::rules::replicas_do_not_fit_after_loss
