// A tie that is missed makes the row of a stack too good, so a likely one counts.
#include "planner/input/systems/stack_roles.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/text/ascii.hpp"
#include "planner/input/systems/named_hosts.hpp"
#include "planner/input/systems/program_settings.hpp"
#include "planner/input/systems/side_services.hpp"
#include "planner/input/systems/whole_words.hpp"
#include "planner/input/traefik/traefik_flags.hpp"

namespace planner::systems {
namespace {

constexpr std::string_view kMiddlewares = "traefik.http.middlewares.";
constexpr std::string_view kLoginPrograms[] = {"authelia", "authentik", "oauth2-proxy", "forward-auth",
                                               "tinyauth", "vouch",     "pomerium"};
constexpr std::string_view kIdentityProviders[] = {"keycloak", "authelia", "authentik", "zitadel", "pocket-id"};

/// Traefik has a middleware only while a service with its labels runs.
struct Middleware {
  std::vector<std::size_t> owners;
  std::string login_host;
  bool is_login_plugin = false;
  std::vector<std::string> chain;
};

/// Collects what is in front of one service.
struct Front {
  std::set<std::size_t> services;
  std::set<std::string> middlewares;
  /// The service needs something that no stack provides. A file that does provide it contains one of these texts.
  std::set<std::string> lacking;
};

std::string host_of_address(const std::string& value) {
  const std::size_t scheme = value.find("://");
  const std::string rest = scheme == std::string::npos ? value : value.substr(scheme + 3);
  return rest.substr(0, rest.find_first_of(":/ "));
}

bool shares_network(const model::Service& one, const model::Service& other) {
  const auto name = [](const model::Attachment& network) { return *network.name; };
  return std::ranges::find_first_of(one.networks, other.networks, {}, name, name) != one.networks.end();
}

/// Returns the middlewares that Traefik's flags or variables put on an entry point.
std::vector<std::string> middlewares_of_entry_points(const model::Service& proxy) {
  std::vector<std::string> names;
  for (const traefik::Flag& flag : traefik::flags_of(proxy))
    if (flag.is("entryPoints.*.http.middlewares"))
      std::ranges::move(split_at(plain_text({flag.value, {}, flag.how}), ", "), std::back_inserter(names));
  return names;
}

class StackLinker {
 public:
  StackLinker(std::span<const NamedService> services, std::span<const model::ServiceRole> roles)
      : services_(services), roles_(roles), names_(services) {
    for (std::size_t i = 0; i < services.size(); ++i) {
      add_definitions(i);
      for (const std::string_view program : kLoginPrograms)
        if (has_word(*services[i].service->image, {program})) logins_.emplace(program, i);
      for (const std::string_view program : kIdentityProviders)
        if (has_word(*services[i].service->image, {program})) identity_providers_.push_back(i);
      if (const std::string program = program_name(*services[i].service); program.ends_with("proxy"))
        by_enable_label_.emplace(program + ".enable", i);
      if (!roles[i].proxy) continue;
      for (const std::string& routed : roles[i].routes) proxies_of_[routed].push_back(i);
      on_entry_points_[i] = middlewares_of_entry_points(*services[i].service);
      if (roles[i].published && program_name(*services[i].service) != "traefik") configured_proxies_.push_back(i);
    }
  }

  Front front_of(std::size_t index) const {
    Front front;
    const NamedService& named = services_[index];
    if (roles_[index].proxy && roles_[index].published && !roles_[index].routes.empty())
      return front;  // Its own labels are for its dashboard.
    for (const std::size_t proxy : proxies_of(index)) {
      front.services.insert(proxy);
      for (const std::string& name : on_entry_points_.at(proxy)) add_middleware(name, index, front);
    }
    for (const auto& [label, proxy] : by_enable_label_)
      if (named.service->label(label) == "true") front.services.insert(proxy);
    if (!roles_[index].routed) return front;

    if (front.services.empty()) front.lacking = {"docker.sock", ":2375"};  // A proxy reads the labels from Docker.
    for (const auto& [label, value] : named.service->labels) {
      const std::string key = text::lower_case(*label);
      if (key.starts_with("traefik.http.routers.") && key.ends_with(".middlewares"))
        for (const std::string& name : split_at(plain_text(value), ", ")) add_middleware(name, index, front);
      if (key.ends_with("forward_auth") || key.ends_with(".auth.forward.address"))
        add_host(host_of_address(plain_text(value)), named.stack, front);
    }
    return front;
  }

  /// Adds the hosts that the service names and that no stack provides.
  void add_lacking_hosts(std::size_t index, Front& front) const {
    for (const HostWord& word : host_words_of(settings_of(*services_[index].service)))
      if (word.certain && names_.resolve(word.name, services_[index].stack).empty()) add_lacking(word.name, front);
  }

 private:
  void add_definitions(std::size_t owner) {
    for (const auto& [label, value] : services_[owner].service->labels) {
      if (!label->starts_with(kMiddlewares)) continue;
      const std::string key = text::lower_case(label->substr(kMiddlewares.size()));
      Middleware& middleware = middlewares_[key.substr(0, key.find('.'))];
      if (middleware.owners.empty() || middleware.owners.back() != owner) middleware.owners.push_back(owner);
      if (key.ends_with(".forwardauth.address")) middleware.login_host = host_of_address(plain_text(value));
      if (contains_any(key, {".plugin."}) && contains_any(key, {"oidc", "openid", "oauth", "keycloak"}))
        middleware.is_login_plugin = true;
      if (key.ends_with(".chain.middlewares")) middleware.chain = split_at(plain_text(value), ", ");
    }
  }

