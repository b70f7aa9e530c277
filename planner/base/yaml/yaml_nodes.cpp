// Uses the events of libyaml. Docker's parser is a translation of libyaml to Go, so both refuse nearly the same files:
// github.com/go-yaml/yaml/blob/v3/scannerc.go
#include "planner/base/yaml/yaml_nodes.hpp"

#include <fmt/format.h>
#include <yaml.h>

#include <algorithm>
#include <array>
#include <new>
#include <unordered_map>
#include <utility>

#include "planner/base/text/size_limits.hpp"
#include "planner/base/text/text_position.hpp"

namespace planner::yaml {
namespace {

constexpr std::size_t kUsualChildren = 6;

struct Event : yaml_event_t {
  Event() : yaml_event_t{} {}
  Event(const Event&) = delete;
  Event& operator=(const Event&) = delete;
  ~Event() { yaml_event_delete(this); }
};

std::string text_of(const yaml_char_t* text) { return text ? reinterpret_cast<const char*>(text) : std::string(); }

class Collector {
 public:
  Collector(std::string_view yaml, std::size_t deepest) : yaml_(yaml), deepest_(deepest) {
    if (!yaml_parser_initialize(&parser_)) throw std::bad_alloc();
    yaml_parser_set_encoding(&parser_, YAML_UTF8_ENCODING);
    yaml_parser_set_input_string(&parser_, reinterpret_cast<const unsigned char*>(yaml.data()), yaml.size());
  }
  Collector(const Collector&) = delete;
  Collector& operator=(const Collector&) = delete;
  ~Collector() { yaml_parser_delete(&parser_); }

  YamlNodes first_document();

 private:
  void take(const Event& event);
  void alias(const Event& event);
  void scalar(const Event& event);
  void add(YamlNode&& node, const Event& event, const yaml_char_t* anchor);
  bool more_follows();
  text::Mistake mistake();
  std::size_t offset(const yaml_mark_t& mark);

