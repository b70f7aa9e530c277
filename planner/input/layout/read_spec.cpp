#include "planner/input/layout/read_spec.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "planner/base/text/index.hpp"
#include "planner/base/text/nearest.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/size_limits.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/base/toml_text/read_toml.hpp"
#include "planner/input/layout/compose_settings.hpp"
#include "planner/input/layout/decode_places.hpp"
#include "planner/input/layout/extend_spec.hpp"
#include "planner/input/layout/records.hpp"
#include "planner/input/layout/short_forms.hpp"

namespace planner::layout {
namespace {

/// Adds the paths of the empty tables at the ends of `item`. Returns false if it has any other value.
bool find_empty_tables(const Item& item, const std::string& path, std::map<text::SourceRange, std::string>& found) {
  const toml::table* table = item.value->as_table();
  if (table == nullptr) return false;
  if (table->empty()) found.emplace(item.where, path);
  return std::ranges::all_of(items_of(*table), [&](const Item& inner) {
    return find_empty_tables(inner, path + "." + toml_text::toml_key(inner.key).text(), found);
  });
}

/// In [us.west] and then [az-1], the second header does not continue the first.
bool report_empty_places(Decoder& decoder, const Item& item) {
  std::map<text::SourceRange, std::string> empty;
  if (!find_empty_tables(item, toml_text::toml_key(item.key).text(), empty)) return false;
  for (const auto& [where, path] : empty)
    decoder.error("invalid-place", where, fmt::format("{} is neither a section nor a location with nodes", path),
                  fmt::format("give it nodes, such as workers = 3. If the headers below it are its zones, remove it, "
                              "and write their whole names, as in [{}.a]",
                              path));
  decoder.empty_places.merge(empty);
  return true;
}

/// A name that is close to that of a section may also be a region, as dus is to dns. Its keys decide.
bool has_keys_of_section(const toml::table& table, std::string_view name) {
  const auto section = std::ranges::find(kSpecRecord.fields, name, &Field::name);
  if (section == kSpecRecord.fields.end() || section->extra.record == nullptr) return false;
  const auto has_key = [&](const toml::table& keys) {
    return std::ranges::any_of(section->extra.record->fields,
                               [&](const Field& key) { return keys.contains(key.name); });
  };
  if (section->shape != Shape::record_map) return has_key(table);
  return std::ranges::any_of(items_of(table), [&](const Item& each) {
    return each.value->is_table() && (has_key(*each.value->as_table()) || each.value->as_table()->contains("image"));
  });
}

/// Decodes a top-level key that is not a section. Returns false if it has reported the key as unknown.
bool decode_top(Decoder& decoder, const Item& item, Spec& spec) {
  const Path path{nullptr, item.key};
  const std::vector<std::string_view> sections = section_names();
  if (!item.value->is_table()) {
    report_unknown_key(decoder, item, "", sections);
    return false;
  }
  const toml::table& table = *item.value->as_table();
  const std::string_view near = text::nearest(item.key, sections);
  const bool is_section = has_keys_of_section(table, near);
  if (yields_role(table) || (!decoder.complete && !is_section && yields_attribute(table))) {
    spec.places.push_back(decode_place(decoder, item, path));
    return true;
  }
  if (!is_section) {
    if (report_misspelt_role(decoder, item, path)) return true;
    if (!decoder.complete) return true;  // the nodes may be after the syntax error
    if (near.empty() && report_empty_places(decoder, item)) return true;
  }
  decoder.error(near.empty() ? "invalid-place" : "unknown-key", item.where,
                near.empty()
                    ? text::Statement(fmt::format("{} is neither a section nor a location with nodes", item.key))
                    : text::Statement(fmt::format("unknown section {}", item.key)).with_guess(near),
                fmt::format("{}sections are {}; every other table is a location and holds nodes, such as workers = 3",
                            near.empty() ? "look up its keys in `swarmplan schema reference`. The " : "",
                            fmt::join(sections, ", ")));
  decoder.findings.back().has_general_fix = near.empty();
  return false;
}

/// A pool of service hosts has a count or a host name, whereas every entry of a stack's `services` is a table.
bool describes_stack(const toml::node& node) {
  const toml::table* stack = node.as_table();
  if (stack == nullptr) return false;
  for (const std::string_view key : {"files", "compose"})
    if (const toml::node* files = stack->get(key); files != nullptr && !files->is_table()) return true;
  const toml::table* services = stack->get_as<toml::table>("services");
  return services != nullptr && services->is_homogeneous(toml::node_type::table);
}

/// Specs of format version 1 may use these two keys as the names of places.
bool is_place_with_name_of_key(const Item& item) {
  const toml::table* table = item.value->as_table();
  if (table == nullptr || (item.key != "stacks" && item.key != "extends") || !yields_role(*table)) return false;
  return std::ranges::none_of(items_of(*table), [](const Item& each) { return describes_stack(*each.value); });
}

const Field* find_section(const Item& item) {
  for (const Field& field : kSpecRecord.fields)
    if (field.name == item.key && !is_place_with_name_of_key(item)) return &field;
  return nullptr;
}

std::size_t tables_in(const toml::table& table) {
  std::size_t count = 1;
  for (const auto& [key, value] : table)
    if (const toml::table* inner = value.as_table()) count += tables_in(*inner);
  return count;
}

void check_size(Decoder& decoder, const Item& item, std::size_t size, std::size_t most, std::string_view what,
                std::string_view cure) {
  if (size > most)
    decoder.refuse(item.where, fmt::format("the spec has {} {}, at most {} are planned", size, what, most),
                   std::string(cure));
}

void check_domain_sizes(Decoder& decoder, const Item& item) {
  constexpr std::string_view kCure = "declare only the domains whose loss matters";
  const toml::table& section = *item.value->as_table();
  std::size_t kinds = 0, of_kinds = 0;
  for (const auto& [name, value] : section) {
    const toml::table* domains = value.as_table();
    if (domains == nullptr) continue;
    ++kinds;
    of_kinds += domains->size();
    check_size(decoder, item, domains->size(), text::kMostDomains, "domains of one kind", kCure);
  }
  const std::size_t plain = section.size() - kinds;
  check_size(decoder, item, kinds, text::kMostKinds, "kinds of domains", kCure);
  check_size(decoder, item, plain, text::kMostDomains, "domains without a kind", kCure);
  check_size(decoder, item, plain + of_kinds, text::kMostDomainsInAll, "domains", kCure);
}

/// Refuses what is too large before it is decoded, which takes many times the memory.
void check_sizes(Decoder& decoder, const toml::table& spec) {
  std::size_t tables = 0;
  for (const Item& item : items_of(spec)) {
    const toml::table* table = item.value->as_table();
    if (table == nullptr) continue;
    if (find_section(item) == nullptr) tables += tables_in(*table);
    check_size(decoder, item, tables, text::kMostTables, "locations and pools", "describe fewer and larger locations");
    if (item.key == "services")
      check_size(decoder, item, table->size(), text::kMostServices, "services", "split the stack");
    if (item.key == "stacks" && find_section(item) != nullptr)
      check_size(decoder, item, table->size(), text::kMostStacks, "stacks", "use several Swarms");
    if (item.key == "domains") check_domain_sizes(decoder, item);
  }
}

/// The keys of Compose are taken out of services and stacks before these are decoded, which a misspelt name prevents.
const Field* misspelt_section(const toml::table& spec, const Item& item) {
  const Field* field = misspelt_field(kSpecRecord, spec, item.key);
  if (field == nullptr || text::is_listed(field->name, " services stack stacks ")) return nullptr;
  const toml::table* table = item.value->as_table();
  if (table == nullptr) return item.value->is_array_of_tables() ? field : nullptr;
  return has_keys_of_section(*table, field->name) ? field : nullptr;
}

void decode_spec(Decoder& decoder, const toml::table& table, Spec& spec) {
  for (const Item& item : items_of(table)) {
    const Path path{nullptr, item.key};
    const Field* field = find_section(item);
    if (field == nullptr && !decode_top(decoder, item, spec)) field = misspelt_section(table, item);
    if (field != nullptr) decode_field(decoder, *field, item, &spec, path);
  }
  check_case(decoder, spec.places, {});
  // After an empty [us.west], a bare [az-1] is meant to be in that region.
  if (std::ranges::count(decoder.findings, "invalid-place", &text::Finding::rule) == 0) gather_loose_zones(spec.places);
}

/// Holds the settings of Compose while the rest of a spec is merged with its bases and decoded.
struct SettingsOfStacks {
  ComposeSettings own;
  std::map<std::string, ComposeSettings, std::less<>> listed;

