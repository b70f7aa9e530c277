// Swarm creates no folder for a bind mount, mounts no file system on a node, and installs no volume plugin. It rejects
// the tasks that need one.
#include "planner/output/emit/preparation_step.hpp"

#include <map>
#include <set>

#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/output/languages/markdown_text.hpp"
#include "planner/output/report/story/application_words.hpp"

namespace planner::emit {
namespace {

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

Markdown items_of(const MountNeeds::ServicesByThing& things, const Markdown& before, const Markdown& after) {
  Markdown text;
  for (const auto& [thing, services] : things)
    text += Markdown("   - {} {} {} every node that may run {}.\n", before, markdown_code(text::visible_text(thing)),
                     after, text::enumerate({services.begin(), services.end()}));
  return text;
}

Markdown mount_items(const stackfile::Stack& stack) {
  const MountNeeds needs = mount_needs_of(stack);
  return items_of(needs.shared_roots, "Mount the shared storage at", "before Docker starts, on") +
         items_of(needs.network_paths, "Mount the network storage that has", "before Docker starts, on") +
         items_of(needs.paths, "The path", "must exist on") +
         (needs.paths.empty() ? Markdown()
                              : "   - `swarmplan deploy --check` prints the commands that copy or create these paths "
                                "on their nodes.\n") +
         items_of(needs.servers, "The file server", "must export its folder to") +
         items_of(needs.drivers, "Install the volume driver", "on") +
         items_of(needs.external_volumes, "Create the external volume", "on");
}

Markdown network_items(const stackfile::Stack& stack) {
  Markdown text;
  for (const yaml::YamlField& entry : stack.definitions.networks) {
    const stackfile::StackObject network = stackfile::read_object(entry);
    const std::string name = text::visible_text(network.name.is_given() ? *network.name : network.key);
    if (network.external && name != "host" && name != "bridge" && name != "none")
      text += Markdown("   - Create the external network, unless another stack does: {}\n",
                       markdown_code(Shell("docker network create --driver overlay {}", name).text()));
  }
  return text;
}

Markdown image_items(const stackfile::Stack& stack) {
  MountNeeds::ServicesByThing images;
  for (const model::Service& service : stack.services)
    if (service.built) images[*service.image].insert(service.declared_name());
  if (images.empty()) return "";
  return items_of(images, "Build the image", "and push it to a registry, or load it on") +
         "   - A deploy builds nothing. `docker compose build --push` builds and pushes the images that a Compose file "
         "names. A name without a registry means Docker Hub.\n";
}

Markdown condition_items(const rules::Facts& facts) {
  if (!report::has_application(facts.cluster)) return "";
  Markdown text;
  for (const std::string& clause : report::condition_clauses(facts.cluster, facts.application))
    text += Markdown("   - The report holds only if {}.\n", markdown_sentence(clause));
  return text;
}

}  // namespace

Markdown ports_step(std::span<const text::Finding> findings, int number) {
  Markdown items;
  for (const text::Finding& finding : findings) {
    if (finding.rule != "only-port-dropped") continue;
    const std::size_t end = finding.help.find('\n');
    items += Markdown("   {}. To fix that, {}\n\n{}\n", markdown_sentence(finding.message),
                      markdown_sentence(finding.help.substr(0, end)),
                      MarkdownLanguage::fenced("toml", finding.help.substr(end + 1) + "\n", 3));
  }
  return items.empty() ? Markdown() : Markdown("{}. Publish a port:\n\n{}", number, items);
}

Markdown preparation_step(const rules::Facts& facts, int number) {
  const Markdown items =
      image_items(facts.stack) + mount_items(facts.stack) + network_items(facts.stack) + condition_items(facts);
  if (items.empty()) return "";
  return Markdown("{}. Prepare these by hand:\n\n{}\n", number, items);
}

}  // namespace planner::emit
