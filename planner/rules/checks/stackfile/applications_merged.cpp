// Reports compose files that the spec merges into one stack, although they look like separate applications.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/base/docker/image_name.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/input/stackfile/read_stack.hpp"
#include "planner/input/stackfile/recipe_copy.hpp"
#include "planner/input/stackfile/stack_names.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::applications_merged {
namespace {

bool runs_by_itself(const stackfile::StackFile& file) {
  const auto is_own = [](const model::Service& each) {
    return each.image.is_given() && !stackfile::recipe_copy_of(each);
  };
  return !file.services.empty() && std::ranges::all_of(file.services, is_own);
}

std::string program_of(const model::Service& service) {
  const std::optional<docker::ImageName> image =
      service.image ? docker::parse_image_name(*service.image) : std::nullopt;
  return image ? image->path.substr(image->path.rfind('/') + 1) : "";
}

/// Returns a clause on a service that the later file turns into another program, or an empty string.
std::string replaced_program(const stackfile::StackFile& first, const stackfile::StackFile& later) {
  std::map<std::string_view, std::string> programs;
  for (const model::Service& service : first.services) programs.emplace(service.name, program_of(service));
  for (const model::Service& service : later.services)
    if (const std::string old = programs[service.name], now = program_of(service);
        !old.empty() && !now.empty() && old != now)
      return fmt::format("the one service {} runs {}, and {} is lost", service.name, now, old);
  return "";
}

std::string section_for(const std::string& file) {
  const std::string name = stackfile::stack_name_of_path(file);
  return fmt::format("\n[stacks.{}]\ncompose = {}", name.empty() ? "NAME" : name, toml_text::TomlLanguage::quote(file));
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  if (cluster.stacks.size() != 1 || cluster.stacks.front().files.size() < 2 || cluster.services_unread ||
      cluster.control != model::Control::centralized)
    return {};
  std::optional<stackfile::StackFile> first;
  for (std::size_t i = 0; i < cluster.stacks.front().files.size(); ++i) {
    auto file = stackfile::read_stack_file(cluster.stacks.front().input->texts[i], cluster.compose[i].name).stack;
    if (!file || !runs_by_itself(*file)) continue;
    if (!first) first = file;
    if (stackfile::stack_name_of_path(first->file) == stackfile::stack_name_of_path(file->file)) continue;

    const std::string replaced = replaced_program(*first, *file);
    const std::string folder = text::folder_of(first->file), other = text::folder_of(file->file);
    const bool are_siblings = !folder.starts_with(other) && !other.starts_with(folder);
    if (replaced.empty() && !are_siblings) continue;
    return {{.severity = are_siblings && !replaced.empty() ? text::Severity::warning : text::Severity::info,
             .message = {fmt::format("{} and {} look like two applications, but compose merges them into one stack",
                                     first->file, file->file),
                         replaced.empty() ? "the paths of both begin in " + folder : replaced},
             .where = cluster.compose[i].where,
             .help = "give each a stack of its own, under the name that docker stack ls shows:" +
                     section_for(first->file) + section_for(file->file),
             .has_lines = true}};
  }
  return {};
}

}  // namespace planner::rules::applications_merged
