// Compares those settings of a service that are lists whose entries have names.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <tuple>

#include "planner/analysis/drift/setting_comparison.hpp"
#include "planner/base/docker/content_name.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/input/stackfile/read_service.hpp"

namespace planner::drift {
namespace {

using Port = std::tuple<int, std::string, std::string, int>;  // target, protocol, mode, published or 0

std::string port_text(const Port& port) {
  const auto& [target, protocol, mode, published] = port;
  return fmt::format("{}{}{}{}", published == 0 ? "" : fmt::format("{}:", published), target,
                     protocol == "tcp" ? "" : "/" + protocol, mode == "ingress" ? "" : " in mode " + mode);
}

std::string port_texts(const std::set<Port>& ports) {
  Texts texts;
  for (const Port& port : ports) texts.push_back(port_text(port));
  return texts.empty() ? "none" : fmt::format("{}", fmt::join(texts, ", "));
}

std::string mount_text(const model::Mount& mount) {
  const bool has_source = !mount.source->empty() && !mount.source.has_variable();
  return fmt::format("{}{}{}", *mount.type, has_source ? " " + *mount.source : "",
                     *mount.read_only ? ", read-only" : "");
}

std::string grant_text(const model::FileGrant& grant) {
  return fmt::format("{} uid {} gid {} mode 0{:o}", *grant.target, *grant.uid, *grant.gid,
                     static_cast<unsigned>(*grant.mode));
}

void compare_values(Comparison& in, const std::string& what, const std::vector<model::Pair>& pairs,
                    const std::vector<model::Pair>& live) {
  std::map<std::string, std::optional<std::string>> planned;  // nullopt: set at the deploy
  bool complete = in.from_compose;
  for (const auto& [name, value] : pairs)
    if (const std::optional<std::string> key = in.known(name))
      planned[*key] = value.is_given() ? in.known(value) : std::nullopt;
    else
      complete = false;  // a name with a variable can match any name
  for (const auto& [key, value] : planned) {
    const auto running =
        std::ranges::find_if(live, [&name = key](const model::Pair& each) { return each.name == name; });
    const bool absent = running == live.end();
    const std::optional<std::string> now = absent || !running->value ? std::nullopt : std::optional(*running->value);
    if (!absent && value && !now) in.found.values_missing = true;
    if (!absent && (!value || !now || in.matches(*value, *now))) continue;
    in.add(what + " " + key, value ? docker::masked_value(key, *value) : "set at the deploy",
           now ? std::optional(docker::masked_value(key, *now)) : std::nullopt);
  }
  for (const auto& [key, value] : live) {
    if (planned.contains(*key)) continue;
    if (!complete)
      in.leave_out(what == "environment" ? "environment" : "labels");
    else
      in.add(what + " " + *key, std::nullopt, value ? docker::masked_value(*key, *value) : "set");
  }
}

/// A label without a value has an empty one.
std::vector<model::Pair> as_labels(std::vector<model::Pair> pairs) {
  for (model::Pair& pair : pairs)
    if (!pair.value.is_given()) pair.value = "";
  return pairs;
}

void compare_mount(Comparison& in, const model::Mount& mount) {
  const std::optional<std::string> source = in.known(mount.source);
  const bool source_known = source && !source->starts_with('.') && !source->starts_with('~');
  const std::vector<model::Mount>& running = in.service.volumes;
  const auto live =
      std::ranges::find_if(running, [&](const model::Mount& each) { return each.target == *mount.target; });
  if (live != running.end() && live->type == *mount.type && live->read_only == *mount.read_only &&
      (!source_known || live->source == *source))
    return;
  in.add("mount " + *mount.target, mount_text(mount),
         live == running.end() ? std::nullopt : std::optional(mount_text(*live)));
}

/// A service may use one object under several targets.
void compare_grants(Comparison& in, const std::string& what, std::vector<model::FileGrant> planned, bool complete,
                    const std::vector<model::FileGrant>& live) {
  if (!in.from_compose && planned.empty() && !live.empty()) in.leave_out(what == "secret" ? "secrets" : "configs");
  const auto has_variable = [&](const model::FileGrant& grant) {
    return grant.mode.has_variable() || !in.known(grant.source) || !in.known(grant.target) || !in.known(grant.uid) ||
           !in.known(grant.gid);
  };
  if (std::erase_if(planned, has_variable) > 0) complete = false;
  std::map<std::string, std::array<std::set<std::string>, 2>> uses;  // planned, live
  for (const model::FileGrant& grant : planned) uses[*grant.source][0].insert(grant_text(grant));
  for (const model::FileGrant& grant : live) {  // A snapshot masks the digest in the name of a secret.
    const auto same =
        std::ranges::find_if(planned, [&](const auto& each) { return in.matches(*each.source, *grant.source); });
    uses[same == planned.end() ? *grant.source : *same->source][1].insert(grant_text(grant));
  }
  const auto words = [](const std::set<std::string>& texts) {
    return texts.empty() ? std::nullopt : std::optional(fmt::format("{}", fmt::join(texts, ", ")));
  };
  for (const auto& [name, each] : uses) {
    if (each[0] == each[1] || (each[0].empty() && !complete)) continue;
    in.add(what + " " + (what == "secret" ? docker::masked_secret_name(name) : name), words(each[0]), words(each[1]));
  }
}

}  // namespace

void compare_environment(Comparison& in) { compare_values(in, "environment", in.planned.env, in.service.env); }

void compare_labels(Comparison& in) {
  // Our own labels change nothing that runs, and import declares them for services that lack them.
  std::vector<model::Pair> planned = as_labels(in.planned.labels);
  std::erase_if(planned, [&](const model::Pair& label) {
    return (label.name == model::kStackLabel || label.name == model::kDataLabel ||
            label.name == model::kOptionalLabel || label.name == model::kOnceLabel) &&
           in.service.label(*label.name).empty();
  });
  compare_values(in, "label", planned, in.service.labels);
  compare_values(in, "container label", as_labels(stackfile::read_pairs(in.planned.other_keys.get("labels"))),
                 stackfile::read_pairs(in.service.other_keys.get("labels")));
}

void compare_secrets_and_configs(Comparison& in) {
  compare_grants(in, "secret", in.planned.secrets, in.from_compose, in.service.secrets);
  const bool has_account = in.planned.other_keys.find("credential_spec") != nullptr;  // which may be a config
  compare_grants(in, "config", in.planned.configs, in.from_compose && !has_account, in.service.configs);
}

void compare_ports(Comparison& in) {
  const auto fixed_ports = [](const model::Service& service) {
    std::set<Port> ports;
    for (const model::PortMapping& port : service.ports)
      if (!port.has_variable()) ports.emplace(*port.target, *port.protocol, *port.mode, *port.published);
    return ports;
  };
  const std::set<Port> planned = fixed_ports(in.planned), live = fixed_ports(in.service);
  const bool complete = std::ranges::none_of(in.planned.ports, &model::PortMapping::has_variable);
  if (complete ? planned == live : std::ranges::includes(live, planned)) return;
  if (planned.empty()) in.leave_out("ports");
  in.add("ports", port_texts(planned), port_texts(live));
}

void compare_mounts(Comparison& in) {
  bool complete = in.from_compose;
  std::set<std::string> targets;
  for (const model::Mount& mount : in.planned.volumes) {
    if (!mount.short_form.empty() || mount.read_only.has_variable() || !in.known(mount.type) ||
        !in.known(mount.target)) {
      complete = false;
      continue;
    }
    targets.insert(*mount.target);
    compare_mount(in, mount);
  }
  if (in.service.volumes.size() > in.planned.volumes.size()) in.leave_out("mounts");
  for (const model::Mount& live : in.service.volumes)
    if (complete && !targets.contains(*live.target)) in.add("mount " + *live.target, std::nullopt, mount_text(live));
}

void compare_networks(Comparison& in) {
  std::set<std::string> planned;
  bool complete = in.from_compose;
  for (const model::Attachment& network : in.planned.networks)
    if (in.known(network.name))
      planned.insert(*network.name);
    else
      complete = false;
  std::set<std::string> live;
  for (const model::Attachment& id : in.service.networks) {
    const auto network = std::ranges::find(in.dump.networks, *id.name, &live::DumpedNetwork::id);
    in.found.networks_missing = in.found.networks_missing || network == in.dump.networks.end();
    if (network != in.dump.networks.end()) live.insert(network->name);
  }
  if (!in.from_compose && in.written.networks.empty()) {
    in.found.networks_missing = false;  // nobody asked
    if (std::ranges::any_of(live, [&](const std::string& name) { return name != in.service.stack + "_default"; }))
      in.leave_out("networks");
    return;
  }
  if (in.found.networks_missing) return;
  for (const std::string& name : planned)
    if (!live.contains(name)) in.add("network " + name, "joined", std::nullopt);
  if (!complete) return;
  for (const std::string& name : live)
    if (!planned.contains(name)) in.add("network " + name, std::nullopt, "joined");
}

}  // namespace planner::drift
