// Drafts the edits that move volumes and bind mounts to storage that all nodes share.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/catalogue/volume_storage.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/edits/file_edits/draft_steps.hpp"
#include "planner/edits/file_edits/shared_mounts.hpp"
#include "planner/edits/file_edits/shared_paths.hpp"

namespace planner::file_edits {
namespace {

yaml::YamlValue bind_options(const std::string& folder) {
  yaml::YamlValue options = yaml::new_mapping();
  yaml::add(options, "type", yaml::new_text("none"));
  yaml::add(options, "o", yaml::new_text("bind"));
  yaml::add(options, "device", yaml::new_text(folder));
  return options;
}

class StorageKeys {
 public:
  StorageKeys(const WrittenInput& input, const advice::Edit& change, Draft& draft)
      : input_(input), cluster_(input.cluster), root_(change.sharing.root), draft_(draft) {
    for (const advice::RecipeUse& recipe : change.recipes) replaced_.insert(recipe.replacement.service);
  }

  void move_volume(const std::string& name, const std::string& folder) {
    const ServiceMounts mounts = input_.mounts().of_volume(name);
    const model::Service& user = cluster_.services[mounts.front()->service];
    const std::string key = *user.source_in_stack(*mounts.front()->mount);
    const Phrase moved{"moved the volume ", key, " to " + root_, "", "moved the volumes "};

    bool is_defined = false;
    for (const int file : input_.files_of_stack(user.stack))
      if (const yaml::YamlValue* definition = input_.definition(file, "volumes", key)) {
        redefine(file, key, *definition, folder);
        draft_.summary[file].push_back(moved);
        is_defined = true;
      }
    DataMove move{input_.mounts().name_on_node(name), "", folder, {}, !mounts.front()->path.empty()};
    for (const ServiceMount* each : mounts) {
      if (replaced_.contains(each->service)) continue;
      add_user(*each, move);
      if (!is_defined) set_source(*each, folder, moved);
    }
    draft_.moves.push_back(std::move(move));
  }

  void move_path(const std::string& path) {
    const ServiceMounts mounts = input_.mounts().under(path);
    const std::string& written = mounts.front()->written;
    DataMove move{"", written, root_ + "/" + below_root(written)};
    for (const ServiceMount* each : mounts) {
      if (replaced_.contains(each->service)) continue;
      set_source(*each, root_ + "/" + below_root(each->written), {"moved ", written, " to " + root_});
      add_user(*each, move);
    }
    draft_.moves.push_back(std::move(move));
  }

  /// Each list of mounts is one edit.
  void finish() {
    for (const auto& [place, sources] : new_sources_) {
      const model::Service& service = cluster_.services[place.second];
      if (place.first == 0)
        change_mounts_in_spec(service, sources);
      else
        change_mounts_in(place.first, service, sources);
    }
  }

 private:
  using NewSources = std::map<text::SourceRange, std::string>;  // The key is the position of a mount in its file.

  void add_user(const ServiceMount& each, DataMove& move) const {
    const model::Service& service = cluster_.services[each.service];
    move.services.push_back(service.name);
    move.of_several_tasks = move.of_several_tasks || (has_several_tasks(service) && !*each.mount->read_only);
  }

  void redefine(int file, const std::string& key, const yaml::YamlValue& definition, const std::string& folder) {
    std::vector<yaml::KeyChange>& keys = draft_.stacks[file];
    if (definition.find("external") != nullptr) {
      keys.push_back({{"volumes", key, "external"}});
      draft_.left_behind.push_back({"Other stacks that mount the external volume ", key, " do not follow the move.", "",
                                    "Other stacks that mount the external volumes "});
    }
    keys.push_back({{"volumes", key, "name"}, yaml::new_text(volume_name_for(folder))});
    keys.push_back({{"volumes", key, "driver_opts"}, bind_options(folder)});
  }

  void set_source(const ServiceMount& each, const std::string& source, Phrase done) {
    const text::SourceRange& where = each.mount->where;
    new_sources_[{std::max(where.file, 0), each.service}][where] = source;
    draft_.summary[std::max(where.file, 0)].push_back(std::move(done));
  }

