// With `variables = "deploy"`, the texts of a table [services.NAME] have variables, like those of a compose file.
#include <fmt/format.h>

#include "planner/base/docker/constraint.hpp"
#include "planner/base/docker/escapes.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

struct SpecTexts {
  Conversion& conversion;
  const model::Service& service;

  std::string path_of(std::string_view key) const { return fmt::format("services.{}.{}", service.name, key); }

  yaml::YamlValue interpolated(const std::string& written, text::SourceRange where, std::string_view key) const {
    yaml::YamlValue value = yaml::new_text(written);
    value.where = where.line > 0 ? where : service.where;
    interpolate_text(conversion, value, path_of(key));
    return value;
  }

  void refuse(text::SourceRange where, std::string_view key, std::string_view message) const {
    yaml::YamlValue position;
    position.where = where;
    conversion.error(position, path_of(key), message, "set its variables in a file that env_file names under [stack]");
  }

  /// `key` is the one that the setting has in a compose file.
  void settle(model::Text& text, std::string_view key) const {
    if (text->find('$') != std::string::npos)
      text = docker::read_text(interpolated(*text, text.where, key).text, text.where);
  }

  void settle(std::vector<model::Text>& texts, std::string_view key) const {
    for (model::Text& each : texts) settle(each, key);
  }

  /// The value of a variable may begin with #, where Docker would cut a command that is one string.
  void settle_command(std::vector<model::Text>& words, bool is_line, std::string_view key) const {
    if (is_line) words.front() = {docker::escape_hashes(*words.front(), conversion.values()), words.front().where};
    settle(words, key);
  }

  void settle(std::vector<model::Pair>& pairs, std::string_view key) const {
    for (model::Pair& pair : pairs) {
      const bool takes_variable = !pair.value.is_given() && !conversion.keeps_variables() &&
                                  conversion.values().contains(*pair.name) && docker::is_variable_name(*pair.name);
      if (takes_variable) pair.value = {"${" + *pair.name + "}", pair.name.where};
      settle(pair.name, key);
      settle(pair.value, key);
    }
  }

  void settle_port(model::Value<int>& port) const {
    constexpr int kLastPort = 65535;
    if (!port.has_variable()) return;
    const yaml::YamlValue value = interpolated(port.written, port.where, "ports");
    port = docker::read_int(&value, kLastPort);
    if (port.how() == model::Given::invalid)
      refuse(port.where, "ports", fmt::format("\"{}\" is not a port", value.text));
  }

  /// The stack must declare the volumes, secrets and configs, so their names cannot stay open.
  void settle_name(model::Text& name, std::string_view key) const {
    const bool had_text = !name->empty();
    settle(name, key);
    if (name.has_variable() || (had_text && name->empty()))
      refuse(name.where, key, "the plan depends on this source, and its variables have no value");
  }

  void settle_mount(model::Mount& mount) const {
    settle_name(mount.source, "volumes");
    settle(mount.target, "volumes");
    if (mount.source->starts_with('/')) mount.type = {"bind", mount.where};
    if (mount.source->find_first_of(".~") == 0)
      refuse(mount.where, "volumes", fmt::format("\"{}\": a host path must start with /", *mount.source));
  }

  void settle_constraint(model::Text& constraint) const {
    settle(constraint, "deploy.placement.constraints");
    if (!constraint.has_variable() && !docker::parse_constraint(*constraint))
      refuse(constraint.where, "where", fmt::format("\"{}\" is not a Swarm constraint", *constraint));
  }
};

}  // namespace

void interpolate_service(Conversion& conversion, model::Service& service) {
  const SpecTexts texts{conversion, service};
  texts.settle(service.image, "image");
  texts.settle_command(service.command, service.command_is_shell, "command");
  texts.settle_command(service.entrypoint, service.entrypoint_is_shell, "entrypoint");
  texts.settle(service.env, "environment");
  texts.settle(service.labels, "labels");
  if (service.healthcheck) texts.settle(service.healthcheck->test, "healthcheck.test");
  for (model::Text& constraint : service.constraints) texts.settle_constraint(constraint);
  for (model::Mount& mount : service.volumes) texts.settle_mount(mount);
  for (model::PortMapping& port : service.ports) {
    texts.settle_port(port.published);
    texts.settle_port(port.target);
  }
  for (const auto& [key, grants] : {std::pair("secrets", &service.secrets), {"configs", &service.configs}})
    for (model::FileGrant& grant : *grants) {
      texts.settle_name(grant.source, key);
      for (model::Text* each : {&grant.target, &grant.uid, &grant.gid}) texts.settle(*each, key);
    }
}

}  // namespace planner::compose