  /// A proxy whose routes are in a file may serve every service on its networks that has no other way in.
  std::vector<std::size_t> proxies_of(std::size_t index) const {
    const model::Service& service = *services_[index].service;
    const auto routing = proxies_of_.find(service.declared_name());
    const bool is_routed = routing != proxies_of_.end();
    if (!is_routed && (roles_[index].published || roles_[index].store)) return {};
    std::vector<std::size_t> near;
    for (const std::size_t proxy : is_routed ? routing->second : configured_proxies_)
      if (shares_network(*services_[proxy].service, service)) near.push_back(proxy);
    return is_routed && near.empty() ? routing->second : near;
  }

  static void add_lacking(std::string host, Front& front) {
    if (host.starts_with("tasks.")) host.erase(0, host.find('.') + 1);
    host.erase(std::min(host.find_first_of(".:"), host.size()));
    if (!host.empty() && host != "localhost" && text::is_ascii_alnum(host.front()) && !text::is_digit(host.front()))
      front.lacking.insert(host);
  }

  void add_host(const std::string& host, const std::string& stack, Front& front) const {
    const std::span<const std::size_t> found = names_.resolve(host, stack);
    front.services.insert(found.begin(), found.end());
    if (found.empty()) add_lacking(host, front);
  }

  /// Only its name shows that a middleware in a file of Traefik is a login.
  void add_unseen_middleware(const std::string& name, Front& front) const {
    const bool is_login =
        contains_any(name, {"auth", "sso", "login", "oidc"}) && !contains_any(name, {"basic", "no-auth", "noauth"});
    for (const std::string_view program : kLoginPrograms) {
      if (!is_login && !has_word(name, {program})) continue;
      if (logins_.empty()) front.lacking.emplace(program);
      for (auto [login, end] = logins_.equal_range(program); login != end; ++login)
        front.services.insert(login->second);
    }
  }

  void add_middleware(const std::string& reference, std::size_t user, Front& front) const {
    if (!front.middlewares.insert(reference).second) return;
    const std::string name = reference.substr(0, reference.find('@'));
    const auto found = reference.ends_with("@file") ? middlewares_.end() : middlewares_.find(name);
    if (found == middlewares_.end()) {
      front.lacking.insert(std::string(kMiddlewares) + name + ".");
      return add_unseen_middleware(name, front);
    }

    const Middleware& middleware = found->second;
    const auto own = std::ranges::find(middleware.owners, services_[user].stack,
                                       [&](std::size_t each) { return std::string_view(services_[each].stack); });
    const std::size_t owner = own == middleware.owners.end() ? middleware.owners.front() : *own;
    front.services.insert(owner);
    if (!middleware.login_host.empty()) add_host(middleware.login_host, services_[owner].stack, front);
    if (middleware.is_login_plugin) front.services.insert(identity_providers_.begin(), identity_providers_.end());
    for (const std::string& link : middleware.chain) add_middleware(link, user, front);
  }

  std::span<const NamedService> services_;
  std::span<const model::ServiceRole> roles_;
  ServiceNames names_;
  std::map<std::string, Middleware> middlewares_;
  std::multimap<std::string_view, std::size_t> logins_;
  std::map<std::string, std::vector<std::size_t>> proxies_of_;
  std::map<std::size_t, std::vector<std::string>> on_entry_points_;
  std::vector<std::size_t> configured_proxies_, identity_providers_;
  std::map<std::string, std::size_t> by_enable_label_;  // A proxy such as tsdproxy reads tsdproxy.enable.
};

/// Holds the text of a stack that cannot be read, in lower case.
struct UnreadStack {
  std::string name, text;
  bool lacks_file = false;

  bool may_have(const std::string& thing) const {
    return lacks_file || thing.starts_with(text::lower_case(name) + "_") || has_word(text, {thing});
  }

  bool may_have_proxy_for(const model::Service& service) const {
    const auto is_named = [&](const model::Attachment& network) { return may_have(text::lower_case(*network.name)); };
    return has_word(text, {"nginx", "haproxy", "caddy", "envoy"}) && has_word(text, {"ports"}) &&
           std::ranges::any_of(service.networks, is_named);
  }
};

std::vector<UnreadStack> unread_among(std::span<const model::StackSource> stacks) {
  std::vector<UnreadStack> unread;
  for (const model::StackSource& stack : stacks) {
    if (!stack.error) continue;
    unread.push_back({stack.prefix, "", std::ranges::count(stack.input->texts, "") > 0});
    for (const std::string& text : stack.input->texts) unread.back().text += text::lower_case(text);
  }
  return unread;
}

}  // namespace

void link_stacks(std::span<const NamedService> services, std::span<const model::StackSource> stacks,
                 std::vector<model::ServiceRole>& roles) {
  const StackLinker linker(services, roles);
  const std::vector<UnreadStack> unread = unread_among(stacks);
  for (std::size_t i = 0; i < services.size(); ++i) {
    roles[i].stack = services[i].stack;
    Front front = linker.front_of(i);
    for (const std::size_t other : front.services) roles[i].behind.push_back(services[other].service->declared_name());

    if (!unread.empty()) linker.add_lacking_hosts(i, front);
    const bool lacks_way_in = !roles[i].published && !roles[i].store && front.services.empty();
    for (const UnreadStack& stack : unread)
      if ((lacks_way_in && stack.may_have_proxy_for(*services[i].service)) ||
          std::ranges::any_of(front.lacking, [&](const std::string& thing) { return stack.may_have(thing); }))
        roles[i].unread_stacks.push_back(stack.name);
  }
}

}  // namespace planner::systems
