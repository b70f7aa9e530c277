// The client's environment also holds the values of the stack's variables. So options steer the client wherever they
// can: -H overrides DOCKER_HOST, DOCKER_CONTEXT and the current context, and no proxy applies to a Unix socket.
#include "cli/docker/recorder.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <functional>
#include <list>
#include <nlohmann/json.hpp>
#include <sstream>
#include <string>

#include "cli/console/error.hpp"
#include "cli/docker/dial.hpp"
#include "cli/docker/http.hpp"
#include "cli/docker/private_socket.hpp"
#include "cli/process/child.hpp"

namespace cli {
namespace {

inline namespace docker_api {}  // namespace docker_api

inline namespace docker_api {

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

/// Answers as a Swarm without any stack would, so that the client creates every object. Whatever the stack declares as
/// external exists. Adds what the request creates or asks for to the recording.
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

}  // namespace

inline namespace docker_api {
namespace {

constexpr std::size_t kClientsAtOnce = 8;
constexpr double kSecondsToConvert = 90;  // This includes the wait for the engine's version.

/// The client reads each -c as a line of CSV.
std::string as_csv_field(const std::string& path) {
  std::string field = "\"";
  for (const char letter : path) field += letter == '"' ? "\"\"" : std::string(1, letter);
  return field + "\"";
}

void remove_variable(std::vector<std::string>& environment, const std::string& name) {
  std::erase_if(environment, [&](const std::string& entry) { return entry.starts_with(name + "="); });
}

Command client_command(const ClientRun& run, const std::string& socket) {
  std::vector<std::string> words{run.program.empty() ? find_docker() : run.program, "-H", "unix://" + socket,
                                 "--tls=false"};
  if (const std::string config = own_variable("DOCKER_CONFIG"); !config.empty())
    words.insert(words.end(), {"--config", std::filesystem::absolute(config).string()});
  words.insert(words.end(), {"stack", "deploy", "--resolve-image", "never"});
  if (run.with_logins) words.emplace_back("--with-registry-auth");
  for (const std::string& file : run.files) words.insert(words.end(), {"-c", as_csv_field(file)});
  words.insert(words.end(), {"--", run.stack});

  std::vector<std::string> environment = run.environment;
  remove_variable(environment, "DOCKER_TLS_VERIFY");
  return {
      .argv = std::move(words), .environment = std::move(environment), .input = run.input, .directory = run.directory};
}

/// Removes the notice about --detach, which clients from 26 on print. Older ones refuse that option.
std::string without_notice(const std::string& errors) {
  std::string kept;
  std::istringstream lines(errors);
  for (std::string line; std::getline(lines, line);)
    if (line.find("--detach=false") == std::string::npos) kept += line + "\n";
  return kept;
}

/// One run of the client, with a socket of its own.
class Conversion {
 public:
  Conversion(const ClientRun& run, const std::string& socket, Recording& recording)
      : socket_(socket), client_(client_command(run, socket)), recording_(recording) {
    client_.end_input();
  }

  void watch(std::vector<pollfd>& watched) const {
    socket_.watch(watched);
    client_.watch(watched);
  }

  /// Returns true when the recording is complete.
  bool look_after(const std::function<std::string()>& api_version) {
    socket_.serve([&](const HttpRequest& request) { return answer_as_empty_swarm(request, api_version, recording_); });
    if (now() >= end_) {
      client_.outcome().timed_out = true;
      client_.kill();
    }
    if (!client_.look_after()) return false;
    recording_.outcome = std::move(client_.outcome());
    recording_.outcome.err = without_notice(recording_.outcome.err);
    return true;
  }

 private:
  PrivateSocket socket_;
  Child client_;
  Recording& recording_;
  double end_ = now() + kSecondsToConvert;
};

std::vector<Recording> convert_all(std::span<const ClientRun> runs, const SocketFolder& folder,
                                   const std::function<std::string()>& api_version) {
  std::vector<Recording> recordings(runs.size());
  std::list<Conversion> running;
  for (std::size_t next = 0; next < runs.size() || !running.empty();) {
    for (; next < runs.size() && running.size() < kClientsAtOnce; ++next)
      running.emplace_back(runs[next], fmt::format("{}/{}", folder.path(), next), recordings[next]);
    std::vector<pollfd> watched;
    for (const Conversion& each : running) each.watch(watched);
    wait_for_news(std::move(watched));
    running.remove_if([&](Conversion& each) { return each.look_after(api_version); });
  }
  return recordings;
}

}  // namespace

std::vector<Recording> record_stacks(std::span<const ClientRun> runs,
                                     const std::function<std::string()>& engine_api_version) {
  if (runs.empty()) return {};
  const std::vector<std::string> places = places_for_sockets();
  for (const std::string& place : places) {
    const SocketFolder folder(place);
    std::vector<Recording> recordings = convert_all(runs, folder, engine_api_version);
    const auto misses_socket = [&](const Recording& recording) {
      return !recording.has_connected && recording.outcome.err.find(folder.path()) != std::string::npos;
    };
    // Such a stack would seem to have no services, and --prune would remove them all.
    if (std::ranges::any_of(recordings, [](const Recording& each) { return each.outcome.ok() && !each.has_connected; }))
      throw Error(ExitCode::machine,
                  "the program docker in PATH has ignored its option -H; put Docker's own client first");
    if (std::ranges::none_of(recordings, misses_socket)) return recordings;
  }
  throw Error(ExitCode::machine,
              fmt::format("the Docker client cannot reach a socket in {}, which it needs to convert the stack; name a "
                          "folder in TMPDIR that it can see",
                          fmt::join(places, " or ")));
}

ClientRun run_for_login(const std::string& image) {
  const nlohmann::json stack{{"version", "3.8"}, {"services", {{"login", {{"image", image}}}}}};
  return {
      .stack = "login", .files = {"-"}, .input = stack.dump(), .environment = own_environment(), .with_logins = true};
}

}  // namespace docker_api
}  // namespace cli
