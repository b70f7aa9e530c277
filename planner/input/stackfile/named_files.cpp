#include "planner/input/stackfile/named_files.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/docker/env_file.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/size_limits.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/database_password.hpp"

namespace planner::stackfile {
namespace {

constexpr std::size_t kMostFiles = 1'000;  // further ones are not read
constexpr std::size_t kMostNames = 3;

/// The last line for a variable wins.
std::vector<model::Pair> passwords_in(const docker::EnvFile& file) {
  std::vector<model::Pair> passwords;
  for (const docker::EnvLine& line : file.lines) {
    if (!is_password_variable(line.name)) continue;
    std::erase_if(passwords, [&](const model::Pair& earlier) { return earlier.name == line.name; });
    passwords.push_back({line.name, line.value ? model::Text(*line.value) : model::Text()});
  }
  return passwords;
}

/// Reads the file; the caller fills in the service and the position.
StackEnvFile read(const std::string& path, const model::InputFiles& inputs) {
  const model::FileFound found = inputs.size(path);
  StackEnvFile file{.absent = found.is_absent(), .barred = found.barred};
  if (found.bytes > text::kLargestEnvFile) return file;
  const model::FileReading reading = found.bytes && inputs.read ? inputs.read(path) : model::FileReading{};
  if (!reading.text || reading.text->size() > text::kLargestEnvFile) return file;
  if (!reading.why.empty()) return {.refused = reading.why, .conversion = reading.fix};
  const docker::EnvFile deployed = docker::read_raw_env_file(reading.saved.value_or(*reading.text));
  if (deployed.trouble) {
    file.refused_line = deployed.trouble->line;
    file.refused = deployed.trouble->why;
    return file;
  }
  file.passwords = passwords_in(deployed);
  for (const docker::EnvLine& line : docker::read_env_file(*reading.text).lines) {
    if (!line.reads_otherwise) continue;
    if (++file.literals <= kMostNames) file.literal.push_back(text::shortened(line.name));
  }
  return file;
}

void add_uses(const yaml::YamlValue& value, std::set<std::string, std::less<>>& unseen, StackFile& stack) {
  for (const docker::VariableUse& use : docker::variables_of(value.text).found) {
    if (unseen.erase(std::string(use.name)) == 0) continue;
    if (stack.dot_env.names.empty()) stack.first_of_dot_env = value.where;
    stack.dot_env.names.emplace_back(use.name);
  }
  for (const yaml::YamlValue& item : value.items) add_uses(item, unseen, stack);
  for (const yaml::YamlField& entry : value.entries) add_uses(entry.value, unseen, stack);
}

void look_up_dot_env(StackFile& stack, const std::string& path, const model::InputFiles& inputs) {
  const std::optional<std::uintmax_t> bytes = inputs.size(path).bytes;
  if (!bytes || *bytes > text::kLargestEnvFile || !inputs.read) return;
  std::set<std::string, std::less<>> names;
  for (const docker::EnvLine& line : docker::read_env_file(inputs.read(path).text.value_or("")).lines)
    if (line.value) names.insert(line.name);
  stack.dot_env = {path, {}};
  add_uses(stack.root, names, stack);
  std::ranges::sort(stack.dot_env.names);
}

}  // namespace

std::vector<text::Finding> look_up_env_files(StackFile& stack, const model::InputFiles& inputs) {
  if (!inputs.size) return {};
  std::vector<text::Finding> findings;
  const std::string folder = stack.file.substr(0, stack.file.rfind('/') + 1);  // empty: the working directory
  if (!inputs.variables) look_up_dot_env(stack, text::path_from(folder, ".env"), inputs);
  std::map<std::string, StackEnvFile> known;
  const auto look = [&](const std::string& service, const yaml::YamlValue& named) {
    const model::Text path = docker::read_text(&named);
    if (!path || path->empty() || path->starts_with('~') || known.size() >= kMostFiles) return;
    const std::string place = text::path_from(folder, *path);
    if (!known.contains(place)) {
      known.emplace(place, read(place, inputs));
      if (const std::optional<std::uintmax_t> size = inputs.size(place).bytes; size > text::kLargestEnvFile)
        findings.push_back({.rule = "too-large",
                            .message = fmt::format("{} has {} bytes, at most {} MiB of an env file are read",
                                                   text::shortened(*path), *size, text::kLargestEnvFile >> 20),
                            .file = stack.file,
                            .where = named.where,
                            .help = "move long values into configs or secrets"});
    }
    StackEnvFile& file = stack.env_files.emplace_back(known.at(place));
    file.service = service;
    file.path = *path;
    file.assumed = path.is_assumed();
    file.where = named.where;
  };
  for (const yaml::YamlField& service : written_services(stack)) {
    const yaml::YamlField* files = service.value.find("env_file");
    if (files == nullptr) continue;
    if (!files->value.is_sequence()) look(service.key, files->value);
    for (const yaml::YamlValue& item : files->value.items) look(service.key, item);
  }
  return findings;
}

void look_up_sizes(StackFile& stack, const model::FileSize& size_of) {
  if (!size_of) return;
  const std::string folder = stack.file.substr(0, stack.file.rfind('/') + 1);  // empty: the working directory
  for (auto* objects : {&stack.secrets, &stack.configs})
    for (StackObject& object : *objects) {
      const model::Text& path = object.file;
      if (object.external || !path || path->empty() || path->starts_with('~')) continue;
      const model::FileFound found = size_of(text::path_from(folder, *path));
      object.bytes = found.bytes;
      object.absent = found.is_absent();
      object.barred = found.barred;
    }
}

}  // namespace planner::stackfile
