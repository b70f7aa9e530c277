#include "planner/commands/replan/saved_record.hpp"

#include <nlohmann/json.hpp>

namespace planner::replan {
namespace {

std::string text_at(const nlohmann::json& object, const char* key) { return object.at(key).get<std::string>(); }

void read_sources(const nlohmann::json& sources, SavedRecord& record) {
  for (const nlohmann::json& source : sources)
    if (source.contains("content"))
      record.contents[text_at(source, "path")] = text_at(source, "content");
    else
      record.checksums[text_at(source, "path")] = text_at(source, "checksum");
}

SavedStack read_saved_stack(const nlohmann::json& json) {
  if (!json.at("as_written").get<bool>()) return {text_at(json, "name"), json.at("files").at(0).get<std::string>()};
  SavedStack stack{.name = text_at(json, "name"), .checksum = text_at(json, "checksum")};
  for (const nlohmann::json& service : json.at("services"))
    stack.services[text_at(service, "name")] = service.at("settings").get<Settings>();
  return stack;
}

void read_pool(const nlohmann::json& pool, SettingsByName& nodes) {
  Settings settings{{"role", text_at(pool, "role")}, {"availability", text_at(pool, "availability")}};
  for (const auto& [key, value] : pool.at("labels").get<Settings>()) settings[std::string(kLabelSetting) + key] = value;
  for (const nlohmann::json& node : pool.at("nodes")) nodes[node.get<std::string>()] = settings;
}

}  // namespace

std::optional<SavedRecord> record_in(const PlanFiles& plan) {
  const auto file = plan.find(std::string(deployment::kRecordFile));
  if (file == plan.end()) return std::nullopt;
  try {
    const nlohmann::json json = nlohmann::json::parse(file->second);
    if (json.at("swarmplan_record") != deployment::kRecordFormat) return std::nullopt;
    SavedRecord record;
    record.private_files = json.at("private_files").get<std::set<std::string>>();
    if (!json.at("specs").empty()) record.spec = text_at(json.at("specs").at(0), "path");
    for (const nlohmann::json& spec : json.at("specs")) record.specs.push_back(text_at(spec, "path"));
    read_sources(json.at("specs"), record);
    for (const nlohmann::json& stack : json.at("stacks")) {
      record.stacks.push_back(read_saved_stack(stack));
      read_sources(stack.at("sources"), record);
      record.env_files.merge(stack.at("env_files").get<std::set<std::string>>());
    }
    for (const nlohmann::json& pool : json.at("pools")) read_pool(pool, record.nodes);
    return record;
  } catch (const nlohmann::json::exception&) {  // The second plan names what it cannot compare.
    return std::nullopt;
  }
}

}  // namespace planner::replan
