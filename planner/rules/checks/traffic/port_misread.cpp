// Ports that a Swarm or a plan would open to more clients than they are meant for, or that Docker misreads.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <string>

#include "planner/base/catalogue/data_ports.hpp"
#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/faces_internet.hpp"

namespace planner::rules::port_misread {
namespace {

struct Misread {
  text::Statement words, help;
  text::SourceRange where;
};

bool is_one_of(std::string_view text, std::initializer_list<std::string_view> words) {
  const std::string word = text::lower_case(text);
  return word.empty() || docker::holds_variable(word) || std::ranges::find(words, word) != words.end();
}

std::vector<Misread> misread_in(const yaml::YamlValue& port) {
  std::vector<Misread> result;
  const auto word = [&](std::string_view key, std::initializer_list<std::string_view> words, std::string_view becomes) {
    const yaml::YamlField* field = port.find(key);
    if (field == nullptr || is_one_of(docker::read_text(&field->value).value_or(""), words)) return;
    result.push_back({{fmt::format("has the {} {}", key, text::shortened(field->value.text)),
                       fmt::format("docker stack deploy does not know it and uses {}", becomes)},
                      fmt::format("one of {}", fmt::join(words.begin(), words.end(), ", ")),
                      field->value.where});
  };
  word("protocol", {"tcp", "udp", "sctp"}, "tcp");
  word("mode", {"ingress", "host"}, "ingress");
  return result;
}

/// "8080:80", "port 8080"
std::string name_of_port(const yaml::YamlValue& port) {
  if (port.is_scalar()) return text::shortened(port.text);
  const yaml::YamlField* number = port.find("published");
  if (number == nullptr) number = port.find("target");
  return number == nullptr ? "without a number" : text::shortened(number->value.text);
}

/// `line` opens the port to everybody.
text::Finding opened_port(text::Statement message, const std::string& line, text::HarmfulSetting setting) {
  setting.when = text::HarmfulSetting::When::published;
  return {.message = std::move(message),
          .help =
              "remove the port if only other services use it. If it may be public, or your own firewall protects "
              "it, give it the address 0.0.0.0:\n" +
              line,
          .has_lines = true,
          .settings = {std::move(setting)}};
}

/// Returns the short form without its address: "8080:80/udp", or ":80" if Swarm chooses the published port.
std::string without_address(const std::string& port) { return port.substr(port.rfind(':', port.rfind(':') - 1) + 1); }

std::optional<text::Finding> bound_port(const std::string& service, const yaml::YamlValue& port) {
  if (!port.is_scalar()) return std::nullopt;                             // Docker refuses host_ip.
  const std::optional<std::string> text = docker::default_of(port.text);  // nullopt: a variable without a default
  const std::optional<docker::ShortPort> read =
      text && !docker::has_bare_ipv6(*text) ? docker::parse_port(*text) : std::nullopt;  // deploy refuses a bare one
  if (!read || docker::is_every_address(read->address)) return std::nullopt;
  text::Finding finding =
      opened_port({fmt::format("services.{}: the port {} is meant for the address {}, which Swarm ignores",
                               text::shortened(service), name_of_port(port), read->address),
                   "every node answers on all its addresses"},
                  "\"0.0.0.0:" + without_address(*text) + "\"", {"", service, std::to_string(read->target.first)});
  finding.where = port.where;
  return finding;
}

void check_service(const yaml::YamlField& service, std::vector<text::Finding>& findings) {
  const yaml::YamlField* ports = service.value.find("ports");
  if (ports == nullptr) return;
  for (const yaml::YamlValue& port : ports->value.items) {
    if (std::optional<text::Finding> finding = bound_port(service.key, port)) findings.push_back(std::move(*finding));
    for (Misread& misread : misread_in(port))
      findings.push_back({.severity = text::Severity::warning,
                          .message = misread.words.after(fmt::format("services.{}: the port {} ",
                                                                     text::shortened(service.key), name_of_port(port))),
                          .where = misread.where,
                          .place = text::shortened(service.key),
                          .help = std::move(misread.help)});
  }
}

/// Returns the line that says that the port may be public, in the language of the file that has the port.
std::string public_line(const model::PortMapping& port) {
  const auto text_of = [](const model::Value<int>& number) {
    return number.has_variable() ? number.written : number ? std::to_string(*number) : "";
  };
  if (port.is_host()) return "host_ip: 0.0.0.0";
  return fmt::format("\"0.0.0.0:{}:{}{}\"", text_of(port.published), text_of(port.target),
                     port.protocol == "tcp" ? "" : "/" + *port.protocol);
}

/// Reports the data ports of a known product. Where no address shows the Internet, the deploy asks the running Swarm.
/// `name` is that of the service in messages, and `setting` has its stack and its key.
void check_data_ports(const model::Service& service, const std::string& name, text::HarmfulSetting setting,
                      const model::Cluster& layout, std::vector<text::Finding>& findings) {
  for (const model::PortMapping& port : service.ports) {
    const auto is_reported = [&](const text::Finding& each) { return each.where == port.where && each.place == name; };
    if (!catalogue::is_private_port(service, port) || std::ranges::any_of(findings, is_reported)) continue;
    const bool is_open = faces_internet(layout.topology);
    setting.path = std::to_string(*port.target);
    text::Finding finding = opened_port(
        {fmt::format("services.{} publishes port {}, at which {} serves its data", name,
                     port.published.value_or(*port.target), catalogue::product_served(service)->name),
         is_open ? "anybody on the Internet could connect to it" : "whoever reaches a node can connect to it"},
        public_line(port), setting);
    if (port.is_host() && service.as_written) {  // Docker refuses host_ip.
      finding.help = "remove the port if only other services use it. If your own firewall protects it, allow this rule";
      finding.has_lines = false;
    }
    finding.severity = is_open ? text::Severity::error : text::Severity::warning;
    finding.settings.front().when = text::HarmfulSetting::When::exposed;
    finding.where = port.where;
    finding.place = name;
    findings.push_back(std::move(finding));
  }
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  check_service(in.written, findings);
  if (in.stack.planned || !in.stack.services_table.empty() || in.service.ports.empty()) return findings;
  for (text::Finding& finding : findings) finding.place = in.service.name;
  model::Service service = in.service;
  service.as_written = true;
  check_data_ports(service, service.name, {"", service.name, ""}, in.layout, findings);
  return findings;
}
/// The converted stacks no longer have the addresses.
std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  const model::Cluster& cluster = facts.cluster;
  for (const model::StackSource& stack : cluster.stacks) {
    if (stack.as_written) continue;
    const std::vector<model::Service>& services = stack.content ? stack.content->services : cluster.services;
    for (const model::ComposeChange& change : stack.content ? stack.content->changes : cluster.changes) {
      if (change.opened_port.empty() || change.drops_port) continue;
      for (const model::Service& service : services) {
        // The spec may have replaced the ports.
        const auto port = std::ranges::find(service.ports, change.where, &model::PortMapping::where);
        if (port == service.ports.end() || change.path != "services." + service.name + ".ports.host_ip") continue;
        const std::string name = stackfile::deployed_name(stack.prefix, service.name);
        text::Finding& finding = findings.emplace_back(
            opened_port({fmt::format("services.{}: {}", name, change.explanation),
                         "Swarm would open it on all addresses of every node"},
                        change.opened_port, {stack.name, service.name, std::to_string(port->target.value_or(0))}));
        finding.file = change.file;
        finding.where = change.where;
        finding.place = name;
      }
    }
    for (const model::Service& service : services)
      check_data_ports(service, stackfile::deployed_name(stack.prefix, service.name), {stack.name, service.name, ""},
                       cluster, findings);
  }
  for (text::Finding& finding : findings)
    if (finding.where.file > 0) finding.file = cluster.compose_source.files[at(finding.where.file)];
  return findings;
}

}  // namespace planner::rules::port_misread
