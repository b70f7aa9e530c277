// `docker stack deploy` drops the digest of an image if its registry does not answer. That replaces the tasks, and the
// nodes may know the image only by its digest. So a service never loses a digest here.
#include "planner/operations/deploy/images.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/docker/image_name.hpp"
#include "planner/base/text/ascii.hpp"

namespace planner::deploy {
namespace {

docker::ImageName name_of_image(const std::string& image) {
  docker::ImageName name = docker::parse_image_name(image).value_or(docker::ImageName{"", image, "", ""});
  if (name.tag.empty() && name.digest.empty()) name.tag = "latest";
  return name;
}

bool has_digest(const std::string& image) { return image.find('@') != std::string::npos; }

Lookup in_registry(const std::string& image, const std::string& login) {
  return {"/distribution/" + image + "/json", login};
}

Lookup on_engine(const std::string& image) { return {"/images/" + image + "/json", ""}; }

const LookupAnswer* answer_to(const Lookups& lookups, const Lookup& lookup) {
  const auto found = lookups.find(lookup);
  return found == lookups.end() ? nullptr : &found->second;
}

bool is_found(const LookupAnswer* answer) { return answer != nullptr && answer->is_found; }

bool keeps_tag(const RequestedService& requested, const RunningService* running) {
  return running != nullptr && is_build_of(*running->service.image, *requested.service.image);
}

/// Returns true if the running image stays without a question to its registry.
bool is_settled(const RequestedService& requested, const RunningService* running, Resolve resolve) {
  return keeps_tag(requested, running) && (resolve >= Resolve::changed || has_digest(*requested.service.image));
}

/// Official images are rebuilt often, and a release of the application must not restart its database.
bool keeps_its_build(const RequestedService& requested, const Request& request) {
  const catalogue::Product* product = catalogue::product_served(requested.service);
  return request.resolve == Resolve::by_default && !request.names.contains(requested.name()) && product != nullptr &&
         product->role <= catalogue::Role::coordinator && !model::is_run_once(requested.service);
}

/// Follows github.com/moby/moby client/service_create.go, imageDigestAndPlatforms.
Spec platforms_in(const Spec& answer) {
  Spec platforms;
  for (const Spec& given : list_at(answer, "Platforms")) {
    const std::string system = text_at(given, "os"), architecture = text_at(given, "architecture");
    Spec platform = Spec::object();
    if (!system.empty()) platform["OS"] = system;
    if (!architecture.empty() && !text::same_word(architecture, "arm")) platform["Architecture"] = architecture;
    if (system != "unknown" && architecture != "unknown" &&
        std::count(platforms.begin(), platforms.end(), platform) == 0)
      platforms.push_back(std::move(platform));
  }
  return platforms;
}

ImageChoice image_of_task(const Spec& task_template) {
  return {text_at(task_template, "ContainerSpec/Image"), share(at(task_template, "Placement/Platforms"))};
}

std::optional<ImageChoice> build_in(const RunningService& service, const std::string& image) {
  std::vector<const Spec*> templates{&at(*service.json, "TaskTemplate")};
  if (service.previous) templates.push_back(&at(*service.previous, "TaskTemplate"));
  for (const Task& task : service.tasks)
    if (task.has_run()) templates.push_back(task.json.get());
  const std::string beginning = image.substr(0, image.find('@'));
  for (const Spec* each : templates) {
    const std::string known = text_at(*each, "ContainerSpec/Image");
    if (known.starts_with(beginning) && has_digest(known) && is_build_of(known, image)) return image_of_task(*each);
  }
  return std::nullopt;
}

/// Returns the build that this Swarm has had under the tag, preferably in the same service.
std::optional<ImageChoice> known_build(const std::string& image, const RunningService* running, const Swarm& swarm) {
  if (running != nullptr)
    if (std::optional<ImageChoice> own = build_in(*running, image)) return own;
  for (const auto& [name, service] : swarm.services)
    if (std::optional<ImageChoice> other = build_in(service, image)) return other;
  return std::nullopt;
}

ImageChoice build_in_registry(const std::string& image, const LookupAnswer& answer) {
  const Spec json = parse_spec(answer.text);
  const std::string digest = text_at(json, "Descriptor/digest");
  return {has_digest(image) || digest.empty() ? image : image + "@" + digest, share(platforms_in(json))};
}

/// `found` is the registry's answer, or null if it was not asked.
ImageChoice choose_build(const RequestedService& requested, const Request& request, const Swarm& swarm,
                         const LookupAnswer* found, bool is_on_only_node) {
  const std::string& image = *requested.service.image;
  const RunningService* running = swarm.find_service(requested.name());
  const bool has_tag = keeps_tag(requested, running);
  ImageChoice choice = has_tag ? image_of_task(at(*running->json, "TaskTemplate")) : ImageChoice{image, share({})};
  if (is_settled(requested, running, request.resolve)) return choice;
  const bool stays = has_tag && keeps_its_build(requested, request);
  if (is_found(found) && request.resolve != Resolve::never) {
    ImageChoice newest = build_in_registry(image, *found);
    const bool is_same = has_tag && name_of_image(newest.image).digest == name_of_image(choice.image).digest;
    choice.has_newer_build = stays && !is_same && has_digest(choice.image);
    return stays || is_same ? choice : newest;
  }
  if (stays || is_on_only_node) return choice;
  // The tag may have moved since this Swarm had it, so a remembered build only stands in for a lookup that has failed.
  const bool has_failed = found != nullptr && request.resolve != Resolve::never;
  if (!has_tag && !has_failed) return choice;
  const std::optional<ImageChoice> known = has_tag ? choice : known_build(image, running, swarm);
  choice = known.value_or(choice);
  choice.is_known = known.has_value();
  if (has_failed) choice.failure = found->text;
  return choice;
}

}  // namespace

Lookups lookups_for(const Request& request, const Swarm& swarm) {
  Lookups lookups;
  for (const RequestedStack& stack : request.stacks)
    for (const RequestedService& requested : stack.services) {
      const std::string& image = *requested.service.image;
      if (!request.has(requested) || !docker::parse_image_name(image)) continue;
      const RunningService* running = swarm.find_service(requested.name());
      const bool has_login = !requested.login.empty();
      if (has_login && request.with_registry_auth && running != nullptr) lookups[in_registry(image, requested.login)];
      const bool is_created = running == nullptr || model::is_run_once(requested.service);
      if (request.resolve == Resolve::never || (is_settled(requested, running, request.resolve) && !is_created))
        continue;
      lookups[in_registry(image, requested.login)];
      if (swarm.nodes.size() == 1) lookups[on_engine(image)];
      const bool has_pulled = !is_created && keeps_tag(requested, running) && has_digest(*running->service.image);
      if (has_login && !request.with_registry_auth && !has_pulled) lookups[in_registry(image, "")];
    }
  return lookups;
}

ImageChoice choose_image(const RequestedService& requested, const Request& request, const Swarm& swarm,
                         const Lookups& lookups) {
  const std::string& image = *requested.service.image;
  const LookupAnswer* with_login = answer_to(lookups, in_registry(image, requested.login));
  const LookupAnswer* without = answer_to(lookups, in_registry(image, ""));
  ImageChoice choice = choose_build(requested, request, swarm, is_found(without) ? without : with_login,
                                    is_found(answer_to(lookups, on_engine(image))));
  choice.accepts_login = !requested.login.empty() && is_found(with_login);
  choice.needs_login = choice.accepts_login && without != nullptr && !without->is_found;
  return choice;
}

std::string shown_image(const std::string& image, const std::string& other) {
  constexpr std::size_t kShownOfDigest = std::string_view("@sha256:").size() + 12;
  const std::string name = image.substr(0, image.find('@'));
  return name == other.substr(0, other.find('@')) ? image.substr(0, name.size() + kShownOfDigest) : name;
}

bool is_build_of(const std::string& running, const std::string& requested) {
  const docker::ImageName present = name_of_image(running), wanted = name_of_image(requested);
  return has_same_repository(running, requested) && present.tag == wanted.tag &&
         (wanted.digest.empty() || wanted.digest == present.digest);
}

bool has_same_repository(const std::string& first, const std::string& second) {
  return has_same_registry(first, second) && name_of_image(first).path == name_of_image(second).path;
}

bool has_same_registry(const std::string& first, const std::string& second) {
  return name_of_image(first).registry == name_of_image(second).registry;
}

}  // namespace planner::deploy
