// [IP:][PUBLISHED:]TARGET[/PROTOCOL]. PUBLISHED and TARGET are ports or ranges.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

/// Reads one port or a range. Returns nullopt if it is malformed.
std::optional<docker::ShortPort> short_port(const std::string& text) {
  std::optional<docker::ShortPort> port = docker::parse_port(text);
  const auto is_none = [](const docker::PortRange& range) { return range.variable.empty() && range.first == 0; };
  if (!port || is_none(port->target)) return std::nullopt;
  if (port->published && is_none(*port->published) && port->published->last > 0) return std::nullopt;
  if (port->published && is_none(*port->published)) port->published.reset();  // With 0, Docker chooses the port.
  return port;
}

bool too_many(Conversion& conversion, const yaml::YamlValue& at, const std::string& path, int count) {
  const std::int64_t before = conversion.ports;
  conversion.ports += count;
  if (before <= text::kMostPorts && conversion.ports > text::kMostPorts)
    conversion.too_large(at, path, fmt::format("more than {} ports in all", text::kMostPorts),
                         "publish fewer ports: each becomes a separate entry in the stack");
  return conversion.ports > text::kMostPorts;
}

/// `open` is the same part of the text `at`, with its variable if it has one.
yaml::YamlValue number_of(const docker::PortRange& ports, int i, const yaml::YamlValue& at,
                          const docker::PortRange& open) {
  yaml::YamlValue number = ports.variable.empty()
                               ? yaml::new_plain(fmt::format("{}", ports.first + (ports.count() == 1 ? 0 : i)), at)
                               : yaml::new_text(ports.variable, at);
  if (at.open && !open.variable.empty())
    number.open =
        std::make_shared<const text::OpenText>(text::OpenText{docker::parts_in(open.variable), at.open->scope});
  return number;
}

/// Returns "8080:80/udp". A port whose published number Docker would choose gets that of its target.
std::string without_address(const docker::ShortPort& port) {
  const auto range = [](const docker::PortRange& ports) {
    if (!ports.variable.empty()) return docker::default_of(ports.variable).value_or(ports.variable);
    return ports.count() == 1 ? fmt::format("{}", ports.first) : fmt::format("{}-{}", ports.first, ports.last);
  };
  return fmt::format("{}:{}{}", range(port.published.value_or(port.target)), range(port.target),
                     port.protocol == "tcp" ? "" : "/" + port.protocol);
}

/// Swarm publishes on every address of every node. A port that was private to the machine must not become public, so a
/// variable counts as its default: ${BIND:-127.0.0.1} is private. Returns false if the port is to be dropped.
bool judge_address(Conversion& conversion, const yaml::YamlValue& at, const docker::ShortPort& port,
                   const std::string& path) {
  const std::string& written = port.address;
  fix_variables(conversion, at, docker::names_in_text(written), path);
  const std::string address = docker::default_of(written).value_or(written);
  if (address.empty()) return true;
  if (conversion.as_written && !docker::is_every_address(address)) return true;  // deploy ignores the address
  if (!docker::is_loopback(address)) {
    conversion.port_addresses.emplace(at.where, address);
    return true;
  }
  conversion.change(
      model::ComposeChange::Kind::left_out, at.where, path + ".host_ip",
      fmt::format("Swarm cannot publish on {} only, so the port is not published at all, rather than to everybody",
                  address),
      without_address(port));
  return false;
}

/// The ports by the defaults of their variables; nullopt where one has none.
std::optional<docker::ShortPort> default_port(const std::string& text) {
  const std::optional<std::string> plain = docker::holds_variable(text) ? docker::default_of(text) : std::nullopt;
  return plain ? short_port(*plain) : std::nullopt;
}

/// A default such as 127.0.0.1:8080, 8080:80 or 8000-8010, which is more than one port: the long form has no place for
/// it, and docker stack deploy ends at it.
bool default_is_more_than_port(const docker::PortRange& range) {
  if (range.variable.empty()) return false;
  const std::optional<std::string> text = docker::default_of(range.variable);
  if (!text) return false;
  const std::optional<docker::PortRange> ports = docker::parse_port_range(*text);
  return !ports || ports->count() > 1;
}

