// More replicas than fit into a manager's memory.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/value_forms.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/rules/assumed.hpp"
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

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const yaml::YamlField& service = in.written;
  check_service(service, findings);
  return findings;
}

}  // namespace

extern const RulePage page;  // replicas_beyond_memory.md

extern const Rule rule{
    .name = "replicas-beyond-memory",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::replicas_beyond_memory
