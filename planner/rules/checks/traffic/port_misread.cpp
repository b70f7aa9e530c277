// Ports that `docker stack deploy` misreads.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <string>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/rules/rule.hpp"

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
  if (port.is_scalar()) {
    const std::optional<std::string> text = docker::default_of(port.text);  // nullopt: a variable without a default
    const std::optional<docker::ShortPort> read =
        text && !docker::has_bare_ipv6(*text) ? docker::parse_port(*text) : std::nullopt;  // deploy refuses a bare one
    if (read && !is_one_of(read->address, {"0.0.0.0", "::"}))
      result.push_back({{fmt::format("is meant for the address {}", read->address),
                         "docker stack deploy ignores it, and every node answers on all its addresses"},
                        "remove the port if only other services use it. Otherwise publish it without the address, and "
                        "restrict access with a firewall",
                        port.where});
  }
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

void check_service(const yaml::YamlField& service, std::vector<text::Finding>& findings) {
  const yaml::YamlField* ports = service.value.find("ports");
  if (ports == nullptr) return;
  for (const yaml::YamlValue& port : ports->value.items)
    for (Misread& misread : misread_in(port))
      findings.push_back({.severity = text::Severity::warning,
                          .message = misread.words.after(fmt::format("services.{}: the port {} ",
                                                                     text::shortened(service.key), name_of_port(port))),
                          .where = misread.where,
                          .place = text::shortened(service.key),
                          .help = std::move(misread.help)});
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const yaml::YamlField& service = in.written;
  check_service(service, findings);
  return findings;
}

}  // namespace

extern const RulePage page;  // port_misread.md

extern const Rule rule{
    .name = "port-misread",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::port_misread
