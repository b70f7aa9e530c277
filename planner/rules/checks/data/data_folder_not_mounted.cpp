// Reports known products whose data no mount covers.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/input/stackfile/data_folder.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/input/stackfile/sqlite_file.hpp"
#include "planner/rules/file_on_layout.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/services/only_copies.hpp"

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
  const std::optional<systems::Server>& server = systems::server_of(service);
  return server && !server->config.holds_data;
}

bool needs_own_volume(const FileAndLayout& in, const model::Service& service) {
  return !model::is_run_once(service) && service.replicas.value_or(1) > 0 && !states_no_data_stays(in, service) &&
         !catalogue::is_tool(service) && !is_arbiter(service) && !has_mounts_elsewhere(in, service);
}

constexpr std::string_view kOrDisposable =
    "If you can afford to lose the data, add swarmplan.data: disposable to deploy.labels";

text::Finding without_volume(const model::Service& service, const stackfile::KeptData& data) {
  static constexpr std::array<std::string_view, 1> kSaysTheSame{"application-lost-with-domain"};
  const catalogue::Product& product = *catalogue::product_of(service);
  return {.severity = text::Severity::warning,
          .message = {fmt::format("services.{} runs {} without a named volume", service.name, product.name),
                      "it loses all its data at each restart or update"},
          .where = service.where,
          .place = service.name,
          .help = fmt::format("mount a named volume at {}, and pin it to the node of that volume; if it already runs, "
                              "{} first. {}",
                              data.folder.empty() ? "its data folder" : data.folder,
                              product.is_store() ? "make a dump" : "save its data", kOrDisposable),
          .same_as = kSaysTheSame};
}

text::Finding may_lose_folder(const model::Service& service, const stackfile::KeptData& data) {
  const std::string lack = data.folder.empty() ? "has no mount for its data" : "lacks a mount at " + data.folder;
  return {.severity = text::Severity::info,
          .message =
              text::service_that(service.name, {lack, "any data in its container is lost at each restart or update"}),
          .where = service.where,
          .place = service.name,
          .help = fmt::format("if it stores data there, save that, and mount a volume. {}", kOrDisposable)};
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

text::Finding unless_env_file(text::Finding finding) {
  finding.message = finding.message.after("unless its env file chooses another folder, ");
  finding.severity = text::Severity::info;
  return finding;
}

/// The owner wants a folder in memory to start empty.
bool has_data_in_memory(const model::Service& service, const stackfile::DataFolder& folder,
                        const yaml::YamlValue& written) {
  const catalogue::Product* product = catalogue::product_served(service);
  const auto covers = [&](const std::string& entry) {
    const std::string path = entry.substr(0, entry.find(':'));
    // A custom image may have the folder of any release.
    const auto is_its_folder = [&](const catalogue::Layout& layout) { return layout.folder == path; };
    return path.starts_with('/') && (catalogue::lies_under(folder.path, path) ||
                                     (product != nullptr && std::ranges::any_of(product->layouts, is_its_folder)));
  };
  const auto is_in_memory = [&](const model::Mount& mount) { return mount.type == "tmpfs" && covers(*mount.target); };
  const yaml::YamlValue* paths = written.get("tmpfs");
  return std::ranges::any_of(service.volumes, is_in_memory) ||
         (paths != nullptr &&
          (covers(paths->text) || std::ranges::any_of(paths->items, covers, &yaml::YamlValue::text)));
}

/// Makes an error of the finding, with the lines that mount the folders.
void stop_stack(const FileAndLayout& in, std::size_t index, const stackfile::DataFolder& folder,
                text::Finding& finding) {
  const model::Service& service = in.stack.services[index];
  const capacity::StackRoom* room = in.judged == nullptr ? nullptr : &in.judged->rooms[index];
  finding.severity = text::Severity::error;
  finding.same_as = {};
  finding.settings = {{"", service.name, "", text::HarmfulSetting::When::unmounted}};
  const std::vector<std::string> paths = stackfile::folders_to_mount(folder);
  if (paths.empty() || !folder.refusal.empty()) return;
  std::vector<std::string> volumes, in_file, in_spec;
  for (const std::string& path : paths) {
    volumes.push_back(
        fmt::format("{}-data{}", service.name, volumes.empty() ? "" : fmt::format("-{}", volumes.size() + 1)));
    in_file.push_back(fmt::format("- {}:{}", volumes.back(), path));
    in_spec.push_back(toml_text::TomlLanguage::quote(volumes.back() + ":" + path));
  }
  AdvisedLine line{"volumes", text::join(in_file, "\n"), fmt::format("volumes = [{}]", text::join(in_spec, ", "))};
  const bool needs_pin = service.count() == 1 && !service.is_global() && is_seen_to_spread(service, room, in.layout);
  if (needs_pin) line.in_spec += fmt::format("\nwhere = \"node.hostname == {}\"", node_for_pin(in, service, *room));
  finding.has_lines = true;
  finding.help =
      fmt::format("mount a volume at {}{}, {}. If it already runs, save its data first. Then {}{}",
                  text::enumerate(paths), needs_pin ? " and pin it to one node" : "", or_disposable(in.stack),
                  in.stack.services_table.empty()
                      ? fmt::format("define {} under the top-level volumes, and ", text::enumerate(volumes))
                      : "",
                  line_to_write(in.stack, service, line));
}

model::Service with_other_keys(model::Service service, const yaml::YamlField& written) {
  service.other_keys = stackfile::other_keys_of(written.value);
  return service;
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  const stackfile::DataPlaces places = data_places(in);
  const std::span<const yaml::YamlField> written = stackfile::written_services(in.stack);
  const std::vector<systems::NamedService> named = named_services(in.stack);
  ClusterMembers members(named);
  OnlyCopies only_copies(in.stack, in.layout);
  std::vector<text::Finding> findings;
  for (std::size_t i = 0; i < in.stack.services.size(); ++i) {
    const model::Service& service = in.stack.services[i];
    const bool has_env_file = written[i].value.get("env_file") != nullptr;
    const stackfile::KeptData data =
        has_env_file ? places.of(with_other_keys(service, written[i])) : places.of(service);
    const std::size_t count = findings.size();
    if (!data.missing_mount.empty()) {
      findings.push_back(has_env_file ? unless_env_file(beside_volume(service, data)) : beside_volume(service, data));
    } else if (data.unmounted && data.must_last) {
      if (needs_own_volume(in, service)) findings.push_back(without_volume(service, data));
    } else if (data.may_lose_folder && needs_own_volume(in, service) && !members.has(service)) {
      if (service.count() > 1 && stackfile::find_sqlite(service)) continue;  // replicas-not-supported says more.
      findings.push_back(may_lose_folder(service, data));
    }
    if (findings.size() == count || findings.back().severity == text::Severity::info) continue;
    const stackfile::DataFolder folder = stackfile::data_folder_of(service);
    // A PostgreSQL without a version in its tag may be an older one, which has its data in that mount.
    if (!folder.refusal.empty() && stackfile::postgres_major_of(service) == 0) continue;
    if (needs_own_volume(in, service) && only_copies.has(service, data) &&
        !has_data_in_memory(service, folder, written[i].value))
      stop_stack(in, i, folder, findings.back());
  }
  return findings;
}

}  // namespace planner::rules::data_folder_not_mounted
