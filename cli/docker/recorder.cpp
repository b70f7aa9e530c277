// The client's environment also holds the values of the stack's variables. So options steer the client wherever they
// can: -H overrides DOCKER_HOST, DOCKER_CONTEXT and the current context, and no proxy applies to a Unix socket.
#include "cli/docker/recorder.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <list>
#include <map>
#include <nlohmann/json.hpp>
#include <sstream>

#include "cli/docker/dial.hpp"
#include "cli/docker/empty_swarm.hpp"
#include "cli/docker/private_socket.hpp"
#include "cli/process/child.hpp"

namespace cli {
inline namespace docker_api {
namespace {

constexpr std::size_t kClientsAtOnce = 8;
constexpr double kSecondsToConvert = 90;  // This includes the wait for the engine's version.

enum class Logins { read, left_out };

/// The client runs once for each of these.
struct Attempt {
  const ClientRun* run;
  Logins logins;
  Recording* recording;
};

/// Returns those of our variables that the stack must not see, but that lead to the user's logins.
std::vector<std::string> withheld_variables(const ClientRun& run) {
  std::vector<std::string> withheld;
  for (const char* name : {"HOME", "PATH"}) {
    const std::string start = std::string(name) + "=", entry = start + own_variable(name);
    if (entry != start && std::ranges::count(run.environment, entry) == 0) withheld.push_back(entry);
  }
  return withheld;
}

/// The client reads each -c as a line of CSV.
std::string as_csv_field(const std::string& path) {
  std::string field = "\"";
  for (const char letter : path) field += letter == '"' ? "\"\"" : std::string(1, letter);
  return field + "\"";
}

void remove_variable(std::vector<std::string>& environment, const std::string& name) {
  std::erase_if(environment, [&](const std::string& entry) { return entry.starts_with(name + "="); });
}

Command client_command(const ClientRun& run, const std::string& socket, Logins logins) {
  std::vector<std::string> words{find_docker(), "-H", "unix://" + socket, "--tls=false"};
  if (const std::string config = own_variable("DOCKER_CONFIG"); !config.empty())
    words.insert(words.end(), {"--config", std::filesystem::absolute(config).string()});
  words.insert(words.end(), {"stack", "deploy", "--resolve-image", "never"});
  if (logins == Logins::read) words.emplace_back("--with-registry-auth");
  for (const std::string& file : run.files) words.insert(words.end(), {"-c", as_csv_field(file)});
  words.insert(words.end(), {"--", run.stack});

  std::vector<std::string> environment = run.environment;
  remove_variable(environment, "DOCKER_TLS_VERIFY");
  if (logins == Logins::read) {
    for (const std::string& entry : withheld_variables(run)) {
      remove_variable(environment, entry.substr(0, entry.find('=')));
      environment.push_back(entry);
    }
  }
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
  Conversion(const Attempt& attempt, const std::string& socket)
      : socket_(socket), client_(client_command(*attempt.run, socket, attempt.logins)), recording_(*attempt.recording) {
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

void convert_all(const std::vector<Attempt>& attempts, const std::function<std::string()>& api_version) {
  if (attempts.empty()) return;
  const SocketFolder folder;
  std::list<Conversion> running;
  for (std::size_t next = 0; next < attempts.size() || !running.empty();) {
    for (; next < attempts.size() && running.size() < kClientsAtOnce; ++next)
      running.emplace_back(attempts[next], fmt::format("{}/{}", folder.path(), next));
    std::vector<pollfd> watched;
    for (const Conversion& each : running) each.watch(watched);
    wait_for_news(std::move(watched));
    running.remove_if([&](Conversion& each) { return each.look_after(api_version); });
  }
}

std::string name_of_service(const RecordedRequest& request) {
  return request.kind == "service" ? nlohmann::json::parse(request.body).value("Name", "") : "";
}

/// Completes a recording that was made without logins.
void add_logins(const Recording& with_logins, Recording& recording) {
  if (!recording.outcome.ok()) return;
  if (!with_logins.outcome.ok()) {
    const Outcome& failed = with_logins.outcome;
    recording.login_failure = failed.timed_out ? "the credential helper did not answer" : failed.err;
    return;
  }
  std::map<std::string, std::string> logins;
  for (const RecordedRequest& request : with_logins.requests) logins[name_of_service(request)] = request.login;
  for (RecordedRequest& request : recording.requests) request.login = logins[name_of_service(request)];
}

}  // namespace

/// One run of the client is usually enough. A second one, without logins, converts the stack if the first had other
/// variables than the stack's, or if it has failed, as some clients do with a broken credential helper.
std::vector<Recording> record_stacks(std::span<const ClientRun> runs,
                                     const std::function<std::string()>& engine_api_version) {
  std::vector<Recording> with_logins(runs.size()), recordings(runs.size());
  std::vector<Attempt> first, second;
  for (std::size_t i = 0; i < runs.size(); ++i) {
    first.push_back({&runs[i], Logins::read, &with_logins[i]});
    if (!withheld_variables(runs[i]).empty()) first.push_back({&runs[i], Logins::left_out, &recordings[i]});
  }
  convert_all(first, engine_api_version);
  for (std::size_t i = 0; i < runs.size(); ++i)
    if (withheld_variables(runs[i]).empty() && !with_logins[i].outcome.ok())
      second.push_back({&runs[i], Logins::left_out, &recordings[i]});
  convert_all(second, engine_api_version);

  for (std::size_t i = 0; i < runs.size(); ++i) {
    if (withheld_variables(runs[i]).empty() && with_logins[i].outcome.ok())
      recordings[i] = std::move(with_logins[i]);
    else
      add_logins(with_logins[i], recordings[i]);
  }
  return recordings;
}

}  // namespace docker_api
}  // namespace cli
