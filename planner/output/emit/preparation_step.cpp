// Writes the steps of NEXT.md for what no script prepares. Swarm creates no folder for a bind mount, mounts no file
// system on a node, and installs no volume plugin. It rejects the tasks that need one.
#include <map>
#include <set>

#include "embedded/data.md.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/output/emit/next_steps.hpp"
#include "planner/output/report/story/application_words.hpp"
#include "planner/rules/rule.hpp"

namespace planner::emit {
namespace {

namespace data_md = embedded::data_md;

/// Each map leads from the name of a prerequisite to the services that need it.
struct MountNeeds {
  using ServicesByThing = std::map<std::string, std::set<std::string>>;
  ServicesByThing shared_roots, network_paths, paths, servers, drivers, external_volumes;
};

MountNeeds mount_needs_of(const stackfile::Stack& stack) {
  const stackfile::DataPlaces places(stack);
  std::map<std::string, stackfile::StackObject> volumes;
  for (const yaml::YamlField& entry : stack.definitions.volumes) volumes[entry.key] = stackfile::read_object(entry);
  MountNeeds needs;
  for (const model::Service& service : stack.services)
    for (const model::Mount& mount : service.volumes) {
      const std::string& user = service.declared_name();
      const stackfile::MountData data = places.source_of(service, mount);
      if (!data.shared_root.empty()) needs.shared_roots[data.shared_root].insert(user);
      if (!data.path.empty() && !catalogue::is_on_every_host(data.path) && data.path != data.shared_root)
        (data.basis.empty() ? needs.paths : needs.network_paths)[data.path].insert(user);
      if (!data.server.empty()) needs.servers[data.server].insert(user);
      const auto volume = mount.type == "volume" ? volumes.find(*mount.source) : volumes.end();
      if (volume == volumes.end()) continue;
      const stackfile::StackObject& object = volume->second;
      if (object.external) needs.external_volumes[object.name.is_given() ? *object.name : object.key].insert(user);
      if (!object.driver->empty() && object.driver != "local") needs.drivers[*object.driver].insert(user);
    }
  return needs;
}

template <class Part>
Markdown items_of(const MountNeeds::ServicesByThing& things, Part item) {
  Markdown text;
  for (const auto& [thing, services] : things)
    text += fill_in(item, "name"_is(markdown_code(text::visible_text(thing))),
                    "services"_is(text::enumerate({services.begin(), services.end()})));
  return text;
}

Markdown mount_items(const stackfile::Stack& stack) {
  const MountNeeds needs = mount_needs_of(stack);
  return items_of(needs.shared_roots, data_md::shared_root) + items_of(needs.network_paths, data_md::network_path) +
         items_of(needs.paths, data_md::path) + (needs.paths.empty() ? Markdown() : data_md::create_paths) +
         items_of(needs.servers, data_md::file_server) + items_of(needs.drivers, data_md::volume_driver) +
         items_of(needs.external_volumes, data_md::external_volume);
}

Markdown network_items(const stackfile::Stack& stack) {
  Markdown text;
  for (const yaml::YamlField& entry : stack.definitions.networks) {
    const stackfile::StackObject network = stackfile::read_object(entry);
    const std::string name = text::visible_text(network.name.is_given() ? *network.name : network.key);
    if (network.external && name != "host" && name != "bridge" && name != "none")
      text += fill_in(data_md::external_network,
                      "command"_is(markdown_code(Shell("docker network create --driver overlay {}", name))));
  }
  return text;
}

Markdown image_items(const stackfile::Stack& stack) {
  MountNeeds::ServicesByThing images;
  for (const model::Service& service : stack.services)
    if (service.built) images[*service.image].insert(service.declared_name());
  return images.empty() ? Markdown() : items_of(images, data_md::image) + data_md::build_images;
}

Markdown condition_items(const rules::Facts& facts) {
  if (!report::has_application(facts.cluster)) return "";
  Markdown text;
  for (const std::string& clause : report::condition_clauses(facts.cluster, facts.application))
    text += fill_in(data_md::condition, "condition"_is(markdown_sentence(clause)));
  return text;
}

}  // namespace

void add_ports_step(Guide& guide, std::span<const text::Finding> findings) {
  Markdown items;
  for (const text::Finding& finding : findings) {
    if (rules::id_of(finding) != rules::RuleId::only_port_dropped) continue;
    const std::size_t end = finding.help.find('\n');
    items += fill_in(data_md::port, "problem"_is(markdown_sentence(finding.message)),
                     "fix"_is(markdown_sentence(finding.help.substr(0, end))),
                     "lines"_is(MarkdownLanguage::fenced("toml", finding.help.substr(end + 1) + "\n", 3)));
  }
  if (items.empty()) return;
  guide.add_step(data_md::ports);
  guide.text += items;
}

void add_preparation_step(Guide& guide, const rules::Facts& facts) {
  const Markdown items =
      image_items(facts.stack) + mount_items(facts.stack) + network_items(facts.stack) + condition_items(facts);
  if (!items.empty()) guide.add_step(data_md::preparation, "items"_is(items));
}

}  // namespace planner::emit
