// Source: github.com/traefik/traefik pkg/ip/checker.go; github.com/traefik/paerser flag/flagparser.go, which looks up
// the type of a flag in a map whose order is random. tests/comparisons/routes/trusted_ips_on_traefik.py tries each
// form.
#include "planner/input/traefik/traefik_proxy_protocol.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <sstream>

#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/traefik/traefik_proxy.hpp"

namespace planner::traefik {
namespace {

using Fault = ProxyProtocolFault;

/// A script may go on after the addresses, as in `10.0.0.1, 10.0.0.2" 2>&1`.
std::string without_rest_of_script(const std::string& value) {
  std::size_t end = value.find_first_of(" \t\"';&|<>");
  while (end != std::string::npos && end > 0 && value[end] == ' ' && value[end - 1] == ',')
    end = value.find_first_of(" \t\"';&|<>", end + 1);
  return value.substr(0, end);
}

/// flags_of removes quotes as a shell would. No shell reads the items of an array, so they keep theirs.
std::string value_as_received(const model::Service& proxy, const Flag& flag) {
  if (flag.is_variable) return flag.value;
  const bool is_line = (proxy.command_is_shell && flag.written == proxy.command.data()) ||
                       (proxy.entrypoint_is_shell && flag.written == proxy.entrypoint.data());
  const std::vector<std::string> alone{**flag.written};
  const std::vector<std::string> words = is_line ? docker::split_words(alone.front()).value_or(alone) : alone;
  const std::string start = "--" + flag.name + "=";
  const auto is_its_word = [&](const std::string& word) { return word.starts_with(start); };
  if (std::ranges::count_if(words, is_its_word) != 1) return without_rest_of_script(flag.value);
  return std::ranges::find_if(words, is_its_word)->substr(start.size());
}

/// A variable without a value of its own gets one from the shell that deploys.
bool has_known_value(const Flag& flag) {
  if (flag.is_variable)
    return flag.how == model::Given::fixed && !flag.written->withheld && *flag.written == flag.value;
  return flag.how == model::Given::fixed && flag.value.find_first_of("$`") == std::string::npos;
}

std::vector<std::string> items_of_list(const std::string& list) {
  std::vector<std::string> items;
  std::istringstream stream(list + ",");
  for (std::string item; std::getline(stream, item, ',');) {
    item.erase(item.find_last_not_of(" \t\n") + 1);
    items.push_back(item.substr(std::min(item.find_first_not_of(" \t\n"), item.size())));
  }
  return items;
}

/// Reads the options of one entry point. The first fault counts.
class ProtocolReader {
 public:
  ProtocolReader(const model::Service& proxy, EntryPoint& entry)
      : proxy_(proxy), entry_(entry), group_(fmt::format("entryPoints.{}.proxyProtocol", entry.name)) {}

  void read(std::span<const Flag> flags) {
    const Flag* switched = find_flag(flags, group_);
    entry_.expects = enables(flags, group_) && (switched == nullptr || !switched->is_off());
    if (!entry_.expects) return;
    const Flag* last = nullptr;
    for (const Flag& flag : flags) {
      if (!flag.is_under(group_)) continue;
      last = &flag;
      entry_.is_known = entry_.is_known && has_known_value(flag);
      check_form(flag, *find_flag(flags, flag.name));
    }
    const Flag* insecure = find_flag(flags, group_ + ".insecure");
    if (insecure != nullptr && insecure->is_on())
      entry_.trusted = {*docker::parse_subnet("0.0.0.0/0"), *docker::parse_subnet("::/0")};
    else if (const Flag* list = find_flag(flags, group_ + ".trustedIPs"); list != nullptr && entry_.is_known)
      read_addresses(*list);
    if (entry_.is_known && entry_.trusted.empty()) add(Fault::Kind::no_start, *last, "has no trustedIPs");
  }

