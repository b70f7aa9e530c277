// Sends only GET requests, and gets each object as `docker inspect` does. Leaves out objects that are removed
// meanwhile.
#include "cli/docker/ask_swarm.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "planner/input/intake/large_dump.hpp"
#include "planner/input/live/trouble.hpp"
#include "planner/output/languages/json_text.hpp"

namespace cli {
namespace {

constexpr double kLaterAnswer = 120;                     // seconds, for thousands of objects
constexpr std::size_t kTaskBytesHeldWhole = 20'000'000;  // further tasks are shortened as they arrive

/// The JSON of Docker's objects, by their ids.
using ObjectsById = std::map<std::string, std::string>;

[[noreturn]] void refuse_other_than_json() {
  throw Error(ExitCode::machine, "the Docker Engine answered with something that is not JSON");
}

planner::Json json_in(const std::string& body) {
  planner::Json json = planner::Json::parse(body, nullptr, false);
  if (!json.is_object()) refuse_other_than_json();
  return json;
}

/// Splits a list of objects. It parses one at a time, because a list of tasks can be very long.
ObjectsById objects_in(const std::string& list, const char* id = "ID") {
  ObjectsById objects;
  const auto take = [&](int depth, planner::Json::parse_event_t event, const planner::Json& object) {
    if (depth != 1 || event != planner::Json::parse_event_t::object_end) return true;
    if (object.contains(id) && object[id].is_string()) objects[object[id].get<std::string>()] = object.dump();
    return false;
  };
  if (planner::Json::parse(list, take, false).is_discarded()) refuse_other_than_json();
  return objects;
}

void append_objects(ObjectsById objects, std::vector<std::string>& answers) {
  for (auto& [id, object] : objects) answers.push_back(std::move(object));
}

/// Hands over the answers to GET requests for objects that may have been removed.
void get_existing(Engine& engine, std::span<const std::string> paths, const std::function<void(HttpReply)>& take,
                  const std::function<void(std::string_view)>& take_body = {}) {
  constexpr int kNotFound = 404;
  std::vector<HttpRequest> requests;
  for (const std::string& path : paths)
    requests.push_back({.path = path, .limit = kLaterAnswer, .take_body = take_body});
  std::optional<HttpReply> failure;
  engine.ask_each(requests, [&](HttpReply reply) {
    if (reply.ok())
      take(std::move(reply));
    else if (reply.status != kNotFound && !failure)
      failure = std::move(reply);
  });
  if (failure) engine.refuse(*failure);
}

/// Returns the answers to GET requests that must all succeed.
std::vector<std::string> get_all(Engine& engine, const std::vector<std::string>& paths, double limit = kLaterAnswer) {
  std::vector<HttpRequest> requests;
  for (const std::string& path : paths) requests.push_back({.path = path, .limit = limit});
  std::vector<std::string> bodies;
  for (HttpReply& reply : engine.ask(requests)) {
    if (!reply.ok()) engine.refuse(reply);
    bodies.push_back(std::move(reply.body));
  }
  return bodies;
}

/// Asks for each of the listed objects, because a list has less. `pattern` is a path with {} for the id.
std::vector<std::string> inspect_each(Engine& engine, const ObjectsById& listed, std::string_view pattern) {
  std::vector<std::string> paths, objects;
  for (const auto& [id, object] : listed) paths.push_back(fmt::format(fmt::runtime(pattern), url_encoded(id)));
  get_existing(engine, paths, [&](HttpReply reply) { objects.push_back(std::move(reply.body)); });
  return objects;
}

/// Returns the path for the tasks of a "service" or a "node" that have one of these desired states, or for all.
std::string path_of_tasks(const char* kind, const std::string& id, const std::vector<std::string>& desired = {}) {
  planner::Json filters{{kind, {{id, true}}}};
  for (const std::string& state : desired) filters["desired-state"][state] = true;
  return "/tasks?filters=" + url_encoded(filters.dump());
}

ObjectsById get_tasks(Engine& engine, std::span<const std::string> paths) {
  ObjectsById tasks;
  std::size_t bytes = 0;
  std::string whole;
  planner::intake::LargeDump shortened;
  const auto take_piece = [&](std::string_view piece) {
    whole += piece;
    bytes += piece.size();
    if (bytes > kTaskBytesHeldWhole) shortened.add(std::exchange(whole, {}));
  };
  const auto end_list = [&](const HttpReply&) {
    tasks.merge(objects_in(std::exchange(shortened, {}).finish() + std::exchange(whole, {})));
  };
  get_existing(engine, paths, end_list, take_piece);
  return tasks;
}

/// Adds the tasks that are meant to run, and of those that have ended only the ones that a report needs: the whole
/// history is several times as large. `answers` has the nodes.
void add_tasks(Engine& engine, const ObjectsById& services, const std::vector<std::string>& with_history,
               std::vector<std::string>& answers) {
  const auto has_history = [&](const std::string& id) { return std::ranges::count(with_history, id) > 0; };
  std::vector<std::string> paths;
  for (const auto& [id, service] : services)
    paths.push_back(has_history(id) ? path_of_tasks("service", id)
                                    : path_of_tasks("service", id, {"running", "ready"}));
  ObjectsById tasks = get_tasks(engine, paths);
  for (auto& [id, task] : tasks) answers.push_back(std::move(task));

  const planner::live::Trouble trouble = planner::live::trouble_in(answers);
  paths.clear();
  for (const std::string& id : trouble.services)
    if (!has_history(id)) paths.push_back(path_of_tasks("service", id, {"shutdown"}));
  for (const std::string& id : trouble.nodes) paths.push_back(path_of_tasks("node", id, {"shutdown"}));
  ObjectsById ended = get_tasks(engine, paths);
  std::erase_if(ended, [&](const auto& task) { return tasks.contains(task.first); });
  append_objects(std::move(ended), answers);
}

bool has_cluster_mount(const std::string& service) { return service.find(R"("Type":"cluster")") != std::string::npos; }

ObjectsById get_cluster_volumes(Engine& engine) {
  planner::Json list = json_in(get_all(engine, {"/volumes"}).front());
  ObjectsById volumes = objects_in(list["Volumes"].dump(), "Name");
  std::erase_if(volumes,
                [](const auto& volume) { return !planner::Json::parse(volume.second).contains("ClusterVolume"); });
  return volumes;
}

/// Returns the settings of the Swarm and the manager's time.
std::vector<std::string> cluster_in(const std::string& body) {
  planner::Json info = json_in(body);
  const planner::Json& swarm = info["Swarm"];
  return {swarm.contains("Cluster") ? swarm["Cluster"].dump() : "null",
          planner::Json{{"SystemTime", info["SystemTime"]}}.dump()};
}

}  // namespace

planner::report::Snapshot ask_swarm(const std::string& context, bool environment, bool in_memory) {
  Engine engine(context);
  // This request goes alone, because without a leader each one takes 20 seconds to fail.
  const std::string nodes = get_all(engine, {"/nodes"}, HttpRequest().limit).front();
  const std::string swarm_networks = "/networks?filters=" + url_encoded(R"({"scope":{"swarm":true}})");
  const std::vector<std::string> lists =
      get_all(engine, {"/info", "/services", swarm_networks, "/secrets", "/configs"});
  const std::string &info = lists[0], &service_list = lists[1], &networks = lists[2], &secrets = lists[3],
                    &configs = lists[4];
  const ObjectsById listed_services = objects_in(service_list);

  std::vector<std::string> answers = cluster_in(info);
  append_objects(objects_in(nodes), answers);
  const std::vector<std::string> services = inspect_each(engine, listed_services, "/services/{}?insertDefaults=true");
  answers.insert(answers.end(), services.begin(), services.end());
  if (std::ranges::any_of(services, has_cluster_mount)) append_objects(get_cluster_volumes(engine), answers);
  add_tasks(engine, listed_services, planner::report::services_with_history({&service_list, 1}), answers);
  for (std::string& network : inspect_each(engine, objects_in(networks, "Id"), "/networks/{}"))
    answers.push_back(std::move(network));
  append_objects(objects_in(secrets), answers);
  append_objects(objects_in(configs), answers);

  planner::report::Snapshot snapshot = planner::report::make_snapshot(answers, environment, in_memory);
  if (snapshot.text.empty()) refuse_other_than_json();
  return snapshot;
}

}  // namespace cli
