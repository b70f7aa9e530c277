// Gives the recipe for Traefik the entry points, resolvers, other flags, labels and files of the old one.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/base/catalogue/volume_storage.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/yaml/print_yaml.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/edits/recipes/fit_traefik_labels.hpp"
#include "planner/edits/recipes/fitting.hpp"
#include "planner/edits/recipes/old_command.hpp"
#include "planner/input/traefik/traefik_dated_flags.hpp"
#include "planner/input/traefik/traefik_proxy.hpp"
#include "planner/input/traefik/traefik_upgrade.hpp"

namespace planner::recipes {
namespace {

using traefik::Flag;
using Flags = std::vector<Flag>;
using Kind = OldSetting::Kind;

constexpr std::string_view kCertificateMark = "# acme";  // The mark ends the lines that only certificates need.

bool has_part(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

RecipeStack::Path command_path() { return {"services", "traefik", "command"}; }

/// Counts the example flags, which give way to the user's. They stand on consecutive lines under "# Your own flags".
std::size_t count_examples(const std::vector<yaml::YamlValue>& items) {
  std::size_t count = 0;
  while (count < items.size() && items[count].where.line == items.front().where.line + static_cast<int>(count)) ++count;
  return count;
}

Flags flags_of_recipe(const Fitting& fitting) {
  const std::vector<yaml::YamlValue> items = fitting.stack.value(command_path()).items;
  std::vector<std::string> words;
  for (std::size_t i = count_examples(items); i < items.size(); ++i) words.push_back(items[i].text);
  return traefik::read_flags(words);
}

/// A word that begins with a variable may be the value of the flag before it, or further flags. So both stay unread.
Flags take_old_flags(OldService& old) {
  const std::vector<std::string> words = take_arguments(old, {" traefik "}).value_or(ServerArguments()).words;
  Flags flags;
  for (Flag& flag : traefik::read_flags(words))
    if (flag.first_word != flag.last_word && begins_with_variable(flag.value))
      flags.insert(flags.end(), {{"", words[flag.first_word]}, {"", flag.value}});
    else
      flags.push_back(std::move(flag));
  return flags;
}

void leave_flags(Fitting& fitting, const Flags& flags) {
  for (const Flag& flag : flags)
    fitting.old.leave_option(flag.name.empty() ? "" : "--" + flag.name, flag.value, {flag.text()});
}

void set_flags(Fitting& fitting, std::size_t first, std::size_t count, const Flags& flags) {
  std::vector<std::string> items;
  items.reserve(flags.size());
  for (const Flag& flag : flags) items.push_back(yaml::yaml_quote(flag.text()));
  fitting.stack.set_items(command_path(), first, count, std::move(items));
}

/// Replaces the recipe's consecutive flags that contain `part`.
void replace_flags(Fitting& fitting, std::string_view part, const Flags& flags) {
  const std::vector<yaml::YamlValue> items = fitting.stack.value(command_path()).items;
  std::size_t first = count_examples(items), count = 0;
  while (first < items.size() && !has_part(items[first].text, part)) ++first;
  while (first + count < items.size() && has_part(items[first + count].text, part)) ++count;
  set_flags(fitting, first, count, flags);
}

/// Removes the flags for which `wanted` holds, and returns them.
template <typename Wanted>
Flags take_flags(Flags& flags, Wanted wanted) {
  Flags taken, others;
  for (Flag& flag : flags) (wanted(flag) ? taken : others).push_back(std::move(flag));
  flags = std::move(others);
  return taken;
}

Flags take_under(Flags& flags, std::string_view pattern) {
  return take_flags(flags, [&](const Flag& flag) { return flag.is_under(pattern); });
}

/// Switches from Traefik's `docker` provider to its `swarm` provider, and keeps the options that both have.
void use_swarm_provider(Fitting& fitting, Flags& flags) {
  Flags provider = take_under(flags, "providers.docker");
  for (Flag& flag : take_under(flags, "providers.swarm")) provider.push_back(std::move(flag));
  // Without this, services that the old Traefik never saw would get routes.
  const auto turns_off = [](const Flag& flag) { return flag.is("providers.*") && !flag.is_on(); };
  if (std::ranges::all_of(provider, turns_off)) flags.push_back({"providers.swarm.exposedByDefault", "false"});
  for (const std::string_view option : {"exposedByDefault", "network", "defaultRule", "allowEmptyServices"})
    for (const Flag& flag : take_under(provider, fmt::format("providers.*.{}", option)))
      flags.push_back({fmt::format("providers.swarm.{}", option), flag.value});
  // The recipe has routes in its own labels, so its service must pass the filter too.
  for (const Flag& flag : take_under(provider, "providers.*.constraints"))
    flags.push_back({"providers.swarm.constraints",
                     fmt::format("({}) || Label(`traefik.swarm.network`, `{}-peers`)", flag.value, fitting.prefix)});
  leave_flags(fitting, provider);
  for (Flag& flag : flags) flag = traefik::with_swarm_provider(std::move(flag));
}

bool is_refused_by_version_3(const Flag& flag) { return traefik::refused_flag(flag.name, 3) != nullptr; }

/// Returns the container port behind the published port 80, or nullopt if a variable hides it.
std::optional<int> port_for_challenge(Fitting& fitting) {
  const std::vector<model::PortMapping>& ports = fitting.old.service().ports;
  const auto published = std::ranges::find_if(ports, [](const auto& port) { return port.published == 80; });
  if (published != ports.end()) return published->target ? std::optional(*published->target) : std::nullopt;
  if (std::ranges::any_of(ports, &model::PortMapping::has_variable)) return std::nullopt;
  fitting.warn("Certificates now come by the HTTP challenge, so publish port 80 too.");
  return 80;
}

/// Returns the name of the entry point behind the published port 80. Adds one if there is certainly none.
std::string entry_point_for_challenge(Fitting& fitting, Flags& flags) {
  const std::optional<int> target = port_for_challenge(fitting);
  const std::string port = fmt::format(":{}", target.value_or(80));
  const Flag* open = nullptr;
  for (const Flag& flag : flags) {
    if (!flag.is_under("entrypoints.*.address")) continue;
    if (flag.value.ends_with(port) || flag.value.ends_with(port + "/tcp")) return flag.subject();
    if (open == nullptr && (!target || has_part(flag.value, "$"))) open = &flag;
  }
  if (open == nullptr) {
    flags.push_back({"entrypoints.challenge.address", port});
    return "challenge";
  }
  fitting.warn(fmt::format("The recipe expects port 80 to lead to the entry point {}. Check that.", open->subject()));
  return open->subject();
}

/// Maps the name of each resolver to whether it uses the DNS challenge.
std::map<std::string, bool> resolvers_in(const Flags& flags) {
  std::map<std::string, bool> by_dns;
  for (const Flag& flag : flags)
    if (flag.is_under("certificatesresolvers.*.acme"))
      by_dns[flag.subject()] |= flag.is_under("certificatesresolvers.*.acme.dnschallenge") && flag.value != "false";
  return by_dns;
}

/// Copies the flags of the recipe's resolver `le` for the user's resolver `name`.
void add_resolver(const Flags& own, const std::string& name, bool by_dns, Flags& flags) {
  for (const Flag& flag : own) {
    const bool storage = flag.is_under("certificatesresolvers.*.acme.storage");
    if (storage || (!by_dns && flag.is_under("certificatesresolvers.*.acme.httpchallenge")))
      flags.push_back(
          {replaced(flag.name, ".le.", "." + name + "."), replaced(flag.value, "/acme.", "/" + name + ".")});
  }
}

bool is_for_certificates(std::string_view line) { return line.ends_with(kCertificateMark); }

bool is_for_challenge(std::string_view line) {
  const bool for_volume = has_part(line, "-acme") || line.starts_with("volumes:");
  return is_for_certificates(line) && !for_volume;
}

/// Each task keeps the certificates of each resolver on its own node. Only a resolver with the DNS challenge keeps its
/// own challenge, because the others would be answered by the wrong task.
void fit_resolvers(Fitting& fitting, Flags& flags, const Flags& own) {
  const std::map<std::string, bool> resolvers = resolvers_in(flags);
  const Flags named = take_under(flags, "certificatesresolvers.*.acme.httpchallenge.entrypoint");
  for (const std::string_view part : {"tlschallenge", "httpchallenge", "storage"})
    leave_flags(fitting, take_under(flags, fmt::format("certificatesresolvers.*.acme.{}", part)));
  Flags fitted;
  for (const auto& [name, by_dns] : resolvers) add_resolver(own, name, by_dns, fitted);
  replace_flags(fitting, "--certificatesresolvers.le.", fitted);

  if (std::ranges::all_of(resolvers, [](const auto& resolver) { return resolver.second; })) {
    fitting.stack.leave_out(resolvers.empty() ? is_for_certificates : is_for_challenge);
    return;
  }
  const std::string entry_point = named.empty() ? entry_point_for_challenge(fitting, flags) : named.back().value;
  const std::string middlewares = fmt::format("entrypoints.{}.http.middlewares", entry_point);
  if (std::ranges::any_of(flags, [&](const Flag& flag) { return flag.is(middlewares); }))
    fitting.warn(
        fmt::format("The middlewares of the entry point {} must let /.well-known/acme-challenge/ pass, or no "
                    "certificate is issued.",
                    entry_point));
  replace_flags(fitting, ".allowACMEByPass", {{fmt::format("entrypoints.{}.allowACMEByPass", entry_point), "true"}});
  fitting.stack.set({"services", "traefik", "deploy", "labels"}, "traefik.http.routers.traefik-challenge.entrypoints",
                    yaml::new_text(entry_point));
}

/// Every entry point of the user gets the recipe's middleware after its own.
void fit_entry_points(Fitting& fitting, Flags& flags, Flags own) {
  const std::string retry = take_under(own, "entrypoints.*.http.middlewares").front().value;
  if (std::ranges::none_of(flags, [](const Flag& flag) { return flag.is_under("entrypoints.*.address"); }))
    flags.push_back({"entrypoints.http.address", ":80"});  // Traefik has this entry point by default.
  Flags middlewares = take_under(flags, "entrypoints.*.http.middlewares");
  Flags fitted;
  for (const Flag& flag : flags) {
    if (!flag.is_under("entrypoints.*.address") || flag.value.ends_with("/udp")) continue;
    const std::string name = fmt::format("entrypoints.{}.http.middlewares", flag.subject());
    const Flags first = take_under(middlewares, name);
    fitted.push_back({name, first.empty() ? retry : first.back().value + "," + retry});
  }
  replace_flags(fitting, ".http.middlewares=", fitted);
  leave_flags(fitting, middlewares);
}

void note_changes_for_routes(Fitting& fitting, const Flags& flags) {
  if (traefik::major_of(traefik::releases_of(fitting.old.service())) == 2)
    fitting.warn(
        "You had Traefik 2, and the recipe runs Traefik 3, which changed some flags and rules: "
        "https://doc.traefik.io/traefik/migrate/v2-to-v3/");
  if (std::ranges::any_of(flags, [](const Flag& flag) { return flag.is_under("providers.docker"); }))
    fitting.warn("The provider is now called swarm, so labels need @swarm in place of @docker, also in other stacks.");
}

/// Takes the mounts, secrets and configs that may hold the static configuration file.
std::vector<OldSetting> take_static_configuration(Fitting& fitting, const Flags& named) {
  return fitting.old.take_if([&](const OldSetting& each) {
    const std::string target = each.target();
    return traefik::is_static_file(target) || (!named.empty() && !target.empty() && target == named.back().value);
  });
}

bool points_into(const Flag& flag, const OldSetting& file) {
  const std::string target = file.target();
  return !target.empty() && catalogue::lies_under(flag.value.starts_with('/') ? flag.value : "/" + flag.value, target);
}

bool is_storage(const Flag& flag) { return flag.is_under("certificatesresolvers.*.acme.storage"); }

/// Returns true for a flag whose file is left over, or is part of the user's own image.
bool lacks_its_file(const Fitting& fitting, const Flag& flag, const std::vector<OldSetting>& left_files) {
  const auto has_file = [&](const OldSetting& file) { return points_into(flag, file); };
  if (is_storage(flag)) return false;
  if (std::ranges::any_of(left_files, has_file)) return true;
  const bool reads_file = flag.is("providers.file.filename") || flag.is("providers.file.directory") ||
                          flag.is("serversTransport.rootCAs") || flag.is_under("experimental.localPlugins");
  return reads_file && !fitting.image.is_official() && std::ranges::none_of(fitting.old.as_read().all, has_file);
}

/// Returns true if a variable or a label names a file in this mount, such as a token or a list of users.
bool is_named_by_setting(const OldService& old, const OldSetting& mount) {
  const std::string folder = mount.target().ends_with('/') ? mount.target() : mount.target() + "/";
  return std::ranges::any_of(old.as_read().all, [&](const OldSetting& each) {
    return (each.kind == Kind::variable || each.kind == Kind::label) && each.value.text.starts_with(folder);
  });
}

/// The recipe has its own socket, and its own volume for the certificates that it requests. swarmplan does not read the
/// files of Traefik's `file` provider, which may name other files in the old folder for certificates.
void fit_files(Fitting& fitting, const Flags& flags) {
  const std::vector<OldSetting> stores = fitting.old.take_if([&](const OldSetting& mount) {
    const auto users = std::ranges::count_if(flags, [&](const auto& flag) { return points_into(flag, mount); });
    const auto is_store = [&](const Flag& flag) { return is_storage(flag) && points_into(flag, mount); };
    return mount.kind == Kind::mount && users > 0 && users == std::ranges::count_if(flags, is_store) &&
           !is_named_by_setting(fitting.old, mount);
  });
  move_files(fitting, {.objects = fitting.front(), .mounts = {fitting.front()}, .other_user = false},
             [](const OldSetting& each) {
               return each.kind != Kind::mount ||
                      (!each.name.ends_with("/docker.sock") && !each.name.ends_with("acme.json"));
             });
  if (std::ranges::none_of(flags, [](const Flag& flag) { return flag.is_under("providers.file"); })) return;
  for (const OldSetting& store : stores)
    if (!store.name.ends_with(".json")) fitting.old.leave(store);
}

/// Traefik reads its settings from variables only if it has no flags, and the recipe has some.
void fit_traefik_variables(Fitting& fitting, bool had_flags) {
  pass_on_env_files(fitting, fitting.front());
  for (OldSetting& variable : fitting.old.take_all(Kind::variable)) {
    if ((!had_flags && variable.name.starts_with("TRAEFIK_")) || docker::holds_variable(variable.name))
      fitting.old.leave(std::move(variable));
    else if (variable.env_file.empty())
      fitting.stack.set({"services", "traefik", "environment"}, variable.name, variable.value);
  }
}

/// A Traefik without ports is reached through a tunnel or another proxy, unless it is on the network of its node.
void fit_ports(Fitting& fitting) {
  const std::vector<OldSetting> ports = fitting.old.take_all(Kind::port);
  const auto is_host = [&](const OldSetting& each) { return is_host_network(fitting.old, each); };
  const bool on_host =
      fitting.old.find(Kind::key, "network_mode") != nullptr || std::ranges::any_of(fitting.old.as_read().all, is_host);
  if (ports.empty() && on_host) return;
  fitting.stack.remove(fitting.front(), "ports");
  for (const OldSetting& port : ports) fitting.stack.append(fitting.front(), "ports", port.value);
}

/// Moves the recipe's own entry point to another port if the user publishes its usual one or names it in a flag.
void fit_inner_port(Fitting& fitting, const Flags& flags) {
  constexpr int kUsualPort = 8079;
  int port = kUsualPort;
  const auto names_port = [&](const Flag& flag) {
    return flag.is_under("entrypoints.*.address") && has_part(flag.value, std::to_string(port));
  };
  const auto leads_to_port = [&](const model::PortMapping& each) {
    return each.target && *each.target <= port && port < *each.target + each.count;
  };
  const auto is_taken = [&] {
    return std::ranges::any_of(flags, names_port) || std::ranges::any_of(fitting.old.service().ports, leads_to_port);
  };
  while (port > 1 && is_taken()) --port;  // Traefik opens 8080 by itself.
  fitting.stack.replace(fmt::format(":{}", kUsualPort), fmt::format(":{}", port));
  fitting.stack.set(fitting.front_labels(), "traefik.http.services.traefik-tasks.loadbalancer.server.port",
                    yaml::new_text(std::to_string(port)));
}

void fit_flags(Fitting& fitting, Flags flags) {
  fit_inner_port(fitting, flags);
  const Flags own = flags_of_recipe(fitting);
  use_swarm_provider(fitting, flags);
  leave_flags(fitting, take_flags(flags, is_refused_by_version_3));
  fit_resolvers(fitting, flags, own);
  fit_entry_points(fitting, flags, own);

  const Flags needed = flags_of_recipe(fitting);
  Flags kept;
  for (const Flag& flag : flags) {
    const auto same = std::ranges::find_if(needed, [&](const Flag& each) { return each.is(flag.name); });
    if (same == needed.end())
      kept.push_back(flag);
    else if (same->value != flag.value)
      leave_flags(fitting, {flag});
  }
  set_flags(fitting, 0, count_examples(fitting.stack.value(command_path()).items), kept);
}

}  // namespace

void fit_traefik(Fitting& fitting) {
  Flags flags = take_old_flags(fitting.old);
  const Flags written = flags, named = take_under(flags, "configfile");
  const std::vector<OldSetting> files = take_static_configuration(fitting, named);
  leave_flags(fitting, named);
  leave_flags(fitting, take_flags(flags, [&](const Flag& flag) {
                return flag.name.empty() || lacks_its_file(fitting, flag, files);
              }));
  note_changes_for_routes(fitting, flags);
  const auto is_entry_point = [](const Flag& flag) { return flag.is_under("entrypoints"); };
  if (flags.empty() || ((!files.empty() || !named.empty()) && std::ranges::none_of(flags, is_entry_point))) {
    leave_flags(fitting, flags);
    fitting.warn(
        fmt::format("{} has its settings in a file or in variables. Write them as flags under \"Your own flags\", with "
                    "the names that your routes use for entry points and resolvers.",
                    fitting.old.name()));
  } else {
    fit_flags(fitting, std::move(flags));
  }
  fit_traefik_labels(fitting, written);
  // The files come after the flags, because a recipe without certificates loses its key `volumes` with those.
  fit_files(fitting, written);
  for (const OldSetting& file : files) fitting.old.leave(file);
  fit_traefik_variables(fitting, !written.empty());
  fit_ports(fitting);
  move_keys(fitting, {"logging", "ulimits", "sysctls", "dns", "dns_search", "extra_hosts", "deploy.resources"},
            fitting.front());
  take_image_or_warn(fitting, "it lacks the files and plugins that yours may have, and its release may be older");
  const bool has_flags_of_version_2 = traefik::major_of(traefik::releases_by_flags_of(fitting.old.service())) == 2;
  const bool may_be_later = !has_flags_of_version_2 || traefik::tagged_releases_of(fitting.old.service());
  if (fitting.image.maker != OldImage::Maker::other && may_be_later)
    keep_later_release(fitting, fitting.front(), read_tag(fitting.image.tag));
}

}  // namespace planner::recipes