 private:
  void add(Fault::Kind kind, const Flag& flag, std::string what) {
    if (!entry_.fault) entry_.fault = {kind, std::move(what), flag.written->where};
  }

  /// `last` is the last flag with the same name.
  void check_form(const Flag& flag, const Flag& last) {
    const std::string option = text::shortened(flag.name.substr(std::min(group_.size() + 1, flag.name.size())));
    const bool is_list = flag.is(group_ + ".trustedIPs");
    if (!is_list && !flag.is(group_ + ".insecure") && !flag.is(group_))
      add(Fault::Kind::no_start, flag, "has the unknown option " + option);
    else if (!is_list && has_known_value(flag) && !flag.is(group_) && !flag.is_on() && !flag.is_off())
      add(Fault::Kind::no_start, flag, "has a value for insecure that is neither true nor false");
    else if (is_list && flag.first_word != flag.last_word)
      add(Fault::Kind::by_chance, flag, "has no = between trustedIPs and its addresses");
    else if (is_list && !flag.is_variable && flag.value != last.value)
      add(Fault::Kind::by_chance, last, "has trustedIPs more than once");
  }

  void read_addresses(const Flag& flag) {
    for (const std::string& item : items_of_list(value_as_received(proxy_, flag))) {
      if (const std::optional<docker::Subnet> subnet = docker::parse_subnet(item))
        entry_.trusted.push_back(*subnet);
      else if (item.find_first_of("\"'") != std::string::npos)
        add(Fault::Kind::no_start, flag, "has quotes inside the value of trustedIPs");
      else if (item.empty())
        add(Fault::Kind::no_start, flag, "has an empty item in trustedIPs");
      else
        add(Fault::Kind::no_start, flag,
            fmt::format("has \"{}\" in trustedIPs, which is not an IP address or a subnet", text::shortened(item)));
    }
  }

  const model::Service& proxy_;
  EntryPoint& entry_;
  std::string group_;
};

}  // namespace

bool EntryPoint::listens_on(int port) const {
  return address.ends_with(fmt::format(":{}", port)) || address.ends_with(fmt::format(":{}/tcp", port));
}

bool EntryPoint::trusts(const std::string& sender) const {
  const std::optional<docker::Subnet> from = docker::parse_subnet(sender);
  return from && std::ranges::any_of(trusted, [&](const auto& each) { return docker::inside(each, *from); });
}

std::string EntryPoint::setting() const {
  return by_variables ? text::upper(fmt::format("TRAEFIK_entryPoints_{}_proxyProtocol_trustedIPs", name))
                      : fmt::format("--entryPoints.{}.proxyProtocol.trustedIPs", name);
}

std::vector<EntryPoint> entry_points_of(const model::Service& proxy) {
  if (!is_traefik(proxy) || may_have_static_file(proxy)) return {};
  const std::vector<Flag> flags = flags_of(proxy), variables = flags_in_environment(proxy);
  std::vector<EntryPoint> entries;
  std::set<std::string> names;
  for (const std::vector<Flag>* settings : {&flags, &variables})
    for (const Flag& flag : *settings) {
      if (!flag.is_under("entryPoints.*") || !names.insert(text::lower_case(flag.subject())).second) continue;
      const std::string path = "entryPoints." + flag.subject();
      const Flag* own = find_flag(flags, path + ".address");
      const Flag* address = own != nullptr ? own : find_flag(variables, path + ".address");
      EntryPoint& entry = entries.emplace_back(EntryPoint{.name = flag.subject(),
                                                          .address = address == nullptr ? "" : address->value,
                                                          .by_variables = (address ? *address : flag).is_variable});
      if (address != own && (enables(flags, path + ".proxyProtocol") || enables(variables, path + ".proxyProtocol")))
        entry.fault = {Fault::Kind::unread_port, "has its address in a variable", flags.front().written->where};
      ProtocolReader(proxy, entry).read(flags);
    }
  return entries;
}

}  // namespace planner::traefik
