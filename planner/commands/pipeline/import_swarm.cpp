#include "planner/commands/pipeline/import_swarm.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/application/find_parts.hpp"
#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/print_yaml.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/input/intake/file_kind.hpp"
#include "planner/input/layout/format_spec.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "planner/input/live/docker_output.hpp"
#include "planner/input/live/import_spec.hpp"
#include "planner/input/live/live_stack.hpp"
#include "planner/input/live/read_dump.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/output/report/story/yaml_head.hpp"

namespace planner::pipeline {

namespace {

/// The spec lacks the commands and variables that show who needs a tool or a job. Returns the services for which other
/// settings that it lacks keep the verdict from being a promise.
std::set<std::string> declare_optional(model::Cluster& running) {
  std::set<std::string> doubted;
  std::map<std::string, model::Optional> optional;
  const application::Application all = application::find_parts(running, stackfile::make_stack(running));
  for (const application::Part& part : all.parts)
    if (part.kind == application::PartKind::service) optional.emplace(part.id, part.optional);
  for (std::size_t i = 0; i < running.roles.size(); ++i) {
    model::Service& service = running.services[i];
    const model::ServiceRole& role = running.roles[i];
    if (role.sealed != model::Sealed::no || !role.uncertainty.empty()) doubted.insert(service.name);
    const bool by_image = catalogue::is_tool(service);
    const model::Optional own = optional[service.declared_name()];
    const bool by_other_signs = !by_image && role.optional == model::Optional::tool;  // the spec may have only some
    if (!by_other_signs && own == (by_image ? model::Optional::tool : model::Optional::no)) continue;
    service.labels.insert(service.labels.begin(),
                          {std::string(model::kOptionalLabel), own == model::Optional::no ? "false" : "true"});
  }
  for (const model::DataQuorum& quorum : running.quorums)
    if (!quorum.uncertainty.empty()) doubted.insert(quorum.services.begin(), quorum.services.end());
  return doubted;
}

}  // namespace

std::string imported_spec(const live::Swarm& dump, model::Cluster running) {
  const std::set<std::string> doubted = declare_optional(running);
  const stackfile::DataPlaces places(running.objects.volumes, running.shared);
  stackfile::StorageServers nodes(running.topology);
  for (model::Service& service : running.services) {
    const stackfile::KeptData data = places.of(service);
    const auto is_node = [&](const std::string& server) { return nodes.node_named(server).has_value(); };
    const bool stays = doubted.contains(service.name) || data.exclusive_volume || std::ranges::any_of(data.servers, is_node);
    const stackfile::DataReach reach = stays ? stackfile::DataReach::node : data.reach;
    if (reach == stackfile::DataReach::none && catalogue::database_served(service).empty()) continue;
    // Where the reach is not known, the spec promises the least.
    constexpr std::string_view kWords[] = {"disposable", "all", "node", "region", "zone", "node"};
    std::erase_if(service.labels, [](const model::Pair& label) { return label.name == model::kDataLabel; });
    service.labels.push_back({std::string(model::kDataLabel), std::string(kWords[static_cast<std::size_t>(reach)])});
  }
  return layout::format_spec(live::import_spec(dump, running));
}

Imported import_swarm(std::string_view dump, std::string_view file, const model::InputFiles& inputs) {
  Opened opened = open_dump(dump, file, inputs);
  if (!opened.cluster) return {{}, opened.errors};
  Imported imported{imported_spec(*opened.dump, std::move(*opened.cluster)), {}};
  opened = {};  // its memory is needed
  imported.to_mend = layout::read_cluster(imported.spec, kImportedSpec).findings;
  return imported;
}

WrittenStack write_live_stack(std::string_view dump, std::string_view file, const std::string& name) {
  if (std::optional<text::Finding> refused = intake::refuse_kind(dump, file, intake::Wanted::dump, "--from-live"))
    return {{std::move(*refused)}, {}};
  live::DumpReading reading = live::read_dump(dump, file);
  if (!reading.dump) return {std::move(reading.findings), {}};
  if (!reading.dump->not_shown.empty() || reading.dump->no_leader || live::holds_docker_output(dump))
    return {{{.rule = "unknown-file",
              .message = "a stack file needs all settings of the services, and Docker's tables do not show them",
              .file = std::string(file),
              .help = "swarmplan snapshot prints them"}},
            {}};
  return write_live_stack(*reading.dump, file, name);
}

WrittenStack write_live_stack(const live::Swarm& swarm, std::string_view file, const std::string& name) {
  const live::LiveStack stack = live::live_stack_of(swarm, name);
  if (stack.tree.is_null())
    return {
        {{.rule = "unknown-file",
          .message = fmt::format("no service of this Swarm belongs to the stack {}", text::shortened(name)),
          .file = std::string(file),
          .help = stack.stacks.empty() ? "this Swarm has no stacks" : "its stacks: " + text::enumerate(stack.stacks)}},
        {}};
  std::vector<std::string> head{
      fmt::format("The stack {} as it runs, generated by swarmplan from {}.", name, file),
      fmt::format("Where it came from, this changes {}, and keeps the images that run: docker stack deploy "
                  "--resolve-image changed -c FILE {}",
                  stack.has_all_settings ? "none of its settings" : "only the settings that are listed below",
                  text::shell_word(name))};
  if (!stack.variables.empty())
    head.push_back("Set these variables before the deploy, since the snapshot has no values: " +
                   text::folded(stack.variables, stack.variables.size()));
  if (!stack.missing.empty()) head.emplace_back("Not in this file:");
  for (const std::string& sentence : stack.missing) head.push_back("- " + sentence);
  return {{}, comment_block(head) + yaml_document(stack.tree)};
}

}  // namespace planner::pipeline
