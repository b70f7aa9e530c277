// Turns nodes into values: replaces each alias by a copy of its anchor, and each merge key (<<) by the entries that it
// brings. As in Docker's parser, own entries come first, and earlier merges before later ones. The copies are counted
// before they are made, so that a few lines of nested aliases cost nothing.
#include "planner/base/yaml/yaml_tree.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <span>
#include <string>
#include <tuple>
#include <unordered_set>
#include <utility>

#include "planner/base/text/allowances.hpp"
#include "planner/base/text/byte_order_mark.hpp"
#include "planner/base/text/size_limits.hpp"
#include "planner/base/text/text_position.hpp"
#include "planner/base/yaml/yaml_comments.hpp"
#include "planner/base/yaml/yaml_nodes.hpp"
#include "planner/base/yaml/yaml_scalar.hpp"

namespace planner::yaml {
namespace {

constexpr std::size_t kMostRefusals = 1000;
constexpr std::size_t kValueBytes = 64;  // longer strings count as several values, since aliases can repeat them

/// Ends the parsing with a reason.
struct Stop {
  std::string rule, message, help;
  text::SourceRange where;
};

/// Views into the nodes. Most mappings have so few keys that a search in a list is fastest.
class Keys {
 public:
  /// Returns false if it has the key already.
  bool add(std::string_view key) {
    const std::span known(first_.data(), count_);
    if (std::ranges::find(known, key) != known.end()) return false;
    if (count_ == first_.size()) return others_.insert(key).second;
    first_[count_++] = key;
    return true;
  }

 private:
  static constexpr std::size_t kFew = 12;

  std::array<std::string_view, kFew> first_;
  std::size_t count_ = 0;
  std::unordered_set<std::string_view> others_;
};

/// The values of a node, each alias counted with its content; at most a little more than `text::kMostYamlValues`.
class ExpandedSize {
 public:
  explicit ExpandedSize(const std::vector<YamlNode>& nodes) : nodes_(nodes), sizes_(nodes.size(), unknown) {}

  std::size_t of(std::size_t index) {
    if (sizes_[index] != unknown) return sizes_[index];
    sizes_[index] = 0;  // an alias inside of its own anchor adds nothing; the reader refuses it
    const YamlNode& node = nodes_[index];
    std::size_t size = 1 + node.text.size() / kValueBytes;
    for (const std::size_t child : node.children) size = std::min(size + of(child), text::kMostYamlValues + 1);
    return sizes_[index] = size;
  }

 private:
  static constexpr std::size_t unknown = static_cast<std::size_t>(-1);

  const std::vector<YamlNode>& nodes_;
  std::vector<std::size_t> sizes_;
};

class Reader {
 public:
  explicit Reader(std::string_view yaml) : index_(text::index_text(yaml)) {}

  YamlValue root(std::vector<YamlNode> nodes);
  text::SourceRange line_from(std::size_t at) const { return text::range_at(index_, at, index_.text.size()); }
  std::vector<text::Comment> comments() const { return comments_of(index_, nodes_); }
  YamlValue value_at(std::size_t node) { return value(nodes_[node]); }

  std::vector<text::Finding> refused;

 private:
  YamlValue value(const YamlNode& node);
  const YamlNode& child(const YamlNode& node, std::size_t i) const { return nodes_[node.children[i]]; }
  void enter(const YamlNode& node);
  void refuse(const YamlNode& at, std::string message, std::string help);
  void own_entries(const YamlNode& map, Keys& keys, std::vector<YamlField>& out);
  void merged_entries(const YamlNode& map, Keys& keys, std::vector<YamlField>& out);
  void merge(const YamlNode& from, Keys& keys, std::vector<YamlField>& out);
  text::SourceRange range_of(const YamlNode& node) const { return text::range_at(index_, node.at, node.bytes); }

