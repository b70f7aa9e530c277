// Stores that have a volume, and keep their data somewhere else.
#include <fmt/format.h>

#include "planner/rules/file_on_layout.hpp"

namespace planner::rules::data_folder_not_mounted {
namespace {

std::vector<text::Finding> check(const FileAndLayout& in) {
  const stackfile::DataPlaces places = data_places(in);
  const std::span<const yaml::YamlField> written = stackfile::written_services(in.stack);
  std::vector<text::Finding> findings;
  for (std::size_t i = 0; i < in.stack.services.size(); ++i) {
    const model::Service& service = in.stack.services[i];
    if (written[i].value.get("env_file") != nullptr) continue;  // it may choose another folder
    const stackfile::KeptData data = places.of(service);
    if (data.missing_mount.empty()) continue;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = fmt::format("services.{}: {}, so its data does not outlive a task", service.name, data.what),
         .where = service.volumes.front().where,
         .place = service.name,
         .help = fmt::format("save the data if it runs, and mount the volume at {}", data.missing_mount)});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // data_folder_not_mounted.md

extern const Rule rule{
    .name = "data-folder-not-mounted",
    .severity = text::Severity::warning,
    .harm = model::Harm::comeback,
    .judged = true,
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::data_folder_not_mounted
