// Gives the recipe for Traefik the entry points, resolvers, other flags, labels and files of the old one.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/base/catalogue/volume_storage.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/base/yaml/yaml_tree.hpp"
#include "planner/output/recipes/fitting.hpp"
#include "planner/output/recipes/traefik_flags.hpp"

namespace planner::recipes {
namespace {

using Flags = std::vector<TraefikFlag>;

constexpr std::string_view kCertificateMark = "# acme";  // ends the lines that only certificates need

bool has_part(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

Flags flags_of_recipe(const Fitting& fitting) {
  const yaml::YamlValue root = yaml::read_yaml(fitting.lines.text(), "").root.value_or(yaml::YamlValue());
  return traefik_flags_in(OldService("traefik", {&root, 1}).take_command());
}

void replace_flags(Fitting& fitting, std::string_view part, const Flags& flags) {
  std::vector<std::string> texts;
  texts.reserve(flags.size());
  for (const TraefikFlag& flag : flags) texts.push_back(flag.text());
  fitting.lines.replace_items({"services", "traefik", "command"}, part, texts);
}

/// Removes the flags for which `wanted` holds, and returns them.
template <typename Wanted>
Flags take_flags(Flags& flags, Wanted wanted) {
  Flags taken, others;
  for (TraefikFlag& flag : flags) (wanted(flag) ? taken : others).push_back(std::move(flag));
  flags = std::move(others);
  return taken;
}

Flags take_under(Flags& flags, std::string_view pattern) {
  return take_flags(flags, [&](const TraefikFlag& flag) { return flag.is_under(pattern); });
}

/// The options of the provider docker that the provider swarm has too are kept.
void use_swarm_provider(Fitting& fitting, Flags& flags) {
  Flags provider = take_under(flags, "providers.docker");
  for (TraefikFlag& flag : take_under(flags, "providers.swarm")) provider.push_back(std::move(flag));
  for (const std::string_view option : {"exposedByDefault", "network", "defaultRule", "allowEmptyServices"})
    for (const TraefikFlag& flag : take_under(provider, fmt::format("providers.*.{}", option)))
      flags.push_back({fmt::format("providers.swarm.{}", option), flag.value});
  // The recipe has routes in its own labels, so its service must pass the filter too.
  for (const TraefikFlag& flag : take_under(provider, "providers.*.constraints"))
    flags.push_back({"providers.swarm.constraints",
                     fmt::format("({}) || Label(`traefik.swarm.network`, `traefik-peers`)", flag.value)});
  for (const TraefikFlag& flag : take_under(provider, "providers.*.endpoint"))
    if (!flag.value.starts_with("unix:")) fitting.old.pass_over("the flag " + flag.text());
  for (TraefikFlag& flag : flags) flag.value = replaced(flag.value, "@docker", "@swarm");
}

/// Traefik 3 does not start with these.
void remove_flags_of_version_2(Fitting& fitting, Flags& flags) {
  for (const std::string_view name : {"pilot", "experimental.http3", "providers.marathon", "providers.rancher",
                                      "tracing.jaeger", "tracing.zipkin", "tracing.datadog", "tracing.spanNameLimit"})
    for (const TraefikFlag& flag : take_under(flags, name)) fitting.old.pass_over("the flag --" + flag.name);
}

/// The port in the container behind the published port 80; nullopt if a variable hides it.
std::optional<int> port_for_challenge(Fitting& fitting) {
  const std::vector<model::PortMapping> ports = fitting.old.service().ports;
  const auto published = std::ranges::find_if(ports, [](const auto& port) { return port.published == 80; });
  if (published != ports.end()) return published->target ? std::optional(*published->target) : std::nullopt;
  if (std::ranges::any_of(ports, &model::PortMapping::has_variable)) return std::nullopt;
  fitting.notes.emplace_back("Certificates now come by the HTTP challenge, so publish port 80 too.");
  return 80;
}

/// The name of the entry point behind the published port 80. Adds one if there is certainly none.
std::string entry_point_for_challenge(Fitting& fitting, Flags& flags) {
  const std::optional<int> target = port_for_challenge(fitting);
  const std::string port = fmt::format(":{}", target.value_or(80));
  const TraefikFlag* open = nullptr;
  for (const TraefikFlag& flag : flags) {
    if (!flag.is_under("entrypoints.*.address")) continue;
    if (flag.value.ends_with(port) || flag.value.ends_with(port + "/tcp")) return flag.subject();
    if (open == nullptr && (!target || has_part(flag.value, "$"))) open = &flag;
  }
  if (open == nullptr) {
    flags.push_back({"entrypoints.challenge.address", port});
    return "challenge";
  }
  fitting.notes.push_back(
      fmt::format("The recipe expects port 80 to lead to the entry point {}. Check that.", open->subject()));
  return open->subject();
}

/// By the name of each resolver, whether it has the DNS challenge.
std::map<std::string, bool> resolvers_in(const Flags& flags) {
  std::map<std::string, bool> by_dns;
  for (const TraefikFlag& flag : flags)
    if (flag.is_under("certificatesresolvers.*.acme"))
      by_dns[flag.subject()] |= flag.is_under("certificatesresolvers.*.acme.dnschallenge") && flag.value != "false";
  return by_dns;
}

/// The flags of the recipe's resolver `le`, for a resolver of the user.
void add_resolver(const Flags& own, const std::string& name, bool by_dns, Flags& flags) {
  for (const TraefikFlag& flag : own) {
    const bool storage = flag.is_under("certificatesresolvers.*.acme.storage");
    if (storage || (!by_dns && flag.is_under("certificatesresolvers.*.acme.httpchallenge")))
      flags.push_back(
          {replaced(flag.name, ".le.", "." + name + "."), replaced(flag.value, "/acme.", "/" + name + ".")});
  }
}

bool is_for_certificates(std::string_view line) { return line.ends_with(kCertificateMark); }

bool is_for_challenge(std::string_view line) {
  const bool for_volume = has_part(line, "traefik-acme") || line.starts_with("volumes:");
  return is_for_certificates(line) && !for_volume;
}

/// Each task keeps the certificates of each resolver on its own node. Only a resolver with the DNS challenge keeps its
/// own challenge, because the others would be answered by the wrong task.
void fit_resolvers(Fitting& fitting, Flags& flags, const Flags& own) {
  const std::map<std::string, bool> resolvers = resolvers_in(flags);
  const Flags named = take_under(flags, "certificatesresolvers.*.acme.httpchallenge.entrypoint");
  for (const std::string_view part : {"tlschallenge", "httpchallenge", "storage"})
    take_under(flags, fmt::format("certificatesresolvers.*.acme.{}", part));
  Flags fitted;
  for (const auto& [name, by_dns] : resolvers) add_resolver(own, name, by_dns, fitted);
  replace_flags(fitting, "--certificatesresolvers.le.", fitted);

  if (std::ranges::all_of(resolvers, [](const auto& resolver) { return resolver.second; })) {
    fitting.lines.remove_lines(resolvers.empty() ? is_for_certificates : is_for_challenge);
    return;
  }
  const std::string entry_point = named.empty() ? entry_point_for_challenge(fitting, flags) : named.back().value;
  const std::string middlewares = fmt::format("entrypoints.{}.http.middlewares", entry_point);
  if (std::ranges::any_of(flags, [&](const TraefikFlag& flag) { return flag.is(middlewares); }))
    fitting.notes.push_back(
        fmt::format("The middlewares of the entry point {} must let /.well-known/acme-challenge/ pass, or no "
                    "certificate is issued.",
                    entry_point));
  replace_flags(fitting, ".allowACMEByPass", {{fmt::format("entrypoints.{}.allowACMEByPass", entry_point), "true"}});
  fitting.lines.set({"services", "traefik", "deploy", "labels"}, "traefik.http.routers.traefik-challenge.entrypoints",
                    yaml::new_text(entry_point));
}

/// Every entry point of the user gets the recipe's middleware after its own.
void fit_entry_points(Fitting& fitting, Flags& flags, Flags own) {
  const std::string retry = take_under(own, "entrypoints.*.http.middlewares").front().value;
  if (std::ranges::none_of(flags, [](const TraefikFlag& flag) { return flag.is_under("entrypoints.*.address"); }))
    flags.push_back({"entrypoints.http.address", ":80"});  // Traefik's default
  Flags middlewares = take_under(flags, "entrypoints.*.http.middlewares");
  Flags fitted;
  for (const TraefikFlag& flag : flags) {
    if (!flag.is_under("entrypoints.*.address") || flag.value.ends_with("/udp")) continue;
    const std::string name = fmt::format("entrypoints.{}.http.middlewares", flag.subject());
    const Flags first = take_under(middlewares, name);
    fitted.push_back({name, first.empty() ? retry : first.back().value + "," + retry});
  }
  replace_flags(fitting, ".http.middlewares=", fitted);
}

void note_changes_for_routes(Fitting& fitting, const Flags& flags) {
  const std::string tag = tag_of(fitting.old);
  if (tag.starts_with("v2") || tag.starts_with('2'))
    fitting.notes.emplace_back(
        "You had Traefik 2, and the recipe runs Traefik 3, which changed some flags and rules: "
        "https://doc.traefik.io/traefik/migrate/v2-to-v3/");
  if (std::ranges::any_of(flags, [](const TraefikFlag& flag) { return flag.is_under("providers.docker"); }))
    fitting.notes.emplace_back(
        "The provider is now called swarm. If a label of yours has @docker, change that to @swarm.");
}

/// The file with the settings, or a folder in which Traefik looks for it. With such a file it ignores its flags.
bool is_static_configuration(std::string_view target) {
  for (const std::string_view folder : {"", "/", "/etc/traefik/"})
    for (const std::string_view name : {"traefik.yml", "traefik.yaml", "traefik.toml"})
      if (target == fmt::format("{}{}", folder, name)) return true;
  return target == "/etc/traefik" || target == "/etc/traefik/";
}

/// Removes the mounts and configs that may be such a file. Returns whether there was one.
bool take_static_configuration(Fitting& fitting, Flags& flags) {
  const Flags named = take_under(flags, "configfile");
  const auto is_static = [&](std::string_view target) {
    return is_static_configuration(target) || (!named.empty() && target == named.back().value);
  };
  std::vector<std::string> targets;
  for (const yaml::YamlValue& mount : fitting.old.take_mounts(is_static)) targets.push_back(target_of(mount));
  yaml::YamlValue configs = fitting.old.take("configs").value_or(yaml::new_sequence());
  yaml::YamlValue others = yaml::new_sequence();
  for (yaml::YamlValue& config : configs.items) {
    if (is_static(target_of(config)))
      targets.push_back(target_of(config));
    else
      others.items.push_back(std::move(config));
  }
  for (const yaml::YamlValue& config : others.items) copy_definition(fitting, "configs", source_of(config));
  if (!others.items.empty()) fitting.lines.set({"services", "traefik"}, "configs", others);
  for (const std::string& target : targets) fitting.old.pass_over(target + " (where Traefik looks for its settings)");
  return !named.empty() || !targets.empty();
}

/// The recipe has its own socket, and its own place for the certificates that it requests.
bool is_replaced_mount(const Flags& flags, std::string_view target) {
  const auto points_into_it = [&](const TraefikFlag& flag) {
    return catalogue::lies_under(flag.value.starts_with('/') ? flag.value : "/" + flag.value, target);
  };
  const auto is_storage = [](const TraefikFlag& flag) { return flag.is_under("certificatesresolvers.*.acme.storage"); };
  const auto users = std::ranges::count_if(flags, points_into_it);
  const auto stores =
      std::ranges::count_if(flags, [&](const auto& flag) { return is_storage(flag) && points_into_it(flag); });
  return target.ends_with("docker.sock") || target.ends_with("acme.json") || (stores > 0 && stores == users);
}

void fit_files(Fitting& fitting, const Flags& flags) {
  fitting.old.take_mounts([&](std::string_view target) { return is_replaced_mount(flags, target); });
  for (const yaml::YamlValue& mount : fitting.old.take_mounts([](std::string_view) { return true; })) {
    fitting.lines.append({"services", "traefik", "volumes"}, mount);
    copy_definition(fitting, "volumes", source_of(mount));
  }
  for (const char* key : {"secrets", "env_file", "environment"}) move_key(fitting, key, {"services", "traefik"});
}

void fit_labels(Fitting& fitting, const Flags& flags) {
  const bool exposed_by_default = std::ranges::none_of(flags, [](const TraefikFlag& flag) {
    return flag.is_under("providers.*.exposedByDefault") && flag.value != "true";
  });
  const yaml::YamlValue labels = fitting.old.take_labels();
  const yaml::YamlValue* enabled = labels.get("traefik.enable");
  // The recipe needs its own labels to be read, which would turn on routes that were off.
  const bool routes_off = enabled != nullptr ? enabled->text != "true" : !exposed_by_default;
  for (const yaml::YamlField& label : labels.entries) {
    if (routes_off && label.key.starts_with("traefik.") && label.key != "traefik.enable") {
      fitting.old.pass_over("the label " + label.key);
      continue;
    }
    const bool own = fitting.lines.has({"services", "traefik", "deploy", "labels"}, label.key);
    if (own || label.key.starts_with("traefik.docker.") || label.key.starts_with("traefik.swarm.")) continue;
    fitting.lines.set({"services", "traefik", "deploy", "labels"}, label.key,
                      yaml::new_text(replaced(label.value.text, "@docker", "@swarm")));
  }
}

void fit_flags(Fitting& fitting, Flags flags) {
  fitting.lines.set_first_group({"services", "traefik", "command"}, {});
  const Flags own = flags_of_recipe(fitting);
  use_swarm_provider(fitting, flags);
  remove_flags_of_version_2(fitting, flags);
  fit_resolvers(fitting, flags, own);
  fit_entry_points(fitting, flags, own);

  const Flags needed = flags_of_recipe(fitting);
  std::vector<std::string> kept;
  for (const TraefikFlag& flag : flags) {
    const auto same = std::ranges::find_if(needed, [&](const TraefikFlag& each) { return each.is(flag.name); });
    if (same == needed.end())
      kept.push_back(flag.text());
    else if (same->value != flag.value)
      fitting.old.pass_over("the flag " + flag.text());
  }
  fitting.lines.set_first_group({"services", "traefik", "command"}, kept);
}

}  // namespace

void fit_traefik(Fitting& fitting) {
  Flags flags = traefik_flags_in(fitting.old.take_command());
  const bool has_file = take_static_configuration(fitting, flags);
  const Flags written = flags;
  note_changes_for_routes(fitting, flags);
  fit_labels(fitting, flags);
  const auto is_entry_point = [](const TraefikFlag& flag) { return flag.is_under("entrypoints"); };
  if (flags.empty() || (has_file && std::ranges::none_of(flags, is_entry_point))) {
    fitting.notes.push_back(
        fmt::format("{} has its settings in a file or in variables. Write them as flags under \"Your own flags\", with "
                    "the names that your routes use for entry points and resolvers.",
                    fitting.old.name()));
  } else {
    fit_flags(fitting, std::move(flags));
  }
  fit_files(fitting, written);  // last, because a recipe without certificates has lost its key `volumes` by now
}

}  // namespace planner::recipes
