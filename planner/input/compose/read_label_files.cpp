// label_file → labels. The files have the syntax of env files, and their variables are the labels of earlier lines.
// Existing entries of `labels` win.
#include <fmt/format.h>

#include <utility>

#include "planner/base/docker/env_file.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/checksums.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

void add_label_file(Conversion& conversion, yaml::YamlValue named, const std::string& path, model::Variables& values,
                    yaml::YamlValue& labels) {
  conversion.use_default(named, path);
  if (!named.is_scalar() || docker::holds_variable(named.text))
    return conversion.error(named, path, "the path is not known",
                            "write a path, or set its variables now with --env-file FILE or --interpolate");
  const std::string from_spec = conversion.from_spec(named.where, docker::literal_of(named.text));
  const std::string shown = text::path_from(conversion.spec_folder, from_spec);
  const model::FileReading reading = conversion.read_env(shown);
  if (!reading.text || !reading.why.empty())
    return conversion.error(named, path, fmt::format("{} cannot be read: {}", shown, reading.why),
                            reading.fix.empty() ? "create it, or correct its path" : reading.fix);
  const docker::EnvFile file = docker::read_env_file(*reading.text);
  if (file.trouble)
    return conversion.error(named, path, fmt::format("line {} of {} {}", file.trouble->line, shown, file.trouble->why),
                            "write one NAME=value per line");
  if (file.lines.size() + labels.entries.size() > text::kMostEntries)
    return conversion.too_large(named, path,
                                fmt::format("with {} it has more than {} labels, the limit", shown, text::kMostEntries),
                                "remove the labels that the service does not need");
  for (const docker::EnvLine& line : file.lines) {
    if (!line.value) continue;
    const std::string value = docker::evaluate(docker::parts_in(*line.value), values).text;
    if (!conversion.has_room(named.where, line.name.size() + value.size() + yaml::kBytesOfValue)) return;
    yaml::set(labels, line.name, yaml::new_text(docker::escape_dollars(value), named));
    values[line.name] = value;
  }
  conversion.outside.config_digests[from_spec] = text::hash_of(reading.saved.value_or(*reading.text));
  conversion.rewritten(named, path, fmt::format("becomes the entries of labels from {}", named.text));
}

}  // namespace

void read_label_files(Conversion& conversion, yaml::YamlValue& root) {
  for (yaml::YamlField& service : yaml::mapping_in(root, "services").entries) {
    const std::optional<yaml::YamlValue> files = yaml::take(service.value, "label_file");
    if (!files || files->items.empty()) continue;
    yaml::YamlValue labels = yaml::new_mapping(*files);
    model::Variables values;
    for (const yaml::YamlValue& named : files->items)
      add_label_file(conversion, named, fmt::format("services.{}.label_file", service.key), values, labels);
    for (yaml::YamlField& own : yaml::mapping_in(service.value, "labels").entries)
      yaml::set(labels, own.key, std::move(own.value));
    yaml::set(service.value, "labels", std::move(labels));
  }
}

}  // namespace planner::compose
