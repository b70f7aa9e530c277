#include "planner/output/recipes/old_service.hpp"

#include <algorithm>
#include <array>

#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/stackfile/read_service.hpp"

namespace planner::recipes {
namespace {

using yaml::YamlValue;

/// The recipe has its own, or Swarm ignores them.
constexpr std::array<std::string_view, 10> kReplacedKeys{
    "image",    "restart",  "depends_on",  "healthcheck",       "expose",
    "profiles", "shm_size", "pull_policy", "stop_grace_period", "stop_signal"};

/// "NAME=value" becomes an entry, and a name alone one without a value.
YamlValue as_mapping(const YamlValue& value) {
  if (value.is_mapping()) return value;
  YamlValue mapping = yaml::new_mapping();
  for (const YamlValue& item : value.items) {
    const std::size_t equals = item.text.find('=');
    yaml::set(mapping, item.text.substr(0, equals),
              equals == std::string::npos ? YamlValue() : yaml::new_text(item.text.substr(equals + 1)));
  }
  return mapping;
}

void merge_key(YamlValue& service, const std::string& key, const YamlValue& value) {
  const bool by_name = key == "environment" || key == "labels" || key == "networks";
  const bool adds_up = key == "ports" || key == "volumes" || key == "secrets" || key == "configs";
  YamlValue* known = yaml::value_in(service, key);
  if (by_name) {
    for (const yaml::YamlField& entry : as_mapping(value).entries)
      yaml::set(yaml::mapping_in(service, key), entry.key, entry.value);
  } else if (adds_up && known != nullptr) {
    known->items.insert(known->items.end(), value.items.begin(), value.items.end());
  } else if (!value.is_null()) {
    yaml::set(service, key, value);
  }
}

/// The parts between colons. A colon inside ${…} belongs to the variable.
std::vector<std::string> colon_parts(std::string_view text) {
  std::vector<std::string> parts(1);
  int depth = 0;
  for (const char c : text) {
    depth += static_cast<int>(c == '{') - static_cast<int>(c == '}');
    if (c == ':' && depth == 0)
      parts.emplace_back();
    else
      parts.back() += c;
  }
  return parts;
}

/// Docker replaces variables before it splits a command, so the spaces in ${NAME:?a message} separate nothing.
std::vector<std::string> words_of_command(const std::string& command) {
  constexpr char kKeptSpace = '\x01';
  std::string masked;
  int depth = 0;
  for (const char c : command) {
    if (c == '{' && (depth > 0 || masked.ends_with('$'))) ++depth;
    if (c == '}' && depth > 0) --depth;
    masked += c == ' ' && depth > 0 ? kKeptSpace : c;
  }
  std::vector<std::string> words = docker::split_words(masked).value_or(std::vector<std::string>{masked});
  for (std::string& word : words) std::ranges::replace(word, kKeptSpace, ' ');
  return words;
}

std::string text_in(const YamlValue& entry, std::string_view key) {
  const YamlValue* value = entry.get(key);
  return value == nullptr ? "" : value->text;
}

}  // namespace

std::string source_of(const YamlValue& entry) {
  return entry.is_mapping() ? text_in(entry, "source") : colon_parts(entry.text).front();
}

std::string target_of(const YamlValue& entry) {
  if (entry.is_mapping()) return text_in(entry, "target");
  const std::vector<std::string> parts = colon_parts(entry.text);
  return parts[std::min<std::size_t>(parts.size() - 1, 1)];
}

OldService::OldService(std::string name, std::span<const YamlValue> files)
    : name_(std::move(name)), files_(files), keys_(yaml::new_mapping()) {
  for (const YamlValue& file : files) {
    const YamlValue* services = file.get("services");
    const YamlValue* service = services == nullptr ? nullptr : services->get(name_);
    if (service == nullptr) continue;
    for (const yaml::YamlField& entry : service->entries) {
      if (!entry.key.starts_with("x-")) merge_key(keys_, entry.key, entry.value);
      const YamlValue* labels = entry.key == "deploy" ? entry.value.get("labels") : nullptr;
      if (labels != nullptr) merge_key(keys_, "labels", *labels);
    }
  }
}

model::Service OldService::service() const { return stackfile::read_service({name_, {}, keys_}); }

std::optional<YamlValue> OldService::take(std::string_view key) { return yaml::take(keys_, key); }

std::optional<std::string> OldService::take_variable(std::string_view name) {
  YamlValue* variables = yaml::value_in(keys_, "environment");
  const std::optional<YamlValue> value = variables == nullptr ? std::nullopt : yaml::take(*variables, name);
  if (!value) return std::nullopt;
  return value->is_null() ? "${" + std::string(name) + ":-}" : value->text;  // a name alone asks the shell
}

YamlValue OldService::take_labels() { return take("labels").value_or(yaml::new_mapping()); }

std::vector<std::string> OldService::take_command() {
  const YamlValue command = take("command").value_or(YamlValue());
  if (command.is_scalar()) return words_of_command(command.text);
  std::vector<std::string> words;
  words.reserve(command.items.size());
  for (const YamlValue& item : command.items) words.push_back(item.text);
  return words;
}

std::vector<YamlValue> OldService::take_mounts(const std::function<bool(std::string_view target)>& wanted) {
  YamlValue* mounts = yaml::value_in(keys_, "volumes");
  if (mounts == nullptr) return {};
  std::vector<YamlValue> taken, others;
  for (YamlValue& mount : mounts->items) (wanted(target_of(mount)) ? taken : others).push_back(std::move(mount));
  mounts->items = std::move(others);
  return taken;
}

std::vector<std::string> OldService::left_over() const {
  std::vector<std::string> left = passed_over_;
  for (const yaml::YamlField& entry : keys_.entries) {
    if (entry.key == "environment") {
      for (const yaml::YamlField& variable : entry.value.entries) left.push_back("the variable " + variable.key);
    } else if (entry.key == "volumes") {
      for (const YamlValue& mount : entry.value.items) left.push_back("the mount at " + target_of(mount));
    } else if (entry.key == "deploy") {
      for (const std::string key : {"placement", "resources"})
        if (entry.value.get(key) != nullptr) left.push_back("the key deploy." + key);
    } else if (std::ranges::count(kReplacedKeys, entry.key) == 0) {
      left.push_back("the key " + entry.key);
    }
  }
  return left;
}

const YamlValue* OldService::definition(std::string_view kind, std::string_view name) const {
  const YamlValue* last = nullptr;
  for (const YamlValue& file : files_)
    if (const YamlValue* objects = file.get(kind); objects != nullptr && objects->get(name) != nullptr)
      last = objects->get(name);
  return last;
}

std::optional<std::string> OldService::version() const {
  const YamlValue* version = files_.front().get("version");
  return version == nullptr ? std::nullopt : std::optional(version->text);
}

}  // namespace planner::recipes
