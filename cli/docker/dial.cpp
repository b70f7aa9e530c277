// `docker system dial-stdio` reaches every kind of engine. Over ssh, however, it logs in twice, because it first pings
// on a connection of its own. That doubles the time of a small deploy, so the client's ssh command is run directly.
#include "cli/docker/dial.hpp"

#include <algorithm>
#include <string_view>

#include "cli/console/error.hpp"
#include "planner/base/text/ascii.hpp"

namespace cli {
inline namespace docker_api {
namespace {

std::string program_in_path(const std::string& name) { return find_program(own_variable("PATH"), name); }

bool is_plain_word(std::string_view word) {
  const auto is_plain = [](char letter) {
    return planner::text::is_ascii_alnum(letter) || letter == '.' || letter == '-' || letter == '_';
  };
  return !word.empty() && std::ranges::all_of(word, is_plain);
}

/// Returns the address of the engine that the client would ask, or an empty string if the client does not say.
std::string host_of(const std::string& context, std::vector<std::string> client) {
  const std::string named = own_variable("DOCKER_HOST");
  if (!named.empty() && context.empty() && own_variable("DOCKER_CONTEXT").empty()) return named;

  client.insert(client.end(), {"context", "inspect", "--format", "{{.Endpoints.docker.Host}}"});
  Command inspect{.argv = std::move(client), .environment = own_environment(), .limit = 10};
  // Client 20.10 pings before every command. Without a PATH it finds no ssh, and goes on at once.
  std::erase_if(inspect.environment, [](const std::string& entry) { return entry.starts_with("PATH="); });
  const Outcome outcome = run_program(inspect);
  return outcome.ok() ? outcome.out.substr(0, outcome.out.find('\n')) : "";
}

std::optional<SshHost> parse_ssh_host(const std::string& host) {
  constexpr std::string_view kScheme = "ssh://";
  if (!host.starts_with(kScheme)) return std::nullopt;
  SshHost parsed{.name = host.substr(kScheme.size())};
  if (const std::size_t at = parsed.name.find('@'); at != std::string::npos) {
    parsed.user = parsed.name.substr(0, at);
    parsed.name.erase(0, at + 1);
    if (!is_plain_word(parsed.user)) return std::nullopt;
  }
  if (const std::size_t colon = parsed.name.find(':'); colon != std::string::npos) {
    parsed.port = parsed.name.substr(colon + 1);
    parsed.name.erase(colon);
    if (!is_plain_word(parsed.port)) return std::nullopt;
  }
  return is_plain_word(parsed.name) ? std::optional(std::move(parsed)) : std::nullopt;
}

std::vector<std::string> client_for(const std::string& context) {
  std::vector<std::string> client{find_docker()};
  if (!context.empty()) client.insert(client.end(), {"--context", context});
  return client;
}

}  // namespace

bool has_docker() { return !program_in_path("docker").empty(); }

std::string find_docker() {
  std::string program = program_in_path("docker");
  if (program.empty())
    throw Error(ExitCode::machine, "docker is not in PATH; install the Docker client, or run this on a manager");
  return program;
}

std::optional<SshHost> ssh_host_of(const std::string& context) {
  return parse_ssh_host(host_of(context, client_for(context)));
}

std::optional<std::vector<std::string>> ssh_arguments(const std::string& host) {
  const std::optional<SshHost> parsed = parse_ssh_host(host);
  if (!parsed) return std::nullopt;
  std::vector<std::string> words;
  if (!parsed->user.empty()) words.insert(words.end(), {"-l", parsed->user});
  if (!parsed->port.empty()) words.insert(words.end(), {"-p", parsed->port});
  words.insert(words.end(), {"-T", "--", parsed->name, "docker", "system", "dial-stdio"});
  return words;
}

Command dial_command(const std::string& context) {
  std::vector<std::string> client = client_for(context);
  std::optional<std::vector<std::string>> words = ssh_arguments(host_of(context, client));
  if (const std::string ssh = program_in_path("ssh"); words && !ssh.empty()) {
    words->insert(words->begin(), ssh);
    return {std::move(*words), own_environment()};
  }
  client.insert(client.end(), {"system", "dial-stdio"});
  return {std::move(client), own_environment()};
}

}  // namespace docker_api
}  // namespace cli
