#include "cli/docker/empty_swarm.hpp"

#include <nlohmann/json.hpp>

namespace cli {
inline namespace docker_api {
namespace {

/// These are the parts of /vVERSION/COLLECTION/NAME?QUERY. Only the collection is always there.
struct ApiPath {
  std::string version, collection, name, query;
};

/// Removes and returns the text before the first separator, or all of it.
std::string take_until(std::string& text, char separator) {
  const std::size_t end = text.find(separator);
  std::string taken = text.substr(0, end);
  text.erase(0, end == std::string::npos ? end : end + 1);
  return taken;
}

ApiPath parts_of(std::string target) {
  std::string path = take_until(target, '?');
  ApiPath parts{.version = "", .collection = "", .name = "", .query = std::move(target)};
  take_until(path, '/');
  if (path.starts_with("v1.")) parts.version = take_until(path, '/').substr(1);
  parts.collection = take_until(path, '/');
  parts.name = url_decoded(path);
  return parts;
}

HttpReply json_reply(int status, const nlohmann::json& body) {
  return {status, body.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace)};
}

/// Lists a secret or config for each name in a query such as filters={"name":{"a":true}}.
nlohmann::json objects_named_in(std::string query) {
  take_until(query, '=');
  const nlohmann::json filters = nlohmann::json::parse(url_decoded(query), nullptr, false);
  nlohmann::json objects = nlohmann::json::array();
  if (!filters.contains("name")) return objects;
  for (const auto& name : filters["name"].items())
    objects.push_back({{"ID", name.key()}, {"Spec", {{"Name", name.key()}}}});
  return objects;
}

}  // namespace

HttpReply answer_as_empty_swarm(const HttpRequest& request, const std::function<std::string()>& api_version,
                                Recording& recording) {
  const ApiPath path = parts_of(request.path);
  recording.has_connected = true;
  if (path.collection == "_ping")
    return {.status = 200, .headers = {{"Api-Version", api_version()}, {"Ostype", "linux"}}};
  if (!path.version.empty()) recording.api_version = path.version;
  if (path.collection == "info")
    return json_reply(200, {{"Swarm", {{"LocalNodeState", "active"}, {"ControlAvailable", true}}}});

  if (request.method == "POST" && path.name == "create") {
    const std::string kind = path.collection.substr(0, path.collection.size() - 1);
    recording.requests.push_back({kind, request.body, header_value(request.headers, "X-Registry-Auth")});
    return json_reply(201, {{"ID", kind}});
  }
  if (request.method == "GET" && path.name.empty()) {
    const bool by_name = path.collection == "secrets" || path.collection == "configs";
    return json_reply(200, by_name ? objects_named_in(path.query) : nlohmann::json::array());
  }
  if (request.method == "GET" && path.collection == "networks") {
    return json_reply(200, {{"Name", path.name}, {"Id", path.name}, {"Scope", "swarm"}});
  }
  return json_reply(404, {{"message", request.path + " not found"}});
}

}  // namespace docker_api
}  // namespace cli
