// `subpath` of a volume, which older clients leave out.
#include <fmt/format.h>

#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::subpath_ignored {
namespace {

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
    if (path == nullptr || docker::read_text(&path->value)->empty()) continue;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {fmt::format("services.{} mounts the folder {} of a volume", in.service.name,
                                 text::shortened(path->value.text)),
                     fmt::format(
                         "a docker client {} leaves subpath out without a word, and the service gets the whole volume",
                         client)},
         .where = path->where,
         .help = fmt::format("a volume of its own for the service; or deploy with a client of {} or later", since)});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // subpath_ignored.md

extern const Rule rule{
    .name = "subpath-ignored",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .wider = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::subpath_ignored
