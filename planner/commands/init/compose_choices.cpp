#include "planner/commands/init/compose_choices.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/base/yaml/yaml_tree.hpp"
#include "planner/edits/file_edits/data_pins.hpp"
#include "planner/edits/file_edits/draft_steps.hpp"
#include "planner/input/compose/given_variables.hpp"
#include "planner/input/stackfile/data_folder.hpp"
#include "planner/input/stackfile/read_stack.hpp"
#include "planner/input/stackfile/recovery_time.hpp"

namespace planner::init {
namespace {

using toml_text::TomlLanguage;

constexpr const char* kWhyNewVolume = "a new, empty volume; without it, each task starts empty";

/// Returns the data folders of a known product, if they have no lasting mount. A mount at the wrong folder stays
/// a finding, because a new volume would hide that the existing data is in no volume.
std::vector<std::string> folders_without_volume(const model::Service& service, const stackfile::DataPlaces& places) {
  const stackfile::KeptData data = places.of(service);
  const auto may_be_for_data = [&](const model::Mount& mount) {
    return !mount.source->empty() && !stackfile::is_beside_database(mount) &&
           places.of(service, mount).reach > stackfile::DataReach::all;
  };
  if (!data.unmounted || !data.must_last || !data.refusal.empty() ||
      std::ranges::any_of(service.volumes, may_be_for_data))
    return {};
  const stackfile::DataFolder folder = stackfile::data_folder_of(service);
  std::vector<std::string> paths = stackfile::folders_to_mount(folder);
  for (std::string& path : paths) {
    const std::string inner = catalogue::lies_under(folder.path, path) ? folder.path : path;
    for (const model::Mount& mount : service.volumes) {
      const bool covers = catalogue::lies_under(inner, *mount.target);
      if (covers && mount.type == "tmpfs") return {};  // The owner wants it to start empty.
      if (covers && mount.source->empty()) path = *mount.target;
      if (places.of(service, mount).reach == stackfile::DataReach::all)
        return {};  // The data may be meant to go there.
    }
    if (!path.starts_with('/') || path.find(':') != std::string::npos) return {};
  }
  paths.erase(std::unique(paths.begin(), paths.end()), paths.end());
  return paths;
}

}  // namespace

std::set<std::string> services_with_data_in(const std::string& path, const rules::Facts& facts,
                                            const model::FileLookup& read) {
  const std::optional<stackfile::StackFile> file = stackfile::read_stack_file(read(path).text.value_or(""), path).stack;
  if (!file) return {};
  std::multimap<std::string, std::string> targets;
  for (const model::Service& service : file->services)
    for (const model::Mount& mount : service.volumes)
      if (!service.image.is_given() && !mount.source->empty()) targets.emplace(service.name, *mount.target);

  std::set<std::string> names;
  for (const model::Service& service : facts.cluster.services)
    for (auto [each, end] = targets.equal_range(service.name); each != end; ++each)
      if (const stackfile::DataFolder folder = stackfile::data_folder_of(service);
          folder.content == stackfile::FolderContent::lasting && catalogue::lies_under(folder.path, each->second))
        names.insert(service.name);
  return names;
}

std::map<std::string, std::string> services_with_profiles(const std::vector<std::string>& files,
                                                          const std::vector<std::string>& profiles,
                                                          const model::FileLookup& read) {
  std::map<std::string, std::string> services;
  for (const std::string& path : files)
    if (const auto file = stackfile::read_stack_file(read(path).text.value_or(""), path).stack)
      for (const yaml::YamlField& service : stackfile::written_services(*file))
        if (const yaml::YamlValue* own = service.value.get("profiles"))
          for (const yaml::YamlValue& profile : own->items)
            if (std::ranges::count(profiles, profile.text) + std::ranges::count(profiles, "*") > 0)
              services.emplace(service.key, profile.text);
  return services;
}

std::string compose_project_name(const std::vector<std::string>& files, const std::vector<std::string>& env_files,
                                 const std::string& folder, const model::FileLookup& read) {
  std::string written = folder;
  text::VariableScope from_files;
  for (const std::string& file : env_files) compose::add_variables(read(file).text.value_or(""), from_files);
  model::Variables& values = from_files.known;
  for (const std::string& file : files)
    if (const std::optional<yaml::YamlValue> root = yaml::read_yaml(read(file).text.value_or(""), file).root)
      if (const yaml::YamlValue* name = root->get("name"))
        if (const std::optional<docker::Template> parts = docker::parse_template(name->text))
          written = docker::evaluate(*parts, values).text;
  if (const std::string& name = values["COMPOSE_PROJECT_NAME"]; !name.empty()) written = name;

  std::string name;
  for (const char letter : text::lower_case(written))
    if (text::is_ascii_alnum(letter) || ((letter == '-' || letter == '_') && !name.empty())) name += letter;
  return name;
}

void add_needs_of_stores(const rules::Facts& facts, const std::set<std::string>& mounted_elsewhere, ServiceLines& lines,
                         ServiceMounts& mounts) {
  const stackfile::DataPlaces places(facts.stack);
  std::set<std::string> volumes(facts.stack.volumes.begin(), facts.stack.volumes.end());
  for (model::Service service : facts.cluster.services) {
    const bool is_single = !service.is_global() && service.count() == 1;  // Two servers must not share a volume.
    std::vector<std::string> folders;
    if (is_single && !mounted_elsewhere.contains(service.name)) folders = folders_without_volume(service, places);
    for (const std::string& folder : folders) {
      std::string volume = service.name + "-data";
      for (int number = 2; !volumes.insert(volume).second; ++number)
        volume = fmt::format("{}-data-{}", service.name, number);
      mounts[service.name].push_back({fmt::format("{}:{}", volume, folder), kWhyNewVolume});
      service.volumes.emplace_back();
    }
    if (const std::optional<double> seconds = stackfile::short_time_to_recover(service))
      lines[service.name] +=
          fmt::format("healthcheck = {{ start_period = \"{}\" }}  # otherwise Swarm kills a recovery after {:g} s\n",
                      stackfile::kStartPeriodOfStore, *seconds);
  }
}

WrittenPins add_pins(const rules::Facts& facts, const NodesOfServices& running, ServiceLines& lines) {
  advice::Edit pins = file_edits::missing_pins(file_edits::WrittenInput(facts));
  if (pins.labels.empty()) return {};
  std::map<std::string, std::string> known;  // the node for each constraint
  for (const auto& [index, edit] : pins.services)
    if (const auto node = running.find(facts.cluster.services[index].name); node != running.end())
      known.emplace(edit.added.front(), node->second);
  for (advice::NodeLabel& label : pins.labels)
    if (const auto node = known.find(fmt::format("node.labels.{} == true", label.key)); node != known.end())
      label.nodes = {node->second};
  const bool is_guess = known.size() < pins.labels.size();
  WrittenPins written{"# Each label marks the node of some local data, and pins the services that use it.", ""};
  if (is_guess)
    written.labels +=
        " The nodes are guesses.\n"
        "# To keep data that exists, name the machine that has it, such as the one on which Compose ran.";
  written.labels += "\n[cluster.labels]\n";
  for (const advice::NodeLabel& label : pins.labels)
    written.labels += fmt::format("{} = {}\n", TomlLanguage::quote(label.key + "=" + label.value),
                                  file_edits::toml_list(label.nodes));
  std::vector<std::string> names;
  for (const auto& [index, edit] : pins.services) {
    names.push_back(facts.cluster.services[index].name);
    lines[names.back()].insert(
        0, fmt::format("where = {}  # stays with its data\n", TomlLanguage::quote(edit.added.front())));
  }
  written.note = fmt::format("The spec pins {} to ", text::enumerate(names));
  written.note += is_guess ? "a node, and that node is a guess. To keep data that exists, name the machine that has it "
                             "under [cluster.labels]."
                           : "the node on which each runs now.";
  return written;
}

}  // namespace planner::init