  void change_mounts_in(int file, const model::Service& service, const NewSources& sources) {
    const std::string key = model::origin_of(cluster_, service).key;
    const yaml::YamlValue* written = input_.definition(file, "services", key);
    if (written == nullptr || written->get("volumes") == nullptr) return;
    yaml::YamlValue list = *written->get("volumes");
    for (yaml::YamlValue& item : list.items) {
      const auto source = sources.find(item.where);
      if (source == sources.end()) continue;
      if (item.is_scalar())
        item.text = source->second + item.text.substr(source_in(item.text).size());
      else
        yaml::set(item, "source", yaml::new_text(source->second));
    }
    draft_.stacks[file].push_back({{"services", key, "volumes"}, std::move(list)});
  }

  void change_mounts_in_spec(const model::Service& service, const NewSources& sources) {
    std::vector<std::string> list;
    for (const model::Mount& mount : service.volumes) {
      if (mount.where.file > 0) continue;
      if ((mount.type != "bind" && mount.type != "volume") || !mount.other_keys.empty())
        draft_.obstacle = fmt::format("a mount of {} has options that swarmplan cannot write again", service.name);
      const auto source = sources.find(mount.where);
      const std::string from = source == sources.end() ? *service.source_in_stack(mount) : source->second;
      list.push_back((from.empty() ? "" : from + ":") + *mount.target + (*mount.read_only ? ":ro" : ""));
    }
    draft_.spec.push_back(
        {{toml_text::KeyChange::Kind::set_list, input_.keys_in_spec(service, {"volumes"}), toml_texts(list)}});
  }

  const WrittenInput& input_;
  const model::Cluster& cluster_;
  const std::string& root_;
  Draft& draft_;
  std::set<std::size_t> replaced_;  // Recipes replace these services.

  std::map<std::pair<int, std::size_t>, NewSources> new_sources_;  // The key is a file and a service.
};

/// Warns of services with mounts that a Compose profile leaves out of the plan. The Cluster lacks their mounts.
void note_profiles(const WrittenInput& input, Draft& draft) {
  for (const model::LeftOutService& service : input.cluster.compose_source.left_out)
    for (const int file : input.files_of_stack(service.stack))
      if (const yaml::YamlValue* written = input.definition(file, "services", service.name);
          written != nullptr && written->find("volumes") != nullptr)
        draft.left_behind.push_back({"The bound folders of ", service.name,
                                     " did not move, because a profile keeps that service out of the plan.",
                                     " did not move, because profiles keep these services out of the plan."});
}

bool spec_lacks_root(const WrittenInput& input, const std::string& root) {
  const std::vector<std::string>& all = input.cluster.shared;
  const auto end_of_spec = all.end() - std::min(std::ssize(all), std::ssize(input.facts.shared_option));
  return std::none_of(all.begin(), end_of_spec,
                      [&](const std::string& each) { return catalogue::lies_under(root, each); });
}

}  // namespace

void draft_sharing(const WrittenInput& input, const advice::Edit& change, Draft& draft) {
  const advice::Sharing& sharing = change.sharing;
  if (sharing.volumes.empty() && sharing.paths.empty()) return;
  StorageKeys keys(input, change, draft);
  for (const auto& [volume, folder] : sharing.volumes) keys.move_volume(volume, folder);
  for (const auto& [path, folder] : sharing.paths) keys.move_path(path);
  keys.finish();
  if (!sharing.paths.empty()) note_profiles(input, draft);

  if (!input.has_spec() || !spec_lacks_root(input, sharing.root)) return;
  std::vector<std::string> roots = input.cluster.shared;
  roots.resize(input.cluster.shared_of_base);  // The new list replaces that of a base.
  roots.push_back(sharing.root);
  draft.spec.push_back({{toml_text::KeyChange::Kind::append, {"stack", "shared"}, toml_texts(roots)}});
  draft.summary[0].push_back({"named ", sharing.root, " as shared"});
}

}  // namespace planner::file_edits
