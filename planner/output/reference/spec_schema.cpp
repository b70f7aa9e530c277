// Prints the JSON Schema from the declaration of the spec's fields. Every record becomes a definition; a field's shape,
// range, choices and grammar become its keywords.
#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <set>

#include "planner/input/layout/compose_settings.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/records.hpp"
#include "planner/input/layout/short_forms.hpp"
#include "planner/input/layout/short_names.hpp"
#include "planner/output/languages/json_text.hpp"
#include "planner/output/reference/reference_texts.hpp"
#include "planner/output/reference/schema_typos.hpp"

namespace planner::reference {
namespace {

std::string id_of(const layout::Record& record) {
  std::string id(record.name);
  for (char& c : id)
    if (c == ' ') c = '-';
  return id;
}

Json reference(const layout::Record& record) { return {{"$ref", "#/definitions/" + id_of(record)}}; }

Json number(const layout::Field& field, const char* type) {
  Json json{{"type", type}};
  const bool whole = std::string_view(type) == "integer";
  const auto limit = [&](const char* key, double value) {
    if (whole)
      json[key] = static_cast<std::int64_t>(value);
    else
      json[key] = value;
  };
  if (field.extra.min > -1e299) limit("minimum", field.extra.min);
  if (field.extra.max < 1e299) limit("maximum", field.extra.max);
  return json;
}

Json text(const layout::Field& field) {
  Json json{{"type", "string"}};
  for (std::string_view choice : field.extra.choices) json["enum"].push_back(choice);
  if (field.extra.grammar && !field.extra.grammar->pattern.empty()) json["pattern"] = field.extra.grammar->pattern;
  return json;
}

Json list_of(Json items) { return {{"type", "array"}, {"items", std::move(items)}}; }
Json map_of(Json values) { return {{"type", "object"}, {"additionalProperties", std::move(values)}}; }
Json any_of(std::vector<Json> forms) {
  if (forms.size() == 1) return forms[0];
  return {{"anyOf", std::move(forms)}};
}

/// Returns one record in all its forms: table and shorthand.
Json one(const layout::Field& field, bool in_array = false) {
  std::vector<Json> forms{reference(*field.extra.record)};
  if (field.extra.shorthand_integer) {
    layout::Field first = field.extra.record->fields.front();
    forms.push_back(number(first, "integer"));
  }
  if (field.extra.shorthand_text && in_array) forms.push_back({{"type", "string"}});
  if (field.extra.shorthand_text && !in_array) forms.push_back({{"type", "string"}, {"pattern", "^[0-9]+\\.|:"}});
  if (field.extra.shorthand_texts) forms.push_back({{"type", "array"}, {"items", {{"type", "string"}}}});
  return any_of(forms);
}

Json shape_of(const layout::Field& field) {
  const Json plain = Json::array({"string", "integer", "boolean"});
  switch (field.shape) {
    case layout::Shape::text: return text(field);
    case layout::Shape::integer: return number(field, "integer");
    case layout::Shape::number: return number(field, "number");
    case layout::Shape::boolean: return {{"type", "boolean"}};
    case layout::Shape::duration: return {{"type", "string"}, {"pattern", "^([0-9]+(\\.[0-9]+)?(ms|s|m|h|d|w|y))+$"}};
    case layout::Shape::size:
      return {{"type", "string"}, {"pattern", "^[0-9]+(\\.[0-9]+)? ?([kKmMgGtTpP][iI]?[bB]?|[bB])$"}};
    case layout::Shape::texts: return list_of(text(field));
    case layout::Shape::text_or_texts: return any_of({text(field), list_of(text(field))});
    case layout::Shape::number_or_numbers: return any_of({number(field, "number"), list_of(number(field, "number"))});
    case layout::Shape::integer_or_integers:
      return any_of({number(field, "integer"), list_of(number(field, "integer"))});
    case layout::Shape::text_map: return map_of({{"type", plain}});
    case layout::Shape::integer_map:
      return field.extra.shorthand_text ? any_of({map_of(number(field, "integer")), text(field)})
                                        : map_of(number(field, "integer"));
    case layout::Shape::number_table: return map_of(map_of(number(field, "number")));
    case layout::Shape::record: return one(field);
    case layout::Shape::records: return list_of(one(field));
    case layout::Shape::record_or_records: return any_of({one(field), list_of(one(field, true))});
    case layout::Shape::record_map: return map_of(one(field));
    case layout::Shape::text_list_map: {
      const Json list = list_of({{"type", "string"}});
      return map_of(any_of({list, map_of(list)}));
    }
  }
  return {};
}

std::string description(const layout::Field& field) {
  std::string text(field.doc);
  if (field.has_implied_unit()) text += " In " + std::string(field.extra.unit) + ".";
  if (!field.extra.fallback.empty()) text += " Default: " + std::string(field.extra.fallback) + ".";
  return text;
}

Json property(const layout::Field& field) {
  Json json = shape_of(field);
  if (json.contains("$ref")) json = Json{{"allOf", Json::array({json})}};  // keywords next to $ref are ignored
  json["description"] = description(field);
  return json;
}

Json object_of(const layout::Record& record) {
  Json json{{"type", "object"}, {"description", record.doc}};
  Json required = Json::array();
  json["properties"] = Json::object();
  for (const layout::Field& field : record.fields) {
    json["properties"][std::string(field.name)] = property(field);
    if (!field.extra.also.empty()) json["properties"][std::string(field.extra.also)] = property(field);
    if (!field.extra.required) continue;
    if (field.extra.also.empty())
      required.push_back(field.name);
    else
      json["anyOf"] = {Json{{"required", {field.name}}}, Json{{"required", {field.extra.also}}}};
  }
  if (!required.empty()) json["required"] = required;
  json["additionalProperties"] = record.rest ? shape_of(*record.rest) : Json(false);
  return json;
}

/// Adds the record and all records of its fields, each once.
void define(const layout::Record& record, std::set<const layout::Record*>& seen, Json& definitions) {
  if (!seen.insert(&record).second) return;
  definitions[id_of(record)] = object_of(record);
  const auto follow = [&](const layout::Field& field) {
    if (field.extra.record) define(*field.extra.record, seen, definitions);
  };
  for (const layout::Field& field : record.fields) follow(field);
  if (record.rest) follow(*record.rest);
}

/// The conversion turns scalars into one another, and checks the keys that Swarm lacks by itself.
Json compose_form(const docker::KeyBranch& branch) {
  const docker::Shapes shapes = branch.key->value.shapes;
  if (shapes == docker::kAny || branch.key->treatment != docker::Treatment::taken) return Json::object();
  Json json{{"type", Json::array()}};
  if ((shapes & ~(docker::kList | docker::kMap | docker::kNull)) != 0)
    json["type"] = {"string", "integer", "number", "boolean"};
  if ((shapes & docker::kList) != 0) json["type"].push_back("array");
  if ((shapes & docker::kMap) != 0 || branch.key->path.ends_with(".env_file.[]")) json["type"].push_back("object");
  for (const docker::KeyBranch& below : branch.below) {
    if (below.name == "[]")
      json["items"] = compose_form(below);
    else if (below.name == "*")
      json["additionalProperties"] = compose_form(below);
    else if (!below.name.ends_with('*'))
      json["properties"][std::string(below.name)] = compose_form(below);
  }
  if (json.contains("additionalProperties") && json["additionalProperties"].contains("type") &&
      json["additionalProperties"]["type"].back() != "object")
    json["additionalProperties"]["type"].push_back("object");  // TOML reads a name with dots as a table.
  if (json.contains("properties")) json.emplace("additionalProperties", false);
  return json;
}

void add_compose_keys(Json& service) {
  Json& keys = service["properties"];
  const auto add = [&](std::string_view name, const docker::KeyBranch& branch) {
    Json form = compose_form(branch);
    Json& known = keys[std::string(name)];
    const bool is_replaced = known.is_null() || known.value("type", Json()) == form.value("type", Json());
    known = is_replaced ? std::move(form) : Json{{"anyOf", Json::array({known, form})}};
    known["description"] = fmt::format("As {} in a Compose file.", branch.key->path);
  };
  for (const docker::KeyBranch* key : layout::direct_compose_keys()) add(key->name, *key);
  for (const layout::ShortName& each : layout::kShortNames)
    add(each.name, *layout::direct_compose_key(each.path.substr(each.path.rfind('.') + 1)));
  keys["where"]["type"].push_back("string");
  keys["reserve"]["properties"]["generic"] = map_of({{"type", "integer"}});
}

void add_object_sections(Json& table) {
  for (const std::string_view name : layout::kObjectSections) {
    Json& section = table["properties"][std::string(name)] = compose_form(*docker::compose_key_tree().entry(name));
    section["description"] = fmt::format("As the top-level {} of a Compose file.", name);
  }
}

/// A place may have the name of this key.
void allow_place(Json& field) {
  const Json description = field.value("description", Json());
  field = any_of({field, Json{{"$ref", "#/definitions/place-table"}}});
  if (!description.is_null()) field["description"] = description;
}

/// Adds the keys that may stand at the top level or in [cluster].
void add_loose_keys(Json& root, Json& definitions) {
  Json loose = Json::object();
  const auto add = [&](std::string_view table, std::string_view key) {
    loose[std::string(key)] = {{"$ref", fmt::format("#/definitions/{}/properties/{}", table, key)}};
  };
  for (const layout::LooseKey& key : layout::loose_keys()) add(key.section, key.field->name);
  for (const layout::Field& field : layout::kPlaceRecord.fields)
    if (layout::is_loose_key_of_zone(field.name)) add("place", field.name);
  Json machine = definitions["node"];
  machine["properties"]["region"] = {{"type", "string"}, {"description", "Region of the node."}};
  machine["properties"]["zone"] = {{"type", "string"}, {"description", "Zone of the node."}};
  definitions["machines"] = list_of(std::move(machine));
  loose["nodes"] = {{"$ref", "#/definitions/machines"}};

  Json& cluster = definitions["cluster"];
  for (const auto& [key, form] : loose.items()) {
    cluster["properties"].emplace(key, Json(form));
    Json& field = root["properties"][key];
    if (field.is_null())
      allow_place(field = form);
    else
      field = Json{{"description", field["description"]}, {"anyOf", Json::array({field, form})}};
  }
}

/// Allows places inside places, but not inside racks.
void open_places(Json& definitions) {
  Json rack = definitions["place"];
  rack["description"] = "A rack: roles and attributes, nothing below it.";
  definitions["rack"] = rack;
  Json& place = definitions["place"];
  const Json name{{"pattern", layout::kPlaceName.pattern}};
  place["properties"]["racks"] = Json{{"type", "object"},
                                      {"description", "Racks by name."},
                                      {"propertyNames", name},
                                      {"additionalProperties", Json{{"$ref", "#/definitions/rack"}}}};
  for (const layout::Field& field : layout::kPlaceRecord.fields)
    if (layout::is_machine_key(field.name)) allow_place(place["properties"][std::string(field.name)]);
  place["propertyNames"] = name;
  place["additionalProperties"] = Json{{"$ref", "#/definitions/place"}};
  definitions["place-table"] = {{"type", "object"}, {"allOf", Json::array({reference(layout::kPlaceRecord)})}};
}

}  // namespace

std::string emit_spec_schema() {
  Json definitions = Json::object();
  std::set<const layout::Record*> seen;
  define(layout::kSpecRecord, seen, definitions);
  define(layout::kPlaceRecord, seen, definitions);
  open_places(definitions);
  add_compose_keys(definitions["service"]);
  add_object_sections(definitions["spec"]);
  add_object_sections(definitions["stacks"]);
  Json root{{"$schema", "http://json-schema.org/draft-07/schema#"},
            {"title", "swarmplan spec"},
            {"description",
             "A Docker Swarm layout over groups, regions, zones and racks, as swarmplan reads it. The "
             "one-line notation of zones is rewritten to TOML before this applies."}};
  for (auto& [key, value] : definitions["spec"].items())
    if (key != "description") root[key] = value;
  definitions.erase("spec");
  root["propertyNames"] = Json{{"pattern", layout::kPlaceName.pattern}};
  root["additionalProperties"] = Json{{"$ref", "#/definitions/place"}};
  for (const char* key : {"extends", "stacks", "networks", "volumes", "secrets", "configs"})
    allow_place(root["properties"][key]);
  add_loose_keys(root, definitions);
  add_typos_of_places(root, definitions);
  add_typos_of_levels(root);
  root["definitions"] = definitions;
  return json_text(root) + "\n";
}

}  // namespace planner::reference
