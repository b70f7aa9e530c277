// The client's environment also holds the values of the stack's variables. So options steer the client wherever they
// can: -H overrides DOCKER_HOST, DOCKER_CONTEXT and the current context, and no proxy applies to a Unix socket.
#include "cli/docker/recorder.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <list>
#include <sstream>

#include "cli/docker/empty_swarm.hpp"
#include "cli/docker/engine.hpp"
#include "cli/docker/private_socket.hpp"
#include "cli/process/child.hpp"

namespace cli::inline docker_api {
namespace {

constexpr std::size_t kClientsAtOnce = 8;
constexpr double kSecondsToConvert = 90;  // This includes the wait for the engine's version.

enum class Logins { read, left_out };

std::string own_variable(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

/// Returns the folder of the user's config.json, or an empty string if only the client can find it.
std::string config_folder() {
  const std::string chosen = own_variable("DOCKER_CONFIG"), home = own_variable("HOME");
  if (!chosen.empty()) return std::filesystem::absolute(chosen).string();
  return home.empty() ? "" : home + "/.docker";
}

/// The client reads each -c as a line of CSV.
std::string as_csv_field(const std::string& path) {
  std::string field = "\"";
  for (const char letter : path) field += letter == '"' ? "\"\"" : std::string(1, letter);
  return field + "\"";
}

Command client_command(const ClientRun& run, const std::string& socket, Logins logins) {
  std::vector<std::string> words{find_docker(), "-H", "unix://" + socket, "--tls=false"};
  if (const std::string config = config_folder(); !config.empty()) words.insert(words.end(), {"--config", config});
  words.insert(words.end(), {"stack", "deploy", "--resolve-image", "never"});
  if (logins == Logins::read) words.emplace_back("--with-registry-auth");
  for (const std::string& file : run.files) words.insert(words.end(), {"-c", as_csv_field(file)});
  words.insert(words.end(), {"--", run.stack});

  std::vector<std::string> environment = run.environment;
  std::erase_if(environment, [](const std::string& entry) { return entry.starts_with("DOCKER_TLS_VERIFY="); });
  // The client looks for credential helpers in the PATH.
  if (std::ranges::none_of(environment, [](const std::string& entry) { return entry.starts_with("PATH="); }))
    environment.push_back("PATH=" + own_variable("PATH"));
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
  Conversion(const ClientRun& run, const std::string& socket, Logins logins, Recording& recording)
      : socket_(socket), client_(client_command(run, socket, logins)), recording_(recording) {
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

std::vector<Recording> convert_all(std::span<const ClientRun> runs, Logins logins,
                                   const std::function<std::string()>& api_version) {
  const SocketFolder folder;
  std::vector<Recording> recordings(runs.size());
  std::list<Conversion> running;
  for (std::size_t next = 0; next < runs.size() || !running.empty();) {
    for (; next < runs.size() && running.size() < kClientsAtOnce; ++next)
      running.emplace_back(runs[next], fmt::format("{}/{}", folder.path(), next), logins, recordings[next]);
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
  std::vector<Recording> recordings = convert_all(runs, Logins::read, engine_api_version);
  for (std::size_t i = 0; i < runs.size(); ++i) {
    if (recordings[i].outcome.ok()) continue;
    // Some clients fail if a credential helper does, although a deploy may need no login.
    const Outcome first = std::move(recordings[i].outcome);
    recordings[i] = std::move(convert_all(runs.subspan(i, 1), Logins::left_out, engine_api_version).front());
    if (recordings[i].outcome.ok())
      recordings[i].login_failure = first.timed_out ? "the credential helper did not answer" : first.err;
  }
  return recordings;
}

}  // namespace cli::inline docker_api
