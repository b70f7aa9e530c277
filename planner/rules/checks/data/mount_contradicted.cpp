// Mounts with keys that do not apply to their type.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::mount_contradicted {
namespace {

enum class Source { wanted, optional, none };

struct MountKind {
  std::string_view type;
  Source source;
  std::string_view options;  // the options that it accepts
  std::string_view cure;     // for a missing or unexpected source
};

/// Source: github.com/docker/cli cli/compose/convert/volume.go
constexpr std::array<MountKind, 5> kKinds{{
    {"bind", Source::wanted, "bind", "source: a path on the nodes, or type: volume for one that Docker makes"},
    {"cluster", Source::wanted, "", "source: a volume of the file"},
    {"npipe", Source::wanted, "bind", "source: a pipe of the nodes"},
    {"tmpfs", Source::none, "tmpfs", "leave source out: a tmpfs is memory; or type: volume"},
    {"volume", Source::optional, "volume", ""},
}};

struct Mistake {
  std::string words, help;
  text::SourceRange where;
  bool assumed = false;
};

std::vector<Mistake> mistakes_of(const yaml::YamlValue& mount) {
  const yaml::YamlField* type = mount.find("type");
  const model::Text word = docker::read_text(mount.get("type"));
  const auto kind = std::ranges::find(kKinds, *word, &MountKind::type);
  if (kind == kKinds.end()) return {};
  std::vector<Mistake> mistakes;
  const yaml::YamlField* source = mount.find("source");
  const model::Text path = docker::read_text(mount.get("source"));
  const bool has_source = !path->empty();
  if (kind->source == Source::wanted && !has_source)
    mistakes.push_back({"and no source", std::string(kind->cure), type->where, path.is_assumed()});
  if (kind->source == Source::none && has_source)
    mistakes.push_back({fmt::format("and the source {}", text::shortened(source->value.text)), std::string(kind->cure),
                        source->where, path.is_assumed()});
  for (const std::string_view options : {"bind", "tmpfs", "volume"})
    if (const yaml::YamlField* field = mount.find(options); field != nullptr && kind->options != options)
      mistakes.push_back({fmt::format("and options of {}", options),
                          fmt::format("leave {0} out, or type: {0}", options), field->where});
  for (Mistake& mistake : mistakes) mistake.assumed = mistake.assumed || word.is_assumed();
  return mistakes;
}

/// For "vol:/data:rshared" or "/srv:/data:nocopy", which the client reads as such mounts.
std::vector<Mistake> mistakes_of(const model::Mount& mount) {
  std::vector<Mistake> mistakes;
  for (const std::string& option : mount.options)
    if (mount.type && (mount.type == "bind" ? option == "nocopy" : docker::is_propagation(option)))
      mistakes.push_back(
          {fmt::format("and the option {}", option),
           fmt::format("leave {} out: it is for mounts of type {}", option, mount.type == "bind" ? "volume" : "bind"),
           mount.where, docker::holds_variable(mount.short_form)});
  return mistakes;
}

void add_finding(std::string_view service, std::string_view target, std::string_view type,
                 std::vector<Mistake> mistakes, std::vector<text::Finding>& findings) {
  for (Mistake& mistake : mistakes)
    findings.push_back(unless_set(
        mistake.assumed,
        {.message = {fmt::format("services.{}: the mount at {} has the type {} {}", text::shortened(service),
                                 target.empty() ? "no target" : text::shortened(target), type, mistake.words),
                     "docker stack deploy refuses it"},
         .where = mistake.where,
         .place = text::shortened(service),
         .help = std::move(mistake.help)}));
}

void check_long_forms(const yaml::YamlField& service, std::vector<text::Finding>& findings) {
  const yaml::YamlField* volumes = service.value.find("volumes");
  if (volumes == nullptr) return;
  for (const yaml::YamlValue& mount : volumes->value.items) {
    const yaml::YamlField* type = mount.find("type");
    if (type != nullptr)
      add_finding(service.key, *docker::read_text(mount.get("target")), *docker::read_text(&type->value),
                  mistakes_of(mount), findings);
  }
}

}  // namespace

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  for (const yaml::YamlField& service : stackfile::written_services(stack)) check_long_forms(service, findings);
  for (const model::Service& service : stack.services)
    for (const model::Mount& mount : service.volumes)
      add_finding(service.name, *mount.target, *mount.type, mistakes_of(mount), findings);
  return findings;
}

}  // namespace planner::rules::mount_contradicted
