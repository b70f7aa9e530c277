// `subpath` of a volume, which older clients leave out.
#include <fmt/format.h>

#include "planner/docker/engine_facts.hpp"
#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::subpath_ignored {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    volumes:
      - type: volume
        source: data
        target: /data
        volume: { subpath: api }
volumes:
  data:
    external: true
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    volumes:
      - type: volume
        source: api-data
        target: /data
volumes:
  api-data:
    external: true
)"}};

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  constexpr const docker::EngineFact& fact = docker::engine_fact("subpath-ignored");
  const yaml::YamlField* volumes = in.written.value.find("volumes");
  if (volumes == nullptr || docker::holds_on_manager(fact, in.layout.engines) == docker::Holds::no) return findings;
  const model::EngineGroup* engine = docker::worst_manager(fact, in.layout.engines);
  const std::string since = docker::over_since(fact);
  const std::string client = engine != nullptr && !engine->version.empty() ? engine->version : "before " + since;
  for (const yaml::YamlValue& mount : volumes->value.items) {
    const yaml::YamlField* options = mount.find("volume");
    const yaml::YamlField* path = options == nullptr ? nullptr : options->value.find("subpath");
    if (path == nullptr || path->value.text.empty()) continue;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = fmt::format("services.{} mounts the folder {} of a volume: a docker client {} leaves "
                                "subpath out without a word, and the service gets the whole volume",
                                in.service.name, text::shortened(path->value.text), client),
         .where = path->where,
         .help = fmt::format("a volume of its own for the service; or deploy with a client of {} or later", since)});
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "subpath-ignored",
    .severity = text::Severity::warning,
    .wider = true,
    .summary = "a folder of a volume, for which older clients mount the whole volume",
    .why =
        "docker stack deploy passes `subpath` on since 28.0. Older clients accept the key and leave it out: the task "
        "sees the data of all who share the volume, and writes among them. Where the spec says that the engines are "
        "28.0 or later, nothing is reported.\n"
        "Source: https://github.com/docker/cli/pull/5833; seen on clients 20.10.24 and 28.5.2",
    .fix = "Give each service a volume of its own, or deploy with a newer client and set `engine` in [cluster].",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::subpath_ignored
