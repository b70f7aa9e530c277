// Reports an official database image that gets none of the password variables that it needs to create a database.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>

#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/model/split_defaults.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/database_password.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::database_without_password {
namespace {

using Needed = std::vector<stackfile::PasswordVariable>;
using Environment = std::vector<model::Pair>;

/// Returns the last entry with that name, or null.
const model::Pair* entry_for(const Environment& environment, std::string_view name) {
  const auto is_it = [&](const model::Pair& entry) { return entry.name == name; };
  const auto last = std::find_if(environment.rbegin(), environment.rend(), is_it);
  return last == environment.rend() ? nullptr : &*last;
}

/// A value is not known if it comes from the shell that deploys, or if a snapshot leaves it out.
bool may_have_password(const Environment& environment, const Needed& needed) {
  const auto may_be_given = [&](const stackfile::PasswordVariable& variable) {
    const model::Pair* entry = entry_for(environment, variable.name);
    if (entry == nullptr) return false;
    if (!entry->value) return true;
    return variable.value.empty() ? !entry->value->empty() : entry->value == variable.value;
  };
  const auto has_open_name = [](const model::Pair& entry) { return !entry.name; };
  return std::ranges::any_of(needed, may_be_given) || std::ranges::any_of(environment, has_open_name);
}

/// Returns the entry of a needed variable whose value is empty, or null.
const model::Pair* empty_entry(const Environment& environment, const Needed& needed) {
  for (const stackfile::PasswordVariable& variable : needed)
    if (const model::Pair* entry = entry_for(environment, variable.name); entry != nullptr && variable.value.empty())
      return entry;
  return nullptr;
}

/// Returns the only secret, or else the one that is named like the variable, or null. Another may hold a user's name.
const model::FileGrant* secret_for(const model::Service& service, std::string_view variable) {
  for (const model::FileGrant& secret : service.secrets)
    if (service.secrets.size() == 1 || text::same_word(*secret.source, variable)) return &secret;
  return nullptr;
}

std::string fix_for(const model::Service& service, const Environment& environment, const Needed& needed) {
  const std::string_view usual = needed.front().name;
  std::string fix = fmt::format("set {0}, or set {0}_FILE to the path of a secret", usual);
  if (const model::FileGrant* secret = secret_for(service, usual)) {
    const std::string& target = secret->target->empty() ? *secret->source : *secret->target;
    fix += fmt::format(", such as {}{}. The image does not read a secret that no variable names",
                       target.starts_with('/') ? "" : "/run/secrets/", text::shortened(target));
  }
  const auto unread = std::ranges::find_if(environment, [&](const model::Pair& entry) {
    return stackfile::is_password_variable(*entry.name) &&
           std::ranges::count(needed, *entry.name, &stackfile::PasswordVariable::name) == 0;
  });
  if (unread != environment.end()) fix += fmt::format(". This image does not read {}", *unread->name);
  return fix;
}

/// `subject` is the name of the service in the message.
text::Finding finding_for(const model::Service& service, const std::string& subject, const Environment& environment,
                          const Needed& needed) {
  const model::Pair* empty = empty_entry(environment, needed);
  return {.severity = text::Severity::warning,
          .message = fmt::format("{} has {} {}, so {} does not start on an empty volume", subject,
                                 empty != nullptr ? "an empty" : "no",
                                 empty != nullptr ? std::string_view(*empty->name) : needed.front().name,
                                 catalogue::database_in_image(service)),
          .where = service.image.where.line > 0 ? service.image.where : service.where,
          .place = service.name,
          .help = fix_for(service, environment, needed)};
}

/// Returns the service's environment with the lines of its env files, ordered so that the last entry of a name wins.
/// Returns nullopt if one of the files was not read.
std::optional<Environment> environment_of(const ServiceInFile& in) {
  Environment environment = model::split_defaults(in.service.env);
  const yaml::YamlValue* named = in.written.value.get("env_file");
  if (named == nullptr) return environment;
  Environment lines;
  std::size_t read = 0;
  for (const stackfile::StackEnvFile& file : in.stack.env_files) {
    if (file.service != in.service.name || !file.passwords || file.assumed) continue;
    ++read;
    for (model::Pair line : *file.passwords) {
      line.name.where = file.where;
      lines.push_back(std::move(line));
    }
  }
  if (read != (named->is_sequence() ? named->items.size() : 1)) return std::nullopt;
  // An entry of `environment` wins over the env files of its own stack file, and a later stack file over both.
  environment.insert(environment.begin(), lines.begin(), lines.end());
  std::ranges::stable_sort(environment, {}, [](const model::Pair& entry) { return entry.name.where.file; });
  return environment;
}

/// A service that this one extends, or another file of the deployment, may give the password or another command.
bool may_be_completed(const ServiceInFile& in) {
  const auto completes = [&](const stackfile::StackFile& file) {
    if (&file == &in.stack || file.file == in.stack.file) return false;
    const yaml::YamlValue* services = file.root.get("services");
    const yaml::YamlValue* same = services == nullptr ? nullptr : services->get(in.service.name);
    if (same == nullptr) return false;
    return std::ranges::any_of(std::array{"environment", "env_file", "command", "entrypoint"},
                               [&](const char* key) { return same->get(key) != nullptr; });
  };
  return in.written.value.get("extends") != nullptr || std::ranges::any_of(in.files, completes);
}

Needed needed_by(const model::Service& service) {
  return service.replicas.value_or(1) == 0 ? Needed() : stackfile::password_variables_of(service);
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  const Needed needed = needed_by(in.service);
  if (needed.empty()) return {};
  const std::optional<Environment> environment = environment_of(in);
  if (!environment || may_have_password(*environment, needed) || may_be_completed(in)) return {};
  text::Finding finding = finding_for(in.service, "services." + in.service.name, *environment, needed);
  // `docker stack deploy` also fills an empty value from the variable of the same name.
  if (empty_entry(*environment, needed) != nullptr)
    finding.message = finding.message.after("unless the shell that deploys sets it, ");
  return {finding};
}

/// The stack that is made of a dump has neither its configs nor the difference between an empty and a hidden value.
std::vector<text::Finding> check(const live::Swarm& dump) {
  std::vector<text::Finding> findings;
  for (const live::RunningService& service : dump.services) {
    const Needed needed = service.listed ? Needed() : needed_by(service);
    if (!needed.empty() && !may_have_password(service.env, needed))
      findings.push_back(finding_for(service, service.name, service.env, needed));
  }
  return findings;
}

}  // namespace planner::rules::database_without_password