  text::TextIndex index_;
  std::vector<YamlNode> nodes_;
  std::vector<const YamlNode*> around_;  // the nodes around the current value
  std::size_t levels_ = 0, merges_ = 0;  // Of those, so many are values, and so many are merged mappings.
};

void Reader::enter(const YamlNode& node) {
  if (std::ranges::find(around_, &node) != around_.end())
    throw Stop{"invalid-syntax", "this anchor contains an alias of itself, so it has no end",
               "repeat what is meant instead of its anchor", range_of(node)};
  around_.push_back(&node);
}

void Reader::refuse(const YamlNode& at, std::string message, std::string help) {
  if (refused.size() < kMostRefusals)
    refused.push_back({.message = std::move(message), .where = range_of(at), .help = std::move(help)});
}

YamlValue scalar_of(const YamlNode& node) {
  YamlValue value;
  value.kind = YamlValue::Kind::scalar;
  value.text = node.text;
  value.is_text = node.is_text;
  return value;
}

/// Docker's parser refuses duplicate keys and keys that are not strings: gopkg.in/yaml.v3, and
/// convertToStringKeysRecursive in github.com/docker/cli/blob/master/cli/compose/loader/loader.go
void Reader::own_entries(const YamlNode& map, Keys& keys, std::vector<YamlField>& out) {
  Keys own;
  for (std::size_t i = 0; i < map.children.size(); i += 2) {
    const YamlNode& key = child(map, i);
    if (key.is_merge_key()) continue;
    if (!key.is_scalar()) {
      refuse(key, "this key is a list or a mapping: docker stack deploy refuses the file",
             "write a name as the key, in quotes if it has brackets or braces");
      continue;
    }
    const ScalarType type = type_of(scalar_of(key));
    if (type != ScalarType::text && type != ScalarType::old_boolean)
      refuse(key,
             fmt::format("the key {} is not text but a {}: docker stack deploy refuses the file",
                         key.text.substr(0, 100), type == ScalarType::boolean ? "boolean" : "number"),
             fmt::format("write \"{}\", in quotes", key.text.substr(0, 100)));
    if (!own.add(key.text))
      refuse(key, fmt::format("{} is written twice: docker stack deploy refuses the file", key.text.substr(0, 100)),
             "keep one of the two, or merge their values");
    if (keys.add(key.text)) out.push_back({key.text, range_of(key), value(child(map, i + 1))});
  }
}

void Reader::merge(const YamlNode& from, Keys& keys, std::vector<YamlField>& out) {
  if (!from.is_mapping())
    return refuse(from, "<< merges what is not a mapping: docker stack deploy refuses the file",
                  "give << the alias of a mapping, or a list of such aliases");
  enter(from);
  if (++merges_ > text::kLongestMergeChain)
    throw Stop{"too-large", fmt::format("this mapping ends a chain of more than {} merges", text::kLongestMergeChain),
               "merge the anchors side by side, as in <<: [*first, *second]", range_of(from)};
  own_entries(from, keys, out);
  merged_entries(from, keys, out);
  --merges_;
  around_.pop_back();
}

void Reader::merged_entries(const YamlNode& map, Keys& keys, std::vector<YamlField>& out) {
  bool merged = false;
  for (std::size_t i = 0; i < map.children.size(); i += 2) {
    if (!child(map, i).is_merge_key()) continue;
    if (std::exchange(merged, true))
      refuse(child(map, i), "<< is written twice in one mapping: Docker 28 and later refuse the file",
             "merge both anchors with one key, as in <<: [*first, *second]");
    const YamlNode& from = child(map, i + 1);
    if (!from.is_sequence()) {
      merge(from, keys, out);
      continue;
    }
    enter(from);
    for (const std::size_t item : from.children) merge(nodes_[item], keys, out);
    around_.pop_back();
  }
}

YamlValue Reader::value(const YamlNode& node) {
  YamlValue value;
  if (node.is_scalar()) value = scalar_of(node);
  value.where = range_of(node);
  if (node.tag.size() > 1 && node.tag[0] == '!') value.tag = node.tag;
  if (!node.is_sequence() && !node.is_mapping()) return value;
  enter(node);
  if (++levels_ > text::kDeepestYaml)
    throw Stop{"invalid-syntax", "this YAML is nested too deep to be read",
               "take out what is nested: a stack file has about ten levels", range_of(node)};
  value.kind = node.is_mapping() ? YamlValue::Kind::mapping : YamlValue::Kind::sequence;
  if (node.is_mapping()) {
    Keys keys;
    value.entries.reserve(node.children.size() / 2);
    own_entries(node, keys, value.entries);
    merged_entries(node, keys, value.entries);
  } else {
    value.items.reserve(node.children.size());
    for (const std::size_t item : node.children) value.items.push_back(this->value(nodes_[item]));
  }
  --levels_;
  around_.pop_back();
  return value;
}

YamlValue Reader::root(std::vector<YamlNode> nodes) {
  nodes_ = std::move(nodes);
  if (nodes_.size() > text::kMostYamlValues || ExpandedSize(nodes_).of(0) > text::kMostYamlValues)
    throw Stop{"too-large",
               fmt::format("this file expands to more than {} values, each alias counted with its content",
                           text::kMostYamlValues),
               "write fewer aliases of aliases, or split the stack",
               {}};
  return value(nodes_.front());
}

/// Removes duplicates: an alias repeats a finding at the same position.
void report_once(std::vector<text::Finding>& findings) {
  const auto key = [](const text::Finding& finding) { return std::tie(finding.where, finding.message); };
  std::ranges::stable_sort(findings, {}, key);
  const auto same = [&key](const text::Finding& a, const text::Finding& b) { return key(a) == key(b); };
  findings.erase(std::unique(findings.begin(), findings.end(), same), findings.end());
}

YamlReading refused(std::string_view file, Stop stop) {
  YamlReading reading;
  reading.findings.push_back({.rule = std::move(stop.rule),
                              .message = std::move(stop.message),
                              .file = std::string(file),
                              .where = stop.where,
                              .help = std::move(stop.help)});
  return reading;
}

YamlReading read(std::string_view yaml, std::string_view file) {
  YamlNodes nodes = read_yaml_nodes(yaml, text::kDeepestYaml);
  YamlReading reading;
  if (nodes.mistake) {
    reading.findings.push_back(text::syntax_finding(yaml, file, *nodes.mistake));
    return reading;
  }
  Reader reader(yaml);
  try {
    reading.root = reader.root(std::move(nodes.nodes));
  } catch (Stop& stop) {
    return refused(file, std::move(stop));
  }
  reading.refused = std::move(reader.refused);
  if (nodes.version_1_2)
    reading.refused.push_back({.message = "Docker reads only YAML 1.1: docker stack deploy refuses the file",
                               .where = reader.line_from(*nodes.version_1_2),
                               .help = "remove the line with %YAML"});
  report_once(reading.refused);
  reading.allowances = text::read_allowances(reader.comments());
  if (nodes.more) reading.more = reader.line_from(*nodes.more);
  return reading;
}

}  // namespace

std::vector<YamlValue> values_of(std::string_view yaml, const std::vector<YamlNode>& nodes,
                                 const std::vector<std::size_t>& which) {
  Reader reader(yaml);
  std::vector<YamlValue> values;
  try {
    reader.root(nodes);
    for (const std::size_t node : which) values.push_back(reader.value_at(node));
  } catch (const Stop&) {
    values.clear();
  }
  return values;
}

YamlReading read_yaml(std::string_view yaml, std::string_view file) {
  if (yaml.size() > text::kLargestYaml)
    return refused(file,
                   {"too-large",
                    fmt::format("{} bytes of YAML, at most {} MiB are read", yaml.size(), text::kLargestYaml >> 20),
                    "split the stack, or take what is not configuration out of it",
                    {}});
  yaml = text::without_byte_order_mark(yaml);
  if (const std::optional<std::size_t> at = text::first_byte_not_utf8(yaml)) {
    YamlReading reading;
    reading.findings.push_back(
        text::syntax_finding(yaml, file, {*at, 1, "this file is not UTF-8", "save it as UTF-8"}));
    return reading;
  }
  return read(yaml, file);
}

}  // namespace planner::yaml
