// Reports a server that listens only on the address of its host name, which no published port reaches.
#include <fmt/format.h>

#include <algorithm>

#include "planner/input/systems/program_settings.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::listens_on_host_name {
namespace {

/// Returns true if the command has the host name before the port, or after an option such as --bind. A server may
/// also tell its peers that address, and listen on all.
bool has_host_name_as_address(const std::string& script, int port) {
  for (const std::string_view sign : {"$(hostname", "`hostname", "$hostname", "${hostname"})
    for (std::size_t at = script.find(sign); at != std::string::npos; at = script.find(sign, at + 1)) {
      const std::vector<std::string> before = systems::split_at(script.substr(0, at), " \t\n\"'=");
      const std::string option = before.empty() ? "" : before.back();
      if (systems::contains_any(option, {"advertis", "announce", "public", "-url", "_url"})) continue;
      if (option.starts_with('-') && (systems::contains_any(option, {"listen", "bind"}) || option == "--host"))
        return true;
      const std::size_t end = sign == "$hostname" ? at + sign.size() - 1 : script.find_first_of(")`}", at + 1);
      if (end != std::string::npos && script.substr(end + 1).starts_with(fmt::format(":{}", port))) return true;
    }
  return false;
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  const model::Service& service = in.service;
  if (service.ports.empty()) return {};
  const systems::ProgramSettings& settings = systems::settings_of(service);
  if (systems::contains_any(settings.text, {"0.0.0.0", "[::]"})) return {};
  std::string check;
  if (service.healthcheck)
    for (const model::Text& word : service.healthcheck->test) check += systems::plain_text(word) + " ";
  for (const model::PortMapping& port : service.ports) {
    const bool is_in_command = has_host_name_as_address(settings.command, *port.target);
    if (!is_in_command && !has_host_name_as_address(check, *port.target)) continue;
    return {{.severity = is_in_command ? text::Severity::warning : text::Severity::info,
             .message = text::service_that(
                 service.name,
                 {is_in_command ? "listens on the address of its host name"
                                : "may listen only on the address of its host name, which its health check calls",
                  fmt::format("requests for its port {} arrive at another address, and are refused", *port.target)}),
             .where = port.where,
             .help = "let it listen on 0.0.0.0. If it reads its address from the variable HOSTNAME, as Next.js does, "
                     "set that variable to 0.0.0.0"}};
  }
  return {};
}

}  // namespace

extern const RulePage page;  // listens_on_host_name.md

extern const Rule rule{
    .name = "listens-on-host-name",
    .severity = text::Severity::warning,
    .harm = model::Harm::reach,
    .only_if = "you let {} listen on 0.0.0.0, and not only on the address of its host name",
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::listens_on_host_name
