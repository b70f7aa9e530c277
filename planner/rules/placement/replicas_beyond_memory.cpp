// More replicas than fit into a manager's memory.
#include <fmt/format.h>

#include <algorithm>

#include "planner/docker/docker_values.hpp"
#include "planner/docker/value_forms.hpp"
#include "planner/rules/rule.hpp"
#include "planner/stackfile/key_shapes.hpp"

namespace planner::rules::replicas_beyond_memory {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    deploy:
      replicas: 9999999999
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    deploy:
      replicas: 99
)"}};

constexpr double kMost = 10'000'000;
constexpr double kBytesOfTask = 23'000;  // of a manager's memory, measured with 100000 pending tasks

void check_service(const yaml::YamlField& service, std::vector<text::Finding>& findings) {
  const yaml::YamlField* deploy = service.value.find("deploy");
  const yaml::YamlField* replicas = deploy == nullptr ? nullptr : deploy->value.find("replicas");
  if (replicas == nullptr || !docker::is_whole_number(replicas->value)) return;
  const double number = docker::number_of(replicas->value);
  const auto fits = [&](const docker::FormCheck& check) { return check.fits(replicas->value); };
  if (number <= kMost || !std::ranges::all_of(docker::checks_of(docker::Form::replicas), fits))
    return;  // stack-value-refused reports what the engine refuses
  findings.push_back({.message = fmt::format("services.{} asks for {} replicas: a manager keeps about {:.0f} kB for "
                                             "each task, {:.0f} GB in all, and crashes when its memory is full",
                                             text::shortened(service.key), text::shortened(replicas->value.text),
                                             kBytesOfTask / 1e3, number * kBytesOfTask / 1e9),
                      .where = replicas->value.where,
                      .place = text::shortened(service.key),
                      .help = "write a number that the nodes can hold"});
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const yaml::YamlField& service = in.written;
  check_service(service, findings);
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "replicas-beyond-memory",
    .severity = text::Severity::error,
    .summary = "more than 10000000 replicas",
    .why =
        "The leader creates a task for every replica at once, whether a node is there for it or not, and each manager "
        "keeps all of them. 100000 tasks took 2.3 GB of a manager's memory (engine 20.10, no node free); with "
        "10000000000 engines 20.10 and 28 filled more than 100 MB of memory a second until they were stopped. This "
        "begins with the deploy and costs the quorum.\n"
        "Source: https://github.com/moby/swarmkit/blob/master/manager/orchestrator/replicated/services.go",
    .fix = "Write the number that you mean.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::replicas_beyond_memory
