// Drafts the edits that remove a service from the user's files, and that name its replacement.
#include <fmt/format.h>

#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/path.hpp"
#include "planner/edits/file_edits/draft_steps.hpp"
#include "planner/edits/file_edits/mount_index.hpp"
#include "planner/input/stackfile/moved_service.hpp"

namespace planner::file_edits {
namespace {

/// Returns the first and the last zone, which share the fewest failure domains.
std::vector<std::string> outer_zones(const model::Topology& topology) {
  std::vector<std::string> zones;
  for (const model::Place& place : topology.places)
    if (place.level == model::Level::zone && !place.edge) zones.push_back(place.id);
  return zones.size() < 2 ? zones : std::vector{zones.front(), zones.back()};
}

/// The first file with the service gets a comment that names `new_file`, unless that is empty.
void take_out(const WrittenInput& input, const model::Service& service, const std::string& new_file, Draft& draft) {
  const model::ServiceOrigin origin = model::origin_of(input.cluster, service);
  for (const int file : input.files_of_stack(service.stack)) {
    if (input.definition(file, "services", origin.key) == nullptr) continue;
    const bool names_it = file == origin.file && !new_file.empty();
    const std::string& name = input.cluster.compose_source.files[at(file)];
    draft.stacks[file].push_back({{"services", origin.key},
                                  std::nullopt,
                                  names_it ? stackfile::comment_on_moved({origin.key, new_file}, name) : ""});
    draft.summary[file].push_back({"removed ", origin.key});
  }
  if (!input.is_in_spec(service)) return;
  if (service.where.file < 0)
    draft.obstacle = fmt::format("{} has a table in {}, which swarmplan does not edit", origin.key,
                                 input.cluster.bases[at(-service.where.file - 1)]);
  draft.spec.push_back({{toml_text::KeyChange::Kind::remove, input.keys_in_spec(service)}});
  draft.summary[0].push_back({"removed ", origin.key});
}

/// Warns of other services that mount the data of the replaced service. A backup job would go on saving the old files.
void note_other_mounts(const WrittenInput& input, std::size_t replaced, Draft& draft) {
  const model::Service& service = input.cluster.services[replaced];
  const MountIndex& mounts = input.mounts();
  for (const ServiceMount& own : mounts.of_service(replaced)) {
    const stackfile::MountData data = input.index.data_places().of(service, *own.mount);
    if (data.reach == stackfile::DataReach::none && !data.certificates) continue;
    const std::string words = fmt::format(" the old data of {0}, to which the new {0} does not write.", service.name);
    for (const ServiceMount* other : own.path.empty() ? mounts.of_volume(*own.mount->source) : mounts.under(own.path))
      if (other->service != replaced)
        draft.left_behind.push_back(
            {"", input.cluster.services[other->service].name, " still mounts" + words, " still mount" + words});
  }
}

void add_managed_database(const WrittenInput& input, const advice::Replacement& replacement, Draft& draft) {
  const auto set = [&](const char* key, std::string value) {
    draft.spec.push_back({{toml_text::KeyChange::Kind::set, {"database", key}, {std::move(value)}}});
  };
  take_out(input, input.cluster.services[replacement.service], "", draft);
  set("engine", toml_texts({std::string(replacement.engine)}).front());
  set("hosting", R"("managed")");
  set("regions", toml_list(outer_zones(input.cluster.topology)));
  set("failover", R"("automatic")");
}

void list_new_files(const model::Cluster& cluster, const model::StackSource& stack,
                    const std::vector<std::string>& new_files, Draft& draft) {
  std::vector<std::string> keys{"stacks", stack.name, stack.as_written ? "files" : "compose"}, files;
  if (stack.of_cluster) keys = {"stack", "compose"};
  for (const std::size_t file : stack.files)  // A list replaces that of a base, so it must repeat it.
    if (cluster.compose[file].where.file < 0) files.push_back(cluster.compose[file].name);
  files.insert(files.end(), new_files.begin(), new_files.end());
  draft.summary[0].push_back({"added ", new_files.size() == 1 ? "the new file" : "the new files",
                              " to " + (stack.of_cluster ? "compose" : "the stack " + stack.name)});
  draft.spec.push_back({{toml_text::KeyChange::Kind::append, std::move(keys), toml_texts(files)}});
}

}  // namespace

std::string path_of_folder(const WrittenInput& input, const advice::RecipeUse& recipe) {
  const std::string& spec = input.facts.file;
  return text::path_from(input.cluster.has_given_stacks() ? "" : spec.substr(0, spec.rfind('/') + 1), recipe.folder);
}

void draft_replacements(const WrittenInput& input, const advice::Edit& change, Draft& draft) {
  const model::Cluster& cluster = input.cluster;
  if (change.managed) add_managed_database(input, *change.managed, draft);

  std::map<const model::StackSource*, std::vector<std::string>> new_files;
  for (const advice::RecipeUse& recipe : change.recipes) {
    const std::string file = fmt::format("/{}", stackfile::kRecipeStackFile);
    take_out(input, cluster.services[recipe.replacement.service], path_of_folder(input, recipe) + file, draft);
    note_other_mounts(input, recipe.replacement.service, draft);
    new_files[model::find_stack(cluster, cluster.services[recipe.replacement.service].stack)].push_back(recipe.folder +
                                                                                                        file);
  }
  if (!cluster.is_planned()) return;
  for (const auto& [stack, files] : new_files) list_new_files(cluster, *stack, files, draft);
}

}  // namespace planner::file_edits