  std::string_view yaml_;
  std::size_t deepest_;
  bool is_ascii_ = text::is_ascii(yaml_);
  yaml_parser_t parser_{};
  YamlNodes result_;
  std::vector<std::size_t> open_;  // the collections around the next node
  std::unordered_map<std::string, std::size_t> anchors_;
  std::size_t at_ = 0, characters_ = 0;  // the offset of the last mark, in bytes and in characters
  std::size_t end_ = 0;                  // of the last scalar, alias or collection in brackets
};

/// libyaml counts characters, and its marks hardly ever go back.
std::size_t Collector::offset(const yaml_mark_t& mark) {
  if (is_ascii_) return std::min(mark.index, yaml_.size());
  const auto inside = [&] { return at_ < yaml_.size() && (static_cast<unsigned char>(yaml_[at_]) & 0xC0U) == 0x80U; };
  while (characters_ < mark.index && at_ < yaml_.size()) {
    ++characters_, ++at_;
    while (inside()) ++at_;
  }
  while (characters_ > mark.index) {
    --characters_, --at_;
    while (inside()) --at_;
  }
  return at_;
}

void Collector::add(YamlNode&& node, const Event& event, const yaml_char_t* anchor) {
  node.at = offset(event.start_mark);
  const std::size_t number = result_.nodes.size();
  if (!open_.empty()) result_.nodes[open_.back()].children.push_back(number);
  if (node.is_sequence() || node.is_mapping()) node.children.reserve(kUsualChildren);
  if (anchor) anchors_[text_of(anchor)] = number;
  if (node.is_sequence() || node.is_mapping()) open_.push_back(number);
  if (open_.size() > deepest_)
    result_.mistake = {node.at, 1, "this YAML is nested too deep to be read",
                       "take out what is nested: a stack file has about ten levels"};
  result_.nodes.push_back(std::move(node));
}

void Collector::alias(const Event& event) {
  const std::string name = text_of(event.data.alias.anchor);
  const std::size_t begin = offset(event.start_mark);
  end_ = offset(event.end_mark);
  const auto anchor = anchors_.find(name);
  if (anchor == anchors_.end()) {
    result_.mistake = {begin, name.size() + 1, "this is not YAML: the anchor of this alias is not defined above",
                       "define it with & earlier in this file, or put a text that begins with * in quotes"};
  } else if (!open_.empty()) {
    std::vector<std::size_t>& children = result_.nodes[open_.back()].children;
    result_.aliases.push_back({open_.back(), children.size(), begin, end_});
    children.push_back(anchor->second);
  }
}

void Collector::scalar(const Event& event) {
  constexpr std::array<std::string_view, 5> nulls{"", "~", "null", "Null", "NULL"};
  const auto& scalar = event.data.scalar;
  const bool plain = scalar.style == YAML_PLAIN_SCALAR_STYLE;
  YamlNode node{.kind = YamlNode::Kind::scalar, .tag = text_of(scalar.tag)};
  node.text.assign(reinterpret_cast<const char*>(scalar.value), scalar.length);
  node.is_text = node.tag.empty() ? !plain : node.tag == YAML_STR_TAG;
  if (plain && node.tag.empty() && std::ranges::find(nulls, node.text) != nulls.end()) node.kind = YamlNode::Kind::null;
  const std::size_t begin = offset(event.start_mark);
  end_ = offset(event.end_mark);
  node.bytes = end_ - begin;
  while (end_ > begin && std::string_view(" \t\r\n").find(yaml_[end_ - 1]) != std::string_view::npos) --end_;
  node.end = end_;
  if (plain && !open_.empty() && result_.nodes[open_.back()].in_brackets && node.text.find('?') != std::string::npos)
    result_.mistake = {begin, node.bytes, "this is not YAML to Docker: a ? between brackets begins a key",
                       "put the text in quotes"};
  add(std::move(node), event, scalar.anchor);
}

void Collector::take(const Event& event) {
  if (event.type == YAML_DOCUMENT_START_EVENT) {
    const yaml_version_directive_t* version = event.data.document_start.version_directive;
    if (version && version->minor == 2) result_.version_1_2 = offset(event.start_mark);
  } else if (event.type == YAML_ALIAS_EVENT) {
    alias(event);
  } else if (event.type == YAML_SCALAR_EVENT) {
    scalar(event);
  } else if (event.type == YAML_SEQUENCE_START_EVENT) {
    const auto& start = event.data.sequence_start;
    add({.kind = YamlNode::Kind::sequence,
         .in_brackets = start.style == YAML_FLOW_SEQUENCE_STYLE,
         .tag = text_of(start.tag)},
        event, start.anchor);
  } else if (event.type == YAML_MAPPING_START_EVENT) {
    const auto& start = event.data.mapping_start;
    add({.kind = YamlNode::Kind::mapping,
         .in_brackets = start.style == YAML_FLOW_MAPPING_STYLE,
         .tag = text_of(start.tag)},
        event, start.anchor);
  } else if (event.type == YAML_SEQUENCE_END_EVENT || event.type == YAML_MAPPING_END_EVENT) {
    YamlNode& node = result_.nodes[open_.back()];
    if (node.in_brackets) end_ = offset(event.end_mark);
    node.end = end_;
    open_.pop_back();
  }
}

/// Returns whether another document has content. An invalid one counts.
bool Collector::more_follows() {
  while (true) {
    Event event;
    if (!yaml_parser_parse(&parser_, &event)) return true;
    if (event.type == YAML_STREAM_END_EVENT) return false;
    const bool border = event.type == YAML_DOCUMENT_START_EVENT || event.type == YAML_DOCUMENT_END_EVENT;
    if (!border && event.start_mark.index != event.end_mark.index) return true;
  }
}

text::Mistake Collector::mistake() {
  if (parser_.error == YAML_MEMORY_ERROR) throw std::bad_alloc();
  if (parser_.error == YAML_READER_ERROR)
    return {parser_.problem_offset, 1,
            fmt::format("the control character 0x{:02X} is not allowed in YAML", parser_.problem_value),
            "write it as \"\\xNN\" between double quotes"};
  const std::size_t at = offset(parser_.problem_mark);
  const YamlMistake words = explain(parser_.problem, yaml_.substr(at));
  return {words.at_start ? offset(parser_.context_mark) : at, 1, fmt::format("this is not YAML: {}", words.message),
          std::string(words.help)};
}

YamlNodes Collector::first_document() {
  constexpr std::size_t kBytesOfNode = 8, kMostReserved = 50'000;
  result_.nodes.reserve(std::min(yaml_.size() / kBytesOfNode, kMostReserved));
  while (!result_.mistake && result_.nodes.size() <= text::kMostYamlValues) {  // yaml_tree.cpp refuses more
    Event event;
    if (!yaml_parser_parse(&parser_, &event)) {
      result_.mistake = mistake();
    } else if (event.type == YAML_DOCUMENT_END_EVENT) {
      const std::size_t end = offset(event.start_mark);
      if (more_follows()) result_.more = end;
      break;
    } else if (event.type == YAML_STREAM_END_EVENT) {
      break;
    } else {
      take(event);
    }
  }
  if (result_.nodes.empty()) result_.nodes.emplace_back();
  return std::move(result_);
}

constexpr std::size_t kMostReadAgain = 32 << 20;  // bytes, so that a long file of such places costs seconds at most
constexpr char kBell = '\a';

/// Docker's parser accepts two things that libyaml refuses: \' in double quotes, and a tab before a comment if the last
/// line with text is a comment too. Replaces the one at `at` by as many bytes: \a, which the nodes turn into ', and
/// spaces.
bool amend(std::string& yaml, std::size_t at) {
  constexpr std::string_view blanks = " \t\r\n";
  if (yaml.compare(at, 2, "\\'") == 0) {
    yaml[at + 1] = 'a';
    return true;
  }
  const std::size_t word = yaml.find_first_not_of(" \t", at);
  const std::size_t above = yaml.find_last_not_of(blanks, at);
  if (yaml[at] != '\t' || word == std::string::npos || yaml[word] != '#' || above == std::string::npos) return false;
  const std::size_t line = yaml.rfind('\n', above) + 1;  // 0 in the first line
  if (yaml[yaml.find_first_not_of(blanks, line)] != '#') return false;
  std::fill(yaml.begin() + static_cast<std::ptrdiff_t>(at), yaml.begin() + static_cast<std::ptrdiff_t>(word), ' ');
  return true;
}

}  // namespace

YamlNodes read_yaml_nodes(std::string_view yaml, std::size_t deepest) {
  std::string amended(yaml);
  YamlNodes read = Collector(amended, deepest).first_document();
  for (std::size_t bytes = 0; bytes < kMostReadAgain && read.mistake && amend(amended, read.mistake->at);
       bytes += yaml.size())
    read = Collector(amended, deepest).first_document();
  if (amended != yaml)
    for (YamlNode& node : read.nodes) std::ranges::replace(node.text, kBell, '\'');
  return read;
}

}  // namespace planner::yaml
