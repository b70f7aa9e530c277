// Reads the documents of one file, and converts each to the long form that deploy reads.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <utility>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/text/text_lines.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/base/yaml/yaml_tree.hpp"
#include "planner/input/compose/steps.hpp"
#include "planner/input/stackfile/key_shapes.hpp"

namespace planner::compose {
namespace {

std::size_t width_of(const yaml::YamlValue& value) { return std::max(value.items.size(), value.entries.size()); }

const yaml::YamlValue* widest(const yaml::YamlValue& value) {
  if (width_of(value) > text::kMostEntries) return &value;
  for (const yaml::YamlValue& item : value.items)
    if (const yaml::YamlValue* found = widest(item)) return found;
  for (const yaml::YamlField& entry : value.entries)
    if (const yaml::YamlValue* found = widest(entry.value)) return found;
  return nullptr;
}

/// Compose ignores the version, and so does the conversion.
void drop_version(Conversion& conversion, yaml::YamlValue& root) {
  const std::optional<yaml::YamlValue> version = yaml::take(root, "version");
  if (!version || version->is_null()) return;
  if (!docker::parse_format_version(version->text))
    conversion.left_out(
        *version, "version",
        fmt::format("docker stack deploy reads only 3.0 to 3.{}, not \"{}\"; the stack gets the version "
                    "that it needs",
                    docker::kNewestFormat, version->text));
}

constexpr std::array<std::string_view, 6> kSections{"services", "networks", "volumes", "secrets", "configs", "include"};

/// A file may also add nothing to the others.
bool may_be_compose_file(const Conversion& conversion, const yaml::YamlValue& root) {
  const auto adds_nothing = [&](const yaml::YamlField& top) {
    return top.key == "version" || top.key.starts_with("x-") ||
           (!conversion.as_written && docker::find_compose_key("", top.key) != nullptr);
  };
  return std::ranges::any_of(kSections, [&](std::string_view key) { return root.find(key) != nullptr; }) ||
         std::ranges::all_of(root.entries, adds_nothing);
}

/// Returns nullopt after reporting an error.
std::optional<std::string> read_text_of(Conversion& conversion, int file, const text::SourceRange& named_at) {
  const std::string& shown = conversion.source.files[at(file)];
  model::FileReading reading = conversion.read(shown);
  const auto followed = conversion.followed.find(file);
  (followed == conversion.followed.end() ? conversion.texts.emplace_back() : followed->second.text) =
      reading.text.value_or("");
  if (reading.text && reading.why.empty()) return std::move(reading.text);

  text::Finding error{.rule = reading.text ? "invalid-syntax" : "missing-file",
                      .message = fmt::format("{}: {} cannot be read: {}", conversion.key_of_files, shown, reading.why),
                      .file = conversion.source.files.front(),
                      .where = named_at,
                      .help = !reading.fix.empty() ? reading.fix
                              : reading.absent     ? "paths are relative to the spec"
                                                   : "name a file of at most 4 MiB that can be read",
                      .has_lines = reading.text.has_value()};
  if (followed != conversion.followed.end()) {
    const bool is_included = followed->second.named_by == model::ComposeFile::NamedBy::include;
    error.rule = "invalid-compose";
    error.message = fmt::format("{}: {} cannot be read: {}", is_included ? "include" : "extends", shown, reading.why);
    error.file = conversion.file_of(named_at);
    if (reading.absent) error.help = "create the file, or correct its path, which begins in the project's folder";
  }
  conversion.errors.push_back(std::move(error));
  return std::nullopt;
}

/// Returns the text from the line `first` on. Empty lines take the place of the others, so that positions stay right.
std::string from_line(const std::string& text, int first) {
  std::size_t begin = 0;
  for (int line = 1; line < first; ++line) begin = text::next_line(text, begin);
  if (text.compare(begin, 3, "...") == 0) begin += 3;  // This mark ends the document before.
  return std::string(at(first - 1), '\n') + text.substr(begin);
}

/// Reads the first document of `text`, and leaves the others in it. Returns nullopt after reporting an error.
std::optional<yaml::YamlValue> take_document(Conversion& conversion, std::string& text, int index,
                                             const text::SourceRange& named_at) {
  const std::string& shown = conversion.source.files[at(index)];
  yaml::YamlReading yaml = yaml::read_yaml(text, shown);
  // The whole text counts against the size limit, because of its comments.
  if (yaml.root && !conversion.has_room(named_at, text.size())) return std::nullopt;
  text = yaml.more && !conversion.as_written ? from_line(text, yaml.more->line) : "";
  // An untrusted spec may name any file, so no message repeats a key of a file that is not a compose file.
  if (yaml.root && yaml.root->is_mapping() && !may_be_compose_file(conversion, *yaml.root)) {
    conversion.errors.push_back(
        {.rule = "invalid-compose",
         .message = fmt::format("{} is not a compose file: it has no {}", shown, fmt::join(kSections, ", ")),
         .file = shown,
         .help = "name a file that has the key services, or correct the spelling of that key"});
    return std::nullopt;
  }
  for (text::Finding& finding : yaml.findings) conversion.errors.push_back(std::move(finding));
  for (text::Finding& finding : yaml.refused) {
    finding.rule = "invalid-compose";
    finding.file = shown;
    conversion.errors.push_back(std::move(finding));
  }
  if (yaml.more && conversion.as_written)
    conversion.errors.push_back({.rule = "invalid-compose",
                                 .message = "another document starts after this line: docker stack deploy reads only "
                                            "the first one of a file",
                                 .file = shown,
                                 .where = *yaml.more,
                                 .help = "move it to a separate file, and name both files"});
  if (!yaml.root || !yaml.refused.empty()) return std::nullopt;
  std::vector<text::Allowance>& allowances = conversion.source.allowances[at(index)];
  for (text::Allowance& comment : yaml.allowances)  // A file may be included twice.
    if (allowances.empty() || allowances.back().where < comment.where) allowances.push_back(std::move(comment));
  yaml::mark_file(*yaml.root, index);
  return std::move(yaml.root);
}

/// A section may have as many entries as a stack may have services.
bool is_within_limits(Conversion& conversion, const yaml::YamlValue& root) {
  const auto refuse = [&](const yaml::YamlValue& wide, std::string_view path, std::size_t most) {
    conversion.too_large(wide, path,
                         fmt::format("{} entries in one place, but at most {} are read", width_of(wide), most),
                         "split it, or remove what the stack does not need");
    return false;
  };
  if (width_of(root) > text::kMostEntries) return refuse(root, conversion.key_of_files, text::kMostEntries);
  for (const yaml::YamlField& section : root.entries) {
    const bool names_objects = std::ranges::count(kSections, section.key) > 0 && section.value.is_mapping();
    const std::size_t most = names_objects ? text::kMostServices : text::kMostEntries;
    if (width_of(section.value) > most) return refuse(section.value, section.key, most);
    for (const yaml::YamlField& entry : section.value.entries)
      if (const yaml::YamlValue* wide = widest(entry.value))
        return refuse(*wide, section.key + "." + entry.key, text::kMostEntries);
    for (const yaml::YamlValue& item : section.value.items)
      if (const yaml::YamlValue* wide = widest(item)) return refuse(*wide, section.key, text::kMostEntries);
  }
  return true;
}

bool is_usable(Conversion& conversion, const yaml::YamlValue& root, const std::string& shown) {
  if (root.is_mapping()) return true;
  conversion.error(root, conversion.key_of_files, fmt::format("{} is not a mapping with services", shown),
                   "a compose file starts with services: and lists each service below it");
  return false;
}

/// `docker stack deploy` reads a scalar with a tag such as !reset as a string, and ignores the tag of a list or
/// mapping.
void drop_tags(yaml::YamlValue& value) {
  if (!value.tag.empty() && value.is_scalar()) value.is_text = true;
  value.tag.clear();
  for (yaml::YamlValue& item : value.items) drop_tags(item);
  for (yaml::YamlField& entry : value.entries) drop_tags(entry.value);
}

bool is_refused_by_client(const yaml::YamlValue& root) {
  using Kind = stackfile::StackTrouble::Kind;
  const std::optional<int> version = stackfile::format_version(root);
  return !version || std::ranges::any_of(stackfile::find_key_troubles(root, *version), [](const auto& trouble) {
    return trouble.kind == Kind::unknown || trouble.kind == Kind::refused || trouble.kind == Kind::too_new ||
           trouble.kind == Kind::misshapen || trouble.kind == Kind::malformed_dollar;
  });
}

}  // namespace

void drop_extensions(Conversion& conversion, yaml::YamlValue& root) {
  const auto drop = [&](yaml::YamlValue& map, const std::string& path, bool of_volume) {
    std::erase_if(map.entries, [&](const yaml::YamlField& entry) {
      const bool goes = entry.key.starts_with("x-") && !(of_volume && entry.key == "x-cluster-spec");
      if (goes) leave_out_extension(conversion, entry, path + entry.key);
      return goes;
    });
  };
  drop(root, "", false);
  for (const std::string_view part : {"services", "networks", "volumes", "secrets", "configs"})
    if (yaml::YamlValue* section = yaml::value_in(root, part))
      for (yaml::YamlField& each : section->entries)
        drop(each.value, fmt::format("{}.{}.", part, each.key), part == "volumes");
}

void leave_out_extension(Conversion& conversion, const yaml::YamlField& entry, const std::string& path) {
  conversion.change(model::ComposeChange::Kind::left_out, entry.where, path,
                    "docker stack deploy ignores it; the content of its anchors is kept where it is used");
}

std::optional<std::vector<yaml::YamlValue>> read_documents(Conversion& conversion, int file,
                                                           const text::SourceRange& named_at) {
  std::optional<std::string> text = conversion.is_full() ? std::nullopt : read_text_of(conversion, file, named_at);
  if (!text) return std::nullopt;
  std::vector<yaml::YamlValue> documents;
  do {
    std::optional<yaml::YamlValue> root = take_document(conversion, *text, file, named_at);
    if (root && root->is_null() && !conversion.as_written) continue;  // Compose accepts a file with only comments.
    if (!root || !is_usable(conversion, *root, conversion.source.files[at(file)])) return std::nullopt;
    documents.push_back(std::move(*root));
  } while (!text->empty());
  return documents;
}

bool convert_to_long_form(Conversion& conversion, yaml::YamlValue& root) {
  if (!is_within_limits(conversion, root)) return false;
  if (conversion.as_written && conversion.is_given && !conversion.docker_refuses)
    conversion.docker_refuses = is_refused_by_client(root);
  drop_version(conversion, root);
  drop_extensions(conversion, root);
  if (!conversion.has_room(root.where, yaml::size_of(root))) return false;
  if (conversion.as_written) {
    drop_tags(root);
    interpolate_as_deploy(conversion, root);
  }
  lengthen_pairs(conversion, root);
  if (!conversion.as_written)
    interpolate(conversion, root);  // The name and the value of a pair are separate texts now.
  lengthen(conversion, root);
  if (conversion.is_full()) return false;
  settle_types(conversion, root);
  return true;
}

}  // namespace planner::compose
