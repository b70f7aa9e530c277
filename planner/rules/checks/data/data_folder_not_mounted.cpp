// Reports databases without a volume, and stores that have one and keep their data somewhere else.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/base/catalogue/served_product.hpp"
#include "planner/rules/file_on_layout.hpp"
#include "planner/rules/quorum_members.hpp"

namespace planner::rules::data_folder_not_mounted {
namespace {

/// Another file of the deployment may add the volume.
bool has_mounts_elsewhere(const FileAndLayout& in, const model::Service& service) {
  return std::ranges::any_of(in.files, [&](const stackfile::StackFile& file) {
    const auto same = std::ranges::find(file.services, service.name, &model::Service::name);
    return file.file != in.stack.file && same != file.services.end() && !same->volumes.empty();
  });
}

bool is_arbiter(const model::Service& service) {
  const std::optional<systems::Server> server = systems::server_of(service);
  return server && !server->config.holds_data;
}

bool is_database_without_volume(const FileAndLayout& in, const model::Service& service,
                                const stackfile::KeptData& data) {
  return data.unmounted && !catalogue::database_served(service).empty() && !service.is_job() &&
         service.replicas.value_or(1) > 0 && !states_no_data_stays(in, service) && !is_arbiter(service) &&
         !has_mounts_elsewhere(in, service);
}

text::Finding without_volume(const model::Service& service) {
  static constexpr std::array<std::string_view, 1> kSaysTheSame{"application-lost-with-domain"};
  return {
      .severity = text::Severity::warning,
      .message = {fmt::format("services.{} runs {} without a named volume", service.name,
                              catalogue::database_served(service)),
                  "it loses all its data at each restart or update"},
      .where = service.where,
      .place = service.name,
      .help =
          "mount a named volume at its data folder, and pin it to the node of that volume; if it already runs, make a "
          "dump first. If you can afford to lose the data, add swarmplan.data: disposable to deploy.labels",
      .same_as = kSaysTheSame};
}

text::Finding beside_volume(const model::Service& service, const stackfile::KeptData& data) {
  const std::string& refusal = data.refusal;
  return {
      .severity = text::Severity::warning,
      .message = {"services." + service.name,
                  fmt::format("{}, {}", data.what,
                              refusal.empty() ? "so it loses its data at each restart or update" : "and " + refusal)},
      .where = service.volumes.front().where,
      .place = service.name,
      .help =
          fmt::format("mount the volume at {}; {}", data.missing_mount,
                      refusal.empty() ? "if the service already runs, save its data first"
                                      : "if it has data of an older release, name that release in the tag instead")};
}

std::vector<text::Finding> check(const FileAndLayout& in) {
  const stackfile::DataPlaces places = data_places(in);
  const std::span<const yaml::YamlField> written = stackfile::written_services(in.stack);
  std::vector<text::Finding> findings;
  for (std::size_t i = 0; i < in.stack.services.size(); ++i) {
    const model::Service& service = in.stack.services[i];
    const stackfile::KeptData data = places.of(service);
    const bool may_choose_folder = written[i].value.get("env_file") != nullptr;
    if (!data.missing_mount.empty() && !may_choose_folder) findings.push_back(beside_volume(service, data));
    if (data.missing_mount.empty() && is_database_without_volume(in, service, data))
      findings.push_back(without_volume(service));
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
