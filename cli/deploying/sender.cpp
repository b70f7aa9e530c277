// Swarm accepts an update only with the present version of its object. That version also changes with the status of a
// service, so a refused update is sent again as long as the spec is still the one that was compared.
#include "cli/deploying/sender.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "cli/process/process.hpp"
#include "planner/base/docker/content_name.hpp"

namespace cli {
inline namespace deploying {
namespace {

using planner::deploy::Action;
using planner::deploy::Reread;

constexpr int kMostAttempts = 10;
constexpr int kBadRequest = 400, kNotFound = 404, kConflict = 409;

std::string path_of_object(const planner::live::Object& object) {
  return fmt::format("/{}s/{}", object.kind, url_encoded(object.id));
}

/// Docker's messages about secrets, and about the services that use them, contain their full names.
std::string without_digests(std::string_view message) {
  std::string result;
  while (!message.empty()) {
    const std::string_view word = message.substr(0, std::max<std::size_t>(message.find_first_of(" '\":,"), 1));
    result += planner::docker::masked_secret_name(word);
    message.remove_prefix(word.size());
  }
  return result;
}

Problem failure_to(std::string_view verb, const std::string& what, const HttpReply& reply, std::string service = "") {
  if (reply.status == 0)
    return {std::move(service),
            fmt::format("The manager did not answer the request to {} {}: {}", verb, what, reply.failure),
            "Run the same command again. It sends only what is still missing."};
  return {std::move(service),
          fmt::format("Docker could not {} {}: {}", verb, what, without_digests(message_of(reply)))};
}

Problem changed_meanwhile(const std::string& service) {
  return {service, fmt::format("Another deploy or a change by hand has changed {} since it was compared.", service),
          "Run the same command again, which compares anew."};
}

}  // namespace

Sender::Sender(Engine& engine, const planner::live::Swarm& swarm) : engine_(engine), swarm_(swarm) {
  for (const auto& [key, object] : swarm.objects) ids_[key] = object.id;
  for (const planner::live::Network& network : swarm.networks)
    if (!network.is_local) ids_[{network.kind, network.name}] = network.id;
}

HttpReply Sender::update_object(const planner::live::Object& running, const std::string& body) {
  const std::string path = path_of_object(running);
  HttpReply reply;
  std::int64_t version = running.version;
  for (int attempt = 0; attempt < kMostAttempts; ++attempt) {
    reply = engine_.ask({fmt::format("{}/update?version={}", path, version), "POST", body});
    if (reply.ok()) break;
    const HttpReply present = engine_.ask({path});
    const std::int64_t present_version = planner::deploy::version_in_answer(present.body);
    if (!present.ok() || std::exchange(version, present_version) == present_version) break;
  }
  return reply;
}

std::optional<Problem> Sender::compare_secret(const planner::deploy::RequestedStack& stack,
                                              const planner::deploy::ObjectChange& secret) {
  const HttpReply reply = update_object(*secret.running, planner::deploy::body_of_secret_probe(secret));
  if (reply.status == kBadRequest) return planner::deploy::other_content(stack, secret.object());
  if (!reply.ok()) return failure_to("compare", "the " + secret.object().shown(), reply);
  return std::nullopt;
}

std::optional<Problem> Sender::send(const planner::deploy::ObjectChange& change) {
  const planner::live::Object& object = change.object();
  const std::string what = "the " + object.shown();
  if (change.action == Action::remove) {
    const HttpReply reply = engine_.ask({path_of_object(object), "DELETE"});
    if (!reply.ok() && reply.status != kNotFound) return failure_to("remove", what, reply);
  } else if (change.action == Action::update) {
    const HttpReply reply = update_object(*change.running, planner::deploy::body_of_object(object));
    if (!reply.ok()) return failure_to("update", what, reply);
  } else if (!ids_.contains({object.kind, object.name})) {  // An earlier stack may declare the same.
    const HttpReply reply =
        engine_.ask({"/" + object.kind + "s/create", "POST", planner::deploy::body_of_object(object)});
    if (!reply.ok()) return failure_to("create", what, reply);
    ids_[{object.kind, object.name}] = planner::deploy::id_in_answer(reply.body);
  }
  return std::nullopt;
}

HttpRequest Sender::request_for(const planner::deploy::ServiceChange& change, std::string path) const {
  HttpRequest request{std::move(path), "POST", planner::deploy::body_of_service(change, ids_)};
  if (!change.login.empty()) request.headers = {{"X-Registry-Auth", change.login}};
  return request;
}

std::optional<Problem> Sender::remove_service(const std::string& name, const std::string& id) {
  const HttpReply reply = engine_.ask({"/services/" + url_encoded(id), "DELETE"});
  if (reply.status == kNotFound) return changed_meanwhile(name);
  if (!reply.ok()) return failure_to("remove", name, reply, name);
  return std::nullopt;
}

std::optional<Problem> Sender::await_removal(const planner::live::RunningService& removed, double limit) {
  const auto has_stopped = [&](const planner::live::Task& task) {
    if (!planner::live::is_seen_running(task, swarm_)) return true;
    const HttpReply reply = engine_.ask({"/tasks/" + url_encoded(task.id)});
    return reply.status == kNotFound || (reply.ok() && !planner::deploy::has_running_state(reply.body));
  };
  if (wait_until(limit, [&] { return std::ranges::all_of(removed.tasks, has_stopped); })) return std::nullopt;
  return Problem{removed.name,
                 fmt::format("{} is removed, but its tasks still run after {} seconds.", removed.name, limit),
                 "Run the same command again when they have stopped."};
}

std::optional<Problem> Sender::create_service(const planner::deploy::ServiceChange& change) {
  const HttpReply reply = engine_.ask(request_for(change, "/services/create"));
  if (reply.ok()) return std::nullopt;
  if (reply.status == kConflict) return changed_meanwhile(change.name());
  Problem problem = failure_to("create", change.name(), reply, change.name());
  // Up to Docker 29.10, the status is 500 for a missing network, so only the words tell.
  if (const std::string words = message_of(reply); words.find("network ") != words.npos && words.ends_with("not found"))
    problem.fix =
        "After docker stack rm, Swarm needs some seconds to remove a network. Then run the same command again.";
  return problem;
}

std::optional<Problem> Sender::update_service(const planner::deploy::ServiceChange& change) {
  const std::string path = "/services/" + url_encoded(change.running->id);
  HttpReply reply;
  std::int64_t version = change.running->version;
  for (int attempt = 0; attempt < kMostAttempts; ++attempt) {
    reply = engine_.ask(request_for(change, fmt::format("{}/update?version={}", path, version)));
    if (reply.ok()) return std::nullopt;
    const HttpReply present = engine_.ask({path});
    if (present.status == kNotFound) return changed_meanwhile(change.name());
    if (!present.ok()) break;
    const Reread reread = planner::deploy::reread_service(change, present.body, swarm_.network_names);
    if (reread.state == Reread::State::as_sent) return std::nullopt;
    if (reread.state == Reread::State::changed) return changed_meanwhile(change.name());
    const bool is_refused = reply.status != 0 && reread.version == version;
    if (is_refused) break;
    version = reread.version;
  }
  return failure_to("update", change.name(), reply, change.name());
}

std::optional<Problem> Sender::send(const planner::deploy::ServiceChange& change) {
  if (change.action == Action::update || change.action == Action::none) return update_service(change);
  if (change.running != nullptr)
    if (std::optional<Problem> problem = remove_service(change.name(), change.running->id)) return problem;
  return change.action == Action::remove ? std::nullopt : create_service(change);
}

}  // namespace deploying
}  // namespace cli