void add_ports(Conversion& conversion, const yaml::YamlValue& item, const std::string& path, yaml::YamlValue& list) {
  std::optional<docker::ShortPort> port =
      short_port(docker::docker_text(item));  // a number may be written 1_000 or 0x50
  if (!port || default_is_more_than_port(port->target) ||
      (port->published && default_is_more_than_port(*port->published))) {
    port = default_port(item.text);
    if (port) {
      yaml::YamlValue settled = item;
      conversion.use_default(settled, path);
    }
  }
  if (!port && docker::holds_variable(item.text))
    return conversion.error(item, path,
                            fmt::format("\"{}\": its ports are unknown, because it contains a variable", item.text),
                            "set values now with --env-file FILE or --interpolate, or write the ports as numbers");
  if (!port)
    return conversion.error(
        item, path,
        fmt::format("\"{}\" is not a port: write PUBLISHED:TARGET or TARGET, 1 to 65535, or two ranges "
                    "of equal length",
                    item.text));
  if (!judge_address(conversion, item, *port, path)) return;
  const int count = std::max(port->target.count(), port->published ? port->published->count() : 1);
  if (too_many(conversion, item, path, count)) return;
  const docker::ShortPort open =
      (item.open ? short_port(docker::print_template(item.open->parts)) : port).value_or(*port);
  for (int i = 0; i < count; ++i) {
    yaml::YamlValue map = yaml::new_mapping(item);
    yaml::set(map, "target", number_of(port->target, i, item, open.target));
    if (port->published)
      yaml::set(map, "published", number_of(*port->published, i, item, open.published.value_or(*port->published)));
    yaml::set(map, "protocol", yaml::new_text(port->protocol, item));
    yaml::set(map, "mode", yaml::new_text("ingress", item));
    list.items.push_back(std::move(map));
  }
}

/// Deploy ignores case and reads every unknown word as the first of the known ones. Rule port-misread does the same.
void settle_word(Conversion& conversion, yaml::YamlValue& item, std::string_view key, const std::string& path,
                 std::initializer_list<std::string_view> known) {
  yaml::YamlValue* value = yaml::value_in(item, key);
  if (value == nullptr || docker::holds_variable(value->text) || value->text.empty()) return;
  const auto same = [](char a, char b) { return (a | 0x20) == b; };
  if (std::ranges::any_of(known, [&](std::string_view word) { return std::ranges::equal(value->text, word, same); }))
    return;
  const std::string_view read = *known.begin();
  conversion.rewritten(*value, fmt::format("{}.{}", path, key),
                       fmt::format("becomes {}: \"{}\" is not one of {}, and docker stack deploy then reads {}", read,
                                   value->text, fmt::join(known.begin(), known.end(), ", "), read));
  *value = yaml::new_text(std::string(read), *value);
}

/// In Compose's long form `published` may be a range, too.
void add_long_port(Conversion& conversion, yaml::YamlValue item, const std::string& path, yaml::YamlValue& list) {
  settle_word(conversion, item, "protocol", path, {"tcp", "udp", "sctp"});
  settle_word(conversion, item, "mode", path, {"ingress", "host"});
  std::optional<yaml::YamlValue> host = yaml::take(item, "host_ip");
  if (const yaml::YamlField* mode = item.find("mode"); mode != nullptr && mode->value.text.empty())
    yaml::take(item, "mode");
  std::optional<docker::PortRange> published;
  if (yaml::YamlValue* value = yaml::value_in(item, "published")) {
    published = docker::parse_port_range(docker::docker_text(*value));
    if (published && default_is_more_than_port(*published)) {
      conversion.use_default(*value, path);
      published = docker::parse_port_range(value->text);
    }
    if (!published || (published->variable.empty() && published->first == 0 && published->last > 0))
      return conversion.error(*value, path, fmt::format("published: \"{}\" is not a port", value->text));
    if (published->variable.empty() && published->last == 0) {
      published.reset();
      yaml::take(item, "published");
    }
  }
  if (host) {
    docker::ShortPort port{host->text, published};
    if (const yaml::YamlValue* target = item.get("target"))
      port.target = docker::parse_port_range(docker::docker_text(*target)).value_or(port.target);
    if (const yaml::YamlValue* protocol = item.get("protocol")) port.protocol = protocol->text;
    if (!judge_address(conversion, item, port, path)) return;
  }
  if (too_many(conversion, item, path, published ? published->count() : 1)) return;
  for (int i = 0; i < (published ? published->count() : 1); ++i) {
    yaml::YamlValue map = item;
    if (published && !item.get("published")->open) yaml::set(map, "published", number_of(*published, i, item, {}));
    list.items.push_back(std::move(map));
  }
}

}  // namespace

void lengthen_ports(Conversion& conversion, yaml::YamlValue& service, const std::string& path) {
  yaml::YamlValue* ports = yaml::value_in(service, "ports");
  if (ports == nullptr || !ports->is_sequence()) return;
  yaml::YamlValue list = yaml::new_sequence(*ports);
  for (yaml::YamlValue& item : ports->items) {
    if (item.is_scalar()) add_ports(conversion, item, path + ".ports", list);
    if (item.is_mapping()) add_long_port(conversion, std::move(item), path + ".ports", list);
  }
  *ports = std::move(list);
}

}  // namespace planner::compose