  void take_from(Decoder& decoder, toml::table& file) {
    take_compose_settings(decoder, file, {}, own);
    toml::table* stacks = file.get_as<toml::table>("stacks");
    if (stacks == nullptr || is_place_with_name_of_key({"stacks", {}, stacks})) return;
    const Path path{nullptr, "stacks"};
    for (auto&& [name, stack] : *stacks)
      if (stack.is_table())
        take_compose_settings(decoder, *stack.as_table(), {&path, name.str()}, listed[std::string(name.str())]);
  }

  void give_to(Spec& spec) {
    const auto give = [](ComposeSettings& settings, auto& stack) {
      for (ServiceSpec& service : stack.services) service.compose = std::move(settings.services[service.key]);
      stack.objects = std::move(settings.objects);
    };
    give(own, spec);
    for (NamedStackSpec& stack : spec.stacks) give(listed[stack.key], stack);
  }
};

/// `files` has the bases, and then the spec itself.
void decode_files(Decoder& decoder, std::vector<toml::table>& files, Spec& spec) {
  SettingsOfStacks settings;
  toml::table& whole = files.front();
  for (toml::table& file : files) {
    check_sizes(decoder, file);
    settings.take_from(decoder, file);
    if (&file != &whole) merge_tables(whole, file);
  }
  if (files.size() > 1) check_sizes(decoder, whole);
  expand_nodes(whole, decoder.findings, decoder.file);
  decode_spec(decoder, whole, spec);
  settings.give_to(spec);
}

}  // namespace

SpecReading read_spec(std::string_view text, std::string_view file, const model::FileLookup& read) {
  SpecReading reading;
  toml_text::TomlReading toml = toml_text::read_toml(text, file);
  expand_settings(toml, file);
  Bases bases = read_bases(toml, file, read);
  bases.tables.push_back(std::move(toml.table));
  reading.complete = toml.complete;
  reading.allowances = text::read_allowances(toml.comments);
  std::ranges::move(bases.allowances, std::back_inserter(reading.allowances));
  for (const std::string& path : bases.paths) reading.bases.push_back(text::path_from(text::folder_of(file), path));
  reading.spec.bases = std::move(bases.paths);
  Decoder decoder{std::string(file), std::move(toml.findings), toml.complete, {}};
  try {
    decode_files(decoder, bases.tables, reading.spec);
  } catch (const TooLarge&) {
    reading.complete = false;
  }
  reading.findings = std::move(decoder.findings);
  reading.damaged = std::move(decoder.damaged);
  reading.empty_places = std::move(decoder.empty_places);
  name_bases(reading.bases, reading.findings);
  return reading;
}

std::string path_in(const Spec& spec, const Located<std::string>& path) {
  if (path.where.file == 0) return path.value;
  return text::path_from(text::folder_of(spec.bases.at(at(-path.where.file - 1))), path.value);
}

void name_bases(const std::vector<std::string>& bases, std::vector<text::Finding>& findings) {
  for (text::Finding& finding : findings)
    if (finding.where.file < 0) finding.file = bases.at(at(-finding.where.file - 1));
}

}  // namespace planner::layout
