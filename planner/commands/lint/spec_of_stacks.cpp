#include "planner/commands/lint/spec_of_stacks.hpp"

#include <fmt/format.h>

#include <array>

#include "planner/base/docker/env_file.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/commands/pipeline/open_stacks.hpp"
#include "planner/input/layout/format_spec.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "planner/input/live/spec_nodes.hpp"
#include "planner/output/file_edits/draft_steps.hpp"
#include "planner/output/reference/starter_spec.hpp"

namespace planner::lint {
namespace {

constexpr std::string_view kHeadOfStacks = R"(#:schema ./{}
# One Swarm with its stacks. The zones and nodes at the end are examples: enter your own.
# What each stack survives: swarmplan report
# Mistakes and risks:       swarmplan lint .

[goals]  # lint reports a missed goal as an error
survive = {{ zone = 1 }}  # the managers keep their quorum if any one zone fails
# application = {{ zone = 1 }}  # and every stack works, unless it has optional = true

[defaults.managers]
availability = "active"  # the managers run tasks too

[stack]
variables = "deploy"  # deploy.sh fills in the variables, from the shell or else from a stack's env_file
# If all nodes mount network storage, name its folder:
# shared = "/mnt/shared"

# Each name must be the one that `docker stack ls` shows. Under another name, a stack starts with empty volumes.
)";

constexpr std::size_t kExampleZones = 3;

std::string node_line(const model::Node& node, const model::Pool& pool) {
  std::string line = fmt::format(R"(  {{ hostname = "{}", role = "{}")", node.id, model::name_of(pool.role));
  if (!pool.arch.empty()) line += ", arch = " + toml_text::TomlLanguage::quote(pool.arch);
  if (pool.os != "linux") line += ", os = " + toml_text::TomlLanguage::quote(pool.os);
  live::Entries generic;
  for (const auto& [kind, amount] : pool.generic) generic.emplace_back(kind, toml_text::Toml("{}", amount));
  if (!generic.empty()) line += ", generic = " + live::inline_table(generic).text();
  if (!pool.labels.empty()) line += ", labels = " + live::inline_labels(pool.labels).text();
  return line + " },\n";
}

/// Deals the nodes out to the zones, role by role.
std::string zones_with(const model::Topology& topology) {
  std::array<std::string, kExampleZones> zones;
  std::map<model::Role, std::size_t> dealt;
  bool has_place_label = false;
  for (model::Node node : topology.nodes) {
    const model::Pool& pool = topology.pools[node.pool];
    if (!layout::kHostName.accepts(node.id))
      node.id = fmt::format("example-{}-{}", model::name_of(pool.role), dealt[pool.role]);
    zones[dealt[pool.role]++ % kExampleZones] += node_line(node, pool);
    for (const auto& [key, value] : pool.labels)
      has_place_label = has_place_label || text::is_listed(key, " group rack region role zone ");
  }
  if (const std::size_t managers = dealt[model::Role::manager]; managers % 2 == 0)
    zones[managers % kExampleZones] += "  { hostname = \"example-manager\", role = \"manager\" },\n";

  std::string text = has_place_label
                         ? "[cluster]\nplace_labels = false  # the stacks use their own labels for places or roles\n\n"
                         : "";
  text += "# These example nodes have the names and labels that the constraints ask for.";
  for (std::size_t i = 0; i < kExampleZones; ++i)
    text += fmt::format("\n[fra.{}]\nnodes = [\n{}]\n", "abc"[i], zones[i]);
  return text;
}

std::string example_zones(const FoundStacks& found, const model::FileLookup& read) {
  model::InputFiles inputs{read, {}};
  for (const StackFiles& stack : found.stacks)
    for (const std::string& file : stack.files)
      inputs.stacks.push_back({file, read(file).text.value_or(""), stack.stack});
  if (const pipeline::Opened opened = pipeline::open_stacks(std::nullopt, "", inputs); opened.cluster)
    if (std::string zones = zones_with(opened.cluster->topology); layout::read_cluster(zones, "example.toml").cluster)
      return zones;
  return "[fra.a]\nmanagers = 1\nworkers = 1\n\n[fra.b]\nmanagers = 1\nworkers = 1\n\n[fra.c]\nmanagers = 1\nworkers = "
         "1\n";
}

}  // namespace

std::string spec_of_stacks(const FoundStacks& found, const model::FileLookup& read) {
  std::string spec = fmt::format(kHeadOfStacks, reference::kStarterSchemaFile);
  for (const StackFiles& stack : found.stacks) {
    spec += fmt::format(
        "[stacks.{}]\nfiles = {}\n", stack.stack,
        stack.files.size() == 1 ? file_edits::toml_texts(stack.files).front() : file_edits::toml_list(stack.files));
    const std::string env_file = text::folder_of(stack.files.front()) + ".env";
    if (const std::optional<std::string> values = read(env_file).text;
        values && !docker::read_env_file(*values).trouble)
      spec += fmt::format("env_file = {}\n", file_edits::toml_texts({env_file}).front());
    spec += '\n';
  }
  for (const auto& [why, files] : found.skipped) {
    spec += fmt::format("# Skipped ({}):\n", why);
    for (const std::string& file : files) spec += fmt::format("#   {}\n", text::visible_text(file));
    spec += '\n';
  }
  return layout::format_spec(spec + example_zones(found, read));
}

}  // namespace planner::lint
