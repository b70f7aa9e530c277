// `docker stack deploy` drops the digest of an image if its registry does not answer. That replaces the tasks, and the
// nodes may know the image only by its digest. So a service never loses a digest here.
#include "planner/operations/deploy/images.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/docker/image_name.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/operations/deploy/changes.hpp"

namespace planner::deploy {
namespace {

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

bool has_failed(const LookupAnswer* answer) { return answer != nullptr && !answer->is_found; }

std::vector<const RequestedService*> services_with_images(const Request& request) {
  std::vector<const RequestedService*> services;
  for (const RequestedStack& stack : request.stacks)
    for (const RequestedService& requested : stack.services)
      if (request.has(requested) && docker::parse_image_name(*requested.image)) services.push_back(&requested);
  return services;
}

bool keeps_tag(const RequestedService& requested, const RunningService* running) {
  return running != nullptr && docker::is_build_of(*running->image, *requested.image);
}

/// Returns true if the running image stays without a question to its registry.
bool is_settled(const RequestedService& requested, const RunningService* running, Resolve resolve) {
  return keeps_tag(requested, running) && (resolve >= Resolve::changed || has_digest(*requested.image));
}

/// Official images are rebuilt often, and a release of the application must not restart its database.
bool keeps_its_build(const RequestedService& requested, const Request& request) {
  const catalogue::Product* product = catalogue::product_served(requested);
  return request.resolve == Resolve::by_default && !request.names.contains(requested.name) && product != nullptr &&
         product->role <= catalogue::Role::coordinator && !model::is_run_once(requested);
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
    if (known.starts_with(beginning) && has_digest(known) && docker::is_build_of(known, image))
      return image_of_task(*each);
  }
  return std::nullopt;
}

/// Returns the build that this Swarm has had under the tag, preferably in the same service.
std::optional<ImageChoice> known_build(const std::string& image, const RunningService* running, const Swarm& swarm) {
  if (running != nullptr)
    if (std::optional<ImageChoice> own = build_in(*running, image)) return own;
  for (const RunningService& service : swarm.services)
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
  const std::string& image = *requested.image;
  const RunningService* running = swarm.find_service(requested.name);
  const bool has_tag = keeps_tag(requested, running);
  ImageChoice choice = has_tag ? image_of_task(at(*running->json, "TaskTemplate")) : ImageChoice{image, share({})};
  if (is_settled(requested, running, request.resolve)) return choice;
  const bool stays = has_tag && keeps_its_build(requested, request);
  if (is_found(found) && request.resolve != Resolve::never) {
    ImageChoice newest = build_in_registry(image, *found);
    const bool is_same =
        has_tag && docker::name_of_image(newest.image).digest == docker::name_of_image(choice.image).digest;
    choice.has_newer_build = stays && !is_same && has_digest(choice.image);
    return stays || is_same ? choice : newest;
  }
  if (stays || is_on_only_node) return choice;
  // The tag may have moved since this Swarm had it, so a remembered build only stands in for a lookup that has failed.
  const bool is_unconfirmed = found != nullptr && request.resolve != Resolve::never;
  if (!has_tag && !is_unconfirmed) return choice;
  const std::optional<ImageChoice> known = has_tag ? choice : known_build(image, running, swarm);
  choice = known.value_or(choice);
  choice.is_known = known.has_value();
  if (is_unconfirmed) choice.failure = found->text;
  return choice;
}

}  // namespace

Lookups anonymous_lookups(const Request& request, const Swarm& swarm) {
  Lookups lookups;
  for (const RequestedService* requested : services_with_images(request)) {
    const RunningService* running = swarm.find_service(requested->name);
    const bool is_created = running == nullptr || model::is_run_once(*requested);
    if (request.resolve == Resolve::never || (is_settled(*requested, running, request.resolve) && !is_created))
      continue;
    lookups[in_registry(*requested->image, "")];
    if (swarm.nodes.size() == 1) lookups[on_engine(*requested->image)];
  }
  return lookups;
}

/// Another placement restarts the tasks that have an older login, so that change needs to know whether there is a
/// login.
std::vector<std::string> images_for_logins(const Request& request, const Swarm& swarm, const Lookups& anonymous) {
  std::set<std::string> registries;
  std::vector<std::string> images;
  for (const RequestedService* requested : services_with_images(request)) {
    const LookupAnswer* answer = answer_to(anonymous, in_registry(*requested->image, ""));
    const RunningService* running = swarm.find_service(requested->name);
    const bool may_need_login =
        answer != nullptr
            ? has_failed(answer)
            : running != nullptr && running->previous &&
                  std::ranges::any_of(differences_from_file(*requested, *running, swarm), &Difference::is_in_placement);
    if ((request.with_registry_auth || may_need_login) &&
        registries.insert(docker::name_of_image(*requested->image).registry).second)
      images.push_back(*requested->image);
  }
  return images;
}

Lookups lookups_with_logins(const Request& request, const Swarm& swarm, const Lookups& anonymous) {
  Lookups lookups;
  for (const RequestedService* requested : services_with_images(request)) {
    const std::string login = request.login_for(*requested);
    const LookupAnswer* without = answer_to(anonymous, in_registry(*requested->image, ""));
    // A login that is to be stored is tried first, and must be if it would replace another.
    const bool is_tried =
        request.with_registry_auth && (without != nullptr || swarm.find_service(requested->name) != nullptr);
    if (!login.empty() && (is_tried || has_failed(without))) lookups[in_registry(*requested->image, login)];
  }
  return lookups;
}

ImageChoice choose_image(const RequestedService& requested, const Request& request, const Swarm& swarm,
                         const Lookups& lookups) {
  const std::string &image = *requested.image, login = request.login_for(requested);
  const LookupAnswer* with_login = login.empty() ? nullptr : answer_to(lookups, in_registry(image, login));
  const LookupAnswer* without = answer_to(lookups, in_registry(image, ""));
  ImageChoice choice =
      choose_build(requested, request, swarm, is_found(without) || with_login == nullptr ? without : with_login,
                   is_found(answer_to(lookups, on_engine(image))));
  choice.accepts_login = is_found(with_login);
  choice.needs_login = choice.accepts_login && has_failed(without);
  choice.rejects_login = has_failed(with_login) && is_found(without);
  return choice;
}

std::string shown_image(const std::string& image, const std::string& other) {
  constexpr std::size_t kShownOfDigest = std::string_view("@sha256:").size() + 12;
  const std::string name = image.substr(0, image.find('@'));
  return name == other.substr(0, other.find('@')) ? image.substr(0, name.size() + kShownOfDigest) : name;
}

}  // namespace planner::deploy
